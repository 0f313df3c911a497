"""Advice asks about the open assumptions, and prices the answers only while it is shown."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.deals import deal_of
from tests.support.ui.at_offer import open_documents
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.ui.widgets.priced_list import PricedList

pytestmark = pytest.mark.slow


def open_advice_row(person: Person, **answers):
    person.session.open(deal_of(20, **answers).project, None)
    person.wait()
    advice = open_documents(person).card.advice
    person.rest()
    return advice


def test_an_answer_is_priced_once_it_is_shown_and_is_one_undo_step(person: Person) -> None:
    advice = open_advice_row(person)
    pricer = advice.assumptions.pricer
    assert (advice.form.is_open, pricer.busy, pricer.prices) == (False, False, {})
    before = person.session.project
    person.click(advice.form.button)
    assert wait_while(lambda: pricer.busy)
    person.rest()
    stated = pricer.prices["growth-10"].total_net
    answers = person.found(PricedList, "assumption-growth-0")
    assert (answers.currentText(), answers.entries[0].price) == ("No growth", "same price")
    answers.setFocus()
    person.press("Down")
    QTest.keyClick(answers.view(), Qt.Key.Key_Down)
    QTest.keyClick(answers.view(), Qt.Key.Key_Return)
    person.wait()
    assert person.session.project.workload.growth_percent_per_year == 10
    assert person.session.assessment.offer_total_net == stated
    assert "Growth" not in person.words(advice.form)
    assert person.focus().objectName() == "assumption-vcpus-4"
    person.press("Ctrl+Z")
    assert person.session.project == before

    person.wait()
    total = person.session.offer_total()
    person.click(person.found(QPushButton, "confirm-assumptions"))
    person.wait()
    assert not advice.assumptions.isVisible()
    assert person.focus() is advice.form.done_button
    assert person.session.offer_total() == total


def test_costly_licences_make_advice_amber_but_block_nothing(person: Person) -> None:
    advice = open_advice_row(person, existing__hypervisor="vmware", workload__groups__0__software=["windows-server"])
    assert (advice.summary.text(), advice.mark.text()) == ("Microsoft licences could add considerable costs.", "!")
    assert (advice.form.is_open, advice.points) == (False, [])
