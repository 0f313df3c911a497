"""The sheets on existing servers: how long they suffice unchanged, and the options for extending them."""

from __future__ import annotations

from decimal import Decimal

from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.technical.existing_servers import (
    RUNWAY_HEADINGS,
    extension_options_chapter,
    format_runway_end,
    runway_resource_label,
)
from wizard.documents.workbook.writer import MONEY_FORMAT, WorkbookWriter, Worksheet
from wizard.model.results.runway import ResourceRunway
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, TIB

_HEADER_ROW = 2
_UNITS = {
    "cores": (1, ""),
    "memory": (GIB, " (GiB)"),
    "gpu": (GIB, " (GiB)"),
    "storage": (TIB, " (TiB)"),
    "backup": (TIB, " (TiB)"),
}


def write_existing_server_sheets(book: WorkbookWriter) -> None:
    """Write the sheets that only a design with retained servers has."""
    verdict = book.source.existing_verdict
    if verdict is not None and verdict.lasting:
        _write_outlook(book, verdict.lasting)
    if not book.source.offer.check_only and book.source.has_chapter("topologies"):
        _write_extension_options(book)


def _write_outlook(book: WorkbookWriter, runways: tuple[ResourceRunway, ...]) -> None:
    sheet = book.add_sheet(Text("Existing servers"), (52, 18, 18, 18, 22))
    row = _HEADER_ROW
    book.write_text(sheet, 1, 0, book.render(Text("Capacity outlook without changes")), book.cell_format())
    book.write_header_row(sheet, row, [book.render(title) for title in RUNWAY_HEADINGS], (1, 2, 3))
    for runway in runways:
        for pool in runway.stated_pools:
            row += 1
            _write_runway(sheet, book, row, pool)
    book.set_print_area(sheet, row, len(RUNWAY_HEADINGS) - 1)
    book.protect_sheet(sheet)


def _write_runway(sheet: Worksheet, book: WorkbookWriter, row: int, runway: ResourceRunway) -> None:
    unit, unit_suffix = _UNITS[runway.resource]
    book.write_text(sheet, row, 0, runway_resource_label(runway, book.source) + unit_suffix)
    for column, figure in enumerate((int(runway.today), runway.needed, runway.available), start=1):
        if unit > 1:
            book.write_calculated_size(sheet, row, column, figure, unit)
        else:
            book.write_calculated(sheet, row, column, figure)
    book.write_text(sheet, row, len(RUNWAY_HEADINGS) - 1, format_runway_end(runway, book.source))


def _write_extension_options(book: WorkbookWriter) -> None:
    # The sheet shows the introduction and the table of the offer's chapter, if there is such a chapter.
    match list(extension_options_chapter(book.source)):
        case [_, Paragraph(intro), Table(columns, rows)]:
            sheet = book.add_sheet(Text("Comparison of the options"), (46, 60, 26, 20))
            last = len(columns) - 1
            book.write_text(sheet, 1, 0, intro, book.cell_format())
            book.write_header_row(sheet, _HEADER_ROW, [column.title for column in columns], (last,))
            for row, table_row in enumerate(rows, start=_HEADER_ROW + 1):
                for column, cell in enumerate(table_row.cells):
                    if isinstance(cell, Decimal):
                        book.write_calculated(sheet, row, column, cell, MONEY_FORMAT)
                    else:
                        book.write_text(sheet, row, column, str(cell))
            book.set_print_area(sheet, _HEADER_ROW + len(rows), last)
            book.protect_sheet(sheet)
