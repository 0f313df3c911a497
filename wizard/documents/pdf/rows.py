"""Rows of cells: the shared layout, drawing and splitting code for tables, notes and key figures."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from reportlab.lib.colors import Color
from reportlab.platypus import Flowable

from wizard.documents.page_theme import MIN_TEXT_HEIGHT
from wizard.documents.pdf.paragraphs import TaggedParagraph
from wizard.documents.pdf.tags import tag_content

_UNLIMITED_HEIGHT = 10_000.0
_TOLERANCE = 0.01


@dataclass(slots=True)
class LayoutCell:
    """Stacked paragraphs at a position in a row; ``anchor`` names a link target."""

    x: float
    width: float
    paragraphs: Sequence[TaggedParagraph]
    anchor: str | None = None
    y_offset: float = 0.0
    """Distance from the top of the row."""

    def height(self) -> float:
        """Return the height of the paragraphs."""
        return self.y_offset + sum(paragraph.wrap(self.width, _UNLIMITED_HEIGHT)[1] for paragraph in self.paragraphs)


@dataclass(frozen=True, slots=True)
class RuleLine:
    """A line in a row: horizontal from ``x`` (full width without ``length``), or vertical at ``x``."""

    side: str
    colour: Color
    width: float
    x: float = 0.0
    length: float | None = None
    y_offset: float = 0.0
    """For a ``within`` rule, the distance from the top of the cells."""


@dataclass(slots=True)
class LayoutRow:
    """A row of cells with its padding, background and rules.

    ``keep_with_previous`` prevents a page break before the row.
    """

    cells: Sequence[LayoutCell]
    space_above: float = 3.7
    space_below: float = 4.3
    fill: Color | None = None
    rules: Sequence[RuleLine] = ()
    align_bottom: bool = False
    keep_with_previous: bool = False
    radius: float = 0.0
    _height: float | None = None

    @property
    def height(self) -> float:
        """Height including the padding."""
        if self._height is None:
            tallest_cell = max((cell.height() for cell in self.cells), default=0.0)
            self._height = tallest_cell + self.space_above + self.space_below
        return self._height

    def add_padding(self, padding: float) -> None:
        """Add space above and below the cells."""
        self.space_above += padding
        self.space_below += padding
        self._height = None

    def draw_background(self, canvas: Any, x: float, y: float, width: float) -> None:
        """Draw the background and rules; ``y`` is the bottom edge."""
        if self.fill is not None:
            canvas.setFillColor(self.fill)
            canvas.roundRect(x, y, width, self.height, self.radius, stroke=0, fill=1)
        for rule in self.rules:
            canvas.setStrokeColor(rule.colour)
            canvas.setLineWidth(rule.width)
            if rule.side == "left":
                canvas.line(x + rule.x, y, x + rule.x, y + self.height)
            else:
                rule_y = y if rule.side == "below" else y + self.height
                if rule.side == "within":
                    rule_y -= self.space_above + rule.y_offset
                start = x + rule.x
                end = x + width if rule.length is None else start + rule.length
                canvas.line(start, rule_y, end, rule_y)

    def draw_cells(self, canvas: Any, x: float, y: float) -> None:
        """Draw the cells from left to right."""
        for cell in self.cells:
            if self.align_bottom:
                top = y + self.space_below + cell.height()
            else:
                top = y + self.height - self.space_above
            top -= cell.y_offset
            if cell.anchor is not None:
                canvas.bookmarkHorizontal(cell.anchor, 0, top + 12)
            for paragraph in cell.paragraphs:
                top -= paragraph.wrap(cell.width, _UNLIMITED_HEIGHT)[1]
                paragraph.drawOn(canvas, x + cell.x, top)


@dataclass
class _TableSettings:
    """Settings shared by all parts of a split table."""

    width: float
    header_rows: Sequence[LayoutRow]
    keep_together: bool
    space_after: float
    page_height: float


_MIN_LAST_PAGE_ROWS = 3
"""Minimum number of rows on a table's last page, provided as many precede them."""


class RowsFlowable(Flowable):
    """A stack of rows that repeats its header rows after a page break.

    Parameters
    ----------
    rows, header_rows
        The body rows, and the rows repeated on every page.
    width
        Total width.
    keep_together
        Whether to keep all rows on one page if they fit on one.
    """

    def __init__(
        self,
        rows: Sequence[LayoutRow],
        width: float,
        *,
        header_rows: Sequence[LayoutRow] = (),
        keep_together: bool = False,
        space_before: float = 2.0,
        space_after: float = 10.0,
        page_height: float = _UNLIMITED_HEIGHT,
    ) -> None:
        super().__init__()
        self.rows = list(rows)
        self.settings = _TableSettings(width, header_rows, keep_together, space_after, page_height)
        self.spaceBefore = space_before
        self.spaceAfter = space_after

    @property
    def visible_rows(self) -> list[LayoutRow]:
        """The rows as drawn: the header rows and the body."""
        return [*self.settings.header_rows, *self.rows]

    def wrap(self, width: float, height: float) -> tuple[float, float]:
        """Return the width and the total height of the rows."""
        self.width = self.settings.width
        self.height = sum(row.height for row in self.visible_rows)
        return self.width, self.height

    def split(self, width: float, height: float) -> list[Flowable]:
        """Split into the rows that fit and the rest with repeated headers; return nothing if no row fits."""
        if self.settings.keep_together and sum(row.height for row in self.visible_rows) <= self.settings.page_height:
            return []
        split_index = self._count_fitting_rows(height)
        if split_index == 0 or split_index >= len(self.rows):
            return []
        first = self._copy_with_rows(self.rows[:split_index])
        rest = self._copy_with_rows(self.rows[split_index:])
        first.spaceAfter = 0.0
        rest.settings.keep_together = len(rest.rows) <= _MIN_LAST_PAGE_ROWS
        return [first, rest]

    def first_part_height(self, rows: int) -> float:
        """Return the height needed to start on a page with about ``rows`` rows, or with all if they stay together."""
        total = sum(row.height for row in self.visible_rows)
        if self.settings.keep_together and total <= self.settings.page_height:
            return total
        while rows < len(self.rows) and self.rows[rows].keep_with_previous:
            rows += 1
        return total - sum(row.height for row in self.rows[rows:])

    def append_closing_note(self, paragraph: TaggedParagraph) -> None:
        """Attach a closing paragraph to the last row so that it cannot start a page on its own."""
        ending = LayoutCell(0, self.settings.width, (paragraph,))
        # The table's own space below becomes the space above the note.
        space_below = float(paragraph.getSpaceAfter())
        self.rows.append(
            LayoutRow(
                (ending,), space_above=self.settings.space_after, space_below=space_below, keep_with_previous=True
            )
        )
        self.spaceAfter = 0.0
        self.settings.space_after = 0.0

    def _count_fitting_rows(self, height: float) -> int:
        """Return how many rows fit without separating rows that must stay together."""
        used = sum(row.height for row in self.settings.header_rows)
        fitting = 0
        for row in self.rows:
            used += row.height
            if used > height + _TOLERANCE:
                break
            fitting += 1
        latest_split = len(self.rows) - _MIN_LAST_PAGE_ROWS
        if _MIN_LAST_PAGE_ROWS <= latest_split < fitting < len(self.rows):
            fitting = latest_split  # Avoid leaving only one or two rows on the last page.
        kept = fitting
        while 0 < kept < len(self.rows) and self.rows[kept].keep_with_previous:
            kept -= 1
        # Rows that are longer than a page cannot stay together.
        return fitting if not kept and height >= MIN_TEXT_HEIGHT else kept

    def _copy_with_rows(self, rows: Sequence[LayoutRow]) -> RowsFlowable:
        settings = self.settings
        return RowsFlowable(
            rows,
            settings.width,
            header_rows=settings.header_rows,
            space_after=settings.space_after,
            space_before=0,
        )

    def draw(self) -> None:
        """Draw the backgrounds and rules as artifacts, then the text."""
        canvas: Any = self.canv
        rows = self.visible_rows
        bottoms = []
        y = self.height
        for row in rows:
            y -= row.height
            bottoms.append(y)
        with tag_content(canvas, None):
            for row, bottom in zip(rows, bottoms, strict=True):
                row.draw_background(canvas, 0, bottom, self.width)
        for row, bottom in zip(rows, bottoms, strict=True):
            row.draw_cells(canvas, 0, bottom)
