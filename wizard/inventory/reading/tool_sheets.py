"""Read the sheets beside a tool's list of VMs: details of the VMs, hosts and datastores."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from wizard.inventory.reading.columns.detected_columns import (
    LOAD_FIELDS,
    ColumnDetection,
    summarise_detection,
)
from wizard.inventory.reading.datastore_sheets import DATASTORE_COLUMNS, read_datastores
from wizard.inventory.reading.datastores import ImportedDatastore
from wizard.inventory.reading.doubts.unread_columns import note_unread_columns, unread_number_columns
from wizard.inventory.reading.equipment import DRIVE_COLUMNS, PORT_COLUMNS, read_host_drives, read_host_ports
from wizard.inventory.reading.guests import (
    MachineRow,
    host_lookup_name,
    read_machines,
)
from wizard.inventory.reading.host_lists import build_host, read_host_load
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.utilisation import Measurement
from wizard.model.imported.column_meanings import TableInterpretation
from wizard.tables.columns.cells import FieldSheet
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
