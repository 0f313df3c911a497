"""The second change to a deal: worked examples of what stays, what follows, and what a button costs."""

from decimal import Decimal

import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from wizard.choices.availability.backup_choices import OFFLINE_ROW, OFFSITE_ROW, price_tick
from wizard.choices.availability.failure_levels import price_failure_levels
from wizard.choices.budget.budget_ways import ways_to_budget
from wizard.choices.configurator.hardware_edits import change_quantity
from wizard.choices.configurator.part_summary import describe_hardware_changes
from wizard.choices.design.conflicts import describe_conflict, find_conflicts
from wizard.choices.results.options import keep_option, select_option
from wizard.engine.evaluation.backup_requests import UNWANTED_KEY, items_in
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position
from wizard.persistence.projects import read_project, write_project
from wizard.project.answers import remove_sites
from wizard.project.stored_hardware import release_parts

slow = pytest.mark.slow


def with_fixed_backup(deal):
    largest = max(SIZER.catalogue.drives, key=lambda drive: (drive.kind == "hdd", drive.bytes))
    return deal.apply(deal.editor().set("backup_drive", largest.id).project)


def with_tight_budget(guests):
    """Return a deal whose budget is 7 % below its standard design."""
    return deal_of(guests, budget__net=(deal_of(guests).total * Decimal("0.93")).quantize(1))


@pytest.mark.slow
@pytest.mark.parametrize(
    "answer",
    [
        {"backup.offsite": "one-way"},
        {"backup.offsite": "hosted"},
        {"backup.tape": True},
        {"backup.wanted": False},
    ],
    ids=str,
)
def test_after_more_memory_an_answer_costs_what_it_costs_before(answer):
    before = deal_of(30).answer(answer).total - deal_of(30).total
    deal = deal_of(30).plus("memory_per_node")
    total = deal.total
    nodes = deal.hardware.clusters[0].groups
    assert deal.answer(answer).total - total == before != 0
    assert deal.hardware.clusters[0].groups == nodes
    assert not deal.design.blockers


def test_after_more_memory_mail_gateways_are_still_billed():
    deal = deal_of(30).plus("memory_per_node").answer({"mail_gateways": 2})
    assert [line.quantity for line in deal.design.bill if line.part == "pmg-basic"] == [2]


@pytest.mark.slow
def test_a_fixed_backup_that_lacks_a_request_blocks_until_its_fix_is_bought():
    deal = with_fixed_backup(deal_of(30)).answer({"backup.offsite": "one-way"})
    assert [found.key for found in deal.design.blockers] == ["backup.offsite_copies/not-included"]
    assert not deal.offer.sendable
    fix = deal.buttons()["hardware-0"]
    servers = deal.servers
    expected = deal.total + fix.difference_net
    deal.apply(fix.project)
    assert (deal.total, deal.servers, deal.design.blockers) == (expected, servers, ())
    assert "offsite" in items_in(deal.hardware.backup)


@pytest.mark.slow
def test_a_fixed_backup_that_is_no_longer_wanted_warns_and_can_be_removed():
    deal = with_fixed_backup(deal_of(30)).answer({"backup.wanted": False})
    assert not deal.design.blockers
    (removal,) = (one for one in deal.buttons().values() if [found.key for found in one.mends] == [UNWANTED_KEY])
    assert deal.apply(removal.project).hardware.backup is None


@pytest.mark.slow
def test_a_released_part_follows_its_answers_and_the_others_stay():
    deal = with_fixed_backup(deal_of(30).plus("memory_per_node")).answer({"backup.tape": True})
    servers = deal.servers
    deal.apply(release_parts(deal.project, [BACKUP_PART]))
    assert (deal.servers, deal.design.blockers) == (servers, ())
    assert "tape" in items_in(deal.hardware.backup)


@pytest.mark.parametrize(("automatic", "has_tape"), [(None, False), (("backup",), True)])
def test_stored_hardware_is_fixed_except_for_the_parts_marked_automatic(automatic, has_tape):
    deal = deal_of(30)
    deal.answer({"configuration": deal.hardware, "automatic": automatic, "backup.tape": True})
    assert ("tape" in items_in(deal.hardware.backup)) == has_tape
    assert any(found.omits_request for found in deal.design.findings) != has_tape
    assert not deal.design.blockers


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("answer", "heading", "field"),
    [
        ({"backup.offsite": "hosted"}, "backup", "hosted"),
        ({"backup.tape": True}, "backup", "device"),
        ({"preferences.ups": True}, "ups", None),
    ],
    ids=["provider", "tape", "UPS"],
)
def test_removing_an_optional_item_withdraws_its_request(answer, heading, field):
    deal = deal_of(30).answer(answer)
    servers = deal.servers
    line = deal.line(heading, field) if field else next(one for one in deal.offer.lines if one.group == heading)
    deal.apply(change_quantity(deal.project, line, Decimal(0), SIZER, DAY))
    assert items_in(deal.hardware.backup) == {"backup"}
    assert not deal.project.preferences.ups
    assert not any(found.omits_request for found in deal.design.findings)
    assert deal.servers == servers


@slow
def test_the_spare_node_for_fixed_servers_is_the_node_that_plus_buys():
    by_extra = deal_of(8, preferences__topology="hci-ceph").plus("memory_per_node")
    by_plus = deal_of(8, preferences__topology="hci-ceph").plus("memory_per_node")
    assert by_extra.include("healing").parts() == by_plus.plus("nodes_per_site").parts()


def price_of_extra(deal, key):
    rows = {"offsite": OFFSITE_ROW, "offline": OFFLINE_ROW}
    return price_tick(rows[key], deal.pricer) if key in rows else deal.buttons()[key]


@slow
def test_a_second_node_for_two_vms_costs_no_more_than_a_tenth_above_a_new_search():
    deal = deal_of(2, availability__ha=False).plus("nodes_per_site")
    searched = deal_of(2, availability__ha=False, preferences__topology=deal.design.topology)
    assert deal.total <= searched.total * Decimal("1.1")


@slow
@pytest.mark.parametrize("key", ["offsite", "offline", "ups"])
def test_an_extra_adds_its_price_to_a_design_that_the_budget_has_cut(key):
    deal = with_tight_budget(60)
    extra = price_of_extra(deal, key)
    expected = deal.total + extra.difference_net
    nodes = deal.hardware.clusters[0].groups
    deal.apply(extra.project)
    assert extra.difference_net > 0
    assert (deal.total, deal.hardware.clusters[0].groups) == (expected, nodes)


@slow
@pytest.mark.parametrize("is_fixed", [False, True])
def test_removable_disks_have_one_price_and_fit_their_server(is_fixed):
    deal = deal_of(8).plus("memory_per_node") if is_fixed else deal_of(8)
    extra = price_of_extra(deal, "offline")
    assert extra.key == "offline-removable"
    assert extra.difference_net == price_of_extra(deal_of(8), "offline").difference_net
    assert not deal.apply(extra.project).design.blockers


@slow
def test_a_discount_lowers_the_total_by_its_share_whatever_the_budget():
    deal = with_tight_budget(30)
    total = deal.total
    parts = deal.parts()
    deal.terms(discount_percent=8)
    assert deal.parts() == parts
    assert deal.total == pytest.approx(total * Decimal("0.92"), abs=1)


@slow
def test_services_exceed_the_budget_until_the_design_is_fitted_to_it():
    deal = deal_of(60, budget__net=deal_of(60).total + 15_000)
    parts = deal.parts()
    deal.propose_services()
    assert deal.parts() == parts
    assert deal.total > deal.project.budget.net
    deal.fit()
    assert deal.total <= deal.project.budget.net
    assert not deal.project.fixed_parts
    assert Deal(deal.project).terms(discount_percent=8).parts() == deal.parts()


@slow
def test_the_command_fits_the_whole_total_and_keeps_the_result(tmp_path):
    deal = deal_of(60, budget__net=deal_of(60).total + 1000).propose_services()
    file = tmp_path / "deal.rackwright"
    write_project(deal.project, file)
    assert run_command("quote", file, "--fit-budget", "--formats", "json", "--out", tmp_path / "out").returncode == 0
    assert Deal(read_project(file)).total == deal.fit().total


@slow
def test_a_name_does_not_change_sent_hardware():
    deal = with_tight_budget(60).send().terms(discount_percent=8)
    sent = (deal.parts(), deal.total)
    deal.answer({"workload.groups.0.name": "Back office"})
    assert (deal.parts(), deal.total) == sent


@slow
def test_a_revision_keeps_the_sent_nodes_and_adds_the_requested_backup():
    deal = with_tight_budget(60).send()
    nodes = deal.hardware.clusters[0].groups
    deal.answer({"backup.offsite": "one-way"})
    assert deal.hardware.clusters[0].groups == nodes
    assert "offsite" in items_in(deal.hardware.backup)


@pytest.mark.slow
def test_proposed_services_follow_the_answers_until_one_is_edited():
    def days(deal):
        return {line.key: line.quantity for line in deal.offer.lines if line.group == "services" and line.counted}

    fewer = {"workload.groups.0.count": 15}
    followed = days(deal_of(50).propose_services().answer(fewer))
    assert followed == days(deal_of(15).propose_services()) != days(deal_of(50).propose_services())
    edited = deal_of(50).propose_services()
    line = next(one for one in edited.offer.lines if one.key in followed and one.quantity != followed[one.key])
    edited.apply(change_position(edited.project, line, quantity=Decimal(20))).answer(fewer)
    assert days(edited) == followed | {line.key: 20}


@pytest.mark.slow
def test_an_option_shares_the_answers_that_came_later():
    deal = deal_of(30)
    deal.apply(keep_option(deal.project, deal.design, "Good"))
    later = {"preferences.ups": True, "preferences.subscription": "premium"}
    deal.plus("memory_per_node").answer(later)
    deal.apply(select_option(deal.project, deal.project.options[0]))
    assert deal.total == deal_of(30).answer(later).total


@slow
@pytest.mark.parametrize("site", ["standby", "branch"])
def test_an_option_brings_its_sites_back(site):
    deal = deal_of(30, site)
    kept = (deal.project.sites, deal.total)
    deal.apply(keep_option(deal.project, deal.design, "Two sites"))
    deal.apply(remove_sites(deal.project, {1}))
    deal.apply(keep_option(deal.project, deal.design, "One site"))
    alone = deal.total
    deal.apply(select_option(deal.project, deal.project.options[0]))
    assert (deal.project.sites, deal.total) == kept
    assert deal.apply(select_option(deal.project, deal.project.options[1])).total == alone


def test_without_a_design_the_headline_names_the_conflicting_answers():
    project = with_answers(deal_of(10).project, {"availability.ha": False, "availability.rto_minutes": 5})
    assert SIZER.size(project, DAY, depth="offered").chosen is None
    conflicts = list(find_conflicts(Deal(project).pricer))
    assert [conflict.key for conflict in conflicts] == ["availability.ha", "availability.rto_minutes"]
    assert describe_conflict(conflicts).render(ENGLISH).startswith("These requirements conflict: no HA; ")
    assert [Deal(conflict.project).total for conflict in conflicts] == [conflict.total_net for conflict in conflicts]


@slow
def test_waiting_for_the_repair_is_a_way_to_the_budget_at_the_price_of_its_card():
    deal = deal_of(8, availability__rpo_minutes=15)
    card = price_failure_levels(deal.pricer).cards["basic"]
    deal.answer({"budget.net": card.total_net})
    ways = {way.key: way.total_net for way in ways_to_budget(deal.pricer)}
    assert ways["availability.ha"] == card.total_net


@slow
def test_a_copy_that_stays_on_the_customers_machine_is_not_reported_as_removed():
    before = deal_of(5, backup__removable=True).design
    after = deal_of(5, backup__removable=True, backup__target="existing").design
    assert str(describe_hardware_changes(before, after)[-1]) == "Removed: Backup server"


def test_two_drives_of_one_size_and_kind_are_told_apart():
    before, after = (deal_of(10, preferences__drive=f"ssd-sata-{use}-1.92tb").design for use in ("ri", "mu"))
    (change,) = describe_hardware_changes(before, after)
    assert str(change).startswith("Drive: MU SATA 1.92TB (5400 MAX/S4620 class) instead of RI SATA 1.92TB")
