"""The offer page for an extension of existing servers."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.offers.extensions import CASES, SERVER, extension_project
from tests.support.ui.at_offer import click_tab, current_offer_page
from tests.support.ui.offer_page import edit_cell, show_offer_page
from tests.support.ui.offer_totals import assert_totals_match_json, open_totals
from tests.support.ui.person import Person

pytestmark = pytest.mark.slow


def test_a_price_on_request_and_retained_support_costs_are_entered(person: Person) -> None:
    show_offer_page(person, extension_project(servers=[SERVER | {"memory_type": "DDR2"}], way="parts"))
    open_totals(person)
    assert "1 item priced on request" in person.words()
    edit_cell(person, 0, "unit_net", "100")
    # 494 GiB on two surviving servers take four more modules in each of the three.
    assert assert_totals_match_json(person)["total_net"] == "1200.00"
    assert "on request" not in person.words(current_offer_page(person))
    click_tab(person, "running")
    person.fill("offer.costs.kept_support_net", "900")
    assert person.session.project.offer.costs.kept_support_net == 900


def test_a_server_check_has_every_tab(person: Person) -> None:
    show_offer_page(person, CASES["check"])
    assert person.found(QPushButton, "position-add").isEnabled()
    for key in ("running", "prices"):
        click_tab(person, key)
    assert "nothing to order" in person.words()
    person.click(person.window.view.next_button)
    tile = person.found(QPushButton, "document-offer")
    assert (tile.accessibleName(), tile.isChecked()) == ("Server check", True)
