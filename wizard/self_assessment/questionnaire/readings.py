"""Interpret one field of a returned questionnaire: a choice, a count, a size or an amount."""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Final, NamedTuple

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.labels.form_layout import FormQuestion
from wizard.model.values.money import to_cents
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.units import TIB, ceil_exact, parse_size_input
from wizard.persistence.languages import LANGUAGES, language
from wizard.tables.columns.amounts import MAX_AMOUNT, named_currency, without_currency
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.remarks import without_remarks
from wizard.tables.files.tables import Cell

_LETTER: Final = re.compile(r"\(?([a-z])(?:[).]\s*(.*))?", re.IGNORECASE | re.DOTALL)
"""A lone letter, or one that leads an option: “b”, “b)” or “b) Two sites”."""
_AMOUNT: Final = re.compile(r"\d[\d.,'’ ]*(?:k|m|mio|tsd|tausend|thousand)?\b", re.IGNORECASE)
_THOUSAND_EUROS: Final = re.compile(r"(?<=\d) ?T(?:€|EUR)", re.IGNORECASE)
_OTHER_BASIS: Final = re.compile(r"million|\d ?t\b|grand|month|monat|year|jahr|gross|brutto|in[ck]l", re.IGNORECASE)
"""Words after which the figure alone is not the net budget, as in “900 a month” or “60,000 including VAT”."""
_DATE: Final = re.compile(r"\d{4}-\d\d-\d\d(?:T[\d:]+)?")
_GIGS: Final = re.compile(r"(?<=\d) ?gig(?:s|a)?\b", re.IGNORECASE)
_YES: Final = ("yes", "ja")
MAX_FIELD_LENGTH: Final = 200


class Reading[Value](NamedTuple):
    """What a field was read as; None if it was not understood."""

    value: Value | None
    is_plain: bool = False
    """Whether the field says exactly that, so that nobody needs to check it."""


def read_choice(cell: Cell, question: FormQuestion, listed: Mapping[str, str]) -> Reading[str]:
    """Return the ID of an option. Its text in any of our languages counts, and then its letter."""
    words = cell_as_text(cell).strip()[:MAX_FIELD_LENGTH]
    versions = (listed, *(question.lettered_options(language(code)) for code in LANGUAGES))
    for options in versions:
        for key, label in options.items():
            spellings = (normalise_heading(label), normalise_heading(label.partition(") ")[2]))
            if key in question.options and normalise_heading(words) in filter(None, spellings):
                return Reading(key, is_plain=True)
    if words.casefold() in _YES and "yes" in question.options:
        return Reading("yes")
    match = _LETTER.fullmatch(words)
    if match is None:
        return Reading(None)
    lettered = listed or versions[1]
    chosen = next(
        (key for key, label in lettered.items() if label.casefold().startswith(f"{match[1].casefold()})")), None
    )
    return Reading(chosen if chosen in question.options else None, is_plain=not match[2])


def is_date(cell: Cell) -> bool:
    """Whether a spreadsheet has stored an entry as a date."""
    return isinstance(cell, str) and _DATE.fullmatch(cell) is not None


def _number(cell: Cell) -> Fraction | None:
    return Fraction(str(cell)) if isinstance(cell, int | float) and not isinstance(cell, bool) else None


def read_count(cell: Cell) -> Reading[int]:
    """Return a whole number. “About 12” is read as in a hand-kept list, and a range is not."""
    words = cell_as_text(cell).strip()
    figure = words if words.isdecimal() else without_remarks(words)
    number = _number(cell)
    if number is None and not re.search(r"\d\s*[-–/+]", figure):
        number = next(iter(parse_numbers(figure)), None)
    if number is None or number.denominator != 1 or number < 0:
        return Reading(None)
    return Reading(int(number), is_plain=words.isdecimal())


def read_size(cell: Cell) -> Reading[int]:
    """Return bytes. As in the self-assessment, a number without a unit is in TB, and TB are binary."""
    if (number := _number(cell)) is not None:
        return Reading(ceil_exact(number * TIB) if number > 0 else None, is_plain=True)
    words = _GIGS.sub(" GB", cell_as_text(cell).strip()[:MAX_FIELD_LENGTH])
    exact = parse_size_input(words, binary=True, default_unit="TB")
    sizes = exact or parse_size_input(without_remarks(words), binary=True, default_unit="TB")
    # Of 1.500 TB, the smaller reading is the likely one.
    return Reading(min(sizes) if sizes and min(sizes) > 0 else None, is_plain=len(exact) == 1)


def read_amount(cell: Cell, currency: str) -> Reading[Decimal]:
    """Return an amount. A range or another currency is not understood."""
    words = _THOUSAND_EUROS.sub("k EUR", cell_as_text(cell).strip()[:MAX_FIELD_LENGTH])
    number = _number(cell)
    is_plain = number is not None
    if number is None:
        figures = _AMOUNT.findall(words)
        if len(figures) != 1 or named_currency(words, currency) not in (None, currency):
            return Reading(None)
        if _OTHER_BASIS.search(words):
            return Reading(None)
        number = next(iter(parse_numbers(figures[0].strip(" .,"))), None)
        is_plain = without_currency(words) == figures[0].strip() and figures[0].strip()[-1].isdigit()
    return Reading(to_cents(number) if number is not None and 0 < number <= MAX_AMOUNT else None, is_plain)
