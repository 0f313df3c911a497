"""Writes an offer as an archivable, accessible A4 PDF with outline, contents, links and embedded fonts.

Every file conforms to PDF/UA-1 and PDF/A-3a, or PDF/A-2a without an attachment. Output is reproducible: it uses the
offer's date and no clock or random numbers. Pages are drawn in one pass; the page count and the page numbers in the
contents are filled into reserved slots at the end.
"""

from __future__ import annotations

import io
from typing import Any

from reportlab import rl_config
from reportlab.platypus import BaseDocTemplate, Flowable, Frame, PageTemplate

from wizard.documents import fonts
from wizard.documents.blocks import Cover, Document, cut
from wizard.documents.drawings.scene import fit
from wizard.documents.look import (
    BOTTOM,
    MARGIN,
    PAGE_HEIGHT,
    PAGE_WIDTH,
    SMALL,
    TEXT_HEIGHT,
    TEXT_WIDTH,
)
from wizard.documents.offer.branding import Dress, dress
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.documents.pdf.archive import archive
from wizard.documents.pdf.attachment import Attachment
from wizard.documents.pdf.blocks import Composer, HeadingText
from wizard.documents.pdf.scene import draw_text
from wizard.documents.pdf.tags import TaggedCanvas
from wizard.documents.progress import Progress, Tell
from wizard.model.brand import Brand
from wizard.model.offer import Offer
from wizard.model.text import Language

_PLAIN = Dress()
_DRAWING = 0.65
"""Share of the total time spent on drawing the pages."""
_NO_HEAD = 18
"""Extra text height on a first page without a logo."""
_LETTERHEAD = 9
_LOGO = (170.0, 36.0)
"""Width and height available for the logo on the first page."""


def pdf(
    offer: Offer,
    language: Language,
    attachment: Attachment | None = None,
    edition: Edition = "complete",
    brand: Brand | None = None,
    tell: Tell | None = None,
    chapters: frozenset[str] | None = None,
) -> bytes:
    """Return an offer document as a PDF, optionally with an attachment and a partner's branding.

    ``tell`` receives the completed fraction at least once per page. ``chapters`` replaces the edition's defaults.

    Raises
    ------
    BrandError
        If the branding cannot be used.
    """
    dressed = dress(brand)
    document = offer_document(offer, language, dressed.look.measure, edition, brand, chapters)
    return document_pdf(document, attachment, dressed, tell)


def document_pdf(
    document: Document, attachment: Attachment | None = None, dressed: Dress = _PLAIN, tell: Tell | None = None
) -> bytes:
    """Render a document as a PDF file."""
    progress = Progress(tell)
    fonts.register()
    rl_config.invariant = 1
    rl_config.useA85 = 0  # ASCII85 streams are larger, slower and unnecessary.
    composer = Composer(document.language, dressed.look, progress)
    story = composer.story(document.blocks, _first_page(dressed)[1])
    target = io.BytesIO()
    progress.stage(_DRAWING, len(story))
    template = _Template(target, document, dressed, composer, story)
    template.build(story, canvasmaker=TaggedCanvas)
    return archive(target.getvalue(), document, composer.root, attachment, progress)


def _first_page(dressed: Dress) -> tuple[float, float]:
    """Return the bottom edge and height of the text area between logo and letterhead."""
    foot = max(_LETTERHEAD * len(dressed.letterhead) - 6, 0)
    return BOTTOM + foot, TEXT_HEIGHT - foot + (_NO_HEAD if dressed.logo is None else 0)


def _frame(bottom: float, height: float) -> Frame:
    return Frame(MARGIN, bottom, TEXT_WIDTH, height, 0, 0, 0, 0)


class _Template(BaseDocTemplate):
    """A document template with running headers and footers."""

    def __init__(
        self, target: io.BytesIO, document: Document, dressed: Dress, composer: Composer, story: list[Flowable]
    ) -> None:
        super().__init__(
            target,
            pagesize=(PAGE_WIDTH, PAGE_HEIGHT),
            lang=document.language.tag,
            invariant=1,
            initialFontName=fonts.REGULAR,
        )
        self.document, self.dressed, self.look, self.composer = document, dressed, dressed.look, composer
        self._waiting, self._all = story, len(story)
        """The flowables still to be drawn; reportlab consumes this list from the front."""
        self.numbers: list[int] = []
        """The slot reserved for each page's number."""
        self.anchors: dict[str, int] = {}
        self.addPageTemplates(
            [
                PageTemplate("first", [_frame(*_first_page(dressed))], onPage=self._dress, autoNextPageTemplate="page"),
                PageTemplate("page", [_frame(BOTTOM, TEXT_HEIGHT)], onPage=self._dress),
            ]
        )

    def afterFlowable(self, flowable: Any) -> None:  # noqa: N802 - reportlab calls it by this name
        """Add a heading to the outline and record its page for the table of contents."""
        if isinstance(flowable, HeadingText):
            heading = flowable.heading
            self.canv.bookmarkHorizontal(heading.anchor, 0, getattr(self.frame, "_y", 0.0) + flowable.height + 14)
            title = cut(heading.text, 120)
            self.canv.addOutlineEntry(title, heading.anchor, heading.level - 1, closed=heading.level == 1)
            self.anchors[heading.anchor] = self.page

    def handle_flowable(self, flowables: list[Flowable]) -> None:
        """Draw the next flowable and report progress."""
        super().handle_flowable(flowables)
        self.composer.progress.at(self._all - len(self._waiting))

    def _endBuild(self) -> None:  # noqa: N802 - reportlab calls it by this name
        """Fill in the page numbers and save the file."""
        self._doSave = 0
        super()._endBuild()  # type: ignore[misc]  # the published types lack it
        canvas: Any = self.canv
        pages = len(self.numbers)
        for line in self.composer.lines:
            line.fill(canvas, self.anchors[line.heading.anchor])
        for number, slot in enumerate(self.numbers, start=1):
            words = self.document.page_template.format(page=number, pages=pages)
            with canvas.fill(slot):
                self._foot_text(canvas, words, PAGE_WIDTH - MARGIN, "end")
        canvas.save()

    def _dress(self, canvas: Any, template: Any) -> None:
        """Draw a page's header and footer; the first page has a colour band instead of the header."""
        canvas.saveState()
        with canvas.artifact("header"):
            self._head(canvas)
        if canvas.page_index == 0:
            self._letterhead(canvas)
        with canvas.artifact("footer"):
            canvas.setStrokeColor(self.look.colour("line"))
            canvas.setLineWidth(0.5)
            canvas.line(MARGIN, BOTTOM - 20, PAGE_WIDTH - MARGIN, BOTTOM - 20)
            foot = fit(self.document.footer, TEXT_WIDTH - 90, SMALL, "regular", self.look.measure)
            self._foot_text(canvas, foot, MARGIN, "start")
            self.numbers.append(canvas.reserve())
        canvas.restoreState()

    def _head(self, canvas: TaggedCanvas) -> None:
        if canvas.page_index == 0:
            canvas.setFillColor(self.look.colour("accent"))
            canvas.rect(0, PAGE_HEIGHT - 10, PAGE_WIDTH, 10, stroke=0, fill=1)
            said = (
                one.eyebrow if isinstance(one, Cover) else getattr(one, "text", "") for one in self.document.blocks[:2]
            )
            if self.document.stamp not in said:
                self._stamp(canvas, PAGE_HEIGHT - 42)
            return
        canvas.setStrokeColor(self.look.colour("line"))
        canvas.setLineWidth(0.5)
        head = PAGE_HEIGHT - 42
        taken = self._stamp(canvas, head)
        title = fit(self.document.running_title, TEXT_WIDTH - taken, SMALL, "regular", self.look.measure)
        draw_text(canvas, title, MARGIN, head, self.look.faces["regular"], SMALL, self.look, "quiet")
        canvas.line(MARGIN, head - 7, PAGE_WIDTH - MARGIN, head - 7)

    def _letterhead(self, canvas: TaggedCanvas) -> None:
        """Draw the partner's logo at the top of the first page and the letterhead lines above the footer."""
        if self.dressed.logo is not None:
            width, height = self.dressed.logo.getSize()
            factor = min(_LOGO[0] / width, _LOGO[1] / height)
            size = width * factor, height * factor
            with canvas.artifact("header"):  # The partner's name is on the page as text and is read out there.
                canvas.drawImage(self.dressed.logo, MARGIN, PAGE_HEIGHT - 26 - size[1], *size)
        y = BOTTOM - 10 + _LETTERHEAD * len(self.dressed.letterhead)
        for line in self.dressed.letterhead:
            y -= _LETTERHEAD
            words = fit(line, TEXT_WIDTH, SMALL, "regular", self.look.measure)
            with canvas.marked(self.composer.letterhead.add("P")):
                draw_text(canvas, words, MARGIN, y, self.look.faces["regular"], SMALL, self.look, "quiet")

    def _stamp(self, canvas: TaggedCanvas, y: float) -> float:
        """Draw the status stamp at the right of the header and return the width it occupies."""
        if not self.document.stamp:
            return 0.0
        stamp = fit(self.document.stamp, TEXT_WIDTH / 2, SMALL, "semibold", self.look.measure)
        right, face = PAGE_WIDTH - MARGIN, self.look.faces["semibold"]
        draw_text(canvas, stamp, right, y, face, SMALL, self.look, "amber", "end")
        return self.look.measure(stamp, SMALL, "semibold") + 12

    def _foot_text(self, canvas: TaggedCanvas, text: str, x: float, anchor: str) -> None:
        draw_text(canvas, text, x, BOTTOM - 31, self.look.faces["tabular"], SMALL, self.look, "quiet", anchor)
