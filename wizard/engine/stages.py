"""Staged designs: an initial design for fewer years, followed by one or two expansions.

A project requests stages through its rules, for its pinned topology. The growth variant is the first expansion. The
next step shown in an offer is the second, so that it builds on an accepted variant.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from wizard.engine.backup.adding import backup_added, backup_full
from wizard.engine.backup.extras import BackupPlan, backup_plan
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import Reason
from wizard.model.project import Topology
from wizard.model.rulebook import Rulebook
from wizard.model.units import count

FIRST_YEARS, FIRST_NODES, SECOND_YEARS = "expansion.first_years", "expansion.first_nodes", "expansion.second_years"
RULES = (FIRST_YEARS, FIRST_NODES, SECOND_YEARS)

_LARGER: Mapping[Topology, Topology] = {
    Topology.TWO_NODE_SHARED: Topology.CLUSTER_SHARED,
    Topology.TWO_NODE_REPLICATED: Topology.CLUSTER_REPLICATED,
    Topology.HCI_CEPH_MESH: Topology.HCI_CEPH,
}


@dataclass(frozen=True, slots=True)
class Stage:
    """One stage of a design: its demand, its backup servers and the minimum number of nodes added per site."""

    context: Context
    backup: BackupPlan | None
    more_nodes: int = 0


def becomes(topology: Topology) -> tuple[Topology, ...]:
    """Return the topologies possible after an expansion: the same one, and a larger one on the same storage."""
    return (topology, _LARGER[topology]) if topology in _LARGER else (topology,)


def in_stages(rules: Rulebook) -> bool:
    """Return whether the rules request a design with an expansion."""
    return any(rules(one) > 0 for one in RULES)


def stages(context: Context) -> list[Stage] | Reason:
    """Return the stages up to the planning horizon, or the reason the backup servers cannot grow that far."""
    first, nodes, second = (max(0, count(context.rules(one))) for one in RULES)
    start = _earlier(context, first + second)
    found = [Stage(start, backup_plan(Workshop(start)))]
    # A pinned node count applies only to the first stage.
    free = replace(context, answers=replace(context.answers, nodes_per_site=None))
    for wanted, left, more in ((first or nodes, second, nodes), (second, 0, 0)):
        if not wanted:
            continue
        later, plan = _earlier(free, left), found[-1].backup
        if plan is not None and (plan := backup_added(plan, Workshop(later))) is None:
            return backup_full(later)
        found.append(Stage(later, plan, more))
    return found


def _earlier(context: Context, years: int) -> Context:
    if not years:
        return context
    answers = replace(context.answers, years=max(0, context.answers.years - years))
    return replace(context, answers=answers, demand=demand(answers, Ledger(context.rules)))
