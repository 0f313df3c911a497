"""Read the attributes of a product of a known kind from its normalised description."""

from __future__ import annotations

import re
from collections.abc import Callable
from fractions import Fraction
from functools import lru_cache
from typing import Any

from wizard.model.parts.part_description import DescribedKind
from wizard.prices.reading.part_vocabulary import attribute_value, part_vocabulary
from wizard.prices.reading.server_bays import read_bay_groups

Fields = dict[str, Any]
"""Values of a ``PartDescription``."""

_CAPACITY = re.compile(
    r"(?:(?<![\w.])(?<!\d,)|(?<=\dx)|(?<=\dx ))(\d{1,5}(?:[.,]\d{1,2})?) ?([gt])(?:b|byte|o)"
    r"(?:\b|(?=x\d))(?!/s|ps| ?(?:cache|fc))"
)
"""A size such as “3.84tb”, “2x32 gb” or “960 go”, but not “12gb/s” or “8gb cache”."""
_SHORT_CAPACITY = re.compile(r"\b(?:\d{2,5}g|\d{1,2}(?:[.,]\d{1,2})?t)\b")
"""A size without the b, such as “960g” or “1.92t”."""
_FASTEST_DRIVE_GBPS = 24
_KIT = re.compile(r"(?<![\w.])(\d{1,2}) ?x ?\d{1,3} ?gb\b|\b\d{1,3} ?gb ?x ?(\d{1,2})\)")
"""The number of modules in “2x32gb” or “(32gb x 2)”."""
_PACK = re.compile(r"(?:kit|pack|set) of (\d{1,3})\b|\b(\d{1,3})(?:er)?[- ]?(?:pack|pcs|stück|stk)\b|\b(\d)er[- ]kit")
"""The number of pieces in “kit of 4”, “10-pack” or “2er kit”."""
_PACK_WORD = re.compile("kit|pack|set of|pcs|stück|stk")
_LEADING_COUNT = re.compile(r"^(\d{1,2}) ?x(?!\w)")
"""The count that starts “2x 32gb rdimm”."""
_NO_SPEED = r"(?! ?(?:mhz|mt))\b"
_EPYC = re.compile(
    rf"\b(?:epyc|turin|genoa|siena|bergamo|milan|amd)\b.{{0,24}}?\b((?!\d00\d)[4789][0-9a-z]{{2}}\d(?:pn|[pfx])?){_NO_SPEED}"
)
"""The model in “amd epyc 8224p” or “genoa 9354”, but not the series “epyc 9004” or the speed “amd 4804 mhz”."""
_XEON = re.compile(
    r"\b(?:xeon\b.{0,32}?|(?:gnr|srf|granite rapids|sierra forest)\b.{0,12}?|intel (?=6\d{3}[pe]))"
    rf"\b(?<!ddr\d-)((?!\d\d00)(?:[ew]\d?-)?\d{{4}}[a-z]{{0,2}}){_NO_SPEED}"
)
"""The model in “xeon gold 6526y”, “xeon e-2434” or “intel 6511p”, but not the series “xeon 6500”."""
_CORES = re.compile(r"\b(\d{1,3}) ?(?:c\b|-?cores?\b|-?kerne?\b)|\b(\d{1,3}) ?x ?\d[.,]\d+ ?ghz")
"""The cores in “16c”, “24-core”, “8 kerne” or “16x 2.4ghz”."""
_COUNT_WORDS = {"single": 1, "dual": 2, "quad": 4, "two": 2, "four": 4, "dp": 2, "qp": 4}
_PORTS = re.compile(
    r"\b(single|dual|quad|two|four)[- ]?(?:port|channel|q?sfp|rj)|\b(\d{1,2})[- ]?(?:ports?|p|pt|anschlüsse)\b"
    r"|\b(\d) ?x ?(?:(?:\d{1,2}/)*\d{1,3} ?g|q?sfp|rj|gbe|gigabit)|\b(dp|qp)\b"
    r"|(?:sfp\S*|net|base-?t|channel(?: gen ?\d)?(?: \(short wave\))?) x ?(\d)\b"
    r"|\b[ixe]\d{3}-?(?:xxv|cq|xt)?(?:t|da|at)(\d)|\baoc-\w+-[a-z](\d)"
)
"""A card's ports, as in “dual-port”, “4 ports”, “2x 25gbe”, “sfp28 x 2” or the model “x710-da2”."""
_SECOND_PORT_GROUP = re.compile(r"(?:port|\dx).* (?:\+|&|and|und) .*(?:port|\d ?x ?\d+ ?g)")
"""Ports of two types, as in “2x 10gbe + 2x 1gbe”."""
_SPEED = re.compile(r"(?<![\d.,])(\d{1,3})[ -]?(?:g\b|gb\b|gbe|ge\b|gbit|gbps|gb/s|gigabit|gbase|gfc)")
"""The Gbit/s in “25gbe”, “10 gbit” or “32gfc”."""
_GIGABIT = re.compile(r"10/100/1000|\b(?:gbe|gigabit|1000base)")
"""1 Gbit/s in other words, such as “gigabit”, “1000base-t” or “10/100/1000”."""
_SWITCH_PORTS = re.compile(
    r"\b(\d{1,2}) ?(?:x|p|-?ports?) ?(?:(?:\d{1,2}/)*(\d{1,3}) ?g|(?=gbe|gigabit|10/100/1000))"
    r"|\b(\d{1,2}) ?x? ?(sfp\+|sfp28|qsfp28)|\b(8|24|48)g\b"
)
"""A group of switch ports, such as “48x 10/25g”, “24-port gigabit”, “8x qsfp28” or “48g”."""
_CONNECTOR_GBPS = {"SFP+": 10, "SFP28": 25, "QSFP28": 100}
_GBPS_CONNECTOR = {1: "RJ45", 25: "SFP28", 100: "QSFP28"}
_LENGTH = re.compile(r"(?<![\w.])(?<!\d,)(\d{1,5}(?:[.,]\d{1,2})?)[ -]?(m|meters?|metres?|cm)\b")
"""A cable's length, such as “3m”, “1,5 meter” or “50cm”."""
_BREAKOUT_END = re.compile(r"\b[24] ?x ?(?:\d{2,3} ?g|q?sfp)|(?<!q)sfp")
"""The split end of a QSFP cable, as in “qsfp28 to 4x25g” or “qsfp28 to sfp28”, but not “qsfp28 to qsfp28”."""
_RACK_UNITS = re.compile(r"\b(\d) ?(?:u|he)\b")
"""The height in “2u” or “1 he”."""
_SOCKETS = re.compile(
    r"\b(\d) ?x ?(?:sp\d|am\d|lga)|\b(single|dual)[- ](?:so(?:cket|ckel)|sp\d|am\d|lga|cpu|processor)"
    r"|(?<![\w.])(?<!gen )([124]|two|four) ?[-x]? ?(?:(?:cpu|processor|prozessor)[- ]?)?so(?:cket|ckel)"
)
"""The processor sockets in “2x sp5”, “dual socket”, “2 sockets” or “2x cpu-sockel”, but not in “m.2 socket”."""
_CAGE_BAYS = re.compile(r"\b(\d{1,2})[- ]?(?:bays?|ports?|slots?)\b")
"""The bays of a drive cage, as in “8-bay” or “4 slots”."""
_BUILT_TO_ORDER = re.compile(r"\bcto\b|cto\dww|configure[- ]to[- ]order")
"""Such as “cto server”, “7d73cto1ww” or “configure-to-order”."""
_INSTALLED = re.compile(
    r"\b(?:\dx)?(?:\d{1,4} ?gb|(?:16|32|64|128|256)g)\b(?! ?(?:lan|ethernet|sas|fc))"
    r"|\b(?:\dx)?(?!\d\d00)[3-9]\d{3}[efpy]\b|(?:bronze|silver|gold|platinum) \d{4}(?! ?w)|\b\d{1,3}-?(?:c|core)\b"
)
"""Memory or a processor, also in the short forms of a server's name.

Such as “2x32gb”, “6430p”, “silver 4410y” or “16-core”, but not “10gb ethernet”.
"""
_DRIVES = re.compile(r"-(\d{1,2})i\b|\b(\d{1,2})[- ]?(?:port|int)|\bx(\d{1,2}) lanes|-[hl](\d{1,2})i[rt]\b")
"""The drives that a controller connects, as in “9560-16i”, “8-port”, “x16 lanes” or “aoc-s3908l-h8ir”."""
_EXTERNAL_LANES = re.compile(r"-(\d{1,2})e\b")
"""The external SAS lanes in “9500-16e”."""
_LANES_PER_SAS_PORT = 4
_DWPD = re.compile(r"(?<![\w.,<])(\d{1,2}(?:[.,]\d{1,2})?) ?x? ?dwpd|dwpd:? ?(\d{1,2}(?:[.,]\d{1,2})?)\b(?![.,]\d|\")")
"""The drive writes per day in “3 dwpd” or “dwpd: 0.8”."""
_ENDURANCE_FROM_DWPD = {"mixed": Fraction(3), "read": Fraction(4, 5), "low": Fraction(0)}
_MEMORY_SPEED = re.compile(
    r"(?:ddr[345]l?[- ]?|pc[345]l?-)(\d{4,5})(?!\d)|(?<![\d.,])(\d[.,]?\d{3}) ?(?:mt|mhz)|\b(\d{4})[a-z]{0,2}\b"
)
"""The speed in “ddr5-4800”, “pc5-38400” or “5600 mt/s”, or any four digits, as in “3200aa”."""
_MEMORY_SPEEDS = {
    "DDR3": (1066, 1333, 1600, 1866),
    "DDR4": (2133, 2400, 2666, 2933, 3200),
    "DDR5": (4000, 4400, 4800, 5200, 5600, 6000, 6400, 7200, 8000, 8800),
}
"""The JEDEC speed grades of server memory in MT/s."""
_BYTES_PER_TRANSFER = 8
_WATTS = re.compile(r"(?<![\w.])(?<!\d,)(?:\dx)?([3-9]\d\d|[1-3][.,]?\d{3}) ?(?:w|watts?)\b")
"""The rating of a power supply, such as “800w”, “2x1100w” or “1.600 watt”."""
_SUPPLY_PAIR = re.compile(r"\bdual\b|\b2 ?x ?\d{3,4} ?w")
"""Two power supplies, as in “dual psu” or “2x 800w”."""
_MIRRORED_PAIR = re.compile(r"(?<![\w.])(?:2|two) ?x? ?(?:m\.2|\d{3} ?gb|sticks)|raid ?1\b|mirror|ns204i(?!\S*\))")
"""A boot kit with two drives, as in “2x 480gb”, “2 m.2”, “raid 1” or “ns204i-u”, but not “cable (ns204i-u)”."""


def read_attributes(kind: DescribedKind, text: str) -> Fields:
    """Return what a description states about a product of this kind."""
    leading = _first_number(_LEADING_COUNT, text) if kind in ("cpu", "memory", "ssd", "hdd") else None
    return {"pieces": leading or _pieces(text)} | _READERS[kind](text)


def read_accessory(name: str, text: str) -> Fields:
    """Return what a description states about an accessory of a server."""
    fields: Fields = {"pieces": _pieces(text)}
    if name == "supplies" and (watts := _WATTS.search(text)):
        fields |= {"watts": int(re.sub("[.,]", "", watts[1]))} | ({"pieces": 2} if _SUPPLY_PAIR.search(text) else {})
    if name == "drive-cage":
        interfaces = [name for name, words in part_vocabulary().attributes["interface"].items() if words.search(text)]
        takes_all = re.search(r"u\.3|tri-?mode|anybay|universal", text)
        fields["interface"] = interfaces[0] if len(interfaces) == 1 and not takes_all else None
        fields |= {"bays": _first_number(_CAGE_BAYS, text)} | _read_bays(text)
    return fields


def processor_model(text: str) -> str | None:
    """Return the first processor that a text names, such as ``epyc 8224p``; “EPYC 9004” is a series."""
    if match := _EPYC.search(text):
        return f"epyc {match[1]}"
    return f"xeon {match[1]}" if (match := _XEON.search(text)) else None


def capacities(text: str) -> list[Fraction]:
    """Return the sizes in a text in GB."""
    return [_gigabytes(number, unit) for number, unit in _CAPACITY.findall(text)]


@lru_cache(maxsize=256)
def _gigabytes(number: str, unit: str) -> Fraction:
    return _fraction(number) * (1000 if unit == "t" else 1)


def drive_capacity(text: str) -> Fraction | None:
    """Return the largest size in a text in GB; “SATA 6GB” is a speed."""
    return max((size for size in capacities(text) if size > _FASTEST_DRIVE_GBPS), default=None)


def _pieces(text: str) -> int:
    in_kit = _first_number(_KIT, text) if "x" in text and "gb" in text else None
    return in_kit or (_PACK_WORD.search(text) and _first_number(_PACK, text)) or 1


def _fraction(number: str) -> Fraction:
    return Fraction(number.replace(",", "."))


def _first_number(pattern: re.Pattern[str], text: str) -> int | None:
    match = pattern.search(text)
    word = None if match is None else next(filter(None, match.groups()))
    return None if word is None else _COUNT_WORDS.get(word) or int(word)


def _stated_or_usual(name: str, stated: object, usual: object) -> Fields:
    return {name: stated} if stated or usual is None else {name: usual, "inferred": frozenset({name})}


def _read_cpu(text: str) -> Fields:
    # A description that lists several models is not of one processor.
    model = None if re.search(r"\d{4}[a-z]{0,2} ?/ ?\d{4}[a-z]", text) else processor_model(text)
    return {"model": model, "cores": _first_number(_CORES, text), "socket": attribute_value("socket", text)}


def _read_memory(text: str) -> Fields:
    """Return the size and speed of one module. A kit states its total, and perhaps the size of each."""
    by_speed, mts = _memory_speed(text)
    generation = attribute_value("generation", text) or by_speed
    spaced = text.replace(",", " ")
    pieces = _pieces(text)
    sizes = capacities(spaced) or capacities(_SHORT_CAPACITY.sub(r"\g<0>b", spaced))
    size = sizes[0] / pieces if sizes else None  # a later size is that of the chips, or repeats the first
    if pieces > 1 and (kit := _KIT.search(text)):
        size = next(iter(capacities(kit[0])), size)
    return {
        "generation": generation,
        "module": attribute_value("module", text),
        "mts": mts if generation == by_speed else None,
        "gigabytes": size,
    }


def _memory_speed(text: str) -> tuple[str | None, int | None]:
    """Return the generation and speed grade that a text states, in MT/s or, as in PC5-51200, in MB/s."""
    for groups in sorted(_MEMORY_SPEED.findall(text), key=lambda groups: bool(groups[2])):
        number = int(re.sub("[.,]", "", "".join(groups)))
        is_bandwidth = number > max(_MEMORY_SPEEDS["DDR5"])
        speed, rounding = (number // _BYTES_PER_TRANSFER, 10) if is_bandwidth else (number, 1)
        for generation, grades in _MEMORY_SPEEDS.items():
            if grade := next((grade for grade in grades if abs(grade - speed) <= rounding), None):
                return generation, grade
    return None, None


def _read_drive(text: str) -> Fields:
    gigabytes = drive_capacity(text) or drive_capacity(_SHORT_CAPACITY.sub(r"\g<0>b", text))
    return {"gigabytes": gigabytes, "interface": attribute_value("interface", text)}


def _read_hdd(text: str) -> Fields:
    fields = _read_drive(text) | {"duty": attribute_value("duty", text)}
    usual = "3.5in" if (fields["gigabytes"] or 0) > 5000 else None
    return fields | _stated_or_usual("form", attribute_value("form", text), usual)


def _read_ssd(text: str) -> Fields:
    """Return the data of an SSD. An NVMe drive below 1 TB without a form factor is as likely an M.2 boot drive."""
    fields: Fields = _read_drive(text) | {"endurance": _endurance(text), "bus": attribute_value("bus", text)}
    has_server_endurance = fields["endurance"] in ("read", "mixed")
    fields["duty"] = "enterprise" if has_server_endurance else attribute_value("ssd_duty", text)
    is_large_nvme = fields["interface"] == "nvme" and (fields["gigabytes"] or 0) > 1000
    usual = "2.5in" if fields["interface"] == "sata" or is_large_nvme else None
    return fields | _stated_or_usual("form", attribute_value("form", text), usual)


def _endurance(text: str) -> str | None:
    """Return the class that follows from the series, else from the drive writes per day, else from the label."""
    if (of_series := attribute_value("series_endurance", text)) is not None:
        return str(of_series)
    if "dwpd" in text and (match := _DWPD.search(text)):
        dwpd = _fraction(match[1] or match[2])
        return next(name for name, least in _ENDURANCE_FROM_DWPD.items() if dwpd >= least)
    label: str | None = attribute_value("endurance", text)
    return label


def _speed(text: str) -> int | None:
    return max(map(int, _SPEED.findall(text)), default=None)


def _read_slot(text: str) -> Fields:
    return _stated_or_usual("slot", attribute_value("slot", text), "pcie")


def _read_nic(text: str) -> Fields:
    connector = attribute_value("connector", text) or attribute_value("model_connector", text)
    gbps = _speed(text) or attribute_value("model_gbps", text)
    gbps = gbps or (1 if _GIGABIT.search(text) else _CONNECTOR_GBPS.get(connector))
    ports = _first_number(_PORTS, text) or attribute_value("model_ports", text)
    if _SECOND_PORT_GROUP.search(text):  # a part has ports of one type
        ports = None
    return {"ports": ports, "gbps": gbps, "connector": connector or _GBPS_CONNECTOR.get(gbps or 0)} | _read_slot(text)


def _read_host_adapter(text: str) -> Fields:
    lanes = _first_number(_EXTERNAL_LANES, text)
    if lanes or re.search(r"\bhba\d{3}e\b", text):
        ports = lanes and lanes // _LANES_PER_SAS_PORT
        return {"connector": "SAS", "ports": ports, "mode": attribute_value("mode", text)} | _read_slot(text)
    ports = _first_number(_PORTS, text) or attribute_value("model_ports", text)
    gbps = _speed(text) or attribute_value("model_gbps", text)
    return {"ports": ports, "gbps": gbps, "connector": "FC"} | _read_slot(text)


def _read_controller(text: str) -> Fields:
    ports = attribute_value("model_drives", text) or _first_number(_DRIVES, text)
    mode = attribute_value("mode", text)
    cache = attribute_value("cache", text) if mode == "raid" else None
    return {"ports": ports, "mode": mode, "cache": cache} | _read_slot(text)


def _read_boot_mirror(text: str) -> Fields:
    """Return the size of each drive if the kit comes with two. HPE's boot device usually has 480 GB."""
    if not _MIRRORED_PAIR.search(text):
        return {"pieces": 1}
    usual = Fraction(480) if re.search(r"ns204i.*\b(?:boot|dev)", text) else None
    return {"pieces": 1} | _stated_or_usual("gigabytes", min(capacities(text), default=None), usual)


def _read_switch(text: str) -> Fields:
    """Return the largest group of ports, and the first faster one."""
    groups = [
        (
            int(count or by_connector or gigabit),
            int(gbps or _CONNECTOR_GBPS.get(connector.upper(), 1)),
            connector.upper(),
        )
        for count, gbps, by_connector, connector, gigabit in _SWITCH_PORTS.findall(text)
    ]
    if not groups or re.search(r"fibre channel|\bfc\b", text):
        return {}
    ports, gbps, connector = max(groups, key=lambda group: group[0])
    faster = (
        (count, speed, _GBPS_CONNECTOR.get(speed)) for count, speed, _ in groups if speed > gbps and count < ports
    )
    fields = {"ports": ports, "gbps": gbps, "connector": connector or _GBPS_CONNECTOR.get(gbps)}
    return fields | {"uplinks": next(faster, None)}


def _read_cable(text: str) -> Fields:
    fields = {"cable": attribute_value("cable", text), "metres": _metres(text)}
    if fields["cable"] not in ("dac", "aoc"):
        return fields
    connector = attribute_value("connector", text)
    fields["connector"] = connector
    fields["gbps"] = _speed(text) or _CONNECTOR_GBPS.get(connector)
    is_breakout = "qsfp" in text and _BREAKOUT_END.search(text)
    if is_breakout:
        fields["unsuitable"] = "accessory"
    return fields


def _metres(text: str) -> Fraction | None:
    match = _LENGTH.search(text)
    if match is None:
        return None
    length = _fraction(match[1])
    return length / 100 if match[2] == "cm" else length


def _read_server(text: str) -> Fields:
    return {
        "socket": attribute_value("socket", text),
        "rack_units": _first_number(_RACK_UNITS, text),
        "sockets": _first_number(_SOCKETS, text),
        "is_built_to_order": _BUILT_TO_ORDER.search(text) is not None,
        "is_configured": bool(_INSTALLED.search(text) or processor_model(text)),
    } | _read_bays(text)


def _read_bays(text: str) -> Fields:
    """Return the largest group of drive bays, or only their form factor."""
    if groups := read_bay_groups(text):
        largest = max(groups, key=lambda group: group.number)
        return {"bays": largest.number, "form": largest.form}
    return {"form": attribute_value("form", re.sub(r"\bm\.?2\b", "", text))}


_READERS: dict[DescribedKind, Callable[[str], Fields]] = {
    "server": _read_server,
    "switch": _read_switch,
    "cable": _read_cable,
    "cpu": _read_cpu,
    "memory": _read_memory,
    "host-adapter": _read_host_adapter,
    "controller": _read_controller,
    "nic": _read_nic,
    "boot-mirror": _read_boot_mirror,
    "hdd": _read_hdd,
    "ssd": _read_ssd,
}
