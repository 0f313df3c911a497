"""Parse the amounts and quantities of a supplier's table, with the currencies and units beside them."""

from __future__ import annotations

import re
from decimal import Decimal

from wizard.model.values.exchange import CURRENCY_SIGNS, OTHER_DOLLARS
from wizard.model.values.money import to_cents
from wizard.model.values.numerals import parse_numbers
from wizard.tables.columns.headings import currency_in_heading
from wizard.tables.columns.numbers import Number, parse_cell_number
from wizard.tables.files.tables import Cell

CURRENCIES = {
    **CURRENCY_SIGNS,
    "EURO": "EUR",
    "DOLLAR": "USD",
    "DOLLARS": "USD",
    "US$": "USD",
    "SFR.": "CHF",
    "FR.": "CHF",
}
CURRENCY = re.compile(r"(€|euro\b|dollars?|us\$|\$|£|sfr\.|fr\.|(?<!#)\b[a-z]{3}\b)", re.IGNORECASE)
"""A currency sign or any three-letter word, as in “12,50 €” or “USD 12.50”, but not the error “#REF!”."""
MAX_AMOUNT = 10**9
_CENTS = re.compile(r"\d[.,](?:\d\d|-)(?!\d)")
_QUANTITY = re.compile(r"(\d{1,5})(?:[.,]0{1,3})?\s*(?:[^\W\d][^\d\s]{0,11}|[×€$£])?")
"""A whole quantity with or without its unit, as in “3 Stk.” or “3.00 Units”."""


def _is_currency(word: str) -> bool:
    return word.upper() in CURRENCIES or currency_in_heading(word) is not None


def currency_code(text: str, usual: str | None) -> str:
    """Return the code for a currency's sign or name. The dollar sign stands for the list's dollars, if it has some."""
    return usual if text == "$" and usual in OTHER_DOLLARS and usual else CURRENCIES.get(text.upper(), text.upper())


def named_currency(text: str, usual: str | None = None) -> str | None:
    """Return the first currency in a text."""
    return next((currency_code(word, usual) for word in CURRENCY.findall(text) if _is_currency(word)), None)


def without_currency(text: str) -> str:
    return CURRENCY.sub(lambda match: "" if _is_currency(match[0]) else match[0], text).strip()


def parse_amount(cell: Cell) -> Decimal | None:
    """Return the amount in a cell. Brackets are ignored: they mark a credit in some quotes, an option in others.

    Examples
    --------
    >>> [str(parse_amount(cell)) for cell in ("- €1,200.50", "1.200,50-", "(30.000,- EUR)", "3 SSD")]
    ['-1200.50', '-1200.50', '30000.00', 'None']
    """
    number: Number | None
    if isinstance(cell, str):
        text = without_currency(cell).strip("()[]* ")
        text = re.sub(r"^([-−–+]) +", r"\1", text)
        if re.search(r"\d ?-$", text):
            text = f"-{text[:-1]}"
        number = next(iter(parse_numbers(text)), None)
    else:
        number = parse_cell_number(cell, ".")
    return None if number is None or not -MAX_AMOUNT <= number <= MAX_AMOUNT else to_cents(number)


def is_money(text: str) -> bool:
    """Return whether a text is an amount with cents or a currency, unlike a page or a telephone number."""
    return parse_amount(text) is not None and bool(_CENTS.search(text) or named_currency(text))


def parse_quantity(cell: Cell) -> int | None:
    match = _QUANTITY.fullmatch(str(cell).strip())
    return int(match[1]) if match else None
