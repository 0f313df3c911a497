"""Ask about rows of a hand-typed list that have a second reading: a count in the name, or a size in another unit."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import partial
from typing import Final

from wizard.importers.columns.byte_sizes import has_several_figures
from wizard.importers.columns.cells import format_row_numbers
from wizard.importers.columns.headings import HEADING_KEYWORDS, heading_words
from wizard.importers.columns.numbers import Number
from wizard.importers.inventory.detected_columns import DISK_FIELDS, SIZING_FIELDS, ColumnDetection
from wizard.importers.inventory.guests import (
    MIN_PLAUSIBLE_MEMORY,
    MachineRow,
    MachineTable,
    describe_readings,
    read_machines,
)
from wizard.importers.inventory.merging import ImportAudit
from wizard.importers.inventory.utilisation import UNSPECIFIED, Measurement
from wizard.model.imported.column_meanings import ROW_OPTION_FIELDS, Choice, Question
from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, KIB, TIB, ceil_exact

_PIECES: Final = r"(?:[x×]|stk\.?|stück|pcs\.?|vms|servers|instances|instanzen)"
"""What follows a count of VMs, such as “x” or “stk.”."""
_STATED_COUNT: Final = re.compile(
    rf"^(\d{{1,3}}) ?{_PIECES} |[ (](\d{{1,3}}) ?{_PIECES}\)?$|[ (][x×] ?(?!(?:32|64|86)\b)(\d{{1,3}})\)?$",
    re.IGNORECASE,
)
"""“10x Web”, “Web (4 Stück)” or “db (x2)”, but not “Windows x64”."""
_NAME_RANGE: Final = re.compile(r"(\D+?)\[?(\d{1,3}) ?(?:[-–…]|\.{2,3}|to|bis) ?(?:\1)?(\d{1,3})\]?", re.IGNORECASE)
"""A name for several VMs, such as “web01-04”, “web[1-4]” or “web1 to web4”."""
_THREE_FIGURES: Final = re.compile(r"/ ?[\d.,]+ ?[a-zA-Z]{0,3} ?/")
"""The middle of “120/500/250” or “1 TB / 2 TB / 1 TB”."""
_UNIT_STEP: Final = KIB
_RARE_MEMORY: Final = 4 * TIB
_RARE_MEMORY_PER_VCPU: Final = 256 * GIB
_RARE_DISK: Final = 4 * GIB
_RARE_MEMORY_PER_DISK: Final = 4


@dataclass(frozen=True)
class _Doubt:
    """A second reading of some rows."""

    option: str
    amounts: Mapping[str, Mapping[int, Number]]
    """The other values, by field and row number."""
    question: Text
    labels: tuple[Text, Text]
    """The answers for the second reading and for the rows as written."""
    is_likely: bool = False

    def applies(self, answers: Mapping[str, str]) -> bool:
        if self.option not in answers:
            return self.is_likely
        return answers[self.option] == ROW_OPTION_FIELDS[self.option][0]


def read_vm_rows(
    columns: ColumnDetection, answers: Mapping[str, str], audit: ImportAudit, measurement: Measurement = UNSPECIFIED
) -> MachineTable:
    """Read a list of VMs with the user's answers about doubtful rows, and ask for the missing ones."""
    first_audit = ImportAudit(audit.file)
    written = read_machines(columns, first_audit, measurement)
    doubts = [] if columns.has_fixed_layout else list(_doubt_slashes(columns))
    if not columns.tool_headings:
        doubts += _find_doubts(written)
    applied = [doubt for doubt in doubts if doubt.applies(answers)]
    if applied:
        sheet = read_machines(columns, audit, measurement, partial(_corrected, applied))
    else:
        sheet = written
        audit.notes += first_audit.notes
    for doubt in doubts:
        chosen, other = doubt.labels if doubt in applied else reversed(doubt.labels)
        if doubt.option in answers:
            audit.add(
                "info", sheet.name, Text("{question} Your answer: {answer}", question=doubt.question, answer=chosen)
            )
            continue
        choices = tuple(map(Choice, ROW_OPTION_FIELDS[doubt.option], doubt.labels))
        columns.questions.append(Question(doubt.option, doubt.question, choices, is_blocking=False))
        # The other reading reverses this doubt and leaves the rest as they are.
        toggled = [candidate for candidate in doubts if (candidate in applied) != (candidate is doubt)]
        other_machines = read_machines(columns, ImportAudit(""), measurement, partial(_corrected, toggled)).machines
        audit.add(
            "warning", sheet.name, describe_readings(doubt.question, chosen, sheet.machines, other, other_machines)
        )
    return sheet


def _find_doubts(sheet: MachineTable) -> list[_Doubt]:
    # The sums of many VMs would look too large for one.
    return [*_doubt_counts(sheet), *(list(_doubt_row_sums(sheet)) or _doubt_sizes(sheet))]


def _corrected(doubts: Sequence[_Doubt], machine: MachineRow) -> MachineRow:
    for doubt in doubts:
        for field, amounts in doubt.amounts.items():
            if machine.row in amounts:
                machine = machine.with_amount(field, amounts[machine.row])
    return machine


def _in_rows(question: Text, rows: Mapping[int, Number]) -> Text:
    text = Text("row {rows}: {question}") if len(rows) == 1 else Text("rows {rows}: {question}")
    return text.filled(rows=format_row_numbers(rows), question=question)


def _doubt_slashes(columns: ColumnDetection) -> Iterator[_Doubt]:
    """Ask whether “100/500” is two disks. They are assumed if other cells list three or more."""
    cells: list[str] = []
    for column in filter(columns.may_list_disks, columns.assignments):
        cells += map(str, filter(has_several_figures, dict.fromkeys(columns.column_cells(column))))
    if not cells:
        return
    amounts = {field: _added_pairs(columns, field) for field in DISK_FIELDS}
    rows = next(filter(None, amounts.values()), None)
    if rows:
        example = min((cell for cell in cells if "/" in cell), key=lambda cell: cell.count("/"))
        question = Text("is {cell} two disks, or one with its used or free space?", cell=example[:60])
        labels = (Text("Two disks"), Text("One disk of the larger size"))
        is_likely = any(map(_THREE_FIGURES.search, cells))
        yield _Doubt("slashes", amounts, _in_rows(question, rows), labels, is_likely)


def _added_pairs(columns: ColumnDetection, field: str) -> dict[int, Number]:
    """Return the size of each row that grows if the two figures around a slash are added."""
    sizes: dict[int, Number] = {}
    grown = set()
    for column in columns.columns_for(field):
        as_one = columns.size_parser(column)
        as_two = columns.size_parser(column, slashed_disks=2)
        for (row, _), cell in zip(columns.table.rows, columns.column_cells(column), strict=True):
            size = as_two.parse_bytes(cell)
            sizes[row] = sizes.get(row, 0) + (size or 0)
            if size != as_one.parse_bytes(cell):
                grown.add(row)
    return {row: sizes[row] for row in grown}


def _doubt_counts(sheet: MachineTable) -> Iterator[_Doubt]:
    names = {machine.row: machine.name for machine in sheet.machines if machine.amounts.get("count") is None}
    stated = {
        row: int("".join(match.groups(""))) for row, name in names.items() if (match := _STATED_COUNT.search(name))
    }
    counts = {row: count for row, count in (_range_lengths(names) | stated).items() if count > 1}
    if counts:
        first = min(counts)
        question = Text("does “{name}” stand for {n:VM|VMs} of this size?", name=names[first][:60], n=counts[first])
        labels = (Text("Several VMs"), Text("One VM per row"))
        yield _Doubt("multiples", {"count": counts}, _in_rows(question, counts), labels, is_likely=bool(stated))


def _range_lengths(names: Mapping[int, str]) -> dict[int, int]:
    """Return the number of VMs in names such as “rds01-05”, unless the list numbers single VMs in this way."""
    matches = {row: match for row, name in names.items() if (match := _NAME_RANGE.fullmatch(name))}
    starts = Counter(match.group(1, 2) for match in matches.values())
    numbered = {
        match[1] for match in matches.values() if starts[match.group(1, 2)] > 1 or int(match[3]) <= int(match[2])
    }
    return {row: int(match[3]) - int(match[2]) + 1 for row, match in matches.items() if match[1] not in numbered}


def _doubt_row_sums(sheet: MachineTable) -> Iterator[_Doubt]:
    """Ask whether “Total RAM” beside a number of VMs is that of all of them."""
    headings = {
        meaning.field: meaning.heading
        for meaning in sheet.columns.assignments.values()
        if meaning.field in (*SIZING_FIELDS, "network_mbps")
        and heading_words(meaning.heading) & HEADING_KEYWORDS["total"]
    }
    groups = [machine for machine in sheet.machines if machine.count > 1]
    if not headings or not groups:
        return
    shares = {
        field: {group.row: _share(field, total, group.count) for group in groups if (total := group.amounts.get(field))}
        for field in headings
    }
    question = Text("“{heading}”: for all VMs of a row together, or for each?", heading=", ".join(headings.values()))
    # One VM has a total of its disks or cores, but hardly of its memory.
    yield _Doubt("row_figures", shares, question, (Text("For all together"), Text("For each VM")), "memory" in headings)


def _share(field: str, total: Number, count: int) -> Number:
    share = Fraction(total, count)
    return ceil_exact(share) if field == "vcpus" else share


def _doubt_sizes(sheet: MachineTable) -> Iterator[_Doubt]:
    for field, likelier_size, text in (
        ("memory", _likelier_memory, Text("“{name}” has {written:size} of memory; is {likely:size} meant?")),
        ("disk", _likelier_disk, Text("“{name}” has {written:size} of disks; is {likely:size} meant?")),
    ):
        sizes = {machine.row: size for machine in sheet.machines if (size := likelier_size(machine))}
        if sizes:
            first = next(machine for machine in sheet.machines if machine.row in sizes)
            question = text.filled(
                name=first.name[:60], written=round(first.amounts[field] or 0), likely=round(sizes[first.row])
            )
            labels = (Text("Correct the unit"), Text("As written"))
            yield _Doubt(f"{field}_sizes", {field: sizes}, _in_rows(question, sizes), labels)


def _likelier_memory(machine: MachineRow) -> Number | None:
    memory = machine.amounts.get("memory") or 0
    vcpus = machine.amounts.get("vcpus")
    if memory >= _RARE_MEMORY or (vcpus and memory >= vcpus * _RARE_MEMORY_PER_VCPU):
        return Fraction(memory, _UNIT_STEP)
    return memory * _UNIT_STEP if memory <= MIN_PLAUSIBLE_MEMORY else None


def _likelier_disk(machine: MachineRow) -> Number | None:
    disk = machine.amounts.get("disk") or 0
    if disk >= MAX_PLAUSIBLE_GUEST_BYTES:
        return Fraction(disk, _UNIT_STEP)
    # An appliance may have a tiny disk, but then it has little memory too.
    is_tiny = disk <= _RARE_DISK and disk * _RARE_MEMORY_PER_DISK <= (machine.amounts.get("memory") or 0)
    return disk * _UNIT_STEP if is_tiny else None
