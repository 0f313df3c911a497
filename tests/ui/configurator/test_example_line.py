"""The line on Design about the example prices beside a seller's own."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.deals import vm_groups
from tests.support.prices.own_lists import project_with, sizer_listing
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.settings import update_settings
from wizard.ui.configurator.example_line import ExamplePricesLine

pytestmark = pytest.mark.slow
RANGE = ("sr655-v3", "epyc-9124", "epyc-9354p", "ram-rdimm-32", "ram-rdimm-64", "ssd-nvme-ri-3.84tb", "hdd-16tb")


@pytest.fixture
def person(open_window, tmp_path):
    write_catalogue(sizer_listing(RANGE).catalogue, tmp_path / "own.json")
    update_settings(lambda settings: settings.model_copy(update={"catalogue": str(tmp_path / "own.json")}))
    person = open_window(build_services())
    person.session.open(project_with(vm_groups((8, 2, 8, 150))), None)
    person.go(StepId.DESIGN)
    person.wait()
    return person


def test_the_sellers_server_and_only_their_parts_cost_what_the_line_says(person):
    line = person.window.findChild(ExamplePricesLine)
    total = person.session.offer_total()
    sentence = line.server_label.text().replace("\xa0", " ")
    person.click(person.found(QPushButton, "use-own-server"))
    person.wait()
    with_server = person.session.offer_total()
    assert sentence == f"Your ThinkSystem SR655 V3 would cost {with_server - total:,.0f} EUR more."
    assert not line.use_server_button.isVisible()
    title = line.only_own_button.text()
    person.click(line.only_own_button)
    person.wait()
    assert f"{person.session.offer_total() - with_server:+,.0f}" in title
    assert line.examples_button.isVisible()


def test_request_prices_opens_the_request_for_a_quote(person):
    person.click(person.found(QPushButton, "request-prices"))
    person.wait()
    tile = person.found(QPushButton, "other-documents")
    assert tile.isVisible()
    assert tile.text() == "Request for a quote"
