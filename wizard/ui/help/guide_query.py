"""What a query of the manual asks for: its words in any form, and their synonyms from the glossary."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from typing import Final, NamedTuple

from wizard.ui.text.glossary import load_glossary

_WORD: Final = re.compile(r"\w+")
_ENDING: Final = re.compile(r"(?<=\w{4})(?:ies|ed|en|y)$|(?<=\w{3})(?:ing|es|e|(?<!s)s)$")
"""An English or German ending, as in “prices”, “sizing” and “Lizenzen”."""
_ANY_ENDING: Final = "(?:ing|ies|ed|en|es|[ensy])?"
_DERIVATION: Final = re.compile(r"(?<=\w{5})(?:ion|ier|ung)$")
"""What “migration” has beyond “migrate”, or “exportieren” beyond “Export”."""
_MAX_ABBREVIATION: Final = 3
_MIN_PREFIX: Final = 5
"""A typed stem of this length may begin a longer word. A shorter one would find “Corosync” for “core”."""
_MIN_COMPOUND_PART: Final = 6
"""A typed stem of this length also counts inside a word, as “Angebot” does in “Richtpreisangebot”."""
_GAP: Final = r"[\s+-]+"
_MAX_WORDS: Final = 12
_MAX_NAME_WORDS: Final = 4
_SYNONYM_STRENGTH: Final = 0.85
_COMPOUND_STRENGTH: Final = 0.1
_FILLER: Final = (
    "a an and are as at be by can create do does for from generate get how i if in is it make me my need of on or "
    "should the there this to want we what when where which why with you your "
    "am auf brauche das dem den der die ein eine einem einen einer erstellen es für gibt ich im ist kann machen mein "
    "meine meinen mit oder sie sind und von warum was welche wenn wie wird wo zu zum"
)
_FILLER_WORDS: Final = frozenset(_FILLER.split())

_GENERAL_VERBS: Final = frozenset(
    (
        *("adjust", "change", "edit", "enter", "export", "modify", "set"),
        *("anpassen", "ändern", "bearbeiten", "eingeben", "einstellen", "exportieren"),
    )
)


class _Spelling(NamedTuple):
    """The typed words or one of their synonyms."""

    pattern: re.Pattern[str]
    clue: str
    """Letters that every match has. Looking for them first is many times faster than the pattern."""
    strength: float


@dataclass(frozen=True, slots=True)
class Subject:
    """A word of a query, or several that form a term. The typed spelling comes first."""

    spellings: tuple[_Spelling, ...]
    is_general_verb: bool = False
    """Whether it says only what to do, as “change” does, and not with what."""

    def _possible_in(self, text: str) -> list[_Spelling]:
        letters = _letters_of(text)
        return [spelling for spelling in self.spellings if spelling.clue in letters]

    def strength_in(self, text: str) -> float:
        """Return 1 if a text has the typed words, somewhat less for a synonym, and otherwise 0."""
        return next((spelling.strength for spelling in self._possible_in(text) if spelling.pattern.search(text)), 0)

    def mentions_in(self, text: str) -> float:
        """Return the number of mentions, in which a synonym counts somewhat less."""
        return sum(spelling.strength * len(spelling.pattern.findall(text)) for spelling in self._possible_in(text))

    def first_mention(self, text: str) -> str:
        """Return the words with which a text mentions the subject; empty if it does not."""
        matches = (spelling.pattern.search(text) for spelling in self._possible_in(text))
        return next((match[0] for match in matches if match), "")

    def is_followed_by(self, other: Subject, text: str) -> bool:
        """Return whether a text has the typed words of two subjects side by side, as in “powered-off VMs”."""
        first = self.spellings[0].pattern
        second = other.spellings[0].pattern
        return any(second.match(text, match.end() + 1) for match in first.finditer(text))

    def removed_from(self, text: str) -> str:
        """Return a text without the mentions."""
        for spelling in self._possible_in(text):
            text = spelling.pattern.sub("", text)
        return text


@lru_cache(maxsize=4096)
def _letters_of(text: str) -> str:
    return text.lower().replace("-", "")


def significant_words(text: str) -> list[str]:
    """Return the words of a text in lower case, without those such as “how” and “the”."""
    return [word for word in _WORD.findall(text.lower()) if word not in _FILLER_WORDS]


def query_subjects(query: str) -> list[Subject]:
    """Return the subjects of a query. The longest name of a term wins, so “disaster recovery” is one subject."""
    words = _WORD.findall(query.lower())[:_MAX_WORDS]
    subjects = []
    while words:
        lengths = range(min(len(words), _MAX_NAME_WORDS), 0, -1)
        length = next((length for length in lengths if _key(words[:length]) in _names_by_key()), 1)
        typed = words[:length]
        del words[:length]
        if length == 1 and typed[0] in _FILLER_WORDS:
            continue
        spellings = (_spelling(typed, _typed_pattern, 1), *_synonyms(typed))
        subjects.append(Subject(spellings, is_general_verb=length == 1 and typed[0] in _GENERAL_VERBS))
    return subjects


def _synonyms(typed: Sequence[str]) -> list[_Spelling]:
    """Return the other names of a term. A compound such as “Aufbewahrungsfrist” gets those of its first part."""
    key = _key(typed)
    starts = (key, *(key[:length] for length in range(len(key) - _MIN_PREFIX + 1, _MIN_COMPOUND_PART - 1, -1)))
    known = next((start for start in starts if start in _names_by_key()), None)
    if known is None:
        return []
    strength = _SYNONYM_STRENGTH if known == key else _COMPOUND_STRENGTH
    names = dict.fromkeys(tuple(_WORD.findall(name.lower())) for name in _names_by_key()[known])
    others = (name for name in names if list(map(_stem, name)) != list(map(_stem, typed)))
    return [_spelling(name, _word_pattern, strength) for name in others]


def _spelling(words: Sequence[str], word_pattern: Callable[[str], str], strength: float) -> _Spelling:
    clue = max((_DERIVATION.sub("", _stem(word)) for word in words), key=len)
    return _Spelling(re.compile(_GAP.join(map(word_pattern, words))), clue, strength)


def _stem(word: str) -> str:
    """Return a word without its ending. Of the abbreviations, only a known one such as “VMs” has a plural."""
    if len(word) <= _MAX_ABBREVIATION:
        return word[:-1] if word.endswith("s") and word[:-1].upper() in _abbreviations() else word
    return _ENDING.sub("", word)


def _key(words: Sequence[str]) -> str:
    """Return what the spellings of a name have in common: “off-site copy” and “offsite copies” have one key."""
    return _stem("".join(words))


@cache
def _abbreviations() -> frozenset[str]:
    return frozenset(name for term in load_glossary() for name in term.all_names if name.isupper())


@cache
def _names_by_key() -> Mapping[str, tuple[str, ...]]:
    names: dict[str, tuple[str, ...]] = {}
    for term in load_glossary():
        for key in {_key(_WORD.findall(name.lower())) for name in term.all_names}:
            names[key] = (*names.get(key, ()), *term.all_names)
    return names


def _word_pattern(word: str) -> str:
    """Return the regex for a whole word with any ending. An abbreviation is in capitals, so “HA” is not “has”."""
    stem = _stem(word)
    if stem.upper() in _abbreviations():
        return rf"\b{stem.upper()}s?\b"
    return rf"(?i:\b{stem}{_ANY_ENDING}\b)"


def _typed_pattern(word: str) -> str:
    """Return the regex for a typed word, which may be unfinished or part of a compound."""
    stem = _DERIVATION.sub("", _stem(word))
    if len(stem) < _MIN_PREFIX:
        return _word_pattern(word)
    start = "" if len(stem) >= _MIN_COMPOUND_PART else r"\b"
    letters = "-?".join(stem)  # “offsite” finds “off-site”.
    derived = "" if _DERIVATION.search(_stem(word)) else "(?!tion)"  # “replica” does not mean “replication”.
    return rf"(?i:{start}{letters}{derived}\w*)"
