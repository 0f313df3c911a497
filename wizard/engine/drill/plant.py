"""A cluster modelled as devices that can fail, and the dependencies between them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.horizon import Demand
from wizard.model.assessment import Design
from wizard.model.cabling import CableRun, PortEnd
from wizard.model.failures import Device
from wizard.model.names import NETWORKS, PLACES, ROLES, named
from wizard.model.project import GuestGroup
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

Keys = frozenset[str]
SIDES = (1, 2)
"""Numbers of the two members of a switch pair, of the power feeds, or of a storage system's controllers."""
STORES = ("array", "pool")


class Cable(NamedTuple):
    """A cable between two devices, or between individual sides of redundant devices."""

    key: str
    network: str
    start: str
    end: str


def pair(name: str, site: int = 0) -> tuple[str, ...]:
    """Return the keys of a site's redundant pair, numbered consecutively across sites.

    Examples
    --------
    >>> pair("lan/"), pair("feed-", 1)
    (('lan/1', 'lan/2'), ('feed-3', 'feed-4'))
    """
    return tuple(f"{name}{len(SIDES) * site + side}" for side in SIDES)


def cable_device(run: CableRun) -> Device:
    """Return the device that represents a cable in the simulation."""
    title = Text("Cable {n} ({network})", n=run.number, network=named(NETWORKS, run.network))
    return Device(f"cable-{run.number}", "link", title)


@dataclass(frozen=True, eq=False)
class Plant:
    """The design of one cluster with its sizing inputs; ``groups`` are the guests it runs today."""

    design: Design
    answers: Answers
    demand: Demand
    groups: tuple[GuestGroup, ...]
    rules: Rulebook

    @cached_property
    def sites(self) -> list[str | None]:
        """Names of the sites with nodes."""
        return [one.site for one in self.design.nodes if one.role == "compute"]

    @cached_property
    def nodes(self) -> dict[str, int]:
        """The index (from 0) of each compute node's site, by node key."""
        sets = (one for one in self.design.nodes if one.role == "compute")
        sites = [site for site, one in enumerate(sets) for _ in range(one.count)]
        return {f"node-{number}": site for number, site in enumerate(sites, start=1)}

    @cached_property
    def domains(self) -> list[list[str]]:
        """The nodes of each failure domain (site or rack); each domain holds an equal share of Ceph's copies."""
        nodes, racks = list(self.nodes), self.design.racks
        if 1 < racks < len(nodes):
            return [nodes[rack::racks] for rack in range(racks)]
        return [[node for node in nodes if self.nodes[node] == site] for site in range(len(self.sites))]

    @cached_property
    def monitors(self) -> Keys:
        """Nodes with a Ceph monitor: the first ones of each site. The tie-breaker has an additional one."""
        each, size = (self.design.quorum.monitors or 0) // len(self.sites), len(self.nodes) // len(self.sites)
        return frozenset(node for number, node in enumerate(self.nodes) if number % size < each)

    @property
    def ceph(self) -> bool:
        return self.design.storage.min_size is not None

    @property
    def restarts(self) -> bool:
        """Whether HA restarts guests."""
        return self.design.compute.failures_tolerated > 0 and self.demand.surviving_guests > 0

    @cached_property
    def witness(self) -> str | None:
        """The key of the external vote (tie-breaker or QDevice), if there is one."""
        return "tie-breaker" if self.design.quorum.tie_breaker else "qdevice" if self.design.quorum.qdevice else None

    @cached_property
    def store(self) -> str | None:
        """The key of the external storage, if there is any."""
        if self.design.storage.kind != "external":
            return None
        return "pool" if any(run.end.device == "pool" for run in self.design.cabling) else "array"

    @cached_property
    def cables(self) -> list[Cable]:
        """All cables; the customer's switches at a site without nodes have the key ``far``."""
        return [
            Cable(f"cable-{run.number}", run.network, self._end(run.start, run), self._end(run.end, run))
            for run in self.design.cabling
        ]

    @cached_property
    def cards(self) -> dict[tuple[str, int], tuple[str, ...]]:
        """The cables of each network card. Single-cable cards are omitted: the cable's failure covers them."""
        found: dict[tuple[str, int], list[str]] = {}
        for run, cable in zip(self.design.cabling, self.cables, strict=True):
            for end in (run.start, run.end):
                if end.device in self.nodes and end.card is not None:
                    found.setdefault((end.device, end.card), []).append(cable.key)
        return {card: tuple(keys) for card, keys in found.items() if len(keys) > 1}

    def _end(self, end: PortEnd, run: CableRun) -> str:
        path = (end.path or 1) - 1
        if end.device in STORES:  # its cables to the customer's switches are numbered per controller
            return pair(f"{end.device}/")[(path // len(SIDES) if end is run.start else path) % len(SIDES)]
        if end.device not in ("lan", "site"):
            return end.device
        if len(self.sites) > 1 and run.site not in self.sites:
            return "far"
        return pair(f"{end.device}/", self.sites.index(run.site) if len(self.sites) > 1 else 0)[path % len(SIDES)]

    @cached_property
    def switches(self) -> dict[str, tuple[int, int]]:
        """The site and side index (both from 0) of each switch."""
        found = {key: (site, side) for site in range(len(self.sites)) for side, key in enumerate(pair("lan/", site))}
        links: Counter[tuple[str, str]] = Counter()
        for _, network, start, end in self.cables:
            if start in self.nodes and end not in self.nodes and end.partition("/")[0] not in STORES:
                found.setdefault(end, (self.nodes[start], links[start, network] % len(SIDES)))
                links[start, network] += 1
        return found

    def carried(self, switch: str) -> Text:
        """Return the names of the node networks that a switch carries."""
        found = (one.network for one in self.cables if one.end == switch and one.start in self.nodes)
        return named(NETWORKS, *dict.fromkeys(found))

    @cached_property
    def drives(self) -> dict[str, tuple[str, int, int]]:
        """The host, pool and slot of each guest data drive."""
        system, places = self.design.storage_system, list[tuple[int, int]]()
        for pool, one in enumerate(self.design.drive_groups):
            number = one.groups * one.width + one.specials if system is None else system.drives[pool].count
            places += [(pool, place) for place in range(number)]
        return {
            f"{holder}/drive-{number}": (holder, *place)
            for holder in ([self.store] if self.store else self.nodes)
            for number, place in enumerate(places, start=1)
        }

    @cached_property
    def devices(self) -> dict[str, Device]:
        """All devices that can fail, except backup servers."""
        found = {one.key: one for one in (*self._machines(), *self._network(), *self._places())}
        for key, (holder, _, _) in self.drives.items():
            title = Text("{holder}, drive {n}", holder=found[holder].title, n=key.rpartition("-")[-1])
            found[key] = Device(key, "drive", title)
        return found

    def _machines(self) -> Iterator[Device]:
        for number, node in enumerate(self.nodes, start=1):
            yield Device(node, "node", Text("Node {n}", n=number))
        if self.witness:
            yield Device(self.witness, "witness", ROLES[self.witness])
        if self.store:
            yield Device(self.store, "link", PLACES[self.store])
            for side in SIDES:
                yield Device(f"{self.store}/{side}", "link", Text("Storage controller or path {n}", n=side))

    def _network(self) -> Iterator[Device]:
        yield Device("lan", "switch", PLACES["lan"])
        for key in self.switches:
            if key.startswith("lan/"):
                yield Device(key, "switch", Text("Existing switch {n}", n=key.removeprefix("lan/")))
            else:
                title = Text("Switch {n} ({networks})", n=key.rpartition("-")[-1], networks=self.carried(key))
                yield Device(key, "switch", title)
        yield from map(cable_device, self.design.cabling)
        if len(self.sites) > 1:
            yield Device("site-link", "site-link", Text("Inter-site link"))

    def _places(self) -> Iterator[Device]:
        for site, name in enumerate(self.sites):
            title = Text("{text}", text=name) if len(self.sites) > 1 else Text("Entire server room")
            yield Device(f"site-{site + 1}", "site", title)
            for key in pair("feed-", site):
                yield Device(key, "power-feed", Text("Power feed {n}", n=key.removeprefix("feed-")))
        for rack in range(self.design.racks) if self.design.racks > 1 else ():
            yield Device(f"rack-{rack + 1}", "power-feed", Text("Rack {n}", n=rack + 1))

    def _at(self, site: int) -> set[str]:
        found = {node for node, place in self.nodes.items() if place == site}
        found |= {key for key, (place, _) in self.switches.items() if place == site}
        return found | {one for one in (self.store, self.witness) if one and one != "tie-breaker"}

    @cached_property
    def _along(self) -> list[tuple[set[str], set[str]]]:
        """Pairs of causes and dependants: the dependants go down once all causes are down.

        Servers and storage systems have a power supply on each feed. This is unknown for switches, so each is assumed
        to use one feed.
        """
        existing = {key for key in self.switches if key.startswith("lan/")}
        found = [({"lan"}, existing)]
        for site in range(len(self.sites)):
            found += [({f"site-{site + 1}"}, self._at(site)), (set(pair("feed-", site)), self._at(site))]
            for side, feed in enumerate(pair("feed-", site)):
                found.append(({feed}, {key for key, place in self.switches.items() if place == (site, side)}))
        for rack in range(self.design.racks):
            switches = {key for key, (_, side) in self.switches.items() if side == rack} - existing
            found.append(({f"rack-{rack + 1}"}, {*list(self.nodes)[rack :: self.design.racks], *switches}))
        if self.store:
            sides = set(pair(f"{self.store}/"))
            if self.frail_store:
                found += [({side}, {self.store}) for side in sides]
            found += [({self.store}, sides), (sides, {self.store})]
        return [*found, (existing, {"lan"})]

    @property
    def frail_store(self) -> bool:
        """Whether the customer's storage system is specified as not redundant."""
        held = self.design.storage
        used = (one for one in self.answers.storage if (one.kind, one.usable) == (held.layout, held.raw_bytes))
        return held.existing and all(one.redundant is False for one in used)

    def off(self, failed: Keys) -> Keys:
        """Return the failed devices and all devices that go down with them."""
        found = set(failed)
        for causes, others in self._along:
            if causes <= found:
                found |= others
        return frozenset(found)

    def broken(self, failed: Keys) -> Keys:
        """Return the devices whose data may be gone; a site failure is treated as a fire."""
        return failed.union(*(self._at(site) for site in range(len(self.sites)) if f"site-{site + 1}" in failed))
