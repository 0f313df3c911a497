"""Pricing in the grid and its cards, hiding the costs, and what Documents asks."""

from decimal import Decimal

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QCheckBox, QPushButton, QWidget

from tests.support.deals import deal_of
from tests.support.offers.secrets import extract_all_texts
from tests.support.prices.partner_files import partner_project
from tests.support.ui.at_offer import click_tab, enter_company, open_documents
from tests.support.ui.offer_page import add_item, edit_cell, items_tab, select_item, show_offer_page, total_text
from tests.support.ui.offer_totals import open_totals
from wizard.choices.sites.site_choices import row_change
from wizard.flow.sizing import own_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.results.line_keys import base_key
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH, Text
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS

pytestmark = pytest.mark.slow


@pytest.fixture
def tab(person):
    show_offer_page(person, with_answers(partner_project(), {"preferences.topology": "hci-ceph"}))
    return items_tab(person)


def row_number(tab, row):
    """Return where a server or item stands among the headings."""
    return tab.model.shown_rows().index(tab.model.top_rows[row])


def select(tab, row, key):
    tab.columns_switch.setChecked(True)
    tab.grid.setCurrentIndex(tab.model.index(row_number(tab, row), COLUMN_NUMBERS[key]))
    tab.grid.setFocus()


def type_values(person, *texts):
    for text in texts:
        person.write(text)
        person.press("Return")
    person.wait()


def paste(person, text):
    QApplication.clipboard().setText(text)
    person.press("Ctrl+V")
    person.wait()


def test_enter_leads_through_the_example_prices_and_the_hardware_stays(person, tab):
    hardware = person.session.make_offer().design.configuration
    prices = [Decimal(1000 + number) for number in range(len(tab.model.top_rows))]
    prices[1] = tab.model.top_rows[1].price  # Typing the example price confirms it.
    select(tab, 0, "unit_net")
    type_values(person, *(f"{price:.2f}" for price in prices))
    assert [(row.price, row.is_example) for row in tab.model.top_rows] == [(price, False) for price in prices]
    assert not tab.examples_button.isVisible()
    assert person.session.make_offer().design.configuration == hardware


def test_enter_skips_the_same_server_at_another_site(person, tab):
    deal = deal_of(12)
    deal.apply(row_change("pair", ENGLISH).apply(deal.project))
    show_offer_page(person, deal.project)
    keys = [base_key(row.key) for row in tab.model.top_rows]
    hardware = dict.fromkeys(key for key in keys if not key.startswith("subscriptions/"))
    prices = {key: Decimal(1000 + number) for number, key in enumerate(hardware)}
    select(tab, 0, "unit_net")
    type_values(person, *(f"{price:.2f}" for price in prices.values()))
    entered = [(key, row.price) for key, row in zip(keys, tab.model.top_rows, strict=True) if key in prices]
    assert len(entered) > len(prices)
    assert set(entered) == set(prices.items())


def test_a_server_opens_into_its_parts(person, tab):
    rows = tab.model.rowCount()
    select(tab, 0, "text")
    person.press("Space")
    assert tab.model.rowCount() == rows + len(tab.model.top_rows[0].parts) > rows + 4
    person.press("Space")
    assert tab.model.rowCount() == rows


def test_a_pasted_block_keeps_its_gaps_and_is_one_undo_step(person, tab):
    before = person.session.project
    select(tab, 0, "purchase_net")
    paste(person, "20000\t20 %\r\n\r\n40\t\t60\r\n")
    rows = tab.model.top_rows
    assert (rows[0].cost, rows[0].margin_percent, rows[1].cost, rows[2].cost, rows[2].price) == (
        20000,
        20,
        None,
        40,
        60,
    )
    while tab.grid.currentIndex().row() < row_number(tab, 2):
        person.press("Shift+Down")
    person.press("Ctrl+C")
    assert len(QApplication.clipboard().text().splitlines()) == 3, "a copy has no line for a heading either"
    person.session.undo()
    assert person.session.project == before


def test_pasted_values_without_a_cell_are_named(person, tab):
    select(tab, -1, "unit_net")
    paste(person, "100\n200\n300")
    assert tab.model.top_rows[-1].price == 100
    assert "“200; 300”: 2 values have no cell" in person.found(QWidget, "refused").accessibleName()


def test_delete_restores_the_example_price(person, tab):
    price = tab.model.top_rows[0].price
    select(tab, 0, "unit_net")
    type_values(person, "9999")
    select(tab, 0, "unit_net")
    person.press("Del")
    person.wait()
    assert (tab.model.top_rows[0].price, tab.model.top_rows[0].is_example) == (price, True)


def test_the_target_price_is_met_to_the_cent_and_an_impossible_one_is_refused(person, tab):
    before = total_text(person)
    person.fill("offer.target_price", "99999")
    assert total_text(person) == before
    type_values(person, "")
    assert total_text(person) == "99,999.00"
    person.fill("offer.target_price", "99999999")
    type_values(person, "")
    assert "the sum of the items" in person.session.rejected_inputs["offer.target_price"].message
    person.fill("offer.target_price", "")
    type_values(person, "")
    assert (total_text(person), person.session.rejected_inputs, person.session.project.offer.positions) == (
        before,
        {},
        (),
    )


def test_costs_leave_the_screen_with_one_switch_and_never_reach_an_export(person, tab):
    select(tab, 1, "purchase_net")
    type_values(person, "777.77")
    person.fill("offer.margin_percent", "20")
    open_totals(person)
    assert "Margin 20" in person.words()
    person.session.documents.set_order(kinds=("xlsx",))
    open_documents(person)
    for key, button, is_internal in (("documents", "save-draft", False), ("prices", "export-costing", True)):
        click_tab(person, key)
        with person.qtbot.waitSignal(person.window.exports.exported, timeout=60_000, check_params_cb=bool) as exported:
            person.click(person.found(QPushButton, button))
        person.wait()
        (path,) = exported.args[0]
        assert (path in person.window.exports.written_files) != is_internal, "Documents names no costing"
        assert ("777.77" in " ".join(extract_all_texts(path.name, path.read_bytes()))) == is_internal
    person.click(person.found(QPushButton, "more-margin"))
    person.click(person.found(QCheckBox, "show-costs"))
    assert not tab.margin.costing_button.isVisible()
    words = person.words(person.window)
    person.click(person.found(QPushButton, "position-details"))
    for row in (0, 1):  # a server also has the details of its heading
        select(tab, row, "text")
        person.rest()
        words += "\n" + person.words()
    assert not {"cost", "cost,", "margin", "markup", "purchase"} & set(words.casefold().split())
    assert [tab.grid.isColumnHidden(COLUMN_NUMBERS[key]) for key in ("purchase_net", "margin_percent")] == [True, True]
    assert person.session.services.preferences.get("costs") == "hidden"


def test_typed_prices_are_kept_for_later_offers_without_changing_this_one(person, tab):
    assert not tab.keep_button.isVisible()
    select(tab, 1, "number")
    type_values(person, "EX-SW-1")
    select(tab, 1, "unit_net")
    type_values(person, "9876")
    before = person.session.make_offer()
    part = tab.model.top_rows[1].line.part
    person.click(tab.keep_button)
    person.wait()
    kept = own_sizer().catalogue.parts[part]
    assert (kept.number, kept.price.net, kept.price.indicative) == ("EX-SW-1", 9876, False)
    assert [(line.part, line.net) for line in person.session.make_offer().lines] == [
        (line.part, line.net) for line in before.lines
    ]
    assert not items_tab(person).keep_button.isVisible()


def test_saving_to_the_catalogue_reports_success_in_place_of_an_earlier_error(person, tab, monkeypatch):
    def refuse(*_):
        raise InputFault(Text("The disk is full."))

    select(tab, 1, "unit_net")
    type_values(person, "9876")
    with monkeypatch.context() as patch:
        patch.setattr(type(person.session.services.prices), "change_active", refuse)
        person.click(tab.keep_button)
    assert "The disk is full." in person.words(person.window)
    assert "have been saved" not in person.words(person.window)
    person.click(tab.keep_button)
    person.wait()
    assert "The disk is full." not in person.words(person.window)
    assert "Your prices for these items have been saved to the catalogue." in person.words(person.window)


def test_sending_needs_both_names_and_the_tax_for_a_customer_abroad(person):
    answers = {"customer.name": "", "customer.country": "AT", "offer.vendor": "", "offer.tax_number": "DE123456789"}
    show_offer_page(person, with_answers(partner_project(), answers))
    send = open_documents(person).footer.main_button
    assert person.focus() is not send
    assert not send.isEnabled()
    person.fill("customer.name", "Example Ltd")
    person.wait()
    assert not send.isEnabled()
    enter_company(person, person.found(QPushButton, "seller-branding"), "Example IT")
    assert open_documents(person).footer.main_button.isEnabled()
    assert "Which tax applies?" in person.words()
    person.click(person.found(QPushButton, "tax-0"))
    person.wait()
    assert person.session.make_offer().reverse_charge
    assert "Which tax applies?" not in person.words()


def test_a_product_and_a_missing_accessory_are_entered(person, tab):
    edit_cell(person, 0, "text", "Exempla One")
    edit_cell(person, 0, "number", "EX-1")
    select_item(person, 0)
    add_item(person, "rails")
    machine, added, *_ = person.session.make_offer().lines
    assert (str(machine.text), machine.article.number, str(added.text)) == ("Exempla One", "EX-1", "Rails")
    assert "rails" not in machine.article.lacks


def test_empty_columns_are_hidden_and_long_names_wrap(person, tab):
    def hidden():
        return {key for key, number in COLUMN_NUMBERS.items() if tab.grid.isColumnHidden(number)}

    assert hidden() == {"position", "number", "selling_discount_percent"}
    select(tab, 1, "selling_discount_percent")
    assert not hidden()
    type_values(person, "5")
    tab.columns_switch.setChecked(False)
    assert hidden() == {"position", "number"}
    height = tab.grid.rowHeight(row_number(tab, 1))
    select(tab, 1, "text")
    paste(person, "A long name " * 20)
    assert tab.grid.rowHeight(row_number(tab, 1)) > height


def test_removed_items_share_one_line_that_opens(person):
    deal = deal_of(20).send().answer({"backup.wanted": False})
    removed = [line.key for line in deal.offer.lines if line.dropped]
    assert len(removed) > 1
    show_offer_page(person, deal.project)
    tab = items_tab(person)
    *others, last = tab.model.shown_rows()
    assert tab.model.title(last) == f"{len(removed)} removed items"
    assert {row.key for row in others}.isdisjoint(removed)
    assert not any("backup" in tab.model.title(row).casefold() for row in others)
    tab.grid.setCurrentIndex(tab.model.index(len(others), COLUMN_NUMBERS["text"]))
    tab.grid.setFocus()
    person.press("Space")
    assert [row.key for row in tab.model.shown_rows()[len(others) + 1 :]] == removed


def test_a_late_notice_does_not_move_the_rows(person, tab):
    top = tab.grid.mapTo(person.window, QPoint())
    tab.notices.redesign.frame.show()
    person.rest()
    assert tab.notices.height() > 0
    assert tab.grid.mapTo(person.window, QPoint()) == top
