"""Find out whether the assumption that no data may be lost has decided the topology."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.design_standard import enforced_limits, node_weight
from wizard.engine.search.new_cluster import search_new_cluster
from wizard.engine.search.ranking import rank_designs
from wizard.engine.search.topology_reasons import with_assumption_named
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design import Design
from wizard.model.values.money import integer_cents
from wizard.model.values.units import floor_exact


def with_assumption_checked(
    judged: Sequence[JudgedTopology], cache: SearchCache, backup: BackupPlan | None
) -> Sequence[JudgedTopology]:
    """Let the best design's reason name the assumption, if replication would otherwise take its place."""
    answers = cache.context.answers
    limits = enforced_limits(answers, cache.context.rules)
    if not answers.assumes_no_data_loss or answers.rpo_minutes != 0 or answers.pinned is not None:
        return judged
    best = next((topology for topology in rank_designs(judged, limits) if topology.rank == 1), None)
    if best is None or best.design is None or best.design.rooms or not limits.replication:
        return judged
    if not _loses_to_replication(best.design, cache, backup):
        return judged
    named = with_assumption_named(best.design)
    return [replace(topology, design=named) if topology.id is best.id else topology for topology in judged]


def _loses_to_replication(design: Design, cache: SearchCache, backup: BackupPlan | None) -> bool:
    """Return whether replicating nodes would cost less. They are not evaluated, which would slow every edit."""
    context = cache.context
    answers = replace(context.answers, rpo_minutes=context.rules("replication.interval_default"))
    limits = enforced_limits(answers, context.rules)
    lossy = SearchCache(replace(context, answers=answers), cache.placements)

    def nodes_below_price(topology: Topology, further_nodes: int) -> int | None:
        weighted = integer_cents(design.ranking_net) * node_weight(limits.node_saving, design.node_count)
        cents = floor_exact(weighted / node_weight(limits.node_saving, design.node_count + further_nodes)) - 1
        found = search_new_cluster(SPEC_BY_TOPOLOGY[topology], lossy, backup, cents - (backup.cents if backup else 0))
        return None if found.cluster is None else found.cluster.nodes

    if limits.two_nodes and nodes_below_price(Topology.TWO_NODE_REPLICATED, 0) is not None:
        return True
    nodes = nodes_below_price(Topology.CLUSTER_REPLICATED, 0)
    if nodes is not None and nodes > design.node_count:
        nodes = nodes_below_price(Topology.CLUSTER_REPLICATED, nodes - design.node_count)
    return nodes is not None
