"""A lay customer sizes himself: what he sees while he answers, what he could do without, and what he takes along."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from tests.documents.helpers import pdf_text
from tests.ui import fakes
from tests.ui.pages.test_modes import answer, pick
from tests.ui.person import Person
from wizard.app import build_services
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.guided.steps import StepId
from wizard.flow.offer.positions import change_terms
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.shell import price_line
from wizard.ui.widgets.survey.question import QuestionCard

OpenWindow = Callable[..., Person]


@pytest.fixture
def customer(open_window: OpenWindow, tmp_path: Path) -> Person:
    """Somebody who has begun a self-assessment, with the real program behind the window."""
    behind = replace(build_services(), today=lambda: date(2026, 11, 22))
    behind.preferences.set("seen", "all")
    answers = fakes.Answers(leaving=UnsavedChoice.DISCARD, saving=tmp_path / "answers.json", directory=tmp_path / "out")
    person = open_window(behind, answers)
    person.window.show_start()
    person.click(person.found(QPushButton, "self-assessment"))
    return person


def line(person: Person) -> str:
    """Return what stands between the buttons below the page."""
    person.wait()
    return person.found(QLabel, "so-far").text()


def place(widget: QWidget) -> QRect:
    return QRect(widget.mapToGlobal(QPoint()), widget.size())


def test_each_answer_shows_what_it_leads_to(customer: Person) -> None:
    assert line(customer) == ""
    customer.go(StepId.WORKLOAD)
    pick(customer, "files", "about 2 TB")
    first = line(customer)
    beside = place(customer.window.view.next_button)
    assert abs(place(customer.found(QLabel, "so-far")).center().y() - beside.center().y()) < 2
    assert re.fullmatch(r"So far: \d new servers, roughly [\d,]+ to [\d,]+ EUR", first)
    customer.go(StepId.AVAILABILITY)
    answer(customer, "downtime", "one or two days")
    cheaper = line(customer)
    assert cheaper.startswith("So far: 1 new server, ")
    assert cheaper.endswith(", less than before")
    # What costs nothing is no change.
    answer(customer, "standstill", "hardly anything")
    assert line(customer) == cheaper.removesuffix(", less than before")
    customer.press("Ctrl+Z")
    customer.press("Ctrl+Z")
    assert line(customer) == f"{first}, more than before"
    # It is the range of the result, to the digit.
    customer.go(StepId.RECOMMENDATION)
    customer.wait()
    assert customer.found(QLabel, "price-band").text() in first
    assert not [one for one in customer.window.findChildren(price_line.EstimateLabel) if one.isVisible()]


def test_a_change_is_news_for_a_while_only(customer: Person) -> None:
    customer.go(StepId.WORKLOAD)
    pick(customer, "files", "about 2 TB")
    customer.wait()
    shown = customer.found(price_line.EstimateLabel, "so-far")
    shown._expiry_timer.setInterval(200)
    pick(customer, "files", "about 10 TB")
    assert line(customer).endswith("more than before")
    customer.qtbot.waitUntil(lambda: not shown.text().endswith("more than before"), timeout=5_000)
    assert shown.text().startswith("So far: ")


def test_another_project_is_not_compared_with_the_one_before(customer: Person) -> None:
    customer.go(StepId.WORKLOAD)
    pick(customer, "files", "about 10 TB")
    assert line(customer)
    customer.press("Ctrl+N")
    customer.click(customer.found(QPushButton, "self-assessment"))
    assert line(customer) == ""
    customer.go(StepId.WORKLOAD)
    pick(customer, "files", "up to 1 TB")
    assert line(customer).endswith("EUR")


@pytest.mark.parametrize("code", ["en", "de"])
def test_what_was_done_stands_below_it_and_nothing_is_cut(customer: Person, code: str) -> None:
    customer.session.set_language(code)
    customer.window.resize(1024, 700)
    customer.rest()
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "usual-programs"))
    customer.wait()
    height = customer.window.view.stack.height()
    customer.go(StepId.AVAILABILITY)
    answer(customer, "downtime", "one or two days" if code == "en" else "ein bis zwei Tage")
    customer.wait()
    customer.press("Ctrl+Z")
    assert line(customer).endswith("more than before" if code == "en" else "mehr als zuvor")
    view = customer.window.view
    sum_, done = customer.found(QLabel, "so-far"), view.status
    assert done.isVisible()
    assert view.stack.height() == height
    places = [place(part) for part in (view.back_button, sum_, done, view.next_button)]
    assert not [1 for n, one in enumerate(places) for other in places[n + 1 :] if one.intersects(other)]
    assert sum_.fontMetrics().horizontalAdvance(sum_.text()) <= sum_.width()
    told = QAccessible.queryAccessibleInterface(sum_)
    assert told.text(QAccessible.Text.Name) == sum_.text()
    # With the next answer it is no news any more.
    answer(customer, "standstill", "hardly anything" if code == "en" else "kaum etwas")
    assert not done.isVisible()


def test_a_limit_that_is_not_enough_leads_to_what_one_can_do_without(customer: Person) -> None:
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "usual-programs"))
    customer.go(StepId.AVAILABILITY)
    answer(customer, "downtime", "half a day")
    customer.go(StepId.BUDGET)
    answer(customer, "budget", "up to 25,000")
    customer.wait()
    customer.go(StepId.RECOMMENDATION)
    customer.qtbot.waitUntil(lambda: "It could be enough" in customer.words(), timeout=60_000)
    words = customer.words()
    assert "You set a limit of 25,000 EUR" in words
    assert "“one or two days”: " in words
    links = [one for one in customer.window.findChildren(QPushButton) if one.isVisible()]
    (change,) = [one for one in links if one.accessibleName().startswith("Change answer: If a server fails")]
    customer.window.view.stack.currentWidget().ensureWidgetVisible(change)
    customer.click(change)
    customer.qtbot.waitUntil(lambda: customer.window.view.step is StepId.AVAILABILITY)
    customer.rest()
    answer(customer, "downtime", "one or two days")
    customer.wait()
    customer.go(StepId.RECOMMENDATION)
    customer.wait()
    assert "You set a limit" not in customer.words()


def test_nobody_is_reproached_with_a_step_that_is_still_to_come(customer: Person) -> None:
    steps = (StepId.WORKLOAD, StepId.AVAILABILITY, StepId.STORAGE, StepId.BUDGET)
    assert {(customer.step(one).state, customer.step(one).note) for one in steps} == {("open", "")}
    customer.go(StepId.WORKLOAD)
    assert customer.step(StepId.WORKLOAD).note == "Applications: none yet"
    # These answers also write fields of later steps, which are not answered by that.
    answer(customer, "years", "five years")
    customer.go(StepId.SITES)
    answer(customer, "site-loss", "we rebuild from a backup")
    assert customer.step(StepId.AVAILABILITY).state == customer.step(StepId.BUDGET).state == "open"
    customer.go(StepId.RECOMMENDATION)
    customer.go(StepId.CUSTOMER)
    assert customer.step(StepId.WORKLOAD).state == "wrong"


def test_answers_and_report_are_taken_along(customer: Person, tmp_path: Path) -> None:
    customer.fill("customer.name", "Musterbäckerei")
    customer.go(StepId.OFFER)
    customer.wait()
    assert not customer.found(QPushButton, "report").isEnabled()
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "usual-programs"))
    customer.wait()
    band = line(customer)
    customer.go(StepId.OFFER)
    words = customer.words()
    assert "no prices, passwords" in words
    assert "not answered yet" in words
    assert "saved" not in words
    customer.click(customer.found(QPushButton, "hand-over"))
    assert read_project(tmp_path / "answers.json").customer.name == "Musterbäckerei"
    words = customer.words()
    assert str(tmp_path / "answers.json") in words
    assert "Now send this file to your partner" in words
    customer.click(customer.found(QPushButton, "open-folder-answers"))
    assert customer.answers.folders == [tmp_path]

    customer.click(customer.found(QPushButton, "report"))
    customer.qtbot.waitUntil(lambda: "The report is ready." in customer.words(), timeout=60_000)
    assert customer.answers.shown_faults == []
    (path,) = (tmp_path / "out").iterdir()
    assert path.name == "Musterbaeckerei_self-assessment.pdf"
    assert str(path) in customer.words()
    report = pdf_text(path.read_bytes())
    assert "Initial estimate" in report
    assert "Your applications run on" in report
    low, high = re.findall(r"[\d,]+(?= to| EUR)", band)
    assert f"{low}–{high}" in report.replace("\u2013", "–")
    assert not re.search(r"Offer number|AN-2026|Infrastructure offer|\d\.\d\d\s*EUR", report)

    customer.press("Ctrl+1")
    customer.fill("customer.contact", "Eva")
    customer.go(StepId.OFFER)
    assert "save it again before sending" in customer.words()
    customer.click(customer.found(QPushButton, "hand-over"))
    assert "Now send this file to your partner" in customer.words()


def test_the_file_for_the_partner_holds_no_price_of_an_offer_that_was_sent(customer: Person, tmp_path: Path) -> None:
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "usual-programs"))
    customer.wait()
    session = customer.session
    project = change_terms(session.project, discount_percent=Decimal("7.77"), mode="indication", vendor="Muster IT KG")
    offer = session.services.make_offer(project, session.assessment, on=session.services.today(), view="customer")
    session.freeze_revision(freeze_revision(project, offer, ENGLISH))
    customer.press("Ctrl+S")
    own = tmp_path / "answers.json"
    assert "7.77" in own.read_text(encoding="utf-8")
    customer.wait()
    customer.go(StepId.OFFER)
    assert "Now send this file" not in customer.words()
    # The project keeps its own file: its offer is not written over.
    customer.click(customer.found(QPushButton, "hand-over"))
    assert "choose another file" in customer.answers.shown_faults[-1][1][0]
    customer.answers.saving = tmp_path / "partner.json"
    customer.click(customer.found(QPushButton, "hand-over"))
    assert str(tmp_path / "partner.json") in customer.words()
    written = (tmp_path / "partner.json").read_text(encoding="utf-8")
    assert not re.search(r"_net|percent.*7\.77|revisions", written)
    theirs = read_project(tmp_path / "partner.json")
    assert theirs.workload == session.project.workload
    assert session.path == own
    assert read_project(own).revisions


def test_a_saved_answer_is_the_same_the_next_day(customer: Person, tmp_path: Path) -> None:
    customer.go(StepId.WORKLOAD)
    pick(customer, "files", "about 2 TB")
    customer.go(StepId.AVAILABILITY)
    answer(customer, "downtime", "a few minutes")
    customer.press("Ctrl+S")
    customer.answers.opening = tmp_path / "answers.json"
    customer.press("Ctrl+O")
    customer.wait()
    customer.go(StepId.AVAILABILITY)
    assert "A different answer is set in expert mode" not in customer.words()
    card = customer.found(QuestionCard, "question-downtime")
    assert [one.text() for one in card.buttons if one.isChecked()] == ["a few minutes"]
