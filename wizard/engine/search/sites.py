"""Size the sites of a fleet: the cheapest node or cluster at each, with central backup."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.backup.plan import BackupPlan, backup_configuration, with_ports_of
from wizard.engine.bill.companion_products import with_offline_mirror
from wizard.engine.choice.ranking import judge_topology, rank_designs, unexplained_deviations
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.choice.tie_breaker import with_quorum_host
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.evaluation.design import build_design
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.fleet.replication import (
    plan_replication,
)
from wizard.engine.fleet.sites import (
    build_site_context,
    cached_for_site,
    guests_by_site,
    site_answers,
    site_backup,
    workload_key,
)
from wizard.engine.search.cluster import ClusterSearch, size_cluster
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.quorum import has_qdevice_vote
from wizard.engine.topologies.spec import TopologySpec
from wizard.engine.topologies.stretch import STRETCH
from wizard.model.assessment import Design, JudgedTopology, Reason, Verdict
from wizard.model.configuration import ClusterConfiguration, Configuration
from wizard.model.money import integer_cents
from wizard.model.progress import report_progress
from wizard.model.project import GuestGroup, Site, Topology
from wizard.model.standby import ReplicationMethod
from wizard.model.text import Text
from wizard.model.units import floor_exact

SiteTopologies = Callable[[Site], Container[Topology]]
"""Returns the topologies that a site may have."""


class _SizedSite(NamedTuple):
    """The best cluster of a site, or the reasons for none."""

    cluster: ClusterConfiguration | None
    reasons: tuple[Reason, ...]
    candidates: int


def excluded_fleet(reasons: Iterable[Reason]) -> JudgedTopology:
    return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, tuple(reasons), None)


def size_sites(
    context: Context, backup: BackupPlan | None, allowed: SiteTopologies, method: ReplicationMethod | None = None
) -> JudgedTopology:
    """Return the fleet with the best allowed cluster at each site."""
    answers, clusters = context.answers, []
    by_workload: dict[object, _SizedSite] = {}
    sites = occupied_sites(answers)
    for number, (site, groups) in enumerate(with_checkpoints(sites)):
        report_progress(number / len(sites))
        kinds = tuple(kind for kind in site_topologies(site, answers) if kind.id in allowed(site))
        if (key := (workload_key(site, groups, answers), kinds)) not in by_workload:
            by_workload[key] = _size_site_once(site, groups, kinds, backup, context)
        if (cluster := by_workload[key].cluster) is None:
            return excluded_fleet(prefix_reasons(site.name, by_workload[key].reasons))
        if method is not None and site == answers.standby:
            cluster = cluster.changed(replication=plan_replication(method, 0, context))
        clusters.append(cluster.changed(site=site.name))
    design = evaluate_fleet(clusters, backup, context)
    return judge_topology(Topology.FLEET, design, sum(site.candidates for site in by_workload.values()))


def site_topologies(site: Site, answers: Answers) -> tuple[TopologySpec, ...]:
    """Return the topologies that a site can have: the pinned one at headquarters, else all of a single site."""
    pinned = answers.main_topology if site is answers.headquarters else None
    return tuple(kind for kind in TOPOLOGY_SPECS if kind is not STRETCH and pinned in (None, kind.id))


def _size_site_once(
    site: Site,
    groups: tuple[GuestGroup, ...],
    kinds: Sequence[TopologySpec],
    backup: BackupPlan | None,
    context: Context,
) -> _SizedSite:
    def compute() -> _SizedSite:
        judged = size_site(site_search(site, groups, backup, context), kinds)
        cluster = None if judged.design is None else judged.design.configuration.clusters[0]
        return _SizedSite(cluster, judged.reasons, judged.candidates)

    answers = site_answers(site, groups, context)
    return cached_for_site(kinds, answers, site_backup(site, backup, context), context, compute)


def occupied_sites(answers: Answers) -> list[tuple[Site, tuple[GuestGroup, ...]]]:
    """Return the sites that get servers, with their guests: those with guests, or all in a project without any."""
    return [(site, groups) for site, groups in guests_by_site(answers) if groups or not answers.groups]


def evaluate_fleet(clusters: Sequence[ClusterConfiguration], backup: BackupPlan | None, context: Context) -> Design:
    """Evaluate the proposed clusters of all sites together with the backup servers and, if needed, a QDevice host."""
    if central := [cluster for cluster in clusters if cluster.site == context.answers.headquarters.name]:
        backup = with_ports_of(central[0], backup, SearchCache(context))
    configuration = Configuration(backup=backup_configuration(backup, context)).changed(clusters=tuple(clusters))
    if any(has_qdevice_vote(cluster) for cluster in clusters):
        configuration = with_quorum_host(configuration, context)
    configuration = with_offline_mirror(configuration, context)
    return evaluate(configuration, context)


def site_search(
    site: Site, groups: tuple[GuestGroup, ...], backup: BackupPlan | None, context: Context
) -> ClusterSearch:
    """Return the search for the cluster of one site."""
    cache, plan = SearchCache(build_site_context(site, groups, context)), site_backup(site, backup, context)
    backup_hardware = backup_configuration(backup, context)

    def evaluate_cluster(cluster: ClusterConfiguration) -> Design:
        return build_design(Configuration(clusters=(cluster,)), plan, cache.context, cache.placements, backup_hardware)

    return ClusterSearch(cache, plan, evaluate_cluster)


def size_site(search: ClusterSearch, kinds: Sequence[TopologySpec]) -> JudgedTopology:
    """Return the best topology of one site, or the first exclusion reason of each topology."""
    judged, limit, rules = [], None, search.cache.context.rules
    for kind in kinds:
        judged.append(size_cluster(kind, *search, limit))
        if (design := judged[-1].design) is not None and not unexplained_deviations(design) - {"subscription"}:
            cents = floor_exact(integer_cents(design.comparison_net) * (1 + rules("standard.near_tie")))
            limit = min(cents, limit or cents)
    best = next((topology for topology in rank_designs(judged, rules) if topology.rank == 1), None)
    if best is not None:
        return replace(best, candidates=sum(topology.candidates for topology in judged))
    return excluded_fleet(dict.fromkeys(reason for topology in reversed(judged) for reason in topology.reasons[:1]))


def prefix_reasons(label: Text | str, reasons: tuple[Reason, ...]) -> tuple[Reason, ...]:
    return tuple(
        Reason(reason.rule, Text("{site}: {reason}", site=label, reason=reason.text), reason.source)
        for reason in reasons
    )
