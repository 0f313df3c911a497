"""The columns and rows of the Budget step's table."""

from __future__ import annotations

from typing import Final

from wizard.choices.availability.failure_levels import describe_outage
from wizard.choices.budget.budget_answer import BudgetAnswer, BudgetCard
from wizard.choices.results.decision_rows import Cell, DecisionRow, Line, decision_rows
from wizard.flow.outcome import main_site_design
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.design_names import design_headline
from wizard.model.results.trade_offs import list_trade_offs
from wizard.model.values.text import Text

_MAX_COLUMNS: Final = 5
"""More do not fit a laptop's screen."""


def budget_columns(answer: BudgetAnswer) -> list[BudgetCard | None]:
    """Return the options that get a column. If there are too many, Alternatives still has the recommended design."""
    if len(answer.places) <= _MAX_COLUMNS:
        return list(answer.places)
    return [card for card in answer.places if card is None or card.change.key != "recommended"]


def is_offered(card: BudgetCard, assessment: Assessment) -> bool:
    """Return whether an option is the offered design. Over the budget, it has a button that raises the budget."""
    design = card.change.design
    if design is None or assessment.chosen is None or card.change.total_net != assessment.offer_total_net:
        return card.action is None
    return card.action is None or design.configuration == assessment.chosen.configuration


def budget_rows(answer: BudgetAnswer, assessment: Assessment) -> list[DecisionRow]:
    """Return the requirements that each option changes, and then the rows of every comparison."""
    cards = budget_columns(answer)
    reference = assessment.chosen if answer.totals is None else answer.totals.recommended
    assert reference is not None
    rows = decision_rows([None if card is None else card.change.design for card in cards], reference, assessment)
    conditions = tuple(None if card is None else _list_conditions(card) for card in cards)
    if any(conditions):
        rows.insert(0, DecisionRow(Text("Changed requirements"), conditions))
    return rows


def _list_conditions(card: BudgetCard) -> Cell:
    conditions = [Line(text, is_worse=True) for text in card.conditions]
    return (*conditions, *map(Line, card.hints))


def trade_offs_of_card(card: BudgetCard) -> list[Text]:
    """Return what an option gives up, the gravest first."""
    change = card.change
    assert change.design is not None
    assert change.assessment is not None
    return [*list_trade_offs(change.design, change.assessment.budget_relaxation, gravest_first=True), *card.conditions]


def describe_briefly(card: BudgetCard) -> tuple[Text, bool]:
    """Return an option in one line, and whether that line names a risk."""
    design = card.change.design
    assert design is not None
    if not card.answers:
        trade_offs = [] if card.action is None or card.is_being_checked else trade_offs_of_card(card)
        if not trade_offs:
            return design_headline(design), False
        text = Text("{design}, with {n:trade-off|trade-offs}. {gravest:title}")
        return text.filled(design=design_headline(design), n=len(trade_offs), gravest=trade_offs[0]), False
    if design.has_nodes and main_site_design(design).node_count == 1:
        return Text("If a server fails: {effect}", effect=describe_outage(design)), True
    return join_texts(card.answers, "; "), False
