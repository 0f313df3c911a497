"""Find the discounts and charges that a quote names around its items."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from wizard.prices.reading.quotes.contents import has_price
from wizard.tables.columns.headings import QUOTE_PATTERNS

_MAX_TERM_LENGTH = 150


def find_further_terms(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines that put a figure on a discount or a charge."""
    for line in lines:
        is_adjustment = QUOTE_PATTERNS["discount"].search(line) or QUOTE_PATTERNS["charge"].search(line)
        is_zero = re.search("[1-9]", line) is None
        if is_adjustment and not is_zero and (has_price(line) or _has_discount_rate(line)):
            yield line[:_MAX_TERM_LENGTH]


def _has_discount_rate(line: str) -> bool:
    return "%" in line and bool(QUOTE_PATTERNS["discount"].search(line))
