"""Combine the list of VMs with a sheet that lists their disks."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from wizard.inventory.reading.columns.column_detection import assign_by_heading, assign_units
from wizard.inventory.reading.columns.detected_columns import DISK_FIELDS, IOPS_FIELDS, ColumnDetection
from wizard.inventory.reading.columns.overrides import sheet_answer
from wizard.inventory.reading.doubts.unread_columns import (
    ask_about_unread_columns,
    is_about_equal,
    note_unread_columns,
    unread_size_columns,
)
from wizard.inventory.reading.guests import MachineRow, read_machines
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.utilisation import UNSPECIFIED, note_load_columns
from wizard.model.imported.column_meanings import (
    DISK_SHEET,
    EXTRA_DISK_SHEET,
    IGNORED_SHEET,
    REASON_CELLS,
    Choice,
    ColumnCertainty,
    Question,
)
from wizard.model.values.text import Text
from wizard.tables.columns.headings import DISK_SHEET_HEADINGS, SHEET_KEYWORDS, heading_words, split_unit
from wizard.tables.columns.numbers import Number

_SumsByVm = dict[str, dict[str, Number]]
_SIZE_FIELDS: Final = ("disk", "provisioned")
PER_DISK_FIELDS: Final = frozenset({*DISK_FIELDS, *IOPS_FIELDS, "file_systems", "file_systems_used"})
"""The figures that belong to one disk. Each row repeats the others, such as the vCPUs or the traffic of its VM."""


def sum_rows_by_vm(
    rows: Iterable[MachineRow], key: Callable[[MachineRow], str], added: Collection[str] = PER_DISK_FIELDS
) -> _SumsByVm:
    """Return the figures of each VM, by ``key``: the sum of its rows for the fields ``added``, else the largest."""
    sums: _SumsByVm = {}
    for row in rows:
        vm_sums = sums.setdefault(key(row), {})
        for name, amount in row.amounts.items():
            if amount is None:
                continue
            if name in added:
                vm_sums[name] = vm_sums.get(name, 0) + amount
            else:
                vm_sums[name] = max(vm_sums.get(name, 0), amount)
    return sums


def add_disk_sheet(
    machines: Sequence[MachineRow], columns: ColumnDetection, overrides: Mapping[str, str], audit: ImportAudit
) -> None:
    """Take the sizes that the VMs lack from a sheet of disks; where both have one, follow the user's answer or ask."""
    sheet = columns.table.name
    answer = sheet_answer(overrides, columns.table.name)
    if names_disks(columns) and not columns.questions:
        assign_by_heading(columns, DISK_SHEET_HEADINGS)
        assign_units(columns)
    candidates = [] if columns.may_have_field("disk") else unread_size_columns(columns)
    if answer and len(candidates) == 1:
        _assign_disk_column(columns, candidates.pop())
    known = ["vcpus", "memory"]
    if candidates and not answer and any(_disk_size(machine.amounts) for machine in machines):
        # The sizes may be those of databases or backups, so they are only compared.
        trial = replace(columns, assignments=dict(columns.assignments))
        _assign_disk_column(trial, candidates[0])
        if _ask_if_sizes_differ(machines, _sum_by_name(trial, ImportAudit("")), columns, audit):
            return
        known.append("disk")
    sums = _sum_by_name(columns, audit)
    note_load_columns(columns, UNSPECIFIED, audit)
    if not answer:
        _ask_if_sizes_differ(machines, sums, columns, audit)
    changed = sum(_apply_sizes(machine, sums.get(machine.name.casefold(), {}), answer) for machine in machines)
    if answer == EXTRA_DISK_SHEET:
        audit.add("info", sheet, Text("read as further disks, which are added to {n:VM|VMs}", n=changed))
    else:
        audit.add("info", sheet, Text("read as the disks of the VMs; it completes {n:VM|VMs}", n=changed))
    if answer and not changed:
        audit.add("warning", sheet, Text("the sheet has no disk sizes for any of the VMs"))
    if unknown := sums.keys() - {machine.name.casefold() for machine in machines}:
        size = round(sum(_disk_size(sums[name]) for name in unknown))
        text = Text("names that match no VM, not counted: {count} ({size:size})", count=len(unknown), size=size)
        audit.add("warning", sheet, text)
    note_unread_columns(
        columns, audit, candidates if "disk" in known else ask_about_unread_columns(columns, known, audit)
    )


def names_disks(columns: ColumnDetection) -> bool:
    """Whether the title or the headings of a sheet say that its sizes are those of disks."""
    words = heading_words(" ".join((columns.table.name, *columns.table.header)))
    return bool(columns.columns_for("disk") or words & SHEET_KEYWORDS["disks"])


def _assign_disk_column(columns: ColumnDetection, column: int) -> None:
    columns.assign(column, "disk", REASON_CELLS, ColumnCertainty.CERTAIN, split_unit(columns.heading(column)).unit)


def _sum_by_name(columns: ColumnDetection, audit: ImportAudit) -> _SumsByVm:
    return sum_rows_by_vm(read_machines(columns, audit).machines, lambda row: row.name.casefold())


def _disk_size(amounts: Mapping[str, Number | None]) -> Number:
    return amounts.get("disk") or amounts.get("provisioned") or 0


def _apply_sizes(machine: MachineRow, sizes: Mapping[str, Number], answer: str | None) -> bool:
    """Give a VM the sizes from the sheet, and return whether there were any to give."""
    amounts = machine.amounts
    disks = _disk_size(sizes)
    changes = {name: size for name, size in sizes.items() if answer == DISK_SHEET or not amounts.get(name)}
    if answer == EXTRA_DISK_SHEET:
        added = {**dict.fromkeys(_SIZE_FIELDS, disks), "used": sizes.get("used", disks)}
        changes |= {name: (amounts[name] or 0) + size for name, size in added.items() if amounts.get(name) and size}
        changes |= {name: (amounts.get(name) or 0) + sizes[name] for name in IOPS_FIELDS if name in sizes}
        if disks and not amounts.get("disk"):
            changes["disk"] = _disk_size(amounts) + disks
    amounts |= changes
    return bool(changes)


def _ask_if_sizes_differ(
    machines: Sequence[MachineRow], sums: _SumsByVm, columns: ColumnDetection, audit: ImportAudit
) -> bool:
    """Ask what the sheet lists if it disagrees with the VMs' own disk sizes, and return whether it does."""
    pairs = []
    for machine in machines:
        vm_size = _disk_size(machine.amounts)
        if not vm_size:
            continue
        listed_size = _disk_size(sums.get(machine.name.casefold(), {}))
        if listed_size:
            pairs.append((vm_size, listed_size))
    differing = [(vm_size, listed_size) for vm_size, listed_size in pairs if not is_about_equal(vm_size, listed_size)]
    larger = sum(1 for vm_size, listed_size in differing if listed_size > vm_size)
    if not larger and 2 * len(differing) <= len(pairs):
        return False
    sheet = columns.table.name
    choices = (
        Choice(sheet, Text("Further disks: add them"), EXTRA_DISK_SHEET),
        Choice(sheet, Text("All disks of these VMs"), DISK_SHEET),
        Choice(sheet, Text("Leave it out"), IGNORED_SHEET),
    )
    text = Text(
        "“{sheet}” has disks of {listed:size} for VMs that have {own:size} in the list of VMs: what does it list?",
        sheet=sheet,
        listed=round(sum(listed_size for _, listed_size in pairs)),
        own=round(sum(vm_size for vm_size, _ in pairs)),
    )
    # Disks that are larger than their VM cannot be part of its size.
    is_blocking = names_disks(columns) and 2 * larger > len(pairs)
    columns.questions.append(Question(EXTRA_DISK_SHEET, text, choices, is_blocking))
    text = Text("VMs with another size here than in the list of VMs, which is used: {count}", count=len(differing))
    audit.add("warning", sheet, text)
    return True
