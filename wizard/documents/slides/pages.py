"""Distributes the topics over slides. What does not fit continues on another; type never shrinks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from wizard.documents.blocks import Heading, Paragraph
from wizard.documents.slides.boxes import SPACINGS, Box, Grid, Spacing, TableLine, measure_part
from wizard.documents.slides.deck import Deck, Halves, Part, Topic
from wizard.model.values.text import Language

MARGIN = 50.0
BODY_WIDTH = 860.0
BODY_TOP = 104.0
BODY_HEIGHT = 392.0
"""The body placeholder of ``resources/slides/master.xml`` [pt]."""
_COLUMN_GAP = 36.0
_HEADING_GAP = 4.0
_BALANCING_STEP = 16


@dataclass(frozen=True, slots=True)
class Page:
    """One slide below its title."""

    title: str
    boxes: tuple[Box, ...]
    notes: tuple[str, ...]
    is_continued: bool


class _Band(NamedTuple):
    """Boxes that stand side by side, and so stay on one slide."""

    boxes: tuple[Box, ...]

    @property
    def height(self) -> float:
        return max(box.top + box.height for box in self.boxes)

    @property
    def only_content(self) -> object:
        return self.boxes[0].content if len(self.boxes) == 1 else None


def deck_pages(deck: Deck, language: Language) -> list[Page]:
    """Return the slides after the title slide."""
    return [page for topic in deck.topics for page in _topic_pages(topic, deck.continued, language)]


def slide_titles(deck: Deck, language: Language) -> tuple[str, ...]:
    """Return the titles of all slides, starting with the title slide."""
    return (deck.title, *(page.title for page in deck_pages(deck, language)))


def _topic_pages(topic: Topic, continued: str, language: Language) -> Iterator[Page]:
    candidates = [(spacing, list(_bands(topic.parts, spacing, language))) for spacing in SPACINGS]
    if any(band.boxes[0].can_grow for band in candidates[0][1]):
        candidates = candidates[-2:]  # The picture makes better use of the room.
    # The first of the spacings that need the fewest slides is the airiest.
    spacing, bands = min(candidates, key=lambda pair: len(_fill(pair[1], pair[0], BODY_HEIGHT)))
    slides = _balance(bands, spacing)
    if len(slides) > 1 and topic.if_crowded:
        pages = [page for part in topic.if_crowded for page in _topic_pages(part, continued, language)]
        if sum(page.is_continued for page in pages) < len(slides) - 1:
            yield from pages
            return
    for number, slide in enumerate(slides):
        title = continued.replace("{title}", topic.title) if number else topic.title
        yield Page(title, tuple(_place(slide, spacing)), () if number else topic.notes, is_continued=number > 0)


def _bands(parts: Sequence[Part], spacing: Spacing, language: Language) -> Iterator[_Band]:
    for part in parts:
        if not isinstance(part, Halves):
            yield from (_Band((box,)) for box in measure_part(part, BODY_WIDTH, spacing, language))
            continue
        left_width = (BODY_WIDTH - _COLUMN_GAP) * part.left_share
        right_start = left_width + _COLUMN_GAP
        left = _stack(part.left, 0, left_width, spacing, language)
        right = _stack(part.right, right_start, BODY_WIDTH - right_start, spacing, language)
        band = _Band((*left, *right))
        if band.height <= BODY_HEIGHT:
            yield band
        else:
            yield from _bands((*part.left, *part.right), spacing, language)


def _stack(parts: Sequence[Part], left: float, width: float, spacing: Spacing, language: Language) -> Iterator[Box]:
    top = 0.0
    for part in parts:
        for box in measure_part(part, width, spacing, language):
            yield replace(box, left=left, top=top)
            top += box.height + spacing.gap


def _gap_after(band: _Band, spacing: Spacing) -> float:
    return _HEADING_GAP if isinstance(band.only_content, Heading) else spacing.gap


def _height(slide: Sequence[_Band], spacing: Spacing) -> float:
    """Return the height of some bands, with the gap that the next one needs."""
    return sum(band.height + _gap_after(band, spacing) for band in slide)


def _balance(bands: Sequence[_Band], spacing: Spacing) -> list[list[_Band]]:
    """Return the fewest slides, filled evenly so that the last is not nearly empty; whole tables come first."""
    fewest = _fill(bands, spacing, BODY_HEIGHT)
    if len(fewest) == 1:
        return fewest
    half = BODY_HEIGHT / 2
    whole = _fill(bands, spacing, BODY_HEIGHT, keeps_tables=True)
    if len(whole) == len(fewest) and min(_height(slide, spacing) for slide in whole) >= half / 2:
        return whole
    limits = range(int(half), int(BODY_HEIGHT), _BALANCING_STEP)
    attempts = (_fill(bands, spacing, limit) for limit in limits)
    fitting = (slides for slides in attempts if len(slides) == len(fewest))
    return next(fitting, fewest)


def _fill(bands: Sequence[_Band], spacing: Spacing, limit: float, *, keeps_tables: bool = False) -> list[list[_Band]]:
    slides: list[list[_Band]] = [[]]
    waiting = list(reversed(bands))
    while waiting:
        band = waiting.pop()
        slide = slides[-1]
        room = limit - _height(slide, spacing)
        is_first = all(isinstance(earlier.only_content, Heading) for earlier in slide)
        if band.height <= room:
            slide.append(band)
            continue
        pieces = _split_table(band, room, is_first=is_first) if is_first or not keeps_tables else None
        if pieces is not None:
            # Without its heading, the rest of a table could be taken for something else.
            heading = [earlier for earlier in slide[-1:] if isinstance(earlier.only_content, Heading)]
            slide.append(pieces[0])
            waiting.append(pieces[1])
            slides.append(heading)
        elif is_first:
            slide.append(band)
        else:
            waiting.append(band)
            if _is_small_print(band) and len(slide) > 1:  # It takes along what it annotates.
                waiting.append(slide.pop())
            slides.append([slide.pop()] if isinstance(slide[-1].only_content, Heading) else [])
    return slides


def _is_small_print(band: _Band) -> bool:
    content = band.only_content
    return isinstance(content, Paragraph) and content.style == "small"


def _split_table(band: _Band, room: float, *, is_first: bool) -> tuple[_Band, _Band] | None:
    """Return the rows that fit and the rest, each under the table's head; None if the table cannot be divided here."""
    grid = band.only_content
    if not isinstance(grid, Grid):
        return None
    head = tuple(line for line in grid.lines if line.is_head)
    rows = grid.lines[len(head) :]
    room -= sum(line.height for line in head)
    count = 0
    while count < len(rows) and rows[count].height <= room:
        room -= rows[count].height
        count += 1
    if is_first:
        count = max(count, 1)
    if not 0 < count < len(rows):
        return None
    (box,) = band.boxes

    def band_of(lines: tuple[TableLine, ...]) -> _Band:
        return _Band((replace(box, content=replace(grid, lines=lines), height=sum(line.height for line in lines)),))

    return band_of((*head, *rows[:count])), band_of((*head, *rows[count:]))


def _place(slide: Sequence[_Band], spacing: Spacing) -> Iterator[Box]:
    """Yield the boxes at their places on the slide. A closing footnote stands at its foot."""
    spare = max(BODY_HEIGHT - _height(slide, spacing) + _gap_after(slide[-1], spacing), 0)
    top = BODY_TOP
    for band in slide:
        content = band.only_content
        if band.boxes[0].can_grow:
            band = _Band((replace(band.boxes[0], height=band.height + spare),))
            spare = 0
        elif band is slide[-1] and len(slide) > 1 and isinstance(content, Paragraph) and content.style == "small":
            top += spare
        yield from (replace(box, left=MARGIN + box.left, top=top + box.top) for box in band.boxes)
        top += band.height + _gap_after(band, spacing)
