"""Every figure in a document links to its calculation or source; exceptions are listed here with reasons."""

import io
import re
from collections.abc import Iterator
from pathlib import Path

import openpyxl
import pikepdf
import pytest

from tests.support.documents.example_documents import detailed_offer
from tests.support.examples import EXAMPLES
from wizard.documents.blocks import CoverBlock, Derivation, Document, FactList, Heading, KeyFigures, Row, Table
from wizard.documents.offer.document import offer_document
from wizard.documents.pdf.document import pdf
from wizard.documents.workbook.document import workbook
from wizard.persistence.languages import language

pytestmark = pytest.mark.slow


EXEMPT_CHAPTERS = {
    "request": "what the customer said: it is the source",
    "glance": "the basis is stated or assumed, and each row of the table follows from the one above",
    "work": "the VMs as the customer described them",
    "changes": "each amount is explained by its cause, beside it",
    "search": "what the search did, for the vendor",
    "costing": "the vendor's own prices",
}
"""Chapters whose figures need no link."""
EXEMPT_LABELS = {
    **{("servers", title): "as the customer described them" for title in ("Count", "Cores", "Memory")},
    ("cover", "Contact"): "",
    ("cover", "Offer number"): "",
    ("cover", "Date"): "",
    ("cover", "Valid until"): "",
    ("design", "Layout"): "names the layout",
    ("design", "Limit of the usable capacity"): "a sentence",
    ("design", "Minimum replicas for writes (min_size)"): "a setting of the pool",
    ("recovery", "Method"): "a setting of the replication",
    ("recovery", "VMs"): "counts the VMs of the request",
    ("network", "Ports"): "what one network has; together they are calculated below",
    ("network", "Gbit/s"): "speed of the part",
    ("backup", "Layout"): "names the layout",
    ("backup", "Namespaces, one per site"): "counts the sites",
    ("backup", "Tape device"): "names the part",
    ("bill", "Qty"): "the item's note says what it is for",
    **{("bill", title): "a sum of the items below" for title in ("Each", "One-off", "Per year")},
    **{("bill", f"{n}\u00a0years"): "the tax on the net total above" for n in (3, 5)},
    ("bill", "Net"): "quantity times unit price, in the same row",
    ("bill", "Change in total"): "the difference of two sums of the bill",
    ("expansion", "Quantity"): "the difference of two bills",
    ("expansion", "Unit price"): "a price of the bill, or of the catalogue on the same day",
    ("expansion", "Net (EUR)"): "quantity times unit price, in the same row",
    ("exploration", "Topology"): "names the topology",
    ("exploration", "Nodes"): "another design, whose price leads to its calculation",
    ("exploration", "Cores, memory, usable storage"): "another design, as above",
    ("exploration", "Sufficient until"): "follows from the growth, as above",
    ("exploration", "Drawback"): "a sentence",
    ("exploration", "How much will the workload grow?"): "the difference of two sizings",
    ("exploration", "How busy are the VMs?"): "the difference of two sizings",
    ("exploration", "How many backups are kept?"): "the difference of two sizings",
    ("cabling", "No."): "numbers the cables",
    ("cabling", "Gbit/s"): "speed of the part",
}
"""Pairs of chapter and label whose number has no calculation."""


def document_anchors(document: Document) -> set[str]:
    block_anchors = {
        block.anchor for block in document.blocks if isinstance(block, Heading | Derivation) and block.anchor
    }
    return block_anchors | {
        row.anchor for block in document.blocks if isinstance(block, Table) for row in block.rows if row.anchor
    }


def document_figures(document: Document) -> Iterator[tuple[str, str, str, str | None]]:
    """Yield the chapter, label, value and link of every fact, key figure and numeric table cell."""
    chapter = "cover"
    for block in document.blocks:
        match block:
            case Heading(1, _, anchor):
                chapter = anchor
            case CoverBlock():
                yield from ((chapter, item.label, item.value, item.link) for item in (*block.facts, *block.figures))
                yield from _table_figures(chapter, block.sums)
            case KeyFigures(figures=items):
                yield from ((chapter, item.label, item.value, item.link) for item in items)
            case FactList(facts=items):
                yield from ((chapter, item.label, item.value, item.link) for item in items)
            case Table():
                yield from _table_figures(chapter, block)


def _table_figures(chapter: str, table: Table) -> Iterator[tuple[str, str, str, str | None]]:
    for row in table.rows:
        if row.role not in ("body", "total"):
            continue
        for number, (column, cell) in enumerate(zip(table.columns, row.cells, strict=True)):
            if (column.kind != "text" or column.title == "Sufficient for") and not _is_column_total(table, row):
                yield chapter, column.title, str(cell), row.links[number] if number < len(row.links) else None


def _is_column_total(table: Table, row: Row) -> bool:
    """Return whether a row is only the total of the rows above it."""
    return row.role == "total" and not row.links and row is not table.rows[0]


def unlinked_figures(document: Document) -> list[tuple[str, str, str, str | None]]:
    anchors = document_anchors(document)
    return [
        (chapter, label, figure, link)
        for chapter, label, figure, link in document_figures(document)
        if re.search(r"\d", figure)
        and link not in anchors
        and chapter not in EXEMPT_CHAPTERS
        and (chapter, label) not in EXEMPT_LABELS
        and not (chapter == "sums" and label.startswith("Amount"))  # totals link to the bill or are plain sums
    ]


@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_every_figure_links_to_its_calculation_or_source(path: Path) -> None:
    document = offer_document(detailed_offer(path), language("en"))
    assert unlinked_figures(document) == []
    assert sum(link is not None for *_, link in document_figures(document)) > 60


@pytest.mark.parametrize("code", ["en", "de"])
def test_links_are_written_to_the_pdf(code: str) -> None:
    path = next(path for path in EXAMPLES if path.stem == "small-company-ha")
    document = offer_document(detailed_offer(path), language(code))
    anchors = document_anchors(document)
    figure_links = sum(link in anchors for *_, link in document_figures(document))
    headings = sum(isinstance(block, Heading) for block in document.blocks)
    rules = sum(len(block.rules) for block in document.blocks if isinstance(block, Derivation))
    with pikepdf.open(io.BytesIO(pdf(detailed_offer(path), language(code), edition="complete"))) as file:
        pages = {page.obj.objgen for page in file.pages}
        targets = [link.Dest[0].objgen for page in file.pages for link in page.get("/Annots", []) if "/Dest" in link]
    assert set(targets) <= pages
    assert len(targets) >= figure_links + headings + rules, "contents, rules and figures"


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("name", ["two-sites", "small-company-ha"])
def test_workbook_figures_link_to_their_calculations(name: str, code: str) -> None:
    offer = detailed_offer(next(path for path in EXAMPLES if path.stem == name))
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, language(code), edition="complete")))
    locale = language(code)
    target = locale.translate("Calculations")
    for title, minimum in (("Capacity", 12), ("Backup", 18), ("Network", 1), ("Cost over the years", 1)):
        sheet = book[locale.translate(title)]
        links = [cell for row in sheet.iter_rows() for cell in row if cell.hyperlink]
        assert len(links) >= minimum, title
        for cell in links:
            sheet_name, address = cell.hyperlink.location.replace("$", "").split("!")
            assert sheet_name.strip("'") == target
            unrounded = str(cell.value).replace("ROUNDDOWN(ROUND(", "")
            assert unrounded.replace("$", "").startswith(f"={cell.hyperlink.location}".replace("$", "")), address
            assert book[target][address].value is not None
