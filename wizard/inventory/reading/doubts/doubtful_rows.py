"""Ask about rows of a hand-typed list that have a second reading: a count in the name, or a size in another unit."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import partial
from typing import Final

from wizard.inventory.reading.columns.detected_columns import DISK_FIELDS, MARKED_FIELDS, SIZING_FIELDS, ColumnDetection
from wizard.inventory.reading.guests import (
    MIN_PLAUSIBLE_MEMORY,
    MachineRow,
    MachineTable,
    RowDoubt,
    describe_readings,
    read_machines,
)
from wizard.inventory.reading.merging import ImportAudit
from wizard.inventory.reading.utilisation import UNSPECIFIED, Measurement
from wizard.model.imported.column_meanings import ROW_OPTION_FIELDS, Choice, Question
from wizard.model.imported.inventory import MAX_PLAUSIBLE_GUEST_BYTES
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, KIB, TIB, ceil_exact
from wizard.tables.columns.byte_sizes import has_several_figures
from wizard.tables.columns.cells import format_row_numbers
from wizard.tables.columns.headings import HEADING_KEYWORDS, heading_words
from wizard.tables.columns.numbers import Number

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
_PER_VM: Final = re.compile(r"\b(?:each|per|pro|je)\b|/ ?(?:vm|server|node)", re.IGNORECASE)
_USUAL_VCPUS: Final = 8
_USUAL_MEMORY: Final = 64 * GIB
_RARE_VCPUS: Final = 32
_SUMMED_FIELDS: Final = (*SIZING_FIELDS, "provisioned", "used")
_MARK_REASONS: Final = {
    "multiples": Text("the name may stand for several VMs"),
    "slashes": Text("two disks, or one with its used or free space?"),
    "memory_sizes": Text("this size is unusual; is another unit meant?"),
    "disk_sizes": Text("this size is unusual; is another unit meant?"),
}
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
        doubts += _find_doubts(written, doubts, answers)
    applied = [doubt for doubt in doubts if doubt.applies(answers)]
    if applied:
        sheet = read_machines(columns, audit, measurement, partial(_corrected, applied))
    else:
        sheet = written
        audit.notes += first_audit.notes
    _round_up_vcpus(sheet)
    if columns.is_hand_kept and any(machine.count > 1 for machine in sheet.machines):
        sheet.row_figures = "together" if any(doubt.option == "row_figures" for doubt in applied) else "each"
    for doubt in doubts:
        chosen, other = doubt.labels if doubt in applied else reversed(doubt.labels)
        if doubt.option in answers:
            audit.add(
                "info", sheet.name, Text("{question} Your answer: {answer}", question=doubt.question, answer=chosen)
            )
            continue
        choices = tuple(map(Choice, ROW_OPTION_FIELDS[doubt.option], doubt.labels, strict=False))
        question = Question(doubt.option, doubt.question, choices, is_blocking=False)
        columns.questions.append(question)
        if doubt.option in _MARK_REASONS:
            for field, rows in doubt.amounts.items():
                sheet.doubts += (
                    RowDoubt(row, MARKED_FIELDS[field], _MARK_REASONS[doubt.option], question=question) for row in rows
                )
        # The other reading reverses this doubt and leaves the rest as they are.
        toggled = [candidate for candidate in doubts if (candidate in applied) != (candidate is doubt)]
        other_sheet = read_machines(columns, ImportAudit(""), measurement, partial(_corrected, toggled))
        _round_up_vcpus(other_sheet)
        readings = describe_readings(doubt.question, chosen, sheet.machines, other, other_sheet.machines)
        audit.add("warning", sheet.name, readings, question=question)
    return sheet


def _round_up_vcpus(sheet: MachineTable) -> None:
    """Give each VM whole vCPUs, after the exact shares were compared with the list's totals."""
    for machine in sheet.machines:
        share = machine.amounts.get("vcpus")
        if type(share) is Fraction:
            machine.amounts["vcpus"] = ceil_exact(share)
            if share.denominator > 1:
                sheet.doubts.append(RowDoubt(machine.row, "vcpus", Text("the share of each VM is rounded up")))


def _find_doubts(sheet: MachineTable, earlier: Sequence[_Doubt], answers: Mapping[str, str]) -> list[_Doubt]:
    doubts = list(_doubt_counts(sheet))
    applied = [doubt for doubt in (*earlier, *doubts) if doubt.applies(answers)]
    counted = replace(sheet, machines=[_corrected(applied, machine) for machine in sheet.machines])
    sums = list(_doubt_row_sums(counted, is_answered="row_figures" in answers))
    # The sums of many VMs would look too large for one.
    if sums and sums[0].applies(answers):
        sheet = replace(sheet, machines=[_corrected(sums, machine) for machine in counted.machines])
    return [*doubts, *sums, *_doubt_sizes(sheet)]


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


def _doubt_row_sums(sheet: MachineTable, *, is_answered: bool) -> Iterator[_Doubt]:
    """Ask whether the sizes beside a number of VMs are those of all of them, if headings or figures suggest it."""
    groups = [machine for machine in sheet.machines if machine.count > 1]
    if not groups:
        return
    headings = {meaning.field: meaning.heading for meaning in sheet.columns.assignments.values()}
    sizes = [field for field in _SUMMED_FIELDS if field in groups[0].amounts]
    unstated = [field for field in sizes if not _PER_VM.search(headings.get(field, ""))]
    totals = [
        field
        for field in (*sizes, "network_mbps")
        if heading_words(headings.get(field, "")) & HEADING_KEYWORDS["total"]
    ]
    may_be_sums = unstated == sizes and _may_be_sums(sheet, groups)
    if not (totals or may_be_sums or is_answered):
        return
    looks_summed = may_be_sums and _looks_summed(sheet, groups)
    fields = totals or unstated or sizes
    if looks_summed:
        fields = list(dict.fromkeys((*sizes, *totals)))
    shares = {
        field: {group.row: Fraction(total, group.count) for group in groups if (total := group.amounts.get(field))}
        for field in fields
    }
    cited = ", ".join(headings[field] for field in fields if field in headings)
    question = Text("“{heading}”: for all VMs of a row together, or for each?", heading=cited)
    # One VM has a total of its disks or cores, but hardly of its memory.
    is_likely = looks_summed or "memory" in totals
    yield _Doubt("row_figures", shares, question, (Text("For all together"), Text("For each VM")), is_likely)


def _may_be_sums(sheet: MachineTable, groups: Sequence[MachineRow]) -> bool:
    """Whether a row is large for one VM, each VM would have a vCPU, and no total confirms the rows as written."""
    if sheet.sums and all(total.fits for total in sheet.sums):
        return False
    stated = [(vcpus, group.count) for group in groups if (vcpus := group.amounts.get("vcpus"))]
    if not stated:
        return any((group.amounts.get("memory") or 0) > _USUAL_MEMORY for group in groups)
    is_large = any(vcpus > _USUAL_VCPUS for vcpus, _ in stated)
    return is_large and all(vcpus >= count for vcpus, count in stated)


def _looks_summed(sheet: MachineTable, groups: Sequence[MachineRow]) -> bool:
    """Whether the list's total ignores the counts, or more than a pair of VMs would be very large."""
    column_sum = sum(machine.amounts.get("vcpus") or 0 for machine in sheet.machines)
    if any(total.stated == column_sum for total in sheet.sums):
        return True
    return any(group.count > 2 and (group.amounts.get("vcpus") or 0) > _RARE_VCPUS for group in groups)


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
