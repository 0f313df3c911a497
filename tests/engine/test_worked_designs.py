"""Worked designs from the minimal catalogue: the expected bill and every reported figure.

The catalogue has one part of each kind, and each quantity is derived here from the project's requirements.
"""

from __future__ import annotations

from collections import Counter
from fractions import Fraction
from math import ceil
from operator import attrgetter

import pytest

from tests.support.engine.designs import design_from_catalogue
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_context, make_project
from tests.support.engine.worked_designs import (
    BILLS,
    FIGURES,
    NFS_PROJECT,
    SSD,
    STRETCH,
    catalogue_for_case,
    worked_design,
)
from tests.support.solver.by_hand import after_kernel
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from wizard.engine.backup.planning import plan_backup
from wizard.engine.explore.design_summary import growth_headroom
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.part_search.tie_breaker import cheapest_tie_breaker
from wizard.engine.search.new_cluster import possible_shapes
from wizard.model.parts.topology import Topology
from wizard.model.values.units import GIB, MIB


@pytest.mark.parametrize("name", BILLS)
def test_every_part_that_a_design_needs_is_in_its_bill(name):
    expected = Counter[str]()
    for times, parts in BILLS[name][2]:
        expected.update({part: times * number for part, number in parts.items()})
    bought = Counter[str]()
    for line in worked_design(name).bill:
        bought[line.part] += line.quantity
        assert (line.per == "year") == line.part.startswith(("pve-", "pbs-"))
        assert line.group in ("nodes", "network", "quorum", "backup", "subscriptions")
    assert bought == expected


@pytest.mark.parametrize("name", FIGURES)
def test_every_figure_matches_the_worked_example(name):
    actual = {path: attrgetter(path)(worked_design(name)) for path in FIGURES[name]}
    assert actual == FIGURES[name]


@pytest.mark.parametrize("name", FIGURES)
def test_calculation_results_match_the_figures(name):
    results = {
        calculation.key: calculation.result
        for calculation in worked_design(name).calculations
        if calculation.key in FIGURES[name]
    }
    assert len(results) >= 4
    assert results == {key: FIGURES[name][key] for key in results}


def test_figure_title_states_whether_a_failure_is_planned():
    for name, suffix in (
        ("four nodes with Ceph", "after the planned failure"),
        ("one node, two backup servers, tape", "no failover reserve"),
    ):
        titles = {calculation.key: str(calculation.title) for calculation in worked_design(name).calculations}
        assert titles["compute.cores_after_failure"].endswith(suffix)
        assert titles["compute.memory_after_failure_bytes"].endswith(suffix)


def test_zfs_overhead_on_four_mirrors():
    """Usable space is 80 % of four drives, less 1 to 3 % of file system overhead."""
    usable = worked_design("one node, two backup servers, tape").storage.usable_bytes
    assert 0.97 < Fraction(usable, 4 * SSD) / Fraction("0.8") < 0.99
    backup_usable = worked_design("one node, two backup servers, tape").backup.usable_bytes
    assert 0.97 < Fraction(backup_usable, 4 * SSD) / Fraction("0.8") < 1


def test_two_processors_serve_twice_the_streams():
    """With 16-core processors, one socket serves 16 streams and two serve 32; no platform here serves more."""
    parts = minimal_catalogue(
        platforms=("sp6-1u-10n", "backup-4u-36lff"),
        cpus=("epyc-8124p", "epyc-9124"),
        drives=("ssd-nvme-ri-0.96tb", "hdd-20tb"),
    )
    servers = {}
    for streams in (16, 17, 32, 33):
        project = make_project(**{**NFS_PROJECT, "backup": {"wanted": True, "streams": streams}})
        nodes = design_from_catalogue(parts, Topology.TWO_NODE_SHARED, project).nodes
        servers[streams] = [(entry.sockets, entry.cores) for entry in nodes if entry.role == "backup"]
    assert servers == {16: [(1, 16)], 17: [(2, 32)], 32: [(2, 32)], 33: []}


@pytest.mark.parametrize("name", BILLS)
def test_search_price_equals_the_cost_of_the_parts(name):
    """The search's price equals the bill: nodes, networks, tape and backup servers over three years."""
    topology, overrides, counted = BILLS[name]
    context = make_context(make_project(**overrides), catalogue_for_case(name))
    search_cache = SearchCache(context)
    backup = plan_backup(search_cache)
    spec = SPECS_BY_TOPOLOGY[Topology(topology)]
    witness = cheapest_tie_breaker(search_cache).cents if topology == "stretch-ceph" else 0
    candidate = find_cheapest_design(possible_shapes(spec, search_cache)[0], search_cache, witness).candidate
    prices = {
        part.id: part.price.net * (3 if part.id.startswith(("pve-", "pbs-")) else 1)
        for part in context.catalogue.parts.values()
    }
    bought = sum(times * number * prices[part] for times, parts in counted for part, number in parts.items())
    assert candidate.cents + (0 if backup is None else backup.cents) == bought * 100
    assert worked_design(name).price.total_net == bought


@pytest.mark.parametrize(
    ("memory", "modules", "kept"),
    [
        ("10.5 GiB", 4, Fraction("12.8")),  # a tenth of 128 GiB is more than 2 GiB and one for each TiB
        ("10.6 GiB", 6, 16),  # capped at 16 of 192 GiB
    ],
)
def test_zfs_cache_takes_a_tenth_of_the_memory(memory, modules, kept):
    """Ten guests on one node: 128 GiB less 5.2 for the kernel, 2 for the host and 12.8 for the cache leave 108."""
    project = make_project(
        workload={"groups": [group(memory=memory, vcpus=1)], "years": 0},
        availability={"ha": False},
        preferences={"waived": ["memory"]},
        rules={"standard.memory_fill.standard": 1, "standard.memory_fill_today.standard": 1},
    )
    design = design_from_catalogue(minimal_catalogue(), Topology.SINGLE_ZFS, project)
    assert next(line.quantity for line in design.bill if line.part == "ram-rdimm-32") == modules
    assert design.compute.memory_available_bytes == after_kernel(modules * 32 * GIB) - ceil((2 + kept) * GIB)


def test_growth_headroom_follows_the_tightest_resource():
    """Memory runs out first, 242.4 GiB after the failure for 162.4; 30 cores for 10 and 10.6 TiB for 1 last longer."""
    needed = 10 * (16 * GIB + 250 * MIB)
    on_ceph = 3 * (after_kernel(128 * GIB) - 42 * GIB)
    on_nfs = after_kernel(192 * GIB) - 2 * GIB
    assert growth_headroom(worked_design("four nodes with Ceph")) == Fraction(on_ceph, needed) - 1
    assert growth_headroom(worked_design("two nodes on existing storage")) == Fraction(on_nfs, needed) - 1


@pytest.mark.parametrize(
    ("data", "failures", "layout", "drives"),
    [
        # A drive of 3.84 TB, filled to 80 %, holds 2.8 TiB
        ("1 TiB", 1, "raid1", 2),
        ("1 TiB", 2, "raid1", 3),
        ("1 TiB", 3, "raid1", 4),
        # Three data drives: two parity drives are fewer than three mirror drives, and also survive two failures
        ("8 TiB", 1, "raid6", 5),
        ("8 TiB", 2, "raid6", 5),
    ],
)
def test_smallest_raid_that_survives_the_failures_is_chosen(data, failures, layout, drives):
    project = make_project(
        workload={"groups": [group(count=1, disk=data)], "years": 0},
        availability={"ha": False, "disk_failures": failures},
        preferences={"standard": "economy"},
    )
    design = design_from_catalogue(minimal_catalogue(), Topology.SINGLE_RAID, project)
    assert next(line.quantity for line in design.bill if line.part == "ssd-sata-ri-3.84tb") == drives
    assert layout in design.storage.layout.lower().replace(" ", "")


def test_guests_without_disks_have_nothing_to_copy():
    """Boot disks may be elsewhere: two sites that hold copies for each other then send nothing."""
    project = make_project(
        sites=STRETCH["sites"][:2],
        workload={"groups": [group(disk=0)], "years": 0},
        backup={"wanted": True, "offsite": "two-way", "streams": 6},
    )
    copy = design_from_catalogue(minimal_catalogue(), Topology.HCI_CEPH, project).backup.offsite_copy
    assert (copy.daily_bytes, copy.mbps_needed, copy.seed_bytes) == (0, 0, 0)
