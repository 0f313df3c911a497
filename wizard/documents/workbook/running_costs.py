"""The yearly costs sheet: bill totals, energy and cost increases, all as live formulas."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from wizard.documents.drawings.costs import COST_COLOURS
from wizard.documents.drawings.scene import PALETTE
from wizard.documents.workbook.bill import BillReferences
from wizard.documents.workbook.group_totals import GroupTotalCells, write_group_totals
from wizard.documents.workbook.writer import (
    INPUT_STYLE,
    MONEY_FORMAT,
    NUMBER_FORMAT,
    WorkbookWriter,
    Worksheet,
    cell_ref,
)
from wizard.model.commercial import CostItem
from wizard.model.money import ZERO
from wizard.model.running import ONE_OFF_COST_HEADINGS, RECURRING_COST_HEADINGS, CostRow, YearlyCosts
from wizard.model.text import Text

_LABEL_COLUMN, _FIRST_YEAR_COLUMN = 0, 1
_FIRST_INPUT_ROW = 1
_PROTECTION_OPTIONS = {"format_columns": True, "format_rows": True}


class _CostSheet:
    """State of the yearly costs sheet while it is written."""

    def __init__(
        self, sheet: Worksheet, book: WorkbookWriter, costs: YearlyCosts, group_totals: GroupTotalCells
    ) -> None:
        self.sheet, self.book, self.costs, self.shares = sheet, book, costs, group_totals
        self.input_cells: dict[str, str] = {}
        """Cell references by input name."""
        self.rows: dict[str, int] = {}
        """Row numbers by cost key."""
        self.last_year_column = costs.years
        """The total is in the next column."""

    def year_range(self, row: int) -> str:
        """Return the range of a row's yearly cells."""
        return f"{cell_ref(row, _FIRST_YEAR_COLUMN)}:{cell_ref(row, self.last_year_column)}"

    def write_row_total(self, row: int, total: Decimal, **style: object) -> None:
        """Write a row's total over all years."""
        self.book.write_formula(
            self.sheet, row, self.last_year_column + 1, f"=SUM({self.year_range(row)})", total, **style
        )

    def register_inputs(self, cost: CostRow, row: int, watts: str = "watts") -> None:
        """Register this sheet's cells as the inputs of a cost row's calculation."""
        if cost.calculation is None:
            return
        name, inputs, index = self.book.quoted_sheet_name(self.sheet), cost.calculation.inputs, self.book.cell_index
        for year, amount in enumerate(inputs.get("years", ())):
            index.register_input(amount, f"{name}!{cell_ref(row, _FIRST_YEAR_COLUMN + year, True, True)}")
        if cost.key == "energy":
            index.register_input(inputs["rise"], f"1+{name}!{self.input_cells['rise']}/100")
            for input_name, cell in (("pue", "pue"), ("price", "price"), ("watts", watts)):
                index.register_input(inputs[input_name], f"{name}!{self.input_cells[cell]}")


def write_running_costs_sheet(book: WorkbookWriter, bill_refs: BillReferences) -> None:
    """Write the inputs, a row per cost category, the totals and a chart."""
    costs = book.source.offer.costs
    if costs is None or not costs.rows:
        return
    sheet = book.add_sheet(Text("Cost over the years"), (44, *[14] * (costs.years + 1), 3, 16, 16, 9))
    header_row = _FIRST_INPUT_ROW + len(_input_rows(book, costs)) + 1
    cost_sheet = _CostSheet(sheet, book, costs, write_group_totals(sheet, book, bill_refs, header_row, costs.years + 3))
    _write_inputs(cost_sheet)
    titles = [book.render(Text("Cost, net ({currency})", currency=book.source.offer.currency))]
    titles += [book.render(Text("Year {n}", n=year + 1)) for year in range(costs.years)]
    for column, title in enumerate([*titles, book.render(Text("Total"))]):
        book.write_text(sheet, header_row, column, title, book.header_format(right=column >= _FIRST_YEAR_COLUMN))
    row = first = header_row + 1
    for cost in costs.rows:
        _write_cost_row(cost_sheet, cost, row)
        row += 1
    _write_total_row(cost_sheet, Text("Total"), costs.rows, first, row)
    total_row, row = row, row + 1
    if costs.today:
        row = _write_status_quo(cost_sheet, row + 1, total_row)
    for assumption in costs.assumptions:
        book.write_text(
            sheet, row + 1, _LABEL_COLUMN, book.render(assumption), book.cell_format(font_color=PALETTE["quiet"])
        )
        row += 1
    _write_chart(cost_sheet, header_row, first, row + 2)
    sheet.print_area(0, 0, max(row + 20, header_row + len(bill_refs.group_totals) + 2), costs.years + 5)
    sheet.fit_to_pages(1, 1)
    sheet.freeze_panes(header_row + 1, 1)
    sheet.protect("", _PROTECTION_OPTIONS)


def _input_rows(book: WorkbookWriter, costs: YearlyCosts) -> list[tuple[str, Text, Decimal | int]]:
    inputs: list[tuple[str, Text, Decimal | int]] = [
        ("watts", Text("Typical power draw (W)"), costs.watts),
        ("price", Text("Price per kWh ({currency})", currency=book.source.offer.currency), costs.kwh_price),
        ("pue", Text("Server room PUE"), costs.pue),
        ("rise", Text("Annual increase in recurring costs (%)"), costs.rise_percent),
        ("life", Text("Hardware service life (years)"), costs.life_years),
    ]
    if costs.today and costs.today_watts:
        inputs.append(("today", Text("Power draw of existing machines (W)"), costs.today_watts))
    return inputs + [("kept", cost.text, cost.amounts[0]) for cost in costs.rows if cost.key == "today"]


def _write_inputs(cost_sheet: _CostSheet) -> None:
    book, sheet = cost_sheet.book, cost_sheet.sheet
    for row, (name, label, value) in enumerate(_input_rows(book, cost_sheet.costs), start=_FIRST_INPUT_ROW):
        book.write_text(sheet, row, _LABEL_COLUMN, book.render(label))
        if name == "watts":
            book.write_calculated(sheet, row, _FIRST_YEAR_COLUMN, value, NUMBER_FORMAT, **INPUT_STYLE)
        else:
            book.write_number(sheet, row, _FIRST_YEAR_COLUMN, value, NUMBER_FORMAT, **INPUT_STYLE)
        cost_sheet.input_cells[name] = cell_ref(row, _FIRST_YEAR_COLUMN, True, True)
        book.define_name(sheet, f"Costs_{name}", row, _FIRST_YEAR_COLUMN)


def _write_cost_row(cost_sheet: _CostSheet, cost: CostRow, row: int) -> None:
    book, sheet, group_totals = cost_sheet.book, cost_sheet.sheet, cost_sheet.shares
    cost_sheet.rows[cost.key] = row
    book.write_text(sheet, row, _LABEL_COLUMN, book.render(cost.text))
    yearly = group_totals.sum_formula(RECURRING_COST_HEADINGS.get(cost.key, ()), "year")
    once = group_totals.sum_formula(ONE_OFF_COST_HEADINGS.get(cost.key, ()), "once")
    if cost.key == "energy":
        yearly = _energy_formula(cost_sheet, "watts")
    elif cost.key == "today":
        yearly = cost_sheet.input_cells["kept"]
    cost_sheet.register_inputs(cost, row)
    for year, amount in enumerate(cost.amounts):
        column = _FIRST_YEAR_COLUMN + year
        if cost.key == "expansion" or (book.source.offer.packaged and cost.key in ("hardware", "replacement")):
            # The amount comes from another sizing, or from prices that are not in the workbook.
            book.write_number(sheet, row, column, amount, MONEY_FORMAT, **INPUT_STYLE)
            continue
        if cost.key == "replacement":
            hardware_cell = (
                cell_ref(cost_sheet.rows["hardware"], _FIRST_YEAR_COLUMN) if "hardware" in cost_sheet.rows else "0"
            )
            formula = f"IF(MOD({year},{cost_sheet.input_cells['life']})=0,{hardware_cell},0)" if year else "0"
        else:
            parts = [_escalated_formula(cost_sheet, yearly, year)] if yearly else []
            parts += [once] if once and year == 0 else []
            formula = "+".join(parts) or "0"
        book.write_formula(sheet, row, column, f"={formula}", amount)
    cost_sheet.write_row_total(row, cost.total)


def _escalated_formula(cost_sheet: _CostSheet, amount: str, year: int) -> str:
    return f"ROUND(({amount})*(1+{cost_sheet.input_cells['rise']}/100)^{year},2)"


def _energy_formula(cost_sheet: _CostSheet, watts: str) -> str:
    return (
        f"{cost_sheet.input_cells[watts]}*24*365/1000*{cost_sheet.input_cells['pue']}*{cost_sheet.input_cells['price']}"
    )


def _write_total_row(cost_sheet: _CostSheet, title: Text, rows: Sequence[CostRow], first: int, row: int) -> None:
    style = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]}
    book, sheet, costs = cost_sheet.book, cost_sheet.sheet, cost_sheet.costs
    book.write_text(sheet, row, _LABEL_COLUMN, book.render(title), book.cell_format(bold=True, indent=1, align="left"))
    for year in range(costs.years):
        column = _FIRST_YEAR_COLUMN + year
        formula = f"=SUM({cell_ref(first, column)}:{cell_ref(row - 1, column)})" if row > first else "=0"
        book.write_formula(sheet, row, column, formula, costs.in_year(tuple(rows), year), **style)
    cost_sheet.write_row_total(row, sum((cost.total for cost in rows), ZERO), **style)


def _write_status_quo(cost_sheet: _CostSheet, row: int, total_row: int) -> int:
    """Write the customer's current costs and the savings."""
    book, sheet, costs = cost_sheet.book, cost_sheet.sheet, cost_sheet.costs
    strong = book.cell_format(bold=True, indent=1, align="left")
    book.write_text(sheet, row, _LABEL_COLUMN, book.render(Text("Status quo")), strong)
    for number, title in enumerate((Text("Per year, net"), Text("One-off, net"), Text("In year"))):
        book.write_text(
            sheet, row, cost_sheet.last_year_column + 3 + number, book.render(title), book.header_format(right=True)
        )
    first = row = row + 1
    items: Iterable[CostItem | None] = (*book.source.offer.project.offer.costs.today, None)
    for cost, item in zip(costs.today, items, strict=False):
        book.write_text(sheet, row, _LABEL_COLUMN, book.render(cost.text))
        _write_status_quo_row(cost_sheet, cost, item, row)
        cost_sheet.write_row_total(row, cost.total)
        row += 1
    _write_total_row(cost_sheet, Text("Total, status quo"), costs.today, first, row)
    book.write_text(sheet, row + 1, _LABEL_COLUMN, book.render(Text("Savings")), strong)
    saved = [costs.in_year(costs.today, year) - costs.in_year(costs.rows, year) for year in range(costs.years)]
    for year, amount in enumerate([*saved, sum(saved, ZERO)]):
        column = _FIRST_YEAR_COLUMN + year
        book.write_formula(
            sheet, row + 1, column, f"={cell_ref(row, column)}-{cell_ref(total_row, column)}", amount, bold=True
        )
    return row + 2


def _write_status_quo_row(cost_sheet: _CostSheet, cost: CostRow, item: CostItem | None, row: int) -> None:
    """Write a row of current costs, with its editable yearly and one-off amounts to the right."""
    book, sheet = cost_sheet.book, cost_sheet.sheet
    yearly, once, due_year = (
        cell_ref(row, cost_sheet.last_year_column + 3 + number, False, True) for number in range(3)
    )
    cost_sheet.register_inputs(cost, row, "today")
    if item is not None:
        book.write_number(sheet, row, cost_sheet.last_year_column + 3, item.per_year_net, MONEY_FORMAT, **INPUT_STYLE)
        book.write_number(sheet, row, cost_sheet.last_year_column + 4, item.once_net, MONEY_FORMAT, **INPUT_STYLE)
        book.write_number(sheet, row, cost_sheet.last_year_column + 5, item.in_year, NUMBER_FORMAT, **INPUT_STYLE)
    for year, amount in enumerate(cost.amounts):
        escalated = _escalated_formula(
            cost_sheet, _energy_formula(cost_sheet, "today") if item is None else yearly, year
        )
        formula = escalated if item is None else f"{escalated}+IF({due_year}={year + 1},{once},0)"
        book.write_formula(sheet, row, _FIRST_YEAR_COLUMN + year, f"={formula}", amount)


def _write_chart(cost_sheet: _CostSheet, header_row: int, first: int, row: int) -> None:
    """Add a native stacked column chart that follows the cost cells."""
    book, sheet, costs = cost_sheet.book, cost_sheet.sheet, cost_sheet.costs
    chart = book.file.add_chart({"type": "column", "subtype": "stacked"})
    name = sheet.get_name()
    for line, cost in enumerate(costs.rows, start=first):
        colour = PALETTE[COST_COLOURS[cost.key]]
        chart.add_series(
            {
                "name": [name, line, _LABEL_COLUMN],
                "categories": [name, header_row, _FIRST_YEAR_COLUMN, header_row, costs.years],
                "values": [name, line, _FIRST_YEAR_COLUMN, line, costs.years],
                "gap": 70,
                "fill": {"color": colour},
            }
        )
    chart.set_title({"name": book.render(Text("Multi-year costs")), "name_font": {"size": 11}})
    chart.set_legend({"position": "bottom"})
    chart.set_y_axis({"num_format": "#,##0"})
    chart.set_size({"width": 760, "height": 300})
    alt_text = book.render(Text("Costs per year by type, stacked"))
    sheet.insert_chart(row, 0, chart, {"description": alt_text, "object_position": 1})
