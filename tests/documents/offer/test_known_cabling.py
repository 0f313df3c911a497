"""Cabling and network load in the document and the workbook, for a fixed set of cables."""

from __future__ import annotations

import io
from dataclasses import replace

import openpyxl

from tests.support.documents import sample
from tests.support.documents.blocks import blocks_by_heading, fact_lines
from tests.support.documents.once import workbook
from wizard.documents.blocks import Table
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.results.design import Traffic
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GB, GIB, TIB

SHORT = Text("DAC, 1 m")
LONG = Text("DAC, 3 m")
RUNS = (
    CableRun(1, "ceph", 25, "a", SHORT, PortEnd("node-1", 2, 1), PortEnd("sw-25g-1", port=7), "Vienna"),
    CableRun(2, "guests", 10, "b", LONG, PortEnd("node-2", port=3), PortEnd("lan", path=2), "Vienna"),
    CableRun(3, "management", 1, "b", LONG, PortEnd("backup"), PortEnd("array", path=1), "Graz"),
)
TRAFFIC = Traffic(
    400 * GIB,
    "guests",
    25,
    8,
    Text("its copies are made again"),
    rebuild_bytes=7 * TIB,
    rebuild_minutes=130,
    rebuild_gbps=5,
    rebuild_link_share=0.2,
    write_limit_bytes_per_second=3 * GB,
    site_gbps_needed=9,
    site_gbps=10,
)
OFFER = sample.offer(chosen=replace(sample.design(), cabling=RUNS, traffic=TRAFFIC))
ROWS = [
    (1, "Ceph", 25, "Vienna", "Node 1, card 2, port 1", "sw-25g-1, port 7", "DAC, 1 m"),
    (2, "VMs", 10, "Vienna", "Node 2, port 3", "Existing network, switch 2", "DAC, 3 m"),
    (3, "Management", 1, "Graz", "Backup server, BMC", "Storage system, path 1", "DAC, 3 m"),
]


def test_each_cable_has_a_row_in_the_document() -> None:
    table = next(block for block in blocks_by_heading(OFFER)["cabling"] if isinstance(block, Table))
    assert [row.cells for row in table.rows] == ROWS


def test_the_workbook_counts_the_cables_of_each_kind() -> None:
    sheet = openpyxl.load_workbook(io.BytesIO(workbook(OFFER, ENGLISH, edition="complete")), data_only=True)["Cabling"]
    rows = [[cell.value for cell in row] for row in sheet.iter_rows(min_row=4)]
    assert [tuple(row[:7]) for row in rows] == ROWS
    assert [row[8:] for row in rows] == [["DAC, 1 m", 1], ["DAC, 3 m", 2], ["Total", 3]]


def test_network_load_figures_are_listed() -> None:
    assert fact_lines(blocks_by_heading(OFFER)["traffic"]) == [
        "Minimum time to evacuate a node: 8 min (VMs, 25 Gbit/s)",
        "Memory to migrate: 400 GiB",
        "Data on a failed node: 7 TiB",
        "Full redundancy restored after: 2 h 10 min",
        "Load per port during this time: 5 Gbit/s, 20 % of the port",
        "Maximum combined VM write rate, limited by the ports: 2.79 GiB/s",
        "Required between sites: 9 Gbit/s; specified: 10",
    ]
