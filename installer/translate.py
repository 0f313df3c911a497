#!/usr/bin/env python3
"""Synchronise the translation files in ``resources/locale`` with the program's strings.

    python installer/translate.py        all of them
    python installer/translate.py fr     one; a language that is not there yet is begun

Each string is listed under the section where it first occurs: a module or a data file. Existing translations are kept,
new strings are left empty and unused ones are removed; a regional variant holds only its own differences. The command
then lists the untranslated strings. Sibling files such as ``mine.fr.json`` fill in empty entries.
"""

from __future__ import annotations

import ast
import json
import re
import sys
import tomllib
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict
from pathlib import Path
from string import Formatter
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
LOCALE = ROOT / "resources" / "locale"
HEAD = "language"
_SPEAKERS = ("Text", "tr")
_ALIKE = frozenset(" .,:;()/+%×·–")
"""Characters common to most languages: a string of only these and placeholders needs no translation."""
_OF_NAMES = ("catalogue", "sources")
"""Sections of product names and titles, which need no translation unless they contain a lower-case word."""
_SMALL = re.compile(r"\b[a-z]{3}")

Words = Mapping[str, str]
Content = dict[str, dict[str, Any]]


def main(arguments: list[str]) -> int:
    """Rewrite the translation files and list the untranslated strings."""
    sys.path.insert(0, str(ROOT))
    places = said()
    for tag in arguments or sorted(path.stem for path in LOCALE.glob("*.json") if "." not in path.stem):
        path = LOCALE / f"{tag}.json"
        content = json.loads(path.read_text(encoding="utf-8")) if path.exists() else {HEAD: _new_head()}
        others = sorted(LOCALE.glob(f"*.{tag}.json"))
        beside = {other.stem: json.loads(other.read_text(encoding="utf-8")) for other in others}
        renewed = in_line({**beside, **content}, places, whole="-" not in tag)
        path.write_text(written(renewed), encoding="utf-8")
        for other in others:
            other.unlink()
        del renewed[HEAD]
        empty = [f"  {place}: {one}" for place, words in renewed.items() for one, own in words.items() if not own]
        print(f"{path.relative_to(ROOT)}: {len(empty)} to translate", *empty, sep="\n")
    return 0


def in_line(content: Mapping[str, Mapping[str, Any]], places: Words, *, whole: bool) -> Content:
    """Return a translation file's content with each string in its section.

    Parameters
    ----------
    content
        The file's current content: its header, and translations by section.
    places
        The section of every English string.
    whole
        Whether to include every string, rather than only a regional variant's differences.
    """
    known = {english: own for place, words in content.items() if place != HEAD for english, own in words.items() if own}
    renewed: Content = {HEAD: dict(content[HEAD])}
    for english, place in places.items():
        if english in known or (whole and _has_words(english, place)):
            renewed.setdefault(place, {})[english] = known.get(english, "")
    return renewed


def written(content: Content) -> str:
    """Return the JSON text of a translation file."""
    return json.dumps(content, ensure_ascii=False, indent=2) + "\n"


def said() -> dict[str, str]:
    """Return every English string with the section where it first occurs."""
    places: dict[str, str] = {}
    for path in sorted((ROOT / "wizard").rglob("*.py")):
        for sentence in literals(path):
            places.setdefault(sentence, path.relative_to(ROOT / "wizard").with_suffix("").as_posix())
    for place, sentences in _data():
        for sentence in sentences:
            places.setdefault(sentence, place)
    return places


def literals(path: Path) -> Iterator[str]:
    """Yield the strings that a module passes to ``Text`` and ``tr``, in source order.

    Raises
    ------
    SyntaxError
        If one is not a literal, because it could not be translated.
    """
    calls = [one for one in ast.walk(ast.parse(path.read_text(encoding="utf-8"))) if isinstance(one, ast.Call)]
    for call in sorted(calls, key=lambda one: (one.lineno, one.col_offset)):
        if getattr(call.func, "id", "") in _SPEAKERS:
            for one in _branches(call.args[0]):
                if not (isinstance(one, ast.Constant) and isinstance(one.value, str)):
                    raise SyntaxError(f"{path}:{call.lineno}: {ast.unparse(one)} is no literal")
                yield one.value


def _branches(node: ast.expr) -> Iterator[ast.expr]:
    if isinstance(node, ast.IfExp):
        yield from _branches(node.body)
        yield from _branches(node.orelse)
    else:
        yield node


def _data() -> Iterator[tuple[str, Iterable[str]]]:
    """Yield the strings of the data files by section, and Qt's English country names."""
    from wizard.persistence.catalogues import bundled_catalogue
    from wizard.ui.text.countries import english_names

    resources, examples = ROOT / "resources", sorted((ROOT / "templates" / "examples").glob("*.json"))
    rules = tomllib.loads((resources / "rulebook.toml").read_text(encoding="utf-8"))
    yield "rulebook", _values(rules, "text")
    yield "sources", (title for source in _values(rules, "source") for title in source.split("; "))
    questions = tomllib.loads((resources / "questions.toml").read_text(encoding="utf-8"))
    yield "questions", _values(questions, "text", "why", "name")
    catalogue = bundled_catalogue()
    yield "catalogue", (catalogue.title, catalogue.label)
    yield "catalogue", (name for part in catalogue.parts.values() for name in (part.name, part.full_name))
    for path in examples:
        yield "templates", _values(json.loads(path.read_text(encoding="utf-8")), "title", "name")
    yield "countries", english_names().values()


def _values(data: Any, *keys: str) -> Iterator[str]:
    """Yield every string stored under one of ``keys``, at any depth."""
    if isinstance(data, Mapping):
        for key, value in data.items():
            if key in keys and isinstance(value, str):
                yield value
            else:
                yield from _values(value, *keys)
    elif isinstance(data, list):
        for one in data:
            yield from _values(one, *keys)


def _has_words(english: str, place: str) -> bool:
    if place in _OF_NAMES:
        return _SMALL.search(english) is not None
    parts = Formatter().parse(english)
    return any("|" in (kind or "") or not _ALIKE.issuperset(words) for words, _, kind, _ in parts)


def _new_head() -> dict[str, Any]:
    from wizard.model.usage import Usage

    return asdict(Usage(name=""))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
