"""Map table headings to fields, across wordings, languages and units.

Known headings are stored normalised, the most reliable first: if two columns match one field, the more reliable heading
wins.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, Generic, TypeVar, get_args

from wizard.assets import Assets, folder
from wizard.importers.columns.cells import squash
from wizard.model.mappings import PriceField
from wizard.model.tender import RequirementField

Field = TypeVar("Field", bound=str)
_WORDS: Final = tomllib.loads((folder(Assets.RESOURCES) / "tables.toml").read_text(encoding="utf-8"))


def _squashed(words: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(map(squash, words)))


GUESTS: Final[Mapping[str, tuple[str, ...]]] = {field: _squashed(words) for field, words in _WORDS["guests"].items()}
"""Headings of machine lists, by guest row field."""
PRICES: Final[Mapping[PriceField, tuple[str, ...]]] = {
    field: _squashed(_WORDS["prices"][field]) for field in get_args(PriceField)
}
"""Headings of price lists, by price field."""
REQUIREMENTS: Final[Mapping[RequirementField, tuple[str, ...]]] = {
    field: _squashed(_WORDS["requirements"][field]) for field in get_args(RequirementField)
}
"""Headings of a buyer's requirement list, by requirement field."""
REQUIREMENT_VALUES: Final = _squashed(_WORDS["requirement_values"]["headings"])
OTHERS: Final = frozenset(_squashed(_WORDS["headings"]["other"]))
"""Headings that map to no field, even if they contain a known word."""
DISKS: Final = frozenset(_squashed(_WORDS["headings"]["disks"]))
CORES: Final = frozenset(_squashed(_WORDS["headings"]["cores"]))
PARTS: Final[Mapping[str, frozenset[str]]] = {field: frozenset(words) for field, words in _WORDS["parts"].items()}
"""Keywords within longer headings. A keyword listed under ``not`` rules the heading out."""
CELLS: Final[Mapping[str, frozenset[str]]] = {
    kind: frozenset(" ".join(word.casefold().split()) for word in words) for kind, words in _WORDS["cells"].items()
}
POWER: Final[Mapping[str, str]] = {
    squash(word): kind for kind in ("suspended", "off", "on") for word in _WORDS["cells"][kind]
}
"""Maps each word for a power state to on, off or suspended."""
SUMS: Final = frozenset(squash(word) or word for word in _WORDS["cells"]["sum"])
"""Labels that mark a total row."""

_UNIT: Final = re.compile(
    r"(?P<rest>.*?)[\s_(\[/,|]*(?:\bin\s+)?(?P<unit>[kmgt](?:i?b|bytes?|o)|bytes?)[\s)\]]*", re.IGNORECASE
)
_WORD: Final = re.compile(r"[€$£]|[^\W_]+|%")
_MONEY: Final = frozenset({"eur", "usd", "gbp", "chf", "€", "$", "£", "netto", "net"})
_EACH: Final = re.compile(
    r"(?P<rest>.*?)[\s(\[]*(?:/|\b(?:pro|je|per|each)\b)\s*(?:vm|gast|guest|server|maschine|machine|stück)?[\s)\]]*",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class Meaning(Generic[Field]):
    """The field a column holds, and the unit of its unitless numbers if the heading names one."""

    field: Field
    unit: str = ""


def _anything(field: object, number: int) -> bool:
    return True


def meanings(
    headings: Sequence[str], fields: Mapping[Field, Sequence[str]], fits: Callable[[Field, int], bool] = _anything
) -> tuple[Meaning[Field] | None, ...]:
    """Match each heading to one of ``fields``; each field is assigned at most once.

    ``accepts`` tests whether the cells of a column are plausible for a field.

    Examples
    --------
    >>> [one and (one.field, one.unit) for one in meanings(["VM", "RAM (GB)", "Owner", "MemoryMB"], GUESTS)]
    [('name', ''), ('memory', 'GB'), None, None]
    """
    places = _places(fields)
    found = sorted(
        (rank, not unit, number, field, unit)  # “Disk” next to “Disk GB” is the disk count
        for number, heading in enumerate(headings)
        for plain, unit in forms(heading)
        for field, rank in places.get(plain, ())
    )
    taken: dict[int, Meaning[Field]] = {}
    meant: set[Field] = set()
    for _, _, number, field, unit in found:
        if number not in taken and field not in meant and fits(field, number):
            taken[number] = Meaning(field, unit)
            meant.add(field)
    return tuple(taken.get(number) for number in range(len(headings)))


def known_fields(headings: Sequence[str], fields: Mapping[Any, Sequence[str]]) -> int:
    """Return how many of ``fields`` the headings match."""
    return sum(one is not None for one in meanings(headings, fields))


def _places(fields: Mapping[Field, Sequence[str]]) -> dict[str, list[tuple[Field, int]]]:
    """Map each known heading to its possible fields and its rank among each field's headings."""
    places: dict[str, list[tuple[Field, int]]] = {}
    for field, words in fields.items():
        for rank, word in enumerate(words):
            places.setdefault(word, []).append((field, rank))
    return places


def forms(heading: str) -> list[tuple[str, str]]:
    """Return the heading and its variants without unit and “per guest”, each with the removed unit.

    Currency and “net” also count as units, in any position: ``HEK netto`` and ``Net price (EUR)``.
    """
    heading = heading.replace("\uff08", "(").replace("\uff09", ")")  # as East Asian keyboards write them
    found, rest, unit = [(squash(heading), "")], heading, ""
    while match := _EACH.fullmatch(rest) or _UNIT.fullmatch(rest):
        rest, unit = match["rest"], match.groupdict().get("unit") or unit
        found.append((squash(rest), unit))
    words = _WORD.findall(heading.casefold())
    if not _MONEY.isdisjoint(words):
        found.append((squash("".join(word for word in words if word not in _MONEY and word != "in")), unit))
    return [form for form in found if form[0]]


def bare(heading: str) -> tuple[str, str]:
    """Return a heading without its unit, and the unit."""
    return (forms(heading) or [("", "")])[-1]
