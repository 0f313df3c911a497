"""Size a fleet, with the cheapest replication to its standby site if it has one."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from wizard.engine.availability.site_recovery import check_site_targets
from wizard.engine.backup.plan import BackupPlan, plan_backup
from wizard.engine.choice.ranking import rank_key
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.evaluation.standby import start_duration
from wizard.engine.fleet.replication import (
    COMPATIBLE_TOPOLOGIES,
    data_loss,
    demand_of,
    link_violations,
    method_violations,
    plan_replication,
    record_links,
    replicated_groups,
    with_backup_sync,
)
from wizard.engine.fleet.sites import (
    replicated_guests,
    with_fleet_locations,
)
from wizard.engine.search.sites import excluded_fleet, prefix_reasons, size_sites
from wizard.model.assessment import JudgedTopology, Reason, Recovery, Verdict
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.project import Topology
from wizard.model.standby import REPLICATION_LABELS, ReplicationMethod
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_MINUTE, floor_exact


def size_fleet(context: Context, backup: BackupPlan | None, *, has_failover: bool = False) -> JudgedTopology:
    """Size a fleet and return its verdict; ``has_failover`` is whether one cluster survives the loss of a site."""
    if (reason := fleet_exclusion_reason(context, has_failover)) is not None:
        return excluded_fleet((reason,))
    backup = with_fleet_locations(backup, context.answers)
    if context.answers.standby is not None and replicated_guests(context.answers):
        judged = _size_with_standby(context, backup)
    else:
        judged = size_sites(context, backup, lambda _: tuple(Topology))
    return _exclude_for_manual_failover(judged, context) if context.answers.survive_site_loss else judged


def _size_with_standby(context: Context, backup: BackupPlan | None) -> JudgedTopology:
    """Return the cheapest fleet whose replication meets the site targets, or why each method misses them.

    If automatic failover is required but impossible, the RPO and RTO for a node are tried as the targets first.
    """
    answers = context.answers
    if answers.survive_site_loss and answers.site_rpo_minutes is None and answers.site_rto_minutes is None:
        stricter = replace(answers, site_rpo_minutes=answers.rpo_stated or None, site_rto_minutes=answers.rto_minutes)
        if stricter != answers and (
            design := (judged := _best_method(replace(context, answers=stricter), backup)).design
        ):
            return replace(judged, design=evaluate(design.configuration, context))
    return _best_method(context, backup)


def _best_method(context: Context, backup: BackupPlan | None) -> JudgedTopology:
    judged: dict[ReplicationMethod, JudgedTopology] = {}
    for method in COMPATIBLE_TOPOLOGIES:
        # A journal needs the same hardware as snapshots and slows down writes, so it is the last resort.
        if method != "rbd-journal" or judged["rbd-snapshot"].design is None:
            judged[method] = _size_method(method, context, backup)
    if sized := [fleet for fleet in judged.values() if fleet.design is not None]:
        return replace(min(sized, key=rank_key), candidates=sum(fleet.candidates for fleet in judged.values()))
    return excluded_fleet(
        reason
        for method, fleet in judged.items()
        for reason in prefix_reasons(REPLICATION_LABELS[method], fleet.reasons[:1])
    )


def _size_method(method: ReplicationMethod, context: Context, backup: BackupPlan | None) -> JudgedTopology:
    answers = context.answers
    if reasons := tuple(_method_exclusions(method, context, backup)):
        return excluded_fleet(reasons)
    if method == "backup-sync":
        backup = _with_standby_backup(context)
    ends = {*replicated_guests(answers), answers.standby and answers.standby.name}
    compatible = COMPATIBLE_TOPOLOGIES[method]
    return size_sites(context, backup, lambda site: compatible if site.name in ends else tuple(Topology), method)


def _method_exclusions(method: ReplicationMethod, context: Context, backup: BackupPlan | None) -> Iterator[Reason]:
    """Yield the reasons against a method that are known before any hardware is sized."""
    answers, ledger = context.answers, Ledger(context.rules)
    yield from method_violations(method, context)
    if method == "backup-sync" and (backup is None or backup.server is None):
        yield context.reason("backup.copies", Text("This needs a backup server at both sites; none is planned."))
    if answers.main_topology is not None and answers.main_topology not in COMPATIBLE_TOPOLOGIES[method]:
        text = Text("It does not work with the topology that the project specifies: {topology}.")
        yield context.reason("fleet.failover", text.filled(topology=TOPOLOGY_LABELS[answers.main_topology]))
    replication, guests = (
        plan_replication(method, 0, context),
        demand_of(replicated_groups(context), context).grown_guests,
    )
    loss, time = data_loss(replication, 0, context).value(context.rules), start_duration(guests).value(context.rules)
    best_case = Recovery(None, None, False, Text(""), site_rpo_minutes=loss, site_rto_minutes=time)
    yield from (context.reason(found.rule, found.text) for found in check_site_targets(best_case, context))
    synced = with_backup_sync(context) if method == "backup-sync" else context
    yield from link_violations(record_links(replication, synced, ledger), context)


def _with_standby_backup(context: Context) -> BackupPlan | None:
    """Return backup servers for two sites that restore the replicated guests within the site RTO, if any can."""
    rto, rate = context.answers.site_rto_minutes, 0
    if rto is not None:
        seconds = max(1, floor_exact(rto - context.rules("standby.decision_minutes"))) * SECONDS_PER_MINUTE
        rate = -(-demand_of(replicated_groups(context), context).disk_bytes // seconds)
    return plan_backup(SearchCache(with_backup_sync(context)), rate)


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
    sites = len(answers.sites)
    if sites < 2:
        return context.reason(
            "fleet.enterprise_share", Text("A fleet needs at least 2 sites; the project has {n}.", n=sites)
        )
    relies_on_backup = answers.survive_site_loss and answers.standby is None
    if relies_on_backup and answers.backup.product:
        text = Text("The loss of 1 site must be tolerated; in a fleet, this would depend on {product}.")
        return context.reason("cluster.stretch_nodes_per_site", text.filled(product=answers.backup.product))
    if relies_on_backup and not answers.backup_wanted:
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


def has_site_failover(judged: Iterable[JudgedTopology]) -> bool:
    """Return whether one of these topologies restarts the guests of a lost site automatically."""
    return any(topology.design is not None and topology.design.recovery.site_loss_survived for topology in judged)
