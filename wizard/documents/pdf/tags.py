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

ArtifactKind = Literal["layout", "header", "footer", "repeated"]
_ARTIFACT_OPERATORS: dict[ArtifactKind, str] = {
    "layout": "/Artifact <</Type /Layout>> BDC",
    "header": "/Artifact <</Type /Pagination /Subtype /Header>> BDC",
    "footer": "/Artifact <</Type /Pagination /Subtype /Footer>> BDC",
    "repeated": "/Artifact <</Type /Pagination>> BDC",
}
_SLOT_PATTERN = re.compile(r"%later-(\d+)%")
"""The PDF comment that holds the place of a slot in a page's content, such as ``%later-3%``."""


@dataclass(frozen=True, slots=True)
class MarkedContentRef:
    """A marked-content sequence of an element; page and id count from 0."""

    page: int
    number: int


@dataclass(frozen=True, slots=True)
class LinkRef:
    """A link of an element: its page, its annotation index and a description of its target."""

    page: int
    number: int
    description: str


@dataclass(eq=False, slots=True)
class StructElement:
    """A node of the structure tree, with its standard type, content and alt text."""

    kind: str
    children: list[StructElement] = field(default_factory=list)
    content: list[MarkedContentRef | LinkRef] = field(default_factory=list)
    alternative: str = ""
    scope: Literal["", "Column", "Row", "Both"] = ""
    columns: int = 1
    box: tuple[float, float, float, float] | None = None

    def add(self, kind: str, **properties: Any) -> StructElement:
        """Add a child at the end and return it."""
        child = StructElement(kind, **properties)
        self.children.append(child)
        return child

    def count_elements(self) -> int:
        """Return the number of elements in this subtree, including this one."""
        return sum(1 for _ in self.walk())

    def walk(self) -> Iterator[StructElement]:
        """Yield this element and all its descendants in reading order."""
        yield self
        for child in self.children:
            yield from child.walk()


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
        self._mark_counts: dict[int, int] = {}
        self._slots: list[str] = []

    @property
    def page_index(self) -> int:
        """Number of the page, counted from 0."""
        return int(self.getPageNumber()) - 1

    @contextmanager
    def marked_content(self, element: StructElement, actual_text: str = "") -> Iterator[None]:
        """Mark the drawing inside the block as content of ``element``; ``actual_text`` is read out instead."""
        page = self.page_index
        number = self._mark_counts.get(page, 0)
        self._mark_counts[page] = number + 1
        element.content.append(MarkedContentRef(page, number))
        encoded = codecs.BOM_UTF16_BE + actual_text.encode("utf-16-be", "replace")
        actual = f" /ActualText <{encoded.hex()}>" if actual_text else ""
        self._code.append(f"/{element.kind} <</MCID {number}{actual}>> BDC")
        yield
        self._code.append("EMC")

    @contextmanager
    def artifact(self, kind: ArtifactKind = "layout") -> Iterator[None]:
        """Mark the drawing inside the block as an artifact, which is not read out."""
        self._code.append(_ARTIFACT_OPERATORS[kind])
        yield
        self._code.append("EMC")

    def add_link(
        self, element: StructElement, anchor: str, description: str, box: tuple[float, float, float, float]
    ) -> None:
        """Make a rectangle of the page a link to an anchor or a URL."""
        element.content.append(LinkRef(self.page_index, len(self._annotationrefs), description))
        if anchor.startswith("https://"):
            self.linkURL(anchor, box, relative=1)
        else:
            self.linkRect(description, anchor, box, relative=1)

    def reserve_slot(self) -> int:
        """Reserve a slot in the page's content for :meth:`fill_slot` and return its number."""
        self._slots.append("")
        number = len(self._slots) - 1
        self._code.append(f"%later-{number}%")
        return number

    @contextmanager
    def fill_slot(self, number: int) -> Iterator[None]:
        """Redirect the drawing inside the block into a reserved slot, on that slot's page."""
        page_code = self._code
        self._code = []
        self.saveState()
        yield
        self.restoreState()
        self._slots[number] = "\n".join(self._code)
        self._code = page_code

    def save(self) -> None:
        """Insert the slots' content into the pages and write the file."""
        for page in self._doc.Pages.pages:
            page.stream = _SLOT_PATTERN.sub(lambda match: self._slots[int(match[1])], page.stream)
        super().save()


@contextmanager
def tag_content(canvas: Any, element: StructElement | None, actual_text: str = "") -> Iterator[None]:
    """Mark the drawing inside the block as content of ``element``, or as an artifact if that is ``None``."""
    if not isinstance(canvas, TaggedCanvas):  # The flowables also work on a plain canvas.
        yield
    elif element is None:
        with canvas.artifact():
            yield
    else:
        with canvas.marked_content(element, actual_text):
            yield
