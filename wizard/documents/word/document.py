"""Writes a document as a Word file with header and footer. Output is reproducible byte for byte."""

from __future__ import annotations

import io
import re
from datetime import datetime, time
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx
from docx.enum.text import WD_TAB_ALIGNMENT
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn
from docx.shared import Pt
from PIL import Image

from wizard.documents.blocks import Document
from wizard.documents.formatting import truncate_line
from wizard.documents.offer.branding import BrandStyle
from wizard.documents.page_theme import BOTTOM_MARGIN, PAGE_SIZES, TEXT_WIDTH, TOP_MARGIN
from wizard.documents.word.blocks import WordBlockWriter
from wizard.documents.word.pictures import add_picture
from wizard.documents.word.styles import add_styled_text, define_styles, sanitise_xml_text, xml_element

_DEFAULT_STYLE = BrandStyle()
_MAX_LOGO_SIZE = (170.0, 36.0)
_PAGE_FIELDS = {"{page}": "PAGE", "{pages}": "NUMPAGES"}
_MAX_PROPERTY_LENGTH = 255


def render_docx(document: Document, brand_style: BrandStyle = _DEFAULT_STYLE) -> bytes:
    """Render a document as a Word file with a branding's logo, colours and letterhead."""
    file = docx.Document()
    define_styles(file.styles, brand_style.look, document.language.tag)
    _set_up_pages(file, document, brand_style)
    WordBlockWriter(file, document, brand_style.look).write_blocks()
    _set_properties(file, document)
    saved = io.BytesIO()
    reproducible = io.BytesIO()
    file.save(saved)
    with ZipFile(saved) as source, ZipFile(reproducible, "w") as target:
        for name in source.namelist():
            target.writestr(ZipInfo(name), source.read(name), ZIP_DEFLATED)
    return reproducible.getvalue()


def _set_up_pages(file: Any, document: Document, brand_style: BrandStyle) -> None:
    (section,) = file.sections
    page = PAGE_SIZES[document.paper_size]
    section.page_width = Pt(page.width)
    section.page_height = Pt(page.height)
    section.left_margin = section.right_margin = Pt(page.margin)
    section.top_margin = Pt(TOP_MARGIN)
    section.bottom_margin = Pt(BOTTOM_MARGIN)
    section.different_first_page_header_footer = True
    for name in ("Header", "Footer"):
        file.styles[name].paragraph_format.tab_stops.add_tab_stop(Pt(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT)
    add_styled_text(section.header.paragraphs[0], f"\t{document.stamp}", "Header")
    first_header = section.first_page_header.paragraphs[0]
    logo: Any = brand_style.logo
    if logo is not None:
        add_picture(
            first_header, Image.frombytes("RGB", logo.getSize(), logo.getRGBData()), _MAX_LOGO_SIZE, document.author
        )
    add_styled_text(first_header, f"\t{document.stamp}", "Header")
    for footer, lines in ((section.first_page_footer, brand_style.letterhead), (section.footer, ())):
        paragraph = add_styled_text(footer.paragraphs[0], "\n".join((*lines, f"{document.footer}\t")), "Footer")
        for part in re.split(r"(\{pages?\})", document.page_template):
            run = paragraph.add_run("1" if part in _PAGE_FIELDS else part)
            if part in _PAGE_FIELDS:
                paragraph._p.append(xml_element("fldSimple", run._r, instr=_PAGE_FIELDS[part]))


def _property_text(text: str) -> str:
    return truncate_line(sanitise_xml_text(text), _MAX_PROPERTY_LENGTH)


def _set_properties(file: Any, document: Document) -> None:
    """Replace the python-docx template's author, dates, thumbnail and Word 2010 compatibility mode."""
    properties = file.core_properties
    properties.title = _property_text(document.title)
    properties.author = _property_text(document.author)
    properties.subject = _property_text(document.subject)
    properties.comments = ""
    properties.language = document.language.tag
    midnight = datetime.combine(document.date, time())
    properties.created = midnight
    properties.modified = midnight
    relationships = file.part.package.rels
    thumbnails = [key for key, related in relationships.items() if related.reltype == RELATIONSHIP_TYPE.THUMBNAIL]
    for key in thumbnails:
        del relationships[key]
    for mode in file.settings.element.xpath("//w:compatSetting[@w:name='compatibilityMode']"):
        mode.set(qn("w:val"), "15")
