"""Writes the slides as a PowerPoint file. Output is reproducible byte for byte."""

from __future__ import annotations

from collections.abc import Sequence
from copy import deepcopy
from typing import Any

from pptx import Presentation
from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls, qn
from pptx.util import Pt

from wizard.documents.offer.branding import BrandStyle
from wizard.documents.office_files import logo_image, save_reproducibly, set_properties
from wizard.documents.slides.base import empty_presentation
from wizard.documents.slides.deck import Deck
from wizard.documents.slides.ink import plain_text, set_fill
from wizard.documents.slides.pages import Page, deck_pages
from wizard.documents.slides.shapes import add_box, add_picture
from wizard.model.values.text import Language

_LOGO_PLATE = (700.0, 36.0, 196.0, 68.0)
"""Left, top, width and height of the white area behind the logo [pt]."""
_LOGO_MARGIN = 10.0


def render_pptx(deck: Deck, language: Language, brand_style: BrandStyle) -> bytes:
    """Render the slides with a branding's logo and accent colour."""
    file: Any = Presentation(empty_presentation(brand_style.look.palette, deck.footer, deck.language_tag))
    title_layout, content_layout = file.slide_layouts
    _write_title_slide(file.slides.add_slide(title_layout), deck, brand_style)
    for number, page in enumerate(deck_pages(deck, language), start=2):
        _write_page(file.slides.add_slide(content_layout), page, number, brand_style)
    _list_notes_master(file)
    set_properties(file.core_properties, deck.title, deck.seller or "Rackwright", deck.reference, deck.date, language)
    file.core_properties.last_modified_by = ""
    return save_reproducibly(file)


def _write_title_slide(slide: Any, deck: Deck, brand_style: BrandStyle) -> None:
    texts = (deck.title, deck.addressee, deck.seller, deck.reference)
    for placeholder, text in zip(list(slide.placeholders), texts, strict=True):
        if text:
            placeholder.text = plain_text(text)
        else:
            slide.shapes._spTree.remove(placeholder._element)
    if (logo := logo_image(brand_style)) is not None:
        # A logo is made for white paper.
        plate = slide.shapes.add_textbox(*map(Pt, _LOGO_PLATE))
        plate.text_frame.word_wrap = True
        set_fill(plate.fill, "paper")
        left, top, width, height = _LOGO_PLATE
        area = (left + _LOGO_MARGIN, top + _LOGO_MARGIN, width - 2 * _LOGO_MARGIN, height - 2 * _LOGO_MARGIN)
        add_picture(slide.shapes, logo, area, deck.seller)
    _write_notes(slide, deck.notes)


def _write_page(slide: Any, page: Page, number: int, brand_style: BrandStyle) -> None:
    slide.shapes.title.text = plain_text(page.title)
    for box in page.boxes:
        add_box(slide.shapes, box, brand_style.look)
    # A slide shows the footer and the number of its layout only if it has their placeholders too.
    for placeholder in list(slide.slide_layout.placeholders)[1:]:
        shape = deepcopy(placeholder._element)
        shape.nvSpPr.cNvPr.set("id", str(slide.shapes._next_shape_id))
        for field_text in shape.iterfind(f".//{qn('a:fld')}/{qn('a:t')}"):
            field_text.text = str(number)
        slide.shapes._spTree.append(shape)
    _write_notes(slide, page.notes)


def _write_notes(slide: Any, notes: Sequence[str]) -> None:
    if paragraphs := [plain_text(note) for note in notes if note]:
        slide.notes_slide.notes_text_frame.text = "\n".join(paragraphs)


def _list_notes_master(file: Any) -> None:
    """Name the notes master in the presentation, which the library omits and some programs require."""
    for key, related in file.part.rels.items():
        if related.reltype == RELATIONSHIP_TYPE.NOTES_MASTER:
            entry = f'<p:notesMasterIdLst {nsdecls("p", "r")}><p:notesMasterId r:id="{key}"/></p:notesMasterIdLst>'
            file.element.insert(1, parse_xml(entry))
