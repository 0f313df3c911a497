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
from wizard.model.names import ENDPOINT_LABELS, NETWORK_LABELS, ROLE_LABELS, join_labels
from wizard.model.project import GuestGroup
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

DeviceKeys = frozenset[str]
SIDES = (1, 2)
"""Numbers of the two members of a switch pair, of the power feeds, or of a storage system's controllers."""
EXTERNAL_STORAGE_KEYS = ("array", "pool")


class CableLink(NamedTuple):
    """A cable between two devices, or between individual sides of redundant devices."""

    key: str
    network: str
    start: str
    end: str


def pair_keys(prefix: str, site: int = 0) -> tuple[str, ...]:
    """Return the keys of a site's redundant pair, numbered consecutively across sites.

    Examples
    --------
    >>> pair_keys("lan/"), pair_keys("feed-", 1)
    (('lan/1', 'lan/2'), ('feed-3', 'feed-4'))
    """
    return tuple(f"{prefix}{len(SIDES) * site + side}" for side in SIDES)


def cable_device(run: CableRun) -> Device:
    """Return the device that represents a cable in the simulation."""
    title = Text("Cable {n} ({network})", n=run.number, network=join_labels(NETWORK_LABELS, run.network))
    return Device(f"cable-{run.number}", "link", title)


class DriveLocation(NamedTuple):
    """The host of a drive, the index of its pool, and its slot within the pool."""

    host: str
    pool: int
    slot: int


@dataclass(frozen=True, eq=False)
class ClusterModel:
    """The design of one cluster with its sizing inputs; ``groups`` are the guests it runs today."""

    design: Design
    answers: Answers
    demand: Demand
    groups: tuple[GuestGroup, ...]
    rules: Rulebook

    @cached_property
    def sites(self) -> list[str | None]:
        """Names of the sites with nodes."""
        return [node_set.site for node_set in self.design.nodes if node_set.role == "compute"]

    @cached_property
    def nodes(self) -> dict[str, int]:
        """The index (from 0) of each compute node's site, by node key."""
        node_sets = (node_set for node_set in self.design.nodes if node_set.role == "compute")
        sites = [site for site, node_set in enumerate(node_sets) for _ in range(node_set.count)]
        return {f"node-{number}": site for number, site in enumerate(sites, start=1)}

    @cached_property
    def failure_domains(self) -> list[list[str]]:
        """The nodes of each failure domain (site or rack); each domain holds an equal share of Ceph's copies."""
        nodes, racks = list(self.nodes), self.design.racks
        if 1 < racks < len(nodes):
            return [nodes[rack::racks] for rack in range(racks)]
        return [[node for node in nodes if self.nodes[node] == site] for site in range(len(self.sites))]

    @cached_property
    def monitor_nodes(self) -> DeviceKeys:
        """Nodes with a Ceph monitor: the first ones of each site. The tie-breaker has an additional one."""
        monitors_per_site, nodes_per_site = (
            (self.design.quorum.monitors or 0) // len(self.sites),
            len(self.nodes) // len(self.sites),
        )
        return frozenset(node for number, node in enumerate(self.nodes) if number % nodes_per_site < monitors_per_site)

    @property
    def uses_ceph(self) -> bool:
        return self.design.storage.min_size is not None

    @property
    def has_ha(self) -> bool:
        """Whether HA restarts guests."""
        return self.design.compute.failures_tolerated > 0 and self.demand.surviving_guests > 0

    @cached_property
    def witness(self) -> str | None:
        """The key of the external vote (tie-breaker or QDevice), if there is one."""
        return "tie-breaker" if self.design.quorum.tie_breaker else "qdevice" if self.design.quorum.qdevice else None

    @cached_property
    def external_storage(self) -> str | None:
        """The key of the external storage, if there is any."""
        if self.design.storage.kind != "external":
            return None
        return "pool" if any(run.end.device == "pool" for run in self.design.cabling) else "array"

    @cached_property
    def cables(self) -> list[CableLink]:
        """All cables; the customer's switches at a site without nodes have the key ``far``."""
        return [
            CableLink(
                f"cable-{run.number}", run.network, self._endpoint_key(run.start, run), self._endpoint_key(run.end, run)
            )
            for run in self.design.cabling
        ]

    @cached_property
    def cables_by_card(self) -> dict[tuple[str, int], tuple[str, ...]]:
        """The cables of each network card. Single-cable cards are omitted: the cable's failure covers them."""
        by_card: dict[tuple[str, int], list[str]] = {}
        for run, cable in zip(self.design.cabling, self.cables, strict=True):
            for end in (run.start, run.end):
                if end.device in self.nodes and end.card is not None:
                    by_card.setdefault((end.device, end.card), []).append(cable.key)
        return {card: tuple(keys) for card, keys in by_card.items() if len(keys) > 1}

    def _endpoint_key(self, end: PortEnd, run: CableRun) -> str:
        path = (end.path or 1) - 1
        if end.device in EXTERNAL_STORAGE_KEYS:  # its cables to the customer's switches are numbered per controller
            return pair_keys(f"{end.device}/")[(path // len(SIDES) if end is run.start else path) % len(SIDES)]
        if end.device not in ("lan", "site"):
            return end.device
        if len(self.sites) > 1 and run.site not in self.sites:
            return "far"
        return pair_keys(f"{end.device}/", self.sites.index(run.site) if len(self.sites) > 1 else 0)[path % len(SIDES)]

    @cached_property
    def switches(self) -> dict[str, tuple[int, int]]:
        """The site and side index (both from 0) of each switch."""
        locations = {
            key: (site, side) for site in range(len(self.sites)) for side, key in enumerate(pair_keys("lan/", site))
        }
        links: Counter[tuple[str, str]] = Counter()
        for _, network, start, end in self.cables:
            if start in self.nodes and end not in self.nodes and end.partition("/")[0] not in EXTERNAL_STORAGE_KEYS:
                locations.setdefault(end, (self.nodes[start], links[start, network] % len(SIDES)))
                links[start, network] += 1
        return locations

    def switch_networks(self, switch: str) -> Text:
        """Return the names of the node networks that a switch carries."""
        networks = (cable.network for cable in self.cables if cable.end == switch and cable.start in self.nodes)
        return join_labels(NETWORK_LABELS, *dict.fromkeys(networks))

    @cached_property
    def drives(self) -> dict[str, DriveLocation]:
        """The location of each guest data drive."""
        system, slots = self.design.storage_system, list[tuple[int, int]]()
        for pool, drive_group in enumerate(self.design.drive_groups):
            count = (
                drive_group.groups * drive_group.width + drive_group.specials
                if system is None
                else system.drives[pool].count
            )
            slots += [(pool, slot) for slot in range(count)]
        return {
            f"{host}/drive-{number}": DriveLocation(host, *slot)
            for host in ([self.external_storage] if self.external_storage else self.nodes)
            for number, slot in enumerate(slots, start=1)
        }

    @cached_property
    def devices(self) -> dict[str, Device]:
        """All devices that can fail, except backup servers."""
        devices = {
            device.key: device
            for device in (*self._machine_devices(), *self._network_devices(), *self._facility_devices())
        }
        for key, (host, _, _) in self.drives.items():
            title = Text("{holder}, drive {n}", holder=devices[host].title, n=key.rpartition("-")[-1])
            devices[key] = Device(key, "drive", title)
        return devices

    def _machine_devices(self) -> Iterator[Device]:
        for number, node in enumerate(self.nodes, start=1):
            yield Device(node, "node", Text("Node {n}", n=number))
        if self.witness:
            yield Device(self.witness, "witness", ROLE_LABELS[self.witness])
        if self.external_storage:
            yield Device(self.external_storage, "link", ENDPOINT_LABELS[self.external_storage])
            for side in SIDES:
                yield Device(f"{self.external_storage}/{side}", "link", Text("Storage controller or path {n}", n=side))

    def _network_devices(self) -> Iterator[Device]:
        yield Device("lan", "switch", ENDPOINT_LABELS["lan"])
        for key in self.switches:
            if key.startswith("lan/"):
                yield Device(key, "switch", Text("Existing switch {n}", n=key.removeprefix("lan/")))
            else:
                title = Text("Switch {n} ({networks})", n=key.rpartition("-")[-1], networks=self.switch_networks(key))
                yield Device(key, "switch", title)
        yield from map(cable_device, self.design.cabling)
        if len(self.sites) > 1:
            yield Device("site-link", "site-link", Text("Inter-site link"))

    def _facility_devices(self) -> Iterator[Device]:
        for site, name in enumerate(self.sites):
            title = Text("{text}", text=name) if len(self.sites) > 1 else Text("Entire server room")
            yield Device(f"site-{site + 1}", "site", title)
            for key in pair_keys("feed-", site):
                yield Device(key, "power-feed", Text("Power feed {n}", n=key.removeprefix("feed-")))
        for rack in range(self.design.racks) if self.design.racks > 1 else ():
            yield Device(f"rack-{rack + 1}", "power-feed", Text("Rack {n}", n=rack + 1))

    def _devices_at_site(self, site: int) -> set[str]:
        keys = {node for node, node_site in self.nodes.items() if node_site == site}
        keys |= {key for key, (switch_site, _) in self.switches.items() if switch_site == site}
        return keys | {key for key in (self.external_storage, self.witness) if key and key != "tie-breaker"}

    @cached_property
    def _dependencies(self) -> list[tuple[set[str], set[str]]]:
        """Pairs of causes and dependants: the dependants go down once all causes are down.

        Servers and storage systems have a power supply on each feed. This is unknown for switches, so each is assumed
        to use one feed.
        """
        existing = {key for key in self.switches if key.startswith("lan/")}
        dependencies = [({"lan"}, existing)]
        for site in range(len(self.sites)):
            dependencies += [
                ({f"site-{site + 1}"}, self._devices_at_site(site)),
                (set(pair_keys("feed-", site)), self._devices_at_site(site)),
            ]
            for side, feed in enumerate(pair_keys("feed-", site)):
                dependencies.append(
                    ({feed}, {key for key, location in self.switches.items() if location == (site, side)})
                )
        for rack in range(self.design.racks):
            switches = {key for key, (_, side) in self.switches.items() if side == rack} - existing
            dependencies.append(({f"rack-{rack + 1}"}, {*list(self.nodes)[rack :: self.design.racks], *switches}))
        if self.external_storage:
            sides = set(pair_keys(f"{self.external_storage}/"))
            if self.storage_lacks_redundancy:
                dependencies += [({side}, {self.external_storage}) for side in sides]
            dependencies += [({self.external_storage}, sides), (sides, {self.external_storage})]
        return [*dependencies, (existing, {"lan"})]

    @property
    def storage_lacks_redundancy(self) -> bool:
        """Whether the customer's storage system is specified as not redundant."""
        storage = self.design.storage
        matching = (
            system
            for system in self.answers.storage
            if (system.kind, system.usable) == (storage.layout, storage.raw_bytes)
        )
        return storage.existing and all(system.redundant is False for system in matching)

    def propagate_failure(self, failed: DeviceKeys) -> DeviceKeys:
        """Return the failed devices and all devices that go down with them."""
        down = set(failed)
        for causes, dependants in self._dependencies:
            if causes <= down:
                down |= dependants
        return frozenset(down)

    def destroyed_devices(self, failed: DeviceKeys) -> DeviceKeys:
        """Return the devices whose data may be gone; a site failure is treated as a fire."""
        return failed.union(
            *(self._devices_at_site(site) for site in range(len(self.sites)) if f"site-{site + 1}" in failed)
        )
