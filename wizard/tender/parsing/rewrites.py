"""Rewrite common phrases of a case-folded requirement into a form that the grammar knows."""

from __future__ import annotations

import re

_NUMBER_AT_END = r"(?P<rest>[^:\d]*: ?[^:\d]*\d+(?:[.,]\d+)?)$"
"""The rest of a label, its colon and a bare number, such as “ per node: 512”."""
_REWRITES = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        # “three (3)” or “3 (three)”
        *(
            (rf"\b(?:{words}) \({number}\)|\b{number} \((?:{words})\)", str(number))
            for number, words in enumerate(
                (
                    "one|ein",
                    "two|zwei",
                    "three|drei",
                    "four|vier",
                    "five|fünf",
                    "six|sechs",
                    "seven|sieben",
                    "eight|acht",
                ),
                start=1,
            )
        ),
        # “1u or 2u”
        (r"\b1 ?(?:u|he)? ?(?:or|oder|bis|to|/) ?2 ?(?:u|he)\b", "≤ 2 u"),
        # “10/25 gbe sfp28”: every SFP28 port also runs at 10 Gbit/s.
        (r"(?<!\d)10/25 ?(?:gbe|gbit/s|gbitps|g)\b(?= sfp28)", "25 gbe"),
        # “three-way replication”
        (r"\b(zwei|drei|vier|\d|two|three|four)[- ]?(?:fache[rn]?|way) repli[ck]ation", r"\1 replicas"),
        (
            # “dreifach redundant gespeichert”
            r"\b(zwei|drei|vier|\d)-?fach (?:redundant|repliziert)(?= (?:zu )?(?:gespeichert|speichern|abge|abzu))",
            r"\1 replicas",
        ),
        (
            # “dual-socket servers”
            r"\bdual[- ](?:socket|sockel|cpu|processor|prozessor)[- ](server|nodes?|hosts?|knoten)(s?)\b",
            r"\1\2 with 2 processors",
        ),
        # “dual cpu”
        (r"\bdual[- ](?:socket|sockel|cpu|processor|prozessor)\b", "2 processors"),
        (r"\bsingle[- ](?:socket|sockel)\b", "1 processor"),
        (r"\bone (?=processor|cpu|socket)", "1 "),
        # The feature names the unit, and the value is a bare number: “ram in gb: 512”.
        (
            rf"(?:\bin |[(\[])(?P<unit>[gt]i?b|ghz|monaten?|jahren?|months|years|he)\b[)\]]?{_NUMBER_AT_END}",
            r"\g<rest> \g<unit>",
        ),
        # “rack units per server: 2”
        (rf"^(?:höheneinheiten|rack units){_NUMBER_AT_END}", r"height \g<rest> u"),
    )
)


def rewrite_phrases(text: str) -> str:
    """Return the text with its phrases rewritten.

    Examples
    --------
    >>> rewrite_phrases("three (3) servers"), rewrite_phrases("ram in gb: 512")
    ('3 servers', 'ram : 512 gb')
    """
    for pattern, replacement in _REWRITES:
        text = pattern.sub(replacement, text)
    return text
