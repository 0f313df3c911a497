"""Sketch a part from its description: what it states, and what similar parts suggest for the rest."""

from __future__ import annotations

import re
from dataclasses import replace
from fractions import Fraction
from typing import Any, Final, get_args

from wizard.model.parts.catalogue import OPTION_LISTS, Catalogue, DriveForm, Part, Platform
from wizard.model.parts.part_description import PartDescription
from wizard.model.parts.servers import Server
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.units import GB, GIB
from wizard.persistence.hardware import bundled_hardware
from wizard.prices.parts.part_matching import named_gpu, specification_of
from wizard.prices.parts.part_sketches import PartSketch, cpu_families, sketch_of
from wizard.prices.parts.products import ClassMatcher
from wizard.prices.parts.servers import bays_of_product, roles_from_bays, stated_bays, variants_of_model
from wizard.prices.reading.part_descriptions import describe_part
from wizard.prices.reading.part_vocabulary import MAX_LENGTH, attribute_value
from wizard.prices.reading.quotes.accessories import listed_supply_watts, split_clauses

_GROUP_BY_KIND: Final = {
    "server": "platforms",
    "switch": "switches",
    "cable": "cables",
    "cpu": "cpus",
    "memory": "memory",
    "host-adapter": "adapters",
    "controller": "controllers",
    "nic": "adapters",
    "boot-mirror": "boot_devices",
    "hdd": "drives",
    "ssd": "drives",
}
_IDENTITY_FIELDS: Final = (
    "id",
    "price",
    "note",
    "number",
    "ean",
    "supplier_digest",
    "sold_as",
    "warranty",
    "includes",
    "available",
    "server_maker",
    "server_models",
    "class_id",
    "assumed",
    "entered",
    "needs_drive_cage",
    "maker_only",
)
_CPU_NAME: Final = re.compile(r"(?:EPYC|Xeon)\b.{0,24}?\b\d\w{2}\d\w{0,2}\b\+?", re.IGNORECASE)
"""A processor's family and model, such as “EPYC 9354P” or “Xeon Gold 6548Y+”."""
_SERVER: Final = Server(count=1, cores=1, memory=GIB)
"""The hardware reference looks up servers, of which only a name is set here."""
_CABLE_PORTS: Final = {"cat6a": ("RJ45", 10), "cat": ("RJ45", 1), "om4": ("FC", 64), "sas": ("SAS", 48)}
"""The connector and the highest speed in Gbit/s that follow from a type of cable."""
_BORROWED_FIELDS: Final = ("typical_watts", "maximum_watts", "lanes")
_INFERRED_FIELDS: Final = {"form": "form", "slot": "slots", "gigabytes": "bytes"}
_SERVER_NUMBERS: Final = {
    "dimm_slots": r"(\d{1,2}) ?x? ?(?:ddr\d[- ]?)?(?:r?dimms?|ddr\d)",  # “24x ddr5 dimms”
    "ocp_slots": r"(\d) ?x ?(?:ocp|aiom)",  # “2x ocp”
}
_PCIE_SLOTS: Final = re.compile(
    r"\b(\d{1,2}) ?x? pci-?e[\w. ]{0,8}(?:x(?:4|8|16)\b(?! (?:aiom|ocp|m\.2|nvme))|slots?\b)"
)
"""Captures the number in “3x pcie 5.0 x16” or “2 pcie slots”, but not in “1x pcie 5.0 x16 aiom”."""
_OCP_SLOT: Final = re.compile(r"\b(?:ocp|aiom)", re.IGNORECASE)
_SINGLE_SOCKETS: Final = ("AM5", "SP6", "LGA1700")
_COMPARED_ATTRIBUTES: Final = ("kind", "interface", "gbps", "mode", "cable")
_FIELDS_OF_VARIANT: Final = ("name", "short_name", "example", "bays", "roles", "sata_ports")
"""What differs between the chassis of one model."""
_DWPD: Final = {"read": Fraction(1), "mixed": Fraction(3)}


_KIND_WORDS: Final = {
    "memory": "DIMM",
    "drives": "SSD",
    "boot_devices": "BOSS",
    "adapters": "NIC",
    "controllers": "HBA",
    "platforms": "Barebone",
    "switches": "Switch",
}
"""For each list, a word with which the figures of a description are read as those of its kind of part."""


def sketch_part(text: str, catalogue: Catalogue, maker: str = "") -> PartSketch | None:
    """Return what is known about a described product, or None if it is no server part.

    The values come from the description, then from a catalogue part that it matches, or else from similar ones.
    """
    described = describe_part(text, maker)
    if (card := named_gpu(described, catalogue)) is not None:
        return sketch_of(card, "gpus").with_values(dict.fromkeys(_IDENTITY_FIELDS))
    if described.kind is None or described.unsuitable is not None:
        return None
    group = group_of(described)
    match = ClassMatcher(catalogue).class_of(replace(described, pieces=1, is_configured=False))
    if match is None or (match.generic and group == "platforms"):  # servers of one class differ in their slots
        return sketch_without_class(described, text, catalogue, maker)
    values = _identity(described, text, maker)
    if described.mts is not None:
        values["mts"] = described.mts
    if group == "platforms":
        values["vendor"] = maker or match.vendor
    if isinstance(match, Platform):
        values["bays"] = tuple(map(dict, bays_of_product(match, text)[0]))
    if group in ("adapters", "controllers") and described.slot in ("pcie", "ocp"):
        values["slots"] = (described.slot,)
    if group == "cpus":
        values |= {"vendor": match.vendor, "name": match.name}
    return sketch_of(match, group).with_values(dict.fromkeys(_IDENTITY_FIELDS)).with_values(values)


def sketch_as(group: str, text: str, catalogue: Catalogue, maker: str = "") -> PartSketch:
    """Return a product as a part of the list that the user has chosen. Only a description of that kind is used."""
    for words in (text, f"{_KIND_WORDS.get(group, '')} {text}"):
        described = replace(describe_part(words, maker), unsuitable=None, pieces=1, is_configured=False)
        if described.kind is not None and group_of(described) == group:
            sketch = sketch_without_class(described, text, catalogue, maker)
            return sketch if words == text else sketch.with_values({"server_maker": None})
    return PartSketch(group, {"vendor": maker or "generic", "name": " ".join(text.split())[:120]})


def group_of(described: PartDescription) -> str:
    """Return the catalogue list for a described server part."""
    assert described.kind is not None
    return "boot_devices" if described.form == "m.2" and described.kind == "ssd" else _GROUP_BY_KIND[described.kind]


def _identity(described: PartDescription, text: str, maker: str) -> dict[str, Any]:
    values: dict[str, Any] = {"vendor": maker or "generic", "name": " ".join(text.split())[:MAX_LENGTH]}
    if group_of(described) in OPTION_LISTS:
        values |= {"server_maker": described.server_maker, "server_models": described.server_models or None}
    return values


def sketch_without_class(described: PartDescription, text: str, catalogue: Catalogue, maker: str = "") -> PartSketch:
    """Return a server part as described. What comes from similar parts is listed in its field ``assumed``."""
    group = group_of(described)
    sketch = PartSketch(group).with_values(_identity(described, text, maker))
    stated = _stated_values(described, text)
    if group == "platforms":
        return _with_platform_values(sketch, described, text, catalogue)
    if group == "cpus":
        known = {name: value for name, value in stated.items() if value is not None}
        return sketch.with_values(_cpu_values(described, text, catalogue) | known)
    similar = most_similar(described, catalogue)
    borrowed = {
        name: getattr(similar, name) for name in _BORROWED_FIELDS if hasattr(similar, name) and group != "cables"
    }
    inferred = (field for name, field in _INFERRED_FIELDS.items() if name in described.inferred and stated.get(field))
    values = {**stated, **borrowed, "assumed": (*inferred, *borrowed) or None}
    return replace(sketch, doubtful=_open_fields(group, described)).with_values(values)


def _open_fields(group: str, described: PartDescription) -> tuple[str, ...]:
    """Return the fields with a default that must not apply unasked."""
    is_open = {
        "power_loss_protection": group == "drives" and described.kind == "ssd" and not _is_data_centre_ssd(described),
        "sas": described.kind == "hdd" and described.interface is None,
        "grade": group == "switches",
    }
    return tuple(name for name, applies in is_open.items() if applies)


def _is_data_centre_ssd(described: PartDescription) -> bool:
    return described.endurance is not None and described.duty is not None


def _number(pattern: str, text: str) -> Fraction | None:
    match = re.search(rf"(?<![\w.,]){pattern}\b", text.casefold())
    return None if match is None else Fraction(match[1].replace(",", "."))


def _whole(pattern: str, text: str) -> int | None:
    return int(_number(pattern, text) or 0) or None


def _stated_values(described: PartDescription, text: str) -> dict[str, Any]:
    gigabytes = described.gigabytes
    kind = described.kind
    ports = {"count": described.ports, "gbps": described.gbps, "connector": described.connector}
    if group_of(described) == "boot_devices":
        return {"bytes": gigabytes and int(gigabytes * GB), "mirrored": kind == "boot-mirror"}
    match kind:
        case "cpu":
            return {
                "cores": described.cores,
                "threads": _whole(r"(?:\d{1,3}c/)?(\d{1,3}) ?(?:t|threads)", text),  # “32c/64t”
                # “3.25 ghz”, or else “3 ghz”
                "base_ghz": _number(r"(\d[.,]\d{1,2}) ?g(?:hz)?", text) or _number(r"([1-5])(?: ?ghz|g)", text),
                "tdp_watts": _whole(r"(\d{2,3}) ?w", text),
            }
        case "memory":
            return _memory_values(described)
        case "ssd" | "hdd":
            flash = {None: None, "nvme": "nvme"}.get(described.interface, "sata-ssd")
            return {
                "kind": "hdd" if kind == "hdd" else flash,
                "sas": None if described.interface is None else described.interface == "sas",
                "form": described.form if described.form in get_args(DriveForm) else None,
                "bytes": gigabytes and int(gigabytes * GB),
                "dwpd": _number(r"(\d{1,2}(?:[.,]\d)?) ?dwpd", text) or _DWPD.get(described.endurance or ""),
                "power_loss_protection": True if _is_data_centre_ssd(described) else None,
            }
        case "nic" | "host-adapter":
            return {"ports": ports, "slots": ("ocp",) if described.slot == "ocp" else ("pcie",)}
        case "controller":
            slots = ("ocp",) if described.slot == "ocp" else ("pcie",)
            return {"mode": described.mode, "drives": described.ports, "interfaces": ("sata", "sas"), "slots": slots}
        case "switch":
            uplinks = dict(zip(ports, described.uplinks or (), strict=False))
            return {
                "ports": (ports, uplinks) if uplinks.get("connector") else (ports,),
                "rack_units": _whole(r"(\d) ?(?:u|he)", text) or 1,
            }
        case "cable":
            connector, gbps = _CABLE_PORTS.get(described.cable or "", (described.connector, described.gbps))
            return {"connector": connector, "gbps": gbps, "metres": described.metres}
    return {}


def _memory_values(described: PartDescription) -> dict[str, Any]:
    return {
        "type": f"{described.generation} {described.module}" if described.generation and described.module else None,
        "size": described.gigabytes and int(described.gigabytes * GIB),
        "mts": described.mts,
    }


_CLASSES: Final = EqualityCache[tuple[Part, ...], list[tuple[Part, PartDescription]]](maxsize=16)
"""The specifications of each catalogue list; an import compares thousands of rows with them."""


def most_similar(described: PartDescription, catalogue: Catalogue) -> Part | None:
    """Return the class with the most attributes in common, then with the closest size."""
    size = float(described.gigabytes or described.ports or described.cores or 0)

    def similarity(candidate: tuple[Part, PartDescription]) -> tuple[int, float]:
        _, other = candidate
        same = sum(getattr(other, name) == getattr(described, name) for name in _COMPARED_ATTRIBUTES)
        return same, -abs(float(other.gigabytes or other.ports or other.cores or 0) - size)

    parts = catalogue.groups[group_of(described)]
    classes = _CLASSES.get_or_compute(
        parts, lambda: [(part, specification_of(part)) for part in parts if not part.class_id]
    )
    return max(classes, key=similarity)[0] if classes else None


def _cpu_values(described: PartDescription, text: str, catalogue: Catalogue) -> dict[str, Any]:
    """Return what follows from a processor's generation."""
    hardware = bundled_hardware()

    def generation_of(name: str) -> Any:
        return hardware.generation(_SERVER.model_copy(update={"cpu": name}))

    if (generation := generation_of(described.model or text)) is None:
        return {}
    values: dict[str, Any] = {"vendor": generation.vendor, "family": generation.family}
    if generation.threads_per_core and described.cores and not re.search(hardware.unthreaded, text.casefold()):
        values["threads"] = described.cores * generation.threads_per_core
    values["memory_channels"] = generation.memory_channels
    values["maximum_memory"] = generation.memory_gib and generation.memory_gib * GIB
    values["maximum_sockets"] = attribute_value("processor_sockets", described.model or "") or 2
    if (name := _CPU_NAME.search(text)) is not None:
        values["name"] = name[0]
    if siblings := [cpu for cpu in catalogue.cpus if generation_of(cpu.name) is generation]:
        for limit in ("family", "memory_channels", "maximum_memory", "core_share"):
            values[limit] = min(getattr(cpu, limit) for cpu in siblings)
    if (family := attribute_value("processor_family", described.model or "")) is not None:
        values |= {"family": family, "memory_channels": None}
    return values


def _with_platform_values(
    sketch: PartSketch, described: PartDescription, text: str, catalogue: Catalogue
) -> PartSketch:
    """Add what the description states, what is known of the model, and what servers with its socket have."""
    values = _shared_by_variants(described, catalogue)
    model = bundled_hardware().model(_SERVER.model_copy(update={"name": text}))
    if model is not None:
        values |= {"sockets": model.sockets, "memory_type": model.memory_type, "pcie_slots": model.pcie_slots}
        if model.memory_slots:
            values["dimm_slots"] = model.memory_slots
    values |= {name: value for name, value in _stated_of_server(described, text).items() if value}
    bays, is_certain = stated_bays(text)
    if bays:
        values["bays"] = bays
        values["roles"] = roles_from_bays(values)
    if bays and not is_certain:
        values["assumed"] = ("bays",)
    if bays and "estimated" in values:
        values["estimated"] = tuple(value for value in values["estimated"] if value not in ("bays", "nvme_bays"))
    known_families = set(cpu_families(catalogue))
    known_families |= {generation.family or "" for generation in bundled_hardware().generations}
    families = sorted(name for name in known_families if name and name.partition("-")[0] == described.socket)
    sketch = replace(sketch.with_values(values), doubtful=() if "rack_units" in values else ("rack_units",))
    if "cpu_families" in values:
        return sketch
    # A description names the socket, but not which generations the board supports.
    doubtful = ("cpu_families",) if len(families) > 1 else ()
    return replace(with_cpu_families(sketch, tuple(families), catalogue), doubtful=(*sketch.doubtful, *doubtful))


def _stated_of_server(described: PartDescription, text: str) -> dict[str, Any]:
    values: dict[str, Any] = {name: _whole(pattern, text) for name, pattern in _SERVER_NUMBERS.items()}
    values["sockets"] = described.sockets or int(described.socket in _SINGLE_SOCKETS)
    values["rack_units"] = described.rack_units or attribute_value("model_height", text.casefold())
    values["pcie_slots"] = sum(map(int, _PCIE_SLOTS.findall(text.casefold())))
    values["server_maker"] = described.server_maker
    values["needs_drive_cage"] = described.is_built_to_order
    if watts := listed_supply_watts(text):
        values |= {"supply_watts": (watts,), "includes": ("supplies",)}
    if "tower" in described.words and not values["rack_units"]:
        values["form"] = "tower"
    return values


def _shared_by_variants(described: PartDescription, catalogue: Catalogue) -> dict[str, Any]:
    """Return what all catalogue servers of the described model have in common; their drive bays may differ."""
    variants = [
        sketch_of(server, "platforms").with_values(dict.fromkeys((*_IDENTITY_FIELDS, *_FIELDS_OF_VARIANT))).values
        for server in variants_of_model(described.words, catalogue)
    ]
    first = variants[0] if variants else {}
    return {name: value for name, value in first.items() if all(other.get(name) == value for other in variants)}


def with_ocp_slots(server: PartSketch, text: str, catalogue: Catalogue) -> PartSketch:
    """Return a server's sketch with OCP slots. Few lists state them, so it gets the fewest of similar servers."""
    values = server.values
    if "ocp_slots" in values:
        return server
    clauses = split_clauses(text)
    if any(map(_OCP_SLOT.search, clauses.excluded)):
        return server.with_values({"ocp_slots": 0})
    build = (values.get("form", "rack"), values.get("sockets", 1))
    similar = [other for other in catalogue.platforms if (other.form, other.sockets) == build and not other.maker_only]
    families = set(values.get("cpu_families", ()))
    closest = [other for other in similar if families & set(other.cpu_families)] or similar
    slots = min((other.ocp_slots for other in closest), default=0)
    if any(map(_OCP_SLOT.search, clauses.included)):
        slots = max(slots, 1)
    return server.with_values({"ocp_slots": slots, "assumed": (*values.get("assumed", ()), "ocp_slots")})


def with_cpu_families(sketch: PartSketch, families: tuple[str, ...], catalogue: Catalogue) -> PartSketch:
    """Return a server's sketch with processor families, and the lowest limits of the servers that take them."""
    # The limits of the servers that only complete a manufacturer's range are estimates, so they are not passed on.
    references = (server for server in catalogue.platforms if not server.maker_only)
    similar = [server for server in references if set(families) & set(server.cpu_families)]
    values: dict[str, Any] = {"cpu_families": families or None}
    if similar:
        sockets = sketch.values.get("sockets", 1)
        values |= {
            name: min(getattr(server, name) for server in similar) for name in ("memory_type", "channels_per_socket")
        }
        for name in ("maximum_memory", "nvme_lanes"):
            values[name] = sockets * min(getattr(server, name) // server.sockets for server in similar)
        alike = [server for server in similar if server.sockets == sockets] or similar
        values["board_watts"] = max(server.board_watts for server in alike)
    unstated = {name: value for name, value in values.items() if name not in sketch.values}
    assumed = [name for name in unstated if name != "cpu_families"]
    if "bays" in sketch.values.get("assumed", ()):
        assumed.append("bays")
    return sketch.with_values({**unstated, "assumed": tuple(assumed) or None})
