"""The search finds the same price as the HiGHS solver on the full bundled catalogue."""

from dataclasses import replace
from fractions import Fraction

import pytest

from tests.support.solver import oracle
from tests.support.solver.choices import SEARCH_CASES, prepare_search, search_price_cents
from wizard.engine.network.planning import with_planned_networks
from wizard.engine.part_search.cheapest import find_cheapest_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.design_standard import NodeSaving, enforced_limits, node_weight
from wizard.engine.topologies.node_counts import missed_node_limits


@pytest.mark.slow
@pytest.mark.parametrize("name", SEARCH_CASES)
def test_the_solver_finds_nothing_cheaper(name):
    """Prices agree to the cent. The solver sees totals only; guest placement is tested separately."""
    context, shapes, fixed_cents = prepare_search(name)
    assert search_price_cents(context, shapes, fixed_cents) == oracle.solve_cheapest_cents(shapes, context, fixed_cents)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "standard"),
    [
        *(
            (name, standard)
            for name in ("Ceph with switches", "replicated cluster", "Windows Datacenter")
            for standard in ("economy", "standard", "performance")
        ),
        ("Ceph as full mesh", "economy"),
        ("one wide VM", "standard"),
        ("large Ceph", "standard"),
        ("stretched over two sites", "standard"),
        ("Windows Standard, partly owned", "performance"),
    ],
)
def test_the_solver_finds_nothing_cheaper_within_a_standard(name, standard):
    """The solver gets every shape and applies the limits itself. Both agree for each node count, and on the winner."""
    context, shapes, fixed_cents = prepare_search(name, standard)
    # Replication is allowed as if it had been chosen, since nothing would be left to compare otherwise.
    limits = replace(enforced_limits(context.answers, context.rules), replication=True)
    cache = SearchCache(context).with_limits(limits)
    context = cache.context
    planned = list(with_planned_networks(shapes, context))
    allowed = [shape for shape in planned if not any(missed_node_limits(shape, context.limits, context))]
    solved = {}
    for nodes in sorted({shape.nodes for shape in planned}):
        cents = oracle.solve_cheapest_cents([shape for shape in planned if shape.nodes == nodes], context, fixed_cents)
        searched = find_cheapest_design([shape for shape in allowed if shape.nodes == nodes], cache, fixed_cents)
        assert (searched.candidate and searched.candidate.cents) == cents, nodes
        if cents is not None:
            solved[nodes] = cents
    saving = NodeSaving(Fraction(0 if standard == "economy" else "0.03"), 5)
    best = min(solved, key=lambda nodes: solved[nodes] * node_weight(saving, nodes))
    found = find_cheapest_design(allowed, cache, fixed_cents).candidate
    assert (found.shape.nodes, found.cents) == (best, solved[best])


def test_solver_returns_none_when_infeasible():
    context, shapes, _ = prepare_search("two nodes on existing storage")
    program = oracle.IntegerProgram()
    program.exactly_one([program.column(100), program.column(250)])
    assert program.cheapest() == 100
    assert program.cheapest(below=100) is None
    assert oracle.solve_cheapest_cents([], context) is None
    assert shapes
