"""The two ends of what a budget can buy for the answers: the recommended design and the cheapest one."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from functools import partial
from math import ceil
from typing import Final, NamedTuple

from wizard.choices.configurator.keeping import searched_again, size_again
from wizard.choices.redesign import meets_budget, needs_new_search
from wizard.flow.outcome import lowest_total, main_site_design, offered_trade_offs
from wizard.model.inputs.answers import AnswerChanges, with_answers
from wizard.model.inputs.project import Budget, Project
from wizard.model.inputs.standard import TradeOffs
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.shown_trade_offs import trade_offs_for
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.scope.services import has_proposed_services
from wizard.project.trade_offs import with_shown_trade_offs

RECOMMENDED: Final = Text("Recommended")
CHEAPEST: Final = Text("Minimum for your requirements")


class BudgetRange(NamedTuple):
    """The offer's totals with every rule of the standard, and with all of them lowered."""

    recommended_net: Decimal
    cheapest_net: Decimal
    recommended: Design
    lowest_trade_offs: TradeOffs | None


def recommended_title(design: Design | None) -> Text:
    """Name the design that a budget has not lowered. A single server that misses the standard is not recommended."""
    if design is None or not design.has_nodes or main_site_design(design).node_count > 1:
        return RECOMMENDED
    if any(deviation.rule == "nodes" for deviation in design.deviations):
        return Text("Without further trade-offs")
    return RECOMMENDED


def cheapest_title(assessment: Assessment) -> Text:
    """Name the cheapest design. Where hard disks might cost less, it is only the cheapest with flash."""
    return Text("Minimum with flash storage") if assessment.may_use_hard_disks else CHEAPEST


def find_range(pricer: ChangePricer) -> BudgetRange | None:
    """Return the range of the project; None if no budget steers its servers."""
    assessment = pricer.assessment
    lowest = lowest_total(assessment)
    if lowest is not None and assessment.offer_total_net is not None and assessment.chosen is not None:
        assert assessment.budget_relaxation is not None
        trade_offs = assessment.budget_relaxation.lowest_trade_offs
        return BudgetRange(assessment.offer_total_net, lowest, assessment.chosen, trade_offs)
    if assessment.extension is not None:
        return None
    return range_of(pricer.project, pricer)


def cheapest_extension_net(pricer: ChangePricer) -> Decimal | None:
    """Return the total of the offered extension in the lowest standard; None unless that is a cheaper extension."""
    offered_net = pricer.assessment.offer_total_net
    if pricer.assessment.extension is None or offered_net is None or pricer.project.has_fixed_servers:
        return None
    economy = with_answers(pricer.project, {"preferences.standard": "economy", "budget.net": None})
    assessment = size_again(economy, pricer.size, pricer.on)
    net = assessment.offer_total_net
    return net if assessment.extension is not None and net is not None and net < offered_net else None


def range_of(project: Project, pricer: ChangePricer) -> BudgetRange | None:
    """Return the range of a changed project. With a budget that nothing fits, the search states both ends."""
    if project.has_fixed_servers or not project.workload.groups:
        return None
    hopeless = with_answers(project, {"budget.net": 1, "budget.currency": pricer.assessment.currency})
    try:
        budget_trade_offs = size_again(hopeless, pricer.size, pricer.on).budget_relaxation
    except InputFault:
        return None
    if (
        budget_trade_offs is None
        or budget_trade_offs.standard_total_net is None
        or budget_trade_offs.lowest_total_net is None
    ):
        return None
    cheapest_net = min(budget_trade_offs.standard_total_net, budget_trade_offs.lowest_total_net)
    return BudgetRange(
        budget_trade_offs.standard_total_net,
        cheapest_net,
        budget_trade_offs.standard_design,
        budget_trade_offs.lowest_trade_offs,
    )


def price_recommended(pricer: ChangePricer, totals: BudgetRange | None) -> PricedChange | None:
    """Return the way back to the recommended design. The budget stays if it suffices, as after a discount."""
    if totals is None:
        return _price_full_standard(pricer)
    budget = pricer.assessment.budget_net
    title = recommended_title(totals.recommended)
    if budget is not None and budget < totals.recommended_net:
        raised = price_with_budget(pricer, "recommended", title, totals.recommended_net)
        if raised is not None and raised.total_net is not None and raised.total_net <= budget:
            return with_other_amount(raised, pricer.project.budget, pricer)
        return raised
    search = partial(searched_again, size=pricer.size, on=pricer.on)
    change = pricer.price(Change("recommended", title, search))
    change = with_searched_subscription(change, totals.recommended_net, pricer)
    return change if meets_budget(change) else None


def _price_full_standard(pricer: ChangePricer) -> PricedChange | None:
    """Return the way back from the trade-offs of a design that has no range of prices, such as an extension."""
    assessment = pricer.assessment
    if assessment.budget_net is None or not offered_trade_offs(assessment):
        return None
    unlimited = with_answers(pricer.project, {"budget.net": None})
    total = size_again(unlimited, pricer.size, pricer.on).offer_total_net
    if total is None or total <= assessment.budget_net or total == assessment.offer_total_net:
        return None
    return price_with_budget(pricer, "recommended", RECOMMENDED, total)


def price_without_trade_offs(pricer: ChangePricer) -> PricedChange | None:
    """Return the recommended design at its card's price, but with the customer's budget; None if it is offered."""
    if pricer.project.budget.net is None or not offered_trade_offs(pricer.assessment):
        return None
    change = price_recommended(pricer, find_range(pricer))
    return None if change is None else with_other_amount(change, pricer.project.budget, pricer)


def price_known_minimum(pricer: ChangePricer, totals: BudgetRange) -> PricedChange | None:
    """Return the design that the range has found with every rule lowered, which takes no further search.

    It is not for the user to choose, because it also gives up the rules that cost nothing.
    """
    if totals.lowest_trade_offs is None:
        return None
    budgeted = with_answers(pricer.project, budget_answers_for(pricer, totals.cheapest_net))
    lowered = budgeted.with_trade_offs(trade_offs_for(budgeted, totals.lowest_trade_offs))
    priced = pricer.price(Change.to(lowered, "cheapest", cheapest_title(pricer.assessment)))
    return priced if priced.design is not None and priced.total_net == totals.cheapest_net else None


def budget_answers_for(pricer: ChangePricer, total: Decimal) -> AnswerChanges:
    """Return the answers that make a total the budget."""
    answers = {"budget.net": ceil(total), "budget.currency": pricer.assessment.currency, "budget.concessions": None}
    if has_proposed_services(pricer.project):
        answers["budget.counts_services"] = True
    return answers


def price_with_budget(pricer: ChangePricer, key: str, title: Text, total: Decimal) -> PricedChange | None:
    """Set the budget to a design's total. Where discounts or kept parts hide that design, fit the whole total too."""
    change = Change.of_answers(key, title, budget_answers_for(pricer, total))
    priced = pricer.price(change)
    if priced.total_net != total and priced.assessment is not None and needs_new_search(priced.assessment):
        budgeted = priced.project
        priced = pricer.price(replace(change, apply=lambda _: searched_again(budgeted, pricer.size, pricer.on)))
        priced = with_searched_subscription(priced, total, pricer)
    if not meets_budget(priced) or priced.total_net is None:
        return None
    # The click may keep something that the range has not counted, such as a sent subscription level.
    matching = Budget(net=Decimal(ceil(priced.total_net)), currency=pricer.assessment.currency)
    return with_other_amount(priced, matching, pricer)


def with_other_amount(priced: PricedChange, budget: Budget, pricer: ChangePricer) -> PricedChange:
    """Return a change with the same design and total, and with the amount of another budget."""
    if priced.project.budget.has_amount_of(budget) or priced.assessment is None:
        return priced
    project = with_shown_trade_offs(priced.project, priced.assessment)
    trade_offs = project.budget.concessions
    if trade_offs is not None:
        trade_offs = trade_offs.model_copy(update={"net": budget.net, "currency": budget.currency})
    answers = {"budget.net": budget.net, "budget.currency": budget.currency}
    project = with_answers(project, answers).with_trade_offs(trade_offs)
    moved = pricer.price(Change.to(project, priced.key, priced.title))
    return moved if moved.total_net == priced.total_net else priced


def with_searched_subscription(priced: PricedChange, total: Decimal, pricer: ChangePricer) -> PricedChange:
    """State the subscription level that belongs to a total. A level that was sent would otherwise stay."""
    if priced.total_net == total or priced.design is None or not priced.project.revisions:
        return priced
    searched = size_again(priced.project, pricer.size, pricer.on).chosen
    clusters = () if searched is None else searched.configuration.clusters
    levels = [group.subscription.part.level for cluster in clusters for group in cluster.groups if group.subscription]
    for level in dict.fromkeys(levels):
        project = with_answers(priced.project, {"preferences.subscription": level})
        stated = pricer.price(Change.to(project, priced.key, priced.title))
        if stated.total_net == total:
            return stated
    return priced
