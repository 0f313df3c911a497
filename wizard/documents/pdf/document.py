"""Writes an offer as an archivable, accessible PDF with outline, contents, links and embedded fonts.

Every file conforms to PDF/UA-1 and PDF/A-3a, or PDF/A-2a without an attachment. Output is reproducible: it uses the
offer's date and no clock or random numbers. Pages are drawn in one pass; the page count and the page numbers in the
contents are filled into reserved slots at the end.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from reportlab import rl_config
from reportlab.platypus import BaseDocTemplate, CondPageBreak, Flowable, Frame, PageTemplate

from wizard.documents import fonts
from wizard.documents.blocks import Block, CoverBlock, Document
from wizard.documents.drawings.scene import elide_text
from wizard.documents.offer.branding import BrandStyle, load_brand_style
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.documents.page_theme import BOTTOM_MARGIN, SMALL_SIZE, TEXT_WIDTH, TOP_MARGIN, PageSize
from wizard.documents.pdf.archive import convert_to_pdfa
from wizard.documents.pdf.attachment import Attachment
from wizard.documents.pdf.blocks import HeadingFlowable, StoryBuilder
from wizard.documents.pdf.front import LOGO_SIZE
from wizard.documents.pdf.scene import draw_text
from wizard.documents.pdf.tags import TaggedCanvas
from wizard.documents.progress import ProgressCallback, StagedProgress
from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.brand import Brand
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language

_DEFAULT_STYLE = BrandStyle()
_DRAWING_SHARE = 0.65
"""Share of the total time spent on drawing the pages."""
_LETTERHEAD_LINE_HEIGHT = 10


def pdf(
    offer: Offer,
    language: Language,
    attachment: Attachment | None = None,
    edition: Edition = "offer",
    brand: Brand | None = None,
    tell: ProgressCallback | None = None,
    chapters: frozenset[str] | None = None,
) -> bytes:
    """Return an offer document as a PDF, optionally with an attachment and a partner's branding.

    ``tell`` receives the completed fraction at least once per page. ``chapters`` replaces the edition's defaults.

    Raises
    ------
    BrandError
        If the branding cannot be used.
    """
    brand_style = load_brand_style(brand)
    fits = partial(_fits_first_page, language, replace(brand_style, look=brand_style.look.on_paper(offer.paper_size)))
    document = offer_document(offer, language, brand_style.look.measure, edition, brand, chapters, fits)
    return render_pdf(document, attachment, brand_style, tell)


def _fits_first_page(language: Language, brand_style: BrandStyle, blocks: Sequence[Block]) -> bool:
    fonts.register_fonts()
    builder = StoryBuilder(language, brand_style.look, has_logo=brand_style.logo is not None)
    _, page_height = _first_page_text_area(brand_style)
    height = 0.0
    space = 0.0
    for flowable in builder.build_story(blocks):
        if not isinstance(flowable, CondPageBreak):
            height += max(space, flowable.getSpaceBefore()) + flowable.wrap(TEXT_WIDTH, page_height)[1]
            space = flowable.getSpaceAfter()
    return height < page_height


def render_pdf(
    document: Document,
    attachment: Attachment | None = None,
    brand_style: BrandStyle = _DEFAULT_STYLE,
    on_progress: ProgressCallback | None = None,
) -> bytes:
    """Render a document as a PDF file."""
    fonts.register_fonts()
    rl_config.invariant = 1
    rl_config.useA85 = 0  # ASCII85 streams are larger, slower and unnecessary.
    brand_style = replace(brand_style, look=brand_style.look.on_paper(document.paper_size))
    builder = StoryBuilder(
        document.language, brand_style.look, StagedProgress(on_progress), has_logo=brand_style.logo is not None
    )
    story = builder.build_story(document.blocks)
    target = io.BytesIO()
    builder.progress.begin_stage(_DRAWING_SHARE, len(story))
    _DocTemplate(target, document, brand_style, builder, story).build(story, canvasmaker=TaggedCanvas)
    return convert_to_pdfa(target.getvalue(), document, builder.root, attachment, builder.progress)


def _first_page_text_area(brand_style: BrandStyle) -> tuple[float, float]:
    """Return the bottom edge and height of the text area above the letterhead."""
    letterhead_height = max(_LETTERHEAD_LINE_HEIGHT * len(brand_style.letterhead) - 6, 0)
    return BOTTOM_MARGIN + letterhead_height, brand_style.look.page.text_height - letterhead_height


def _text_frame(page: PageSize, bottom: float, height: float) -> Frame:
    return Frame(page.margin, bottom, TEXT_WIDTH, height, leftPadding=0, bottomPadding=0, rightPadding=0, topPadding=0)


class _DocTemplate(BaseDocTemplate):
    """A document template with running headers and footers."""

    def __init__(
        self,
        target: io.BytesIO,
        document: Document,
        brand_style: BrandStyle,
        builder: StoryBuilder,
        story: list[Flowable],
    ) -> None:
        paper = brand_style.look.page
        self.paper = paper
        super().__init__(
            target,
            pagesize=(paper.width, paper.height),
            lang=document.language.tag,
            invariant=1,
            initialFontName=fonts.REGULAR,
        )
        self.document = document
        self.brand_style = brand_style
        self.look = brand_style.look
        self.builder = builder
        self._pending = story
        """The flowables still to be drawn; reportlab consumes this list from the front."""
        self._total = len(story)
        self.page_number_slots: list[int] = []
        """The slot reserved for each page's number."""
        self.anchor_pages: dict[str, int] = {}
        first_frame = _text_frame(paper, *_first_page_text_area(brand_style))
        later_frame = _text_frame(paper, BOTTOM_MARGIN, paper.text_height)
        first_page = PageTemplate("first", [first_frame], onPage=self._decorate_page, autoNextPageTemplate="page")
        later_page = PageTemplate("page", [later_frame], onPage=self._decorate_page)
        self.addPageTemplates([first_page, later_page])

    def afterFlowable(self, flowable: Any) -> None:  # noqa: N802 - reportlab calls it by this name
        """Add a heading to the outline and record its page for the table of contents."""
        if isinstance(flowable, HeadingFlowable):
            heading = flowable.heading
            # The heading has just been drawn, so the frame's position is below it.
            heading_top = getattr(self.frame, "_y", 0.0) + flowable.height
            self.canv.bookmarkHorizontal(heading.anchor, 0, heading_top + 14)
            title = truncate_line(heading.text, 120)
            self.canv.addOutlineEntry(title, heading.anchor, heading.level - 1, closed=heading.level == 1)
            self.anchor_pages[heading.anchor] = self.page

    def handle_flowable(self, flowables: list[Flowable]) -> None:
        """Draw the next flowable and report progress."""
        super().handle_flowable(flowables)
        self.builder.progress.advance_to(self._total - len(self._pending))

    def _endBuild(self) -> None:  # noqa: N802 - reportlab calls it by this name
        """Fill in the page numbers and save the file."""
        self._doSave = 0  # Otherwise reportlab would save the file before the slots are filled.
        super()._endBuild()  # type: ignore[misc]  # the published types lack it
        canvas: Any = self.canv
        pages = len(self.page_number_slots)
        for line in self.builder.contents_lines:
            line.draw_page_number(canvas, self.anchor_pages[line.heading.anchor])
        for number, slot in enumerate(self.page_number_slots, start=1):
            label = self.document.page_template.format(page=number, pages=pages)
            with canvas.fill_slot(slot):
                self._draw_footer_text(canvas, label, self.paper.margin + TEXT_WIDTH, "end")
        canvas.save()

    def _decorate_page(self, canvas: Any, template: Any) -> None:
        """Draw a page's stamp and footer, and the first page's colour band and letterhead."""
        canvas.saveState()
        with canvas.artifact("header"):
            self._draw_header(canvas)
        if canvas.page_index == 0:
            self._draw_letterhead(canvas)
        with canvas.artifact("footer"):
            footer = elide_text(self.document.footer, TEXT_WIDTH - 90, SMALL_SIZE, "regular", self.look.measure)
            self._draw_footer_text(canvas, footer, self.paper.margin, "start")
            self.page_number_slots.append(canvas.reserve_slot())
        canvas.restoreState()

    def _draw_header(self, canvas: TaggedCanvas) -> None:
        if canvas.page_index == 0:
            canvas.setFillColor(self.look.colour("accent"))
            canvas.rect(0, self.paper.height - 8, self.paper.width, 8, stroke=0, fill=1)
        if self.document.stamp and not (canvas.page_index == 0 and self._opens_with_stamp()):
            stamp = elide_text(self.document.stamp, TEXT_WIDTH, SMALL_SIZE, "semibold", self.look.measure)
            right = self.paper.margin + TEXT_WIDTH
            face = self.look.faces["semibold"]
            draw_text(canvas, stamp, right, self.paper.height - 28, face, SMALL_SIZE, self.look, "amber", "end")

    def _opens_with_stamp(self) -> bool:
        """Return whether one of the first two blocks already has the text of the stamp."""
        for block in self.document.blocks[:2]:
            text = block.eyebrow if isinstance(block, CoverBlock) else getattr(block, "text", "")
            if text == self.document.stamp:
                return True
        return False

    def _draw_letterhead(self, canvas: TaggedCanvas) -> None:
        """Draw the partner's logo at the top of the first page and the letterhead lines above the footer."""
        if self.brand_style.logo is not None:
            width, height = self.brand_style.logo.getSize()
            max_width, max_height = LOGO_SIZE
            factor = min(max_width / width, max_height / height)
            bottom = self.paper.height - TOP_MARGIN - height * factor
            with canvas.artifact("header"):  # The partner's name is on the page as text and is read out there.
                canvas.drawImage(self.brand_style.logo, self.paper.margin, bottom, width * factor, height * factor)
        y = BOTTOM_MARGIN - 10 + _LETTERHEAD_LINE_HEIGHT * len(self.brand_style.letterhead)
        for line in self.brand_style.letterhead:
            y -= _LETTERHEAD_LINE_HEIGHT
            text = elide_text(line, TEXT_WIDTH, SMALL_SIZE, "regular", self.look.measure)
            with canvas.marked_content(self.builder.letterhead.add("P")):
                draw_text(
                    canvas, text, self.paper.margin, y, self.look.faces["regular"], SMALL_SIZE, self.look, "quiet"
                )

    def _draw_footer_text(self, canvas: TaggedCanvas, text: str, x: float, anchor: str) -> None:
        draw_text(
            canvas, text, x, BOTTOM_MARGIN - 20, self.look.faces["tabular"], SMALL_SIZE, self.look, "quiet", anchor
        )
