"""One total: what the steps, the panel with its budget, the bill and the bar say is the offer's own."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtWidgets import QLabel, QPushButton

from tests.ui.at_offer import tab
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.flow.offer import positions
from wizard.model.assessment import Verdict
from wizard.ui.offering.remarks import RemarkList
from wizard.ui.shell.rail import StepButton

D = Decimal


def figures(person: Person) -> set[str]:
    """Return the total wherever the window shows it."""
    rail = person.found(StepButton, "step-offer").note
    panel = person.window.view.panel.price.text()
    return {words.replace("\xa0", " ") for words in (rail, panel, person.found(QLabel, "offer-total-2").text())}


def test_services_and_discounts_are_in_every_total(person: Person) -> None:
    session = person.session
    parts = session.assessment.best.design.price.total_net  # type: ignore[union-attr]
    assert figures(person) == {f"{parts:,.2f} EUR"}
    project = positions.add_position(session.project, "Work", quantity=D(10), unit_net=D("1000.00"))
    project = project.model_copy(update={"budget": project.budget.model_copy(update={"net": parts + 5000})})
    session.apply_change(project, positions.NEW_POSITION_TEXTS["normal"])
    person.wait()
    assert figures(person) == {f"{parts + 10_000:,.2f} EUR"}
    best = session.assessment.best  # type: ignore[union-attr]
    assert (best.verdict, best.missing_net) == (Verdict.OVER_BUDGET, D("5000.00"))  # type: ignore[union-attr]
    assert "5,000.00\xa0EUR over the budget" in person.window.view.panel.price_remark.text()
    session.apply_change(
        positions.change_terms(session.project, discount_percent=D(50)), positions.NEW_POSITION_TEXTS["normal"]
    )
    person.wait()
    assert len(figures(person)) == 1
    assert session.assessment.best.verdict is Verdict.FITS  # type: ignore[union-attr]
    assert "within the budget" in person.window.view.panel.price_remark.text()


def test_a_text_that_cannot_be_read_stands_against_sending(person: Person) -> None:
    tab(person, "files")
    send = person.found(QPushButton, "send")
    assert send.isEnabled()
    person.go(StepId.BUDGET)
    person.fill("budget.net", "a lot")
    person.go(StepId.OFFER)
    person.wait()
    said = " ".join(one.text() for one in person.found(RemarkList, "standing").findChildren(QLabel))
    assert "Budget: Budget, net" in said
    assert not send.isEnabled()
    person.window.exports.send()
    assert any("Budget" in str(one) for one in person.answers.shown_faults)
    person.go(StepId.BUDGET)
    person.fill("budget.net", "250000")
    person.go(StepId.OFFER)
    person.wait()
    assert send.isEnabled()
