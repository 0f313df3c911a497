"""The project sized to each design standard, and the cost of each rule of its own standard."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from functools import cache

from wizard.engine.explore.baseline import Baseline, summarise_design
from wizard.engine.requirements.design_standard import relaxable_rules
from wizard.model.inputs.standard import DESIGN_STANDARDS, NOTHING_LOWERED, STANDARD_LABELS, StandardRule
from wizard.model.results.exploration import RuleCost, StandardOption
from wizard.model.results.scenario import Scenario
from wizard.model.values.text import Text


def standard_options(baseline: Baseline) -> Iterator[StandardOption]:
    """Yield the recommendation for each standard, which the budget may lower."""
    if not baseline.answers.groups:
        return
    runner = replace(baseline.runner, baseline=None)
    for standard in DESIGN_STANDARDS:
        comparison = runner.run(Scenario(standard, STANDARD_LABELS[standard], {"preferences.standard": standard}))
        summary = summarise_design(comparison.design, comparison.total_net)
        if summary is not None:
            difference = baseline.difference(summary, f"exploration.standard.{standard}")
            yield StandardOption(standard, summary, difference, baseline.budget_shortfall(summary.total_net))


def rule_costs(baseline: Baseline) -> Iterator[RuleCost]:
    """Yield what each rule that asks for more than economy adds to the price, with all other rules as they are."""
    runner = replace(baseline.runner, baseline=None)
    waived = baseline.answers.waived.to_economy

    @cache
    def total_without(rules: tuple[StandardRule, ...]) -> Decimal | None:
        # A budget would spend what a waived rule saves on the others.
        answers = {"preferences.waived": rules, "budget.net": None}
        return runner.run(Scenario("waived", Text("waived rules"), answers)).total_net

    for rule in relaxable_rules(
        replace(baseline.answers, waived=NOTHING_LOWERED, relaxed=NOTHING_LOWERED), baseline.rules
    ):
        others = tuple(other for other in waived if other != rule)
        kept = total_without(others)
        dropped = total_without(waived if rule in waived else (*others, rule))
        if kept is not None and dropped is not None:
            yield RuleCost(rule, rule in waived, kept - dropped)
