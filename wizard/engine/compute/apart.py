"""Anti-affinity: the minimum node count for guests that must not share a node."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.engine.topologies.kind import Shape
from wizard.model.assessment import Reason
from wizard.model.text import Text

NODES = Formula("max(ceil(guests / per_node), ceil(surviving / per_node) + failures)")


@dataclass(frozen=True, slots=True)
class Label:
    """Guests with one anti-affinity label: their total, and how many HA restarts after a failure."""

    name: str
    guests: int
    surviving: int

    def nodes(self, failures: int) -> Amount:
        """Return the minimum node count: one per guest, and one per HA guest after the failures."""
        given = {
            "guests": (self.guests, "guests"),
            "surviving": (self.surviving, "guests"),
            "failures": (failures if self.surviving else 0, "nodes"),
        }
        return Amount(NODES, given, per_node="cluster.apart_guests_per_node")


def labels(context: Context) -> tuple[Label, ...]:
    """Return the anti-affinity groups of a project in order of appearance."""
    guests: dict[str, int] = {}
    surviving: dict[str, int] = {}
    for one in context.demand.classes:
        if one.apart is not None:
            guests[one.apart] = guests.get(one.apart, 0) + one.members
            surviving[one.apart] = surviving.get(one.apart, 0) + one.members * one.ha
    return tuple(Label(name, number, surviving[name]) for name, number in guests.items())


def kept_apart(shapes: Sequence[Shape], context: Context) -> list[Shape]:
    """Return the shapes that have a node for each guest of every label, before and after the planned failure.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Rule Conflicts: a negative affinity rule cannot hold more
    resources than there are nodes.
    """
    every, rules = labels(context), context.rules
    return [
        shape for shape in shapes if all(label.nodes(shape.failures).value(rules) <= shape.nodes for label in every)
    ]


def too_close(shapes: Sequence[Shape], context: Context) -> Reason:
    """Return the reason why no shape has enough nodes for anti-affinity; the largest shape comes last."""
    largest = shapes[-1]
    needed, worst = max(
        ((label.nodes(largest.failures).value(context.rules), label) for label in labels(context)),
        key=lambda one: one[0],
    )
    return context.reason(
        "cluster.apart_guests_per_node",
        Text(
            "{guests:VM|VMs} must not share a node ({label}): with {failures:planned node failure|planned node "
            "failures}, they need {needed:node|nodes}; this topology has at most {most}.",
            guests=worst.guests,
            label=worst.name,
            failures=largest.failures,
            needed=needed,
            most=largest.nodes,
        ),
    )


def apart_figures(shape: Shape, context: Context, ledger: Ledger) -> None:
    """Record the node count that each anti-affinity group needs."""
    for number, label in enumerate(labels(context), start=1):
        ledger.amount(
            f"compute.apart_nodes.{number}",
            Text("Nodes required to separate VMs with the same label: {label}", label=label.name),
            label.nodes(shape.failures),
            "nodes",
        )
