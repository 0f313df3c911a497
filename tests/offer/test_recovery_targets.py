"""A site RPO that more frequent backups meet, and an RTO that a manual restart meets."""

import random

import pytest

from tests.support.days import DAY
from tests.support.engine.promises import check_promises
from tests.support.features import SIZER, project_data
from tests.support.findings.backup import NO_ROOM_FOR_FREQUENT_BACKUPS
from tests.support.offers.cached_offers import offer_for
from wizard.documents.offer.document import offer_document
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.drill import build_drill, offer_with_drill_results
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits

pytestmark = pytest.mark.slow


def project_for(topology, backup=None, features=(), group=None, **availability):
    data = project_data(features, 12)
    data["workload"]["groups"][0] |= group or {}
    data |= {"availability": {"ha": False, **availability}, "backup": backup, "preferences": {"topology": topology}}
    return Project.model_validate(data)


def off_site(rpo=1440, **backup):
    return project_for("single-zfs", {"offsite": "one-way", **backup}, site_rpo_minutes=rpo)


def manual(topology="two-node-replicated", rto=240, **changes):
    return project_for(topology, rpo_minutes=60, rto_minutes=rto, **changes)


def runbook_for(project):
    return handover_text_files(build_handover_plan(offer_for(project), project.handover, SIZER), ENGLISH)["runbook.md"]


def schedule_finding(design):
    (finding,) = (finding for finding in design.findings if finding.rule == "offsite.interval_minimum")
    return finding.level.value, str(finding.text).replace("\xa0", " ")


@pytest.mark.parametrize(
    ("rpo", "interval", "loss"), [(1980, None, 1980), (1440, 720, 1260), (1259, 480, 1020), (180, 60, 180)]
)
def test_backups_run_as_rarely_as_the_site_rpo_allows(rpo, interval, loss):
    """The loss is the interval, an hour for the backup, and the interval or 8 hours for the copy."""
    design = offer_for(off_site(rpo)).design
    assert (design.backup.interval_minutes, design.recovery.site_rpo_minutes) == (interval, loss)
    assert (design.recovery.rpo_minutes, design.missed_requirements) == (interval or 1440, ())


def test_more_frequent_backups_need_more_link_time_but_no_more_space():
    daily, twice, hourly = (offer_for(off_site(rpo)).design.backup for rpo in (1980, 1440, 180))
    assert daily.stored.typical_bytes == twice.stored.typical_bytes == hourly.stored.typical_bytes
    assert [backup.offsite_copy.window_hours for backup in (daily, twice, hourly)] == [8, 16, 24]
    assert daily.offsite_copy.mbps_needed == twice.offsite_copy.mbps_needed < hourly.offsite_copy.mbps_needed


@pytest.mark.parametrize("offsite", ["one-way", "hosted"])
def test_the_runbook_has_the_schedule(offsite):
    runbook = runbook_for(off_site(offsite=offsite))
    assert "--schedule '*/12:00'" in runbook
    assert "--schedule hourly" in runbook


def test_a_stated_window_that_is_exceeded_is_a_warning():
    level, text = schedule_finding(offer_for(off_site(offsite_window_hours=6)).design)
    assert (level, "up to 12 hours a day" in text) == ("warning", True)


def test_a_missed_site_rpo_names_what_is_lacking():
    daily = offer_for(off_site(1980)).design.backup.offsite_copy.mbps_needed
    for project, expected in ((off_site(180, offsite_mbps=daily), "need a link of"), (off_site(60), "up to 3 h")):
        design = offer_for(project).design
        assert (design.backup.interval_minutes, len(design.missed_requirements)) == (None, 1)
        assert expected in schedule_finding(design)[1]


def test_given_servers_without_room_keep_daily_backups():
    small = project_for("single-zfs", {"offsite": "one-way"})
    small = small.model_copy(update={"preferences": small.preferences.model_copy(update={"standard": "economy"})})
    fixed = off_site(180, daily_change_percent=4).model_copy(
        update={"configuration": offer_for(small).design.configuration, "rules": {"backup.gc_days_frequent": 7}}
    )
    design = offer_for(fixed).design
    assert (design.backup.interval_minutes, design.blockers) == (None, ())
    assert schedule_finding(design)[1] == NO_ROOM_FOR_FREQUENT_BACKUPS


@pytest.mark.parametrize("is_reduced", [False, True])
def test_no_output_claims_every_requirement_beside_a_missed_one(is_reduced):
    project = project_for(None, {"offsite": "one-way"}, site_rpo_minutes=1440 if is_reduced else 60)
    if is_reduced:
        chassis = offer_for(project).design.configuration.backup.servers.chassis.part.id
        line = next(line for line in offer_for(project).lines if line.key == f"backup/{chassis}@off-site")
        project = position_edits.change_position(project, line, quantity=0)
    offer = offer_for(project)
    assert offer.design.missed_requirements
    assert "meets every" not in f"{offer.design.explanation} {offer_document(offer, ENGLISH).blocks}"


@pytest.mark.parametrize(("topology", "minutes"), [("two-node-replicated", 66), ("hci-ceph", 64)])
def test_a_manual_restart_meets_the_rto(topology, minutes):
    """An hour until the first VM starts, and a minute for each VM of the failed node."""
    project = manual(topology)
    design = offer_for(project).design
    assert (design.topology, design.blockers) == (topology, ())
    assert (design.recovery.manual_restart, design.recovery.rto_minutes) == (True, minutes)
    assert design.compute.memory_after_failure_bytes >= design.compute.memory_needed_bytes
    check_promises(random.Random(1), project, design)
    drill = build_drill(project, design)
    failure = drill.simulate(["node-1"])
    assert (failure.state, failure.guests.down, failure.seconds) == ("manual", 0, minutes * 60)
    assert drill.simulate(["node-1", "node-2"]).state == "stops"


def test_offer_and_handover_promise_no_automatic_restart():
    project = manual()
    offer = offer_with_drill_results(offer_for(project))
    assert not any("automatic" in proof.kinds for proof in collect_proofs(offer))
    assert "restart automatically" not in str(offer_document(offer, ENGLISH).blocks)
    assert "An administrator starts its VMs" in str(offer_document(offer, ENGLISH).blocks)
    plan = build_handover_plan(offer, project.handover, SIZER)
    assert {(guest.ha, len(guest.nodes)) for guest in plan.guests} == {(False, 2)}
    assert 'qm start "$ID"' in runbook_for(project)


def test_every_site_of_a_fleet_restarts_manually():
    design = offer_for(manual(None, features=["branch"])).design
    assert [site.design.recovery.manual_restart for site in design.per_site] == [True, True]
    assert design.recovery.rto_minutes <= 240


def test_an_rto_that_allows_a_repair_reserves_nothing():
    design = offer_for(manual(rto=1440)).design
    assert (design.recovery.manual_restart, design.compute.failures_tolerated) == (False, 0)


@pytest.mark.parametrize(
    ("changes", "advice"),
    [
        ({"rto": 30}, "Turn on HA, or allow a longer recovery time."),
        ({"node_failures": 0}, "Tolerate a node failure, or allow"),
        ({"group": {"migratable": False}}, "Turn on HA for the others"),
    ],
)
def test_the_exclusion_names_the_requirement_to_relax(changes, advice):
    judged = SIZER.size(manual(None, **changes), DAY).judged(Topology.TWO_NODE_REPLICATED)
    assert advice in " ".join(str(reason.text) for reason in judged.reasons)
