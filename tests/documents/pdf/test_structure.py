"""The logical structure of the PDF: reading order, table headers, alternative text and links."""

import io
from collections.abc import Iterator
from functools import cache

import pikepdf
import pytest

from tests.support.days import DAY
from tests.support.documents import sample
from tests.support.documents.once import pdf
from tests.support.documents.reading import child_elements, flatten
from tests.support.documents.reading import marked_content_ids as marks_of
from tests.support.examples import EXAMPLES, assess_example
from wizard.documents.blocks import ContentsBlock, Heading
from wizard.documents.offer.document import offer_document
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language


class TaggedPdf:
    """A PDF with access to its structure tree and marked content."""

    def __init__(self, content: bytes) -> None:
        self.file = pikepdf.open(io.BytesIO(content))
        self.pages = {page.obj.objgen: number for number, page in enumerate(self.file.pages)}
        self.root = self.file.Root.StructTreeRoot.K[0]

    @cache  # noqa: B019 - lives as long as the test
    def operators(self, page: int) -> list[tuple[str, int | None]]:
        """Return each painting operator on a page with the ID of its enclosing marked content."""
        painted: list[tuple[str, int | None]] = []
        stack: list[int | None] = []
        for operands, operator in pikepdf.parse_content_stream(self.file.pages[page]):
            name = str(operator)
            if name == "BDC":
                mcid = operands[1].get("/MCID") if isinstance(operands[1], pikepdf.Dictionary) else None
                stack.append(-1 if mcid is None else int(mcid))
                assert len(stack) == 1, "marked content must not be nested"
            elif name == "EMC":
                stack.pop()
            elif name in ("Tj", "TJ", "S", "f", "B", "b", "s", "f*", "Do"):
                painted.append((name, stack[-1] if stack else None))
        assert not stack
        return painted

    def elements(self) -> Iterator[pikepdf.Object]:
        pending = [self.root]
        while pending:
            element = pending.pop(0)
            if isinstance(element, pikepdf.Dictionary) and element.get("/Type") == pikepdf.Name.StructElem:
                yield element
                pending[:0] = child_elements(element)

    def kinds(self, *kinds: str) -> list[pikepdf.Object]:
        return [element for element in self.elements() if str(element.S)[1:] in kinds]


@cache
def load_tagged_pdf(name: str, code: str) -> TaggedPdf:
    offer = sample.offer()
    if name != "sample":
        offer = make_offer(*assess_example(next(path for path in EXAMPLES if path.stem == name)), on=DAY)
    return TaggedPdf(pdf(offer, language(code), project_attachment(offer, language(code)), edition="complete"))


NAMES = ("sample", "branch-shop", "san-reuse", "small-company-ha", "two-sites", "vmware-replacement")


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_everything_painted_is_content_or_artifact(name: str) -> None:
    tagged = load_tagged_pdf(name, "de")
    for page in range(len(tagged.file.pages)):
        assert [operator for operator in tagged.operators(page) if operator[1] is None] == [], page


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_marked_content_has_one_element_and_follows_page_order(name: str) -> None:
    tagged = load_tagged_pdf(name, "en")
    marks = [(tagged.pages[page.objgen], number) for element in tagged.elements() for page, number in marks_of(element)]
    assert len(set(marks)) == len(marks)
    drawn = {(page, mark) for page in range(len(tagged.file.pages)) for _, mark in tagged.operators(page) if mark != -1}
    assert drawn <= set(marks)
    # The tree order equals the drawing order: by page, then by marked-content ID.
    assert marks == sorted(marks)
    numbers = tagged.file.Root.StructTreeRoot.ParentTree.Nums
    assert len(numbers) // 2 == len(tagged.file.pages) + len(link_annotations(tagged))


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_tables_have_header_cells(name: str) -> None:
    tagged = load_tagged_pdf(name, "en")
    tables = tagged.kinds("Table")
    assert len(tables) > 5
    for table in tables:
        rows = [row for part in child_elements(table) for row in child_elements(part)]
        widths = {sum(int(cell.get("/A", {}).get("/ColSpan", 1)) for cell in child_elements(row)) for row in rows}
        assert len(widths) == 1
        headers = [cell for row in rows for cell in child_elements(row) if cell.S == pikepdf.Name.TH]
        assert headers
        assert all("/Scope" in cell.A for cell in headers)


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("name", NAMES)
def test_figures_have_alt_text(name: str, code: str) -> None:
    figures = load_tagged_pdf(name, code).kinds("Figure")
    assert len(figures) >= 2
    for figure in figures:
        assert len(str(figure.Alt)) > 50
        assert len(figure.A.BBox) == 4


def link_annotations(tagged: TaggedPdf) -> list[pikepdf.Object]:
    return [annotation for page in tagged.file.pages for annotation in page.obj.get("/Annots", [])]


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_links_have_a_description_and_a_valid_target(name: str) -> None:
    tagged = load_tagged_pdf(name, "en")
    destinations = {str(key) for key in tagged.file.Root.get("/Dests", {})}
    links = link_annotations(tagged)
    assert len(links) > 20
    for link in links:
        assert str(link.Contents).strip()
        if "/A" in link:
            assert str(link.A.URI).startswith("https://")
            continue
        target = link.get("/Dest")
        assert target is not None
        assert isinstance(target, pikepdf.Array) or str(target) in destinations


@pytest.mark.slow
def test_tagged_heading_levels_match_the_document() -> None:
    tagged = load_tagged_pdf("sample", "en")
    levels = [int(str(heading.S)[2:]) for heading in tagged.kinds("H1", "H2")]
    blocks = flatten(offer_document(sample.offer(), ENGLISH).blocks)
    implicit_levels = {ContentsBlock: [1]}
    assert levels == [
        level
        for block in blocks
        for level in ([block.level] if isinstance(block, Heading) else implicit_levels.get(type(block), []))
    ]
