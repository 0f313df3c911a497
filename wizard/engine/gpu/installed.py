"""The graphics cards that a cluster has, compared with what its VMs need."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.gpu.refusals import GPU_RULE, unmet_need_reason
from wizard.engine.gpu.sizing import CardPlan, plan_cards, spread, suits
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import short_part_name
from wizard.model.parts.catalogue import Gpu
from wizard.model.parts.node_group import NodeGroup, total_count
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


class InstalledCards(NamedTuple):
    """A cluster's cards. ``plan`` is None if no VM needs them, or they cannot serve every VM."""

    card: Gpu
    per_node: int
    """The cards that every node has; further ones in some nodes serve no planned VM."""
    dedicated: tuple[int, ...]
    plan: CardPlan | None


def installed_cards(cluster: ResolvedCluster, context: Context) -> InstalledCards | None:
    """Return a cluster's cards, with the dedicated ones in the nodes that need them; None if it has none."""
    hardware = cluster.hardware
    if not hardware.gpus:
        return None
    card = hardware.gpus[0].part
    per_node = min(total_count(group.gpus) for group in hardware.groups)
    plan = None
    missing_by_node = [0] * hardware.nodes
    if context.demand.gpus and suits(card, context):
        plan = plan_cards(card, cluster.shape, context)
        spare = max(0, per_node - plan.per_node)
        missing_by_node = [max(0, wanted - spare) for wanted in plan.dedicated]
    dedicated = _distribute_cards(total_count(hardware.dedicated_gpus), missing_by_node)
    return InstalledCards(card, per_node, dedicated, plan)


def _distribute_cards(count: int, missing_by_node: Sequence[int]) -> tuple[int, ...]:
    """Give each node in turn the cards that it lacks, and spread the rest evenly."""
    left = count
    placed = []
    for missing in missing_by_node:
        cards = min(left, missing)
        placed.append(cards)
        left -= cards
    return tuple(cards + extra for cards, extra in zip(placed, spread(left, placed), strict=True))


def with_dedicated_cards(group: NodeGroup, cluster: ResolvedCluster, context: Context) -> NodeGroup:
    """Return a node with as many dedicated cards as any node of the cluster has."""
    dedicated = cluster.hardware.dedicated_gpus
    if not dedicated:
        return group
    installed = installed_cards(cluster, context)
    if installed is None:
        return group
    return group.changed(gpus=(*group.gpus, dedicated[-1].changed(count=max(installed.dedicated))))


def fullest_nodes(cluster: ResolvedCluster, context: Context) -> Iterator[NodeGroup]:
    """Yield each kind of node :func:`with_dedicated_cards`."""
    return (with_dedicated_cards(group, cluster, context) for group, _ in cluster.kinds)


def gpu_violations(cluster: ResolvedCluster, context: Context) -> Iterator[Reason]:
    """Yield why a cluster's cards cannot serve its VMs before or after the planned failure."""
    reason = unmet_need_reason(context, [cards.part for cards in cluster.hardware.gpus])
    if reason is not None:
        yield reason
        return
    shortage = _describe_shortage(cluster, context)
    if shortage is not None:
        yield context.reason(GPU_RULE, shortage)


def _describe_shortage(cluster: ResolvedCluster, context: Context) -> Text | None:
    hardware = cluster.hardware
    installed = installed_cards(cluster, context)
    if installed is None:
        text = Text("{n:VM needs|VMs need} a GPU, but the nodes have no graphics cards.")
        if any(group.server for group in hardware.groups):
            text = Text(
                "{n:VM needs|VMs need} a GPU. All nodes of a cluster get the same graphics cards, and it is not known "
                "which cards the existing servers take: replace them, or size these VMs in a project of their own."
            )
        return text.filled(n=sum(guests.today for guests in context.demand.gpus))
    name = short_part_name(installed.card)
    plan = installed.plan
    if len({cards.part.id for cards in hardware.gpus}) > 1:
        return Text("The nodes have graphics cards of different models; a cluster is planned with one.")
    if plan is None:
        return Text("{name:part} cannot provide the graphics memory that every VM asks for.", name=name)
    if installed.per_node < plan.per_node:
        text = Text("Short of graphics cards: every node needs {n} × {name:part}, but has {there}.")
        if cluster.shape.failures:
            text = Text(
                "Short of graphics cards: for the planned failure, every node needs {n} × {name:part}, but has {there}."
            )
        return text.filled(n=plan.per_node, name=name, there=installed.per_node)
    spare = installed.per_node - plan.per_node
    missing = 0
    for needed, present in zip(plan.dedicated, installed.dedicated, strict=True):
        missing += max(0, needed - spare - present)
    if missing:
        return Text("Short of graphics cards: the VMs without HA need {n} × {name:part} more.", n=missing, name=name)
    return None
