"""Parse dates written in digits or with a month name, in English and German."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import date, datetime

_FORMS = ("%Y-%m-%d", "%Y/%m/%d", "%d.%m.%Y", "%d.%m.%y", "%d-%m-%Y")
_SLASHED = ("%d/%m/%Y", "%m/%d/%Y", "%d/%m/%y", "%m/%d/%y")
"""The day comes first in Europe, the month in the United States."""
_MONTHS = ("jan", "feb", "m[aä]r", "apr", "ma[iy]", "jun", "jul", "aug", "sep", "o[ck]t", "nov", "de[cz]")
_NAMED = re.compile(r"(?:(\d{1,2})\.?\s*([a-zä]+)\.?|([a-z]+)\.?\s*(\d{1,2})(?:st|nd|rd|th)?),?\s*(\d{4})", re.ASCII)
_LONGEST = 40


def days(text: str) -> tuple[date, ...]:
    """Return the possible dates of a text: none, one, or two if day and month are ambiguous.

    Examples
    --------
    >>> [str(day) for text in ("31.12.26", "12/31/2026", "31. Dezember 2026", "3/4/2026") for day in days(text)]
    ['2026-12-31', '2026-12-31', '2026-12-31', '2026-04-03', '2026-03-04']
    """
    plain = text.strip()
    if len(plain) > _LONGEST:
        return ()
    named = _NAMED.fullmatch(plain.casefold())
    if named is not None:
        word = named[2] or named[3]
        month = next((number for number, begin in enumerate(_MONTHS, 1) if re.match(begin, word)), 0)
        plain = f"{named[5]}-{month}-{named[1] or named[4]}"
    found: dict[date, None] = {}
    for form in _SLASHED if "/" in plain and not plain[:4].isdigit() else _FORMS:
        with suppress(ValueError):
            found[datetime.strptime(plain, form).date()] = None  # noqa: DTZ007 - a date has no time zone
    return tuple(found)
