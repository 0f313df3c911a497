"""Glossary of technical terms, loaded from ``glossary.toml``; each is defined in one or two sentences."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache

from wizard.assets import Assets, folder
from wizard.model.text import Language, Text
from wizard.persistence.languages import LANGUAGES


@dataclass(frozen=True, slots=True)
class Term:
    """A term and its definition per language, with a pattern that detects it in English text."""

    id: str
    names: dict[str, str]
    texts: dict[str, str]
    words: re.Pattern[str]

    def name(self, language: Language) -> str:
        """Return the term in the given language."""
        return self.names.get(language.code, self.names["en"])

    def text(self, language: Language) -> str:
        """Return the definition in the given language."""
        return self.texts.get(language.code, self.texts["en"])


@cache
def glossary() -> tuple[Term, ...]:
    """Return all terms, sorted by English name."""
    data = tomllib.loads((folder(Assets.RESOURCES) / "guide" / "glossary.toml").read_text(encoding="utf-8"))
    terms = [
        Term(
            id,
            {code: one[code] for code in LANGUAGES if code in one},
            {code: one[f"text_{code}"] for code in LANGUAGES if code in one},
            re.compile(rf"\b({'|'.join(map(_pattern, [one['en'], *one.get('words', [])]))})s?\b"),
        )
        for id, one in data.items()
    ]
    return tuple(sorted(terms, key=lambda term: term.names["en"].casefold()))


def _pattern(word: str) -> str:
    """Return the regex for a word; abbreviations are case-sensitive so that “has” does not match “HA”."""
    return re.escape(word) if word.isupper() else f"(?i:{re.escape(word)})"


@cache
def terms_in(*templates: str) -> tuple[Term, ...]:
    """Return the terms used in English templates, in order of first occurrence."""
    text = " ".join(templates)
    found = [(match.start(), term) for term in glossary() if (match := term.words.search(text)) is not None]
    return tuple(term for _, term in sorted(found, key=lambda pair: pair[0]))


def terms_of(*texts: Text | None) -> tuple[Term, ...]:
    """Return the terms used in texts, including nested texts."""
    return terms_in(*(template for text in texts if text is not None for template in _templates(text)))


def _templates(text: Text) -> Iterator[str]:
    yield text.template
    for _, value in text.values:
        if isinstance(value, Text):
            yield from _templates(value)
