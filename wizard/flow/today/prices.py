"""The prices of the ways, sizing bases and switch speeds. Each needs an assessment, so they arrive one by one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date

from wizard.engine.explore.allocated_and_used import can_size_by_usage, priced_basis
from wizard.flow.project.planning_rules import project_rules
from wizard.flow.today.choices import with_basis
from wizard.flow.today.hardware_ways import PlannedCluster
from wizard.flow.today.switches import SwitchPrices, price_speeds
from wizard.flow.today.way_prices import WayPrice, price_way
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.results.change_pricing import ChangePricer, SizeFunction
from wizard.model.results.exploration import BasisOption, SizingBasis
from wizard.model.results.scenario import ScenarioRunner, design_sizer
from wizard.model.results.side_changes import describe_side_changes
from wizard.model.values.text import Language, Text


@dataclass(frozen=True, slots=True)
class TodayPrices:
    """The prices that are known so far."""

    ways: Mapping[HardwareWay, WayPrice] = field(default_factory=dict)
    bases: Mapping[SizingBasis, BasisOption] = field(default_factory=dict)
    side_changes: Mapping[SizingBasis, Text | None] = field(default_factory=dict)
    """What else each basis does to the design."""
    switches: SwitchPrices = field(default_factory=dict)


def today_prices(
    project: Project, size: SizeFunction, on: date, language: Language, cluster: PlannedCluster | None = None
) -> Iterator[TodayPrices]:
    """Yield ever more prices, first those of the ways of ``cluster``. ``language`` is that of the groups' names."""
    if not project.workload.groups:
        return
    prices = TodayPrices()
    if cluster is not None:
        for way in sorted(cluster.ways, key=lambda way: way != cluster.way):
            price = price_way(project, cluster, way, size, on)
            yield (prices := replace(prices, ways={**prices.ways, way: price}))
    rules = project_rules(project)
    runner = ScenarioRunner(project, design_sizer(size, on), keeps_budget=True)
    bases: tuple[SizingBasis, ...] = ("allocated", "measured") if can_size_by_usage(project, rules) else ()
    for basis in bases:
        changed = with_basis(project, language, basis)
        option = priced_basis(replace(runner, project=changed), basis, rules)
        prices = replace(prices, bases={**prices.bases, basis: option})
        if option.figures is not None:
            effect = describe_side_changes(runner.size(project).chosen, runner.size(changed).chosen)
            prices = replace(prices, side_changes={**prices.side_changes, basis: effect})
        yield prices
    for switches in price_speeds(ChangePricer(project, runner.size(project), size, on)):
        yield replace(prices, switches=switches)
