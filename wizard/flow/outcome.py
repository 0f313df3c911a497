"""The outcome of an assessment: its chosen design, with name and budget gap."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from math import ceil
from typing import TYPE_CHECKING

from wizard.engine.pipeline.disk_cluster import DISK_CLUSTER_KEY
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Switch
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design_names import design_headline
from wizard.model.results.trade_offs import describe_trade_offs, list_trade_offs
from wizard.model.sales.offer import default_solution, solution_title
from wizard.model.sales.self_assessment import PriceEstimate
from wizard.model.values.judgement import Verdict
from wizard.model.values.text import Text

if TYPE_CHECKING:
    from wizard.model.results.assessment import Assessment, BudgetTradeOffs
    from wizard.model.results.change_pricing import PricedChange
    from wizard.model.results.design import Design


def offered_solution(assessment: Assessment | None) -> Design | None:
    """Return the chosen design, if there is an assessment."""
    return None if assessment is None else assessment.chosen


def offered_solution_name(assessment: Assessment) -> Text | None:
    """Return the display name of the chosen design."""
    solution = default_solution(assessment)
    return None if solution is None else solution_title(assessment, solution)


def offered_headline(assessment: Assessment) -> Text | None:
    """Return the chosen design as a seller would name it; for kept servers, what is added to them."""
    design = assessment.chosen
    if design is None or not design.has_nodes or assessment.extension is not None:
        return offered_solution_name(assessment)
    return design_headline(design)


def _describe_price_without_budget(assessment: Assessment) -> Text | None:
    """Return the price within the standard, if the budget relaxed the recommendation."""
    budget_trade_offs = assessment.budget_relaxation
    if (
        budget_trade_offs is None
        or not budget_trade_offs.changes_design
        or budget_trade_offs.standard_total_net is None
    ):
        return None
    text = Text("Without the budget, it would cost {total:estimate} {currency}.")
    if has_room_for_standard(assessment):
        text = Text("The recommended design costs {total:estimate} {currency}, which also fits the budget.")
    return text.filled(total=budget_trade_offs.standard_total_net, currency=assessment.currency)


def main_site_design(design: Design) -> Design:
    """Return the cluster that the answers on outages apply to; branches have their own setting."""
    return design.main.design if design.per_site else design


def count_new_switches(design: Design) -> int:
    """Return the number of switches in the bill of materials."""
    parts = design.configuration.parts()
    return sum(line.quantity for line in design.bill if isinstance(parts.get(line.part), Switch))


def topology_verdict(judged: JudgedTopology, assessment: Assessment, priced: PricedChange | None) -> Verdict:
    """Return a topology's verdict by the offer that choosing it gives, if that is known."""
    if priced is None:
        return judged.verdict
    if priced.design is None or priced.total_net is None:
        return Verdict.EXCLUDED
    is_over_budget = assessment.budget_net is not None and priced.total_net > assessment.budget_net
    return Verdict.OVER_BUDGET if is_over_budget else Verdict.FITS


def offered_trade_offs(assessment: Assessment) -> list[Text]:
    """Return the trade-offs of the offered design, the gravest first."""
    if assessment.chosen is None:
        return []
    return list_trade_offs(assessment.chosen, offered_budget_trade_offs(assessment), gravest_first=True)


def describe_offered_trade_offs(assessment: Assessment) -> Text | None:
    """Return the trade-offs of the offered design as a sentence."""
    if assessment.chosen is None:
        return None
    meets_budget = budget_shortfall(assessment) is None and not has_room_for_standard(assessment)
    return describe_trade_offs(assessment.chosen, offered_budget_trade_offs(assessment), meets_budget=meets_budget)


def has_room_for_standard(assessment: Assessment) -> bool:
    """Return whether the recommended design is known to fit the budget without any trade-off."""
    if assessment.budget_net is None:
        return False
    budget_trade_offs = assessment.budget_relaxation
    if budget_trade_offs is not None:
        return (
            budget_trade_offs.standard_total_net is not None
            and budget_trade_offs.standard_total_net <= assessment.budget_net
        )
    # Kept hardware may have been cut for an earlier budget, or for other sites.
    recommended = None if assessment.best is None else assessment.best.design
    if recommended is None or assessment.chosen is None or list_trade_offs(recommended, None):
        return False
    surcharge = recommended.price.total_net - assessment.chosen.price.total_net
    return (assessment.offer_total_net or 0) + surcharge <= assessment.budget_net


def describe_released_trade_offs(assessment: Assessment) -> Text | None:
    """Say that a change of the sites has ended the trade-offs, unless kept hardware still has them."""
    if not assessment.releases_trade_offs or describe_offered_trade_offs(assessment) is not None:
        return None
    return Text("With these sites, the recommended design fits the budget, so the earlier trade-offs no longer apply.")


def describe_budget_effect(assessment: Assessment) -> Text | None:
    """Say what the offered design gives up to meet the budget, and what it would cost otherwise."""
    if assessment.chosen is None:
        return None
    trade_offs = describe_offered_trade_offs(assessment)
    if (released := describe_released_trade_offs(assessment)) is not None:
        return released
    if not assessment.offers_recommendation:
        return trade_offs
    lowest = lowest_total(assessment)
    if lowest is not None and lowest < (assessment.offer_total_net or 0):
        text = Text("These requirements need a budget of at least {total:number} {currency}.")
        if assessment.may_use_hard_disks:
            text = Text("With flash storage, these requirements need a budget of at least {total:number} {currency}.")
        return text.filled(total=ceil(lowest), currency=assessment.currency)
    sentences = list(filter(None, (trade_offs, _describe_price_without_budget(assessment))))
    return join_texts(sentences, " ") if sentences else None


def describe_assumed_copy(assessment: Assessment) -> Text | None:
    """Tell the seller of a second backup server that neither an answer nor the failover asks for."""
    design = assessment.chosen
    if design is None or design.backup_copy != "assumed" or design.configuration.syncs_backups:
        return None
    if assessment.part_states.get(BACKUP_PART.name) in ("fixed", "sent"):
        return None
    return Text("The price includes a copy of the backups at the second site, unless you decline the off-site copy.")


def budget_shortfall(assessment: Assessment) -> Decimal | None:
    """Return the amount by which the offer's total exceeds the budget, or None if it fits."""
    total = assessment.offer_total_net
    budget = assessment.budget_net
    if total is None or budget is None or total <= budget:
        return None
    return total - budget


def offered_budget_trade_offs(assessment: Assessment) -> BudgetTradeOffs | None:
    """Return what the budget did to the recommendation, unless other hardware is offered."""
    return assessment.budget_relaxation if assessment.offers_recommendation else None


def lowest_total(assessment: Assessment) -> Decimal | None:
    """Return the total of the cheapest design for the answers, if the budget has lowered the design in vain."""
    budget_trade_offs = offered_budget_trade_offs(assessment)
    if budget_trade_offs is None or budget_trade_offs.lowest_total_net is None or assessment.offer_total_net is None:
        return None
    return min(budget_trade_offs.lowest_total_net, assessment.offer_total_net)


def budget_gap(assessment: Assessment, cheapest_net: Decimal | None = None) -> Decimal | None:
    """Return what the budget lacks for the cheapest design; None if that fits, or is not known."""
    lowest = lowest_total(assessment) if cheapest_net is None else cheapest_net
    budget = assessment.budget_net
    if lowest is None or budget is None or lowest <= budget:
        return None
    return Decimal(ceil(lowest - budget))


def describe_excess(assessment: Assessment) -> Text | None:
    """Say by how much the offer exceeds the budget, if it does."""
    excess = budget_shortfall(assessment)
    if excess is None:
        return None
    text = Text("The offer costs {excess:estimate} {currency} more than the budget")
    return text.filled(excess=excess, currency=assessment.currency)


def describe_gap(assessment: Assessment, cheapest_net: Decimal | None = None) -> Text | None:
    """Say what a budget lacks: for the cheapest design, or else for the offer itself."""
    gap = budget_gap(assessment, cheapest_net)
    if gap is None or budget_shortfall(assessment) is None:
        return describe_excess(assessment)
    text = Text("Your requirements exceed the budget by at least {gap:number} {currency}")
    if assessment.may_use_hard_disks:
        text = Text("With flash storage, your requirements exceed the budget by at least {gap:number} {currency}")
    return text.filled(gap=gap, currency=assessment.currency)


def estimate_price(assessment: Assessment) -> PriceEstimate | None:
    """Return the total of the chosen design's offer, compared with the budget; None if there is no design."""
    total = assessment.offer_total_net
    return None if total is None else PriceEstimate(total, assessment.currency, assessment.budget_net)


def describe_misses(assessment: Assessment, cheapest_net: Decimal | None = None) -> Iterator[Text]:
    """Yield each requirement that the chosen design misses, and what the budget lacks."""
    if (design := assessment.chosen) is None:
        return
    yield from design.missed_requirements
    gap = describe_gap(assessment, cheapest_net)
    if gap is not None and assessment.budget_net is not None:
        yield Text("{gap} (budget: {budget:estimate}).", gap=gap, budget=assessment.budget_net)


def describe_own_excess(assessment: Assessment, cheapest_net: Decimal | None = None) -> Text | None:
    """Say by how much the offered design exceeds the budget, if the cheapest one lacks less."""
    excess = budget_shortfall(assessment)
    gap = budget_gap(assessment, cheapest_net)
    if excess is None or gap is None or excess <= gap:
        return None
    text = Text("The offered design is {excess:estimate} {currency} over the budget.")
    return text.filled(excess=excess, currency=assessment.currency)


def disk_cluster_saving(assessment: Assessment) -> Text | None:
    """Return what a separate cluster for hard disks would save on the recommendation, if that share is decisive."""
    if not assessment.offers_recommendation:
        return None
    decisive = (assumption for assumption in assessment.assumptions if assumption.is_decisive)
    return next((assumption.saves for assumption in decisive if assumption.key == DISK_CLUSTER_KEY), None)


def main_savings(assessment: Assessment) -> list[Text]:
    """Return what less strict answers would save on the recommendation, without that of giving up HA."""
    if not assessment.offers_recommendation:
        return []
    # A separate cluster for hard disks relaxes no requirement, and may also cost more.
    omitted = ("availability.ha", DISK_CLUSTER_KEY)
    return [
        assumption.saves
        for assumption in reversed(assessment.assumptions)
        if assumption.saves is not None and assumption.key not in omitted
    ]
