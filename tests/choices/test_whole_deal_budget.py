"""A budget covers the services, each product has its own subscription, and no amount replaces priced hardware."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of, machines
from tests.support.prices.price_actions import toggled_services
from wizard.choices.alternatives.alternative_rows import column_title
from wizard.choices.alternatives.designs import find_alternatives
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.configurator.keeping import keeping_priced_and_sent
from wizard.choices.design.subscription_choices import price_subscription, subscription_total
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.catalogue import Cpu
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.replaced_parts import describe_replaced_parts
from wizard.offer.items.position_edits import change_position
from wizard.project.subscriptions import offered_level


def tick(deal):
    choice = toggled_services(deal.project, deal.design)
    before = deal.total
    deal.apply(choice.toggled)
    assert deal.total - before == (-choice.net if choice.is_included else choice.net)
    return deal


def choose(deal, product, level):
    change = price_subscription(product, level, deal.pricer)
    hardware = machines(deal.hardware)
    assert deal.apply(change.project).total == change.total_net
    assert machines(deal.hardware) == hardware
    return offered_level(deal.design, "pve"), offered_level(deal.design, "pbs")


def enter_budget(deal, net):
    edited = with_answers(deal.project, {"budget.net": net, "budget.concessions": None})
    return deal.apply(keeping_priced_and_sent(edited, deal.project, deal.assessment))


def enter_processor_cost(deal):
    rows = grid_rows(deal.offer)
    row = next(row for row in rows[0].parts if isinstance(SIZER.catalogue.parts.get(row.line.part), Cpu))
    deal.apply(enter_in_row(deal.project, row, rows, "purchase_net", Decimal(690), DAY))
    return deal.terms(margin_percent=20)


def test_premium_for_the_nodes_leaves_the_backup_server_alone():
    deal = deal_of(8)
    backup_net = subscription_total(deal.offer, "pbs")
    assert choose(deal, "pve", "premium") == ("premium", "basic")
    assert subscription_total(deal.offer, "pbs") == backup_net == 3 * 1120
    assert deal.project.configuration is None  # A later budget can still cut the hardware.
    assert choose(deal, "pbs", "standard") == ("premium", "standard")
    assert choose(deal, "pve", None) == ("basic", "standard")


def test_without_a_level_of_their_own_the_backup_servers_follow_the_nodes():
    deal = deal_of(8, preferences__subscription="premium")
    assert offered_level(deal.design, "pbs") == "premium"
    assert choose(deal, "pve", "basic") == ("basic", "premium")


@pytest.mark.slow
def test_an_automatic_backup_level_survives_two_revisions_and_an_air_gap():
    deal = deal_of(55, availability__rpo_minutes=0)
    deal.answer({"budget.net": 1}).answer({"budget.net": deal.assessment.budget_relaxation.lowest_total_net}).send()
    assert choose(deal, "pve", "premium") == ("premium", "basic")
    deal.send().answer({"budget.net": None})
    assert choose(deal, "pve", "standard") == ("standard", "basic")
    assert choose(deal_of(8, air_gapped=True), "pve", "premium") == ("premium", "standard")


@pytest.mark.slow
def test_the_tick_never_cuts_but_a_later_budget_counts_the_services():
    deal = deal_of(20).terms(discount_percent=2)
    budget = round(deal.total * Decimal("1.05"))
    hardware = deal.answer({"budget.net": budget}).hardware
    assert tick(deal).hardware == hardware
    assert deal.total > budget
    assert deal.answer({"budget.net": budget + 1}).total <= budget + 1
    assert not tick(deal).project.budget.counts_services
    assert not deal.project.offer.positions


def test_only_edited_services_need_a_question_before_they_go():
    deal = tick(deal_of(8))
    assert toggled_services(deal.project, deal.design).edited_texts == []
    line = next(line for line in deal.offer.lines if line.key == "service.migration")
    deal.apply(change_position(deal.project, line, note="At the weekend"))
    assert toggled_services(deal.project, deal.design).edited_texts == ["VM migration"]


@pytest.mark.slow
def test_only_a_card_replaces_priced_nodes_and_it_says_so():
    deal = deal_of(30, availability__rpo_minutes=0)
    recommended = deal.total
    enter_processor_cost(deal.answer({"budget.net": round(recommended * Decimal("0.85"))}))
    # Another requirement releases the nodes, so that only their prices can hold them.
    deal.answer({"preferences.max_nodes_per_site": 8})
    assert deal.assessment.part_states["servers"] == "automatic"
    hardware = machines(deal.hardware)
    assert machines(enter_budget(deal, 2 * recommended).hardware) == hardware
    assert machines(enter_budget(deal, 1000).hardware) == hardware


@pytest.mark.slow
def test_a_replaced_part_is_named_with_its_cost_unless_costs_are_hidden():
    deal = enter_processor_cost(deal_of(8))
    name = deal.hardware.clusters[0].groups[0].cpus.part.full_name

    def remark(*, shows_costs):
        return describe_replaced_parts(deal.project.offer, deal.design, SIZER.catalogue.parts, shows_costs=shows_costs)

    assert remark(shows_costs=True) is None
    deal.answer({"workload.groups.0.count": 60})
    assert str(remark(shows_costs=True)) == f"A part that you have priced was replaced: {name} (your cost: 690 each)."
    assert "690" not in str(remark(shows_costs=False))


@pytest.mark.slow
def test_a_low_budget_offers_new_servers_with_the_customers_storage_system():
    array = {"kind": "iscsi", "usable": "40 TiB", "keep": False}
    deal = deal_of(20, existing__storage=[array], availability__rpo_minutes=0)
    with_array = deal_of(20, existing__storage=[{**array, "keep": True}], availability__rpo_minutes=0)
    assert with_array.design.uses_owned_storage
    deal.answer({"budget.net": round(with_array.total * Decimal("1.05"))})
    *_, answer = answer_budget(deal.pricer)
    card = next(card for card in answer.cards if card.change.key == "existing.storage")
    assert card.change.design.uses_owned_storage
    assert deal.apply(card.change.project).total == card.change.total_net <= deal.project.budget.net


@pytest.mark.slow
def test_alternatives_calls_only_the_design_without_trade_offs_recommended():
    deal = deal_of(8)
    recommended = deal.total
    deal.answer({"budget.net": recommended - 100})
    *_, alternatives = find_alternatives(deal.pricer, SIZER, ENGLISH)
    named = [design for design in alternatives.designs if "recommended" in str(column_title(design))]
    assert [design.change.total_net for design in named] == [recommended]
    assert str(column_title(alternatives.designs[0])) == "Standard, with trade-offs"
    assert deal.apply(named[0].change.project).total == recommended
    assert deal.project.budget.net == recommended - 100
