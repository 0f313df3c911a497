"""Every cable fits both its ends, and every view of a design agrees on it."""

from dataclasses import replace

import pytest

from tests.support.engine import link_laws as laws
from tests.support.engine.cabled_projects import OWN_PORTS, design_of, reused_servers, seeded_project

pytestmark = pytest.mark.slow


def violations(project):
    design = design_of(project)
    return sorted({violation for law in laws.LAWS for violation in law(project, design)})


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("first_seed", range(0, 600, 10))
def test_the_laws_hold_with_each_connector(first_seed):
    found = {}
    for seed in range(first_seed, first_seed + 10):
        for connector in (None, "SFP+", "RJ45"):
            found[seed, connector] = violations(seeded_project(seed, connector))
    assert {case: broken for case, broken in found.items() if broken} == {}


@pytest.mark.thinned
@pytest.mark.parametrize("ports", OWN_PORTS, ids=str)
@pytest.mark.parametrize("switch_gbps", [None, 1, 10, 25])
@pytest.mark.parametrize("count", [2, 3, 4])
@pytest.mark.parametrize("slots", [0, 2])
@pytest.mark.parametrize("connector", [None, "RJ45"])
def test_the_laws_hold_for_reused_servers(ports, switch_gbps, count, slots, connector):
    project = reused_servers(ports, count=count, slots=slots, switch_gbps=switch_gbps, switch_connector=connector)
    assert violations(project) == []


def with_faster_links(design):
    cabling = tuple(replace(run, gbps=100) for run in design.cabling)
    return replace(design, cabling=cabling, assumed_cabling=tuple(replace(r, gbps=100) for r in design.assumed_cabling))


@pytest.mark.parametrize(
    ("law", "plant"),
    [
        (laws.cables_fit_the_bought_ports, with_faster_links),
        (laws.cables_fit_the_customers_ports, with_faster_links),
        (laws.the_bill_has_the_cables_and_cards, lambda design: replace(design, cabling=design.cabling[1:])),
        (laws.risky_sharing_has_a_warning, lambda design: replace(design, findings=())),
        (laws.a_restore_uses_the_cabled_speed, lambda design: replace(design, backup=replace(design.backup, gbps=25))),
        (
            laws.the_table_of_ports_reads_the_links,
            lambda design: replace(design, networks=tuple(replace(network, gbps=25) for network in design.networks)),
        ),
    ],
)
def test_each_law_notices_a_planted_fault(law, plant):
    project = reused_servers({10: 4}, slots=0, switch_gbps=10)
    design = design_of(project)
    assert list(law(project, design)) == []
    assert list(law(project, plant(design)))
