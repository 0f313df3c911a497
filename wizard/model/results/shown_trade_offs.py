"""Write the trade-offs that an assessment shows into its project, so that the budget does not choose them again."""

from __future__ import annotations

from fractions import Fraction

from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.project import HeldTradeOffs, Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.standard import DEFAULT_STANDARD, NO_TRADE_OFFS, TradeOffs
from wizard.model.inputs.trade_off_scope import has_workload_within, sites_digest, workload_totals
from wizard.model.results.assessment import Assessment


def with_trade_offs_of(project: Project, assessment: Assessment, tolerance: Fraction) -> Project:
    """Return the project with the trade-offs of its assessment; the same object if it has them, or needs none.

    Stored trade-offs stay while the workload is within ``tolerance`` of the one for which they were chosen.
    """
    # The customer's view of an assessment has no budget, and so does not say what that has lowered.
    if assessment.chosen is None or assessment.budget_net is None:
        return project
    if project.budget.net is None or not project.can_be_sized or is_unchanged_since_sent(project):
        return project
    stored = project.budget.concessions
    if stored is not None and _still_apply(stored, project, tolerance) and not assessment.releases_trade_offs:
        shown = stored.model_copy(update={"sites": sites_digest(project)})
    else:
        shown = trade_offs_for(project, _shown_rules(project, assessment))
    return project if shown == stored else project.with_trade_offs(shown)


def _still_apply(stored: HeldTradeOffs, project: Project, tolerance: Fraction) -> bool:
    return project.budget.has_amount_of(stored) and has_workload_within(project, stored.workload, tolerance)


def _shown_rules(project: Project, assessment: Assessment) -> TradeOffs:
    """Return what the current budget lowers. Kept hardware cannot tell, as it may have been cut for another one."""
    budget_trade_offs = assessment.budget_relaxation
    searched = NO_TRADE_OFFS if budget_trade_offs is None else budget_trade_offs.trade_offs
    kept = assessment.configured
    if kept is None:
        return searched
    shows_data_loss = searched.allows_data_loss and bool(kept.configuration.replicated_clusters)
    misses_rule = any(missed.cause == "budget" for missed in kept.deviations)
    if not (misses_rule or shows_data_loss or kept.replicates_for_budget or kept.backup_copy == "dropped"):
        # No trade-off is on show, so a later answer must not bring any.
        return NO_TRADE_OFFS
    was_copy_dropped_earlier = project.kept_for is not None and project.kept_for.drops_backup_copy
    if assessment.part_states.get(BACKUP_PART.name) == "automatic" and not was_copy_dropped_earlier:
        return searched._replace(drops_backup_copy=kept.backup_copy == "dropped")
    return searched


def trade_offs_for(project: Project, trade_offs: TradeOffs) -> HeldTradeOffs:
    """Return the record of some trade-offs for the project's budget, workload and sites."""
    assert project.budget.net is not None
    record = HeldTradeOffs(
        net=project.budget.net,
        currency=project.budget.currency,
        workload=workload_totals(project),
        standard=project.preferences.standard or DEFAULT_STANDARD,
        sites=sites_digest(project),
    )
    return record.with_trade_offs(trade_offs)
