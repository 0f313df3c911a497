"""The jobs and scripts of the handover deliver the backups and the recovery that the offer promises."""

import re
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from tests.support.engine import sites
from tests.support.handover.site_designs import PROJECTS
from tests.support.offers.cached_offers import offer_for
from tests.support.offers.sent_examples import RELEASES, SIZER, offer_of, runbook_of
from wizard.api import change_project
from wizard.documents.offer.document import offer_document
from wizard.engine.backup.retention import simulate_history
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Keep
from wizard.model.labels.names import describe_retention
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow

HOURLY = {"hourly": 24, "daily": 7}
SCHEDULE_MINUTES = {"21:00": 1440, "'*/12:00'": 720, "'*/1:00'": 60}
SENT_RESTORE = RELEASES / "81e5a7c3" / "sent-standby-restore.rackwright"


def one_site(availability=None, **backup):
    return sites.project_with_sites({"Main": "data"}, [sites.servers(12)], availability or {}, backup=backup)


def two_backup_servers():
    """Return one standby node beside two backup servers, without the RTO that it misses."""
    sent = read_project(SENT_RESTORE).revisions[0]
    project = change_project(sent.asked, {"availability.site_rto_minutes": None})
    return project.model_copy(update={"configuration": sent.configuration})


def slow_link(rto=360):
    """Return an RTO that needs two backup servers, with a link that is too slow for a mirror."""
    asked = read_project(SENT_RESTORE).revisions[0].asked
    return change_project(
        asked,
        {
            "availability.site_rto_minutes": rto,
            "site_links": [{"between": ["Main", "Standby"], "gbps": 0.2, "rtt_ms": 14}],
        },
    )


CASES = {
    "one site": (one_site, None, 1440),
    "hourly retention": (lambda: one_site(keep=HOURLY), None, 60),
    "site RPO": (lambda: one_site({"site_rpo_minutes": 1440}, offsite="one-way"), None, 720),
    "daily standby": (sites.standby, "backup-sync", 1440),
    "hourly standby": (lambda: sites.standby(60, {"site_rpo_minutes": 180}), "backup-sync", 60),
    "standby with hourly retention": (lambda: sites.standby(backup={"keep": HOURLY}), "backup-sync", 60),
    "two backup servers": (two_backup_servers, "backup-sync", 1440),
    "slow link": (slow_link, "backup-sync", 1440),
    "mutual": (lambda: change_project(PROJECTS["mutual"](), {"availability.site_rpo_minutes": 180}), "backup-sync", 60),
    **{method: (PROJECTS[method], method, 1440) for method in ("rbd-snapshot", "rbd-journal", "zsync")},
}


def check_jobs(backup, interval, runbook):
    schedules = re.findall(r"--mode snapshot --schedule (\S+)", runbook)
    assert {SCHEDULE_MINUTES[schedule] for schedule in schedules} == {interval}
    copies = re.findall(r"sync-job create .* --schedule (\S+)", runbook)
    assert bool(copies) == (backup.offsite_copy is not None)
    assert all((schedule == "hourly") == (interval < 1440) for schedule in copies)
    assert set(re.findall(r"--gc-schedule '(.*?)'", runbook)) == {"13:00" if interval < 1440 else "sat 13:00"}


def check_retention(backup, interval, runbook):
    (options,) = set(re.findall(r"prune-job create .*?(--keep.*)", runbook))
    keep = Keep(**{period: int(number) for period, number in re.findall(r"--keep-(\w+) (\d+)", options)})
    assert describe_retention(keep) == backup.retention
    ages = []
    for day in range(1, 8):  # the age of the oldest weekly backup depends on the weekday
        end = datetime(2027, 3, day, 23, tzinfo=UTC)
        kept = simulate_history(end, timedelta(minutes=interval), 45 * 1440 // interval, keep)
        assert len(kept) == backup.snapshots_kept
        ages.append((end - kept[-1]).days)
    assert min(ages) <= backup.oldest_days <= max(ages)


def check_recovery(plan, failover, files):
    design = plan.offer.design
    folder = f"clusters/{failover.source.name}"
    assert f"RPO_MINUTES={design.recovery.site_rpo_minutes}\n" in files[f"{folder}/standby.sh"]
    assert str(Text("{minutes:minutes}", minutes=design.recovery.site_rto_minutes)) in files["runbook.md"]
    rows_per_node = Counter(row.split()[2] for row in files[f"{folder}/standby.txt"].splitlines())
    minutes = rows_per_node.total() * plan.rules("standby.guest_minutes")
    if design.standby.method == "backup-sync":
        # The VMs are equal, and each node restores its rows in turn, at the speed of one backup server.
        minutes_per_vm = design.backup.restore_all_minutes * design.backup.side_by_side / design.standby.guests
        minutes = max(minutes, max(rows_per_node.values()) * minutes_per_vm)
    rounding = design.backup.side_by_side
    assert plan.rules("standby.decision_minutes") + minutes <= design.recovery.site_rto_minutes + rounding


@pytest.mark.parametrize("case", CASES)
def test_the_handover_delivers_the_offered_interval_retention_and_recovery_time(case):
    make_project, method, interval = CASES[case]
    offer = offer_for(make_project())
    design = offer.design
    plan = build_handover_plan(offer, {}, SIZER)
    files = handover_text_files(plan, ENGLISH)
    assert (design.standby and design.standby.method, design.backup.interval_minutes or 1440) == (method, interval)
    assert ("Backup: daily" in str(offer_document(offer, ENGLISH).blocks)) == (interval == 1440)
    runbook = runbook_of(make_project())
    check_jobs(design.backup, interval, runbook)
    check_retention(design.backup, interval, runbook)
    assert bool(plan.failovers) == (method is not None)
    for failover in plan.failovers:
        check_recovery(plan, failover, files)


def test_the_verify_job_has_a_reader_for_each_drive_up_to_the_limit():
    (drives,) = offer_for(one_site()).design.configuration.backup.servers.pools[0].drives
    assert f"--read-threads {drives.count}\n" in runbook_of(one_site())
    limited = change_project(one_site(), {"rules": {"backup.verify_readers_maximum": 1}})
    assert "--read-threads 1\n" in runbook_of(limited)


@pytest.mark.parametrize("backup", [{"target": "existing"}, {"target": "hosted"}, {"offsite": "hosted"}])
@pytest.mark.parametrize("is_hourly", [False, True])
def test_hourly_backups_ask_other_servers_for_a_daily_garbage_collection(backup, is_hourly):
    project = one_site(keep=HOURLY if is_hourly else None, **backup)
    offer = offer_for(project)
    assert offer.design.backup_interval_minutes == (60 if is_hourly else None)
    assert ("daily garbage collection" in str(offer_document(offer, ENGLISH).blocks)) == is_hourly
    daily_collection = r"garbage collection must run daily|vm-backups\W+--gc-schedule '13:00'"
    assert bool(re.search(daily_collection, runbook_of(project))) == is_hourly


def test_a_week_of_hourly_backups_needs_more_space_than_daily_ones_but_less_than_as_many_days():
    retentions = ({"daily": 7}, {"hourly": 168}, {"daily": 168})
    week, hours, days = (offer_for(one_site(keep=keep)).design.backup.stored.typical_bytes for keep in retentions)
    assert week < hours < days


def test_a_sent_recovery_time_stays_but_is_not_promised_again():
    project = read_project(SENT_RESTORE)
    assert offer_of(project).design.recovery.site_rto_minutes == 452
    kept = offer_of(with_next_revision(project, "same-hardware")).design
    assert kept.recovery.site_rto_minutes == 843
    assert "Size again" in str(kept.blockers[0].text)
    resized = offer_of(with_next_revision(project, "size-again")).design
    assert not resized.blockers
    assert resized.recovery.site_rto_minutes <= 480


@pytest.mark.parametrize(("rto", "count"), [(600, 1), (360, 2)])
def test_without_a_mirror_a_faster_server_or_a_further_node_meets_the_recovery_time(rto, count):
    design = offer_for(slow_link(rto)).design
    assert (sum(nodes.count for nodes in design.standby_nodes), design.backup.side_by_side) == (count, count)
    assert design.recovery.site_rto_minutes <= rto
    assert "specified" not in {reason.cause for reason in design.per_site[1].design.reasons}
