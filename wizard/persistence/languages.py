"""Load the languages in ``resources/locale``: one file each, with a header of conventions and grouped messages.

A country with its own wording or symbols has a file too, such as ``de-CH.json``, which overrides its language. English
has no file: it is the text in the code.
"""

import json
import re
from collections.abc import Mapping
from dataclasses import asdict
from functools import cache
from typing import Any, Final

from wizard.assets import Assets, folder
from wizard.model.text import ENGLISH, Language
from wizard.model.usage import Usage

HEAD: Final = "language"
"""The key of the header, which comes first in a file."""
_LONGEST_HEAD: Final = 4000
_FIGURE: Final = re.compile(r"\d+(?:[.,]\d+)+")
_HOME: Final = folder(Assets.RESOURCES) / "locale"


def _languages() -> dict[str, str]:
    """Return each language's native name by code, reading only the header of each file."""
    names = {ENGLISH.code: ENGLISH.usage.name}
    for path in sorted(_HOME.glob("??.json")):
        with path.open(encoding="utf-8") as file:
            start = file.read(_LONGEST_HEAD)
        head, _ = json.JSONDecoder().raw_decode(start, start.index("{", 1))
        names[path.stem] = head["name"]
    return names


LANGUAGES: Final = _languages()


@cache
def language(code: str, country: str = "") -> Language:
    """Return a language by its code, in the country's variant if there is one."""
    region = country if (_HOME / f"{code}-{country}.json").exists() else ""
    if not region and code == ENGLISH.code:
        return ENGLISH
    usage, messages = _read(f"{code}-{region}" if region else code)
    return Language(code, messages, region, Usage(**usage))


@cache
def _read(tag: str) -> tuple[Mapping[str, Any], Mapping[str, str]]:
    """Return a locale's conventions and messages, layered over those of the locale that it is ``like``."""
    if tag == ENGLISH.code:
        return asdict(ENGLISH.usage), {}
    groups: dict[str, dict[str, Any]] = json.loads((_HOME / f"{tag}.json").read_bytes())
    own = groups.pop(HEAD)
    usage, words = _read(own.pop("like", tag.partition("-")[0])) if "-" in tag else ({}, {})
    messages = dict(words)
    if words and own.keys() & {"thousands", "decimal"}:
        marks = [str.maketrans({",": one["thousands"], ".": one["decimal"]}) for one in (usage, {**usage, **own})]
        messages = {english: _figures(english, said, *marks) for english, said in words.items()}
    for group in groups.values():
        messages.update(group)
    if letters := own.get("letters"):
        messages = {english: said.translate(str.maketrans(letters)) for english, said in messages.items()}
    return {**usage, **own}, messages


def _figures(english: str, said: str, usual: Mapping[int, str], own: Mapping[int, str]) -> str:
    """Apply a country's separators to the numbers in a translation; version numbers are left unchanged."""
    figures = {one.translate(usual): one.translate(own) for one in _FIGURE.findall(english)}
    return _FIGURE.sub(lambda found: figures.get(found[0], found[0]), said) if figures else said
