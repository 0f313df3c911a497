"""Layout of the blocks on an offer's first two pages: letter head, plain tables, lists and signature lines."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import accumulate, zip_longest

from wizard.documents import fonts
from wizard.documents.blocks import BOX, Column, Lists, Opening, Row, Signature, Table, cell_text, cut
from wizard.documents.look import TEXT_HEIGHT, TEXT_WIDTH, Look
from wizard.documents.pdf.rows import Cell, RowOfCells, Rows, Rule
from wizard.documents.pdf.tables import CELL, Links
from wizard.documents.pdf.tags import Element
from wizard.documents.pdf.words import words
from wizard.model.text import Language

_GAP, _GUTTER, _POINT = 8.0, 22.0, 4.0
_HALF = (TEXT_WIDTH - _GUTTER) / 2
_LABEL, _VALUE, _CONTACT = 80.0, 140.0, 170.0
_PEN = 36.0
"""Space for handwriting above a signature line."""
_BESIDE_HEADING = -15.0


@dataclass(frozen=True)
class Front:
    """Lays out front-page blocks under one element of the structure tree."""

    look: Look
    language: Language
    links: Links
    place: Element

    def _cell(self, x: float, width: float, parent: Element, *lines: tuple[str, str]) -> Cell:
        said = [words(text, self.look.style(style), width, element=parent.add("P")) for text, style in lines if text]
        return Cell(x, width, said)

    def _line(self, side: str, x: float = 0.0, length: float | None = None) -> Rule:
        return Rule(side, self.look.colour("line"), 0.5, x, length)

    def opening(self, block: Opening) -> Rows:
        """Lay out the sender on top, and below it the recipient next to the number and dates."""
        rows = []
        if block.sender or block.contact:
            sender = zip_longest(block.sender, ["h2"], fillvalue="")
            left = self._cell(
                0, TEXT_WIDTH - _CONTACT - _GAP, self.place, *((text, style or "cell-quiet") for text, style in sender)
            )
            contact = ((line, "quiet-right") for line in block.contact)
            right = self._cell(TEXT_WIDTH - _CONTACT, _CONTACT, self.place, *contact)
            rows.append(RowOfCells((left, right), 0, 7, rules=(self._line("below"),), bottom=True))
        lines = ((line, "body" if number else "strong") for number, line in enumerate(block.recipient))
        cells = [self._cell(0, _HALF + _GUTTER, self.place, *lines), *self._facts(block)]
        return Rows([*rows, RowOfCells(cells, 12 if rows else 0, 0)], TEXT_WIDTH, before=0, after=12)

    def _facts(self, block: Opening) -> Iterator[Cell]:
        body, down, style = self.place.add("Table").add("TBody"), 0.0, self.look.style
        for fact in block.facts:
            row = body.add("TR")
            label = words(fact.label, style("label"), _LABEL, element=row.add("TH", scope="Row"))
            value = words(fact.value, style("value-right"), _VALUE, element=row.add("TD"))
            pair = (
                Cell(TEXT_WIDTH - _LABEL - _VALUE, _LABEL, (label,), down=down),
                Cell(TEXT_WIDTH - _VALUE, _VALUE, (value,), down=down),
            )
            down = max(cell.height() for cell in pair) + 1
            yield from pair

    def lists(self, block: Lists) -> Rows:
        """Lay out lists side by side; each is read out separately."""
        width = (TEXT_WIDTH + _GUTTER) / len(block.lists) - _GUTTER
        cells, rules = [], []
        for number, (title, points) in enumerate(block.lists):
            x = number * (width + _GUTTER)
            cells.append(Cell(x, width, (words(title, self.look.style("h2"), width, element=self.place.add("H2")),)))
            items = self.place.add("L")
            for point in points:
                down = cells[-1].height() + _POINT
                rules.append(replace(self._line("within", x, width), down=down))
                cell = self._cell(x, width, items.add("LI").add("LBody"), (point, "plain"))
                cells.append(replace(cell, down=down + _POINT))
        return Rows([RowOfCells(cells, rules=rules)], TEXT_WIDTH, before=12, after=4)

    def signature(self, block: Signature) -> Rows:
        """Lay out the declaration and its signature lines, kept on one page."""
        edge, ground = 12.0, self.look.colour("surface")
        inner = TEXT_WIDTH - 2 * edge
        width = (inner + edge) / len(block.labels) - edge
        said = self._cell(edge, inner, self.place, (block.words, "plain"))
        labels = [
            self._cell(edge + number * (width + edge), width, self.place, (label, "key-label"))
            for number, label in enumerate(block.labels)
        ]
        lines = [Rule("above", self.look.colour("ink"), 0.6, cell.x, width) for cell in labels]
        rows = (
            RowOfCells((said,), 9, _PEN, ground),
            RowOfCells(labels, 3, 7, ground, lines),
            RowOfCells((self._cell(0, TEXT_WIDTH, self.place, (block.small_print, "cell-quiet")),), 6, 0),
        )
        return Rows(rows, TEXT_WIDTH, after=0, whole=True, page_height=TEXT_HEIGHT)

    def table(self, block: Table) -> Rows:
        """Lay out a plain table, with its column titles level with the preceding heading."""
        element, heads = self.place.add("Table"), []
        if any(column.title for column in block.columns):
            head, cells = element.add("THead").add("TR"), []
            for column, (x, width) in zip(block.columns, _places(block), strict=True):
                place = head.add("TH", scope="Column") if column.title else head.add("TD")
                title = words(column.title, self.look.style("quiet-right"), width, element=place, repeated=True)
                cells.append(Cell(x, width, (title,)))
            heads.append(RowOfCells(cells, _BESIDE_HEADING, 4))
        body = element.add("TBody")
        rows = [self._row(block, row, body.add("TR")) for row in block.rows]
        return Rows(rows, TEXT_WIDTH, heads=heads, before=0, after=4, page_height=TEXT_HEIGHT)

    def _row(self, block: Table, row: Row, element: Element) -> RowOfCells:
        cells = []
        for number, (x, width) in enumerate(_places(block)):
            place = element.add("TH", scope="Row") if number == block.naming else element.add("TD")
            text = cut(cell_text(row.cells[number], block.columns[number].kind, self.language), CELL)
            style = self.look.style(self._style(block.columns[number], row, text, width))
            link = self.links.known(row.links[number]) if text and number < len(row.links) else None
            if number == block.noted and row.note:
                below = self.look.style("cell-quiet" if link is None else "cell-group")
                first = words(text, style, width, element=place.add("P"))
                cells.append(Cell(x, width, (first, words(row.note, below, width, element=place.add("P"), link=link))))
            else:
                cells.append(Cell(x, width, (words(text, style, width, element=place, link=link),)))
        # If the first column labels groups of rows, the rule crosses it only between groups.
        grouped = block.columns[0].strong and not row.cells[0] and row.role == "body"
        line = self._line("above", cells[1].x if grouped else 0.0)
        return RowOfCells(cells, 3, 3.4, rules=(line,), bottom=row.role == "lead", glued=row.role == "total")

    def _style(self, column: Column, row: Row, text: str, width: float) -> str:
        if text == BOX:
            return "box"
        if column.kind == "text":
            return (
                "plain-strong" if row.role == "total" or column.strong else "plain-quiet" if column.quiet else "plain"
            )
        large = self.look.style("price")
        if row.role == "lead" and fonts.width(text, large.fontName, large.fontSize) <= width:
            return "price"
        return "plain-figure" if row.role == "body" else "plain-figure-strong"


def _places(block: Table) -> list[tuple[float, float]]:
    """Return each column's x and width from the weights alone, so that stacked tables share one grid."""
    unit = (TEXT_WIDTH + _GAP) / sum(column.weight for column in block.columns)
    widths = [column.weight * unit for column in block.columns]
    return [(x, width - _GAP) for x, width in zip(accumulate(widths, initial=0.0), widths, strict=False)]
