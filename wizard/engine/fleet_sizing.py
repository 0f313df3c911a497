"""Size a fleet: the cheapest node or cluster per site, under Datacenter Manager, with central backup."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.backup.plan import BackupPlan, backup_configuration, with_ports_of
from wizard.engine.choice.ranking import judge_topology, rank_designs, unexplained_deviations
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.design import build_design
from wizard.engine.evaluate import evaluate
from wizard.engine.fleet.sites import (
    build_site_context,
    guests_by_site,
    site_backup,
    with_fleet_locations,
    workload_key,
)
from wizard.engine.sizing import ClusterSearch, explain_missing_backup, size_cluster
from wizard.engine.tie_breaker import with_quorum_host
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.topologies.quorum import needs_qdevice
from wizard.model.assessment import Design, JudgedTopology, Reason, Verdict
from wizard.model.configuration import ClusterConfiguration, Configuration
from wizard.model.money import integer_cents
from wizard.model.project import GuestGroup, Site, Topology
from wizard.model.text import Text
from wizard.model.units import floor_exact


def size_fleet(context: Context, backup: BackupPlan | None, *, has_stretch: bool = False) -> JudgedTopology:
    """Size a fleet and return its verdict; ``has_stretch`` is whether a stretch cluster meets the requirements."""
    if (reason := fleet_exclusion_reason(context, has_stretch)) is not None:
        return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, (reason,), None)
    backup = with_fleet_locations(backup, context.answers)
    clusters: list[ClusterConfiguration] = []
    by_workload: dict[object, JudgedTopology] = {}
    for site, groups in occupied_sites(context.answers):
        key = workload_key(site, groups, context.answers)
        if key not in by_workload:
            by_workload[key] = size_site(site_search(site, groups, backup, context))
        if (design := by_workload[key].design) is None:
            reasons = _prefix_with_site(site, by_workload[key].reasons)
            return replace(by_workload[key], id=Topology.FLEET, reasons=reasons)
        clusters.append(design.configuration.clusters[0].changed(site=site.name))
    design = evaluate_fleet(clusters, backup, context)
    judged = judge_topology(Topology.FLEET, design, sum(topology.candidates for topology in by_workload.values()))
    return _exclude_for_manual_failover(judged, context) if context.answers.survive_site_loss else judged


def occupied_sites(answers: Answers) -> list[tuple[Site, tuple[GuestGroup, ...]]]:
    """Return the sites that get servers, with their guests: those with guests, or all in a project without any."""
    return [(site, groups) for site, groups in guests_by_site(answers) if groups or not answers.groups]


def evaluate_fleet(clusters: Sequence[ClusterConfiguration], backup: BackupPlan | None, context: Context) -> Design:
    """Evaluate the proposed clusters of all sites together with the backup servers and, if needed, a QDevice host."""
    if central := [cluster for cluster in clusters if cluster.site == context.answers.headquarters.name]:
        backup = with_ports_of(central[0], backup, SearchCache(context))
    configuration = Configuration(backup=backup_configuration(backup, context)).changed(clusters=tuple(clusters))
    if any(needs_qdevice(cluster.nodes) for cluster in clusters):
        configuration = with_quorum_host(configuration, context)
    return explain_missing_backup(evaluate(configuration, context), backup, context)


def site_search(
    site: Site, groups: tuple[GuestGroup, ...], backup: BackupPlan | None, context: Context
) -> ClusterSearch:
    """Return the search for the cluster of one site."""
    cache, plan = SearchCache(build_site_context(site, groups, context)), site_backup(site, backup, context)
    backup_hardware = backup_configuration(backup, context)

    def evaluate_cluster(cluster: ClusterConfiguration) -> Design:
        return build_design(Configuration(clusters=(cluster,)), plan, cache.context, cache.placements, backup_hardware)

    return ClusterSearch(cache, plan, evaluate_cluster)


def size_site(search: ClusterSearch) -> JudgedTopology:
    """Return the best topology of one site, or the first exclusion reason of each topology."""
    judged, limit, rules = [], None, search.cache.context.rules
    for kind in TOPOLOGY_SPECS:
        judged.append(size_cluster(kind, *search, limit))
        if (design := judged[-1].design) is not None and not unexplained_deviations(design) - {"subscription"}:
            cents = floor_exact(integer_cents(design.comparison_net) * (1 + rules("standard.near_tie")))
            limit = min(cents, limit or cents)
    best = next((topology for topology in rank_designs(judged, rules) if topology.rank == 1), None)
    if best is not None:
        return replace(best, candidates=sum(topology.candidates for topology in judged))
    reasons = tuple(reason for topology in judged for reason in topology.reasons[:1])
    return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, reasons, None)


def _exclude_for_manual_failover(judged: JudgedTopology, context: Context) -> JudgedTopology:
    """Exclude a fleet that must survive a site loss, because its failover is manual; the design is kept."""
    reason = context.reason(
        "cluster.stretch_nodes_per_site",
        Text("The loss of a site must be tolerated; its VMs are restored manually at another site."),
    )
    return replace(judged, verdict=Verdict.EXCLUDED, reasons=(*judged.reasons, reason))


def fleet_exclusion_reason(context: Context, has_stretch: bool) -> Reason | None:
    """Return the reason why the requirements rule out a fleet, if they do."""
    answers = context.answers
    sites = len(answers.sites)
    if sites < 2:
        return context.reason(
            "fleet.enterprise_share", Text("A fleet needs at least 2 sites; the project has {n}.", n=sites)
        )
    if answers.survive_site_loss and answers.backup.product:
        text = Text("The loss of 1 site must be tolerated; in a fleet, this would depend on {product}.")
        return context.reason("cluster.stretch_nodes_per_site", text.filled(product=answers.backup.product))
    if answers.survive_site_loss and not answers.backup_wanted:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text("The loss of 1 site must be tolerated; without a backup at the other site, no VM can be restored."),
        )
    if answers.survive_site_loss and has_stretch:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text(
                "The loss of 1 site must be tolerated; VMs do not fail over automatically between independent clusters."
            ),
        )
    return None


def _prefix_with_site(site: Site, reasons: tuple[Reason, ...]) -> tuple[Reason, ...]:
    return tuple(
        Reason(reason.rule, Text("{site}: {reason}", site=site.name, reason=reason.text), reason.source)
        for reason in reasons
    )
