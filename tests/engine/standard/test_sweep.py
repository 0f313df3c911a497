"""Seeded workloads of 5 to 1,000 VMs without pins or budget: would an architect sell the recommendation?"""

import random
from decimal import Decimal

import pytest

from tests.engine.conftest import make_project
from tests.engine.standard.projects import size
from tests.examples import EXAMPLES_OVERRIDE
from wizard.model.standard import DESIGN_STANDARDS

pytestmark = pytest.mark.slow

NEAR_TIE = Decimal("1.03")


def random_project(seed, **preferences):
    choose = random.Random(seed)
    total, kinds = round(5 * 200 ** choose.random()), choose.randint(1, 3)
    groups = [
        {
            "name": f"group {number}",
            "count": total // kinds,
            "vcpus": choose.choice((2, 4, 8)),
            "memory": f"{choose.choice((4, 8, 12, 16, 24))} GiB",
            "disk": f"{choose.choice((50, 100, 150, 300))} GiB",
        }
        for number in range(kinds)
    ]
    return make_project(
        workload={"groups": groups, "growth_percent_per_year": choose.choice((0, 0, 5, 10))},
        existing={"switch_gbps": choose.choice((None, None, 1, 10, 25))},
        backup={},
        preferences=preferences,
    )


@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 24)))
def test_the_recommendation_meets_its_standard_and_no_near_tie_has_fewer_warnings(seed):
    prices = []
    for standard in DESIGN_STANDARDS:
        assessment = size(random_project(seed, standard=standard))
        design = assessment.chosen
        assert design.deviations == (), standard
        assert design.compute.failures_tolerated == 1
        price, nodes = design.price.total_net, design.configuration.clusters[0].nodes
        one_more = size(random_project(seed, standard=standard, nodes_per_site=nodes + 1))
        others = [judged.design for judged in (*assessment.topologies, *one_more.topologies) if judged.design]
        within_standard = [other for other in others if not other.deviations]
        cheapest = min(other.price.total_net for other in within_standard)
        assert price <= cheapest * NEAR_TIE**2, standard
        warnings = {finding.rule for finding in design.warnings}
        for other in (other for other in within_standard if other.price.total_net <= price * NEAR_TIE):
            assert not {finding.rule for finding in other.warnings} < warnings, (standard, other.topology)
        prices.append(price)
    assert prices[0] <= prices[1] * NEAR_TIE
    assert prices[1] < prices[2]
