"""The words of ``resources/part_vocabulary.toml``, compiled for searching descriptions."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Any, NamedTuple

from wizard.assets import AssetKind, asset_folder

MAX_LENGTH = 300
_GIGABITS = re.compile(r"(?<=\d) ?Gb\b(?!/)")
_BYTES = re.compile(r"\d ?[GT]B\b")
_BEGINNING = re.compile(r"(?:[a-z]|\\w\*)(?![?*+{])")
_UNIONS = {"any_part": ("kinds", "accessories"), "any_accessory": ("accessories",), "any_maker": ("server_makers",)}

Words = re.Pattern[str]
WordTable = Mapping[str, Words]


class Vocabulary(NamedTuple):
    """The file's lists and tables, which are explained there."""

    included: Words
    features: Words
    discontinued: Words
    other_equipment: Words
    named_products: Words
    whole_server: Words
    server_names: Words
    """Also has the models of the kind ``server``."""
    server_nouns: Words
    server_filler: Words
    option_nouns: Words
    unsuitable: WordTable
    kinds: WordTable
    models: WordTable
    accessories: WordTable
    accessory_evidence: WordTable
    accessory_exceptions: WordTable
    server_makers: WordTable
    attributes: Mapping[str, WordTable]
    licence_products: WordTable
    licence_editions: WordTable
    licences: WordTable
    ups: WordTable
    any_part: Words
    """The words of all kinds and accessories. One search for any of them spares most rows a search for each."""
    any_accessory: Words
    any_maker: Words
    any_extra: Words
    """The words of whatever a description can name beside a server, or in its place: accessories and services."""
    beside_devices: Words
    """The products whose descriptions also name other devices, as a server's does with “USB” or “GPU”."""


def _whole_words(patterns: Iterable[str]) -> Words:
    """Return one pattern for all. Those that begin alike share their beginning, which speeds up a search."""
    by_beginning: dict[str, list[str]] = {}
    for pattern in patterns:
        beginning = match[0] if (match := _BEGINNING.match(pattern)) else ""
        by_beginning.setdefault(beginning, []).append(pattern.removeprefix(beginning))
    branches = (f"{beginning}(?:{'|'.join(rests)})" for beginning, rests in by_beginning.items())
    return re.compile(rf"(?<!\w)(?=\S)(?:{'|'.join(branches)})(?!\w)")


def _compiled(entry: Any) -> Any:
    """Return the pattern for a list of words, or a table of such patterns for a table of lists."""
    if isinstance(entry, list):
        return _whole_words(entry)
    return {name: _compiled(words) for name, words in entry.items()}


@cache
def part_vocabulary() -> Vocabulary:
    """Return the bundled vocabulary."""
    data = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "part_vocabulary.toml").read_text(encoding="utf-8"))
    unions = {
        name: [pattern for table in tables for words in data[table].values() for pattern in words]
        for name, tables in _UNIONS.items()
    }
    unions["server_names"] = [*data["server_names"], *data["kinds"]["server"]]
    unions["any_part"] += [*data["named_products"], *data["server_names"]]
    unions["beside_devices"] = [*data["named_products"], *unions["server_names"]]
    unions["any_extra"] = [*unions["any_accessory"], *data["option_nouns"]]
    for name in ("accessory", "service", "device"):
        unions["any_extra"] += data["unsuitable"][name]
    return Vocabulary(**_compiled(data | unions))


def first_match(table: WordTable, text: str) -> Any:
    """Return the first key of a table whose words occur in a text, or None."""
    for name, words in table.items():
        if words.search(text):
            return name
    return None


def attribute_value(name: str, text: str) -> Any:
    """Return the value of an attribute that a text names, or None."""
    value = first_match(part_vocabulary().attributes[name], text)
    return int(value) if value and value.isdigit() else value


def normalise_description(text: str) -> str:
    """Return a description in lower case. Beside a size in GB or TB, “16Gb” is a chip density or a speed.

    Examples
    --------
    >>> normalise_description("64GB  RDIMM™ (16Gb)")
    '64gb rdimm (16gbit)'
    """
    text = text[:MAX_LENGTH]
    if "Gb" in text and _BYTES.search(text):
        text = _GIGABITS.sub("gbit", text)
    return " ".join(re.sub(r"[®™]|\((?:r|tm)\)", "", text.casefold()).replace("×", "x").split())
