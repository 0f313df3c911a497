"""Read the sheets beside a tool's list of VMs: details of the VMs, hosts and datastores."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from wizard.checkpoint import with_checkpoints
from wizard.inventory.reading.columns.column_detection import assign_by_heading, assign_units
from wizard.inventory.reading.columns.descriptions import assign_description_columns, join_descriptions
from wizard.inventory.reading.columns.detected_columns import (
    FIELD_LABELS,
    LOAD_FIELDS,
    RECLAIMED_FIELDS,
    ColumnDetection,
    summarise_detection,
)
from wizard.inventory.reading.datastore_sheets import DATASTORE_COLUMNS, read_datastores
from wizard.inventory.reading.datastores import ImportedDatastore
from wizard.inventory.reading.disk_sheets import sum_rows_by_vm
from wizard.inventory.reading.doubts.unread_columns import note_unread_columns, unread_number_columns
from wizard.inventory.reading.equipment import DRIVE_COLUMNS, PORT_COLUMNS, read_host_drives, read_host_ports
from wizard.inventory.reading.guests import (
    MachineRow,
    MachineTable,
    host_lookup_name,
    parse_rows,
    read_machines,
    size_parsers,
)
from wizard.inventory.reading.host_lists import build_host, read_host_load
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.merging import ImportAudit, join_first
from wizard.inventory.reading.utilisation import Measurement, note_load_columns
from wizard.model.imported.column_meanings import TableInterpretation
from wizard.model.values.text import Text
from wizard.tables.columns.cells import FieldSheet
from wizard.tables.columns.headings import GUEST_HEADINGS
from wizard.tables.files.tables import RawTable


@dataclass
class ToolSheets:
    """The other sheets of an export, by what their rows describe."""

    vm_details: list[ColumnDetection] = field(default_factory=list)
    hosts: list[ColumnDetection] = field(default_factory=list)
    host_loads: list[ColumnDetection] = field(default_factory=list)
    ports: list[RawTable] = field(default_factory=list)
    drives: list[RawTable] = field(default_factory=list)
    datastores: list[RawTable] = field(default_factory=list)

    @property
    def _detected(self) -> list[ColumnDetection]:
        return [*self.vm_details, *self.hosts, *self.host_loads]

    def names(self) -> set[str]:
        """Return the names of all these sheets."""
        tables = (*(columns.table for columns in self._detected), *self.ports, *self.drives, *self.datastores)
        return {table.name for table in tables}

    def summarise_mapped(self) -> list[TableInterpretation]:
        """Return the sheets in which the user has chosen the column of a load."""
        return [
            summarise_detection(columns)
            for columns in self._detected
            if any(map(columns.is_mapped_by_user, LOAD_FIELDS))
        ]

    def read_hosts(self, measurement: Measurement, audit: ImportAudit) -> tuple[ImportedHost, ...] | None:
        """Return the hosts with their load, ports and drives; None if no sheet lists hosts."""
        if not self.hosts:
            return None
        adapters = (read_host_ports(FieldSheet(table, PORT_COLUMNS, "")) for table in self.ports)
        disks = (read_host_drives(FieldSheet(table, DRIVE_COLUMNS, "")) for table in self.drives)
        ports = {host: found for sheet in adapters for (_, host), found in sheet.items()}
        drives = {host: found for sheet in disks for host, found in sheet.items()}
        loads = {row.name.casefold(): read_host_load(row) for row in _read_rows(self.host_loads, measurement, audit)}
        loads = {host_lookup_name(name): load for name, load in loads.items()} | loads
        hosts = []
        for row in _read_rows(self.hosts, measurement, audit):
            host = build_host(row)
            name = row.name.casefold()
            load = loads.get(name, loads.get(host.lookup_name)) or host.load
            hosts.append(replace(host, ports=ports.get(name, ()), drives=drives.get(name, ()), load=load))
        return tuple(hosts)

    def read_datastores(self, audit: ImportAudit) -> tuple[ImportedDatastore, ...]:
        """Return the datastores."""
        found: list[ImportedDatastore] = []
        for sheet in (FieldSheet(table, DATASTORE_COLUMNS, "") for table in self.datastores):
            found += read_datastores(sheet, audit)
            audit.add_sheet_notes(sheet)
        return tuple(found)


def _read_rows(sheets: list[ColumnDetection], measurement: Measurement, audit: ImportAudit) -> Iterator[MachineRow]:
    for columns in sheets:
        yield from read_machines(columns, audit, measurement).machines
        note_unread_columns(columns, audit, unread_number_columns(columns))


def read_vm_details(columns: ColumnDetection, measurement: Measurement, audit: ImportAudit) -> MachineTable:
    """Read a sheet with any number of rows per VM. Titles and totals need no handling, as they match no VM."""
    assign_description_columns(columns)
    assign_by_heading(columns, {name: GUEST_HEADINGS[name] for name in RECLAIMED_FIELDS})
    assign_units(columns)
    rows = list(with_checkpoints(parse_rows(columns, size_parsers(columns), measurement, audit)))
    note_load_columns(columns, measurement, audit)
    note_unread_columns(columns, audit, unread_number_columns(columns))
    return MachineTable(columns, rows)


def add_vm_details(sheet: MachineTable, details: MachineTable, audit: ImportAudit) -> None:
    """Complete each VM from its rows in another sheet, matching by identifier if both have one, else by name."""
    has_identities = all(table.columns.columns_for("identity") for table in (sheet, details))

    def key(row: MachineRow) -> str:
        return (has_identities and row.texts["identity"]) or row.name

    sums = sum_rows_by_vm(details.machines, key)
    rows = {key(row): row for row in details.machines}
    mapped = set(filter(sheet.columns.is_mapped_by_user, FIELD_LABELS))
    names = Counter(() if has_identities else map(key, sheet.machines))
    if shared := [name for name, count in names.items() if count > 1 and name in rows]:
        text = Text("skipped: rows of VMs that cannot be told apart by name ({names})", names=join_first(shared))
        audit.add("warning", details.name, text)
        rows = {name: row for name, row in rows.items() if names[name] == 1}
    for machine in sheet.machines:
        row = rows.get(own_key := key(machine))
        if row is None:
            continue
        machine.amounts |= {name: amount for name, amount in sums[own_key].items() if name not in mapped}
        if row.cpu_percent is not None and "cpu_use" not in mapped:
            machine.cpu_percent = row.cpu_percent
            machine.measurement = row.measurement
        if row.memory_percent is not None and "memory_use" not in mapped:
            machine.memory_percent = row.memory_percent
        if row.description not in machine.description:
            machine.description = join_descriptions((machine.description, row.description))
