"""Mark whatever was not read plainly in a hand-kept list, so that no total is wrong unseen."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from wizard.inventory.reading.columns.detected_columns import (
    COUNT_FIELDS,
    MARKED_FIELDS,
    SIZING_FIELDS,
    ColumnDetection,
    describe_guess,
    parse_count,
    parse_remarked_count,
)
from wizard.inventory.reading.doubts.unread_columns import unread_number_columns
from wizard.inventory.reading.guests import MAX_VCPUS, MachineRow, MachineTable, RowDoubt
from wizard.model.imported.column_meanings import REASON_USER_CHOICE, ColumnCertainty, cell_as_text
from wizard.model.imported.list_marks import MAX_CELL_LENGTH, MAX_LIST_ROWS, FoundMark
from wizard.model.inputs.stored_inventory import MarkedField
from wizard.model.values.text import Text
from wizard.tables.columns.byte_sizes import has_unit
from wizard.tables.columns.cells import parse_bool
from wizard.tables.columns.headings import CELL_KEYWORDS, TOTAL_LABELS, split_unit
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.remarks import count_figures, find_size, is_blank, is_plain_size
from wizard.tables.files.tables import Cell

_PLAIN_COUNT: Final = re.compile(r"\s*\d+(?:[.,]00?)?\D*")
_SEVERAL_NAMES: Final = re.compile(r"\d ?(?:[,/&+]|and|und) ?[\w-]*\d|^\d{1,3} [^\W\d]|\(\d{1,3}(?: \w+)?\)")
"""Such as “dc1, dc2”, “web01/02”, “3 web servers” or “Web (3 nodes)”."""
_PRODUCT: Final = re.compile(r"\d ?[x×*] ?\d")
_WORD: Final = re.compile(r"[^\s:()*]+")
_MIN_SUMMED_ROWS: Final = 2

_WORDS_IGNORED: Final = Text("we read the figure, and ignored the rest of the cell")
_SEVERAL_FIGURES: Final = Text("the cell has several figures")
_NOT_COUNTED: Final = Text("this cell is unclear, and adds nothing")
_RETIRED: Final = re.compile(
    rf"\b(?:{'|'.join(map(re.escape, CELL_KEYWORDS['retired']))}|(?:not|no|nicht|keine) migr\w+)\b", re.IGNORECASE
)
"""Such as “decommissioned” or “do not migrate”."""
_MAY_BE_RETIRED: Final = Text("its remark mentions a removal; the VM counts unless you leave it out")
_MAY_BE_TOTAL: Final = Text("this row may be a total, but counts as a VM")


def find_marks(sheet: MachineTable, max_rows: int = MAX_LIST_ROWS) -> tuple[list[FoundMark], list[int]]:
    """Return the marks of a list's first doubtful rows, and the numbers of the further ones."""
    machines = [machine for machine in sheet.machines if machine.count and machine.excluded is None]
    doubts = [
        *sheet.doubts,
        *_doubt_merged_figures(sheet.columns, machines),
        *_doubt_cells(sheet.columns),
        *_doubt_missing_figures(sheet.columns, machines),
        *_doubt_totals(sheet, machines),
        *_doubt_names(machines),
        *_doubt_columns(sheet.columns, machines),
        *_doubt_remarks(sheet.columns),
    ]
    if not doubts:
        return [], []
    by_row = {row: machine for machine in machines for row in (machine.row, *machine.merged_rows)}
    rows = sorted({by_row[doubt.row].row for doubt in doubts if doubt.row in by_row})
    first_rows = set(rows[:max_rows])
    cells = dict(sheet.columns.table.rows)
    marks: dict[tuple[int, str, str, bool], FoundMark] = {}
    for doubt in sorted(doubts, key=lambda doubt: doubt.row):
        if doubt.row in by_row and by_row[doubt.row].row in first_rows:
            mark = _build_mark(sheet, doubt, by_row[doubt.row], cells[doubt.row])
            # A cell keeps its first reason, and that of its whole column.
            marks.setdefault((doubt.row, doubt.field, mark.heading, doubt.is_about_column), mark)
    return list(marks.values()), rows[max_rows:]


def _build_mark(sheet: MachineTable, doubt: RowDoubt, machine: MachineRow, cells: Sequence[Cell]) -> FoundMark:
    columns = sheet.columns
    sources = columns.columns_for(doubt.field) if doubt.column is None else [doubt.column]
    written = (cell_as_text(cells[column]) for column in sources if column < len(cells))
    cell = doubt.excerpt or " + ".join(filter(None, written))
    if not sources and doubt.field == "count":
        sources = columns.columns_for("name")
        cell = machine.name
    value = _value_as_read(machine, doubt.field)
    reason = doubt.reason
    if value is None and doubt.field != "name" and not doubt.is_about_column:
        reason = Text("no figure, so we estimate it")
        if count_figures(cell):
            reason = Text("no clear figure, so we estimate it")
    return FoundMark(
        sheet=sheet.name,
        row=doubt.row,
        cell=" ".join(cell.split())[:MAX_CELL_LENGTH],
        reason=reason,
        field=doubt.field,
        heading=columns.heading(sources[0])[:MAX_CELL_LENGTH] if sources else "–",
        value=None if value is None else round(value),
        vm_row=machine.row,
        question=doubt.question,
    )


def _value_as_read(machine: MachineRow, field: MarkedField) -> Number | None:
    if field == "count":
        return machine.count
    value = machine.amounts.get(field)
    if field == "disk":
        other_size = machine.amounts.get("provisioned") or machine.amounts.get("used") or None
        return other_size if value is None else value
    if not value or (field == "vcpus" and value > MAX_VCPUS):
        return None
    return value


def _doubt_cells(columns: ColumnDetection) -> Iterator[RowDoubt]:
    """Yield the filled cells of sizes and counts that hold anything but a figure."""
    for column, meaning in columns.assignments.items():
        if meaning.field not in MARKED_FIELDS:
            continue
        cells = columns.column_cells(column)
        judge = _judge_count if meaning.field in COUNT_FIELDS else _size_judge(columns, column)
        reasons = {cell: reason for cell in set(cells) if not is_blank(cell) and (reason := judge(cell))}
        if not reasons:
            continue
        for (row, _), cell in zip(columns.table.rows, cells, strict=True):
            if cell in reasons:
                yield RowDoubt(row, MARKED_FIELDS[meaning.field], reasons[cell], column)


def _doubt_merged_figures(columns: ColumnDetection, machines: Sequence[MachineRow]) -> Iterator[RowDoubt]:
    """Yield the figures that are merged over several VMs, because they may be the total of these VMs."""
    reason = Text("this merged cell counts for each of its rows, but it may be their total")
    for machine in machines:
        for column, area in columns.table.filled_cells.get(machine.row, {}).items():
            meaning = columns.assignments.get(column)
            if area and meaning and meaning.field in MARKED_FIELDS:
                yield RowDoubt(area.first_row, MARKED_FIELDS[meaning.field], reason, column)
                yield RowDoubt(machine.row, MARKED_FIELDS[meaning.field], reason, column)


def _judge_count(cell: Cell) -> Text | None:
    if parse_remarked_count(cell) is None:
        return Text("no clear number, so it counts once")
    if parse_count(cell) is not None and _PLAIN_COUNT.fullmatch(str(cell)):
        return None
    return _describe_reading(str(cell))


def _size_judge(columns: ColumnDetection, column: int) -> Callable[[Cell], Text | None]:
    parser = columns.size_parser(column)
    lists_disks = columns.may_list_disks(column)

    def judge(cell: Cell) -> Text | None:
        if parser.parse_bytes(cell) is None:
            return None if parse_bool(cell) is False else _NOT_COUNTED
        if not isinstance(cell, str) or cell.isdigit() or is_plain_size(cell, lists_disks=lists_disks):
            return None
        return _describe_reading(cell)

    return judge


def _describe_reading(cell: str) -> Text:
    return _SEVERAL_FIGURES if count_figures(cell) > 1 or _PRODUCT.search(cell) else _WORDS_IGNORED


def _doubt_missing_figures(columns: ColumnDetection, machines: Sequence[MachineRow]) -> Iterator[RowDoubt]:
    """Yield the gaps in the list's columns. A figure that has no column is asked for once, not marked in each row."""
    for field in SIZING_FIELDS:
        if not columns.columns_for(field):
            continue
        for machine in machines:
            if _value_as_read(machine, field) is None:
                yield RowDoubt(machine.row, field, _NOT_COUNTED)
            elif machine.amounts.get(field) is None:
                yield RowDoubt(machine.row, field, Text("no figure, so another column counts"))
    if columns.columns_for("count"):
        for machine in machines:
            stated = machine.amounts.get("count")
            if stated is None:
                yield RowDoubt(machine.row, "count", Text("no clear number, so it counts once"))
            elif stated != machine.count:
                yield RowDoubt(machine.row, "count", Text("a row cannot have more VMs"))


def _doubt_totals(sheet: MachineTable, machines: Sequence[MachineRow]) -> Iterator[RowDoubt]:
    """Yield the rows that may be calculations instead of VMs, by their place, name or figures."""
    summing = set(_summing_rows(machines))
    # A total above all rows does not end the list.
    has_end = bool(machines) and sheet.last_total > machines[0].row
    for machine in machines:
        if machine.row in sheet.columns.kept_rows:
            continue
        if has_end and machine.row > sheet.last_total:
            yield RowDoubt(machine.row, "name", Text("this row is below the total, but counts as a VM"))
        elif machine.row in summing or any(word in TOTAL_LABELS for word in _WORD.findall(machine.name.casefold())):
            yield RowDoubt(machine.row, "name", _MAY_BE_TOTAL)


def _summing_rows(machines: Sequence[MachineRow]) -> Iterator[int]:
    """Yield the rows that are as large as all others together, or that sum up a section above or below them."""
    if len(machines) <= _MIN_SUMMED_ROWS:
        return
    totals = [sum(row.count * (row.amounts.get(field) or 0) for row in machines) for field in SIZING_FIELDS]
    for machine in (machines[0], machines[-1]):
        pairs = [
            (figure, total - figure * machine.count)
            for figure, total in zip(_figures(machine), totals, strict=True)
            if figure
        ]
        # A total may be outdated, or include a reserve of up to a half.
        if len(pairs) > 1 and all(9 * others <= 10 * figure <= 15 * others for figure, others in pairs):
            yield machine.row
    if len(machines) <= MAX_LIST_ROWS:
        yield from _subtotal_rows(machines)
        yield from _subtotal_rows(machines[::-1])


def _subtotal_rows(machines: Sequence[MachineRow]) -> Iterator[int]:
    sums: list[Number] = [0] * len(SIZING_FIELDS)
    row_count = 0
    for machine in machines:
        figures = _figures(machine)
        if row_count >= _MIN_SUMMED_ROWS and figures == sums and figures.count(0) <= 1:
            yield machine.row
            sums = [0] * len(SIZING_FIELDS)
            row_count = 0
        else:
            sums = [total + machine.count * figure for total, figure in zip(sums, figures, strict=True)]
            row_count += 1


def _figures(machine: MachineRow) -> list[Number]:
    return [machine.amounts.get(field) or 0 for field in SIZING_FIELDS]


def _doubt_names(machines: Sequence[MachineRow]) -> Iterator[RowDoubt]:
    for machine in machines:
        if "count" not in machine.amounts and _SEVERAL_NAMES.search(machine.name):
            yield RowDoubt(machine.row, "count", Text("the name may stand for several VMs"))


def _doubt_columns(columns: ColumnDetection, machines: Sequence[MachineRow]) -> Iterator[RowDoubt]:
    """Yield the first cell of each guessed column, and the disks whose guessed unit makes them very small."""
    for column, meaning in columns.assignments.items():
        if machines and meaning.field in MARKED_FIELDS and meaning.sure is ColumnCertainty.LIKELY:
            first = _first_filled_row(columns, column, machines)
            yield RowDoubt(first, MARKED_FIELDS[meaning.field], describe_guess(meaning), column, is_about_column=True)
        if meaning.field != "disk" or split_unit(meaning.heading).unit or meaning.reason == REASON_USER_CHOICE:
            continue
        small = {row.row for row in machines if 0 < (row.amounts["disk"] or 0) < (row.amounts.get("memory") or 0)}
        for (row, _), cell in zip(columns.table.rows, columns.column_cells(column), strict=True):
            if row in small and not is_blank(cell) and not has_unit(cell):
                yield RowDoubt(row, "disk", Text("the disk has no unit, and is smaller than the memory"), column)


def _first_filled_row(columns: ColumnDetection, column: int, machines: Sequence[MachineRow]) -> int:
    rows = columns.table.rows[:MAX_LIST_ROWS]
    filled = {row for row, cells in rows if column < len(cells) and not is_blank(cells[column])}
    return next((machine.row for machine in machines if machine.row in filled), machines[0].row)


def _doubt_remarks(columns: ColumnDetection) -> Iterator[RowDoubt]:
    """Yield remarks such as “plus 2 TB archive” or “decommissioned”. The rest of such a cell may be secret."""
    unfit = (column for column in columns.columns_for("") if columns.assignments[column].reason != REASON_USER_CHOICE)
    unread = {*columns.free_columns(), *columns.columns_for("description"), *unfit}
    for column in sorted(unread.difference(unread_number_columns(columns))):
        reason = Text("“{heading}” mentions a size that is not counted", heading=columns.heading(column))
        for (row, _), cell in zip(columns.table.rows, columns.column_cells(column), strict=True):
            if size := find_size(str(cell)):
                yield RowDoubt(row, "disk", reason, column, excerpt=size)
            if retired := _RETIRED.search(str(cell)):
                yield RowDoubt(row, "name", _MAY_BE_RETIRED, column, excerpt=retired[0])
