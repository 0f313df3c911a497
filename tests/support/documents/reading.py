"""Helpers that read the content of generated documents."""

from __future__ import annotations

import io
import re
import unicodedata
from collections.abc import Iterable, Iterator

import openpyxl
import pikepdf
import pypdfium2

from wizard.documents.blocks import Block, Heading, Paragraph, SideBySide


def pdf_pages(content: bytes) -> list[str]:
    """Return the text of each page of a PDF on one line, with ligatures expanded."""
    document = pypdfium2.PdfDocument(content)
    try:
        pages = [page.get_textpage().get_text_range() for page in document]
    finally:
        document.close()
    return [re.sub(r"\s+", " ", unicodedata.normalize("NFKC", page)) for page in pages]


def pdf_text(content: bytes) -> str:
    """Return the text of a PDF on one line, with ligatures expanded."""
    return re.sub(r"\s+", " ", " ".join(pdf_pages(content)))


def workbook_cells(content: bytes, *, values: bool = True) -> dict[str, dict[str, object]]:
    """Return a workbook's cells by sheet and address, as cached values or as formulas."""
    book = openpyxl.load_workbook(io.BytesIO(content), data_only=values)
    return {
        sheet.title: {
            cell.coordinate: cell.value for row in sheet.iter_rows() for cell in row if cell.value is not None
        }
        for sheet in book
    }


def screen_reader_lines(content: bytes) -> list[str]:
    """Return a tagged PDF's text in reading order, one line per structure element that has text."""
    texts = _marked_content_texts(content)
    with pikepdf.open(io.BytesIO(content)) as file:
        pages = {page.obj.objgen: number for number, page in enumerate(file.pages)}
        return list(_element_lines(file.Root.StructTreeRoot.K[0], pages, texts))


def child_elements(element: pikepdf.Object) -> list[pikepdf.Object]:
    """Return the children of a structure element, excluding a bare marked-content ID."""
    return list(element.K) if isinstance(element.K, pikepdf.Array) else []


def marked_content_ids(element: pikepdf.Object) -> Iterator[tuple[pikepdf.Object, int]]:
    """Yield the page and marked-content ID of each content item of an element."""
    if isinstance(element.K, int):
        yield element.Pg, int(element.K)
    for kid in child_elements(element):
        if kid.get("/Type") == pikepdf.Name.MCR:
            yield kid.Pg, int(kid.MCID)


def _element_lines(
    element: pikepdf.Object, pages: dict[tuple[int, int], int], texts: dict[tuple[int, int], str]
) -> Iterator[str]:
    if "/Alt" in element:
        yield f"{element.S} [{element.Alt}]"
        return
    text = "".join(texts.get((pages[page.objgen], number), "") for page, number in marked_content_ids(element))
    if text.strip():
        yield f"{element.S} {' '.join(text.split())}"
    for kid in child_elements(element):
        if kid.get("/Type") == pikepdf.Name.StructElem:
            yield from _element_lines(kid, pages, texts)


def _marked_content_texts(content: bytes) -> dict[tuple[int, int], str]:
    """Return the text of each marked-content sequence by page and ID, without adding separators."""
    texts: dict[tuple[int, int], str] = {}
    fonts: dict[tuple[int, int], dict[int, str]] = {}
    with pikepdf.open(io.BytesIO(content)) as file:
        for number, page in enumerate(file.pages):
            mcid = -1
            characters = {}
            has_actual_text = False
            for operands, operator in pikepdf.parse_content_stream(page):
                match str(operator):
                    case "BDC":
                        raw_mcid = operands[1].get("/MCID") if isinstance(operands[1], pikepdf.Dictionary) else None
                        mcid = -1 if raw_mcid is None else int(raw_mcid)
                        has_actual_text = mcid != -1 and "/ActualText" in operands[1]
                        if has_actual_text:
                            texts[number, mcid] = str(operands[1].ActualText)
                    case "Tf":
                        font = page.Resources.Font[str(operands[0])]
                        if font.objgen not in fonts:
                            fonts[font.objgen] = _unicode_map(font)
                        characters = fonts[font.objgen]
                    case "Tj" if not has_actual_text:
                        text = "".join(characters[code] for code in bytes(operands[0]))
                        texts[number, mcid] = texts.get((number, mcid), "") + text
    return texts


def _unicode_map(font: pikepdf.Object) -> dict[int, str]:
    """Return the font's ToUnicode mapping from character code to text."""
    table = font.ToUnicode.read_bytes().decode("ascii")
    assert "beginbfrange" not in table  # the writer does not currently emit ranges
    entries = "".join(re.findall(r"beginbfchar(.*?)endbfchar", table, re.DOTALL))
    pairs = re.findall(r"<(\w+)> <(\w+)>", entries)
    return {int(code, 16): bytes.fromhex(letter).decode("utf-16-be") for code, letter in pairs}


def flatten(blocks: Iterable[Block]) -> Iterator[Block]:
    """Yield blocks in reading order; a panel gives its title as a heading, and its items as paragraphs."""
    for block in blocks:
        if not isinstance(block, SideBySide):
            yield block
            continue
        for panel in block.panels:
            yield from [Heading(2, panel.title, "", front_matter=True)] * bool(panel.title)
            yield from map(Paragraph, panel.items)
