"""The ways to meet the budget, or a requirement for the loss of a site, that the offered design misses."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Final

from wizard.engine.explore.baseline import Baseline, build_baseline
from wizard.engine.explore.relaxation import add_witness_site, describe_side_effects, relaxation_steps
from wizard.flow.configurator.keeping import searched_again
from wizard.flow.project.site_layout import SITE_LOSS_PATH, main_layout, site_names, with_main_layout
from wizard.flow.project.stored_hardware import release_parts
from wizard.flow.results.outcome import budget_shortfall
from wizard.flow.scenarios.backup_choices import OFFSITE_ROW, is_fully_included
from wizard.flow.scenarios.failure_levels import LEVEL_ANSWERS, LEVEL_TITLES, describe_outage
from wizard.flow.scenarios.redesign import describe_lost_price, find_redesign, meets_budget, needs_new_search
from wizard.flow.scenarios.site_choices import layout_change
from wizard.flow.today.hardware_ways import reusable_clusters, with_way
from wizard.model.inputs.answers import AnswerChanges, with_answers
from wizard.model.inputs.project import Project
from wizard.model.labels.names import BACKUP_TARGET_LABELS, join_texts
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, feasible_design
from wizard.model.results.concessions import describe_concessions
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_headline
from wizard.model.results.scenario import Scenario, ScenarioRunner, design_sizer
from wizard.model.sales.priced_servers import describe_changed_price
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.persistence.rulebook import bundled_rulebook

NO_WAY: Final = Text("We found no design within this budget.")
_MAX_WAYS: Final = 3
_RESET: Final = Text("Reset your choice of hardware")
_KEEP_KEY: Final = "existing.keep_nodes"
_WAY_TITLES: Final = {
    "preferences": _RESET,
    _KEEP_KEY: Text("Keep your servers"),
    "availability.rto_minutes": Text("Accept a longer outage"),
    "workload.years": Text("Plan for less growth"),
    "backup.keep": Text("Keep half as many backups"),
    "preferences.subscription": Text("Accept less support from Proxmox"),
    "backup.target": BACKUP_TARGET_LABELS["existing"],
    "availability.rpo_minutes": Text("Accept a little data loss"),
    "backup.offline": Text("No offline copy"),
    "backup.offsite": Text("No off-site copy"),
    "availability.node_failures": Text("Plan for fewer servers failing at once"),
    "availability.survive_site_loss": Text("Rebuild from a backup if a site is lost"),
    "availability.ha": LEVEL_TITLES["basic"],
}
"""By requirement. Giving up drive redundancy is missing on purpose: nobody should do that without advice."""


def find_ways_out(pricer: ChangePricer, language: Language = ENGLISH) -> Iterator[PricedChange]:
    """Yield the cheapest way to meet a missed requirement, or else the ways to meet the budget.

    ``language`` is that of the names of added sites.
    """
    design = feasible_design(pricer.assessment)
    if design is not None and design.missed_requirements:
        yield from _way_to_requirement(pricer, language)
    else:
        yield from ways_to_budget(pricer)


def ways_to_budget(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield up to three changes with which the offer meets the budget, the smallest loss first."""
    design = feasible_design(pricer.assessment)
    if design is None or not pricer.project.workload.groups or budget_shortfall(pricer.assessment) is None:
        return
    for way in islice(_fitting_changes(pricer), _MAX_WAYS):
        assert way.design is not None
        yield replace(way, details=join_texts(_consequences(way, design), " "))


def _fitting_changes(pricer: ChangePricer) -> Iterator[PricedChange]:
    if (fitted := find_redesign(pricer)) is not None:
        yield replace(fitted, details=None)
    if pricer.project.fixed_parts:
        release = Change("release", _RESET, _released)
        if _fits(released := _price_fitted(release, pricer), pricer):
            yield released
    step_lists = [
        [_as_on_its_card(step, pricer.project) for step in steps]
        for steps in relaxation_steps(_baseline(pricer))
        if steps[0].key in _WAY_TITLES
    ]
    step_lists[:0] = _keeping_servers(pricer.project)
    has_way = False
    for steps in step_lists:
        if (way := _smallest_fitting_step(steps, pricer)) is not None:
            has_way = True
            yield way
    if not has_way and fitted is None:
        yield from _combined_steps([steps[-1] for steps in step_lists], pricer)


def _keeping_servers(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that keeps today's servers in every cluster that has some, as the Today step would."""
    kept = project
    for cluster in reusable_clusters(project):
        if "keep" in cluster.ways and cluster.way != "keep":
            kept = with_way(kept, cluster.place, "keep")
    if kept is not project:
        changes = {name: getattr(kept, name) for name in ("existing", "configuration", "automatic", "kept_for")}
        yield [Scenario(_KEEP_KEY, Text("today’s servers stay"), changes)]


def _as_on_its_card(step: Scenario, project: Project) -> Scenario:
    """Return a step; doing without HA also drops the answers that were meant for a restart, as its card does."""
    if step.key != "availability.ha":
        return step
    return replace(step, changes={**step.changes, **LEVEL_ANSWERS["basic"](project, None)})


def _change_of(key: str, title: Text, answers: AnswerChanges, details: Text) -> Change:
    """Return the change that sets some answers. Without a takeover, a cluster needs no second site."""

    def apply(project: Project) -> Project:
        if answers.get(SITE_LOSS_PATH) is False and main_layout(project) == "rooms":
            project = with_main_layout(project, "single", ENGLISH)
        return with_answers(project, answers)

    return Change(key, title, apply, details)


def _released(project: Project) -> Project:
    return release_parts(project, project.fixed_parts)


def _baseline(pricer: ChangePricer) -> Baseline:
    runner = ScenarioRunner.against(pricer.project, pricer.assessment, design_sizer(pricer.size, pricer.on))
    return build_baseline(runner, bundled_rulebook(), pricer.assessment)


def _smallest_fitting_step(steps: Sequence[Scenario], pricer: ChangePricer) -> PricedChange | None:
    """Return the first step of one requirement that fits. The last one is tried first, as most do not fit at all."""

    def price(step: Scenario) -> PricedChange:
        return _price_fitted(_change_of(step.key, _WAY_TITLES[step.key], step.changes, step.title), pricer)

    largest = price(steps[-1])
    if not _fits(largest, pricer):
        return None
    smaller = (price(step) for step in steps[:-1])
    return next((way for way in smaller if _fits(way, pricer)), largest)


def _combined_steps(steps: Sequence[Scenario], pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield the steps that fit together, if any do. The greatest losses are taken back first."""

    def price(chosen: Sequence[Scenario]) -> PricedChange:
        answers = {path: value for step in chosen for path, value in step.changes.items()}
        details = join_texts((step.title for step in chosen), "; ")
        return _price_fitted(_change_of("several", Text("Several changes"), answers, details), pricer)

    if len(steps) < 2 or not _fits(best := price(steps), pricer):
        return
    for step in reversed(steps):
        fewer = [other for other in steps if other is not step]
        if fewer and _fits(way := price(fewer), pricer):
            steps = fewer
            best = way
    yield best


def _price_fitted(change: Change, pricer: ChangePricer) -> PricedChange:
    """Price a change; if that leaves the total above the budget, together with a new search that lowers it."""
    priced = pricer.price(change)
    if priced.assessment is None or meets_budget(priced) or not needs_new_search(priced.assessment):
        return priced
    return pricer.price(replace(change, apply=lambda _: searched_again(priced.project, pricer.size, pricer.on)))


def _fits(way: PricedChange, pricer: ChangePricer) -> bool:
    """Return whether a way meets the budget, and misses nothing that the offered design has."""
    before = pricer.assessment.chosen
    if way.design is None or before is None or not meets_budget(way) or not is_fully_included(way):
        return False
    return len(way.design.missed_requirements) <= len(before.missed_requirements)


def _consequences(way: PricedChange, before: Design) -> Iterator[Text]:
    """Yield what a way asks for, its design, and what else gets worse."""
    design = way.design
    assert design is not None
    yield Text("{design}.", design=design_headline(design))
    if before.failover_rooms and not design.failover_rooms:
        yield Text("The cluster then stands at one site.")
    if way.key == "several":
        yield Text("You accept: {losses}.", losses=way.details)
    if way.key in ("availability.ha", "several"):
        yield Text("If a server fails: {effect}", effect=describe_outage(design))
    elif losses := [*filter(None, [way.details]), *describe_side_effects(way.key, before, design)]:
        yield Text("You accept: {losses}.", losses=join_texts(losses, "; "))
    if design.keeps_servers and not before.keeps_servers and not design.storage.specified:
        yield Text("The price has no storage: today’s must suffice.")
    yield from describe_lost_price(way, before)
    if concessions := describe_concessions(design, None):
        yield concessions


def _way_to_requirement(pricer: ChangePricer, language: Language) -> Iterator[PricedChange]:
    priced = (pricer.price(change) for change in _additions(pricer, language))
    meeting = [way for way in priced if way.design is not None and not way.design.missed_requirements]
    if meeting:
        cheapest = min(meeting, key=lambda way: way.total_net or 0)
        yield replace(cheapest, details=Text("This meets the requirement."))


def _additions(pricer: ChangePricer, language: Language) -> Iterator[Change]:
    """Yield what can be added to survive the loss of a site."""
    project = pricer.project
    baseline = _baseline(pricer)
    answers = baseline.answers
    design = pricer.assessment.chosen
    for witness in add_witness_site(baseline):
        yield replace(witness.change, title=Text("A witness at a third site"))
    if design is not None and answers.site_rpo_minutes is not None and answers.offsite == "none":
        yield from filter(None, (kind.change(pricer, design) for kind in OFFSITE_ROW.kinds))
    if len(site_names(project, "data")) <= 1 and not site_names(project, "standby"):
        yield from (layout_change(layout, language) for layout in ("standby", "rooms"))


def describe_way(way: PricedChange, currency: str) -> Text:
    """Return a way in one line, with the total unless that would reveal a purchase price."""
    if way.reveals_cost:
        return Text("{title}. {details}", title=way.title, details=way.details)
    text = Text("{title}: {total:estimate} {currency}. {details}")
    return text.filled(title=way.title, total=way.total_net, currency=currency, details=way.details)


def describe_ways_out(pricer: ChangePricer) -> list[Text]:
    """Return a line for each way out, or why there is none."""
    assessment = pricer.assessment
    lines = [describe_way(way, assessment.currency) for way in find_ways_out(pricer)]
    design = feasible_design(assessment)
    if not lines and design is not None and not design.missed_requirements and budget_shortfall(assessment):
        return [NO_WAY]
    return lines


def describe_new_design(pricer: ChangePricer) -> list[Text]:
    """Return the window's notice as lines: that a typed price has changed, and the new design that is worth taking."""
    assessment = pricer.assessment
    if assessment.chosen is None:
        return []
    lines = list(filter(None, [describe_changed_price(pricer.project.offer, assessment.chosen.bill)]))
    # Above the budget, the new design is the first way out.
    if budget_shortfall(assessment) is None and (redesign := find_redesign(pricer)) is not None:
        lines.append(describe_way(redesign, assessment.currency))
    return lines
