"""User guide search. Each heading starts a section that can be found and linked to."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

_HEADING: Final = re.compile(r"^#+ +(.+)$", re.MULTILINE)
_PICTURE: Final = re.compile(r"!\[.*?\]\(.*?\)")
_MARKS: Final = re.compile(r"[*`|]|\]\(.*?\)|\[")
_NO_ANCHOR: Final = re.compile(r"[^\w\s-]")


@dataclass(frozen=True, slots=True)
class Place:
    """A heading of a guide page and the text below it."""

    page: str
    heading: str
    words: str

    @property
    def anchor(self) -> str:
        """The URL fragment that links to this heading."""
        return anchor(self.heading)


def anchor(heading: str) -> str:
    """Return the URL fragment for a heading, following the Markdown convention.

    >>> anchor("Give a discount")
    'give-a-discount'
    """
    return _NO_ANCHOR.sub("", heading.casefold()).strip().replace(" ", "-")


def places(page: str, markdown: str) -> Iterator[Place]:
    """Yield the sections of a Markdown page."""
    _, *parts = _HEADING.split(markdown)
    for heading, text in zip(parts[::2], parts[1::2], strict=True):
        yield Place(page, heading, _MARKS.sub("", _PICTURE.sub("", text)))


def search(among: Iterable[Place], words: str) -> tuple[Place, ...]:
    """Return the sections that contain all query words, heading matches first."""
    wanted = words.casefold().split()
    found = [
        (sum(word not in place.heading.casefold() for word in wanted), place)
        for place in among
        if all(word in f"{place.heading} {place.words}".casefold() for word in wanted)
    ]
    return tuple(place for _, place in sorted(found, key=lambda pair: pair[0]))
