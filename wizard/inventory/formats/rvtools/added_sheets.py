"""Read the lists of disks and hosts that someone has added to an RVTools export."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from wizard.inventory.formats.rvtools.rows import VmRecord
from wizard.inventory.formats.rvtools.storage import disk_bytes
from wizard.inventory.reading.columns.detected_columns import ColumnDetection, summarise_detection
from wizard.inventory.reading.columns.overrides import sheet_answer
from wizard.inventory.reading.disk_sheets import add_disk_sheet
from wizard.inventory.reading.guests import MachineRow
from wizard.inventory.reading.host_lists import detect_host_columns, read_host_list
from wizard.inventory.reading.hosts import ImportedHost
from wizard.inventory.reading.list_reading import find_disk_and_host_sheets, note_further_hosts
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.utilisation import SNAPSHOT
from wizard.model.imported.column_meanings import HOST_SHEET, TableInterpretation
from wizard.tables.columns.numbers import Number
from wizard.tables.files.tables import ImportSource, RawTable


class AddedLists(NamedTuple):
    """The added sheets that were read, and all hosts of the export."""

    tables: tuple[TableInterpretation, ...]
    hosts: tuple[ImportedHost, ...]


def read_added_sheets(
    tables: Sequence[RawTable],
    source: ImportSource,
    vinfo: ColumnDetection,
    records: Sequence[VmRecord],
    own_hosts: Sequence[ImportedHost] | None,
    audit: ImportAudit,
) -> AddedLists:
    """Complete the guests from the lists of disks. A list of hosts is read if vHost has none, or the user says so."""
    overrides = source.column_overrides
    found = find_disk_and_host_sheets(tables, source, [vinfo])
    for columns in found.disks:
        _add_disks(columns, records, overrides, audit)
    hosts = list(own_hosts or ())
    host_lists = []
    for columns in found.hosts:
        if own_hosts and sheet_answer(overrides, columns.table.name) != HOST_SHEET:
            note_further_hosts([columns], own_hosts, audit)
            continue
        host_lists.append(detect_host_columns(columns.table, overrides))
        hosts += read_host_list(host_lists[-1], SNAPSHOT, audit)
    return AddedLists(tuple(map(summarise_detection, (*found.disks, *host_lists))), tuple(hosts))


def _add_disks(
    columns: ColumnDetection, records: Sequence[VmRecord], overrides: Mapping[str, str], audit: ImportAudit
) -> None:
    machines = [MachineRow(record.row, record.name, {}, _storage_figures(record)) for record in records]
    add_disk_sheet(machines, columns, overrides, audit)
    for record, machine in zip(records, machines, strict=True):
        before = _storage_figures(record)
        changed = {name: round(size) for name, size in machine.amounts.items() if size and size != before.get(name)}
        record.used = changed.get("used", record.used)
        record.provisioned = changed.get("provisioned", record.provisioned)
        if "disk" in changed:
            record.total_disk = changed["disk"]
            record.disk_repeated = 0
            record.provisioned = max(record.provisioned or 0, changed["disk"])


def _storage_figures(record: VmRecord) -> dict[str, Number | None]:
    # The provisioned space stands in for missing disks, so that only the user's answer can replace it.
    disk = disk_bytes(record) or record.provisioned
    return {"disk": disk, "provisioned": record.provisioned, "used": record.used}
