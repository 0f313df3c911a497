"""Builds the result of a self-assessment: its design among the alternatives, and the verdict on the budget."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Final, Literal, get_args

from wizard.choices.availability.backup_choices import BACKUP_PLACES, chosen_place, price_place
from wizard.choices.availability.failure_levels import LEVEL_TITLES, achieved_failure_level, asked_failure_level
from wizard.choices.budget.budget_ways import BudgetWay, describe_conditions, find_budget_ways
from wizard.choices.configurator.keeping import pricer_of
from wizard.choices.sites.branch_restart import price_restart
from wizard.documents.offer.phrases.deliverables import list_machines
from wizard.documents.offer.phrases.plain_language import branch_designs
from wizard.documents.offer.technical.failure_table import main_failure_outcomes
from wizard.engine.explore.relaxation import NO_GROWTH
from wizard.engine.pipeline.hard_disk_saving import MEDIUM_KEY
from wizard.flow.offers import make_offer
from wizard.flow.outcome import offered_solution_name
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange, SizeFunction
from wizard.model.results.design import Design
from wizard.model.results.server_failure import ServerFailure
from wizard.model.results.trade_offs import describe_trade_offs
from wizard.model.sales.offer import Offer
from wizard.model.sales.self_assessment import DesignChoice, LowestPrice, PricedOption, PriceEstimate, SelfAssessment
from wizard.model.values.text import Text
from wizard.project.site_layout import branch_sites, main_layout, main_site_name
from wizard.project.trade_offs import changes_scope
from wizard.self_assessment.alternatives import (
    Alternative,
    as_alternative,
    find_alternatives,
    find_better_choice,
    selected_alternative,
)
from wizard.self_assessment.fitting import refit_with_same_protection, with_new_trade_offs
from wizard.self_assessment.lowest_price import find_lowest, with_budget_for
from wizard.self_assessment.trade_offs import describe_reserves, everyday_trade_offs
from wizard.self_assessment.workload import describe_workload

_EVERYDAY_WORDS = {NO_GROWTH: Text("no room for growth")}
Stage = Literal["choices", "backups", "branches", "lowest", "budget"]
STAGES: Final[tuple[Stage, ...]] = get_args(Stage)


@dataclass(frozen=True, slots=True)
class SelectableResult:
    """A self-assessment with the project that each choice and option leads to, by key."""

    result: SelfAssessment
    projects: Mapping[str, Project]
    pending: tuple[Stage, ...] = ()
    """What is still to be priced."""


def running_estimate(
    assessment: Assessment, estimate: PriceEstimate, before: PriceEstimate | None = None
) -> Text | None:
    """Summarise the design and its price in one line; ``before`` is the price before the last answer."""
    if (design := assessment.chosen) is None:
        return None
    servers = Text("{n:new server|new servers}", n=design.node_count)
    if backup_servers := sum(nodes.count for nodes in design.nodes if nodes.role == "backup"):
        servers = join_with_and([servers, Text("{n:backup server|backup servers}", n=backup_servers)])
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
    level, is_assumed = asked_failure_level(project, offer.sized)
    return SelfAssessment(
        selected,
        (selected,),
        budget_effect=_describe_budget_effect(assessment),
        is_protection_assumed=is_assumed and selected.key == level,
        workload=describe_workload(project),
        failure_answer=Text("{title} (assumed)", title=LEVEL_TITLES[level]) if is_assumed else LEVEL_TITLES[level],
        chosen_backup=chosen_place(project, offer.sized) if main_layout(project) == "single" else "",
    )


def assess_choices(project: Project, assessment: Assessment, offer: Offer, size: SizeFunction) -> SelectableResult:
    """Return the complete self-assessment; this takes a few sizings, and about ten more if the budget is too low."""
    *_, complete = assess_in_stages(pricer_of(project, assessment, size, assessment.priced_on), offer)
    return complete


def assess_in_stages(pricer: ChangePricer, offer: Offer) -> Iterator[SelectableResult]:
    """Yield the self-assessment after each stage. The slow search for ways to the budget comes last."""
    if pricer.assessment.existing is not None or pricer.assessment.lacks_verdict:
        pricer = pricer.completed()
    search = _ChoiceSearch(pricer, offer)
    stages = (
        search.add_choices,
        search.add_backups,
        search.add_branch_restart,
        search.add_lowest_prices,
        search.add_budget_ways,
    )
    for done, stage in enumerate(stages, start=1):
        stage()
        yield SelectableResult(search.result, dict(search.projects), STAGES[done:])


class _ChoiceSearch:
    def __init__(self, pricer: ChangePricer, offer: Offer) -> None:
        self._pricer = pricer
        self._offer = offer
        self.result = summarise_offer(pricer.project, pricer.assessment, offer)
        self.projects: dict[str, Project] = {}
        self._selected = selected_alternative(pricer.project, pricer.assessment, offer.sized)
        self._alternatives: list[Alternative] = []
        self._places: list[Alternative] = []

    def add_choices(self) -> None:
        pricer = self._pricer
        selected = self._selected
        self._alternatives = find_alternatives(pricer, selected)
        choices = []
        for other in self._alternatives:
            self.projects[other.key] = other.project
            if other is selected:
                better = find_better_choice(selected, self._alternatives)
                choices.append(replace(self.result.selected, better_title=None if better is None else better.title))
            else:
                choices.append(
                    _describe_choice(other, _offer_for(other, self._offer.date), pricer.assessment.budget_net)
                )
        self._set_choices(choices)

    def _set_choices(self, choices: Sequence[DesignChoice]) -> None:
        selected = next(choice for choice in choices if choice.key == self.result.selected.key)
        self.result = replace(self.result, selected=selected, choices=tuple(choices))

    def add_backups(self) -> None:
        chosen = self.result.chosen_backup
        places = [place for place in BACKUP_PLACES if chosen and place.key != chosen]
        priced = (price_place(place, self._pricer) for place in places)
        self._places = [place for place in map(as_alternative, filter(None, priced)) if place is not None]
        self.result = replace(self.result, backups=tuple(map(self._add_option, self._places)))

    def add_branch_restart(self) -> None:
        design = self._offer.sized
        if not has_branch_choice(design):
            return
        wanted = not branches_restart(design)
        project = self._pricer.project
        names = tuple(site.name for site in branch_sites(project) if site.name != main_site_name(project))
        priced = price_restart(names, self._pricer, wanted=wanted)
        priced = replace(priced, key="branches", title=Text("Add servers for a restart"))
        if priced.design is not None and branches_restart(priced.design) == wanted:
            self.result = replace(self.result, branch_restart=self._make_selectable(priced))

    def add_lowest_prices(self) -> None:
        pairs = zip(self.result.choices, self._alternatives, strict=True)
        self._set_choices([self._with_lowest_price(choice, alternative) for choice, alternative in pairs])

    def _with_lowest_price(self, choice: DesignChoice, alternative: Alternative) -> DesignChoice:
        """Return a choice with the least that it can cost. For the selected one, store the budget that buys it."""
        if choice.estimate.fits:
            return choice
        lowest = find_lowest(alternative, self._pricer)
        if lowest is not None:
            estimate = self._estimate(lowest)
            if estimate.rounded < choice.estimate.rounded:
                choice = replace(choice, lowest=LowestPrice(estimate, _name_trade_offs(lowest)))
        if choice.key == self.result.selected.key:
            raised = lowest if choice.lowest else with_budget_for(alternative, alternative.total_net, self._pricer)
            if raised is not None:
                self.projects["cheapest"] = raised.project
        return choice

    def add_budget_ways(self) -> None:
        selected = self.result.selected
        if selected.estimate.fits:
            self.result = replace(self.result, upgrade=self._affordable_upgrade())
            return
        option = self._fitting_backup()
        if option is None and not selected.can_fit_budget:
            option = self._backup_with_trade_offs() or self._first_budget_way()
        if option is not None:
            self.result = replace(self.result, cheaper_options=(option,))

    def _affordable_upgrade(self) -> PricedOption | None:
        """Return the selected choice with fewer trade-offs, if an earlier click has left the money for that."""
        if not everyday_trade_offs(self._selected.assessment):
            return None
        better = refit_with_same_protection(self._selected, self._pricer)
        if better is None or not better.fits_budget or better.total_net <= self._selected.total_net:
            return None
        option = self._add_option(replace(better, key="upgrade", title=Text("Choose better equipment")))
        return replace(option, estimate=self._estimate(better))

    def _estimate(self, other: Alternative) -> PriceEstimate:
        return _offer_for(other, self._offer.date).estimate_against(self._pricer.assessment.budget_net)

    def _fitting_backup(self) -> PricedOption | None:
        """Return a place for the backups that meets the budget. It comes first, as the page shows it anyway."""
        for place in self._places:
            if place.fits_budget:
                return self._add_column(replace(place, title=_backup_title(place.title)))
        return None

    def _backup_with_trade_offs(self) -> PricedOption | None:
        """Return a cheaper place for the backups that meets the budget together with other servers."""
        for place in self._places:
            if place.total_net >= self._selected.total_net:
                continue
            fitted = with_new_trade_offs(place, self._pricer)
            if fitted is not None and fitted.fits_budget:
                title = _backup_title(place.title)
                return self._add_column(replace(fitted, key=f"fitted-{place.key}", title=title))
        return None

    def _first_budget_way(self) -> PricedOption | None:
        shown_totals = {choice.estimate.total_net for choice in self.result.choices}
        for way in find_budget_ways(self._pricer):
            change = way.change
            if changes_scope(self._pricer.project, change.project):  # Its click lets the budget choose again.
                change = self._pricer.price(Change.to(change.project.with_trade_offs(None), change.key, change.title))
            if change.design is None or change.total_net in shown_totals:
                continue
            other = as_alternative(change)
            if other is not None and other.total_net <= (self._pricer.assessment.budget_net or 0):
                return self._add_column(other, _spell_out(way._replace(change=change), self._offer.sized))
        return None

    def _add_column(self, other: Alternative, details: Text | None = None) -> PricedOption:
        """Return an option that meets the budget. Like every column, it is named by its protection."""
        title = LEVEL_TITLES[achieved_failure_level(other.design)] if other.design.has_nodes else other.title
        conditions = []
        if other.title != title:
            conditions.append(Text("{text}.", text=other.title))
        if details is not None:
            conditions.append(details)
        column = _describe_choice(other, _offer_for(other, self._offer.date), self._pricer.assessment.budget_net)
        if other.design.has_nodes:  # Another column may have the same protection against the failure of a server.
            title = Text("{title}, with savings", title=title)
        column = replace(column, title=title, conditions=tuple(conditions))
        return replace(self._add_option(other, details), estimate=column.estimate, column=column)

    def _make_selectable(self, change: PricedChange) -> PricedOption | None:
        other = as_alternative(change)
        return None if other is None else self._add_option(other, change.details)

    def _add_option(self, other: Alternative, details: Text | None = None) -> PricedOption:
        self.projects[other.key] = other.project
        # A verdict on the budget needs the option's own margin, so a plain price has none.
        estimate = PriceEstimate(other.total_net, self._offer.currency)
        return PricedOption(other.key, other.title, estimate, details, other.design)


def _backup_title(place: Text) -> Text:
    return Text("{name}: {text}", name=Text("Backups"), text=place)


def _name_trade_offs(alternative: Alternative) -> Text:
    return join_with_and(everyday_trade_offs(alternative.assessment) or [Text("simpler parts")])


def _spell_out(way: BudgetWay, before: Design) -> Text | None:
    """Return what a way gives up, beyond what its title says."""
    design = way.change.design
    assert design is not None
    texts = list(describe_conditions(way.change, before))
    if len(way.answers) > 1 or way.change.key == MEDIUM_KEY:
        losses = [_EVERYDAY_WORDS.get(answer, answer) for answer in way.answers]
        texts.insert(0, Text("Trade-offs: {losses}.", losses=join_texts(losses, "; ")))
    backup = design.outside_backup
    if backup is not None and backup.target == "existing" and before.backup is not None:
        texts.append(Text("You provide the machine for the backups; it is not in the price."))
    if way.change.project.preferences.subscription == "community":
        texts.append(Text("With Proxmox updates, but without its support."))
    return join_texts(texts, " ") if texts else None


def has_branch_choice(design: Design) -> bool:
    """Return whether a design has branches, and servers that restart there or at the main site."""
    return bool(branch_designs(design)) and (ServerFailure.of(design).restarts or branches_restart(design))


def branches_restart(design: Design) -> bool:
    """Return whether the servers of all branches restart by themselves."""
    return ServerFailure.of(design, branch_designs(design)).restarts


def with_self_assessment(offer: Offer, project: Project, assessment: Assessment, size: SizeFunction) -> Offer:
    """Add the self-assessment to an offer in either view; ``project`` and ``assessment`` are the vendor's."""
    return replace(offer, assessed_choices=assess_choices(project, assessment, offer, size).result)


def _offer_for(alternative: Alternative, on: date) -> Offer:
    return make_offer(alternative.project, alternative.assessment, on=on)


def _describe_choice(alternative: Alternative, offer: Offer, budget_net: Decimal | None) -> DesignChoice:
    return DesignChoice(
        alternative.key,
        alternative.title,
        alternative.note or describe_reserves(alternative.project, alternative.assessment, alternative.design),
        offer.estimate_against(budget_net),
        list_machines(offer),
        main_failure_outcomes(offer),
        offer.design,
        offer.assessment.demand.guests,
        offer.once_net,
        offer.per_year_net,
    )


def _describe_budget_effect(assessment: Assessment) -> Text | None:
    budget_trade_offs = assessment.budget_relaxation
    if budget_trade_offs is None or assessment.configured is not None:
        return None
    if budget_trade_offs.allows_data_loss:
        return Text("You did not say how much work may be lost, so we accept a little loss to meet your budget.")
    if budget_trade_offs.drops_backup_copy and assessment.chosen is not None:
        return describe_trade_offs(assessment.chosen, budget_trade_offs)
    if not everyday_trade_offs(assessment):
        return None
    reveals_cost = any(line.at_cost for line in budget_trade_offs.standard_design.bill)
    if reveals_cost or budget_trade_offs.standard_total_net is None:
        return None
    usual = PriceEstimate(budget_trade_offs.standard_total_net, assessment.currency, assessment.budget_net)
    if usual.fits:  # The trade-offs are left over from a dearer choice, so the budget is no limit.
        return None
    return Text("The budget limits this design; without that limit, it would cost {price}.", price=usual.price)
