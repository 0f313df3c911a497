"""Capacity of hardware RAID, LVM-thin and existing shared storage."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.engine.capacity_layouts import RULES, evaluate_formula
from wizard.engine.capacity import external, lvm_raid

GIB = 2**30
TB = 10**12


@pytest.mark.parametrize(
    ("level", "drives", "data", "tolerated"),
    [
        ("raid0", 4, 4, 0),
        ("raid1", 2, 1, 1),
        ("raid5", 4, 3, 1),
        ("raid6", 8, 6, 2),
        ("raid10", 6, 3, 1),
        ("raid50", 6, 4, 1),
        ("raid60", 8, 4, 2),
    ],
)
def test_raid_levels(level: str, drives: int, data: int, tolerated: int) -> None:
    assert (lvm_raid.raid_data_drives(level, drives), lvm_raid.tolerated_raid_failures(level, drives)) == (
        data,
        tolerated,
    )


@pytest.mark.parametrize(("level", "fewest"), [("raid1", 2), ("raid5", 3), ("raid6", 4), ("raid50", 6), ("raid60", 8)])
def test_minimum_drives_per_raid_level(level: str, fewest: int) -> None:
    assert lvm_raid.min_raid_drives(level, RULES) == fewest


@given(st.integers(49 * GIB, 200 * TB))
def test_thin_pool_adds_up(disk: int) -> None:
    pool = lvm_raid.dedicated_thin_pool(disk, RULES)
    assert GIB <= pool.metadata_bytes <= 16 * GIB
    assert 0 < pool.usable_bytes < pool.pool_bytes < disk
    assert all(evaluate_formula(step) == step.result for step in pool.calculations)


@given(st.sampled_from(["nfs", "cifs", "ceph", "iscsi", "fc", "sas"]), st.integers(0, 100 * TB), st.integers(0, 5))
def test_disks_and_snapshots_fill_shared_storage_to_80_percent(kind: str, stated: int, snapshots: int) -> None:
    capacity = external.shared_storage_capacity(kind, stated, RULES, snapshots)
    factor = 1 + snapshots if kind in ("iscsi", "fc", "sas") else 1
    assert 5 * capacity.usable_bytes * factor <= 4 * stated < 5 * (capacity.usable_bytes + 1) * factor
    assert all(evaluate_formula(step) == step.result for step in capacity.calculations)


def test_snapshots_on_a_lun_take_the_full_size_of_the_disk() -> None:
    assert external.shared_storage_capacity("fc", 30 * TB, RULES, 2).usable_bytes == 8 * TB
    assert external.shared_storage_capacity("nfs", 10 * TB, RULES, 2).usable_bytes == 8 * TB
