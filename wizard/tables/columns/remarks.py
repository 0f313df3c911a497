"""Separate the figures in a hand-written cell from the words beside them."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import Final

from wizard.tables.files.tables import Cell

_MAX_LENGTH: Final = 200
_MAX_NAME_WORDS: Final = 3
_UNIT: Final = r"(?:[kmgtp]i?b(?:ytes?)?|[mgt][io]?|(?:mega|giga|tera)bytes?)(?![^\W\d])"
_NUMBER: Final = r"\d+(?:[.,'’]\d+|[ \u00a0\u202f]\d{3}(?!\d))*"
_FIGURE: Final = re.compile(rf"(?<![\w.])(?:\d{{1,3}} ?[x×*] ?)?{_NUMBER}\s?(?P<unit>{_UNIT})?", re.IGNORECASE)
"""Such as “6 TB”, “2 x 500 GB” or “1,5”, but not the digits of “DDR4” or “web01”."""
_SIZE: Final = re.compile(r"(?<![\w.,])\d[\d.,]{0,9} ?[GT]i?B\b(?!/)")
"""Such as “2 TB”, but not “10 Gb” or “1 GB/s”."""
_ASIDE: Final = re.compile(r"\([^()]*\)|\[[^\[\]]*\]")
_LABEL: Final = re.compile(r"\b(?:raid|tier)[ -]?\d+", re.IGNORECASE)
_OTHER_QUANTITY: Final = re.compile(r"^[-−=]\S|\d ?(?:%|[mg]hz)|b/s|\de[+-]?\d", re.IGNORECASE)
"""A negative number, a formula, a share, a clock, a data rate or an exponent."""
_JOINT: Final = re.compile(r"[+/]|^\s*(?:[-–]|to|bis)\s*$")
_ENUMERATION: Final = re.compile(r"[,;&\n]|\b(?:and|und|plus)\b")
_BETWEEN_DISKS: Final = re.compile(r"\b[a-z]:\\?|[\s+,;|{}]", re.IGNORECASE)
_FLASH: Final = re.compile(r"\b(?:ssd|nvme)\b", re.IGNORECASE)
"""As in “100 GB SSD”. Flash is what a design has anyway."""
DASHES: Final = " -–—"


def is_blank(cell: Cell) -> bool:
    """Whether a cell is empty or has only a dash."""
    return not str(cell).strip(DASHES)


def is_sentence(text: str) -> bool:
    """Whether a text is a remark or a heading rather than a name."""
    return len(text.split()) > _MAX_NAME_WORDS or text.endswith((".", ":", "!", "?"))


def without_remarks(cell: str, *, lists_disks: bool = False) -> str:
    """Return only the figures of a cell; nothing if it has none, or if only its words tell how they combine.

    Examples
    --------
    >>> [without_remarks(cell) for cell in ("4 TB (RAID 6)", "80 GB OS + 2 x 1 TB data", "2 disks, 500 GB each")]
    ['4 TB', '80 GB+2 x 1 TB', '']
    """
    if len(cell) > _MAX_LENGTH:
        return ""
    text = _LABEL.sub("", cell)
    outside = _ASIDE.sub("", text)
    # In “2 disks (500 GB each)”, the brackets hold the size and not a remark.
    hides_size = find_size(text) and not find_size(outside)
    if _FIGURE.search(outside) and not hides_size:
        text = outside
    figures = list(_FIGURE.finditer(text))
    if not figures or _OTHER_QUANTITY.search(text):
        return ""
    parts = [figures[0][0]]
    for before, figure in pairwise(figures):
        gap = text[before.end() : figure.start()]
        joint = _JOINT.search(gap)
        has_same_form = bool(before["unit"]) == bool(figure["unit"])
        if joint and (has_same_form or joint[0].strip() == gap.strip()):
            parts += (joint[0], figure[0])
        elif lists_disks and before["unit"] and figure["unit"] and _ENUMERATION.search(gap):
            parts += ("+", figure[0])
        else:
            return ""
    return "".join(map(str.strip, parts))


def count_figures(cell: str) -> int:
    """Return how many figures a cell has outside its brackets."""
    return len(_FIGURE.findall(_ASIDE.sub("", _LABEL.sub("", cell[:_MAX_LENGTH]))))


def is_plain_size(cell: str, *, lists_disks: bool) -> bool:
    """Whether a cell has one size and nothing else, or only disks of which all or none have a unit."""
    cell = _FLASH.sub("", cell)
    if not lists_disks:
        return _FIGURE.fullmatch(cell.strip()) is not None
    forms = {bool(figure["unit"]) for figure in _FIGURE.finditer(cell)}
    return len(forms) == 1 and not _BETWEEN_DISKS.sub("", _FIGURE.sub("", cell)) and not cell.endswith("+")


def find_size(text: str) -> str:
    """Return the first size in GB or TB that a text mentions, if any."""
    match = _SIZE.search(text) if "B" in text else None
    return match[0] if match else ""
