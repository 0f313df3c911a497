"""What yields if page 1 is too full. The type never shrinks."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from enum import IntEnum

from wizard.documents.blocks import Block

PageTest = Callable[[Sequence[Block]], bool]
"""Says whether some blocks fit on the first page."""


class Crowding(IntEnum):
    """The steps in their order; each includes the earlier ones."""

    NONE = 0
    NOTE_AFTER_PARTS = 1
    ONE_OTHER_ROW = 2
    SMALL_PICTURE = 3
    PICTURE_IN_SIZING = 4
    ROW_PER_SITE = 5


def fit_first_page(
    build: Callable[[Crowding], Iterable[Block]], fits: PageTest | None
) -> tuple[Sequence[Block], Crowding]:
    """Return the fullest first page that fits, and what has yielded for it."""
    for crowding in Crowding:
        blocks = tuple(build(crowding))
        if fits is None or fits(blocks):
            break
    return blocks, crowding
