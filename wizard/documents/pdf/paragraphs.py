"""Tagged paragraphs of plain text that is never parsed as markup."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import accumulate
from typing import Any, NamedTuple

from reportlab.lib.colors import Color
from reportlab.lib.styles import ParagraphStyle
from reportlab.pdfgen.textobject import PDFTextObject
from reportlab.platypus import Flowable, Paragraph
from reportlab.platypus.paraparser import ParaFrag

from wizard.documents import fonts
from wizard.documents.blocks import emphasised_runs
from wizard.documents.pdf.tags import StructElement, TaggedCanvas, tag_content
from wizard.documents.wording.formatting import NBSP

_LINK_PADDING = 2.0
"""Vertical padding of a link's clickable area."""
_UNIT_SPACE = re.compile(r"(?<=\d) (?=%|[GT]i?B\b|[GM]bit/s|min\b|h\b)")
"""No line breaks between a number and its unit: matches the space in "80 %", "4 TiB" and "25 Gbit/s"."""


class LinkTarget(NamedTuple):
    """A link's destination anchor and title."""

    anchor: str
    title: str = ""

    def accessible_name(self, text: str) -> str:
        """Return the link text with the target's title, since a bare figure is meaningless in a list of links."""
        return f"{text}: {self.title}" if self.title and self.title != text else text


class _WordBoundaryTracker:
    """Tracks how much of a text is drawn, to tell line breaks between words from those inside a word."""

    def __init__(self, text: str) -> None:
        self.text = text
        self._drawn_count = 0
        self._word_ends: frozenset[int] | None = None

    def reset(self) -> None:
        """Restart at the beginning of the text."""
        self._drawn_count = 0

    def end_line(self, line: str) -> str:
        """Count a finished line and return its separator: a space, or nothing if it ends inside a word."""
        self.advance(line)
        if self._word_ends is None:  # Count only non-space characters, because line breaking changes the spaces.
            self._word_ends = frozenset(accumulate(len(word) for word in self.text.split()[:-1]))
        ends_at_word_end = self._drawn_count in self._word_ends
        return " " if ends_at_word_end and not line.endswith(" ") else ""

    def advance(self, text: str) -> None:
        """Count the non-space characters of drawn text."""
        self._drawn_count += sum(map(len, text.split()))


class _SpacedTextObject(PDFTextObject):
    """A text object that ends lines with an invisible space, so that copied or spoken words stay separate."""

    def __init__(self, canvas: Any, x: float, y: float, tracker: _WordBoundaryTracker) -> None:
        super().__init__(canvas, x, y)
        self._tracker = tracker

    def _textOut(self, text: str, TStar: int = 0) -> None:  # noqa: N802, N803 - reportlab's names
        if TStar:  # The PDF operator T* starts the next line.
            text += self._tracker.end_line(text)
        else:
            self._tracker.advance(text)
        super()._textOut(text, TStar)  # type: ignore[misc]  # the published types lack it


class _WrappedSize(NamedTuple):
    available_width: float
    size: tuple[float, float]


class TaggedParagraph(Paragraph):
    """A paragraph tagged as content of ``element``; with ``link`` the whole paragraph is a link.

    Text that is drawn more than once, such as a repeated table header, is tagged only the first time.
    """

    element: StructElement | None = None
    link: LinkTarget | None = None
    repeated: bool = False
    tracker: _WordBoundaryTracker
    """Shared by the parts of a paragraph that was split."""
    actual_text: str = ""
    """Text to read out if the glyphs are not drawn in reading order."""
    _continued: bool = False
    _origin: tuple[float, float] = (0.0, 0.0)
    _wrapped: _WrappedSize | None = None

    def wrap(self, availWidth: float, availHeight: float) -> tuple[float, float]:  # noqa: N803 - reportlab's names
        """Break the text into lines, caching the result for the last width."""
        if self._wrapped is None or self._wrapped.available_width != availWidth:
            width, height = super().wrap(availWidth, availHeight)
            self._wrapped = _WrappedSize(availWidth, (float(width), float(height)))
        return self._wrapped.size

    def split(self, availWidth: float, availHeight: float) -> list[Flowable]:  # noqa: N803 - reportlab's names
        """Split between lines; both parts keep the element and the link."""
        self._wrapped = None
        self.wrap(availWidth, availHeight)
        parts: list[Any] = super().split(availWidth, availHeight)
        for part in parts:
            part.element = self.element
            part.link = self.link
            part.tracker = self.tracker
        for part in parts[1:]:
            part._continued = True
        self._wrapped = None
        return list(parts)

    def drawOn(self, canvas: Any, x: float, y: float, _sW: float = 0) -> None:  # noqa: N802, N803 - reportlab's names
        """Draw at a position. On a tagged canvas, skip the translation, which would cost more than the text."""
        if not isinstance(canvas, TaggedCanvas):
            super().drawOn(canvas, x, y, _sW)  # type: ignore[call-arg]  # the stubs leave out _sW
            return
        self.canv = canvas
        self._origin = (x, y)
        self.draw()
        self._origin = (0.0, 0.0)

    def beginText(self, x: float, y: float) -> Any:  # noqa: N802 - reportlab asks by this name
        """Start a text object at the paragraph's position."""
        if not self._continued:
            self.tracker.reset()
        return _SpacedTextObject(self.canv, x + self._origin[0], y + self._origin[1], self.tracker)

    def draw(self) -> None:
        """Draw the lines, as content of the element."""
        canvas: Any = self.canv
        is_repeat = self.repeated and self.element is not None and self.element.content
        if is_repeat and isinstance(canvas, TaggedCanvas):
            with canvas.artifact("repeated"):
                super().draw()
            return
        with tag_content(canvas, self.element, self.actual_text):
            super().draw()
        if self.link is not None and self.element is not None and isinstance(canvas, TaggedCanvas):
            x, y = self._origin
            box = (x, y - _LINK_PADDING, x + float(self.width), y + float(self.height) + _LINK_PADDING)
            canvas.add_link(self.element, self.link.anchor, self.link.accessible_name(self.tracker.text), box)


def build_paragraph(
    content: str,
    style: ParagraphStyle,
    width: float,
    *,
    element: StructElement | None = None,
    colour: Color | None = None,
    link: LinkTarget | None = None,
    repeated: bool = False,
    emphasis: tuple[Sequence[str], ParagraphStyle] | None = None,
) -> TaggedParagraph:
    """Return a tagged paragraph of ``content`` for a line width of ``width``, with some parts in another style."""
    runs = [(content, style)]
    # Right-to-left text is wrapped as a whole.
    if emphasis is not None and not fonts.has_right_to_left(content):
        parts, bold = emphasis
        runs = [(text, bold if is_bold else style) for text, is_bold in emphasised_runs(content, parts)]
    frags = [frag for text, run_style in runs if text for frag in _build_fragments(text, run_style, colour, width)]
    if not frags:
        frags = [_build_fragment("", style.fontName, style, colour, broken=False)]
    paragraph = TaggedParagraph("", style, frags=frags)
    paragraph.tracker = _WordBoundaryTracker("".join(frag.text for frag in frags))
    paragraph.actual_text = content if fonts.has_right_to_left(content) else ""
    if link is not None and element is not None:
        element = element.add("Link")
    paragraph.element = element
    paragraph.link = link
    paragraph.repeated = repeated
    return paragraph


def _build_fragments(content: str, style: ParagraphStyle, colour: Color | None, width: float) -> list[Any]:
    runs = fonts.iter_text_runs(_UNIT_SPACE.sub(NBSP, content), style.fontName, style.fontSize, width)
    return [_build_fragment(text, font, style, colour, broken=broken) for text, font, broken in runs]


def _build_fragment(text: str, font: str, style: ParagraphStyle, colour: Color | None, *, broken: bool) -> Any:
    frag: Any = ParaFrag(
        rise=0,
        greek=0,
        link=[],
        fontName=font,
        bold=0,
        italic=0,
        fontSize=style.fontSize,
        textColor=colour or style.textColor,
        us_lines=[],
        text=text,
    )
    if broken:
        frag.lineBreak = True
    return frag
