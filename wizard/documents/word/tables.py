"""Word tables, with repeated header rows and no page breaks inside a row."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from docx.shared import Pt

from wizard.documents import fonts
from wizard.documents.blocks import Column, Row, Table, cell_text
from wizard.documents.look import CELL, PAD, TEXT_WIDTH
from wizard.documents.word.styles import RULED, element, write
from wizard.model.text import Language

Lines = Sequence[tuple[str, str]]
"""A cell's content as (text, style) pairs, one per paragraph."""
_LONGEST_WORD = 20
_OTHER_FONT = 1.15
"""Keeps amounts from wrapping if the viewer substitutes a wider font."""


def grid(file: Any, shares: Sequence[float], style: str = RULED) -> Any:
    """Add a table without rows that spans the text width."""
    made = file.add_table(0, len(shares), style)
    made.autofit = False
    for column, share in zip(made.columns, shares, strict=True):
        column.width = Pt(TEXT_WIDTH * share / sum(shares))
    # Without a paragraph between them, two tables become one.
    file.add_paragraph().paragraph_format.line_spacing = Pt(CELL)
    return made


def add_row(made: Any, *cells: Lines, fill: str = "", keep: bool = False) -> Any:
    """Add a row; a single cell spans all columns. ``keep_with_next`` prevents a page break after it."""
    row = made.add_row()
    row._tr.get_or_add_trPr().append(element("cantSplit"))
    places = row.cells
    if len(cells) == 1 < len(places):
        places = (places[0].merge(places[-1]),)
    for place, lines in zip(places, cells, strict=False):
        if fill:
            place._tc.get_or_add_tcPr().append(element("shd", val="clear", fill=fill.lstrip("#")))
        for number, line in enumerate([one for one in lines if one[0]] or [("", "Cell")]):
            paragraph = write(place.add_paragraph() if number else place.paragraphs[0], *line)
            if keep:
                paragraph.paragraph_format.keep_with_next = True
    return row


def table(file: Any, block: Table, language: Language, fill: str) -> None:
    """Add a table block; ``fill`` is the background colour of the header and total rows."""
    if not block.rows:
        return
    texts = [_texts(block, row, language) for row in block.rows]
    made = grid(file, _widths(block, texts))
    if any(column.title for column in block.columns):
        heads = ([(one.title, "Cell Head" if one.kind == "text" else "Amount Head")] for one in block.columns)
        add_row(made, *heads, fill=fill, keep=True)._tr.trPr.append(element("tblHeader"))
    for row, said in zip(block.rows, texts, strict=True):
        cells = [[(text, _style(column, row))] for text, column in zip(said, block.columns, strict=False)]
        if row.note:
            cells[block.noted].append((row.note, "Cell Quiet"))
        add_row(made, *cells, fill=fill if row.role == "total" else "", keep=block.keep and row is not block.rows[-1])
    if block.caption:
        write(file.add_paragraph(), block.caption, "Caption")


def _texts(block: Table, row: Row, language: Language) -> list[str]:
    cells = row.cells[:1] if row.role == "group" else row.cells
    return [cell_text(cell, column.kind, language) for cell, column in zip(cells, block.columns, strict=False)]


def _style(column: Column, row: Row) -> str:
    if row.role == "group":
        return "Cell Group"
    kind = "Cell" if column.kind == "text" else "Amount"
    if row.role != "body" or column.strong:
        return f"{kind} Strong"
    return "Cell Quiet" if column.quiet and kind == "Cell" else kind


def _widths(block: Table, texts: Sequence[Sequence[str]]) -> list[float]:
    """Fit each column to its longest word or number; wrapping columns share the rest by weight."""
    if block.plain:
        return [column.weight for column in block.columns]
    least, weights = [], []
    for number, column in enumerate(block.columns):
        said = {row[number] for row in texts if len(row) == len(block.columns)}
        whole = {word for text in said for word in text.split(" ")} if column.kind == "text" else said
        wide = (fonts.measure(word[:_LONGEST_WORD], CELL, "semibold") for word in (*whole, *column.title.split(" ")))
        least.append(max(wide) * (1 if column.kind == "text" else _OTHER_FONT) + 3 * PAD)
        weights.append(0 if whole == said else column.weight)
    each = max(TEXT_WIDTH - sum(least), 0) / (sum(weights) or 1)
    return [width + each * weight for width, weight in zip(least, weights, strict=True)]
