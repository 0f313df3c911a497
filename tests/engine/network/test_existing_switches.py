"""What the speed of the customer's switches does to cards, switches and uplinks."""

import pytest

from tests.support.deals import deal_of

pytestmark = pytest.mark.slow


def switch_grades(deal):
    return [switches.model.grade for switches in deal.hardware.clusters[0].switch_sets]


def test_small_servers_use_the_customers_10_gbit_switches():
    deal = deal_of(5, existing__switch_gbps=10)
    assert switch_grades(deal) == []
    assert {(run.gbps, run.end.device) for run in deal.design.cabling if run.network == "production"} == {(10, "lan")}


@pytest.mark.parametrize("origin", ["search", "pinned switch", "changed by hand"])
def test_new_switches_reach_gigabit_switches_over_copper(origin):
    deal = deal_of(
        30, preferences__topology="hci-ceph", preferences__switch="sw-s5224f" if origin == "pinned switch" else None
    )
    if origin == "changed by hand":
        deal = deal.plus("memory_per_node")
    design = deal.answer({"existing.switch_gbps": 1}).design
    parts = design.configuration.parts()
    uplinks = [(run.gbps, parts[run.part].connector) for run in design.cabling if run.network == "uplink"]
    assert uplinks == [(1, "RJ45"), (1, "RJ45")]
    assert any("2 copper SFP modules" in str(finding.text) for finding in design.findings)
    assert not design.blockers


@pytest.mark.parametrize("is_requested", [False, True])
def test_one_server_gets_data_centre_switches_only_on_request(is_requested):
    deal = deal_of(
        30,
        preferences__topology="single-zfs",
        availability__ha=False,
        existing__switch_gbps=1,
        preferences__new_switches=is_requested,
    )
    [grade] = switch_grades(deal)
    assert (grade == "data-centre") == is_requested
    assert "switches" not in [deviation.rule for deviation in deal.design.deviations]


def test_stored_servers_name_the_modules_for_gigabit_switches():
    design = deal_of(30).plus("memory_per_node").answer({"existing.switch_gbps": 1}).design
    cables = sum(run.end.device == "lan" and "dac" in run.part for run in design.cabling)
    assert any(f"or {cables} copper SFP modules" in str(finding.text) for finding in design.findings)
