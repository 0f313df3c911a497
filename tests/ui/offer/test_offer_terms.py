"""Offer terms, margins and costs, driven through the UI: the totals on the page match the JSON export."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QCheckBox, QComboBox, QLabel, QLineEdit, QPushButton, QTableView, QWidget

from tests.support.days import DAY
from tests.support.documents.certificates import PASSPHRASE, certificate  # noqa: F401 - a fixture
from tests.support.ui import offer_page
from tests.support.ui.at_offer import (
    click_tab,
    current_offer_page,
    enter_company,
    finalise,
    open_actions,
    open_documents,
    open_row,
)
from tests.support.ui.offer_totals import (
    assert_totals_match_json,
    edit_cell,
    label_text,
    offer_json,
    open_totals,
    parse_amount,
)
from tests.support.ui.person import Person, wait_while
from tests.support.ui.waiting import has_background_work
from wizard.documents.signing import SigningCertificate
from wizard.model.sales.running_costs import YearlyCosts
from wizard.model.values.exchange import NO_RATES, ExchangeRate
from wizard.model.values.text import Text
from wizard.offer.editing.grid import all_rows
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.persistence.projects import read_project
from wizard.project.answers import validated_copy
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.tables.sums import TotalsList

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]


def test_terms_change_the_page_totals_and_the_json_alike(person: Person) -> None:
    before = assert_totals_match_json(person)
    person.fill("offer.discount_percent", "7.5")
    open_documents(person)
    person.choose("offer.mode", "Binding offer")
    person.fill("customer.country", "GB")
    click_tab(person, "prices")
    offer_page.items_tab(person).grid.focus_row(0)
    person.click(person.found(QPushButton, "position-details"))
    person.fill("offer.position.nodes.discount_percent", "3")
    person.fill("offer.position.nodes.title", "Server <b>& =cmd</b>")
    person.fill("offer.position.nodes.discount_percent", "lots")
    assert "“lots” is not a number" in person.words()
    after = assert_totals_match_json(person)
    assert after["mode"] == "binding"
    assert Decimal(after["total_net"]) < Decimal(before["total_net"])
    assert person.session.project.offer.groups[0].title == "Server <b>& =cmd</b>"
    person.press("Ctrl+Z")
    assert not person.session.rejected_inputs
    for _ in range(5):
        person.press("Ctrl+Z")
    person.wait()
    assert assert_totals_match_json(person) == before


def test_the_offer_contact_is_stored_and_undone(person: Person) -> None:
    person.session.open(change_terms(person.session.project, contact={"name": "Earlier"}), None)
    open_documents(person)
    contact = {"name": "Erika <b>& Beispiel", "phone": "+43 1 234 56", "email": "erika@example.org"}
    for field, text in contact.items():
        person.fill(f"offer.contact.{field}", text)
    assert person.session.project.offer.contact.model_dump() == contact
    for _ in contact:
        person.press("Ctrl+Z")
    assert person.session.project.offer.contact.said == ("Earlier",)


def test_a_foreign_currency_needs_code_rate_and_date(person: Person) -> None:
    lines = {name: person.found(QLineEdit, f"currency-{name}") for name in ("code", "rate", "date")}
    centres = [line.mapTo(person.window, line.rect().center()) for line in lines.values()]
    assert centres == sorted(centres, key=lambda centre: centre.y())
    for name, text in (("code", "chf"), ("rate", "0.9345")):
        lines[name].setFocus()
        person.write(text)
    assert person.session.project.offer.currency is None
    assert "enter all three" in person.words()
    lines["date"].setFocus()
    person.write("20.11.2026")
    person.wait()
    assert person.session.project.offer.currency is not None
    assert not person.session.rejected_inputs
    document = assert_totals_match_json(person)
    assert "CHF" in json.dumps(document)
    assert person.price().endswith("CHF")


def test_the_catalogues_rate_is_named_in_the_direction_of_the_field(person: Person) -> None:
    sizer = person.session.services.sizer()
    rates = NO_RATES.with_rate(ExchangeRate(source="CHF", target="EUR", rate=Decimal("1.07"), date=DAY))
    with_rate = replace(sizer, catalogue=sizer.catalogue.model_copy(update={"rates": rates}))
    person.session.services = replace(person.session.services, sizer=lambda: with_rate)
    person.found(QLineEdit, "currency-code").setFocus()
    person.write("chf")
    assert "Your catalogue has 1 EUR = 0.93458 CHF." in person.words()


def test_entered_amounts_follow_the_currency_and_its_rate(person: Person) -> None:
    session = person.session
    session.apply_change(add_position(session.project, "Rack", unit_net="1234.56"), Text("Rack"))
    original = session.project

    def enter(name: str, text: str) -> Decimal | None:
        person.found(QLineEdit, f"currency-{name}").setFocus()
        person.press("Ctrl+A")
        person.write(text)
        person.wait()
        return session.project.offer.positions[-1].unit_net

    enter("code", "CHF")
    enter("date", "20.11.2026")
    assert enter("rate", "0.09345") == Decimal("115.37")
    assert "1 entered amount was converted from EUR to CHF." in person.words()
    session.undo()
    assert session.project == original
    session.redo()
    session.apply_change(change_terms(session.project, valid_days=20), Text("Validity"))
    assert enter("rate", "0.1869") == Decimal("230.74")
    person.click(person.found(QPushButton, "keep-amounts"))
    assert session.project.offer.positions[-1].unit_net == Decimal("115.37")
    assert (enter("code", "EUR"), session.project.offer.currency) == (Decimal("617.28"), None)


@pytest.mark.parametrize("width", [1024, 1366])
def test_labels_of_totals_are_not_clipped(person: Person, width: int) -> None:
    person.window.resize(width, 768)
    person.session.set_language("de")
    person.rest()
    open_totals(person)
    for totals in current_offer_page(person).findChildren(TotalsList):
        for label in totals.findChildren(QLabel):
            clipped = label.isVisible() and label.heightForWidth(label.width()) > label.height()
            assert not clipped, label.text()


def test_a_cost_is_sold_with_the_markup_or_the_margin(person: Person) -> None:
    offer_page.edit_cell(person, 0, "purchase_net", "100")
    quantity = int(offer_page.cell_text(person, 0, "quantity"))
    person.fill("offer.markup_percent", "25")
    open_totals(person)
    assert parse_amount(label_text(person, "costing-cost")) == -100 * quantity
    assert parse_amount(label_text(person, "costing-margin")) == 25 * quantity
    assert "Margin 20" in person.words()
    person.fill("offer.margin_percent", "50")
    person.wait()
    assert person.session.project.offer.markup_percent is None
    assert [offer_page.cell_text(person, 0, key) for key in ("margin_percent", "unit_net")] == ["50\xa0%", "200.00"]
    person.fill("offer.margin_floor_percent", "60")
    click_tab(person, "prices")
    assert "below minimum" in offer_page.item_cells(person, "margin_percent")[0].data(Qt.ItemDataRole.ToolTipRole)


def test_items_of_every_kind_are_added_after_the_selected_one(person: Person) -> None:
    tab = offer_page.items_tab(person)
    before = offer_json(person.session.project)
    kinds = {"optional", "alternative", "on-demand", "lump-sum", "text", "subtotal", "normal"}
    for kind in sorted(kinds):
        offer_page.select_item(person, 0)
        offer_page.add_item(person, kind)
        line = tab.current_row().line
        assert (line.kind, line.own) == (kind, True)
        if kind in ("lump-sum", "normal", "optional"):
            edit_cell(person, tab.grid, tab.grid.currentIndex().row(), COLUMN_NUMBERS["unit_net"], "500.00")
    added = {position.kind: position for position in person.session.project.offer.positions}
    assert added.keys() == kinds
    assert added["alternative"].base == added["text"].after
    after = assert_totals_match_json(person)
    assert Decimal(after["total_net"]) - Decimal(before["total_net"]) == 1000
    assert parse_amount(label_text(person, "offer-total-options")) == Decimal(after["total_net"]) + 500
    # An item's details are shown beside the grid; each edit is one undo step.
    service = next(row for row in all_rows(tab.model.top_rows) if row.line.kind == "normal" and row.line.own)
    tab.grid.reveal(service.key)
    person.click(person.found(QPushButton, "position-details"))
    person.choose(f"offer.position.{service.key}.unit", "day")
    person.fill(f"offer.position.{service.key}.support", "5 × 9, next business day")
    person.fill(f"offer.position.{service.key}.vat_percent", "10")
    person.fill(f"offer.position.{service.key}.valid_until", "31.12.2026")
    person.wait()
    (stored,) = [position for position in person.session.project.offer.positions if position.id == service.key]
    assert (stored.unit, stored.support, stored.vat_percent) == ("day", "5 × 9, next business day", Decimal(10))
    assert stored.valid_until == date(2026, 12, 31)
    assert_totals_match_json(person)


def test_a_sent_revision_is_frozen_and_the_next_lists_its_changes(person: Person) -> None:
    finalise(person)
    assert not person.answers.shown_faults
    directory = person.answers.directory or Path()
    sent_files = {path.name: path.read_bytes() for path in directory.glob("*_RevA_*")}
    assert {name.partition(".")[2] for name in sent_files} == {"pdf", "xlsx"}
    assert f"in “{directory.name}”" in person.words()
    # A project without a file is saved next to the exported files.
    assert person.session.path.parent == directory
    saved = read_project(person.session.path)
    assert saved == person.session.project
    (sent,) = saved.revisions
    assert not person.session.dirty
    assert person.session.undo_name is None, "no undo takes back what went out"
    assert "Revision A is final. Now email the PDF." in person.words()
    assert person.focus().accessibleName() == "Open folder", "the next key stays on the page"
    person.press("Return")
    assert (person.answers.folders, person.session.project) == ([directory], saved)
    assert "Saved: " in person.words(person.window)
    # The sent revision is read-only.
    person.click(person.found(QPushButton, "sent-figures"))
    table = person.found(QTableView, "sent-positions")
    assert table.editTriggers() == QTableView.EditTrigger.NoEditTriggers
    nets = [parse_amount(str(table.model().index(row, 4).data())) for row in range(table.model().rowCount())]
    assert sum(nets) == sum(position.net for position in sent.positions)
    assert str(sent.total_net) in label_text(person, "sent-sums").replace(",", "")
    # Changing an input starts the next revision, which lists its changes.
    workload = validated_copy(person.session.project.workload, growth_percent_per_year=60)
    person.session.apply_change(validated_copy(person.session.project, workload=workload), Text("Growth"))
    click_tab(person, "prices")
    person.fill("offer.discount_percent", "5")
    person.wait()
    open_documents(person)
    person.wait()
    assert "Revision B is a draft. Changes since A:" in open_row(person, "revisions")
    assert "Saved: " not in person.words(person.window), "they are those of revision A"
    offer = with_changes_since_revision(person.session.make_offer(), person.session.project)
    expected = offer.change_summary
    for row, change in enumerate(expected, start=len(offer.changed_answers)):
        if not change.net:
            continue
        text = label_text(person, f"change-{row}")
        sign = 1 if text.startswith("+") else -1
        assert sign * parse_amount(text.lstrip("+−")) == change.net
    assert "% growth a year (before:" in person.words()
    total = Decimal(offer_json(person.session.project)["total_net"])
    assert total - sent.total_net == sum(change.net for change in expected)
    assert person.session.project.revisions == saved.revisions
    # The first revision can be exported again exactly as it was sent.
    person.answers.directory = directory / "again"
    person.click(person.found(QPushButton, "files-again"))
    person.wait()
    assert not person.answers.shown_faults
    assert {path.name: path.read_bytes() for path in (directory / "again").iterdir()} == sent_files


def test_blockers_are_listed_and_disable_sending(person: Person) -> None:
    open_documents(person)
    person.choose("offer.mode", "Binding offer")
    person.wait()
    text = person.words(person.window)
    assert "rows need an answer." in text
    assert "the price is an example" in open_row(person, "prices")
    assert not person.found(QPushButton, "main-action").isEnabled()


def test_the_window_exports_the_same_formats_as_the_quote_command(
    person: Person,
    certificate: SigningCertificate,  # noqa: F811
    tmp_path: Path,
) -> None:
    certificate_path = tmp_path / "own.p12"
    certificate_path.write_bytes(certificate.content)
    person.answers.picking = certificate_path
    person.answers.phrase = PASSPHRASE
    open_documents(person)
    for kind in ("csv", "json"):
        person.click(person.found(QCheckBox, f"kind-{kind}"))
    person.click(person.found(QPushButton, "files-more"))
    person.click(person.found(QPushButton, "pick-certificate"))
    combos = {
        combo.accessibleName(): combo
        for combo in current_offer_page(person).findChildren(QComboBox)
        if combo.isVisible()
    }
    combos["PDF"].setFocus()
    QTest.keyClick(combos["PDF"], Qt.Key.Key_Down)
    person.click(person.found(QPushButton, "save-draft"))
    person.wait()
    assert not person.answers.shown_faults
    written = {path.suffix: path for path in person.window.exports.written_files or ()}
    assert written.keys() == {".pdf", ".xlsx", ".csv", ".json"}
    content = written[".pdf"].read_bytes()
    assert b"ETSI.CAdES.detached" in content
    assert b"rackwright.json" not in content
    assert json.loads(written[".json"].read_bytes()) == offer_json(person.session.project, language_code="de")
    assert person.session.documents.order.passphrase == ""
    # A wrong passphrase writes no new files; without a passphrase the export does not start.
    before = {path: path.stat().st_mtime_ns for path in written.values()}
    person.answers.phrase = "wrong"
    person.click(person.found(QPushButton, "save-draft"))
    person.wait()
    assert "wrong passphrase" in str(person.answers.shown_faults[-1])
    person.answers.phrase = None
    person.click(person.found(QPushButton, "save-draft"))
    person.wait()
    assert {path: path.stat().st_mtime_ns for path in written.values()} == before


def wait_for_costs(person: Person) -> YearlyCosts:
    """Wait for the cost comparison, which needs further sizings; return the costs used in the documents."""
    person.wait()
    assert wait_while(lambda: has_background_work(person.session))
    person.rest()
    offer = person.session.make_offer("internal")
    costs = person.session.services.complete_offer(offer, person.session.project, None).costs
    assert costs is not None
    return costs


def test_yearly_costs_match_the_documents(person: Person) -> None:
    click_tab(person, "running")
    wait_for_costs(person)
    assert "≈ 0.28" in [line.placeholderText() for line in current_offer_page(person).findChildren(QLineEdit)]
    person.fill("offer.costs.kwh_price", "0.41")
    person.fill("offer.costs.pue", "0.5")
    assert "at least 1" in person.words()
    person.fill("offer.costs.pue", "1.3")
    person.click(person.table("offer.costs.today").add_button)
    person.press("Ctrl+A")
    person.write("VMware, support & hosting")
    person.press("Return")
    person.cell("offer.costs.today", 0, 1, "48,000.00")
    costs = wait_for_costs(person)
    table = person.found(QTableView, "running-costs")
    rows = {
        table.model().index(row, 0).data(): table.model().index(row, 1).data()
        for row in range(table.model().rowCount())
    }
    assert rows["VMware, support & hosting"] == "5 years at 48,000; 12 months if you move"
    assert "you save about" in person.words()
    assert costs.kwh_price == Decimal("0.41")
    person.fill("offer.costs.years", "3")
    person.click(person.found(QWidget, "offer.costs.confirmed").checkbox)
    assert wait_for_costs(person).case is None
    assert "EUR in 3 years." in person.words(), "the seller still sees the comparison"


def test_a_complete_offer_shows_values_instead_of_fields(person: Person) -> None:
    person.session.open(change_terms(person.session.project, valid_days=10), None)
    card = open_documents(person).card
    shown = {field.path for field in card.findChildren(FormField) if field.isVisible()}
    assert shown == {"offer.mode"}
    assert "Valid for 10 days" in person.words()


def test_a_missing_company_name_blocks_until_the_branding_has_it(person: Person) -> None:
    person.session.open(change_terms(person.session.project, vendor=""), None)
    footer = open_documents(person).footer
    assert open_actions(person) == ["Enter your company"]
    assert not footer.main_button.isEnabled()
    enter_company(person, person.found(QPushButton, "seller-branding"), "Example Ltd")
    assert person.session.make_offer().vendor == "Example Ltd"
    assert open_actions(person) == []
    assert open_documents(person).footer.main_button.isEnabled()
