"""The prices of the ways, the sizing bases and the proposals. Each needs an assessment, so they arrive one by one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from wizard.engine.explore.allocated_and_used import can_size_by_usage, priced_basis
from wizard.flow.inventory.regrouping import with_choices
from wizard.flow.project.planning_rules import project_rules
from wizard.flow.today.choices import project_proposals, with_basis
from wizard.flow.today.hardware_ways import PlannedCluster
from wizard.flow.today.way_prices import WayPrice, price_way
from wizard.model.imported.vm_proposals import PROPOSED_ANSWERS, Subject, VmProposal
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.results.change_pricing import Change, SizeFunction, price_change
from wizard.model.results.exploration import BasisOption, SizingBasis
from wizard.model.results.scenario import ScenarioRunner, design_sizer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language


@dataclass(frozen=True, slots=True)
class TodayPrices:
    """The prices that are known so far."""

    ways: Mapping[HardwareWay, WayPrice] = field(default_factory=dict)
    bases: Mapping[SizingBasis, BasisOption] = field(default_factory=dict)
    effects: Mapping[Subject, Decimal | None] = field(default_factory=dict)
    """What each answer, or else the proposal, adds to the price; None if one side has no design."""


def today_prices(
    project: Project, size: SizeFunction, on: date, language: Language, cluster: PlannedCluster | None = None
) -> Iterator[TodayPrices]:
    """Yield ever more prices, first those of the ways of ``cluster``. ``language`` is that of the groups' names."""
    if not project.workload.groups:
        return
    prices = TodayPrices()
    if cluster is not None:
        for way in sorted(cluster.ways, key=lambda way: way != cluster.way):
            price = price_way(project, cluster, way, size, on, with_costs=True)
            yield (prices := replace(prices, ways={**prices.ways, way: price}))
    rules = project_rules(project)
    runner = ScenarioRunner(project, design_sizer(size, on), keeps_budget=True)
    bases: tuple[SizingBasis, ...] = ("allocated", "measured") if can_size_by_usage(project, rules) else ()
    for basis in bases:
        option = priced_basis(replace(runner, project=with_basis(project, language, basis)), basis, rules)
        yield (prices := replace(prices, bases={**prices.bases, basis: option}))
    for proposal in project_proposals(project):
        effect = None
        with suppress(InputFault):
            effect = _price_effect(proposal, runner, language)
        yield (prices := replace(prices, effects={**prices.effects, proposal.subject: effect}))


def _price_effect(proposal: VmProposal, runner: ScenarioRunner, language: Language) -> Decimal | None:
    """Return the price with a proposal less that without it. That of SQL Server includes the licences."""
    project = runner.project
    is_sql = proposal.subject == "sql_server"

    def price(answer: str | None) -> Decimal | None:
        changed = (
            project if answer == proposal.answer else with_choices(project, language, **{proposal.subject: answer})
        )
        priced = price_change(project, Change.to(changed, proposal.subject, proposal.title), runner.size)
        if priced.design is None or priced.total_net is None:
            return None
        return priced.total_net + (priced.design.licence_cost_net if is_sql and not project.licences.in_offer else 0)

    before = price(proposal.answer and ("none" if is_sql else "size"))
    after = price(proposal.answer or PROPOSED_ANSWERS[proposal.subject])
    return None if before is None or after is None else after - before
