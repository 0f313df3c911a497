"""Rows of fictitious price lists in several styles, each with the facts that its description states."""

import csv
import random
from decimal import Decimal
from typing import NamedTuple

from wizard.model.values.units import GIB


class Row(NamedTuple):
    maker: str
    text: str
    price: int
    group: str
    """The catalogue list in which the row belongs."""
    facts: dict


class Model(NamedTuple):
    maker: str
    name: str
    height: int
    socket: str
    sockets: int
    price: int


MODELS = (
    Model("Dell", "PowerEdge R7615", 2, "SP5", 1, 5400),
    Model("Dell", "PowerEdge R7715", 2, "SP5", 1, 5900),
    Model("Dell", "PowerEdge R770", 2, "LGA4710", 2, 6600),
    Model("HPE", "ProLiant DL380 Gen12", 2, "LGA4710", 2, 5300),
    Model("HPE", "ProLiant DL325 Gen11", 1, "SP5", 1, 4300),
    Model("HPE", "Alletra Storage Server 4120", 4, "LGA4677", 2, 7400),
    Model("Lenovo", "ThinkSystem SR645 V3", 1, "SP5", 2, 6300),
    Model("Lenovo", "ThinkSystem SR655 V3", 2, "SP5", 1, 5600),
    Model("Supermicro", "AS-1115CS-TNR", 1, "SP5", 1, 4600),
    Model("Fujitsu", "PRIMERGY RX2540 M7", 2, "LGA4677", 2, 5800),
    Model("Nordlicht", "Polar 210 Server", 2, "SP6", 1, 3500),
)
_CHASSIS = {
    1: ([(10, "2.5in", "NVMe")], [(10, "2.5in", "SAS/SATA")], [(8, "2.5in", "SATA")], [(4, "3.5in", "SATA")]),
    2: (
        [(8, "2.5in", "NVMe")],
        [(16, "2.5in", "NVMe")],
        [(24, "2.5in", "SAS/SATA")],
        [(24, "2.5in", "NVMe/SAS/SATA")],
        [(12, "3.5in", "SAS/SATA")],
        [(12, "3.5in", "SAS/SATA"), (4, "2.5in", "NVMe")],
    ),
    4: ([(24, "3.5in", "SAS/SATA")], [(24, "3.5in", "SAS/SATA"), (4, "2.5in", "NVMe")]),
}
_ENGLISH_EXTRAS = (
    "2x 1100W PSU",
    "sliding rails",
    "iDRAC9 Enterprise",
    "3 years on-site warranty",
    "bezel",
    "2x M.2 NVMe slots",
    "SAS HBA",
    "power cords",
    "TPM 2.0 module",
    "4x USB",
    "performance heat sinks",
)
_GERMAN_EXTRAS = (
    "2x 800W Netzteil redundant",
    "Rackschienen",
    "iLO Advanced Lizenz",
    "3 Jahre Vor-Ort-Garantie",
    "Blende",
    "Netzkabel",
    "6 Lüfter",
    "2x 2,5GbE LAN",
)


class Style(NamedTuple):
    lead: str
    bays: str
    forms: tuple[str, str]
    separator: str
    extras: tuple[str, ...]
    before_extras: str = ""


STYLES = {
    "distributor": Style("{name} {height}U", "{n}x {form} {drives}", ("2.5in", "3.5in"), ", ", _ENGLISH_EXTRAS),
    "terse": Style("{name} {height}U", "{n}{form} {drives}", ("SFF", "LFF"), " ", _ENGLISH_EXTRAS),
    "shop": Style(
        "{maker} {name} - rack server - {height}U - {sockets}x {socket}",
        "{n} x hot-swap {form} {drives} bays",
        ('2.5"', '3.5"'),
        " - ",
        _ENGLISH_EXTRAS,
        "with ",
    ),
    "data sheet": Style(
        "{name} | {sockets}x {socket}", "{n}x {drives} {form}", ("2.5″", "3.5″"), " | ", _ENGLISH_EXTRAS
    ),
    "Großhandel": Style(
        "{maker} {name} {height}HE, {sockets}x {socket}", "{n}x {form} {drives}", ('2,5"', '3,5"'), ", ", _GERMAN_EXTRAS
    ),
    "Systemhaus": Style(
        "Rackserver {name}; {height} HE",
        "{n} Einschübe {form} {drives}",
        ("2,5 Zoll", "3,5 Zoll"),
        "; ",
        _GERMAN_EXTRAS,
        "inkl. ",
    ),
}
_GERMAN_STYLES = ("Großhandel", "Systemhaus")
_OTHER_PARTS = (
    ("AMD", "AMD EPYC 9354P 32-core processor", "AMD EPYC 9354P Prozessor 32 Kerne", 2400, "cpus", {"cores": 32}),
    ("Kingston", "64GB DDR5 ECC RDIMM", "Speicher 64 GB DDR5 registered ECC", 1900, "memory", {"size": 64 * GIB}),
    (
        "Dell",
        "32GB DDR5 RDIMM for PowerEdge R7615 2U 8x 2.5in server",
        "Serverspeicher 32GB DDR5 RDIMM für PowerEdge R7615 2HE",
        950,
        "memory",
        {"size": 32 * GIB},
    ),
    ("Kioxia", "CD8-R 3.84 TB NVMe U.2 SSD", "CD8-R SSD 3,84TB NVMe U.2", 2700, "drives", {"kind": "nvme"}),
    ("Toshiba", "Server HDD 20TB SATA 3.5in", 'Server Festplatte 20TB SATA 3,5"', 650, "drives", {"kind": "hdd"}),
    ("Intel", "E810-XXVDA2 2x 25GbE server adapter", "E810-XXVDA2 Netzwerkkarte 2x 25GbE", 430, "adapters", {}),
    ("HPE", "DL380 Gen12 2U 8SFF drive cage kit", "DL380 Gen12 8SFF Laufwerkskäfig", 350, "accessories", {}),
    ("Dell", "Rails for PowerEdge R770 2U 8x 2.5in", "Rackschienen für PowerEdge R770 2HE", 110, "accessories", {}),
    ("Lenovo", "ThinkSystem SR645 V3 1U heat sink", "ThinkSystem SR645 V3 1HE Kühlkörper", 90, "accessories", {}),
)


def server_row(model, style, rng):
    """Return a model in a random chassis, with up to four things that come with it."""
    chassis = rng.choice(_CHASSIS[model.height])
    phrases = [style.lead.format(**model._asdict())]
    for count, form, drives in chassis:
        phrases.append(style.bays.format(n=count, form=style.forms[form == "3.5in"], drives=drives))
    extras = rng.sample(style.extras, rng.randint(0, 4))
    if extras:
        phrases.append(style.before_extras + style.separator.join(extras))
    bays = {(form, frozenset(drives.lower().split("/"))): count for count, form, drives in chassis}
    role = "backup" if chassis[0][1] == "3.5in" else "compute"
    return Row(model.maker, style.separator.join(phrases), model.price, "platforms", {"bays": bays, "role": role})


def generate_rows(style_name, seed):
    """Return from one row to a whole range, at 0.7 to 1.4 times the usual prices."""
    rng = random.Random(f"{style_name} {seed}")
    rows = [server_row(model, STYLES[style_name], rng) for model in MODELS]
    for maker, english, german, price, group, facts in _OTHER_PARTS:
        rows.append(Row(maker, german if style_name in _GERMAN_STYLES else english, price, group, facts))
    size = rng.randint(1, len(rows)) if seed % 2 else len(rows)
    return [row._replace(price=round(row.price * rng.uniform(0.7, 1.4))) for row in rng.sample(rows, size)]


def part_number(index):
    return f"GEN-{index}"


def write_rows(path, rows, currency="EUR"):
    """Write a list of purchase prices; the first product is in row 2."""
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, delimiter=";")
        writer.writerow(["Manufacturer", "MPN", "Description", "Purchase price", "Currency"])
        for index, row in enumerate(rows):
            writer.writerow([row.maker, part_number(index), row.text, f"{Decimal(row.price):.2f}", currency])
    return path
