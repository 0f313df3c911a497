"""Network connectivity and quorum of a cluster after devices have failed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from typing import NamedTuple

from wizard.engine.drill.plant import Cable, Keys, Plant, pair
from wizard.engine.network.cabling import PEER, UPLINK

_NONE: Keys = frozenset()


class Reach(NamedTuple):
    """The connectivity of the running nodes."""

    votes: int
    """Votes of the largest partition of the cluster."""
    members: Keys
    """Nodes with a quorum."""
    users: Keys
    """Nodes reachable from the customer's network."""
    storage: Keys
    """Nodes that reach the guests' disks."""
    monitors: int
    replicating: bool
    """Whether all running nodes can replicate to each other."""


class _Net:
    """The graph of one network. Switches forward traffic; machines do so only in a routed mesh."""

    def __init__(self, name: str, plant: Plant, uplinks: tuple[str, ...]) -> None:
        own = [one for one in plant.cables if one.network == name]
        ends = {*plant.nodes, *pair(f"{plant.store}/")}
        self._name = name
        self._ends = set() if name == "ceph" and all(one.end in plant.nodes for one in own) else ends
        shared = (
            one
            for one in plant.cables
            if one.network == PEER or (one.network == UPLINK and one.end.startswith(uplinks))
        )
        self._cables = [one for one in (*own, *shared, *_existing(plant)) if one.end != "far"] if own else []
        self._matters = frozenset(key for one in self._cables for key in (one.key, one.start, one.end)) - self._ends
        self._known = lru_cache(maxsize=512)(self._segments)

    def segments(self, off: Keys) -> Mapping[str, Keys]:
        """Return the network segments that each device is connected to."""
        return self._known(off & self._matters)

    def _segments(self, off: Keys) -> dict[str, Keys]:
        joined: dict[str, set[str]] = {}
        plugs: dict[str, list[str]] = {}
        for key, _, start, end in self._cables:
            if key in off or start in off or end in off:
                continue
            via = end if end not in self._ends else start if start not in self._ends else key
            plugs.setdefault(start, []).append(via)
            plugs.setdefault(end, []).append(via)
            if start not in self._ends and end not in self._ends:
                both = joined.get(start, {start}) | joined.get(end, {end})
                joined.update(dict.fromkeys(both, both))
        names = {via: min(every) for via, every in joined.items()}
        return {key: frozenset([self._name + names.get(via, via) for via in vias]) for key, vias in plugs.items()}


def _existing(plant: Plant) -> list[Cable]:
    """Return the assumed links: the customer's switches form a pair, and each reaches the other site."""
    found = [Cable("", PEER, *pair("lan/", site)) for site in range(len(plant.sites))]
    for name in ("lan/", "site/") if len(plant.sites) > 1 else ():
        found += [Cable("site-link", PEER, *ends) for ends in zip(pair(name), pair(name, 1), strict=True)]
    return found


def largest(segments: Mapping[str, Keys], worth: Callable[[Keys], tuple[int, ...]]) -> Keys:
    """Return the highest-scoring set of mutually reachable nodes; a tie goes to the one with the first node.

    Examples
    --------
    >>> sorted(largest({"a": frozenset("x"), "b": frozenset("xy"), "c": frozenset("y")}, lambda part: (len(part),)))
    ['a', 'b']
    """
    alike: dict[Keys, list[str]] = {}
    for node, own in segments.items():
        alike.setdefault(own or frozenset([node]), []).append(node)
    parts = []
    for first in alike:
        chosen = [first]
        for other in alike:
            if all(other & one for one in chosen):
                chosen.append(other)
        parts.append(frozenset(node for one in chosen for node in alike[one]))
    return max(parts, key=worth, default=_NONE)


class Wires:
    """The networks of one cluster.

    References
    ----------
    Proxmox VE Administration Guide, Cluster Manager, Corosync Redundancy: two nodes can communicate as long as one of
    their links works. Proxmox VE wiki, Full Mesh Network for Ceph Server, Routed Setup (with Fallback).
    """

    def __init__(self, plant: Plant) -> None:
        self._plant = plant
        self._production = _Net("production", plant, ("lan/",))
        self._corosync = _Net("corosync", plant, ("lan/", "site/"))
        self._data = _Net("ceph" if plant.ceph else "storage" if plant.store else "replication", plant, ("site/",))
        self._lan = [key for key in plant.switches if key.startswith("lan/")]
        self._witness = [one for one in plant.cables if one.start == plant.witness]
        sides = pair(f"{plant.store}/")
        self._store = sides if any(one.start in sides or one.end in sides for one in plant.cables) else self._lan

    def reach(self, off: Keys) -> Reach:
        """Return the connectivity that remains while the given devices are down."""
        plant = self._plant
        on = [node for node in plant.nodes if node not in off]
        production, corosync, data = (net.segments(off) for net in (self._production, self._corosync, self._data))
        users = _reaching(on, self._lan, production, off)
        routed = users if self._answers(off) else _NONE
        heard = routed
        if not plant.design.quorum.qdevice and self._answers(off):  # a tie-breaker that is a node has both links
            heard |= _reaching(on, self._lan, corosync, off)
        if "site-link" in off and len(plant.sites) > 1:
            # The tie-breaker stays with the site it has chosen, even after further failures there.
            chosen = next((site for site in plant.domains if not heard.isdisjoint(site)), [])
            routed, heard = routed.intersection(chosen), heard.intersection(chosen)

        def votes(part: Keys) -> int:
            return len(part) + bool(part & heard)

        def monitors(part: Keys) -> int:
            return len(part & plant.monitors) + (plant.design.quorum.tie_breaker and bool(part & routed))

        links = {node: production.get(node, _NONE) | corosync.get(node, _NONE) for node in on}
        members = largest(links, lambda part: (votes(part),))
        storage = together = frozenset(on)
        if plant.store:
            storage = _NONE if plant.store in off else _reaching(on, self._store, data, off)
        else:
            links = {node: data.get(node, _NONE) for node in on}
            together = largest(links, lambda part: (monitors(part), len(part & members)))
            storage = together if plant.ceph else storage
        quorate = members if votes(members) >= plant.design.quorum.needed else _NONE
        return Reach(votes(members), quorate, users, storage, monitors(together), len(together) == len(on))

    def _answers(self, off: Keys) -> bool:
        """Return whether the witness is running and connected; the cabling of an existing host is unknown."""
        if self._plant.witness is None or self._plant.witness in off:
            return False
        return not self._witness or any(one.key not in off and one.end not in off for one in self._witness)


def _reaching(nodes: Iterable[str], targets: Iterable[str], segments: Mapping[str, Keys], off: Keys) -> Keys:
    wanted = _NONE.union(*(segments.get(one, _NONE) for one in targets if one not in off))
    return frozenset(node for node in nodes if segments.get(node, _NONE) & wanted)
