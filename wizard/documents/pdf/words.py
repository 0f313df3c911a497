"""Tagged paragraphs of plain text that is never parsed as markup."""

from __future__ import annotations

from itertools import accumulate
from typing import Any, NamedTuple

from reportlab.lib.colors import Color
from reportlab.lib.styles import ParagraphStyle
from reportlab.pdfgen.textobject import PDFTextObject
from reportlab.platypus import Flowable, Paragraph
from reportlab.platypus.paraparser import ParaFrag

from wizard.documents import fonts
from wizard.documents.pdf.tags import Element, TaggedCanvas, marked

_LINK_ABOVE = 2.0
"""Vertical padding of a link's clickable area."""


class Target(NamedTuple):
    """A link's destination anchor and title."""

    anchor: str
    title: str = ""

    def named(self, words: str) -> str:
        """Return the link text with the target's title, since a bare figure is meaningless in a list of links."""
        return f"{words}: {self.title}" if self.title and self.title != words else words


class _Reading:
    """Tracks how much of a text is drawn, to tell line breaks between words from those inside a word."""

    def __init__(self, text: str) -> None:
        self.text = text
        self._said = 0
        self._ends: frozenset[int] | None = None

    def begin(self) -> None:
        """Restart at the beginning of the text."""
        self._said = 0

    def after(self, written: str) -> str:
        """Count a finished line and return its separator: a space, or nothing if it ends inside a word."""
        self.goes_on(written)
        if self._ends is None:  # Count only non-space characters, because line breaking changes the spaces.
            self._ends = frozenset(accumulate(len(word) for word in self.text.split()[:-1]))
        return " " if self._said in self._ends and not written.endswith(" ") else ""

    def goes_on(self, written: str) -> None:
        """Count the non-space characters of drawn text."""
        self._said += sum(map(len, written.split()))


class _Lines(PDFTextObject):
    """A text object that ends lines with an invisible space, so that copied or spoken words stay separate."""

    def __init__(self, canvas: Any, x: float, y: float, reading: _Reading) -> None:
        super().__init__(canvas, x, y)
        self._reading = reading

    def _textOut(self, text: str, TStar: int = 0) -> None:  # noqa: N802, N803 - reportlab's names
        if TStar:
            text += self._reading.after(text)
        else:
            self._reading.goes_on(text)
        super()._textOut(text, TStar)  # type: ignore[misc]  # the published types lack it


class Words(Paragraph):
    """A paragraph tagged as content of ``element``; with ``link`` the whole paragraph is a link.

    Text that is drawn more than once, such as a repeated table header, is tagged only the first time.
    """

    element: Element | None = None
    link: Target | None = None
    repeated: bool = False
    reading: _Reading
    """Shared by the parts of a paragraph that was split."""
    instead: str = ""
    """Text to read out if the glyphs are not drawn in reading order."""
    _continued: bool = False
    _origin: tuple[float, float] = (0.0, 0.0)
    _wrapped: tuple[float, tuple[float, float]] | None = None

    def wrap(self, availWidth: float, availHeight: float) -> tuple[float, float]:  # noqa: N803 - reportlab's names
        """Break the text into lines, caching the result for the last width."""
        if self._wrapped is None or self._wrapped[0] != availWidth:
            width, height = super().wrap(availWidth, availHeight)
            self._wrapped = (availWidth, (float(width), float(height)))
        return self._wrapped[1]

    def split(self, availWidth: float, availHeight: float) -> list[Flowable]:  # noqa: N803 - reportlab's names
        """Split between lines; both parts keep the element and the link."""
        self._wrapped = None
        self.wrap(availWidth, availHeight)
        parts: list[Any] = super().split(availWidth, availHeight)
        for part in parts:
            part.element, part.link, part.reading = self.element, self.link, self.reading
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
            self.reading.begin()
        return _Lines(self.canv, x + self._origin[0], y + self._origin[1], self.reading)

    def draw(self) -> None:
        """Draw the lines, as content of the element."""
        canvas: Any = self.canv
        again = self.repeated and self.element is not None and self.element.content
        if again and isinstance(canvas, TaggedCanvas):
            with canvas.artifact("repeated"):
                super().draw()
            return
        with marked(canvas, self.element, self.instead):
            super().draw()
        if self.link is not None and self.element is not None and isinstance(canvas, TaggedCanvas):
            x, y = self._origin
            box = (x, y - _LINK_ABOVE, x + float(self.width), y + float(self.height) + _LINK_ABOVE)
            canvas.jump(self.element, self.link.anchor, self.link.named(self.reading.text), box)


def words(
    content: str,
    style: ParagraphStyle,
    width: float,
    *,
    element: Element | None = None,
    colour: Color | None = None,
    link: Target | None = None,
    repeated: bool = False,
) -> Words:
    """Return a tagged paragraph of ``content`` for a line width of ``width``."""
    frags = [
        _frag(text, font, style, colour, broken=broken)
        for text, font, broken in fonts.stretches(content, style.fontName, style.fontSize, width)
    ]
    made = Words("", style, frags=frags or [_frag("", style.fontName, style, colour, broken=False)])
    made.reading = _Reading("".join(frag.text for frag in frags))
    made.instead = content if fonts.right_to_left(content) else ""
    made.element = element.add("Link") if link is not None and element is not None else element
    made.link, made.repeated = link, repeated
    return made


def _frag(text: str, font: str, style: ParagraphStyle, colour: Color | None, *, broken: bool) -> Any:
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
