"""Propose the hardware for one request: as given, as an extension of owned servers, or new."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from wizard.engine.backup.plan import BackupPlan, backup_configuration
from wizard.engine.choice.platforms import INFEASIBLE_CENTS
from wizard.engine.choice.ranking import judge_topology, rank_designs, unexplained_deviations
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.requests import ClusterRequest
from wizard.engine.evaluation.fleet_design import evaluate_site
from wizard.engine.extension.completion import completed_plan
from wizard.engine.extension.plan import ExtensionPlan
from wizard.engine.extension.search import ExtensionSearch
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.fleet.site_cache import cached_for_site, site_key
from wizard.engine.search.closest_cluster import closest_cluster, shortfall_rank
from wizard.engine.search.configured_servers import clusters_around
from wizard.engine.search.new_cluster import search_new_cluster
from wizard.engine.search.project_search import ClusterProposal, ProjectSearch, planned_backup
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.spec import TopologySpec
from wizard.model.assessment import JudgedTopology, Verdict
from wizard.model.configuration import ClusterConfiguration
from wizard.model.design import Design
from wizard.model.money import integer_cents
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.text import Text
from wizard.model.units import floor_exact


class _ClusterSearch(NamedTuple):
    """The inputs of the search for one cluster, and the function that evaluates a result to rank it."""

    cache: SearchCache
    backup: BackupPlan | None
    evaluate: Callable[[ClusterConfiguration], Design]


def propose_cluster(request: ClusterRequest, search: ProjectSearch) -> ClusterProposal:
    """Return the hardware for a request, or the reasons for none. The cluster has no site yet."""
    if request.fixed_nodes is not None:
        return _propose_fixed(request, search)
    if request.owned is not None:
        return _propose_extension(request, search)
    return _propose_new(request, search)


def _cluster_search(request: ClusterRequest, search: ProjectSearch) -> _ClusterSearch:
    if request.site is None:
        is_project = request.answers is search.cache.context.answers
        alone = search if is_project else _as_project(request, search.backup, search)
        return _ClusterSearch(alone.cache, alone.backup, lambda cluster: alone.design_of([ClusterProposal(cluster)]))
    context = search.cache.context
    plan = backup_for(request, search.backup, context)
    backup = plan, search.owned.backup or backup_configuration(search.backup, context)
    evaluate = partial(evaluate_site, request=request, backup=backup, context=search.context)
    return _ClusterSearch(SearchCache(request.context_in(context)), plan, evaluate)


def _as_project(request: ClusterRequest, backup: BackupPlan | None, search: ProjectSearch) -> ProjectSearch:
    return ProjectSearch.for_new_hardware(SearchCache(request.context_in(search.cache.context)), backup)


def _propose_new(request: ClusterRequest, search: ProjectSearch) -> ClusterProposal:
    pinned, context = request.answers.pinned, search.cache.context
    allowed = [kind for kind in TOPOLOGY_SPECS if kind.id in request.topologies]
    kinds = tuple([kind for kind in allowed if pinned in (None, kind.id)] or (allowed if request.site is None else ()))
    if not kinds:
        text = Text(
            "{topology} is not possible at this site.", topology=TOPOLOGY_LABELS[pinned or request.topologies[0]]
        )
        return ClusterProposal(None, (context.reason("cluster.nodes_minimum", text),))

    def compute() -> ClusterProposal:
        local = _cluster_search(request, search)
        if request.role == "main" and request.site is not None and request.count == 1:
            alone = _propose_main_cluster(request, kinds, search)
            if alone.cluster is not None and not local.evaluate(alone.cluster).blockers:
                return alone
        best = _best_new_cluster(kinds, local, search.max_cents if request.site is None else None)
        if best.cluster is not None or not search.accepts_closest:
            return best
        closest = list(filter(None, (closest_cluster(kind, local.cache, local.backup) for kind in kinds)))
        rank = partial(shortfall_rank, context=local.cache.context, preferred=request.preferred)
        return ClusterProposal(min(closest, key=lambda cluster: rank(local.evaluate(cluster)))) if closest else best

    if request.site is None:
        return compute()
    main_key = (request.alone_in(context.answers).answers, search.backup is None) if request.role == "main" else None
    key = site_key(request.answers, backup_for(request, search.backup, context)), main_key
    return cached_for_site((key, kinds, search.accepts_closest, request.preferred), context, compute)


def _propose_main_cluster(
    request: ClusterRequest, kinds: Sequence[TopologySpec], search: ProjectSearch
) -> ClusterProposal:
    """Return the cluster that the main site would get as the only one, so that further sites do not change it."""
    context = search.cache.context
    alone = request.alone_in(context.answers)
    cache = SearchCache(alone.context_in(context))
    project = ProjectSearch.for_new_hardware(cache, search.backup and planned_backup(cache))
    local = _ClusterSearch(cache, project.backup, lambda cluster: project.design_of([ClusterProposal(cluster)]))
    key = alone.answers, search.backup is None
    judged = [cached_for_site((key, kind), context, partial(_judge, kind, local, None)) for kind in kinds]
    return _first_ranked(judged, local)


def _best_new_cluster(kinds: Sequence[TopologySpec], search: _ClusterSearch, limit: int | None) -> ClusterProposal:
    """Return the best cluster. Once one meets the standard, the other topologies are searched up to a near tie."""
    judged, near_tie = [], search.cache.context.rules("standard.near_tie")
    for kind in kinds:
        judged.append(_judge(kind, search, limit))
        if (design := judged[-1].design) is not None and not unexplained_deviations(design) - {"subscription"}:
            cents = floor_exact(integer_cents(design.comparison_net) * (1 + near_tie))
            limit = min(cents, limit or cents)
    return _first_ranked(judged, search)


def _judge(kind: TopologySpec, search: _ClusterSearch, limit: int | None) -> JudgedTopology:
    cluster, reasons, candidates, *_ = search_new_cluster(kind, search.cache, search.backup, limit)
    if cluster is None:
        return JudgedTopology(kind.id, Verdict.EXCLUDED, reasons, None, candidates=candidates)
    return judge_topology(kind.id, search.evaluate(cluster), candidates)


def _first_ranked(judged: Sequence[JudgedTopology], search: _ClusterSearch) -> ClusterProposal:
    """Return the best cluster; if there is none, the first reason of each topology, or all of the only one."""
    candidates = sum(topology.candidates for topology in judged)
    for topology in rank_designs(judged, search.cache.context.rules):
        if topology.rank == 1 and topology.design is not None:
            return ClusterProposal(topology.design.configuration.clusters[0], (), candidates)
    first_reasons = dict.fromkeys(reason for topology in reversed(judged) for reason in topology.reasons[:1])
    return ClusterProposal(None, tuple(first_reasons) if len(judged) > 1 else judged[0].reasons, candidates)


def extension_search(request: ClusterRequest, search: ProjectSearch) -> ExtensionSearch:
    """Return the search for extensions of a request's owned servers."""
    key = request.site, len(request.rooms), request.topologies, request.answers.guests, request.answers.pins
    if key not in search.extension_searches:
        context = request.context_in(search.cache.context, has_vote=search.context.answers.quorum_host)
        limit = INFEASIBLE_CENTS if search.max_cents is None else search.max_cents
        search.extension_searches[key] = ExtensionSearch.of(request, context, search.context.catalogue, limit)
    return search.extension_searches[key]


def _propose_extension(request: ClusterRequest, search: ProjectSearch) -> ClusterProposal:
    """Return the cheapest extension. In a fleet, a site gets new servers if there is none, or if they cost less."""
    assert request.owned is not None
    owned = extension_search(request, search)
    plans = sorted(owned.cheapest_plans.values(), key=lambda plan: (plan.way != search.way, plan.cents))
    if request.site is not None and (not plans or plans[0].hardware_cents):
        new = _propose_new(replace(request, owned=None), search)
        if new.cluster is not None:
            new_cents = ExtensionPlan(new.cluster, owned.context, owned.existing, needs_rebuild=False).cents
            plans = [plan for plan in plans if plan.cents <= new_cents]
        if not plans:
            return new
    if not plans:
        return ClusterProposal(None)
    backup = backup_for(request, search.backup, search.context)
    plan = completed_plan(plans[0], backup, needs_subscriptions=request.owned.needs_subscriptions)
    return ClusterProposal(plan.hardware, plan=plan, ways=tuple(plan.way for plan in plans))


def _propose_fixed(request: ClusterRequest, search: ProjectSearch) -> ClusterProposal:
    """Return the configured servers in the topology with the fewest blockers, and then in the preferred one."""
    local, kept = _cluster_search(request, search), extension_search(request, search) if request.owned else None
    clusters = list(clusters_around(request, local.cache, local.backup, kept))
    if kept is not None and request.owned is not None:
        plans = (ExtensionPlan(cluster, kept.context, kept.existing, needs_rebuild=False) for cluster in clusters)
        subscribes = request.owned.needs_subscriptions
        clusters = [completed_plan(plan, local.backup, needs_subscriptions=subscribes).hardware for plan in plans]

    def rank(cluster: ClusterConfiguration) -> tuple[int, int]:
        return len(local.evaluate(cluster).blockers), [*request.preferred, cluster.topology].index(cluster.topology)

    return ClusterProposal(min(clusters, key=rank, default=None))
