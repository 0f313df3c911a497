"""Recovery from a node failure: data loss (RPO) and the time until the guests run again (RTO)."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from wizard.engine.availability.site_recovery import sync_schedule_inputs, with_automatic_failover
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.restart_time import (
    GUEST_STARTS_FORMULA,
    guest_start_inputs,
    ha_restart_minutes,
    restart_minutes,
)
from wizard.engine.topologies.zfs_replication import replication_interval_minutes, replication_transfer
from wizard.model.results.backup_coverage import full_restore_title
from wizard.model.results.design import Recovery, RecoveryPart
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text
from wizard.model.values.units import BITS_PER_BYTE, GB, MB, SECONDS_PER_MINUTE

RESTORE_FORMULA = "ceil(repair + data / min(gbps * giga / bits * link_share, rate, drives * chunks) / minute)"
RESTORE_WITH_TARGET_FORMULA = (
    "ceil(repair + data / min(gbps * giga / bits * link_share, rate, drives * chunks, target) / minute)"
)
"""Restore time when the write rate of the target drives is known."""
REMOTE_RESTORE_FORMULA = "ceil(repair + data / compression * bits / (mbps * mega * link_share) / minute)"


@dataclass(frozen=True, slots=True)
class RestoreSource:
    """The datastore that a lost node is restored from, either on the local network or at another site."""

    flash: bool
    drives: int
    gbps: int
    remote: bool = False
    mbps: Fraction | None = None
    """Bandwidth to a remote datastore, if known."""
    target_rate: int | None = None
    """Write rate of the target drives [bytes/s], if known."""
    interval_minutes: int | None = None
    """Time between backups, if they run more often than usual."""


def ha_restarts_guests(shape: Shape, context: Context) -> bool:
    """Return whether HA restarts a failed node's guests: there are HA guests and spare capacity for them."""
    return context.answers.ha and shape.failures > 0 and context.demand.uses_ha


def _restarts_manually(shape: Shape, context: Context) -> bool:
    return shape.failures > 0 and context.answers.restarts_manually


def meets_rto(shape: Shape, context: Context) -> bool:
    """Return whether a shape's restart meets the RTO; shapes without one are checked on their design."""
    required = context.answers.rto_minutes
    if required is None:
        return True
    if not ha_restarts_guests(shape, context) and not _restarts_manually(shape, context):
        return True
    return bool(restart_minutes(shape, context).value(context.rules) <= required)


def rto_violation(result: Recovery, context: Context) -> Reason | None:
    """Return the reason for excluding a design whose recovery time exceeds the requirement, if it does."""
    required = context.answers.rto_minutes
    if required is None or result.rto_minutes is None or result.rto_minutes <= required:
        return None
    return context.reason(
        "recovery.repair_minutes",
        Text(
            "VMs must recover within {asked:minutes}; after a node failure, recovery takes {minutes:minutes}. {how}",
            asked=required,
            minutes=result.rto_minutes,
            how=result.text,
        ),
    )


def compute_recovery(shape: Shape, source: RestoreSource | None, context: Context, ledger: Ledger) -> Recovery:
    """Calculate the data loss and recovery time of a design.

    Parameters
    ----------
    shape
        Topology and node count.
    source
        The location of the backups; None without a backup server.
    """
    if shape.nodes == 1:
        return _single_node_recovery(shape, source, context, ledger)
    if _restarts_manually(shape, context):
        return _manual_recovery(shape, context, ledger)
    if not ha_restarts_guests(shape, context):
        return _recovery_without_ha(shape, context, ledger)
    minutes = ledger.record_amount(
        "recovery.rto_minutes",
        Text("Time until a failed node’s VMs are running again"),
        ha_restart_minutes(shape, context),
        "minutes",
    )
    parts = _restart_parts(shape, context, ledger)
    if shape.storage is StorageKind.ZFS:
        loss = _replication_loss(context, ledger)
        parts = (*_replication_loss_parts(loss, context), *parts)
        text = Text("HA restarts the VMs; changes since the last replication are lost.")
    else:
        loss = ledger.record_fraction("recovery.rpo_minutes", Text("Data loss"), "0", "minutes")
        text = Text("HA restarts the VMs; no written data is lost.")
    recovery = Recovery(loss, minutes, site_loss_survived=False, text=text, parts=parts)
    return recovery if shape.sites == 1 else with_automatic_failover(recovery, ledger)


def _restart_parts(shape: Shape, context: Context, ledger: Ledger) -> tuple[RecoveryPart, ...]:
    """Return the phases of an HA restart in chronological order."""
    release = ledger.record_fraction(
        "recovery.release_seconds",
        Text("Until the failed node’s VMs are released"),
        "release",
        "s",
        release="recovery.release_s",
    )
    master = ledger.record_fraction(
        "recovery.master_seconds",
        Text("Extra wait if the failed node was the HA master"),
        "master",
        "s",
        master="recovery.master_s",
    )
    rounds = ledger.record_fraction(
        "recovery.rounds_seconds", Text("HA manager cycles"), "rounds", "s", rounds="recovery.rounds_s"
    )
    starts = ledger.record_fraction(
        "recovery.start_seconds",
        Text("Starting the VMs, a limited number at a time per node"),
        GUEST_STARTS_FORMULA,
        "s",
        guest_start_inputs(shape, context),
        start="recovery.guest_start_s",
        workers="recovery.workers",
    )
    return (
        RecoveryPart("rto", Text("Until the failed node’s VMs are released"), release),
        RecoveryPart("rto", Text("Extra wait if the failed node was the HA master"), master),
        RecoveryPart("rto", Text("HA manager cycles"), rounds),
        RecoveryPart("rto", Text("Starting the VMs, a limited number at a time per node"), starts),
    )


def _replication_loss_parts(loss: Fraction, context: Context) -> tuple[RecoveryPart, ...]:
    interval = _replication_interval(context)
    return (
        RecoveryPart("rpo", Text("Replication interval"), interval * SECONDS_PER_MINUTE),
        RecoveryPart("rpo", Text("Transfer time of one replication run"), (loss - interval) * SECONDS_PER_MINUTE),
    )


def _node_data_loss(shape: Shape, context: Context, ledger: Ledger) -> tuple[Fraction, tuple[RecoveryPart, ...]]:
    """Return the data that a cluster loses with a node [minutes], and its breakdown."""
    if shape.storage is not StorageKind.ZFS:
        return ledger.record_fraction("recovery.rpo_minutes", Text("Data loss"), "0", "minutes"), ()
    loss = _replication_loss(context, ledger)
    return loss, _replication_loss_parts(loss, context)


def _manual_recovery(shape: Shape, context: Context, ledger: Ledger) -> Recovery:
    """Return the recovery of a cluster without HA that has room for the guests of a failed node."""
    title = Text("Time until a failed node’s VMs are running again")
    minutes = ledger.record_amount("recovery.rto_minutes", title, restart_minutes(shape, context), "minutes")
    loss, parts = _node_data_loss(shape, context, ledger)
    restart = RecoveryPart("rto", Text("Manual restart on another node"), Fraction(minutes * SECONDS_PER_MINUTE))
    text = Text("An administrator, who must be on call, starts the VMs on another node; no written data is lost.")
    if shape.storage is StorageKind.ZFS:
        text = Text(
            "An administrator, who must be on call, starts the VMs on another node; changes since the last "
            "replication are lost."
        )
    return Recovery(loss, minutes, site_loss_survived=False, text=text, parts=(*parts, restart), manual_restart=True)


def _recovery_without_ha(shape: Shape, context: Context, ledger: Ledger) -> Recovery:
    """Return the recovery of a cluster whose guests wait for the repair of their node."""
    minutes = _record_repair_time(ledger)
    loss, parts = _node_data_loss(shape, context, ledger)
    text = Text(
        "Without HA, a failed node’s VMs stay down until it is repaired, or are started manually where there is "
        "capacity."
    )
    if context.answers.ha and shape.failures:
        text = Text("No VM is allowed to restart elsewhere: VMs stay down until their node is repaired.")
    elif context.answers.ha:
        text = Text(
            "No node has spare capacity for another node’s VMs: they stay down until it is repaired, or are started "
            "manually."
        )
    return Recovery(loss, minutes, site_loss_survived=False, text=text, parts=(*parts, _repair_part(minutes)))


def _repair_part(minutes: int) -> RecoveryPart:
    return RecoveryPart("rto", Text("Server repair"), Fraction(minutes * SECONDS_PER_MINUTE))


def _record_repair_time(ledger: Ledger) -> int:
    return ledger.record_figure(
        "recovery.rto_minutes",
        Text("Server repair"),
        "ceil(repair)",
        "minutes",
        repair="recovery.repair_minutes",
    )


def _replication_interval(context: Context) -> Fraction:
    """Return the replication interval [minutes]; the shortest possible one if none meets the RPO."""
    return replication_interval_minutes(context) or context.rules("replication.interval_minimum")


def _replication_loss(context: Context, ledger: Ledger) -> Fraction:
    interval = _replication_interval(context)
    minutes = ledger.record_amount(
        "recovery.transfer_minutes",
        Text("Transfer time of one replication run"),
        replication_transfer(context, interval),
        "minutes",
    )
    return ledger.record_fraction(
        "recovery.rpo_minutes",
        Text("Data loss: interval plus transfer time"),
        "interval + transfer",
        "minutes",
        {"interval": (interval, "minutes"), "transfer": minutes},
    )


def _single_node_recovery(shape: Shape, source: RestoreSource | None, context: Context, ledger: Ledger) -> Recovery:
    if shape.storage is StorageKind.EXTERNAL:
        loss = ledger.record_fraction("recovery.rpo_minutes", Text("Data loss"), "0", "minutes")
        text = Text(
            "The data remains on the storage system; the VMs stay down until the repair is complete, or are started "
            "manually on another server."
        )
        minutes = _record_repair_time(ledger)
        return Recovery(loss, minutes, site_loss_survived=False, text=text, parts=(_repair_part(minutes),))
    if source is None:
        return _recovery_without_backup_server(context, ledger)
    return _recovery_by_restore(source, context, ledger)


def _recovery_without_backup_server(context: Context, ledger: Ledger) -> Recovery:
    """Return the recovery of a single node whose restore time is unknown, or that has no backup at all."""
    product = context.answers.backup.product
    loss = None
    if product:
        text = Text("The server is repaired, then restored with {product}, whose schedule and speed are unknown.")
        text = text.filled(product=product)
    elif context.answers.outside_backup is not None:
        text = Text("The server is repaired, then the VMs are restored from a backup whose speed is unknown.")
        loss = _record_backup_age(context.answers.required_backup_minutes, ledger)
    else:
        text = Text("Without a backup, nothing can be restored if the node is lost.")
    return Recovery(rpo_minutes=loss, rto_minutes=None, site_loss_survived=False, text=text)


def _recovery_by_restore(source: RestoreSource, context: Context, ledger: Ledger) -> Recovery:
    if source.remote:
        age = _record_remote_backup_age(source.interval_minutes, context, ledger)
    else:
        age = _record_backup_age(source.interval_minutes, ledger)
    if source.remote and source.mbps is None:
        text = Text("The server is repaired, then restored over the inter-site link, whose speed is unknown.")
        return Recovery(rpo_minutes=age, rto_minutes=None, site_loss_survived=False, text=text)
    minutes = _restore_minutes(source, context, ledger)
    text = Text("The server is repaired, then the VMs are restored from backup.")
    return Recovery(age, minutes, site_loss_survived=False, text=text, parts=_restore_parts(age, minutes, context))


def _record_backup_age(interval: int | None, ledger: Ledger) -> Fraction:
    key = "recovery.rpo_minutes"
    title = Text("Data loss: since the last backup")
    if interval is None:
        return ledger.record_fraction(key, title, "interval", "minutes", interval="recovery.backup_interval_minutes")
    return ledger.record_fraction(key, title, "interval", "minutes", {"interval": (interval, "minutes")})


def _record_remote_backup_age(interval: int | None, context: Context, ledger: Ledger) -> Fraction:
    """Record the age of the newest complete backup at another site, which may take the link's whole window.

    The backup is written over the link, so no local run precedes the transfer as in ``backup_sync_loss``.
    """
    minutes = interval or context.rules("recovery.backup_interval_minutes")
    title = Text("Data loss: interval plus transfer time")
    inputs = {name: value for name, value in sync_schedule_inputs(minutes, context).items() if name != "day"}
    formula = "interval + min(interval, window * hour)"
    return ledger.record_fraction("recovery.rpo_minutes", title, formula, "minutes", inputs)


def _restore_parts(loss: Fraction, minutes: int, context: Context) -> tuple[RecoveryPart, ...]:
    repair = context.rules("recovery.repair_minutes")
    return (
        RecoveryPart("rpo", Text("Maximum time since the last backup"), loss * SECONDS_PER_MINUTE),
        RecoveryPart("rto", Text("Server repair"), repair * SECONDS_PER_MINUTE),
        RecoveryPart(
            "rto", full_restore_title(context.demand.backed_up is not None), (minutes - repair) * SECONDS_PER_MINUTE
        ),
    )


def _restore_minutes(source: RestoreSource, context: Context, ledger: Ledger) -> int:
    inputs: dict[str, tuple[Any, str]] = {
        "data": (context.demand.backup_bytes, "bytes"),
        "bits": (BITS_PER_BYTE, ""),
        "minute": (SECONDS_PER_MINUTE, "s"),
    }
    title = Text("Server repair and restore of all VMs")
    if context.demand.backed_up is not None:
        title = Text("Server repair and restore of all backed-up VMs")
    if source.remote:
        return ledger.record_figure(
            "recovery.rto_minutes",
            title,
            REMOTE_RESTORE_FORMULA,
            "minutes",
            {**inputs, "mbps": (source.mbps, "Mbit/s"), "mega": (MB, "")},
            repair="recovery.repair_minutes",
            compression="backup.compression",
            link_share="offsite.link_share",
        )
    inputs |= {"drives": (source.drives, "drives"), "gbps": (source.gbps, "gbps"), "giga": (GB, "")}
    if source.target_rate is not None:
        inputs["target"] = (source.target_rate, "bytes/s")
    return ledger.record_figure(
        "recovery.rto_minutes",
        title,
        RESTORE_FORMULA if source.target_rate is None else RESTORE_WITH_TARGET_FORMULA,
        "minutes",
        inputs,
        repair="recovery.repair_minutes",
        link_share="backup.link_share",
        rate="backup.rate_restore_flash" if source.flash else "backup.rate_restore_hdd",
        chunks="backup.rate_chunk_flash" if source.flash else "backup.rate_chunk_hdd",
    )
