"""Entry point of the what-if analysis; every trial is a full assessment of a modified project."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date

from wizard.engine.choice.ranking import TotalPriceFunction, design_net_total
from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.demand.ledger import build_calculation
from wizard.engine.explore.relaxation import find_relaxations, first_affordable_relaxation
from wizard.engine.explore.sensitivity import compute_sensitivities
from wizard.engine.explore.trials import TrialRunner, summarise_design
from wizard.engine.explore.variants import economy_variant, growth_variant
from wizard.model.assessment import Assessment
from wizard.model.calculation import Calculation, DecimalFigure
from wizard.model.catalogue import Catalogue
from wizard.model.exploration import DesignSummary, Exploration, Relaxation, Variant
from wizard.model.project import Project
from wizard.model.rulebook import Rulebook


def explore_alternatives(
    project: Project,
    catalogue: Catalogue,
    rulebook: Rulebook,
    on: date,
    assessment: Assessment,
    on_trial: Callable[[], None] = lambda: None,
    total: TotalPriceFunction = design_net_total,
) -> Exploration:
    """Explore alternatives to a project: variants, relaxed requirements and price sensitivities.

    Parameters
    ----------
    project, catalogue, rulebook, on
        The inputs of ``assessment``.
    assessment
        Its recommended design is the baseline of all comparisons.
    on_trial
        Progress callback, called before every trial.
    total
        Returns the offer price of a design, including discounts and custom items.

    Returns
    -------
    Exploration
        Amounts are exact differences of two assessed prices.

    Notes
    -----
    This takes about thirty assessments, so it runs only on request.
    """
    rules = rulebook.with_changes(project.rules)
    trials = TrialRunner(
        project, resolve_answers(project, rules), catalogue, rules, rulebook, on, assessment.best, on_trial, total
    )
    relaxed = find_relaxations(trials)
    baseline = summarise_design(trials.best, total)
    runway = None if baseline is None else trials.runway_years(baseline, trials.answers.growth, trials.answers.years)
    variants = (economy_variant(relaxed, trials), growth_variant(trials))
    return Exploration(
        recommended=baseline,
        lasts_years=runway,
        lasts_until=trials.date_after_years(runway),
        variants=tuple(variant for variant in variants if variant is not None),
        relaxation=first_affordable_relaxation(relaxed, trials),
        relaxations=relaxed,
        share=rules("choice.sensitivity_share"),
        sensitivities=compute_sensitivities(trials),
        at_cost=bool(trials.topologies_at_cost),
        calculations=tuple(_price_difference_calculations(baseline, variants, relaxed, assessment.currency)),
    )


def _price_difference_calculations(
    baseline: DesignSummary | None, variants: Sequence[Variant | None], relaxed: Sequence[Relaxation], currency: str
) -> Iterator[Calculation]:
    """Yield the calculation of each alternative's price difference from the recommended design."""
    alternatives = [
        *(
            (variant.title, variant.figures, variant.difference and variant.difference.total_net)
            for variant in variants
            if variant is not None
        ),
        *((relaxation.text, relaxation.figures, relaxation.difference_net) for relaxation in relaxed),
    ]
    for title, summary, difference in alternatives:
        if baseline is not None and summary is not None and isinstance(difference, DecimalFigure):
            inputs = {"then": (summary.total_net, currency), "now": (baseline.total_net, currency)}
            yield build_calculation(difference.key, title, "then - now", currency, inputs)
