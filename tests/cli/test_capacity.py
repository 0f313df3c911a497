"""``rackwright capacity``: the steps in words, and the flags for equal nodes."""

import json

import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.features import SIZER
from wizard.choices.configurator.capacity_calculator import StorageHardware, calculate_capacity
from wizard.flow.steps import new_project
from wizard.model.results.layout import ErasurePool, ReplicatedPool
from wizard.model.values.units import GB

LAYOUT = "templates/layouts/three-hosts-ceph.json"
NODES = "--nodes 3 --drives 4 --drive-size 4TB"


@pytest.mark.slow
def test_the_steps_lead_from_raw_to_usable():
    lines = [" ".join(line.split()) for line in run_command("capacity", LAYOUT).stdout.splitlines()]
    assert lines[:9] == [
        "8.21 TiB usable of 41.9 TiB raw",
        "Storage, TiB",
        "Raw 12 × 3.84 TB 41.90",
        "3 copies ÷ 3 13.96",
        "Ceph overhead × 0.99 13.83",
        "Reserve for a drive failure × 3/4 10.37",
        "Uneven data distribution × 0.88 9.12",
        "Fill limit for a rebuild × 0.9 8.21",
        "Usable 8.21",
    ]


@pytest.mark.parametrize(("language", "words"), [("en", "are not rebuilt"), ("de", "erst nach Reparatur")])
def test_a_warning_appears_once(language, words):
    assert run_command("capacity", LAYOUT, "--language", language).stdout.count(words) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "nodes", "redundancy"),
    [
        ("--nodes 3", 3, ReplicatedPool()),
        ("--nodes 5 --replicas 4", 5, ReplicatedPool(copies=4)),
        ("--nodes 7 --erasure 4+2", 7, ErasurePool(kind="erasure", data=4, coding=2)),
        ("--zfs raidz2", 1, "raidz2"),
        ("--zfs mirror --nodes 1", 1, "mirror"),
    ],
)
def test_flags_give_the_figures_of_the_calculator(flags, nodes, redundancy):
    result = json.loads(run_command("capacity", *f"{flags} --drives 6 --drive-size 3.84 --json".split()).stdout)
    shown = calculate_capacity(StorageHardware(nodes, 6, 3840 * GB, redundancy), SIZER, new_project(), DAY).storage
    assert (result["raw_bytes"], result["usable_bytes"]) == (shown.raw_bytes, shown.usable_bytes)


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("", "--nodes: required without a layout file"),
        ("--nodes 3 --drives 4", "--drive-size: required"),
        (f"{LAYOUT} --replicas 2", "--replicas: use either"),
        ("--nodes three --drives 4 --drive-size 4TB", "--nodes: enter a whole number from 1 to 256"),
        ("--nodes 3 --drives 0 --drive-size 4TB", "--drives: enter a whole number"),
        ("--nodes 3 --drives 4 --drive-size big", "--drive-size: enter the size"),
        ("--nodes 3 --drives 4 --drive-size 3840", "--drive-size: enter the size"),
        (f"{NODES} --replicas 8", "--replicas: enter a whole number from 1 to 7"),
        (f"{NODES} --erasure 4", "--erasure: enter the data and coding chunks"),
        (f"{NODES} --erasure 4+2 --replicas 3", "use only one of"),
        (f"{NODES} --zfs raid5", "--zfs: enter mirror"),
        (f"{NODES} --zfs mirror", "--nodes: A ZFS pool is on one node"),
        ("--drives 3 --drive-size 4TB --zfs mirror", "even number of drives"),
    ],
)
def test_a_bad_flag_gets_one_line(flags, message):
    result = run_command("capacity", *flags.split())
    assert (result.returncode, result.stdout, len(result.stderr.splitlines())) == (2, "", 1)
    assert message in result.stderr
