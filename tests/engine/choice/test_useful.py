"""Parts that others beat are left out of the search, and no design becomes dearer by that."""

from fractions import Fraction

import pytest
from hypothesis import HealthCheck, given, settings

from tests.engine.choice.test_search import catalogues, projects
from tests.engine.conftest import corner, make_context, make_project
from tests.engine.larger import larger
from tests.examples import examples
from wizard.engine.choice.cheapest import find_cheapest_design
from wizard.engine.choice.dominance import drop_dominated_parts
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.topologies import TOPOLOGY_SPECS

NOBODY = frozenset()


def prices(project, catalogue):
    context = make_context(project, catalogue)
    found = {}
    for kind in TOPOLOGY_SPECS:
        if not kind.exclusion_reasons(context):
            best = find_cheapest_design(list(kind.shapes(context)), SearchCache(context)).candidate
            found[kind.id] = None if best is None else best.cents
    return found


@pytest.mark.filterwarnings("ignore:Generating overly large repr")
@settings(max_examples=examples(10), deadline=None, suppress_health_check=list(HealthCheck))
@given(catalogue=catalogues(), project=projects)
def test_what_is_left_out_makes_nothing_dearer(catalogue, project):
    many = larger(catalogue, 3)
    assert prices(project, drop_dominated_parts(many, NOBODY)) == prices(project, many)


def test_of_equal_parts_the_cheapest_is_left():
    few, many = drop_dominated_parts(corner(), NOBODY), drop_dominated_parts(larger(corner(), 4), NOBODY)
    assert [len(parts) for parts in many.groups.values()][:8] == [len(parts) for parts in few.groups.values()][:8]


def test_what_the_project_names_stays():
    many = larger(corner(), 4)
    left = drop_dominated_parts(many, NOBODY).parts
    beaten = next(one.id for one in many.drives if one.id not in left)
    assert beaten in drop_dominated_parts(many, frozenset((beaten,))).parts


@pytest.mark.parametrize(
    ("field", "part", "changes", "stays"),
    [
        # Dearer, but it does more than the cheaper one
        ("drives", "ssd-nvme-ri-3.84tb", {"read_iops": 10**7}, True),
        ("drives", "ssd-nvme-ri-3.84tb", {"read_iops": 1}, False),
        # What is not known limits nothing, so it is neither better nor worse
        ("drives", "ssd-nvme-ri-3.84tb", {"write_mb_s": None}, True),
        ("cpus", "epyc-9124", {"tdp_watts": 90}, True),
        ("cpus", "epyc-9124", {"tdp_watts": 300}, False),
        ("cpus", "epyc-9124", {"core_share": Fraction(1, 2)}, True),
    ],
)
def test_a_dearer_part_stays_only_for_what_it_gives(catalogue, field, part, changes, stays):
    plain = catalogue.parts[part]
    other = plain.at(plain.price.net + 100).model_copy(update={"id": "other", **changes})
    wider = catalogue.replaced({**catalogue.groups, field: (*catalogue.groups[field], other)})
    assert ("other" in drop_dominated_parts(wider, NOBODY).parts) is stays


def test_a_project_is_the_same_with_a_wider_catalogue_of_dearer_parts(catalogue):
    dearer = catalogue.replaced(
        {
            name: (
                *parts,
                *(part.at(part.price.net * 2).model_copy(update={"id": f"{part.id}-dear"}) for part in parts),
            )
            for name, parts in catalogue.groups.items()
        }
    )
    assert prices(make_project(), drop_dominated_parts(dearer, NOBODY)) == prices(make_project(), catalogue)
