"""Invariants: designs are sufficient and minimal, an exact fit buys nothing extra, more never costs less."""

from datetime import timedelta
from decimal import Decimal
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.days import DAY
from tests.support.engine.projects import assess_topologies, group, make_context, make_project
from tests.support.engine.strategies import (
    EXISTING_STORAGE,
    MONOTONIC_RULES,
    RULES,
    SMALL_CATALOGUE,
    groups,
    property_settings,
    recommended_price,
)
from wizard.engine.capacity import ceph, zfs
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.cpu_and_memory_selection import find_unplaced_guest
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.parts.topology import Topology
from wizard.model.values.judgement import Verdict
from wizard.model.values.units import GIB

SPECS_BY_TOPOLOGY = {spec.id: spec for spec in TOPOLOGY_SPECS}


situations = st.sampled_from(
    [
        {},
        {"availability": {"ha": False}},
        {"availability": {"ha": True, "rpo_minutes": 15}},
        {"existing": {"quorum_host": False, "storage": EXISTING_STORAGE}},
        {"availability": {"ha": False, "disk_failures": 2}, "existing": {"storage": EXISTING_STORAGE}},
    ]
)


def build_project(guest_groups, situation, **overrides):
    return make_project(
        workload={"groups": list(guest_groups), "years": 0},
        **{"preferences": {"max_nodes_per_site": 8}, **situation, **overrides},
    )


def search_topology(topology, guest_groups, situation):
    context = make_context(build_project(guest_groups, situation), SMALL_CATALOGUE)
    spec = SPECS_BY_TOPOLOGY[topology]
    if spec.exclusion_reasons(context):
        return context, None
    return context, find_cheapest_design(list(spec.shapes(context)), SearchCache(context)).candidate


@pytest.mark.slow
@property_settings
@given(chosen=st.lists(groups, min_size=1, max_size=4))
def test_a_ceph_design_is_sufficient_and_minimal(chosen):
    """All guests are placed before and after the failure; one drive less in each node would not hold the data."""
    context, candidate = search_topology(Topology.HCI_CEPH, chosen, {})
    if candidate is None:
        return
    assert find_unplaced_guest(candidate, SearchCache(context)) is None
    assert candidate.guest_memory * candidate.shape.survivors >= context.demand.surviving_memory_bytes
    assert (
        candidate.guest_cores * candidate.shape.survivors * context.demand.vcpus_per_core
        >= context.demand.surviving_vcpus
    )
    (pool,) = candidate.storage.pools
    shape = candidate.shape
    assert pool.usable_bytes >= context.demand.disk_bytes
    fewer = ceph.homogeneous_usable_bytes(
        shape.nodes, pool.drives - 1, pool.drive.bytes, shape.copies, 1, context.rules
    )
    min_drives = max(-(-12 // shape.nodes), 4)
    assert pool.drives == min_drives or fewer < context.demand.disk_bytes


@pytest.mark.slow
@property_settings
@given(chosen=st.lists(groups, min_size=1, max_size=4), disks=st.integers(0, 3))
def test_a_zfs_design_is_sufficient_and_minimal(chosen, disks):
    context, candidate = search_topology(
        Topology.SINGLE_ZFS, chosen, {"availability": {"ha": False, "disk_failures": disks}}
    )
    if candidate is None:
        return
    (pool,) = candidate.storage.pools
    assert find_unplaced_guest(candidate, SearchCache(context)) is None

    def usable_bytes(vdevs):
        return zfs.zfs_pool_sizes("mirror", max(2, disks + 1), vdevs, pool.drive.bytes, 16, context.rules)[-1]

    assert pool.usable_bytes == usable_bytes(pool.groups) >= context.demand.disk_bytes
    assert pool.groups == 1 or usable_bytes(pool.groups - 1) < context.demand.disk_bytes


@pytest.mark.slow
@property_settings
@given(
    nodes=st.integers(3, 6),
    guests=st.integers(1, 8),
    vcpus=st.integers(1, 8),
    topology=st.sampled_from([Topology.CLUSTER_SHARED, Topology.HCI_CEPH]),
)
def test_guests_that_fit_exactly_buy_nothing_more(nodes, guests, vcpus, topology):
    """Guests that fill the surviving nodes' memory exactly cost the same as guests one byte smaller."""
    situation = {"existing": {"quorum_host": False, "storage": EXISTING_STORAGE}}
    _, candidate = search_topology(topology, [group(count=nodes, vcpus=vcpus, memory="8 GiB", disk="1 GiB")], situation)
    if candidate is None:
        return
    guest_bytes = candidate.guest_memory // guests
    number = guests * candidate.shape.survivors
    exact, smaller, larger = (
        search_topology(topology, [group(count=number, vcpus=1, memory=size, disk=0)], situation)[1]
        for size in (guest_bytes, guest_bytes - 1, guest_bytes + GIB)
    )
    assert exact is not None
    assert smaller.cents == exact.cents
    assert larger is None or larger.cents >= exact.cents


@pytest.mark.slow
@property_settings
@given(
    chosen=st.lists(groups, min_size=1, max_size=3),
    situation=situations,
    which=st.integers(0, 2),
    field=st.sampled_from(["count", "memory", "disk", "vcpus"]),
    factor=st.integers(2, 8),
)
def test_more_is_never_cheaper(chosen, situation, which, field, factor):
    """The recommended price does not fall when one group has more guests, or larger ones."""
    index = which % len(chosen)
    old = chosen[index]
    amount = int(str(old[field]).removesuffix(" GiB"))
    increased = amount + max(1, amount * factor // 8)
    new = {**old, field: f"{increased} GiB" if field in ("memory", "disk") else increased}
    less_price, more_price = (
        recommended_price(build_project(variant, situation, rules=MONOTONIC_RULES))
        for variant in (chosen, [*chosen[:index], new, *chosen[index + 1 :]])
    )
    assert more_price is None or (less_price is not None and less_price <= more_price)


@pytest.mark.slow
@property_settings
@given(chosen=st.lists(groups, min_size=1, max_size=3), situation=situations, euros=st.integers(1, 400_000))
def test_a_larger_budget_never_fits_less(chosen, situation, euros):
    """A larger budget relaxes no more rules, and prices depend on the budget only through the relaxed rules."""
    tight, loose = (
        assess_topologies(build_project(chosen, situation, budget={"net": f"{net}.00"}), SMALL_CATALOGUE, RULES, DAY)
        for net in (euros, euros + 10_000)
    )
    tight_rules, loose_rules = (
        set(each.budget_relaxation.rules if each.budget_relaxation else ()) for each in (tight, loose)
    )
    is_too_tight = tight.best is not None and tight.best.verdict is not Verdict.FITS  # nothing is relaxed then
    assert loose_rules <= tight_rules or is_too_tight
    assert tight.best is None or tight.best.verdict is not Verdict.FITS or loose.best.verdict is Verdict.FITS
    for in_tight, in_loose in zip(tight.topologies, loose.topologies, strict=True):
        if in_tight.design is not None:
            assert (in_tight.verdict is Verdict.FITS) == (in_tight.design.price.total_net <= Decimal(euros))
        if in_tight.design is not None and loose_rules == tight_rules:
            assert in_tight.design.price == in_loose.design.price
            assert in_tight.verdict is not Verdict.FITS or in_loose.verdict is Verdict.FITS


@pytest.mark.slow
@property_settings
@given(chosen=st.lists(groups, min_size=1, max_size=3), situation=situations, days=st.integers(0, 900))
def test_the_day_changes_no_price(chosen, situation, days):
    project = build_project(chosen, situation)
    first, later = (
        assess_topologies(project, SMALL_CATALOGUE, RULES, DAY + timedelta(days=offset)) for offset in (0, days)
    )
    assert first.recommended == later.recommended
    assert [judged.design and judged.design.price for judged in first.topologies] == [
        judged.design and judged.design.price for judged in later.topologies
    ]


@pytest.mark.slow
@property_settings
@given(
    chosen=st.lists(groups, min_size=1, max_size=3),
    situation=situations,
    growth=st.integers(0, 40),
    cuts=st.lists(st.integers(1, 59), min_size=1, max_size=3),
)
def test_splitting_a_group_does_not_change_the_design(chosen, situation, growth, cuts):
    first, *others = chosen
    bounds = sorted({0, first["count"], *(cut for cut in cuts if cut < first["count"])})
    rows = [{**first, "count": end - start, "name": f"row {end}"} for start, end in pairwise(bounds)]

    def design_summary(*guests):
        growing = {"groups": list(guests), "growth_percent_per_year": growth, "years": 3}
        best = assess_topologies(make_project(workload=growing, **situation), SMALL_CATALOGUE, RULES, DAY).best
        return None if best is None else (best.id, best.design.nodes, best.design.compute, best.design.price)

    # The rows go at both ends, as when a user later adds guests of an existing size.
    assert design_summary(*rows[1:], *others, rows[0]) == design_summary(first, *others)
