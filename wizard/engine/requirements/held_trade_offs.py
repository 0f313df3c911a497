"""Decide whether the trade-offs that a project stores for its budget still apply."""

from __future__ import annotations

from wizard.model.inputs.project import HeldTradeOffs, Project, WorkloadTotals
from wizard.model.inputs.standard import DEFAULT_STANDARD, NO_TRADE_OFFS, TradeOffs
from wizard.model.inputs.trade_off_scope import has_workload_within, sites_digest
from wizard.model.values.rulebook import Rulebook


def has_other_sites(project: Project) -> bool:
    """Return whether the sites have changed since the stored trade-offs were chosen. Earlier files do not say."""
    stored = project.budget.concessions
    return stored is not None and stored.sites not in ("", sites_digest(project))


def has_similar_workload(project: Project, earlier: WorkloadTotals, rules: Rulebook) -> bool:
    """Return whether every total is within rule ``budget.workload_change`` of its earlier value."""
    return has_workload_within(project, earlier, rules("budget.workload_change"))


def trade_offs_apply(trade_offs: HeldTradeOffs, project: Project, rules: Rulebook) -> bool:
    """Return whether trade-offs were chosen for the project's budget, and for about its workload."""
    return project.budget.has_amount_of(trade_offs) and has_similar_workload(project, trade_offs.workload, rules)


def held_trade_offs(project: Project, rules: Rulebook) -> TradeOffs | None:
    """Return what the budget lowers whatever the total, or None if the sizing has to search for that."""
    stored = project.budget.concessions
    if stored is None or not trade_offs_apply(stored, project, rules):
        return None
    standard = project.preferences.standard or DEFAULT_STANDARD
    if standard == "performance" and stored.standard != "performance":
        # Whoever moves up to Performance wants to see it in full.
        return NO_TRADE_OFFS
    # A rule can only be lowered to a standard below the project's.
    return stored.trade_offs._replace(
        to_economy=() if standard == "economy" else stored.waived,
        to_standard=stored.reduced if standard == "performance" else (),
    )
