"""Each open assumption is a question whose answers end it. `tests/test_priced_choices.py` checks their prices."""

import pytest

from tests.support.deals import deal_of, own_price_sizer, with_budget
from wizard.choices.design import assumption_choices
from wizard.choices.design.assumption_choices import (
    confirm_all,
    extra_cost_net,
    has_notable_licence_risk,
    open_assumptions,
    price_answers,
)
from wizard.choices.exploration import with_exploration
from wizard.choices.results.exploring import exploration_lines
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def licensed_deal(*software, guests=20):
    return deal_of(guests, existing__hypervisor="vmware", workload__groups__0__software=software)


def explored_lines(deal):
    return list(exploration_lines(with_exploration(deal.project, deal.complete, deal.sizer), ENGLISH))


def answer_keys(deal):
    return [[answer.key for answer in assumption.answers] for assumption in open_assumptions(deal.offer)]


def test_an_ordinary_deal_has_four_questions_with_the_assumed_answer_first():
    assert answer_keys(licensed_deal("windows-server")) == [
        ["windows-per-vm", "windows-per-host", "windows-new"],
        ["growth-0", "growth-10"],
        ["vcpus-4", "vcpus-2"],
        ["keep-usual", "keep-longer"],
    ]


def test_confirming_ends_each_question():
    deal = licensed_deal("windows-server", "sql-server-standard")
    for remaining in range(5, 0, -1):
        assumptions = open_assumptions(deal.offer)
        assert len(assumptions) == remaining
        deal.apply(assumptions[0].answers[0].apply(deal.project))
    assert not open_assumptions(deal.offer)


def test_sql_server_alone_gets_its_own_question():
    assert answer_keys(licensed_deal("sql-server-standard"))[:2] == [
        ["sql-moves", "sql-new"],
        ["growth-0", "growth-10"],
    ]


def deal_with_dearer_kept_hardware():
    """Return a draft whose kept hardware is no longer what a search finds, because the prices have changed."""
    return deal_of(20).keep().use_prices(own_price_sizer(1))


@pytest.mark.parametrize(
    "make_deal",
    [
        lambda: licensed_deal("windows-server", "sql-server-standard"),
        lambda: licensed_deal("windows-server").answer({"licences.windows": "datacenter"}),
        lambda: deal_of(30, "running short"),
        lambda: deal_of(20).plus("memory_per_node"),
        lambda: deal_of(20).send().terms(discount_percent=2),
        lambda: with_budget(deal_of(20), 70),
        deal_with_dearer_kept_hardware,
    ],
)
def test_confirming_never_changes_the_price(make_deal):
    deal = make_deal()
    assert open_assumptions(deal.offer)
    before = (deal.total, deal.design.licences_to_buy_net, deal.parts)
    deal.apply(confirm_all(deal.pricer).project)
    assert (deal.total, deal.design.licences_to_buy_net, deal.parts) == before
    assert not open_assumptions(deal.offer)


def test_an_assumed_answer_that_would_change_the_price_stays_open(monkeypatch):
    deal = licensed_deal("windows-server")
    windows, *others = open_assumptions(deal.offer)
    dearer = windows._replace(answers=windows.answers[::-1])
    monkeypatch.setattr(assumption_choices, "open_assumptions", lambda _offer: [dearer, *others])
    total = deal.total
    deal.apply(confirm_all(deal.pricer).project)
    assert deal.total == total
    assert answer_keys(deal) == [["windows-per-vm", "windows-per-host", "windows-new"]]


def test_a_bid_has_no_questions():
    deal = deal_of(6, offer__mode="tender")
    assert not open_assumptions(deal.offer)
    assert not any("assumptions" in line for line in explored_lines(deal))


def test_only_licences_above_a_tenth_of_the_total_are_notable():
    assert has_notable_licence_risk(licensed_deal("windows-server").offer)
    assert not has_notable_licence_risk(licensed_deal("windows-server", guests=1).offer)


def test_the_terminal_prints_the_price_of_licences_beside_the_total():
    deal = licensed_deal("windows-server")
    *_, prices = price_answers(deal.pricer)
    net = extra_cost_net(prices["windows-new"])
    assert net == deal.design.licence_transfer.if_none_moves_net - deal.design.licence_transfer.additional_net
    lines = explored_lines(deal)
    assert f"    Buy new licences (+{ENGLISH.estimate(net)} EUR)" in lines
    assert "    No growth (same price)" in lines
