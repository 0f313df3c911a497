"""Build and edit workbooks."""

import io
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path
from typing import Any

import openpyxl
from openpyxl.chart import BarChart, Reference
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Font, PatternFill
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.datavalidation import DataValidation
from openpyxl.worksheet.table import Table

from tests.support.documents.office import recalculate_workbook
from tests.support.documents.reading import workbook_cells

D = Decimal


class EditedWorkbook:
    """A workbook that has been edited and then recalculated by LibreOffice."""

    def __init__(self, content: bytes, edit: Callable[[openpyxl.Workbook], None], folder: Path) -> None:
        self.book = openpyxl.load_workbook(io.BytesIO(content))
        edit(self.book)
        target = io.BytesIO()
        self.book.save(target)
        self.values = workbook_cells(recalculate_workbook(target.getvalue(), folder))
        self.before = workbook_cells(content)

    def named(self, name: str) -> Decimal:
        sheet, cell = resolve_defined_name(self.book, name)
        return round_to_cents(self.values[sheet].get(cell, 0))

    def label(self, sheet: str, text: str, column: str = "B") -> Decimal:
        """Return the amount in the first row of a sheet that has the given label."""
        row = next(address[1:] for address, value in self.values[sheet].items() if value == text)
        return round_to_cents(self.values[sheet].get(f"{column}{row}", 0))


def round_to_cents(value: Any) -> Decimal:
    return D(str(value)).quantize(D("0.01"))


def resolve_defined_name(book: openpyxl.Workbook, name: str) -> tuple[str, str]:
    sheet, cell = book.defined_names[name].attr_text.rsplit("!", 1)
    return sheet.strip("'").replace("''", "'"), cell.replace("$", "")


WorkbookEdit = Callable[[openpyxl.Workbook], None]


def build_template(change: WorkbookEdit | None = None) -> bytes:
    """Return a typical partner workbook template."""
    book = openpyxl.Workbook()
    sheet = book.active
    sheet.title = "Quote"
    sheet["A1"] = "Our quotation"
    sheet["A1"].font = Font(bold=True, size=20)
    sheet.merge_cells("A1:D1")
    sheet["A3"] = "To"
    sheet["A4"] = "Total"
    sheet["A5"] = "With our margin note"
    sheet["A6"] = "Date"
    sheet["B4"].number_format = '#,##0.00" EUR"'
    sheet["B5"] = "=B4*1.0"
    sheet["B6"].number_format = "dd/mm/yyyy"
    for name, cell in (("Customer", "B3"), ("total_net", "B4"), ("Offer_date", "B6"), ("Ours", "B5")):
        book.defined_names[name] = DefinedName(name, attr_text=f"Quote!${cell[0]}${cell[1]}")
    for column, header in enumerate(("Position", "Description", "Quantity", "Unit price", "Net", "Check"), start=1):
        sheet.cell(9, column, header)
    sheet["F10"] = "=C10*D10-E10"
    sheet["E10"].number_format = "0.00"
    sheet.add_table(Table(displayName="Bill", ref="A9:F11"))
    sheet.freeze_panes = "A10"
    sheet.conditional_formatting.add(
        "E10:E60", CellIsRule(operator="greaterThan", formula=["9999"], fill=PatternFill("solid", bgColor="FFCCCC"))
    )
    choice = DataValidation(type="list", formula1='"yes,no"')
    choice.add("G3")
    sheet.add_data_validation(choice)
    other = book.create_sheet("Terms")
    other["A1"] = "Our terms, untouched"
    other.protection.sheet = True
    chart = BarChart()
    chart.add_data(Reference(sheet, min_col=5, min_row=9, max_row=20))
    other.add_chart(chart, "C3")
    if change is not None:
        change(book)
    target = io.BytesIO()
    book.save(target)
    return target.getvalue()
