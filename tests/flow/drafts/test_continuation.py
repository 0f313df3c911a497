"""An unedited draft keeps its hardware unless that has a blocker, lacks the seller's prices or costs 3 % more."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.changing_prices import BUNDLED, renewed, sizer_of, with_own_prices, with_parts
from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of, vm_groups
from tests.support.drafts import nodes_of, record_of, small_deal, with_dearer_processor, with_other_own_processors
from wizard.flow.drafts.continuation import size_and_continue
from wizard.flow.drafts.record import has_recorded_hardware
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.shown_design import ProjectFile


def reopened(deal, catalogue):
    return size_and_continue(ProjectFile(deal.project, record_of(deal)), sizer_of(catalogue).size, DAY)


def test_unchanged_prices_leave_the_project_alone():
    deal = small_deal()
    draft = reopened(deal, BUNDLED)
    assert (draft.project is deal.project, draft.question) == (True, None)


@pytest.mark.parametrize(("excess", "reason"), [(0, None), (1, "saving")])
def test_a_dearer_processor_stays_up_to_three_percent(excess, reason):
    deal = small_deal()
    processors = deal.design.node_count * nodes_of(deal.design).cpus.count
    searched = sizer_of(with_dearer_processor(deal, 10_000)).size(deal.project, DAY, depth="offered")
    surcharge = (searched.offer_total_net * Decimal("1.03") - deal.total) // processors + excess
    catalogue = with_dearer_processor(deal, surcharge)
    assert not has_recorded_hardware(searched, record_of(deal))
    draft = reopened(deal, catalogue)
    assert (draft.question and draft.question.reason) == reason
    kept = draft.answered(keeps_hardware=True)
    assert kept.assessment.offer_total_net == deal.total + processors * surcharge
    if reason is not None:
        assert draft.assessment.offer_total_net == kept.assessment.offer_total_net
        amounts = f"{draft.question.keeping.total_net:,.0f} EUR. A new design costs {searched.offer_total_net:,.0f} EUR"
        assert f"which now costs {amounts}" in str(draft.question.describe())
        assert draft.record == record_of(deal), "the question stays open"
        assert draft.answered(keeps_hardware=False).record.total_net == searched.offer_total_net


def test_the_sellers_own_parts_are_offered_beside_the_earlier_hardware():
    deal = small_deal()
    draft = reopened(deal, with_other_own_processors(deal))
    assert draft.question.reason == "prices"
    assert (
        nodes_of(draft.assessment.chosen).cpus
        == nodes_of(deal.design).cpus
        != nodes_of(draft.answered(keeps_hardware=False).assessment.chosen).cpus
    )
    assert f"{round(deal.total):,} EUR" in str(draft.question.describe())


def test_hardware_that_no_longer_suffices_comes_back_with_its_blocker():
    deal = small_deal()
    larger = with_answers(
        deal.project, {"workload.groups.0.count": 96}
    )  # stands for a stricter rule of a later version
    draft = size_and_continue(ProjectFile(larger, record_of(deal)), SIZER.size, DAY)
    kept = draft.answered(keeps_hardware=True).assessment
    assert (draft.question.reason, draft.assessment.chosen.blockers) == ("blocker", ())
    assert has_recorded_hardware(kept, record_of(deal))
    assert kept.chosen.blockers


@pytest.mark.slow
def test_a_part_that_has_left_the_catalogue_is_asked_about():
    deal = small_deal()
    gone = nodes_of(deal.design).cpus.part.id
    catalogue = with_parts(BUNDLED, lambda part: part.model_copy(update={"available": part.id != gone}))
    assert reopened(deal, catalogue).question.reason == "prices"


@pytest.mark.slow
def test_a_renewal_that_exceeds_the_budget_keeps_the_trade_offs():
    deal = deal_of(workload__groups=vm_groups((60, 4, 16, 200)), budget__net=130_000)
    deal = deal_of(workload__groups=deal.project.workload.groups, budget__net=deal.total)
    subscriptions = sum(line.net for line in deal.design.bill if line.group == "subscriptions") * deal.offer.years
    catalogue = renewed(BUNDLED, 110)
    assert not has_recorded_hardware(sizer_of(catalogue).size(deal.project, DAY, depth="design"), record_of(deal))
    draft = reopened(deal, catalogue)
    assert (draft.question, draft.assessment.offer_total_net) == (None, deal.total + subscriptions / 10)
    assert draft.project.configuration is None, "the trade-offs suffice"


def test_a_total_with_a_purchase_price_is_not_recorded():
    deal = small_deal()
    catalogue = with_own_prices(BUNDLED, lambda _: 100)
    at_cost = catalogue.with_each_price(lambda price: price.model_copy(update={"purchase_net": price.net}))
    record = record_of(deal_of(24, sizer=replace(SIZER, catalogue=at_cost)))
    assert (record.total_net, record_of(deal).total_net) == (None, deal.total)


def test_a_sent_revision_needs_no_record():
    assert record_of(deal_of(8).send()) is None
