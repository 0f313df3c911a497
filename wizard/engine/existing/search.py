"""Assess one cluster's servers in every topology, unchanged and with the cheapest extension of each kind."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice

from wizard.checkpoint import checkpoint
from wizard.engine.backup.extras import choose_quorum_host
from wizard.engine.bill import array_items, quorum_host_items, tie_breaker_items
from wizard.engine.choice.pins import pinned_shapes
from wizard.engine.choice.platforms import INFEASIBLE_CENTS
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.design import machine_node_set, qdevice_node_sets
from wizard.engine.existing.cluster import ExistingCluster
from wizard.engine.existing.new_nodes import add_boot_drives_and_controller, configure_new_nodes
from wizard.engine.existing.parts import drive_upgrades, memory_upgrades
from wizard.engine.existing.plan import ExtensionPlan
from wizard.engine.existing.rebuild import is_rebuild
from wizard.engine.existing.wiring import add_cabling
from wizard.engine.recovery import meets_rto
from wizard.engine.storage.arrays import attach_external_storage
from wizard.engine.tie_breaker import cheapest_tie_breaker
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.racks import distribute_over_racks
from wizard.engine.topologies.requirements import check_storage_suitable, existing_usable_bytes
from wizard.engine.topologies.site_pairs import tie_breaker_site
from wizard.engine.topologies.spec import Shape, StorageKind, TopologySpec
from wizard.model.existing import TopologyTrial
from wizard.model.project import Existing, ExtensionKind, Server, Topology
from wizard.model.text import Text
from wizard.model.units import GIB

_STORAGE_PREFERENCE = (StorageKind.EXTERNAL, StorageKind.CEPH, StorageKind.ZFS, StorageKind.RAID, StorageKind.SINGLE)
"""Preference among sufficient topologies: existing storage first, then the least data loss in a failure."""


@dataclass(frozen=True)
class ExtensionSearch:
    """The search for servers that form one cluster, with its guests. ``name`` is the site name in a fleet."""

    name: str
    existing: Existing
    context: Context
    cache: SearchCache
    """Search cache for new machines, which use a smaller selection of parts than existing servers."""

    @cached_property
    def topology_kinds(self) -> list[TopologySpec]:
        """The topologies to try: the current one may grow into another with the same kind of storage."""
        pinned, current = self.context.answers.pinned, self.existing.topology
        storages = {kind.id: shape.storage for kind in TOPOLOGY_SPECS for shape in islice(kind.shapes(self.context), 1)}
        kinds = [kind for kind in TOPOLOGY_SPECS if pinned in (None, kind.id)]
        if pinned is None and current is not None and current in storages:
            same_storage = [kind for kind in kinds if storages.get(kind.id) is storages[current]]
            kinds = same_storage if any(not kind.exclusion_reasons(self.context) for kind in same_storage) else kinds
        return sorted(
            kinds,
            key=lambda kind: (
                kind.id is not current,
                _STORAGE_PREFERENCE.index(storages.get(kind.id, _STORAGE_PREFERENCE[-1])),
            ),
        )

    @cached_property
    def external_bytes(self) -> int | None:
        """Capacity of the external storage [bytes]; None if the project specifies no storage at all."""
        context = self.context
        if self._drives_unspecified and not context.answers.storage and context.answers.array is None:
            return None
        empty = replace(context, demand=replace(context.demand, disk_bytes=0))
        return max(
            (
                existing_usable_bytes(system, context)
                for system in context.answers.storage
                if check_storage_suitable(system, empty) is None
            ),
            default=0,
        )

    @property
    def _drives_unspecified(self) -> bool:
        servers = self.existing.servers
        return bool(servers) and not any(server.drives or server.free_bays is not None for server in servers)

    def _external_bytes_for(self, shape: Shape, adds_nodes: bool) -> int | None:
        """Return a shape's external capacity [bytes], or None if its storage is unknown.

        The running topology has drives even if none are listed, but only single-site Ceph shares them with new nodes.
        """
        if shape.storage is StorageKind.EXTERNAL:
            return self.external_bytes
        shared = shape.storage is StorageKind.CEPH and shape.sites == 1
        return (
            None
            if self._drives_unspecified and shape.topology is self.existing.topology and (shared or not adds_nodes)
            else 0
        )

    def _candidate_shapes(self, kind: TopologySpec) -> Iterator[Shape]:
        """Yield shapes of any node count with the requested copies, but no fewer copies than are safe."""
        answers = self.context.answers
        needs_more_copies = any(shape.copies < (answers.copies or 0) for shape in islice(kind.shapes(self.context), 1))
        unpinned = replace(answers, nodes_per_site=None, copies=answers.copies if needs_more_copies else None)
        return pinned_shapes(kind, replace(self.context, answers=unpinned))

    def initial_plans(self, kind: TopologySpec) -> Iterator[ExtensionPlan]:
        """Yield a plan for each shape large enough for the servers, padded with empty new nodes."""
        context = self.context
        witness = any(
            server.site == site.name for server in self.existing.servers for site in context.answers.witnesses
        )
        for shape in (
            () if kind.exclusion_reasons(context) else distribute_over_racks(self._candidate_shapes(kind), context)
        ):
            sites = [site.name or None for site in context.answers.sites[: shape.sites]]
            kept = tuple(server for server in self.existing.servers if server.site in sites)
            new_per_site = {
                site_name: shape.nodes // shape.sites - sum(server.count for server in kept if server.site == site_name)
                for site_name in sites
            }
            if min(new_per_site.values()) >= 0 and meets_rto(shape, context):
                new = (
                    Server(count=n, site=site_name, cores=1, memory=GIB) for site_name, n in new_per_site.items() if n
                )
                has_third_vote = witness or (context.answers.quorum_host and not shape.tie_breaker)
                yield ExtensionPlan(
                    ExistingCluster(
                        shape,
                        (*kept, *new),
                        context,
                        self._external_bytes_for(shape, any(new_per_site.values())),
                        self.existing.switch_gbps,
                        has_third_vote,
                        self.existing,
                        is_rebuild(self.existing, shape.topology, adds_nodes=any(new_per_site.values())),
                    ),
                    len(kept),
                )

    @cached_property
    def unextended_clusters(self) -> dict[Topology, ExistingCluster]:
        """The clusters that the servers can form without a new node, by topology."""
        smallest_plans = (plan for kind in self.topology_kinds for plan in islice(self.initial_plans(kind), 1))
        return {plan.cluster.shape.topology: plan.cluster for plan in smallest_plans if not plan.new_servers}

    def topology_results(self) -> Iterator[TopologyTrial]:
        """Yield each topology with the reasons that rule it out."""
        server_count = sum(server.count for server in self.existing.servers)
        for kind in self.topology_kinds:
            if (first := next(self.initial_plans(kind), None)) is None:
                text = Text("With {n:server|servers}, this topology cannot be built as required.", n=server_count)
            else:
                text = Text("It needs {n:more server|more servers}.", n=first.new_node_count)
            fallback_reasons = kind.exclusion_reasons(self.context) or (
                self.context.reason("cluster.nodes_minimum", text),
            )
            cluster = self.unextended_clusters.get(kind.id)
            reasons = fallback_reasons if cluster is None else tuple(cluster.violations())
            if cluster is not None and cluster.needs_rebuild:
                reasons += (self.context.reason("existing.storage", Text("This requires a conversion.")),)
            yield TopologyTrial(kind.id, reasons)

    def cheapest_plans(self, limit: int) -> dict[ExtensionKind, ExtensionPlan]:
        """Return the cheapest plan of each kind below ``limit`` cents; parts plus nodes only if that is cheapest."""
        if (
            sufficient := next(
                (cluster for cluster in self.unextended_clusters.values() if cluster.is_sufficient), None
            )
        ) is not None:
            return {"parts": ExtensionPlan(sufficient, len(sufficient.servers))}
        best_plans: dict[ExtensionKind, ExtensionPlan] = {}
        starts = sorted(
            (plan for kind in self.topology_kinds for plan in self.initial_plans(kind)),
            key=lambda plan: plan.new_node_count,
        )
        min_node_cents = min((variant.min_cents for variant in self.cache.compute_variants), default=INFEASIBLE_CENTS)
        ways: tuple[ExtensionKind, ...] = ("parts", "nodes", "both")
        for way in ways:
            price_limit = min([limit, *(plan.cents for plan in best_plans.values())]) if way == "both" else limit
            max_new_nodes = INFEASIBLE_CENTS
            for start in starts:
                if (
                    bool(start.new_servers) == (way == "parts")
                    or start.new_node_count * min_node_cents >= price_limit
                    or start.new_node_count > max_new_nodes
                ):
                    continue
                if (
                    completed := self._cheapest_completion(
                        start, price_limit, start.new_node_count * min_node_cents, upgrade_existing=way != "nodes"
                    )
                ) is not None:
                    best_plans[completed.way], price_limit = completed, completed.cents
                    max_new_nodes = start.new_node_count + self.context.rules.whole("existing.nodes_beyond")
        return best_plans

    def _cheapest_completion(
        self, start: ExtensionPlan, limit: int, chassis_cents: int, *, upgrade_existing: bool
    ) -> ExtensionPlan | None:
        if start.cluster.shape.storage is StorageKind.CEPH and not all(
            start.cluster.node_capacity(server).cores for server in start.kept_servers
        ):
            return None  # no upgrade adds cores to a server
        best = None
        for connected in self._add_infrastructure(start):
            for with_drives in (
                drive_upgrades(connected, limit - chassis_cents, upgrade_existing=upgrade_existing)
                if upgrade_existing or not connected.used_slots
                else ()
            ):
                with_boot, variants = (
                    add_boot_drives_and_controller(with_drives, self.cache.compute_variants)
                    if with_drives.new_servers
                    else (with_drives, [])
                )
                for plan in memory_upgrades(with_boot) if upgrade_existing else (with_boot,):
                    checkpoint()
                    if plan.cents + chassis_cents >= limit or (plan.new_servers and not variants):
                        break
                    completed = (
                        configure_new_nodes(plan, variants, limit)
                        if plan.new_servers
                        else plan
                        if plan.cluster.is_sufficient
                        else None
                    )
                    if completed is not None:
                        best, limit = completed, completed.cents
        return best

    def _add_infrastructure(self, plan: ExtensionPlan) -> Iterator[ExtensionPlan]:
        """Yield the plan with its third vote and networks, once for each possible storage system."""
        plan = self._add_third_vote(plan)
        cluster, plans = plan.cluster, [plan]
        if cluster.shape.storage is StorageKind.EXTERNAL and cluster.external_bytes is not None:
            plans = [
                self._attach_storage(plan, shape)
                for shape in attach_external_storage([cluster.shape], self.cache.arrays, self.context)
            ]
        return (connected for option in plans if (connected := add_cabling(option)) is not None)

    def _attach_storage(self, plan: ExtensionPlan, shape: Shape) -> ExtensionPlan:
        array = self.cache.array_for(shape)
        capacity = self.external_bytes if array is None else sum(pool.usable_bytes for pool in array.pools)
        return replace(plan, cluster=replace(plan.cluster, shape=shape, external_bytes=capacity)).with_items(
            *array_items(array)
        )

    def _add_third_vote(self, plan: ExtensionPlan) -> ExtensionPlan:
        cluster, shape = plan.cluster, plan.cluster.shape
        if cluster.has_third_vote or not cluster.needs_third_vote:
            return plan
        with_vote = replace(plan, cluster=replace(cluster, has_third_vote=True))
        if shape.tie_breaker:
            machine, site = cheapest_tie_breaker(self.cache), tie_breaker_site(self.context)
            if machine is None or site is None:
                return plan
            with_vote = replace(with_vote, nodes=(machine_node_set(machine, "tie-breaker", 1, site.name),))
            return with_vote.with_items(*tie_breaker_items(machine, far=shape.far_tie_breaker))
        host = choose_quorum_host(self.context)
        return (
            plan
            if host is None
            else replace(with_vote, nodes=qdevice_node_sets(host)).with_items(*quorum_host_items(host, self.context))
        )
