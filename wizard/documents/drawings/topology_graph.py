"""The content of a topology drawing before layout: sites, machines, switches and cables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import count, pairwise
from typing import Literal

from wizard.documents.formatting import MAX_NAME_LENGTH, Formatter
from wizard.documents.locations import location_name
from wizard.model.labels.names import ENDPOINT_LABELS, ROLE_LABELS, TOPOLOGY_LABELS
from wizard.model.parts.standby import describe_replication, standby_site_label
from wizard.model.parts.topology import cluster_key
from wizard.model.results.bill import NodeSet
from wizard.model.results.cabling import DiagramLink
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.design_names import cluster_label
from wizard.model.values.text import Text

DeviceKind = Literal["node", "extra", "switch", "array", "given"]
_AUXILIARY_ROLES = ("tie-breaker", "backup", "qdevice")
_MACHINE_PREFIXES = ("node", "compute", *_AUXILIARY_ROLES)
_INTER_SITE_END = "site"


@dataclass(eq=False)
class DiagramDevice:
    """A machine, switch or piece of existing equipment; it may represent several identical machines.

    ``units`` is the rack height, or ``None`` if that is unknown or the device is not part of the offer. Position and
    size are set during layout.
    """

    keys: tuple[str, ...]
    title: str
    kind: DeviceKind
    units: int | None = None
    parts: tuple[str, ...] = ()
    drives: int = 0
    multiplicity: int = 1
    owned: bool = False
    x: float = 0.0
    y: float = 0.0
    width: float = 0.0
    height: float = 0.0
    inset: float = 12.0
    """Padding on both sides for the ports of incoming cables."""

    @property
    def is_machine(self) -> bool:
        """Whether the device is drawn in the lower row, with the nodes."""
        return self.kind in ("node", "extra")


@dataclass(frozen=True)
class Wire:
    """Identical cables of one network between two devices."""

    start: DiagramDevice
    end: DiagramDevice
    network: str
    count: int
    gbps: int

    @property
    def ends(self) -> tuple[DiagramDevice, DiagramDevice]:
        """The two connected devices."""
        return self.start, self.end


@dataclass(eq=False)
class DiagramSite:
    """A site with its devices and cables; the name is empty in a single-site design."""

    name: str
    note: str = ""
    """The site's topology, if that differs between sites."""
    node_sets: tuple[NodeSet, ...] = ()
    devices: list[DiagramDevice] = field(default_factory=list)
    wires: list[Wire] = field(default_factory=list)
    replication: str = ""
    """For the standby site, the label of the replication to it."""
    is_replicated: bool = False
    """Whether the site's VMs are replicated to the standby site."""
    cluster: str = ""
    """For a room or the witness of a cluster in a fleet, the label of that cluster."""
    count: int = 1
    """Number of identical sites that this one represents."""
    location: str | None = None

    @property
    def top_devices(self) -> list[DiagramDevice]:
        """The devices in the top row, to which the machines connect."""
        return [device for device in self.devices if not device.is_machine]

    @property
    def machines(self) -> list[DiagramDevice]:
        """The nodes and auxiliary machines."""
        return [device for device in self.devices if device.is_machine]


@dataclass(frozen=True)
class TopologyGraph:
    """All sites of a design and the cables between them."""

    sites: tuple[DiagramSite, ...]
    inter_site_wires: tuple[Wire, ...] = ()

    @property
    def wires(self) -> Iterator[Wire]:
        """All cables."""
        for site in self.sites:
            yield from site.wires
        yield from self.inter_site_wires


def build_topology_graph(design: Design, formatter: Formatter) -> TopologyGraph:
    """Return the sites, devices and cables of a design, with one device per machine."""
    if design.per_site:
        return TopologyGraph(tuple(_fleet_sites(design, formatter)))
    sites = _machine_sites(design.nodes, design, formatter) or {None: DiagramSite("")}
    homes = {}
    for location in design.locations:
        if location.role == "witness" and location.name not in sites:  # the customer provides the QDevice
            homes["qdevice"] = sites[location.name] = DiagramSite(
                location_name(location.name, formatter), location=location.name
            )
    if len(sites) == 1:
        next(iter(sites.values())).name = ""
    return _connect_devices(design, list(sites.values()), formatter, homes)


def _machine_sites(node_sets: Iterable[NodeSet], design: Design, formatter: Formatter) -> dict[str | None, DiagramSite]:
    """Return the locations of some machines, with a device for each and the nodes first."""
    heights = _rack_units_by_part(design)
    sites: dict[str | None, DiagramSite] = {}
    numbers: dict[str, Iterator[int]] = {}
    for nodes in node_sets:
        site = sites.setdefault(nodes.site, DiagramSite(location_name(nodes.site, formatter), location=nodes.site))
        site.node_sets = (*site.node_sets, nodes)
        site.devices += _machine_devices(nodes, numbers.setdefault(nodes.role, count(1)), design, heights, formatter)
    for site in sites.values():
        site.devices.sort(key=lambda device: device.kind != "node")
    return sites


def _rack_units_by_part(design: Design) -> dict[str, int]:
    return {line.part: line.rack_units for line in design.bill if line.rack_units}


def _machine_devices(
    nodes: NodeSet, numbers: Iterator[int], design: Design, heights: dict[str, int], formatter: Formatter
) -> Iterator[DiagramDevice]:
    """Yield one device per machine, named as in the cabling table."""
    role = formatter.label_for(ROLE_LABELS, nodes.role)
    parts = node_part_lines(nodes, formatter)
    compute = nodes.role == "compute"
    is_only = not compute and sum(other.count for other in design.nodes if other.role == nodes.role) == 1
    data_drives = sum(drives.count for drives in nodes.drives if drives.use != "boot")
    units = heights.get(nodes.platform)
    for _ in range(nodes.count):
        number = next(numbers)
        keys: tuple[str, ...] = (f"{'node' if compute else nodes.role}-{number}",)
        if not compute and number == 1:
            keys = (*keys, nodes.role)
        title = role if is_only else f"{role} {number}"
        yield DiagramDevice(keys, title, "node" if compute else "extra", units, parts, data_drives, owned=nodes.owned)


def node_part_lines(nodes: NodeSet, formatter: Formatter) -> tuple[str, ...]:
    """Return one short line for each main part of a machine."""
    lines = [formatter.render(Text("existing"))] if nodes.owned else []
    if nodes.cpu_text and nodes.sockets:
        lines.append(f"{nodes.sockets} × {nodes.cpu_text[:MAX_NAME_LENGTH]}")
    elif nodes.platform_text:
        lines.append(formatter.part_name(nodes.platform_text)[:MAX_NAME_LENGTH])
    if nodes.cores and nodes.memory_bytes:
        lines.append(
            formatter.render(Text("{cores:core|cores} · {memory:size}", cores=nodes.cores, memory=nodes.memory_bytes))
        )
    data_drives = [drives for drives in nodes.drives if drives.use != "boot"]
    lines += [f"{drives.count} × {formatter.part_name(drives.text)[:MAX_NAME_LENGTH]}" for drives in data_drives[:2]]
    return tuple(lines)


def _connect_devices(
    design: Design, sites: list[DiagramSite], formatter: Formatter, homes: dict[str, DiagramSite]
) -> TopologyGraph:
    """Add switches and existing equipment to the sites of their machines, or to ``homes``, and create the cables."""
    site_by_key = homes | {key: site for site in sites for device in site.devices for key in device.keys}
    by_key = {key: device for site in sites for device in site.devices for key in device.keys}
    existing: dict[tuple[str, int], DiagramDevice] = {}
    purchased = {
        device.keys[0]: device for device in (*switch_devices(design, formatter), *_array_devices(design, formatter))
    }
    for link in design.links:
        for end in link.ends:
            if end in by_key or (end in ENDPOINT_LABELS and end not in purchased):
                continue
            other = link.ends[end == link.ends[0]]
            home_site = site_by_key.setdefault(end, site_by_key.get(other, sites[0]))
            by_key[end] = purchased.get(end) or DiagramDevice((end,), formatter.label_for(ROLE_LABELS, end), "extra")
            home_site.devices.append(by_key[end])
    inter_site_links: list[tuple[DiagramLink, DiagramSite]] = []
    crossing_wires: list[Wire] = []
    for link in design.links:
        home_site = next((site_by_key[end] for end in link.ends if end in site_by_key), sites[0])
        if _INTER_SITE_END in link.ends and len(sites) > 1:
            inter_site_links.append((link, home_site))
            continue
        ends = [by_key.get(end) or _existing_device(end, home_site, existing, formatter) for end in link.ends]
        wire = Wire(ends[0], ends[1], link.network, link.count, link.gbps)
        same_site = all(site_by_key.get(end, home_site) is home_site for end in link.ends)
        (home_site.wires if same_site else crossing_wires).append(wire)
    for (end, _), device in existing.items():
        if end == "array" and design.rooms:
            device.title = formatter.render(Text("Mirrored storage"))
    return TopologyGraph(tuple(sites), (*crossing_wires, *_inter_site_wires(inter_site_links, by_key)))


def _existing_device(
    end: str, site: DiagramSite, existing: dict[tuple[str, int], DiagramDevice], formatter: Formatter
) -> DiagramDevice:
    """Return the device for existing equipment at a site, creating it on first use."""
    key = (end, id(site))
    if key not in existing:
        existing[key] = DiagramDevice((end,), formatter.label_for(ENDPOINT_LABELS, end)[:MAX_NAME_LENGTH], "given")
        site.devices.append(existing[key])
    return existing[key]


def switch_devices(design: Design, formatter: Formatter) -> Iterator[DiagramDevice]:
    """Yield the purchased switches, named as in all drawings and the cabling table."""
    ends = dict.fromkeys(end for link in design.links for end in link.ends)
    keys = (end for end in ends if end not in ENDPOINT_LABELS and _strip_number(end) not in _MACHINE_PREFIXES)
    for number, key in enumerate(keys, start=1):
        line = next((line for line in design.bill if line.part in (key, _strip_number(key))), None)
        units, parts = (
            (None, ()) if line is None else (line.rack_units or None, (formatter.render(line.text)[:MAX_NAME_LENGTH],))
        )
        yield DiagramDevice((key,), f"{formatter.render(Text('Switch'))} {number}", "switch", units, parts)


def _array_devices(design: Design, formatter: Formatter) -> Iterator[DiagramDevice]:
    system = design.storage_system
    if system is not None:
        drives = (f"{group.count} × {formatter.part_name(group.text)[:MAX_NAME_LENGTH]}" for group in system.drives)
        parts = (formatter.part_name(system.text)[:MAX_NAME_LENGTH], *drives)
        drive_count = sum(group.count for group in system.drives)
        units = _rack_units_by_part(design).get(system.part)
        yield DiagramDevice(
            ("array",), formatter.label_for(ENDPOINT_LABELS, "array"), "array", units, parts, drive_count, inset=5.0
        )


def _strip_number(end: str) -> str:
    part, _, number = end.rpartition("-")
    return part if part and number.isdigit() else end


def _inter_site_wires(
    links: Sequence[tuple[DiagramLink, DiagramSite]], by_key: dict[str, DiagramDevice]
) -> Iterator[Wire]:
    """Yield the cables between sites, pairing their uplinks in order."""
    sides: dict[tuple[str, int], dict[int, list[DiagramLink]]] = {}
    for link, site in links:
        by_site = sides.setdefault((link.network, link.gbps), {})
        by_site.setdefault(id(site), []).append(link)
    for (network, gbps), by_site in sides.items():
        for near_links, far_links in pairwise(by_site.values()):
            for near, far in zip(near_links, far_links, strict=False):
                start = next(by_key[key] for key in near.ends if key in by_key)
                end = next(by_key[key] for key in far.ends if key in by_key)
                yield Wire(start, end, network, near.count, gbps)


def _fleet_sites(design: Design, formatter: Formatter) -> Iterator[DiagramSite]:
    """Yield each site and room of a fleet with the shared machines there, then the locations that have only those."""
    shared = [nodes for nodes in design.nodes if nodes.role in ("backup", "qdevice")]
    shared_sites = _machine_sites(shared, design, formatter)
    if shared_sites:
        _connect_devices(design, list(shared_sites.values()), formatter, {})
    first, *others = design.per_site
    for site in (first, *sorted(others, key=lambda site: not design.is_standby_site(site.site))):
        for room in _cluster_sites(site, formatter):
            if room.note:
                _mark_replication(room, site.site, design, formatter)
            if any(nodes.role == "qdevice" for nodes in shared):  # The QDevice host is drawn with the shared machines.
                _remove_device(room, "qdevice")
            if site.count == 1 and (shared_here := shared_sites.pop(room.location, None)) is not None:
                _merge_into(room, shared_here)
            if room.machines:
                yield room
    yield from shared_sites.values()


def _cluster_sites(site: SiteDesign, formatter: Formatter) -> Iterator[DiagramSite]:
    """Yield the locations of one cluster of a fleet: its site, or its rooms and its witness."""
    rooms = build_topology_graph(site.design, formatter).sites
    for room in rooms:
        room.location = room.location or site.site or None
        room.count = site.count
        name = cluster_key(room.location or "", site.cluster) if site.cluster or not room.location else room.location
        room.name = location_name(name, formatter, site.count)
        text = Text("Witness site of the cluster in {sites}")
        if any(machine.kind == "node" for machine in room.machines):
            room.note = formatter.label_for(TOPOLOGY_LABELS, site.topology)
            text = Text("One cluster in {sites}; automatic failover")
        if site.design.rooms:
            room.cluster = formatter.render(text.filled(sites=cluster_label(site)[:MAX_NAME_LENGTH]))
        yield room


def _remove_device(site: DiagramSite, key: str) -> None:
    """Remove a device with its cables, and the existing network if nothing else is connected to it."""
    site.wires = [wire for wire in site.wires if key not in wire.start.keys]
    connected = {device for wire in site.wires for device in wire.ends}
    site.devices = [
        device for device in site.devices if key not in device.keys and (device.kind != "given" or device in connected)
    ]


def _mark_replication(site: DiagramSite, name: str, design: Design, formatter: Formatter) -> None:
    if (standby := design.standby) is None:
        return
    site.is_replicated = any(link.site == name for link in standby.links)
    if design.is_standby_site(name):
        text = Text("{replication}; manual failover")
        if (sources := sum(link.count for link in standby.links)) > 1:
            text = Text("From {n:site|sites}: {replication}; manual failover")
        site.name = formatter.render(standby_site_label(site.name))
        site.replication = formatter.render(text.filled(replication=describe_replication(standby), n=sources))


def _merge_into(site: DiagramSite, other: DiagramSite) -> None:
    """Add the machines of ``other`` to a site, reusing the existing equipment that both have."""
    # A backup server cabled to the site's switches is already present as a name-only placeholder.
    servers = {key: device for device in other.machines for key in device.keys if key.startswith("backup")}
    site.devices = [device for device in site.devices if device.keys[0] not in servers]
    site.wires = [replace(wire, start=servers.get(wire.start.keys[0], wire.start)) for wire in site.wires]
    top_devices = {device.keys: device for device in site.devices if not device.is_machine}
    replacements = {device: top_devices.get(device.keys, device) for device in other.devices}
    site.node_sets += other.node_sets
    site.devices += [device for device, kept in replacements.items() if kept is device]
    site.wires += [Wire(replacements[w.start], replacements[w.end], w.network, w.count, w.gbps) for w in other.wires]
    site.devices.sort(key=lambda device: not device.is_machine)


_ROLES_OF_COLLAPSED_KINDS = {"node": "compute", "extra": "backup"}
"""Of the machines without VMs, a location has several identical ones only for backups."""


def collapse_identical_nodes(site: DiagramSite, formatter: Formatter) -> DiagramSite:
    """Return a copy of a site in which one machine represents each run of identical nodes or backup servers."""
    representatives: dict[DiagramDevice, DiagramDevice] = {}
    last: DiagramDevice | None = None
    for device in site.devices:
        if last is None or (last.kind, last.parts, last.units) != (device.kind, device.parts, device.units):
            last = replace(device) if device.kind in _ROLES_OF_COLLAPSED_KINDS else None
        representatives[device] = last or device
    for device, representative in representatives.items():
        if representative is not device and device.keys != representative.keys:
            representative.multiplicity += 1
    for representative in representatives.values():
        if representative.multiplicity > 1:
            role = formatter.label_for(ROLE_LABELS, _ROLES_OF_COLLAPSED_KINDS[representative.kind])
            representative.title = formatter.render(Text("{n} × {role}", n=representative.multiplicity, role=role))
    wires = dict.fromkeys(
        Wire(representatives[wire.start], representatives[wire.end], wire.network, wire.count, wire.gbps)
        for wire in site.wires
    )
    remaining = [wire for wire in wires if wire.start is not wire.end]
    return replace(site, devices=list(dict.fromkeys(representatives.values())), wires=remaining)
