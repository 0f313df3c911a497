"""Writes a document as an A4 Word file with header and footer. Output is reproducible byte for byte."""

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

from wizard.documents.blocks import Document, cut
from wizard.documents.look import BOTTOM, MARGIN, PAGE_HEIGHT, PAGE_WIDTH, TEXT_WIDTH, TOP
from wizard.documents.offer.branding import Dress
from wizard.documents.word.blocks import Writer
from wizard.documents.word.pictures import add_picture
from wizard.documents.word.styles import define, element, legible, write

_PLAIN = Dress()
_LOGO = (170.0, 36.0)
_FIELDS = {"{page}": "PAGE", "{pages}": "NUMPAGES"}
_LONGEST_PROPERTY = 255


def document_word(document: Document, dressed: Dress = _PLAIN) -> bytes:
    """Render a document as a Word file with a branding's logo, colours and letterhead."""
    file = docx.Document()
    define(file.styles, dressed.look, document.language.tag)
    _pages(file, document, dressed)
    Writer(file, document, dressed.look).write()
    _properties(file, document)
    saved, timeless = io.BytesIO(), io.BytesIO()
    file.save(saved)
    with ZipFile(saved) as source, ZipFile(timeless, "w") as target:
        for name in source.namelist():
            target.writestr(ZipInfo(name), source.read(name), ZIP_DEFLATED)
    return timeless.getvalue()


def _pages(file: Any, document: Document, dressed: Dress) -> None:
    (section,) = file.sections
    section.page_width, section.page_height = Pt(PAGE_WIDTH), Pt(PAGE_HEIGHT)
    section.left_margin = section.right_margin = Pt(MARGIN)
    section.top_margin, section.bottom_margin = Pt(TOP), Pt(BOTTOM)
    section.different_first_page_header_footer = True
    for name in ("Header", "Footer"):
        file.styles[name].paragraph_format.tab_stops.add_tab_stop(Pt(TEXT_WIDTH), WD_TAB_ALIGNMENT.RIGHT)
    write(section.header.paragraphs[0], f"{document.running_title}\t{document.stamp}", "Header")
    first = section.first_page_header.paragraphs[0]
    logo: Any = dressed.logo
    if logo is not None:
        add_picture(first, Image.frombytes("RGB", logo.getSize(), logo.getRGBData()), _LOGO, document.author)
    write(first, f"\t{document.stamp}", "Header")
    for foot, lines in ((section.first_page_footer, dressed.letterhead), (section.footer, ())):
        paragraph = write(foot.paragraphs[0], "\n".join((*lines, f"{document.footer}\t")), "Footer")
        for part in re.split(r"(\{pages?\})", document.page_template):
            run = paragraph.add_run("1" if part in _FIELDS else part)
            if part in _FIELDS:
                paragraph._p.append(element("fldSimple", run._r, instr=_FIELDS[part]))


def _properties(file: Any, document: Document) -> None:
    """Replace the python-docx template's author, dates, thumbnail and Word 2010 compatibility mode."""
    about = file.core_properties
    said = (document.title, document.author, document.subject)
    about.title, about.author, about.subject = (cut(legible(text), _LONGEST_PROPERTY) for text in said)
    about.comments, about.language = "", document.language.tag
    about.created = about.modified = datetime.combine(document.date, time())
    parts = file.part.package.rels
    for key in [key for key, one in parts.items() if one.reltype == RELATIONSHIP_TYPE.THUMBNAIL]:
        del parts[key]
    for mode in file.settings.element.xpath("//w:compatSetting[@w:name='compatibilityMode']"):
        mode.set(qn("w:val"), "15")
