"""Flowables in columns side by side."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from reportlab.platypus import Flowable


class FlowableColumn(NamedTuple):
    """Flowables below each other."""

    x: float
    width: float
    flowables: Sequence[Any]

    def placed(self, page_height: float) -> list[tuple[Any, float]]:
        """Return each flowable with the distance from the top of the column to its bottom edge."""
        placed = []
        depth = 0.0
        for number, flowable in enumerate(self.flowables):
            space_before = flowable.getSpaceBefore() if number > 0 else 0
            _, height = flowable.wrap(self.width, page_height)
            depth += space_before + height
            placed.append((flowable, depth))
            depth += flowable.getSpaceAfter()
        return placed

    def height(self, page_height: float) -> float:
        """Return the distance from the top of the column to the bottom edge of its last flowable."""
        _, depth = self.placed(page_height)[-1]
        return depth


class ColumnsFlowable(Flowable):
    """Columns that are aligned at the top and never split."""

    def __init__(self, columns: Sequence[FlowableColumn], space_before: float, space_after: float) -> None:
        super().__init__()
        self.columns = columns
        self.spaceBefore = space_before
        self.spaceAfter = space_after

    def wrap(self, width: float, height: float) -> tuple[float, float]:
        """Return the full width and the height of the longest column."""
        self.width = width
        self.height = max(column.height(height) for column in self.columns)
        return self.width, self.height

    def draw(self) -> None:
        """Draw the columns from left to right."""
        for column in self.columns:
            for flowable, depth in column.placed(self.height):
                flowable.drawOn(self.canv, column.x, self.height - depth)
