"""What a known offer says stands where it belongs, on paper and in the workbook.

The figures are those of ``sample`` and of the backup below; no two that could be taken for one another are equal.
"""

from __future__ import annotations

import io
from collections.abc import Iterator
from dataclasses import replace
from functools import cache

import openpyxl
import pytest

from tests.cli.test_report import FOUND
from tests.documents import sample
from tests.documents.once import workbook
from wizard.documents.blocks import Block, FactList, Heading, KeyFigures, Table
from wizard.documents.offer.document import offer_document
from wizard.model.backup import BackupDesign, BackupRange, CopyRule, ObjectCopy, OffsiteCopy, RemovableCopy, TapeCopy
from wizard.model.calculation import Calculation
from wizard.model.offer import Offer
from wizard.model.text import ENGLISH, Text
from wizard.model.units import GIB, TIB

BACKUP = BackupDesign(
    servers=3,
    snapshots_kept=34,
    stored=BackupRange(18 * TIB, 27 * TIB, 42 * TIB),
    usable_bytes=60 * TIB,
    layout="draid2",
    backup_window_minutes=190,
    restore_largest_minutes=42,
    restore_all_minutes=2_880,
    offsite="pbs",
    side_by_side=2,
    verify_minutes=600,
    cores_needed=10,
    memory_needed_bytes=64 * GIB,
    special_needed_bytes=448 * GIB,
    oldest_days=366,
    encrypted=True,
    domains=4,
    domains_cost_bytes=5 * TIB,
    offsite_copy=OffsiteCopy("pbs", "pull", 5, 700 * GIB, 9, 170, 340, 500, 130, 26 * TIB, 30, 95, ship=True),
    tape=TapeCopy("t", "Tape library", 1, "lto", "LTO-9", 4, 6, 11, by_hand=False),
    removable=RemovableCopy("r", "Disk cartridge", 2, 8, 7 * TIB),
    object_store=ObjectCopy(12 * TIB, 2 * TIB),
    copy_rule=CopyRule(4, 3, ("disk", "tape"), 3, 2, 2, 0, 1, (Text("No copy is offline"),)),
)

FACTS = {
    "scope": "\n        Space in racks: 14 rack units\n        Power: up to 3,400 W\n        Cooling: 3,400 W "
    "(7,170 BTU/h)\n        Referee (QDevice): a machine outside the cluster for the third vote\n        Links "
    "between the sites: as stated, including the round-trip times",
    "availability": "\n        High availability: yes\n        Node failures tolerated: 1\n        Acceptable data "
    "loss (RPO): 0 min\n        Time to be back in service: 10 min\n        Existing storage: "
    "Fibre Channel, 40 TiB\n        Backups kept: 14 daily, 8 weekly, 12 monthly\n        Change "
    "per day: 3 %\n        Off-site copy: none\n        Tape: no\n        Budget, net: 150,000.00 "
    "EUR",
    "storage": "\n        Kind: Ceph, replicated\n        Layout: 6 OSDs per node, 4 nodes\n        Copies: 3\n        "
    "Minimum copies for writes (min_size): 2",
    "network": "Ethernet ports in use per node: 7",
    "recovery": "\n        Votes of the cluster: 5, of which 3 are needed\n        Node failures without losing "
    "quorum: 2\n        QDevice outside the cluster: yes\n        Tie-breaker: no\n        Data lost when "
    "a node fails: 0 min\n        Back in service after: 3 min\n        Survives the loss of a site: "
    "no\n        Power, typical and maximum: 2,100 W, 3,400 W\n        Heat: 3,400 W (7,170 BTU/h)\n        Height "
    "in the rack: 14 rack units",
    "backup": "\n        Backup servers: 3\n        Backups kept per VM: 34\n        Age of the oldest backup: 366 "
    "days\n        Space used with little change: 18 TiB\n        Space used, typically: 27 TiB\n        Space "
    "used with much change: 42 TiB\n        Usable space for backups: 60 TiB\n        Layout: draid2\n        "
    "Cores that one server needs: 10\n        Memory that one server needs: 64 GiB\n        Metadata mirror "
    "beside the hard disks, at least: 448 GiB\n        Off-site copy: pbs\n        Encrypted by the nodes: "
    "yes\n        Separate keys or datastores: 4, taking up 5 TiB more",
    "backup-times": "\n        Duration of a nightly backup: 3 h 10 min\n        Restore of the largest VM: 42 "
    "min\n        Restore of all VMs: 48 h\n        Verification of all backups: 10 h",
    "offsite": "\n        Started by: the target server (pull)\n        Namespaces, one for each site: 5\n        "
    "Data per day over the busiest line: 700 GiB\n        Bandwidth needed: 170 Mbit/s for 9 hours a "
    "day\n        Bandwidth where all lines meet: 340 Mbit/s\n        Stated bandwidth: 500 "
    "Mbit/s\n        Duration of the daily copy: 2 h 10 min\n        First copy: 26 TiB\n        First "
    "copy over the stated line: 30 h\n        Time on that line alone to fetch the largest VM: 95 min",
    "variants": "\n        Topology: Hyper-converged Ceph\n        Nodes: 4\n        Cores, memory, usable storage: "
    "128, 2 TiB, 30 TiB\n        Price over all years, net: 900.00 EUR (−100.00 EUR)\n        Given up: "
    "one node less\n        Topology: Hyper-converged Ceph\n        Nodes: 4\n        Cores, memory, "
    "usable storage: 128, 2 TiB, 30 TiB\n        Price over all years, net: 1,250.00 EUR\n        Lasts "
    "until: 22 November 2032\n        Gained: two years more",
    "media": "\n        Tape device: Tape library\n        Tape sets: 6 sets of 4 × LTO-9\n        Time to write a "
    "tape set: 11 h\n        Cartridges changed by hand during a job: no\n        Removable sets: 8 sets "
    "of 2 × Disk cartridge\n        Backup capacity of one removable set: 7 TiB\n        In the object "
    "store, at the provider’s price: 12 TiB\n        Cache of the object store here: 2 TiB",
}
COPIES = [
    ("Copies of the data, including the original", 3, 4, "yes", "–"),
    ("Media types", 3, 2, "no", "disk, tape"),
    ("Off-site copies", 2, 2, "yes", "–"),
    ("Copies an attacker cannot delete", 1, 0, "no", "–"),
]
NETWORKS = [
    ("Ceph", 2, 25, "SFP28", "yes", "bond over two switches", "6 NVMe drives per node fill 10 Gbit/s"),
    ("VMs", 2, 25, "SFP28", "no", "bond over two switches", "the VMs’ traffic"),
    ("Corosync", 2, 1, "RJ45", "yes", "two links, no bond", "latency below 5 ms"),
    ("Management", 1, 1, "RJ45", "no", "none", "web interface and BMC"),
]
TABLES = {
    "glance": [
        ("01", "Nodes", 5, "122118.64", "0.00"),
        ("02", "Network", 2, "16598.40", "0.00"),
        ("03", "Backup", 1, "11240.00", "0.00"),
        ("04", "Subscriptions", 2, "0.00", "1960.00"),
        ("", "Total", "", "149957.04", "1960.00"),
    ],
    "machines": [
        (
            4,
            "Node: 2U server, 24 × NVMe",
            "Vienna",
            "1 × AMD EPYC 9355P, 32 cores",
            512 * GIB,
            "boot: 2 × 480 GB M.2; OSD: 6 × 7.68 TB NVMe",
        ),
        (
            1,
            "Backup server: 2U backup server",
            "Vienna",
            "1 × AMD EPYC 8024P, 8 cores",
            64 * GIB,
            "backup: 8 × 20 TB HDD",
        ),
        (1, "QDevice: Small fanless computer", "Vienna", "4 cores", 8 * GIB, "–"),
    ],
    "storage": [
        ("Raw: total of all drives", 184_320_000_000_000),
        ("Nominal: raw divided by the redundancy factor", 61_440_000_000_000),
        ("Usable: the capacity offered", int(32.7 * TIB)),
        ("Required at the end of the planning period", int(25.4 * TIB)),
    ],
    "compute": [("Cores", 92, 128, 84, 96), ("Memory", "1.18 TiB", "1.94 TiB", "1.07 TiB", "1.45 TiB")],
    "network": NETWORKS,
    "copies": COPIES,
    "relaxations": [
        ("no spare node", "Hyper-converged Ceph", -200),
        ("slower restart", "Hyper-converged Ceph", 0),
        ("no backup", "–", None),
    ],
    "sums": [
        ("01  Nodes, one-off", "122118.64"),
        ("02  Network, one-off", "16598.40"),
        ("03  Backup, one-off", "11240.00"),
        ("04  Subscriptions, per year", "1960.00"),
        ("One-off, net", "149957.04"),
        ("Per year, net", "1960.00"),
        ("Total over 3 years, net", "155837.04"),
        ("VAT 20 % (AT)", "31167.41"),
        ("Total over 3 years, gross", "187004.45"),
    ],
}


@cache
def offer() -> Offer:
    return sample.offer(chosen=replace(sample.design(), backup=BACKUP))


def under_headings(offer: Offer) -> dict[str, list[Block]]:
    """Return what stands under each heading of the whole document."""
    found: dict[str, list[Block]] = {"": []}
    for block in offer_document(offer, ENGLISH).blocks:
        if isinstance(block, Heading):
            found[block.anchor] = []
        else:
            found[list(found)[-1]].append(block)
    return found


@cache
def blocks() -> dict[str, list[Block]]:
    return under_headings(replace(offer(), assessment=replace(offer().assessment, exploration=FOUND)))


def plain(value: object) -> str:
    return str(value).replace("\u00a0", " ")


def facts(under: list[Block]) -> list[str]:
    return [plain(f"{one.label}: {one.value}") for block in under if isinstance(block, FactList) for one in block.facts]


def lines(written: str) -> list[str]:
    return [line.strip() for line in written.strip().splitlines()]


@pytest.mark.parametrize("anchor", FACTS)
def test_each_fact_has_its_value(anchor: str) -> None:
    assert facts(blocks()[anchor]) == lines(FACTS[anchor])


@pytest.mark.parametrize("anchor", TABLES)
def test_each_table_has_its_rows(anchor: str) -> None:
    table = next(block for block in blocks()[anchor] if isinstance(block, Table))
    assert [tuple(map(plain, row.cells)) for row in table.rows] == [tuple(map(str, row)) for row in TABLES[anchor]]


def test_key_figures_stand_above_all() -> None:
    figures = [one for block in blocks()["glance"] if isinstance(block, KeyFigures) for one in block.figures]
    assert [plain(f"{one.label}: {one.value} ({one.note})") for one in figures] == [
        "Nodes: 4 (on one site)",
        "Cores after a failure: 96 (84 are needed then)",
        "Memory after a failure: 1.45 TiB (1.07 TiB are needed then)",
        "Usable storage: 32.7 TiB (25.4 TiB are needed at the end of the planning period)",
        "Data loss on node failure: 0 min ()",
        "Back in service after: 3 min ()",
        "Typical power: 2,100 W (14 rack units)",
        "Total over 3 years, net: 155,837.04 EUR (5,837.04 EUR above the budget of 150,000.00 EUR)",
    ]


def test_a_fleet_adds_up_its_nodes_for_guests_and_what_its_sites_share() -> None:
    """Three sites have two nodes for guests each, besides backup servers; 1,000.00 are for all of them."""
    fleet = sample.fleet(3)
    total = 3 * fleet.price.total_net + 1000
    chosen = replace(fleet, price=replace(fleet.price, total_net=total))
    found = [block for under in under_headings(sample.offer(chosen=chosen)).values() for block in under]
    tables = [block for block in found if isinstance(block, Table)]
    rows = next(one.rows for one in tables if one.columns[0].title == "Site" and len(one.columns) == 5)
    assert [row.cells for row in rows[-2:]] == [
        ("Shared by all sites", "", None, None, 1000),
        ("Machines and subscriptions", "", 6, fleet.storage.usable_bytes, total),
    ]


def sheet(name: str) -> Iterator[tuple[object, ...]]:
    """Yield the rows of a sheet without empty cells at their end."""
    for row in openpyxl.load_workbook(io.BytesIO(workbook(offer(), ENGLISH)), data_only=True)[name].iter_rows():
        values = [cell.value for cell in row]
        while values and values[-1] is None:
            values.pop()
        yield tuple(values)


def test_the_workbook_has_the_same_figures_of_the_backup() -> None:
    said = [line for anchor in ("backup", "backup-times", "media", "offsite") for line in lines(FACTS[anchor])]
    rows = list(sheet("Backup"))
    assert [plain(f"{row[0]}: {row[1]}") for row in rows[3:] if len(row) == 2] == said
    head = next(number for number, row in enumerate(rows) if row[:1] == ("3-2-1 rule",))
    assert rows[head + 1 : head + 6] == [*COPIES, ("No copy is offline",)]
    assert [(row[0], row[1], row[2], round(float(str(row[3])), 2)) for row in rows[-4:]] == [
        ("Space used, low change rate", 18 * TIB, 18, 0.3),
        ("Space used, typical", 27 * TIB, 27, 0.45),
        ("Space used, high change rate", 42 * TIB, 42, 0.7),
        ("Usable backup capacity", 60 * TIB, 60, 1),
    ]


def test_a_calculation_stands_above_its_inputs_and_reads_them() -> None:
    inputs = {"sizes": (3, 4, 5), "times": 2}
    summed = Calculation("x", Text("All"), "sum(sizes) * times", inputs, 24, "pieces", ("demand.growth",))
    one = replace(offer(), assessment=replace(offer().assessment, calculations=(summed,)))
    one = replace(one, sized=replace(one.design, calculations=()))
    book = openpyxl.load_workbook(io.BytesIO(workbook(one, ENGLISH)))
    rows = [[cell.value or None for cell in row] for row in book["Calculations"].iter_rows(min_row=3)]
    assert rows == [
        ["Figure", "Result", "Unit", "Formula", "Rules", None, None, None, None],
        ["All", "=(SUM(G5:I5)*B6)", "pieces", "sum(sizes) * times", "demand.growth", None, None, None, None],
        ["sizes", "3 values", None, None, None, None, 3, 4, 5],
        ["times", 2, None, None, None, None, None, None, None],
    ]
    assert book["Calculations"].freeze_panes == "A4", "the heads stay in sight"


def test_the_workbook_has_the_same_figures_of_network_and_capacity() -> None:
    networks = [(*row[:3], *row[4:]) for row in sheet("Network") if len(row) == 8]
    assert networks[1:] == NETWORKS
    assert [row[3] for row in sheet("Network") if len(row) == 8][1:] == [50, 50, 2, 1], "ports times speed"
    rows = {row[0]: row[1:] for row in sheet("Capacity") if row}
    for name, size in TABLES["storage"]:
        assert rows[name][0] == size
    assert [rows[name] for name in ("Cores", "Cores after the planned failure")] == [
        (92, 128, 92 / 128, 36),
        (84, 96, 84 / 96, 12),
    ]
    assert [rows[f"Memory{name} (GiB)"] for name in ("", " after the planned failure")] == [
        (1204, 1984, 1204 / 1984, 780),
        (1100, 1488, 1100 / 1488, 388),
    ]
