"""A cluster as a restart sees it: its nodes, the failures that it plans for, and its VMs."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from itertools import combinations
from math import comb
from typing import NamedTuple

from wizard.engine.compute.placement import NodeSize
from wizard.engine.compute.restart.vms import Vm
from wizard.engine.gpu.quotas import GpuQuota
from wizard.engine.requirements.grown_demand import Demand
from wizard.model.parts.node_group import STORAGE_MEDIA, StorageMedium
from wizard.model.values.rulebook import Rulebook

LostNodes = frozenset[int]
Slot = str | int
"""Something of which a node has a limited number: one for an anti-affinity label, or a GPU quota by its index."""

_NO_QUOTA = -1


class Node(NamedTuple):
    """One node. ``size`` is what it provides to VMs; HA's scheduler sees only its threads and installed memory."""

    size: NodeSize
    threads: int
    installed_bytes: int
    site: str | None = None
    media: tuple[StorageMedium, ...] = STORAGE_MEDIA
    """The kinds of VM data that it can reach."""


class Replication(NamedTuple):
    """Storage on which a VM can run only on the nodes that hold one of its copies."""

    copies: int
    usable_bytes: int
    """The VM data that all nodes together can hold, counted once."""


@dataclass(frozen=True)
class PlannedNodes:
    """The nodes of a cluster, and which of them may fail together."""

    nodes: tuple[Node, ...]
    failures: int
    """Any this many nodes may fail."""
    domains: tuple[LostNodes, ...] = ()
    """The sites or racks, each of which may fail."""
    replication: Replication | None = None
    quotas: tuple[GpuQuota, ...] = ()

    @cached_property
    def worst_survivors(self) -> list[int]:
        """The nodes that remain after the planned failure that takes the most memory."""
        by_size = sorted(range(len(self.nodes)), key=self.memory_of)
        largest = frozenset(by_size[len(by_size) - self.failures :])
        candidates = (*reversed(self.domains), largest)
        lost = max(candidates, key=self._total_memory)
        return [node for node in range(len(self.nodes)) if node not in lost]

    @cached_property
    def surviving_bytes(self) -> int:
        """The memory for VMs after that failure."""
        return self._total_memory(self.worst_survivors)

    def _total_memory(self, nodes: Iterable[int]) -> int:
        return sum(self.memory_of(node) for node in nodes)

    def memory_of(self, node: int) -> int:
        """Return a node's memory for VMs [bytes]."""
        return self.nodes[node].size.memory_bytes

    def headroom(self, needed_bytes: int) -> int:
        """Return the average free memory of the nodes that survive, if all VMs need this much [bytes].

        Notes
        -----
        The emptiest survivor has at least the average. A VM up to this size therefore always finds room there, in
        whatever order the VMs restart (Graham, 1969, Bounds on multiprocessing timing anomalies).
        """
        most_survivors = max(1, len(self.nodes) - self.failures)
        has_equal_nodes = len({node.size.memory_bytes for node in self.nodes}) == 1
        survivors = len(self.worst_survivors) if has_equal_nodes else most_survivors
        return (self.surviving_bytes - needed_bytes) // max(1, survivors)

    def stops_other_vms(self, demand: Demand) -> bool:
        """Return whether the survivors have room only for the VMs with HA, so that the others have to give way."""
        return demand.non_ha_guests > 0 and demand.required_memory_bytes > self.surviving_bytes


@dataclass(frozen=True, eq=False)
class RestartCluster:
    """Some VMs and the nodes for them. VMs and nodes are referred to by their index."""

    vms: tuple[Vm, ...]
    planned: PlannedNodes
    demand: Demand
    rules: Rulebook
    _hosts: dict[tuple[StorageMedium, int], list[int]] = field(default_factory=dict)

    @property
    def nodes(self) -> tuple[Node, ...]:
        return self.planned.nodes

    @cached_property
    def stops_other_vms(self) -> bool:
        """Whether VMs without HA are expected to give way after the planned failure."""
        return self.planned.stops_other_vms(self.demand)

    def keeps_its_room(self, vm: Vm) -> bool:
        """Return whether a VM must keep running on a surviving node."""
        return vm.restarts or not self.stops_other_vms

    @cached_property
    def headroom(self) -> int:
        """The size up to which a VM needs no reserved room [bytes]."""
        return self.planned.headroom(sum(vm.memory_bytes for vm in self.vms if self.keeps_its_room(vm)))

    @cached_property
    def has_only_small_vms(self) -> bool:
        """Whether the headroom holds two of any VM, which allows for a scheduler that also weighs the processors."""
        restarting = [vm for vm in self.vms if vm.restarts]
        if any(vm.apart or vm.gpu for vm in restarting):
            return False
        return all(2 * vm.memory_bytes <= self.headroom for vm in restarting)

    @cached_property
    def has_too_many_failures(self) -> bool:
        """Whether the combinations of failed nodes are too many to try them all."""
        return comb(len(self.nodes), self.planned.failures) > self.rules.whole("placement.failures")

    @cached_property
    def planned_failures(self) -> list[LostNodes]:
        """Each node, each site or rack, and the combinations of nodes; of too many, the runs of neighbours."""
        count = len(self.nodes)
        most_lost = min(self.planned.failures, count - 1)
        # The largest VMs are placed on neighbours.
        only_neighbours = self.has_too_many_failures or self.has_only_small_vms
        failures: list[LostNodes] = []
        for size in range(1, most_lost + 1):
            if only_neighbours:
                failures += [_neighbours(first, size, count) for first in range(count)]
            else:
                failures += [frozenset(lost) for lost in combinations(range(count), size)]
        failures += self.planned.domains
        return list(dict.fromkeys(failures))

    def hosts_of(self, vm: Vm) -> list[int]:
        """Return the nodes that have the storage and the threads to run a VM."""
        key = (vm.medium, vm.vcpus)
        if key not in self._hosts:
            reachable = [index for index, node in enumerate(self.nodes) if vm.medium in node.media]
            with_threads = [index for index in reachable if self.nodes[index].threads >= vm.vcpus]
            self._hosts[key] = with_threads or reachable  # too few threads everywhere are a violation of their own
        return self._hosts[key]

    def quota_of(self, vm: Vm) -> int | None:
        """Return the index of a VM's GPU quota; None if it needs no GPU."""
        if vm.gpu is None:
            return None
        for index, quota in enumerate(self.planned.quotas):
            if vm.gpu in quota.needs and quota.ha == vm.restarts:
                return index
        return _NO_QUOTA

    def slots_of(self, vm: Vm) -> list[Slot]:
        """Return what a VM takes on its node besides memory."""
        return [slot for slot in (vm.apart, self.quota_of(vm)) if slot is not None]

    def slot_count(self, node: int, slot: Slot) -> int:
        """Return how many VMs with this slot a node can run."""
        if isinstance(slot, str):
            return 1
        if slot == _NO_QUOTA:
            return 0
        return self.planned.quotas[slot].per_node[node]


def _neighbours(first: int, size: int, node_count: int) -> LostNodes:
    """Return ``size`` consecutive nodes from ``first`` on; the first node follows the last."""
    nodes = {(first + step) % node_count for step in range(size)}
    return frozenset(nodes)
