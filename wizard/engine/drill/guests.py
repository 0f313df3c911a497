"""Placement of the current guests on nodes, and HA failover of the guests of lost nodes.

Guests are spread evenly, largest first, and at their own site if they have one. Memory and anti-affinity determine
whether a guest can start; a shortage of cores only slows it down.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.demand.horizon import is_restarted_by_ha
from wizard.engine.demand.media import classify_by_medium
from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys

DownReason = Literal["planned", "gives-way", "no-room", "no-replica", "stuck"]


class GuestBatch(NamedTuple):
    """Identical guests on one node."""

    memory: int
    ha: bool
    apart: str | None
    pool: int
    site: str | None
    names: tuple[str, ...]
    home: str = ""

    def split(self, count: int) -> tuple[GuestBatch, GuestBatch]:
        """Split the batch into the first ``count`` guests and the rest."""
        return self._replace(names=self.names[:count]), self._replace(names=self.names[count:])


@dataclass
class FailoverResult:
    """The guests that a failure moves or stops."""

    moved: list[tuple[str, GuestBatch]] = field(default_factory=list)
    """Restarted guests, each batch with its target node."""
    down: list[tuple[DownReason, GuestBatch]] = field(default_factory=list)
    needs_migration: list[GuestBatch] = field(default_factory=list)
    """Moved guests that fit according to the design's placement, but not while all guests are spread evenly."""

    def count_down(self, reason: DownReason) -> int:
        """Return the number of guests that are down for the given reason."""
        return sum(len(batch.names) for cause, batch in self.down if cause == reason)


@dataclass
class _MemoryAllocator:
    free: dict[str, int]
    labels: set[tuple[str, str | None]]
    placed: list[tuple[str, GuestBatch]] = field(default_factory=list)

    def place(self, batch: GuestBatch, nodes: Sequence[str], reclaimable: dict[str, int]) -> GuestBatch:
        """Spread guests over the emptiest nodes, using free and ``reclaimable`` memory; return the rest."""
        while batch.names:
            eligible = [node for node in nodes if self.free[node] + reclaimable.get(node, 0) >= batch.memory]
            if batch.apart:
                eligible = [node for node in eligible if (node, batch.apart) not in self.labels]
            if not eligible:
                break
            per_node = 1 if batch.apart else max(1, len(batch.names) // len(eligible))
            for node in sorted(eligible, key=self.free.__getitem__, reverse=True)[: len(batch.names)]:
                assigned, batch = batch.split(
                    min(per_node, (self.free[node] + reclaimable.get(node, 0)) // batch.memory)
                )
                self.free[node] -= batch.memory * len(assigned.names)
                self.labels.add((node, batch.apart))
                self.placed.append((node, assigned))
        return batch

    def force_place(self, batch: GuestBatch, nodes: Sequence[str]) -> None:
        """Place guests on the emptiest nodes, even if that overcommits their memory."""
        while batch.names:
            node = max(
                nodes, key=lambda node: (not batch.apart or (node, batch.apart) not in self.labels, self.free[node])
            )
            assigned, batch = batch.split(1)
            self.free[node] -= batch.memory
            self.labels.add((node, batch.apart))
            self.placed.append((node, assigned))


def _batch_guests(model: ClusterModel) -> list[GuestBatch]:
    """Group identical guests into batches, numbering guests that share a name."""
    pools = [pool.medium for pool in model.design.storage.pools]
    hdd_groups = set(classify_by_medium(model.groups, model.rules).disk) if len(pools) > 1 and model.groups else set()
    name_counts, seen = Counter[str](), Counter[str]()
    for group in model.groups:
        name_counts[group.name] += group.count
    names_by_kind: dict[tuple[int, bool, str | None, int, str | None], list[str]] = {}
    for group in with_checkpoints(model.groups):
        pool = pools.index("disk" if group in hdd_groups else "flash") if len(pools) > 1 else 0
        ha = model.has_ha and is_restarted_by_ha(group, model.answers)
        name, first = group.name or "VM", seen[group.name] + 1
        names = [name] if name_counts[group.name] == 1 else [f"{name} {n}" for n in range(first, first + group.count)]
        names_by_kind.setdefault((group.memory, ha, group.apart, pool, group.site), []).extend(names)
        seen[group.name] += group.count
    return _sort_for_placement(GuestBatch(*kind, tuple(names)) for kind, names in names_by_kind.items())


def _sort_for_placement(batches: Iterable[GuestBatch]) -> list[GuestBatch]:
    return sorted(batches, key=lambda batch: (batch.apart is None, not batch.ha, -batch.memory))


class GuestPlacement:
    """The placement of a cluster's guests on its nodes."""

    def __init__(self, model: ClusterModel) -> None:
        self._model = model
        nodes = list(model.nodes)
        self._allocator = _MemoryAllocator(
            dict.fromkeys(nodes, model.design.compute.memory_available_bytes // len(nodes)), set()
        )
        for batch in with_checkpoints(_batch_guests(model)):
            site_nodes = [node for node in nodes if model.sites[model.nodes[node]] == batch.site] if batch.site else []
            self._allocator.force_place(
                self._allocator.place(self._allocator.place(batch, site_nodes, {}), nodes, {}), nodes
            )
        self.batches_by_node: dict[str, list[GuestBatch]] = {node: [] for node in nodes}
        for node, batch in self._allocator.placed:
            self.batches_by_node[node].append(batch._replace(home=node))
        self.guest_counts = {
            node: sum(len(batch.names) for batch in batches) for node, batches in self.batches_by_node.items()
        }
        self._non_ha_memory = {
            node: sum(batch.memory * len(batch.names) for batch in batches if not batch.ha)
            for node, batches in self.batches_by_node.items()
        }

    def simulate_failover(self, lost: DeviceKeys, serving: tuple[DeviceKeys, ...]) -> FailoverResult:
        """Simulate failover from ``lost`` (off or fenced) nodes; ``serving`` has the working nodes per pool."""
        failover, displaced = FailoverResult(), []
        for node, batches in self.batches_by_node.items():
            for batch in batches if any(node not in nodes for nodes in serving) else ():
                if node in lost and serving[batch.pool] and batch.ha:
                    displaced.append(batch)
                elif node not in serving[batch.pool]:
                    failover.down.append(("planned" if node in lost and serving[batch.pool] else "stuck", batch))
        if displaced:
            self._restart_guests(displaced, serving, failover)
        return failover

    def _restart_guests(
        self, displaced: list[GuestBatch], serving: tuple[DeviceKeys, ...], failover: FailoverResult
    ) -> None:
        design, allocator = (
            self._model.design,
            _MemoryAllocator(dict(self._allocator.free), set(self._allocator.labels)),
        )
        missing = len(self.batches_by_node) - min(map(len, serving))
        targets = [[node for node in self.batches_by_node if node in nodes] for nodes in serving]
        requests = [(batch, targets[batch.pool]) for batch in _sort_for_placement(displaced)]
        if design.storage.kind == "zfs" and missing >= design.storage.copies:
            requests = self._replica_targets(displaced, serving)
        for batch, nodes in with_checkpoints(requests):
            unplaced = allocator.place(allocator.place(batch, nodes, {}), nodes, self._non_ha_memory)
            if unplaced.names and missing <= design.compute.failures_tolerated:
                failover.needs_migration.append(unplaced)
                allocator.force_place(unplaced, nodes)
            elif unplaced.names:
                failover.down.append(("no-room" if nodes else "no-replica", unplaced))
        failover.moved = allocator.placed
        for node in dict.fromkeys(node for node, _ in allocator.placed):
            for batch in self.batches_by_node[node] if allocator.free[node] < 0 else ():
                if not batch.ha and allocator.free[node] < 0 and node in serving[batch.pool]:
                    stopped, _ = batch.split(-(allocator.free[node] // batch.memory))
                    allocator.free[node] += stopped.memory * len(stopped.names)
                    failover.down.append(("gives-way", stopped))

    def _replica_targets(
        self, displaced: list[GuestBatch], serving: tuple[DeviceKeys, ...]
    ) -> list[tuple[GuestBatch, list[str]]]:
        """Pair guests with the node certain to hold their replica: their target after a single node failure."""
        return [
            (batch, [node] if node in serving[batch.pool] else [])
            for home in dict.fromkeys(batch.home for batch in displaced)
            for node, batch in self.simulate_failover(
                frozenset([home]), (frozenset(self.batches_by_node) - {home},) * len(serving)
            ).moved
            if serving[batch.pool]
        ]
