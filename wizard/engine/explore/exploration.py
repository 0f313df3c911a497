"""Entry point of the what-if analysis; every scenario is a full assessment of a modified project."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from wizard.engine.calculation.ledger import build_calculation
from wizard.engine.explore.allocated_and_used import basis_options
from wizard.engine.explore.baseline import build_baseline
from wizard.engine.explore.relaxation import find_relaxations, first_affordable_relaxation
from wizard.engine.explore.sensitivity import compute_sensitivities
from wizard.engine.explore.standards import rule_costs, standard_options
from wizard.engine.explore.variants import economy_variant, growth_variant
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import STANDARD_LABELS
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import feasible_design
from wizard.model.results.exploration import DesignSummary, Exploration, Relaxation, StandardOption, Variant
from wizard.model.results.scenario import ScenarioRunner
from wizard.model.values.calculation import Calculation, DecimalFigure
from wizard.model.values.rulebook import Rulebook


def explore_alternatives(
    project: Project,
    rulebook: Rulebook,
    assessment: Assessment,
    size: Callable[[Project], Assessment],
) -> Exploration:
    """Explore alternatives to a project: variants, relaxed requirements and price sensitivities.

    Parameters
    ----------
    project, rulebook
        The inputs of ``assessment``.
    assessment
        Its chosen design is the baseline of all comparisons.
    size
        Assesses a changed project with the same catalogue, rulebook and date.

    Returns
    -------
    Exploration
        Amounts are exact differences of two assessed prices.

    Notes
    -----
    This takes about forty assessments, so it runs only on request.
    """
    at_cost = False

    def size_scenario(changed: Project) -> Assessment:
        nonlocal at_cost
        result = size(changed)
        at_cost |= result.chosen is not None and any(line.at_cost for line in result.chosen.bill)
        return result

    design = feasible_design(assessment)
    baseline = build_baseline(ScenarioRunner.against(project, assessment, size_scenario), rulebook, assessment)
    summary = baseline.summary
    # A choice is priced as it would be applied. The other figures leave the budget out, which would hide their cost.
    as_applied = replace(baseline, runner=replace(baseline.runner, keeps_budget=True))
    relaxed = find_relaxations(as_applied)
    runway = baseline.runway_years(design, baseline.answers.years)
    variants = (economy_variant(relaxed, as_applied), growth_variant(as_applied))
    sensitivities = compute_sensitivities(baseline)
    standards = tuple(standard_options(as_applied))
    costs = tuple(rule_costs(baseline))
    bases = tuple(basis_options(as_applied.runner, baseline.rules))
    return Exploration(
        recommended=summary,
        lasts_years=runway,
        lasts_until=None if design is None else design.lasts_until,
        variants=tuple(variant for variant in variants if variant is not None),
        relaxation=first_affordable_relaxation(relaxed, baseline),
        relaxations=relaxed,
        share=baseline.rules("choice.sensitivity_share"),
        sensitivities=sensitivities,
        at_cost=at_cost,
        standards=standards,
        rule_costs=costs,
        bases=bases,
        calculations=tuple(_price_difference_calculations(summary, variants, standards, relaxed, assessment.currency)),
    )


def _price_difference_calculations(
    baseline: DesignSummary | None,
    variants: Sequence[Variant | None],
    standards: Sequence[StandardOption],
    relaxed: Sequence[Relaxation],
    currency: str,
) -> Iterator[Calculation]:
    """Yield the calculation of each alternative's price difference from the recommended design."""
    alternatives = [
        *(
            (variant.title, variant.figures, variant.difference and variant.difference.total_net)
            for variant in variants
            if variant is not None
        ),
        *(
            (STANDARD_LABELS[option.standard], option.figures, option.difference and option.difference.total_net)
            for option in standards
        ),
        *((relaxation.text, relaxation.figures, relaxation.difference_net) for relaxation in relaxed),
    ]
    for title, summary, difference in alternatives:
        if baseline is not None and summary is not None and isinstance(difference, DecimalFigure):
            inputs = {"then": (summary.total_net, currency), "now": (baseline.total_net, currency)}
            yield build_calculation(difference.key, title, "then - now", currency, inputs)
