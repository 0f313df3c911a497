"""The search finds the same lowest price as exhaustive enumeration, on random catalogues."""

from fractions import Fraction

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.support.engine.projects import group, make_context, make_project
from tests.support.property_runs import example_count
from tests.support.solver.enumeration import catalogues, enumerate_prices, projects
from wizard.engine.capacity import zfs
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.storage import node_pools as storage
from wizard.engine.storage.drive_selection import max_platform_bays
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.zfs_replication import replication_interval_minutes, transfer_minutes
from wizard.model.parts.topology import Topology

SPECS_BY_TOPOLOGY = {spec.id: spec for spec in TOPOLOGY_SPECS}


@pytest.mark.slow
@pytest.mark.parametrize(
    "topology", [Topology.HCI_CEPH, Topology.HCI_CEPH_MESH, Topology.CLUSTER_SHARED, Topology.TWO_NODE_SHARED]
)
@settings(max_examples=example_count(25), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects)
def test_search_matches_exhaustive_enumeration(topology, catalogue, project):
    context = make_context(project, catalogue)
    spec = SPECS_BY_TOPOLOGY[topology]
    if spec.exclusion_reasons(context):
        return
    candidate = find_cheapest_design(list(spec.shapes(context)), SearchCache(context)).candidate
    prices = [price for shape in spec.shapes(context) for price in enumerate_prices(shape, context)]
    assert (None if candidate is None else candidate.cents) == min(prices, default=None)


@pytest.mark.sweep
@pytest.mark.parametrize("kind", TOPOLOGY_SPECS, ids=lambda kind: kind.id)
@settings(max_examples=example_count(8), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects, share=st.fractions(0, 1))
def test_price_limit_prunes_only_more_expensive_options(kind, catalogue, project, share):
    context = make_context(project, catalogue)
    max_bays = max_platform_bays(catalogue)
    for shape in kind.shapes(context):
        options = storage.find_storage_options(shape, context, max_bays)
        limit = int(share * max((option.cents for option in options), default=0))
        within = [
            option for option in storage.find_storage_options(shape, context, max_bays, limit) if option.cents <= limit
        ]
        assert within == [option for option in options if option.cents <= limit]


@pytest.mark.slow
@settings(max_examples=example_count(50), deadline=None)
@given(asked=st.none() | st.fractions(0, 40), disk=st.integers(1, 4000), number=st.integers(1, 400))
def test_replication_interval_is_the_longest_within_the_rpo(asked, disk, number):
    context = make_context(
        make_project(
            workload={"groups": [group(count=number, disk=f"{disk} GiB")], "years": 0},
            availability={"rpo_minutes": str(asked)} if asked is not None else {"ha": False},
        )
    )
    longest, shortest = (context.rules.whole(f"replication.interval_{end}") for end in ("default", "minimum"))
    runs = ((interval, transfer_minutes(context, Fraction(interval))) for interval in range(longest, shortest - 1, -1))
    expected = (
        interval
        for interval, duration in runs
        if duration < interval and (asked is None or interval + duration <= asked)
    )
    assert replication_interval_minutes(context) == next(expected, None)


@pytest.mark.parametrize("kind", TOPOLOGY_SPECS, ids=lambda kind: kind.id)
def test_more_guests_never_cost_less(kind):
    prices = []
    for number in (5, 20, 60):
        project = make_project(
            workload={"groups": [group(count=number)], "years": 0},
            availability={
                "ha": "single" not in kind.id,
                "disk_failures": 0 if "disk" in kind.id else 1,
                "rpo_minutes": 60 if "replicated" in kind.id else None,
            },
            existing={"quorum_host": True, "storage": [{"kind": "fc", "usable": "200 TiB", "redundant": True}]},
            sites=[{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}] if "stretch" in kind.id else [],
        )
        context = make_context(project)
        assert kind.exclusion_reasons(context) == ()
        candidate = find_cheapest_design(list(kind.shapes(context)), SearchCache(context)).candidate
        if candidate is not None:
            prices.append(candidate.cents)
    assert prices
    assert prices == sorted(prices)


def test_zfs_search_uses_the_fewest_mirrors():
    context = make_context(make_project(availability={"ha": False}))
    candidate = find_cheapest_design(
        list(SPECS_BY_TOPOLOGY[Topology.SINGLE_ZFS].shapes(context)), SearchCache(context)
    ).candidate
    (pool,) = candidate.storage.pools

    def usable_bytes(groups):
        return zfs.zfs_pool_sizes("mirror", 2, groups, pool.drive.bytes, 16, context.rules)[-1]

    assert usable_bytes(pool.groups) >= context.demand.disk_bytes
    assert pool.groups == 1 or usable_bytes(pool.groups - 1) < context.demand.disk_bytes
