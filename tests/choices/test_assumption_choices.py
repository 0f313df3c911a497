"""Each open assumption is a question whose answers end it. `tests/test_priced_choices.py` checks their prices."""

import pytest

from tests.support.deals import deal_of, with_budget
from wizard.choices.design.assumption_choices import (
    extra_cost_net,
    has_notable_licence_risk,
    labelled_answers,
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


def test_an_ordinary_deal_has_five_questions_with_the_assumed_answer_first():
    assert answer_keys(licensed_deal("windows-server")) == [
        ["windows-per-vm", "windows-per-host", "windows-new"],
        ["growth-0", "growth-10"],
        ["vcpus-4", "vcpus-2"],
        ["keep-usual", "keep-longer"],
        ["ports-10-SFP+", "ports-1-any", "ports-10-RJ45", "ports-25-any", "new-switches"],
    ]


def test_confirming_ends_each_question():
    deal = licensed_deal("windows-server", "sql-server-standard")
    for remaining in range(6, 0, -1):
        assumptions = open_assumptions(deal.offer)
        assert len(assumptions) == remaining
        deal.apply(assumptions[0].answers[0].apply(deal.project))
    assert not open_assumptions(deal.offer)


def test_sql_server_alone_gets_its_own_question():
    assert answer_keys(licensed_deal("sql-server-standard"))[:2] == [
        ["sql-moves", "sql-new"],
        ["growth-0", "growth-10"],
    ]


def test_a_known_speed_leaves_only_the_connector_open():
    assert answer_keys(deal_of(6, existing__switch_gbps=10))[-1] == ["ports-10-SFP+", "ports-10-RJ45", "new-switches"]


@pytest.mark.parametrize(
    "make_deal",
    [
        lambda: deal_of(30, "running short"),
        lambda: deal_of(20).plus("memory_per_node"),
        lambda: deal_of(20).send().terms(discount_percent=2),
        lambda: with_budget(deal_of(20), 90),
    ],
)
def test_new_switches_are_offered_only_if_the_design_gets_them(make_deal):
    deal = make_deal()
    *_, prices = price_answers(deal.pricer)
    shown = [answer.key for asked in open_assumptions(deal.offer) for answer, _ in labelled_answers(asked, prices)]
    before = deal.hardware
    deal.answer({"preferences.new_switches": True})
    assert ("new-switches" in shown) == (deal.hardware != before)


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
