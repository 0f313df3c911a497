"""Whether the guests of a project fit on a cluster's nodes, before and after the planned failure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from wizard.engine.cluster.resolved import ResolvedCluster, Resources
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.compute.placement import GuestSet, NodeSize, PlacementCache, UnplacedGuest, place_on_unequal_nodes
from wizard.engine.compute.restart.nodes_and_failures import Node, Replication
from wizard.engine.compute.restart.planning import FailedRestart
from wizard.engine.compute.restart.sizing import RestartChecks, plan_failures
from wizard.engine.gpu.figures import planned_quotas
from wizard.engine.gpu.installed import InstalledCards, gpu_violations, installed_cards
from wizard.engine.gpu.quotas import GpuQuota
from wizard.engine.gpu.sizing import CardPlan
from wizard.engine.requirements.context import Context
from wizard.model.parts.node_group import STORAGE_MEDIA, NodeGroup, StorageMedium


class PlacementFailure(NamedTuple):
    """A guest that has no room while only ``nodes`` nodes are running."""

    guest: UnplacedGuest
    nodes: int


class GuestPlacements:
    """Places the guests of one demand. The search and the evaluation of its winner share the results."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._demand = context.demand
        self._steps = context.rules.whole("placement.steps")
        self._caches: dict[tuple[bool, tuple[GpuQuota, ...]], PlacementCache] = {}
        self._quotas: dict[tuple[str, int, int], tuple[GpuQuota, ...]] = {}
        self._restarts = RestartChecks(context)

    @cached_property
    def _all_have_ha(self) -> bool:
        return all(guest.ha for guest in self._demand.classes)

    def _guests(self, quotas: tuple[GpuQuota, ...], *, only_ha: bool) -> PlacementCache:
        # If all guests have HA, both sets are the same and share one cache.
        key = (only_ha or self._all_have_ha, quotas)
        if key not in self._caches:
            classes = (guest for guest in self._demand.classes if guest.ha or not only_ha)
            self._caches[key] = PlacementCache(GuestSet.from_classes(classes, quotas), self._steps)
        return self._caches[key]

    def _planned_quotas(self, plan: CardPlan, shape: Shape) -> tuple[GpuQuota, ...]:
        key = (plan.card.id, shape.nodes, shape.failures)
        if key not in self._quotas:
            cards = InstalledCards(plan.card, plan.per_node, plan.dedicated, plan)
            self._quotas[key] = planned_quotas(cards, shape, self._context)
        return self._quotas[key]

    def _installed_quotas(self, cluster: ResolvedCluster) -> tuple[GpuQuota, ...]:
        """Return no quotas if there are too few cards, which is a violation of its own."""
        if not self._demand.gpus:
            return ()
        cards = installed_cards(cluster, self._context)
        if cards is None or any(gpu_violations(cluster, self._context)):
            return ()
        return planned_quotas(cards, cluster.shape, self._context)

    def node_size(self, node: Resources) -> NodeSize:
        """Return the memory and vCPUs that a node provides to these guests."""
        return NodeSize(node.memory_bytes, node.cores * self._demand.vcpus_per_core)

    def on_equal_nodes(self, shape: Shape, node: Resources, cards: CardPlan | None) -> UnplacedGuest | None:
        """Place all guests on all nodes and HA guests on the surviving nodes; return a guest that does not fit."""
        size = self.node_size(node)
        quotas = self._planned_quotas(cards, shape) if cards else ()
        after_failure = None
        if shape.failures:
            after_failure = self._guests(quotas, only_ha=True).find_unplaced(shape.survivors, *size)
        before_failure = self._guests(quotas, only_ha=False).find_unplaced(shape.nodes, *size)
        return before_failure or after_failure

    def restart_on_equal_nodes(
        self, shape: Shape, node: Node, usable_bytes: int | None, cards: CardPlan | None
    ) -> UnplacedGuest | None:
        """Return a guest whose restart after a planned failure no placement on these nodes allows."""
        quotas = self._planned_quotas(cards, shape) if cards else ()
        failure = self._find_failed_restart(shape, [node] * shape.nodes, usable_bytes, quotas)
        if failure is None:
            return None
        vm = failure.vm
        guest_class = next(guest for guest in self._demand.classes if guest.required_memory_bytes == vm.memory_bytes)
        return UnplacedGuest(guest_class.name, vm.memory_bytes, guest_class.weighted_vcpus, only_on_restart=vm.name)

    def find_failed_restart(self, cluster: ResolvedCluster, usable_bytes: int | None) -> FailedRestart | None:
        """Return a planned failure that a cluster's guests do not survive.

        ``usable_bytes`` is the capacity of replicated storage, and None for any other.
        """
        quotas = self._installed_quotas(cluster)
        if self._demand.gpus and not quotas:
            return None
        nodes = []
        for group, capacity in cluster.groups:
            media = _reachable_media(group, cluster)
            node = Node(self.node_size(capacity), group.threads, group.memory_bytes, media=media)
            nodes += [node] * group.count
        return self._find_failed_restart(cluster.shape, nodes, usable_bytes, quotas)

    def _find_failed_restart(
        self, shape: Shape, nodes: Sequence[Node], usable_bytes: int | None, quotas: Sequence[GpuQuota]
    ) -> FailedRestart | None:
        if not shape.failures:
            return None
        answers = self._context.answers
        if shape.sites > 1:
            nodes = _with_site_names(nodes, shape, [site.name for site in answers.sites])
        replication = None if usable_bytes is None else Replication(shape.copies, usable_bytes)
        planned = plan_failures(nodes, shape.failures, shape.racks, answers, replication, quotas)
        return self._restarts.find_failure(planned)

    def find_failure(self, cluster: ResolvedCluster) -> PlacementFailure | None:
        """Return a guest that does not fit on a cluster's nodes, before or after the planned failure."""
        quotas = self._installed_quotas(cluster)
        for failures in sorted({0, cluster.shape.failures}, reverse=True):
            guests = self._guests(quotas, only_ha=failures > 0)
            node_sets: Iterable[tuple[Resources, ...]]
            if quotas and not failures:
                # Dedicated cards are in certain nodes, so the nodes keep their order.
                node_sets = [cluster.node_capacities]
            else:
                node_sets = _survivor_sets(cluster, failures)
            for capacities in node_sets:
                guest = self._find_unplaced(guests, capacities)
                if guest is not None:
                    return PlacementFailure(guest, len(capacities))
        return None

    def _find_unplaced(self, guests: PlacementCache, capacities: Sequence[Resources]) -> UnplacedGuest | None:
        if len(set(capacities)) == 1:
            return guests.find_unplaced(len(capacities), *self.node_size(capacities[0]))
        sizes = tuple(self.node_size(capacity) for capacity in capacities)
        return place_on_unequal_nodes(guests.guest_set, sizes, self._steps)


def _with_site_names(nodes: Sequence[Node], shape: Shape, project_sites: Sequence[str]) -> list[Node]:
    """Return the nodes with their site, divided evenly in their order."""
    names = list(project_sites)
    while len(names) < shape.sites:  # given hardware may have more rooms than the project
        names.append(str(len(names)))
    return [node._replace(site=names[index * shape.sites // shape.nodes]) for index, node in enumerate(nodes)]


def _reachable_media(group: NodeGroup, cluster: ResolvedCluster) -> tuple[StorageMedium, ...]:
    """Return the kinds of data whose guests a node can run. An only pool holds all data."""
    pool_media = [pool.medium for pool in cluster.node_pools]
    if cluster.shape.storage is not StorageKind.ZFS or not pool_media or not cluster.hardware.storage_specified:
        return STORAGE_MEDIA
    reachable = []
    for medium in STORAGE_MEDIA:
        stored_on = medium if medium in pool_media else pool_media[0]
        if group.pool(stored_on) is not None:
            reachable.append(medium)
    return tuple(reachable)


def _survivor_sets(cluster: ResolvedCluster, failures: int) -> Iterator[tuple[Resources, ...]]:
    """Yield the possible sets of surviving nodes, skipping losses milder than that of a larger node."""
    all_nodes = cluster.node_capacities
    if failures and cluster.shape.sites > 1:
        for survivors in cluster.survivors_by_lost_site:
            yield tuple(all_nodes[node] for node in survivors)
        return
    if len(set(all_nodes)) == 1:
        yield all_nodes[failures:]
        return
    sets = {tuple(sorted(all_nodes))}
    for _ in range(failures):
        sets = _after_worst_losses(sets)
        if len(sets) > len(all_nodes):  # too many to try: assume the smallest node in each position
            nodes_by_position = zip(*sets, strict=True)
            sets = {tuple(_min_capacity(nodes) for nodes in nodes_by_position)}
    yield from sorted(sets)


def _after_worst_losses(node_sets: Iterable[tuple[Resources, ...]]) -> set[tuple[Resources, ...]]:
    """Return what remains of each sorted set of nodes after each loss of one node that can be the worst."""
    remaining = set()
    for nodes in node_sets:
        for index, lost in enumerate(nodes):
            later_nodes = nodes[index + 1 :]
            # The nodes are sorted by cores, so only one with more memory than all later ones can be the worst loss.
            if all(lost.memory_bytes > other.memory_bytes for other in later_nodes):
                remaining.add(nodes[:index] + later_nodes)
    return remaining


def _min_capacity(nodes: Sequence[Resources]) -> Resources:
    return Resources(min(node.cores for node in nodes), min(node.memory_bytes for node in nodes))
