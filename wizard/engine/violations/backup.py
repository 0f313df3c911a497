"""Violations of backup servers that are too small or cannot be built."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.backup.media import cartridges_per_set, disks_per_set
from wizard.engine.backup.plan import BackupPlan, required_hosted_units
from wizard.engine.backup.server import backup_server_memory
from wizard.engine.demand.context import Context
from wizard.engine.topologies.spec import StorageKind
from wizard.engine.violations.assembly import part_text
from wizard.engine.violations.cluster import standalone_violations
from wizard.model.catalogue import Part
from wizard.model.configuration import BackupConfiguration
from wizard.model.findings import Reason
from wizard.model.node_group import total_count
from wizard.model.text import Text


def backup_violations(
    hardware: BackupConfiguration | None, plan: BackupPlan | None, context: Context
) -> Iterator[Reason]:
    """Yield the reasons why the backup servers of a configuration do not suffice."""
    if hardware is None or plan is None or plan.server is None:
        return
    rules, server, stored = context.rules, plan.server, plan.bytes_per_server
    yield from standalone_violations(hardware.servers, StorageKind.ZFS, context, plan.media.adapter_slots)
    if (missing := stored + plan.media.cache - server.usable_bytes) > 0:
        text = Text("The backup server is short of {size:size} of backup capacity.", size=missing)
        yield context.reason("backup.fill_limit", text)
    if (missing := backup_server_memory(server.store.pool_bytes).value(rules) - hardware.servers.memory_bytes) > 0:
        yield context.reason(
            "backup.memory_per_tib", Text("The backup server is short of {size:size} of memory.", size=missing)
        )
    media: list[tuple[str, Part, int, int]] = []
    if (tape := plan.media.tape) is not None and hardware.tape is not None:
        per_set = cartridges_per_set(stored, tape.media.native_bytes or 1).value(rules)
        media.append(("tape.fill", tape.media, per_set * tape.sets, total_count(hardware.tape.cartridges)))
    if (disks := plan.media.removable) is not None:
        per_set = disks_per_set(stored, disks.drive.bytes).value(rules)
        media.append(("backup.fill_limit", disks.drive, per_set * disks.sets, total_count(hardware.removable)))
    if plan.hosted is not None:
        units = required_hosted_units(plan.stored.typical_bytes, plan.hosted).value(rules)
        media.append(("backup.offsite_copies", plan.hosted, units, total_count(hardware.hosted)))
    for rule, part, needed, there in media:
        if needed > there:
            text = Text("Backup copies: {n} × {part} are needed; the configuration has {there}.")
            yield context.reason(rule, text.filled(n=needed, part=part_text(part), there=there))
