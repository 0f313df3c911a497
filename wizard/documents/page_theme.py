"""The page theme: one grid, one type scale, and the sender's colours and fonts."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Literal

from reportlab.lib.colors import Color, HexColor
from reportlab.lib.enums import TA_LEFT, TA_RIGHT
from reportlab.lib.pagesizes import A4, LETTER
from reportlab.lib.styles import ParagraphStyle

from wizard.documents import fonts
from wizard.documents.drawings.scene import PALETTE, ColourRole, TextMeasurer, Weight
from wizard.model.values.country import PaperSize

TOP_MARGIN = 42.0
BOTTOM_MARGIN = 48.0
TEXT_WIDTH = A4[0] - 2 * 51.0
"""The same on every paper: that of A4 with margins of 18 mm."""
CELL_PADDING = 3.5
"""Space between the text of a cell and its edge."""

SMALL_SIZE = 8.0
BODY_SIZE = 9.0
LEAD_SIZE = 10.0
HEADING_SIZE = 12.0
FIGURE_SIZE = 14.0
CHAPTER_SIZE = 20.0
TITLE_SIZE = 28.0
"""The type scale. No other size is used on a page, except in scaled drawings."""

FontRole = Literal["regular", "semibold", "tabular", "tabular-semibold"]
_INTER: Mapping[FontRole, str] = {
    "regular": fonts.REGULAR,
    "semibold": fonts.SEMIBOLD,
    "tabular": fonts.TABULAR,
    "tabular-semibold": fonts.TABULAR_SEMIBOLD,
}


@dataclass(frozen=True)
class PageSize:
    """A sheet of paper, in points."""

    width: float
    height: float

    @property
    def margin(self) -> float:
        """The left and right margin."""
        return (self.width - TEXT_WIDTH) / 2

    @property
    def text_height(self) -> float:
        return self.height - TOP_MARGIN - BOTTOM_MARGIN


PAGE_SIZES: Mapping[PaperSize, PageSize] = {"a4": PageSize(*A4), "letter": PageSize(*LETTER)}
TEXT_HEIGHT = PAGE_SIZES["a4"].text_height
"""The measure for what counts as a short or long block. Limits use the height of the theme's page."""
MIN_TEXT_HEIGHT = min(page.text_height for page in PAGE_SIZES.values())
"""What fits on every paper."""


@dataclass(frozen=True)
class _TextStyle:
    """The size, line height, font, colour and spacing of a kind of text."""

    size: float
    leading: float
    font: FontRole = "regular"
    role: ColourRole = "ink"
    space_before: float = 0.0
    space_after: float = 0.0
    align_right: bool = False


_STYLES: Mapping[str, _TextStyle] = {
    "body": _TextStyle(BODY_SIZE, 13, space_after=6),
    "strong": _TextStyle(BODY_SIZE, 13, "semibold", space_before=4, space_after=2),
    "lead": _TextStyle(LEAD_SIZE, 15, space_after=8),
    "small": _TextStyle(SMALL_SIZE, 11.5, role="quiet", space_after=5),
    "note": _TextStyle(SMALL_SIZE, 11.5, role="quiet", space_after=1),
    "h1": _TextStyle(FIGURE_SIZE, 18, "semibold", space_before=18, space_after=6),
    "h2": _TextStyle(HEADING_SIZE, 16, "semibold", space_before=10, space_after=3),
    "cell": _TextStyle(BODY_SIZE, 12),
    "cell-quiet": _TextStyle(BODY_SIZE, 12, role="quiet"),
    "cell-strong": _TextStyle(BODY_SIZE, 12, "semibold"),
    "cell-group": _TextStyle(BODY_SIZE, 12, "semibold", "accent"),
    "figure-cell": _TextStyle(BODY_SIZE, 12, "tabular", align_right=True),
    "figure-strong": _TextStyle(BODY_SIZE, 12, "tabular-semibold", align_right=True),
    "figure-quiet": _TextStyle(BODY_SIZE, 12, "tabular", "quiet", align_right=True),
    "figure-group": _TextStyle(BODY_SIZE, 12, "tabular-semibold", "accent", align_right=True),
    "head": _TextStyle(SMALL_SIZE, 10.5, role="quiet"),
    "head-right": _TextStyle(SMALL_SIZE, 10.5, role="quiet", align_right=True),
    "label": _TextStyle(BODY_SIZE, 12, role="quiet"),
    "value": _TextStyle(BODY_SIZE, 12, "tabular"),
    "value-link": _TextStyle(BODY_SIZE, 12, "tabular", "accent"),
    "key-label": _TextStyle(SMALL_SIZE, 10.5, role="quiet"),
    "key-value": _TextStyle(FIGURE_SIZE, 18, "tabular-semibold", "accent"),
    "key-value-small": _TextStyle(HEADING_SIZE, 18, "tabular-semibold", "accent"),
    "statement": _TextStyle(HEADING_SIZE, 15, "semibold"),
    "note-right": _TextStyle(SMALL_SIZE, 10.5, role="accent", align_right=True),
    "key-note": _TextStyle(SMALL_SIZE, 10.5, role="quiet"),
    "caption": _TextStyle(SMALL_SIZE, 10.5, role="quiet", space_before=4, space_after=10),
    "note-label": _TextStyle(BODY_SIZE, 12, "semibold"),
    "inputs": _TextStyle(BODY_SIZE, 12, "tabular"),
    "eyebrow": _TextStyle(BODY_SIZE, 13, "semibold", "accent", space_before=8, space_after=1),
    "title": _TextStyle(CHAPTER_SIZE, 25, "semibold", space_after=6),
    "chapter": _TextStyle(CHAPTER_SIZE, 25, "semibold", space_before=24, space_after=6),
    "long-title": _TextStyle(FIGURE_SIZE, 18, "semibold", space_after=6),
    "sender": _TextStyle(HEADING_SIZE, 16, "semibold"),
    "total": _TextStyle(CHAPTER_SIZE, 24, "tabular-semibold", "accent", align_right=True),
    "amount": _TextStyle(HEADING_SIZE, 24, "tabular-semibold"),
    "box": _TextStyle(HEADING_SIZE, 12, "tabular"),
    "quiet-right": _TextStyle(BODY_SIZE, 12, role="quiet", align_right=True),
    "value-right": _TextStyle(BODY_SIZE, 12, align_right=True),
    "cover-title": _TextStyle(TITLE_SIZE, 34, "semibold", space_after=10),
    "cover-customer": _TextStyle(FIGURE_SIZE, 19, role="quiet"),
    "contents-title": _TextStyle(CHAPTER_SIZE, 22, "semibold", space_after=10),
    "contents-1": _TextStyle(BODY_SIZE, 13.5, "semibold", space_before=6),
    "contents-2": _TextStyle(BODY_SIZE, 13.5, role="quiet"),
    "page-1": _TextStyle(BODY_SIZE, 13.5, "tabular-semibold", align_right=True),
    "page-2": _TextStyle(BODY_SIZE, 13.5, "tabular", "quiet", align_right=True),
}


@dataclass(frozen=True)
class PageTheme:
    """Colours, fonts and paper. ``faces`` holds font names registered with reportlab."""

    palette: Mapping[ColourRole, str] = field(default_factory=lambda: PALETTE)
    faces: Mapping[FontRole, str] = field(default_factory=lambda: _INTER)
    page: PageSize = PAGE_SIZES["a4"]

    def on_paper(self, size: PaperSize) -> PageTheme:
        """Return this theme for a paper size."""
        return self if self.page == PAGE_SIZES[size] else replace(self, page=PAGE_SIZES[size])

    def colour(self, role: ColourRole) -> Color:
        """Return the print colour of a role."""
        return self._colours[role]

    def style(self, name: str) -> ParagraphStyle:
        """Return a style of the type scale."""
        return self._styles[name]

    def face(self, weight: Weight) -> str:
        """Return the font of a label in a drawing."""
        return self.faces[weight]

    @cached_property
    def measure(self) -> TextMeasurer:
        """The function that drawings use to measure the width of a label."""
        return lambda text, size, weight: fonts.text_width(fonts.to_visual_order(text), self.face(weight), size)

    @cached_property
    def _colours(self) -> dict[ColourRole, Color]:
        return {role: HexColor(value) for role, value in self.palette.items()}

    @cached_property
    def _styles(self) -> dict[str, ParagraphStyle]:
        fonts.register_fonts()
        return {name: self._build_style(name, style) for name, style in _STYLES.items()}

    def _build_style(self, name: str, style: _TextStyle) -> ParagraphStyle:
        return ParagraphStyle(
            name,
            fontName=self.faces[style.font],
            fontSize=style.size,
            leading=style.leading,
            textColor=self.colour(style.role),
            spaceBefore=style.space_before,
            spaceAfter=style.space_after,
            bulletFontName=self.faces["regular"],
            splitLongWords=1,
            allowWidows=0,
            allowOrphans=0,
            alignment=TA_RIGHT if style.align_right else TA_LEFT,
        )


DEFAULT_THEME = PageTheme()
"""The theme without branding."""
