"""Builds the result of a self-assessment: its design among the alternatives, and the verdict on the budget."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from wizard.documents.offer.deliverables import list_machines
from wizard.documents.offer.failure_table import main_failure_outcomes
from wizard.flow.offers import make_offer
from wizard.flow.results.outcome import budget_gap, lowest_total, offered_solution_name
from wizard.flow.scenarios.budget_ways import ways_to_budget
from wizard.flow.scenarios.remedies import find_remedies
from wizard.flow.scenarios.remedy_table import REMEDY_RULES
from wizard.flow.self_assessment.alternatives import (
    Alternative,
    as_alternative,
    cheapest_alternative,
    describe_reserves,
    find_alternatives,
    selected_alternative,
    with_cheapest,
)
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer, PricedChange, SizeFunction
from wizard.model.results.concessions import describe_concessions
from wizard.model.sales.offer import Offer
from wizard.model.sales.self_assessment import Concession, DesignChoice, PriceEstimate, SelfAssessment
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class SelectableResult:
    """A self-assessment with the project that each choice and concession leads to, by key."""

    result: SelfAssessment
    projects: Mapping[str, Project]


def running_estimate(
    assessment: Assessment, estimate: PriceEstimate, before: PriceEstimate | None = None
) -> Text | None:
    """Summarise the design and its price in one line; ``before`` is the price before the last answer."""
    if (design := assessment.chosen) is None:
        return None
    servers = Text("{n:new server|new servers}", n=design.node_count)
    if design.keeps_servers:
        servers = offered_solution_name(assessment) or servers
    if not estimate.total_net:
        return Text("So far: {servers}", servers=servers)
    summary = Text("So far: {servers}, {price}", servers=servers, price=estimate.price)
    if before is None or before.currency != estimate.currency:
        return summary
    if before.rounded == estimate.rounded or before.total_net == estimate.total_net:
        return summary
    if estimate.total_net > before.total_net:
        return Text("{sum}, more than before", sum=summary)
    return Text("{sum}, less than before", sum=summary)


def summarise_offer(project: Project, assessment: Assessment, offer: Offer) -> SelfAssessment:
    """Return the self-assessment of the offered design alone, which needs no further sizing."""
    selected = _describe_choice(selected_alternative(project, assessment, offer.sized), offer, assessment.budget_net)
    lowest = None if budget_gap(assessment) is None else lowest_total(assessment)
    cheapest = None if lowest is None else replace(selected.estimate, total_net=lowest)
    return SelfAssessment(selected, (selected,), budget_effect=_describe_budget_effect(assessment), cheapest=cheapest)


def assess_choices(project: Project, assessment: Assessment, offer: Offer, size: SizeFunction) -> SelectableResult:
    """Return the complete self-assessment; this takes a few sizings, and about ten more if the budget is too low."""
    on = assessment.priced_on
    summary = summarise_offer(project, assessment, offer)
    pricer = ChangePricer(project, assessment, size, on)
    alternatives = find_alternatives(pricer, selected_alternative(project, assessment, offer.sized))
    if budget_gap(assessment) is not None:
        cheapest = cheapest_alternative(pricer)
        if cheapest is None:  # Its price would reveal a purchase price, or it misses a requirement.
            summary = replace(summary, cheapest=None)
        else:
            alternatives = with_cheapest(alternatives, cheapest, project)
    budget = assessment.budget_net
    choices = tuple(
        summary.selected if other.project is project else _describe_choice(other, _offer_for(other, offer.date), budget)
        for other in alternatives
    )
    projects = {other.key: other.project for other in alternatives}

    def listed(changes: Iterable[PricedChange]) -> Iterator[Concession]:
        for change in changes:
            if (other := as_alternative(change)) is not None:
                projects[other.key] = other.project
                estimate = PriceEstimate(other.total_net, assessment.currency, assessment.budget_net)
                yield Concession(other.key, other.title, estimate, change.details)

    concessions = tuple(listed(ways_to_budget(pricer)))
    extras = tuple(listed(_offsite_copy(pricer, offer)))
    return SelectableResult(replace(summary, choices=choices, concessions=concessions, extras=extras), projects)


def _offsite_copy(pricer: ChangePricer, offer: Offer) -> Iterator[PricedChange]:
    """Yield the off-site copy that the offer has among its extras."""
    rules = [rule for rule in REMEDY_RULES if rule.key == "offsite"]
    for trial in find_remedies(pricer.project, offer.topology, pricer.size, pricer.on, rules):
        yield replace(trial.change, key="offsite", details=None)


def with_self_assessment(offer: Offer, project: Project, assessment: Assessment, size: SizeFunction) -> Offer:
    """Add the self-assessment to an offer in either view; ``project`` and ``assessment`` are the vendor's."""
    return replace(offer, assessed_choices=assess_choices(project, assessment, offer, size).result)


def _offer_for(alternative: Alternative, on: date) -> Offer:
    return make_offer(alternative.project, alternative.assessment, on=on)


def _describe_choice(alternative: Alternative, offer: Offer, budget_net: Decimal | None) -> DesignChoice:
    return DesignChoice(
        alternative.key,
        alternative.title,
        alternative.note or describe_reserves(alternative),
        PriceEstimate(offer.total_net, offer.currency, budget_net),
        list_machines(offer),
        main_failure_outcomes(offer),
        offer.design,
        offer.assessment.demand.guests,
    )


def _describe_budget_effect(assessment: Assessment) -> Text | None:
    relaxation = assessment.budget_relaxation
    if relaxation is None or assessment.configured is not None:
        return None
    if relaxation.allows_data_loss:
        return Text("You did not say how much work may be lost, so this choice is the one within your budget.")
    if relaxation.drops_backup_copy and assessment.chosen is not None:
        return describe_concessions(assessment.chosen, relaxation)
    if not relaxation.rules:
        return None
    reveals_cost = any(line.at_cost for line in relaxation.standard_design.bill)
    if reveals_cost or relaxation.standard_total_net is None:
        return None
    usual = PriceEstimate(relaxation.standard_total_net, assessment.currency, assessment.budget_net)
    return Text("The budget limits its reserves; without that limit, it would cost {price}.", price=usual.price)
