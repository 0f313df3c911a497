"""User guide search. Each heading starts a section that can be found and linked to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

_HEADING: Final = re.compile(r"^#+ +(.+)$", re.MULTILINE)
_IMAGE: Final = re.compile(r"!\[.*?\]\(.*?\)")
_MARKUP: Final = re.compile(r"[*`|]|\]\(.*?\)|\[")
"""Emphasis, code marks, table bars and all of a link but its text: “**[Sites](sites.md)**” leaves “Sites”."""
_NON_ANCHOR_CHARS: Final = re.compile(r"[^\w\s-]")


@dataclass(frozen=True, slots=True)
class GuideSection:
    """A heading of a guide page and the text below it."""

    page: str
    heading: str
    body: str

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
        yield GuideSection(page, heading, _MARKUP.sub("", _IMAGE.sub("", text)))


def search_sections(sections: Iterable[GuideSection], query: str) -> tuple[GuideSection, ...]:
    """Return the sections that contain all query words, heading matches first."""
    words = query.casefold().split()
    ranked = [
        (sum(word not in section.heading.casefold() for word in words), section)
        for section in sections
        if all(word in f"{section.heading} {section.body}".casefold() for word in words)
    ]
    return tuple(section for _, section in sorted(ranked, key=lambda pair: pair[0]))
