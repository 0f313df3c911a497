"""Read the period and the services from the text of a warranty, so that two can be compared."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

_NUMBER_WORDS = {
    word: number
    for words in ("one two three four five six seven", "ein zwei drei vier fünf sechs sieben")
    for number, word in enumerate(words.split(), start=1)
}
# "3 years", "36-month", "fünf jahre"; not the 5 of "2.5 years".
_PERIOD = re.compile(
    rf"(?<![\w.])(?<!\d,)(?P<count>\d{{1,3}}|{'|'.join(_NUMBER_WORDS)})[ -]?"
    r"(?:(?P<years>years?|yrs?|y|jahr(?:en?|es)?|j)|months?|monat(?:en?)?|mo)\b"
)
_SERVICES = {
    "on site": re.compile(r"vor[- ]ort|on[- ]?site"),
    # "next business day", "nächster werktag"
    "next day": re.compile(r"nächste[nr] (?:arbeits|werk)tag|next[- ]business[- ]day|nbd"),
    # "4h", "24x7x4", "same-day"
    "same day": re.compile(r"(?:(?<!\w)|(?<=7x))[246] ?-?(?:h|hrs?|hours?|std|stunden)\b|same[- ]day|(?<=7x)4\b"),
    "24/7": re.compile(r"24 ?[x×/] ?7|7 ?[x×] ?24"),
}
# "bring-in", "return to depot"
_CARRY_IN = re.compile(r"(?:bring|carry|send)[- ]in|return|depot|parts only|pick[- ]?up")
# Words and signs that do not change the service, as in "warranty with …".
_NEUTRAL = re.compile(r"\b(?:warranty|garantie|gewährleistung|service|response|reaktion(?:szeit)?|am|mit|with)\b|[\W_]")
# Neutral in a comparison, but a promise without them would be a wider one: a response is no repair.
_QUALIFIER = re.compile(r"response|reaktion|gewährleistung", re.IGNORECASE)


class Warranty(NamedTuple):
    """What the text of a warranty states."""

    months: int
    services: frozenset[str]
    has_other_words: bool = False
    """Whether the text says more, which could restrict or extend these terms."""
    is_carry_in: bool = False

    def covers(self, promised: Warranty) -> bool:
        """Return whether it states at least the promised period and services."""
        implied = {"next day"} if "same day" in self.services else set()
        return self.months >= promised.months and promised.services <= self.services | implied

    def contradicts(self, promised: Warranty) -> bool:
        """Return whether it states less than promised. A product's name often leaves its services unsaid."""
        is_slower = "same day" in promised.services - self.services and "next day" in self.services
        return self.months < promised.months or is_slower or (self.is_carry_in and "on site" in promised.services)


@lru_cache(maxsize=1024)
def parse_warranty(text: str) -> Warranty | None:
    """Return the terms of a warranty; None if the text has no period. Of several periods, the longest counts.

    Examples
    --------
    >>> parse_warranty("Upgrade from 1Y to 5Y NBD on-site").covers(parse_warranty("36 Monate vor Ort"))
    True
    """
    text = text.casefold()
    periods = list(map(_months, _PERIOD.finditer(text)))
    if not periods:
        return None
    rest = _PERIOD.sub(" ", text, count=1)
    for pattern in (_SERVICES["on site"], _SERVICES["next day"], _NEUTRAL):
        rest = pattern.sub(" ", rest)
    services = frozenset(name for name, pattern in _SERVICES.items() if pattern.search(text))
    is_carry_in = "on site" not in services and bool(_CARRY_IN.search(text))
    return Warranty(max(periods), services, bool(rest.strip()), is_carry_in)


def with_services(period: Text, services: frozenset[str]) -> Text:
    """Return a warranty's period with the services that every language has words for."""
    text = period
    if "on site" in services:
        text = Text("{warranty}, on site", warranty=text)
    if "next day" in services:
        text = Text("{warranty}, next business day", warranty=text)
    return text


def describe_warranty(words: str) -> Text:
    """Return a supplier's warranty in the document's language. Words that say more than we can read stay as they are.

    Examples
    --------
    >>> str(describe_warranty("3 Jahre Vor-Ort-Service NBD")).split()
    ['3', 'years,', 'on', 'site,', 'next', 'business', 'day']
    """
    terms = parse_warranty(words)
    if terms is None or terms.has_other_words or _QUALIFIER.search(words):
        return Text("{text}", text=words)
    years, rest = divmod(terms.months, MONTHS_PER_YEAR)
    period = Text("{n:month|months}", n=terms.months) if rest else Text("{n:year|years}", n=years)
    return with_services(period, terms.services)


def promises_more(promised: str, confirmed: str) -> bool:
    """Return whether a warranty states a longer period than the confirmed one, or a further service."""
    promised_terms = parse_warranty(promised)
    if promised_terms is None:
        return False
    confirmed_terms = parse_warranty(confirmed)
    return confirmed_terms is None or not confirmed_terms.covers(promised_terms)


def _months(period: re.Match[str]) -> int:
    count = _NUMBER_WORDS.get(period["count"]) or int(period["count"])
    return count * MONTHS_PER_YEAR if period["years"] else count
