"""Fits each of the two decision pages on one page by loosening or tightening its spacing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from wizard.documents.blocks import Block, Heading, Opening, PageBreak
from wizard.documents.look import TEXT_HEIGHT, TEXT_WIDTH
from wizard.documents.pdf.rows import Rows
from wizard.documents.pdf.scene import SceneFigure

_CLOSEST, _WIDEST = -1.4, 2.8
"""Limits of the extra space above and below each row, in points."""
_SECTION = 5
"""Multiplier for the extra space between sections."""


def fit_front(blocks: Sequence[Block], made: Sequence[list[Any]], first_page: float) -> list[SceneFigure]:
    """Adjust the spacing of the front pages in place; return the figures dropped to make room for text."""
    start, dropped = 0, []
    for end, block in enumerate(blocks):
        if isinstance(block, PageBreak):
            if any(isinstance(one, Heading) and one.front for one in blocks[start:end]):
                dropped += _fit(blocks[start:end], made[start:end], (TEXT_HEIGHT if start else first_page))
            start = end + 1
    return dropped


def _fit(blocks: Sequence[Block], made: Sequence[list[Any]], room: float) -> list[SceneFigure]:
    rows = [row for each in made for one in each if isinstance(one, Rows) for row in one.rows]
    sections = [
        each[0]
        for before, block, each in zip(blocks, blocks[1:], made[1:], strict=False)
        if isinstance(before, Opening) or (isinstance(block, Heading) and block.level > 1)
    ]
    places, dropped = max(2 * len(rows) + _SECTION * len(sections), 1), []
    if _height(made) + _CLOSEST * places > room:
        dropped = [each.pop() for each in made if each and isinstance(each[0], SceneFigure)]
    air = min(max((room - _height(made)) / places, _CLOSEST), _WIDEST)
    for row in rows:
        row.widen(air)
    for first in sections:
        first.spaceBefore = first.getSpaceBefore() + _SECTION * air
    return dropped


def _height(made: Sequence[list[Any]]) -> float:
    flow = (one for each in made for one in each)
    return float(sum(one.getSpaceBefore() + one.wrap(TEXT_WIDTH, TEXT_HEIGHT)[1] + one.getSpaceAfter() for one in flow))
