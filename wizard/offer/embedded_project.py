"""Decide whether a PDF holds the project, and what of it. Whoever receives the file can read all of that."""

from __future__ import annotations

from math import ceil

from wizard.documents.package_price import apply_package_price
from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.customer_answers import CustomerAnswers
from wizard.model.inputs.price_schedule import NO_CHOICES
from wizard.model.inputs.project import Budget, Project, Revision
from wizard.model.inputs.revisions import without_revisions
from wizard.model.inputs.standard import NO_TRADE_OFFS, TradeOffs
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.offer.offer_number import with_offer_number
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import offered_hardware, with_kept_hardware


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
    prints_budget = offer.assessment.budget_net is not None and not (is_annex or offer.check_only)
    is_sent = bool(project.revisions) and project.revisions[-1].label == offer.revision
    if project.budget.net is not None and not (prints_budget or is_self_assessment):
        # An automatic number follows the project's content, which changes here.
        project = with_offer_number(project, offer.number)
        project = with_stated_trade_offs(project, trade_offs_of(offer.sized))
        if not is_sent:  # Without its budget, a search might choose other hardware.
            project = with_kept_hardware(project, offered_hardware(offer.sized), NO_TRADE_OFFS)
    project = _without_tender_answers(project)
    revisions = [_shareable_revision(revision, project.budget) for revision in project.revisions]
    if is_sent:  # Any difference between the two would open as the draft of the next revision.
        revisions[-1] = revisions[-1].model_copy(update={"asked": without_revisions(project)})
    return project.model_copy(update={"revisions": tuple(revisions)})


def _shareable_revision(revision: Revision, printed: Budget) -> Revision:
    """Return a revision without its answers to a tender, and without a budget that this file does not print."""
    asked = _without_tender_answers(revision.asked)
    if not asked.budget.has_amount_of(printed):
        asked = with_stated_trade_offs(asked, _stored_trade_offs(asked))
    return revision.model_copy(update={"asked": asked})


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
