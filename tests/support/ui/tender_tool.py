"""Operate the tender tool."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import cast

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QPushButton

from tests.support.paths import DEALS
from tests.support.tender.bids import write_buyer_workbook
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.app import build_services
from wizard.persistence.projects import read_project
from wizard.ui.tender.answers import answer_columns
from wizard.ui.tender.tool import TenderTool

OpenWindow = Callable[..., Person]
EXAMPLE = DEALS / "vmware-replacement.json"
COLUMN_KEYS = [column.key for column in answer_columns()]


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
    person.click(cast("QPushButton", current_tool(person).findChild(QPushButton, "open-list")))
    wait_until_idle(person)
    return current_tool(person)


def cell_text(tool: TenderTool, row: int, key: str) -> str:
    return str(tool.model.index(row, COLUMN_KEYS.index(key)).data())


def choose_status(person: Person, row: int, status: str) -> None:
    tool = current_tool(person)
    tool.view.setFocus()
    tool.view.setCurrentIndex(tool.model.index(row, COLUMN_KEYS.index("status")))
    QTest.keyClick(tool.view, Qt.Key.Key_F2)
    # The editor of the previous cell is only deleted in the next event-loop iteration.
    (combo,) = [box for box in tool.view.findChildren(QComboBox) if box.isVisible()]
    labels = [combo.itemText(index) for index in range(combo.count())]
    for _ in range(labels.index(status) - combo.currentIndex()):
        QTest.keyClick(combo, Qt.Key.Key_Down)
    person.press("Return")
