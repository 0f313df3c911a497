"""The search finds the same price as the HiGHS solver on the full bundled catalogue."""

import pytest

from tests.engine.choice import oracle
from tests.engine.choice.choices import SEARCH_CASES, prepare_search, search_price_cents


@pytest.mark.slow
@pytest.mark.parametrize("name", SEARCH_CASES)
def test_the_solver_finds_nothing_cheaper(name):
    """Prices agree to the cent. The solver sees totals only; guest placement is tested separately."""
    context, shapes, fixed_cents = prepare_search(name)
    assert search_price_cents(context, shapes, fixed_cents) == oracle.solve_cheapest_cents(shapes, context, fixed_cents)


def test_solver_returns_none_when_infeasible():
    context, shapes, _ = prepare_search("two nodes on existing storage")
    program = oracle.IntegerProgram()
    program.exactly_one([program.column(100), program.column(250)])
    assert program.cheapest() == 100
    assert program.cheapest(below=100) is None
    assert oracle.solve_cheapest_cents([], context) is None
    assert shapes
