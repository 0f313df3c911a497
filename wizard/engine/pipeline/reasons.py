"""Give the offered design its reasons where no search has recorded them: for fixed, kept, sent and owned hardware."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.requirements.cluster_requests import requests_of
from wizard.engine.requirements.context import Context
from wizard.engine.search.node_reasons import describe_fit, with_rebuild_named
from wizard.engine.search.storage_reasons import flash_reason
from wizard.engine.search.topology_reasons import fleet_reason, topology_reason, with_cluster_reasons
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_reasons import DesignReason
from wizard.model.values.text import Text


def with_offered_reasons(assessment: Assessment, context: Context) -> Assessment:
    """Return the assessment whose chosen design says why each of its clusters is as it is."""
    chosen = assessment.chosen
    if chosen is None or not chosen.has_nodes or all(cluster.design.reasons for cluster in chosen.clusters):
        return assessment
    requests = requests_of(chosen.configuration, context.answers, context.rules)
    keys = [cluster.key for cluster in chosen.clusters]
    proposed: dict[str | None, Design] = {}
    if assessment.best is not None and assessment.best.design is not None:
        proposed = {cluster.key: cluster.design for cluster in assessment.best.design.clusters}

    def reasons_of(index: int, cluster: Design) -> tuple[DesignReason, ...]:
        if cluster.reasons:
            return cluster.reasons
        searched = proposed.get(keys[index])
        if searched is not None and _nodes_of(searched) == _nodes_of(cluster) and not cluster.blockers:
            return searched.reasons
        request = requests[index]
        topology = topology_reason(cluster, request.answers, context.rules, is_searched=False)
        nodes = _given_nodes_reason(cluster, request.context_in(context))
        flash = flash_reason(cluster, request.answers, context.rules, is_searched=False)
        return tuple(reason for reason in (topology, nodes, flash) if reason is not None)

    explained = with_cluster_reasons(chosen, reasons_of)
    if explained.per_site and not explained.reasons:
        explained = replace(explained, reasons=(fleet_reason(explained, is_searched=False),))
    return assessment.with_designs(lambda design: explained if design is chosen else design)


def _nodes_of(cluster: Design) -> object:
    hardware = cluster.configuration.clusters[0]
    return hardware.topology, [group.changed(subscription=None) for group in hardware.groups]


def _given_nodes_reason(cluster: Design, context: Context) -> DesignReason | None:
    """Return what is true of a node count that no search chose."""
    hardware = cluster.configuration.clusters[0]
    if hardware.nodes == 1:
        return None
    failures = cluster.compute.failures_tolerated
    restarts_all = not (cluster.blockers or cluster.recovery.shortfall or context.demand.non_ha_guests)
    if not (failures and restarts_all and context.demand.guests > 1):
        return DesignReason("nodes", "specified", Text("The cluster has {n:node|nodes}.", n=hardware.nodes))
    text = describe_fit(context.demand)
    text = text.filled(n=hardware.nodes, left=hardware.nodes - failures, vms=context.demand.guests)
    is_rebuilt = cluster.storage.is_ceph and cluster.traffic is not None and cluster.traffic.rebuild_minutes is not None
    if is_rebuilt and not cluster.rooms and not context.answers.survive_rack_loss:
        text = with_rebuild_named(text)
    return DesignReason("nodes", "specified", text)
