"""Sums over parts of the bill that stay right when the reader inserts or deletes a row.

A range grows only by a row that is inserted between its ends, so it has to reach from one title to the next. But a sum
must not contain its own cell. These formulas therefore count the rows down to each title, and sum what lies between.
"""

from __future__ import annotations

from xlsxwriter.utility import xl_col_to_name  # type: ignore[import-untyped]

from wizard.documents.workbook.bill_columns import OFFERED_ROW, SUM_ROW, BillColumn


def block_sum(column: BillColumn, title_row: int, next_title_row: int) -> str:
    """Return a formula that sums the items below a title."""
    first = f"{_row_number(title_row)}+1"
    last = _row_number(next_title_row)
    return f'SUMIFS({_cells(column, first, last)},{_cells(BillColumn.ROW_TYPE, first, last)},"<>{SUM_ROW}")'


def added_rows_sum(column: BillColumn, row_above: int, row_below: int) -> str:
    """Return a formula that sums the rows that the reader has added between two rows."""
    first = f"{_row_number(row_above)}+1"
    last = f"{_row_number(row_below)}-1"
    row_types = _cells(BillColumn.ROW_TYPE, first, last)
    added = f'SUMIFS({_cells(column, first, last)},{row_types},"<>{OFFERED_ROW}")'
    return f"IF({first}>{last},0,{added})"


def server_parts_sum(title_row: int, next_title_row: int) -> str:
    """Return a formula that sums the parts of a block's servers and the rows added to it, but not its spares."""
    amounts = BillColumn.ONCE.cells(title_row, next_title_row)
    row_types = BillColumn.ROW_TYPE.cells(title_row, next_title_row)
    shares = BillColumn.PER_SERVER.cells(title_row, next_title_row)
    parts = f'SUMIFS({amounts},{row_types},"{OFFERED_ROW}",{shares},">=0")'
    added = f'SUMIFS({amounts},{row_types},"<>{OFFERED_ROW}",{row_types},"<>{SUM_ROW}")'
    return f"{parts}+{added}"


def _row_number(row: int) -> str:
    # Unlike ROW of a single cell, this is no error after that row is deleted.
    return f"ROWS({BillColumn.POSITION.cells(0, row)})"


def _cells(column: BillColumn, first: str, last: str) -> str:
    letters = xl_col_to_name(column, col_abs=True)
    return f"INDEX({letters}:{letters},{first}):INDEX({letters}:{letters},{last})"
