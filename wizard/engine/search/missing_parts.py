"""Name the parts that a design needs and the price list lacks, exactly enough to ask a supplier for them."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.engine.compute.chassis import chassis_limits, find_slot_shortage
from wizard.model.labels.names import INTERFACE_NAMES, join_texts, short_part_name
from wizard.model.parts.catalogue import OPTION_TYPES, Adapter, Cable, Drive, MemoryModule, Part, QuorumHost, Slot
from wizard.model.parts.configuration import Configuration, components_of
from wizard.model.parts.node_group import NodeGroup
from wizard.model.values.text import Text
from wizard.model.values.units import GB, GIB, TB

MissingParts = dict[str, dict[str, Text]]
"""By catalogue list, the name of each part without a valid price, and what a product must be to take its place."""


def describe_requirement(part: Part, configuration: Configuration, *, names_server: bool) -> Text:
    """Return what a product must be to replace a part of some hardware; with ``names_server``, also where it goes."""
    installed = next((one.part for one in components_of(configuration) if one.part.id == part.id), part)
    machines = [one for one in _machines(configuration) if any(own.part == installed for own in one.components())]
    if isinstance(installed, Adapter) and machines:
        installed = _for_free_slots(installed, machines[0])
    text = Text("{name:part}", name=part.full_name) if part.number else _specification(installed)
    if not (names_server and isinstance(part, OPTION_TYPES)):
        return text
    names = dict.fromkeys(map(_model_name, machines))
    servers = join_texts(Text("{name:part}", name=name) for name in names if name)
    return Text("{part} for {servers}", part=text, servers=servers) if any(names) else text


def _for_free_slots(card: Adapter, machine: NodeGroup) -> Adapter:
    """Return a card class with only those of its slots that a machine has left for it."""
    if machine.chassis is None:
        return card
    limits = chassis_limits(machine.chassis.part, machine.sockets or 1)

    def fits(slot: Slot) -> bool:
        narrowed = card.model_copy(update={"slots": (slot,)})
        cards = (one.changed(part=narrowed) if one.part == card else one for one in machine.expansion_cards)
        return find_slot_shortage(limits, cards) is None

    return card.model_copy(update={"slots": tuple(filter(fits, card.slots)) or card.slots})


def _model_name(machine: NodeGroup) -> str:
    if machine.chassis:
        return short_part_name(machine.chassis.part)
    return machine.server.name if machine.server else ""


def _machines(configuration: Configuration) -> Iterator[NodeGroup]:
    for cluster in configuration.clusters:
        yield from filter(None, (*cluster.groups, cluster.tie_breaker))
    yield from (build.servers for build in configuration.backup.builds) if configuration.backup else ()


def _specification(part: Part) -> Text:
    match part:
        case Cable() if part.connector in ("SFP+", "SFP28", "QSFP28"):
            text = Text("{gbps} Gbit/s {kind} cable, {metres:number} m")
            return text.filled(gbps=part.gbps, kind="AOC" if "AOC" in part.name else "DAC", metres=part.metres)
        case Cable() if part.connector == "RJ45":
            return Text("Cat6A patch cable, {metres:number} m", metres=part.metres)
        case MemoryModule():
            return Text("{size} GB {type} module", size=part.size // GIB, type=part.type)
        case Adapter():
            ports = part.ports
            slots = "/".join("PCIe" if slot == "pcie" else "OCP" for slot in part.slots)
            text = Text("{slots} card with {n} × {gbps} Gbit/s {connector}")
            return text.filled(slots=slots, n=ports.count, gbps=ports.gbps, connector=ports.connector)
        case QuorumHost():
            return Text("QDevice host")
        case Drive() if type(part) is Drive:
            return _drive_specification(part)
    return Text("{name:part}", name=part.full_name)


def _drive_specification(drive: Drive) -> Text:
    size = Text("{n:number} TB", n=round(Fraction(drive.bytes, TB), 2))
    if drive.bytes < TB:
        size = Text("{n:number} GB", n=drive.bytes // GB)
    if drive.kind == "hdd":
        return Text("{size} enterprise hard disk", size=size)
    text = Text("{size} {interface} SSD", size=size, interface=INTERFACE_NAMES[drive.interface])
    return text if drive.dwpd is None else Text("{drive} with {dwpd:number} DWPD", drive=text, dwpd=drive.dwpd)


def describe_missing_prices(missing: MissingParts) -> Text:
    """Name the parts that the vendor has no price for."""
    return Text(
        "The price list lacks these or equivalent parts: {parts}.",
        parts=join_texts(dict.fromkeys(text for parts in missing.values() for text in parts.values()), "; "),
    )
