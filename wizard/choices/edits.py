"""What an edit does to a project, besides changing the answer itself.

Every edit passes through ``complete_edit``, in the window and in the terminal. It stores the trade-offs
on show as ``budget.concessions``, which then replace the budget's search (``engine/requirements/held_trade_offs.py``).
Opening a file stores nothing. An edit that comes before the budget's sizing gets its trade-offs afterwards, through
``EarlyEdits``. The field is no answer: the fingerprint and the comparison with a sent revision leave it out.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from wizard.choices.configurator.keeping import (
    after_commercial_edit,
    changes_terms_of_search,
    is_fixed_or_priced,
    keeping_after_sizing,
    keeping_priced_and_sent,
)
from wizard.choices.current_setup.host_load import with_loads_followed
from wizard.engine.requirements.held_trade_offs import has_similar_workload, trade_offs_apply
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.trade_off_scope import workload_totals
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.sales.server_shares import has_shares
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language
from wizard.offer.currency import entered_currency, with_entered_currency
from wizard.offer.scope.services import has_proposed_services
from wizard.project.answers import with_hardware_at_named_site
from wizard.project.branch_standby import with_branch_defaults
from wizard.project.budget import budget_answers
from wizard.project.default_names import with_translated_default_names
from wizard.project.planning_rules import project_rules
from wizard.project.renewals import with_renewals_decided
from wizard.project.stored_hardware import with_hardware_of, without_stored_hardware
from wizard.project.trade_offs import changes_scope, holds_trade_offs, lacks_trade_offs, with_shown_trade_offs


@dataclass(frozen=True, slots=True)
class ShownProject:
    """A project with its assessment, which is None until it has been sized."""

    project: Project
    assessment: Assessment | None

    def with_trade_offs(self) -> Project:
        """Return the project with the trade-offs of its budget, as far as they are known."""
        if self.assessment is None:
            return self.project
        return with_shown_trade_offs(self.project, self.assessment)


@dataclass(frozen=True, slots=True)
class EditContext:
    """What an edit needs beside the project."""

    size: SizeFunction
    on: date
    currency: str
    """That of the catalogue."""
    language: Language
    """The language in which imported VMs are grouped again."""


def complete_edit(
    before: Project,
    edited: Project,
    context: EditContext,
    shown: ShownProject,
    start: ShownProject,
    *,
    is_priced: bool = False,
    stores_trade_offs: bool = True,
) -> Project:
    """Return an edited project as it is stored.

    Parameters
    ----------
    before
        The project that was edited.
    edited
        The same with the changed answer.
    context
        The catalogue, the day and the language.
    shown
        The result on screen, which can be some edits behind. A commercial edit keeps its hardware.
    start
        The project before the edit's first keystroke, whose trade-offs stay.
    is_priced
        Whether the edit is a priced choice. If that sets a budget, it has decided on the hardware already.
    stores_trade_offs
        If not, as in the self-assessment, only a priced choice stores them, and another workload or other sites let
        the budget choose again.
    """
    edited = _with_dependent_answers(before, edited, context)
    if not is_priced and _enters_budget(before, edited):
        edited = _with_entered_budget(before, edited, context, shown, start)
    if stores_trade_offs:
        edited = _keeping_trade_offs(before, edited, start)
    elif edited.budget.concessions is not None and (changes_scope(before, edited) or not holds_trade_offs(edited)):
        edited = edited.with_trade_offs(None)
    is_commercial = edited.offer != before.offer or has_shares(edited)
    if is_commercial and shown.assessment is not None:
        edited = after_commercial_edit(edited, shown.project, shown.assessment)
    return edited


def complete_unsized_edit(before: Project, edited: Project, context: EditContext) -> Project:
    """Call :func:`complete_edit` for a command or a script, which has no result on screen."""
    shown = _sized_for_edit(before, edited, context)
    return complete_edit(before, edited, context, shown, shown)


def _sized_for_edit(before: Project, edited: Project, context: EditContext) -> ShownProject:
    """Return what a window would show before an edit. It is sized only if the edit depends on the result."""
    if _enters_budget(before, edited):
        needs_result = _has_chosen_hardware(before)
    else:
        needs_result = before.budget.net is not None
    if needs_result or has_shares(edited) or changes_terms_of_search(before, edited):
        with suppress(InputFault):  # The edit may be the one that corrects this.
            return ShownProject(before, context.size(before, context.on, depth="price"))
    return ShownProject(before, None)


def _with_dependent_answers(before: Project, edited: Project, context: EditContext) -> Project:
    """Return an edited project with the answers that follow from the changed one."""
    if edited.offer != before.offer or edited.rules != before.rules:
        edited = with_entered_currency(edited, entered_currency(before) or context.currency)
    # Rows that are decided today do not change the total on a later day.
    with suppress(InputFault):  # The sizing reports a faulty planning rule.
        edited = with_renewals_decided(edited, context.on)
    edited = with_loads_followed(before, edited, context.language)
    if edited.sites and not before.sites:
        edited = with_hardware_at_named_site(edited)
    edited = with_translated_default_names(before, with_branch_defaults(before, edited))
    if edited.inventory is not None and edited.inventory.open_marks:
        from wizard.inventory.marks import with_changed_cells_settled

        edited = with_changed_cells_settled(edited)
    return edited


def _enters_budget(before: Project, edited: Project) -> bool:
    """Return whether an edit has another budget. A change of the offer's currency only converts the amount."""
    return edited.budget.net != before.budget.net and edited.offer.currency == before.offer.currency


def _with_entered_budget(
    before: Project, edited: Project, context: EditContext, shown: ShownProject, start: ShownProject
) -> Project:
    """Return the project whose new budget chooses all hardware that nobody has fixed, priced or sent."""
    amount = edited.budget.net
    answers = dict(budget_answers(before, amount, context.currency))
    if edited.budget.currency != before.budget.currency:
        answers["budget.currency"] = edited.budget.currency
    if edited.budget.concessions not in (None, before.budget.concessions):
        del answers["budget.concessions"]  # The edit brings the trade-offs for its amount.
    if amount is not None and has_proposed_services(edited):
        answers["budget.counts_services"] = True
    edited = with_answers(edited, answers)
    # The first digits of a sufficient amount have released that hardware, so look at the project before them.
    if _covers_chosen_hardware(amount, start):
        return with_hardware_of(start.project, edited)
    if not is_fixed_or_priced(edited):
        # A backup choice or new prices may have kept the servers that the earlier budget allowed.
        return without_stored_hardware(edited)
    if shown.assessment is None:
        return keeping_after_sizing(edited, before, context.size, context.on)
    return keeping_priced_and_sent(edited, shown.project, shown.assessment)


def _has_chosen_hardware(project: Project) -> bool:
    return project.kept_for is not None and project.kept_for.is_chosen


def _covers_chosen_hardware(amount: Decimal | None, shown: ShownProject) -> bool:
    if not _has_chosen_hardware(shown.project) or shown.assessment is None:
        return False
    return amount is None or amount >= (shown.assessment.offer_total_net or 0)


def _keeping_trade_offs(before: Project, edited: Project, start: ShownProject) -> Project:
    if edited.budget.net is None:
        return edited.with_trade_offs(None)
    stored = edited.budget.concessions
    if not (edited.budget.has_amount_of(before.budget) and edited.budget.has_amount_of(start.project.budget)):
        # A new budget chooses again. A change of the offer's currency has converted the trade-offs with it.
        return edited if holds_trade_offs(edited) else edited.with_trade_offs(None)
    if edited == before:
        return edited
    basis = start.with_trade_offs()
    is_fitted_again = stored not in (None, before.budget.concessions, basis.budget.concessions)
    if is_fitted_again:
        return edited
    if edited.with_trade_offs(start.project.budget.concessions) == start.project:
        return start.project  # No answer has changed, so a saved file must not look changed either.
    # Trade-offs that apply are taken as shown: a change of the sites may have ended them.
    earlier = (basis if holds_trade_offs(start.project) else start.project).budget.concessions
    if earlier is not None and trade_offs_apply(earlier, edited, project_rules(edited)):
        # A workload that returns gets its design back, even if it is also close to the one on screen.
        return edited.with_trade_offs(earlier)
    shown = basis.budget.concessions
    if shown is None:
        return edited
    # Trade-offs that have lapsed stay until others apply, because the workload may return to its size.
    if stored is None or trade_offs_apply(shown, edited, project_rules(edited)):
        return edited.with_trade_offs(shown)
    return edited


@dataclass(frozen=True, slots=True)
class EarlyEdits:
    """Edits that were made before the trade-offs of ``start`` were known. They get them with their own sizing."""

    start: Project | None = None
    projects: tuple[Project, ...] = ()

    def __contains__(self, project: Project) -> bool:
        return any(project is early for early in self.projects)

    def after_edit(self, start: ShownProject, edited: Project) -> EarlyEdits:
        """Return the record with a completed edit, if that has to wait for its trade-offs."""
        if start.assessment is not None or edited is start.project or not lacks_trade_offs(edited):
            return self
        if self.start is not None and start.project in self and _inherits_trade_offs(edited, self.start):
            return replace(self, projects=(*self.projects, edited))
        if lacks_trade_offs(start.project) and _inherits_trade_offs(edited, start.project):
            return EarlyEdits(start.project, (edited,))
        return self

    def completed(self, project: Project, size: SizeFunction, on: date) -> Project:
        """Return a project with the trade-offs that it waits for, if any. This sizes ``start``."""
        if self.start is None or project not in self:
            return project
        return project.with_trade_offs(with_own_trade_offs(self.start, size, on).budget.concessions)

    def with_sized_trade_offs(self, project: Project, size: SizeFunction, on: date) -> Project:
        """Return a project with the trade-offs that it waits for, or else with those of its own sizing."""
        return with_own_trade_offs(self.completed(project, size, on), size, on)


def with_own_trade_offs(project: Project, size: SizeFunction, on: date) -> Project:
    """Return the project with the trade-offs of its budget. This sizes it, unless it has them or needs none."""
    if not lacks_trade_offs(project):
        return project
    try:
        return with_shown_trade_offs(project, size(project, on, depth="offered"))
    except InputFault:  # A later edit may be the one that corrects this.
        return project


def _inherits_trade_offs(edited: Project, start: Project) -> bool:
    if not edited.budget.has_amount_of(start.budget):
        return False
    return has_similar_workload(edited, workload_totals(start), project_rules(edited))
