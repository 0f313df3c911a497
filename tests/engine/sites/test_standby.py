"""A standby site. The worked examples have VMs of 4 vCPUs, 12 GiB and 150 GiB, of which 3 % change per day."""

import random

import pytest

from tests.support.engine.site_designs import machines, reasons, site_failures, size, with_hardware
from tests.support.engine.sites import project_with_sites, servers, shops, standby
from tests.support.property_runs import example_count
from wizard.engine.evaluation import fleet_design
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.search import cluster_hardware
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault


def figures(design):
    """Return method, site RPO and RTO [minutes], required bandwidth [Mbit/s] and first copy [hours]."""
    (link,) = design.standby.links
    recovery = design.recovery
    return (
        design.standby.method,
        recovery.site_rpo_minutes,
        recovery.site_rto_minutes,
        link.mbps_needed,
        link.first_copy_hours,
    )


def test_rbd_mirroring_with_snapshots():
    assessment = size(standby(60, {"site_rpo_minutes": 30, "site_rto_minutes": 240}))
    design = assessment.chosen
    # 290 GB a day × 4 at peak on a line that is 70 % full; 60 min + 1 min per VM; 9.7 TB at 80 % of 1 Gbit/s
    assert figures(design) == ("rbd-snapshot", 30, 120, 154, 27)
    assert ("Reserve", "compute", 3) in machines(design)
    assert (design.recovery.rpo_minutes, design.recovery.site_loss_survived) == (0, False)
    assert "method: Ceph RBD mirroring with snapshots" in str(assessment.recommendation)
    assert any("Failover is manual" in str(finding.text) for finding in design.findings)


def test_a_journal_is_used_only_below_the_shortest_snapshot_interval():
    groups = [servers(60, iops=100)]
    assert figures(size(standby(groups=groups, availability={"site_rpo_minutes": 10}, gbps=10)).chosen)[:2] == (
        "rbd-snapshot",
        10,
    )
    # All writes of 16 KiB × 4 at peak ÷ 0.7
    assert figures(size(standby(groups=groups, availability={"site_rpo_minutes": 9}, gbps=10)).chosen)[::3] == (
        "rbd-journal",
        1349,
    )
    containers = size(standby(groups=[servers(60, kind="container")], availability={"site_rpo_minutes": 9}, gbps=10))
    assert "does not work for the 60 containers" in reasons(containers)[1]


@pytest.mark.slow
def test_pve_zsync_to_one_server():
    required = {"site_rpo_minutes": 30, "rpo_minutes": 15}
    design = size(standby(12, required)).chosen
    assert figures(design)[:4] == ("zsync", 30, 72, 31)
    assert design.per_site[-1].topology is Topology.SINGLE_ZFS
    assert [size(standby(count, required)).chosen.standby.method for count in (20, 21)] == ["zsync", "rbd-snapshot"]


@pytest.mark.slow
def test_backup_sync_buys_a_second_backup_server_and_hosts():
    design = size(standby(60)).chosen
    # 24 h + 1 h + 8 h; 290 GB ÷ 1.7 in 8 h on a line that is 80 % full
    assert figures(design)[:2] == ("backup-sync", 33 * 60)
    assert design.standby.links[0].mbps_needed == design.backup.offsite_copy.mbps_needed == 60
    assert [site for site, role, _ in machines(design) if role == "backup"] == ["Main", "Reserve"]
    hourly = size(standby(60, {"site_rpo_minutes": 180, "site_rto_minutes": 240})).chosen
    assert (hourly.standby.interval_minutes, hourly.recovery.site_rpo_minutes) == (60, 180)
    assert hourly.recovery.site_rto_minutes <= 240 < design.recovery.site_rto_minutes


def test_a_line_that_is_too_slow_is_a_reason_in_figures():
    assert size(standby(60, {"site_rpo_minutes": 30}, gbps=0.154)).chosen is not None
    assessment = size(standby(60, {"site_rpo_minutes": 30}, gbps=0.153))
    assert assessment.chosen is None
    assert reasons(assessment)[0].endswith(
        "270 GiB change per day at Main. Replicating them needs 154 Mbit/s even without any other traffic; the link "
        "has 153."
    )
    unknown = size(standby(60, {"site_rpo_minutes": 30}, gbps=None)).chosen
    assert any("Replication needs a link of 154 Mbit/s" in str(finding.text) for finding in unknown.findings)


@pytest.mark.slow
def test_a_site_rto_below_the_manual_start_is_not_met():
    assert size(standby(60, {"site_rto_minutes": 120})).chosen.recovery.site_rto_minutes == 120
    assert "here it takes 2 h" in str(size(standby(60, {"site_rto_minutes": 119})).chosen.missed_requirements[0])


def test_standby_capacity_is_not_usable_capacity():
    design = size(standby(60, {"site_rpo_minutes": 30})).chosen
    main, reserve = (site.design for site in design.per_site)
    assert design.storage.usable_bytes == main.storage.usable_bytes
    assert design.storage.raw_bytes == main.storage.raw_bytes
    assert design.compute.memory_available_bytes == main.compute.memory_available_bytes
    assert (design.compute.failures_tolerated, reserve.compute.failures_tolerated) == (1, 0)


@pytest.mark.slow
@pytest.mark.parametrize("rpo", [30, None])
def test_only_the_chosen_groups_go_to_the_standby_site(rpo):
    groups = [servers(30), servers(30, name="Test", standby=False)]
    project = standby(groups=groups, availability={"site_rpo_minutes": rpo})
    design = size(project).chosen
    everything = size(standby(60, {"site_rpo_minutes": rpo})).chosen
    # A mirror carries only the chosen groups, while a backup sync is also the off-site copy of all VMs.
    factor = 2 if rpo else 1
    assert factor * design.standby.links[0].mbps_needed == everything.standby.links[0].mbps_needed
    assert design.price.total_net < everything.price.total_net
    assert (design.backup.copy_rule.offsite, design.vms_without_copy) == (1, 0)
    failure = site_failures(project, design)[0]
    assert (failure.guests.restart, failure.guests.down) == (30, 30)
    assert all(name.startswith("Test") for name in failure.down_names)


def test_pins_apply_to_the_main_site_only():
    design = size(standby(60, preferences={"topology": "hci-ceph", "nodes_per_site": 6})).chosen
    assert (design.per_site[0].topology, machines(design)[0]) == (Topology.HCI_CEPH, ("Main", "compute", 6))
    assert machines(design)[1][2] < 6
    assert not design.blockers


def test_an_empty_second_site_stands_by_if_automatic_failover_is_impossible():
    required = {"survive_site_loss": True, "rpo_minutes": 15, "rto_minutes": 240}
    design = size(project_with_sites({"A": "data", "B": "data"}, [servers(60)], required, 14, 1)).chosen
    assert (design.standby.site, *figures(design)[:3]) == ("B", "rbd-snapshot", 14, 120)
    assert len(design.missed_requirements) == 1


def test_a_declared_standby_site_meets_the_request_to_survive_a_site_loss():
    assessment = size(standby(60, {"survive_site_loss": True}))
    assert (assessment.best.verdict, assessment.chosen.missed_requirements) == ("fits", ())


def test_site_targets_without_a_second_site_are_reported_as_missed():
    project = project_with_sites({"A": "data"}, [servers(12)], {"site_rpo_minutes": 2000, "site_rto_minutes": 240})
    assert len(size(project).chosen.missed_requirements) == 2
    design = size(with_answer(project, "backup.offsite", "one-way")).chosen
    assert (design.recovery.site_rpo_minutes, design.recovery.site_rto_minutes) == (33 * 60, None)
    assert [str(text) for text in design.missed_requirements] == [
        "VMs must run within 4 h after the loss of a site; this needs a standby site."
    ]


def test_stored_hardware_is_checked_against_new_targets():
    project = standby(60, {"site_rpo_minutes": 30})
    design = size(project).chosen
    fixed = with_hardware(project, design.configuration)
    kept = size(fixed).chosen
    assert (kept.bill, kept.findings, kept.standby) == (design.bill, design.findings, design.standby)
    (blocker,) = size(with_answer(fixed, "availability.site_rpo_minutes", 20)).chosen.blockers
    assert "here it costs up to 30 min" in str(blocker.text)


def test_standby_hosts_that_nothing_replicates_to_are_blocked():
    configuration = size(standby(60)).chosen.configuration
    design = size(with_hardware(standby(60), configuration.changed(backup=None))).chosen
    assert any("Nothing is replicated" in str(blocker.text) for blocker in design.blockers)
    assert design.recovery.site_rto_minutes is None


def test_hardware_without_its_standby_cluster_is_blocked():
    configuration = size(standby(60)).chosen.configuration
    design = size(with_hardware(standby(60), configuration.changed(clusters=configuration.clusters[:1]))).chosen
    assert [str(blocker.text) for blocker in design.blockers] == ["Reserve has 60 VMs, but no servers."]


@pytest.mark.parametrize("roles", [("data", "standby", "standby"), ("standby",), ("branch", "standby")])
def test_impossible_roles_are_refused(roles):
    with pytest.raises(InputFault, match="standby site"):
        size(project_with_sites(dict(zip("ABC", roles, strict=False)), [servers(5)], {}))


@pytest.mark.slow
@pytest.mark.parametrize("required", [{"rto_minutes": 30}, {"rpo_minutes": 0}, {"rpo_minutes": 15}])
def test_rpo_and_rto_do_not_bind_shops_without_ha(required):
    head_office, *branches = size(shops(required)).chosen.per_site
    assert branches == list(size(shops({})).chosen.per_site[1:])
    assert {site.topology for site in branches} == {Topology.SINGLE_ZFS}
    assert all(getattr(head_office.design.recovery, name) <= limit for name, limit in required.items())


def test_rpo_and_rto_bind_every_site_of_a_project_without_ha():
    assert size(shops({"ha": False, "rto_minutes": 30})).chosen is None


@pytest.mark.slow
def test_changing_one_site_sizes_and_evaluates_only_that_site(monkeypatch):
    project = shops({}, 4)
    groups = [group.model_copy(update={"vcpus": 2 + n}) for n, group in enumerate(project.workload.groups)]
    size(with_answer(project, "workload.groups", tuple(groups)))
    calls = []
    for module, name in ((cluster_hardware, "search_new_cluster"), (fleet_design, "build_design")):
        original = getattr(module, name)
        monkeypatch.setattr(module, name, lambda *args, f=original: calls.append(args) or f(*args))
    groups[2] = groups[2].model_copy(update={"vcpus": 12})
    size(with_answer(project, "workload.groups", tuple(groups)))
    contexts = (args[1].context if isinstance(args[1], SearchCache) else args[2] for args in calls)
    sites = {tuple(group.site for group in context.answers.groups) for context in contexts}
    assert sites == {(groups[2].site,), tuple(group.site for group in groups)}, "that site, and one cluster for all"


@pytest.mark.slow
@pytest.mark.thinned(first=12)
@pytest.mark.parametrize("seed", range(example_count(24)))
def test_every_design_meets_its_site_targets_and_the_drill_confirms_them(seed):
    rng = random.Random(seed)
    roles = {"Main": "data", "Reserve": "standby", **({"Shop": "branch"} if rng.random() < 0.4 else {})}
    groups = [
        servers(rng.choice([3, 12, 40, 150]), memory=f"{rng.choice([4, 16, 48])} GiB"),
        servers(rng.randint(1, 5), name="Other", standby=rng.random() < 0.5, site=rng.choice(list(roles)), ha=False),
    ]
    rpo = rng.choice([None, 5, 30, 240, 2400])
    rto = rng.choice([None, 300, 900])
    required = {"site_rpo_minutes": rpo, "site_rto_minutes": rto, "rpo_minutes": rng.choice([0, 15])}
    project = project_with_sites(roles, groups, required, 20, 10)
    design = size(project).chosen
    recovery = design.recovery
    assert recovery.site_rpo_minutes <= (rpo or 33 * 60 + 24 * 60)
    assert rto is None or recovery.site_rto_minutes <= rto
    for site, failure in zip(design.per_site, site_failures(project, design), strict=True):
        own = [group for group in project.workload.groups if (group.site or "Main") == site.site]
        started = 0 if site.site == "Reserve" else sum(group.count for group in own if group.standby)
        assert (failure.guests.restart, failure.guests.down) == (started, sum(group.count for group in own) - started)
        if started:
            assert (failure.state, failure.seconds) == ("manual", 60 * recovery.site_rto_minutes)


def test_a_requested_copy_that_the_link_cannot_carry_is_the_first_reason():
    groups = [servers(6, disk="300 GiB"), servers(20, name="Test", disk="400 GiB", standby=False)]
    project = standby(availability={"site_rpo_minutes": 180}, groups=groups, gbps=0.03, backup={"offsite": "one-way"})
    assert reasons(size(project))[0].endswith("Copying the backups of all VMs needs 86 Mbit/s; the link has 30.")
