"""Simulate device failures in one cluster. The results are plain data without any text."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property, lru_cache

from wizard.checkpoint import checkpoint
from wizard.engine.compute.placement import Crowd, Places
from wizard.engine.drill.copies import Held, held, reactivates
from wizard.engine.drill.guests import Fates, Seating
from wizard.engine.drill.plant import Keys, Plant, pair
from wizard.engine.drill.reach import Reach, Wires
from wizard.model.failures import STATES, State, What


@dataclass(frozen=True, slots=True)
class Outcome:
    """The state of a cluster after a failure."""

    failed: Keys
    off: Keys
    reach: Reach
    lost: Keys
    """Nodes that are off, or have fenced themselves."""
    pools: list[Held]
    watched: bool
    """Whether the Ceph monitors have a quorum; true without Ceph."""
    writes: bool
    waits: bool
    """Whether guests are paused only until Ceph has rebuilt the copies."""
    fates: Fates
    state: State
    cramped: bool
    """Whether the surviving nodes are too few for the guests at the planning horizon."""
    may_split: bool
    """Whether both sites run without their link, so that Corosync and Ceph may choose different sites."""

    @property
    def harmful(self) -> bool:
        """Whether guests suffer more than a restart."""
        return self.state == "stops" or self.waits

    @property
    def gravity(self) -> tuple[int, ...]:
        """Sort key that is higher for worse outcomes."""
        down, moved = (sum(len(lot.names) for _, lot in lots) for lots in (self.fates.down, self.fates.moved))
        copies = min(one.copies for one in self.pools)
        return list(STATES).index(self.state), -copies, -self.reach.monitors, down + moved, len(self.off)


class Cluster:
    """Simulator of failures in one cluster.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Fencing: a node with HA guests resets itself when it loses
    quorum. HA monitors nothing else: the guests of a node that has lost its storage or the users' network stay where
    they are.
    """

    def __init__(self, plant: Plant) -> None:
        self.plant = plant
        self.seating = Seating(plant)
        self._wires = Wires(plant)
        self._fates = lru_cache(maxsize=128)(self.seating.fates)
        self.after = lru_cache(maxsize=256)(self._after)

    def _after(self, failed: Keys) -> Outcome:
        checkpoint()
        plant, off = self.plant, self.plant.off(failed)
        reach, nodes = self._wires.reach(off), frozenset(plant.nodes)
        lost = nodes - reach.members if plant.demand.surviving_guests else nodes & off
        pools = held(plant, failed, frozenset([plant.store]) - off if plant.store else reach.storage)
        watched = not plant.ceph or 2 * reach.monitors > (plant.design.quorum.monitors or 0)
        working = (reach.users & reach.storage) - lost if watched else frozenset()
        blocked = [one for one in pools if not one.active] if plant.ceph or plant.store else []
        fates = self._fates(lost, tuple(frozenset() if one in blocked else working - one.dead for one in pools))
        waits = (
            bool(blocked and fates.down)
            and all(reactivates(plant, one) for one in blocked)
            and _state(self._fates(lost, (working,) * len(pools))) != "stops"
        )
        writes = watched and not blocked and bool(reach.storage) and not any(one.dead - lost for one in pools)
        may_split = "site-link" in failed and len(plant.sites) > 1 and writes and off.isdisjoint(nodes)
        state = _state(fates, waits=waits, may_split=may_split)
        cramped = bool(fates.moved) and self._cramped(len(lost))
        return Outcome(failed, off, reach, lost, pools, watched, writes, waits, fates, state, cramped, may_split)

    @cached_property
    def _places(self) -> Places:
        crowd = Crowd.of(one for one in self.plant.demand.classes if one.ha)
        return Places(crowd, self.plant.rules.whole("placement.steps"))

    def _cramped(self, lost: int) -> bool:
        """Return whether HA guests no longer fit when more nodes are lost than the design tolerates."""
        compute, demand, nodes = self.plant.design.compute, self.plant.demand, len(self.plant.nodes)
        if lost <= compute.failures_tolerated:
            return False
        memory, cores = compute.memory_available_bytes // nodes, compute.cores_available // nodes
        left, vcpus = nodes - lost, cores * demand.vcpus_per_core
        if left * memory < demand.surviving_memory_bytes or left * vcpus < demand.surviving_vcpus:
            return True
        return self._places.unplaced(left, memory, vcpus) is not None

    def must_hold(self, now: Outcome) -> list[What]:
        """Return the device kinds for which one more failure would be harmful."""
        stale = not self.plant.ceph and not now.reach.replicating

        def harms(key: str) -> bool:
            then = self.after(now.failed | {key})
            return then.harmful or (then.lost != now.lost and (then.cramped or stale))

        return [what for what, keys in self._next(now) if any(harms(key) for key in keys if key not in now.off)]

    def _next(self, now: Outcome) -> Iterator[tuple[What, list[str]]]:
        plant, nodes = self.plant, self.telling(now)
        yield "node", list(plant.nodes) if now.lost or not self._plans else nodes
        groups, hit = plant.design.drive_groups, {plant.drives[key][0] for key in now.failed if key in plant.drives}
        drives = {
            (holder, pool, place if holder in hit and not plant.ceph else place < groups[pool].width): key
            for key, (holder, pool, place) in plant.drives.items()
            if key not in now.off and (holder in nodes or plant.store)
        }
        yield "drive", list(drives.values())
        yield "switch", list(plant.switches)
        ends = {*nodes, *plant.switches, *pair(f"{plant.store}/"), plant.witness}
        yield "link", [one.key for one in plant.cables if one.start in ends or one.end in nodes]
        for what in ("witness", "power-feed", "site-link"):
            yield what, [key for key, one in plant.devices.items() if one.what == what and not key.startswith("rack")]

    @property
    def _plans(self) -> bool:
        """Whether every node runs HA guests, which makes the nodes interchangeable."""
        return all(any(lot.ha for lot in lots) for lots in self.seating.homes.values())

    def telling(self, now: Outcome) -> list[str]:
        """Return one surviving node of each equivalence class, plus all that have lost a drive or cable."""
        plant = self.plant
        touched = {plant.drives[key][0] for key in now.failed if key in plant.drives}
        plugged: dict[str, list[str]] = {}
        for one in plant.cables:
            plugged.setdefault(one.start, []).append(one.end)
            if one.key in now.failed:
                touched |= {one.start, one.end}
        sorts = {
            node if node in touched else (place, node in plant.monitors, *plugged[node]): node
            for place, domain in enumerate(plant.domains)
            for node in sorted(domain, key=self.seating.numbers.__getitem__, reverse=True)[::-1]
            if node not in now.off
        }
        return [node for node in plant.nodes if node in sorts.values()]


def _state(fates: Fates, *, waits: bool = False, may_split: bool = False) -> State:
    if not fates.down and not fates.moved:
        return "manual" if may_split else "runs"
    as_planned = fates.moved and all(why in ("planned", "gives-way") for why, _ in fates.down)
    if not waits and not as_planned:
        return "stops"
    return "manual" if may_split or fates.tight or fates.number_down("gives-way") else "returns"
