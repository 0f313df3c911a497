"""Services are proposed with one click, at a day rate that is remembered."""

from __future__ import annotations

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from tests.support.ui.offer_page import items_tab
from tests.support.ui.person import Person

pytestmark = pytest.mark.slow


def rates(person: Person) -> set[int]:
    return {position.unit_net for position in person.session.project.offer.positions}


def test_services_are_one_undo_step_and_the_rate_is_remembered(person: Person) -> None:
    original = person.session.project
    panel = items_tab(person).services
    assert not panel.rate.isVisible()
    for _ in range(2):
        items_tab(person).add_menu.propose_action.trigger()
        person.wait()
    assert (len(person.session.project.offer.positions), rates(person)) == (5, {1250})
    panel.rate.edit.setFocus()
    panel.rate.edit.selectAll()
    QTest.keyClicks(panel.rate.edit, "990")
    QTest.keyClick(panel.rate.edit, Qt.Key.Key_Return)
    person.wait()
    assert rates(person) == {990}
    person.session.undo()
    person.session.undo()
    person.wait()
    assert (person.session.project, panel.rate.isVisible()) == (original, False)
    items_tab(person).add_menu.propose_action.trigger()
    person.wait()
    assert rates(person) == {990}
