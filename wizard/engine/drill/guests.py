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
from wizard.engine.demand.horizon import restarted
from wizard.engine.demand.media import media
from wizard.engine.drill.plant import Keys, Plant

Why = Literal["planned", "gives-way", "no-room", "no-replica", "stuck"]


class Lot(NamedTuple):
    """Identical guests on one node."""

    memory: int
    ha: bool
    apart: str | None
    pool: int
    site: str | None
    names: tuple[str, ...]
    home: str = ""

    def cut(self, number: int) -> tuple[Lot, Lot]:
        """Split the batch into the first ``count`` guests and the rest."""
        return self._replace(names=self.names[:number]), self._replace(names=self.names[number:])


@dataclass
class Fates:
    """The guests that a failure moves or stops."""

    moved: list[tuple[str, Lot]] = field(default_factory=list)
    """Restarted guests, each batch with its target node."""
    down: list[tuple[Why, Lot]] = field(default_factory=list)
    tight: list[Lot] = field(default_factory=list)
    """Moved guests that fit according to the design's placement, but not while all guests are spread evenly."""

    def number_down(self, why: Why) -> int:
        """Return the number of guests that are down for the given reason."""
        return sum(len(lot.names) for its, lot in self.down if its == why)


@dataclass
class _Room:
    free: dict[str, int]
    labels: set[tuple[str, str | None]]
    placed: list[tuple[str, Lot]] = field(default_factory=list)

    def put(self, lot: Lot, nodes: Sequence[str], beyond: dict[str, int]) -> Lot:
        """Spread guests over the emptiest nodes, using free and ``reclaimable`` memory; return the rest."""
        while lot.names:
            roomy = [node for node in nodes if self.free[node] + beyond.get(node, 0) >= lot.memory]
            if lot.apart:
                roomy = [node for node in roomy if (node, lot.apart) not in self.labels]
            if not roomy:
                break
            each = 1 if lot.apart else max(1, len(lot.names) // len(roomy))
            for node in sorted(roomy, key=self.free.__getitem__, reverse=True)[: len(lot.names)]:
                taken, lot = lot.cut(min(each, (self.free[node] + beyond.get(node, 0)) // lot.memory))
                self.free[node] -= lot.memory * len(taken.names)
                self.labels.add((node, lot.apart))
                self.placed.append((node, taken))
        return lot

    def force(self, lot: Lot, nodes: Sequence[str]) -> None:
        """Place guests on the emptiest nodes, even if that overcommits their memory."""
        while lot.names:
            node = max(nodes, key=lambda node: (not lot.apart or (node, lot.apart) not in self.labels, self.free[node]))
            taken, lot = lot.cut(1)
            self.free[node] -= lot.memory
            self.labels.add((node, lot.apart))
            self.placed.append((node, taken))


def _lots(plant: Plant) -> list[Lot]:
    """Group identical guests into batches, numbering guests that share a name."""
    pools = [one.medium for one in plant.design.storage.pools]
    slow = set(media(plant.groups, plant.rules).disk) if len(pools) > 1 and plant.groups else set()
    every, seen = Counter[str](), Counter[str]()
    for group in plant.groups:
        every[group.name] += group.count
    found: dict[tuple[int, bool, str | None, int, str | None], list[str]] = {}
    for group in with_checkpoints(plant.groups):
        pool = pools.index("disk" if group in slow else "flash") if len(pools) > 1 else 0
        ha = plant.restarts and restarted(group, plant.answers)
        name, first = group.name or "VM", seen[group.name] + 1
        names = [name] if every[group.name] == 1 else [f"{name} {n}" for n in range(first, first + group.count)]
        found.setdefault((group.memory, ha, group.apart, pool, group.site), []).extend(names)
        seen[group.name] += group.count
    return _in_order(Lot(*kind, tuple(names)) for kind, names in found.items())


def _in_order(lots: Iterable[Lot]) -> list[Lot]:
    return sorted(lots, key=lambda lot: (lot.apart is None, not lot.ha, -lot.memory))


class Seating:
    """The placement of a cluster's guests on its nodes."""

    def __init__(self, plant: Plant) -> None:
        self._plant = plant
        nodes = list(plant.nodes)
        self._room = _Room(dict.fromkeys(nodes, plant.design.compute.memory_available_bytes // len(nodes)), set())
        for lot in with_checkpoints(_lots(plant)):
            near = [node for node in nodes if plant.sites[plant.nodes[node]] == lot.site] if lot.site else []
            self._room.force(self._room.put(self._room.put(lot, near, {}), nodes, {}), nodes)
        self.homes: dict[str, list[Lot]] = {node: [] for node in nodes}
        for node, lot in self._room.placed:
            self.homes[node].append(lot._replace(home=node))
        self.numbers = {node: sum(len(lot.names) for lot in lots) for node, lots in self.homes.items()}
        self._yielding = {
            node: sum(lot.memory * len(lot.names) for lot in lots if not lot.ha) for node, lots in self.homes.items()
        }

    def fates(self, lost: Keys, serving: tuple[Keys, ...]) -> Fates:
        """Simulate failover from ``lost`` (off or fenced) nodes; ``serving`` has the working nodes per pool."""
        found, homeless = Fates(), []
        for node, lots in self.homes.items():
            for lot in lots if any(node not in nodes for nodes in serving) else ():
                if node in lost and serving[lot.pool] and lot.ha:
                    homeless.append(lot)
                elif node not in serving[lot.pool]:
                    found.down.append(("planned" if node in lost and serving[lot.pool] else "stuck", lot))
        if homeless:
            self._restart(homeless, serving, found)
        return found

    def _restart(self, homeless: list[Lot], serving: tuple[Keys, ...], found: Fates) -> None:
        design, room = self._plant.design, _Room(dict(self._room.free), set(self._room.labels))
        missing = len(self.homes) - min(map(len, serving))
        targets = [[node for node in self.homes if node in nodes] for nodes in serving]
        wishes = [(lot, targets[lot.pool]) for lot in _in_order(homeless)]
        if design.storage.kind == "zfs" and missing >= design.storage.copies:
            wishes = self._at_replicas(homeless, serving)
        for lot, nodes in with_checkpoints(wishes):
            rest = room.put(room.put(lot, nodes, {}), nodes, self._yielding)
            if rest.names and missing <= design.compute.failures_tolerated:
                found.tight.append(rest)
                room.force(rest, nodes)
            elif rest.names:
                found.down.append(("no-room" if nodes else "no-replica", rest))
        found.moved = room.placed
        for node in dict.fromkeys(node for node, _ in room.placed):
            for lot in self.homes[node] if room.free[node] < 0 else ():
                if not lot.ha and room.free[node] < 0 and node in serving[lot.pool]:
                    gone, _ = lot.cut(-(room.free[node] // lot.memory))
                    room.free[node] += gone.memory * len(gone.names)
                    found.down.append(("gives-way", gone))

    def _at_replicas(self, homeless: list[Lot], serving: tuple[Keys, ...]) -> list[tuple[Lot, list[str]]]:
        """Pair guests with the node certain to hold their replica: their target after a single node failure."""
        return [
            (lot, [node] if node in serving[lot.pool] else [])
            for home in dict.fromkeys(lot.home for lot in homeless)
            for node, lot in self.fates(frozenset([home]), (frozenset(self.homes) - {home},) * len(serving)).moved
            if serving[lot.pool]
        ]
