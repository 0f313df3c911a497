"""Glossary of technical terms, loaded from ``glossary.toml``; each is defined in one or two sentences."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from itertools import chain

from wizard.assets import AssetKind, asset_folder
from wizard.model.values.text import Language, Text
from wizard.persistence.languages import LANGUAGES


@dataclass(frozen=True, slots=True)
class GlossaryTerm:
    """A term and its definition per language, with a pattern that detects it in English text."""

    id: str
    names: dict[str, str]
    definitions: dict[str, str]
    pattern: re.Pattern[str]
    synonyms: dict[str, tuple[str, ...]]
    """The trade's other names, by language. The manual's search treats them all as this term."""
    explains_labels: bool
    """Whether a label that uses the term gets a button with its definition."""

    def name(self, language: Language) -> str:
        """Return the term in the given language."""
        return self.names.get(language.code, self.names["en"])

    def definition(self, language: Language) -> str:
        """Return the definition in the given language."""
        return self.definitions.get(language.code, self.definitions["en"])

    @property
    def all_names(self) -> tuple[str, ...]:
        """The names and synonyms in every language, without a name's explanation in brackets."""
        names = (name.partition(" (")[0] for name in self.names.values())
        return tuple(dict.fromkeys((*names, *chain.from_iterable(self.synonyms.values()))))


@cache
def load_glossary() -> tuple[GlossaryTerm, ...]:
    """Return all terms, sorted by English name."""
    data = tomllib.loads((asset_folder(AssetKind.RESOURCES) / "glossary.toml").read_text(encoding="utf-8"))
    terms = [
        GlossaryTerm(
            term_id,
            {code: entry[code] for code in LANGUAGES if code in entry},
            {code: entry[f"text_{code}"] for code in LANGUAGES if code in entry},
            _term_pattern([entry["en"], *entry.get("words", [])]),
            {code: tuple(entry.get(f"also_{code}", ())) for code in LANGUAGES},
            entry.get("explains_labels", True),
        )
        for term_id, entry in data.items()
    ]
    return tuple(sorted(terms, key=lambda term: term.names["en"].casefold()))


def _term_pattern(words: list[str]) -> re.Pattern[str]:
    """Return the regex for any of a term's words or its plural: that of “node” matches “Nodes”."""
    alternatives = "|".join(map(_word_pattern, words))
    return re.compile(rf"\b({alternatives})s?\b")


def _word_pattern(word: str) -> str:
    """Return the regex for a word; abbreviations are case-sensitive so that “has” does not match “HA”."""
    return re.escape(word) if word.isupper() else f"(?i:{re.escape(word)})"


@cache
def terms_in_templates(*templates: str) -> tuple[GlossaryTerm, ...]:
    """Return the terms used in English templates, in order of first occurrence."""
    text = " ".join(templates)
    terms = (term for term in load_glossary() if term.explains_labels)
    matches = [(match.start(), term) for term in terms if (match := term.pattern.search(text)) is not None]
    return tuple(term for _, term in sorted(matches, key=lambda pair: pair[0]))


def terms_in_texts(*texts: Text | None) -> tuple[GlossaryTerm, ...]:
    """Return the terms used in texts, including nested texts."""
    return terms_in_templates(*(template for text in texts if text is not None for template in _nested_templates(text)))


def _nested_templates(text: Text) -> Iterator[str]:
    yield text.template
    for _, value in text.values:
        if isinstance(value, Text):
            yield from _nested_templates(value)
