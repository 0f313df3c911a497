"""The capacity calculator agrees with ``rackwright capacity`` and with the project that it starts."""

from __future__ import annotations

from datetime import date

import pytest

from wizard.choices.configurator.capacity_calculator import REDUNDANCIES, StorageHardware, calculate_capacity
from wizard.choices.configurator.layout_capacity import layout_capacity
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.results.layout import LAYOUT_ADAPTER, ErasurePool, ReplicatedPool
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GB, TB

SIZER = bundled_sizer()
DAY = date(2026, 10, 1)
ERASURE = ErasurePool(kind="erasure", data=4, coding=2)
HOSTS = [{"name": f"node-{number}", "osds": ["3 TB"] * 6} for number in range(1, 8)]


def calculate(*hardware):
    return calculate_capacity(StorageHardware(*hardware), SIZER, new_project(), DAY)


def project_design(result):
    return SIZER.size(with_answers(new_project(), result.answers), DAY, depth="offered").chosen


@pytest.mark.parametrize(
    ("redundancy", "layout"),
    [
        (ReplicatedPool(copies=2), {"storage": "ceph", "hosts": HOSTS, "pool": {"kind": "replicated", "copies": 2}}),
        (ERASURE, {"storage": "ceph", "hosts": HOSTS, "pool": {"kind": "erasure", "data": 4, "coding": 2}}),
        ("mirror", {"storage": "zfs", "layout": "mirror", "disks": 2, "vdevs": 3, "disk": "3 TB"}),
        ("raidz2", {"storage": "zfs", "layout": "raidz2", "disks": 6, "disk": "3 TB"}),
    ],
)
def test_result_equals_that_of_the_layout_file(redundancy, layout):
    expected = layout_capacity(LAYOUT_ADAPTER.validate_python({"format": "rackwright-layout/1", **layout}))
    result = calculate(7, 6, 3 * TB, redundancy)
    assert (result.storage.raw_bytes, result.storage.usable_bytes) == (expected.raw_bytes, expected.usable_bytes)
    assert (result.storage.limited_by, result.findings) == (expected.limited_by, expected.findings)


@pytest.mark.parametrize(
    "hardware",
    [(3, 4, 3840 * GB, ReplicatedPool()), (6, 5, 7680 * GB, ReplicatedPool(copies=4)), (3, 4, 960 * GB, "mirror")],
)
def test_project_has_the_same_capacity_and_no_blocker(hardware):
    result = calculate(*hardware)
    design = project_design(result)
    assert result.project_difference is None
    assert (design.storage.usable_bytes, design.blockers) == (result.storage.usable_bytes, ())


@pytest.mark.parametrize(
    ("hardware", "words"),
    [
        ((7, 4, 3840 * GB, ERASURE), "Ceph with 3 replicas"),
        ((2, 4, 3840 * GB, ERASURE), "Ceph with 3 replicas"),
        ((3, 4, 7 * TB, ReplicatedPool()), "4 × 6.4 TB"),
        ((3, 8, 8 * TB, ReplicatedPool()), "flash for metadata"),
        ((1, 6, 3840 * GB, "raidz2"), "ZFS mirrors"),
    ],
)
def test_difference_of_the_project_is_stated(hardware, words):
    result = calculate(*hardware)
    sentence = result.project_difference.render(ENGLISH)
    assert words in sentence
    assert ENGLISH.size(project_design(result).storage.usable_bytes) in sentence


@pytest.mark.parametrize("hardware", [(1, 3, TB, "mirror"), (1, 2, TB, "raidz2")])
def test_impossible_zfs_layout_is_refused(hardware):
    with pytest.raises(InputFault):
        calculate(*hardware)


@pytest.mark.slow
@pytest.mark.parametrize("redundancy", REDUNDANCIES, ids=str)
@pytest.mark.parametrize(("nodes", "drives", "size"), [(1, 4, 10 * GB), (2, 8, 24 * TB), (60, 200, 1000 * TB)])
def test_extreme_hardware_has_a_result(nodes, drives, size, redundancy):
    storage = calculate(nodes, drives, size, redundancy).storage
    assert 0 <= storage.usable_bytes <= storage.nominal_bytes <= storage.raw_bytes
