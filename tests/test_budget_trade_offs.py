"""A budget chooses its trade-offs when it is entered and on Fit to budget. Any other answer changes the total."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, deal_with_replicating_branches, vm_groups, with_budget
from tests.support.documents.reading import pdf_pages
from tests.support.offers.decision_cells import budget_table
from wizard.choices.availability.failure_levels import describe_card, price_failure_levels, price_level
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.sites.site_choices import layout_change
from wizard.cli import main
from wizard.flow.outcome import describe_budget_effect, describe_released_trade_offs, offered_trade_offs
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.labels.pin_table import main_nodes
from wizard.model.results.trade_offs import DATA_LOSS
from wizard.model.values.text import ENGLISH
from wizard.offer.currency import change_currency
from wizard.offer.customer_view import customer_project
from wizard.persistence.projects import project_text
from wizard.project.site_layout import with_main_layout
from wizard.project.trade_offs import holds_trade_offs
from wizard.sending.changes.answer_changes import describe_project_changes
from wizard.sending.copies import CopyChoice, copy_offer

COUNT = "workload.groups.0.count"
PREMIUM = {"preferences.subscription": "premium"}
NAME = {"customer.name": "Example Ltd"}
KEEPS_CEPH = 142_000
LOSES_DATA = 125_000


def sixty_vms(budget, **options):
    return deal_of(workload__groups=vm_groups((60, 4, 16, 200)), budget__net=budget, **options)


def trade_offs(deal):
    return offered_trade_offs(deal.assessment)


def test_premium_support_adds_its_price_to_the_same_servers():
    deal = sixty_vms(KEEPS_CEPH)
    parts = deal.parts()
    total = deal.total
    deal.answer(PREMIUM)
    assert (deal.parts(), deal.total - total) == (parts, 16_650)
    assert str(describe_budget_effect(deal.assessment)).startswith("To lower the price:")


@pytest.mark.slow
def test_fit_to_budget_names_the_data_loss_first_and_size_again_takes_it_back():
    deal = sixty_vms(KEEPS_CEPH).answer(PREMIUM)
    *_, answer = answer_budget(deal.pricer)
    assert [card.change.key for card in answer.cards] == ["recommended", "offered", "fit-budget"]
    assert budget_table(deal)["Fit to budget"]["Node failure"][1].startswith("!up to ")
    fit = deal.redesign()
    assert f"trade-offs: {DATA_LOSS}" in str(fit.details)
    searched = sixty_vms(KEEPS_CEPH, stores_trade_offs=False).answer(PREMIUM)
    assert deal.apply(fit.project).total == fit.total_net == searched.total <= KEEPS_CEPH
    assert deal.project.configuration is None
    assert DATA_LOSS in trade_offs(deal.answer({"preferences.subscription": None}))
    back = deal.redesign()
    assert "without data loss" in str(back.details)
    assert deal.apply(back.project).total == sixty_vms(KEEPS_CEPH).total


@pytest.mark.slow
def test_a_very_different_workload_is_fitted_again():
    deal = sixty_vms(LOSES_DATA).answer(NAME)
    holding = [count for count in (47, 48, 72, 73) if holds_trade_offs(with_answers(deal.project, {COUNT: count}))]
    assert holding == [48, 72]
    assert holds_trade_offs(with_answers(deal.project, {COUNT: 73, "rules": {"budget.workload_change": 0.3}}))
    stored = deal.project.budget.concessions
    assert not trade_offs(deal.answer({COUNT: 25}))
    assert deal.answer({COUNT: 6}).answer({COUNT: 62}).project.budget.concessions == stored


@pytest.mark.slow
def test_identical_branches_count_in_the_workload():
    project = with_budget(deal_of(10, "branches"), 95).project_to_edit
    assert holds_trade_offs(project)
    assert not holds_trade_offs(with_answers(project, {"sites.1.count": 30}))


@pytest.mark.slow
def test_revision_b_keeps_the_trade_offs_that_were_sent():
    deal = sixty_vms(KEEPS_CEPH).send()
    without_field = deal.project.with_trade_offs(None)
    assert is_unchanged_since_sent(deal.project)
    assert is_unchanged_since_sent(without_field)
    assert not describe_project_changes(without_field, deal.project)
    assert deal.answer({COUNT: 62}).design.storage.is_ceph


@pytest.mark.slow
def test_hardware_that_was_cut_for_another_budget_passes_on_no_trade_offs():
    deal = sixty_vms(LOSES_DATA).terms(markup_percent=Decimal(10)).answer({"budget.net": 200_000})
    assert trade_offs(deal)[0] == DATA_LOSS
    assert not trade_offs(deal.answer({COUNT: 59}))


@pytest.mark.slow
def test_performance_suspends_the_trade_offs():
    deal = sixty_vms(LOSES_DATA)
    total = deal.total
    performance = {"preferences.standard": "performance"}
    assert deal.answer(performance).hardware == sixty_vms(None).answer(performance).hardware
    assert deal.answer({"preferences.standard": "economy"}).total <= total
    assert deal.answer({"preferences.standard": "standard"}).total == total


@pytest.mark.slow
@pytest.mark.parametrize("minutes", [0, 15])
def test_a_stated_rpo_ends_the_trade_off_on_data_loss(minutes):
    deal = sixty_vms(LOSES_DATA).answer({"availability.rpo_minutes": minutes})
    assert deal.design.storage.is_ceph == (minutes == 0)
    assert DATA_LOSS not in trade_offs(deal)


@pytest.mark.slow
def test_more_memory_keeps_the_subscription_level_and_the_data_loss_in_view():
    deal = sixty_vms(LOSES_DATA)
    before = main_nodes(deal.hardware.clusters[0])
    after = main_nodes(deal.plus("memory_per_node").hardware.clusters[0])
    assert after.sockets > before.sockets
    assert after.subscription.part.level == before.subscription.part.level
    assert trade_offs(deal)[0] == DATA_LOSS


@pytest.mark.slow
def test_a_budget_that_buys_ceph_buys_no_entry_level_array():
    deal = deal_of(workload__groups=vm_groups((100, 4, 16, 250)), budget__net=230_000)
    assert trade_offs(deal)
    assert deal.design.storage.is_ceph


@pytest.mark.slow
def test_the_customers_project_reveals_no_earlier_budget_or_workload():
    deal = sixty_vms(KEEPS_CEPH).answer({COUNT: 62})
    shared = customer_project(deal.project)
    assert shared.budget.concessions.workload.vcpus == 62 * 4
    assert Deal(shared).total == deal.total
    for budget in (None, 150_000):
        changed = with_answers(deal.project, {"budget.net": budget})
        assert "concessions" not in project_text(customer_project(changed))
    assert is_unchanged_since_sent(customer_project(deal.send().project))


@pytest.mark.slow
def test_the_trade_offs_survive_a_change_of_currency_and_a_copy():
    francs = OfferCurrency(code="CHF", rate=Decimal("0.95"), date=DAY)
    deal = sixty_vms(KEEPS_CEPH * Decimal("0.95"), offer__currency=francs, budget__currency="CHF").answer(PREMIUM)
    deal.apply(change_currency(deal.project, None, "EUR"))
    assert deal.project.budget.concessions == sixty_vms(KEEPS_CEPH).project_to_edit.budget.concessions
    same = copy_offer(deal.project, ENGLISH, CopyChoice(same_customer=True), SIZER.size, DAY)
    assert same.budget == deal.project.budget
    other = copy_offer(deal.project, ENGLISH, CopyChoice(), SIZER.size, DAY)
    assert other.budget.concessions is None
    assert Deal(other).parts() == deal.parts()


@pytest.mark.slow
def test_the_terminal_holds_them_with_set_and_searches_again_with_budget(tmp_path, capsys):
    path = tmp_path / "deal.rackwright"

    def summary(budget, *flags):
        path.write_text(project_text(sixty_vms(budget).project_to_edit), encoding="utf-8")
        assert main(["size", str(path), "--brief", "--set", "preferences.subscription=premium", *flags]) == 0
        return " ".join(capsys.readouterr().out.split())

    assert "(hci-ceph" in summary(KEEPS_CEPH)
    assert f"Budget: To meet the budget: {DATA_LOSS}" in summary(KEEPS_CEPH, "--budget", str(KEEPS_CEPH))
    assert f"Budget: To lower the price: {DATA_LOSS}" in summary(LOSES_DATA)


@pytest.mark.slow
def test_a_workload_that_returns_gets_its_design_back():
    deal = deal_of(workload__groups=vm_groups((25, 4, 16, 200)), budget__net=88_000)
    before = deal.total, trade_offs(deal)
    assert trade_offs(deal.answer({COUNT: 31})) != before[1]
    deal.answer({COUNT: 25})
    assert (deal.total, trade_offs(deal)) == before


@pytest.mark.slow
def test_the_cards_say_where_data_can_be_lost_and_price_every_click():
    deal = deal_with_replicating_branches()
    offered = next(column for title, column in budget_table(deal).items() if "with trade-offs" in title)
    assert offered["Node failure"][1:] == ["no data loss at Kassel", f"!{DATA_LOSS} at Shop"]
    choices = price_failure_levels(deal.pricer)
    assert choices.current == "takeover"
    assert "may be lost, but only at Shop." in str(describe_card(choices.cards["takeover"]))
    lossless = choices.cards["lossless"]
    assert deal.total < lossless.total_net == deal.apply(lossless.project).total
    assert not deal.hardware.replicated_clusters


@pytest.mark.slow
def test_choosing_some_data_loss_is_no_choice_of_servers():
    deal = sixty_vms(None)
    deal.apply(price_level("takeover", deal.pricer).project)
    assert deal.project.preferences.topology is not None
    assert "resets" not in str(describe_card(price_level("basic", deal.pricer)))


@pytest.mark.slow
def test_the_offer_says_where_and_why_data_can_be_lost(tmp_path):
    path = tmp_path / "deal.rackwright"
    path.write_text(project_text(deal_with_replicating_branches().project_to_edit), encoding="utf-8")
    assert main(["quote", str(path), "--on", DAY.isoformat(), "--language", "en", "--out", str(tmp_path)]) == 0
    pages = pdf_pages(next(tmp_path.glob("*.pdf")).read_bytes())
    assert all("may be lost, but only at Shop." in page for page in pages[:2])
    text = " ".join(pages)
    assert text.count(f"We have chosen replication, which means {DATA_LOSS} at Shop.") == 1


@pytest.mark.slow
def test_a_new_search_takes_back_the_lower_support_that_was_sent():
    deal = deal_of(workload__groups=vm_groups((40, 4, 16, 200)), budget__net=127_000).type_server_price(38_500)
    fitted_net = deal.redesign().total_net
    assert "less support" in map(str, trade_offs(deal.send()))
    *_, answer = answer_budget(deal.pricer)
    recommended = next(card.change for card in answer.cards if card.change.key == "recommended")
    assert recommended.project.preferences.subscription is None
    assert not recommended.design.deviations
    assert deal.apply(deal.redesign().project).total == fitted_net
    assert all(deviation.cause == "budget" for deviation in deal.design.deviations)
    assert deal.send().total == fitted_net


@pytest.mark.slow
def test_reused_servers_hold_their_trade_offs_and_show_the_way_back():
    deal = deal_of(90, "vmware")
    recommended_net = deal.total
    total = with_budget(deal, 92).total
    assert total <= deal.project.budget.net
    *_, answer = answer_budget(deal.pricer)
    assert [card.change.total_net for card in answer.cards] == [recommended_net, total]
    parts = deal.parts()
    assert deal.answer(PREMIUM).parts() == parts
    assert deal.answer({"preferences.subscription": None}).send().total == total
    assert [str(text) for text in trade_offs(deal.answer({COUNT: 91}))] == ["less support"]


def fitted_stretch_cluster():
    """Return 19 VMs in two rooms, cut to a budget for which one site needs no trade-off."""
    deal = deal_of(workload__groups=vm_groups((19, 4, 16, 220)))
    one_site_total = deal.total
    deal.apply(with_main_layout(deal.project, "rooms", ENGLISH))
    deal.answer({"budget.net": int(deal.total * 85 / 100)}).fit()
    assert offered_trade_offs(deal.assessment)
    assert one_site_total < deal.project.budget.net
    return deal, one_site_total


@pytest.mark.slow
def test_trade_offs_end_if_the_recommended_design_for_other_sites_fits():
    deal, one_site_total = fitted_stretch_cluster()
    priced = deal.pricer.price(layout_change("single", ENGLISH))
    deal.apply(priced.project)
    assert (deal.total, priced.total_net) == (one_site_total, one_site_total)
    assert "trade-offs no longer apply" in str(describe_budget_effect(deal.assessment))
    # They do not return with an answer that takes the total over the budget.
    unlimited = deal_of(workload__groups=vm_groups((19, 4, 16, 220)), backup__tape=True)
    deal.answer({"backup.tape": True, "preferences.subscription": "premium", "budget.subscription_years": 5})
    assert deal.total > deal.project.budget.net
    assert (deal.servers, describe_released_trade_offs(deal.assessment)) == (unlimited.servers, None)


@pytest.mark.slow
def test_trade_offs_stay_if_the_other_sites_need_them_too():
    deal = sixty_vms(KEEPS_CEPH)
    before = deal.project_to_edit.budget.concessions
    deal.apply(with_main_layout(deal.project, "standby", ENGLISH)).answer({"title": "Two sites"})
    assert (deal.project.budget.concessions.waived, deal.assessment.releases_trade_offs) == (before.waived, False)
    assert before.waived


@pytest.mark.slow
def test_trade_offs_that_the_budget_does_not_need_are_not_said_to_meet_it():
    deal, _ = fitted_stretch_cluster()
    one_site = with_main_layout(deal.project_to_edit, "single", ENGLISH)
    of_earlier_release = one_site.budget.concessions.model_copy(update={"sites": ""})
    assessment = SIZER.size(one_site.with_trade_offs(of_earlier_release), DAY)
    assert offered_trade_offs(assessment)
    for text in (describe_budget_effect(assessment), assessment.recommendation):
        assert str(text).startswith("To lower the price")
    assert str(describe_budget_effect(assessment)).endswith("which also fits the budget.")
