"""Helpers for tests on the offer page of the branch shop example."""

from __future__ import annotations

from PySide6.QtWidgets import QPushButton

from tests.support.paths import DEALS
from tests.support.ui.person import Person
from wizard.ui.offer.review.tab import ReviewTab
from wizard.ui.pages.offer import REVIEW, OfferPage

EXAMPLE = DEALS / "branch-shop.json"


def current_offer_page(person: Person) -> OfferPage:
    widget = person.window.view.stack.currentWidget()
    assert isinstance(widget, OfferPage)
    return widget


def click_tab(person: Person, key: str) -> None:
    person.click(person.found(QPushButton, f"tab-{key}"))
    person.wait()


def open_review(person: Person) -> ReviewTab:
    """Open Review and send, and wait for its search for a cheaper design."""
    if person.session.offer_tab != REVIEW:
        person.click(person.found(QPushButton, "review"))
    person.wait()
    return current_offer_page(person).tabs[REVIEW]
