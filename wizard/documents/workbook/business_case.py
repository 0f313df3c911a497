"""The business case sheet: result, totals, inputs and the cumulative costs, all as live formulas."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.documents.drawings.payback import MOVING, STAYING, payback_title
from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.business_case import CASE_TITLE, COST_BASIS_LABELS
from wizard.documents.workbook.cost_inputs import (
    PaymentCells,
    case_input_labels,
    cost_formula,
    write_inputs,
    write_titles,
)
from wizard.documents.workbook.writer import INTEGER_FORMAT, WorkbookWriter, Worksheet, absolute_range, cell_ref
from wizard.model.sales.running_costs import BusinessCase, YearlyCosts
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

_TABLE_ROW = 5
_CHART_COLUMN = 6


@dataclass(frozen=True)
class SideCells:
    """The cells of staying or of moving on the yearly costs sheet."""

    sheet: str
    first_row: int
    payments: Sequence[PaymentCells]

    def month_formula(self, month: str) -> str:
        """Return the formula for the cost in the month that a cell holds."""
        amount = self._payments_range(1)
        first = self._payments_range(2)
        last = self._payments_range(3)
        interval = self._payments_range(4)
        # A one-off payment has the interval 0, by which MOD cannot divide.
        divisor = f"{interval}+({interval}=0)"
        is_due = f"({first}<={month})*({last}>={month})*(MOD({month}-{first},{divisor})=0)"
        # A yearly amount has the interval 1: it is paid in twelfths, and rises every year.
        monthly_share = f"(1+Costs_rise/100)^INT(({month}-1)/12)/12"
        return f"SUMPRODUCT({amount}*{is_due}*(({interval}<>1)+({interval}=1)*{monthly_share}))"

    def _payments_range(self, column: int) -> str:
        return f"{self.sheet}!{absolute_range(self.payments[0].row, self.payments[-1].row, column)}"

    def renewal_formula(self, years: int) -> str:
        """Return the formula for all that depends on the price of the renewal."""
        payments = [cells for cells in self.payments if "renewal" in cells.payment.names]
        return "+".join(cost_formula(payments, year, f"{self.sheet}!") for year in range(years))


def write_business_case_sheet(book: WorkbookWriter, costs: YearlyCosts, staying: SideCells, moving: SideCells) -> None:
    """Write the sheet if the offer has a business case."""
    case = costs.case
    if case is None:
        return
    sheet = book.add_sheet(CASE_TITLE, (52, 14, 14, 14, 14, 3))
    total_row = _write_totals(book, sheet, costs, staying, moving)
    write_titles(book, sheet, total_row + 2, (Text("Assumptions"), Text("Value")))
    header = write_inputs(book, sheet, costs.inputs, case_input_labels(costs), total_row + 3) + 1
    _write_months(book, sheet, case, header, staying, moving)
    payback = _payback_formula(first_row=header + 1, last_row=header + len(case.moving) - 1)
    results: list[tuple[str, Text, str, float | None]] = [
        ("saving", Text("Savings"), f"{cell_ref(total_row, 1)}-{cell_ref(total_row, 3)}", float(case.saving)),
        ("payback", Text("Payback month"), payback, case.payback_month),
    ]
    if "cores" in costs.inputs:
        avoided = f"MAX({staying.renewal_formula(costs.years)}-({moving.renewal_formula(costs.years)}),0)"
        price = f'IFERROR(MAX(INT(Costs_renewal/Costs_cores*(1-Costs_saving/{avoided}))+1,0),"–")'
        results.append(("break_even", Text("Break-even VMware price per core and year"), price, case.break_even_price))
    style = book.cell_format(num_format=INTEGER_FORMAT, align="right", bold=True)
    for row, (name, label, formula, value) in enumerate(results, start=1):
        book.write_text(sheet, row, 0, book.render(label))
        sheet.write_formula(row, 1, f"={formula}", style, "–" if value is None else value)
        book.define_name(sheet, f"Costs_{name}", row, 1)
    _write_chart(book, sheet, header, len(case.moving))
    sheet.freeze_panes(len(results) + 1, 0)
    sheet.print_area(0, 0, header - 1, _CHART_COLUMN + 8)
    book.protect_sheet(sheet)


def _payback_formula(first_row: int, last_row: int) -> str:
    """Return the formula for the month after the last one in which moving has cost more than staying."""
    months = f"{cell_ref(first_row, 0)}:{cell_ref(last_row, 0)}"
    staying = f"{cell_ref(first_row, 1)}:{cell_ref(last_row, 1)}"
    moving = f"{cell_ref(first_row, 2)}:{cell_ref(last_row, 2)}"
    last_dearer_month = f"SUMPRODUCT(MAX((ROUND({moving},2)>ROUND({staying},2))*{months}))"
    return f'IF(Costs_saving>0,{last_dearer_month}+1,"–")'


def _write_totals(
    book: WorkbookWriter, sheet: Worksheet, costs: YearlyCosts, staying: SideCells, moving: SideCells
) -> int:
    title = Text("Cost, net ({currency})", currency=book.source.offer.currency)
    write_titles(book, sheet, _TABLE_ROW, (title, STAYING, Text(""), MOVING, Text("")))
    first = _TABLE_ROW + 1
    end = first + len(costs.rows)
    for row, cost in enumerate(costs.rows, start=first):
        book.write_text(sheet, row, 0, book.render(cost.text))
    book.write_text(sheet, end, 0, book.render(Text("Total")))
    for column, side, rows in ((1, staying, costs.today), (3, moving, costs.rows)):
        for number, cost in enumerate(rows):
            formula = f"={side.sheet}!{cell_ref(side.first_row + number, costs.years + 1)}"
            book.write_formula(sheet, first + number, column, formula, cost.total, num_format=INTEGER_FORMAT)
            if not cost.is_empty:
                book.write_text(sheet, first + number, column + 1, book.render(COST_BASIS_LABELS[cost.basis]))
        formula = f"=SUM({cell_ref(first, column)}:{cell_ref(end - 1, column)})"
        total = sum((cost.total for cost in rows), ZERO)
        book.write_formula(sheet, end, column, formula, total, num_format=INTEGER_FORMAT, bold=True, top=1)
    return end


def _write_months(
    book: WorkbookWriter, sheet: Worksheet, case: BusinessCase, header: int, staying: SideCells, moving: SideCells
) -> None:
    write_titles(book, sheet, header, (Text("Cumulative cost at the end of month"), STAYING, MOVING))
    for month in range(len(case.moving)):
        row = header + 1 + month
        book.write_number(sheet, row, 0, month + 1, INTEGER_FORMAT, align="left", indent=1)
        for column, side, amounts in ((1, staying, case.staying), (2, moving, case.moving)):
            cost_so_far = cell_ref(row - 1, column) if month > 0 else "0"
            formula = f"={cost_so_far}+{side.month_formula(cell_ref(row, 0))}"
            book.write_formula(sheet, row, column, formula, amounts[month], num_format=INTEGER_FORMAT)


def _write_chart(book: WorkbookWriter, sheet: Worksheet, header: int, months: int) -> None:
    chart = book.file.add_chart({"type": "line"})
    name = sheet.get_name()
    title = payback_title(book.source.formatter)
    for column, colour, width in ((1, PALETTE["quiet"], 1.25), (2, PALETTE["accent"], 2.5)):
        chart.add_series(
            {
                "name": [name, header, column],
                "categories": [name, header + 1, 0, header + months, 0],
                "values": [name, header + 1, column, header + months, column],
                "line": {"color": colour, "width": width},
            }
        )
    chart.set_title({"name": title, "name_font": {"size": 11}})
    chart.set_legend({"position": "bottom"})
    chart.set_x_axis({"interval_unit": MONTHS_PER_YEAR, "interval_tick": MONTHS_PER_YEAR})
    chart.set_y_axis({"num_format": INTEGER_FORMAT, "major_gridlines": {"visible": False}})
    chart.set_size({"width": 540, "height": 320})
    sheet.insert_chart(_TABLE_ROW, _CHART_COLUMN, chart, {"description": title, "object_position": 1})
