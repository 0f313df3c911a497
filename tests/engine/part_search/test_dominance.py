"""Dominated parts are dropped from the search without making any design more expensive."""

from fractions import Fraction

import pytest
from hypothesis import HealthCheck, given, settings

from tests.support.engine.large_catalogues import enlarge_catalogue
from tests.support.engine.projects import make_context, make_project, small_catalogue
from tests.support.property_runs import example_count
from tests.support.solver.enumeration import catalogues, projects
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.dominance import drop_dominated_parts
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.topologies import TOPOLOGY_SPECS

NO_PINS = frozenset()


def cheapest_prices(project, catalogue):
    context = make_context(project, catalogue)
    prices = {}
    for spec in TOPOLOGY_SPECS:
        if not spec.exclusion_reasons(context):
            best = find_cheapest_design(list(spec.shapes(context)), SearchCache(context)).candidate
            prices[spec.id] = None if best is None else best.cents
    return prices


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:Generating overly large repr")
@settings(max_examples=example_count(10), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects)
def test_dropping_dominated_parts_keeps_prices(catalogue, project):
    many = enlarge_catalogue(catalogue, 3)
    assert cheapest_prices(project, drop_dominated_parts(many, NO_PINS)) == cheapest_prices(project, many)


def test_only_the_cheapest_of_equal_parts_is_kept():
    few = drop_dominated_parts(small_catalogue(), NO_PINS)
    many = drop_dominated_parts(enlarge_catalogue(small_catalogue(), 4), NO_PINS)
    assert [len(parts) for parts in many.groups.values()][:8] == [len(parts) for parts in few.groups.values()][:8]


def test_pinned_part_is_never_dropped():
    many = enlarge_catalogue(small_catalogue(), 4)
    remaining = drop_dominated_parts(many, NO_PINS).parts
    dominated = next(drive.id for drive in many.drives if drive.id not in remaining)
    assert dominated in drop_dominated_parts(many, frozenset((dominated,))).parts


@pytest.mark.parametrize(
    ("field", "part", "changes", "stays"),
    [
        # More expensive, but faster than the cheaper one
        ("drives", "ssd-nvme-ri-3.84tb", {"read_iops": 10**7}, True),
        ("drives", "ssd-nvme-ri-3.84tb", {"read_iops": 1}, False),
        # An unknown value imposes no limit, so it is neither better nor worse
        ("drives", "ssd-nvme-ri-3.84tb", {"write_mb_s": None}, True),
        ("cpus", "epyc-9124", {"tdp_watts": 90}, True),
        ("cpus", "epyc-9124", {"tdp_watts": 300}, False),
        ("cpus", "epyc-9124", {"core_share": Fraction(1, 2)}, True),
    ],
)
def test_more_expensive_part_is_kept_only_if_not_dominated(catalogue, field, part, changes, stays):
    original = catalogue.parts[part]
    other = original.at(original.price.net + 100).model_copy(update={"id": "other", **changes})
    wider = catalogue.replaced({**catalogue.groups, field: (*catalogue.groups[field], other)})
    assert ("other" in drop_dominated_parts(wider, NO_PINS).parts) is stays


def test_more_expensive_duplicates_do_not_change_prices(catalogue):
    with_duplicates = catalogue.replaced(
        {
            name: (
                *parts,
                *(part.at(part.price.net * 2).model_copy(update={"id": f"{part.id}-dear"}) for part in parts),
            )
            for name, parts in catalogue.groups.items()
        }
    )
    assert cheapest_prices(make_project(), drop_dominated_parts(with_duplicates, NO_PINS)) == cheapest_prices(
        make_project(), catalogue
    )
