"""Whether the customer's array has the space to migrate its VMs from another hypervisor."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.evaluation.runway import context_after_months
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import stored_bytes
from wizard.engine.requirements.usage_sizing import allocated_disk, allocated_disk_bytes
from wizard.model.inputs.project import ExternalStorage
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact

MIGRATION_RULE = "existing.reinstallation"
_FILE_STORAGE = ("nfs", "cifs")


def check_migration_to_new_servers(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Check an array that new servers take over. With reused servers, this is part of their reinstallation."""
    answers = context.answers
    if cluster.external is None or not (answers.storage and answers.changes_hypervisor) or answers.is_standby:
        return
    if not any(group.owned for group in cluster.hardware.groups) and context.demand.disk_bytes:
        yield from check_space_to_migrate(cluster.external, context_after_months(context, 0))


def check_space_to_migrate(system: ExternalStorage, context: Context, used: int | None = None) -> Iterator[Finding]:
    """Compare the free space with today's disks at their full size; ``used`` is the reported use [bytes]."""
    data = context.demand.disk_bytes
    largest = context.demand.largest_disk_bytes
    if system.kind not in _FILE_STORAGE:
        # Shared LVM reserves each disk in full, also if the sizing counts only the used space.
        data = max(data, allocated_disk_bytes(context.answers.groups))
        largest = max([largest, *map(allocated_disk, context.answers.groups)])
    if system.may_have_more and system.kind not in _FILE_STORAGE:
        # An export shows only the datastores, and not the array's unassigned space.
        text = Text(
            "Proxmox VE cannot use existing volumes such as VMFS. The migration needs at least {size:size} of "
            "unassigned space on the storage system, or interim storage.",
            size=largest,
        )
        yield context.finding(Level.WARNING, f"{MIGRATION_RULE}/unassigned-space", text)
        return
    free = max(0, system.usable - (system.other_data or 0) - (used or stored_bytes(context.answers)))
    if free < largest:
        text = Text("The storage has {free:size} free; copying the largest VM needs {size:size}. Plan interim storage.")
        yield context.finding(Level.WARNING, f"{MIGRATION_RULE}/free-space", text.filled(free=free, size=largest))
    elif data and system.kind not in _FILE_STORAGE:
        rounds = ceil_exact(Fraction(data, free))
        if rounds == 1:
            text = Text(
                "Proxmox VE cannot use existing volumes such as VMFS. We assume that {size:size} of the storage system "
                "is unassigned; free space inside a datastore does not count. With less, the migration needs several "
                "rounds or interim storage.",
                size=data,
            )
            yield context.advice("limit", f"{MIGRATION_RULE}/one-round", text)
            return
        text = Text(
            "Proxmox VE cannot use existing volumes such as VMFS. With {free:size} free, {size:size} of VM disks move "
            "to new volumes in at least {n:round|rounds}. Free space inside a datastore does not count: check the "
            "storage system.",
            free=free,
            size=data,
            n=rounds,
        )
        yield context.finding(Level.WARNING, f"{MIGRATION_RULE}/rounds", text)
