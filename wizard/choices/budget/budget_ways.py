"""The ways to meet the budget, or a requirement for the loss of a site, that the offered design misses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from itertools import chain, islice
from typing import Final, NamedTuple

from wizard.choices.alternatives.budget_range import budget_answers_for, find_range, range_of
from wizard.choices.availability.backup_choices import OFFSITE_ROW, is_fully_included
from wizard.choices.availability.failure_levels import LEVEL_ANSWERS, LEVEL_TITLES, describe_outage
from wizard.choices.configurator.keeping import searched_again
from wizard.choices.configurator.manufacturer import ANY_MANUFACTURER
from wizard.choices.current_setup.hardware_ways import WAYS_WITH_REUSED_SERVERS, reusable_clusters, with_way
from wizard.choices.current_setup.switches import SPEED_PATH, own_switch_steps
from wizard.choices.redesign import describe_lost_price, find_redesign, meets_budget, needs_new_search
from wizard.choices.sites.site_choices import layout_change
from wizard.choices.sites.site_savings import (
    LAST_COPY_KEY,
    SITE_TARGETS_KEY,
    at_one_site,
    describe_weaker_site_recovery,
    has_offsite_backup,
    one_site_steps,
    slower_standby_steps,
)
from wizard.engine.explore.relaxation import (
    Baseline,
    add_witness_site,
    build_baseline,
    describe_side_effects,
    relaxation_steps,
)
from wizard.engine.pipeline.hard_disk_saving import MEDIUM_KEY, ON_HARD_DISKS, hard_disk_step
from wizard.flow.outcome import budget_shortfall, main_site_design, offered_trade_offs
from wizard.model.inputs.answers import AnswerChanges, get_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.labels.names import BACKUP_TARGET_LABELS, join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, feasible_design
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_headline
from wizard.model.results.scenario import Scenario
from wizard.model.results.side_changes import describe_side_changes
from wizard.model.results.trade_offs import DATA_LOSS, describe_trade_offs
from wizard.model.sales.server_price_changes import describe_changed_price
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.persistence.rulebook import bundled_rulebook
from wizard.project.planning_rules import project_rules
from wizard.project.site_layout import SITE_LOSS_PATH, SITE_TARGET_PATHS, main_layout, site_names
from wizard.project.stored_hardware import reset_parts
from wizard.project.trade_offs import holds_trade_offs

_MAX_WAYS: Final = 3
_RESET: Final = Text("Reset your choice of hardware")
_KEEP_KEY: Final = "existing.keep_nodes"
_ARRAY_KEY: Final = "existing.storage"
_SINGLE_SERVER_KEY: Final = "preferences.topology"
_HARD_DISKS_AND_MORE_KEY: Final = "hard-disks-and-more"
_HARD_DISKS_AND_MORE: Final = Text("Hard disks and further savings")
_WAY_TITLES: Final = {
    "release": _RESET,
    "preferences": _RESET,
    SPEED_PATH: Text("Use your own switches"),
    _KEEP_KEY: Text("Keep your servers"),
    _ARRAY_KEY: Text("New servers, keep the array"),
    MEDIUM_KEY: ON_HARD_DISKS,
    "availability.rto_minutes": Text("Accept a longer outage"),
    "workload.years": Text("Plan for less growth"),
    "backup.keep": Text("Keep half as many backups"),
    "preferences.subscription": Text("Lower Proxmox support level"),
    "backup.target": BACKUP_TARGET_LABELS["existing"],
    "availability.rpo_minutes": Text("Accept some data loss"),
    "backup.offline": Text("No offline copy"),
    "backup.offsite": Text("No off-site copy"),
    "availability.node_failures": Text("Plan for fewer servers failing at once"),
    SITE_TARGETS_KEY: Text("A slower standby site"),
    LAST_COPY_KEY: Text("No off-site copy"),
    SITE_LOSS_PATH: Text("Do without the second site"),
    "availability.ha": LEVEL_TITLES["basic"],
    _SINGLE_SERVER_KEY: Text("A single server (not recommended)"),
}
"""By requirement. Giving up drive redundancy is missing on purpose: nobody should do that without advice."""
_ANSWERS_FOR_A_CLUSTER: Final = (
    "availability.ha",
    "availability.rpo_minutes",
    "availability.rto_minutes",
    "availability.node_failures",
)
"""The step to a single server drops these itself."""

_Requirements = Sequence[list[Scenario]]


def find_ways_out(pricer: ChangePricer, language: Language = ENGLISH) -> Iterator[PricedChange]:
    """Yield the cheapest way to meet a missed requirement, and the ways to meet the budget.

    ``language`` is that of the names of added sites.
    """
    design = feasible_design(pricer.assessment)
    if design is not None and design.missed_requirements:
        yield from way_to_requirement(pricer, language)
    yield from ways_to_budget(pricer)


class BudgetWay(NamedTuple):
    """A change with which the offer meets the budget, and a phrase for each answer that it changes."""

    change: PricedChange
    answers: tuple[Text, ...] = ()


def ways_to_budget(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield the ways to meet the budget, each with its consequences as sentences."""
    return (_with_consequences(way, pricer) for way in find_budget_ways(pricer))


def _with_consequences(way: BudgetWay, pricer: ChangePricer) -> PricedChange:
    before = pricer.assessment.chosen
    assert before is not None
    return replace(way.change, details=join_texts(describe_consequences(way, pricer.project, before), " "))


def find_budget_ways(pricer: ChangePricer) -> Iterator[BudgetWay]:
    """Yield up to three changes with which the offer meets the budget, the smallest loss first."""
    design = feasible_design(pricer.assessment)
    if design is not None and pricer.project.workload.groups and budget_shortfall(pricer.assessment) is not None:
        yield from _fitting_changes(pricer, design)


def find_compromises(pricer: ChangePricer) -> Iterator[BudgetWay]:
    """Yield the cheapest option that is still a cluster, and the cheapest of all. Each raises the budget to its total.

    They are for a budget that no option meets.
    """
    project = pricer.project
    design = feasible_design(pricer.assessment)
    if design is None or not project.workload.groups:
        return
    totals = find_range(pricer)
    to_beat = pricer.assessment.offer_total_net if totals is None else totals.cheapest_net
    losses = [*_releasing_hardware(project), *chain(*_tiers_of_losses(pricer))]
    if main_site_design(design).node_count == 1:
        yield from filter(None, [_cheapest_way(pricer, losses, to_beat)])
        return
    keeping_ha = [steps for steps in losses if steps[0].key != "availability.ha"]
    for requirements in (losses, keeping_ha):
        way = _cheapest_way(pricer, requirements, to_beat)
        if way is not None and way.change.design is not None and main_site_design(way.change.design).node_count > 1:
            to_beat = way.change.total_net
            yield way
            break
    others = [steps for steps in losses if steps[0].key not in _ANSWERS_FOR_A_CLUSTER]
    single_servers = (_cheapest_way(pricer, [*others, steps], to_beat) for steps in _single_server_steps(project))
    yield from islice(filter(None, single_servers), 1)


def _cheapest_way(pricer: ChangePricer, requirements: _Requirements, to_beat: Decimal | None) -> BudgetWay | None:
    """Return the lowest total that giving up some requirements reaches, without the losses that save nothing."""
    total = _WaySearch(pricer).cheapest_total([steps[-1] for steps in requirements]) if requirements else None
    if total is None or to_beat is None or total >= to_beat:
        return None
    raised = pricer.price(Change.of_answers("budget", Text("Raise budget"), budget_answers_for(pricer, total)))
    if raised.assessment is None:
        return None
    search = _WaySearch(replace(pricer, project=raised.project, assessment=raised.assessment))
    way = search.combined_way(requirements) or next(search.single_ways(requirements), None)
    if way is None:
        return None
    # Its difference is that to the offer, not to the design for the raised budget.
    change = pricer.price(Change.to(way.change.project, way.change.key, way.change.title))
    return way._replace(change=change) if meets_budget(change) else None


def way_without_manufacturer(pricer: ChangePricer, with_chosen: Assessment) -> Iterator[BudgetWay]:
    """Yield the design from any manufacturer, if it meets the budget with fewer trade-offs than the chosen one's."""
    trade_offs = offered_trade_offs(with_chosen)
    if pricer.project.preferences.vendor is None or not trade_offs:
        return

    def without_manufacturer(project: Project) -> Project:
        # The held trade-offs would meet the budget too, so they are chosen again.
        return searched_again(with_answers(project, {"preferences.vendor": None}), pricer.size, pricer.on)

    priced = pricer.price(Change("any-manufacturer", ANY_MANUFACTURER, without_manufacturer))
    if priced.assessment is None or not _fits(priced, pricer):
        return
    remaining = offered_trade_offs(priced.assessment)
    avoids_data_loss = DATA_LOSS in trade_offs and DATA_LOSS not in remaining
    if len(remaining) < len(trade_offs) or avoids_data_loss:
        yield BudgetWay(priced)


def _fitting_changes(pricer: ChangePricer, design: Design) -> Iterator[BudgetWay]:
    fitted = find_redesign(pricer)
    search = _WaySearch(pricer)
    if fitted is not None:
        yield BudgetWay(fitted)
        yield from way_without_manufacturer(pricer, fitted.assessment or pricer.assessment)
        yield from search.single_ways(list(_keeping_array(pricer.project)))
        if fitted.assessment is not None and offered_trade_offs(fitted.assessment):
            yield from search.single_ways(_moving_to_hard_disks(pricer.project))
        return  # Any loss would fit together with it, although none is needed.
    tiers = _tiers_of_losses(pricer)
    is_cluster = main_site_design(design).node_count > 1
    single_servers = list(_single_server_steps(pricer.project)) if is_cluster else []
    # Without HA, a single server keeps every stated requirement, so it stands beside the other ways.
    beside = list(islice(search.single_ways(single_servers), 1)) if _has_no_ha(pricer.project) else []
    has_way = bool(beside)
    for way in islice(_ordinary_ways(pricer, search, tiers), _MAX_WAYS - len(beside)):
        has_way = True
        yield way
    yield from beside
    if not has_way:
        yield from islice(_last_resorts(pricer.project, search, tiers, single_servers), 1)


def _has_no_ha(project: Project) -> bool:
    return get_answer(project, "availability.ha") is False


def _last_resorts(
    project: Project, search: _WaySearch, tiers: Sequence[_Requirements], single_servers: _Requirements
) -> Iterator[BudgetWay]:
    """Yield the ways with a single server: first by itself, then together with other losses."""
    yield from search.single_ways(single_servers)
    losses = [*_releasing_hardware(project), *chain(*tiers)]
    others = [steps for steps in losses if steps[0].key not in _ANSWERS_FOR_A_CLUSTER]
    yield from filter(None, (search.combined_way([*others, steps]) for steps in single_servers))


def _single_server_steps(project: Project) -> Iterator[list[Scenario]]:
    """Yield the steps to a single server. They pin the topology, since branches would inherit a node count."""
    without_ha = LEVEL_ANSWERS["basic"](project, None)
    loss = Text("no cluster and no automatic restart; every reboot for an update stops all VMs")
    titles = {"single-zfs": loss, "single-raid": Text("{loss}; hardware RAID instead of ZFS", loss=loss)}
    for topology, title in titles.items():
        yield [Scenario(_SINGLE_SERVER_KEY, title, {**without_ha, _SINGLE_SERVER_KEY: topology})]


def _ordinary_ways(pricer: ChangePricer, search: _WaySearch, tiers: Sequence[_Requirements]) -> Iterator[BudgetWay]:
    """Yield the ways that leave the number of nodes to the design standard."""
    releasing = list(_releasing_hardware(pricer.project))
    keeping = [*_keeping_servers(pricer.project), *_keeping_array(pricer.project)]
    has_way = False
    for way in search.single_ways(releasing):
        has_way = True
        yield way
    # Old servers are no answer for a customer who wants new ones, so the search goes on as if they did not fit.
    kept_ways = list(search.single_ways(keeping))
    yield from kept_ways
    # The same holds for hard disks, as a large VM may turn out to be a database.
    yield from _hard_disk_way(pricer.project, search, tiers[0])
    so_far = releasing
    for tier in tiers:
        so_far = [*so_far, *tier]
        if not has_way and search.is_too_dear([steps[-1] for steps in so_far]):
            continue
        # By itself, giving up the last copy is the step that the first tier has tried.
        for way in search.single_ways([steps for steps in tier if steps[0].key != LAST_COPY_KEY]):
            has_way = True
            yield way
        if not has_way and (combined := search.combined_way(so_far)) is not None:
            has_way = True
            yield combined
    if keeping and not (has_way or kept_ways):
        combinations = (search.combined_way([steps, *chain(*tiers)]) for steps in keeping)
        yield from islice(filter(None, combinations), 1)


def _moving_to_hard_disks(project: Project) -> _Requirements:
    step = hard_disk_step(project, project_rules(project))
    return [] if step is None else [[step]]


def _hard_disk_way(project: Project, search: _WaySearch, small_savings: _Requirements) -> Iterator[BudgetWay]:
    """Yield the way with hard disks for the file servers, if need be with savings that keep the availability."""
    moving = _moving_to_hard_disks(project)
    if not moving:
        return
    way = next(search.single_ways(moving), None)
    if way is None:
        others = [steps for steps in small_savings if not steps[0].key.startswith("availability.")]
        way = search.combined_way([*moving, *others])
    ((step,),) = moving
    if way is None or step.title not in way.answers:
        return  # A combination that fits without the hard disks is found among the other options.
    if len(way.answers) > 1:
        way = way._replace(change=replace(way.change, key=_HARD_DISKS_AND_MORE_KEY, title=_HARD_DISKS_AND_MORE))
    yield way


def _tiers_of_losses(pricer: ChangePricer) -> list[list[list[Scenario]]]:
    """Return the requirements that may yield. All of one tier are combined before one of the next is proposed."""
    project = pricer.project
    by_key = {
        steps[0].key: [_as_on_its_card(step, project) for step in steps]
        for steps in (*relaxation_steps(_baseline(pricer)), *slower_standby_steps(project), *one_site_steps(project))
        if steps[0].key in _WAY_TITLES
    }
    great_losses = [SITE_LOSS_PATH, LAST_COPY_KEY, "availability.ha"]
    if site_names(project, "standby"):
        # Without backup servers, a standby site needs a mirror, which can cost more than they do.
        great_losses.insert(1, "backup.target")
    great = [[by_key.pop(key)] for key in great_losses if key in by_key]
    # Switches that the customer may already have cost nothing, so they come before any loss at a second site.
    switches = [] if main_layout(project) == "single" else list(own_switch_steps(pricer))
    return [[*switches, *by_key.values()], *great]


def _releasing_hardware(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that lets the hardware which the user chose follow the answers again."""
    if project.chosen_parts:
        changes = _changed_sections(project, reset_parts(project, project.chosen_parts))
        yield [Scenario("release", Text("the hardware that you chose is sized again"), changes)]


def _changed_sections(before: Project, after: Project) -> AnswerChanges:
    return {name: value for name, value in after if value != getattr(before, name)}


def _keeping_servers(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that keeps today's servers in every cluster that has some, as the Current setup step would."""
    kept = project
    for cluster in reusable_clusters(project):
        if "keep" in cluster.ways and cluster.way not in WAYS_WITH_REUSED_SERVERS:
            kept = with_way(kept, cluster.place, "keep")
    if kept is not project:
        yield [Scenario(_KEEP_KEY, Text("today’s servers stay"), _changed_sections(project, kept))]


def _keeping_array(project: Project) -> Iterator[list[Scenario]]:
    """Yield the step that puts new servers on today's storage system, in every cluster that leaves one unused."""
    kept = project
    for cluster in reusable_clusters(project):
        if cluster.way == "new" and "new-servers" in cluster.ways:
            kept = with_way(kept, cluster.place, "new-servers")
    if kept is not project:
        yield [Scenario(_ARRAY_KEY, Text("today’s storage system stays"), _changed_sections(project, kept))]


def _as_on_its_card(step: Scenario, project: Project) -> Scenario:
    """Return a step; doing without HA also drops the answers that were meant for a restart, as its card does."""
    if step.key != "availability.ha":
        return step
    changes = {**step.changes, **LEVEL_ANSWERS["basic"](project, None)}
    title = Text("no automatic restart")
    if any(value is None and get_answer(project, path) is not None for path, value in changes.items()):
        title = Text("no automatic restart, so your limits for outage and data loss are dropped")
    return replace(step, title=title, changes=changes)


def _change_of(steps: Sequence[Scenario]) -> Change:
    """Return the change that takes some steps. Without a takeover, a cluster needs no second site."""

    def apply(project: Project) -> Project:
        for step in steps:
            project = step.change.apply(project)
        if any(step.key == SITE_LOSS_PATH for step in steps) and main_layout(project) != "single":
            project = at_one_site(project, keeps_copy=all(step.key != LAST_COPY_KEY for step in steps))
        return project

    key = steps[-1].key
    if len(steps) == 1 and set(steps[0].changes) == {"preferences.vendor"}:
        return Change(key, ANY_MANUFACTURER, apply)
    if len(steps) == 1 or key == _SINGLE_SERVER_KEY:
        return Change(key, _WAY_TITLES[key], apply)
    return Change("several", Text("Combined savings"), apply)


def _baseline(pricer: ChangePricer) -> Baseline:
    return build_baseline(pricer.project, bundled_rulebook(), pricer.assessment)


class _WaySearch:
    """Tries steps against the budget. A requirement is the list of its steps, from the smallest loss."""

    def __init__(self, pricer: ChangePricer) -> None:
        self._pricer = pricer
        self._cheapest: dict[tuple[Text, ...], Decimal | None] = {}

    def single_ways(self, requirements: _Requirements) -> Iterator[BudgetWay]:
        """Yield the first step of each requirement that fits. The last is tried first, as most do not fit at all."""
        for steps in requirements:
            if len(steps) == 1 or self._may_fit([steps[-1]]):
                fitting = filter(None, (self._way([step]) for step in steps))
                yield from islice(fitting, 1)

    def combined_way(self, requirements: _Requirements) -> BudgetWay | None:
        """Return steps that fit together. The greatest losses are taken back first, wholly or in part."""
        chosen = [steps[-1] for steps in requirements]
        if len(chosen) < 2 or not self._may_fit(chosen):
            return None
        for index, steps in reversed(list(enumerate(requirements))):
            milder: list[list[Scenario]] = [[], *([step] for step in steps[:-1])]
            trials = ([*chosen[:index], *instead, *chosen[index + 1 :]] for instead in milder)
            chosen = next((trial for trial in trials if trial and self._may_fit(trial)), chosen)
        return self._way(chosen)

    def is_too_dear(self, steps: Sequence[Scenario]) -> bool:
        """Return whether the cheapest design after some steps is known to exceed the budget."""
        cheapest = self.cheapest_total(steps)
        return cheapest is not None and cheapest > (self._pricer.assessment.budget_net or 0)

    def _may_fit(self, steps: Sequence[Scenario]) -> bool:
        # The cheapest design takes three searches, the best one within a budget up to thirty.
        if self.cheapest_total(steps) is None:
            return self._way(steps) is not None
        return not self.is_too_dear(steps)

    def cheapest_total(self, steps: Sequence[Scenario]) -> Decimal | None:
        """Return the total of the cheapest design after some steps; None if no budget steers its servers."""
        key = tuple(step.title for step in steps)
        if key not in self._cheapest:
            totals = None
            with suppress(InputFault):
                totals = range_of(_change_of(steps).apply(self._pricer.project), self._pricer)
            self._cheapest[key] = None if totals is None else totals.cheapest_net
        return self._cheapest[key]

    def _way(self, steps: Sequence[Scenario]) -> BudgetWay | None:
        priced = _price_fitted(_change_of(steps), self._pricer)
        if priced.key == SITE_LOSS_PATH and priced.design is not None and has_offsite_backup(priced.design):
            priced = replace(priced, title=Text("No standby servers"))
        keeps_array = any(step.key == _ARRAY_KEY for step in steps)
        if keeps_array and not (priced.design is not None and priced.design.uses_owned_storage):
            return None  # The storage system cannot serve these VMs.
        # The changes to the design already say that it uses the existing storage system.
        answers = tuple(step.title for step in steps if step.key != _ARRAY_KEY)
        return BudgetWay(priced, answers) if _fits(priced, self._pricer) else None


def _price_fitted(change: Change, pricer: ChangePricer) -> PricedChange:
    """Price a change together with a new search, if its own sizing does not fit the design to the budget."""
    priced = pricer.price(change)
    if priced.assessment is None:
        return priced
    if needs_new_search(priced.assessment):
        is_fitted = meets_budget(priced)
    else:
        # Held trade-offs were chosen for the earlier requirements, so they may be too few or too many.
        is_fitted = not holds_trade_offs(priced.project)
    if is_fitted:
        return priced
    # The priced project may have fixed the servers that the change releases.
    changed = change.apply(pricer.project) if pricer.project.hand_changes else priced.project
    return pricer.price(replace(change, apply=lambda _: searched_again(changed, pricer.size, pricer.on)))


def _fits(way: PricedChange, pricer: ChangePricer) -> bool:
    """Return whether a way meets the budget, and misses nothing that the offered design has."""
    before = pricer.assessment.chosen
    if way.design is None or before is None or not meets_budget(way) or not is_fully_included(way):
        return False
    return len(way.design.missed_requirements) <= len(before.missed_requirements)


def describe_consequences(way: BudgetWay, project: Project, before: Design) -> Iterator[Text]:
    """Yield what a way asks for, its design, and what else gets worse."""
    design = way.change.design
    assert design is not None
    yield Text("{design}.", design=design_headline(design))
    key = way.change.key
    states_outage = key in ("availability.ha", "several", _SINGLE_SERVER_KEY)
    losses = list(way.answers)
    if not states_outage:
        losses += describe_side_effects(key, before, design)
    if losses:
        yield Text("Trade-offs: {losses}.", losses=join_texts(losses, "; "))
    if states_outage:
        yield Text("If a server fails: {effect}", effect=describe_outage(design))
    yield from suggest_ha_for_some(way.change, project)
    yield from describe_conditions(way.change, before)
    yield from describe_lost_price(way.change, before)
    if trade_offs := describe_trade_offs(design, None):
        yield trade_offs


def suggest_ha_for_some(change: PricedChange, before: Project) -> Iterator[Text]:
    """Yield what a cluster can still do after a change has given up HA."""
    gives_up_ha = _has_no_ha(change.project) and not _has_no_ha(before)
    if gives_up_ha and change.design is not None and main_site_design(change.design).node_count > 1:
        yield Text(
            "To restart some VMs automatically, switch on HA for them under Workload. "
            "Other VMs may then have to be stopped to make room."
        )


def describe_conditions(change: PricedChange, before: Design) -> Iterator[Text]:
    """Yield what a cheaper design loses, although no answer and no rule says so."""
    design = change.design
    if design is None:
        return
    if before.failover_rooms and not design.failover_rooms and design.node_count > 1:
        yield Text("The cluster then stands at one site.")
    yield from describe_weaker_site_recovery(before, design)
    if design.keeps_servers and not before.keeps_servers and not design.storage.specified:
        yield Text("The price has no storage: today’s must suffice.")
    yield from filter(None, [describe_side_changes(before, design, shows_topology=True), change.effect_on_hand_changes])


def way_to_requirement(pricer: ChangePricer, language: Language) -> Iterator[PricedChange]:
    """Yield the cheapest addition with which the design meets its requirements for the loss of a site, if any."""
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
    elif main_layout(project) == "standby" and answers.site_rto_minutes is not None:
        rooms = layout_change("rooms", language)
        targets = {path: get_answer(project, path) for path in SITE_TARGET_PATHS}
        yield replace(rooms, apply=lambda project: with_answers(rooms.apply(project), targets))


def describe_way(way: PricedChange, currency: str) -> Text:
    """Return a way in one line, with the total unless that would reveal a purchase price."""
    if way.reveals_cost:
        return Text("{title}. {details}", title=way.title, details=way.details)
    text = Text("{title}: {total:estimate} {currency}. {details}")
    return text.filled(title=way.title, total=way.total_net, currency=currency, details=way.details)


def describe_no_fit(assessment: Assessment, totals: Iterable[Decimal | None]) -> Text:
    """Say that nothing meets the budget, with the lowest of some totals."""
    text = Text("No design fits {budget:estimate} {currency}.")
    cheapest = min(filter(None, totals), default=None)
    if cheapest is not None:
        text = Text("No design fits {budget:estimate} {currency}. The cheapest costs {total:estimate} {currency}.")
    return text.filled(budget=assessment.budget_net, total=cheapest, currency=assessment.currency)


def describe_ways_out(pricer: ChangePricer) -> list[Text]:
    """Return a line for each way out, or why there is none."""
    assessment = pricer.assessment
    lines = [describe_way(way, assessment.currency) for way in find_ways_out(pricer)]
    design = feasible_design(assessment)
    if not lines and design is not None and budget_shortfall(assessment):
        compromises = [_with_consequences(way, pricer) for way in find_compromises(pricer)]
        verdict = describe_no_fit(assessment, [change.total_net for change in compromises])
        return [verdict, *(describe_way(change, assessment.currency) for change in compromises)]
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
