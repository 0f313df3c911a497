"""Data loss and recovery time never promise more than the design's capacity and speed allow."""

import pytest

from tests.support.days import DAY
from tests.support.engine.designs import design_for
from tests.support.engine.projects import assess_topologies, group, make_project
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine.availability import node_recovery
from wizard.model.parts.topology import Topology
from wizard.model.values.judgement import Verdict

THREE_SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]
LARGE = {"workload": {"groups": [group(disk="2 TiB")], "years": 0}, "backup": {"wanted": True}}


@pytest.mark.slow
def test_single_node_fits_exactly_at_its_recovery_time(catalogue, rules):
    """Recovery includes the repair and a full restore."""

    def judge_single_node(rto):
        project = make_project(**LARGE, availability={"ha": False, "rto_minutes": rto})
        return assess_topologies(project, catalogue, rules, DAY).judged(Topology.SINGLE_ZFS)

    recovery_minutes = judge_single_node(100_000).design.recovery.rto_minutes
    assert recovery_minutes > rules("recovery.repair_minutes")
    assert judge_single_node(recovery_minutes).verdict is Verdict.FITS
    late = judge_single_node(recovery_minutes - 1)
    assert late.verdict is Verdict.EXCLUDED
    hours, minutes = divmod(recovery_minutes, 60)
    assert f"takes {hours} h {minutes} min" in str(late.reasons[0].text)


@pytest.mark.slow
def test_no_restart_is_promised_without_spare_capacity(catalogue, rules):
    assessment = assess_topologies(make_project(availability={"ha": True, "node_failures": 0}), catalogue, rules, DAY)
    recovery = assessment.judged(Topology.HCI_CEPH).design.recovery
    assert recovery.rto_minutes == rules("recovery.repair_minutes")
    assert "No node has spare capacity" in str(recovery.text)
    project = make_project(availability={"ha": True, "node_failures": 0, "rto_minutes": 5})
    assessment = assess_topologies(project, catalogue, rules, DAY)
    assert assessment.recommended is None
    assert all(judged.verdict is Verdict.EXCLUDED for judged in assessment.topologies)


@pytest.mark.slow
def test_surviving_site_loss_requires_guests_that_restart(catalogue, rules):
    """Without HA, or if all guests are tied to their nodes, the other site reserves no capacity."""
    cases = {
        True: ({"ha": True}, {}),
        False: ({"ha": False}, {}),
        None: ({"ha": True}, {"migratable": False}),
    }
    for survives, (availability, bound) in cases.items():
        project = make_project(
            sites=THREE_SITES,
            availability={"survive_site_loss": True, **availability},
            workload={"groups": [group(**bound)], "years": 0},
            backup={"wanted": True},
        )
        assessment = assess_topologies(project, catalogue, rules, DAY)
        stretch = assessment.judged(Topology.STRETCH_CEPH)
        assert (stretch.design is not None) is bool(survives)
        if stretch.design is not None:
            assert stretch.design.recovery.site_loss_survived
            assert assessment.recommended is Topology.STRETCH_CEPH
        else:
            assert "must be tolerated" in str(stretch.reasons[0].text)
            assert assessment.recommended is Topology.FLEET
            assert not assessment.best.design.recovery.site_loss_survived
            expected = "Without HA, no site" if project.availability.ha is False else "comes closest"
            assert expected in str(assessment.recommendation)


@pytest.mark.slow
@pytest.mark.parametrize("sites", [[], [{"name": "Wien"}, {"name": "Graz", "role": "branch"}]])
def test_restore_is_limited_by_network_speed(sites, catalogue, rules):
    def restore_minutes(gbps):
        project = make_project(
            **LARGE, sites=sites, existing={"quorum_host": True, "switch_gbps": gbps}, preferences={"vm_gbps": gbps}
        )
        return assess_topologies(project, catalogue, rules, DAY).best.design.backup.restore_all_minutes

    assert restore_minutes(1) > 2 * restore_minutes(10)


@pytest.mark.slow
def test_restore_is_limited_by_target_drive_speed(catalogue, rules):
    """Each mirror of 10 MB/s drives writes 10 MB/s, however fast the backup server and ports are."""
    slow = tuple(drive.model_copy(update={"write_mb_s": 10}) for drive in catalogue.drives)
    project = make_project(**LARGE, availability={"ha": False}, preferences={"drive": "ssd-sata-ri-3.84tb"})
    times = {}
    for name, offered in (("as it is", catalogue), ("slow", catalogue.model_copy(update={"drives": slow}))):
        design = assess_topologies(project, offered, rules, DAY).judged(Topology.SINGLE_ZFS).design
        times[name] = design.recovery.rto_minutes
        assert design.backup.restore_all_minutes == times[name] - rules("recovery.repair_minutes")
        mirrors = design.nodes[0].drives[1].count // 2
    data = 10 * 2 * 2**40
    assert times["slow"] == -(-data // (mirrors * 10**7 * 60)) + rules("recovery.repair_minutes") > times["as it is"]


@pytest.mark.slow
def test_small_budget_does_not_hide_an_unmet_requirement(catalogue, rules):
    """Two sites alone need a manual restore; this is reported within budget, over budget and when pinned."""
    parts = {"sites": THREE_SITES[:2], "availability": {"survive_site_loss": True}, "backup": {"wanted": True}}
    for overrides in ({}, {"budget": {"net": "1000.00"}}, {"preferences": {"topology": "fleet"}}):
        assessment = assess_topologies(make_project(**parts, **overrides), catalogue, rules, DAY)
        assert assessment.recommended is Topology.FLEET
        assert "manually" in str(assessment.recommendation)
        assert ("over budget" in str(assessment.recommendation)) == ("budget" in overrides)


@pytest.mark.slow
def test_a_budget_is_named_only_where_it_is_exceeded(catalogue, rules):
    for overrides, named in (
        ({}, False),
        ({"budget": {"net": "900000.00"}}, False),
        ({"budget": {"net": "9.00"}}, True),
    ):
        assessment = assess_topologies(make_project(**overrides), catalogue, rules, DAY)
        assert ("budget" in str(assessment.recommendation)) is named


NO_HA = {"availability": {"ha": False}}
SAN = {"existing": {"storage": [{"kind": "fc", "usable": "60 TiB", "redundant": True}]}}
BRANCH = {
    "sites": [{"name": "Wien"}, {"name": "Graz", "role": "branch"}],
    **NO_HA,
    "backup": {"wanted": True},
    "workload": {"groups": [group(), group(count=3, site="Graz")], "years": 0},
}
BRANCH_LINK = {"site_links": [{"between": ["Wien", "Graz"], "gbps": 0.1}]}

MANUAL_FROM_REPLICA = (
    "An administrator, who must be on call, starts the VMs on another node; "
    "changes since the last replication are lost."
)
OUTCOMES = [
    (
        "single-zfs",
        {"availability": {"ha": False}, "backup": {"target": "hosted"}},
        1440,
        None,
        "The server is repaired, then the VMs are restored from a backup whose speed is unknown.",
    ),
    # A release after 120 s, 60 s more for a lost HA master, rounds of 30 s, a start of 20 s: 230 s
    ("hci-ceph", {}, 0, 4, "HA restarts the VMs; no written data is lost."),
    (
        "hci-ceph",
        NO_HA,
        0,
        1440,
        "Without HA, a failed node’s VMs stay down until it is repaired, or are started manually where there is "
        "capacity.",
    ),
    (
        "hci-ceph",
        {"workload": {"groups": [group(migratable=False)], "years": 0}},
        0,
        1440,
        "No VM is allowed to restart elsewhere: VMs stay down until their node is repaired.",
    ),
    (
        "hci-ceph",
        {"availability": {"node_failures": 0}},
        0,
        1440,
        "No node has spare capacity for another node’s VMs: they stay down until it is repaired, or are started "
        "manually.",
    ),
    (
        "single-external",
        {**NO_HA, **SAN},
        0,
        1440,
        "The data remains on the storage system; the VMs stay down until the repair is complete, or are started "
        "manually on another server.",
    ),
    ("single-zfs", NO_HA, None, None, "Without a backup, nothing can be restored if the node is lost."),
    (
        "single-zfs",
        {**NO_HA, "backup": {"product": "Veeam"}},
        None,
        None,
        "The server is repaired, then restored with Veeam, whose schedule and speed are unknown.",
    ),
    # An hour until the first VM starts, and a minute for each of a node's four
    (
        "hci-ceph",
        {"availability": {"ha": False, "rto_minutes": 240}, "preferences": {"nodes_per_site": 3}},
        0,
        64,
        "An administrator, who must be on call, starts the VMs on another node; no written data is lost.",
    ),
    # Ten guests of 100 GiB, written onto one mirror of 520 MB/s: 34.4 min after the repair
    (
        "single-zfs",
        {
            **NO_HA,
            "backup": {"wanted": True},
            "preferences": {"drive": "ssd-sata-ri-3.84tb", "backup_drive": "ssd-sata-ri-3.84tb"},
        },
        1440,
        1475,
        "The server is repaired, then the VMs are restored from backup.",
    ),
    (
        "branch",
        BRANCH,
        (24 + 8) * 60,  # a day between two backups, and their window on the link
        None,
        "The server is repaired, then restored over the inter-site link, whose speed is unknown.",
    ),
    # 300 GiB compressed 1.7 : 1 over 80 % of 100 Mbit/s: 315.8 min after the repair
    ("branch", {**BRANCH, **BRANCH_LINK}, 1920, 1756, "The server is repaired, then the VMs are restored from backup."),
]


@pytest.mark.sweep
@pytest.mark.parametrize(("topology", "parts", "loss", "minutes", "sentence"), OUTCOMES)
def test_rpo_rto_and_recovery_text(topology, parts, loss, minutes, sentence):
    sized = design_for("fleet", parts).per_site[1].design if topology == "branch" else design_for(topology, parts)
    assert (sized.recovery.rpo_minutes, sized.recovery.rto_minutes) == (loss, minutes)
    assert str(sized.recovery.text) == sentence
    for objective, promised in (("rpo", loss), ("rto", minutes)):
        durations = [part.seconds for part in sized.recovery.parts if part.of == objective]
        assert not durations or -(-sum(durations) // 60) == promised


def test_replication_loses_its_interval_and_the_time_of_a_run():
    """A run takes under one of the 15 minutes, so the interval is 14 minutes."""
    result = design_for("two-node-replicated", {"availability": {"rpo_minutes": 15}}).recovery
    assert 14 < result.rpo_minutes < 15
    assert [round(part.seconds) for part in result.parts][:1] == [14 * 60]
    assert str(result.text) == "HA restarts the VMs; changes since the last replication are lost."


def test_a_manual_restart_from_replicas_loses_the_last_changes():
    result = design_for("two-node-replicated", {"availability": {"ha": False, "rto_minutes": 240}}).recovery
    assert (result.rto_minutes, str(result.text)) == (65, MANUAL_FROM_REPLICA)


def test_every_recovery_text_has_a_test_case():
    covered = [MANUAL_FROM_REPLICA, *(sentence for *_, sentence in OUTCOMES)]
    assert (
        uncovered_templates(
            sentence_templates(node_recovery),
            [*covered, "HA restarts the VMs; changes since the last replication are lost."],
        )
        == []
    )
