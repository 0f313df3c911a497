"""ZFS capacity: pools created with OpenZFS, published tables and invariants of every layout."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.engine.capacity_layouts import DRIVE_BYTES, RULES, TIB, evaluate_formula, pool_capacity, zfs_layout
from tests.support.measured import load_measurements
from wizard.engine.capacity import layout as layouts
from wizard.engine.capacity import zfs
from wizard.engine.capacity.zfs_layouts import parse_vdev
from wizard.model.values.judgement import Level


def test_pool_space_matches_openzfs_to_the_byte() -> None:
    for row in load_measurements("zfs-pools"):
        pool = zfs.empty_pool_space(row["layout"], row["disks"], row["vdevs"], row["disk"], RULES)
        actual = (pool.pool_bytes, pool.slop_bytes, pool.log_bytes, pool.deflate)
        assert actual == (row["pool"], row["slop"], row["log"], row["deflate"]), row


def test_usable_fractions_of_the_tables() -> None:
    for row in load_measurements("zfs-blocks"):
        vdev = parse_vdev(row["layout"], row["disks"])
        block = row["volblocksize_kib"] * 1024
        size = zfs.allocated_block_bytes(vdev, block, RULES)
        working = Fraction(vdev.disks - vdev.spares, vdev.disks)
        assert size == row["allocated"], row
        assert float(working * Fraction(block, size)) == pytest.approx(row["usable"], abs=1e-6), row


def test_used_per_byte_of_the_tables() -> None:
    """Compare the pool space charged per byte of a full volume, excluding metadata."""
    for row in load_measurements("zfs-blocks"):
        if row["charged"] is not None:
            block = row["volblocksize_kib"]
            capacity = pool_capacity(row["layout"], row["disks"], volblocksize_kib=block)
            charged = capacity.pool_bytes / (capacity.zvol_bytes * (1 + RULES(f"zfs.metadata.{block}k")))
            assert float(charged) == pytest.approx(row["charged"], abs=1e-6), row


@pytest.mark.parametrize(
    ("layout", "disks", "vdevs", "pool", "zvol"),
    [
        ("mirror", 2, 2, 6.844, None),
        ("mirror", 2, 3, 10.328, None),
        ("mirror", 2, 4, 13.812, None),
        ("raidz1", 4, 1, 10.024, 9.198),
        ("raidz1", 5, 1, 13.817, 11.531),
        ("raidz2", 6, 1, 13.830, 13.844),
        ("raidz2", 8, 1, 19.737, 18.508),
    ],
)
def test_published_pools(layout: str, disks: int, vdevs: int, pool: float, zvol: float | None) -> None:
    capacity = pool_capacity(layout, disks, vdevs=vdevs)
    assert capacity.pool_bytes / TIB == pytest.approx(pool, abs=0.001)
    if zvol is not None:
        assert float(capacity.zvol_bytes / TIB * (1 + RULES("zfs.metadata.16k"))) == pytest.approx(zvol, abs=0.001)


def test_draid_space_is_below_nominal_and_stripe_aligned() -> None:
    pool = zfs.empty_pool_space("draid2:8d:24c:2s", 24, 1, DRIVE_BYTES, RULES)
    assert 0.70 < pool.pool_bytes / (24 * DRIVE_BYTES) < 22 / 24 * 8 / 10
    assert pool.vdev_bytes % (10 * 16 * 2**20) == 0


@pytest.mark.slow
@given(
    st.sampled_from(["mirror", "raidz1", "raidz2", "raidz3"]),
    st.integers(4, 12),
    st.integers(1, 4),
    st.sampled_from([4, 8, 16, 32, 64, 128]),
)
def test_formulas_give_the_figures_and_the_fast_path_agrees(layout: str, disks: int, vdevs: int, block: int) -> None:
    capacity = pool_capacity(layout, disks, vdevs=vdevs, volblocksize_kib=block)
    assert all(evaluate_formula(step) == step.result for step in capacity.calculations)
    figures = (capacity.raw_bytes, capacity.pool_bytes, capacity.zvol_bytes, capacity.usable_bytes)
    assert figures == zfs.zfs_pool_sizes(layout, disks, vdevs, DRIVE_BYTES, block, RULES)
    assert pool_capacity(layout, disks, vdevs=vdevs + 1, volblocksize_kib=block).usable_bytes > capacity.usable_bytes
    assert capacity.usable_bytes < capacity.raw_bytes


def test_boot_partitions_come_off_every_disk() -> None:
    assert pool_capacity("mirror", 2, boot_reserve="300 GB").pool_bytes < pool_capacity("mirror", 2).pool_bytes
    with pytest.raises(ValueError, match="boot_reserve"):
        pool_capacity("mirror", 2, boot_reserve=DRIVE_BYTES)


@pytest.mark.parametrize(
    ("layout", "disks", "rule", "level"),
    [
        ("mirror", 1, "zfs.minimum.mirror", Level.WARNING),
        ("raidz1", 2, "zfs.minimum.raidz1", Level.BLOCKER),
        ("raidz2", 3, "zfs.minimum.raidz2", Level.BLOCKER),
        ("raidz3", 4, "zfs.minimum.raidz3", Level.BLOCKER),
        ("raidz2", 6, "zfs.mirror_ways", Level.WARNING),
        ("raidz2", 4, "zfs.sector", Level.WARNING),
        ("raidz2", 5, "zfs.sector", Level.WARNING),
        ("raidz1", 4, "zfs.sector", Level.ADVICE),
        ("draid1:4d:8c:1s", 8, "zfs.draid.advised_disks", Level.ADVICE),
    ],
)
def test_findings(layout: str, disks: int, rule: str, level: Level) -> None:
    findings = {finding.rule: finding for finding in pool_capacity(layout, disks).findings}
    assert findings[rule].level is level
    assert findings[rule].source == RULES[rule].source
    assert str(findings[rule].text)


def test_mirrors_have_no_findings() -> None:
    assert pool_capacity("mirror", 2, vdevs=3).findings == ()


@pytest.mark.parametrize(
    ("layout", "disks", "message"),
    [
        ("raidz4", 6, "layout: "),
        ("stripe", 2, "layout: "),
        ("raidz2", 2, "disks: "),
        ("draid2:8d:12c:1s", 14, "disks: "),
        ("draid2:8d:8c", 8, "layout: "),
        ("draid2:4d:4d", 12, "layout: "),
        ("draid2", 12, "layout: "),
    ],
)
def test_impossible_layouts_name_their_field(layout: str, disks: int, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        layouts.calculate_layout_capacity(zfs_layout(layout, disks), RULES)


def test_tiny_disks_hold_nothing_and_do_not_fail() -> None:
    capacity = pool_capacity("draid1:4d:8c:1s", 8, disk="10 MiB")
    assert capacity.usable_bytes == 0


@pytest.mark.parametrize(("layout", "disks"), [("draid1:2d:5c:0s", 4), ("draid2:4d:11c:1s", 8)])
def test_minimum_draid_disks(layout, disks):
    """Data, parity and spare disks, plus one (Proxmox VE Administration Guide, ZFS dRAID)."""
    assert zfs.min_vdev_disks(layout, RULES) == disks
