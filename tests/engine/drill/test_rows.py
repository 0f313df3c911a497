"""Drill scenarios that must not overstate resilience: stretch mode, manual steps and network cards."""

import re

import pytest

from tests.support.engine.designs import design_for
from tests.support.engine.drills import (
    RPO_15_MINUTES,
    design_and_drill,
    every_case,
    find_scenario,
    simulate_failure,
    with_groups,
)
from tests.support.engine.projects import group, make_project
from wizard.flow.drill import build_drill


@pytest.mark.slow
@pytest.mark.parametrize("name", ["stretch", "far", "wide"])
def test_stretch_mode_needs_a_copy_at_each_site(name):
    drill = design_and_drill(name)[1]
    drives = find_scenario(drill, "Two drives in two nodes")
    assert (drives.storage, drives.copies_left, drives.guests.run) == ("stopped", 2, 0)
    assert "no replica at one of the sites" in str(drives.works.evidence)
    node = find_scenario(drill, "One node")
    assert "drive" in str(node.further.short)
    whole_site = name == "stretch"  # both nodes of a site: Ceph continues on the other site alone
    assert node.next_may_fail == whole_site
    assert (find_scenario(drill, "Another node during the repair").storage == "writes") == whole_site
    causes = [str(cause.title) for cause in drill.downtime.causes]
    assert ("Several nodes at one site at once" in causes) != whole_site


def test_a_site_without_drives_but_with_monitors_is_not_rebuilt():
    drill = design_and_drill("stretch")[1]
    outcome = drill.simulate(key for key in drill.devices if key.startswith(("node-1/", "node-2/")))
    assert (outcome.state, outcome.storage, outcome.data_lost) == ("stops", "stopped", False)


@pytest.mark.parametrize("topology", ["two-node-replicated", "two-node-shared"])
def test_freeing_capacity_needs_an_administrator(topology):
    parts = RPO_15_MINUTES | with_groups(
        group(count=8, memory="24 GiB"), group(name="lab", count=8, memory="24 GiB", ha=False)
    )
    scenario = find_scenario(build_drill(make_project(**parts), design_for(topology, parts)), "One node")
    assert (scenario.state, scenario.seconds) == ("manual", 123)
    number = re.match(r"Manually shut down (\d+) VMs? without HA", str(scenario.remedy))[1]
    assert f"To make room, {number} VM" in str(scenario.text)
    assert str(scenario.remedy).endswith("Repair the node. VMs without HA stay down until then")


@pytest.mark.parametrize("name", ["stretch", "far"])
def test_site_link_loss_warns_of_corosync_and_ceph_disagreeing(name):
    scenario = find_scenario(design_and_drill(name)[1], "Inter-site link")
    assert scenario.state == "manual"
    assert "at worst all VMs stop" in str(scenario.pause.short)
    assert "ower off one site" in str(scenario.remedy)
    assert scenario.may_reset_all == (name == "stretch"), "with a QDevice, Corosync decides"
    assert "Corosync" not in str(simulate_failure(name, "site-link site-2").remedy)


@pytest.mark.sweep
@every_case
def test_manual_recovery_is_never_reported_as_automatic(name):
    for scenario in design_and_drill(name)[1].scenarios:
        if any(phrase in str(scenario.text) for phrase in ("manually", "Reserve capacity", "powered off")):
            assert scenario.state in ("manual", "stops"), scenario.title
            actions = ("manually", "power off one site", "then start its vms")
            assert any(phrase in str(scenario.remedy).lower() for phrase in actions), scenario.title


@pytest.mark.parametrize("name", ["mesh", "ceph", "array", "stretch"])
def test_a_node_keeps_its_vote_without_its_worst_card(name):
    sized, drill = design_and_drill(name)
    scenario = find_scenario(drill, "One network card")
    ends = [{(end.device, end.card) for end in (run.start, run.end)} for run in sized.cabling]
    (card,) = (
        end
        for end in set.intersection(*(ends[int(key.removeprefix("cable-")) - 1] for key in scenario.devices))
        if end[0].startswith("node-")
    )
    assert len(scenario.devices) == sum(card in both for both in ends)
    assert (scenario.state, scenario.quorum, scenario.guests.restart) == ("stops", True, 0)
    assert str(scenario.remedy) == "Power off the affected node and start its VMs elsewhere"


def test_losing_a_card_with_all_networks_restarts_guests():
    scenario = find_scenario(design_and_drill("pair")[1], "One network card")
    assert (scenario.state, str(scenario.remedy)) == ("returns", "Replace the network card or its cables")
