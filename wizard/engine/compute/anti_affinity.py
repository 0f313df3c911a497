"""Anti-affinity: the minimum node count for guests that must not share a node."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.shape import Shape
from wizard.engine.requirements.context import Context
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text

MIN_NODES_FORMULA = Formula("max(ceil(guests / per_node), ceil(surviving / per_node) + failures)")


@dataclass(frozen=True, slots=True)
class AntiAffinityGroup:
    """Guests with one anti-affinity label: their total, and how many HA restarts after a failure."""

    name: str
    guests: int
    surviving: int

    def min_nodes(self, failures: int) -> BoundFormula:
        """Return the minimum node count: one per guest, and one per HA guest after the failures."""
        inputs = {
            "guests": (self.guests, "guests"),
            "surviving": (self.surviving, "guests"),
            "failures": (failures if self.surviving else 0, "nodes"),
        }
        return BoundFormula(MIN_NODES_FORMULA, inputs, per_node="cluster.apart_guests_per_node")


def anti_affinity_groups(context: Context) -> tuple[AntiAffinityGroup, ...]:
    """Return the anti-affinity groups of a project in order of appearance."""
    guests: Counter[str] = Counter()
    surviving: Counter[str] = Counter()
    for guest in context.demand.classes:
        if guest.apart is None:
            continue
        guests[guest.apart] += guest.apart_count
        if guest.ha:
            surviving[guest.apart] += guest.apart_count
    return tuple(AntiAffinityGroup(name, number, surviving[name]) for name, number in guests.items())


def filter_by_anti_affinity(shapes: Sequence[Shape], context: Context) -> list[Shape]:
    """Return the shapes that have a node for each guest of every label, before and after the planned failure.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Rule Conflicts: a negative affinity rule cannot hold more
    resources than there are nodes.
    """
    groups = anti_affinity_groups(context)

    def has_enough_nodes(shape: Shape) -> bool:
        return all(group.min_nodes(shape.failures).value(context.rules) <= shape.nodes for group in groups)

    return [shape for shape in shapes if has_enough_nodes(shape)]


def anti_affinity_reason(shapes: Sequence[Shape], context: Context) -> Reason:
    """Return the reason why no shape has enough nodes for anti-affinity; the largest shape comes last."""
    largest = shapes[-1]

    def nodes_needed(group: AntiAffinityGroup) -> int:
        nodes: int = group.min_nodes(largest.failures).value(context.rules)
        return nodes

    worst = max(anti_affinity_groups(context), key=nodes_needed)
    return context.reason(
        "cluster.apart_guests_per_node",
        Text(
            "{guests:VM|VMs} must not share a node ({label}): with {failures:planned node failure|planned node "
            "failures}, they need {needed:node|nodes}; this topology has at most {most}.",
            guests=worst.guests,
            label=worst.name,
            failures=largest.failures,
            needed=nodes_needed(worst),
            most=largest.nodes,
        ),
    )


def record_anti_affinity_nodes(shape: Shape, context: Context, ledger: Ledger) -> None:
    """Record the node count that each anti-affinity group needs."""
    for number, group in enumerate(anti_affinity_groups(context), start=1):
        ledger.record_amount(
            f"compute.apart_nodes.{number}",
            Text("Nodes required to separate VMs with the same label: {label}", label=group.name),
            group.min_nodes(shape.failures),
            "nodes",
        )
