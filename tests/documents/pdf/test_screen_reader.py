"""Screen reader output: the text of the tagged PDF is compared with its source blocks."""

import io
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

import pikepdf
import pytest

from tests.support.documents import sample
from tests.support.documents.reading import flatten, screen_reader_lines
from tests.support.documents.tagged_pdf import cached_document
from wizard.documents.blocks import (
    Block,
    ContentsBlock,
    CoverBlock,
    Derivation,
    Document,
    FactList,
    Figure,
    Heading,
    KeyFigure,
    KeyFigures,
    LetterOpening,
    NoteBlock,
    Paragraph,
    PriceBox,
    SignatureBlock,
    Table,
    format_cell,
)
from wizard.documents.pdf.document import pdf, render_pdf
from wizard.documents.pdf.tables import MAX_CELL_LENGTH
from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.brand import Brand
from wizard.model.values.text import Language
from wizard.persistence.languages import language


def collapse_whitespace(text: str) -> str:
    return " ".join(text.split())


def expected_texts(document: Document) -> list[str]:
    """Return a document's paragraphs in reading order."""
    texts = (text for block in flatten(document.blocks) for text in _block_texts(block, document))
    return [text for text in map(collapse_whitespace, texts) if text]


def _block_texts(block: Block, document: Document) -> Iterator[str]:
    match block:
        case Heading(text=text):
            yield text
        case Paragraph(text):
            yield truncate_line(text, 4_000)
        case KeyFigures(figures):
            yield from _key_figure_texts(figures)
        case FactList(facts):
            yield from (part for fact in facts for part in (fact.label, truncate_line(fact.value, 500)))
        case Table() if block.rows:
            yield from _table_texts(block, document.language)
        case Figure(_, caption, alternative):
            yield from (alternative, caption)
        case NoteBlock(_, label, text, source):
            yield from (label, text, truncate_line(source, 300))
        case Derivation():
            yield from _derivation_texts(block)
        case PriceBox(total, parts, taxes):
            yield from (part for figure in (*parts, total, *taxes) for part in (figure.label, figure.value))
        case ContentsBlock(title):
            yield from (title, *(f"{text} # page" for text in _heading_titles(document)))
        case _:
            yield from _front_matter_texts(block, document.language)


def _front_matter_texts(block: Block, locale: Language) -> Iterator[str]:
    match block:
        case CoverBlock():
            yield from _cover_texts(block, locale)
        case LetterOpening(sender, contact, recipient, facts):
            yield from (*sender, *contact, *recipient, *(text for fact in facts for text in (fact.label, fact.value)))
        case SignatureBlock(statement, labels, small_print):
            yield from (statement, *labels, small_print)


def _derivation_texts(block: Derivation) -> Iterator[str]:
    inputs = ";  ".join(f"{name} = {value}" for name, value in block.inputs)
    yield from (
        truncate_line(block.title, 200),
        truncate_line(block.result, 160),
        truncate_line(inputs, 2_400),
        truncate_line(block.formula, 600),
    )
    yield from block.rules[:12]


def _key_figure_texts(figures: Sequence[KeyFigure]) -> Iterator[str]:
    for figure in figures:
        yield from (figure.label, figure.value, figure.note)


def _table_texts(block: Table, locale: Language) -> Iterator[str]:
    yield from (column.title for column in block.columns)
    for row in block.rows:
        if row.role == "group":
            yield from (format_cell(row.cells[0], "text", locale), row.note)
            continue
        for number, (cell, column) in enumerate(zip(row.cells, block.columns, strict=True)):
            yield truncate_line(format_cell(cell, column.kind, locale), MAX_CELL_LENGTH)
            if number == block.note_column:
                yield row.note
    yield block.caption


def _cover_texts(cover: CoverBlock, locale: Language) -> Iterator[str]:
    yield from (cover.eyebrow, cover.title, cover.customer, cover.label)
    yield from _key_figure_texts(cover.figures)
    for fact in cover.facts:
        yield from (fact.label, fact.value)
    if cover.sums.rows:
        yield from _table_texts(cover.sums, locale)
    yield from cover.small_print


def tagged_texts(document: Document) -> list[str]:
    """Return the tagged PDF's text, with each page number in the contents replaced by ``# page``."""
    lines = []
    for line in screen_reader_lines(render_pdf(document)):
        kind, _, content = line.partition(" ")
        content = content.removeprefix("[").removesuffix("]") if kind == "/Figure" else content
        title, _, number = content.rpartition(" ")
        is_toc_entry = (
            kind == "/Link"
            and number.isdigit()
            and any(title == collapse_whitespace(text) for text in _heading_titles(document))
        )
        lines.append(f"{title} # page" if is_toc_entry else collapse_whitespace(content))
    return lines


def _heading_titles(document: Document) -> list[str]:
    return [block.text for block in document.blocks if isinstance(block, Heading) and not block.front_matter]


@pytest.mark.slow
@pytest.mark.thinned
@pytest.mark.parametrize("code", ["de", "en"])
@pytest.mark.parametrize("name", ["sample", "vmware-replacement", "two-sites", "fleet", "branch-shop"])
def test_tagged_text_matches_the_source_blocks(name: str, code: str) -> None:
    document = cached_document(name, code)
    assert tagged_texts(document) == expected_texts(document)


def test_line_breaks_preserve_word_boundaries() -> None:
    word = "Donaudampfschifffahrtsgesellschaft" * 9
    text = f"Vor dem Wort {word} steht etwas, und danach {word}."
    assert tagged_texts(
        replace(cached_document("sample", "de"), blocks=(Paragraph(text), NoteBlock("plain", "L", text)))
    ) == [
        text,
        "L",
        text,
    ]


@pytest.mark.slow
def test_a_paragraph_on_several_pages_is_read_as_one() -> None:
    text = " ".join(f"Wort{number}" for number in range(500)) + "🚀 Ende"
    story = tuple(Paragraph(text) for _ in range(5))
    document = replace(cached_document("sample", "de"), blocks=story)
    assert tagged_texts(document) == [text] * 5


@pytest.mark.parametrize("name", ["hebrew", "arabic"])
def test_right_to_left_text_is_read_in_logical_order(name: str) -> None:
    text = f"Angebot für {sample.HOSTILE[name]} in Wien, " * 6 + "mit Anhang."
    assert tagged_texts(replace(cached_document("sample", "de"), blocks=(Paragraph(text),))) == [text]


@pytest.mark.slow
def test_letterhead_is_read_first() -> None:
    brand = Brand(letterhead=("Muster IT GmbH · Ring 1 · Wien", "Telefon +43 1 234"))
    lines = screen_reader_lines(pdf(sample.offer(), language("de"), brand=brand, edition="complete"))
    assert lines[:2] == [f"/P {line}" for line in brand.letterhead]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["vmware-replacement", "two-sites"])
def test_row_headers_are_unique(name: str) -> None:
    """The row header is the identifying cell, so no two rows of a table have the same header."""
    tables = [block for block in cached_document(name, "de").blocks if isinstance(block, Table) and block.rows]
    networks = next(table for table in tables if table.columns[0].title == "Netzwerk")
    cables = [table for table in tables if table.columns[-1].title == "Kabel"]
    assert networks.heading_column == 0
    assert cables
    for table in (networks, *cables):
        headers = [row.cells[table.heading_column or 0] for row in table.rows]
        assert len(set(headers)) == len(headers)


@pytest.mark.slow
def test_link_descriptions_name_their_target() -> None:
    with pikepdf.open(io.BytesIO(render_pdf(cached_document("vmware-replacement", "de")))) as file:
        names = {collapse_whitespace(str(link.Contents)) for page in file.pages for link in page.obj.get("/Annots", [])}
    assert any(re.match(r"\d+,\d+ TiB: \w+", name) for name in names)
    assert not any(re.fullmatch(r"[\d.,]+", name) for name in names)
