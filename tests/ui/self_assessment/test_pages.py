"""A lay customer's self-assessment: the running estimate, the choices and the saved files."""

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
from PySide6.QtWidgets import QCheckBox, QLabel, QLineEdit, QPushButton, QWidget

from tests.support.documents.reading import pdf_text
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.self_assessment import choose_level, enter_server_count
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.choices.configurator.keeping import keeping_design
from wizard.flow.opening import open_project
from wizard.flow.steps import StepId, new_project, workload_totals
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.project.from_totals import WorkloadTotals, with_totals
from wizard.sending.revisions import freeze_revision
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.self_assessment.question import QuestionCard
from wizard.ui.shell import price_line

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]


@pytest.fixture
def customer(open_window: OpenWindow, tmp_path: Path) -> Person:
    """Start a self-assessment in a window backed by the real services."""
    services = replace(build_services(), today=lambda: date(2026, 11, 22))
    answers = fakes.Answers(leaving=UnsavedChoice.DISCARD, saving=tmp_path / "answers.json", directory=tmp_path / "out")
    person = open_window(services, answers)
    person.window.show_start()
    person.click(person.found(QPushButton, "self-assessment"))
    return person


def estimate_text(person: Person) -> str:
    """Return the running estimate shown between the buttons below the page."""
    person.wait()
    return person.found(QLabel, "so-far").text()


def global_rect(widget: QWidget) -> QRect:
    return QRect(widget.mapToGlobal(QPoint()), widget.size())


def lower_figure(customer: Person) -> str:
    """Return where the result's range starts, worded as in a column."""
    lowest, _ = customer.found(QLabel, "estimated-price").text().split(" to ")
    return f"about {lowest} EUR"


def test_each_answer_updates_the_running_estimate(customer: Person) -> None:
    assert estimate_text(customer) == ""
    customer.go(StepId.WORKLOAD)
    enter_server_count(customer, 4)
    first = estimate_text(customer)
    next_rect = global_rect(customer.window.view.next_button)
    assert abs(global_rect(customer.found(QLabel, "so-far")).center().y() - next_rect.center().y()) < 2
    assert re.fullmatch(r"So far: \d new servers and 1 backup server, about [\d,]+ EUR", first)
    customer.go(StepId.AVAILABILITY)
    choose_level(customer, "basic")
    cheaper = estimate_text(customer)
    assert cheaper.startswith("So far: 1 new server and ")
    assert cheaper.endswith(", less than before")
    # An answer that does not affect the price is not reported as a change.
    customer.session.apply_change(with_answers(customer.session.project, {"budget.net": 900_000}), Text("Budget"))
    assert estimate_text(customer) == cheaper.removesuffix(", less than before")
    customer.press("Ctrl+Z")
    customer.press("Ctrl+Z")
    assert estimate_text(customer) == first
    # The estimate shows exactly the lower figure of the result page.
    customer.go(StepId.DESIGN)
    customer.wait()
    assert lower_figure(customer) in first
    assert not [label for label in customer.window.findChildren(price_line.EstimateLabel) if label.isVisible()]


def test_a_new_project_is_not_compared_with_the_previous_one(customer: Person) -> None:
    customer.go(StepId.WORKLOAD)
    enter_server_count(customer, 30)
    assert estimate_text(customer)
    customer.press("Ctrl+N")
    customer.click(customer.found(QPushButton, "self-assessment"))
    assert estimate_text(customer) == ""
    customer.go(StepId.WORKLOAD)
    enter_server_count(customer, 2)
    assert estimate_text(customer).endswith("EUR")


@pytest.mark.parametrize("code", ["en", "de"])
def test_status_and_estimate_fit_without_overlap_or_clipping(customer: Person, code: str) -> None:
    customer.session.set_language(code)
    customer.window.resize(1024, 700)
    customer.rest()
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "staff-medium"))
    customer.wait()
    height = customer.window.view.stack.height()
    customer.go(StepId.AVAILABILITY)
    choose_level(customer, "basic")
    customer.wait()
    customer.press("Ctrl+Z")
    customer.press("Ctrl+Shift+Z")
    assert estimate_text(customer).endswith("less than before" if code == "en" else "weniger als zuvor")
    view = customer.window.view
    estimate = customer.found(QLabel, "so-far")
    status = view.status
    assert status.isVisible()
    assert view.stack.height() == height
    rects = [global_rect(widget) for widget in (estimate, status, view.next_button)]
    assert not [1 for n, rect in enumerate(rects) for other in rects[n + 1 :] if rect.intersects(other)]
    assert estimate.fontMetrics().horizontalAdvance(estimate.text()) <= estimate.width()
    accessible = QAccessible.queryAccessibleInterface(estimate)
    assert accessible.text(QAccessible.Text.Name) == estimate.text()
    # The next answer hides the status message.
    choose_level(customer, "takeover")
    assert not status.isVisible()


def type_into(person: Person, line: QLineEdit, text: str) -> None:
    person.click(line)
    person.write(text)


def show_choices(person: Person) -> list[str]:
    """Wait until the result page has all its choices, and return their prices."""
    person.wait()
    page = person.window.view.pages[StepId.DESIGN]
    assert wait_while(lambda: page.pricer.busy or page.shown is None or bool(page.shown.pending))
    person.rest()
    labels = page.columns.findChildren(QLabel)
    return [label.text() for label in labels if label.property("role") == "column-price"]


def save_report(person: Person) -> Path:
    person.answers.directory.mkdir(exist_ok=True)
    person.click(person.found(QPushButton, "report"))
    person.wait()
    assert person.answers.shown_faults == []
    (path,) = person.answers.directory.glob("*.pdf")
    return path


def is_in_view(person: Person, widget: QWidget) -> bool:
    return global_rect(person.window.view.stack).contains(global_rect(widget))


def test_twelve_vms_and_45000_eur_take_eight_inputs_to_a_saved_verdict(customer: Person) -> None:
    """The fixture's click on the tile is the first input, and confirming the file's name is the last."""
    customer.window.resize(1366, 748)
    customer.rest()
    budget = customer.line("budget.net")
    assert is_in_view(customer, budget)
    type_into(customer, customer.found(QLineEdit, "sum-guests"), "12")
    type_into(customer, budget, "45,000")
    customer.click(customer.window.view.next_button)
    prices = show_choices(customer)
    assert "within your budget of 45,000" in customer.words()
    assert len(prices) == 3
    assert is_in_view(customer, customer.window.view.pages[StepId.DESIGN].backups)
    assert customer.focus().objectName() not in ("choose-basic", "choose-takeover")
    report = " ".join(pdf_text(save_report(customer).read_bytes()).split())
    assert all(text in report for text in ("45,000 EUR", "the higher figure adds 16", *prices))
    assert {button.state for button in customer.window.view.rail.buttons} == {"done"}


def test_a_choice_changes_the_project(customer: Person) -> None:
    enter_server_count(customer, 12)
    customer.fill("budget.net", "34000")
    customer.session.open(with_answers(customer.session.project, {"availability.rpo_minutes": 0}), None)
    customer.wait()
    customer.go(StepId.DESIGN)
    before = customer.session.project
    prices = show_choices(customer)
    verdict = customer.found(QLabel, "budget-verdict")
    assert re.fullmatch(r"Your choice is about [\d,]+ EUR over your budget\.", verdict.text())
    assert re.search(r"From [\d,]+ with smaller reserves", customer.words())
    assert customer.window.view.stack.currentWidget().verticalScrollBar().value() == 0
    for key, price in zip(("basic", "takeover"), prices, strict=False):
        customer.click(customer.found(QPushButton, f"choose-{key}"))
        assert show_choices(customer)[:2] == prices[:2]
        assert lower_figure(customer) == price
        assert verdict.isVisible() == (key == "takeover")
    fit = customer.found(QPushButton, "choose-cheapest")
    assert fit.text() == "Fit to budget"
    customer.click(fit)
    show_choices(customer)
    assert customer.session.offer_total() <= customer.session.project.budget.net == 34_000
    assert not verdict.isVisible()
    for _ in range(3):
        customer.session.undo()
    assert customer.session.project is before
    show_choices(customer)
    customer.click(customer.found(QPushButton, "choose-cheapest"))
    show_choices(customer)
    assert 34_000 < customer.session.offer_total() <= customer.session.project.budget.net


def test_the_option_that_fits_is_a_column_whose_price_comes_true(customer: Person) -> None:
    enter_server_count(customer, 12)
    customer.fill("budget.net", "25000")
    customer.go(StepId.DESIGN)
    show_choices(customer)
    page = customer.window.view.stack.currentWidget()
    (option,) = page.shown.result.fitting_options
    assert len(page.budget.findChildren(QPushButton)) == 1
    assert "Backups: To a provider." in customer.words()
    customer.click(page.columns.findChild(QPushButton, f"choose-{option.key}"))
    show_choices(customer)
    assert customer.session.offer_total() == option.estimate.total_net <= 25_000
    assert f"{page.shown.result.selected.title}, with savings" == str(option.title)


def test_a_new_budget_releases_the_servers_that_a_choice_has_kept(customer: Person) -> None:
    enter_server_count(customer, 6)
    customer.fill("budget.net", "33000")
    customer.wait()
    session = customer.session
    session.apply_change(keeping_design(session.project, session.assessment), Text("Choice of design"))
    customer.wait()
    reduced = session.offer_total()
    customer.fill("budget.net", "90000")
    customer.wait()
    assert session.project.configuration is None
    assert session.offer_total() > reduced


def test_two_sites_learn_their_link_and_the_standby_site_gets_hourly_backups(customer: Person) -> None:
    enter_server_count(customer, 12)
    customer.wait()
    one_site = customer.session.project
    customer.click(customer.found(QPushButton, "layout-standby"))
    customer.wait()
    customer.go(StepId.DESIGN)
    show_choices(customer)
    assert "Up to 3 hours of changes may be lost" in customer.words()
    assert re.search(r"At least \d+ Mbit/s", customer.words())
    customer.session.undo()
    customer.wait()
    assert customer.session.project is one_site
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "layout-rooms"))
    customer.go(StepId.DESIGN)
    show_choices(customer)
    assert "At least 10 Gbit/s" in customer.words()
    assert "the link between the sites and growth." in customer.words()


def test_six_branches_need_no_table_and_every_placeholder_is_what_is_sized(customer: Person) -> None:
    def placeholders() -> dict[str, str]:
        customer.wait()
        lines = customer.window.view.pages[StepId.WORKLOAD].findChildren(QLineEdit)
        empty = (line for line in lines if line.isVisible() and line.placeholderText() and not line.text())
        return {line.accessibleName(): line.placeholderText() for line in empty}

    assert placeholders() == {"Budget": "no limit"}
    assert {button.state for button in customer.window.view.rail.buttons} <= {"open", "done"}
    enter_server_count(customer, 12)
    customer.click(customer.found(QCheckBox, "layout-branches"))
    for step in list(StepId)[:5]:
        customer.go(step)
    shown = placeholders()
    assessment = customer.session.assessment
    assert (assessment.demand.guests, assessment.budget_net) == (12, None)
    data = f"assumed: {ENGLISH.size(workload_totals(customer.session.project)['disk'])}".replace("iB", "B")
    assert shown == {"Data in total, TB": data, "Budget": "no limit", "Virtual servers in each?": "for example 2"}
    customer.fill("sites.1.count", "6")
    customer.fill("sites.1.guests", "2")
    assert placeholders() == {"Data in total, TB": data, "Budget": "no limit"}
    assert customer.session.assessment.demand.guests == 24
    assert [cluster.count for cluster in customer.session.assessment.chosen.clusters] == [1, 6]
    assert customer.found(QLineEdit, "sum-guests").text() == "12"


def test_answers_of_an_earlier_release_are_shown(customer: Person) -> None:
    stored = {"survey": {"when": "half"}, "unknown": ("backup.keep.daily",), "budget": {"net": "50000.00"}}
    customer.session.open(Project.model_validate({**dict(customer.session.project), **stored}), None)
    customer.wait()
    page = customer.window.view.pages[StepId.WORKLOAD]
    assert [card.question.id for card in page.findChildren(QuestionCard)] == ["retention", "when"]
    assert customer.line("budget.net").text() == "50,000.00"
    cards = (customer.found(QuestionCard, f"question-{name}") for name in ("when", "retention"))
    assert [button.text() for card in cards for button in card.buttons if button.isChecked()] == [
        "within six months",
        "I don’t know. Assumed: four weeks",
    ]


def test_the_report_is_the_one_file_for_the_partner(customer: Person) -> None:
    customer.click(customer.found(QPushButton, "staff-medium"))
    estimate = estimate_text(customer)
    customer.go(StepId.DESIGN)
    customer.fill("customer.name", "Musterbäckerei")
    customer.wait()
    path = save_report(customer)
    assert path.name == "Musterbaeckerei-Self-assessment.pdf"
    customer.qtbot.waitUntil(lambda: str(path) in customer.words(customer.window))
    report = pdf_text(path.read_bytes())
    assert re.search(r"[\d,]+(?= EUR)", estimate)[0] in report
    assert not re.search(r"Offer number|AN-2026|Infrastructure offer|\d\.\d\d\s*EUR", report)
    attached = open_project(path)
    assert attached.customer.name == "Musterbäckerei"
    assert attached.workload.groups == customer.session.project.workload.groups


def test_without_a_design_the_answers_are_saved(customer: Person, tmp_path: Path) -> None:
    customer.go(StepId.DESIGN)
    customer.fill("customer.name", "Musterbäckerei")
    customer.wait()
    customer.click(customer.found(QPushButton, "report"))
    assert read_project(tmp_path / "answers.json").customer.name == "Musterbäckerei"
    customer.qtbot.waitUntil(lambda: str(tmp_path) in customer.words(customer.window))
    customer.click(customer.found(QPushButton, "open-folder-export"))
    assert customer.answers.folders == [tmp_path]


def test_the_partner_file_contains_no_prices_of_a_sent_offer(customer: Person, tmp_path: Path) -> None:
    customer.go(StepId.WORKLOAD)
    customer.click(customer.found(QPushButton, "staff-medium"))
    customer.wait()
    session = customer.session
    project = change_terms(session.project, discount_percent=Decimal("7.77"), mode="indication", vendor="Muster IT KG")
    offer = session.services.make_offer(project, session.assessment, on=session.services.today(), view="customer")
    session.freeze_revision(freeze_revision(project, offer, ENGLISH))
    customer.press("Ctrl+S")
    project_path = tmp_path / "answers.json"
    assert "7.77" in project_path.read_text(encoding="utf-8")
    customer.wait()
    customer.go(StepId.OFFER)
    # The project keeps its own file, so its offer is not overwritten.
    customer.window.actions_["answers"].trigger()
    assert "choose another file" in customer.answers.shown_faults[-1][1][0]
    customer.answers.saving = tmp_path / "partner.json"
    customer.window.actions_["answers"].trigger()
    customer.qtbot.waitUntil(lambda: str(tmp_path / "partner.json") in customer.words(customer.window))
    content = (tmp_path / "partner.json").read_text(encoding="utf-8")
    assert not re.search(r"_net|percent.*7\.77|revisions", content)
    partner_project = read_project(tmp_path / "partner.json")
    sent_on = session.project.revisions[0].date
    assert partner_project.workload == session.project.workload.model_copy(update={"as_of": sent_on})
    assert session.path == project_path
    assert read_project(project_path).revisions


def test_a_plain_answer_survives_saving_and_reopening(customer: Person, tmp_path: Path) -> None:
    customer.go(StepId.WORKLOAD)
    enter_server_count(customer, 4)
    customer.go(StepId.AVAILABILITY)
    choose_level(customer, "takeover")
    customer.press("Ctrl+S")
    customer.answers.opening = tmp_path / "answers.json"
    customer.press("Ctrl+O")
    customer.wait()
    customer.go(StepId.AVAILABILITY)
    assert "A different answer is set in expert mode" not in customer.words()
    assert customer.found(QPushButton, "level-takeover").isChecked()


def test_the_files_of_an_unsaved_self_assessment_follow_the_language(customer: Person, tmp_path: Path) -> None:
    session = customer.session
    session.set_language("de")
    customer.rest()
    assert session.project.customer.language == "de"
    session.open(session.project, tmp_path / "stored.rackwright")
    session.set_language("en")
    customer.rest()
    assert session.project.customer.language == "de"


def test_the_partner_sees_that_sizes_were_assumed(open_window) -> None:
    person = open_window()
    answered = with_answers(new_project(), {"availability.ha": True, "availability.rto_minutes": 60})
    for memory in (None, 100 * GIB):
        person.session.open(with_totals(answered, WorkloadTotals(9, 20, memory, 2000 * GIB), ENGLISH), None)
        person.wait()
        person.go(StepId.WORKLOAD)
        assert ("sizes assumed for 9 VMs" in person.words()) == (memory is None)
