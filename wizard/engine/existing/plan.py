"""An extension plan under construction: a cluster and the parts added to it so far."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal, NamedTuple

from wizard.engine.bill_item import BillItem
from wizard.engine.existing.cluster import ExistingCluster
from wizard.engine.surplus import surplus_limit
from wizard.model.assessment import NodeSet
from wizard.model.catalogue import Part
from wizard.model.project import ExtensionKind, Server

SlotKind = Literal["free_memory_slots", "free_bays", "free_pcie_slots"]


class SlotUse(NamedTuple):
    """Slots or bays filled in each server of an existing entry."""

    server_index: int
    kind: SlotKind
    quantity: int


@dataclass(frozen=True, slots=True)
class ExtensionPlan:
    """A cluster with additions. Its first ``kept_count`` servers exist; the rest are new, one entry per site."""

    cluster: ExistingCluster
    kept_count: int
    items: tuple[BillItem, ...] = ()
    used_slots: tuple[SlotUse, ...] = ()
    new_node_parts: tuple[tuple[Part, int], ...] = ()
    """Drives and cards of each new node."""
    nodes: tuple[NodeSet, ...] = ()

    @property
    def kept_servers(self) -> tuple[Server, ...]:
        """The retained existing servers."""
        return self.cluster.servers[: self.kept_count]

    @property
    def new_servers(self) -> tuple[Server, ...]:
        """The nodes to be bought."""
        return self.cluster.servers[self.kept_count :]

    @property
    def new_node_count(self) -> int:
        return sum(server.count for server in self.new_servers)

    @property
    def way(self) -> ExtensionKind:
        """The kind of extension: parts, nodes or both."""
        return "parts" if not self.new_servers else "both" if self.used_slots else "nodes"

    @property
    def cents(self) -> int:
        """Price with subscriptions over the years [cents]."""
        years = self.cluster.context.answers.subscription_years
        return sum(item.quantity * item.part.cents * (years if item.per == "year" else 1) for item in self.items)

    def free_slots(self, index: int, kind: SlotKind) -> int:
        """Return the free slots or bays of a retained server, assuming a few if the number is unspecified."""
        stated: int | None = getattr(self.kept_servers[index], kind)
        if stated is not None:
            return stated
        used = sum(use.quantity for use in self.used_slots if (use.server_index, use.kind) == (index, kind))
        return self.cluster.context.rules.whole(f"existing.{kind}") - used

    def with_items(self, *items: BillItem) -> ExtensionPlan:
        """Return the plan with the items added to its bill."""
        return replace(self, items=(*self.items, *items))

    def install_in_kept(self, index: int, kind: SlotKind, item: BillItem, **changes: object) -> ExtensionPlan:
        """Return the plan with ``item`` installed in each server of entry ``index`` and ``changes`` applied."""
        server, servers = self.kept_servers[index], list(self.cluster.servers)
        if getattr(server, kind) is not None:
            changes[kind] = getattr(server, kind) - item.quantity
        servers[index] = server.model_copy(update=changes)
        updated = replace(
            self,
            cluster=replace(self.cluster, servers=tuple(servers)),
            used_slots=(*self.used_slots, SlotUse(index, kind, item.quantity)),
        )
        limit = surplus_limit(updated.free_slots(index, kind) * server.count, server.count)
        return updated.with_items(replace(item, quantity=item.quantity * server.count, surplus_limit=limit))

    def install_in_new(self, *items: BillItem, **changes: object) -> ExtensionPlan:
        """Return the plan with ``items`` installed in each new node and ``changes`` applied to it."""
        servers = (*self.kept_servers, *(server.model_copy(update=changes) for server in self.new_servers))
        node_parts = (*self.new_node_parts, *((item.part, item.quantity) for item in items))
        updated = replace(self, cluster=replace(self.cluster, servers=servers), new_node_parts=node_parts)
        return updated.with_items(*(replace(item, quantity=item.quantity * self.new_node_count) for item in items))
