"""User guide search. Each heading starts a section that can be found and linked to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import pairwise
from math import log
from operator import mul
from typing import Final

from wizard.ui.help.guide_query import Subject, query_subjects, significant_words

_HEADING: Final = re.compile(r"^#+ +(.+)$", re.MULTILINE)
_BOLD: Final = re.compile(r"\*\*(.+?)\*\*")
_IMAGE: Final = re.compile(r"!\[.*?\]\(.*?\)")
_MARKUP: Final = re.compile(r"[*`|]|\]\(.*?\)|\[")
"""Emphasis, code marks, table bars and all of a link but its text: “**[Sites](sites.md)**” leaves “Sites”."""
_NON_ANCHOR_CHARS: Final = re.compile(r"[^\w\s-]")
# The weights are our judgement, checked against the queries in tests/ui/help/test_guide_search.py.
_HEADING_WEIGHT: Final = 2.5
_BODY_WEIGHT: Final = 2.5
_PARTIAL_WEIGHT: Final = 0.7
_SPECIAL_CASE_WEIGHT: Final = 0.8
"""A heading that is a question usually treats a special case, and a single word asks for the general one."""
_WORDS_OF_A_QUESTION: Final = 2
_PHRASE_WEIGHT: Final = 1.4
_USUAL_LENGTH: Final = 600
_ENOUGH_RESULTS: Final = 3


@dataclass(frozen=True, slots=True)
class GuideSection:
    """A heading of a guide page and the text below it."""

    page: str
    heading: str
    body: str
    labels: str = ""
    """The bold words of the text, which are the controls that it explains."""

    @property
    def anchor(self) -> str:
        """The URL fragment that links to this heading."""
        return heading_anchor(self.heading)


def heading_anchor(heading: str) -> str:
    """Return the URL fragment for a heading, following the Markdown convention.

    >>> heading_anchor("Give a discount")
    'give-a-discount'
    >>> heading_anchor("Ein Angebot abschließen")
    'ein-angebot-abschließen'
    """
    return _NON_ANCHOR_CHARS.sub("", heading.lower()).strip().replace(" ", "-")


def split_sections(page: str, markdown: str) -> Iterator[GuideSection]:
    """Yield the sections of a Markdown page."""
    _, *parts = _HEADING.split(markdown)
    for heading, text in zip(parts[::2], parts[1::2], strict=True):
        labels = "; ".join(_BOLD.findall(text))
        yield GuideSection(page, heading, _MARKUP.sub("", _IMAGE.sub("", text)), labels)


def search_sections(sections: Iterable[GuideSection], query: str) -> tuple[GuideSection, ...]:
    """Return the sections about a query, the best first.

    A section must have all of the query's subjects, or their synonyms. If hardly any has, it may lack one of several.
    """
    candidates = tuple(sections)
    titles: dict[str, str] = {}
    for section in candidates:
        titles.setdefault(section.page, section.heading)
    subjects = query_subjects(query)
    # The manual may use another verb for the same task, and many headings have this one.
    subjects = [subject for subject in subjects if not subject.is_general_verb] or subjects
    weights = [[_weigh(subject, section, titles[section.page]) for section in candidates] for subject in subjects]
    rarities = [log(1 + len(candidates) / (1 + sum(map(bool, column)))) for column in weights]
    complete: list[tuple[float, GuideSection]] = []
    partial: list[tuple[float, GuideSection]] = []
    for section, own_weights in zip(candidates, zip(*weights, strict=True), strict=False):
        missing = own_weights.count(0)
        if missing > 1 or not any(own_weights):
            continue
        score = sum(map(mul, own_weights, rarities, strict=False)) * (1 + _heading_share(subjects, section))
        text = f"{section.heading} {section.body}"
        score *= _PHRASE_WEIGHT ** sum(first.is_followed_by(second, text) for first, second in pairwise(subjects))
        if section.heading.endswith("?") and len(subjects) < _WORDS_OF_A_QUESTION:
            score *= _SPECIAL_CASE_WEIGHT
        (partial if missing else complete).append((score, section))
    # A section that lacks a word still counts if it answers the others better, as its heading may do.
    least = max((score for score, _ in complete), default=0) if len(complete) >= _ENOUGH_RESULTS else 0
    found = complete + [(score * _PARTIAL_WEIGHT, section) for score, section in partial if score > least]
    return tuple(section for _, section in sorted(found, key=lambda pair: -pair[0]))


def _weigh(subject: Subject, section: GuideSection, page_title: str) -> float:
    """Return how much a section is about a subject; 0 if it does not mention it."""
    weight = _HEADING_WEIGHT * subject.strength_in(section.heading) + subject.strength_in(page_title)
    weight += subject.strength_in(section.labels)
    # As in BM25, each further mention adds less, and a long section needs more of them.
    mentions = subject.mentions_in(section.body)
    return weight + _BODY_WEIGHT * mentions / (mentions + 1 + len(section.body) / _USUAL_LENGTH)


def _heading_share(subjects: Iterable[Subject], section: GuideSection) -> float:
    """Return the share of a heading that the query covers, so that “Quorum” beats a long question about it."""
    rest = section.heading
    for subject in subjects:
        rest = subject.removed_from(rest)
    words = len(significant_words(section.heading))
    return max(1 - len(significant_words(rest)) / words, 0) if words else 0
