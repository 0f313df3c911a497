"""The card of the existing subscriptions, and the window while an offer only renews them."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QPushButton

from tests.support.contracts import A_YEAR_LATER, END_OF_TERM, ONLY_RENEWAL, follow_up
from tests.support.renewals import BACKUP_KEY, NODE_KEYS, RENEWAL_DAY, renewal_project, write_report
from tests.support.ui.at_offer import finalise
from tests.support.ui.dropping import drop_files
from tests.support.ui.waiting import wait_while
from wizard import api
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text
from wizard.offer.checks.open_questions import describe_due_renewals

pytestmark = pytest.mark.slow


@pytest.fixture
def seller(open_window):
    return open_window(replace(build_services(), today=lambda: RENEWAL_DAY))


def open_card(seller, project):
    seller.session.open(project, None)
    seller.go(StepId.EXISTING)
    seller.wait()
    return seller.window.view.pages[StepId.EXISTING].subscriptions


def ticks(seller):
    return [row.renew for row in seller.session.project.existing.subscriptions]


def test_the_card_prices_the_renewal_and_offers_a_common_end_date(seller):
    card = open_card(seller, renewal_project())
    assert ticks(seller) == [True, False]
    assert not seller.session.dirty
    assert "Renewing for 3 years costs 4,950 EUR." in card.sentence.text()
    total = seller.session.offer_total()
    seller.click(card.common_end)
    seller.wait()
    (item,) = (line for line in seller.session.make_offer().lines if line.key == "common-end-date")
    assert item.on_request
    assert seller.session.offer_total() == total
    assert not card.common_end.isVisible()


def test_a_new_date_decides_the_tick_and_a_bad_one_changes_nothing(seller):
    open_card(seller, renewal_project(NODE_KEYS, BACKUP_KEY | {"assumed": True}))
    assert "The due dates in amber are assumed" in seller.words()
    seller.fill("existing.subscriptions.1.due", "2027-02-01")
    assert ticks(seller) == [True, True]
    assert "The due dates in amber are assumed" not in seller.words()
    rows = seller.session.project.existing.subscriptions
    seller.fill("existing.subscriptions.0.due", "2072-03-01")
    seller.press("Tab")
    assert "more than 10 years away" in seller.words()
    assert seller.session.project.existing.subscriptions == rows


def test_a_row_that_has_become_due_is_only_proposed_in_the_currency_of_the_offer(seller):
    project = renewal_project(NODE_KEYS | {"renew": False})
    card = open_card(seller, with_answer(project, "offer.currency", {"code": "CHF", "rate": "2", "date": RENEWAL_DAY}))
    assert ticks(seller) == [False]
    assert "adds 9,900 CHF" in card.proposal.text()
    assert len(list(describe_due_renewals(seller.session.make_offer()))) == 1


def test_a_stored_level_becomes_a_row_when_it_is_edited(seller):
    open_card(seller, renewal_project(subscriptions=(), subscription="basic"))
    seller.fill("existing.subscriptions.0.due", "2027-03-01")
    existing = seller.session.project.existing
    (row,) = existing.subscriptions
    assert (existing.subscription, row.level, row.count, row.due) == (None, "basic", 3, date(2027, 3, 1))


def test_a_renewal_alone_keeps_one_tick_and_skips_the_design(seller):
    card = open_card(seller, renewal_project(BACKUP_KEY))
    view = seller.window.view
    seller.click(card.only)
    seller.click(card.rows.rows[0].tick.checkbox)
    assert ticks(seller) == [True]
    assert "Tick another row first." in seller.words()
    assert [(button.number, button.title) for button in view.rail.buttons if button.isVisible()] == [
        (1, "Subscriptions"),
        (2, "Offer"),
    ]
    assert card.rows.rows[0].amount.text() == "1,120"
    assert view.pages[StepId.EXISTING].renewal.price.total.text().replace("\xa0", " ") == "1,120 EUR"
    view.go_next()
    seller.wait()
    assert view.step is StepId.OFFER
    seller.press("Ctrl+E")
    seller.wait()
    assert seller.session.documents.current == "offer"
    assert not seller.window.findChild(QAction, "document-slides").isEnabled()
    seller.session.undo()
    assert all(button.isVisible() for button in view.rail.buttons)


def test_four_dropped_reports_become_a_finalised_renewal(seller, tmp_path):
    terms = {"offer.vendor": "Example Systems", "customer.name": "Example Works"}
    seller.window.show_start()
    seller.click(seller.window.start_page.findChild(QAbstractButton, "start-renewal"))
    drop_files(seller, *(write_report(tmp_path, number) for number in range(1, 5)))
    seller.wait()
    assert seller.window.view.step is StepId.EXISTING
    seller.session.apply_change(api.change_project(seller.session.project, terms), Text.of("Names"))
    seller.window.dialogs.directory = tmp_path
    finalise(seller)
    assert len(seller.session.project.revisions) == 1
    assert seller.session.offer_total() == 4 * 1100


def test_a_follow_up_names_the_sold_hardware_instead_of_an_empty_row(seller, tmp_path):
    open_card(seller, renewal_project())
    seller.window.dialogs.directory = tmp_path
    finalise(seller)
    card = open_card(seller, api.follow_up(seller.session.project, RENEWAL_DAY))
    page = seller.window.view.pages[StepId.EXISTING]
    assert page.sold.sale.text().startswith("Sold with AN-")
    assert "revision A: 4 nodes, 32 cores and 384 GiB each" in page.sold.installed.text()
    assert not page.equipment.isVisible()
    assert card.isVisible()


def test_each_row_of_a_follow_up_gives_its_price_and_a_renewal_leaves_no_tick_behind(seller):
    project = follow_up(A_YEAR_LATER, {"workload.groups.0.count": 70})
    card = open_card(seller, project)
    page = seller.window.view.pages[StepId.EXISTING]
    assert wait_while(lambda: page.pricer.prices.renewal is None, 120_000)
    needs = page.needs
    extension, renewal, all_new = (row.price.text() for row in (needs.extension, needs.renewal, needs.all_new))
    assert needs.extension.accessibleName().replace("\xa0", " ") == "An extension for 70 VMs"
    assert not card.rows.isVisible()
    assert "presumably due on 9 January 2030" in card.next_due.text().replace("\xa0", " ")
    for button, total in ((needs.renewal, renewal), (page.renewal.hardware_link, extension), (needs.all_new, all_new)):
        seller.click(button)
        seller.wait()
        assert f"{seller.session.offer_total():,.0f}" == total


def test_a_contract_is_a_row_with_its_amount_tick_and_due_date(seller):
    card = open_card(seller, follow_up(END_OF_TERM, ONLY_RENEWAL))
    number, row = next(entry for entry in enumerate(card.contracts.rows) if "monitoring" in entry[1].name.text())
    assert row.amount.text() == "1,713"  # 3 nodes × 47.58 × 12 months
    total = seller.session.offer_total()
    seller.click(row.renew.checkbox)
    seller.wait()
    assert (total - seller.session.offer_total(), row.amount.text()) == (Decimal("1712.88"), "not yet due")
    seller.fill(f"existing.contracts.{number}.due", "2027-02-01")
    contract = seller.session.project.existing.contracts[number]
    assert (contract.due, contract.assumed, contract.renew) == (date(2027, 2, 1), False, True)


def test_the_start_page_leads_to_the_first_row_of_a_renewal(seller):
    seller.window.show_start()
    seller.click(seller.window.start_page.findChild(QAbstractButton, "start-renewal"))
    seller.wait()
    assert seller.field("existing.subscriptions.0.product").isAncestorOf(seller.focus())
    seller.fill("existing.subscriptions.0.count", "3")
    seller.choose("existing.subscriptions.0.level", "Standard")
    seller.fill("existing.subscriptions.0.due", "2027-03-01")
    seller.wait()
    assert seller.session.offer_total() == 1650


def test_add_opens_the_subscriptions_of_a_customer_without_proxmox(seller):
    card = open_card(seller, renewal_project(subscriptions=(), hypervisor="vmware", topology=None))
    assert not card.isVisible()
    seller.click(seller.found(QPushButton, "open-subscriptions"))
    seller.choose("existing.subscriptions.0.level", "Basic")
    seller.fill("existing.subscriptions.0.count", "12")
    assert seller.session.project.existing.subscriptions[0].count == 12
    assert card.isVisible()
