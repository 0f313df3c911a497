"""Replay what happens to the VMs of lost nodes. No running VM moves."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.compute.restart.nodes_and_failures import LostNodes, RestartCluster, Slot
from wizard.engine.compute.restart.scheduler import StaticScheduler
from wizard.engine.compute.restart.vms import Vm
from wizard.model.parts.node_group import StorageMedium

NodePriorities = tuple[tuple[int, ...], ...]
"""The nodes of a strict node affinity rule, by descending priority."""


class _NodeLoads(NamedTuple):
    vcpus: list[int]
    configured_bytes: list[int]
    free_bytes: list[int]
    yielding_bytes: list[int]
    """The memory of the VMs without HA."""
    slots: Counter[tuple[int, Slot]]


@dataclass(frozen=True, eq=False)
class VmPlacement:
    """Each VM's node in normal operation, and the nodes on which it may restart."""

    cluster: RestartCluster
    homes: Sequence[int | None]
    """None for a VM that no node has room for."""
    replicas: Mapping[int, tuple[int, ...]] = field(default_factory=dict)
    """The further nodes with a VM's disks, if the storage is replicated."""
    priorities: Mapping[int, NodePriorities] = field(default_factory=dict)
    """The rules of the VMs whose restart is not left to the scheduler."""
    is_even: bool = True
    """False if some nodes run less than others, to keep room for large VMs."""

    @cached_property
    def by_node(self) -> list[list[int]]:
        """The VMs of each node."""
        vms: list[list[int]] = [[] for _ in self.cluster.nodes]
        for vm, home in enumerate(self.homes):
            if home is not None:
                vms[home].append(vm)
        return vms

    @cached_property
    def unplaced(self) -> list[int]:
        return [vm for vm, home in enumerate(self.homes) if home is None]

    @cached_property
    def loads(self) -> _NodeLoads:
        """What each node runs in normal operation."""
        cluster = self.cluster
        loads = _NodeLoads(vcpus=[], configured_bytes=[], free_bytes=[], yielding_bytes=[], slots=Counter())
        for node, indices in enumerate(self.by_node):
            vms = [cluster.vms[index] for index in indices]
            loads.vcpus.append(sum(vm.vcpus for vm in vms))
            loads.configured_bytes.append(sum(vm.configured_bytes for vm in vms))
            loads.free_bytes.append(cluster.planned.memory_of(node) - sum(vm.memory_bytes for vm in vms))
            loads.yielding_bytes.append(sum(vm.memory_bytes for vm in vms if not vm.restarts))
            # HA's rules know only its own VMs.
            for vm in vms:
                if vm.restarts and (vm.apart or vm.gpu):
                    loads.slots.update((node, slot) for slot in cluster.slots_of(vm))
        return loads

    def displaced_by(self, lost: Iterable[int]) -> list[int]:
        """Return the VMs that have to restart if some nodes are lost."""
        displaced = []
        for node in lost:
            displaced += [vm for vm in self.by_node[node] if self.cluster.vms[vm].restarts]
        return displaced


@dataclass
class Restart:
    """The result for the VMs of lost nodes, by their index."""

    moved: list[tuple[int, int]] = field(default_factory=list)
    """Each VM that runs again, with its new node."""
    overloading: list[int] = field(default_factory=list)
    """The VMs that are sent to a node without room for them."""
    without_node: list[int] = field(default_factory=list)
    """The VMs that their rules allow on no surviving node."""
    without_disks: list[int] = field(default_factory=list)
    """The VMs whose disks no surviving node has."""
    giving_way: list[int] = field(default_factory=list)
    """The VMs without HA that must be stopped to make room."""


def restart_vms(
    placement: VmPlacement,
    lost: LostNodes,
    serving: Mapping[StorageMedium, Collection[int]] | None = None,
    *,
    largest_last: bool = False,
) -> Restart:
    """Restart the VMs of lost nodes, as HA or an administrator does.

    Parameters
    ----------
    placement
        The VMs' nodes and rules.
    lost
        The nodes that are off.
    serving
        The nodes on which each medium's storage still works, if not on all survivors. The VMs of a medium without any
        are left out.
    largest_last
        Whether to assume the worst order instead of that of the IDs.

    References
    ----------
    pve-ha-manager 5.2, ``manage`` and ``next_state_recovery``: VMs are recovered in the alphabetical order of their
    resource IDs. An administrator is told to start the largest first, on the node with the most free memory.
    """
    vms = placement.cluster.vms
    order = sorted(placement.displaced_by(lost), key=lambda vm: vms[vm].resource_id)
    if placement.cluster.demand.restarts_manually:
        order.sort(key=lambda vm: vms[vm].memory_bytes, reverse=True)
    elif largest_last:
        order.sort(key=lambda vm: vms[vm].memory_bytes)
    survivors = _Survivors(placement, lost)
    for vm in with_checkpoints(order):
        usable = survivors.online if serving is None else serving[vms[vm].medium]
        if usable:
            survivors.restart(vm, usable)
    return survivors.finish()


class _Survivors:
    """The nodes that are left, while the VMs of the others arrive."""

    def __init__(self, placement: VmPlacement, lost: LostNodes) -> None:
        self._placement = placement
        self._cluster = placement.cluster
        loads = placement.loads
        self._nodes = tuple(node for node in range(len(self._cluster.nodes)) if node not in lost)
        self.online = frozenset(self._nodes)
        self._scheduler = StaticScheduler(self._cluster, self._nodes, loads.vcpus, loads.configured_bytes)
        self._free = list(loads.free_bytes)
        self._slots = loads.slots.copy()
        self._result = Restart()

    def restart(self, index: int, usable: Collection[int]) -> None:
        vm = self._cluster.vms[index]
        nodes = self._preferred_nodes(index, usable)
        if not nodes and index in self._placement.replicas:
            self._result.without_disks.append(index)
            return
        if vm.apart is not None:
            nodes = [node for node in nodes if not self._slots[node, vm.apart]]
        if not nodes:
            self._result.without_node.append(index)
            return
        if self._cluster.demand.restarts_manually:
            node = max(nodes, key=lambda node: (self._has_room(vm, node), self._free[node]))
        else:
            node = self._scheduler.choose(vm, nodes)
        self._scheduler.add(vm, node)
        if not self._has_room(vm, node):
            self._result.overloading.append(index)
            return
        self._free[node] -= vm.memory_bytes
        for slot in self._cluster.slots_of(vm):
            self._slots[node, slot] += 1
        self._result.moved.append((index, node))

    def _preferred_nodes(self, vm: int, usable: Collection[int]) -> list[int]:
        """Return the usable nodes of the highest priority that has any."""
        placement = self._placement
        allowed = self._nodes
        if vm in placement.replicas:
            allowed = tuple(sorted(placement.replicas[vm]))
        for tier in placement.priorities.get(vm, (allowed,)):
            nodes = [node for node in tier if node in usable]
            if nodes:
                return nodes
        return []

    def _has_room(self, vm: Vm, node: int) -> bool:
        cluster = self._cluster
        if self._free[node] + self._placement.loads.yielding_bytes[node] < vm.memory_bytes:
            return False
        has_slots = all(self._slots[node, slot] < cluster.slot_count(node, slot) for slot in cluster.slots_of(vm))
        return has_slots and node in cluster.hosts_of(vm)

    def finish(self) -> Restart:
        """Return the result, with the VMs without HA that must stop on overloaded nodes, largest first."""
        vms = self._cluster.vms
        for node in self._nodes:
            if self._free[node] >= 0:
                continue
            others = (vm for vm in self._placement.by_node[node] if not vms[vm].restarts)
            for vm in sorted(others, key=lambda vm: -vms[vm].memory_bytes):
                if self._free[node] < 0:
                    self._free[node] += vms[vm].memory_bytes
                    self._result.giving_way.append(vm)
        return self._result
