"""Read which accessories and which warranty come with a device, from its description or its contents."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from wizard.model.parts.article import ACCESSORIES, Accessory
from wizard.prices.reading.quotes.contents import is_warranty
from wizard.tables.columns.headings import QUOTE_WORDS

WARRANTY = re.compile(QUOTE_WORDS["warranty"][0], re.IGNORECASE)
_NAMES = {
    accessory: re.compile(rf"\b(?:{'|'.join(QUOTE_WORDS[accessory])})\b", re.IGNORECASE)
    for accessory in ACCESSORIES
    if accessory in QUOTE_WORDS
}
_WITH = r"(?:with|mit|in[ck]l\w*)\b|w/(?!o)"
_WITHOUT = r"(?:without|w/o|ohne|ex[ck]l\w*|zzgl)\b"
_NO = r"(?:no|kein\w*)\b(?![.:])"
"""As in “no rails”, but not in “part no. 12”."""
_SECTION_END = re.compile(r"[;|•\n]|(?<=\))")
_CLAUSE_END = re.compile(
    rf",(?!\d)|\(|\)| [-–+] |(?<!\w)(?={_WITH}|{_WITHOUT}|{_NO})(?!included|in[ck]l\w*\.?(?:[),]|$))", re.IGNORECASE
)
"""Where a phrase ends: at punctuation, and before “with”, “without” or “no”, but not in “rails not included”."""
_STARTS_INCLUDED = re.compile(rf"{_WITH}|\d+ ?[x×]", re.IGNORECASE)
_STARTS_EXCLUDED = re.compile(rf"{_WITHOUT}|optional:|(?:not included|nicht enthalten):", re.IGNORECASE)
_IS_EXCLUDED = re.compile(
    rf"^{_NO}|\b(?:not|nicht|optional\w*|separate?(?:ly)?|excluded|extra$|on request|auf anfrage|aufpreis)\b",
    re.IGNORECASE,
)
"""A clause such as “no rails”, “rails not included” or “Schienen optional”."""
_TRAILING_REMARK = re.compile(
    r" ?[(,:–-] ?(?=(?:optional|not included|nicht enthalten|sold separately) ?(?:[),;]|$))",
    re.IGNORECASE,
)
"""What separates a remark from the thing before it, as in “rails (optional)”."""
_RATING = r"([3-9]\d\d|[1-3][.,]?\d{3}) ?w(?:atts?)?\b"
_SUPPLY_PAIR = re.compile(
    rf"(?<![\w.])(?:2 ?[x×] ?|(?:dual|redundante?|1\+1) ){_RATING}|(?<![\w.]){_RATING} (?:redundant|1\+1)",
    re.IGNORECASE,
)
"""Two power supplies by their rating alone, as in “2x 1100W”, “dual 800 W” or “1.600W redundant”."""
_OTHER_RATING = re.compile(r"\b(?:up to|bis zu|max\w*|tdp|gpus?)\b|w (?:cpu|pro[cz]essor)", re.IGNORECASE)
"""A limit or a consumer of power, as in “up to 2x 350W” or “2x 400W CPUs”."""


class Clauses(NamedTuple):
    """The phrases of a description, by whether the price covers what they name."""

    included: list[str]
    excluded: list[str]


def split_clauses(text: str) -> Clauses:
    """Split a description into phrases. “Without” applies to a whole enumeration, up to “with” or a quantity.

    Examples
    --------
    >>> split_clauses("Server without rails, cords, 2x PSU, iLO (optional)")
    Clauses(included=['Server', '2x PSU'], excluded=['without rails', 'cords', 'iLO optional'])
    """
    clauses = Clauses([], [])
    for section in _SECTION_END.split(_TRAILING_REMARK.sub(" ", text)):
        follows_without = False
        for clause in filter(None, map(str.strip, _CLAUSE_END.split(section))):
            if _STARTS_EXCLUDED.match(clause):
                follows_without = True
            elif _STARTS_INCLUDED.match(clause):
                follows_without = False
            if follows_without or _IS_EXCLUDED.search(clause):
                clauses.excluded.append(clause)
            else:
                clauses.included.append(clause)
    return clauses


def named_accessories(clauses: Sequence[str]) -> tuple[Accessory, ...]:
    """Return the accessories that some phrases name, whatever they say about them."""
    return tuple(accessory for accessory, name in _NAMES.items() if any(map(name.search, clauses)))


def listed_accessories(texts: Iterable[str]) -> tuple[Accessory, ...]:
    """Return the accessories that a device's description or contents name as included."""
    return named_accessories([clause for text in texts for clause in split_clauses(text).included])


def listed_supply_watts(description: str) -> int | None:
    """Return the rating of the two power supplies that a server's description includes, if it states one.

    Examples
    --------
    >>> listed_supply_watts("R7615 2U, 2x 1100W, rails"), listed_supply_watts("R7615 without PSU (2x 1100W)")
    (1100, None)
    """
    clauses = split_clauses(description)
    if "supplies" in named_accessories(clauses.excluded):
        return None
    for clause in clauses.included:
        pair = _SUPPLY_PAIR.search(clause)
        if pair is not None and not _OTHER_RATING.search(clause):
            return int(re.sub("[.,]", "", pair[1] or pair[2]))
    return None


def listed_warranty(name: str, contents: Sequence[str]) -> str:
    """Return the warranty that a server's name or contents state; empty if they state none."""
    for text in (name, *contents):
        if stated := WARRANTY.search(text):
            return stated[1].strip(" -")
    return next(filter(is_warranty, contents), "")
