"""What the slides show, before it is placed: the blocks of a document, and charts that can be edited."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from wizard.documents.blocks import Block


class Series(NamedTuple):
    """The bars of one colour. Each label is its value as the offer prints it."""

    name: str
    values: tuple[float, ...]
    labels: tuple[str, ...]
    pale_bars: int = 0
    """How many of the first bars only lead up to the others."""


@dataclass(frozen=True, slots=True)
class Chart:
    """Horizontal bars for one series, or columns that compare several."""

    title: str
    categories: tuple[str, ...]
    series: tuple[Series, ...]
    full_scale: float = 0.0
    """The value that the axis reaches at least."""

    @property
    def is_comparison(self) -> bool:
        return len(self.series) > 1


@dataclass(frozen=True, slots=True)
class Halves:
    """Two stacks side by side. If either is too tall for a slide, they follow each other."""

    left: tuple[Part, ...]
    right: tuple[Part, ...]
    left_share: float = 0.5


Part = Block | Chart | Halves


@dataclass(frozen=True, slots=True)
class Topic:
    """One slide, which continues on others if it does not fit."""

    title: str
    parts: tuple[Part, ...]
    notes: tuple[str, ...] = ()
    """The paragraphs of the speaker notes."""
    if_crowded: tuple[Topic, ...] = ()
    """The topics that replace this one if it needs several slides, and they continue on fewer."""


@dataclass(frozen=True, slots=True)
class Deck:
    """The title slide, the topics, and what every slide and the file's properties say."""

    title: str
    addressee: str
    seller: str
    reference: str
    """The type of offer, its number and its date."""
    footer: str
    continued: str
    """The title of a further slide in the reader's language, with ``{title}`` in it."""
    date: date
    language_tag: str
    notes: tuple[str, ...]
    topics: tuple[Topic, ...]
