"""One cluster across nearby rooms."""

from fractions import Fraction

import pytest

from tests.support.engine.site_designs import machines, reasons, site_failures, size, with_hardware
from tests.support.engine.sites import mirrored_san, project_with_sites, servers, three_rooms, two_rooms
from wizard.flow.drill import build_drill
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.topology import Topology


def test_two_rooms_get_one_replicated_node_each_and_a_qdevice_at_the_third_place():
    design = size(two_rooms()).chosen
    assert design.topology is Topology.TWO_NODE_REPLICATED
    assert machines(design)[:3] == [("North", "compute", 1), ("South", "compute", 1), ("Gate", "qdevice", 1)]
    assert design.recovery.site_loss_survived
    assert (design.recovery.site_rto_minutes, design.recovery.site_rpo_minutes <= 15) == (5, True)
    # 3 % of 12 × 150 GiB a day, four times that at peak, on a line that is 70 % full
    assert round(design.traffic.site_load_gbps / Fraction("0.7") * 1000) == 31
    assert not any(run.end.device.startswith("node") for run in design.cabling)


def test_three_rooms_get_one_ceph_node_each():
    design = size(with_answer(three_rooms(), "workload.groups", [servers(40, iops=100)])).chosen
    assert design.topology is Topology.HCI_CEPH
    assert machines(design)[:3] == [(room, "compute", 1) for room in ("North", "South", "West")]
    assert (design.storage.copies, design.quorum.monitors, design.quorum.qdevice) == (3, 3, False)
    assert (design.recovery.site_rpo_minutes, design.recovery.site_rto_minutes) == (0, 5)
    # Writes cross twice, and two thirds of the reads once.
    assert design.traffic.site_load_gbps == (2 * 1200 + Fraction(2, 3) * 2800) * 16 * 1024 * 8 / 10**9
    assert design.traffic.site_gbps_needed == 25


def test_six_nodes_in_three_rooms_need_no_qdevice_and_plan_for_two_lost_nodes():
    design = size(three_rooms(preferences={"nodes_per_site": 2})).chosen
    assert (design.quorum.votes, design.quorum.monitors, design.compute.failures_tolerated) == (6, 3, 2)
    assert design.configuration.quorum_host is None


@pytest.mark.slow
def test_a_mirrored_san_is_kept():
    design = size(mirrored_san()).chosen
    assert (design.topology, design.rooms, design.storage.existing) == ("cluster-shared", ("North", "South"), True)
    assert size(mirrored_san(mirrored=False)).recommended is Topology.STRETCH_CEPH


@pytest.mark.slow
@pytest.mark.parametrize(
    ("project", "topology"), [(two_rooms, Topology.TWO_NODE_REPLICATED), (three_rooms, Topology.HCI_CEPH)]
)
def test_rooms_must_be_within_the_corosync_latency(project, topology):
    assert size(project(rtt_ms=5)).recommended is topology
    assert "The sites are 5.1 ms apart" in reasons(size(project(rtt_ms=5.1)), topology)[0]
    findings = size(project(rtt_ms=None)).chosen.findings
    assert any(
        finding.role == "prerequisite" and "round-trip latency below 5 ms" in str(finding.text) for finding in findings
    )


@pytest.mark.slow
def test_two_rooms_without_a_third_place_have_no_automatic_failover():
    project = project_with_sites(
        {"A": "data", "B": "data"}, [servers(12)], {"survive_site_loss": True, "rpo_minutes": 15}
    )
    assessment = size(project)
    assert "third location" in reasons(assessment, Topology.TWO_NODE_REPLICATED)[0]
    assert not assessment.chosen.recovery.site_loss_survived
    assert "must restart automatically" in str(assessment.chosen.missed_requirements[0])


def test_the_site_rpo_shortens_the_replication_interval():
    assert 2 < size(two_rooms(availability={"site_rpo_minutes": 5})).chosen.recovery.site_rpo_minutes <= 5


@pytest.mark.slow
def test_a_slow_link_between_the_rooms_rules_out_replication():
    assert size(two_rooms(gbps=0.02)).judged(Topology.TWO_NODE_REPLICATED).design is None


@pytest.mark.slow
def test_hardware_in_one_room_is_blocked_if_a_site_loss_must_be_survived():
    one_room = size(with_answer(three_rooms(), "availability.survive_site_loss", False)).judged(Topology.HCI_CEPH)
    design = size(with_hardware(three_rooms(), one_room.design.configuration)).chosen
    assert any("equally many nodes at each of 3 sites" in str(blocker.text) for blocker in design.blockers)


@pytest.mark.parametrize("project", [two_rooms(), three_rooms(), mirrored_san()], ids=["zfs", "ceph", "san"])
def test_stored_hardware_evaluates_to_the_same_design(project):
    design = size(project).chosen
    assert size(with_hardware(project, design.configuration)).chosen == design


@pytest.mark.slow
@pytest.mark.parametrize(
    "project",
    [
        two_rooms(),
        two_rooms(existing={}),
        two_rooms(availability={"rpo_minutes": 0}),
        three_rooms(),
        three_rooms(200, existing={}),
        three_rooms(preferences={"nodes_per_site": 3}),
        *(mirrored_san(count, kind) for count in (10, 120) for kind in ("fc", "iscsi", "nfs")),
    ],
)
def test_the_drill_confirms_the_loss_of_each_room(project):
    design = size(project).chosen
    failures = site_failures(project, design)
    assert len(failures) == len(design.rooms) > 1
    for failure in failures:
        assert (failure.state, failure.guests.down, failure.data_lost) == ("returns", 0, False)
        assert failure.seconds_at_most <= 60 * design.recovery.site_rto_minutes
    drill = build_drill(project, design)
    assert drill.simulate(["site-link"]).guests.down == 0
    assert drill.simulate(["site-1", "site-2"]).state == "stops"
    switches = [key for key, device in drill.devices.items() if device.what == "switch" and key != "lan"]
    assert all(drill.simulate([key]).guests.down == 0 for key in switches)


@pytest.mark.slow
@pytest.mark.parametrize(("per_site", "is_sized"), [(2, True), (3, False)])
def test_sizing_and_drill_agree_on_two_failed_nodes_of_a_stretch_cluster(per_site, is_sized):
    project = two_rooms(30, {"rpo_minutes": 0}, preferences={"nodes_per_site": per_site})
    drill = build_drill(project, size(project).chosen)
    survives = all(drill.simulate(["node-1", f"node-{n}"]).state == "returns" for n in range(2, 2 * per_site + 1))
    stretch = size(with_answer(project, "availability.node_failures", 2)).judged(Topology.STRETCH_CEPH)
    assert survives is is_sized is (stretch.design is not None)
