"""Assess one cluster's servers in every topology, unchanged and with the cheapest extension of each kind."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice

from wizard.checkpoint import checkpoint
from wizard.engine import bill as billing
from wizard.engine.backup.extras import quorum_host
from wizard.engine.choice.pins import pinned_shapes
from wizard.engine.choice.platforms import NEVER
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.design import machine_nodes, quorum_nodes
from wizard.engine.existing.cluster import Cluster
from wizard.engine.existing.new_nodes import with_nodes, with_system
from wizard.engine.existing.parts import stored, with_memory
from wizard.engine.existing.plan import Plan
from wizard.engine.existing.rebuild import is_rebuild
from wizard.engine.existing.wiring import wired
from wizard.engine.recovery import in_time
from wizard.engine.storage.arrays import attached
from wizard.engine.tie_breaker import tie_breaker
from wizard.engine.topologies import ALL
from wizard.engine.topologies.kind import Kind, Shape, StorageKind
from wizard.engine.topologies.pairs import tie_breaker_site
from wizard.engine.topologies.racks import over_racks
from wizard.engine.topologies.requirements import held, unfit
from wizard.model.existing import Tried
from wizard.model.project import Existing, Server, Topology, Way
from wizard.model.text import Text
from wizard.model.units import GIB

_ORDER = (StorageKind.EXTERNAL, StorageKind.CEPH, StorageKind.ZFS, StorageKind.RAID, StorageKind.SINGLE)
"""Preference among sufficient topologies: existing storage first, then the least data loss in a failure."""


@dataclass(frozen=True)
class Place:
    """The search for servers that form one cluster, with its guests. ``name`` is the site name in a fleet."""

    name: str
    existing: Existing
    context: Context
    workshop: Workshop
    """Search cache for new machines, which use a smaller selection of parts than existing servers."""

    @cached_property
    def kinds(self) -> list[Kind]:
        """The topologies to try: the current one may grow into another with the same kind of storage."""
        pinned, runs = self.context.answers.pinned, self.existing.topology
        storages = {kind.id: shape.storage for kind in ALL for shape in islice(kind.shapes(self.context), 1)}
        kinds = [kind for kind in ALL if pinned in (None, kind.id)]
        if pinned is None and runs is not None and runs in storages:
            same = [kind for kind in kinds if storages.get(kind.id) is storages[runs]]
            kinds = same if any(not kind.against(self.context) for kind in same) else kinds
        return sorted(kinds, key=lambda kind: (kind.id is not runs, _ORDER.index(storages.get(kind.id, _ORDER[-1]))))

    @cached_property
    def outside(self) -> int | None:
        """Capacity of the external storage [bytes]; None if the project specifies no storage at all."""
        context = self.context
        if self._silent and not context.answers.storage and context.answers.array is None:
            return None
        empty = replace(context, demand=replace(context.demand, disk_bytes=0))
        return max((held(one, context) for one in context.answers.storage if unfit(one, empty) is None), default=0)

    @property
    def _silent(self) -> bool:
        servers = self.existing.servers
        return bool(servers) and not any(one.drives or one.free_bays is not None for one in servers)

    def _outside(self, shape: Shape, grows: bool) -> int | None:
        """Return a shape's external capacity [bytes], or None if its storage is unknown.

        The running topology has drives even if none are listed, but only single-site Ceph shares them with new nodes.
        """
        if shape.storage is StorageKind.EXTERNAL:
            return self.outside
        shared = shape.storage is StorageKind.CEPH and shape.sites == 1
        return None if self._silent and shape.topology is self.existing.topology and (shared or not grows) else 0

    def _shapes(self, kind: Kind) -> Iterator[Shape]:
        """Yield shapes of any node count with the requested copies, but no fewer copies than are safe."""
        answers = self.context.answers
        more = any(shape.copies < (answers.copies or 0) for shape in islice(kind.shapes(self.context), 1))
        free = replace(answers, nodes_per_site=None, copies=answers.copies if more else None)
        return pinned_shapes(kind, replace(self.context, answers=free))

    def plans(self, kind: Kind) -> Iterator[Plan]:
        """Yield a plan for each shape large enough for the servers, padded with empty new nodes."""
        context = self.context
        witness = any(one.site == site.name for one in self.existing.servers for site in context.answers.witnesses)
        for shape in () if kind.against(context) else over_racks(self._shapes(kind), context):
            sites = [site.name or None for site in context.answers.sites[: shape.sites]]
            old = tuple(one for one in self.existing.servers if one.site in sites)
            more = {at: shape.nodes // shape.sites - sum(one.count for one in old if one.site == at) for at in sites}
            if min(more.values()) >= 0 and in_time(shape, context):
                new = (Server(count=n, site=at, cores=1, memory=GIB) for at, n in more.items() if n)
                vote = witness or (context.answers.quorum_host and not shape.tie_breaker)
                yield Plan(
                    Cluster(
                        shape,
                        (*old, *new),
                        context,
                        self._outside(shape, any(more.values())),
                        self.existing.switch_gbps,
                        vote,
                        self.existing,
                        is_rebuild(self.existing, shape.topology, adds_nodes=any(more.values())),
                    ),
                    len(old),
                )

    @cached_property
    def as_they_are(self) -> dict[Topology, Cluster]:
        """The clusters that the servers can form without a new node, by topology."""
        first = (plan for kind in self.kinds for plan in islice(self.plans(kind), 1))
        return {plan.cluster.shape.topology: plan.cluster for plan in first if not plan.new}

    def tried(self) -> Iterator[Tried]:
        """Yield each topology with the reasons that rule it out."""
        there = sum(one.count for one in self.existing.servers)
        for kind in self.kinds:
            if (first := next(self.plans(kind), None)) is None:
                text = Text("With {n:server|servers}, this topology cannot be built as required.", n=there)
            else:
                text = Text("It needs {n:more server|more servers}.", n=first.added)
            other = kind.against(self.context) or (self.context.reason("cluster.nodes_minimum", text),)
            cluster = self.as_they_are.get(kind.id)
            reasons = other if cluster is None else tuple(cluster.against())
            if cluster is not None and cluster.rebuild:
                reasons += (self.context.reason("existing.storage", Text("This requires a conversion.")),)
            yield Tried(kind.id, reasons)

    def ways(self, limit: int) -> dict[Way, Plan]:
        """Return the cheapest plan of each kind below ``limit`` cents; parts plus nodes only if that is cheapest."""
        if (enough := next((one for one in self.as_they_are.values() if one.enough), None)) is not None:
            return {"parts": Plan(enough, len(enough.servers))}
        found: dict[Way, Plan] = {}
        starts = sorted((plan for kind in self.kinds for plan in self.plans(kind)), key=lambda plan: plan.added)
        node = min((one.least_cents for one in self.workshop.compute), default=NEVER)
        ways: tuple[Way, ...] = ("parts", "nodes", "both")
        for way in ways:
            below = min([limit, *(one.cents for one in found.values())]) if way == "both" else limit
            most = NEVER
            for start in starts:
                if bool(start.new) == (way == "parts") or start.added * node >= below or start.added > most:
                    continue
                if (made := self._cheapest(start, below, start.added * node, in_old=way != "nodes")) is not None:
                    found[made.way], below = made, made.cents
                    most = start.added + self.context.rules.whole("existing.nodes_beyond")
        return found

    def _cheapest(self, start: Plan, limit: int, chassis: int, *, in_old: bool) -> Plan | None:
        if start.cluster.shape.storage is StorageKind.CEPH and not all(start.cluster.room(one)[0] for one in start.old):
            return None  # no upgrade adds cores to a server
        best = None
        for joined in self._joined(start):
            for filled in stored(joined, limit - chassis, in_old=in_old) if in_old or not joined.taken else ():
                ready, variants = with_system(filled, self.workshop.compute) if filled.new else (filled, [])
                for plan in with_memory(ready) if in_old else (ready,):
                    checkpoint()
                    if plan.cents + chassis >= limit or (plan.new and not variants):
                        break
                    made = with_nodes(plan, variants, limit) if plan.new else plan if plan.cluster.enough else None
                    if made is not None:
                        best, limit = made, made.cents
        return best

    def _joined(self, plan: Plan) -> Iterator[Plan]:
        """Yield the plan with its third vote and networks, once for each possible storage system."""
        plan = self._voting(plan)
        cluster, plans = plan.cluster, [plan]
        if cluster.shape.storage is StorageKind.EXTERNAL and cluster.outside is not None:
            plans = [self._on(plan, shape) for shape in attached([cluster.shape], self.workshop.arrays, self.context)]
        return (made for one in plans if (made := wired(one)) is not None)

    def _on(self, plan: Plan, shape: Shape) -> Plan:
        array = self.workshop.array(shape)
        holds = self.outside if array is None else sum(pool.usable for pool in array.pools)
        return replace(plan, cluster=replace(plan.cluster, shape=shape, outside=holds)).buying(
            *billing.array_items(array)
        )

    def _voting(self, plan: Plan) -> Plan:
        cluster, shape = plan.cluster, plan.cluster.shape
        if cluster.third_vote or not cluster.needs_vote:
            return plan
        made = replace(plan, cluster=replace(cluster, third_vote=True))
        if shape.tie_breaker:
            machine, site = tie_breaker(self.workshop), tie_breaker_site(self.context)
            if machine is None or site is None:
                return plan
            made = replace(made, nodes=(machine_nodes(machine, "tie-breaker", 1, site.name),))
            return made.buying(*billing.tie_breaker_items(machine, far=shape.far_tie_breaker))
        host = quorum_host(self.context)
        return (
            plan
            if host is None
            else replace(made, nodes=quorum_nodes(host)).buying(*billing.quorum_host_items(host, self.context))
        )
