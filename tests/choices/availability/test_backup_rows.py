"""What the backup rows select, say and price, and where each stored answer is shown."""

import pytest

from tests.support.deals import deal_of, deal_with_partial_standby, with_budget
from wizard.choices.availability import fields
from wizard.choices.availability.backup_choices import (
    NO_BACKUP,
    NO_OFFSITE,
    ONE_MONTH,
    ONE_YEAR,
    OWN_PRODUCT,
    SECOND_SERVER,
    SIX_MONTHS,
    TAPE,
    price_choice,
)
from wizard.choices.availability.options import offsite_options, price_segments, target_options
from wizard.choices.availability.sentences import describe_offline, describe_offsite, describe_product, describe_target
from wizard.choices.availability.state import BackupState
from wizard.choices.backup_figures import backup_figures
from wizard.flow.steps import StepId, new_project, step_for_field
from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.project import Backup, Keep


def state_of(deal):
    return BackupState(deal.project, deal.design)


def unsized(answers):
    return BackupState(with_answers(new_project(), answers), None)


def words(sentences):
    return " ".join(str(sentence.text) for sentence in sentences)


def choose(deal, purchase):
    return deal.apply(price_choice(purchase, deal.pricer).project)


@pytest.mark.parametrize(
    ("answers", "preset"),
    [
        ({}, ONE_MONTH),
        ({"backup.keep": Keep(daily=7, weekly=4, monthly=6)}, SIX_MONTHS),
        ({"backup.keep": Keep(daily=7, weekly=4, monthly=12)}, ONE_YEAR),
        ({"backup.keep": Keep(daily=7, weekly=4, yearly=1)}, None),
        ({"backup.keep": Keep()}, None),
        ({"rules": {"default.keep_daily": 14}}, None),
    ],
)
def test_the_resolved_retention_selects_its_preset(answers, preset):
    assert unsized(answers).retention is preset


@pytest.mark.parametrize(
    ("answers", "added"),
    [
        ({"backup.streams": 8, "backup.tape": True, "backup.tape_sets": 7}, set()),
        ({"backup.offsite": "hosted", "backup.s3": True, "backup.offsite_mbps": 50}, set()),
        ({"backup.target": "hosted", "backup.offsite_mbps": 50, "backup.tape": True}, {"backup.tape"}),
        ({"backup.offsite_mbps": 50, "backup.sync": "push"}, {"backup.offsite_mbps", "backup.sync"}),
        ({"backup.target": "existing", "backup.s3": True}, {"backup.s3"}),
        ({"backup.product": "Veeam", "backup.keep.daily": 3}, {"backup.keep.daily"}),
        ({"backup.wanted": False, "backup.offsite": "one-way"}, {"backup.offsite"}),
        ({"preferences.ups": True, "existing.ups": True}, {"existing.ups"}),
        ({"own_mirror_host": True}, {"own_mirror_host"}),
        ({"availability.ha": False}, {"availability.ha"}),
    ],
)
def test_more_shows_the_answers_that_no_other_control_shows(answers, added):
    usual = fields.more_fields(unsized({}), (), "lossless")
    assert fields.more_fields(unsized(answers), (), "lossless") - usual == added


def test_every_backup_answer_beside_the_list_can_appear_under_more():
    names = {path.split(".")[1] for path in fields.MORE_PATHS if path.startswith("backup.")}
    # The witness is chosen on Current setup.
    assert Backup.model_fields.keys() - names == {"wanted", "target", "qdevice"}


def test_a_field_leads_to_the_step_that_shows_it():
    assert step_for_field("mail_gateways") is StepId.WORKLOAD
    assert step_for_field("availability.survive_site_loss") is StepId.SITES
    assert step_for_field("existing.ups") is StepId.AVAILABILITY


@pytest.mark.slow
def test_seven_changes_are_priced_and_eight_with_a_custom_retention():
    assert len(list(price_segments(deal_of(6).pricer))) == 7
    assert len(list(price_segments(deal_of(6, backup__keep__daily=3).pricer))) == 8


@pytest.mark.slow
def test_a_longer_retention_keeps_the_cluster_and_a_fixed_backup_server():
    deal = with_budget(deal_of(60), 90)
    servers = deal.servers
    assert choose(deal, ONE_YEAR).servers == servers
    fixed = deal_of(60).fix_backup()
    change = price_choice(ONE_YEAR, fixed.pricer)
    assert change.project.configuration == fixed.project.configuration
    assert change.design is None


def test_the_price_of_the_backup_is_what_doing_without_it_saves():
    deal = deal_of(6)
    before = deal.total
    *_, fire, price = backup_figures(state_of(deal), price_choice(NO_BACKUP, deal.pricer))
    assert (str(fire.value), fire.level) == ("all data", "warning")
    assert str(price.value).split() == [f"{before - choose(deal, NO_BACKUP).total:,.0f}", "EUR"]
    assert backup_figures(state_of(deal), None) == []


@pytest.mark.slow
def test_a_standby_site_needs_its_copy_unless_vms_are_left_out():
    deal = deal_of(10, "standby", backup__offsite="none")
    none, second_server, _ = offsite_options(state_of(deal))
    assert none.obstacle is not None
    assert second_server.is_chosen
    group = deal.project.workload.groups[0]
    left_out = validated_copy(group, name="test", count=4, standby=False)
    state = state_of(deal.answer({"workload.groups": (group, left_out), "backup.offsite": None}))
    assert state.offsite is SECOND_SERVER
    assert state.assumes_copy
    assert "no off-site copy" not in words(describe_offsite(state))
    partial = state_of(choose(deal, NO_OFFSITE))
    assert [str(option.label) for option in offsite_options(partial) if option.is_chosen] == ["Standby VMs only"]
    assert partial.link.mbps_needed < state.link.mbps_needed
    assert "4 VMs have no off-site copy" in words(describe_offsite(partial))


@pytest.mark.slow
def test_hourly_backups_are_called_hourly():
    deal = deal_of(10, "standby", availability__site_rpo_minutes=180)
    assert words(describe_target(state_of(deal))).startswith("Backups run hourly")


@pytest.mark.slow
def test_reused_servers_keep_their_backup_without_a_name():
    state = state_of(deal_of(10, "running"))
    assert state.target is OWN_PRODUCT
    assert NO_BACKUP not in [option.purchase for option in target_options(state)]


def test_a_slow_link_and_both_offline_media_are_named():
    deal = deal_of(6, "off-site", backup__offsite_mbps=1, backup__tape=True, backup__removable=True)
    state = state_of(deal)
    assert [sentence.is_warning for sentence in describe_offsite(state)] == [False, True]
    assert state.offline is TAPE
    assert "Both tape and removable disks" in words(describe_offline(state))


def test_hourly_backups_to_the_customers_machine_are_called_hourly():
    deal = deal_of(8, backup__target="existing", backup__keep=Keep(hourly=24, daily=7))
    assert "Backups run hourly" in words(describe_target(state_of(deal)))


@pytest.mark.slow
def test_a_site_link_that_is_too_slow_for_all_vms_is_named_with_its_step():
    deal = deal_with_partial_standby()
    needed = state_of(deal).link.mbps_needed
    deal.answer({"site_links": [{"between": ["Kassel", "Fulda"], "gbps": "0.03"}]})
    said = " ".join(words(describe_offsite(state_of(deal))).split())
    assert f"Copying all VMs needs a link of {needed} Mbit/s." in said
    assert said.endswith("The site link has 30 Mbit/s; you can change that under Sites.")
    deal.answer({"backup.offsite": "hosted"})
    said = " ".join(words(describe_offsite(state_of(deal))).split())
    assert f"The provider’s copy requires {needed} Mbit/s" in said


def test_without_a_design_no_interval_is_claimed():
    assert words(describe_target(unsized({}))).startswith("Backups are sized for")


def test_the_copies_that_another_entry_removes_are_named_beforehand():
    both = unsized({"backup.offsite": "one-way", "backup.tape": True})
    assert "no backup removes the off-site copy and the offline copy." in words(
        describe_target(both, compares_entries=True)
    )
    assert "machine removes the off-site copy." in words(describe_target(both, compares_entries=True))
    assert "removes the off-site copy and the offline copy." in words(describe_product(both))
    assert "machine" not in words(describe_target(unsized({"backup.offsite": "hosted"}), compares_entries=True))
    assert "removes" not in words(describe_target(unsized({"backup.offsite": "none"}), compares_entries=True))


@pytest.mark.slow
def test_a_backup_that_feeds_a_standby_site_announces_no_price_and_keeps_a_partial_copy():
    deal = deal_with_partial_standby()
    assert str(backup_figures(state_of(deal), None)[-1].label).startswith("Data loss")
    assert str(price_choice(NO_OFFSITE, deal.pricer).title) == "Off-site copy of the standby VMs only"


def test_an_offline_copy_survives_a_fire_only_off_site():
    *_, fire, _ = backup_figures(state_of(deal_of(6, backup__removable=True)), None)
    assert str(fire.value) == "all data, unless the offline copy is off site"
