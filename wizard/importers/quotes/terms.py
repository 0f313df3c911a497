"""Read the validity and the currency that a quote states around its items."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from datetime import date, timedelta

from wizard.importers.columns.amounts import named_currency
from wizard.importers.columns.headings import QUOTE_PATTERNS
from wizard.importers.quotes.contents import has_price
from wizard.model.values.days import parse_dates

_DATE = r"\b(\d{1,4}[./-]\d\d?[./-]\d{1,4}|\d\d?[. -]+[^\W\d]{3,9}[. -]+\d{4}|[^\W\d]{3,9}\.? \d\d?\w{0,2},? \d{4})"
"""“31.01.2027”, “31-Jan-2027” or “January 31st, 2027”."""
_PERIOD = r"\b(\d{1,3}) (?:calendar |kalender)?(?:days|tage)"
_MAX_TERM_LENGTH = 150
_VALID = QUOTE_PATTERNS["validity"].pattern


def _beside_validity(value: str, text: str) -> str | None:
    """Return a value as in “valid until …”, or as in “bis … gültig”."""
    after = re.search(rf"{_VALID}[^\d.\n]{{0,30}}?{value}", text, re.IGNORECASE)
    match = after or re.search(rf"{value} {_VALID}", text, re.IGNORECASE)
    return match[1] if match else None


def read_validity(text: str) -> date | None:
    """Return the last day of a quote. An ambiguous date is read as the earliest that is not before the quote's own.

    Examples
    --------
    >>> [str(read_validity(f"Date: 04-Jan-2027. {text}")) for text in ("Expires 02/01/2027", "14 Tage gültig")]
    ['2027-02-01', '2027-01-18']
    """
    first_date = re.search(_DATE, text)
    issued = min(parse_dates(first_date[1]), default=None) if first_date else None
    if written := _beside_validity(_DATE, text):
        days = parse_dates(written)
        later = [day for day in days if issued and day >= issued]
        return min(later or days, default=None)
    period = _beside_validity(_PERIOD, text)
    if period and issued and (date.max - issued).days > int(period):
        return issued + timedelta(days=int(period))
    return None


def read_currency(text: str) -> str | None:
    """Return the currency in a sentence such as “All prices are in USD”."""
    lines = (line for line in text.splitlines() if QUOTE_PATTERNS["currency"].search(line))
    return next(filter(None, map(named_currency, lines)), None)


def find_further_terms(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines that put a figure on a discount or a charge."""
    for line in lines:
        is_adjustment = QUOTE_PATTERNS["discount"].search(line) or QUOTE_PATTERNS["charge"].search(line)
        is_zero = re.search("[1-9]", line) is None
        if is_adjustment and not is_zero and (has_price(line) or _has_discount_rate(line)):
            yield line[:_MAX_TERM_LENGTH]


def _has_discount_rate(line: str) -> bool:
    return "%" in line and bool(QUOTE_PATTERNS["discount"].search(line))
