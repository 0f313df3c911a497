"""Suggest the words and statements of the bidder's earlier answers for similar requirements, but never their yes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import lru_cache
from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer, EarlierAnswer, Proof, Requirement
from wizard.model.values.text import Text
from wizard.tender.answering.feature_statements import statements_for_bid

_MIN_SIMILARITY: Final = 0.35
"""Dice coefficient of the word stems, without numbers, negations and function words."""
_STEM_LENGTH = 7
_MAX_WORDS = 200
_MAX_CHANGES = 6
_WORD: Final = re.compile(r"\d+(?:[.,]\d+)*|[^\W\d_]+(?:['’]t)?|[<>≤≥]")
"""A number, a word or a comparison sign, such as “3.84”, “mustn't” or “≥”."""
_NEGATION: Final = re.compile(
    r"nicht|kein\w{0,2}|ohne|nie|niemals|weder|unzulässig|ausgeschlossen|verboten|untersagt|"
    r"no|not|non|none|never|neither|without|cannot|\w+n['’]t|prohibited|forbidden|excluded"
)
"""Such as “keine”, “without” or “mustn't”."""
_NUMBER: Final = re.compile(
    r"\d.*|zwei|drei|vier|fünf|sechs|sieben|acht|neun|zehn|zwölf|one|two|three|four|five|six|seven|eight|nine|ten|twelve"
)
"""Such as “512”, “3.84” or “twelve”."""
_FUNCTION_WORD: Final = re.compile(
    r"d(er|ie|as|en|em|es)|ein\w{0,2}|und|oder|mit|von|für|zu[mr]?|i[mn]|a[mn]|auf|nach|ist|sind|sein|wird|werden|"
    r"muss|müssen|soll\w*|mind|mindestens|bieter|auftragnehmer|the|a|and|or|with|of|for|to|on|by|at|least|is|are|be|"
    r"has|have|must|shall|should|bidder|supplier"
)
"""A word that says nothing about the subject, such as “the”, “einem” or “bidder”."""


@dataclass(frozen=True, slots=True)
class Suggestion:
    """An earlier answer to a similar requirement, and how the two requirements differ."""

    earlier: EarlierAnswer
    warnings: tuple[Text, ...]
    """Differing numbers and negations."""
    changes: tuple[Text, ...]
    """The other differing words."""
    statements: tuple[Proof, ...] = ()
    """The statements that it cites, as far as they are true of this bid."""


class AnswerSuggester:
    """Finds the most similar answered requirement in the project and, after it, in earlier tenders."""

    def __init__(self, project: Project, history: Iterable[EarlierAnswer], proofs: Sequence[Proof] = ()) -> None:
        earlier = (*(EarlierAnswer(answer=answer) for answer in reversed(project.tender)), *history)
        self._statements = {fact.key: fact for fact in statements_for_bid(proofs)}
        answered = (entry for entry in earlier if entry.answer.status)
        self._earlier = [entry for entry in answered if entry.answer.comment or self._cited_statements(entry)]
        self._buyer = project.customer.name
        self._suggestions: dict[str, Suggestion | None] = {}

    def suggest(self, answer: Answer) -> Suggestion | None:
        """Return a suggestion for a requirement that neither the design nor the bidder has answered."""
        if answer.own or answer.status is not None or answer.link is not None:
            return None
        if answer.is_missed or answer.falls_short:  # Words would lift the blocker on a yes.
            return None
        text = answer.requirement.full_text
        if text not in self._suggestions:
            self._suggestions[text] = self._find_similar(answer.requirement)
        return self._suggestions[text]

    def _cited_statements(self, entry: EarlierAnswer) -> tuple[Proof, ...]:
        return tuple(self._statements[cited.key] for cited in entry.answer.copied if cited.key in self._statements)

    def _names_other_buyer(self, entry: EarlierAnswer) -> bool:
        other_name = _stems(entry.source) - _stems(self._buyer)
        return bool(other_name & _stems(entry.answer.comment or ""))

    def _find_similar(self, requirement: Requirement) -> Suggestion | None:
        text = requirement.full_text
        scored = [(_similarity(text, entry.answer.requirement), entry) for entry in self._earlier]
        similar = [(score, entry) for score, entry in scored if score >= _MIN_SIMILARITY]
        similar = [(score, entry) for score, entry in similar if not self._names_other_buyer(entry)]
        if not similar:
            return None
        _, best = max(similar, key=lambda pair: (pair[0], _folded(pair[1].answer.requirement) == _folded(text)))
        before = best.answer.requirement
        warnings = tuple(_warn_of_differences(before, text))
        return Suggestion(best, warnings, _changed_words(before, text), self._cited_statements(best))


@lru_cache(maxsize=16_384)
def _folded(text: str) -> tuple[str, ...]:
    return tuple(_WORD.findall(text.lower()))


@lru_cache(maxsize=16_384)
def _stems(text: str) -> frozenset[str]:
    ignored = (_NUMBER, _NEGATION, _FUNCTION_WORD)
    words = (word for word in _folded(text) if not any(pattern.fullmatch(word) for pattern in ignored))
    return frozenset(word[:_STEM_LENGTH].rstrip("ens") or word for word in words)


def _similarity(first: str, second: str) -> float:
    left = _stems(first)
    right = _stems(second)
    return 2 * len(left & right) / (len(left) + len(right) or 1)


def _warn_of_differences(before: str, now: str) -> Iterator[Text]:
    for pattern, message in (
        (_NUMBER, Text("The numbers differ: {before} then, {now} now.")),
        (_NEGATION, Text("The negation differs: {before} then, {now} now.")),
    ):
        old = [word for word in _folded(before) if pattern.fullmatch(word)]
        new = [word for word in _folded(now) if pattern.fullmatch(word)]
        if old != new:
            yield message.filled(before=_quote(old, ", "), now=_quote(new, ", "))


def _changed_words(before: str, now: str) -> tuple[Text, ...]:
    """Return the replaced passages, such as "GB" for "TB", unless a warning covers them."""
    old = _WORD.findall(before)[:_MAX_WORDS]
    new = _WORD.findall(now)[:_MAX_WORDS]
    matcher = SequenceMatcher(None, [word.lower() for word in old], [word.lower() for word in new], autojunk=False)
    changes = []
    for kind, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if kind == "equal":
            continue
        removed = old[old_start:old_end]
        added = new[new_start:new_end]
        words = [word.lower() for word in removed + added]
        has_warning = all(_NUMBER.fullmatch(word) or _NEGATION.fullmatch(word) for word in words)
        if not has_warning:
            changes.append(Text("{before} → {now}", before=_quote(removed), now=_quote(added)))
    shown = changes[:_MAX_CHANGES]
    if len(changes) > _MAX_CHANGES:
        shown.append(Text("and {n} more", n=len(changes) - _MAX_CHANGES))
    return tuple(shown)


def _quote(words: Sequence[str], separator: str = " ") -> Text:
    return Text("“{words}”", words=separator.join(words)[:200]) if words else Text("nothing")
