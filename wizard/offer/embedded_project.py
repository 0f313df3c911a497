"""Decide whether a PDF holds the project, and what of it. Whoever receives the file can read all of that."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from math import ceil

from wizard.documents.package_price import apply_package_price, without_item_prices
from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.customer_answers import CustomerAnswers
from wizard.model.inputs.design_parts import KeptFor
from wizard.model.inputs.price_schedule import NO_CHOICES
from wizard.model.inputs.project import Budget, ComparedDesign, DesignOption, Project, Revision
from wizard.model.inputs.revisions import without_revisions
from wizard.model.inputs.standard import NO_TRADE_OFFS, TradeOffs
from wizard.model.parts.configuration import Configuration
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.model.sales.option_comparison import ComparisonColumn
from wizard.offer.checks.accepted_warnings import warning_keys
from wizard.offer.currency import with_entered_currency
from wizard.offer.customer_view import with_listed_prices_fixed
from wizard.offer.offer_number import with_draft_number
from wizard.offer.printed_terms import PrintedItems, items_of_offer, items_of_revision, printed_positions, printed_terms
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import (
    budget_trade_offs_of,
    offered_hardware,
    with_kept_hardware,
    without_stored_hardware,
)


def project_to_embed(offer: Offer, *, is_report: bool, is_annex: bool) -> Project | None:
    """Return the project for the PDF of an offer. A bid has none: its reader is the buyer, and maybe a competitor."""
    if offer.mode == "tender":
        return None
    project = apply_package_price(offer).project
    is_self_assessment = is_report or offer.self_assessment
    if is_self_assessment:
        # The partner who opens it is then shown the questions that a self-assessment does not ask.
        project = project.model_copy(update={"customer_answers": CustomerAnswers(source="self-assessment")})
    if offer.view == "internal":
        return project
    is_sent = bool(project.revisions) and project.revisions[-1].label == offer.revision
    project = _without_tender_answers(project)
    if not is_self_assessment:
        prints_budget = offer.assessment.budget_net is not None and not (is_annex or offer.check_only)
        project = _as_printed(project, offer, prints_budget=prints_budget, is_sent=is_sent)
    revisions = [_shareable_revision(revision, project.budget) for revision in project.revisions]
    if not is_self_assessment:
        revisions = [_revision_as_printed(revision, offer) for revision in revisions]
    if is_sent:  # Any difference between the two would open as the draft of the next revision.
        revisions[-1] = revisions[-1].model_copy(update={"asked": without_revisions(project)})
    return project.model_copy(update={"revisions": tuple(revisions)})


def _as_printed(project: Project, offer: Offer, *, prints_budget: bool, is_sent: bool) -> Project:
    """Return the project with only the budget, options, prices and hardware that the pages print."""
    columns = () if offer.comparison is None else offer.comparison.columns
    compared = [column.evaluation for column in columns[1:] if column.evaluation is not None]
    printed = _with_printed_options(project, columns)
    if not (offer.assessment.catalogue_indicative or project.offer.package_price):
        printed = printed.model_copy(update={"offer": with_listed_prices_fixed(printed.offer, offer)})
        printed = with_entered_currency(printed, offer.assessment.catalogue_currency or offer.currency)
    printed = _with_printed_terms(printed, items_of_offer(offer, compared), offer)
    if project.budget.net is not None and not prints_budget:
        printed = with_stated_trade_offs(printed, trade_offs_of(offer.sized))
    # Without its budget, a typed price or the seller's catalogue, a search might choose other hardware.
    may_search_again = not is_sent and (printed.budget, printed.offer) != (project.budget, project.offer)
    if may_search_again or _has_design_history(project):
        trade_offs = budget_trade_offs_of(offer.sized)
        printed = _with_only_this_hardware(printed, offered_hardware(offer.sized), trade_offs)
    if printed == project:
        return project
    # An automatic number follows the project's content, which has changed.
    return with_draft_number(printed, offer.number)


def _shareable_revision(revision: Revision, printed: Budget) -> Revision:
    """Return a revision without its answers to a tender, and without a budget that this file does not print."""
    asked = _without_tender_answers(revision.asked)
    if not asked.budget.has_amount_of(printed):
        asked = with_stated_trade_offs(asked, _stored_trade_offs(asked))
    return revision.model_copy(update={"asked": asked})


def _revision_as_printed(revision: Revision, offer: Offer) -> Revision:
    """Return a revision without options, and with only the prices and hardware that its own pages have printed."""
    if revision.asked.offer.package_price:
        revision = without_item_prices(revision)
    asked = _with_printed_options(revision.asked, ())
    asked = _with_printed_terms(asked, items_of_revision(revision), offer)
    hardware = revision.unedited_configuration or revision.configuration
    if hardware is not None and _has_design_history(asked):
        asked = _with_only_this_hardware(asked, hardware, _stored_trade_offs(asked))
    return revision.model_copy(update={"asked": asked, "positions": printed_positions(revision)})


def _with_printed_options(project: Project, columns: Sequence[ComparisonColumn]) -> Project:
    """Return the project with the designs of a printed comparison. Its first column is the offered design."""
    if not project.options and project.comparison is None:
        return project
    designs = [column.design for column in columns]
    options = []
    for option in project.options:
        if ComparedDesign(option=option.name) in designs:
            options.append(_without_option_history(option))
    return with_answers(project, {"options": tuple(options) or None, "comparison": tuple(designs[1:]) or None})


def _without_option_history(option: DesignOption) -> DesignOption:
    preferences = option.preferences.model_copy(update={"only_own_parts": False})
    kept_for = _without_earlier_cluster(option.kept_for)
    return option.model_copy(update={"hand_changes": (), "preferences": preferences, "kept_for": kept_for})


def _with_printed_terms(project: Project, items: PrintedItems, offer: Offer) -> Project:
    """Return the project with the terms of some items, and the reasons for the warnings that an offer prints."""
    terms = printed_terms(project.offer, items)
    warnings = {key for accepted in offer.accepted for key in warning_keys(accepted.finding)}
    waivers = tuple(waiver for waiver in terms.set_aside if waiver.warning in warnings)
    if waivers != terms.set_aside:
        terms = terms.model_copy(update={"set_aside": waivers})
    return project.model_copy(update={"offer": terms})


def _has_design_history(project: Project) -> bool:
    """Return whether a project may tell what was sized before the seller's changes, or that cheaper parts exist."""
    return project.configuration is not None or bool(project.hand_changes) or project.preferences.only_own_parts


def _with_only_this_hardware(project: Project, hardware: Configuration, trade_offs: TradeOffs) -> Project:
    """Return the project that stores this hardware, and nothing of how the seller has arrived at it."""
    chosen = project.chosen_parts
    if project.hand_changes or project.preferences.only_own_parts:
        project = with_answers(project, {"hand_changes": None, "preferences.only_own_parts": None})
    if project.existing.renewal_only:  # No design is offered.
        return without_stored_hardware(project)
    project = with_kept_hardware(project, hardware, trade_offs, chosen)
    return project.model_copy(update={"kept_for": _without_earlier_cluster(project.kept_for)})


def _without_earlier_cluster(kept_for: KeptFor | None) -> KeptFor | None:
    return kept_for and kept_for.model_copy(update={"single_site_cluster": None})


def reveals_more(embedded: Project, allowed: Project) -> bool:
    """Return whether the project in an archived PDF has an option, a price or a budget that another one lacks."""
    return not _options_and_amounts(embedded) <= _options_and_amounts(allowed)


def _options_and_amounts(project: Project) -> set[str | Decimal | None]:
    found: set[str | Decimal | None] = {None}
    for state in (project, *(revision.asked for revision in project.revisions)):
        terms = state.offer
        found.add(state.budget.net)
        found.update(option.name for option in state.options)
        found.update(item.unit_net for item in (*terms.edits, *terms.positions))
        found.update(price.unit_net for price in terms.server_prices)
    for revision in project.revisions:
        found.update(position.unit_net for position in revision.positions)
    return found


def _without_tender_answers(project: Project) -> Project:
    cleared = {"tender": (), "tender_sections": (), "tender_marks": {}, "tender_schedule": NO_CHOICES}
    return project.model_copy(update=cleared)


def trade_offs_of(design: Design) -> TradeOffs:
    """Return all that is lowered in a design. The customer's view no longer says whether the budget did that."""
    deviations = design.deviations
    return TradeOffs(
        to_economy=tuple(missed.rule for missed in deviations if missed.lowered_to == "economy"),
        to_standard=tuple(missed.rule for missed in deviations if missed.lowered_to == "standard"),
        allows_data_loss=design.replicates_for_budget,
        drops_backup_copy=design.backup_copy == "dropped",
    )


def _stored_trade_offs(project: Project) -> TradeOffs:
    stored = project.budget.concessions or project.kept_for
    if stored is None or project.budget.net is None:
        return NO_TRADE_OFFS
    return stored.trade_offs


def with_stated_trade_offs(project: Project, trade_offs: TradeOffs) -> Project:
    """Return the project without the budget's amount, and with its trade-offs as requirements that can be changed."""
    preferences = project.preferences
    answers: dict[str, object] = {"budget.net": None, "budget.concessions": None}
    if trade_offs.to_economy:
        answers["preferences.waived"] = tuple(dict.fromkeys((*preferences.waived, *trade_offs.to_economy)))
    if trade_offs.to_standard:
        answers["preferences.reduced"] = tuple(dict.fromkeys((*preferences.reduced, *trade_offs.to_standard)))
    if trade_offs.allows_data_loss and get_answer(project, "availability.rpo_minutes") is None:
        answers["availability.rpo_minutes"] = ceil(project_rules(project)("replication.interval_default"))
    if trade_offs.drops_backup_copy and get_answer(project, "backup.offsite") is None:
        answers["backup.offsite"] = "none"
    return with_answers(project, answers)
