"""Join the lines of a PDF's table into rows. A row's figures stand beside its first, middle or last line of text."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile
from typing import NamedTuple

from wizard.tables.columns.amounts import is_money, parse_amount, parse_quantity
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.columns.price_columns import is_quantity_heading
from wizard.tables.files.tables import Cell

_MAX_PITCH = 1.8
"""The lines of one cell are at most this many font sizes apart."""
_MAX_PITCH_ABOVE = 1.55
"""A line further above the figures is a caption."""
_MAX_ROW_PITCH = 3
_FULL_LINE = 0.8
"""A wrapped line has at least this share of the next one's length."""
_TOLERANCE = 0.3
"""Distances that differ by fewer points are equal."""


class TableLine(NamedTuple):
    """One line of text, divided among the columns. Tabs separate the phrases in one column."""

    cells: list[str]
    baseline: float
    size: float


def join_lines(lines: Sequence[TableLine], header: Sequence[str]) -> Iterator[list[Cell]]:
    """Yield the rows, whose cells keep their line breaks. A line that belongs to no item is a row of its own."""
    text = _description_column(lines, len(header))
    quantities = [column for column, heading in enumerate(header) if is_quantity_heading(heading)]
    items = {index for index, line in enumerate(lines) if _is_item(line, quantities, text)}
    sums = {index for index, line in enumerate(lines) if _ends_in_amount(line, text)}
    anchors = sorted(items | sums)
    starts = _centred_starts(lines, anchors, items, text) or _row_starts(lines, anchors, items, text)
    yield from _note_rows(lines[: min(starts, default=len(lines))], text)
    for anchor, (start, following) in zip(anchors, pairwise([*starts, len(lines)]), strict=True):
        end = anchor + 1
        while anchor in items and end < following and _follows(lines[end - 1], lines[end]):
            end += 1
        yield _join_cells(lines[start:end], lines[anchor], text)
        yield from _note_rows(lines[end:following], text)


def _description_column(lines: Sequence[TableLine], width: int) -> int:
    """Return the column with the most letters, down to the last line with a quantity and a price."""
    letters = [0] * width
    column = 0
    for line in lines:
        letters = [count + sum(map(str.isalpha, cell)) for count, cell in zip(letters, line.cells, strict=True)]
        if sum(parse_amount(cell) is not None or parse_quantity(cell) is not None for cell in line.cells) > 1:
            column = letters.index(max(letters))
    return column


def _is_item(line: TableLine, quantities: Sequence[int], text: int) -> bool:
    if any(parse_quantity(line.cells[column]) is not None for column in quantities):
        return True
    return _ends_in_amount(line, text) and sum(map(bool, line.cells)) > 2 and bool(line.cells[text])


def _ends_in_amount(line: TableLine, text: int) -> bool:
    if any(parse_amount(cell) is not None for cell in line.cells[text + 1 :]):
        return True
    # Sums keep to no columns.
    phrases = "\t".join(line.cells).strip().split("\t")
    is_sum = QUOTE_PATTERNS["sum"].search(phrases[-1]) and any(map(is_money, phrases[-1].split()))
    return bool(is_sum) or is_money(phrases[-1].rpartition(":")[2])


def _follows(above: TableLine, below: TableLine) -> bool:
    return _gap(above, below) < _MAX_PITCH * below.size


def _note_rows(lines: Sequence[TableLine], text: int) -> list[list[Cell]]:
    """Return a row for each paragraph among the descriptions, and for each other line."""
    rows: list[list[Cell]] = []
    above = None
    for line in lines:
        is_description = "".join(line.cells) == line.cells[text]
        if is_description and above is not None and _follows(above, line):
            rows[-1][text] = f"{rows[-1][text]}\n{line.cells[text]}"
        else:
            rows.append(list(line.cells))
        above = line if is_description else None
    return rows


def _gap(above: TableLine, below: TableLine) -> float:
    """Return the distance between two lines, which is infinite across a page break."""
    return below.baseline - above.baseline if below.baseline >= above.baseline else math.inf


def _centred_starts(lines: Sequence[TableLine], anchors: Sequence[int], items: set[int], text: int) -> list[int]:
    """Return the first line of each row if every item has as many lines above its figures as below; else none."""
    if not anchors or anchors[0] == 0:
        return []
    is_caption = len(lines[0].cells[text]) < _FULL_LINE * len(lines[1].cells[text])
    if is_caption or not _follows(lines[0], lines[1]):
        return []
    starts: list[int] = []
    start = 0
    for anchor in takewhile(items.__contains__, anchors):
        if start > anchor:
            return []
        starts.append(start)
        start = anchor + (anchor - start) + 1
    sums = anchors[len(starts) :]
    return [*starts, *sums] if sums and sums[0] == start and items.isdisjoint(sums) else []


def _row_starts(lines: Sequence[TableLine], anchors: Sequence[int], items: set[int], text: int) -> list[int]:
    """Return the first line of the row of each line with figures. Rows are further apart than the lines of a cell."""
    gaps = [math.inf, *(_gap(above, below) for above, below in pairwise(lines))]
    starts = []
    for previous, anchor in pairwise([-1, *anchors]):
        candidates = range(previous + 1, anchor + 1)
        numbered = [index for index in candidates if text and lines[index].cells[0].rstrip(".").isdecimal()]
        is_close = gaps[anchor] < _MAX_PITCH_ABOVE * lines[anchor].size or not lines[anchor].cells[text]
        start = anchor
        if anchor in items and numbered and not lines[anchor].cells[0] and lines[numbered[-1]].cells[text]:
            start = numbered[-1]
        elif anchor in items and is_close:
            # A page break is a row's border only if there is no other: a long cell may go on across it.
            borders = [
                index for index in candidates if _MAX_PITCH_ABOVE < gaps[index] / lines[index].size < _MAX_ROW_PITCH
            ]
            if not (borders and any(math.isinf(gaps[index]) for index in candidates)):
                borders = list(candidates)
            widest = max(gaps[index] for index in borders)
            start = max(index for index in borders if gaps[index] >= widest - _TOLERANCE)
        starts.append(start)
    # If text hangs below the figures, what stands above them is a caption or the rest from the previous page.
    hanging = 0
    for anchor, (start, following) in zip(anchors, pairwise([*starts, len(lines)]), strict=True):
        has_text_below = anchor + 1 < following and _follows(lines[anchor], lines[anchor + 1])
        if anchor in items and start == anchor and has_text_below:
            hanging += 1
    raised = sum(start < anchor for start, anchor in zip(starts, anchors, strict=True))
    return starts if raised > hanging else list(anchors)


def _join_cells(lines: Sequence[TableLine], figures: TableLine, text: int) -> list[Cell]:
    columns: list[list[str]] = [[] for _ in figures.cells]
    for line in lines:
        filled = [(column, cell) for column, cell in enumerate(line.cells) if cell]
        for column, cell in filled:
            is_sentence = len(filled) == 1 and len(cell.split()) > 2
            if is_sentence or column == text:
                columns[text].append(cell)
            elif line is figures or parse_amount(figures.cells[column]) is None:
                columns[column].append(cell)
    return ["\n".join(cells) for cells in columns]
