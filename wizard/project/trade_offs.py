"""Store the trade-offs that a budget has chosen, so that a later answer changes the total instead of them."""

from __future__ import annotations

from wizard.engine.requirements.held_trade_offs import held_trade_offs
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.trade_off_scope import workload_totals
from wizard.model.results.assessment import Assessment
from wizard.model.results.shown_trade_offs import trade_offs_for, with_trade_offs_of
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import budget_trade_offs_of


def holds_trade_offs(project: Project) -> bool:
    """Return whether stored trade-offs take the place of the budget's search."""
    if project.budget.concessions is None:
        return False
    return held_trade_offs(project, project_rules(project)) is not None


def lacks_trade_offs(project: Project) -> bool:
    """Return whether a draft has a budget whose trade-offs only its sizing can tell."""
    if project.budget.net is None or not project.can_be_sized:
        return False
    return not holds_trade_offs(project) and not is_unchanged_since_sent(project)


def changes_scope(before: Project, edited: Project) -> bool:
    """Return whether an edit changes the workload or the sites, and not only how they are protected."""
    if workload_totals(edited) != workload_totals(before):
        return True
    return [(site.role, site.count) for site in edited.sites] != [(site.role, site.count) for site in before.sites]


def with_shown_trade_offs(project: Project, assessment: Assessment) -> Project:
    """Return the project with the trade-offs of its assessment, if it lacks them.

    The assessment must include the recommendation, which the depth ``design`` leaves out beside kept hardware.
    """
    if project.budget.net is None:
        return project
    return with_trade_offs_of(project, assessment, project_rules(project)("budget.workload_change"))


def with_fitted_trade_offs(project: Project, fitted: Assessment) -> Project:
    """Return the project with the trade-offs of a new search for its budget."""
    if fitted.chosen is None:
        return project
    if fitted.budget_relaxation is None:  # A design around fixed parts has no such record.
        return project.with_trade_offs(trade_offs_for(project, budget_trade_offs_of(fitted.chosen)))
    return project.with_trade_offs(trade_offs_for(project, fitted.budget_relaxation.trade_offs))


def without_trade_off_history(project: Project) -> Project:
    """Return a project with the same design, whose trade-offs reveal no earlier budget or workload."""
    stored = project.budget.concessions
    if stored is None or not holds_trade_offs(project):
        return project.with_trade_offs(None)
    return project.with_trade_offs(stored.model_copy(update={"workload": workload_totals(project)}))
