"""Read the drive bays of a server from its normalised description."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

_BETWEEN: Final = r"(?:(?:hot[- ]?(?:swap|plug)|front|rear|nvme|sas|sata|u\.[23]|drive|bays?|einschübe|schächte)[ /]+)"
BAY_GROUP: Final = re.compile(
    rf"\b(?<!\d\.)(?<!gen )(?P<count>\d{{1,2}})"
    rf"(?:(?: ?x ?|[- ](?={_BETWEEN})){_BETWEEN}*(?P<inches>[23])[.,]5(?!\d| ?g(?:hz|b|\b))"
    rf"| ?x? ?{_BETWEEN}*(?:(?P<size>[sl])ff|(?:edsff )?(?P<edsff>e[13])\.?s\b))"
)
"""A group of bays, such as “12x 3.5in”, “8sff”, “12-bay 3.5in” or “16x nvme e3.s”, but not “2x 2.5gbe”."""
CLAUSE_END: Final = re.compile(r",(?!5)|[;|]| [-–/] | (?:with|mit|in[ck]l\w*|without|ohne|w/o?)\W")
_NEXT_COUNT: Final = re.compile(r"(?<![\w.,])\d{1,2} ?(?:x|nvme|sas|sata)|\bm\.2|\bboss\b")
"""Where the words about a group of bays end within a clause, as before “2x m.2 nvme” or “4 nvme”."""
_OTHER_INTERFACES: Final = re.compile(
    r"(?:(?:nvme|sata)[ /])?m\.2(?:[ /](?:nvme|sata))*|\b(?:sas|sata|nvme)[- ](?:hba|raid|controller)"
)
"""The interface of a boot slot or a controller, as in “m.2 nvme” or “sas hba”."""
_CHOICE: Final = re.compile(r"\b(?:or|oder)\b")
_ANY_DRIVE: Final = re.compile(r"any ?bay|tri-?mode|universal")
_INTERFACE_WORDS: Final = {
    "nvme": re.compile(r"nvme|\bu\.[23]"),
    "sata": re.compile(r"sata|sas"),  # a bay for SAS also takes SATA drives
    "sas": re.compile(r"sas"),
}


class StatedBays(NamedTuple):
    """A group of bays; ``interfaces`` is empty if the description names none."""

    number: int
    form: str
    interfaces: tuple[str, ...]
    is_certain: bool
    """Whether the interfaces stand beside the bays, and nothing that follows adds to them."""


def read_bay_groups(text: str) -> list[StatedBays]:
    """Return the groups of bays in lower-case text. Of a choice between groups, the largest counts.

    Examples
    --------
    >>> [group[:3] for group in read_bay_groups("2u, 12x 3.5in sata, 2 sff nvme, sas hba")]
    [(12, '3.5in', ('sata',)), (2, '2.5in', ('nvme',))]
    """
    matches = list(BAY_GROUP.finditer(text))
    groups = []
    is_choice = False
    for match, following in zip(matches, [*matches[1:], None], strict=False):
        words = text[match.end() : following.start() if following else None]
        if following and _CHOICE.search(words):
            is_choice = True
        groups.append(_read_group(match, words, text if len(matches) == 1 else words))
    if is_choice:
        return [max(groups, key=lambda group: group.number)._replace(is_certain=False)]
    return groups


def _read_group(match: re.Match[str], following: str, context: str) -> StatedBays:
    """``context`` is searched for the interfaces if none stands beside the bays."""
    count = int(match["count"])
    if match["edsff"]:
        return StatedBays(count, f"{match['edsff']}.s", ("nvme",), is_certain=True)
    form = "3.5in" if match["inches"] == "3" or match["size"] == "l" else "2.5in"
    clause = _OTHER_INTERFACES.sub("m.2", CLAUSE_END.split(following, maxsplit=1)[0])
    beside = _named_interfaces(match[0] + _NEXT_COUNT.split(clause, maxsplit=1)[0])
    if not beside:
        return StatedBays(count, form, _named_interfaces(_OTHER_INTERFACES.sub("", context)), is_certain=False)
    return StatedBays(count, form, beside, is_certain=beside == _named_interfaces(match[0] + clause))


def _named_interfaces(words: str) -> tuple[str, ...]:
    if _ANY_DRIVE.search(words):
        return tuple(_INTERFACE_WORDS)
    return tuple(name for name, pattern in _INTERFACE_WORDS.items() if pattern.search(words))
