"""Each figure of a fixed offer appears in the right place in the document and the workbook.

The figures come from ``sample`` and the backup below. Figures that could be confused have distinct values.
"""

from __future__ import annotations

import io
from collections.abc import Iterator
from dataclasses import replace
from functools import cache

import openpyxl
import pytest

from tests.support.documents import sample
from tests.support.documents.blocks import BACKUP, blocks_by_heading, fact_lines, with_plain_spaces
from tests.support.documents.once import workbook
from tests.support.engine.sample_exploration import EXPLORATION
from wizard.documents.blocks import Block, Table
from wizard.model.sales.offer import Offer
from wizard.model.values.calculation import Calculation
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import TIB

FACTS = {
    "availability": """
        High availability: yes
        Node failures tolerated: 1
        Acceptable data loss (RPO): 0 min
        Recovery time: 10 min
        Existing storage: Fibre Channel, 40 TiB
        Backup retention: 14 daily, 8 weekly, 12 monthly
        Daily change rate: 3 %
        Off-site copy: none
        Tape: no
        Budget, net: 150,000.00 EUR""",
    "storage": """
        Kind: Ceph, replicated
        Layout: 6 OSDs per node, 4 nodes
        Replicas: 3
        Minimum replicas for writes (min_size): 2
        Limit of the usable capacity: one node may fail, and its data is rebuilt on the others""",
    "network": "Ethernet ports in use per node: 7",
    "recovery": """
        Cluster votes: 5, of which 3 are required
        Node failures without losing quorum: 2
        Witness outside the cluster (QDevice): yes
        Witness node: no
        Data loss on node failure: 0 min
        Back in service after: 3 min
        Automatic failover if a site is lost: no""",
    "backup": """
        Backup servers: 3
        Backups kept per VM: 34
        Age of the oldest backup: 366 days
        Space used, at best: 18 TiB
        Space used, typical: 27 TiB
        Space used, at worst: 42 TiB
        Usable backup capacity: 60 TiB
        Layout: draid2
        Cores required per server: 10
        Memory required per server: 64 GiB
        Minimum metadata mirror for the hard disks: 448 GiB
        Off-site copy: pbs
        Encrypted by the nodes: yes
        Separate keys or datastores: 4, using an extra 5 TiB""",
    "backup-times": """
        Nightly backup duration: 3 h 10 min
        Restore of the largest VM: 42 min
        Restore of all VMs: 48 h
        Verification of all backups: 10 h""",
    "offsite": """
        Initiated by: the target server (pull)
        Namespaces, one per site: 5
        Daily data over the busiest link: 700 GiB
        Required bandwidth: 170 Mbit/s for 9 hours a day
        Bandwidth where all links converge: 340 Mbit/s
        Specified bandwidth: 500 Mbit/s
        Daily copy duration: 2 h 10 min
        Initial copy: 26 TiB
        Initial copy over the specified link: 30 h
        Transfer time for the largest VM over that link: 95 min""",
    "variants": """
        Topology: Hyper-converged Ceph
        Nodes: 4
        Cores, memory, usable storage: 128, 2 TiB, 30 TiB
        Full-term price, net: 900.00 EUR (−100.00 EUR)
        Drawback: One node less.
        Topology: Hyper-converged Ceph
        Nodes: 4
        Cores, memory, usable storage: 128, 2 TiB, 30 TiB
        Full-term price, net: 1,250.00 EUR
        Sufficient until: 22 November 2032""",
    "open-assumptions": """
        How busy are the VMs?: Idle (same price); Busy (+70 EUR)""",
    "media": """
        Tape device: Tape library
        Tape sets: 6 sets of 4 × LTO-9
        Time to write a tape set: 11 h
        Manual cartridge changes during a job: no
        Removable disk sets: 8 sets of 2 × Disk cartridge
        Backup capacity per removable disk set: 7 TiB
        In the object store, at the provider’s rates: 12 TiB
        Local object store cache: 2 TiB""",
}
COPIES = [
    ("Copies of the data, including the original", 3, 4, "yes", "Replicas do not count"),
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
STORAGE = [
    ("Raw: total of all drives", 184_320_000_000_000),
    ("Nominal: raw divided by the redundancy factor", 61_440_000_000_000),
    ("Usable: the capacity offered", int(32.7 * TIB)),
    ("Required at the end of the planning period", int(25.4 * TIB)),
]
TABLES = {
    "copies": COPIES,
}


@cache
def known_offer() -> Offer:
    return sample.offer(chosen=replace(sample.design(), backup=BACKUP))


@cache
def known_sections() -> dict[str, list[Block]]:
    return blocks_by_heading(
        replace(known_offer(), assessment=replace(known_offer().assessment, exploration=EXPLORATION))
    )


def stripped_lines(text: str) -> list[str]:
    return [line.strip() for line in text.strip().splitlines()]


@pytest.mark.parametrize("anchor", FACTS)
def test_each_fact_has_its_value(anchor: str) -> None:
    assert fact_lines(known_sections()[anchor]) == stripped_lines(FACTS[anchor])


@pytest.mark.parametrize("anchor", TABLES)
def test_each_table_has_its_rows(anchor: str) -> None:
    table = next(block for block in known_sections()[anchor] if isinstance(block, Table))
    assert [tuple(map(with_plain_spaces, row.cells)) for row in table.rows] == [
        tuple(map(str, row)) for row in TABLES[anchor]
    ]


def test_prerequisites_have_their_values() -> None:
    tables = [block for block in known_sections()["provided"] if isinstance(block, Table)]
    assert [tuple(map(with_plain_spaces, row.cells)) for table in tables for row in table.rows] == [
        ("Space", "14 rack units"),
        ("Power and cooling", "Up to 3,400 W (7,170 BTU/h), typically 2,100 W"),
        ("Link Vienna – Graz", "You stated 25 Gbit/s. We assume a round-trip latency of 1.2 ms."),
        ("Witness", "A machine outside the cluster, which decides which server takes over"),
    ]


def test_the_totals_close_the_bill() -> None:
    table = next(block for block in known_sections()["bill"] if isinstance(block, Table))
    assert tuple(map(with_plain_spaces, table.rows[-1].cells)) == (
        "",
        "Subtotal, net (EUR)",
        "",
        "",
        "149957.04",
        "1960.00",
    )


def test_fleet_total_includes_compute_nodes_and_shared_costs() -> None:
    """Three sites have two compute nodes each, besides backup servers, and share costs of 1,000.00."""
    fleet = sample.fleet(3)
    total = 3 * fleet.price.total_net + 1000
    design = replace(fleet, price=replace(fleet.price, total_net=total))
    blocks = [block for section in blocks_by_heading(sample.offer(chosen=design)).values() for block in section]
    tables = [block for block in blocks if isinstance(block, Table)]
    rows = next(
        table.rows for table in tables if table.rows and table.rows[-1].cells[0] == "Machines and subscriptions"
    )
    assert [row.cells for row in rows[-2:]] == [
        ("Shared by all clusters", "", None, None, 1000),
        ("Machines and subscriptions", "", 6, fleet.storage.usable_bytes, total),
    ]


def sheet_rows(name: str) -> Iterator[tuple[object, ...]]:
    """Yield the rows of a sheet without trailing empty cells."""
    content = workbook(known_offer(), ENGLISH, edition="complete")
    for row in openpyxl.load_workbook(io.BytesIO(content), data_only=True)[name].iter_rows():
        values = [cell.value for cell in row]
        while values and values[-1] is None:
            values.pop()
        yield tuple(values)


def test_workbook_has_the_same_backup_figures() -> None:
    expected = [
        line for anchor in ("backup", "backup-times", "media", "offsite") for line in stripped_lines(FACTS[anchor])
    ]
    rows = list(sheet_rows("Backup"))
    assert [with_plain_spaces(f"{row[0]}: {row[1]}") for row in rows[3:] if len(row) == 2] == expected
    header_row = next(number for number, row in enumerate(rows) if row[:1] == ("3-2-1 rule",))
    assert rows[header_row + 1 : header_row + 6] == [*COPIES, ("No copy is offline",)]
    assert [(row[0], row[1], row[2], round(float(str(row[3])), 2)) for row in rows[-4:]] == [
        ("Space used, at best", 18 * TIB, 18, 0.3),
        ("Space used, typical", 27 * TIB, 27, 0.45),
        ("Space used, at worst", 42 * TIB, 42, 0.7),
        ("Usable backup capacity", 60 * TIB, 60, 1),
    ]


def test_calculation_row_precedes_and_references_its_inputs() -> None:
    inputs = {"sizes": (3, 4, 5), "times": 2}
    calculation = Calculation("x", Text("All"), "sum(sizes) * times", inputs, 24, "pieces", ("demand.growth",))
    offer = replace(known_offer(), assessment=replace(known_offer().assessment, calculations=(calculation,)))
    offer = replace(offer, sized=replace(offer.design, calculations=()))
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH, edition="complete")))
    rows = [[cell.value or None for cell in row] for row in book["Calculations"].iter_rows(min_row=3)]
    assert rows == [
        ["Figure", "Result", "Unit", "Formula", "Rules", None, None, None, None],
        ["All", "=(SUM(G5:I5)*B6)", "pieces", "sum(sizes) * times", "demand.growth", None, None, None, None],
        ["sizes", "3 values", None, None, None, None, 3, 4, 5],
        ["times", 2, None, None, None, None, None, None, None],
    ]
    assert book["Calculations"].freeze_panes == "A4", "the heads stay in sight"


def test_workbook_has_the_same_network_and_capacity_figures() -> None:
    networks = [(*row[:3], *row[4:]) for row in sheet_rows("Network") if len(row) == 6]
    assert networks[1:] == [network[:5] for network in NETWORKS]
    assert [row[3] for row in sheet_rows("Network") if len(row) == 6][1:] == [50, 50, 2, 1], "ports times speed"
    rows = {row[0]: row[1:] for row in sheet_rows("Capacity") if row}
    for name, size in STORAGE:
        assert rows[name][0] == size
    assert [rows[name] for name in ("Cores", "Cores after the planned failure")] == [
        (92, 128, 92 / 128, 36),
        (84, 96, 84 / 96, 12),
    ]
    assert [rows[f"Memory{name} (GiB)"] for name in ("", " after the planned failure")] == [
        (1204, 1984, 1204 / 1984, 780),
        (1100, 1488, 1100 / 1488, 388),
    ]
