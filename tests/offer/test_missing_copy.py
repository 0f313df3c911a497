"""All VMs are copied off site, whichever the standby site takes over, or else every output says how many are not."""

import re

import pytest

from tests.support.engine import sites
from tests.support.offers.cached_offers import offer_for
from tests.support.offers.sent_examples import RELEASES, offer_of, runbook_of
from tests.support.offers.sent_results import full_offer
from wizard.documents.offer.document import offer_document
from wizard.flow.drill import build_drill
from wizard.model.results.missing_copy import describe_missing_copy
from wizard.model.values.text import ENGLISH
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow

GROUPS = [sites.servers(30), sites.servers(24, name="Test", standby=False)]
WARNING = "24 VMs have no off-site copy"


def mbps_needed(offer):
    return sum(link.mbps_needed * link.count for link in offer.design.standby.links)


def partial_standby(rpo=180, **fields):
    return sites.standby(availability={"site_rpo_minutes": rpo}, groups=GROUPS, **fields)


def mbps_for_all_vms():
    return int(mbps_needed(offer_for(partial_standby())))


def plain(text):
    return str(text).replace("\xa0", " ").replace("\\xa0", " ")


def test_a_link_that_is_just_fast_enough_carries_all_vms():
    project = partial_standby(backup={"offsite_mbps": mbps_for_all_vms()})
    design = offer_for(project).design
    assert (design.copy_rule.offsite, design.vms_without_copy, describe_missing_copy(design)) == (1, 0, None)
    assert design.backup.offsite_copy.mbps_needed == mbps_for_all_vms()
    assert "--group-filter" not in runbook_of(project)


@pytest.mark.parametrize("cause", ["link", "choice"])
def test_every_output_shows_a_partial_copy(cause):
    needed = mbps_for_all_vms()
    project = (
        partial_standby(gbps=(needed - 1) / 1000) if cause == "link" else partial_standby(backup={"offsite": "none"})
    )
    offer = full_offer(project)
    (warning,) = (plain(finding.text) for finding in offer.design.warnings if WARNING in plain(finding.text))
    assert f"{needed} Mbit/s" in warning
    assert (offer.design.blockers, offer.design.backup_copy) == ((), None)
    document = plain(offer_document(offer, ENGLISH).blocks)
    assert WARNING in document
    assert "Partial copy" in document
    extras = [str(remedy.title) for remedy in offer.remedies if remedy.key == "offsite"]
    assert extras == (["Off-site copy at a provider"] if cause == "link" else [])
    assert "a location for a second backup server" not in document
    assert "one-way to a second server" not in document
    drill = build_drill(project, offer.design)
    main_site = next(device.key for device in drill.devices.values() if device.what == "site")
    assert WARNING in plain(drill.simulate([main_site]).data.evidence)
    runbook = runbook_of(project)
    assert WARNING in runbook
    assert "--group-filter" in runbook


def test_a_budget_that_drops_the_copy_names_the_vms_without_a_replica():
    economy = {"standard": "economy"}
    without = offer_for(partial_standby(30, preferences=economy, backup={"offsite": "none"}))
    offer = offer_for(partial_standby(30, preferences=economy, budget={"net": without.total_net}))
    assert (offer.design.backup_copy, offer.design.vms_without_copy) == ("dropped", 24)
    assert any(WARNING in plain(finding.text) for finding in offer.design.warnings)
    assert WARNING in plain(offer_document(offer, ENGLISH).blocks)


def test_a_provider_holds_the_vms_that_a_slow_site_link_leaves_out():
    project = partial_standby(gbps=(mbps_for_all_vms() - 1) / 1000, backup={"offsite": "hosted"})
    design = offer_for(project).design
    assert (design.syncs_standby_only, design.vms_without_copy) == (True, 0)
    assert "Copy to the provider" in runbook_of(project)


def test_the_backups_of_a_branch_are_already_off_site():
    roles = {"Main": "data", "Shop": "branch", "Reserve": "standby"}
    groups = [*GROUPS, sites.servers(2, name="Till", site="Shop", standby=False)]
    design = offer_for(sites.project_with_sites(roles, groups, {}, 14, 1, backup={"offsite": "none"})).design
    assert (design.standby.unprotected_guests, design.vms_without_copy) == (26, 24)


def test_a_sent_revision_keeps_the_copy_job_that_its_link_was_sized_for():
    project = read_project(RELEASES / "81e5a7c3" / "sent-partial-standby.rackwright")
    runbook = runbook_of(project)
    assert "--schedule hourly --group-filter" in runbook
    assert WARNING in runbook
    sent = offer_of(project)
    following = offer_of(with_next_revision(project, "same-hardware"))
    assert [mbps_needed(offer) for offer in (sent, following)] == [22, 43]
    assert (following.total_net, following.design.vms_without_copy) == (sent.total_net, 0)


def test_offer_and_drill_promise_a_failover_only_for_the_vms_that_are_taken_over():
    project = partial_standby()
    offer = offer_for(project)
    document = plain(offer_document(offer, ENGLISH).blocks)
    assert re.search(r"\d+ of \d+ VMs can run again", document)
    assert "stay down until their servers are replaced" in document
    drill = build_drill(project, offer.design)
    main_site, standby_site = (device.key for device in drill.devices.values() if device.what == "site")
    assert "only to the VMs that are taken over" in plain(drill.simulate([main_site]).pause.evidence)
    assert plain(drill.simulate([standby_site]).further.short) == "Not if another site is lost"
