"""A backup on the customer's machine, or only at a provider."""

import pytest

from tests.support.deals import SIZER, deal_of
from wizard.model.values.text import ENGLISH


def backup_lines(deal):
    """Return the quantity of each part that the deal has beyond one without a backup."""
    without = {line.part for line in deal_of(5, backup__wanted=False).design.bill}
    return {line.part: line.quantity for line in deal.design.bill if line.part not in without}


def advice(deal):
    return " ".join(str(finding.text) for finding in deal.design.findings if finding.rule == "backup.target")


def test_the_customers_machine_gets_a_subscription_and_its_size_is_stated():
    deal = deal_of(5, backup__target="existing")
    outside = deal.design.outside_backup
    assert deal.design.backup is None
    assert [part.split("-")[0] for part in backup_lines(deal)] == ["pbs"]
    assert outside.stored == deal_of(5).design.backup.stored
    assert outside.capacity_bytes > outside.stored.typical_bytes
    assert f"a datastore of {ENGLISH.size(outside.capacity_bytes)}" in advice(deal)
    assert (outside.copy_rule.copies, outside.copy_rule.offsite) == (2, 0)


@pytest.mark.parametrize(("medium", "needed"), [("tape", "free PCIe slot"), ("removable", "free bay")])
def test_an_offline_copy_says_what_the_customers_machine_needs(medium, needed):
    assert needed in advice(deal_of(5, backup__target="existing", **{f"backup__{medium}": True}))
    assert needed not in advice(deal_of(5, backup__target="existing"))


def test_a_provider_is_billed_by_the_month_and_the_line_is_stated():
    deal = deal_of(5, backup__target="hosted")
    outside = deal.design.outside_backup
    ((part, months),) = backup_lines(deal).items()
    assert months // 12 * SIZER.catalogue.parts[part].bytes >= outside.stored.typical_bytes
    assert f"must upload {outside.line.mbps_needed} Mbit/s" in advice(deal)
    assert (outside.copy_rule.copies, outside.copy_rule.offsite) == (2, 1)


def test_a_line_that_is_too_slow_warns_and_is_no_offsite_copy():
    needed = deal_of(5, backup__target="hosted").design.outside_backup.line.mbps_needed
    for mbps, keeps_up in ((needed, True), (needed - 1, False)):
        design = deal_of(5, backup__target="hosted", backup__offsite_mbps=mbps).design
        assert bool(design.outside_backup.copy_rule.offsite) == keeps_up
        assert ("backup.target/slow-line" in {finding.key for finding in design.warnings}) != keeps_up


@pytest.mark.parametrize("target", ["existing", "hosted"])
def test_no_restore_time_is_promised(target):
    recovery = deal_of(5, backup__target=target, availability__ha=False).design.recovery
    assert (recovery.rpo_minutes, recovery.rto_minutes) == (24 * 60, None)


@pytest.mark.parametrize("answer", [{"backup__wanted": False}, {"backup__product": "Other"}])
def test_no_backup_and_a_kept_product_win_over_the_target(answer):
    assert deal_of(5, backup__target="hosted", **answer).total == deal_of(5, **answer).total


def test_a_copy_that_needs_a_new_server_is_not_dropped_silently():
    design = deal_of(5, backup__target="hosted", backup__tape=True).design
    (omission,) = (finding for finding in design.findings if finding.omits_request)
    assert str(omission.text) == "Requested, but included only together with a new backup server: tape."


@pytest.mark.slow
def test_a_fleet_buys_the_provider_once():
    design = deal_of(30, "branches", backup__target="hosted").design
    assert design.backup is None
    assert len([line for line in design.bill if line.group == "backup"]) == 1
