"""Whether today's VMs restart after each planned failure."""

from __future__ import annotations

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.compute.restart.planning import FailedRestart, Harm
from wizard.engine.requirements.context import Context
from wizard.engine.storage.pool_capacity import pool_capacities
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level

RESTART_RULE = "placement.failures"


def find_restart_failure(
    cluster: ResolvedCluster, context: Context, placements: GuestPlacements
) -> FailedRestart | None:
    """Return a planned failure after which a cluster cannot restart its VMs, however they are placed."""
    usable_bytes = None
    if cluster.shape.storage is StorageKind.ZFS:
        pools = pool_capacities(cluster, context)
        usable_bytes = None if pools is None else sum(pools)
    return placements.find_failed_restart(cluster, usable_bytes)


def restart_warning(failure: FailedRestart, context: Context) -> Finding:
    """Return the warning of a restart that fails."""
    key = RESTART_RULE if failure.harm is Harm.NO_ROOM else f"{RESTART_RULE}/without-ha"
    return context.finding(Level.WARNING, key, failure.text)
