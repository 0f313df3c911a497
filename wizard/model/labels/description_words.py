"""Find the model, the size and the condition in a supplier's description of a product."""

from __future__ import annotations

import re
from typing import Final

_CLAUSE_END: Final = re.compile(
    r",(?!\d)|(?<!\b\d)(?<!\b\d\d)(?<!x\d),|[;|]| [-–] | \((?!\dx)| class\b"
    r"| (?=(?:with|mit|without|ohne|in[ck]l\w*|for|für)\b|w/)"
)
"""Punctuation, or the space before a word such as “with”. The comma in “1,92TB” ends nothing."""
_QUANTITY: Final = (
    r"\d{1,2} ?[x×]\S*|\d[jy]|\d{1,2}(?:[.,]\d+)?[ -]?(?:u|he|m|k)|(?:\d+/)*\d{1,3}(?:[.,]\d+)?[cgt]"
    r"|[23][.,]5\S*|512[en]"
    r"|[\d.,/<]+[ -]?(?:[mgt]b|gb?e|gbit|gbps|g?base-?t|[gm]hz|mt/s|w|k?va|rpm|cores?|kerne?|ports?|bays?|dwpd|rx\d"
    r"|q?sfp\S*|yrs?|years?|jahre?)"
)
"""Such as “2x”, “3J”, “2U”, “32C”, “2.5in” or “10/25GbE”, but not the processors “6526Y” and “5512U”."""
_STANDARD: Final = (
    r"(?:(?:tru)?ddr\d|pc\d|q?sfp|lga|pci-?e|sata|cas-?\d|cl\d)\S*|sas\d?|nvme|ssd|hdd|sp\d|am\d|rj-?45|cat\.?\d\w?|om\d"
    r"|[mu]\.\d|e[13]\.?[sl]|ec\d|gen[3-6]|(?-i:x)\d+|single|dual|quad|ethernet"
)
_TECHNICAL_DATA: Final = re.compile(rf"(?<!\S)(?:{_QUANTITY}|{_STANDARD})(?!\w)", re.IGNORECASE)
_WORD_WITH_DIGIT: Final = re.compile(r"(?<!\S)(?!\d[.,]\d\b|\d+[A-Z][a-z]{3})(?=\S{3})[^\s(]*\d\S*")
"""A word that can be a model, such as “R760” or “1930”, unlike “4.0” or the manufacturer “10Gtek”."""
_SIZE: Final = re.compile(r"(?<![\w.,])\d+(?:[.,]\d+)? ?(?:[GT]B|k?VA)\b(?!/s)")
"""What tells the products of one model apart, such as “3,84TB” or “1500VA”. “12Gb” is a speed."""
_EQUIPMENT: Final = re.compile(
    r"\b(?:\d{1,2} ?[x×]|\d ?(?:u|he)\b|with\b|mit\b|in[ck]l|epyc|xeon|perc|raid|hba|boss|idrac|ilo|xcc|class of)",
    re.IGNORECASE,
)
"""The words with which a description turns from a server to what it has, or to examples of its class."""
_IMPORTED_MARK: Final = re.compile(r"\((used, .+)\)$")
"""What an import adds to a name if the supplier's own mark, such as “Grade B”, does not plainly say “used”."""
_USED_WORD: Final = re.compile(
    r"\b(?:refurb\w*|(?<!mix )(?<!mixed )(?<!mixed-)used(?! (?:in|with|for)\b)|gebraucht\w*|generalüberholt\w*"
    r"|wiederaufbereitet\w*|re-?(?:certified|conditioned|manufactured|marketed|newed)|second.hand|defe[ck]t\w*"
    r"|(?:pre-?|previously )owned|b-(?:ware|stock)|open.box|demo\w*)\b",
    re.IGNORECASE,
)


def words_up_to_model(description: str) -> str:
    """Return the beginning of a description up to the end of its model; without a model, its main clause."""
    clauses = _clauses(description)
    # A later clause may have the model, as in “Server, 2U, Dell PowerEdge R760”, but not that of a component.
    candidates = [clauses[0], *(clause for clause in clauses[1:] if not _EQUIPMENT.search(description[clause]))]
    identifying = [clause for clause in candidates if _model_end(description, clause) or find_size(description[clause])]
    with_figure = [clause for clause in clauses if any(map(str.isdigit, description[clause]))]
    main, *_ = identifying or with_figure or clauses
    words = description[: _model_end(description, main) or main.stop].strip(" +/&")
    # A model in brackets is only an example, as in “4U server (Supermicro 847 class)”.
    if words.count("(") > words.count(")"):
        return words_up_to_model(words.rpartition("(")[0].strip())
    return words


def _clauses(description: str) -> list[slice]:
    ends = list(_CLAUSE_END.finditer(description, 1))
    starts = [0, *(end.end() for end in ends)]
    stops = [*(end.start() for end in ends), len(description)]
    return [slice(start, stop) for start, stop in zip(starts, stops, strict=True)]


def _model_end(description: str, clause: slice) -> int | None:
    """Return where the technical data after a clause's model begins; None if the clause has no model."""
    text = description[clause]
    for word in _WORD_WITH_DIGIT.finditer(text):
        if not _TECHNICAL_DATA.match(text, word.start()):
            data = _TECHNICAL_DATA.search(text, word.end())
            start: int = clause.start
            return start + (len(text) if data is None else data.start())
    return None


def find_size(description: str) -> str:
    """Return the product's own capacity or rating, unlike that of a server's memory; empty if it states none."""
    size = _SIZE.search(description)
    if size is None or _EQUIPMENT.search(description, 0, size.start()):
        return ""
    return size[0]


def find_used_mark(description: str) -> str:
    """Return the words that mark a product as not new, or an empty string."""
    if (mark := _IMPORTED_MARK.search(description)) is not None:
        return mark[1]
    word = _USED_WORD.search(description)
    return "" if word is None else word[0]
