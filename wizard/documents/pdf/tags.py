"""PDF/UA tagging: the structure tree that assistive software reads, and the marked content it refers to.

The tree is built together with the flowables, in reading order. Each flowable marks its text with its element. All
other content (rules, backgrounds, running headers) is an artifact and is not read out.
"""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any, Literal

from reportlab.pdfgen import canvas as pdf_canvas

from wizard.documents import fonts

Artifact = Literal["layout", "header", "footer", "repeated"]
_ARTIFACTS: dict[Artifact, str] = {
    "layout": "/Artifact <</Type /Layout>> BDC",
    "header": "/Artifact <</Type /Pagination /Subtype /Header>> BDC",
    "footer": "/Artifact <</Type /Pagination /Subtype /Footer>> BDC",
    "repeated": "/Artifact <</Type /Pagination>> BDC",
}
_SLOT = re.compile(r"%later-(\d+)%")


@dataclass(frozen=True, slots=True)
class Mark:
    """A marked-content sequence of an element; page and id count from 0."""

    page: int
    number: int


@dataclass(frozen=True, slots=True)
class Jump:
    """A link of an element: its page, its annotation index and a description of its target."""

    page: int
    number: int
    words: str


@dataclass(eq=False, slots=True)
class Element:
    """A node of the structure tree, with its standard type, content and alt text."""

    kind: str
    children: list[Element] = field(default_factory=list)
    content: list[Mark | Jump] = field(default_factory=list)
    alternative: str = ""
    scope: Literal["", "Column", "Row", "Both"] = ""
    columns: int = 1
    box: tuple[float, float, float, float] | None = None

    def add(self, kind: str, **properties: Any) -> Element:
        """Add a child at the end and return it."""
        child = Element(kind, **properties)
        self.children.append(child)
        return child

    def remove(self, element: Element) -> None:
        """Remove a descendant at any depth."""
        next(one for one in self.everything() if element in one.children).children.remove(element)

    def size(self) -> int:
        """Return the number of elements in this subtree, including this one."""
        return sum(1 for _ in self.everything())

    def everything(self) -> Iterator[Element]:
        """Yield this element and all its descendants in reading order."""
        yield self
        for child in self.children:
            yield from child.everything()


class TaggedCanvas(pdf_canvas.Canvas):
    """A canvas with marked content, and with slots for text that is known only after all pages are drawn.

    Every page starts in the document's font; reportlab's default font would be referenced but not embedded.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        kwargs |= {"initialFontName": fonts.REGULAR, "invariant": 1, "pageCompression": 1}
        super().__init__(*args, **kwargs)
        self._code: list[str]
        self._annotationrefs: list[Any]
        self._doc: Any
        self._marks: dict[int, int] = {}
        self._later: list[str] = []

    @property
    def page_index(self) -> int:
        """Number of the page, counted from 0."""
        return int(self.getPageNumber()) - 1

    @contextmanager
    def marked(self, element: Element, instead: str = "") -> Iterator[None]:
        """Mark the drawing inside the block as content of ``element``; ``actual_text`` is read out instead."""
        page = self.page_index
        number = self._marks.get(page, 0)
        self._marks[page] = number + 1
        element.content.append(Mark(page, number))
        spoken = codecs.BOM_UTF16_BE + instead.encode("utf-16-be", "replace")
        actual = f" /ActualText <{spoken.hex()}>" if instead else ""
        self._code.append(f"/{element.kind} <</MCID {number}{actual}>> BDC")
        yield
        self._code.append("EMC")

    @contextmanager
    def artifact(self, kind: Artifact = "layout") -> Iterator[None]:
        """Mark the drawing inside the block as an artifact, which is not read out."""
        self._code.append(_ARTIFACTS[kind])
        yield
        self._code.append("EMC")

    def jump(self, element: Element, anchor: str, words: str, box: tuple[float, float, float, float]) -> None:
        """Make a rectangle of the page a link to an anchor or a URL."""
        element.content.append(Jump(self.page_index, len(self._annotationrefs), words))
        if anchor.startswith("https://"):
            self.linkURL(anchor, box, relative=1)
        else:
            self.linkRect(words, anchor, box, relative=1)

    def reserve(self) -> int:
        """Reserve a slot in the page's content for :meth:`fill` and return its number."""
        self._later.append("")
        number = len(self._later) - 1
        self._code.append(f"%later-{number}%")
        return number

    @contextmanager
    def fill(self, number: int) -> Iterator[None]:
        """Redirect the drawing inside the block into a reserved slot, on that slot's page."""
        kept, self._code = self._code, []
        self.saveState()
        yield
        self.restoreState()
        self._later[number], self._code = "\n".join(self._code), kept

    def save(self) -> None:
        """Insert the slots' content into the pages and write the file."""
        for page in self._doc.Pages.pages:
            page.stream = _SLOT.sub(lambda match: self._later[int(match[1])], page.stream)
        super().save()


@contextmanager
def marked(canvas: Any, element: Element | None, instead: str = "") -> Iterator[None]:
    """Mark the drawing inside the block as content of ``element``, or as an artifact if that is ``None``."""
    if not isinstance(canvas, TaggedCanvas):  # The flowables also work on a plain canvas.
        yield
    elif element is None:
        with canvas.artifact():
            yield
    else:
        with canvas.marked(element, instead):
            yield
