"""Read the term and the warranty from a buyer's words."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from wizard.model.parts.warranty import parse_warranty
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.tables.columns.headings import compile_patterns
from wizard.tender.parsing.number_words import NUMBER_WORDS
from wizard.tender.reading.schedule_columns import has_label

_COUNT: Final = "|".join((r"\d{1,3}", "one", "ein", *NUMBER_WORDS))
_YEARS: Final = r"years?\b|yrs?\b|jahr|jährig"
_STATED_TERM: Final = re.compile(
    rf"\b({_COUNT})(?: ?\(\d+\))?[ -]?(?:(?P<years>{_YEARS})|months?\b|monat(?!lich))", re.IGNORECASE
)
"""A term in a description, such as “3 years”, “five (5) years” or “60 Monate”."""
_RANGE_OF_YEARS: Final = re.compile(r"(?:year|jahr)[se]? ?(\d) ?(?:[-–]|to|bis|and|und|&) ?(\d)\b", re.IGNORECASE)
"""Such as “years 2–5”."""
_ONE_YEAR: Final = re.compile(
    r"(?:year|jahr|yr) ?(?:\d|20\d\d|one|two|three|four|five)\b"
    r"|\b(?:\d(?:\.|st|nd|rd|th)|base|option|renewal|first|second|third|fourth|fifth"
    r"|(?:erst|zweit|dritt|viert|fünft)e[sn]?) ?(?:contract |\w{0,12})(?:year|jahr)\b",
    re.IGNORECASE,
)
"""One of several years, such as “year 2”, “3. Vertragsjahr” or “base year”."""
_CLAUSE_END: Final = re.compile(r"[,;+]|\b(?:and|und|with|mit|sowie|plus|in[ck]l\w*|einschl\w*)\b", re.IGNORECASE)
_SOFTWARE: Final = compile_patterns("schedule_topics")["software"]


def stated_months(text: str, *, with_numbered_years: bool = True) -> int | None:
    """Return the period that a text names.

    Examples
    --------
    >>> [stated_months(text) for text in ("five (5) years", "für 60 Monate", "years 2–3", "2. Jahr", "Support 24x7")]
    [60, 60, 24, 12, None]
    """
    if (stated := _STATED_TERM.search(text)) is not None:
        count = int(stated[1]) if stated[1].isdigit() else NUMBER_WORDS.get(stated[1].lower(), 1)
        return count * (MONTHS_PER_YEAR if stated["years"] else 1)
    if not with_numbered_years:
        return None
    if (years := _RANGE_OF_YEARS.search(text)) is not None and years[2] > years[1]:
        return (int(years[2]) - int(years[1]) + 1) * MONTHS_PER_YEAR
    return MONTHS_PER_YEAR if _ONE_YEAR.search(text) else None


def _names_warranty(text: str) -> bool:
    if has_label(text, "warranty"):
        return True
    return has_label(text, "device_service") and not _SOFTWARE.search(text)


def warranty_months(text: str) -> int | None:
    """Return the warranty that a text asks for.

    Examples
    --------
    >>> [warranty_months(text) for text in ("3 years warranty and 5 years subscription", "Garantie, 60 Monate")]
    [36, 60]
    """
    if not has_label(text, "warranty") and not has_label(text, "device_service"):
        return None
    clauses = _CLAUSE_END.split(text)
    own = [clause for clause in clauses if _names_warranty(clause)]
    if not own:
        return None
    # The period may stand in a clause of its own, which is not about a subscription.
    others = [clause for clause in clauses if not _SOFTWARE.search(clause) and not has_label(clause, "contract_term")]
    return max(map(_longest_months, own)) or max(map(_longest_months, others), default=0) or None


def _longest_months(clause: str) -> int:
    warranty = parse_warranty(clause)
    return max(0 if warranty is None else warranty.months, stated_months(clause, with_numbered_years=False) or 0)


@lru_cache(maxsize=4096)
def term_months(text: str) -> int | None:
    """Return the term in a position's words. The period of a warranty counts only if they name no other."""
    months = stated_months(text)
    if months is None or not has_label(text, "warranty"):
        return months
    others = (clause for clause in _CLAUSE_END.split(text) if not has_label(clause, "warranty"))
    return next(filter(None, map(stated_months, others)), months)
