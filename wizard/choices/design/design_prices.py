"""The prices on the Design step that need further sizings. They are calculated after the design is shown."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain

from wizard.choices.availability.failure_levels import is_cluster_without_restart
from wizard.choices.budget.budget_ways import way_to_requirement
from wizard.choices.configurator.manufacturer import manufacturer_fixes, price_any_manufacturer
from wizard.choices.configurator.pin_scope import WHOLE_PROJECT, PinScope
from wizard.choices.configurator.suggestions import OwnDesign
from wizard.choices.configurator.tabs import design_tabs, is_own_design, with_automatic_design
from wizard.choices.design.conflicts import find_conflicts
from wizard.choices.design.priced_hardware import price_way_back
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.engine.pipeline.disk_cluster import DISK_CLUSTER_KEY
from wizard.engine.pipeline.saving_hints import is_decisive_saving, saving_hints
from wizard.flow.sizing import Sizer
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, feasible_design
from wizard.model.sales.offer import default_solution
from wizard.model.values.faults import InputFault
from wizard.model.values.judgement import Level
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.offer.items.remedy_options import RemedyTrial
from wizard.project.planning_rules import project_rules

_UPGRADE_KEYS = ("failover", "switches", "healing", "cards", "ceph-ports", "offsite", "ups", "network")


@dataclass(frozen=True, slots=True)
class FurtherPrices:
    """The prices that are known so far."""

    tabs: Mapping[str, PricedChange] = field(default_factory=dict)
    fixes: tuple[PricedChange, ...] = ()
    upgrades: tuple[PricedChange, ...] | None = None
    """What a sound design could have in addition; None until that is priced."""
    suggestion: PricedChange | None = None
    conflicts: tuple[PricedChange, ...] = ()
    """If there is no design: the answers of which one must change."""
    way_out: PricedChange | None = None
    """The cheapest way to meet a missed requirement."""
    hints: tuple[PricedChange, ...] = ()
    """The less strict answers that clearly lower the price."""
    disk_cluster: PricedChange | None = None
    """The hint for a separate cluster with hard disks, if it is too important to stand only among the alternatives."""
    any_manufacturer: PricedChange | None = None
    """The saving, if the chosen manufacturer has a high surcharge."""
    way_back: PricedChange | None = None
    """The return to priced hardware that a new search has replaced."""


def further_prices(
    pricer: ChangePricer,
    sizer: Callable[[], Sizer],
    scope: PinScope = WHOLE_PROJECT,
    language: Language = ENGLISH,
) -> Iterator[FurtherPrices]:
    """Yield ever more prices, the most urgent first. Invalid variants are left out."""
    project = pricer.project
    design = pricer.assessment.chosen
    prices = FurtherPrices()
    if design is None:
        yield (prices := replace(prices, conflicts=tuple(find_conflicts(pricer))))
    if (way_back := price_way_back(pricer)) is not None:
        yield (prices := replace(prices, way_back=way_back))
    has_manufacturer = project.preferences.vendor is not None
    if has_manufacturer:
        yield (prices := replace(prices, fixes=tuple(manufacturer_fixes(pricer, sizer().catalogue))))
    own = None
    with suppress(InputFault):
        own = _own_design(pricer, sizer, scope)
        if own is not None:
            for fix in chain(own.fixes(), own.removals()):
                yield (prices := replace(prices, fixes=(*prices.fixes, fix)))
    for tab in design_tabs(project, pricer.assessment):
        if not tab.is_offered:
            yield (prices := replace(prices, tabs={**prices.tabs, tab.key: pricer.price(tab.change)}))
    trials: list[RemedyTrial] = []
    with suppress(InputFault):
        trials += _remedy_trials(pricer)
    remedies = [trial.change for trial in trials]
    yield (prices := replace(prices, fixes=(*prices.fixes, *remedies), upgrades=_upgrades_among(trials)))
    if design is not None and design.missed_requirements:
        yield (prices := replace(prices, way_out=next(way_to_requirement(pricer, language), None)))
    if has_manufacturer:
        yield (prices := replace(prices, any_manufacturer=price_any_manufacturer(pricer, sizer().catalogue)))
    rules = project_rules(project)
    hints = tuple(saving_hints(pricer, rules))
    separate = (hint for hint in hints if hint.key == DISK_CLUSTER_KEY)
    decisive = next((hint for hint in separate if is_decisive_saving(hint, pricer.assessment, rules)), None)
    yield (prices := replace(prices, hints=hints, disk_cluster=decisive))
    if own is not None and project.has_fixed_servers:
        with suppress(InputFault):
            yield replace(prices, suggestion=own.cheaper_design())


def _own_design(pricer: ChangePricer, load_sizer: Callable[[], Sizer], scope: PinScope) -> OwnDesign | None:
    """Return the user's design beside the recommended one, if the project has one."""
    project = pricer.project
    design = pricer.assessment.chosen
    if design is None or not (is_own_design(project) or pricer.assessment.configured):
        return None
    automatic = pricer.price(Change("automatic", Text("Our recommendation"), with_automatic_design))
    recommended = automatic.assessment.chosen if automatic.assessment else None
    return OwnDesign(pricer, design, recommended, scope, load_sizer().change_context(project, pricer.on))


def is_offered_before_the_offer(trial: RemedyTrial) -> bool:
    """Return whether the Availability or the Design step lets the seller include a remedy."""
    rule = next(rule for rule in REMEDY_RULES if rule.key == trial.remedy.key)
    if rule.is_chosen_on_availability(trial.before.sized):
        # A choice on that step would leave the remedy's optional item in the offer.
        return not trial.remedy.positions
    mends_open_warning = any(
        finding.level is Level.WARNING and finding in trial.before.findings for finding in trial.remedy.mends
    )
    return mends_open_warning or bool(_upgrades_among([trial]))


def _upgrades_among(trials: Iterable[RemedyTrial]) -> tuple[PricedChange, ...]:
    """Return the upgrades in their order. One that resolves a warning stands beside that warning instead."""
    by_key = {}
    for trial in trials:
        mends_warning = any(finding.level is not Level.ADVICE for finding in trial.remedy.mends)
        if trial.remedy.key == "failover":
            is_upgrade = is_cluster_without_restart(trial.before.sized)
        else:
            is_upgrade = not (mends_warning or trial.remedy.is_alternative)
        if is_upgrade:
            by_key[trial.remedy.key] = trial.change
    return tuple(by_key[key] for key in _UPGRADE_KEYS if key in by_key)


def _remedy_trials(pricer: ChangePricer) -> Iterator[RemedyTrial]:
    """Yield the fixes and upgrades that are chosen on this step."""
    solution = default_solution(pricer.assessment)
    design = feasible_design(pricer.assessment)
    if solution is None or design is None:
        return
    shown_keys = set(_UPGRADE_KEYS)
    if not is_cluster_without_restart(design):
        shown_keys.remove("failover")
    rules = [rule for rule in REMEDY_RULES if rule.key in shown_keys or not rule.is_chosen_on_availability(design)]
    for trial in find_remedies(pricer.project, solution, pricer.size, pricer.on, rules):
        total = pricer.assessment.offer_total_net
        yield replace(trial, change=replace(trial.change, key=trial.remedy.key, total_before=total, basis=pricer))
