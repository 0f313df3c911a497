"""Writes a document as a Word file with header and footer. Output is reproducible byte for byte."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial
from typing import Any

import docx
from docx.enum.text import WD_TAB_ALIGNMENT
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.shared import Pt

from wizard.documents.blocks import Block, Document
from wizard.documents.offer.branding import BrandStyle, load_brand_style
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import Edition
from wizard.documents.office_files import logo_image, save_reproducibly, set_properties
from wizard.documents.page_theme import BOTTOM_MARGIN, PAGE_SIZES, TEXT_WIDTH, TOP_MARGIN, PageSize, PageTheme
from wizard.documents.word.blocks import WordBlockWriter
from wizard.documents.word.heights import content_height, text_height
from wizard.documents.word.pictures import add_picture, fitted_size
from wizard.documents.word.styles import add_styled_text, define_styles, xml_element
from wizard.model.inputs.brand import Brand
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language

_MAX_LOGO_SIZE = (170.0, 36.0)
_LOGO_GAP = 6.0
_HEADER_DISTANCE = 24.0
"""From the paper's edge to the header, and to the footer [pt]."""
_USABLE_SHARE = 0.96
"""The heights are estimates, and a font that stands in for Arial may have taller lines."""
_PAGE_FIELDS = {"{page}": "PAGE", "{pages}": "NUMPAGES"}


def offer_docx(
    offer: Offer, language: Language, edition: Edition, brand: Brand | None, chapters: frozenset[str] | None
) -> bytes:
    """Return an offer document as a Word file whose first page has the total.

    Raises
    ------
    BrandError
        If the branding cannot be used.
    """
    brand_style = load_brand_style(brand)
    file = _empty_file(brand_style, language)
    height = _first_page_height(PAGE_SIZES[offer.paper_size], brand_style)
    fits = partial(_fits_page, file, language, brand_style.look, height)
    document = offer_document(
        offer, language, brand_style.look.measure, edition, brand, chapters, fits, pages_flow=True
    )
    return _write_document(file, document, brand_style)


def _empty_file(brand_style: BrandStyle, language: Language) -> Any:
    file = docx.Document()
    define_styles(file.styles, brand_style.look, language.tag)
    return file


def _write_document(file: Any, document: Document, brand_style: BrandStyle) -> bytes:
    _set_up_pages(file, document, brand_style)
    WordBlockWriter(file, document.blocks, document.language, brand_style.look).write_blocks()
    _set_properties(file, document)
    return save_reproducibly(file)


def _fits_page(file: Any, language: Language, look: PageTheme, height: float, blocks: Sequence[Block]) -> bool:
    """Write some blocks into an empty file, measure them, and remove them again."""
    body = file.element.body
    WordBlockWriter(file, blocks, language, look, draws_pictures=False).write_blocks()
    needed = content_height(body, TEXT_WIDTH, look)
    body.clear_content()
    return needed <= height * _USABLE_SHARE


def _first_page_height(page: PageSize, brand_style: BrandStyle) -> float:
    """Return the height that the logo and the letterhead leave for the text."""
    top = TOP_MARGIN
    if brand_style.logo is not None:
        _, logo_height = fitted_size(brand_style.logo.getSize(), _MAX_LOGO_SIZE)
        top = _HEADER_DISTANCE + logo_height + _LOGO_GAP
    footer = text_height("\n".join((*brand_style.letterhead, "")), "Footer", TEXT_WIDTH, brand_style.look)
    return page.height - top - max(BOTTOM_MARGIN, _HEADER_DISTANCE + footer)


def _set_up_pages(file: Any, document: Document, brand_style: BrandStyle) -> None:
    (section,) = file.sections
    page = PAGE_SIZES[document.paper_size]
    section.page_width = Pt(page.width)
    section.page_height = Pt(page.height)
    section.left_margin = section.right_margin = Pt(page.margin)
    section.top_margin = Pt(TOP_MARGIN)
    section.bottom_margin = Pt(BOTTOM_MARGIN)
    section.header_distance = section.footer_distance = Pt(_HEADER_DISTANCE)
    section.different_first_page_header_footer = True
    for name in ("Header", "Footer"):
        file.styles[name].paragraph_format.tab_stops.add_tab_stop(Pt(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT)
    add_styled_text(section.header.paragraphs[0], f"\t{document.stamp}", "Header")
    first_header = section.first_page_header.paragraphs[0]
    if (logo := logo_image(brand_style)) is not None:
        add_picture(first_header, logo, _MAX_LOGO_SIZE, document.author)
        first_header.paragraph_format.space_after = Pt(_LOGO_GAP)
    add_styled_text(first_header, f"\t{document.stamp}", "Header")
    for footer, lines in ((section.first_page_footer, brand_style.letterhead), (section.footer, ())):
        paragraph = add_styled_text(footer.paragraphs[0], "\n".join((*lines, f"{document.footer}\t")), "Footer")
        for part in re.split(r"(\{pages?\})", document.page_template):
            run = paragraph.add_run("1" if part in _PAGE_FIELDS else part)
            if part in _PAGE_FIELDS:
                paragraph._p.append(xml_element("fldSimple", run._r, instr=_PAGE_FIELDS[part]))


def _set_properties(file: Any, document: Document) -> None:
    """Replace the python-docx template's author, dates, thumbnail and Word 2010 compatibility mode."""
    set_properties(
        file.core_properties, document.title, document.author, document.subject, document.date, document.language
    )
    relationships = file.part.package.rels
    thumbnails = [key for key, related in relationships.items() if related.reltype == RELATIONSHIP_TYPE.THUMBNAIL]
    for key in thumbnails:
        del relationships[key]
    for mode in file.settings.element.xpath("//w:compatSetting[@w:name='compatibilityMode']"):
        mode.set(qn("w:val"), "15")
    for zoom in file.settings.element.xpath("//w:zoom"):  # The schema requires it, but the template lacks it.
        zoom.set(qn("w:percent"), "100")
