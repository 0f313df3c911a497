"""Size and judge each topology with new hardware: one cluster for the whole project, or a fleet."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import joinable_rooms, with_joined_rooms
from wizard.engine.search.layout import Layout
from wizard.engine.search.project_search import ProjectSearch
from wizard.engine.search.standby_replication import size_layout
from wizard.engine.topologies.preconditions import check_single_site
from wizard.engine.topologies.spec import TopologySpec
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.findings import Reason
from wizard.model.values.judgement import Verdict
from wizard.model.values.text import Text


def size_topology(kind: TopologySpec, cache: SearchCache, backup: BackupPlan | None) -> JudgedTopology:
    """Size one cluster for the whole project."""
    layout = Layout.of(cache.context.answers, cache.context.rules, is_fleet=False)
    search = ProjectSearch(cache, backup, cache.context)
    layout = layout.changed(lambda request: request.narrowed([kind.id]))
    return size_layout(layout, search).judged_as(kind.id)


def size_fleet(cache: SearchCache, backup: BackupPlan | None, *, has_failover: bool = False) -> JudgedTopology:
    """Size a fleet; ``has_failover`` is whether one cluster for the whole project survives the loss of a site."""
    context = cache.context
    search = ProjectSearch.for_new_hardware(cache, backup)
    reasons: tuple[Reason, ...] = ()
    if has_one_place(context):
        return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, (_too_few_sites_reason(context),), None)
    for layout in fleet_layouts(context):
        joins_rooms = bool(layout.answers.rooms)
        exclusion = None if joins_rooms else fleet_exclusion_reason(context, has_failover)
        if exclusion is not None:
            reasons += (exclusion,)
            continue
        judged = size_layout(layout, search).judged_as(Topology.FLEET)
        if judged.design is None:
            reasons += judged.reasons
            continue
        if context.answers.survive_site_loss and not joins_rooms:
            return _exclude_for_manual_failover(replace(judged, reasons=reasons), context)
        return judged
    return JudgedTopology(Topology.FLEET, Verdict.EXCLUDED, reasons, None)


def fleet_layouts(context: Context, *, spans_rooms: bool = False) -> Iterator[Layout]:
    """Yield the ways to form a fleet in order of preference: with one cluster across the rooms, and without.

    The rooms are joined if a site loss must be survived, a stretch cluster is pinned, or ``spans_rooms`` says so.
    """
    answers = context.answers
    rooms = joinable_rooms(answers)
    is_pinned = answers.pins.topology is Topology.STRETCH_CEPH
    if rooms and (answers.survive_site_loss or is_pinned or spans_rooms):
        yield Layout.of(with_joined_rooms(answers, rooms), context.rules)
    if not (is_pinned and answers.pinned is Topology.FLEET):
        yield Layout.of(answers, context.rules)


def _exclude_for_manual_failover(judged: JudgedTopology, context: Context) -> JudgedTopology:
    """Exclude a fleet that must survive a site loss, because its failover is manual; the design is kept."""
    reason = context.reason(
        "cluster.stretch_nodes_per_site",
        Text("The loss of a site must be tolerated; its VMs are started manually at another site."),
    )
    return replace(judged, verdict=Verdict.EXCLUDED, reasons=(*judged.reasons, reason))


def fleet_exclusion_reason(context: Context, has_failover: bool) -> Reason | None:
    """Return the reason why the requirements rule out a fleet, if they do."""
    answers = context.answers
    if has_one_place(context):
        return _too_few_sites_reason(context)
    if len(answers.sites) == 1:
        return check_single_site(context)
    relies_on_backup = answers.survive_site_loss and answers.standby is None
    if relies_on_backup and answers.backup.product:
        text = Text("The loss of 1 site must be tolerated; in a fleet, this would depend on {product}.")
        return context.reason("cluster.stretch_nodes_per_site", text.filled(product=answers.backup.product))
    if relies_on_backup and not answers.backup_wanted and answers.outside_backup != "hosted":
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text("The loss of 1 site must be tolerated; without a backup at the other site, no VM can be restored."),
        )
    if answers.survive_site_loss and has_failover:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text(
                "The loss of 1 site must be tolerated; VMs do not fail over automatically between independent clusters."
            ),
        )
    return None


def has_one_place(context: Context) -> bool:
    """Return whether all VMs run in one cluster at one site."""
    return len(context.answers.sites) == 1 and not context.answers.needs_further_clusters


def _too_few_sites_reason(context: Context) -> Reason:
    return context.reason("fleet.enterprise_share", Text("A fleet needs at least 2 sites; the project has {n}.", n=1))


def has_site_failover(judged: Iterable[JudgedTopology]) -> bool:
    """Return whether one of these topologies restarts the guests of a lost site automatically."""
    return any(topology.design is not None and topology.design.recovery.site_loss_survived for topology in judged)
