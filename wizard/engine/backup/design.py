"""Figures of a design's backup servers: stored data, durations and copies."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from wizard.engine.backup.copies import copy_rule
from wizard.engine.backup.datastore import chunk_rule, special_needed, usable_bytes
from wizard.engine.backup.extras import BackupPlan, hosted_units
from wizard.engine.backup.media import HELD, cartridges_per_set, disks_per_set
from wizard.engine.backup.offsite import offsite
from wizard.engine.backup.server import BackupServer, cores_needed, memory_needed
from wizard.engine.backup.stored import gaps_days, used_bytes
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.topologies.pairs import link_between
from wizard.model.backup import BackupDesign, ObjectCopy, OffsiteCopy, RemovableCopy, TapeCopy
from wizard.model.names import called
from wizard.model.text import Text
from wizard.model.units import BITS_PER_BYTE, GB, MB, SECONDS_PER_HOUR, SECONDS_PER_MINUTE, whole

WINDOW = (
    "ceil(data / servers * change / min(gbps * giga / bits * link_share, streams * ingest, drives * chunks) / minute)"
)
RESTORE = "ceil(data / servers / min(gbps * giga / bits * link_share, rate, drives * chunks) / minute)"
RESTORE_ONTO = (
    "ceil(data / min(target, servers * min(gbps * giga / bits * link_share, rate, drives * chunks)) / minute)"
)
"""Restore time when the write rate of the nodes' drives is known."""
VERIFY = "ceil(stored / min(drives * chunks, threads * thread) / minute)"
TAPE_HOURS = "ceil(stored / min(mb_s * mega, disks * chunks) / hour)"


def meeting_gbps(ports: Mapping[str, int], context: Context, sites: int = 1) -> int:
    """Return the speed between the backup servers and nodes with these port speeds by network [Gbit/s].

    Without a backup network the existing switches limit it; with one, only the link between two sites does.
    """
    if "backup" not in ports:
        lan = whole(context.answers.switch_gbps)
        return min(ports.get("production", lan), lan)
    line = link_between(context) if sites > 1 else None
    return ports["backup"] if line is None or line.gbps is None else min(ports["backup"], max(1, whole(line.gbps)))


def backup_design(
    plan: BackupPlan,
    context: Context,
    ledger: Ledger,
    node_gbps: int | None = None,
    target: int | None = None,
    fleet: bool = False,
) -> BackupDesign | None:
    """Calculate the figures of the backup servers.

    Times are lower bounds at the planned rates; ``minutes`` are whole and rounded up.

    Parameters
    ----------
    node_gbps
        Speed at which the nodes send backups; see :func:`backup_link_gbps`.
    target
        Write rate of the nodes' drives [bytes/s], if known.
    fleet
        Whether branches send their backups to headquarters.
    """
    server = plan.server
    if server is None:
        return None
    ledger.add(plan.calculations)
    copy = _offsite(server, plan, context, ledger, fleet)
    beside = _side_by_side(server, plan, ledger)
    asked, gbps = context.answers.backup, _speed(server, node_gbps, ledger)
    return BackupDesign(
        gbps=gbps,
        servers=beside if plan.places == 1 else plan.servers,
        side_by_side=beside,
        snapshots_kept=ledger.figure(
            "backup.snapshots_kept",
            Text("Backups kept per VM"),
            "sum(periods)",
            "backups",
            {"periods": ([one for one in context.answers.keep.model_dump().values() if one], "backups")},
        ),
        stored=plan.stored,
        usable_bytes=ledger.amount(
            "backup.usable_bytes", Text("Backup capacity per server"), usable_bytes(server.store.pool), "bytes"
        ),
        layout=f"{server.store.groups} × {server.store.layout} ({server.store.width})",
        offsite=context.answers.offsite,
        **_times(server, plan, gbps, target, context, ledger),
        **_machine(server, context, ledger),
        oldest_days=ledger.figure(
            "backup.oldest_days",
            Text("Age of the oldest backup"),
            "sum(gaps)",
            "days",
            {"gaps": (gaps_days(context.answers.keep, context.rules), "days")},
        ),
        encrypted=asked.encrypted,
        domains=asked.domains,
        domains_cost_bytes=_domains(context, ledger),
        offsite_copy=copy,
        tape=_tape(server, plan, ledger),
        removable=_removable(plan, ledger),
        object_store=ObjectCopy(plan.stored.typical_bytes, plan.media.cache) if asked.s3 else None,
        copy_rule=copy_rule(plan, _keeps_up(copy), context, ledger),
    )


def _speed(server: BackupServer, node_gbps: int | None, ledger: Ledger) -> int:
    ports = [kind.gbps for _, kind in server.network.ports] + ([] if node_gbps is None else [node_gbps])
    title = Text("Link speed between nodes and backup server")
    return ledger.figure("backup.gbps", title, "min(ports)", "gbps", {"ports": (ports, "gbps")})


def _side_by_side(server: BackupServer, plan: BackupPlan, ledger: Ledger) -> int:
    return ledger.figure(
        "backup.side_by_side",
        Text("Backup servers sharing a site’s VMs"),
        "ceil(stored / (usable - cache))",
        "servers",
        {
            "stored": (plan.stored.typical_bytes, "bytes"),
            "usable": (server.usable, "bytes"),
            "cache": (plan.media.cache, "bytes"),
        },
    )


def _times(
    server: BackupServer,
    plan: BackupPlan,
    gbps: int,
    target: int | None,
    context: Context,
    ledger: Ledger,
) -> dict[str, int]:
    demand = context.demand
    limits = {
        "drives": (server.store.drives, "drives"),
        "gbps": (gbps, "gbps"),
        "giga": (GB, ""),
        "bits": (BITS_PER_BYTE, ""),
        "minute": (SECONDS_PER_MINUTE, "s"),
    }
    onto = {} if target is None else {"target": (target, "bytes/s")}
    restore = "backup.rate_restore_hdd" if server.store.drive.kind == "hdd" else "backup.rate_restore_flash"
    times: dict[str, int] = {
        "backup_window_minutes": ledger.figure(
            "backup.backup_window_minutes",
            Text("Daily backup duration"),
            WINDOW,
            "minutes",
            {
                "data": (demand.disk_bytes, "bytes"),
                "servers": (plan.each, "servers"),
                "change": (context.answers.daily_change, "share"),
                "streams": (context.answers.backup.streams, "streams"),
                **limits,
            },
            ingest="backup.rate_ingest",
            chunks=chunk_rule(server.store.drive),
            link_share="backup.link_share",
        )
    }
    for key, title, data, servers in (
        ("restore_largest_minutes", Text("Restore of the largest VM"), demand.largest_disk_bytes, 1),
        ("restore_all_minutes", Text("Restore of all VMs"), demand.disk_bytes, plan.each),
    ):
        times[key] = ledger.figure(
            f"backup.{key}",
            title,
            RESTORE if target is None else RESTORE_ONTO,
            "minutes",
            {"data": (data, "bytes"), "servers": (servers, "servers"), **limits, **onto},
            rate=restore,
            link_share="backup.link_share",
            chunks=chunk_rule(server.store.drive),
        )
    times["verify_minutes"] = _verification(server, plan, ledger)
    return times


def _verification(server: BackupServer, plan: BackupPlan, ledger: Ledger) -> int:
    return ledger.figure(
        "backup.verify_minutes",
        Text("Verification of all backups"),
        VERIFY,
        "minutes",
        {
            "stored": (plan.share, "bytes"),
            "drives": (server.store.drives, "drives"),
            "minute": (SECONDS_PER_MINUTE, "s"),
        },
        chunks=chunk_rule(server.store.drive),
        threads="backup.verify_threads",
        thread="backup.verify_rate",
    )


def _machine(server: BackupServer, context: Context, ledger: Ledger) -> dict[str, Any]:
    asked = context.answers.backup
    special = None
    if server.store.special is not None:
        special = ledger.amount(
            "backup.special_needed_bytes",
            Text("Metadata mirror for the hard disks"),
            special_needed(server.store.pool, asked.domains),
            "bytes",
        )
    return {
        "cores_needed": ledger.amount(
            "backup.cores_needed", Text("Backup server cores"), cores_needed(asked.streams), "cores"
        ),
        "memory_needed_bytes": ledger.amount(
            "backup.memory_needed_bytes", Text("Backup server memory"), memory_needed(server.store.pool), "bytes"
        ),
        "special_needed_bytes": special,
    }


def _domains(context: Context, ledger: Ledger) -> int:
    return ledger.figure(
        "backup.domains_cost_bytes",
        Text("Extra space for separate keys or datastores"),
        "ceil(data / compression * (1 / max(1, dedup / domains) - 1 / max(1, dedup)))",
        "bytes",
        {"data": (used_bytes(context), "bytes"), "domains": (context.answers.backup.domains, "")},
        compression="backup.compression",
        dedup="backup.dedup",
    )


def _offsite(
    server: BackupServer, plan: BackupPlan, context: Context, ledger: Ledger, fleet: bool
) -> OffsiteCopy | None:
    mode = context.answers.offsite
    if plan.hosted is not None:
        units = hosted_units(plan.stored.typical_bytes, plan.hosted)
        ledger.amount("backup.hosted_units", Text("Storage units rented from the provider"), units, "count")
    elif mode == "hosted":
        mode = "one-way"
    elif mode == "none" and fleet:
        mode = "many-to-one"
    elif mode == "none" and context.answers.backup.s3:
        mode = "object"
    if mode == "none":
        return None
    # If all servers are at one location there is no server to pull from, so the other sites push their backups.
    sync = "push" if plan.places == 1 else context.answers.backup.sync
    return offsite(mode, sync, server, context, ledger)


def _keeps_up(copy: OffsiteCopy | None) -> bool:
    return copy is None or copy.mbps_stated is None or copy.mbps_stated >= copy.mbps_needed


def _tape(server: BackupServer, plan: BackupPlan, ledger: Ledger) -> TapeCopy | None:
    chosen, stored = plan.media.tape, plan.share
    if chosen is None:
        return None
    per_set = ledger.amount(
        "backup.tape.per_set",
        Text("Cartridges per tape set"),
        cartridges_per_set(stored, chosen.media.native_bytes),
        "cartridges",
    )
    ledger.figure(
        "backup.tape.cartridges",
        Text("Cartridges for all tape sets"),
        "per_set * sets * servers",
        "cartridges",
        {"per_set": per_set, "sets": (chosen.sets, "sets"), "servers": (plan.each, "servers")},
    )
    hours = ledger.figure(
        "backup.tape.job_hours",
        Text("Time to write a tape set"),
        TAPE_HOURS,
        "hours",
        {
            "stored": (stored, "bytes"),
            "mb_s": (chosen.device.mb_s, "MB/s"),
            "mega": (MB, ""),
            "disks": (server.store.drives, "drives"),
            "hour": (SECONDS_PER_HOUR, "s"),
        },
        chunks=chunk_rule(server.store.drive),
    )
    return TapeCopy(
        chosen.device.id,
        called(chosen.device),
        chosen.device.drives,
        chosen.media.id,
        called(chosen.media),
        per_set,
        chosen.sets,
        hours,
        chosen.by_hand,
    )


def _removable(plan: BackupPlan, ledger: Ledger) -> RemovableCopy | None:
    chosen = plan.media.removable
    if chosen is None:
        return None
    per_set = ledger.amount(
        "backup.removable.per_set",
        Text("Disks per removable set"),
        disks_per_set(plan.share, chosen.drive.bytes),
        "disks",
    )
    usable = ledger.figure(
        "backup.removable.usable_bytes",
        Text("Backup capacity per removable disk set"),
        HELD,
        "bytes",
        {"per_set": per_set, "disk": (chosen.drive.bytes, "bytes")},
        fill="backup.fill_limit",
    )
    return RemovableCopy(chosen.drive.id, called(chosen.drive), per_set, chosen.sets, usable)
