"""Rows that must not promise too much: stretch mode, manual steps and network cards."""

import re

import pytest

from tests.engine.conftest import group, make_project
from tests.engine.designs import design
from tests.engine.drill.test_drill import LOSSY, every_case, guests, judge, played
from wizard.flow.results.drill import build_drill


def row(drill, title):
    return next(one for one in drill.scenarios if str(one.title) == title)


@pytest.mark.parametrize("name", ["stretch", "far", "wide"])
def test_stretch_mode_needs_a_copy_at_each_site(name):
    drill = played(name)[1]
    drives = row(drill, "Two drives in two nodes")
    assert (drives.storage, drives.copies_left, drives.guests.run) == ("stopped", 2, 0)
    assert "no replica at one of the sites" in str(drives.works.evidence)
    node = row(drill, "One node")
    assert "no drive failure" in str(node.further.short)
    whole_site = name == "stretch"  # its two nodes: Ceph goes on with the other site alone
    assert node.next_may_fail == whole_site
    assert (row(drill, "Another node during the repair").storage == "writes") == whole_site
    causes = [str(one.title) for one in drill.downtime.causes]
    assert ("Several nodes at one site at once" in causes) != whole_site


def test_a_site_without_drives_but_with_monitors_is_not_rebuilt():
    drill = played("stretch")[1]
    one = drill.simulate(key for key in drill.devices if key.startswith(("node-1/", "node-2/")))
    assert (one.state, one.storage, one.data_lost) == ("stops", "stopped", False)


@pytest.mark.parametrize("topology", ["two-node-replicated", "two-node-shared"])
def test_making_room_needs_an_administrator(topology):
    parts = LOSSY | guests(group(count=8, memory="24 GiB"), group(name="lab", count=8, memory="24 GiB", ha=False))
    one = row(build_drill(make_project(**parts), design(topology, parts)), "One node")
    assert (one.state, one.seconds) == ("manual", 123)
    number = re.match(r"Manually shut down (\d+) VMs? without HA", str(one.remedy))[1]
    assert f"To make room, {number} VM" in str(one.text)
    assert str(one.remedy).endswith("Repair the node. VMs without HA stay down until then")


@pytest.mark.parametrize("name", ["stretch", "far"])
def test_the_site_link_names_the_risk_of_different_choices(name):
    one = row(played(name)[1], "Inter-site link")
    assert one.state == "manual"
    assert "at worst all VMs stop" in str(one.pause.short)
    assert "Corosync and Ceph choose different sites" in str(one.remedy)
    assert "Corosync" not in str(judge(name, "site-link site-2").remedy)


@every_case
def test_nothing_comes_back_by_itself_that_needs_a_hand(name):
    for one in played(name)[1].scenarios:
        if any(words in str(one.text) for words in ("manually", "Reserve capacity", "powered off")):
            assert one.state in ("manual", "stops"), one.title
            assert any(words in str(one.remedy).lower() for words in ("manually", "power off one site")), one.title


@pytest.mark.parametrize("name", ["mesh", "ceph", "array", "stretch"])
def test_a_node_keeps_its_vote_without_its_worst_card(name):
    sized, drill = played(name)
    one = row(drill, "One network card")
    ends = [{(end.device, end.card) for end in (run.start, run.end)} for run in sized.cabling]
    (card,) = (
        end
        for end in set.intersection(*(ends[int(key.removeprefix("cable-")) - 1] for key in one.devices))
        if end[0].startswith("node-")
    )
    assert len(one.devices) == sum(card in both for both in ends)
    assert (one.state, one.quorum, one.guests.restart) == ("stops", True, 0)
    assert str(one.remedy) == "Power off the affected node and start its VMs elsewhere"


def test_a_card_with_all_networks_is_a_restart():
    one = row(played("pair")[1], "One network card")
    assert (one.state, str(one.remedy)) == ("returns", "Replace the network card or its cables")
