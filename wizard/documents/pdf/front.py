"""Layout of the blocks on an offer's first two pages: letter head, plain tables, panels and signature lines."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from wizard.documents.blocks import (
    CHECKBOX,
    Column,
    ItemList,
    KeyFigure,
    KeyFigures,
    LetterOpening,
    Row,
    SignatureBlock,
    Table,
    format_cell,
)
from wizard.documents.formatting import truncate_line
from wizard.documents.page_theme import MIN_TEXT_HEIGHT, TEXT_WIDTH, PageTheme
from wizard.documents.pdf.paragraphs import build_paragraph
from wizard.documents.pdf.rows import LayoutCell, LayoutRow, RowsFlowable, RuleLine
from wizard.documents.pdf.tables import MAX_CELL_LENGTH, LinkResolver
from wizard.documents.pdf.tags import StructElement
from wizard.model.values.text import Language

_GAP = 8.0
GUTTER = 22.0
_HALF_WIDTH = (TEXT_WIDTH - GUTTER) / 2
_LABEL_WIDTH = 84.0
_VALUE_WIDTH = 160.0
_CONTACT_WIDTH = 170.0
_SIGNATURE_HEIGHT = 30.0
"""Space for handwriting above a signature line."""
_HEADER_ROW_OFFSET = -15.0
_TITLE_ROOM = 85.0
"""How far column titles move up beside a heading, and the width that they must leave it."""


@dataclass(frozen=True)
class FrontPageLayout:
    """Lays out front-page blocks under one element of the structure tree."""

    look: PageTheme
    language: Language
    links: LinkResolver
    parent: StructElement
    width: float = TEXT_WIDTH

    def _text_cell(self, x: float, width: float, parent: StructElement, *lines: tuple[str, str]) -> LayoutCell:
        paragraphs = [
            build_paragraph(text, self.look.style(style), width, element=parent.add("P"))
            for text, style in lines
            if text
        ]
        return LayoutCell(x, width, paragraphs)

    def _rule(self, side: str, x: float = 0.0, length: float | None = None) -> RuleLine:
        return RuleLine(side, self.look.colour("line"), width=0.5, x=x, length=length)

    def build_opening(self, block: LetterOpening) -> RowsFlowable:
        """Lay out the sender on top, and below it the recipient next to the number and dates."""
        rows = []
        if block.sender or block.contact:
            sender = _styled_address(block.sender, name_style="h2", other_style="cell-quiet")
            left = self._text_cell(0, TEXT_WIDTH - _CONTACT_WIDTH - _GAP, self.parent, *sender)
            contact = [(line, "quiet-right") for line in block.contact]
            right = self._text_cell(TEXT_WIDTH - _CONTACT_WIDTH, _CONTACT_WIDTH, self.parent, *contact)
            rows.append(
                LayoutRow((left, right), space_above=0, space_below=7, rules=(self._rule("below"),), align_bottom=True)
            )
        recipient = _styled_address(block.recipient, name_style="strong", other_style="body")
        cells = [self._text_cell(0, _HALF_WIDTH, self.parent, *recipient), *self._fact_cells(block)]
        rows.append(LayoutRow(cells, space_above=12 if rows else 0, space_below=0))
        return RowsFlowable(rows, TEXT_WIDTH, space_before=0, space_after=12)

    def _fact_cells(self, block: LetterOpening) -> Iterator[LayoutCell]:
        body = self.parent.add("Table").add("TBody")
        offset = 0.0
        style = self.look.style
        for fact in block.facts:
            row = body.add("TR")
            label = build_paragraph(fact.label, style("label"), _LABEL_WIDTH, element=row.add("TH", scope="Row"))
            value = build_paragraph(fact.value, style("value-right"), _VALUE_WIDTH, element=row.add("TD"))
            pair = (
                LayoutCell(TEXT_WIDTH - _LABEL_WIDTH - _VALUE_WIDTH, _LABEL_WIDTH, (label,), y_offset=offset),
                LayoutCell(TEXT_WIDTH - _VALUE_WIDTH, _VALUE_WIDTH, (value,), y_offset=offset),
            )
            offset = max(cell.height() for cell in pair) + 1
            yield from pair

    def build_list(self, block: ItemList) -> RowsFlowable:
        """Lay out a list with a rule above each item."""
        items = self.parent.add("L")
        rows = []
        for statement in block.items:
            cell = self._text_cell(0, self.width, items.add("LI").add("LBody"), (statement, "plain"))
            rows.append(LayoutRow((cell,), space_above=3, space_below=3.4, rules=(self._rule("above"),)))
        return RowsFlowable(rows, self.width, space_before=0, space_after=4)

    def build_figures(self, block: KeyFigures) -> RowsFlowable:
        """Stack key figures, each below its label."""
        items = self.parent.add("L")
        rows = [self._figure_row(figure, items.add("LI")) for figure in block.figures]
        return RowsFlowable(rows, self.width, space_before=0, space_after=4)

    def _figure_row(self, figure: KeyFigure, item: StructElement) -> LayoutRow:
        style = self.look.style
        label = build_paragraph(figure.label, style("key-label"), self.width, element=item.add("Lbl"))
        link = self.links.resolve(figure.link)
        body = item.add("LBody").add("P")
        value = build_paragraph(figure.value, style("key-value"), self.width, element=body, link=link)
        return LayoutRow(
            (LayoutCell(0, self.width, (label, value)),), space_above=3, space_below=3.4, rules=(self._rule("above"),)
        )

    def build_signature(self, block: SignatureBlock) -> RowsFlowable:
        """Lay out the declaration and its signature lines, kept on one page."""
        padding = 12.0
        background = self.look.colour("surface")
        inner_width = TEXT_WIDTH - 2 * padding
        width = (inner_width + padding) / len(block.labels) - padding
        declaration = self._text_cell(padding, inner_width, self.parent, (block.declaration, "plain"))
        labels = [
            self._text_cell(padding + number * (width + padding), width, self.parent, (label, "key-label"))
            for number, label in enumerate(block.labels)
        ]
        lines = [RuleLine("above", self.look.colour("ink"), width=0.6, x=cell.x, length=width) for cell in labels]
        small_print = self._text_cell(0, TEXT_WIDTH, self.parent, (block.small_print, "cell-quiet"))
        rows = (
            LayoutRow((declaration,), space_above=9, space_below=_SIGNATURE_HEIGHT, fill=background),
            LayoutRow(labels, space_above=3, space_below=7, fill=background, rules=lines),
            LayoutRow((small_print,), space_above=6, space_below=0),
        )
        return RowsFlowable(rows, TEXT_WIDTH, space_after=0, keep_together=True, page_height=MIN_TEXT_HEIGHT)

    def build_table(self, block: Table) -> RowsFlowable:
        """Lay out a plain table. Column titles are level with the preceding heading if that leaves them room."""
        element = self.parent.add("Table")
        header_rows = []
        if any(column.title for column in block.columns):
            header_rows.append(self._build_header_row(block, element.add("THead").add("TR")))
        body = element.add("TBody")
        rows = [self._build_row(block, row, body.add("TR")) for row in block.rows]
        return RowsFlowable(
            rows,
            self.width,
            header_rows=header_rows,
            keep_together=block.keep_together,
            space_before=0,
            space_after=4,
            page_height=MIN_TEXT_HEIGHT,
        )

    def _build_header_row(self, block: Table, element: StructElement) -> LayoutRow:
        cells = []
        for column, (x, width) in zip(block.columns, _column_spans(block, self.width), strict=True):
            cell_element = element.add("TH", scope="Column") if column.title else element.add("TD")
            style = self.look.style("cell-quiet" if column.kind == "text" else "quiet-right")
            title = build_paragraph(column.title, style, width, element=cell_element, repeated=True)
            cells.append(LayoutCell(x, width, (title,)))
        first_title_x = next(cell.x for cell, column in zip(cells, block.columns, strict=True) if column.title)
        space_above = _HEADER_ROW_OFFSET if first_title_x >= _TITLE_ROOM else 0
        return LayoutRow(cells, space_above=space_above, space_below=3, align_bottom=True)

    def _build_row(self, block: Table, row: Row, element: StructElement) -> LayoutRow:
        cells = []
        for number, (x, width) in enumerate(_column_spans(block, self.width)):
            column = block.columns[number]
            cell_element = element.add("TH", scope="Row") if number == block.row_header_column else element.add("TD")
            text = truncate_line(format_cell(row.cells[number], column.kind, self.language), MAX_CELL_LENGTH)
            style = self.look.style(_plain_cell_style(column, row, text))
            link = self.links.resolve(row.links[number]) if text and number < len(row.links) else None
            if number == block.note_column and row.note:
                note_style = self.look.style("cell-quiet" if link is None else "cell-group")
                paragraphs = [
                    build_paragraph(text, style, width, element=cell_element.add("P")),
                    build_paragraph(row.note, note_style, width, element=cell_element.add("P"), link=link),
                ]
            else:
                paragraphs = [build_paragraph(text, style, width, element=cell_element, link=link)]
            cells.append(LayoutCell(x, width, paragraphs))
        # If the first column labels groups of rows, the rule crosses it only between groups.
        grouped = block.columns[0].strong and not row.cells[0] and row.role == "body"
        line = self._rule("above", cells[1].x if grouped else 0.0)
        return LayoutRow(cells, space_above=3, space_below=3.4, rules=(line,), keep_with_previous=row.role == "total")


def _styled_address(lines: tuple[str, ...], name_style: str, other_style: str) -> list[tuple[str, str]]:
    """Return each line of an address with its style; the first line is the name."""
    return [(line, name_style if number == 0 else other_style) for number, line in enumerate(lines)]


def _plain_cell_style(column: Column, row: Row, text: str) -> str:
    if text == CHECKBOX:
        return "box"
    if column.kind != "text":
        return "plain-figure" if row.role == "body" else "plain-figure-strong"
    if row.role == "total" or column.strong:
        return "plain-strong"
    return "plain-quiet" if column.muted else "plain"


def _column_spans(block: Table, total_width: float) -> list[tuple[float, float]]:
    """Return each column's x and width from the weights alone, so that stacked tables share one grid."""
    # Each share includes the gap after its column, and the last gap lies outside the table.
    width_per_weight = (total_width + _GAP) / sum(column.weight for column in block.columns)
    spans = []
    x = 0.0
    for column in block.columns:
        share = column.weight * width_per_weight
        spans.append((x, share - _GAP))
        x += share
    return spans
