"""Decide whether the trade-offs that a project stores for its budget still apply."""

from __future__ import annotations

from wizard.model.inputs.concession_scope import has_workload_within, sites_digest
from wizard.model.inputs.project import Concessions, Project, WorkloadTotals
from wizard.model.inputs.standard import DEFAULT_STANDARD, NOTHING_LOWERED, LoweredRules
from wizard.model.values.rulebook import Rulebook


def has_other_sites(project: Project) -> bool:
    """Return whether the sites have changed since the stored trade-offs were chosen. Earlier files do not say."""
    stored = project.budget.concessions
    return stored is not None and stored.sites not in ("", sites_digest(project))


def has_similar_workload(project: Project, earlier: WorkloadTotals, rules: Rulebook) -> bool:
    """Return whether every total is within rule ``budget.workload_change`` of its earlier value."""
    return has_workload_within(project, earlier, rules("budget.workload_change"))


def concessions_apply(concessions: Concessions, project: Project, rules: Rulebook) -> bool:
    """Return whether trade-offs were chosen for the project's budget, and for about its workload."""
    return project.budget.has_amount_of(concessions) and has_similar_workload(project, concessions.workload, rules)


def held_concessions(project: Project, rules: Rulebook) -> LoweredRules | None:
    """Return what the budget lowers whatever the total, or None if the sizing has to search for that."""
    stored = project.budget.concessions
    if stored is None or not concessions_apply(stored, project, rules):
        return None
    standard = project.preferences.standard or DEFAULT_STANDARD
    if standard == "performance" and stored.standard != "performance":
        # Whoever moves up to Performance wants to see it in full.
        return NOTHING_LOWERED
    # A rule can only be lowered to a standard below the project's.
    return LoweredRules(
        to_economy=() if standard == "economy" else stored.waived,
        to_standard=stored.reduced if standard == "performance" else (),
        allows_data_loss=stored.allows_data_loss,
        drops_backup_copy=stored.drops_backup_copy,
    )
