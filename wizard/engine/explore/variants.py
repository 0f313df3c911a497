"""Two alternatives to the recommended design: a cheaper one with a trade-off, and one that lasts longer."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Literal

from wizard.engine.explore.baseline import Baseline, summarise_design
from wizard.engine.explore.relaxation import first_affordable_relaxation, needs_relaxation
from wizard.engine.stages import EXPANSION_RULES, FIRST_NODES, FIRST_YEARS, is_staged
from wizard.model.answers import AnswerChanges
from wizard.model.exploration import DesignSummary, Exploration, ProjectChanges, Relaxation, Variant
from wizard.model.project import Topology
from wizard.model.scenario import Scenario
from wizard.model.text import Text
from wizard.model.units import ceil_exact, percent_to_share

_CHEAPEST_TITLE = Text("Economy: the cheapest design with one requirement relaxed")
_EXPANSION_NOTE = Text("it only adds parts to the recommended design, so they can also be bought later")
_RESIZED_NOTE = Text("it is sized from scratch, not by adding parts to the recommended design")


def economy_variant(candidates: Sequence[Relaxation], baseline: Baseline) -> Variant | None:
    """Return the economy variant: a cheaper design and the requirement it gives up.

    Parameters
    ----------
    candidates
        Every requirement relaxed on its own.
    baseline
        The project and its recommended design.

    Returns
    -------
    Variant or None
        If the budget is too small, the smallest relaxation that fits it, or else the cheapest one with its shortfall.
        Otherwise the cheapest design that gives up exactly one requirement. None if nothing is cheaper.
    """
    feasible = [relaxation for relaxation in candidates if relaxation.figures is not None]
    cheapest = min(
        feasible, key=lambda relaxation: relaxation.figures.total_net if relaxation.figures else 0, default=None
    )
    chosen = first_affordable_relaxation(candidates, baseline) or cheapest
    if chosen is None or chosen.figures is None:
        return None
    if baseline.summary is not None and chosen.figures.total_net >= baseline.summary.total_net:
        return None
    title = Text("Economy: within budget if one requirement is relaxed")
    if baseline.summary is None:
        title = Text("Economy: a design is possible if one requirement is relaxed")
    elif not needs_relaxation(baseline):
        title = _CHEAPEST_TITLE
    elif chosen.missing_net is not None:
        title = Text("Economy: the cheapest design with one requirement relaxed; still over budget")
    return _build_variant(
        "economy",
        title,
        chosen.figures,
        baseline,
        chosen.lasts_years,
        chosen.asks,
        given_up=(chosen.text, *chosen.consequences),
    )


def without_budget_info(exploration: Exploration) -> Exploration:
    """Return the exploration without any reference to the budget."""
    return replace(
        exploration,
        relaxation=None,
        variants=tuple(
            replace(variant, missing_net=None, title=_CHEAPEST_TITLE if variant.kind == "economy" else variant.title)
            for variant in exploration.variants
        ),
        relaxations=tuple(replace(relaxation, missing_net=None) for relaxation in exploration.relaxations),
    )


def growth_variant(baseline: Baseline) -> Variant | None:
    """Return the growth variant: a design that postpones the next purchase.

    It adds parts to the recommended design: for more years if demand grows; otherwise one more node; or, if no node can
    be added, for the rulebook's assumed growth. If adding parts is not enough, the same topology is sized from scratch
    and the variant states this.
    """
    before = baseline.summary
    if before is None or before.topology is None:
        return None
    for scenario, gained, growth_rate, years in _growth_candidates(baseline, before.topology):
        comparison = baseline.runner.run(scenario)
        summary = summarise_design(comparison.design, baseline.runner.total)
        if summary is None or summary.topology is not before.topology:
            continue
        runway = baseline.runway_years(summary, growth_rate, years)
        baseline_runway = baseline.runway_years(before, growth_rate, baseline.answers.years)
        if gained is None:
            gained = Text(
                "the next purchase is due {more:year|years} later", more=(runway or 0) - (baseline_runway or 0)
            )
        if summary.total_net == before.total_net:
            gained = Text("the recommended design already has this headroom")
        headroom_note = (_describe_headroom(summary, before),) if summary.spare > before.spare else ()
        is_expansion = any(rule in comparison.project.rules for rule in EXPANSION_RULES)
        method_note = (
            (_EXPANSION_NOTE if is_expansion else _RESIZED_NOTE,) if summary.total_net != before.total_net else ()
        )
        return _build_variant(
            "growth",
            scenario.title,
            summary,
            baseline,
            runway,
            baseline.changed_sections(comparison.project),
            gained=(gained, *headroom_note, *method_note),
        )
    return None


def _describe_headroom(summary: DesignSummary, before: DesignSummary) -> Text:
    return Text(
        "{spare:percent} headroom above planned demand instead of {own:percent}",
        spare=summary.spare,
        own=before.spare,
    )


def _growth_candidates(baseline: Baseline, topology: Topology) -> Iterator[tuple[Scenario, Text | None, Fraction, int]]:
    """Yield scenario, gain, yearly growth and years; the gain is None if it depends on the design."""
    answers, rules = baseline.answers, baseline.rules
    other_rules = {name: value for name, value in baseline.project.rules.items() if name not in EXPANSION_RULES}

    def scenario(title: Text, changes: AnswerChanges, stages: dict[str, int]) -> Scenario:
        return Scenario("growth", title, {"preferences.topology": topology, "rules": other_rules | stages, **changes})

    years = min(answers.years + rules.whole("choice.growth_years"), rules.whole("choice.years_maximum"))
    # Do not expand an accepted variant again: the second expansion is reserved for the offer.
    can_expand = not is_staged(rules)
    growth_rate, gained, base_years = answers.growth, None, answers.years
    title = Text("Growth: the same topology, sized for {years:year|years}", years=years)
    future: dict[str, object] = {"workload.years": years}
    if not growth_rate:
        if topology is not Topology.FLEET:
            one_more = {FIRST_NODES: ceil_exact(rules(FIRST_NODES)) + 1}
            yield (
                scenario(Text("Growth: one more node of the same server model"), {}, one_more),
                Text("the cores and memory of one node are available before they are needed"),
                growth_rate,
                answers.years,
            )
        percent = rules("choice.growth_percent")
        growth_rate, gained, base_years = (
            percent_to_share(percent),
            Text("demand can grow by {percent} % per year", percent=percent),
            0,
        )
        title = Text(
            "Growth: the same topology, with {percent} % growth per year over {years:year|years}",
            percent=percent,
            years=years,
        )
        future["workload.growth_percent_per_year"] = percent
    if can_expand:
        yield scenario(title, future, {FIRST_YEARS: years - base_years}), gained, growth_rate, years
    yield scenario(title, future, {}), gained, growth_rate, years


def _build_variant(
    kind: Literal["economy", "growth"],
    title: Text,
    summary: DesignSummary,
    baseline: Baseline,
    runway: int | None,
    changes: ProjectChanges,
    given_up: tuple[Text, ...] = (),
    gained: tuple[Text, ...] = (),
) -> Variant:
    return Variant(
        kind=kind,
        title=title,
        given_up=given_up,
        gained=gained,
        figures=summary,
        difference=baseline.difference(summary, f"exploration.variant.{kind}"),
        missing_net=baseline.budget_shortfall(summary.total_net),
        lasts_years=runway,
        lasts_until=baseline.date_after_years(runway),
        asks=changes,
    )
