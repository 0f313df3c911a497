"""Verdicts and ranking of sized topologies: the design standard fixes the class, and price chooses within it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

from wizard.engine.requirements.design_standard import Limits
from wizard.model.inputs.standard import STANDARD_RULES, StandardRule
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.values.judgement import Level, Verdict


def judge_topology(topology: Topology, design: Design, candidates: int) -> JudgedTopology:
    """Return the verdict on a sized topology, ignoring the budget; a blocker excludes the design."""
    blockers = [finding for finding in design.findings if finding.level is Level.BLOCKER]
    if blockers:
        reasons = tuple(Reason(finding.rule, finding.text, finding.source) for finding in blockers)
        return JudgedTopology(topology, Verdict.EXCLUDED, reasons, None, candidates=candidates)
    return JudgedTopology(topology, Verdict.FITS, (), design, candidates=candidates)


TotalPriceFunction = Callable[[Design], Decimal]
"""Returns the total price of a design."""


def design_net_total(design: Design) -> Decimal:
    """Return the net price of a design without any other offer positions."""
    return design.price.total_net


def apply_budget(
    judged: JudgedTopology, budget: Decimal | None, total_price: TotalPriceFunction = design_net_total
) -> JudgedTopology:
    """Return the verdict under a budget, with the shortfall if the design exceeds it."""
    if judged.design is None or budget is None:
        return judged
    shortfall = total_price(judged.design) - budget
    if shortfall <= 0:
        return judged
    verdict = Verdict.OVER_BUDGET if judged.verdict is Verdict.FITS else judged.verdict
    return replace(judged, verdict=verdict, missing_net=shortfall)


def unexplained_deviations(design: Design) -> set[StandardRule]:
    """Return the rules that a design misses although no waiver, budget or pinned port speed explains it."""
    return {deviation.rule for deviation in design.deviations if deviation.cause is None and not deviation.is_pinned}


def rank_designs(judged: Iterable[JudgedTopology], limits: Limits) -> tuple[JudgedTopology, ...]:
    """Assign ranks to the sized topologies, keeping the order of the list.

    Designs that miss no rules of the standard, or less important ones, come first, then cheaper ones; each further
    node must save what the limits ask for, but a design that can lose data wins only if it costs less. The customer's
    storage comes first if it costs no more.
    """

    def order(topology: JudgedTopology) -> tuple[int, Fraction, int]:
        missed, price, position = rank_key(topology)
        # Identical branches count once, since their number is no choice.
        nodes = sum(cluster.nodes for cluster in _design_of(topology).configuration.clusters)
        return missed, limits.weighted_price(Fraction(price), nodes), position

    judged = tuple(judged)
    sized = sorted((topology for topology in judged if topology.design is not None), key=order)
    if sized:
        best = _first_choice(_without_needless_loss(sized))
        sized = [best, *(topology for topology in sized if topology is not best)]
    ranks = {topology.id: number for number, topology in enumerate(sized, start=1)}
    return tuple(
        topology if topology.design is None else replace(topology, rank=ranks[topology.id]) for topology in judged
    )


def _without_needless_loss(by_rank: Sequence[JudgedTopology]) -> Sequence[JudgedTopology]:
    """Leave out the designs that can lose data, but are no better or cheaper than the best one that cannot."""
    lossless = next((topology for topology in by_rank if _design_of(topology).recovery.rpo_minutes == 0), None)
    if lossless is None:
        return by_rank
    to_beat = design_rank(_design_of(lossless))
    position = by_rank.index(lossless)
    better = [topology for topology in by_rank[:position] if design_rank(_design_of(topology)) < to_beat]
    return [*better, *by_rank[position:]]


def _first_choice(by_rank: Sequence[JudgedTopology]) -> JudgedTopology:
    """Return the best design on the customer's storage or the best without it, whichever costs less."""
    owned = next((topology for topology in by_rank if _design_of(topology).uses_owned_storage), None)
    new = next((topology for topology in by_rank if not _design_of(topology).uses_owned_storage), None)
    if owned is None or new is None:
        return by_rank[0]
    if len(_design_of(owned).missed_requirements) > len(_design_of(new).missed_requirements):
        return by_rank[0]
    return owned if _total_net(owned) <= _total_net(new) else new


def _design_of(topology: JudgedTopology) -> Design:
    if topology.design is None:
        raise ValueError(f"{topology.id} has no design to rank")
    return topology.design


def _total_net(topology: JudgedTopology) -> Decimal:
    return _design_of(topology).comparison_net


def rank_key(topology: JudgedTopology) -> tuple[int, Decimal, int]:
    """Return the sort key of a sized topology: the rules of the standard that it misses, then its price."""
    missed, price = design_rank(_design_of(topology))
    return missed, price, list(Topology).index(topology.id)


def design_rank(design: Design) -> tuple[int, Decimal]:
    """Return the weight of what a design misses, and its price.

    Each rule outweighs all less important ones, and a restart that fails outweighs all rules.
    """
    missed = unexplained_deviations(design)
    if design.retained_nodes:
        # Kept servers are not extended or rebuilt for a rule, so only the new clusters count.
        new_clusters = (cluster.design for cluster in design.clusters if not cluster.design.retained_nodes)
        missed = {rule for cluster in new_clusters for rule in unexplained_deviations(cluster)}
    weight = sum(1 << STANDARD_RULES.index(rule) for rule in missed)
    if design.recovery.shortfall is not None:
        weight += 1 << len(STANDARD_RULES)
    return weight, design.ranking_net
