"""Price lists with the servers and options of three makers, and a check of what a design puts into each server."""

import csv
import random
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.days import DAY
from wizard.flow.sizing import Sizer
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import confirm_subscription_prices
from wizard.prices.price_lists.price_list_import import import_price_list

SERVERS = {
    "Dell": [("PowerEdge R7715 rack server", 5700)],
    "HPE": [("ProLiant Compute DL380 Gen12 8SFF CTO server", 5200)],
    "Lenovo": [("ThinkSystem SR650 V4 server", 5900), ("ThinkSystem SR665 V3 server", 6000)],
}
OPTIONS = [
    ("AMD EPYC 9135 16C processor", 1100),
    ("AMD EPYC 9355 32C processor", 3400),
    ("Intel Xeon 6515P 16-core processor", 700),
    ("Intel Xeon 6530P 32-core processor", 2000),
    *((f"{size}GB DDR5-6400 2Rx4 RDIMM", 30 * size) for size in (16, 32, 64, 96)),
    ("32GB DDR4-3200 2Rx4 RDIMM", 350),
    *((f"{size}TB NVMe U.3 read intensive SSD", price) for size, price in ((1.92, 1500), (3.84, 2900), (7.68, 4100))),
    ("3.84TB SATA 2.5in read intensive SSD", 1700),
    ("480GB NVMe M.2 2280 read intensive SSD", 260),
    ("BOSS-N1 boot device with 2x 480GB M.2 (RAID 1)", 1100),
    ("9500-16i tri-mode HBA", 600),
    *(
        (f"{card} {slot} adapter", price - 40 * (slot == "OCP3"))
        for card, price in (("4-port 1GBASE-T", 220), ("2-port 10GBASE-T", 380), ("2-port 25GbE SFP28", 420))
        for slot in ("PCIe", "OCP3")
    ),
]
ACCESSORIES = [
    ("800W Titanium power supply kit", 250),
    ("1800W Titanium power supply kit", 450),
    ("Rail kit", 120),
    ("8SFF U.3 drive cage kit", 400),
    ("3 year next business day server warranty", 900),
]
NEUTRAL = [
    ("Patch cable Cat6A S/FTP 3 m", 5),
    ("DAC cable SFP28 25G 3 m", 45),
    ("Switch 48x 25G SFP28, 6x 100G", 7000),
    ("Switch 48x 1G managed, 4x SFP+", 1200),
]


def rows_of(maker, products, prefix=None):
    """Return list rows; the part number starts with the maker, which is how :func:`misfits` knows it."""
    return [(maker, f"{prefix or maker}-{n}", text, price) for n, (text, price) in enumerate(products)]


def mixed_rows(seed=None):
    """Return the rows of all makers; with a seed, at random prices and without some of the options."""
    rng = random.Random(seed)
    rows = rows_of("Acme", NEUTRAL)
    for maker, servers in SERVERS.items():
        own = rows_of(maker, [*servers, *OPTIONS, *ACCESSORIES])
        if seed is not None:
            kept = (row for row in own if rng.random() > 0.12)
            own = [(*row[:3], round(row[3] * rng.uniform(0.6, 1.5))) for row in kept]
        rows += own
    return rows


def many_rows(count):
    """Return a long list: the options and all bundled processors, many times for each maker and as neutral parts."""
    rng = random.Random(count)
    rows = mixed_rows()
    products = [*OPTIONS, *((cpu.full_name + " processor", int(cpu.price.net)) for cpu in bundled_catalogue().cpus)]
    for number in range(count - len(rows)):
        maker = rng.choice([*SERVERS, "Supermicro", "Acme"])
        (text, price) = rng.choice(products)
        rows.append((maker, f"{maker}-X{number}", text, round(price * rng.uniform(0.9, 1.5))))
    return rows


def write_list(path, rows, currency="EUR"):
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["Manufacturer", "Manufacturer part number", "Description", "Purchase price", "Currency"])
        writer.writerows((*row, currency) for row in rows)
    return path


def import_rows(rows, catalogue=None, **mapping):
    """Import rows with a markup of 25 % and accept the proposals."""
    with TemporaryDirectory() as folder:
        path = write_list(Path(folder) / "list.csv", rows)
        chosen = PriceMapping(supplier="list", markup_percent=25, **mapping)
        return import_price_list(path, catalogue or bundled_catalogue(), DAY, mapping=chosen, accept=True)


def sizer_for(rows):
    return Sizer(confirm_subscription_prices(import_rows(rows).catalogue, DAY, ENGLISH), bundled_rulebook())


@cache
def mixed_sizer(seed=None):
    return sizer_for(mixed_rows(seed))


def machines_of(configuration):
    clusters = configuration.clusters
    builds = configuration.backup.builds if configuration.backup else ()
    machines = [*(group for one in clusters for group in (*one.groups, one.tie_breaker)), *(b.servers for b in builds)]
    return [machine for machine in machines if machine]


def misfits(configuration):
    """Yield what cannot be ordered, judged only by the part numbers and descriptions of the list."""
    for machine in machines_of(configuration):
        chassis = machine.chassis and machine.chassis.part
        name = chassis.full_name if chassis else machine.server.name
        bought = [one for one in machine.components() if not one.owned]
        for part in (one.part for one in bought):
            if (maker := part.number.partition("-")[0]) in SERVERS and maker not in name:
                yield f"{part.number} in {name}"
        if chassis:
            is_single = machine.sockets < chassis.sockets
            slots = {
                "OCP3": (is_single and chassis.ocp_slots_one_cpu) or chassis.ocp_slots,
                "PCIe": (is_single and chassis.pcie_slots_one_cpu) or chassis.pcie_slots,
            }
            for slot, free in slots.items():
                if sum(one.count for one in machine.cards if one.part.number and slot in one.part.full_name) > free:
                    yield f"too many {slot} cards in {name}"
            yield from (f"{one.part.full_name} in {name}" for one in machine.memory if "DDR5" not in one.part.full_name)
