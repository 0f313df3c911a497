"""Benchmarks of an assessment, and of the search against exhaustive enumeration in the same run."""

from fractions import Fraction
from itertools import count

import pytest

from tests.benchmarks.runs import RUNS
from tests.benchmarks.scale import scaled
from tests.support.days import DAY
from tests.support.engine.large_catalogues import enlarge_catalogue
from tests.support.engine.large_workloads import build_large_guest_set
from tests.support.engine.projects import group, make_context, make_project
from tests.support.solver.enumeration import enumerate_prices
from wizard.engine.assess import assess
from wizard.engine.compute.placement import place_on_equal_nodes
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.topology import Topology
from wizard.model.values.units import TIB
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook

TWENTY_GROUPS = make_project(
    workload={
        "groups": [
            group(
                name=f"group {number}",
                count=3 + number,
                vcpus=1 + number % 8,
                memory=f"{4 + 4 * (number % 6)} GiB",
                disk=f"{50 + 30 * number} GiB",
                iops=80,
            )
            for number in range(20)
        ],
        "growth_percent_per_year": 10,
        "years": 3,
    },
    backup={"wanted": True},
)


@pytest.mark.benchmark(group="assessment of 20 guest groups")
@pytest.mark.parametrize("times", scaled([1, 3, 10, 30], [1]))
def test_assessment(benchmark, times):
    """Vary the guest count in each round to avoid cache hits; ``times`` scales the catalogue."""
    catalogue = enlarge_catalogue(bundled_catalogue(), times)
    rules = bundled_rulebook()
    first, *others = TWENTY_GROUPS.workload.groups
    guest_counts = count(first.count)

    def next_arguments():
        groups = (first.model_copy(update={"count": next(guest_counts)}), *others)
        workload = TWENTY_GROUPS.workload.model_copy(update={"groups": groups})
        return (TWENTY_GROUPS.model_copy(update={"workload": workload}), catalogue, rules, DAY), {}

    assessment = benchmark.pedantic(assess, setup=next_arguments, rounds=RUNS, warmup_rounds=1)
    benchmark.extra_info["parts"] = len(catalogue.parts)
    benchmark.extra_info["candidates"] = sum(topology.candidates for topology in assessment.topologies)
    benchmark.extra_info["topologies"] = len(assessment.topologies)
    assert assessment.best is not None


@pytest.mark.benchmark(group="assessment of 20 guest groups")
def test_baseline_catalogue_validation(benchmark):
    """Baseline: validate the same catalogue's JSON once."""
    text = bundled_catalogue().model_dump_json()
    assert benchmark(Catalogue.model_validate_json, text).parts


def _small_problem():
    """Return a context whose catalogue is small enough to enumerate, and the switched Ceph topology."""
    full = bundled_catalogue()
    subset = full.model_copy(
        update={"platforms": full.platforms[5:7], "cpus": full.cpus[16 : scaled(26, 19)], "drives": full.drives[:4]}
    )
    context = make_context(make_project(preferences={"max_nodes_per_site": 6}), subset)
    kind = next(kind for kind in TOPOLOGY_SPECS if kind.id is Topology.HCI_CEPH)
    return context, kind


@pytest.mark.benchmark(group="cheapest Ceph cluster of a small catalogue")
def test_search(benchmark):
    context, kind = _small_problem()
    result = benchmark(lambda: find_cheapest_design(list(kind.shapes(context)), SearchCache(context)))
    benchmark.extra_info["candidates"] = result.evaluated


@pytest.mark.benchmark(group="cheapest Ceph cluster of a small catalogue")
def test_exhaustive_enumeration(benchmark):
    context, kind = _small_problem()
    prices = benchmark.pedantic(
        lambda: [price for shape in kind.shapes(context) for price in enumerate_prices(shape, context)], rounds=3
    )
    benchmark.extra_info["candidates"] = len(prices)
    cheapest = find_cheapest_design(list(kind.shapes(context)), SearchCache(context)).candidate
    assert cheapest is not None
    assert min(prices) == cheapest.cents


@pytest.mark.benchmark(group="placement of 5,000 guests on 32 nodes, for every loss of one or two of them")
@pytest.mark.parametrize("sizes", scaled([20, 500, 5000], [20]))
def test_placement(benchmark, sizes):
    guests = build_large_guest_set(sizes)
    memory = 7 * TIB
    results = benchmark(
        lambda: [
            place_on_equal_nodes.__wrapped__(guests, nodes, memory, Fraction(1700), 5000) for nodes in (32, 31, 30)
        ]
    )
    assert results == [None, None, None]
