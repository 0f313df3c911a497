"""An offer of thirty pages, beside drawing the same flowables with bare reportlab."""

from __future__ import annotations

import gc
import io
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pikepdf
from reportlab.platypus import SimpleDocTemplate

from tests.documents.test_examples import DAY, EXAMPLES, assessed
from wizard.documents.blocks import Document
from wizard.documents.offer.document import offer_document
from wizard.documents.page_theme import BOTTOM_MARGIN, DEFAULT_THEME, MARGIN, TOP_MARGIN
from wizard.documents.pdf.blocks import StoryBuilder
from wizard.documents.pdf.document import render_pdf
from wizard.documents.pdf.paragraphs import TaggedParagraph
from wizard.documents.pdf.rows import LayoutRow
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.model.text import ENGLISH
from wizard.process import infrequent_gc

_PAGES = 30
_ROUNDS = 5


def seconds(function: Callable[[], Any]) -> float:
    """Return the processor time of one run."""
    begin = time.process_time()
    function()
    return time.process_time() - begin


def long_document(example: Path) -> Document:
    """Return the offer of an example, with its annex once more if it is short of thirty pages."""
    document = offer_document(make_offer(*assessed(example), on=DAY), ENGLISH)
    with pikepdf.open(io.BytesIO(render_pdf(document))) as file:
        pages = len(file.pages)
    if pages >= _PAGES:
        return document
    tables = tuple(block for block in document.blocks if type(block).__name__ in ("Table", "Note", "Facts"))
    return replace(document, blocks=(*document.blocks, *tables, *tables))


def bare(document: Document) -> Callable[[], None]:
    """Return what draws the flowables of a document that were made before, as reportlab does by itself."""
    stories = [StoryBuilder(document.language, DEFAULT_THEME).build_story(document.blocks) for _ in range(_ROUNDS)]
    for each in gc.get_objects():
        if isinstance(each, TaggedParagraph):
            each._wrapped = None  # lines are broken when a paragraph is drawn, not when it is made
        elif isinstance(each, LayoutRow):
            each._height = None

    def draw() -> None:
        margins = {
            "leftMargin": MARGIN - 6,
            "rightMargin": MARGIN - 6,
            "topMargin": TOP_MARGIN - 6,
            "bottomMargin": BOTTOM_MARGIN - 6,
        }
        SimpleDocTemplate(io.BytesIO(), **margins).build(stories.pop())

    return draw


def test_thirty_pages_beside_bare_reportlab() -> None:
    example = next(path for path in EXAMPLES if path.stem == "two-sites")
    document = long_document(example)
    attachment = project_attachment(make_offer(*assessed(example), on=DAY), ENGLISH)
    with pikepdf.open(io.BytesIO(render_pdf(document, attachment))) as file:
        assert len(file.pages) >= _PAGES
    draw = bare(document)
    with infrequent_gc():  # as the command has it
        # In turn, so that both have the same share of a machine that others use too.
        pairs = [(seconds(draw), seconds(lambda: render_pdf(document, attachment))) for _ in range(_ROUNDS)]
    alone, whole = sorted(pairs, key=lambda pair: pair[1] / pair[0])[_ROUNDS // 2]
    print(f"bare {alone:.3f} s, whole {whole:.3f} s: {whole / alone:.2f} times")
