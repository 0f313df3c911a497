"""The tender tool: opening and answering the buyer's list, undo, blockers, and writing a draft or a bid."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLineEdit, QPushButton

from tests.support.tender.bids import ROWS, sizer_with_firm_prices
from tests.support.ui import fakes
from tests.support.ui.at_offer import finalise, open_documents
from tests.support.ui.person import Person
from tests.support.ui.tender_tool import (  # noqa: F401 - a fixture
    EXAMPLE,
    OpenWindow,
    blockers,
    cell_text,
    choose_status,
    click_button,
    current_tool,
    open_requirement_list,
    person,
    select_row,
    short_debounce,
    wait_until_idle,
    write_draft,
)
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.app import build_services
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.tender.service import TenderService

pytestmark = pytest.mark.slow


def type_words(person: Person, row: int, text: str) -> None:  # noqa: F811
    select_row(current_tool(person), row)
    person.press("Return")
    assert isinstance(person.focus(), QLineEdit)
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")


def test_the_list_is_answered_and_the_buyers_text_is_unchanged(person: Person) -> None:  # noqa: F811
    before = (person.answers.picking or Path()).read_bytes()
    tool = open_requirement_list(person)
    assert [cell_text(tool, row, "text") for row in range(len(ROWS))] == [text for _, _, text in ROWS]
    assert [cell_text(tool, row, "status") for row in (0, 3, 4)] == ["Proven", "Not met", "Still open"]
    assert cell_text(tool, 4, "klass") == "must"
    person.click(tool.counts.buttons["missed"])
    assert tool.answers.card.hints[0].label.text().startswith("Usable storage")
    assert ".pdf, " in tool.bundle.answers[0].evidence
    assert "1 must row is still open" in blockers(tool)
    tool.checklist.blockers.lines[0].actions[0].apply()
    assert (person.focus(), tool.answers.table.current) == (tool.answers.table, tool.shown.answers[4])
    assert (person.answers.picking or Path()).read_bytes() == before


def test_answers_already_in_the_list_are_shown_as_the_bidders(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "answered.csv"
    rows = "1;A;ISO 27001;ja;liegt bei\n2;A;ISO 9001;nein;\n3;A;ISO 14001;;\n4;B;Ansprechpartner;Frau Muster;\n"
    path.write_text(f"Nr;Art;Anforderung;Erfüllt;Bemerkung\n{rows}", encoding="utf-8")
    person.answers.picking = path
    tool = open_requirement_list(person)
    statuses = [cell_text(tool, row, "status") for row in range(4)]
    assert statuses == ["Yes", "No", "Still open", "Still open"]
    assert [cell_text(tool, row, "offered") for row in (0, 3)] == ["“liegt bei”", "“Frau Muster”"]
    assert "1 must row has no yes" in blockers(tool)
    choose_status(person, 1, "fulfilled")
    assert cell_text(tool, 1, "status") == "Yes"


def test_a_saved_project_reopens_its_list_or_names_it(person: Person, tmp_path: Path) -> None:  # noqa: F811
    open_requirement_list(person)
    path = tmp_path / "bid.rackwright"
    person.session.mark_saved(path, "")
    for rows in (len(ROWS), 0):
        current_tool(person).reject()
        person.session.open(person.session.project, path)
        person.window.tools.open_tender()
        wait_until_idle(person)
        assert len(current_tool(person).shown.answers) == rows
        assert person.answers.picking.name in current_tool(person).header.lead.text()
        person.answers.picking.unlink(missing_ok=True)


def test_answers_are_stored_in_the_project_undone_and_written(person: Person, tmp_path: Path) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    write_draft(person)
    wait_until_idle(person)
    assert (tmp_path / "bid" / "draft").is_dir()
    assert not (tmp_path / "bid" / "upload").exists()
    choose_status(person, 4, "fulfilled")
    type_words(person, 4, "Certificate <7> & =1+1 😀")
    assert cell_text(tool, 4, "status") == "Yes"
    (answer,) = person.session.project.tender
    assert (answer.status, answer.comment, answer.row) == ("fulfilled", "Certificate <7> & =1+1 😀", 9)
    person.press("Ctrl+Z")
    assert person.session.project.tender[0].comment is None
    assert person.session.project.tender[0].status == "fulfilled"
    person.press("Ctrl+Z")
    assert person.session.project.tender == ()
    assert cell_text(tool, 4, "status") == "Still open"
    choose_status(person, 4, "fulfilled")
    assert cell_text(tool, 4, "status") == "Yes"
    wait_until_idle(person)
    # The indicative prices still block the bid, and the checklist reports this.
    assert "the price is an example" in blockers(tool)
    assert "must row" not in blockers(tool)
    assert tool.next_button.isEnabled()
    for _, number in tool.checklist.products.fields.values():
        number.setText(number.text() or "EX-1")
    click_button(person, "offer-products")
    assert person.focus() is tool.checklist.blockers.heading
    assert "no product name" not in blockers(tool)
    tool.checklist.price.lines[0].actions[0].apply()
    person.wait()
    assert (person.window.view.step, person.session.navigation.offer_tab) == ("offer", "prices")
    person.window.tools.open_tender()
    wait_until_idle(person)
    assert current_tool(person).checklist.isVisible()


def test_the_column_mapping_is_corrected_and_saved(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "odd.csv"
    path.write_text("Lfd;Was wir wollen;Urteil;Anmerkung\n1;Mindestens 3 Server;;\n2;Ein Pferd;;\n", encoding="utf-8")
    person.answers.picking = path
    tool = open_requirement_list(person)
    assert tool.opened_list is not None
    assert tool.opened_list.requirement_list is None
    assert tool.columns.isVisible()
    for meaning, heading in (("Requirement", "Was wir wollen"), ("Your answer", "Urteil")):
        combo = person.found(QComboBox, f"meaning-{heading}")
        combo.setCurrentIndex(combo.findText(meaning))
        combo.activated.emit(combo.currentIndex())
        wait_until_idle(person)
    assert cell_text(tool, 0, "text") == "Mindestens 3 Server"
    assert cell_text(tool, 0, "status") == "Proven"
    assert read_settings().requirement_lists[0].columns["answer"] == "Urteil"
    assert cell_text(tool, 0, "klass") == "unclear"
    assert "as you specified. Mindestens 3" in person.found(QComboBox, "meaning-Was wir wollen").accessibleDescription()
    assert "its heading" in person.found(QComboBox, "meaning-Anmerkung").accessibleDescription()
    person.click(person.found(QPushButton, "no-classes"))
    wait_until_idle(person)
    assert cell_text(tool, 0, "klass") == "must", "the list has no classes, says the bidder"
    tool.handle_files([path])
    wait_until_idle(person)
    assert tool.opened_list.saved
    assert len(tool.shown.answers) == 2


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
    assert unreadable or tool.columns.isVisible()
    assert (len(tool.shown.answers) == len(ROWS)) == unreadable
    tool.handle_files([tmp_path / "gone.xlsx"])
    wait_until_idle(person)
    assert person.answers.shown_faults


def test_thousands_of_long_requirements_are_loaded(person: Person, tmp_path: Path) -> None:  # noqa: F811
    path = tmp_path / "long.csv"
    rows = "".join(f"{n};A;Mindestens {n} Server <b> & =x 😀 {'W' * 200};;\n" for n in range(1, 5001))
    path.write_text("Nr;Art;Anforderung;Erfüllt;Bemerkung\n" + rows, encoding="utf-8")
    current_tool(person).handle_files([path])
    person.qtbot.waitUntil(lambda: len(current_tool(person).shown.answers) == 5000, timeout=60_000)
    assert cell_text(current_tool(person), 0, "status") == "Still open"
    current_tool(person).cancel()
    assert not person.answers.reports


def test_cancelled_writing_leaves_no_files(person: Person, tmp_path: Path) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    write_draft(person)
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
    assert "1 must row is still open" in blockers(tool)
    choose_status(person, 1, "fulfilled")
    wait_until_idle(person)
    person.click(tool.next_button)
    assert blockers(tool) == ""
    person.click(tool.next_button)
    person.wait()
    person.click(person.found(QPushButton, "row-files"))
    assert "Kriterien.csv" in person.words()
    (tmp_path / "offer-numbers").mkdir()
    options = open_documents(person).card.files.options
    assert not options.kind_checkboxes["pdf"].isEnabled()
    assert not options.chapters_section.isVisible(), "the bid's PDF would not have them"
    options.kind_checkboxes["json"].click()
    person.wait()
    finalise(person)
    [revision] = person.session.project.revisions
    assert (revision.mode, len(revision.files)) == ("tender", 4)
    (folder,) = (tmp_path / "bid").glob("Musterwerk*-0001_RevA")
    names = sorted(path.name for path in (folder / "upload").iterdir())
    assert [Path(name).suffix for name in names] == [".pdf", ".xlsx", ".csv", ".json"]
    assert all(name.isascii() for name in names)
    assert names[0].startswith(revision.number)
    filled = next(path for path in (folder / "upload").iterdir() if path.suffix == ".csv")
    assert filled.read_text(encoding="utf-8-sig").splitlines()[2].startswith("2;A;Ein Pferd;erfüllt")
    assert "upload" not in buyer_list.read_text(encoding="utf-8")
    assert (folder / "Pruefliste.txt").exists()
    # Neither revision B nor the next buyer's bid may land in this one's folder.
    assert person.window.exports.send_folder == tmp_path / "bid"
    assert services.preferences.get("export_folder") == str(tmp_path / "bid")
    person.window.tools.shut_down()


def test_any_fact_is_cited_by_keyboard_in_a_narrow_window(person: Person) -> None:  # noqa: F811
    tool = open_requirement_list(person)
    tool.resize(1100, 700)
    person.rest()
    assert not tool.answers.facts.isVisible()
    select_row(tool, 4)
    person.write("f")
    person.write("threads")
    person.press("Return")
    person.qtbot.waitUntil(lambda: person.focus() is tool.answers.facts.ticks[0].box)
    assert cell_text(tool, 4, "offered") == ""
    person.press("Return")
    assert cell_text(tool, 4, "offered").startswith("Threads per server: ")
    assert cell_text(tool, 4, "status") == "Still open"
    assert person.focus() is tool.answers.table
    person.write("f")
    person.press("Esc")
    assert tool.isVisible()
    assert tool.answers.table.horizontalScrollBar().maximum() == 0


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
    assert [cell_text(tool, row, "status") for row in range(5)] == ["Not met", "Proven", *["Still open"] * 3]
    assert person.session.project.tender == ()
    shown = cell_text(tool, 0, "offered")
    QTest.keyClicks(person.focus(), "n1jnn")
    wait_until_idle(person)
    assert [cell_text(tool, row, "status") for row in range(5)] == ["No", "Proven", "Yes", "No", "No"]
    memory, _, firewall, _, appliance = tool.bundle.answers
    assert str(memory.value) == shown
    assert ".pdf, " in memory.evidence
    assert "distributed firewall" in str(firewall.comment)
    assert "https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html" in firewall.evidence
    assert (appliance.comment, appliance.evidence) == (None, "")


def test_a_mark_and_the_empty_column_are_asked_and_one_key_copies_the_figure(person: Person, tmp_path: Path) -> None:  # noqa: F811
    person.answers.picking = tmp_path / "marks.csv"
    rows = (
        "Ref;Requirement;M/D;Compliant;Supplier response",
        "1;Memory shall be expandable;D;;",
        "2;At least 3 servers;M;;",
    )
    person.answers.picking.write_text("\n".join(rows), encoding="utf-8")
    tool = open_requirement_list(person)
    QTest.keyClicks(person.focus(), "1n")
    assert cell_text(tool, 0, "klass") == "must"
    click_button(person, "mark-evaluated")
    click_button(person, "fill-column")
    assert cell_text(tool, 0, "klass") == "scored"
    assert tool.answers.strip.isHidden()
    assert "GiB" in cell_text(tool, 0, "offered")
    assert tool.bundle is not None
    assert b"GiB" in tool.bundle.files[-1].content
