"""What is lost and how long it takes: nothing is promised that the design has no room or no time for."""

import pytest

from tests.engine.conftest import DAY, group, make_project
from tests.engine.designs import design
from tests.sentences import unsaid, whole_sentences
from wizard.engine import recovery
from wizard.engine.assess import assess
from wizard.model.assessment import Verdict
from wizard.model.project import Topology

THREE_PLACES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]
LARGE = {"workload": {"groups": [group(disk="2 TiB")], "years": 0}, "backup": {"wanted": True}}


def test_a_single_node_is_offered_exactly_up_to_the_time_that_it_takes(catalogue, rules):
    """Repair and restore of everything count, not the repair alone."""

    def single(asked):
        project = make_project(**LARGE, availability={"ha": False, "rto_minutes": asked})
        return assess(project, catalogue, rules, DAY).judged(Topology.SINGLE_ZFS)

    takes = single(100_000).design.recovery.rto_minutes
    assert takes > rules("recovery.repair_minutes")
    assert single(takes).verdict is Verdict.FITS
    late = single(takes - 1)
    assert late.verdict is Verdict.EXCLUDED
    hours, minutes = divmod(takes, 60)
    assert f"takes {hours} h {minutes} min" in str(late.reasons[0].text)


def test_without_room_for_a_failed_node_no_restart_is_promised(catalogue, rules):
    found = assess(make_project(availability={"ha": True, "node_failures": 0}), catalogue, rules, DAY)
    recovery = found.judged(Topology.HCI_CEPH).design.recovery
    assert recovery.rto_minutes == rules("recovery.repair_minutes")
    assert "No node has spare capacity" in str(recovery.text)
    asked = make_project(availability={"ha": True, "node_failures": 0, "rto_minutes": 5})
    found = assess(asked, catalogue, rules, DAY)
    assert found.recommended is None
    assert all(one.verdict is Verdict.EXCLUDED for one in found.topologies)


def test_the_loss_of_a_site_is_survived_only_by_guests_that_restart_at_the_other(catalogue, rules):
    """Without HA, or with guests that are all bound to their node, the other site keeps no room."""
    cases = {
        True: ({"ha": True}, {}),
        False: ({"ha": False}, {}),
        None: ({"ha": True}, {"migratable": False}),
    }
    for survives, (availability, bound) in cases.items():
        project = make_project(
            sites=THREE_PLACES,
            availability={"survive_site_loss": True, **availability},
            workload={"groups": [group(**bound)], "years": 0},
            backup={"wanted": True},
        )
        found = assess(project, catalogue, rules, DAY)
        stretch = found.judged(Topology.STRETCH_CEPH)
        assert (stretch.design is not None) is bool(survives)
        if stretch.design is not None:
            assert stretch.design.recovery.site_loss_survived
            assert found.recommended is Topology.STRETCH_CEPH
        else:
            assert "must be tolerated" in str(stretch.reasons[0].text)
            assert found.recommended is Topology.FLEET
            assert not found.best.design.recovery.site_loss_survived
            assert "comes closest" in str(found.recommendation)


@pytest.mark.parametrize("sites", [[], [{"name": "Wien"}, {"name": "Graz", "role": "branch"}]])
def test_backup_is_no_faster_than_the_network_between(sites, catalogue, rules):
    def restore(gbps):
        project = make_project(**LARGE, sites=sites, existing={"quorum_host": True, "switch_gbps": gbps})
        return assess(project, catalogue, rules, DAY).best.design.backup.restore_all_minutes

    assert restore(1) > 2 * restore(10)


def test_a_restore_is_no_faster_than_the_drives_that_take_it(catalogue, rules):
    """Drives of 10 MB/s in mirrors: each mirror takes 10 MB/s, whatever backup server and ports could send."""
    slow = tuple(one.model_copy(update={"write_mb_s": 10}) for one in catalogue.drives)
    project = make_project(**LARGE, availability={"ha": False}, preferences={"drive": "ssd-sata-ri-3.84tb"})
    times = {}
    for name, offered in (("as it is", catalogue), ("slow", catalogue.model_copy(update={"drives": slow}))):
        design = assess(project, offered, rules, DAY).judged(Topology.SINGLE_ZFS).design
        times[name] = design.recovery.rto_minutes
        assert design.backup.restore_all_minutes == times[name] - rules("recovery.repair_minutes")
        mirrors = design.nodes[0].drives[1].count // 2
    data = 10 * 2 * 2**40
    assert times["slow"] == -(-data // (mirrors * 10**7 * 60)) + rules("recovery.repair_minutes") > times["as it is"]


def test_a_budget_too_small_hides_no_requirement_that_is_not_met(catalogue, rules):
    """Two sites alone restore by hand; that is said within the budget, above it, and where the fleet is pinned."""
    parts = {"sites": THREE_PLACES[:2], "availability": {"survive_site_loss": True}, "backup": {"wanted": True}}
    for more in ({}, {"budget": {"net": "1000.00"}}, {"preferences": {"topology": "fleet"}}):
        found = assess(make_project(**parts, **more), catalogue, rules, DAY)
        assert found.recommended is Topology.FLEET
        assert "manually" in str(found.recommendation)
        assert ("over budget" in str(found.recommendation)) == ("budget" in more)


def test_a_budget_is_named_only_where_one_was_stated(catalogue, rules):
    for more, named in (({}, False), ({"budget": {"net": "900000.00"}}, True)):
        found = assess(make_project(**more), catalogue, rules, DAY)
        assert ("budget" in str(found.recommendation)) is named


ALONE = {"availability": {"ha": False}}
SAN = {"existing": {"storage": [{"kind": "fc", "usable": "60 TiB", "redundant": True}]}}
BRANCH = {
    "sites": [{"name": "Wien"}, {"name": "Graz", "role": "branch"}],
    **ALONE,
    "backup": {"wanted": True},
    "workload": {"groups": [group(), group(count=3, site="Graz")], "years": 0},
}
LINE = {"site_links": [{"between": ["Wien", "Graz"], "gbps": 0.1}]}

OUTCOMES = [
    # A release after 120 s, 60 s more for a lost HA master, rounds of 30 s, a start of 20 s: 230 s
    ("hci-ceph", {}, 0, 4, "HA restarts the VMs; no written data is lost."),
    (
        "hci-ceph",
        ALONE,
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
        {**ALONE, **SAN},
        0,
        1440,
        "The data remains on the storage system; the VMs stay down until the repair is complete, or are started "
        "manually on another server.",
    ),
    ("single-zfs", ALONE, None, None, "Without a backup, nothing can be restored if the node is lost."),
    # Ten guests of 100 GiB, written onto one mirror of 520 MB/s: 34.4 min after the repair
    (
        "single-zfs",
        {**ALONE, "backup": {"wanted": True}, "preferences": {"drive": "ssd-sata-ri-3.84tb"}},
        1440,
        1475,
        "The server is repaired, then the VMs are restored from backup.",
    ),
    (
        "branch",
        BRANCH,
        1440,
        None,
        "The server is repaired, then restored over the inter-site link, whose speed is unknown.",
    ),
    # 300 GiB compressed 1.7 : 1 over 80 % of 100 Mbit/s: 315.8 min after the repair
    ("branch", {**BRANCH, **LINE}, 1440, 1756, "The server is repaired, then the VMs are restored from backup."),
]


@pytest.mark.parametrize(("topology", "parts", "loss", "minutes", "sentence"), OUTCOMES)
def test_what_is_lost_and_when_the_guests_run_again(topology, parts, loss, minutes, sentence):
    found = design("fleet", parts).per_site[1].design if topology == "branch" else design(topology, parts)
    assert (found.recovery.rpo_minutes, found.recovery.rto_minutes) == (loss, minutes)
    assert str(found.recovery.text) == sentence
    for of, promised in (("rpo", loss), ("rto", minutes)):
        parts_of_it = [one.seconds for one in found.recovery.parts if one.of == of]
        assert not parts_of_it or -(-sum(parts_of_it) // 60) == promised


def test_replication_loses_its_interval_and_the_time_of_a_run():
    """Of 15 minutes the run takes more than none, and less than one."""
    found = design("two-node-replicated", {"availability": {"rpo_minutes": 15}}).recovery
    assert 14 < found.rpo_minutes < 15
    assert [round(one.seconds) for one in found.parts][:1] == [14 * 60]
    assert str(found.text) == "HA restarts the VMs; changes since the last replication are lost."


def test_no_outcome_is_without_its_case():
    said = [sentence for *_, sentence in OUTCOMES]
    assert (
        unsaid(whole_sentences(recovery), [*said, "HA restarts the VMs; changes since the last replication are lost."])
        == []
    )
