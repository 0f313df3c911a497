"""Map table headings to fields, across wordings, languages and units.

Known headings are stored normalised, the most reliable first: if two columns match one field, the more reliable heading
wins.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final, NamedTuple, get_args

from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.tender import RequirementField
from wizard.model.parts.price_mapping import QUOTE_FIELDS, PriceField
from wizard.model.values.exchange import MAGNITUDES
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.files import limits

_VOCABULARY: Final = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "tables.toml").read_text(encoding="utf-8"))


def normalise_all(words: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(map(normalise_heading, words)))


def compile_patterns(table: str) -> Mapping[str, re.Pattern[str]]:
    """Return one pattern for each list of regular expressions in a table of the vocabulary."""
    return {kind: re.compile(f"(?:{'|'.join(words)})", re.IGNORECASE) for kind, words in _VOCABULARY[table].items()}


GUEST_HEADINGS: Final[Mapping[str, tuple[str, ...]]] = {
    field: normalise_all(words) for field, words in _VOCABULARY["guests"].items()
}
"""Headings of machine lists, by guest row field."""
HOST_HEADINGS: Final[Mapping[str, tuple[str, ...]]] = {
    field: normalise_all(words) for field, words in _VOCABULARY["hosts"].items()
} | {field: GUEST_HEADINGS[field] for field in ("site", "cluster")}
"""Headings of host lists, by field."""
DISK_SHEET_HEADINGS: Final[Mapping[str, tuple[str, ...]]] = {
    field: normalise_all(words) for field, words in _VOCABULARY["disk_sheets"].items()
}
"""Further headings of a sheet that lists the VMs' disks, by field."""
SHEET_KEYWORDS: Final[Mapping[str, frozenset[str]]] = {
    kind: frozenset(normalise_all(words)) for kind, words in _VOCABULARY["sheets"].items()
}
"""Words and headings that tell what a sheet lists."""
PRICE_HEADINGS: Final[Mapping[PriceField, tuple[str, ...]]] = {
    field: normalise_all(_VOCABULARY["prices"][field]) for field in get_args(PriceField) if field not in QUOTE_FIELDS
}
"""Headings of price lists, by price field."""
QUOTE_WORDS: Final[Mapping[str, list[str]]] = _VOCABULARY["quotes"]
"""The headings and words of quotes for configured servers."""
QUOTE_PATTERNS: Final = compile_patterns("quote_labels")
"""The words by which a quote marks its sums, taxes, discounts and options."""
TERM_PATTERNS: Final = compile_patterns("price_terms")
"""The words by which a supplier's text may state a term of its prices."""
CURRENCY_NAMES: Final = compile_patterns("currency_names")
REQUIREMENT_WORDS: Final[Mapping[str, tuple[str, ...]]] = {
    kind: normalise_all(words) for kind, words in _VOCABULARY["requirement_values"].items()
}
"""Headings of the further columns of a requirement list, and words in such headings."""
NUMBER_HEADINGS: Final = normalise_all(_VOCABULARY["requirements"]["id"])
"""Headings of the buyer's numbers, in a requirement list and in a price schedule."""
REQUIREMENT_HEADINGS: Final[Mapping[RequirementField, tuple[str, ...]]] = {
    field: normalise_all(_VOCABULARY["requirements"][field]) for field in get_args(RequirementField)
} | {"id": tuple(heading for heading in NUMBER_HEADINGS if heading not in REQUIREMENT_WORDS["not_numbers"])}
"""Headings of a buyer's requirement list, by requirement field."""
IGNORED_HEADINGS: Final = frozenset(normalise_all(_VOCABULARY["headings"]["other"]))
"""Headings that map to no field, even if they contain a known word."""
DESCRIPTION_HEADINGS: Final = frozenset(normalise_all(_VOCABULARY["headings"]["description"]))
LOAD_WORDS: Final[Mapping[str, str]] = {
    word: kind for kind, words in _VOCABULARY["load"].items() for word in normalise_all(words)
}
"""The kind of each word in the heading of a measured load."""
DISK_HEADINGS: Final = frozenset(normalise_all(_VOCABULARY["headings"]["disks"]))
OS_VERSION_HEADINGS: Final = frozenset(normalise_all(_VOCABULARY["headings"]["os_version"]))
BARE_VERSION_HEADINGS: Final = frozenset(normalise_all(_VOCABULARY["headings"]["bare_version"]))
HEADING_KEYWORDS: Final[Mapping[str, frozenset[str]]] = {
    field: frozenset(words) for field, words in _VOCABULARY["parts"].items()
}
"""Keywords within longer headings. A keyword listed under ``not`` rules the heading out."""
CELL_KEYWORDS: Final[Mapping[str, frozenset[str]]] = {
    kind: frozenset(" ".join(word.casefold().split()) for word in words) for kind, words in _VOCABULARY["cells"].items()
}
POWER_STATES: Final[Mapping[str, str]] = {
    normalise_heading(word): kind for kind in ("suspended", "off", "on") for word in _VOCABULARY["cells"][kind]
}
"""Maps each word for a power state to on, off or suspended."""
TOTAL_LABELS: Final = frozenset(normalise_heading(word) or word for word in _VOCABULARY["cells"]["sum"])
"""Labels that mark a total row."""

_UNIT: Final = re.compile(
    r"(?P<rest>.*?)[\s_(\[/,|]*(?:\bin\s+)?(?P<unit>[kmgt](?:i?b|bytes?|o)|bytes?)[\s)\]]*", re.IGNORECASE
)
"""A heading that ends in a unit, such as “Memory (GB)”, “Disk in TB” or “size_bytes”."""
_WORD: Final = re.compile(r"[€$£]|[^\W_]+|%")
_LETTERS: Final = re.compile(r"[^\W\d_]+|%")
_CASE_CHANGE: Final = re.compile(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})")
"""The word boundary in “MemorySize” or “VMName”, but not “CPUs”."""
_PRICE_WORDS: Final = frozenset({"€", "$", "£", "netto", "net"})
_COMMON_CURRENCIES: Final = frozenset({"EUR", "USD", "GBP", "CHF"})
_WORD_LIKE_CURRENCIES: Final = frozenset({"ALL", "AMD", "PHP", "TRY", "PEN", "COP"})
_PER_GUEST: Final = re.compile(
    r"(?P<rest>.*?)[\s(\[]*(?:/|\b(?:pro|je|per|each)\b)\s*"
    r"(?:vm|node|knoten|gast|guest|server|maschine|machine|stück)?[\s)\]]*",
    re.IGNORECASE,
)
"""A heading that ends like “RAM pro VM”, “Disk/VM” or “vCPUs (each)”."""


@dataclass(frozen=True, slots=True)
class HeadingMatch[Field: str]:
    """The field a column holds, and the unit of its unitless numbers if the heading names one."""

    field: Field
    unit: str = ""


def _accept_any(field: object, column: int) -> bool:
    return True


def match_headings[Field: str](
    headings: Sequence[str], fields: Mapping[Field, Sequence[str]], accepts: Callable[[Field, int], bool] = _accept_any
) -> tuple[HeadingMatch[Field] | None, ...]:
    """Match each heading to one of ``fields``; each field is assigned at most once.

    ``accepts`` tests whether the cells of a column are plausible for a field.

    Examples
    --------
    >>> ([match and (match.field, match.unit)
    ...  for match in match_headings(["VM", "RAM (GB)", "Owner", "MemoryMB"], GUEST_HEADINGS)])
    [('name', ''), ('memory', 'GB'), None, None]
    """
    ranks = _index_headings(fields)
    matches = sorted(
        (rank, not unit, column, field, unit)  # “Disk” next to “Disk GB” is the disk count
        for column, heading in enumerate(headings)
        for variant, unit in heading_variants(heading)
        for field, rank in ranks.get(variant, ())
    )
    assigned: dict[int, HeadingMatch[Field]] = {}
    used_fields: set[Field] = set()
    for _, _, column, field, unit in matches:
        if column not in assigned and field not in used_fields and accepts(field, column):
            assigned[column] = HeadingMatch(field, unit)
            used_fields.add(field)
    return tuple(assigned.get(column) for column in range(len(headings)))


def product_group_columns(headings: Sequence[str]) -> list[int]:
    """Return the columns of a price list that name a product group. A list may have one for each level."""
    pattern = TERM_PATTERNS["product_group"]
    return [column for column, heading in enumerate(headings) if pattern.fullmatch(heading.strip())]


def count_matched_fields(headings: Sequence[str], fields: Mapping[Any, Sequence[str]]) -> int:
    """Return how many of ``fields`` the headings match."""
    return sum(meaning is not None for meaning in match_headings(headings, fields))


def _index_headings[Field: str](fields: Mapping[Field, Sequence[str]]) -> dict[str, list[tuple[Field, int]]]:
    """Map each known heading to its possible fields and its rank among each field's headings."""
    ranks: dict[str, list[tuple[Field, int]]] = {}
    for field, words in fields.items():
        for rank, word in enumerate(words):
            ranks.setdefault(word, []).append((field, rank))
    return ranks


def heading_words(heading: str) -> set[str]:
    """Return the words of a heading in lower case, including the parts of words in camel case.

    Examples
    --------
    >>> sorted(heading_words("VHDSize (GB)"))
    ['gb', 'size', 'vhd', 'vhdsize']
    """
    return {*_LETTERS.findall(heading.casefold()), *split_words(heading)}


def split_words(heading: str) -> list[str]:
    """Return the words of a heading in lower case, with camel case split into its parts."""
    return _LETTERS.findall(_CASE_CHANGE.sub(" ", heading).casefold())


def currency_in_heading(word: str) -> str | None:
    """Return the currency that a word of a heading names; a rare code must be in capitals, and no other word."""
    is_code = word.upper() in _COMMON_CURRENCIES or (word in MAGNITUDES and word not in _WORD_LIKE_CURRENCIES)
    return word.upper() if is_code else None


def heading_variants(heading: str) -> list[tuple[str, str]]:
    """Return the heading and its variants without unit and “per guest”, each with the removed unit.

    Currency and “net” also count as units, in any position: ``HEK netto`` and ``Net price (EUR)``.
    """
    if len(heading) > limits.HEADING_CHARACTERS:  # the search for a unit takes quadratic time
        return []
    heading = heading.replace("\uff08", "(").replace("\uff09", ")")  # as East Asian keyboards write them
    variants = [(normalise_heading(heading), "")]
    rest = heading
    unit = ""
    while match := _PER_GUEST.fullmatch(rest) or _UNIT.fullmatch(rest):
        rest = match["rest"]
        unit = match.groupdict().get("unit") or unit
        variants.append((normalise_heading(rest), unit))
    words = _WORD.findall(heading)
    others = [word.casefold() for word in words if not (word.casefold() in _PRICE_WORDS or currency_in_heading(word))]
    if len(others) < len(words):
        variants.append((normalise_heading("".join(word for word in others if word != "in")), unit))
    return [(stem, removed_unit) for stem, removed_unit in variants if stem]


class SplitHeading(NamedTuple):
    """A normalised heading without its unit, and the unit."""

    stem: str
    unit: str


@lru_cache(maxsize=1024)
def split_unit(heading: str) -> SplitHeading:
    """Return a heading without its unit, and the unit."""
    return SplitHeading(*(heading_variants(heading) or [("", "")])[-1])
