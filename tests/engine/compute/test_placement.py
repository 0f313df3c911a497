"""Guest placement never overfills a node, and names a guest that does not fit."""

import random
from fractions import Fraction
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from wizard.engine.compute.packing import find_packing
from wizard.engine.compute.placement import (
    GuestSet,
    NodeSize,
    Placement,
    PlacementCache,
    UnplacedGuest,
    place,
    place_on_equal_nodes,
)
from wizard.engine.requirements.grown_demand import GuestClass
from wizard.persistence.rulebook import bundled_rulebook

STEPS = bundled_rulebook().whole("placement.steps")


def find_unplaced_guest(classes, nodes, memory, vcpus):
    return place_on_equal_nodes(GuestSet.from_classes(classes), nodes, memory, vcpus, STEPS)


def guest_class(number, memory, vcpus=1, name="guest"):
    return GuestClass(name, vcpus, memory, Fraction(number), True, False)


def test_an_exact_fit_is_found():
    assert find_unplaced_guest([guest_class(4, 50)], 2, 100, Fraction(100)) is None


def test_one_byte_over_capacity_is_not_placed():
    unplaced = find_unplaced_guest([guest_class(4, 50), guest_class(1, 1, name="last")], 2, 100, Fraction(100))
    assert unplaced is not None
    assert unplaced.name == "last"


def test_fitting_totals_do_not_imply_a_placement():
    """Three guests of 60 fit two nodes of 100 in total, but not individually."""
    assert find_unplaced_guest([guest_class(3, 60)], 2, 100, Fraction(100)) is not None


def test_tight_fit_is_found_where_largest_first_fails():
    """An even spread leaves 14 free on each of six nodes, too little for two guests of 21, with 1 or 2 vCPUs."""
    for width in (1, 2):
        classes = [guest_class(24, 38), guest_class(60, 52, vcpus=12), guest_class(2, 21, vcpus=width)]
        assert find_unplaced_guest(classes, 6, 686, Fraction(400)) is None
        assert find_unplaced_guest(classes, 6, 678, Fraction(400)) is not None
    wide = [guest_class(7, 17, vcpus=11), guest_class(9, 56, vcpus=12), guest_class(60, 41, vcpus=3)]
    assert find_unplaced_guest(wide, 6, 534, Fraction(72)) is None


def test_vcpus_also_limit_placement():
    assert find_unplaced_guest([guest_class(3, 1, vcpus=6)], 2, 100, Fraction(10)) is not None
    assert find_unplaced_guest([guest_class(2, 1, vcpus=6)], 2, 100, Fraction(10)) is None


def test_fractional_guest_from_growth_is_placed():
    half = GuestClass("half", 4, 40, Fraction(5, 2), True, False)
    assert find_unplaced_guest([half], 1, 100, Fraction(10)) is None
    assert find_unplaced_guest([half], 1, 99, Fraction(10)) is not None


@pytest.mark.slow
@given(st.lists(st.tuples(st.integers(1, 9), st.integers(1, 4)), min_size=1, max_size=5), st.integers(1, 3))
def test_placement_agrees_with_brute_force(sizes, nodes):
    """Placement succeeds exactly when exhaustive search finds a valid assignment."""
    memory = 10
    vcpus = 5
    placed = (
        find_unplaced_guest([guest_class(1, size, width) for size, width in sizes], nodes, memory, Fraction(vcpus))
        is None
    )
    assert placed == any(
        all(
            sum(size for (size, _), at in zip(sizes, assignment, strict=True) if at == node) <= memory
            and sum(width for (_, width), at in zip(sizes, assignment, strict=True) if at == node) <= vcpus
            for node in range(nodes)
        )
        for assignment in product(range(nodes), repeat=len(sizes))
    )


@pytest.mark.parametrize("number", [5000])
def test_many_guests_on_many_nodes(number):
    assert find_unplaced_guest([guest_class(number, 8), guest_class(40, 100)], 32, 1400, Fraction(2000)) is None


def test_equal_guests_of_many_groups_are_merged():
    guest_set = GuestSet.from_classes([guest_class(1, 50, name=f"vm-{number}") for number in range(1000)])
    assert [(item.number, item.memory_bytes) for item in guest_set.guests] == [(1000, 50)]


def test_cache_infers_results_from_smaller_and_larger_nodes():
    guest_set = GuestSet.from_classes([guest_class(4, 50)])
    cache = PlacementCache(guest_set, STEPS)
    assert cache.find_unplaced(2, 99, Fraction(9)).name == "guest"
    assert cache.find_unplaced(2, 100, Fraction(9)) is None
    cache_only = PlacementCache(guest_set, STEPS)
    cache_only.guest_set = None  # a cache miss now raises
    cache_only._successes = cache._successes
    cache_only._failures = cache._failures
    assert cache_only.find_unplaced(3, 100, Fraction(10)) is None
    assert cache_only.find_unplaced(2, 98, Fraction(9)).name == "guest"
    with pytest.raises(AttributeError):
        cache_only.find_unplaced(3, 99, Fraction(9))


def assert_valid_assignment(allocations, guest_set, nodes):
    assert sorted(item[:3] for item, _ in allocations) == sorted(
        item[:3] for item in guest_set.guests + guest_set.anti_affinity
    )
    assert all(sum(per_node) == item.number and min(per_node) >= 0 for item, per_node in allocations)
    for node, (memory, vcpus) in enumerate(nodes):
        assert sum(item.memory_bytes * per_node[node] for item, per_node in allocations) <= memory
        assert sum(item.vcpus * per_node[node] for item, per_node in allocations) <= vcpus
        assert sum(per_node[node] for item, per_node in allocations if item.label) <= 1


@pytest.mark.slow
@pytest.mark.parametrize("spread", [0, 40])
def test_the_assignment_holds_every_guest_and_overfills_no_node(spread):
    rng = random.Random(spread)
    placed = 0
    for _ in range(400):
        classes = [
            guest_class(rng.randint(1, 25), rng.randint(5, 60), rng.randint(0, 8)) for _ in range(rng.randint(1, 4))
        ]
        classes += [GuestClass("pair", 1, 9, Fraction(2), True, False, "pair", 2)] * (rng.random() < 0.2)
        guest_set = GuestSet.from_classes(classes)
        count = rng.randint(2, 5)
        memory = sum(guest.grown_count * guest.memory_bytes for guest in classes) // count + rng.randint(0, 20)
        vcpus = sum(guest.grown_count * guest.vcpus for guest in classes) // count + rng.randint(1, 5)
        nodes = [NodeSize(max(1, memory + rng.randint(-spread, spread)), Fraction(vcpus)) for _ in range(count)]
        if isinstance(result := place(guest_set, nodes, STEPS), Placement):
            assert_valid_assignment(result.allocations, guest_set, nodes)
            placed += 1
    assert 100 < placed < 400


@pytest.mark.parametrize("nodes", [2, 3])
def test_the_exhaustive_search_returns_its_assignment(nodes):
    guest_set = GuestSet.from_classes([guest_class(2, 5), guest_class(3, 4), guest_class(2, 3)])
    assert_valid_assignment(find_packing(guest_set.guests, nodes, 14, 9, STEPS), guest_set, [(14, 9)] * nodes)


def test_no_guest_is_placed_without_nodes():
    assert isinstance(place(GuestSet.from_classes([guest_class(1, 1)]), (), STEPS), UnplacedGuest)
