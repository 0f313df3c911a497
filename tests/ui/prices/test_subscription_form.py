"""Once Proxmox's list has ended, a new user renews it in one form."""

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.deals import deal_of
from tests.support.ui.at_offer import open_documents
from tests.support.ui.prices_tool import open_prices_tool
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.persistence.catalogues import read_catalogue
from wizard.persistence.settings import read_settings
from wizard.ui.offer.documents.prices import SubscriptionPricesRow
from wizard.ui.offer.subscription_form import SubscriptionForm

pytestmark = pytest.mark.slow


@pytest.fixture
def seller(open_window):
    person = open_window(replace(app.build_services(), today=lambda: date(2027, 2, 15)))
    person.session.open(deal_of(8, customer__name="Imaginary Ltd", offer__vendor="Example IT").project, None)
    person.wait()
    return person


def prices_row(person):
    assert wait_while(lambda: person.window._rebuild_scheduler.busy)
    person.wait()
    return next(row for row in person.window.content.findChildren(SubscriptionPricesRow) if row.isVisible())


def saved_price(part_id):
    return read_catalogue(Path(read_settings().catalogue)).parts[part_id].price


def test_the_amber_row_leads_to_the_form_and_the_offer_follows(seller):
    open_documents(seller)
    row = prices_row(seller)
    assert (row.mark.text(), row.points) == ("!", []), "a budgetary quote can still be finalised"
    before = seller.session.assessment.chosen
    seller.click(seller.found(QPushButton, "renew-subscriptions"))
    form = seller.window.findChild(SubscriptionForm)
    assert [field.text() for field in form.amounts.values()][:2] == ["120.00", "370.00"]
    form.amounts["pve-basic-1"].setText("three")
    form.save_button.click()
    assert form.error.text().startswith("Proxmox VE Basic, 1 socket")
    form.amounts["pve-basic-1"].setText("390")
    form.save_button.click()
    row = prices_row(seller)
    assert (row.mark.text(), row.questions) == ("✓", [])
    assert (saved_price("pve-basic-2").net, saved_price("pve-basic-2").valid_until) == (780, date(2028, 2, 15))
    after = seller.session.assessment.chosen
    sockets = sum(line.quantity for line in before.bill if line.part == "pve-basic-1")
    assert sockets > 0
    assert after.price.total_net == before.price.total_net + 3 * 20 * sockets


def test_a_bill_says_that_its_list_has_expired_but_is_not_blocked(seller):
    open_documents(seller)
    seller.session.documents.choose("bill")
    seller.session.documents.order_changed.emit()
    row = prices_row(seller)
    assert (row.summary.text().replace("\xa0", " "), row.points) == ("They expired on 10 January 2027.", [])


def test_the_list_of_parts_has_the_same_form(seller):
    tool = open_prices_tool(seller)
    seller.click(tool.parts.terms.renew_button)
    form = tool.findChild(SubscriptionForm)
    assert "The amounts below are from January 2026." in seller.words(form).replace("\xa0", " ")
    for _ in range(2):
        form.save_button.click()
    assert (form.isVisible(), read_settings().catalogue or None) == (True, None)
    assert form.error.text().startswith("You changed no amount.")
    form.checked.click()
    form.save_button.click()
    seller.settle(tool)
    assert saved_price("pbs-basic").is_firm(date(2028, 2, 15))
