"""The prices of the ways, sizing bases and switch speeds. Each needs an assessment, so they arrive one by one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial

from wizard.choices.configurator.keeping import pricer_of
from wizard.choices.current_setup.choices import unpriced_bases, with_basis
from wizard.choices.current_setup.follow_up import can_be_renewed, continues_sale, renewal_change
from wizard.choices.current_setup.hardware_ways import PlannedCluster, has_reuse_rows, reusable_clusters
from wizard.choices.current_setup.reuse_questions import SUBJECT_LABELS, ReusePrice, Subject, price_answers
from wizard.choices.current_setup.switches import SwitchPrices, price_speeds
from wizard.choices.current_setup.way_prices import WayPrice, price_way
from wizard.engine.explore.design_summary import summarise_design
from wizard.inventory.regrouping import with_choices
from wizard.model.imported.vm_proposals import planned_rules
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, SizeFunction
from wizard.model.results.exploration import BASIS_LABELS, BasisOption, SizingBasis
from wizard.model.values.calculation import without_provenance
from wizard.model.values.text import Language, Text


@dataclass(frozen=True, slots=True)
class TodayPrices:
    """The prices that are known so far."""

    ways: Mapping[HardwareWay, WayPrice] = field(default_factory=dict)
    answers: Mapping[str, ReusePrice] = field(default_factory=dict)
    """The segments of Hardware reuse, by their keys."""
    bases: Mapping[SizingBasis, BasisOption] = field(default_factory=dict)
    side_changes: Mapping[SizingBasis, Text | None] = field(default_factory=dict)
    """What else each basis does to the design."""
    switches: SwitchPrices = field(default_factory=dict)
    rules: PricedChange | None = None
    """The change that keeps the imported anti-affinity rules, or that drops them if they are kept."""
    renewal: PricedChange | None = None
    """In a follow-up, the change to an offer that only renews."""


def today_prices(
    project: Project, size: SizeFunction, on: date, language: Language, cluster: PlannedCluster | None = None
) -> Iterator[TodayPrices]:
    """Yield ever more prices, first those of the ways of ``cluster``. ``language`` is that of the groups' names."""
    if not project.workload.groups:
        return
    prices = TodayPrices()
    clusters = reusable_clusters(project)
    if cluster is not None:
        ways = [cluster.way]
        if not has_reuse_rows(clusters):
            ways += (way for way in cluster.ways if way != cluster.way)
        for way in ways:
            price = price_way(project, cluster, way, size, on)
            yield (prices := replace(prices, ways={**prices.ways, way: price}))
    pricer = pricer_of(project, size(project, on, depth="design"), size, on)
    if continues_sale(project) and can_be_renewed(project):
        yield (prices := replace(prices, renewal=pricer.price(renewal_change(on))))
    # Kept servers take about a second for each price. Unless they are kept already, all other prices are quicker.
    last: tuple[Subject, ...] = () if project.existing.keep_nodes else ("nodes",)
    first = [subject for subject in reversed(list(SUBJECT_LABELS)) if subject not in last]
    for answer, answer_price in price_answers(pricer, clusters, first):
        yield (prices := replace(prices, answers={**prices.answers, answer.key: answer_price}))
    if rules := price_rules(pricer, language):
        yield (prices := replace(prices, rules=rules))
    for option, change in price_bases(pricer, language):
        prices = replace(prices, bases={**prices.bases, option.basis: option})
        if option.figures is not None:
            prices = replace(prices, side_changes={**prices.side_changes, option.basis: change.describe_side_changes()})
        yield prices
    for switches in price_speeds(pricer):
        yield (prices := replace(prices, switches=switches))
    for answer, answer_price in price_answers(pricer, clusters, last):
        yield (prices := replace(prices, answers={**prices.answers, answer.key: answer_price}))


def price_rules(pricer: ChangePricer, language: Language) -> PricedChange | None:
    """Price keeping the imported anti-affinity rules, or dropping them if they are kept; None without such rules."""
    inventory = pricer.project.inventory
    if inventory is None or not planned_rules(inventory):
        return None
    if inventory.choices.anti_affinity == "keep":
        answer = "drop"
        title = Text("Without the rules")
    else:
        answer = "keep"
        title = Text("With the rules")
    choose = partial(with_choices, language=language, anti_affinity=answer)
    return pricer.price(Change(answer, title, choose))


def describe_rule_price(change: PricedChange) -> Text | None:
    """Say what the other answer on the anti-affinity rules does to the total and to the number of nodes."""
    if change.obstacle is not None:
        return Text("{answer}: {effect}", answer=change.title, effect=change.obstacle)
    if change.basis is None or change.difference_net is None:
        return None
    if change.difference_net > 0:
        effect = Text("{net:estimate} {currency} more")
    elif change.difference_net < 0:
        effect = Text("{net:estimate} {currency} less")
    else:
        effect = Text("no change in price")
    effects = [effect.filled(net=abs(change.difference_net), currency=change.basis.assessment.currency)]
    before = change.basis.assessment.chosen
    after = change.design
    if before and after and after.node_count != before.node_count:
        effects.append(Text("{n:node|nodes} instead of {before}", n=after.node_count, before=before.node_count))
    if side_changes := change.describe_side_changes():
        return Text("{answer}: {effect}. {more}", answer=change.title, effect=join_texts(effects), more=side_changes)
    return Text("{answer}: {effect}.", answer=change.title, effect=join_texts(effects))


def price_bases(pricer: ChangePricer, language: Language) -> Iterator[tuple[BasisOption, PricedChange]]:
    """Yield the demand as allocated and as used, each with its design; nothing if there is no measurement."""
    for option in unpriced_bases(pricer.project, language):
        choose = partial(with_basis, language=language, basis=option.basis)
        change = pricer.price(Change(option.basis, BASIS_LABELS[option.basis], choose))
        licences = None
        if change.design is not None and not pricer.project.licences.in_offer:
            licences = without_provenance(change.design.licences_to_buy_net)
        figures = summarise_design(change.design, change.total_net)
        yield replace(option, figures=figures, licence_cost_net=licences or None), change
