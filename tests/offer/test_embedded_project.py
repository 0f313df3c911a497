"""The project inside a PDF lacks a budget that no page prints, and still opens with the same hardware and total."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import (
    SIZER,
    Deal,
    deal_of,
    deal_with_partial_standby,
    deal_with_replicating_branches,
    machines,
    with_budget,
)
from wizard.documents.pdf.attachment import has_project
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import file_content, order_contents, project_attachment
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project

DEALS = {
    "ample": lambda: with_budget(deal_of(12), 130),
    "short": lambda: with_budget(deal_of(30), 85),
    "unreachable": lambda: with_budget(deal_of(12), 20),
    "performance": lambda: with_budget(deal_of(30, preferences__standard="performance"), 80),
    "never saved by the window": lambda: with_budget(deal_of(30, stores_trade_offs=False), 80),
    "two sites": lambda: with_budget(deal_with_partial_standby(), 80),
    "branches": deal_with_replicating_branches,
    "changed by hand": lambda: with_budget(deal_of(30), 85).plus("memory_per_node"),
    "own prices": lambda: with_budget(deal_of(30), 85).type_server_price(15_000).terms(margin_percent=Decimal(12)),
}
STAGES = {
    "draft": lambda deal: deal,
    "sent": lambda deal: deal.send(),
    "second draft": lambda deal: deal.send().terms(discount_percent=Decimal(2)),
    "second budget": lambda deal: with_budget(deal.send(), 110).send(),
}


def embedded(deal, **options):
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    return read_project("embedded", project_attachment(offer, ENGLISH, **options).content)


def amounts(project):
    budgets = [project.budget, *(revision.asked.budget for revision in project.revisions)]
    return {record.net for budget in budgets for record in (budget, budget.concessions) if record} - {None}


@pytest.mark.slow
@pytest.mark.thinned
@pytest.mark.parametrize("stage", STAGES)
@pytest.mark.parametrize("name", DEALS)
def test_it_opens_as_it_was_offered_without_the_amount(name, stage):
    deal = STAGES[stage](DEALS[name]().answer({"budget.subscription_years": 4, "title": "New cluster"}))
    project = embedded(deal)
    assert (amounts(project), project.budget.subscription_years) == (set(), 4)
    opened = Deal(project)
    assert (machines(opened.hardware), opened.total) == (machines(deal.hardware), deal.total)
    assert (opened.offer.draft, opened.offer.revision) == (deal.offer.draft, deal.offer.revision)
    assert opened.offer.number == deal.offer.number
    assert [blocker.rule for blocker in opened.design.blockers] == [blocker.rule for blocker in deal.design.blockers]


@pytest.mark.slow
def test_a_sent_offer_with_derived_prices_opens_as_sent():
    deal = deal_of(12).type_server_price(15_000).terms(margin_percent=Decimal(12)).send()
    opened = Deal(embedded(deal))
    assert (opened.offer.draft, opened.total) == (False, deal.total)


@pytest.mark.slow
def test_the_trade_offs_outlast_a_change_of_the_workload():
    deal = deal_with_replicating_branches()
    assert deal.design.replicates_for_budget
    more = {"workload.groups.1.count": 4}
    assert Deal(embedded(deal)).answer(more).total == deal.answer(more).total


@pytest.mark.slow
def test_only_the_printed_budget_stays():
    deal = deal_of(12, budget__net=200_000).terms(show_budget=True).send().answer({"budget.net": 150_000})
    assert amounts(embedded(deal)) == {150_000}
    assert amounts(embedded(deal, is_annex=True)) == set()
    assert amounts(embedded(deal.terms(show_budget=False), is_report=True)) == {150_000}


@pytest.mark.slow
def test_a_bid_that_was_archived_with_its_project_is_written_again_without(tmp_path):
    deal = deal_of(12).send()
    offer = make_offer(deal.project, SIZER.size(deal.project, DAY), on=DAY)
    bid = replace(offer, mode="tender")
    (name,) = order_contents(bid, ENGLISH, Order(("pdf",)))
    (tmp_path / name).write_bytes(file_content(offer, "pdf", ENGLISH))
    assert has_project((tmp_path / name).read_bytes())
    (content,) = order_contents(bid, ENGLISH, Order(("pdf",), sent_files=(tmp_path / name,))).values()
    assert not has_project(content)
