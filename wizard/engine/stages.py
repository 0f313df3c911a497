"""Staged designs: an initial design for fewer years, followed by one or two expansions.

A project requests stages through its rules, for its pinned topology. The growth variant is the first expansion. The
next step shown in an offer is the second, so that it builds on an accepted variant.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from wizard.engine.backup.expansion import backup_full_reason, expand_backup
from wizard.engine.backup.extras import BackupPlan, plan_backup
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import project_demand
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import Reason
from wizard.model.project import Topology
from wizard.model.rulebook import Rulebook
from wizard.model.units import ceil_exact

FIRST_YEARS, FIRST_NODES, SECOND_YEARS = "expansion.first_years", "expansion.first_nodes", "expansion.second_years"
EXPANSION_RULES = (FIRST_YEARS, FIRST_NODES, SECOND_YEARS)

_LARGER_TOPOLOGY: Mapping[Topology, Topology] = {
    Topology.TWO_NODE_SHARED: Topology.CLUSTER_SHARED,
    Topology.TWO_NODE_REPLICATED: Topology.CLUSTER_REPLICATED,
    Topology.HCI_CEPH_MESH: Topology.HCI_CEPH,
}


@dataclass(frozen=True, slots=True)
class ExpansionStage:
    """One stage of a design: its demand, its backup servers and the minimum number of nodes added per site."""

    context: Context
    backup: BackupPlan | None
    more_nodes: int = 0


def expansion_topologies(topology: Topology) -> tuple[Topology, ...]:
    """Return the topologies possible after an expansion: the same one, and a larger one on the same storage."""
    return (topology, _LARGER_TOPOLOGY[topology]) if topology in _LARGER_TOPOLOGY else (topology,)


def is_staged(rules: Rulebook) -> bool:
    """Return whether the rules request a design with an expansion."""
    return any(rules(rule) > 0 for rule in EXPANSION_RULES)


def plan_stages(context: Context) -> list[ExpansionStage] | Reason:
    """Return the stages up to the planning horizon, or the reason the backup servers cannot grow that far."""
    first, nodes, second = (max(0, ceil_exact(context.rules(rule))) for rule in EXPANSION_RULES)
    start = _shorten_horizon(context, first + second)
    planned = [ExpansionStage(start, plan_backup(SearchCache(start)))]
    # A pinned node count applies only to the first stage.
    unpinned = replace(context, answers=replace(context.answers, nodes_per_site=None))
    for requested, years_left, more_nodes in ((first or nodes, second, nodes), (second, 0, 0)):
        if not requested:
            continue
        later, plan = _shorten_horizon(unpinned, years_left), planned[-1].backup
        if plan is not None and (plan := expand_backup(plan, SearchCache(later))) is None:
            return backup_full_reason(later)
        planned.append(ExpansionStage(later, plan, more_nodes))
    return planned


def _shorten_horizon(context: Context, years: int) -> Context:
    if not years:
        return context
    answers = replace(context.answers, years=max(0, context.answers.years - years))
    return replace(context, answers=answers, demand=project_demand(answers, Ledger(context.rules)))
