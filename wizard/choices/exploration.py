"""Record what the window prices under Alternatives and for the open assumptions, for a terminal or a document."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.choices.alternatives.alternative_rows import column_title, list_drawbacks
from wizard.choices.alternatives.designs import Alternative, find_alternatives
from wizard.choices.configurator.keeping import pricer_of
from wizard.choices.current_setup.prices import price_bases
from wizard.choices.design.assumption_choices import (
    AnswerPrices,
    assumptions_to_price,
    extra_cost_net,
    labelled_answers,
    price_answers,
)
from wizard.engine.calculation.ledger import build_calculation
from wizard.engine.explore.design_summary import summarise_design
from wizard.flow.outcome import budget_shortfall
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.results.exploration import (
    DesignSummary,
    Difference,
    Exploration,
    PricedAnswer,
    PricedQuestion,
    Variant,
    difference_key,
)
from wizard.model.stored.sent_result import stored_offer
from wizard.model.values.calculation import Calculation, with_provenance, without_provenance
from wizard.model.values.text import ENGLISH


def with_exploration(project: Project, assessment: Assessment, sizer: Sizer) -> Assessment:
    """Return the assessment with its Alternatives and open assumptions. A sent revision keeps those that were sent."""
    if stored_offer(project) is not None:
        return assessment
    pricer = pricer_of(sizer.with_converted_amounts(project), assessment, sizer.size, assessment.priced_on)
    return replace(assessment, exploration=explore(pricer, sizer))


def explore(pricer: ChangePricer, sizer: Sizer) -> Exploration:
    """Price the Alternatives, the answers to the open assumptions, and the sizing as allocated and as used."""
    # The language only names the options and VM groups that a click would add.
    *_, alternatives = find_alternatives(pricer, sizer, ENGLISH)
    bases = list(price_bases(pricer, ENGLISH))
    answers: AnswerPrices = {}
    for answers_so_far in price_answers(pricer):
        answers = answers_so_far
    offered, *others = alternatives.designs
    summary = _summarise(offered)
    variants = tuple(_variant(design, offered, summary) for design in others)
    changes = (*(design.change for design in others), *answers.values(), *(change for _, change in bases))
    return Exploration(
        recommended=summary,
        lasts_until=None if summary is None else summary.lasts_until,
        variants=variants,
        assumptions=tuple(_priced_questions(pricer, answers)),
        calculations=tuple(_difference_calculations(summary, variants, pricer.assessment.currency)),
        at_cost=offered.change.reveals_cost or any(change.reveals_cost for change in changes),
        bases=tuple(option for option, _ in bases),
    )


def _summarise(design: Alternative) -> DesignSummary | None:
    sized = design.change.assessment
    return None if sized is None else summarise_design(sized.chosen, design.change.total_net)


def _variant(design: Alternative, offered: Alternative, before: DesignSummary | None) -> Variant:
    sized = design.change.assessment
    figures = _summarise(design)
    difference = None
    if sized is not None and figures is not None and before is not None:
        net = with_provenance(figures.total_net - before.total_net, sized.currency, difference_key(design.key))
        difference = Difference.between(before, figures, net)
    shared = list_drawbacks(offered, None)
    drawbacks = (text for text in list_drawbacks(design, offered.offer) if text not in shared)
    return Variant(
        kind=design.origin,
        key=design.key,
        title=column_title(design),
        given_up=tuple(drawbacks),
        figures=figures,
        difference=difference,
        missing_net=None if sized is None else without_provenance(budget_shortfall(sized)),
        lasts_until=None if figures is None else figures.lasts_until,
    )


def _priced_questions(pricer: ChangePricer, prices: AnswerPrices) -> Iterator[PricedQuestion]:
    for assumption in assumptions_to_price(pricer):
        answers = tuple(
            PricedAnswer(answer.key, label, without_provenance(extra_cost_net(prices[answer.key])))
            for answer, label in labelled_answers(assumption, prices)
        )
        yield PricedQuestion(assumption.question, answers)


def _difference_calculations(
    offered: DesignSummary | None, variants: tuple[Variant, ...], currency: str
) -> Iterator[Calculation]:
    for variant in variants:
        if offered is not None and variant.figures is not None:
            inputs = {"then": (variant.figures.total_net, currency), "now": (offered.total_net, currency)}
            yield build_calculation(difference_key(variant.key), variant.title, "then - now", currency, inputs)
