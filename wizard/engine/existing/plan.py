"""An extension plan under construction: a cluster and the parts added to it so far."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal

from wizard.engine.bill import Item
from wizard.engine.existing.cluster import Cluster
from wizard.engine.surplus import surplus_limit
from wizard.model.assessment import NodeSet
from wizard.model.catalogue import Part
from wizard.model.project import Server, Way

Free = Literal["free_memory_slots", "free_bays", "free_pcie_slots"]


@dataclass(frozen=True, slots=True)
class Plan:
    """A cluster with additions. Its first ``kept_count`` servers exist; the rest are new, one entry per site."""

    cluster: Cluster
    kept: int
    items: tuple[Item, ...] = ()
    taken: tuple[tuple[int, Free, int], ...] = ()
    """Slots and bays filled in existing servers, as (server index, slot kind, count)."""
    inside: tuple[tuple[Part, int], ...] = ()
    """Drives and cards of each new node."""
    nodes: tuple[NodeSet, ...] = ()

    @property
    def old(self) -> tuple[Server, ...]:
        """The retained existing servers."""
        return self.cluster.servers[: self.kept]

    @property
    def new(self) -> tuple[Server, ...]:
        """The nodes to be bought."""
        return self.cluster.servers[self.kept :]

    @property
    def added(self) -> int:
        return sum(one.count for one in self.new)

    @property
    def way(self) -> Way:
        """The kind of extension: parts, nodes or both."""
        return "parts" if not self.new else "both" if self.taken else "nodes"

    @property
    def cents(self) -> int:
        """Price with subscriptions over the years [cents]."""
        years = self.cluster.context.answers.subscription_years
        return sum(one.quantity * one.part.cents * (years if one.per == "year" else 1) for one in self.items)

    def free(self, number: int, kind: Free) -> int:
        """Return the free slots or bays of a retained server, assuming a few if the number is unspecified."""
        stated: int | None = getattr(self.old[number], kind)
        if stated is not None:
            return stated
        used = sum(n for server, what, n in self.taken if (server, what) == (number, kind))
        return self.cluster.context.rules.whole(f"existing.{kind}") - used

    def buying(self, *items: Item) -> Plan:
        """Return the plan with the items added to its bill."""
        return replace(self, items=(*self.items, *items))

    def fitted(self, number: int, kind: Free, item: Item, **changes: object) -> Plan:
        """Return the plan with ``item`` installed in each server of entry ``index`` and ``changes`` applied."""
        server, servers = self.old[number], list(self.cluster.servers)
        if getattr(server, kind) is not None:
            changes[kind] = getattr(server, kind) - item.quantity
        servers[number] = server.model_copy(update=changes)
        made = replace(
            self,
            cluster=replace(self.cluster, servers=tuple(servers)),
            taken=(*self.taken, (number, kind, item.quantity)),
        )
        limit = surplus_limit(made.free(number, kind) * server.count, server.count)
        return made.buying(replace(item, quantity=item.quantity * server.count, surplus_limit=limit))

    def built(self, *items: Item, **changes: object) -> Plan:
        """Return the plan with ``items`` installed in each new node and ``changes`` applied to it."""
        servers = (*self.old, *(one.model_copy(update=changes) for one in self.new))
        inside = (*self.inside, *((one.part, one.quantity) for one in items))
        made = replace(self, cluster=replace(self.cluster, servers=servers), inside=inside)
        return made.buying(*(replace(one, quantity=one.quantity * self.added) for one in items))
