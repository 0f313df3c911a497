"""Find the remarks in a price list's rows, and those that may limit a price to an order quantity."""

from __future__ import annotations

import re
from collections.abc import Container, Sequence
from functools import cache
from typing import Final

from wizard.prices.reading.price_validity import without_times
from wizard.tables.columns.headings import TERM_PATTERNS
from wizard.tables.files.tables import Cell, RawTable

_MAX_REMARK_LENGTH: Final = 300
_COUNT: Final = re.compile(r"(?<![\w.,/-])\d+(?:x|er)?\b(?![.,]\d| ?%)")


def find_remark_columns(table: RawTable, read: Container[str]) -> list[int]:
    """Return the columns whose heading says that they hold remarks."""
    headings = enumerate(table.header)
    return [column for column, heading in headings if heading not in read and TERM_PATTERNS["remark"].search(heading)]


def read_remark(cells: Sequence[Cell], columns: Sequence[int]) -> str:
    """Return a row's words in these columns. No list of wordings tells which of them matter, so the user reads them."""
    texts = (str(cells[column]) for column in columns if column < len(cells))
    return "; ".join(" ".join(text.split()) for text in texts if any(map(str.isalpha, text)))[:_MAX_REMARK_LENGTH]


def find_quantity_remarks(table: RawTable, read: Container[str]) -> list[str]:
    """Return each row's remark, or an empty string. ``read`` has the headings of the columns that hold no remarks."""
    may_limit = cache(_may_limit_quantity)
    remarks = [""] * len(table.rows)
    width = max((len(cells) for _, cells in table.rows), default=0)
    for column in range(width):
        heading = table.header[column] if column < len(table.header) else ""
        if heading in read or TERM_PATTERNS["stock"].search(heading):
            continue
        holds_remarks = not heading.strip() or bool(TERM_PATTERNS["remark"].search(heading))
        for position, (_, cells) in enumerate(table.rows):
            cell = cells[column] if column < len(cells) else ""
            if not isinstance(cell, str) or not cell or not (holds_remarks or " " in cell):
                continue
            if may_limit(cell[:_MAX_REMARK_LENGTH], holds_remarks=holds_remarks):
                remarks[position] = " ".join(f"{remarks[position]} {cell}".split())[:_MAX_REMARK_LENGTH]
    return remarks


def _may_limit_quantity(text: str, *, holds_remarks: bool) -> bool:
    """In a column of remarks, any number that is no date or period counts, whatever the words around it."""
    if TERM_PATTERNS["quantity_limit"].search(text):
        return True
    return holds_remarks and not text.isdigit() and bool(_COUNT.search(without_times(text)))
