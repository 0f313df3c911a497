"""A backup without a new server: on a machine that the customer provides, or only at a provider.

The offer states what it needs. How fast it restores is not known, so nothing is promised about that.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from wizard.engine.backup.datastore_drives import required_pool_bytes
from wizard.engine.backup.findings import (
    check_copy_window,
    encryption_advice,
    garbage_collection_advice,
    slow_provider_warning,
    tape_cable_advice,
)
from wizard.engine.backup.offsite import provider_line
from wizard.engine.backup.planning import cheapest_provider, required_hosted_units, stored_backups
from wizard.engine.backup.rule_321 import BackupCopies, check_copy_rule, count_copies
from wizard.engine.backup.server_selection import backup_server_cores, backup_server_memory
from wizard.engine.backup.spare_server import plan_spare_server
from wizard.engine.backup.tape_and_object_store import choose_backup_media
from wizard.engine.bill_item import BillItem
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.backup_storage import BackupMedia
from wizard.engine.licences.subscriptions import cheapest_subscription
from wizard.engine.requirements.context import Context
from wizard.model.inputs.held_subscriptions import count_keys
from wizard.model.labels.names import describe_retention, join_with_and
from wizard.model.parts.catalogue import Part
from wizard.model.results.backup import OutsideBackup, ProviderLine
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

_RULE = "backup.target"


class OutsideBackupPlan(NamedTuple):
    """The figures of such a backup, with what is bought for it and what the customer must know."""

    figures: OutsideBackup
    items: tuple[BillItem, ...]
    findings: tuple[Finding, ...]


def plan_outside_backup(context: Context, ledger: Ledger) -> OutsideBackupPlan | None:
    """Return the backup that the answers ask for in place of a new server, if they do."""
    answers = context.answers
    target = answers.outside_backup
    if target is None or not answers.buys_backup:
        return None
    interval = answers.required_backup_minutes
    stored, calculations = stored_backups(context, interval)
    ledger.add_calculations(calculations)
    uses_provider = target == "hosted" or (answers.offsite == "hosted" and not answers.air_gapped)
    line = provider_line(interval, context, ledger) if uses_provider else None
    keeps_up = line is not None and line.keeps_up
    media = BackupMedia()
    items = []
    findings: list[Finding] = []
    spare_drives: tuple[Text, ...] = ()
    capacity = 0
    required = answers.backup_capacity(stored.typical_bytes)
    if uses_provider:
        capacity = required
        items.append(_provider_item(capacity, context, ledger))
    if target == "existing":
        media = replace(choose_backup_media(stored.typical_bytes, context), cache=0)
        title = Text("Datastore of your backup server")
        capacity = ledger.record_amount("backup.pool_bytes", title, required_pool_bytes(required), "bytes")
        if not count_keys(answers.held_subscriptions, "pbs"):
            items.append(_subscription_item(context))
        items += _media_items(media)
        findings.append(_machine_prerequisite(capacity, context))
        if answers.spare_backup_servers:
            spare = plan_spare_server(answers.spare_backup_servers, capacity, context)
            items += spare.items
            findings += spare.findings
            spare_drives = spare.drives
        findings += _media_prerequisites(media, context)
    if line is not None:
        findings.append(_line_finding(line, stored.typical_bytes, context))
        findings += check_copy_window(interval, line.window_hours, context)
    if interval is not None:
        findings.append(garbage_collection_advice(interval, context))
    findings += _omitted_copies(media, context)
    findings += encryption_advice(context)
    held = BackupCopies(media, has_provider=keeps_up, is_only_remote=target == "hosted")
    copies = count_copies(held, context, ledger)
    findings += check_copy_rule(copies, central=False, context=context, has_slow_copy=line is not None and not keeps_up)
    figures = OutsideBackup(
        target=target,
        stored=stored,
        capacity_bytes=capacity,
        retention=describe_retention(answers.keep),
        copy_rule=copies,
        line=line,
        interval_minutes=interval,
        has_vms=bool(context.demand.backup_bytes),
        encrypted=bool(answers.backup.encrypted),
        spare_server_drives=spare_drives,
    )
    return OutsideBackupPlan(figures, tuple(items), tuple(findings))


def _provider_item(stored_bytes: int, context: Context, ledger: Ledger) -> BillItem:
    part = cheapest_provider(stored_bytes, context)
    if part is None:
        unpriced = Part(id="hosted-backup-on-request", vendor="generic", name="hosted-backup-on-request")
        purpose = Text("Backup at a provider: {size:size} for 12 months", size=stored_bytes)
        return BillItem(
            group="backup",
            part=unpriced,
            quantity=1,
            purpose=purpose,
            per="year",
            text=Text("Hosted Proxmox Backup Server, 1 year"),
        )
    title = Text("Storage units rented from the provider")
    units = ledger.record_amount(
        "backup.hosted_units", title, required_hosted_units(stored_bytes, part, context), "count"
    )
    purpose = Text("Backup at a provider: {size:sold} for 12 months", size=units * part.bytes)
    return BillItem(group="backup", part=part, quantity=units * MONTHS_PER_YEAR, purpose=purpose, per="year")


def _subscription_item(context: Context) -> BillItem:
    purpose = Text("For the backup server that you provide")
    part = cheapest_subscription(context, "pbs")
    if part is not None:
        return BillItem(group="subscriptions", part=part, quantity=1, purpose=purpose, per="year")
    level = context.answers.subscription_of("pbs")
    unpriced = Part(id=f"pbs-{level}", vendor="Proxmox Server Solutions", name=f"pbs-{level}")
    name = Text("Proxmox Backup Server {level}, 1 year", level=level.capitalize())
    return BillItem(group="subscriptions", part=unpriced, quantity=1, purpose=purpose, per="year", text=name)


def _media_items(media: BackupMedia) -> Iterator[BillItem]:
    if (tape := media.tape) is not None:
        yield BillItem("backup", tape.device, 1, Text("Tape copies"))
        yield BillItem("backup", tape.adapter, tape.adapter_count, Text("Connects the tape drives"))
        purpose = Text("{sets:set|sets} of {n:cartridge|cartridges}, without compression")
        purpose = purpose.filled(sets=tape.sets, n=tape.per_set)
        yield BillItem("backup", tape.media, tape.cartridge_count, purpose)
        if tape.cleaning is not None:
            yield BillItem("backup", tape.cleaning, 1, Text("Cleans the tape drives"))
    if (disks := media.removable) is not None:
        purpose = Text("{sets:set|sets} of {n:removable disk|removable disks}", sets=disks.sets, n=disks.per_set)
        yield BillItem("backup", disks.drive, disks.sets * disks.per_set, purpose)


def _machine_prerequisite(pool_bytes: int, context: Context) -> Finding:
    rules = context.rules
    text = Text(
        "You provide a machine outside the cluster for Proxmox Backup Server, with {cores:core|cores}, "
        "{memory:size} of memory and a datastore of {size:size} on redundant drives. Backups use the VM network."
    )
    if context.answers.spare_backup_servers:
        text = Text(
            "One of your present servers becomes the Proxmox Backup Server, once its VMs have been migrated. It needs "
            "{cores:core|cores}, {memory:size} of memory, its own boot drives and a datastore of {size:size}. Backups "
            "use the VM network."
        )
    text = text.filled(
        cores=backup_server_cores(context.answers.backup.streams or 0).value(rules),
        memory=backup_server_memory(pool_bytes).value(rules),
        size=pool_bytes,
    )
    return context.finding(Level.ADVICE, _RULE, text)


def _media_prerequisites(media: BackupMedia, context: Context) -> Iterator[Finding]:
    if media.tape is not None:
        text = Text("For the tape, that machine needs {n:free PCIe slot|free PCIe slots}.", n=media.adapter_slots)
        yield context.finding(Level.ADVICE, _RULE, text)
        yield tape_cable_advice(context)
    if media.removable is not None:
        text = Text("For the removable disks, that machine needs {n:free bay|free bays}.", n=media.removable.per_set)
        yield context.finding(Level.ADVICE, _RULE, text)


def _line_finding(line: ProviderLine, stored_bytes: int, context: Context) -> Finding:
    if not context.answers.groups:
        text = Text("The bandwidth to the provider depends on the VMs, which are not specified.")
        return context.finding(Level.ADVICE, _RULE, text)
    values = {"needed": line.mbps_needed, "hours": line.window_hours, "size": stored_bytes, "first": line.seed_bytes}
    if not line.keeps_up:
        return slow_provider_warning(line, context)
    text = Text(
        "The provider stores about {size:size}. Your Internet line must upload {needed:number} Mbit/s for "
        "{hours:hour|hours} a day. The first backup and a full restore each transfer about {first:size}."
    )
    return context.finding(Level.ADVICE, _RULE, text.filled(**values))


def _omitted_copies(media: BackupMedia, context: Context) -> Iterator[Finding]:
    """Report the requested copies that need a server which this backup does not have."""
    answers = context.answers
    backup = answers.backup
    omitted = set()
    if answers.offsite in ("one-way", "two-way") or (answers.offsite == "hosted" and answers.air_gapped):
        omitted.add(Text("a second backup server"))
    if backup.tape and media.tape is None:
        omitted.add(Text("tape"))
    if backup.removable and media.removable is None:
        omitted.add(Text("removable disks"))
    if backup.s3:
        omitted.add(Text("an object store"))
    if omitted:
        text = Text("Requested, but included only together with a new backup server: {copies}.")
        yield context.omission(f"{_RULE}/copies", text.filled(copies=join_with_and(sorted(omitted, key=str))))
