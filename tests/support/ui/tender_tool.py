"""Operate the tender tool."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import cast

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.paths import DEALS
from tests.support.tender.bids import write_buyer_workbook
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.app import build_services
from wizard.persistence.projects import read_project
from wizard.ui.tender.tool import TenderTool

OpenWindow = Callable[..., Person]
EXAMPLE = DEALS / "vmware-replacement.json"
COLUMN_KEYS = ["id", "text", "klass", "status", "offered"]


@pytest.fixture
def person(open_window: OpenWindow, tmp_path: Path) -> Iterator[Person]:
    buyer_list = write_buyer_workbook(tmp_path / "Anlage 3 – Kriterien für Ü.xlsx")
    answers = fakes.Answers(directory=tmp_path / "bid", picking=buyer_list)
    person = open_window(replace(build_services(), today=lambda: date(2026, 11, 22)), answers)
    person.session.open(read_project(EXAMPLE), None)
    person.wait()
    person.press("Ctrl+Shift+T")
    yield person
    current_tool(person).reject()
    person.window.tools.shut_down()


@pytest.fixture(autouse=True)
def short_debounce(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("wizard.ui.tender.tool._DEBOUNCE_MS", 50)


def current_tool(person: Person) -> TenderTool:
    return cast("TenderTool", person.window.tools.current)


def wait_until_idle(person: Person) -> None:
    """Wait for the requirement list, then for the evidence pages of its answers."""
    tool = current_tool(person)
    person.qtbot.waitUntil(lambda: not tool.busy and not tool._debounce_timer.isActive(), timeout=60_000)
    wait_for_tool(tool)


def open_requirement_list(person: Person) -> TenderTool:
    person.click(current_tool(person).open_button)
    wait_until_idle(person)
    return current_tool(person)


def cell_text(tool: TenderTool, row: int, key: str) -> str:
    """Return a cell of the table, not counting the headings."""
    model = tool.answers.table.rows
    return model.index(model.all_records().index(tool.shown.answers[row]), COLUMN_KEYS.index(key)).data()


def select_row(tool: TenderTool, row: int) -> None:
    tool.show_page(0)
    tool.answers.table.select_where(lambda answer: answer == tool.shown.answers[row])


def blockers(tool: TenderTool) -> str:
    tool.show_page(1)
    return "\n".join(f"{line.title} {line.text}" for line in tool.checklist.blockers.lines)


def click_button(person: Person, name: str) -> None:
    person.rest()
    person.click(person.found(QPushButton, name))
    wait_until_idle(person)


def write_draft(person: Person) -> None:
    tool = current_tool(person)
    tool.show_page(1)
    person.click(tool.draft_button)


def choose_status(person: Person, row: int, status: str) -> None:
    tool = current_tool(person)
    select_row(tool, row)
    QTest.keyClick(tool.answers.table, {"fulfilled": "y", "not": "n"}[status])
