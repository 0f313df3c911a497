"""From a list that prescribes hardware to a bid, and the fix for a missed requirement."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QPlainTextEdit, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from tests.support.days import DAY
from tests.support.inventory.books import write_workbook
from tests.support.tender.answers import PROJECT
from tests.support.tender.fitting import EMPTY, PRESCRIBED, write_list
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.tender_tool import (
    blockers,
    cell_text,
    choose_status,
    click_button,
    current_tool,
    open_requirement_list,
    select_row,
    wait_until_idle,
    write_draft,
)
from wizard.app import build_services
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import TenderAnswer
from wizard.model.values.text import Text
from wizard.tender.fitting import fit_design
from wizard.ui.files.dialogs import Dialogs

pytestmark = pytest.mark.slow


@pytest.fixture
def open_tool(
    open_window: Callable[..., Person], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Callable[[Project], Person]]:
    monkeypatch.setattr("wizard.ui.tender.tool._DEBOUNCE_MS", 50)
    answers = fakes.Answers(directory=tmp_path / "bid", picking=tmp_path / "list.csv")
    person = open_window(replace(build_services(), today=lambda: DAY), answers)

    def open_with(project: Project) -> Person:
        person.session.open(project, None)
        person.wait()
        person.press("Ctrl+Shift+T")
        open_requirement_list(person)
        return person

    yield open_with
    current_tool(person).reject()
    person.window.tools.shut_down()


def test_one_click_turns_the_list_into_hardware(open_tool: Callable[[Project], Person], tmp_path: Path) -> None:
    write_list(tmp_path, *PRESCRIBED)
    tool = current_tool(person := open_tool(EMPTY))
    assert "2 processors per node, 512 GiB of memory" in tool.answers.strip.label.text()
    assert (cell_text(tool, 3, "status"), tool.draft_button.isEnabled()) == ("Still open", False)
    proposal = tool.answers.strip.label.text()
    assert "Topology: Hyper-converged Ceph. Switches: 2 ×" in proposal
    person.click(person.found(QPushButton, "apply-requirements"))
    wait_until_idle(person)
    assert person.session.project.preferences.standard == "standard"
    assert f"Total: {tool.draft.offer.total_net:,.2f} EUR" in proposal
    assert [cell_text(tool, row, "status") for row in range(4)] == ["Proven"] * 4
    assert not tool.answers.strip.isVisible()
    write_draft(person)
    wait_until_idle(person)
    (filled,) = (tmp_path / "bid" / "draft").glob("*.csv")
    assert filled.read_text("utf-8").count(";fulfilled;") == 4


def test_totals_lead_to_design_instead_of_the_smallest_nodes(
    open_tool: Callable[[Project], Person], tmp_path: Path
) -> None:
    write_list(tmp_path, "Minimum 96 usable cores after N+1", "Backup capacity: minimum 60 TB")
    person = open_tool(EMPTY)
    assert current_tool(person).advisor.advice.proposal is None
    person.click(person.found(QPushButton, "specify-hardware"))
    person.wait()
    assert person.window.view.step == "design"
    person.click(person.found(QPushButton, "back-to-tender"))
    wait_until_idle(person)
    assert [cell_text(current_tool(person), row, "status") for row in range(2)] == ["Not met"] * 2
    assert cell_text(current_tool(person), 1, "offered") == "No backup server"


def test_a_missed_requirement_shows_its_fix(open_tool: Callable[[Project], Person], tmp_path: Path) -> None:
    write_list(tmp_path, "At least 6 servers", "Redundant fans", klass="B")
    tool = current_tool(person := open_tool(PROJECT))
    assert [cell_text(tool, row, "status") for row in range(2)] == ["Not met", "Still open"]
    assert not tool.answers.strip.isVisible()
    select_row(tool, 0)
    wait_until_idle(person)
    assert "6 nodes per site" in tool.answers.card.strip.label.text()
    shown = tool.answers.card.strip.amount.text()
    before = tool.draft.offer.total_net
    click_button(person, "apply-fix")
    assert shown == f"+{tool.draft.offer.total_net - before:,.0f} EUR"
    assert person.focus() is tool.answers.table
    assert cell_text(tool, 0, "status") == "Proven"
    person.press("Ctrl+Z")
    wait_until_idle(person)
    assert cell_text(tool, 0, "status") == "Not met"


def test_only_a_shown_row_gets_its_fix_and_an_answer_repeats_no_trial(
    open_tool: Callable[[Project], Person], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    trials = []
    price_change = fit_design.price_change
    monkeypatch.setattr(fit_design, "price_change", lambda *inputs: trials.append(inputs) or price_change(*inputs))
    write_list(tmp_path, "Redundant fans", "Invoices are sent electronically", "At least 6 servers", klass="B")
    tool = current_tool(person := open_tool(PROJECT))
    assert len(trials) == 1
    select_row(tool, 2)
    assert tool.answers.card.strip.label.text().endswith("Looking for a fix …")
    wait_until_idle(person)
    assert len(trials) > 1
    trials.clear()
    choose_status(person, 0, "fulfilled")
    wait_until_idle(person)
    select_row(tool, 2)
    wait_until_idle(person)
    assert "6 nodes per site" in tool.answers.card.strip.label.text()
    assert trials == []


def test_too_little_backup_space_has_a_fix(open_tool: Callable[[Project], Person], tmp_path: Path) -> None:
    write_list(tmp_path, "At least 90 TB usable backup capacity", klass="B")
    tool = current_tool(person := open_tool(with_answer(PROJECT, "backup.wanted", True)))
    select_row(tool, 0)
    click_button(person, "apply-fix")
    assert cell_text(tool, 0, "status") == "Proven"


def test_manual_answers_are_confirmed_again_after_a_fix(open_tool: Callable[[Project], Person], tmp_path: Path) -> None:
    rows = ("1;At least 6 servers;A;", "2;Redundant fans;A;", "3;Hot-swap drives;B;ja")
    (tmp_path / "list.csv").write_text("\n".join(("Nr.;Anforderung;Art;Erfüllt", *rows)), encoding="utf-8")
    tool = current_tool(person := open_tool(PROJECT))
    choose_status(person, 1, "fulfilled")
    wait_until_idle(person)
    assert cell_text(tool, 1, "status") == "Yes"
    person.click(person.found(QPushButton, "apply-requirements"))
    wait_until_idle(person)
    assert [cell_text(tool, row, "status") for row in (1, 2)] == ["To check"] * 2
    assert "2 answers were given for another design" in blockers(tool)
    select_row(tool, 1)
    click_button(person, "confirm-answer")
    assert "answered requirement 3." in tool.answers.strip.label.text()
    click_button(person, "confirm-answers")
    assert [cell_text(tool, row, "status") for row in range(3)] == ["Proven", "Yes", "Yes"]


def test_an_answer_without_hardware_notices_a_change_before_the_tool_opens(
    open_tool: Callable[[Project], Person], tmp_path: Path
) -> None:
    write_list(tmp_path, "Redundant fans")
    old = with_answer(PROJECT, "tender", (TenderAnswer(row=2, requirement="Redundant fans", status="fulfilled"),))
    tool = current_tool(person := open_tool(old))
    assert cell_text(tool, 0, "status") == "Yes"
    tool.reject()
    person.session.open(old, None)
    person.wait()
    person.session.apply_change(with_answer(old, "preferences.nodes_per_site", 5), Text("Nodes"))
    person.wait()
    person.press("Ctrl+Shift+T")
    tool = open_requirement_list(person)
    assert cell_text(tool, 0, "status") == "To check"
    person.press("Ctrl+Z")
    wait_until_idle(person)
    assert cell_text(tool, 0, "status") == "Yes"


def test_the_bidder_decides_an_open_scope(open_tool: Callable[[Project], Person], tmp_path: Path) -> None:
    write_list(tmp_path, "At least 1 TB RAM")
    tool = current_tool(person := open_tool(PROJECT))
    assert (cell_text(tool, 0, "offered"), tool.answers.strip.isVisible()) == ("per server or in total?", False)
    click_button(person, "scope-each")
    assert (cell_text(tool, 0, "status"), tool.answers.strip.isVisible()) == ("Not met", True)
    menu = tool.answers.card.menu
    menu.aboutToShow.emit()
    next(action for action in menu.actions() if action.text() == "In total").trigger()
    wait_until_idle(person)
    assert (cell_text(tool, 0, "status"), tool.answers.strip.isVisible()) == ("Proven", False)


def test_every_sheet_is_answered_and_an_unclear_one_is_decided_once(
    open_tool: Callable[[Project], Person], tmp_path: Path
) -> None:
    rows = [["No.", "Requirement", "Type", "Answer"], [1, "At least 8 cores", "A"], [2, "At least 64 GB RAM", "A"]]
    write_workbook(tmp_path / "list.csv", {"Cover": [["Tender 17"]], "Servers": rows, "HCI appliance": rows})
    tool = current_tool(person := open_tool(PROJECT))
    assert [cell_text(tool, row, "status") for row in range(4)] == ["Proven"] * 2 + ["Still open"] * 2
    assert "HCI appliance" in tool.answers.table.rows.all_records()
    click_button(person, "machine-node")
    assert [cell_text(tool, row, "status") for row in range(4)] == ["Proven"] * 4
    choose_status(person, 2, "not")
    wait_until_idle(person)
    assert [(answer.sheet, answer.row) for answer in person.session.project.tender] == [("HCI appliance", 2)]
    tool.columns.select_sheet(2)
    tool.columns.form.assign_column("Requirement", "")
    wait_until_idle(person)
    click_button(person, "tab-checklist")
    assert "they were not read: Cover, HCI appliance." in person.words(tool.checklist.files)


def test_a_long_confirmation_shows_every_line(qtbot: QtBot) -> None:
    parent = QWidget()
    qtbot.addWidget(parent)
    lines = [str(number) for number in range(50)]
    QTimer.singleShot(0, lambda: QTest.keyClick(parent.findChild(QDialog), Qt.Key.Key_Return))
    assert not Dialogs().confirm(parent, "Are these answers true?", lines, "Confirm")
    assert parent.findChild(QPlainTextEdit).toPlainText().split() == lines


def test_the_workbooks_vms_are_imported_before_anything_is_proposed(open_tool, tmp_path: Path) -> None:
    write_list(tmp_path, "At least 3 nodes")
    tool = current_tool(person := open_tool(EMPTY))
    rows = [("Ref", "Requirement", "Priority", "Compliant"), ("A", "Platform"), ("A1", "At least 3 nodes", "M")]
    vms = [("VM name", "vCPU", "RAM (GB)", "Disk (GB)"), *((f"APP{n}", 4, 16, 200) for n in range(5))]
    tool.handle_files([write_workbook(tmp_path / "list.xlsx", {"List": rows, "Annex": vms})])
    wait_until_idle(person)
    assert not tool.columns.isVisible()
    assert tool.answers.strip.label.text().startswith("The sheet “Annex” lists 5 VMs, but the project has none.")
    person.click(person.found(QPushButton, "import-vms"))
    person.wait()
    assert person.window.view.step == "workload"
    assert sum(group.count for group in person.session.project.workload.groups) == 5
    person.press("Ctrl+Shift+T")
    wait_until_idle(person)
    assert cell_text(current_tool(person), 0, "status") == "Proven"


def test_a_row_asks_whether_it_means_an_item(open_tool, tmp_path: Path) -> None:
    write_list(tmp_path, "The UPS must be rack-mounted.", klass="B")
    tool = current_tool(person := open_tool(PROJECT))
    select_row(tool, 0)
    click_button(person, "item-asked")
    assert (cell_text(tool, 0, "status"), cell_text(tool, 0, "offered")) == ("Not met", "UPS: not included")
    click_button(person, "apply-fix")
    assert person.session.project.preferences.ups
    assert cell_text(tool, 0, "status") == "Still open"
