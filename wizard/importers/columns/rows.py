"""Classify the rows of a list as titles, header rows, repeated headers or totals."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import islice, zip_longest
from string import ascii_uppercase
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.importers.columns.cells import Number, squash
from wizard.importers.columns.headings import GUESTS, SUMS, bare, known_fields
from wizard.importers.files.tables import Cell, Table
from wizard.importers.inventory.merging import Audit
from wizard.model.text import Text
from wizard.model.understood import SumCompared

_HEAD_LINES: Final = 60
"""Titles and addresses may precede the header row."""
_HEADINGS: Final = 3
"""A row with this many known headings is a header row, not a machine."""
_SAMPLE: Final = 200
_SUM: Final = re.compile(r"(\D*?)[\s:=]*(?:\d[\d.,]*\s*(?:vms?|server|gäste|guests)?)?", re.IGNORECASE)


def known_guests(headings: Sequence[str]) -> int:
    """Return how many guest fields the headings match."""
    return known_fields(headings, GUESTS)


def headed(table: Table, known: Callable[[Sequence[str]], int] = known_guests) -> Table:
    """Return the table from its header row on, dropping titles above it and merging a two-row header.

    ``count_fields`` counts the fields that a row of headings matches.
    """
    lines = [(0, list[Cell](table.header)), *islice(table.rows, _HEAD_LINES)]
    filled = [sum(cell != "" for cell in cells) for _, cells in lines]
    best, header = 0, table.header
    most = known(table.header)
    if filled and (filled[0] < max(filled) or "" in table.header or not most):
        for number, (_, cells) in enumerate(lines):
            texts = [str(cell).strip() for cell in cells]
            if any(text[:1].isdigit() for text in texts):
                continue
            above = [str(cell).strip() for cell in lines[number - 1][1]] if number else []
            for candidate in (texts, _laid_over(above, texts), _joined(above, texts)):
                if (count := known(candidate)) > max(most, 1):
                    best, header, most = number, tuple(candidate), count
    # A single known word next to a number is not a header: a machine may be called “Server”.
    if best == 0 and known(header) < 2 and any(str(cell)[:1].isdigit() for cell in header):
        return lettered(table)
    units = lines[best + 1][1] if best + 1 < len(lines) else []
    if any(cell != "" for cell in units) and all(cell == "" or _is_unit(cell) for cell in units):
        best, header = best + 1, tuple(_joined(header, [str(cell) for cell in units]))
    return table if best == 0 else replace(table, header=header, rows=table.rows[best:])


def lists_in(table: Table) -> Iterator[Table]:
    """Yield the machine lists in a table; a different header row further down starts a new list.

    A table with one column per machine and the headings on the left is transposed.
    """
    if len(table.rows) < _HEAD_LINES and known_guests(table.header) < 2:
        lines = [*([] if is_lettered(table) else [table.header]), *(cells for _, cells in table.rows)]
        left, *turned = list(zip_longest(*lines, fillvalue="")) or [()]
        header = ("Name", *map(str, left[1:]))
        if known_guests(header) >= _HEADINGS:
            yield replace(table, header=header, rows=tuple(enumerate(map(list[Cell], turned), 2)))
            return
    start, rows = 0, table.rows
    for at, (_, cells) in enumerate(with_checkpoints(rows)):
        if _heads_machines(cells) and not repeats(cells, [squash(text) for text in table.header]):
            yield replace(table, rows=rows[start:at])
            start, table = at + 1, Table(table.name, tuple(map(str, cells)), ())
    yield replace(table, rows=rows[start:])


def _heads_machines(cells: Sequence[Cell]) -> bool:
    if any(not isinstance(cell, str) or cell[:1].isdigit() for cell in cells):
        return False
    return known_guests([str(cell) for cell in cells]) >= _HEADINGS


def lettered(table: Table) -> Table:
    """Give a headerless table spreadsheet column letters as headings."""
    width = max(len(table.header), *(len(cells) for _, cells in table.rows[:_SAMPLE]), 0)
    first = (max(table.rows[0][0] - 1, 1) if table.rows else 1, list[Cell](table.header))
    return replace(table, header=tuple(ascii_uppercase[:width]), rows=(first, *table.rows))


def is_lettered(table: Table) -> bool:
    """Whether a table has column letters instead of real headings."""
    return table.header != () and "".join(table.header) == ascii_uppercase[: len(table.header)]


def _laid_over(above: Sequence[str], below: Sequence[str]) -> list[str]:
    """Merge two header rows in which cells spanning both are stored in the upper one."""
    return [lower or upper for upper, lower in zip_longest(above, below, fillvalue="")]


def _joined(above: Sequence[str], below: Sequence[str]) -> list[str]:
    width = max(len(above), len(below))
    padded = [[*line, *[""] * (width - len(line))] for line in (above, below)]
    return [f"{one} {other}".strip() for one, other in zip(*padded, strict=True)]


def _is_unit(cell: Cell) -> bool:
    return isinstance(cell, str) and bare(f"x {cell}")[0] == "x"


def is_sum(cells: Sequence[Cell]) -> bool:
    """Whether a row is a total: its only text is a total label and all other cells are numbers."""
    words = (text for cell in cells if (text := str(cell).strip()) and not text[0].isdigit())
    first = next(words, "")
    return next(words, None) is None and is_sum_word(first)


def is_sum_word(text: str) -> bool:
    """Whether a text is a total label, optionally followed by the number of machines."""
    match = _SUM.fullmatch(text)
    return match is not None and (squash(match[1]) or match[1].strip()) in SUMS


def repeats(cells: Sequence[Cell], header: Sequence[str]) -> bool:
    """Whether a row repeats the normalised ``header``; stops at the first differing cell."""
    return len(cells) >= len(header) and all(
        squash(str(cell)) == text for cell, text in zip(cells, header, strict=False)
    )


class Sums:
    """Running column totals of a table, overall and since the last total row."""

    def __init__(self) -> None:
        self.rows: list[int] = []
        self.compared: list[SumCompared] = []
        self._all: defaultdict[str, Number] = defaultdict(int)
        self._since: defaultdict[str, Number] = defaultdict(int)

    def add(self, figures: Mapping[str, Number | None], times: int = 1) -> None:
        """Add a row's values to the totals."""
        for name, figure in figures.items():
            if figure:
                self._all[name] += figure * times
                self._since[name] += figure * times

    def explain(self, figures: Mapping[str, Number | None]) -> bool:
        """Whether the values equal the running totals, overall or since the last total row."""
        known = {name: figure for name, figure in figures.items() if figure}
        return bool(known) and any(
            all(figure == sums[name] for name, figure in known.items()) for sums in (self._all, self._since)
        )

    def compare(self, row: int, stated: Mapping[str, tuple[str, Number | None]]) -> None:
        """Compare a total row with the running totals; ``stated`` maps each field to its heading and value."""
        self.rows.append(row)
        for name, (heading, figure) in stated.items():
            if figure is not None:
                sums: tuple[Number, ...] = (self._all[name], self._since[name])
                counted = min(sums, key=lambda one: abs(Fraction(one) - figure))
                self.compared.append(SumCompared(row, heading, round(figure), round(counted)))
        self._since.clear()

    def note(self, sheet: str, audit: Audit) -> None:
        """Report that total rows were skipped, and whether they match the rows above them."""
        wrong = [one for one in self.compared if not one.fits]
        for heading in dict.fromkeys(one.heading for one in wrong):
            text = Text(
                "“{heading}”: the total below the list does not match the rows; the rows are used", heading=heading
            )
            audit.add("warning", sheet, text, [one.row for one in wrong if one.heading == heading])
        if self.rows and not wrong:
            audit.add("info", sheet, Text("skipped: totals below the rows; they match"), self.rows)
