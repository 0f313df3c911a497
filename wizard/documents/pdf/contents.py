"""A line of the table of contents, whose page number is filled in after layout."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from reportlab.platypus import Flowable

from wizard.documents.blocks import Heading
from wizard.documents.drawings.scene import ColourRole, Weight, elide_text
from wizard.documents.page_theme import TEXT_WIDTH, PageTheme
from wizard.documents.pdf.scene import draw_text
from wizard.documents.pdf.tags import StructElement, TaggedCanvas

_PAGE_NUMBER_WIDTH = 40.0
_TITLE_INDENT = 30.0
"""Offset of the titles, after the chapter numbers."""
_BASELINE = 4.0
"""Height of the text baseline above the rule."""
_MIN_SPACING_FACTOR = 0.8
"""Minimum share of the normal line height; below it, a second page is better than crowding."""


def tighten_to_fit(lines: Sequence[ContentsLine], height: float) -> None:
    """Reduce the line spacing if that is enough to fit the lines on one page."""
    if not lines:
        return
    normal_height = sum(line.getSpaceBefore() + line.style.leading for line in lines)
    factor = height / normal_height
    if _MIN_SPACING_FACTOR <= factor < 1:
        for line in lines:
            line.spacing_factor = factor


class ContentsLine(Flowable):
    """A heading's title and page number, as a single link to the heading."""

    def __init__(self, heading: Heading, look: PageTheme, element: StructElement) -> None:
        super().__init__()
        self.heading = heading
        self.look = look
        self.element = element.add("Reference").add("Link")
        self.style = look.style(f"contents-{heading.level}")
        self.spacing_factor = 1.0
        """Factor applied to the line height and the space above."""
        self._slot: int | None = None

    @property
    def _baseline(self) -> float:
        return _BASELINE * self.spacing_factor

    def getSpaceBefore(self) -> float:  # noqa: N802 - reportlab asks by this name
        """Return the style's space above, scaled by the spacing factor."""
        return float(self.style.spaceBefore) * self.spacing_factor

    def wrap(self, width: float, height: float) -> tuple[float, float]:
        """Return the size of one line."""
        self.width = width
        self.height = float(self.style.leading) * self.spacing_factor
        return self.width, self.height

    def draw(self) -> None:
        """Draw the title and a thin rule, and reserve a slot for the page number."""
        canvas: Any = self.canv
        if not isinstance(canvas, TaggedCanvas):
            self._draw_title(canvas)
            return
        with canvas.marked_content(self.element):
            self._draw_title(canvas)
        with canvas.artifact():
            canvas.setStrokeColor(self.look.colour("line"))
            canvas.setLineWidth(0.35)
            canvas.line(0, 0, TEXT_WIDTH, 0)
        with canvas.marked_content(self.element):
            self._slot = canvas.reserve_slot()
        canvas.add_link(self.element, self.heading.anchor, self.heading.text, (0, 0, TEXT_WIDTH, self.height))

    def draw_page_number(self, canvas: TaggedCanvas, page: int) -> None:
        """Draw the page number into the reserved slot."""
        if self._slot is None:
            return
        style = self.look.style(f"page-{self.heading.level}")
        role: ColourRole = "ink" if self.heading.level == 1 else "quiet"
        with canvas.fill_slot(self._slot):
            draw_text(
                canvas,
                str(page),
                TEXT_WIDTH,
                self._baseline,
                style.fontName,
                style.fontSize,
                self.look,
                role,
                anchor="end",
            )

    def _draw_title(self, canvas: Any) -> None:
        level = self.heading.level
        weight: Weight = "semibold" if level == 1 else "regular"
        role: ColourRole = "ink" if level == 1 else "quiet"
        # An en space separates the number of a numbered heading from its title.
        number, _, title = self.heading.text.partition("\u2002")
        if title:
            draw_text(canvas, number, 0, self._baseline, self.style.fontName, self.style.fontSize, self.look, role)
            indent = _TITLE_INDENT
        else:
            title = number
            indent = 0.0 if level == 1 else _TITLE_INDENT
        title_width = TEXT_WIDTH - indent - _PAGE_NUMBER_WIDTH
        title = elide_text(title, title_width, self.style.fontSize, weight, self.look.measure)
        draw_text(canvas, title, indent, self._baseline, self.style.fontName, self.style.fontSize, self.look, role)
