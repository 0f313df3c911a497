"""The technical data of a server that a vendor has configured, from the rows of its quote."""

from __future__ import annotations

import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from pydantic import ValidationError

from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import (
    MAX_CONTENT_COUNT,
    Adapter,
    BootDevice,
    Catalogue,
    ConfiguredPlatform,
    Controller,
    Cpu,
    Drive,
    Gpu,
    MemoryModule,
    Part,
    ServerContent,
)
from wizard.model.parts.configuration import MAX_NODES
from wizard.model.parts.node_group import MAX_POOL_DRIVES, STORAGE_MEDIA, Drives, NodeGroup, PoolLayout
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.parts.warranty import parse_warranty
from wizard.model.sales.selling_price import NO_EDIT
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div
from wizard.prices.parts.described_parts import sketch_part, with_cpu_families
from wizard.prices.parts.new_parts import DEFINING_ATTRIBUTES
from wizard.prices.parts.part_matching import named_gpu
from wizard.prices.parts.part_sketches import PART_MODELS, PartSketch, Values, sketch_of
from wizard.prices.parts.products import part_id_from
from wizard.prices.reading.part_attributes import read_accessory
from wizard.prices.reading.part_descriptions import describe_part
from wizard.prices.reading.part_vocabulary import normalise_description
from wizard.prices.reading.quotes.accessories import listed_accessories
from wizard.prices.reading.quotes.contents import is_warranty

ID_PREFIX: Final = "quoted-"
_NOT_A_CONTROLLER: Final = re.compile(r"\bm\.2|\bno raid|\braid ?-?\d{1,2}\b(?!-)|unconfigured|on-?board|software")
"""Rows that mention RAID but are no controller card, such as “raid 5”, “no raid” or “m.2 boot kit”."""
_ONBOARD: Final = re.compile(r"\b(?:on-?board|lom)\b", re.IGNORECASE)
_MAINBOARD: Final = re.compile(r"^.*(?:mother|main)board (?:with|mit) ", re.IGNORECASE)
"""The start of “R660 Motherboard with Broadcom 5720”, up to the name of the onboard adapter."""
_CHASSIS: Final = re.compile(r"chassis|gehäuse", re.IGNORECASE)
_HEIGHT: Final = re.compile(r"\b[1-8] ?(?:U|HE)\b.*(?:\d ?x ?[23][.,]5|[SL]FF)")
CONTENT_GROUPS: Final = ("cpus", "memory", "drives", "boot_devices", "adapters", "controllers", "gpus")


@dataclass(frozen=True, slots=True)
class ConfiguredServer:
    """A quote with the technical data of its chassis and contents."""

    quote: ServerQuote
    chassis: PartSketch
    parts: Mapping[str, PartSketch | None]
    """The part for the text of each content; None for one that is only listed."""

    @property
    def missing_groups(self) -> tuple[str, ...]:
        """The kinds of part that every server needs, and that no content is known to be."""
        installed = {part.group for part in self.parts.values() if part is not None}
        return tuple(group for group in ("cpus", "memory", "boot_devices") if self.parts and group not in installed)

    def likely_content(self, group: str) -> str | None:
        """Return the listed content that has the first word of a missing kind of part, such as “boot”."""
        word = group.partition("_")[0].removesuffix("s")
        return next((text for text, part in self.parts.items() if part is None and word in text.casefold()), None)


def with_service(server: ConfiguredServer, service: ServerQuote) -> ConfiguredServer:
    """Return a server with a service among its contents and in its price. The longer warranty becomes its own.

    Raises
    ------
    InputFault
        If the service does not divide among the servers.
    """
    quote = server.quote
    if not 0 < quote.count <= service.count <= MAX_CONTENT_COUNT or service.count % quote.count:
        text = Text("“{name}” does not divide among {n:server|servers}. Change its quantity or its role.")
        raise InputFault(text.filled(name=service.name, n=quote.count))
    content = ServerContent(count=service.count // quote.count, text=service.name or "-", number=service.number)
    price = (quote.unit_net or ZERO) + content.count * (service.unit_net or ZERO)
    quote = replace(quote, contents=(*quote.contents, content), unit_net=price)
    if is_warranty(service.name) and _warranty_months(service.name) >= _warranty_months(quote.warranty):
        quote = replace(quote, warranty=service.name)
    return replace(server, quote=quote)


def _warranty_months(text: str) -> int:
    warranty = parse_warranty(text)
    return 0 if warranty is None else warranty.months


def sketch_content(text: str, server_name: str, catalogue: Catalogue) -> PartSketch | None:
    """Return the part that a content describes, or None if it plays no part in the evaluation."""
    own_text = text
    if _CHASSIS.search(text):
        return None
    if _ONBOARD.search(text) and describe_part(own_text := f"{_MAINBOARD.sub('', text)} NIC").gbps is None:
        own_text = text
    if own_text == text and describe_part(text).kind == "server":  # rows often begin with the server's model
        shared = set(server_name.casefold().split())
        own_text = " ".join(word for word in text.split() if word.casefold() not in shared)
    described = describe_part(own_text)
    is_defined = getattr(described, DEFINING_ATTRIBUTES.get(described.kind or "", ""), None) is not None
    is_defined = is_defined and described.kind not in ("server", "switch", "cable")
    if not is_defined and named_gpu(described, catalogue) is None:
        return None
    if described.kind == "controller" and described.ports is None and _NOT_A_CONTROLLER.search(text.casefold()):
        return None
    if (sketch := sketch_part(own_text, catalogue)) is None:
        return None
    # The supplier has checked that the part fits its server.
    sketch = sketch.with_values({"server_maker": None, "server_models": None})
    return sketch if sketch.group == "cpus" else sketch.with_values({"name": text})


def sketch_chassis(quote: ServerQuote, parts: Mapping[str, PartSketch | None], catalogue: Catalogue) -> PartSketch:
    """Return the server without its contents: the catalogue's model, or else what name and contents reveal."""
    installed = {part.group: part.values for part in parts.values() if part is not None}
    recognised = [(row, part) for row in quote.contents if (part := parts.get(row.text))]
    processors = sum(row.count for row, part in recognised if part.group == "cpus")
    stated = [_chassis_words(row.text) for row in quote.contents if _is_chassis(row.text, parts.get(row.text))]
    sockets = "dual socket" if processors == 2 else ""
    text = " ".join(("Barebone", quote.name, *stated, sockets))
    sketch = sketch_part(text, catalogue) or PartSketch("platforms", doubtful=("rack_units",))
    family = installed.get("cpus", {}).get("family")
    if family is not None:
        # The vendor's configurator has checked that processor and memory fit.
        families = tuple(dict.fromkeys((*sketch.values.get("cpu_families", ()), family)))
        sketch = with_cpu_families(sketch.with_values({"cpu_families": None}), families, catalogue)
        sketch = replace(sketch, doubtful=tuple(name for name in sketch.doubtful if name != "cpu_families"))
    supplies = (row.text for row in quote.contents if "supplies" in listed_accessories([row.text]))
    watts = (read_accessory("supplies", normalise_description(text)).get("watts") for text in supplies)
    values = {
        "memory_type": installed.get("memory", {}).get("type"),
        "supply_watts": tuple(filter(None, watts)),
        "includes": listed_accessories([quote.name, *(row.text for row in quote.contents)]),
    }
    stated_values = {name: value for name, value in values.items() if value}
    sketch = sketch.with_values({"vendor": "generic", **sketch.values, **stated_values, "name": quote.name or "-"})
    counted = [(part, row.count * describe_part(row.text).pieces) for row, part in recognised]
    settled_by_quote = dict.fromkeys(("needs_drive_cage", "largest_module", "module_sizes"))
    return _with_room_for(sketch.with_values(settled_by_quote), counted, catalogue)


def _is_chassis(text: str, part: PartSketch | None) -> bool:
    """Return whether a content is the chassis: by that word, or by height and bays as in “1U, 10x 2.5in”."""
    return bool(_CHASSIS.search(text) or (part is None and _HEIGHT.search(text)))


def _drive_interface(drive: Values) -> str:
    if drive.get("kind") == "nvme":
        return "nvme"
    return "sas" if drive.get("sas") else "sata"


def _bay_interfaces(bays: Sequence[Mapping[str, Any]]) -> set[str]:
    interfaces: set[str] = set()
    for bay in bays:
        interfaces.update(bay["interfaces"])
    return interfaces


def _with_interfaces_of(bay: Values, drives: Iterable[tuple[str, str]]) -> Values:
    installed = (interface for form, interface in drives if form == bay["form"])
    return {**bay, "interfaces": tuple(dict.fromkeys((*bay["interfaces"], *installed)))}


def _with_room_for(chassis: PartSketch, contents: Sequence[tuple[PartSketch, int]], catalogue: Catalogue) -> PartSketch:
    """Return a chassis whose limits hold its contents, which its maker has checked. Nothing about them is asked."""

    def installed(*groups: str) -> list[tuple[Values, int]]:
        return [(part.values, count) for part, count in contents if part.group in groups]

    if not installed("cpus") or not installed("memory"):
        return chassis
    known = chassis.values
    processors = sum(count for _, count in installed("cpus"))
    sockets = max(known.get("sockets", 1), processors)
    modules = sum(count for _, count in installed("memory"))
    first_cpu, _ = installed("cpus")[0]
    memory = sum(module.get("size", 0) * count for module, count in installed("memory"))
    needed = {
        "sockets": sockets,
        "dimm_slots": ceil_div(modules, processors) * sockets,
        "channels_per_socket": first_cpu.get("memory_channels", 1),
        "maximum_memory": memory * sockets // processors,
        "pcie_slots": sum(count for _, count in installed("adapters", "controllers", "gpus")),
        "ocp_slots": 0,
        "nvme_lanes": 1,
        "board_watts": max((server.board_watts for server in catalogue.platforms), default=None),
    }
    values = {name: value for name, value in needed.items() if value is not None and known.get(name, -1) < value}
    if "board_watts" in known:
        values.pop("board_watts", None)
    drives = Counter[tuple[str, str]]()
    for drive, count in installed("drives"):
        drives[drive.get("form", "2.5in"), _drive_interface(drive)] += count
    interfaces = {name for _, name in drives}
    bays = [bay for bay in known.get("bays", ()) if bay["interfaces"]]
    if not bays or interfaces - _bay_interfaces(bays):
        # The maker has checked that the drives fit, so the stated bays take their interface.
        bays = [_with_interfaces_of(bay, drives) for bay in known.get("bays", ())]
        bays = [bay for bay in bays if bay["interfaces"]]
        chassis = chassis.with_values({"bays": tuple(bays)})
    bay_count = sum(bay["count"] for bay in bays)
    if not bays or drives.total() > bay_count or interfaces - _bay_interfaces(bays):
        exact = tuple({"form": form, "count": count, "interfaces": (name,)} for (form, name), count in drives.items())
        values["bays"] = exact or ({"form": "2.5in", "count": 1, "interfaces": ("sata",)},)
    if not installed("controllers"):
        values["sata_ports"] = sum(count for (_, name), count in drives.items() if name == "sata")
    # A quote's drives confirm the interfaces of its bays, which count as assumed only if their number is unknown.
    open_fields = [name for name in known.get("assumed", ()) if name != "bays"]
    assumed = dict.fromkeys((*open_fields, "pcie_slots", *values))
    return chassis.with_values({**values, "assumed": tuple(assumed)})


def _chassis_words(text: str) -> str:
    """Return the height, bays and interfaces in the description of a chassis, in the words of a price list."""
    # Finds “2U”, “8 SFF” and “NVMe” in “2U chassis, 8 SFF NVMe”.
    words = re.findall(r"\b\d ?(?:U|HE)\b|\d{1,2} ?[SL]FF|nvme|sata|sas", text, re.IGNORECASE)
    if bays := re.search(r"(\d{1,2}) ?x ?([23][.,]5)", text):  # “8x 2.5”
        words.append(f"{bays[1]}x {bays[2]}in")
    elif bays := re.search(r"([23][.,]5).{0,30}(?:up to|bis zu) (\d{1,2})", text):  # “2.5in chassis with up to 8”
        words.append(f"{bays[2]}x {bays[1]}in")
    return " ".join(words)


def node_group(server: ConfiguredServer) -> NodeGroup:
    """Return the servers with their recognised parts, but without networks.

    Raises
    ------
    InputFault
        If something is missing, or the contents cannot be one server.
    """
    quote = server.quote
    if not quote.name.strip():
        raise InputFault(Text("Enter the name of the server."))
    if not 0 < quote.count <= MAX_NODES:
        raise InputFault(Text("Enter a number of servers from 1 to {n}.", n=MAX_NODES))
    contents, counts = _installed_parts(server)
    fields = _component_fields(counts)
    if server.chassis.errors():
        raise InputFault(Text("Technical data is missing for: {name}", name=quote.name))
    identity = {"name": quote.name.strip(), "number": quote.number.strip(), "warranty": quote.warranty.strip()}
    values = {**server.chassis.values, **identity, "contents": contents}
    try:
        chassis = ConfiguredPlatform.model_validate({**values, "id": ID_PREFIX + part_id_from(quote.name)})
        return NodeGroup.model_validate({"count": quote.count, "chassis": {"part": chassis}, **fields})
    except ValidationError:
        raise InputFault(Text("These are too many parts for one server.")) from None


def _installed_parts(server: ConfiguredServer) -> tuple[tuple[ServerContent, ...], dict[Part, int]]:
    """Return the contents with the ids of their parts, and the number of each part."""
    contents = []
    counts = dict[Part, int]()
    for row in server.quote.contents:
        if (sketch := server.parts.get(row.text)) is None:
            contents.append(row.model_copy(update={"part": "", "pieces": 1}))
            continue
        if sketch.errors():
            raise InputFault(Text("Technical data is missing for: {name}", name=row.text))
        name = sketch.values["name"]
        described = describe_part(row.text)
        part = sketch.build(f"{ID_PREFIX}{part_id_from(name)}-{hashlib.sha256(name.encode()).hexdigest()[:4]}")
        if isinstance(part, Cpu):  # the second processor often has its own row
            part = next((cpu for cpu in counts if describe_part(cpu.name).model == described.model), part)
        counts[part] = counts.get(part, 0) + row.count * described.pieces
        contents.append(row.model_copy(update={"part": part.id, "pieces": described.pieces}))
    return tuple(contents), counts


def _component_fields(counts: Mapping[Part, int]) -> dict[str, Any]:
    def components(model: type[Part]) -> list[dict[str, Any]]:
        return [{"part": part, "count": count} for part, count in counts.items() if isinstance(part, model)]

    if not components(Cpu) or not components(MemoryModule):
        raise InputFault(Text("The contents need a processor and memory."))
    drives = components(Drive)
    boot = components(BootDevice)
    smallest = min(drives, key=lambda drive: drive["part"].bytes, default=None)
    if not boot and len(drives) > 1 and smallest is not None and smallest["count"] == 2:
        drives.remove(smallest)
        shared = {name: getattr(smallest["part"], name) for name in (*Part.model_fields, "bytes")}
        boot = [{"part": BootDevice(**shared, mirrored=False), "count": 2}]
    fields: dict[str, Any] = {"memory": components(MemoryModule), "cards": components(Adapter), "pools": _pools(drives)}
    fields["gpus"] = components(Gpu)
    for name, listed in (("cpus", components(Cpu)), ("boot", boot), ("controller", components(Controller))):
        if len(listed) > 1:
            text = Text("Only one of these can be evaluated; mark the others as listed only: {names}")
            raise InputFault(text.filled(names="; ".join(component["part"].name for component in listed)))
        fields[name] = next(iter(listed), None)
    return fields


def _pools(drives: Sequence[dict[str, Any]]) -> list[PoolLayout]:
    if sum(drive["count"] for drive in drives) > MAX_POOL_DRIVES:
        raise InputFault(Text("A server can have at most {n:drive|drives}.", n=MAX_POOL_DRIVES))
    pools = []
    for medium in STORAGE_MEDIA:
        holds_disks = medium == "disk"
        pool_drives = tuple(Drives(**drive) for drive in drives if (drive["part"].kind == "hdd") == holds_disks)
        if pool_drives:
            pools.append(PoolLayout(medium=medium, layout="osd", drives=pool_drives))
    return pools


def stored_server(group: NodeGroup, heading: str, project: Project) -> ConfiguredServer | None:
    """Return the quote of machines that a project offers under a heading; None unless a vendor configured them."""
    if group.chassis is None or not isinstance(chassis := group.chassis.part, ConfiguredPlatform):
        return None
    edit = next((edit for edit in project.offer.edits if edit.key == f"{heading}/{chassis.id}"), NO_EDIT)
    sketches = {
        component.part.id: sketch_of(component.part, name)
        for component in group.components()
        for name in CONTENT_GROUPS
        if isinstance(component.part, PART_MODELS[name])
    }
    quote = ServerQuote(
        name=chassis.name,
        number=chassis.number,
        count=group.count,
        contents=chassis.contents,
        unit_net=edit.purchase_net if edit.unit_net is None else edit.unit_net,
        is_selling_price=edit.unit_net is not None,
        markup_percent=edit.markup_percent,
        valid_until=edit.valid_until,
        warranty=chassis.warranty,
        source=edit.price_source,
    )
    parts = {row.text: sketches.get(row.part) for row in chassis.contents}
    return ConfiguredServer(quote, sketch_of(chassis, "platforms"), parts)
