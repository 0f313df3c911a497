"""Parse cells as exact numbers, with the decimal mark that their column uses."""

from __future__ import annotations

import math
import re
from fractions import Fraction

from wizard.model.values.numerals import parse_numbers
from wizard.tables.files.tables import Cell

_THOUSANDS_OR_PLAIN = re.compile(r"-?\d{1,3}(?:[.,]\d{3})*")
_DECIMAL = re.compile(r"-?\d*[.,]\d+")

Number = int | Fraction
"""An exact number. Most values are whole and stay ``int``, which is cheaper than ``Fraction``."""


def detect_decimal_mark(texts: list[str]) -> tuple[str, bool]:
    """Return the decimal mark of a column of numbers written as text, and whether it is certain.

    Examples
    --------
    >>> (detect_decimal_mark(["1.234", "16.384", "512"]), detect_decimal_mark(["1.234,5"]),
    ...  detect_decimal_mark(["8192.5"]))
    ((',', True), (',', True), ('.', True))
    >>> detect_decimal_mark(["1.234"])
    (',', False)
    """
    marked = [text for text in texts if "." in text or "," in text]
    for text in marked:
        point = text.rfind(".")
        comma = text.rfind(",")
        if point >= 0 and comma >= 0:
            return ("." if point > comma else ","), True
        mark = "." if point >= 0 else ","
        other = "," if mark == "." else "."
        if text.count(mark) > 1:
            return other, True
        if _DECIMAL.fullmatch(text) and not _THOUSANDS_OR_PLAIN.fullmatch(text):
            return mark, True
        if text.lstrip("-").startswith("0"):
            return mark, True
    if not marked:
        return ".", True
    mark = "." if "." in marked[0] else ","
    # Every separator looks like a thousands separator. That is uncertain if equally long numbers have none.
    unmarked = any(len(text) > 3 and text.lstrip("-").isdigit() for text in texts)
    return ("," if mark == "." else "."), len(marked) > 1 and not unmarked


def parse_cell_number(cell: Cell, mark: str) -> Number | None:
    """Parse a cell as an exact number, given its column's decimal mark; None if it is not numeric."""
    if isinstance(cell, bool):
        return None
    if isinstance(cell, int):
        return cell
    if isinstance(cell, float):
        if cell.is_integer():
            return int(cell)
        return Fraction(str(cell)) if math.isfinite(cell) else None
    candidates = parse_numbers(cell)
    if not candidates:
        return None
    # An ambiguous cell (thousands or a fraction) follows its column's decimal mark.
    return candidates[-1] if mark in cell else candidates[0]
