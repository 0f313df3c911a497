"""Keep the last printed page of a sheet from holding only its total."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

_PRINTABLE_POINTS: Final = {"a4": (784, 494), "letter": (734, 511)}
"""The width and the height of a landscape page inside the margins."""
_POINTS_PER_WIDTH: Final = 5.7
_HEADING_POINTS: Final = 25
"""Each further page repeats the headings."""
_UNSURE_SHARE: Final = 0.15
"""Of a page. Each spreadsheet program places its page breaks a little differently."""
_LAST_PAGE_SHARE: Final = 0.3


def break_before_last_rows(heights: Sequence[float], widths: Sequence[float], paper: str) -> int | None:
    """Return the row that should begin the last landscape page, if only a few might otherwise spill onto it."""
    page_width, page_height = _PRINTABLE_POINTS[paper]
    page = page_height * max(1, sum(widths) * _POINTS_PER_WIDTH / page_width)
    pages = (sum(heights) - _HEADING_POINTS) / (page - _HEADING_POINTS)
    if round(pages) == 0 or abs(pages - round(pages)) > _UNSURE_SHARE:
        return None
    first_row = len(heights) - 1
    while first_row > 0 and sum(heights[first_row:]) < page * _LAST_PAGE_SHARE:
        first_row -= 1
    return first_row
