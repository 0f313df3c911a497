"""The sizing sheet: the basis, the table from installed to required with live formulas, and the ports."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from typing import Any

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.sizing import cluster_types, describe_redundancy, ports_table
from wizard.documents.workbook.server_blocks import write_changed_servers_warning
from wizard.documents.workbook.writer import INPUT_STYLE, WorkbookWriter, Worksheet, cell_ref
from wizard.model.results.design import Design
from wizard.model.results.sizing_basis import sizing_basis
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SIZING_LEGEND, SIZING_TITLE, UNITS, SizingColumn, SizingStep, SizingTable
from wizard.model.values.text import Text

_WIDTHS = (34, 16, 11, 16, 11, 20, 11)
_LAST_COLUMN = len(_WIDTHS) - 1
_OPERATORS = {"+": "+", "−": "-", "×": "*", "÷": "/"}
_FACTOR_FORMAT = "0.0###"
_AMOUNT_FORMAT = "#,##0.0#"
_VALUE_FORMATS = {"cores": "#,##0.0", "memory": "#,##0.0", "storage": "#,##0.00"}


def write_sizing_sheet(book: WorkbookWriter) -> None:
    """Write the sheet, with a table for each type of cluster."""
    source = replace(book.source, merge_identical_sites=True)
    offer = source.offer
    sheet = book.add_sheet(Text("Sizing"), _WIDTHS)
    write_changed_servers_warning(sheet, book, row=1, column=0)
    row = 2
    for fact in sizing_basis(offer.project, offer.assessment, offer.design):
        book.write_text(sheet, row, 0, book.render(fact.label), _quiet(book))
        book.write_across(sheet, row, range(1, len(_WIDTHS)), book.render(fact.text))
        row += 1
    if offer.design.has_nodes:
        for sites, cluster in cluster_types(source, with_standby=True):
            for table in sizing_tables(cluster, offer.assessment):
                row = _write_table(sheet, book, table, sites, row + 1)
            row = _write_ports(sheet, book, cluster, row + 1)
    book.write_across(sheet, row + 1, range(len(_WIDTHS)), book.render(SIZING_LEGEND))
    sheet.print_area(0, 0, row + 1, _LAST_COLUMN)
    sheet.set_portrait()
    book.protect_sheet(sheet)


def _quiet(book: WorkbookWriter) -> Any:
    return book.cell_format(font_color=PALETTE["quiet"], indent=1, align="left")


def _write_table(sheet: Worksheet, book: WorkbookWriter, table: SizingTable, sites: str, top: int) -> int:
    """Write a table and return the next free row."""
    book.write_text(sheet, top, 0, sites or book.render(SIZING_TITLE), book.header_format())
    # After the label, each resource has two columns on the sheet: the operand and the result.
    sheet_columns = 1 + 2 * len(table.columns)
    operand_columns = range(1, sheet_columns, 2)
    header = book.header_format(right=True)
    for left, column in zip(operand_columns, table.columns, strict=True):
        sheet.merge_range(top, left, top, left + 1, "", header)
        book.write_text(sheet, top, left, book.render(column.title), header)
    sheet.set_row(top, 18)
    result_cells: list[dict[str, str]] = [{} for _ in table.columns]
    table_rows = list(table.rows)
    for row, table_row in enumerate(table_rows, start=top + 1):
        style = {"bold": True, "bg_color": PALETTE["accent-soft"]} if table_row.is_result else {}
        for position in range(sheet_columns):
            sheet.write_blank(row, position, None, book.cell_format(**style))
        book.write_text(sheet, row, 0, book.render(table_row.label), book.cell_format(indent=1, align="left", **style))
        for left, column, step, cells in zip(
            operand_columns, table.columns, table_row.steps, result_cells, strict=True
        ):
            if step is not None:
                _write_step(sheet, book, (row, left), column, step, cells, style)
    return top + len(table_rows) + 1


def _write_step(
    sheet: Worksheet,
    book: WorkbookWriter,
    place: tuple[int, int],
    column: SizingColumn,
    step: SizingStep,
    cells: dict[str, str],
    style: dict[str, Any],
) -> None:
    """Write a step's operand and result. ``cells`` has the column's earlier results by row, and gets this one."""
    row, left = place
    unit = UNITS[column.resource]
    above = next(reversed(cells.values()), "")
    cells[step.key] = cell_ref(row, left + 1)
    if step.operator == "load":
        formula = f"={cells['required']}/{cells['available']}" if step.key == "load" else f"={float(step.value)!r}"
        book.write_formula(sheet, row, left + 1, formula, step.value, num_format="0 %", **style)
        return
    style = {"num_format": _VALUE_FORMATS[column.resource], **style}
    if step.operator in _OPERATORS:
        operand = step.operand if step.is_factor else step.operand / unit
        operand_format = _FACTOR_FORMAT if step.is_factor else _AMOUNT_FORMAT
        # The operator is part of the number format, so that the cell stays a number that can be edited.
        number_format = f'"{step.operator} "{operand_format}'
        book.write_number(sheet, row, left, operand, number_format, **INPUT_STYLE)
        formula = f"={above}{_OPERATORS[step.operator]}{cell_ref(row, left)}"
        book.write_formula(sheet, row, left + 1, formula, step.value / unit, **style)
        return
    operation = column.format_operation(step, book.source.formatter.language)
    background = {"bg_color": style["bg_color"]} if "bg_color" in style else {}
    operation_format = book.cell_format(font_color=PALETTE["quiet"], align="right", **background)
    book.write_text(sheet, row, left, operation, operation_format)
    if step.operator == "=":
        book.write_number(sheet, row, left + 1, Fraction(step.value) / unit, **{**style, **INPUT_STYLE})
    elif column.resource == "storage":
        book.write_size(sheet, row, left + 1, above, step.value / unit, **style)
        cells[step.key] = above  # The load follows from the exact figures.
    else:
        formula = f"=ROUNDUP(ROUND({above},6),0)" if step.operator == "round up" else f"={above}"
        book.write_formula(sheet, row, left + 1, formula, step.value / unit, **style)


def _write_ports(sheet: Worksheet, book: WorkbookWriter, cluster: Design, top: int) -> int:
    table = ports_table(book.source, cluster)
    for position in range(_LAST_COLUMN + 1):
        sheet.write_blank(top, position, None, book.header_format())
    titles = [column.title for column in table.columns]
    for position, title in ((0, titles[0]), (1, titles[1]), (3, titles[2])):
        book.write_text(sheet, top, position, title, book.header_format())
    for row, table_row in enumerate(table.rows, start=top + 1):
        name, ports, reason = table_row.cells
        book.write_text(sheet, row, 0, str(name))
        book.write_text(sheet, row, 1, str(ports), book.cell_format(indent=1, align="left"))
        book.write_across(sheet, row, range(3, len(_WIDTHS)), str(reason or ""))
    row = top + len(table.rows) + 1
    book.write_across(sheet, row, range(len(_WIDTHS)), describe_redundancy(book.source, cluster))
    return row + 1
