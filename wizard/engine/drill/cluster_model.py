"""A cluster modelled as devices that can fail, and the dependencies between them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.compute.placement import NodeSize
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import ClusterRequest, as_taken_over
from wizard.engine.requirements.grown_demand import Demand, project_demand
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import ENDPOINT_LABELS, NETWORK_LABELS, ROLE_LABELS, join_labels
from wizard.model.parts.erasure import Chunks, chunks_of
from wizard.model.parts.topology import Topology
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.failures import Device, DriveGroups
from wizard.model.results.location import RING_SITES
from wizard.model.results.pools import Storage
from wizard.model.results.switch_numbers import switch_numbers
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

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
    count: int = 1
    """Number of identical branches, of which this is one."""

    @cached_property
    def replicated_groups(self) -> tuple[GuestGroup, ...]:
        """The guests that another site takes over, with the anti-affinity that applies there."""
        return tuple(as_taken_over(group, self.count) for group in self.groups if group.standby)

    @cached_property
    def node_sets(self) -> dict[str, NodeSet]:
        """The node set of each compute node, by node key."""
        sets = (node_set for node_set in self.design.nodes if node_set.role == "compute" for _ in range(node_set.count))
        return {f"node-{number}": node_set for number, node_set in enumerate(sets, start=1)}

    @cached_property
    def sites(self) -> list[str | None]:
        """Names of the sites with nodes."""
        names = list(dict.fromkeys(node_set.site for node_set in self.node_sets.values()))
        return names if self.is_stretch else [name for name in names if name] or names[:1]

    @cached_property
    def site_keys(self) -> tuple[str, ...]:
        return tuple(f"site-{number}" for number in range(1, len(self.sites) + 1))

    @property
    def wan_link(self) -> str:
        """The key of the link to the other sites of a fleet."""
        return "wan-link" if len(self.sites) > 1 else "site-link"

    @cached_property
    def nodes(self) -> dict[str, int]:
        """The index (from 0) of each compute node's site, by node key."""
        indices = {name: index for index, name in enumerate(self.sites)}
        return {node: indices.get(node_set.site, 0) for node, node_set in self.node_sets.items()}

    @cached_property
    def node_sizes(self) -> dict[str, NodeSize]:
        """The memory and vCPUs that each node provides to guests."""
        return {
            node: NodeSize(node_set.guest_memory_bytes, node_set.guest_cores * self.demand.vcpus_per_core)
            for node, node_set in self.node_sets.items()
        }

    @cached_property
    def hardware_classes(self) -> dict[str, int]:
        """A number for each node, shared by the nodes with the same cores, memory and drives."""
        numbers: dict[object, int] = {}
        return {
            node: numbers.setdefault((self.node_sizes[node], node_set.drive_groups), len(numbers))
            for node, node_set in self.node_sets.items()
        }

    @cached_property
    def has_equal_nodes(self) -> bool:
        return not any(self.hardware_classes.values())

    @cached_property
    def pool_drives(self) -> list[dict[str, DriveGroups]]:
        """For each pool, the drives of the nodes or storage system that hold it; empty if no drive is known."""
        if not self.design.storage.specified:
            return []
        by_host = (
            {self.external_storage: self.design.drive_groups}
            if self.external_storage
            else {node: node_set.drive_groups for node, node_set in self.node_sets.items()}
        )
        return [
            {host: pools[pool] for host, pools in by_host.items() if pool < len(pools) and pools[pool].groups}
            for pool in range(max(map(len, by_host.values())))
        ]

    @cached_property
    def pool_nodes(self) -> list[DeviceKeys]:
        """For each pool, the nodes that can run its guests: all if it is shared, otherwise those with its drives."""
        if self.uses_ceph or self.external_storage or not self.pool_drives:
            return [frozenset(self.nodes)] * max(1, len(self.pool_drives))
        return [frozenset(hosts) for hosts in self.pool_drives]

    def pools_on(self, pool: int) -> list[Storage]:
        """Return the figures of the pools on one set of drives; Ceph can have an erasure-coded one beside the first."""
        pools = self.design.storage.pools or (self.design.storage,)
        return [pools[pool], *(other for other in pools if other.shares_drives and other.medium == pools[pool].medium)]

    def erasure_on(self, pool: int) -> Chunks | None:
        """Return the profile of the erasure-coded pool on one set of drives, if there is one."""
        for storage in self.pools_on(pool):
            if storage.erasure:
                return chunks_of(storage.erasure)
        return None

    @property
    def storage_is_unspecified(self) -> bool:
        return not self.design.storage.pools and not self.design.storage.usable_bytes

    @property
    def copies(self) -> int:
        """The number of copies of the data; unspecified storage has at least one."""
        return max(1, self.design.storage.copies)

    @cached_property
    def failure_domains(self) -> list[list[str]]:
        """The nodes of each failure domain (site or rack); each domain holds an equal share of Ceph's copies."""
        nodes = list(self.nodes)
        racks = self.design.racks
        if 1 < racks < len(nodes):
            return [nodes[rack::racks] for rack in range(racks)]
        return [[node for node in nodes if self.nodes[node] == site] for site in range(len(self.sites))]

    @cached_property
    def monitor_nodes(self) -> DeviceKeys:
        """Nodes with a Ceph monitor: the first ones of each site. The tie-breaker has an additional one."""
        per_site = (self.design.quorum.monitors or 0) // len(self.sites)
        by_site = ([node for node in self.nodes if self.nodes[node] == site] for site in range(len(self.sites)))
        return frozenset(node for nodes in by_site for node in nodes[:per_site])

    @property
    def uses_ceph(self) -> bool:
        return self.design.storage.min_size is not None

    @property
    def is_stretch(self) -> bool:
        """Whether Ceph runs in stretch mode."""
        return self.design.topology is Topology.STRETCH_CEPH

    @property
    def has_ha(self) -> bool:
        """Whether HA restarts guests."""
        return self.design.compute.failures_tolerated > 0 and self.demand.uses_ha

    @property
    def restarts_manually(self) -> bool:
        """Whether an administrator starts the guests of a failed node on the others."""
        return self.design.recovery.manual_restart

    @cached_property
    def witness(self) -> str | None:
        """The key of the external vote (tie-breaker or QDevice), if there is one."""
        if self.design.quorum.tie_breaker:
            return "tie-breaker"
        return "qdevice" if self.design.quorum.qdevice else None

    @cached_property
    def external_storage(self) -> str | None:
        """The key of the external storage, if there is any."""
        if self.design.storage.kind != "external":
            return None
        runs = (*self.design.cabling, *self.design.assumed_cabling)
        return "pool" if any(run.end.device == "pool" for run in runs) else "array"

    @cached_property
    def cables(self) -> list[CableLink]:
        """The known cables; the customer's switches at a site without nodes have the key ``far``."""
        return [self._cable_link(run) for run in self.design.cabling]

    @cached_property
    def assumed_cables(self) -> list[CableLink]:
        """The assumed cables, which never fail. One that names no side of a redundant pair reaches both.

        A link that shares a known cable fails with that cable.
        """
        links = []
        for run in self.design.assumed_cabling:
            if host := self._shared_cable(run):
                links.append(self._cable_link(replace(host, network=run.network)))
                continue
            if run.end.path:
                links.append(self._cable_link(run))
                continue
            for side in SIDES:
                run_to_side = replace(run, end=replace(run.end, path=side))
                links.append(self._cable_link(run_to_side))
        return list(dict.fromkeys(links))

    def _shared_cable(self, link: CableRun) -> CableRun | None:
        """Return the known cable of another network that carries a link, if there is one."""
        if not link.shares:
            return None
        route = (link.shares, link.start.device, link.end.device, link.end.path)
        for run in self.design.cabling:
            if (run.network, run.start.device, run.end.device, run.end.path) == route:
                return run
        return None

    def _cable_link(self, run: CableRun) -> CableLink:
        start = self._endpoint_key(run.start, run)
        end = self._endpoint_key(run.end, run)
        return CableLink(f"cable-{run.number}", run.network, start, end)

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
        site = self.nodes.get(run.start.device, 0)
        if len(self.sites) > 1 and run.start.device not in self.nodes:
            if run.site not in self.sites:
                return "far"
            site = self.sites.index(run.site)
        return pair_keys(f"{end.device}/", site)[path % len(SIDES)]

    @cached_property
    def switches(self) -> dict[str, tuple[int, int]]:
        """The site and side index (both from 0) of each switch."""
        locations = {
            key: (site, side) for site in range(len(self.sites)) for side, key in enumerate(pair_keys("lan/", site))
        }
        links: Counter[tuple[str, str]] = Counter()
        for _, network, start, end in (*self.cables, *self.assumed_cables):
            if start in self.nodes and end not in self.nodes and end.partition("/")[0] not in EXTERNAL_STORAGE_KEYS:
                locations.setdefault(end, (self.nodes[start], links[start, network] % len(SIDES)))
                links[start, network] += 1
        return locations

    @cached_property
    def known_switches(self) -> list[str]:
        """The switches whose failure can be simulated, because it does not rest on assumed cables alone."""
        unknown = {cable.end for cable in self.assumed_cables}
        unknown -= {cable.end for cable in self.cables if cable.start in self.nodes}
        return [key for key in self.switches if key not in unknown]

    @property
    def knows_lan_switches(self) -> bool:
        return set(pair_keys("lan/")).issubset(self.known_switches)

    def switch_networks(self, switch: str) -> Text:
        """Return the names of the node networks that a switch carries."""
        networks = (cable.network for cable in self.cables if cable.end == switch and cable.start in self.nodes)
        return join_labels(NETWORK_LABELS, *dict.fromkeys(networks))

    @cached_property
    def drives(self) -> dict[str, DriveLocation]:
        """The location of each guest data drive."""
        if self.external_storage:
            return self._drives_of(self.external_storage)
        locations = dict[str, DriveLocation]()
        for node in self.nodes:
            locations |= self._drives_of(node)
        return locations

    def _drives_of(self, host: str) -> dict[str, DriveLocation]:
        """Return the drives of a node or storage system by key; they are numbered across its pools."""
        system = self.design.storage_system
        locations: list[DriveLocation] = []
        for pool, drives_by_host in enumerate(self.pool_drives):
            drives = drives_by_host.get(host)
            if not drives:
                continue
            count = system.drives[pool].count if system else drives.groups * drives.width + drives.specials
            locations += [DriveLocation(host, pool, slot) for slot in range(count)]
        return {f"{host}/drive-{number}": location for number, location in enumerate(locations, start=1)}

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
        if self.knows_lan_switches:
            yield Device("lan", "switch", ENDPOINT_LABELS["lan"])
        numbers = switch_numbers(self.design)
        for key in self.known_switches:
            if key.startswith("lan/"):
                yield Device(key, "switch", Text("Existing switch {n}", n=key.removeprefix("lan/")))
            else:
                title = Text("Switch {n} ({networks})", n=numbers[key], networks=self.switch_networks(key))
                yield Device(key, "switch", title)
        yield from map(cable_device, self.design.cabling)
        if len(self.sites) == RING_SITES:  # If only one link of a ring is cut, the other two carry its traffic.
            yield Device("site-link", "site-link", Text("Both links of {site}", site=self.sites[0]))
        elif len(self.sites) > 1:
            yield Device("site-link", "site-link", Text("Inter-site link"))

    def _facility_devices(self) -> Iterator[Device]:
        for site, name in enumerate(self.sites):
            title = Text("{text}", text=name) if len(self.sites) > 1 else Text("Entire server room")
            yield Device(f"site-{site + 1}", "site", title)
            for key in pair_keys("feed-", site):
                yield Device(key, "power-feed", Text("Power feed {n}", n=key.removeprefix("feed-")))
        if self.design.racks > 1:
            for number in range(1, self.design.racks + 1):
                yield Device(f"rack-{number}", "power-feed", Text("Rack {n}", n=number))

    def _devices_at_site(self, site: int) -> set[str]:
        keys = {node for node, node_site in self.nodes.items() if node_site == site}
        keys |= {key for key, (switch_site, _) in self.switches.items() if switch_site == site}
        if len(self.sites) > 1:  # the witness is at a third location, and external storage is mirrored
            return keys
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
            dependencies.append((set(self.site_keys), {self.external_storage}))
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
        lost_sites = [site for site, key in enumerate(self.site_keys) if key in failed]
        storage = [self.external_storage] if self.external_storage and len(lost_sites) == len(self.sites) else []
        return failed.union(storage, *map(self._devices_at_site, lost_sites))


def build_site_models(
    per_site: Sequence[SiteDesign], requests: Sequence[ClusterRequest], answers: Answers, rules: Rulebook
) -> Iterator[ClusterModel]:
    """Yield the model of each cluster of a fleet."""
    for site, request in zip(per_site, requests, strict=True):
        # The drill names the site, which a request leaves out if it is a single one.
        local = replace(request.answers, sites=request.rooms, quorum_host=answers.quorum_host)
        demand = project_demand(local, Ledger(rules))
        yield ClusterModel(site.design, local, demand, request.own_groups, rules, site.count)
