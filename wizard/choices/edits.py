"""What an edit in the window does to a project, besides changing the answer itself.

Every edit in the window passes through ``complete_edit``, and so do those of the tests' deals. It stores the trade-offs
on show as ``budget.concessions``, which then replace the budget's search (``engine/requirements/held_trade_offs.py``).
Opening a file stores nothing. An edit that comes before the budget's sizing gets its trade-offs afterwards, through
``EarlyEdits``. The field is no answer: the fingerprint and the comparison with a sent revision leave it out.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date

from wizard.choices.configurator.keeping import after_commercial_edit
from wizard.engine.requirements.held_trade_offs import has_similar_workload, trade_offs_apply
from wizard.model.inputs.project import Project
from wizard.model.inputs.trade_off_scope import workload_totals
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.sales.server_shares import has_shares
from wizard.model.values.faults import InputFault
from wizard.project.answers import with_hardware_at_named_site
from wizard.project.branch_standby import with_branch_defaults
from wizard.project.default_names import with_translated_default_names
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware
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


def complete_edit(before: Project, edited: Project, shown: ShownProject, start: ShownProject | None) -> Project:
    """Return an edited project as the window stores it.

    Parameters
    ----------
    before
        The project that was edited.
    edited
        The same with the changed answer.
    shown
        The result on screen, which can be some edits behind. A commercial edit keeps its hardware.
    start
        The project before the edit's first keystroke, whose trade-offs stay. With None, as in the self-assessment,
        only a priced choice stores them, and another workload or other sites let the budget choose again.
    """
    if edited.sites and not before.sites:
        edited = with_hardware_at_named_site(edited)
    edited = with_translated_default_names(before, with_branch_defaults(before, edited))
    if edited.inventory is not None and edited.inventory.open_marks:
        from wizard.inventory.marks import with_changed_cells_settled

        edited = with_changed_cells_settled(edited)
    if start is not None:
        edited = _keeping_changed_servers(before, _keeping_trade_offs(before, edited, start), start)
    elif edited.budget.concessions is not None and (changes_scope(before, edited) or not holds_trade_offs(edited)):
        edited = edited.with_trade_offs(None)
    is_commercial = edited.offer != before.offer or has_shares(edited)
    if is_commercial and shown.assessment is not None:
        edited = after_commercial_edit(edited, shown.project, shown.assessment)
    return edited


def _keeping_changed_servers(before: Project, edited: Project, start: ShownProject) -> Project:
    """Fix the servers that have changes by hand again when the VMs change, as they were before a choice."""
    design = None if start.assessment is None else start.assessment.chosen
    if design is None or not before.hand_changes or workload_totals(edited) == workload_totals(before):
        return edited
    if edited.model_copy(update={"workload": before.workload, "budget": before.budget}) != before:
        return edited
    released = [part for part in before.chosen_parts - before.fixed_parts if part.kind == "servers"]
    if not released or before.configuration != start.project.configuration:
        return edited
    kept = with_kept_hardware(start.project, offered_hardware(design), budget_trade_offs_of(design), released)
    return edited.model_copy(update={name: getattr(kept, name) for name in ("configuration", "automatic", "kept_for")})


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
