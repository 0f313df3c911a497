"""Benchmarks of the search against a library solver, on the same projects and prices in one run.

Both timings include setup: sorting parts for the search, building the model for the solver. Compare the medians within
a group.
"""

import pytest

from tests.benchmarks.runs import RUNS
from tests.benchmarks.scale import scaled
from tests.support.solver import oracle
from tests.support.solver.choices import SEARCH_CASES, prepare_search, search_price_cents

CASES = scaled(list(SEARCH_CASES), list(SEARCH_CASES)[:1])


@pytest.mark.parametrize("name", CASES)
def test_search(benchmark, name):
    benchmark.group = f"cheapest design: {name}"
    context, shapes, once = prepare_search(name)
    assert benchmark.pedantic(search_price_cents, args=(context, shapes, once), rounds=RUNS, warmup_rounds=1)


@pytest.mark.parametrize("name", CASES)
def test_highs(benchmark, name):
    benchmark.group = f"cheapest design: {name}"
    context, shapes, once = prepare_search(name)
    result = benchmark.pedantic(oracle.solve_cheapest_cents, args=(shapes, context, once), rounds=RUNS)
    assert result == search_price_cents(context, shapes, once)
