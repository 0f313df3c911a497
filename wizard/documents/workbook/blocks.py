"""Writes the blocks of a document to a sheet, so that the workbook says what the PDF says."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import Any

from wizard.documents.blocks import Block, Heading, NoteBlock, Paragraph, Row, Table, format_cell
from wizard.documents.drawings.scene import PALETTE
from wizard.documents.workbook.styles import MONEY_FORMAT
from wizard.documents.workbook.writer import WorkbookWriter, Worksheet

_HEADER_STYLE: dict[str, Any] = {"bold": True, "font_color": PALETTE["paper"], "bg_color": PALETTE["accent"]}
_BODY_STYLE: dict[str, Any] = {"bottom": 1, "bottom_color": PALETTE["line"]}
_GROUP_STYLE: dict[str, Any] = {"bold": True, "bg_color": PALETTE["accent-soft"]}


class BlockWriter:
    """Writes headings, texts and tables below each other. ``row`` is the next free row.

    ``edges`` has the sheet column at which each column of a table starts, and then the number of sheet columns.
    """

    def __init__(self, sheet: Worksheet, book: WorkbookWriter, edges: Sequence[int], row: int) -> None:
        self._sheet = sheet
        self._book = book
        self._edges = edges
        self.row = row

    def write(self, blocks: Iterable[Block]) -> None:
        for block in blocks:
            match block:
                case Heading():
                    self.row += 1
                    self._write_row([block.text], bold=True, font_size=11, font_color=PALETTE["accent"])
                case Paragraph():
                    self._write_row([block.text])
                case NoteBlock():
                    self._write_row([block.label, block.text], bold=True)
                case Table():
                    self._write_table(block)
                case _:
                    raise TypeError(f"a sheet cannot show a {type(block).__name__}")

    def _write_table(self, table: Table) -> None:
        titles = [column.title for column in table.columns]
        if any(titles):
            self._write_row(titles, **_HEADER_STYLE)
        for row in table.rows:
            texts = self._cell_texts(table, row)
            if row.is_heading:
                title = " · ".join(filter(None, texts))
                self._write_row([title], **_GROUP_STYLE)
            else:
                self._write_row(texts, **_BODY_STYLE)
                self._write_amount(row)

    def _write_amount(self, row: Row) -> None:
        """Replace the text of the last row's amount by its number, so that it can be added up."""
        amount = row.cells[-1]
        column = self._edges[len(row.cells) - 1]
        if isinstance(amount, Decimal) and column + 1 == self._edges[-1]:
            self._book.write_number(self._sheet, self.row - 1, column, amount, MONEY_FORMAT, **_BODY_STYLE)

    def _cell_texts(self, table: Table, row: Row) -> list[str]:
        language = self._book.source.formatter.language
        texts = []
        for cell, column in zip(row.cells, table.columns, strict=True):
            texts.append(format_cell(cell, column.kind, language))
        if row.note:
            texts[table.note_column] = f"{texts[table.note_column]}\n{row.note}".strip()
        return texts

    def _write_row(self, texts: Sequence[str], **style: Any) -> None:
        """Write a row, whose last text takes the remaining columns."""
        edges = (*self._edges[: len(texts)], self._edges[-1])
        for text, (start, end) in zip(texts, pairwise(edges), strict=True):
            self._book.write_across(self._sheet, self.row, range(start, end), text, **style)
        self.row += 1
