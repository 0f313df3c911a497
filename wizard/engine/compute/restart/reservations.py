"""The room that VMs take on each node: in normal operation, and reserved for each planned failure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

from wizard.engine.compute.restart.nodes_and_failures import LostNodes, RestartCluster, Slot
from wizard.engine.compute.restart.vms import Vm


def _prefer(nodes: list[int], is_better: Callable[[int], object]) -> list[int]:
    """Return the better nodes, or all if none is."""
    return [node for node in nodes if is_better(node)] or nodes


def _without_subsets(failures: Sequence[LostNodes]) -> list[LostNodes]:
    """Return the failures that are not part of a larger one."""
    largest = []
    for lost in failures:
        is_subset = any(lost < other for other in failures)
        if not is_subset:
            largest.append(lost)
    return largest


class Reservations:
    """Gives each VM a node, and the nodes that take it over.

    Reserves are shared: a node keeps room for the worst planned failure, not for all of them at once. With
    ``counts_reserves``, a node looks as full as it is after that failure, which fits more but is less even.
    """

    def __init__(self, cluster: RestartCluster, *, counts_reserves: bool = False) -> None:
        self._cluster = cluster
        self._counts_reserves = counts_reserves
        nodes = range(len(cluster.nodes))
        self._free = [cluster.planned.memory_of(node) for node in nodes]
        self._room = list(self._free)
        """The free memory once the VMs that give way are stopped."""
        self._reserved = [0 for _ in nodes]
        self._free_share = [1.0 if free > 0 else 0.0 for free in self._free]
        self._slots = Counter[tuple[int, Slot]]()
        self._reserved_slots = Counter[tuple[int, Slot]]()
        self._stored = [0 for _ in nodes]
        # With node priorities, losing fewer nodes never puts more on one of the same survivors.
        self._failures = _without_subsets(cluster.planned_failures)
        self._failures_of = [self._failures_with(node) for node in nodes]
        self._arriving = [[0] * len(self._failures) for _ in nodes]
        """The memory that each node takes over, for each failure."""
        self._arriving_slots = Counter[tuple[int, Slot, int]]()
        self._disk_bytes: int | None = None
        replication = cluster.planned.replication
        if replication is not None:
            self._disk_bytes = replication.usable_bytes * replication.copies // len(nodes)

    def _failures_with(self, node: int) -> list[int]:
        """Return the index of each failure in which a node is lost."""
        return [index for index, lost in enumerate(self._failures) if node in lost]

    @property
    def overfills_disks(self) -> bool:
        """Whether a node gets more replicas than its share of the storage holds."""
        return self._disk_bytes is not None and max(self._stored) > self._disk_bytes

    def choose_home(self, vm: Vm) -> int | None:
        """Return the emptiest node for a VM, at its own site and away from its partners if possible."""
        cluster = self._cluster
        nodes = [node for node in cluster.hosts_of(vm) if self._free[node] >= vm.memory_bytes]
        for slot in cluster.slots_of(vm):
            unused = {node: cluster.slot_count(node, slot) - self._slots[node, slot] for node in nodes}
            nodes = [node for node in nodes if unused[node] > 0]
            unreserved = [node for node in nodes if unused[node] > self._reserved_slots[node, slot]]
            nodes = unreserved or nodes
        if any(self._reserved):
            nodes = _prefer(nodes, lambda node: self._room[node] - self._reserved[node] >= vm.memory_bytes)
        if vm.site is not None:
            nodes = _prefer(nodes, lambda node: cluster.nodes[node].site == vm.site)
        if vm.apart is not None and cluster.planned.domains and nodes:
            nodes = self._with_fewest_partners(vm.apart, nodes)
        return max(self._with_disk_space(vm, nodes), key=self._free_share.__getitem__, default=None)

    def _with_fewest_partners(self, label: str, nodes: list[int]) -> list[int]:
        partners = {}
        for domain in self._cluster.planned.domains:
            partners_in_domain = sum(self._slots[node, label] for node in domain)
            for node in domain:
                partners[node] = partners_in_domain
        fewest = min(partners[node] for node in nodes)
        return [node for node in nodes if partners[node] == fewest]

    def _with_disk_space(self, vm: Vm, nodes: list[int]) -> list[int]:
        capacity = self._disk_bytes
        if capacity is None:
            return nodes
        return _prefer(nodes, lambda node: self._stored[node] + vm.disk_bytes <= capacity)

    def add(self, vm: Vm, node: int) -> None:
        """Run a VM on a node."""
        self._free[node] -= vm.memory_bytes
        if self._cluster.keeps_its_room(vm):
            self._room[node] -= vm.memory_bytes
        self._stored[node] += vm.disk_bytes
        for slot in self._cluster.slots_of(vm):
            self._slots[node, slot] += 1
        self._update_share(node)

    def _update_share(self, node: int) -> None:
        size = max(1, self._cluster.planned.memory_of(node))
        reserved = self._reserved[node] if self._counts_reserves else 0
        self._free_share[node] = (self._free[node] - reserved) / size

    def reserve(self, vm: Vm, home: int) -> tuple[int, ...]:
        """Return the nodes that take a VM over, in order, until one survives each planned failure of its own node."""
        replication = self._cluster.planned.replication
        max_targets = len(self._free) if replication is None else replication.copies - 1
        uncovered = self._failures_of[home] if vm.restarts else []
        targets = list[int]()
        while uncovered and len(targets) < max_targets:
            covered = self._survived_failures(vm, uncovered)
            if not covered:
                break
            target = self._choose_target(vm, covered)
            self._reserve_on(target, vm, covered[target])
            targets.append(target)
            uncovered = [failure for failure in uncovered if target in self._failures[failure]]
        return tuple(targets)

    def _survived_failures(self, vm: Vm, failures: Sequence[int]) -> dict[int, list[int]]:
        """Return each node that can run a VM and survives some of these failures, with those that it survives."""
        by_node = {}
        for node in self._cluster.hosts_of(vm):
            survived = [failure for failure in failures if node not in self._failures[failure]]
            if survived:
                by_node[node] = survived
        return by_node

    def _choose_target(self, vm: Vm, covered: dict[int, list[int]]) -> int:
        """Return the node with the most room left in the worst of the failures that it would cover."""
        nodes = list(covered)
        room = {}
        for node, failures in covered.items():
            arriving_by_failure = self._arriving[node]
            room[node] = self._room[node] - max(map(arriving_by_failure.__getitem__, failures))
        for slot in self._cluster.slots_of(vm):
            with_slot = [node for node in nodes if self._has_slot(node, slot, covered[node])]
            nodes = with_slot or nodes
        nodes = _prefer(nodes, lambda node: room[node] >= vm.memory_bytes)
        nodes = self._with_disk_space(vm, nodes)
        label = vm.apart
        if label is not None:  # partners share a reserve, which leaves the other nodes to run them
            nodes = _prefer(nodes, lambda node: self._reserved_slots[node, label] > 0)
        return max(nodes, key=room.__getitem__)

    def _has_slot(self, node: int, slot: Slot, failures: Sequence[int]) -> bool:
        arriving = max(self._arriving_slots[node, slot, failure] for failure in failures)
        return self._slots[node, slot] + arriving < self._cluster.slot_count(node, slot)

    def _reserve_on(self, node: int, vm: Vm, failures: Sequence[int]) -> None:
        slots = self._cluster.slots_of(vm)
        for failure in failures:
            self._arriving[node][failure] += vm.memory_bytes
            self._reserved[node] = max(self._reserved[node], self._arriving[node][failure])
            for slot in slots:
                self._arriving_slots[node, slot, failure] += 1
                arriving = self._arriving_slots[node, slot, failure]
                self._reserved_slots[node, slot] = max(self._reserved_slots[node, slot], arriving)
        self._stored[node] += vm.disk_bytes
        self._update_share(node)

    def complete_replicas(self, vm: Vm, home: int, targets: tuple[int, ...], copies: int) -> tuple[int, ...]:
        """Return the nodes for a VM's replicas: those that take it over, then those with the least data."""
        others = (node for node in self._cluster.hosts_of(vm) if node != home and node not in targets)
        missing = copies - 1 - len(targets)
        added = sorted(others, key=self._stored.__getitem__)[:missing]
        for node in added:
            self._stored[node] += vm.disk_bytes
        return *targets, *added
