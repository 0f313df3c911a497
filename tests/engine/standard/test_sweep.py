"""Seeded workloads of 3 to 1,000 VMs without pins or budget: would an architect sell the recommendation?"""

import random
from decimal import Decimal
from fractions import Fraction
from math import ceil

import pytest

from tests.support.engine.equal_vms import plain_project, size, size_every_topology
from tests.support.engine.projects import make_project
from tests.support.property_runs import EXAMPLES_OVERRIDE
from wizard.engine.requirements.design_standard import NodeSaving, node_weight
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.values.units import GIB, TB

pytestmark = pytest.mark.slow

NODE_SAVING = NodeSaving(Fraction("0.03"), 5)
FIRST_DAY = Fraction("0.85")


def random_project(seed, total=None, **preferences):
    choose = random.Random(seed)
    drawn = round(3 * 333 ** choose.random())
    kinds = choose.randint(1, 3)
    total = total or drawn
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


def check_hardware(project, assessment):
    """Check the rules of standard and performance on the hardware itself, not through the deviations."""
    design = assessment.chosen
    growth = (1 + Fraction(project.workload.growth_percent_per_year) / 100) ** 3
    cluster = design.configuration.clusters[0]
    nodes = cluster.groups[0]
    assert "lvm.chain.snapshots" not in {finding.rule for finding in design.findings}
    assert design.storage.needed_bytes / growth <= FIRST_DAY * design.storage.usable_bytes
    assert cluster.nodes <= 3 or (nodes.chassis.part.form, nodes.chassis.part.edge) == ("rack", False)
    assert (
        sum(modules.count for modules in nodes.memory) >= 0.8 * nodes.sockets * nodes.chassis.part.channels_per_socket
    )
    for drives in (drives for pool in nodes.pools for drives in pool.drives):
        assert drives.count <= nodes.chassis.part.bay_count - 2
        assert drives.count <= 6 or drives.part.bytes > 3 * TB
        assert drives.part.kind == "nvme" or sum(one.count * one.memory for one in project.workload.groups) <= 360 * GIB


def is_backup_bay(deviation):
    return deviation.rule == "bays" and str(deviation.text).startswith("A backup server has")


@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 24)))
def test_the_recommendation_meets_its_standard_and_a_further_node_saves_too_little(seed):
    prices = []
    for standard in DESIGN_STANDARDS:
        assessment = size_every_topology(project := random_project(seed, standard=standard))
        design = assessment.chosen
        saving = NodeSaving() if standard == "economy" else NODE_SAVING
        # Free bays alone do not justify a further backup server, which a Performance restore time can fill.
        assert all(standard == "performance" and is_backup_bay(missed) for missed in design.deviations), standard
        assert design.compute.failures_tolerated == 1
        if standard != "economy":
            check_hardware(project, assessment)
        price = design.ranking_net
        nodes = design.configuration.clusters[0].nodes
        one_more = size_every_topology(random_project(seed, standard=standard, nodes_per_site=nodes + 1))
        others = [judged.design for judged in (*assessment.topologies, *one_more.topologies) if judged.design]
        within_standard = [other for other in others if all(map(is_backup_bay, other.deviations))]
        for other in within_standard:
            weighted = Fraction(other.ranking_net) * node_weight(saving, other.configuration.clusters[0].nodes)
            assert weighted >= Fraction(price) * node_weight(saving, nodes), (standard, other.topology)
        prices.append(design.price.total_net)
    assert prices[0] <= prices[1] < prices[2]


@pytest.mark.thinned(first=1)
@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 3)))
def test_in_economy_more_vms_never_cost_less(seed):
    totals = sorted({3 * round(1.3**step) for step in range(23)})
    prices = [size(random_project(seed, total, standard="economy")).chosen.price.total_net for total in totals]
    assert prices == sorted(prices)


THRESHOLDS = (15, 20, 30, 80, 220)
"""The sizes in VM equivalents above which Standard asks for another class of parts."""


@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 30)))
def test_a_few_more_vms_make_no_large_step_between_the_thresholds(seed):
    choose = random.Random(seed)
    count = round(10 * 50 ** choose.random())
    more = ceil(count * 1.07)
    if any(count <= threshold < more for threshold in THRESHOLDS):
        count = more
        more = ceil(count * 1.07)
    before, after = (size(plain_project(vms)).chosen for vms in (count, more))
    assert after.price.total_net < Decimal("1.3") * before.price.total_net
    assert after.node_count >= before.node_count - 1
