"""Classify the rows of a list as titles, header rows, repeated headers or totals."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import compress, islice, zip_longest
from operator import not_
from string import ascii_uppercase
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.column_meanings import SumCompared
from wizard.model.values.data_rates import split_rate_unit
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import (
    GUEST_HEADINGS,
    SHEET_KEYWORDS,
    TOTAL_LABELS,
    count_matched_fields,
    split_unit,
)
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.remarks import DASHES
from wizard.tables.files.tables import Cell, RawTable

_HEADER_SEARCH_ROWS: Final = 60
"""Titles and addresses may precede the header row."""
_MIN_HEADER_FIELDS: Final = 3
"""A row with this many known headings is a header row, not a machine."""
_SAMPLE_ROWS: Final = 200
_TOTAL_LABEL: Final = re.compile(r"(\D*?)[\s:=]*(?:\d[\d.,]*\s*(?:vms?|server|gäste|guests)?)?", re.IGNORECASE)
"""A label with an optional count, such as “Total” or “Summe: 42 VMs”."""


def count_guest_fields(headings: Sequence[str]) -> int:
    """Return how many guest fields the headings match."""
    return count_matched_fields(headings, GUEST_HEADINGS)


def locate_header(table: RawTable, count_fields: Callable[[Sequence[str]], int] = count_guest_fields) -> RawTable:
    """Return the table from its header row on, dropping titles above it and merging a two-row header.

    ``count_fields`` counts the fields that a row of headings matches.
    """
    lines = [list[Cell](table.header), *(cells for _, cells in islice(table.rows, _HEADER_SEARCH_ROWS))]
    filled = [sum(cell != "" for cell in cells) for cells in lines]
    best = 0
    header = table.header
    best_count = count_fields(table.header)
    if filled and (filled[0] < max(filled) or "" in table.header or not best_count):
        for index, cells in enumerate(lines):
            texts = [str(cell).strip() for cell in cells]
            if any(text[:1].isdigit() for text in texts):
                continue
            above = [str(cell).strip() for cell in lines[index - 1]] if index else []
            for candidate in (texts, _overlay_rows(above, texts), _concatenate_rows(above, texts)):
                if (count := count_fields(candidate)) > max(best_count, 1):
                    best = index
                    header = tuple(candidate)
                    best_count = count
    # A single known word next to a number is not a header: a machine may be called “Server”.
    if best == 0 and count_fields(header) < 2 and any(str(cell)[:1].isdigit() for cell in header):
        return with_letter_header(table)
    units = lines[best + 1] if best + 1 < len(lines) else []
    if any(cell != "" for cell in units) and all(cell == "" or _is_unit(cell) for cell in units):
        best = best + 1
        header = tuple(_concatenate_rows(header, [str(cell) for cell in units]))
    if best == 0:
        return table
    titles = tuple(tuple(map(str, cells)) for cells in lines[:best])
    return replace(table, header=header, rows=table.rows[best:], surroundings=titles)


def split_machine_lists(table: RawTable) -> Iterator[RawTable]:
    """Yield the machine lists in a table; a different header row further down starts a new list.

    A table with one column per machine and the headings on the left is transposed.
    """
    if len(table.rows) < _HEADER_SEARCH_ROWS and count_guest_fields(table.header) < 2:
        lines = [*([] if has_letter_header(table) else [table.header]), *(cells for _, cells in table.rows)]
        first_column, *transposed = list(zip_longest(*lines, fillvalue="")) or [()]
        header = ("Name", *map(str, first_column[1:]))
        if count_guest_fields(header) >= _MIN_HEADER_FIELDS:
            machines = tuple(enumerate(map(list[Cell], transposed), 2))
            yield replace(table, header=header, rows=machines, merged_ranges=())
            return
    start = 0
    rows = table.rows
    for index, (_, cells) in enumerate(with_checkpoints(rows)):
        if _is_machine_header(cells) and not repeats_header(cells, [normalise_heading(text) for text in table.header]):
            yield replace(table, rows=rows[start:index])
            start = index + 1
            table = replace(table, header=tuple(map(str, cells)), notes=())
    yield replace(table, rows=rows[start:])


def split_host_rows(table: RawTable) -> list[RawTable]:
    """Split a list into its VMs and its hosts if a column such as “Type” tells them apart."""
    for column, heading in enumerate(table.header):
        if normalise_heading(heading) not in SHEET_KEYWORDS["type"]:
            continue
        kinds = [normalise_heading(str(cells[column])) if column < len(cells) else "" for _, cells in table.rows]
        is_host = [kind in SHEET_KEYWORDS["host_types"] for kind in kinds]
        if any(is_host) and not SHEET_KEYWORDS["vms"].isdisjoint(kinds):
            vms = replace(table, rows=tuple(compress(table.rows, map(not_, is_host))))
            hosts = replace(table, name=f"{table.name} (hosts)", rows=tuple(compress(table.rows, is_host)), notes=())
            return [vms, hosts]
    return [table]


def _is_machine_header(cells: Sequence[Cell]) -> bool:
    for cell in cells:  # runs for every row, and a generator takes three times as long
        if type(cell) is not str or cell[:1].isdigit():
            return False
    headings = [str(cell) for cell in cells if cell != ""]
    if headings and normalise_heading(headings[0]) in SHEET_KEYWORDS["storage"]:
        return any(split_unit(heading).unit for heading in headings)
    return count_guest_fields(headings) >= _MIN_HEADER_FIELDS


def with_letter_header(table: RawTable) -> RawTable:
    """Give a headerless table spreadsheet column letters as headings."""
    width = max(len(table.header), *(len(cells) for _, cells in table.rows[:_SAMPLE_ROWS]), 0)
    first = (max(table.rows[0][0] - 1, 1) if table.rows else 1, list[Cell](table.header))
    return replace(table, header=tuple(ascii_uppercase[:width]), rows=(first, *table.rows))


def has_letter_header(table: RawTable) -> bool:
    """Whether a table has column letters instead of real headings."""
    return table.header != () and "".join(table.header) == ascii_uppercase[: len(table.header)]


def _overlay_rows(above: Sequence[str], below: Sequence[str]) -> list[str]:
    """Merge two header rows in which cells spanning both are stored in the upper one."""
    return [lower or upper for upper, lower in zip_longest(above, below, fillvalue="")]


def _concatenate_rows(above: Sequence[str], below: Sequence[str]) -> list[str]:
    width = max(len(above), len(below))
    padded = [[*line, *[""] * (width - len(line))] for line in (above, below)]
    return [f"{upper} {lower}".strip() for upper, lower in zip(*padded, strict=True)]


def _is_unit(cell: Cell) -> bool:
    return isinstance(cell, str) and split_unit(f"x {split_rate_unit(cell).rest}").stem == "x"


def is_total_row(cells: Sequence[Cell]) -> bool:
    """Whether a row is a total: its only text is a total label and all other cells are numbers."""
    label = ""
    for cell in cells:
        if (text := str(cell).strip().strip(DASHES)) and not text[0].isdigit():
            if label:
                return False
            label = text
    return is_total_label(label)


def is_total_label(text: str) -> bool:
    """Whether a text is a total label, optionally followed by the number of machines."""
    match = _TOTAL_LABEL.fullmatch(text)
    return match is not None and (normalise_heading(match[1]) or match[1].strip()) in TOTAL_LABELS


def repeats_header(cells: Sequence[Cell], header: Sequence[str]) -> bool:
    """Whether a row repeats the normalised ``header``; stops at the first differing cell."""
    if len(cells) < len(header) or (header and normalise_heading(str(cells[0])) != header[0]):
        return False
    return all(normalise_heading(str(cell)) == text for cell, text in zip(cells, header, strict=False))


class RunningTotals:
    """Running column totals of a table, overall and since the last total row."""

    def __init__(self) -> None:
        self.rows: list[int] = []
        self.comparisons: list[SumCompared] = []
        self._grand_totals: defaultdict[str, Number] = defaultdict(int)
        self._subtotals: defaultdict[str, Number] = defaultdict(int)
        self._pending: list[tuple[Mapping[str, Number | None], int]] = []

    def add_row(self, values: Mapping[str, Number | None], times: int = 1) -> None:
        """Add a row's values to the totals. They are summed when needed, since most tables have no total row."""
        self._pending.append((dict(values), times))

    def _sum_pending(self) -> None:
        for values, times in self._pending:
            for name, value in values.items():
                if value:
                    self._grand_totals[name] += value * times
                    self._subtotals[name] += value * times
        self._pending.clear()

    def matches_totals(self, values: Mapping[str, Number | None]) -> bool:
        """Whether the values equal the running totals, overall or since the last total row."""
        self._sum_pending()
        nonzero = {name: value for name, value in values.items() if value}
        return bool(nonzero) and any(
            all(value == totals[name] for name, value in nonzero.items())
            for totals in (self._grand_totals, self._subtotals)
        )

    def compare_total_row(self, row: int, stated: Mapping[str, tuple[str, Number | None]]) -> None:
        """Compare a total row with the running totals; ``stated`` maps each field to its heading and value."""
        self._sum_pending()
        self.rows.append(row)
        for name, (heading, value) in stated.items():
            if value is not None:
                totals: tuple[Number, ...] = (self._grand_totals[name], self._subtotals[name])
                closest = min(totals, key=lambda total: abs(Fraction(total) - value))
                self.comparisons.append(SumCompared(row, heading, round(value), round(closest)))
        self._subtotals.clear()
