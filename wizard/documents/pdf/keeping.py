"""Page-break rules that keep headings with their content, figures with tables and closing notes with rows."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import Any

from reportlab.platypus import Flowable

from wizard.documents.blocks import Block, Figure, Heading, Opening, PageBreak, Paragraph, Table
from wizard.documents.look import PAGE_HEIGHT, TEXT_HEIGHT, TEXT_WIDTH
from wizard.documents.pdf.rows import Rows

_SHORT_SECTION = TEXT_HEIGHT * 0.28
_SHORT_WITH_FIGURE = TEXT_HEIGHT * 0.42
"""The limit for a section with a figure, which cannot be split and leaves a gap if moved off its table."""
_TOGETHER = TEXT_HEIGHT * 0.61
"""Maximum height reserved so that a figure and the table below it share a page."""
_LEAST = 90.0
_STRONG = 9
_ROWS, _ROWS_HIGH = 4, 130.0
"""Number of table rows kept with a heading, and their maximum total height."""
_CLOSING = 42.0
"""Maximum height of a closing note: three lines."""


def heads(block: Block) -> int | None:
    """Return a block's heading level, if it has one; a strong paragraph counts as the lowest level."""
    if isinstance(block, Heading):
        return block.level
    return _STRONG if isinstance(block, Paragraph) and block.style == "strong" else None


def room_below(blocks: Sequence[Block], made: Sequence[Sequence[Flowable]]) -> float:
    """Return the height that the heading ``blocks[0]`` needs: all of a short section, the start of a long one."""
    whole = beginning = together = 0.0
    begun, kinds = False, set()
    for index, (block, flowables) in enumerate(zip(blocks, made, strict=True)):
        if isinstance(block, PageBreak):
            break
        level = heads(block)
        if level is not None:
            answered = level == _STRONG and any(heads(one) == _STRONG for one in blocks[:index])
            if index and (begun or answered or level <= (heads(blocks[0]) or 1)):
                break
            whole += sum(each.getSpaceBefore() for each in flowables)
        height = _height(flowables)
        if not begun and not isinstance(block, Heading | Paragraph):
            beginning, begun = whole + _first(block, flowables, height), True
        whole += height
        if not begun:  # Headings and introductory paragraphs stay with the content that follows.
            beginning = whole
        kinds |= {type(block)} & {Figure, Table}
        if len(kinds) == 2 and not together:
            together = whole
        if whole > _TOGETHER:
            break
    if whole <= (_SHORT_WITH_FIGURE if _drawn(blocks) else _SHORT_SECTION):
        return whole
    return min(max(beginning, together if together <= _TOGETHER else 0.0, _LEAST), TEXT_HEIGHT - 20)


def closes(blocks: Sequence[Block], made: Sequence[Sequence[Flowable]], index: int) -> bool:
    """Return whether a block is a short note, such as a table footnote, that belongs with the preceding rows."""
    block, before = blocks[index], made[index - 1] if index else ()
    if not isinstance(block, Paragraph) or len(before) != 1 or not isinstance(before[0], Rows):
        return False
    if isinstance(blocks[index - 1], Opening):
        return False
    last = index + 1 == len(blocks) or isinstance(blocks[index + 1], Heading | PageBreak)
    return (last or block.style == "small") and _height(made[index]) <= _CLOSING


def _drawn(blocks: Sequence[Block]) -> bool:
    """Return whether the section that starts at ``blocks[0]`` contains a figure."""
    section = takewhile(lambda block: heads(block) is None, blocks[1:])
    return any(isinstance(block, Figure) for block in section)


def _first(block: Block, flowables: Sequence[Any], height: float) -> float:
    """Return the height of the first block to keep with its heading; a figure is kept whole."""
    if isinstance(block, Figure):
        return height
    rows = _row_heights(flowables) if isinstance(block, Table) else ()
    return min(sum(rows), _ROWS_HIGH) if rows else min(height, TEXT_HEIGHT / 2)


def _row_heights(flowables: Sequence[Any]) -> Sequence[float]:
    """Return the heights of the first rows of a table that can be split."""
    return [row.height for row in flowables[0].shown[:_ROWS]] if flowables and not flowables[0].look.whole else ()


def _height(flowables: Sequence[Any]) -> float:
    return sum(float(each.wrap(TEXT_WIDTH, PAGE_HEIGHT)[1]) + float(each.getSpaceAfter()) for each in flowables)
