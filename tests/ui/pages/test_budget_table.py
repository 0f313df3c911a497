"""The Budget step's table keeps its buttons in view, in place and in order."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtWidgets import QApplication, QLabel

from tests.support.deals import deal_of, with_budget
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import StepId

pytestmark = pytest.mark.slow


@pytest.fixture
def view(person):
    person.session.open(with_budget(deal_of(23), 85).project, None)
    person.window.resize(1280, 720)
    person.window.show_project(StepId.BUDGET)
    person.wait()
    view = person.window.view.pages[StepId.BUDGET].answer
    wait_until_priced(person, view)
    return view


def wait_until_priced(person, view):
    person.wait()
    wait_while(lambda: view.pricer.busy, 60_000)
    person.wait()


def test_all_buttons_are_in_view_and_tab_goes_from_left_to_right(person, view):
    buttons = view.table.buttons
    assert len(buttons) >= 2
    assert all(button.visibleRegion().boundingRect() == button.rect() for button in buttons)
    assert len({button.mapTo(view, QPoint()).y() for button in buttons}) == 1
    buttons[0].setFocus()
    for button in buttons[1:]:
        person.press("Tab")
        assert person.focus() is button


def test_a_cell_is_spoken_with_its_column_and_row_and_marked_by_more_than_colour(view):
    worse = [label for label in view.table.findChildren(QLabel) if label.text().startswith("▲")]
    assert worse
    assert all(label.accessibleName().endswith(", a trade-off") for label in worse)
    assert any(label.accessibleName().startswith("Minimum for your requirements, Node failure: ") for label in worse)


def test_the_table_waits_while_the_pointer_is_on_a_button(person, view):
    table = view.table
    button = table.buttons[0]
    button.setAttribute(Qt.WidgetAttribute.WA_UnderMouse)
    view.pricer.prices = replace(view.pricer.prices)
    view.refresh()
    assert view.table is table
    button.setAttribute(Qt.WidgetAttribute.WA_UnderMouse, False)
    QApplication.sendEvent(button, QEvent(QEvent.Type.Leave))
    wait_while(lambda: view.table is table)
    assert view.table is not table


def test_the_shared_rows_appear_together_with_their_table(person, view):
    view.pricer.prices = replace(view.pricer.prices)
    view.refresh()
    assert "The same in all options" in person.words(view)


def test_the_focus_returns_after_a_rebuild_and_a_click_gives_the_shown_total(person, view):
    name = view.table.buttons[-1].objectName()
    view.table.buttons[-1].setFocus()
    view.pricer.prices = replace(view.pricer.prices)
    view.refresh()
    assert (person.focus().objectName(), person.focus()) == (name, view.table.buttons[-1])
    total = view.pricer.prices.cards[-1].change.total_net
    person.press("Space")
    wait_until_priced(person, view)
    assert person.session.offer_total() == total
    assert view.isAncestorOf(person.focus()) or person.focus() is view


def test_the_minimum_names_its_trade_offs_before_a_far_too_low_budget_is_raised(person, view):
    person.session.open(with_budget(deal_of(23), 20).project, None)
    person.window.show_project(StepId.BUDGET)
    wait_until_priced(person, view)
    minimum = next(card for card in view.pricer.prices.cards if card.change.key == "cheapest")
    asked = []
    person.session.confirm = lambda title, lines, action: asked.extend(lines)
    person.click(next(button for button in view.table.buttons if button.objectName() == "way-cheapest"))
    assert f"with {len(asked) - 1} trade-offs. {asked[0]}" in person.words(view)
    assert asked[-1].startswith("The budget is raised to")
    assert person.session.assessment.offer_total_net != minimum.change.total_net
