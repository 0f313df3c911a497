"""The internal costing sheet: cost, margin and markup per bill line. Customer workbooks never contain it."""

from __future__ import annotations

from decimal import Decimal

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.workbook.bill import BillReferences
from wizard.documents.workbook.bill_columns import BillColumn
from wizard.documents.workbook.writer import (
    INPUT_STYLE,
    MONEY_FORMAT,
    NUMBER_FORMAT,
    WorkbookWriter,
    Worksheet,
    cell_ref,
)
from wizard.model.sales.offer import Costing, LineCost
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

(
    _POSITION,
    _DESCRIPTION,
    _QUANTITY,
    _LIST_PRICE,
    _PURCHASE_PRICE,
    _SELLING_PRICE,
    _COST,
    _NET,
    _MARGIN,
    _MARGIN_PERCENT,
    _MARKUP_PERCENT,
    _PERIOD,
) = range(12)
_WIDTHS = (11, 38, 9, 13, 14, 14, 15, 15, 15, 12, 12, 10)
_HEADER_ROW = 2


def write_costing_sheet(book: WorkbookWriter, bill_refs: BillReferences) -> None:
    """Write the costing sheet, in the internal view only."""
    costing = book.source.offer.costing
    if costing is None or not book.source.is_internal:
        return
    sheet = book.add_sheet(Text("Internal costing"), book.narrowed_to_page(_WIDTHS))
    titles = (
        Text("Item"),
        Text("Description"),
        Text("Quantity"),
        Text("List price"),
        Text("Purchase price"),
        Text("Selling price"),
        Text("Cost, net"),
        Text("Revenue, net"),
        Text("Margin"),
        Text("Margin in %"),
        Text("Markup in %"),
        Text("Unit"),
    )
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title in titles], range(_QUANTITY, _PERIOD))
    for row, line in enumerate(costing.lines, start=_HEADER_ROW + 1):
        _write_line(sheet, book, line, row, bill_refs)
    row = _HEADER_ROW + len(costing.lines) + 2
    _write_totals(sheet, book, costing, row, bill_refs)
    _write_remarks(sheet, book, costing, row + 2)


def _write_totals(
    sheet: Worksheet, book: WorkbookWriter, costing: Costing, row: int, bill_refs: BillReferences
) -> None:
    """Write the cost, revenue and margin over the term, for the lines whose cost is known."""
    label_format = book.cell_format(bold=True, indent=1, align="left")
    book.write_text(sheet, row, _DESCRIPTION, book.render(Text("after all discounts")), label_format)
    groups = {line.position: line.group for line in book.source.offer.lines}
    costs = []
    costed_revenues = []
    all_revenues = []
    for line_row, line in enumerate(costing.lines, start=_HEADER_ROW + 1):
        if not line.counted:
            continue
        term_factor = f"*{bill_refs.years}" if line.per == "year" else ""
        discount_factor = _group_discount_factor(groups[line.position], bill_refs)
        revenue = f"{cell_ref(line_row, _NET)}{term_factor}{discount_factor}"
        all_revenues.append(revenue)
        if line.cost_net is not None:
            costs.append(f"{cell_ref(line_row, _COST)}{term_factor}")
            costed_revenues.append(revenue)
    cost = "+".join(costs) or "0"
    costed_revenue = "+".join(costed_revenues) or "0"
    total_revenue = "+".join([*all_revenues, bill_refs.added_net()])
    # The bill's total is after the offer discount, so a share of it includes that discount.
    net = f"=IF(({total_revenue})=0,0,ROUND(({costed_revenue})*{bill_refs.total}/({total_revenue}),2))"
    margin = f"={cell_ref(row, _NET)}-{cell_ref(row, _COST)}"
    strong = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]}
    book.write_formula(sheet, row, _COST, f"={cost}", costing.cost_net, **strong)
    book.write_formula(sheet, row, _NET, net, costing.net, **strong)
    book.write_formula(sheet, row, _MARGIN, margin, costing.margin_net, **strong)
    if costing.margin_percent is not None:
        formula = _percent_formula(cell_ref(row, _MARGIN), cell_ref(row, _NET))
        book.write_formula(sheet, row, _MARGIN_PERCENT, formula, costing.margin_percent)


def _group_discount_factor(group: str, bill_refs: BillReferences) -> str:
    """Return the formula factor for a line's group discount; the offer discount affects all lines equally."""
    percent = bill_refs.discount_ranges[group].percent
    return "" if percent is None else f"*(100-{percent})/100"


def _write_line(sheet: Worksheet, book: WorkbookWriter, line: LineCost, row: int, bill_refs: BillReferences) -> None:
    render = book.source.formatter.render
    book.write_text(sheet, row, _POSITION, line.position)
    book.write_text(sheet, row, _DESCRIPTION, render(line.text))
    book.write_number(sheet, row, _LIST_PRICE, line.list_net, MONEY_FORMAT)
    book.write_number(sheet, row, _PURCHASE_PRICE, line.purchase_net, MONEY_FORMAT, **INPUT_STYLE)
    linked_columns: tuple[tuple[int, BillColumn, Decimal, str], ...] = (
        (_QUANTITY, BillColumn.QUANTITY, line.quantity, NUMBER_FORMAT),
        (_SELLING_PRICE, BillColumn.UNIT_PRICE, line.unit_net, MONEY_FORMAT),
    )
    for column, bill_column, value, number_format in linked_columns:
        cell = bill_refs.line_cell(line.position, bill_column) if line.counted else None
        if cell is None:
            book.write_number(sheet, row, column, value, number_format, **INPUT_STYLE)
        else:
            book.write_formula(sheet, row, column, f"={cell}", value, num_format=number_format)
    net = f"=ROUND({cell_ref(row, _QUANTITY)}*{cell_ref(row, _SELLING_PRICE)},2)"
    book.write_formula(sheet, row, _NET, net, line.net)
    book.write_text(sheet, row, _PERIOD, render(Text("year") if line.per == "year" else Text("one-off")))
    if line.cost_net is None:
        return
    cost = f"=ROUND({cell_ref(row, _QUANTITY)}*{cell_ref(row, _PURCHASE_PRICE)},2)"
    book.write_formula(sheet, row, _COST, cost, line.cost_net)
    book.write_formula(sheet, row, _MARGIN, f"={cell_ref(row, _NET)}-{cell_ref(row, _COST)}", line.margin_net or ZERO)
    for column, base, percent in (
        (_MARGIN_PERCENT, _NET, line.margin_percent),
        (_MARKUP_PERCENT, _COST, line.markup_percent),
    ):
        if percent is not None:
            formula = _percent_formula(cell_ref(row, _MARGIN), cell_ref(row, base))
            book.write_formula(sheet, row, column, formula, percent)


def _percent_formula(part: str, whole: str) -> str:
    return f"=IF({whole}=0,0,ROUND({part}*100/{whole},2))"


def _write_remarks(sheet: Worksheet, book: WorkbookWriter, costing: Costing, row: int) -> None:
    """Write the remarks to review before the offer is sent."""
    style = book.cell_format(text_wrap=True, indent=1, align="left")
    if costing.unknown:
        note = Text("Items without a known purchase price: {n}", n=costing.unknown)
        book.write_text(sheet, row, _DESCRIPTION, book.render(note), style)
        row += 1
    for remark in book.source.offer.remarks:
        book.write_text(sheet, row, _DESCRIPTION, book.render(remark.text), style)
        row += 1
    book.set_print_area(sheet, row, _PERIOD)
