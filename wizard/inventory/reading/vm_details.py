"""Complete a tool's list of VMs from its other sheets, which have a row for each VM, disk or file system."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.inventory.reading.columns.column_detection import assign_by_heading, assign_units
from wizard.inventory.reading.columns.descriptions import assign_description_columns, join_descriptions
from wizard.inventory.reading.columns.detected_columns import FIELD_LABELS, RECLAIMED_FIELDS, ColumnDetection
from wizard.inventory.reading.disk_sheets import PER_DISK_FIELDS, sum_rows_by_vm
from wizard.inventory.reading.doubts.unread_columns import is_about_equal, note_unread_columns, unread_number_columns
from wizard.inventory.reading.guests import MachineRow, MachineTable, parse_rows, size_parsers
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.utilisation import Measurement, note_load_columns
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.headings import GUEST_HEADINGS
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.rows import is_total_label

_VM_TEXTS: Final = ("os", "power", "cluster", "host")


def lists_disks(fields: Collection[str]) -> bool:
    """Whether a sheet with these fields has a row for each disk or file system, instead of one for each VM."""
    return "vcpus" not in fields and ("disk" in fields or "file_systems" in fields)


class VmDetails:
    """One sheet beside the list of VMs.

    A sheet of disks or file systems is the best source of their figures. Any other sheet only fills gaps.
    """

    def __init__(self, columns: ColumnDetection, measurement: Measurement, audit: ImportAudit) -> None:
        assign_description_columns(columns)
        assign_by_heading(columns, {name: GUEST_HEADINGS[name] for name in RECLAIMED_FIELDS})
        assign_units(columns)
        self._columns = columns
        self._name = columns.table.name
        self._lists_disks = lists_disks({meaning.field for meaning in columns.assignments.values()})
        self._rows = list(with_checkpoints(parse_rows(columns, size_parsers(columns), measurement, audit)))
        if columns.columns_for("file_systems"):
            self._drop_repeated_mounts(audit)
        self._unowned = self._rows
        note_load_columns(columns, measurement, audit)
        note_unread_columns(columns, audit, unread_number_columns(columns))

    def _drop_repeated_mounts(self, audit: ImportAudit) -> None:
        """Keep each file system once: a container host mounts one under many paths."""
        distinct: dict[object, MachineRow] = {}
        repeated = []
        for row in self._rows:
            used = row.amounts.get("file_systems_used")
            # Empty file systems of one size cannot be told from each other, so they all count.
            key = (row.name, row.texts.get("identity"), row.amounts["file_systems"], used) if used else row.row
            if distinct.setdefault(key, row) is not row:
                repeated.append(row.row)
        if repeated:
            self._rows = list(distinct.values())
            text = Text("duplicate file system rows, not counted: {count}", count=len(repeated))
            audit.add("info", self._name, text, repeated)

    def complete_vms(self, sheet: MachineTable, audit: ImportAudit) -> None:
        """Complete each VM from its rows, matching by identifier if both sheets have one, else by name."""
        has_identities = bool(sheet.columns.columns_for("identity") and self._columns.columns_for("identity"))

        def key(row: MachineRow) -> str:
            return (has_identities and row.texts["identity"]) or row.name

        sums = sum_rows_by_vm(self._rows, key, PER_DISK_FIELDS if self._lists_disks else ())
        rows = {key(row): row for row in self._rows}
        mapped = set(filter(sheet.columns.is_mapped_by_user, FIELD_LABELS))
        vms = Counter(map(key, sheet.machines))
        self._unowned = [row for row in self._unowned if key(row) not in vms]
        shared = [] if has_identities else [name for name, count in vms.items() if count > 1 and name in rows]
        if shared:
            text = Text("skipped: rows of VMs that cannot be told apart by name ({names})", names=join_first(shared))
            audit.add("warning", self._name, text)
            rows = {name: row for name, row in rows.items() if vms[name] == 1}
        disputed = []
        for machine in sheet.machines:
            row = rows.get(own_key := key(machine))
            if row is None:
                continue
            amounts = {name: amount for name, amount in sums[own_key].items() if name not in mapped}
            if _disks_differ(machine, amounts):
                disputed.append(machine.name)
            self._add_amounts(machine, amounts)
            _add_load_and_texts(machine, row, mapped)
        if disputed:
            text = Text(
                "the sheets give different disk sizes for {n:VM|VMs} ({names}); the sum of the listed disks is used",
                n=len(disputed),
                names=join_first(disputed),
            )
            audit.add("warning", self._name, text)

    def _add_amounts(self, machine: MachineRow, amounts: Mapping[str, Number]) -> None:
        for name, amount in amounts.items():
            is_best_source = self._lists_disks and name in PER_DISK_FIELDS
            if (amount and is_best_source) or not machine.amounts.get(name):
                machine.amounts[name] = amount

    def note_unowned_storage(self, audit: ImportAudit) -> None:
        """Name the size of the rows that have matched no VM, such as those of volume groups."""
        sizes = {
            row.row: size
            for row in self._unowned
            if (size := row.amounts.get("disk") or row.amounts.get("file_systems")) and not is_total_label(row.name)
        }
        if sizes:
            text = Text(
                "{size:size} of storage belongs to no VM and is not planned: add it if it is to be migrated",
                size=round(sum(sizes.values())),
            )
            audit.add("warning", self._name, text, sizes)


def _disks_differ(machine: MachineRow, amounts: Mapping[str, Number]) -> bool:
    known = machine.amounts.get("disk")
    listed = amounts.get("disk")
    return bool(known and listed and not is_about_equal(known, listed))


def _add_load_and_texts(machine: MachineRow, row: MachineRow, mapped: Collection[str]) -> None:
    if row.cpu_percent is not None and "cpu_use" not in mapped:
        machine.cpu_percent = row.cpu_percent
        machine.measurement = row.measurement
    if row.memory_percent is not None and "memory_use" not in mapped:
        machine.memory_percent = row.memory_percent
    if row.description not in machine.description:
        machine.description = join_descriptions((machine.description, row.description))
    for name in _VM_TEXTS:
        if name in row.texts and not machine.texts.get(name):
            machine.texts[name] = row.texts[name]
    machine.excluded = machine.excluded or row.excluded


def fall_back_on_file_systems(sheet: MachineTable, audit: ImportAudit) -> None:
    """Size the VMs by their file systems if they have no figure for their disks, or one that cannot hold their data."""
    rows = []
    too_small = []
    for machine in sheet.machines:
        amounts = machine.amounts
        if amounts.get("file_systems") and not amounts.get("disk"):
            amounts["disk"] = amounts["file_systems"]
            amounts["used"] = amounts.get("used") or amounts.get("file_systems_used")
            rows.append(machine.row)
        elif _exceeds_disks(machine, "used") and _exceeds_disks(machine, "file_systems"):
            amounts["disk"] = amounts["file_systems"]
            too_small.append(machine.row)
    if too_small:
        text = Text("VMs with more data than their stated disks can hold: {count}; their file systems are used instead")
        audit.add("warning", sheet.name, text.filled(count=len(too_small)), too_small)
    if rows:
        text = Text("VMs without disk data: {count}; their file systems are used instead, which gives a minimum")
        audit.add("info", sheet.name, text.filled(count=len(rows)), rows)


def _exceeds_disks(machine: MachineRow, field: str) -> bool:
    disk = machine.amounts.get("disk")
    amount = machine.amounts.get(field)
    return bool(disk and amount and amount > disk and not is_about_equal(disk, amount))
