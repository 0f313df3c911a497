"""The steps, the panel and its budget, the bill and the bar all show the offer's total."""

from __future__ import annotations

from decimal import Decimal

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.at_offer import open_documents
from tests.support.ui.offer_page import total_text
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.values.judgement import Verdict
from wizard.model.values.text import Text
from wizard.offer.items import position_edits
from wizard.ui.shell.rail import StepButton

pytestmark = pytest.mark.slow


D = Decimal


def displayed_totals(person: Person) -> set[int]:
    """Return the distinct totals shown in the step rail, the panel and the bill, rounded as the panel does."""
    rail = person.found(StepButton, "step-offer").note
    texts = (rail, person.window.view.panel.price.text(), person.price(), total_text(person))
    return {round(D(text.split()[0].replace(",", ""))) for text in texts}


def test_services_and_discounts_are_in_every_total(person: Person) -> None:
    session = person.session
    session.apply_change(with_answer(session.project, "preferences.standard", "economy"), Text("Economy"))
    person.wait()
    parts_total = session.assessment.best.design.price.total_net  # type: ignore[union-attr]
    assert displayed_totals(person) == {round(parts_total)}
    project = position_edits.add_position(session.project, "Work", quantity=D(10), unit_net=D("1000.00"))
    project = project.model_copy(update={"budget": project.budget.model_copy(update={"net": parts_total + 5000})})
    session.apply_change(project, position_edits.NEW_POSITION_TEXTS["normal"])
    person.wait()
    assert displayed_totals(person) == {round(parts_total) + 10_000}
    best = session.assessment.best  # type: ignore[union-attr]
    assert (best.verdict, best.missing_net) == (Verdict.OVER_BUDGET, D("5000.00"))  # type: ignore[union-attr]
    assert "5,000\xa0EUR over the budget" in person.window.view.panel.price_remark.text()
    session.apply_change(
        position_edits.change_terms(session.project, discount_percent=D(50)),
        position_edits.NEW_POSITION_TEXTS["normal"],
    )
    person.wait()
    assert len(displayed_totals(person)) == 1
    assert session.assessment.best.verdict is Verdict.FITS  # type: ignore[union-attr]
    assert "within the budget" in person.window.view.panel.price_remark.text()


def test_invalid_input_blocks_sending(person: Person) -> None:
    send = open_documents(person).footer.main_button
    assert send.isEnabled()
    person.go(StepId.BUDGET)
    person.fill("budget.net", "a lot")
    person.go(StepId.OFFER)
    person.wait()
    assert "Budget: Budget, net" in person.words()
    assert not send.isEnabled()
    person.click(person.found(QPushButton, "open-inputs"))
    assert person.focus() is person.line("budget.net")
    person.fill("budget.net", "250000")
    person.go(StepId.OFFER)
    person.wait()
    assert send.isEnabled()
