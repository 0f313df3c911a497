"""Hard requirements shared by several topologies; each check returns an exclusion reason or None."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.capacity import external
from wizard.engine.demand.context import Context
from wizard.engine.topologies.restart import least_restart_minutes
from wizard.model.assessment import Reason
from wizard.model.project import ExternalStorage, Topology
from wizard.model.text import Text
from wizard.model.units import count


def collect(*found: Reason | None) -> tuple[Reason, ...]:
    """Return the given reasons without the None values."""
    return tuple(reason for reason in found if reason is not None)


def no_ha(context: Context) -> Reason | None:
    """Return a reason if HA is required, which a single node cannot provide."""
    if not context.answers.ha:
        return None
    return context.reason(
        "cluster.nodes_minimum",
        Text(
            "HA is required, which needs {fewest:node|nodes}, or two with a QDevice; this topology has one.",
            fewest=context.rules("cluster.nodes_minimum"),
        ),
    )


def drives_survive(context: Context, tolerated: int) -> Reason | None:
    """Return a reason if a node's storage tolerates fewer drive failures than required."""
    asked = context.answers.disk_failures
    if tolerated >= asked:
        return None
    return context.reason(
        "default.disk_failures",
        Text(
            "Drive failures to be tolerated per node: {asked}; this storage tolerates {tolerated}.",
            asked=asked,
            tolerated=tolerated,
        ),
    )


def one_site(context: Context) -> Reason | None:
    """Return a reason if guests run at several sites or a site loss must be survived."""
    sites = context.answers.occupied
    if sites > 1:
        return context.reason(
            "cluster.latency_supported_ms",
            Text("The project has {sites:site|sites} with VMs; this topology serves one.", sites=sites),
        )
    if context.answers.survive_site_loss:
        return context.reason(
            "cluster.stretch_nodes_per_site",
            Text(
                "The loss of a site must be tolerated: this requires two sites and a tie-breaker, but this topology "
                "has only one site."
            ),
        )
    return None


def restore_is_enough(context: Context) -> Reason | None:
    """Return a reason if restoring from the last backup, the only other copy, cannot meet the RPO."""
    answers = context.answers
    if answers.rpo_minutes is None:
        return None
    interval = context.rules("recovery.backup_interval_minutes")
    if not answers.backup_wanted:
        return context.reason(
            "recovery.backup_interval_minutes",
            Text(
                "Data loss must not exceed {rpo:minutes}; with a single copy and no backup, all data would be lost.",
                rpo=answers.rpo_minutes,
            ),
        )
    if interval <= answers.rpo_minutes:
        return None
    return context.reason(
        "recovery.backup_interval_minutes",
        Text(
            "Data loss must not exceed {rpo:minutes}; a restore loses up to {interval:minutes}.",
            rpo=answers.rpo_minutes,
            interval=interval,
        ),
    )


def recovers_in_time(context: Context, rule_id: str, least_minutes: Fraction, text: Text) -> Reason | None:
    """Return a reason, worded by ``text``, if the shortest possible recovery exceeds the RTO."""
    asked = context.answers.rto_minutes
    if asked is None or least_minutes <= asked:
        return None
    return context.reason(rule_id, text.filled(asked=asked, least=count(least_minutes)))


def repaired_in_time(context: Context) -> Reason | None:
    """Return a reason if the repair of a single node exceeds the RTO."""
    text = Text("VMs must recover within {asked:minutes}; repairing the only node takes {least:minutes}.")
    return recovers_in_time(context, "recovery.repair_minutes", context.rules("recovery.repair_minutes"), text)


def fails_over_in_time(context: Context) -> Reason | None:
    """Return a reason if an HA restart, or a repair without HA or spare capacity, exceeds the RTO."""
    if not context.answers.ha or not context.answers.node_failures:
        text = Text(
            "VMs must recover within {asked:minutes}; without HA and failover capacity, they wait {least:minutes} for "
            "a failed node to be repaired."
        )
        return recovers_in_time(context, "recovery.repair_minutes", context.rules("recovery.repair_minutes"), text)
    text = Text("VMs must recover within {asked:minutes}; this takes at least {least:minutes}.")
    return recovers_in_time(context, "recovery.release_s", least_restart_minutes().value(context.rules), text)


def store(context: Context) -> ExternalStorage | None:
    """Return the largest existing storage that is suitable for the guests' disks."""
    fit = (one for one in context.answers.storage if unfit(one, context) is None)
    return max(fit, key=lambda one: held(one, context), default=None)


def _fails_alone(one: ExternalStorage, context: Context) -> bool:
    """Return whether a non-redundant storage conflicts with HA, unless a shared topology is pinned.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Requirements: shared storage, hardware redundancy.
    """
    insists = context.answers.pinned in (Topology.TWO_NODE_SHARED, Topology.CLUSTER_SHARED)
    return one.redundant is False and context.answers.ha and not insists


def held(store: ExternalStorage, context: Context) -> int:
    """Return the guest data that an existing storage is planned to hold [bytes]."""
    return external.usable(store.kind, store.usable, context.rules, other_bytes=store.other_data or 0).usable_bytes


def unfit(one: ExternalStorage, context: Context) -> Reason | None:
    """Return a reason if an existing storage is unsuitable for the guests' disks."""
    if one.kind == "sas-enclosure":
        text = Text(
            "A SAS enclosure without controllers is not a storage system: it provides no RAID that nodes can share."
        )
        return context.reason("external.controllers", text)
    if _fails_alone(one, context):
        text = Text(
            "HA needs storage that survives a controller failure; the existing storage has only one controller."
        )
        return context.reason("external.controllers", text)
    holds = held(one, context)
    if holds >= context.demand.disk_bytes:
        return None
    return context.reason(
        "lvm.external.fill_limit",
        Text(
            "External storage is required for {needed:size} of VM disks; the largest existing system provides "
            "{holds:size}.",
            needed=context.demand.disk_bytes,
            holds=holds,
        ),
    )


def not_kept(context: Context) -> Reason | None:
    """Return the reason why the largest existing storage is not used; None if the customer has none."""
    largest = max(context.answers.storage, key=lambda one: held(one, context), default=None)
    return None if largest is None else unfit(largest, context)


def node_failures_at_most(context: Context, most: int) -> Reason | None:
    """Return a reason if more node failures are required than the topology tolerates."""
    asked = context.answers.node_failures
    if asked <= most:
        return None
    return context.reason(
        "cluster.nodes_minimum",
        Text(
            "The project must tolerate the failure of {asked:node|nodes}; this topology tolerates {most}.",
            asked=asked,
            most=most,
        ),
    )


def nodes_allowed(context: Context, fewest: int) -> Reason | None:
    """Return a reason if the smallest shape exceeds the customer's limit on nodes per site."""
    most = context.answers.nodes_maximum
    if fewest <= most:
        return None
    return context.reason(
        "cluster.nodes_minimum",
        Text(
            "At least {fewest:node per site is|nodes per site are} required; at most {most:is|are} allowed.",
            fewest=fewest,
            most=most,
        ),
    )
