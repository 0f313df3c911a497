"""Read a tool's sheet of datastores, which has a row for each datastore or for each host that mounts one."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from typing import Final

from wizard.inventory.reading.datastores import DatastoreKind, ImportedDatastore
from wizard.inventory.reading.guests import host_lookup_name, location_name
from wizard.inventory.reading.merging import AuditLevel, ImportAudit
from wizard.model.inputs.stored_inventory import Location
from wizard.model.parts.servers import ArrayAccess
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, MIB, TIB
from wizard.tables.columns.byte_sizes import MAX_BYTES, bytes_per_unit
from wizard.tables.columns.cells import FieldSheet, SheetRow, parse_bool
from wizard.tables.columns.headings import split_unit
from wizard.tables.columns.rows import is_total_row


def _with_units(*stems: str) -> tuple[str, ...]:
    return tuple(stem + unit for stem in stems for unit in ("mib", "mb", "gib", "gb", "tib", "tb", ""))


DATASTORE_COLUMNS: Final = {
    "name": ("name", "datastore", "datastorename", "devicename"),
    "type": ("type", "datastoretype", "devicetype"),
    "size": _with_units("capacity"),
    "used": _with_units("inuse", "consumed", "usedcapacity"),
    "free": _with_units("free", "freespace", "freecapacity"),
    "vms": ("#vmstotal", "vmstotal", "#vms", "vms", "vmcount"),
    "host_count": ("#hosts", "numberofhosts", "hostcount"),
    "hosts": ("hosts", "hostnames"),
    "host": ("host", "servername", "hostname"),
    "accessible": ("accessible",),
    "url": ("url",),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "site": ("datacenter", "datacentername"),
    "cluster": ("cluster", "clustername"),
}
_MAX_BOOT_DEVICE: Final = TIB
_MAX_USED_WITHOUT_VMS: Final = 16 * GIB
"""The file system's own data, logs and a few installation images."""
_SHARED_TYPES: Final = ("nfs", "vvol", "cluster", "shared")
_NUMBERED_DEVICE: Final = re.compile(r"(disk ?\d+)?")
_UNUSABLE: Final = Text("datastores that are inaccessible or have no capacity, left out: {count}")
_BOOT_DEVICES: Final = Text("small local datastores without VMs, left out: {count}")


def read_datastores(sheet: FieldSheet, audit: ImportAudit) -> tuple[ImportedDatastore, ...]:
    """Return the datastores that can hold VMs, and report the others."""
    found: list[ImportedDatastore] = []
    left_out: dict[tuple[AuditLevel, Text], list[int]] = {}
    for row in (row for row in sheet if not is_total_row(row.cells)):
        datastore = _parse_datastore(sheet, row)
        if datastore is None:
            left_out.setdefault(("warning", _UNUSABLE), []).append(row.number)
        elif _is_boot_device(sheet, row, datastore):
            left_out.setdefault(("info", _BOOT_DEVICES), []).append(row.number)
        else:
            found.append(datastore)
    for (level, text), rows in left_out.items():
        audit.add(level, sheet.table.name, text.filled(count=len(rows)), rows)
    datastores = _join_mounts(found) if sheet.has_field("host") else tuple(found)
    _note_unmatched_volumes(datastores, sheet, audit)
    return _without_unused_arrays(datastores, sheet, audit)


def _note_unmatched_volumes(datastores: tuple[ImportedDatastore, ...], sheet: FieldSheet, audit: ImportAudit) -> None:
    """Warn if shared volumes that only have a number may be counted once for each host."""
    numbered = [
        datastore
        for datastore in datastores
        if datastore.kind == "shared"
        and not datastore.is_key_global
        and _NUMBERED_DEVICE.fullmatch(datastore.name.casefold())
    ]
    if len(numbered) < 2:
        return
    if not (sheet.has_field("host") or sheet.has_field("hosts")):
        text = Text(
            "no column names the host, so shared volumes may be counted once for each host: check the capacity "
            "under Current setup"
        )
        audit.add("warning", sheet.table.name, text)
        return
    # Hosts that were sampled at different times report different used space for one volume.
    unmatched = {(datastore.capacity, datastore.hosts) for datastore in numbered if len(datastore.hosts) == 1}
    if len({capacity for capacity, _ in unmatched}) < len(unmatched):
        text = Text(
            "several hosts list shared volumes of the same size but with different used space, and all are counted: "
            "check the capacity under Current setup"
        )
        audit.add("warning", sheet.table.name, text)


def _without_unused_arrays(
    datastores: tuple[ImportedDatastore, ...], sheet: FieldSheet, audit: ImportAudit
) -> tuple[ImportedDatastore, ...]:
    """Leave out the shared datastores without VMs, such as those for backups or installation images."""
    unused = [datastore for datastore in datastores if datastore.kind == "shared" and datastore.vms == 0]
    if not unused or not any(datastore.vms for datastore in datastores):
        return datastores
    text = Text(
        "shared datastores without VMs, left out: {names}", names=join_first([datastore.name for datastore in unused])
    )
    audit.add("info", sheet.table.name, text)
    return tuple(datastore for datastore in datastores if datastore not in unused)


def _read_size(sheet: FieldSheet, row: SheetRow, field: str) -> int | None:
    """Return a size in bytes, rounded to whole MiB."""
    number = sheet.number(row, field)
    unit = split_unit(sheet.heading(field)).unit or "MiB"
    size = None if number is None else number * (bytes_per_unit(unit) or MIB)
    return round(size / MIB) * MIB if size is not None and 0 <= size <= MAX_BYTES else None


def _parse_datastore(sheet: FieldSheet, row: SheetRow) -> ImportedDatastore | None:
    def folded(field: str) -> str:
        return (sheet.text(row, field) or "").casefold()

    capacity = _read_size(sheet, row, "size")
    used = _read_size(sheet, row, "used")
    free = _read_size(sheet, row, "free")
    if not capacity or (folded("accessible") and parse_bool(folded("accessible")) is False):
        return None
    if used is None and free is not None and free <= capacity:
        used = capacity - free
    hosts = frozenset(host_lookup_name(name) for name in re.findall(r"[^,;\s]+", folded("hosts") or folded("host")))
    host_count = sheet.number(row, "host_count")
    if not host_count and folded("hosts"):
        host_count = len(hosts)
    name = folded("name")
    kind = _classify(folded("type"), name, has_one_host=host_count == 1)
    has_url = folded("url").startswith("ds://")
    if has_url:
        key = folded("url")
    elif sheet.has_field("host"):
        # Each host numbers its devices itself, and every cluster's vSAN has the same default name.
        is_named = kind != "hyper-converged" and not _NUMBERED_DEVICE.fullmatch(name)
        key = f"{capacity // GIB} {name if is_named else (used or 0) // GIB}"
    else:
        is_named = bool(name and (hosts or kind != "local"))
        key = f"{folded('vcenter')} {name} {'' if is_named else row.number}"
    site = location_name(sheet.text(row, "site") or "")
    cluster = location_name(sheet.text(row, "cluster") or "")
    access: ArrayAccess | None = "nfs" if folded("type").startswith("nfs") else None
    vms = sheet.number(row, "vms")
    return ImportedDatastore(
        key=key,
        is_key_global=has_url,
        kind=kind,
        capacity=capacity,
        used=None if used is None else min(used, capacity),
        hosts=hosts,
        location=Location(site, cluster),
        access=access,
        name=location_name(sheet.text(row, "name") or ""),
        vms=None if vms is None else max(0, round(vms)),
    )


def _classify(type_name: str, name: str, *, has_one_host: bool) -> DatastoreKind:
    if type_name.startswith("vsan") or ("vsan" in name and not type_name.startswith(("vmfs", "nfs", "local"))):
        return "hyper-converged"
    return "local" if type_name == "local" or (has_one_host and not type_name.startswith(_SHARED_TYPES)) else "shared"


def _is_boot_device(sheet: FieldSheet, row: SheetRow, datastore: ImportedDatastore) -> bool:
    vms = sheet.number(row, "vms")
    is_empty = vms == 0 if vms is not None else datastore.used is not None and datastore.used <= _MAX_USED_WITHOUT_VMS
    return datastore.kind == "local" and datastore.capacity <= _MAX_BOOT_DEVICE and is_empty


def _join_mounts(mounts: list[ImportedDatastore]) -> tuple[ImportedDatastore, ...]:
    """Join the rows in which several hosts list one shared datastore; equal rows of one host are different ones."""
    seen: Counter[tuple[str, frozenset[str]]] = Counter()
    joined: dict[tuple[str, frozenset[str] | None], ImportedDatastore] = {}
    for mount in mounts:
        seen[mount.key, mount.hosts] += 1
        key = f"{mount.key} {seen[mount.key, mount.hosts]}"
        owner = mount.hosts if mount.kind == "local" else None
        first = joined.get((key, owner), mount)
        joined[key, owner] = replace(first, key=key, hosts=first.hosts | mount.hosts, vms=mount.vms or first.vms)
    return tuple(joined.values())
