"""Word tables, with repeated header rows and no page breaks inside a row."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from docx.shared import Pt

from wizard.documents import fonts
from wizard.documents.blocks import Column, Row, Table, emphasised_runs, format_cell, plain_widths
from wizard.documents.page_theme import BODY_SIZE, CELL_PADDING, TEXT_WIDTH
from wizard.documents.word.styles import RULED_TABLE, add_styled_text, xml_element
from wizard.model.values.text import Language

CellParagraphs = Sequence[tuple[str, str]]
"""A cell's content as (text, style) pairs, one per paragraph."""
_MAX_WORD_LENGTH = 20
_FONT_WIDTH_MARGIN = 1.15
"""Keeps amounts from wrapping if the viewer substitutes a wider font."""


def add_empty_table(file: Any, shares: Sequence[float], style: str = RULED_TABLE) -> Any:
    """Add a table without rows that spans the text width."""
    table = file.add_table(0, len(shares))
    table._tbl.tblStyle_val = style  # A lookup by name would scan all styles.
    table.autofit = False
    for column, share in zip(table.columns, shares, strict=True):
        column.width = Pt(TEXT_WIDTH * share / sum(shares))
    # Without a paragraph between them, two tables become one.
    file.add_paragraph().paragraph_format.line_spacing = Pt(BODY_SIZE)
    return table


def add_row(table: Any, *cells: CellParagraphs, fill: str = "", keep_with_next: bool = False) -> Any:
    """Add a row; a single cell spans all columns. ``keep_with_next`` prevents a page break after it."""
    row = table.add_row()
    row._tr.get_or_add_trPr().append(xml_element("cantSplit"))
    row_cells = row.cells
    if len(cells) == 1 < len(row_cells):
        row_cells = (row_cells[0].merge(row_cells[-1]),)
    for cell, lines in zip(row_cells, cells, strict=False):
        if fill:
            cell._tc.get_or_add_tcPr().append(xml_element("shd", val="clear", fill=fill.lstrip("#")))
        for number, line in enumerate([entry for entry in lines if entry[0]] or [("", "Cell")]):
            paragraph = add_styled_text(cell.add_paragraph() if number else cell.paragraphs[0], *line)
            if keep_with_next:
                paragraph.paragraph_format.keep_with_next = True
    return row


def add_table_block(file: Any, block: Table, language: Language, fill: str) -> None:
    """Add a table block; ``fill`` is the background colour of the header, group and total rows."""
    if not block.rows:
        return
    texts = [_row_texts(block, row, language) for row in block.rows]
    table = add_empty_table(file, _column_widths(block, texts))
    if any(column.title for column in block.columns):
        add_row(table, *_header_cells(block), fill=fill, keep_with_next=True)._tr.trPr.append(xml_element("tblHeader"))
    for number, (row, row_texts) in enumerate(zip(block.rows, texts, strict=True)):
        cells = [[(text, _cell_style(column, row))] for text, column in zip(row_texts, block.columns, strict=False)]
        for note in filter(None, (row.note, row.second_note)):
            cells[min(block.note_column, len(cells) - 1)].append((note, "Cell Quiet"))
        added = add_row(
            table,
            *cells,
            fill=fill if row.role in ("group", "total") else "",
            keep_with_next=_stays_with_next(block, number),
        )
        if row.emphasis:
            tinted = next(index for index, column in enumerate(block.columns) if column.is_tinted)
            _emphasise(added.cells[tinted].paragraphs[0], row.emphasis)
    if block.caption:
        add_styled_text(file.add_paragraph(), block.caption, "Caption")


def _header_cells(block: Table) -> list[CellParagraphs]:
    columns = block.columns
    if not any(column.title for column in columns[1:]):  # The title of the whole table spans it.
        columns = columns[:1]
    return [[(column.title, "Cell Head" if column.kind == "text" else "Amount Head")] for column in columns]


def _stays_with_next(block: Table, number: int) -> bool:
    """Return whether no page may end after a row. Neither the first nor the last row stands alone."""
    last = len(block.rows) - 1
    if number == last:
        return False
    return block.keep_together or number in (0, last - 1) or block.rows[number + 1].stays_with(block.rows[number])


def _emphasise(paragraph: Any, parts: Sequence[str]) -> None:
    runs = list(emphasised_runs(paragraph.text, parts))
    paragraph.clear()
    for text, is_bold in runs:
        if text:
            paragraph.add_run(text).bold = is_bold or None


def _row_texts(block: Table, row: Row, language: Language) -> list[str]:
    if row.is_heading and not any(row.cells[1:]):
        return [format_cell(row.cells[0], "text", language)]
    texts = [format_cell(cell, column.kind, language) for cell, column in zip(row.cells, block.columns, strict=False)]
    if row.is_heading:  # The first column is too narrow for a title.
        texts.insert(block.row_header_column, texts.pop(0))
    return texts


def _cell_style(column: Column, row: Row) -> str:
    if row.role == "subgroup" and column.kind == "text":
        return "Cell Group"
    kind = "Cell" if column.kind == "text" else "Amount"
    if row.role != "body" or column.strong:
        return f"{kind} Strong"
    return "Cell Quiet" if column.muted and kind == "Cell" else kind


def _column_widths(block: Table, texts: Sequence[Sequence[str]]) -> list[float]:
    """Fit each column to its longest word or number; wrapping columns share the rest by weight."""
    min_widths = []
    weights = []
    for number, column in enumerate(block.columns):
        cell_texts = {row[number] for row in texts if len(row) == len(block.columns)}
        unbreakable = cell_texts
        if column.kind == "text" or block.plain:
            unbreakable = {word for text in cell_texts for word in text.split(" ")}
        word_widths = (
            fonts.measure_label(word[:_MAX_WORD_LENGTH], BODY_SIZE, "semibold")
            for word in (*unbreakable, *column.title.split(" "))
        )
        min_widths.append(max(word_widths) * (1 if column.kind == "text" else _FONT_WIDTH_MARGIN) + 3 * CELL_PADDING)
        weights.append(0 if unbreakable == cell_texts else column.weight)
    if block.plain:
        return plain_widths(block, TEXT_WIDTH, lambda number: min_widths[number])
    width_per_weight = max(TEXT_WIDTH - sum(min_widths), 0) / (sum(weights) or 1)
    return [width + width_per_weight * weight for width, weight in zip(min_widths, weights, strict=True)]
