"""Recognise a Microsoft core licence or a UPS by its description. Whatever is not certain is neither."""

from __future__ import annotations

import re
from fractions import Fraction
from typing import Final, NamedTuple, cast, get_args

from wizard.model.parts.catalogue import LicenceEdition
from wizard.prices.reading.part_descriptions import product_head
from wizard.prices.reading.part_vocabulary import WordTable, normalise_description, part_vocabulary

_CORE_WORD: Final = re.compile(r"core|kern|\dc\b", re.IGNORECASE)
_VA_WORD: Final = re.compile(r"\d ?k?va\b", re.IGNORECASE)
_CORES: Final = re.compile(r"(?<![\w.])(?:(\d{1,2}) ?[-/] ?)?(\d{1,2})(?:[- ]?(?:cores?|kerne?|lic)|c)\b")
"""Captures the numbers in “16 core”, “2-kern”, “16lic”, “16c” or “16/24 cores”."""
_POWER: Final = r"(?<![\w.])(?:(\d{1,2}[.,]?\d{3}|\d{3}) ?|(\d{1,3}(?:[.,]\d{1,2})?) ?k)"
"""Captures the number in “5.000 ” or, as its second group, in “2,2 k”."""
_VA: Final = re.compile(_POWER + r"va\b")
_WATTS: Final = re.compile(_POWER + r"w(?:atts?)?\b")
_SEVERAL_RATINGS: Final = re.compile(
    r"(?<![\w.])\d{1,2}(?:[-/]| (?:to|bis|and|und|&) )\d{1,2} ?kva|\d{4}[-/]\d{4,5} ?va"
)
"""A range of models, such as “5-6kva” or “2200/3000va”."""
_HEIGHT: Final = re.compile(r"(?:\b|rt|rm)([1-9]) ?(?:u|he)\b")
"""Captures the number in “2u”, “3 he” or “rt2u”."""


class DescribedLicence(NamedTuple):
    """A pack of core licences."""

    edition: LicenceEdition
    cores: int


class DescribedUps(NamedTuple):
    """A UPS; what is not stated is None."""

    va: int
    watts: int | None
    rack_units: int | None
    is_online: bool


def describe_licence(description: str) -> DescribedLicence | None:
    """Return the edition and the cores of a perpetual base licence, if a description states exactly one of each.

    Examples
    --------
    >>> describe_licence("Windows Server 2025 Datacenter 16 Core ROK")
    DescribedLicence(edition='windows_datacenter', cores=16)
    >>> describe_licence("Windows Server 2025 Datacenter 2 Core Zusatzlizenz") is None
    True
    """
    if not _CORE_WORD.search(description):  # This spares most rows of a long list the other searches.
        return None
    vocabulary = part_vocabulary()
    text = normalise_description(description)
    products = _named(vocabulary.licence_products, text)
    if len(products) != 1 or products != _named(vocabulary.licence_products, product_head(text)):
        return None
    if vocabulary.licences["other"].search(vocabulary.licences["left_out"].sub("", text)):
        return None
    editions = _named(vocabulary.licence_editions, text)
    cores = {int(number) for numbers in _CORES.findall(text) for number in numbers if number}
    if len(editions) != 1 or len(cores) != 1 or 0 in cores:
        return None
    edition = f"{products[0]}_{editions[0]}"
    if edition not in get_args(LicenceEdition):
        return None
    return DescribedLicence(cast("LicenceEdition", edition), cores.pop())


def _named(table: WordTable, text: str) -> list[str]:
    return [name for name, words in table.items() if words.search(text)]


def describe_ups(description: str) -> DescribedUps | None:
    """Return the rating of a UPS; None for its battery packs, cards and services, which often state it too.

    Examples
    --------
    >>> describe_ups("Eaton 9PX USV 2,2 kVA / 2.200 W, 2 HE")
    DescribedUps(va=2200, watts=2200, rack_units=2, is_online=True)
    """
    if not _VA_WORD.search(description):
        return None
    words = part_vocabulary().ups
    text = normalise_description(description)
    head = product_head(text)
    if not words["names"].search(head) or words["other"].search(head) or words["without_battery"].search(text):
        return None
    ratings = _powers(_VA, text)
    if len(ratings) != 1 or _SEVERAL_RATINGS.search(text) or not _VA.search(head):
        return None
    va = ratings.pop()
    outputs = _powers(_WATTS, text)
    watts = min(outputs, default=None)
    if watts is not None and not 0 < watts <= va:
        return None
    return DescribedUps(va, watts, _rack_units(text), is_online=bool(words["online"].search(text)))


def _powers(pattern: re.Pattern[str], text: str) -> set[int]:
    """Return the figures in VA or watts. Neither has decimals, unless it is given in thousands."""
    powers = set()
    for whole, thousands in pattern.findall(text):
        if whole:
            powers.add(int(re.sub(r"\D", "", whole)))
        else:
            powers.add(int(Fraction(thousands.replace(",", ".")) * 1000))
    return powers


def _rack_units(text: str) -> int | None:
    words = part_vocabulary().ups
    if (height := _HEIGHT.search(text)) is not None:
        return int(height[1])
    is_tower = words["tower"].search(text) and not words["rack"].search(text)
    return 0 if is_tower else None
