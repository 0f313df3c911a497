"""The tender tool: opening and answering the buyer's list, undo, blockers, and writing a draft or a bid."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import cast

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLabel, QLineEdit, QPushButton

from tests.support.tender.bids import ROWS, sizer_with_firm_prices
from tests.support.ui import fakes
from tests.support.ui.at_offer import finalise, open_documents
from tests.support.ui.person import Person
from tests.support.ui.tender_tool import (  # noqa: F401 - a fixture
    COLUMN_KEYS,
    EXAMPLE,
    OpenWindow,
    cell_text,
    choose_status,
    current_tool,
    open_requirement_list,
    person,
    short_debounce,
    wait_until_idle,
)
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.app import build_services
from wizard.flow.offer.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.tender.service import TenderService
from wizard.ui.tender.answers import answer_columns

pytestmark = pytest.mark.slow


def edit_cell(person: Person, row: int, key: str, text: str) -> None:  # noqa: F811
    tool = current_tool(person)
    tool.view.setFocus()
    tool.view.setCurrentIndex(tool.model.index(row, COLUMN_KEYS.index(key)))
    QTest.keyClick(tool.view, Qt.Key.Key_F2)
    assert isinstance(person.focus(), QLineEdit)
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")


def test_the_list_is_answered_and_the_buyers_text_is_unchanged(person: Person) -> None:  # noqa: F811
    before = (person.answers.picking or Path()).read_bytes()
    tool = open_requirement_list(person)
    assert [cell_text(tool, row, "text") for row in range(len(ROWS))] == [text for _, _, text in ROWS]
    assert not tool.model.index(0, COLUMN_KEYS.index("text")).flags() & Qt.ItemFlag.ItemIsEditable
    assert cell_text(tool, 0, "klass") == "✓\u00a0exclusion criterion"
    assert cell_text(tool, 4, "klass") == "✕\u00a0exclusion criterion: open"
    assert cell_text(tool, 4, "status") == "not answered"
    assert cell_text(tool, 3, "status") == "not met"
    tool.view.setCurrentIndex(tool.model.index(3, 0))
    assert "The design provides: Usable storage" in tool.quick_answers.label.text()
    assert "p. " in cell_text(tool, 0, "evidence") or "S. " in cell_text(tool, 0, "evidence")
    assert "open exclusion criteria: 1" in cast("QLabel", tool.findChild(QLabel, "tender-counts")).text()
    assert not tool.write_button.isEnabled()
    assert (person.answers.picking or Path()).read_bytes() == before


def test_answers_already_in_the_list_are_shown_as_the_bidders(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "answered.csv"
    rows = "1;A;ISO 27001;ja;liegt bei\n2;A;ISO 9001;nein;\n3;A;ISO 14001;;\n4;B;Ansprechpartner;Frau Muster;\n"
    path.write_text(f"Nr;Art;Anforderung;Erfüllt;Bemerkung\n{rows}", encoding="utf-8")
    person.answers.picking = path
    tool = open_requirement_list(person)
    statuses = [cell_text(tool, row, "status") for row in range(4)]
    assert statuses == ["fulfilled", "not fulfilled", "not answered", "“Frau Muster”"]
    assert cell_text(tool, 0, "comment") == "liegt bei"
    counts = cast("QLabel", tool.findChild(QLabel, "tender-counts")).text()
    assert "unanswered: 1; open exclusion criteria: 2" in counts
    choose_status(person, 1, "fulfilled")
    wait_until_idle(person)
    assert cell_text(tool, 1, "status") == "fulfilled"


def test_a_row_grows_to_fit_a_rejected_answer(person: Person) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    before = tool.view.rowHeight(0)
    tool.model.setData(tool.model.index(0, 4), "W" * 1001)
    wait_for_tool(tool)
    assert tool.view.rowHeight(0) > 5 * before
    tool.session.drop_drafts(tool.model.path)


def test_answers_are_stored_in_the_project_undone_and_written(person: Person, tmp_path: Path) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    person.click(tool.draft_button)
    wait_until_idle(person)
    assert (tmp_path / "bid" / "draft").is_dir()
    assert not (tmp_path / "bid" / "upload").exists()
    choose_status(person, 4, "fulfilled")
    edit_cell(person, 4, "comment", "Certificate <7> & =1+1 😀")
    assert cell_text(tool, 4, "klass") == "✓\u00a0exclusion criterion"
    (answer,) = person.session.project.tender
    assert (answer.status, answer.comment, answer.row) == ("fulfilled", "Certificate <7> & =1+1 😀", 9)
    person.press("Ctrl+Z")
    assert person.session.project.tender[0].comment is None
    assert person.session.project.tender[0].status == "fulfilled"
    person.press("Ctrl+Z")
    assert person.session.project.tender == ()
    assert cell_text(tool, 4, "klass") == "✕\u00a0exclusion criterion: open"
    choose_status(person, 4, "fulfilled")
    assert cell_text(tool, 4, "klass") == "✓\u00a0exclusion criterion"
    wait_until_idle(person)
    # The indicative prices still block the bid, and the checklist reports this.
    person.click(tool.tabs[1])
    lines = [label.text() for label in tool.checklist.findChildren(QLabel) if label.isVisible()]
    assert any(line.startswith("✕") and "the price is an example" in line for line in lines), lines
    assert not any(line.casefold().startswith("✕ exclusion") for line in lines), lines
    assert any(line.startswith("☐") for line in lines)
    assert tool.write_button.isEnabled(), "prices are settled in the review"


def test_the_column_mapping_is_corrected_and_saved(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "odd.csv"
    path.write_text("Lfd;Was wir wollen;Urteil;Anmerkung\n1;Mindestens 3 Server;;\n2;Ein Pferd;;\n", encoding="utf-8")
    person.answers.picking = path
    tool = open_requirement_list(person)
    assert tool.opened_list is not None
    assert tool.opened_list.requirement_list is None
    assert tool.columns_fold.is_open
    for meaning, heading in (("Requirement", "Was wir wollen"), ("Your answer", "Urteil")):
        combo = person.found(QComboBox, f"meaning-{heading}")
        combo.setCurrentIndex(combo.findText(meaning))
        combo.activated.emit(combo.currentIndex())
        wait_until_idle(person)
    assert cell_text(tool, 0, "text") == "Mindestens 3 Server"
    assert cell_text(tool, 0, "status") == "fulfilled"
    assert read_settings().requirement_lists[0].columns["answer"] == "Urteil"
    assert cell_text(tool, 0, "klass") == "class unknown"
    assert "as you specified. Mindestens 3" in person.found(QComboBox, "meaning-Was wir wollen").accessibleDescription()
    assert "its heading" in person.found(QComboBox, "meaning-Anmerkung").accessibleDescription()
    person.click(person.found(QPushButton, "no-classes"))
    wait_until_idle(person)
    assert cell_text(tool, 0, "klass") == "✓\u00a0exclusion criterion", "the list has no classes, says the bidder"
    tool.handle_files([path])
    wait_until_idle(person)
    assert tool.opened_list.saved
    assert tool.model.rowCount() == 2


@pytest.mark.parametrize("content", [b"", b"PK\x03\x04broken", b"\x00" * 5000, b"a;b\n1;2\n", b"%PDF-1.7"])
def test_a_list_that_cannot_be_read_changes_nothing(person: Person, tmp_path: Path, content: bytes) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    path = tmp_path / "hostile.xlsx"
    path.write_bytes(content)
    tool.handle_files([path])
    wait_until_idle(person)
    assert not person.answers.reports
    unreadable = bool(person.answers.shown_faults)
    # The file is either rejected with a message, or the column mapping is requested.
    assert unreadable or tool.columns_fold.is_open
    assert (tool.model.rowCount() == len(ROWS)) == unreadable
    tool.handle_files([tmp_path / "gone.xlsx"])
    wait_until_idle(person)
    assert person.answers.shown_faults


def test_thousands_of_long_requirements_are_loaded(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "long.csv"
    rows = "".join(f"{n};A;Mindestens {n} Server <b> & =x 😀 {'W' * 200};;\n" for n in range(1, 5001))
    path.write_text("Nr;Art;Anforderung;Erfüllt;Bemerkung\n" + rows, encoding="utf-8")
    current_tool(person).handle_files([path])
    person.qtbot.waitUntil(lambda: current_tool(person).model.rowCount() == 5000, timeout=60_000)
    assert cell_text(current_tool(person), 0, "status") == "not answered"
    current_tool(person).cancel()
    assert not person.answers.reports


def test_cancelled_writing_leaves_no_files(person: Person, tmp_path: Path) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    person.click(tool.draft_button)
    tool.cancel()
    person.window.tools.shut_down()
    wait_for_tool(tool)
    assert not (tmp_path / "bid").exists()
    assert not person.answers.reports
    assert not tool.busy
    assert tool.draft_button.isEnabled()


def test_a_bid_without_blockers_is_sent_as_a_revision(open_window: OpenWindow, tmp_path: Path) -> None:
    buyer_list = tmp_path / "Kriterien.csv"
    buyer_list.write_text("Nr;Art;Anforderung;Antwort\n1;A;Mindestens 3 Server;\n2;A;Ein Pferd;\n", encoding="utf-8")
    sizer = sizer_with_firm_prices()
    services = replace(
        build_services(), size=sizer.size, tender=TenderService(sizer.size), today=lambda: date(2026, 11, 22)
    )
    person = open_window(services, fakes.Answers(directory=tmp_path / "bid", picking=buyer_list))  # noqa: F811
    project = change_terms(read_project(EXAMPLE), vendor="Bieter GmbH", binding_until=date(2027, 2, 28))
    person.session.open(project, None)
    person.wait()
    person.press("Ctrl+Shift+T")
    tool = open_requirement_list(person)
    assert not tool.write_button.isEnabled(), "the horse is an open exclusion criterion"
    choose_status(person, 1, "fulfilled")
    wait_until_idle(person)
    person.click(tool.write_button)
    person.wait()
    assert "The bid includes your answers to Kriterien.csv." in person.words()
    options = open_documents(person).card.files.options
    assert not options.kind_checkboxes["pdf"].isEnabled()
    assert not options.chapters_section.isVisible(), "the bid's PDF would not have them"
    options.kind_checkboxes["json"].click()
    person.wait()
    finalise(person)
    [revision] = person.session.project.revisions
    assert (revision.mode, len(revision.files)) == ("tender", 4)
    names = sorted(path.name for path in (tmp_path / "bid" / "upload").iterdir())
    assert [Path(name).suffix for name in names] == [".pdf", ".xlsx", ".csv", ".json"]
    assert all(name.isascii() for name in names)
    filled = next(path for path in (tmp_path / "bid" / "upload").iterdir() if path.suffix == ".csv")
    assert filled.read_text(encoding="utf-8-sig").splitlines()[2].startswith("2;A;Ein Pferd;erfüllt")
    assert "upload" not in buyer_list.read_text(encoding="utf-8")
    assert (tmp_path / "bid" / "Pruefliste.txt").exists()
    person.window.tools.shut_down()


def test_answer_and_requirement_columns_share_the_spare_width(person: Person) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    tool.resize(1240, 728)
    wait_until_idle(person)
    widths = {key: tool.view.columnWidth(number) for number, key in enumerate(COLUMN_KEYS)}
    assert sum(widths.values()) == tool.view.viewport().width()
    extra_width = {key: widths[key] - column.width for key, column in zip(COLUMN_KEYS, answer_columns(), strict=True)}
    assert extra_width["evidence"] == extra_width["comment"] > 50
    assert 0 <= extra_width["text"] - extra_width["evidence"] < 3
    assert {extra_width[key] for key in ("id", "klass", "status", "value")} == {0}


def test_one_key_answers_an_open_row_with_its_evidence_and_moves_on(person: Person, tmp_path: Path) -> None:  # noqa: F811
    rows = (
        "At least 4096 GB RAM per server",
        "At least 3 servers",
        "Firewall for each VM",
        "ISO 27001",
        "A firewall appliance",
    )
    person.answers.picking = tmp_path / "open.csv"
    lines = (f"{number};A;{text};" for number, text in enumerate(rows, start=1))
    person.answers.picking.write_text("\n".join(("Nr;Art;Anforderung;Erfüllt", *lines)), encoding="utf-8")
    tool = open_requirement_list(person)
    assert [cell_text(tool, row, "status") for row in range(5)] == ["not met", "fulfilled", *["not answered"] * 3]
    assert person.session.project.tender == ()
    shown = tool.quick_answers.label.text()
    QTest.keyClicks(person.focus(), "njnn")
    wait_until_idle(person)
    assert [cell_text(tool, row, "status") for row in range(5)] == [
        "not fulfilled",
        *["fulfilled"] * 2,
        *["not fulfilled"] * 2,
    ]
    assert cell_text(tool, 0, "comment") in shown
    assert "GiB" in cell_text(tool, 0, "value")
    assert ".pdf, " in cell_text(tool, 0, "evidence")
    assert "distributed firewall" in cell_text(tool, 2, "comment")
    assert "https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html" in cell_text(tool, 2, "evidence")
    assert [cell_text(tool, 4, key) for key in ("comment", "evidence")] == ["", ""]
    tool.view.setCurrentIndex(tool.model.index(3, COLUMN_KEYS.index("comment")))
    QTest.keyClick(tool.view, "y")
    assert isinstance(person.focus(), QLineEdit), "in a text cell, the key starts a text"


def test_a_mark_and_the_empty_column_are_asked_and_one_key_copies_the_figure(person: Person, tmp_path: Path) -> None:  # noqa: F811
    person.answers.picking = tmp_path / "marks.csv"
    rows = (
        "Ref;Requirement;M/D;Compliant;Supplier response",
        "1;Memory shall be expandable;D;;",
        "2;At least 3 servers;M;;",
    )
    person.answers.picking.write_text("\n".join(rows), encoding="utf-8")
    tool = open_requirement_list(person)
    QTest.keyClicks(person.focus(), "cn")
    assert not tool.write_button.isEnabled()
    person.click(tool.mark_question.buttons[1])
    wait_until_idle(person)
    person.click(tool.column_question.buttons[0])
    wait_until_idle(person)
    assert tool.write_button.isEnabled()
    assert tool.mark_question.isHidden()
    assert tool.column_question.isHidden()
    assert "GiB" in cell_text(tool, 0, "comment")
    assert tool.bundle is not None
    assert b"GiB" in tool.bundle.files[-1].content
