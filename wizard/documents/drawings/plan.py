"""The content of a topology drawing before layout: sites, machines, switches and cables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Literal

from wizard.documents.words import NAME, Voice
from wizard.model.assessment import Design, NodeSet
from wizard.model.cabling import DiagramLink
from wizard.model.names import PLACES, ROLES, TOPOLOGIES
from wizard.model.text import Text

Kind = Literal["node", "extra", "switch", "array", "given"]
_EXTRAS = ("tie-breaker", "backup", "qdevice")
_MACHINES = ("node", "compute", *_EXTRAS)
_ACROSS = "site"


@dataclass(eq=False)
class Device:
    """A machine, switch or piece of existing equipment; it may represent several identical machines.

    ``units`` is the rack height, or ``None`` if that is unknown or the device is not part of the offer. Position and
    size are set during layout.
    """

    keys: tuple[str, ...]
    title: str
    kind: Kind
    units: int | None = None
    parts: tuple[str, ...] = ()
    drives: int = 0
    stands_for: int = 1
    x: float = 0.0
    y: float = 0.0
    width: float = 0.0
    height: float = 0.0
    inset: float = 12.0
    """Padding on both sides for the ports of incoming cables."""

    @property
    def machine(self) -> bool:
        """Whether the device is drawn in the lower row, with the nodes."""
        return self.kind in ("node", "extra")


@dataclass(frozen=True)
class Wire:
    """Identical cables of one network between two devices."""

    start: Device
    end: Device
    network: str
    count: int
    gbps: int

    @property
    def ends(self) -> tuple[Device, Device]:
        """The two connected devices."""
        return self.start, self.end


@dataclass(eq=False)
class Ground:
    """A site with its devices and cables; the name is empty in a single-site design."""

    name: str
    note: str = ""
    """The site's topology, if that differs between sites."""
    sets: tuple[NodeSet, ...] = ()
    devices: list[Device] = field(default_factory=list)
    wires: list[Wire] = field(default_factory=list)
    alike: tuple[str, ...] = ()
    """Names of the other sites that this one represents."""

    @property
    def tops(self) -> list[Device]:
        """The devices in the top row, to which the machines connect."""
        return [device for device in self.devices if not device.machine]

    @property
    def machines(self) -> list[Device]:
        """The nodes and auxiliary machines."""
        return [device for device in self.devices if device.machine]


@dataclass(frozen=True)
class Plan:
    """All sites of a design and the cables between them."""

    grounds: tuple[Ground, ...]
    across: tuple[Wire, ...] = ()

    @property
    def wires(self) -> Iterator[Wire]:
        """All cables."""
        for ground in self.grounds:
            yield from ground.wires
        yield from self.across


def plan(design: Design, voice: Voice) -> Plan:
    """Return the sites, devices and cables of a design, with one device per machine."""
    if design.per_site:
        return Plan(tuple(_fleet(design, voice)))
    heights = _heights(design)
    named = len({nodes.site for nodes in design.nodes}) > 1
    grounds: dict[str | None, Ground] = {}
    numbers: dict[str, Iterator[int]] = {}
    for nodes in design.nodes:
        ground = grounds.setdefault(nodes.site, Ground((nodes.site or "")[:NAME] if named else ""))
        ground.sets = (*ground.sets, nodes)
        ground.devices += _machines(nodes, numbers.setdefault(nodes.role, count(1)), design, heights, voice)
    for ground in grounds.values():
        ground.devices.sort(key=lambda device: device.kind != "node")
    return _cabled(design, list(grounds.values()) or [Ground("")], voice)


def _heights(design: Design) -> dict[str, int]:
    return {line.part: line.rack_units for line in design.bill if line.rack_units}


def _machines(
    nodes: NodeSet, numbers: Iterator[int], design: Design, heights: dict[str, int], voice: Voice
) -> Iterator[Device]:
    """Yield one device per machine, named as in the cabling table."""
    role, parts = voice.name(ROLES, nodes.role), part_lines(nodes, voice)
    compute = nodes.role == "compute"
    alone = not compute and sum(each.count for each in design.nodes if each.role == nodes.role) == 1
    data = sum(drives.count for drives in nodes.drives if drives.use != "boot")
    units = heights.get(nodes.platform)
    for _ in range(nodes.count):
        number = next(numbers)
        keys: tuple[str, ...] = (f"{'node' if compute else nodes.role}-{number}",)
        if not compute and number == 1:
            keys = (*keys, nodes.role)
        title = role if alone else f"{role} {number}"
        yield Device(keys, title, "node" if compute else "extra", units, parts, data)


def part_lines(nodes: NodeSet, voice: Voice) -> tuple[str, ...]:
    """Return one short line for each main part of a machine."""
    lines = []
    if nodes.cpu_text and nodes.sockets:
        lines.append(f"{nodes.sockets} × {nodes.cpu_text[:NAME]}")
    elif nodes.platform_text:
        lines.append(voice.part(nodes.platform_text)[:NAME])
    if nodes.cores and nodes.memory_bytes:
        lines.append(
            voice.say(Text("{cores:core|cores} · {memory:size}", cores=nodes.cores, memory=nodes.memory_bytes))
        )
    data = [drives for drives in nodes.drives if drives.use != "boot"]
    lines += [f"{drives.count} × {voice.part(drives.text)[:NAME]}" for drives in data[:2]]
    return tuple(lines)


def _cabled(design: Design, grounds: list[Ground], voice: Voice) -> Plan:
    """Add switches and existing equipment to the sites of their machines, and create the cables."""
    homes = {key: ground for ground in grounds for device in ground.devices for key in device.keys}
    by_key = {key: device for ground in grounds for device in ground.devices for key in device.keys}
    given: dict[tuple[str, int], Device] = {}
    bought = {device.keys[0]: device for device in (*switches(design, voice), *_array(design, voice))}
    for link in design.links:
        for end in link.ends:
            if end in by_key or (end in PLACES and end not in bought):
                continue
            other = link.ends[end == link.ends[0]]
            home = homes.setdefault(end, homes.get(other, grounds[0]))
            by_key[end] = bought.get(end) or Device((end,), voice.name(ROLES, end), "extra")
            home.devices.append(by_key[end])
    across: list[tuple[DiagramLink, Ground]] = []
    laid: list[Wire] = []
    for link in design.links:
        home = next((homes[end] for end in link.ends if end in homes), grounds[0])
        if _ACROSS in link.ends and len(grounds) > 1:
            across.append((link, home))
            continue
        ends = [by_key.get(end) or _given(end, home, given, voice) for end in link.ends]
        wire = Wire(ends[0], ends[1], link.network, link.count, link.gbps)
        same = all(homes.get(end, home) is home for end in link.ends)
        (home.wires if same else laid).append(wire)
    return Plan(tuple(grounds), (*laid, *_joined(across, by_key)))


def _given(end: str, home: Ground, given: dict[tuple[str, int], Device], voice: Voice) -> Device:
    """Return the device for existing equipment at a site, creating it on first use."""
    place = (end, id(home))
    if place not in given:
        given[place] = Device((end,), voice.name(PLACES, end)[:NAME], "given")
        home.devices.append(given[place])
    return given[place]


def switches(design: Design, voice: Voice) -> Iterator[Device]:
    """Yield the purchased switches, named as in all drawings and the cabling table."""
    ends = dict.fromkeys(end for link in design.links for end in link.ends)
    keys = (end for end in ends if end not in PLACES and _part(end) not in _MACHINES)
    for number, key in enumerate(keys, start=1):
        line = next((line for line in design.bill if line.part in (key, _part(key))), None)
        units, parts = (None, ()) if line is None else (line.rack_units or None, (voice.say(line.text)[:NAME],))
        yield Device((key,), f"{voice.say(Text('Switch'))} {number}", "switch", units, parts)


def _array(design: Design, voice: Voice) -> Iterator[Device]:
    system = design.storage_system
    if system is not None:
        drives = (f"{one.count} × {voice.part(one.text)[:NAME]}" for one in system.drives)
        parts, filled = (voice.part(system.text)[:NAME], *drives), sum(one.count for one in system.drives)
        units = _heights(design).get(system.part)
        yield Device(("array",), voice.name(PLACES, "array"), "array", units, parts, filled, inset=5.0)


def _part(end: str) -> str:
    part, _, number = end.rpartition("-")
    return part if part and number.isdigit() else end


def _joined(across: Sequence[tuple[DiagramLink, Ground]], by_key: dict[str, Device]) -> Iterator[Wire]:
    """Yield the cables between sites, pairing their uplinks in order."""
    sides: dict[tuple[str, int], dict[int, list[DiagramLink]]] = {}
    for link, home in across:
        sides.setdefault((link.network, link.gbps), {}).setdefault(id(home), []).append(link)
    for (network, gbps), homes in sides.items():
        first, *others = homes.values()
        for other in others:
            for one, two in zip(first, other, strict=False):
                start, end = (next(by_key[key] for key in link.ends if key in by_key) for link in (one, two))
                yield Wire(start, end, network, one.count, gbps)


def _fleet(design: Design, voice: Voice) -> Iterator[Ground]:
    """Yield each site of a fleet as its own design, plus the shared machines located there."""
    own = Counter(nodes for site in design.per_site for nodes in site.design.nodes)
    shared = [nodes for nodes in design.nodes if nodes.role != "compute" and not own[nodes]]
    bought = any(nodes.role == "qdevice" for nodes in shared)
    heights = _heights(design)
    numbers: dict[str, Iterator[int]] = {}
    rest: dict[str | None, Ground] = {}
    for nodes in shared:
        ground = rest.setdefault(nodes.site, Ground(voice.say(Text("For all sites"))))
        ground.sets = (*ground.sets, nodes)
        ground.devices += _machines(nodes, numbers.setdefault(nodes.role, count(1)), design, heights, voice)
    parts = _cabled(design, list(rest.values()), voice).grounds if rest else ()
    for site in design.per_site:
        ground, *_ = plan(site.design, voice).grounds
        ground.name, ground.note = site.site[:NAME], voice.name(TOPOLOGIES, site.topology)
        if bought:  # The QDevice host is drawn with the shared machines.
            ground.wires = [wire for wire in ground.wires if wire.network != "qdevice"]
            ground.devices = [device for device in ground.devices if "qdevice" not in device.keys]
        if (beside := rest.pop(site.site, None)) is not None:
            _add(ground, beside)
        yield ground
    yield from (ground for ground in parts if ground in rest.values())


def _add(ground: Ground, other: Ground) -> None:
    """Add the machines of ``other`` to a site, reusing the existing equipment that both have."""
    # A backup server cabled to the site's switches is already present as a name-only placeholder.
    servers = {key: device for device in other.machines for key in device.keys if key.startswith("backup")}
    ground.devices = [device for device in ground.devices if device.keys[0] not in servers]
    ground.wires = [replace(wire, start=servers.get(wire.start.keys[0], wire.start)) for wire in ground.wires]
    known = {device.keys: device for device in ground.devices if not device.machine}
    same = {device: known.get(device.keys, device) for device in other.devices}
    ground.sets += other.sets
    ground.devices += [device for device, kept in same.items() if kept is device]
    ground.wires += [Wire(same[w.start], same[w.end], w.network, w.count, w.gbps) for w in other.wires]
    ground.devices.sort(key=lambda device: not device.machine)


def merged(ground: Ground, voice: Voice) -> Ground:
    """Return a copy of a site in which one node represents each run of identical nodes."""
    kept: dict[Device, Device] = {}
    last: Device | None = None
    for device in ground.devices:
        if last is None or device.kind != "node" or (last.parts, last.units) != (device.parts, device.units):
            last = replace(device) if device.kind == "node" else None
        kept[device] = last or device
    for device, stands in kept.items():
        if stands is not device and device.keys != stands.keys:
            stands.stands_for += 1
    for stands in kept.values():
        if stands.stands_for > 1:
            stands.title = voice.say(Text("{n} × {role}", n=stands.stands_for, role=voice.name(ROLES, "compute")))
    wires = dict.fromkeys(
        Wire(kept[wire.start], kept[wire.end], wire.network, wire.count, wire.gbps) for wire in ground.wires
    )
    between = [wire for wire in wires if wire.start is not wire.end]
    return replace(ground, devices=list(dict.fromkeys(kept.values())), wires=between)
