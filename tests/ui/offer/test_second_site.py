"""A second site joins a sent offer whose servers were changed by hand."""

import pytest
from PySide6.QtWidgets import QRadioButton

from tests.support.deals import deal_of
from tests.support.ui.at_offer import open_row
from tests.support.ui.fakes import Answers
from tests.support.ui.person import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.sites.table import SiteTable

pytestmark = pytest.mark.slow


def test_an_early_click_gives_the_priced_project_and_its_changes_take_little_room(open_window):
    person = open_window(build_services(), Answers())
    person.window.resize(1366, 768)
    person.session.open(deal_of(8).plus("memory_per_node").send().project, None)
    person.go(StepId.SITES)
    person.wait()
    pricer = person.window.findChild(SiteTable).pricer
    wait_while(lambda: pricer.busy)
    priced = pricer.prices.rows["rooms"]
    pricer.discard()
    person.found(QRadioButton, "layout-rooms").click()
    person.wait()
    assert person.session.project == priced.project
    assert person.session.offer_total() == priced.change.total_net

    person.go(StepId.OFFER)
    assert open_row(person, "revisions").replace("\xa0", " ").count("Site 2 · 2 nodes") == 1
