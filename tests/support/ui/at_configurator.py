"""Helpers for tests of the configurator, the expert page of the recommendation step."""

from __future__ import annotations

from typing import Any

from tests.support.ui.person import Person, has_pending_steps
from tests.support.ui.waiting import wait_while
from wizard.ui.configurator.views import ALTERNATIVES, OVERVIEW
from wizard.ui.pages.design import RecommendationPage

_TIMEOUT_MS = 120_000
_VIEWS_OF_CARDS = {"servers": ALTERNATIVES}


def configurator(person: Person) -> RecommendationPage:
    """Return the current page, which must be the configurator."""
    page = person.window.view.stack.currentWidget()
    assert isinstance(page, RecommendationPage)
    return page


def open_detail(person: Person, key: str) -> Any:
    """Open the view that has a card, and return the card."""
    views = configurator(person).views
    view = _VIEWS_OF_CARDS.get(key, key)
    if views.current != view:
        person.click(views.buttons[view])
    card = views.cards[key]
    assert card.isVisible()
    if key == ALTERNATIVES:  # they are sized when the view is opened
        person.wait()
        assert wait_while(lambda: card.pricer.busy or has_pending_steps(person.window), _TIMEOUT_MS)
        person.rest()
    return card


def open_overview(person: Person) -> RecommendationPage:
    """Leave another view, and return the page."""
    page = configurator(person)
    if page.views.current != OVERVIEW:
        person.click(page.views.buttons[OVERVIEW])
    return page


def open_rows(person: Person) -> RecommendationPage:
    """Show all hardware rows, and return the page."""
    page = open_overview(person)
    if page.hardware.more_button.isVisible() and not page.hardware.more_button.isChecked():
        person.click(page.hardware.more_button)
    return page


def wait_for_prices(person: Person) -> None:
    """Wait until the other tabs, the pins and the fixes are priced."""
    person.wait()
    assert wait_while(lambda: configurator(person).pricer.busy, _TIMEOUT_MS)
    person.rest()


def blocker_texts(person: Person) -> list[str]:
    """Return the texts of the visible blockers."""
    rows = configurator(person).notices.rows
    return [row.text.text() for row in rows if row.isVisible() and row.property("level") == "blocker"]
