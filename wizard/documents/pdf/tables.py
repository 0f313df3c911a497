"""PDF tables, with content-based column widths and repeated header rows."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from reportlab.lib.colors import Color

from wizard.documents import fonts
from wizard.documents.blocks import Block, Column, ColumnKind, Derivation, Heading, Row, Table, format_cell
from wizard.documents.formatting import truncate_line
from wizard.documents.page_theme import CELL_PADDING, MIN_TEXT_HEIGHT, TEXT_HEIGHT, TEXT_WIDTH, PageTheme
from wizard.documents.pdf.paragraphs import LinkTarget, build_paragraph
from wizard.documents.pdf.rows import LayoutCell, LayoutRow, RowsFlowable, RuleLine
from wizard.documents.pdf.tags import StructElement
from wizard.model.values.text import Language

MAX_CELL_LENGTH = 700
"""Maximum number of characters printed in a cell."""
_SHORT_CELL_LENGTH = 160
"""The limit for a row that would otherwise not fit on a page."""
_MAX_UNSPLIT_HEIGHT = TEXT_HEIGHT * 0.22
"""Tables up to this height are not split, to avoid fragments of a few rows."""
_DENSE_SAVING = 1.9
"""Padding that a dense table saves above and below each row."""
_MIN_COLUMN_WIDTH = 34.0
_AMOUNT_GAP = 4.0
_BAR_WIDTH = 52.0
_BAR_HEIGHT = 6.0
_BAR_GAP = 6.0
_OPERATION_GAP = 8.0
"""Separates a muted number from the column on its left, since it belongs to that on its right."""
_MAX_UNBROKEN_WORD_WIDTH = 236.0
"""Wide enough for any rule key."""
_MAX_UNWRAPPED_HEADER_WIDTH = 62.0


class LinkResolver:
    """Resolves anchors to the link targets in a document; links to missing anchors are dropped."""

    def __init__(self, blocks: Iterable[Block] = ()) -> None:
        self._titles = dict(_link_targets(blocks))

    def resolve(self, anchor: str | None) -> LinkTarget | None:
        """Return the target for an existing anchor or an external URL, otherwise ``None``."""
        if anchor is None:
            return None
        if anchor.startswith("https://"):
            return LinkTarget(anchor, anchor)
        if anchor in self._titles:
            return LinkTarget(anchor, self._titles[anchor])
        return None


def _link_targets(blocks: Iterable[Block]) -> Iterator[tuple[str, str]]:
    """Yield the anchor and title of every link target in the blocks."""
    for block in blocks:
        if isinstance(block, Heading):
            yield block.anchor, block.text
        elif isinstance(block, Derivation) and block.anchor:
            yield block.anchor, block.title
        elif isinstance(block, Table):
            yield from ((row.anchor, _row_title(row)) for row in block.rows if row.anchor)


def _row_title(row: Row) -> str:
    """Return a row's leading cells, such as item number and part, as its title."""
    leading_cells = row.cells[:1] if row.is_heading else row.cells[:2]
    title = " ".join(cell for cell in leading_cells if isinstance(cell, str))
    return truncate_line(title, 120)


def build_table(
    block: Table, language: Language, look: PageTheme, element: StructElement, links: LinkResolver
) -> RowsFlowable:
    """Lay out a table and add its rows to ``element`` in the structure tree."""
    widths = column_widths(block, language, TEXT_WIDTH, look)
    return _TableLayout(block, language, look, widths, links).build(element)


@dataclass(frozen=True)
class _TableLayout:
    """Lays out the rows of one table."""

    block: Table
    language: Language
    look: PageTheme
    widths: Sequence[float]
    links: LinkResolver

    def build(self, element: StructElement) -> RowsFlowable:
        header_rows = []
        if any(column.title for column in self.block.columns):
            header_rows.append(self._header_row(element.add("THead").add("TR")))
        body = element.add("TBody")
        max_row_height = self.look.page.text_height - sum(header.height for header in header_rows) - 40
        rows: list[LayoutRow] = []
        for index, row in enumerate(self.block.rows):
            layout_row = self._body_row(row, body, MAX_CELL_LENGTH)
            if layout_row.height > max_row_height:
                body.children.pop()  # The first attempt has added the row to the structure tree.
                layout_row = self._body_row(row, body, _SHORT_CELL_LENGTH)
            if self.block.dense:
                layout_row.add_padding(-_DENSE_SAVING / 2 if row.is_heading else -_DENSE_SAVING)
            layout_row.keep_with_previous = index > 0 and row.stays_with(self.block.rows[index - 1])
            rows.append(layout_row)
        is_short = sum(row.height for row in (*header_rows, *rows)) <= _MAX_UNSPLIT_HEIGHT
        return RowsFlowable(
            rows,
            sum(self.widths),
            header_rows=header_rows,
            keep_together=self.block.keep_together or is_short,
            page_height=MIN_TEXT_HEIGHT,
        )

    def _header_row(self, element: StructElement) -> LayoutRow:
        cells = []
        for column, x, width in self._column_spans():
            style = self.look.style("head" if column.kind == "text" else "head-right")
            # The empty corner above the row headers is not a header cell.
            cell_element = element.add("TH", scope="Column") if column.title else element.add("TD")
            title = build_paragraph(column.title, style, width, element=cell_element, repeated=True)
            cells.append(LayoutCell(x, width, (title,)))
        return LayoutRow(cells, rules=(RuleLine("below", self.look.colour("ink"), width=0.8),), align_bottom=True)

    def _body_row(self, row: Row, body: StructElement, max_length: int) -> LayoutRow:
        element = body.add("TR")
        if row.is_heading:
            return self._group_row(row, element)
        cells = []
        note = None
        for number, (column, x, width) in enumerate(self._column_spans()):
            cell_element = self._add_cell_element(element, number)
            content = truncate_line(format_cell(row.cells[number], column.kind, self.language), max_length)
            link = self.links.resolve(row.links[number]) if number < len(row.links) else None
            style = self.look.style(self._cell_style(row, column, linked=link is not None))
            is_header = number == self.block.row_header_column
            if is_header and self.block.dense:
                width += self._free_width(row, number)
            text_element = cell_element.add("P") if is_header and row.note else cell_element
            paragraph = build_paragraph(content, style, width, element=text_element, link=link)
            cells.append(LayoutCell(x, width, [paragraph], row.anchor if number == 0 else None))
            if is_header and row.note:
                note = self._note_cell(truncate_line(row.note, max_length), cells[-1], cell_element)
                cells.append(note)
        if note is not None and note.width > cells[self.block.row_header_column].width:
            # A note that spans further columns starts below the tallest cell, so that it covers none.
            note.y_offset = max(cell.height() for cell in cells if cell is not note)
        return LayoutRow(cells, rules=(*self._row_rules(row), *self._share_bars(row)), fill=self._row_fill(row))

    def _note_cell(self, text: str, header: LayoutCell, element: StructElement) -> LayoutCell:
        """Return a note below the row header. In a dense table, a long one spans the columns that follow."""
        style = self.look.style("key-note")
        width = header.width
        if self.block.dense and fonts.text_width(text, style.fontName, style.fontSize) > width:
            width = sum(self.widths) - header.x - CELL_PADDING
        paragraph = build_paragraph(text, style, width, element=element.add("P"))
        return LayoutCell(header.x, width, [paragraph], y_offset=header.height())

    def _share_bars(self, row: Row) -> Iterator[RuleLine]:
        """Yield a bar beside each share, as two thick lines: the whole, and the part of it."""
        middle = self.look.style("cell").leading / 2
        for (column, x, _), share in zip(self._column_spans(), row.cells, strict=True):
            if column.kind == "share" and isinstance(share, Fraction):
                start = x + _BAR_GAP
                colour = self.look.colour("red" if share > 1 else "accent")
                background = self.look.colour("accent-soft")
                filled_length = _BAR_WIDTH * min(float(share), 1.0)
                yield RuleLine("within", background, width=_BAR_HEIGHT, x=start, length=_BAR_WIDTH, y_offset=middle)
                yield RuleLine("within", colour, width=_BAR_HEIGHT, x=start, length=filled_length, y_offset=middle)

    def _free_width(self, row: Row, number: int) -> float:
        """Return the width of the empty cells that follow a cell."""
        free_width = 0.0
        for cell, width in zip(row.cells[number + 1 :], self.widths[number + 1 :], strict=True):
            if cell != "":
                break
            free_width += width
        return free_width

    def _add_cell_element(self, row: StructElement, number: int) -> StructElement:
        """Add a cell's structure element: a row header for the naming column, otherwise a data cell."""
        return row.add("TH", scope="Row") if number == self.block.row_header_column else row.add("TD")

    def _group_row(self, row: Row, element: StructElement) -> LayoutRow:
        width = sum(self.widths) - 2 * CELL_PADDING
        cell_element = element.add("TH", scope="Column", columns=len(self.widths))
        text = format_cell(row.cells[0], "text", self.language)
        look = self.look
        style = look.style("cell-group" if row.role == "group" else "cell-strong")
        if row.note:
            note_style = look.style("figure-strong")
            note_width = fonts.text_width(row.note, note_style.fontName, note_style.fontSize) + 1
            title_width = width - note_width - 2 * CELL_PADDING
            title = build_paragraph(text, style, title_width, element=cell_element.add("P"))
            note = build_paragraph(row.note, note_style, note_width, element=cell_element.add("P"))
            cells = [
                LayoutCell(CELL_PADDING, title_width, (title,), row.anchor),
                LayoutCell(CELL_PADDING + width - note_width, note_width, (note,)),
            ]
        else:
            title = build_paragraph(text, style, width, element=cell_element)
            cells = [LayoutCell(CELL_PADDING, width, (title,), row.anchor)]
        line = RuleLine("below", look.colour("line"), width=0.35)
        return LayoutRow(cells, fill=look.colour("accent-soft" if row.role == "group" else "surface"), rules=(line,))

    def _cell_style(self, row: Row, column: Column, *, linked: bool) -> str:
        strong = row.role != "body" or column.strong
        if column.kind == "text":
            if strong:
                return "cell-strong"
            if linked:
                return "cell-link"
            return "cell-quiet" if column.muted else "cell"
        if column.muted:
            return "figure-quiet"
        if strong:
            return "figure-strong"
        return "figure-link" if linked else "figure-cell"

    def _row_fill(self, row: Row) -> Color | None:
        return self.look.colour("accent-soft") if row.role == "total" else None

    def _row_rules(self, row: Row) -> tuple[RuleLine, ...]:
        line = RuleLine("below", self.look.colour("line"), width=0.35)
        if row.role == "total":
            return line, RuleLine("above", self.look.colour("ink"), width=0.8)
        if row.role == "subtotal":
            return line, RuleLine("above", self.look.colour("slate"), width=0.6)
        return (line,)

    def _column_spans(self) -> Sequence[tuple[Column, float, float]]:
        spans = []
        x = 0.0
        for column, width in zip(self.block.columns, self.widths, strict=True):
            spans.append((column, x + CELL_PADDING, width - 2 * CELL_PADDING))
            x += width
        return spans


def column_widths(block: Table, language: Language, width: float, look: PageTheme) -> list[float]:
    """Give numeric columns their natural width and divide the rest among the text columns.

    A column of short texts gets no more than the width of its longest text.
    """
    natural = [_natural_width(block, index, column, language, look) for index, column in enumerate(block.columns)]
    widths = [need if column.kind != "text" else 0.0 for need, column in zip(natural, block.columns, strict=True)]
    open_columns = [index for index, column in enumerate(block.columns) if column.kind == "text"]
    free = width - sum(widths)
    while open_columns:
        total_weight = sum(block.columns[index].weight for index in open_columns)
        shares = {index: free * block.columns[index].weight / total_weight for index in open_columns}
        fitting = [index for index in open_columns if natural[index] <= shares[index]]
        if len(fitting) == len(open_columns):
            # All columns fit: the one with the largest weight gets the remaining width.
            widest = max(open_columns, key=lambda index: block.columns[index].weight)
            for index in open_columns:
                widths[index] = natural[index]
            widths[widest] += max(free - sum(natural[index] for index in open_columns), 0.0)
            break
        if not fitting:
            # All columns wrap: each gets its share, or more if its longest word needs it.
            for index in open_columns:
                min_width = max(_longest_word_width(block, index, language, look), _MIN_COLUMN_WIDTH)
                widths[index] = max(shares[index], min_width)
            # The widest one makes up for that, with at most half of its width.
            widest = max(open_columns, key=lambda index: widths[index])
            excess = max(sum(widths) - width, 0.0)
            widths[widest] -= min(excess, widths[widest] / 2)
            break
        # Some columns fit: the others share what these leave over in the next round.
        for index in fitting:
            widths[index] = max(natural[index], _MIN_COLUMN_WIDTH)
            free -= widths[index]
        open_columns = [index for index in open_columns if index not in fitting]
    total = sum(widths)
    return [column_width * width / total for column_width in widths] if total else widths


def _longest_word_width(block: Table, index: int, language: Language, look: PageTheme) -> float:
    """Return the width of a column's longest word, up to the limit for an unbroken word."""
    style = look.style("cell")
    font = look.faces["regular"]
    longest = 0.0
    for text in _column_texts(block, index, "text", language):
        for word in text.split():
            longest = max(longest, fonts.text_width(word, font, style.fontSize))
    return min(longest + 2 * CELL_PADDING + 1, _MAX_UNBROKEN_WORD_WIDTH)


def _column_texts(block: Table, index: int, kind: ColumnKind, language: Language) -> set[str]:
    """Return the distinct texts of a column, without the headings that span all columns."""
    cells = [row.cells[index] for row in block.rows if not row.is_heading]
    return {truncate_line(format_cell(cell, kind, language), 200) for cell in cells}


def _natural_width(block: Table, index: int, column: Column, language: Language, look: PageTheme) -> float:
    """Return the width that fits a column's widest cell on one line and its header's widest word."""
    header_style = look.style("head")
    widest = max(
        (fonts.text_width(word, header_style.fontName, header_style.fontSize) for word in column.title.split(" ")),
        default=0.0,
    )
    if not block.dense:
        title_width = fonts.text_width(column.title, header_style.fontName, header_style.fontSize)
        widest = max(widest, min(title_width, _MAX_UNWRAPPED_HEADER_WIDTH))
    font = look.faces["semibold" if column.kind == "text" else "tabular-semibold"]
    size = look.style("cell").fontSize
    bar = _BAR_WIDTH + 2 * _BAR_GAP if column.kind == "share" else 0
    for text in _column_texts(block, index, column.kind, language):
        widest = max(widest, fonts.text_width(text, font, size) + bar)
    gap = 0.0
    if column.muted and column.kind != "text":
        gap += _OPERATION_GAP
    if column.kind == "money":
        gap += _AMOUNT_GAP
    return widest + 2 * CELL_PADDING + 1 + gap
