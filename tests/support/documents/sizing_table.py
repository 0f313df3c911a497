"""Recompute a table from installed to required from its printed figures alone."""

import re
from fractions import Fraction

from wizard.model.values.text import ENGLISH

TB_PER_TIB = Fraction("1.0995")
_NUMBER = r"[\d,]+(?:\.\d+)?"


def number(text):
    return Fraction(text.replace(",", ""))


def interval(text, places=None):
    """Return the values that are printed as this text. Trailing zeros of ``places`` decimals may be left out."""
    half = Fraction(1, 2 * 10 ** (len(text.partition(".")[2]) if places is None else places))
    return max(number(text) - half, 0), number(text) + half


def _amount(text, places):
    """Return the range of a sum such as ``4 × 20 + 2 × 16``, or of ``416 ÷ 4``."""
    text, _, divisor = text.partition(" ÷ ")
    low = high = 0
    for term in text.split(" + "):
        count, _, each = term.rpartition(" × ")
        least, most = interval(each, places)
        low += least * number(count or "1")
        high += most * number(count or "1")
    least, most = interval(divisor, 2) if divisor else (1, 1)
    return low / most, high / least


def _expected(operation, above, places):
    """Return the range that a printed operation gives, or None if the cell starts from a stated figure."""
    sign, _, rest = operation.partition(" ")
    if operation == "rounded up":
        return above[0], above[1] + 1
    if sign in ("×", "÷"):
        factor, _, divisor = rest.partition("/")
        least, most = (number(factor) / number(divisor),) * 2 if divisor else interval(factor, 4)
        return (above[0] * least, above[1] * most) if sign == "×" else (above[0] / most, above[1] / least)
    if sign in ("−", "+"):
        least, most = _amount(rest, places)
        return (above[0] - most, above[1] - least) if sign == "−" else (above[0] + least, above[1] + most)
    if operation.endswith(" TB"):
        least, most = _amount(operation.removesuffix(" TB"), 2)
        return least / TB_PER_TIB * Fraction("0.9999"), most / TB_PER_TIB
    return _amount(operation, places) if re.match(_NUMBER, operation) else None


def check_printed_table(table):
    """Assert that each printed figure follows from its operation and the printed figure above it."""
    rows = [(row.key, table.format_row(row, ENGLISH)) for row in table.rows]
    for index, column in enumerate(table.columns):
        operand_places = 1 if column.resource == "memory" else 2
        results = {}
        above = None
        for key, (label, *cells) in rows:
            operation, value = cells[2 * index : 2 * index + 2]
            if not value or key == "load before failure":
                continue
            if key == "load":
                (least, most), (smallest, largest) = results["required"], results["available"]
                printed = interval(value.removesuffix(" %"))
                expected = (100 * least / largest, 100 * most / (smallest or Fraction(1, 10**6)))
            else:
                printed = interval(value, column.places)
                if column.resource != "cores":  # sizes are rounded down
                    printed = number(value), number(value) + Fraction(1, 10**column.places)
                if column.resource == "memory" and "available" in results:  # the demand is rounded up if it fits
                    step = Fraction(1, 10**column.places)
                    is_capped = number(value) == results["available"][0]
                    printed = number(value) - step, number(value) + (step if is_capped else 0)
                expected = _expected(operation, above, operand_places)
                if expected is None:
                    expected = printed if key in ("installed", "today") else above
            assert printed[0] <= expected[1], (column.resource, label, operation, value)
            assert expected[0] <= printed[1], (column.resource, label, operation, value)
            above = results[key] = printed
