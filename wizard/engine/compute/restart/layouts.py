"""Ways to distribute VMs over the nodes: evenly, around reserves for large VMs, or as tightly as the sizing proves."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cached_property, lru_cache

from wizard.checkpoint import with_checkpoints
from wizard.engine.compute.placement import GuestSet, NodeSize, Placement, place
from wizard.engine.compute.restart.nodes_and_failures import RestartCluster
from wizard.engine.compute.restart.replay import NodePriorities, VmPlacement
from wizard.engine.compute.restart.reservations import Reservations
from wizard.engine.compute.restart.vms import Vm
from wizard.engine.requirements.grown_demand import GuestClass

_place_cached = lru_cache(maxsize=16)(place)


class Layout:
    """A node for each VM, and the nodes that are meant to take it over."""

    def __init__(
        self, cluster: RestartCluster, given: dict[int, int] | None = None, reserving: Reservations | None = None
    ) -> None:
        """Put the VMs on their ``given`` nodes and the others on the emptiest.

        With ``reserving``, each VM reserves its room on another node before the smaller ones are placed.
        """
        self._cluster = cluster
        self._is_even = not given and reserving is None
        self._reservations = reserving or Reservations(cluster)
        self._homes: list[int | None] = [None] * len(cluster.vms)
        self._known_targets: dict[int, tuple[int, ...]] = {}
        self._order = sorted(range(len(cluster.vms)), key=lambda vm: _placement_order(cluster, cluster.vms[vm]))
        for index, node in (given or {}).items():
            self._homes[index] = node
            self._reservations.add(cluster.vms[index], node)
        for index in with_checkpoints(index for index in self._order if self._homes[index] is None):
            vm = cluster.vms[index]
            home = self._reservations.choose_home(vm)
            if home is None:
                continue
            self._homes[index] = home
            self._reservations.add(vm, home)
            if reserving is not None:
                self._known_targets[index] = self._reservations.reserve(vm, home)

    @property
    def is_complete(self) -> bool:
        """Whether every VM has a node."""
        return None not in self._homes

    @property
    def overfills_disks(self) -> bool:
        """Whether a node cannot hold its VMs and replicas."""
        return bool(self._replicas) and self._reservations.overfills_disks

    def _placed(self) -> Iterator[tuple[int, Vm, int]]:
        for index in with_checkpoints(self._order):
            home = self._homes[index]
            if home is not None:
                yield index, self._cluster.vms[index], home

    @cached_property
    def _targets(self) -> dict[int, tuple[int, ...]]:
        """The nodes that take each VM over."""
        if self._known_targets:
            return self._known_targets
        return {index: self._reservations.reserve(vm, home) for index, vm, home in self._placed()}

    @cached_property
    def _replicas(self) -> dict[int, tuple[int, ...]]:
        replication = self._cluster.planned.replication
        if replication is None:
            return {}
        return {
            index: self._reservations.complete_replicas(vm, home, self._targets[index], replication.copies)
            for index, vm, home in self._placed()
        }

    def placement(self) -> VmPlacement:
        """Return the layout in which the scheduler chooses where VMs restart."""
        return VmPlacement(self._cluster, self._homes, self._replicas, priorities={}, is_even=self._is_even)

    def steered_placement(self, except_for: Collection[int] = ()) -> VmPlacement:
        """Return the layout with a node affinity rule for each VM that has a choice of nodes."""
        priorities = {}
        for index, vm, home in self._placed():
            if not vm.restarts or index in except_for:
                continue
            rule = self._priorities(index, home)
            if rule:
                priorities[index] = rule
        return VmPlacement(self._cluster, self._homes, self._replicas, priorities, self._is_even)

    def _priorities(self, index: int, home: int) -> NodePriorities:
        """Return the rule that sends a VM to its targets; none if it has no other choice."""
        vm = self._cluster.vms[index]
        targets = self._targets[index]
        allowed = self._replicas.get(index, range(len(self._cluster.nodes)))
        choices = [node for node in allowed if node != home]
        if len(choices) <= 1 or not targets:
            return ()
        if vm.apart is not None:  # Proxmox refuses priorities for a VM that is in a resource affinity rule
            if index in self._replicas:
                return ()
            only_tier = tuple(sorted((home, *targets)))
            return (only_tier,)
        tiers: list[tuple[int, ...]] = [(home,)]
        tiers += [(target,) for target in targets]
        others = tuple(sorted(node for node in choices if node not in targets))
        if others:
            tiers.append(others)
        return tuple(tiers)


def _placement_order(cluster: RestartCluster, vm: Vm) -> tuple[int, ...]:
    """Return a sort key that puts the VMs with the fewest possible nodes first, then the largest."""
    has_whole_cards = vm.gpu is not None and bool(vm.gpu.cards) and not vm.restarts
    # False sorts before True.
    return (
        vm.apart is None,
        not has_whole_cards,
        vm.gpu is None,
        not cluster.keeps_its_room(vm),
        -vm.memory_bytes,
        -vm.vcpus,
    )


def uneven_layouts(cluster: RestartCluster) -> Iterator[Layout]:
    """Yield the layouts to try if the even one fails, the least lopsided first."""
    if cluster.planned.failures:
        yield Layout(cluster, reserving=Reservations(cluster))
        yield Layout(cluster, reserving=Reservations(cluster, counts_reserves=True))
        staying = [index for index, vm in enumerate(cluster.vms) if cluster.keeps_its_room(vm)]
        homes = _pack(cluster, staying, cluster.planned.worst_survivors)  # the other nodes stand by
        if homes:
            yield Layout(cluster, homes)
    homes = _pack(cluster, range(len(cluster.vms)), range(len(cluster.nodes)))
    if homes:
        yield Layout(cluster, homes)


def _pack(cluster: RestartCluster, indices: Sequence[int], candidates: Iterable[int]) -> dict[int, int] | None:
    """Return one of these nodes for each of some VMs, or None.

    The first attempt repeats the proof of the sizing, so a design that was accepted there has room here. Hardware
    that is too small for the planned load may still have the memory for today's VMs.
    """
    vms = [cluster.vms[index] for index in indices]
    host_sets = {tuple(cluster.hosts_of(vm)) for vm in vms}
    nodes = sorted(set(candidates).intersection(*host_sets))
    sizes = tuple(cluster.nodes[node].size for node in nodes)
    if sum(vm.memory_bytes for vm in vms) > sum(size.memory_bytes for size in sizes):
        return None
    quotas = []
    for quota in cluster.planned.quotas:
        quotas.append(quota._replace(per_node=tuple(quota.per_node[node] for node in nodes)))
    has_all_vms = len(vms) == len(cluster.vms)
    planned_classes = (guest for guest in cluster.demand.classes if guest.ha or has_all_vms)
    sizes_by_memory = tuple(NodeSize(size.memory_bytes, Fraction(1)) for size in sizes)
    attempts = ((planned_classes, sizes), (_classes_without_vcpus(vms), sizes_by_memory))
    for classes, node_sizes in attempts:
        guests = GuestSet.from_classes(classes, quotas)
        proof = _place_cached(guests, node_sizes, cluster.rules.whole("placement.steps"))
        if not isinstance(proof, Placement):
            continue
        homes = _follow(proof, cluster, indices, nodes)
        if homes:
            return homes
    return None


def _classes_without_vcpus(vms: Iterable[Vm]) -> Iterator[GuestClass]:
    kinds = Counter((vm.memory_bytes, vm.restarts, vm.apart, vm.gpu) for vm in vms)
    for (memory, restarts, apart, gpu), count in kinds.items():
        yield GuestClass(
            name="",
            vcpus=0,
            memory_bytes=memory,
            grown_count=Fraction(count),
            ha=restarts,
            container=False,
            apart=apart,
            apart_count=count if apart else 0,
            gpu=gpu,
        )


def _follow(
    proof: Placement, cluster: RestartCluster, indices: Iterable[int], nodes: Sequence[int]
) -> dict[int, int] | None:
    """Give each VM a place of its size, label and GPU; None if there are too few."""
    places: dict[tuple[int, str | None, int | None], list[int]] = {}
    for item, per_node in proof.allocations:
        free = places.setdefault((item.memory_bytes, item.label, item.quota), [])
        for node, number in zip(nodes, per_node, strict=True):
            free += [node] * number
    homes = {}
    for index in indices:
        vm = cluster.vms[index]
        key = (vm.memory_bytes, vm.apart, cluster.quota_of(vm))
        if not places.get(key):
            return None
        homes[index] = places[key].pop()
    return homes
