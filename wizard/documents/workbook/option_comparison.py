"""The sheet that compares the offered design with other designs."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.comparisons.option_comparison import (
    COMPARISON_LEGEND,
    COMPARISON_TITLE,
    column_titles,
    format_marked,
    printed_rows,
)
from wizard.documents.workbook.writer import MONEY_FORMAT, WorkbookWriter, Worksheet
from wizard.model.sales.option_comparison import ComparisonRow
from wizard.model.values.text import Text

_HEADER_ROW = 2
_LABEL_WIDTH = 30
_DESIGN_WIDTH = 38
_ESTIMATE_FORMAT = "#,##0"
_DIFFERENCE_FORMAT = "+#,##0;-#,##0;0"


def write_option_comparison_sheet(book: WorkbookWriter) -> None:
    """Write the comparison, if the offer has one."""
    comparison = book.source.offer.comparison
    if comparison is None:
        return
    design_widths = [_DESIGN_WIDTH] * len(comparison.columns)
    sheet = book.add_sheet(COMPARISON_TITLE, (_LABEL_WIDTH, *design_widths))
    book.write_header_row(sheet, _HEADER_ROW, [comparison.currency, *column_titles(comparison, book.source.formatter)])
    rows = printed_rows(comparison, book.source)
    for number, row in enumerate(rows, start=_HEADER_ROW + 1):
        _write_row(sheet, book, number, row)
    last = _HEADER_ROW + len(rows) + 1
    for note in (COMPARISON_LEGEND, Text("Changes on other sheets do not affect these totals."), *comparison.problems):
        last += 1
        book.write_text(sheet, last, 0, book.render(note), book.cell_format(indent=1))
    book.set_print_area(sheet, last, len(comparison.columns))
    book.protect_sheet(sheet)


def _write_row(sheet: Worksheet, book: WorkbookWriter, number: int, row: ComparisonRow) -> None:
    book.write_text(sheet, number, 0, book.render(row.label))
    for column, cell in enumerate(row.cells, start=1):
        style: dict[str, Any] = {"align": "left", "indent": 1, "bold": row.key == "price"}
        if cell.differs and not row.is_price:
            style["bg_color"] = PALETTE["accent-soft"]
        if isinstance(cell.value, Decimal):
            # The offered design keeps the cents that its totals have on the other sheets.
            total_format = MONEY_FORMAT if column == 1 else _ESTIMATE_FORMAT
            number_format = _DIFFERENCE_FORMAT if row.key == "difference" else total_format
            book.write_number(sheet, number, column, cell.value, number_format, **style)
        else:
            text = format_marked(row, cell, book.source.formatter)
            book.write_text(sheet, number, column, text, book.cell_format(text_wrap=True, **style))
