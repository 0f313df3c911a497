"""Benchmark of a thirty-page offer against drawing the same flowables with plain reportlab."""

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

from tests.benchmarks.runs import RUNS, print_runs
from tests.support.days import DAY
from tests.support.examples import EXAMPLES, assess_example
from wizard.documents.blocks import Document
from wizard.documents.offer.document import offer_document
from wizard.documents.page_theme import BOTTOM_MARGIN, DEFAULT_THEME, TOP_MARGIN
from wizard.documents.pdf.blocks import StoryBuilder
from wizard.documents.pdf.document import render_pdf
from wizard.documents.pdf.paragraphs import TaggedParagraph
from wizard.documents.pdf.rows import LayoutRow
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.model.values.text import ENGLISH
from wizard.process import infrequent_gc

_PAGES = 30


def cpu_seconds(function: Callable[[], Any]) -> float:
    """Return the CPU time of one call."""
    start = time.process_time()
    function()
    return time.process_time() - start


def long_document(example: Path) -> Document:
    """Return an example's offer, with its tables repeated if it has fewer than thirty pages."""
    document = offer_document(make_offer(*assess_example(example), on=DAY), ENGLISH)
    with pikepdf.open(io.BytesIO(render_pdf(document))) as file:
        pages = len(file.pages)
    if pages >= _PAGES:
        return document
    tables = tuple(block for block in document.blocks if type(block).__name__ in ("Table", "Note", "Facts"))
    return replace(document, blocks=(*document.blocks, *tables, *tables))


def prepare_baseline(document: Document) -> Callable[[], None]:
    """Return a function that draws the document's prebuilt flowables with plain reportlab."""
    stories = [StoryBuilder(document.language, DEFAULT_THEME).build_story(document.blocks) for _ in range(RUNS)]
    for flowable in gc.get_objects():
        if isinstance(flowable, TaggedParagraph):
            flowable._wrapped = None  # count line breaking as part of drawing, not construction
        elif isinstance(flowable, LayoutRow):
            flowable._height = None

    def draw() -> None:
        margins = {
            "leftMargin": DEFAULT_THEME.page.margin - 6,
            "rightMargin": DEFAULT_THEME.page.margin - 6,
            "topMargin": TOP_MARGIN - 6,
            "bottomMargin": BOTTOM_MARGIN - 6,
        }
        SimpleDocTemplate(io.BytesIO(), **margins).build(stories.pop())

    return draw


def test_thirty_pages_against_plain_reportlab() -> None:
    example = next(path for path in EXAMPLES if path.stem == "two-sites")
    document = long_document(example)
    attachment = project_attachment(make_offer(*assess_example(example), on=DAY), ENGLISH)
    with pikepdf.open(io.BytesIO(render_pdf(document, attachment))) as file:
        assert len(file.pages) >= _PAGES
    draw = prepare_baseline(document)
    with infrequent_gc():  # as in the CLI
        # Alternate the two, so that other load on the machine affects both equally.
        pairs = [(cpu_seconds(draw), cpu_seconds(lambda: render_pdf(document, attachment))) for _ in range(RUNS)]
    print_runs("Plain reportlab", [baseline for baseline, _ in pairs])
    print_runs("The whole PDF", [full for _, full in pairs])
    baseline, full = sorted(pairs, key=lambda pair: pair[1] / pair[0])[RUNS // 2]
    print(f"Median ratio: {full / baseline:.2f}")
