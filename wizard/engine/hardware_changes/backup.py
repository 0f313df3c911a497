"""Change the server model or the drives of the backup servers."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from wizard.engine.backup.planning import plan_backup, resolve_backup
from wizard.engine.bill_edits.quantity import with_backup
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.completion.wiring import in_platform
from wizard.engine.compute.fitting_products import backup_with_fitting_options, with_fitting_options
from wizard.engine.hardware_changes.cluster_edit import Reasons
from wizard.engine.hardware_changes.machines import with_dependent_parts
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import takeover_sites
from wizard.engine.violations.assembly import machine_faults, part_text
from wizard.engine.violations.backup import backup_violations
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.labels.pin_table import backup_values
from wizard.model.parts.catalogue import Platform
from wizard.model.parts.configuration import BackupConfiguration, Configuration
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def set_backup_part(
    configuration: Configuration, pin: str, part: str, context: Context
) -> tuple[Configuration, Reasons]:
    """Return the hardware with a part in its backup servers. Their other part stays if they still hold the backups.

    Drives do not stay if they would need further servers of the chosen model, and other drives would need fewer.
    """
    backup = configuration.backup
    chosen = context.catalogue.parts[part]
    assert backup is not None
    reason = Text("needed for {asked}", asked=part_text(chosen))
    if isinstance(chosen, Platform):
        servers = with_fitting_options(in_platform(backup.servers, chosen, context.catalogue), context)
        moved = backup.changed(servers=with_dependent_parts(servers, StorageKind.ZFS, context))
        if _fault(moved := backup_with_fitting_options(moved, context), context) is None:
            return configuration.changed(backup=_with_equal_copy(moved, backup, context)), {}
    changed = _planned_with({**backup_values(configuration), pin: part}, backup, context)
    may_replace_drives = isinstance(chosen, Platform) and context.answers.backup_drive is None
    if changed is None or (may_replace_drives and changed.count > backup.count):
        anew = _planned_with({**dict.fromkeys(BACKUP_PINS), pin: part}, backup, context)
        if changed is None or (anew is not None and anew.count < changed.count):
            changed = anew
    if changed is None:
        raise InputFault(Text("No backup server with this part holds the backups."))
    changed = _with_equal_copy(changed, backup, context)
    return with_backup(configuration, changed, context), dict.fromkeys(BACKUP_PINS, reason)


def _planned_with(pins: Mapping[str, Any], backup: BackupConfiguration, context: Context) -> BackupConfiguration | None:
    """Return the backup with servers that are planned for these pins; None if no such servers suffice."""
    plan = plan_backup(SearchCache(replace(context, answers=replace(context.answers, **pins))))
    if plan is None or plan.server is None:
        return None
    servers = plan.server.machine.changed(count=plan.servers_per_location * backup.equal_locations)
    ported = servers.with_ports_of(backup.servers)
    servers = servers if any(machine_faults(ported, StorageKind.ZFS, context)) else ported
    changed = backup_with_fitting_options(backup.changed(servers=servers), context)
    return changed if _fault(changed, context) is None else None


def _with_equal_copy(
    changed: BackupConfiguration, before: BackupConfiguration, context: Context
) -> BackupConfiguration:
    """Repeat a change at a site that takes over VMs, if its servers differed from the first only in their ports."""
    if before.offsite is None or not takeover_sites(context.answers):
        return changed
    copy = before.offsite.servers
    if before.servers.with_ports_of(copy) != copy:
        return changed
    servers = with_fitting_options(changed.servers.with_ports_of(copy), context)
    repeated = changed.with_new_servers([changed.servers, servers])
    return repeated if _fault(repeated, context) is None else changed


def _fault(backup: BackupConfiguration, context: Context) -> Text | None:
    """Return why the servers at the first location do not suffice; None if they do."""
    local = backup.changed(hosted=())
    return next((reason.text for reason in backup_violations(local, resolve_backup(local, context), context)), None)
