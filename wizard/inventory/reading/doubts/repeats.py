"""Handle VMs that appear more than once: in a row per disk, as a replica, or on several sheets or files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Final

from wizard.inventory.reading.columns.column_detection import other_name_columns
from wizard.inventory.reading.columns.descriptions import join_descriptions
from wizard.inventory.reading.columns.detected_columns import (
    DISK_FIELDS,
    IOPS_PARTS,
    RATE_FIELDS,
    RECLAIMED_FIELDS,
)
from wizard.inventory.reading.columns.overrides import sheet_answer
from wizard.inventory.reading.guests import DISK_LABEL, MachineRow, MachineTable
from wizard.inventory.reading.merging import ImportAudit, InventoryPart
from wizard.model.imported.column_meanings import IGNORED_SHEET, VM_SHEET, Choice, Question, TableInterpretation
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import CELL_KEYWORDS, normalise_all

_REPLICA_MODES: Final = frozenset({*normalise_all(CELL_KEYWORDS["replica"]), "2", "3", "4"})
"""The numbers are those that PowerShell writes to JSON."""
_LOCATION_FIELDS: Final = ("site", "cluster")
_Group = list[MachineRow]


def drop_replicas(sheets: Sequence[MachineTable], audit: ImportAudit) -> None:
    """Leave out the replicas of Hyper-V, unless the file has nothing else."""
    if not any(sheet.columns.columns_for("replication") for sheet in sheets):
        return
    primaries = {machine.name.casefold() for sheet in sheets for machine in sheet.machines if not _is_replica(machine)}
    for sheet in sheets:
        replicas = [machine for machine in sheet.machines if _is_replica(machine)]
        if not replicas:
            continue
        if not primaries:
            audit.add("warning", sheet.name, Text("all VMs are replicas; they are counted"))
            continue
        sheet.machines = [machine for machine in sheet.machines if not _is_replica(machine)]
        text = Text("excluded: replicas ({count}); the primary VMs are counted", count=len(replicas))
        audit.add("info", sheet.name, text, (machine.row for machine in replicas))
        if orphans := [machine.name for machine in replicas if machine.name.casefold() not in primaries]:
            text = Text("excluded replicas whose primary VM is not in the file: {names}", names=join_first(orphans))
            audit.add("warning", sheet.name, text)


def _is_replica(machine: MachineRow) -> bool:
    return normalise_heading(machine.texts.get("replication", "")) in _REPLICA_MODES


def merge_repeated_rows(sheet: MachineTable, answer: str | None, audit: ImportAudit) -> None:
    """Merge the rows of one VM if they are its disks or the user says so; ask if they may be."""
    if answer == "separate" or len({machine.name.casefold() for machine in sheet.machines}) == len(sheet.machines):
        return
    groups: dict[tuple[str, ...], _Group] = {}
    for machine in sheet.machines:
        scope = (machine.texts.get(name, "") for name in (*_LOCATION_FIELDS, "identity"))
        groups.setdefault((machine.name.casefold(), *scope), []).append(machine)
    repeated = [group for group in groups.values() if len(group) > 1]
    if not repeated:
        return
    may_be_disks = all(map(_is_one_machine, repeated)) and any(map(_has_different_disks, repeated))
    if answer is None and not (may_be_disks and _has_disk_labels(sheet, repeated)):
        is_grouped_list = bool(sheet.columns.columns_for("count"))
        if not is_grouped_list and (may_be_disks or 2 * len(repeated) > len(groups)):
            # Rows that are few, or that differ in vCPUs or memory, are counted as VMs, with a warning.
            is_blocking = 4 * len(repeated) > len(groups) and 2 * sum(map(_has_one_size, repeated)) > len(repeated)
            sheet.columns.questions.append(_build_repeat_question(sheet, repeated, is_blocking=is_blocking))
        return
    for group in repeated:
        _merge_group(group, adds_disks=answer != "once")
    sheet.machines = [group[0] for group in groups.values()]
    text = (
        Text("skipped: rows that repeat a VM ({count})")
        if answer == "once"
        else Text("rows that list a further disk, added to their VM: {count}")
    )
    rows = [machine.row for group in repeated for machine in group[1:]]
    audit.add("info", sheet.name, text.filled(count=len(rows)), rows)


def _is_one_machine(group: _Group) -> bool:
    """Whether the rows agree in everything but their disks, where they state it."""
    return _has_one_size(group) and len({machine.texts.get("host") for machine in group} - {None, ""}) <= 1


def _has_one_size(group: _Group) -> bool:
    return all(len({machine.amounts.get(name) for machine in group} - {None, 0}) <= 1 for name in ("vcpus", "memory"))


def _has_different_disks(group: _Group) -> bool:
    name = next((name for name in DISK_FIELDS if name in group[0].amounts), "disk")
    return len({machine.amounts.get(name) for machine in group}) > 1


def _has_disk_labels(sheet: MachineTable, repeated: Sequence[_Group]) -> bool:
    """Whether a column names a different disk or disk file in each row of a VM."""
    rows = dict(sheet.columns.table.rows)

    def labels_disks(column: int, group: _Group) -> bool:
        cells = {str(cell) for machine in group for cell in rows[machine.row][column : column + 1]}
        return len(cells) == len(group) and all(map(DISK_LABEL.search, cells))

    columns = range(len(sheet.columns.table.header))
    return any(all(labels_disks(column, group) for group in repeated) for column in columns)


def _merge_group(group: _Group, *, adds_disks: bool) -> None:
    """Merge the rows into the first one. Beside a disk column, a figure that every row repeats is the VM's total."""
    first = group[0]
    if adds_disks:
        first.merged_rows += tuple(machine.row for machine in group[1:])
    for name in first.amounts:
        values = [value for machine in group if (value := machine.amounts.get(name)) is not None]
        is_total = name != "disk" and "disk" in first.amounts and len(set(values)) == 1
        if values and adds_disks and name in IOPS_PARTS.values():
            first.amounts[name] = sum(values)  # only their ratio counts, so both must be treated alike
        elif values:
            first.amounts[name] = (
                sum(values) if adds_disks and name in (*DISK_FIELDS, "iops") and not is_total else values[0]
            )
    first.description = join_descriptions(machine.description for machine in group)
    if "networks" in first.texts:
        first.texts["networks"] = "\n".join(machine.texts["networks"] for machine in group)


def _build_repeat_question(sheet: MachineTable, repeated: Sequence[_Group], *, is_blocking: bool) -> Question:
    names = join_first([group[0].name for group in repeated], 3)
    columns = sheet.columns
    headings = [] if columns.is_mapped_by_user("name") else map(columns.heading, other_name_columns(columns)[:2])
    choices = (
        Choice("disks", Text("Disks of one VM: add them")),
        Choice("once", Text("The same VM: leave out the repeats")),
        Choice("separate", Text("Different VMs")),
        *(Choice(heading, Text("The names are in “{heading}”", heading=heading), "name") for heading in headings),
    )
    text = Text("several rows have the same name ({names}): what are they?", names=names)
    return Question("repeats", text, choices, is_blocking)


def compare_sheets(sheets: Sequence[MachineTable], overrides: Mapping[str, str], audit: ImportAudit) -> None:
    """Drop rows that an earlier sheet also has, and ask about a sheet that describes the same VMs differently."""
    if len(sheets) < 2:
        return
    scope = [name for name in _LOCATION_FIELDS if all(sheet.columns.columns_for(name) for sheet in sheets)]
    first_sheets: dict[tuple[str, ...], str] = {}
    seen: set[tuple[object, ...]] = set()
    for sheet in sheets:
        keys = [(machine.name.casefold(), *(machine.texts[name] for name in scope)) for machine in sheet.machines]
        rows = [(key, *_allocation(machine)) for key, machine in zip(keys, sheet.machines, strict=True)]
        if sheet_answer(overrides, sheet.name) != VM_SHEET:
            shared = [key for key in keys if key in first_sheets]
            copies = {machine.row for row, machine in zip(rows, sheet.machines, strict=True) if row in seen}
            changed = len(shared) - len(copies)
            if changed and 2 * len(shared) > min(len(keys), len(first_sheets)):
                names = [machine.name for key, machine in zip(keys, sheet.machines, strict=True) if key in first_sheets]
                is_extract = len(shared) == len(keys) < len(first_sheets) and changed <= len(copies)
                question = _build_overlap_question(first_sheets[shared[0]], sheet.name, names)
                sheet.columns.questions.append(replace(question, is_blocking=not is_extract))
            if copies:
                text = Text("skipped: rows already on an earlier sheet ({count})", count=len(copies))
                audit.add("warning", sheet.name, text, copies)
                sheet.machines = [machine for machine in sheet.machines if machine.row not in copies]
        first_sheets = dict.fromkeys(keys, sheet.name) | first_sheets
        seen.update(rows)


def _allocation(machine: MachineRow) -> list[tuple[str, object]]:
    return sorted(
        (name, amount) for name, amount in machine.amounts.items() if name not in (*RATE_FIELDS, *RECLAIMED_FIELDS)
    )


def compare_files(parts: Sequence[InventoryPart], overrides: Mapping[str, str]) -> list[InventoryPart]:
    """Add a question to each file that mostly names the VMs of an earlier one, unless identifiers tell them apart."""
    result = list(parts)
    for (_, first), (index, second) in combinations(enumerate(parts), 2):
        if first.digest == second.digest or first.file.name == second.file.name or result[index] is not second:
            continue
        if (
            sheet_answer(overrides, second.file.name) == VM_SHEET
            or first.file.format == second.file.format == "RVTools"
        ):
            continue
        sites = {imported.guest.name.casefold(): imported.guest.site for imported in first.guests}
        names = [
            guest.name
            for guest in (imported.guest for imported in second.guests)
            if guest.name.casefold() in sites and len({sites[guest.name.casefold()], guest.site} - {None}) < 2
        ]
        if 2 * len(names) > min(len(first.guests), len(second.guests)):
            question = _build_overlap_question(first.file.name, second.file.name, names)
            table = TableInterpretation(second.file.name, (), questions=(question,))
            result[index] = replace(second, tables=(*second.tables, table))
    return result


def _build_overlap_question(first: str, second: str, names: Sequence[str]) -> Question:
    text = Text(
        "“{first}” and “{second}” list the same VMs ({names}): which one counts?",
        first=first,
        second=second,
        names=join_first(names, 3),
    )
    choices = (
        Choice(second, Text("Only “{sheet}”", sheet=first), IGNORED_SHEET),
        Choice(first, Text("Only “{sheet}”", sheet=second), IGNORED_SHEET),
        Choice(second, Text("Both: they are different VMs"), VM_SHEET),
    )
    return Question(IGNORED_SHEET, text, choices)
