"""The tabs of the offer page, which are built on first use."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.at_offer import EXAMPLE, current_offer_page
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.persistence.projects import read_project
from wizard.ui.offer.documents.tab import DocumentsTab

pytestmark = pytest.mark.slow


def test_two_overlapping_refreshes_leave_one_tab(open_window):
    person = open_window(build_services())
    person.session.open(read_project(EXAMPLE), None)
    person.wait()
    person.go(StepId.OFFER)
    page = current_offer_page(person)
    person.session.navigation.offer_tab = "documents"
    slower = page.refresh_in_steps()
    while not page.findChildren(DocumentsTab):
        next(slower)
    list(page.refresh_in_steps())
    list(slower)
    person.wait()
    assert len([button for button in person.window.findChildren(QPushButton, "main-action") if button.isVisible()]) == 1
