"""Read the hosts in vHost and check the guests against them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from wizard.inventory.formats.rvtools.rows import VmRecord, mib_to_bytes
from wizard.inventory.reading.columns.detected_columns import PERCENT_FIELDS, ColumnDetection
from wizard.inventory.reading.equipment import read_host_ports
from wizard.inventory.reading.guests import host_lookup_name, location_name, sanitise_name, short_host_name
from wizard.inventory.reading.hosts import ImportedHost, build_host_load
from wizard.inventory.reading.merging import ImportAudit, hashed_key
from wizard.inventory.reading.utilisation import read_percentages
from wizard.model.imported.column_meanings import REASON_HEADING, ColumnCertainty
from wizard.model.parts.servers import ArrayAccess, HostLoad
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet, SheetRow, normalise_heading, parse_bool
from wizard.tables.columns.numbers import Number

VHOST = {
    "name": ("host", "name"),
    "vcenter": ("visdkuuid", "vcenteruuid", "visdkserver"),
    "cluster": ("cluster",),
    "sockets": ("#cpu", "numcpu", "cpusockets", "#sockets"),
    "per_socket": ("corespercpu", "corespersocket"),
    "cores": ("#cores", "numcpucores", "cores"),
    "memory": ("#memory", "memory", "memorysize", "memorymib", "memorymb"),
    "maintenance": ("inmaintenancemode",),
    "cpu": ("cpumodel",),
    "threaded": ("htactive",),
    "model": ("model",),
    "vendor": ("vendor",),
    "datacenter": ("datacenter",),
    "speed": ("speed", "cpumhz"),
    "cpu_use": ("cpuusage%", "overallcpuusage"),
    "memory_use": ("memoryusage%", "overallmemoryusage"),
    "version": ("esxversion", "esxiversion", "fullname"),
}
VHBA = {"host": ("host",), "type": ("type",), "status": ("status",)}
_ADAPTER_TYPES: dict[str, ArrayAccess] = {"fibrechannel": "fc", "iscsi": "iscsi"}
"""In order of preference. A SAS adapter proves nothing, since local drives use one too."""
_BYTES_THRESHOLD = 1 << 27
"""A host with that many MiB would have 128 TiB of memory; some exports write bytes here."""


def read_hosts(
    sheet: FieldSheet, adapters: FieldSheet | None, audit: ImportAudit, storage_adapters: FieldSheet | None = None
) -> tuple[ImportedHost, ...]:
    """Return every listed host, including those without guests or in maintenance mode."""
    hosts: list[ImportedHost] = []
    ports = (
        {hashed_key("host", *host): host_ports for host, host_ports in read_host_ports(adapters).items()}
        if adapters
        else {}
    )
    access = _read_array_access(storage_adapters) if storage_adapters else {}
    notes: dict[str, list[int]] = {name: [] for name in _NOTE_TEXTS}
    for row, load in zip(sheet, _read_loads(sheet, audit), strict=True):
        name = sheet.text(row, "name")
        if name is None:
            continue
        host = _parse_host(sheet, row, name, notes)
        own_ports = ports.get(host.key) or ports.get(hashed_key("host", "", name.casefold()), ())
        hosts.append(replace(host, load=load, ports=own_ports, array_access=access.get(host.lookup_name)))
        if parse_bool(sheet.cell(row, "maintenance")):
            notes["maintenance"].append(row.number)
    for kind, rows in notes.items():
        if rows:
            level = "info" if kind == "maintenance" else "warning"
            audit.add(level, "vHost", _NOTE_TEXTS[kind].filled(count=len(rows)), rows)  # type: ignore[arg-type]
    if any(sheet.cells("speed")):
        text = Text("“{heading}” is left out: processors are compared by model and cores, not by clock speed")
        audit.add("info", "vHost", text.filled(heading=sheet.heading("speed")))
    return tuple(hosts)


def _read_array_access(sheet: FieldSheet) -> dict[str, ArrayAccess]:
    """Return how each host reaches block storage, by its adapters that have a link."""
    found: dict[str, ArrayAccess] = {}
    for adapter, access in _ADAPTER_TYPES.items():
        for row in sheet:
            is_connected = (sheet.text(row, "status") or "online").casefold() == "online"
            if is_connected and normalise_heading(sheet.text(row, "type") or "").startswith(adapter):
                found.setdefault(host_lookup_name(sheet.text(row, "host") or ""), access)
    return found


def _read_loads(sheet: FieldSheet, audit: ImportAudit) -> list[HostLoad | None]:
    """Return each row's load at the time of the export."""
    # Not a fixed layout: RVTools writes whole percentages, so 0.17 is a cell that a spreadsheet shows as 17 %.
    columns = ColumnDetection(sheet.table)
    for name in filter(sheet.has_field, PERCENT_FIELDS):
        columns.assign(sheet.columns[name][0], name, REASON_HEADING, ColumnCertainty.CERTAIN)
    percentages = zip(*(read_percentages(columns, name, audit) for name in PERCENT_FIELDS), strict=True)
    return [build_host_load(cpu, memory, "snapshot", 0) for cpu, memory in percentages]


_NOTE_TEXTS = {
    "maintenance": Text("hosts in maintenance mode, counted: {count}"),
    "product": Text(
        "hosts whose core count does not match the total for their sockets: {count}; the reported core count is used"
    ),
    "bytes": Text("hosts reporting memory in bytes: {count}; the values were converted"),
}


def _parse_host(sheet: FieldSheet, row: SheetRow, name: str, notes: dict[str, list[int]]) -> ImportedHost:
    sockets = _positive_count(sheet.number(row, "sockets"))
    cores = _positive_count(sheet.number(row, "cores"))
    per_socket = _positive_count(sheet.number(row, "per_socket"))
    product = sockets * per_socket if sockets and per_socket else None
    if cores and product and cores != product:
        notes["product"].append(row.number)
    stated = sheet.number(row, "memory")
    memory = mib_to_bytes(stated) or None
    if stated is not None and stated >= _BYTES_THRESHOLD:
        memory = int(stated)
        notes["bytes"].append(row.number)
    vcenter = (sheet.text(row, "vcenter") or "").casefold()
    cores = cores or product
    return ImportedHost(
        hashed_key("host", vcenter, name.casefold()),
        sockets,
        cores,
        memory,
        threads=cores and _thread_count(cores, parse_bool(sheet.cell(row, "threaded")))
        if sheet.has_field("threaded")
        else None,
        cpu=sanitise_name(sheet.text(row, "cpu") or ""),
        model=sanitise_name(sheet.text(row, "model") or ""),
        vendor=sanitise_name(sheet.text(row, "vendor") or ""),
        name=short_host_name(name),
        lookup_name=host_lookup_name(name),
        site=location_name(sheet.text(row, "datacenter") or ""),
        cluster=location_name(sheet.text(row, "cluster") or ""),
    )


def _thread_count(cores: int, threaded: bool | None) -> int | None:
    """Return a host's thread count: two per core if hyper-threading is active."""
    if threaded is None:
        return None
    return cores * 2 if threaded else cores


def _positive_count(value: Number | None) -> int | None:
    """Return a positive count or None: a disconnected host reports zeros, which mean unknown."""
    return int(value) if value is not None and value.denominator == 1 and 0 < value < _BYTES_THRESHOLD else None


def note_missing_hosts(sheet: FieldSheet, sized: Iterable[VmRecord], audit: ImportAudit) -> None:
    """Report guests whose host is not listed, as the sheet may be partial. They are still counted."""
    names = {(sheet.text(row, "name") or "").casefold() for row in sheet}
    short_names = {short_host_name(name).casefold() for name in names}
    orphan_rows = [
        record.row
        for record in sized
        if record.host
        and record.host.casefold() not in names
        and short_host_name(record.host).casefold() not in short_names
    ]
    if orphan_rows:
        text = Text("VMs on hosts not listed in vHost, counted: {count}", count=len(orphan_rows))
        audit.add("warning", "vInfo", text, orphan_rows)
