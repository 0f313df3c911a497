"""Documents as a checklist: rows that never move, forms above them, and answers that settle only their own row."""

import random
from dataclasses import replace
from datetime import date
from typing import get_args

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support import tutorial
from tests.support.ui.at_offer import click_tab, finalise, open_documents, wait_for_remedies
from tests.support.ui.fakes import Answers
from tests.support.ui.offer_page import items_tab
from wizard.app import build_services
from wizard.cli import main
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.open_points import PointSubject
from wizard.offer.editing.grid import all_rows, grid_rows
from wizard.offer.items.position_edits import enter_value
from wizard.persistence.projects import write_project
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.offer.documents.row import ROW_HEIGHT
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS

pytestmark = pytest.mark.slow
NOVEMBER = date(2026, 11, 20)
MARCH = date(2027, 3, 10)
NEXT_YEAR = date(2028, 1, 20)


@pytest.fixture
def seller(open_window, tmp_path):
    def open_on(day, **answers):
        dialogs = Answers(directory=tmp_path / "offer", saving=tmp_path / "p.rackwright", leaving=UnsavedChoice.DISCARD)
        person = open_window(replace(build_services(), today=lambda: day), dialogs)
        person.window.resize(1366, 768)
        project = with_answers(tutorial.typed_deal(ENGLISH), {"workload.groups.0.count": 12, **answers})
        person.session.open(project, None)
        person.wait()
        return person

    return open_on


def click(person, name):
    person.click(person.found(QPushButton, name))
    person.wait()


def places(tab):
    shown = [row for row in tab.card.rows if row.isVisible()]
    return [(row.mapTo(tab, QPoint()).y(), row.height()) for row in shown]


def blocking(tab):
    return [row.form.button.objectName().removeprefix("row-") for row in tab.card.blocking_rows]


def with_own_prices(project, offer):
    for row in all_rows(grid_rows(offer)):
        if row.needs_price and not row.parts and not row.line.is_estimate:
            project = enter_value(project, row.line, "unit_net", row.price + 1, offer.date)
    return project


def test_no_row_moves_with_the_type_or_an_answer_and_each_answer_settles_only_its_row(seller):
    person = seller(MARCH)
    tab = open_documents(person)
    first = places(tab)
    assert [height for _, height in first] == [ROW_HEIGHT] * 10
    assert (blocking(tab), tab.card.subscriptions.mark.text()) == ([], "!"), "expired prices do not block a quote"
    for mode in ("tender", "binding"):
        click(person, f"offer.mode-{mode}")
        assert places(tab) == first
    assert blocking(tab) == ["prices", "accessories", "subscriptions", "warranty"]
    assert tab.footer.to_do.text() == "4 rows need an answer."
    person.fill("offer.warranty", "3 years, next business day")
    person.wait()
    assert person.focus() is person.line("offer.warranty"), "the field stays while it is being filled in"
    person.press("Return")
    person.wait()
    assert (person.focus(), tab.card.warranty.form.is_open) == (tab.card.warranty.form.button, False)
    assert (blocking(tab), places(tab)) == (["prices", "accessories", "subscriptions"], first)
    click(person, "keep-estimates")
    assert person.focus() is tab.card.accessories.form.button
    assert (blocking(tab), places(tab)) == (["prices", "subscriptions"], first)
    assert tab.card.subscriptions.summary.text().replace("\xa0", " ") == "They expired on 10 January 2027."
    assert tab.card.list.verticalScrollBar().maximum() == 0


def test_every_form_opens_from_the_keyboard_keeps_the_focus_and_returns_it(seller):
    person = seller(MARCH, **{"offer.mode": "binding"})
    tab = open_documents(person)
    first = places(tab)
    subjects = [subject for row in tab.card.rows for subject in row.subjects]
    assert subjects == list(get_args(PointSubject)), "each open point has exactly one row"
    assert not any(row.form.is_open for row in tab.card.rows), "nothing opens by itself"
    for row in tab.card.rows[:10]:
        form = row.form
        assert form.button.accessibleName().endswith(row.summary.text())
        form.button.setFocus()
        person.press("Return")
        person.wait()
        wait_for_remedies(person)
        assert tab.card.rect().contains(form.geometry()), "the preview stays free"
        visited = []
        while person.focus() not in visited:
            assert form.isAncestorOf(person.focus())
            visited.append(person.focus())
            person.press("Tab")
        assert {button for button in form.findChildren(QPushButton) if button.isVisible()} <= set(visited)
        person.press("Escape")
        assert (form.is_open, person.focus(), places(tab)) == (False, form.button, first)


def test_a_click_outside_closes_a_form_and_one_on_its_text_does_not(seller):
    person = seller(MARCH)
    card = open_documents(person).card
    person.click(card.accessories.form.button)
    person.click(next(label for label in card.accessories.form.findChildren(QLabel) if label.isVisible()))
    assert card.accessories.form.is_open
    person.click(card.customer.form.button)
    person.write("Fanlight Joinery")
    assert [row for row in card.rows if row.form.is_open] == [card.customer]
    click(person, "close-form")
    assert card.customer.summary.text() == "Fanlight Joinery"


def test_finalising_adds_the_row_with_won_and_lost(seller):
    person = seller(MARCH)
    tab = open_documents(person)
    assert not tab.card.revisions.isVisible()
    tab.footer._guard.timeout.emit()
    finalise(person)
    assert tab.card.revisions.summary.text() == "Revision A is final. Now email the PDF."
    click(person, "outcome-accepted")
    (revision,) = person.session.project.revisions
    assert (revision.outcome, person.session.make_offer().draft) == ("accepted", False)


@pytest.mark.parametrize(("day", "is_old", "has_expired"), [(NOVEMBER, 0, 0), (MARCH, 0, 1), (NEXT_YEAR, 1, 1)])
def test_the_window_dates_its_total_and_marks_expired_subscriptions(seller, day, is_old, has_expired):
    person = seller(day)
    person.go(StepId.OFFER)
    click_tab(person, "prices")
    terms = person.window.view.stack.currentWidget().price_head.terms
    assert f"example prices of {person.session.make_offer().price_age.month:%B %Y}" in terms.text().replace("\xa0", " ")
    assert (terms.property("level") == "warning") == is_old
    model = items_tab(person).model
    row = next(row for row in model.top_rows if row.line.group == "subscriptions")
    assert model.is_marked(row, model.columns[COLUMN_NUMBERS["unit_net"]]) == has_expired
    assert bool(open_documents(person, "bill").card.subscriptions.questions) == has_expired
    assert person.found(QPushButton, "main-action").isEnabled()


@pytest.mark.parametrize(("seed", "day"), [(1, NOVEMBER), (2, NOVEMBER), (3, MARCH)])
def test_the_rows_the_footer_and_the_terminal_agree_on_what_blocks(seller, tmp_path, seed, day):
    person = seller(day, **{"offer.mode": "binding"})
    session = person.session
    tab = open_documents(person)
    steps = ["prices", "warranty", "keep-estimates", "confirm-subscriptions"]
    random.Random(seed).shuffle(steps)
    steps.sort(key=lambda step: step == "keep-estimates")  # A warranty that is promised later is asked about again.
    for number, step in enumerate([*steps, None]):
        path = tmp_path / f"{number}.rackwright"
        write_project(session.project, path)
        is_sent = main(["quote", str(path), "--send", "--on", str(day), "--out", str(tmp_path / str(number))]) == 0
        amber = [row for row in tab.card.rows if row.points and row.mark.text() == "!"]
        assert (not amber, tab.footer.main_button.isEnabled(), not tab.footer.to_do.isVisible()) == (is_sent,) * 3
        assert is_sent or tab.footer.to_do.text().startswith(f"{len(amber)} row")
        if step == "prices":
            session.apply_change(with_own_prices(session.project, session.make_offer("internal")), tab.title)
        elif step == "warranty":
            person.fill("offer.warranty", "3 years")
        elif step is not None and person.window.findChildren(QPushButton, step):
            click(person, step)
        person.wait()
    assert is_sent == (day == NOVEMBER), "only the dialog confirms expired prices"
