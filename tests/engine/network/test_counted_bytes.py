"""The traffic formulas against the bytes that the ports of a real Ceph counted; see ``docs/measurements.md``."""

import csv
from dataclasses import replace
from fractions import Fraction
from pathlib import Path

import pytest

from tests.support.engine.projects import make_context, make_project
from wizard.engine.calculation.formula import Formula
from wizard.engine.network.port_speeds import io_load, io_load_of, with_erasure_coding
from wizard.engine.network.traffic import SITE_LOAD_FORMULA
from wizard.engine.requirements.erasure import ALL_CODED, CodedShare
from wizard.engine.storage.ceph_rebuild import lost_bytes, site_recovery_rate
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.model.parts.erasure import Chunks
from wizard.model.parts.topology import Topology
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()
LINES = (Path(__file__).parents[2] / "data" / "ceph-bytes.tsv").read_text(encoding="utf-8").splitlines()
ROWS = list(csv.DictReader(LINES, delimiter="\t"))
SITE_LINK = "site link, B to A and A to B"
WRITES = Fraction(3, 10)
TWO_ROOMS = ("rooms6", "rooms6, second run")


def counted(pool, test, column="sent by all hosts"):
    """Return the bytes on the wire for each byte of a test; of two directions, the busier one."""
    (row,) = (row for row in ROWS if row["pool"] == pool and row["test"].startswith(test))
    return max(map(Fraction, row[column].split()))


def counted_mix(pool, *column):
    return WRITES * counted(pool, "write 16 KiB", *column) + (1 - WRITES) * counted(pool, "read 16 KiB", *column)


def calculated_mix(copies, chunks=None):
    load = io_load(1, WRITES, copies, nodes=1)
    if chunks is not None:
        load = with_erasure_coding(load, Fraction(1), chunks, RULES)
    return load.value(RULES) * 10**9 / 8 / (16 * 1024)


@pytest.mark.parametrize(
    ("pool", "copies"), [("rep3", 3), ("rep4", 3), ("rep5", 3), *((pool, 4) for pool in TWO_ROOMS)]
)
def test_the_io_load_of_replicated_pools(pool, copies):
    assert -4 <= round(100 * (calculated_mix(copies) / counted_mix(pool) - 1)) <= 13


@pytest.mark.parametrize(("pool", "chunks"), [("ec22", Chunks(2, 2)), ("ec32", Chunks(3, 2)), ("ec42", Chunks(4, 2))])
def test_the_io_load_of_erasure_coded_pools(pool: str, chunks: Chunks) -> None:
    assert -7 <= round(100 * (calculated_mix(3, chunks) / counted_mix(pool) - 1)) <= 1


def test_a_clusters_load_counts_the_erasure_coded_share_of_its_operations() -> None:
    context = make_context(make_project())
    coded = CodedShare(data=Fraction(1), operations=Fraction(1, 4))
    context = replace(context, demand=replace(context.demand, coded=coded, write_share=WRITES))
    shape = SPEC_BY_TOPOLOGY[Topology.HCI_CEPH].build_shape(context, Topology.HCI_CEPH, 7)
    replicated = io_load_of(shape, context).value(RULES)
    mixed = io_load_of(shape._replace(erasure=Chunks(4, 2)), context).value(RULES)
    # An operation moves 25.6 KiB with three replicas, and 34 KiB with 4+2.
    assert mixed / replicated == Fraction(3, 4) + Fraction(1, 4) * 34 / Fraction("25.6")


@pytest.mark.parametrize(
    ("pool", "copies", "chunks"),
    [
        ("rep4", 3, None),
        ("rep5", 3, None),
        ("ec22", 3, Chunks(2, 2)),
        ("ec32", 3, Chunks(3, 2)),
        *((pool, 4, None) for pool in TWO_ROOMS),
    ],
)
def test_the_data_that_a_rebuild_moves(pool, copies, chunks):
    context = make_context(make_project())
    context = replace(context, demand=replace(context.demand, coded=ALL_CODED))
    shape = SPEC_BY_TOPOLOGY[Topology.HCI_CEPH].build_shape(context, Topology.HCI_CEPH, 6)
    shape = shape._replace(copies=copies, erasure=chunks)
    redundancy = Fraction(chunks.total, chunks.data) if chunks else Fraction(copies)
    on_failed_node = context.demand.disk_bytes * redundancy / shape.nodes
    calculated = lost_bytes(shape, context).value(RULES) / on_failed_node
    assert 3 <= round(100 * (counted(pool, "rebuild") / calculated - 1)) <= 12


@pytest.mark.parametrize("pool", TWO_ROOMS)
def test_the_link_between_two_rooms(pool):
    line_rate = RULES("ceph.recovery_link_share") * 10**9 / 8
    crossing_share = line_rate / site_recovery_rate(2, Fraction(1)).value(RULES)
    assert abs(counted(pool, "rebuild", SITE_LINK) - crossing_share) <= Fraction(7, 100)
    ones = dict.fromkeys(("iops", "io", "peak", "day", "bits", "gb"), 1)
    load = Formula(SITE_LOAD_FORMULA)(write_share=WRITES, change=0, copies=4, sites=2, **ones)
    assert 1.35 <= load / counted_mix(pool, SITE_LINK) <= 1.5
