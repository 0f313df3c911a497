"""Each off-site copy is stated and checked with the link that carries it."""

from dataclasses import replace

import pytest

from tests.support.deals import deal_of
from tests.support.documents.example_documents import document_texts
from tests.support.engine import sites
from tests.support.offers.cached_offers import offer_for
from wizard.documents.offer.document import offer_document
from wizard.model.values.judgement import Level
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow

PROVIDERS = [{"offsite": "hosted"}, {"s3": True}]


def hourly_standby(gbps=0.03, **backup):
    """Return a project whose 6 standby VMs need 16 Mbit/s, while all 26 need 86."""
    groups = [sites.servers(6, disk="300 GiB"), sites.servers(20, name="Test", disk="400 GiB", standby=False)]
    return sites.standby(availability={"site_rpo_minutes": 180}, groups=groups, gbps=gbps, backup=backup)


def offer_text(project):
    document = offer_document(offer_for(project), ENGLISH, edition="complete")
    return " ".join(" ".join(document_texts(document)).split())


@pytest.mark.parametrize("provider", PROVIDERS)
def test_the_offer_states_the_link_to_the_provider_beside_the_site_link(provider):
    text = offer_text(hourly_standby(**provider))
    assert "Link to the Internet At least 86 Mbit/s for backups." in text
    assert "At least 16 Mbit/s for replication. You stated 30 Mbit/s" in text


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize(("mbps", "left_out"), [(10, 20), (85, 20), (86, 0)])
def test_the_stated_bandwidth_decides_only_on_the_copy_at_the_provider(provider, mbps, left_out):
    design = offer_for(hourly_standby(offsite_mbps=mbps, **provider)).design
    line = design.backup.provider_line
    (site_link,) = design.standby.links
    assert (line.mbps_needed, line.mbps_stated) == (86, mbps)
    assert (site_link.mbps_needed, site_link.mbps_stated, design.backup.offsite_copy.mbps_stated) == (16, 30, 30)
    assert design.vms_without_copy == left_out
    assert ("backup.target/slow-line" in {finding.key for finding in design.warnings}) == bool(left_out)


@pytest.mark.parametrize(
    ("backup", "level"),
    [
        ({}, Level.ADVICE),
        ({"offsite": "one-way"}, Level.ADVICE),
        ({"offsite_window_hours": 4}, Level.WARNING),
        ({"offsite_window_hours": 24}, Level.ADVICE),
    ],
)
def test_hourly_standby_backups_warn_only_of_a_specified_window(backup, level):
    design = offer_for(hourly_standby(gbps=None, **backup)).design
    (finding,) = (finding for finding in design.findings if finding.rule == "offsite.interval_minimum")
    assert finding.level is level
    assert ("exceeds the specified 4" in str(finding.text)) == (level is Level.WARNING)


@pytest.mark.parametrize("target", ["server", "existing", "hosted"])
def test_hourly_retention_warns_of_a_specified_window(target):
    deal = deal_of(
        backup__target=target, backup__offsite="hosted", backup__keep={"hourly": 24}, backup__offsite_window_hours=4
    )
    assert any("exceeds the specified 4" in str(finding.text) for finding in deal.design.warnings)


def test_a_single_standby_server_is_not_said_to_run_all_vms():
    text = offer_text(hourly_standby(offsite="hosted"))
    assert "One server runs the VMs that this site takes over." in text
    assert "runs all VMs" not in text


@pytest.mark.parametrize(("gbps", "is_named"), [(0.017, True), (1, False)])
def test_the_offer_names_a_link_that_cannot_carry_the_headroom(gbps, is_named):
    offer = replace(offer_for(hourly_standby(gbps, offsite="hosted")), spare_growth_percent=50)
    text = " ".join(document_texts(offer_document(offer, ENGLISH)))
    assert ("With 50 % more VMs and data, the link would need about 24 Mbit/s." in text) == is_named


@pytest.mark.parametrize(("disk", "is_raidz"), [("100 GiB", False), ("10 TiB", True)])
def test_a_recovery_time_from_a_raidz_pool_is_qualified(disk, is_raidz):
    project = sites.standby(availability={"site_rpo_minutes": 2880}, groups=[sites.servers(8, disk=disk)], gbps=10)
    design = offer_for(project).design
    assert (design.standby.method, design.backup.has_raidz_hard_disks) == ("backup-sync", is_raidz)
    assert ("RAIDZ pool may be slower" in offer_text(project)) == is_raidz
