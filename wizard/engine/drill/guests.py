"""The current guests on the nodes of a drill, and the failover of those on lost nodes.

Placement and restart are those of :mod:`~wizard.engine.compute.restart`; this module names the nodes by their device
keys and groups equal guests.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from wizard.engine.compute.restart.nodes_and_failures import Node, Replication, RestartCluster
from wizard.engine.compute.restart.planning import plan_placement
from wizard.engine.compute.restart.replay import restart_vms
from wizard.engine.compute.restart.sizing import plan_failures
from wizard.engine.compute.restart.vms import Vm, list_vms
from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys
from wizard.engine.gpu.quotas import GpuQuota, quotas_of
from wizard.engine.requirements.guests import summarise_guests
from wizard.engine.requirements.storage_media import classify_by_medium
from wizard.model.inputs.workload import GpuNeed, GuestGroup
from wizard.model.parts.node_group import STORAGE_MEDIA, StorageMedium

DownReason = Literal["planned", "gives-way", "no-room", "no-replica", "stuck"]


class GuestBatch(NamedTuple):
    """Equal guests on one node."""

    memory: int
    ha: bool
    apart: str | None
    pool: int
    site: str | None
    gpu: GpuNeed | None
    home: str
    """The node in normal operation; empty if no node has room."""
    names: tuple[str, ...]


@dataclass
class FailoverResult:
    """The guests that a failure moves or stops."""

    moved: list[tuple[str, GuestBatch]] = field(default_factory=list)
    """Restarted guests, each batch with its target node."""
    down: list[tuple[DownReason, GuestBatch]] = field(default_factory=list)

    def count_down(self, reason: DownReason) -> int:
        """Return the number of guests that are down for the given reason."""
        return sum(len(batch.names) for cause, batch in self.down if cause == reason)


def _pool_indices(model: ClusterModel) -> dict[StorageMedium, int]:
    """Return the index of the pool that holds each kind of data."""
    pools = [pool.medium for pool in model.design.storage.pools][: len(model.pool_nodes)]
    return {medium: pools.index(medium) if len(pools) > 1 else 0 for medium in STORAGE_MEDIA}


def pool_index_lookup(model: ClusterModel) -> Callable[[GuestGroup], int]:
    """Return a function that gives the index of the pool with the disks of one of the model's groups."""
    indices = _pool_indices(model)
    hdd_groups = set(map(id, classify_by_medium(summarise_guests(model.groups), model.rules).disk.groups))
    return lambda group: indices["disk" if id(group) in hdd_groups else "flash"]


def _restart_cluster(model: ClusterModel, ids: Sequence[int] | None) -> RestartCluster:
    design = model.design
    vms = list_vms(model.groups, model.answers, model.rules, plans_failure=model.has_ha, ids=ids)
    pools = _pool_indices(model)
    nodes = [
        Node(
            model.node_sizes[key],
            node_set.threads or node_set.cores,
            node_set.memory_bytes,
            model.sites[model.nodes[key]],
            tuple(medium for medium, pool in pools.items() if key in model.pool_nodes[pool]),
        )
        for key, node_set in model.node_sets.items()
    ]
    is_replicated = design.storage.kind == "zfs" and design.storage.specified and not model.storage_is_unspecified
    replication = Replication(model.copies, design.storage.usable_bytes) if is_replicated else None
    failures = design.compute.failures_tolerated
    planned = plan_failures(nodes, failures, design.racks, model.answers, replication, list(_gpu_quotas(model, vms)))
    return RestartCluster(vms, planned, model.demand, model.rules)


def _gpu_quotas(model: ClusterModel, vms: Iterable[Vm]) -> Iterator[GpuQuota]:
    if not model.design.gpu:
        return
    counts = Counter((vm.gpu, vm.restarts) for vm in vms if vm.gpu)
    for use in model.design.gpu.uses:
        with_ha = sum(counts[need, True] for need in use.needs)
        without_ha = sum(counts[need, False] for need in use.needs)
        yield from quotas_of(use, with_ha, without_ha)


class GuestPlacement:
    """The placement of a cluster's guests on its nodes; ``unplaced`` are those for which no node has room."""

    def __init__(self, model: ClusterModel, ids: Sequence[int] | None = None) -> None:
        self._model = model
        self._keys = list(model.nodes)
        self._pools = _pool_indices(model)
        self.plan = plan_placement(_restart_cluster(model, ids))
        self.unplaced = self._batches(self.plan.unplaced)
        self.batches_by_node = {key: self._batches(vms) for key, vms in zip(self._keys, self.plan.by_node, strict=True)}
        self.guest_counts = {key: len(vms) for key, vms in zip(self._keys, self.plan.by_node, strict=True)}

    def _batches(self, indices: Iterable[int]) -> list[GuestBatch]:
        """Group equal guests of the same node, the largest first."""
        names_by_kind: dict[GuestBatch, list[str]] = {}
        for index in indices:
            vm = self.plan.cluster.vms[index]
            home = self.plan.homes[index]
            kind = GuestBatch(
                memory=vm.memory_bytes,
                ha=vm.restarts,
                apart=vm.apart,
                pool=self._pools[vm.medium],
                site=vm.site,
                gpu=vm.gpu,
                home="" if home is None else self._keys[home],
                names=(),
            )
            names_by_kind.setdefault(kind, []).append(vm.name)
        batches = (kind._replace(names=tuple(names)) for kind, names in names_by_kind.items())
        return sorted(batches, key=lambda batch: -batch.memory)

    def simulate_failover(self, lost: DeviceKeys, serving: tuple[DeviceKeys, ...]) -> FailoverResult:
        """Simulate failover from ``lost`` (off or fenced) nodes; ``serving`` has the working nodes per pool."""
        failover = FailoverResult(down=[("no-room", batch) for batch in self.unplaced])
        serving = tuple(nodes & hosts for nodes, hosts in zip(serving, self._model.pool_nodes, strict=True))
        for node, batches in self.batches_by_node.items():
            if all(node in nodes for nodes in serving):
                continue
            for batch in batches:
                if node in serving[batch.pool]:
                    continue
                could_restart = node in lost and bool(serving[batch.pool])
                if not could_restart:
                    failover.down.append(("stuck", batch))
                elif not batch.ha:
                    failover.down.append(("planned", batch))
        if lost and any(serving):
            self._restart_guests(lost, serving, failover)
        return failover

    def _restart_guests(self, lost: DeviceKeys, serving: tuple[DeviceKeys, ...], failover: FailoverResult) -> None:
        def indices(keys: DeviceKeys) -> frozenset[int]:
            return frozenset(index for index, key in enumerate(self._keys) if key in keys)

        usable = {medium: indices(serving[pool]) for medium, pool in self._pools.items()}
        restart = restart_vms(self.plan, indices(lost), usable)
        arrivals: dict[int, list[int]] = {}
        for vm, node in restart.moved:
            arrivals.setdefault(node, []).append(vm)
        failover.moved = [(self._keys[node], batch) for node, vms in arrivals.items() for batch in self._batches(vms)]
        failover.down += (("no-room", batch) for batch in self._batches((*restart.overloading, *restart.without_node)))
        failover.down += (("no-replica", batch) for batch in self._batches(restart.without_disks))
        stopped = self._batches(restart.giving_way)
        failover.down += (("gives-way", batch) for batch in stopped if batch.home in serving[batch.pool])
