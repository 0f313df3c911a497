"""Helpers for tests on the offer page of the branch shop example."""

from __future__ import annotations

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.paths import DEALS
from tests.support.ui.person import Person
from tests.support.ui.waiting import has_background_work, wait_while
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.offer.documents.tab import DocumentsTab
from wizard.ui.pages.offer import OfferPage

EXAMPLE = DEALS / "branch-shop.json"


def current_offer_page(person: Person) -> OfferPage:
    widget = person.window.view.stack.currentWidget()
    assert isinstance(widget, OfferPage)
    return widget


def click_tab(person: Person, key: str) -> None:
    person.click(person.found(QPushButton, f"tab-{key}"))
    person.wait()


def open_documents(person: Person, document: str = "offer") -> DocumentsTab:
    """Select a document, and wait for the offer's search for a cheaper design."""
    person.open_document(document)
    return current_offer_page(person).documents


def finalise(person: Person) -> None:
    person.click(open_documents(person).footer.main_button)
    person.wait()


def open_actions(person: Person) -> list[str]:
    """Return what is still to do before finalising."""
    return [str(point.action) for point in open_documents(person).points]


def open_row(person: Person, name: str) -> str:
    """Open the form of a row of the offer, and return its words."""
    form = getattr(open_documents(person).card, name).form
    if not form.is_open:
        person.click(form.button)
    person.wait()
    return person.words(form)


def enter_company(person: Person, link: QPushButton, name: str) -> None:
    """Open Branding with a link of Documents, type the company's name, and return."""
    person.click(link)
    tool = person.window.tools.current
    assert isinstance(tool, BrandingTool)
    person.settle(tool)
    QTest.keyClicks(tool.appearance.company, name)
    use_branding(person, tool)


def use_branding(person: Person, tool: BrandingTool) -> None:
    """Apply what was typed under Branding, and return to the main window."""
    person.settle(tool)
    person.click(tool.use_button)
    person.settle(tool)
    tool.close()
    person.window.activateWindow()
    person.wait()


def wait_for_remedies(person):
    person.wait()
    assert wait_while(lambda: has_background_work(person.session))
    person.rest()
