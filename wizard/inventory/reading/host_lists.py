"""Read physical hosts from a table."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from wizard.inventory.reading.columns.column_detection import assign_by_heading, assign_units, has_keyword
from wizard.inventory.reading.columns.detected_columns import PERCENT_FIELDS, ColumnDetection
from wizard.inventory.reading.columns.load_columns import assign_load_columns
from wizard.inventory.reading.columns.overrides import apply_overrides
from wizard.inventory.reading.doubts.unread_columns import note_unread_columns, unread_number_columns
from wizard.inventory.reading.equipment import MAX_SOCKETS
from wizard.inventory.reading.guests import (
    MachineRow,
    host_lookup_name,
    location_name,
    read_machines,
    sanitise_name,
    short_host_name,
)
from wizard.inventory.reading.hosts import ImportedHost, build_host_load
from wizard.inventory.reading.merging import ImportAudit, hashed_key
from wizard.inventory.reading.utilisation import Measurement
from wizard.model.imported.column_meanings import IGNORED_COLUMN, REASON_CELLS, ColumnCertainty
from wizard.model.parts.servers import HostLoad
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div
from wizard.tables.columns.headings import HOST_HEADINGS, split_unit
from wizard.tables.files.tables import RawTable

_MAX_USUAL_SOCKETS = 4
_MAX_HOSTS_PER_ROW = 1_000
_MAX_USUAL_GB = 16_384
"""Hosts have far more memory than VMs, so a number up to this is in GB."""


def detect_host_columns(table: RawTable, overrides: Mapping[str, str]) -> ColumnDetection:
    """Detect the fields of a host list's columns."""
    columns = ColumnDetection(table)
    apply_overrides(
        columns,
        {name: text for name, text in overrides.items() if name in (*HOST_HEADINGS, *PERCENT_FIELDS, IGNORED_COLUMN)},
    )
    assign_load_columns(columns, PERCENT_FIELDS)
    assign_by_heading(columns, HOST_HEADINGS)
    _assign_memory_by_keyword(columns)
    free_texts = [column for column in columns.free_columns() if columns.accepts_field("name", column)]
    if free_texts and not columns.columns_for("name"):
        columns.assign(free_texts[0], "name", REASON_CELLS, ColumnCertainty.LIKELY)
    for column in columns.columns_for("sockets"):  # “CPUs” may count cores
        has_cores = columns.columns_for("cores") or columns.columns_for("cores_per_socket")
        if not has_cores and max(columns.sample_numbers(column), default=0) > _MAX_USUAL_SOCKETS:
            columns.assign(column, "cores", REASON_CELLS, ColumnCertainty.LIKELY)
    for column in columns.columns_for("memory"):
        meaning = columns.assignments[column]
        if not meaning.unit and 0 < max(columns.sample_numbers(column), default=0) <= _MAX_USUAL_GB:
            columns.assignments[column] = replace(meaning, unit="GB")
    assign_units(columns)
    return columns


def _assign_memory_by_keyword(columns: ColumnDetection) -> None:
    """Find the memory under a heading such as “Installed RAM (GB)”, if only one column can be meant."""
    if columns.columns_for("memory"):
        return
    candidates = [
        column
        for column in columns.free_columns()
        if has_keyword(columns.heading(column), "memory") and columns.has_size_unit(column)
    ]
    if len(candidates) == 1:
        unit = split_unit(columns.heading(candidates[0])).unit
        columns.assign(candidates[0], "memory", Text("keyword in the heading"), ColumnCertainty.LIKELY, unit)


def read_host_list(columns: ColumnDetection, measurement: Measurement, audit: ImportAudit) -> list[ImportedHost]:
    """Return the hosts of a list, and report what they lack."""
    sheet = columns.table.name
    rows = read_machines(columns, audit, measurement).machines
    hosts = [
        replace(host, key=f"{host.key}{number or ''}")
        for row, host in zip(rows, map(build_host, rows), strict=True)
        for number in range(min(row.count, _MAX_HOSTS_PER_ROW))
    ]
    audit.add("info", sheet, Text("read as existing servers, not as VMs: {n:host|hosts}", n=len(hosts)))
    if any(host.threads and not host.cores for host in hosts):
        hosts = [replace(host, cores=host.cores or (host.threads and ceil_div(host.threads, 2))) for host in hosts]
        audit.add("warning", sheet, Text("only the thread count of the hosts is listed; two per core are assumed"))
    if incomplete := sum(not (host.cores and host.memory_bytes) for host in hosts):
        audit.add("warning", sheet, Text("hosts without cores or memory, not assessed: {count}", count=incomplete))
    note_unread_columns(columns, audit, unread_number_columns(columns))
    return hosts


def build_host(row: MachineRow) -> ImportedHost:
    """Convert a row of a host list."""
    sockets = _whole_amount(row, "sockets")
    cores = _whole_amount(row, "cores")
    cores_per_socket = _whole_amount(row, "cores_per_socket")
    if cores is None and cores_per_socket and sockets and sockets <= MAX_SOCKETS:
        cores = sockets * cores_per_socket
    return ImportedHost(
        key=hashed_key("host", row.name.casefold(), row.texts.get("site", "")),
        sockets=sockets,
        cores=cores,
        memory_bytes=_whole_amount(row, "memory"),
        threads=_whole_amount(row, "threads"),
        cpu=sanitise_name(row.texts.get("cpu", "")),
        model=sanitise_name(row.texts.get("model", "")),
        name=short_host_name(row.name),
        site=location_name(row.texts.get("site", "")),
        cluster=location_name(row.texts.get("cluster", "")),
        load=read_host_load(row),
        lookup_name=host_lookup_name(row.name),
    )


def _whole_amount(row: MachineRow, field: str) -> int | None:
    amount = row.amounts.get(field)
    return None if amount is None else round(amount)


def read_host_load(row: MachineRow) -> HostLoad | None:
    """Return the load in a row about a host."""
    return build_host_load(row.cpu_percent, row.memory_percent, row.measurement.statistic, row.measurement.days)
