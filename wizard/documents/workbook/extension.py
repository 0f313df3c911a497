"""The sheets of an extension offer: the runway before and after the extension, and the alternatives."""

from __future__ import annotations

from decimal import Decimal

from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.extension import ways_chapter
from wizard.documents.offer.standing import LASTING_TITLES, resource_words, until_words
from wizard.documents.workbook.styles import MONEY, Book, Worksheet
from wizard.model.existing import Extension, Lasting
from wizard.model.text import Text
from wizard.model.units import GIB, TIB

_HEAD = 2
_UNITS = {"cores": (1, ""), "memory": (GIB, " (GiB)"), "storage": (TIB, " (TiB)")}


def write_extension(book: Book, way: Extension) -> None:
    """Write the sheets that replace a new design's capacity and network sheets."""
    if way.lasting:
        _write_capacity(book, way)
    if not book.source.offer.check_only and not book.source.bid:
        _write_ways(book)


def _write_capacity(book: Book, way: Extension) -> None:
    sheet, row = book.sheet(Text("Capacity"), (52, 18, 18, 18, 22)), _HEAD
    book.heads(sheet, row, [book.say(title) for title in LASTING_TITLES], (1, 2, 3))
    before = book.source.standing.lasting
    for title, lasting in (
        (Text("Capacity outlook without changes"), before),
        (Text("Capacity outlook after the extension"), () if way.lasting == before else way.lasting),
    ):
        if lasting:
            row += 1
            book.text(sheet, row, 0, book.say(title), book.format(bold=True, indent=1, align="left"))
        for one in lasting:
            row += 1
            _write_lasting(sheet, book, row, one)
    sheet.print_area(0, 0, row, len(LASTING_TITLES) - 1)
    book.guard(sheet)


def _write_lasting(sheet: Worksheet, book: Book, row: int, one: Lasting) -> None:
    unit, named = _UNITS[one.resource]
    book.text(sheet, row, 0, resource_words(one, book.source) + named)
    for column, figure in enumerate((int(one.today), one.needed, one.available), start=1):
        book.calculated(sheet, row, column, figure, "#,##0.##", unit)
    book.text(sheet, row, len(LASTING_TITLES) - 1, until_words(one, book.source))


def _write_ways(book: Book) -> None:
    match list(ways_chapter(book.source)):
        case [_, Paragraph(words), Table(columns, rows)]:
            sheet, last = book.sheet(Text("The ways compared"), (46, 60, 26, 20)), len(columns) - 1
            book.text(sheet, 1, 0, words, book.format())
            book.heads(sheet, _HEAD, [column.title for column in columns], (last,))
            for row, one in enumerate(rows, start=_HEAD + 1):
                for column, cell in enumerate(one.cells):
                    if isinstance(cell, Decimal):
                        book.calculated(sheet, row, column, cell, MONEY)
                    else:
                        book.text(sheet, row, column, str(cell))
            sheet.print_area(0, 0, _HEAD + len(rows), last)
            book.guard(sheet)
