"""The options sheet: options, alternatives and on-demand items, which the bill's totals exclude."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.commercial.bill import describe_line, line_kind_label
from wizard.documents.workbook.bill import (
    BillReferences,
    SummedRows,
    amount_column,
    write_line_prices,
)
from wizard.documents.workbook.bill_columns import BILL_HEADER_ROW, BillColumn
from wizard.documents.workbook.writer import (
    MONEY_FORMAT,
    NUMBER_FORMAT,
    WorkbookWriter,
    Worksheet,
    cell_ref,
)
from wizard.model.sales.offer import OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

OPTION_WIDTHS = (
    9,
    13,
    42,
    12,
    8,
    10,
    11,
    8,
    11,
    12,
    11,
    6.5,
    12,
    12,
    BillColumn.PART_NUMBER.width,
    BillColumn.EAN.width,
    BillColumn.LOCATION.width,
)
_OPTION_CHANGE = BillColumn.VAT + 1
_OPTION_DISCOUNT = _OPTION_CHANGE + 1
"""The other columns are those of the bill."""


def write_options_sheet(sheet: Worksheet, book: WorkbookWriter, bill_refs: BillReferences) -> None:
    """Write the lines excluded from the totals, and the total with all options."""
    offer = book.source.offer
    render = book.render
    excluded = [line for line in offer.lines if line.priced and not line.counted]
    has_discounts = not offer.packaged and any(terms.percent for terms in bill_refs.discount_ranges.values())
    has_line_discount = any(line.discount_percent for line in excluded)
    is_used = {
        BillColumn.PART: False,
        BillColumn.LIST_PRICE: has_line_discount,
        BillColumn.DISCOUNT: has_line_discount,
        BillColumn.VAT: book.source.has_mixed_vat_rates,
        _OPTION_DISCOUNT: has_discounts,
    }
    book.hide_columns(sheet, (column for column, used in is_used.items() if not used))
    last_column = book.fit_description(sheet, BillColumn.DESCRIPTION, [_OPTION_DISCOUNT])
    _write_header(sheet, book)
    row = BILL_HEADER_ROW + 1
    for line in excluded:
        _write_line(sheet, book, line, row, bill_refs)
        row += 1
    if not excluded:
        book.write_text(sheet, row, BillColumn.DESCRIPTION, render(Text("This offer has no options.")))
        row += 1
    if has_discounts and excluded:
        _write_discount_on_options(sheet, book, excluded, row)
    _write_option_sums(sheet, book, bill_refs, excluded, row + 1)
    book.set_print_area(sheet, row + 3, last_column)
    book.keep_on_one_page(sheet, range(row - 1, row + 4))
    sheet.set_column(BillColumn.HEADING, BillColumn.HEADING, options={"hidden": True})
    book.protect_sheet(sheet)


def _write_line(sheet: Worksheet, book: WorkbookWriter, line: OfferLine, row: int, bill_refs: BillReferences) -> None:
    book.write_text(sheet, row, BillColumn.POSITION, line.position)
    book.write_text(sheet, row, BillColumn.KIND, line_kind_label(book.source, line))
    book.write_text(sheet, row, BillColumn.DESCRIPTION, describe_line(book.source, line, columns=True))
    write_line_prices(sheet, book, line, row)
    book.write_text(sheet, row, BillColumn.HEADING, line.group)
    if not line.in_package:
        _link_inputs(sheet, book, line, row, bill_refs)
        amount = f"=ROUND({cell_ref(row, BillColumn.QUANTITY)}*{cell_ref(row, BillColumn.UNIT_PRICE)},2)"
        book.write_formula(sheet, row, amount_column(line), amount, line.net)
    if line.kind == "optional":
        book.write_number(sheet, row, BillColumn.VAT, line.vat_percent, NUMBER_FORMAT)
    _write_change(sheet, book, line, row, bill_refs)


def _link_inputs(sheet: Worksheet, book: WorkbookWriter, line: OfferLine, row: int, bill_refs: BillReferences) -> None:
    """Take a line's quantity and prices from the bill, so that each is entered in one place."""
    inputs = [(BillColumn.QUANTITY, line.quantity, NUMBER_FORMAT)]
    if not line.is_included:
        inputs += [
            (BillColumn.LIST_PRICE, line.unit_net if line.list_net is None else line.list_net, MONEY_FORMAT),
            (BillColumn.DISCOUNT, line.discount_percent or ZERO, NUMBER_FORMAT),
            (BillColumn.UNIT_PRICE, line.unit_net, MONEY_FORMAT),
        ]
    for column, value, number_format in inputs:
        formula = f"={bill_refs.line_cell(line.position, column)}"
        book.write_formula(sheet, row, column, formula, value, num_format=number_format)


def _write_header(sheet: Worksheet, book: WorkbookWriter) -> None:
    titles = (
        Text("Item"),
        Text("Kind"),
        Text("Description"),
        Text("Part"),
        Text("Quantity"),
        Text("Unit"),
        Text("Before discount"),
        Text("Discount %"),
        Text("Unit price"),
        Text("One-off, net"),
        Text("Per year, net"),
        BillColumn.VAT.title,
        Text("Change in total"),
        Text("Of which discount"),
    )
    numeric_columns = (
        BillColumn.QUANTITY,
        BillColumn.LIST_PRICE,
        BillColumn.DISCOUNT,
        BillColumn.UNIT_PRICE,
        BillColumn.ONCE,
        BillColumn.YEAR,
        BillColumn.VAT,
        _OPTION_CHANGE,
        _OPTION_DISCOUNT,
    )
    book.write_header_row(sheet, BILL_HEADER_ROW, [book.render(title) for title in titles], numeric_columns)
    for column in (BillColumn.PART_NUMBER, BillColumn.EAN, BillColumn.LOCATION):
        book.write_text(sheet, BILL_HEADER_ROW, column, book.render(column.title), book.header_format())


def _write_change(sheet: Worksheet, book: WorkbookWriter, line: OfferLine, row: int, bill_refs: BillReferences) -> None:
    """Write the change in the term total if an option or alternative is ordered."""
    if line.difference_net is None:
        return
    column = amount_column(line)
    amount = cell_ref(row, column)
    rate = cell_ref(row, BillColumn.VAT)
    base = next((other for other in book.source.offer.lines if other.position == line.base), None)
    same_terms = base is None or _has_same_terms(line, base)
    if book.source.offer.packaged or line.further_bases or not same_terms:
        book.write_number(sheet, row, _OPTION_CHANGE, line.difference_net, MONEY_FORMAT)
        return
    if base is not None:
        amount = f"({amount}-{bill_refs.line_cell(base.position, column)})"
        rate = bill_refs.line_cell(base.position, BillColumn.VAT) or ""
    after_group_discount = _discounted_formula(bill_refs, line.group, column, rate, amount)
    after_offer_discount = _discounted_formula(bill_refs, "", column, rate, after_group_discount)
    term_factor = f"*{bill_refs.years}" if line.per == "year" else ""
    book.write_formula(sheet, row, _OPTION_CHANGE, f"={after_offer_discount}{term_factor}", line.difference_net)
    undiscounted = line.net if base is None else line.net - base.net
    if line.per == "year":
        undiscounted *= book.source.offer.years
    discount = f"=ROUND({cell_ref(row, _OPTION_CHANGE)}-{amount}{term_factor},2)"
    book.write_formula(sheet, row, _OPTION_DISCOUNT, discount, line.difference_net - undiscounted)


def _has_same_terms(alternative: OfferLine, base: OfferLine) -> bool:
    """Return whether an alternative replaces a counted line of the same group, VAT rate and period."""
    return (
        base.counted
        and base.group == alternative.group
        and base.vat_percent == alternative.vat_percent
        and base.per == alternative.per
    )


def _discounted_formula(bill_refs: BillReferences, group: str, column: BillColumn, rate: str, amount: str) -> str:
    """Return the formula for an added amount net of the group or offer discount, rounded as on the bill."""
    percent = bill_refs.discount_ranges[group].percent
    if percent is None:
        return amount
    base = bill_refs.sum_at_rate(group, column, rate)
    return f"({amount}-ROUND(({base}+{amount})*{percent}/100,2)+ROUND({base}*{percent}/100,2))"


def _total_with_options_label(years: int | Decimal) -> Text:
    return Text("Total over {years:year|years} with all optional items, net", years=years)


def _option_sum_formula(bill_refs: BillReferences, lines: Sequence[OfferLine], column: BillColumn) -> str:
    """Return the formula for all options after discounts, rounded by VAT rate and group as on the bill."""
    first_row = BILL_HEADER_ROW + 1
    last_row = first_row + len(lines) - 1
    groups_by_percent: dict[Decimal, list[str]] = {}
    rate_cells: dict[Decimal, str] = {}
    # From the bottom up, so that the cell of each rate ends as that of its first option.
    for row, line in reversed(list(enumerate(lines, start=first_row))):
        if line.kind != "optional":
            continue
        rate_cells[line.vat_percent] = cell_ref(row, BillColumn.VAT)
        groups = groups_by_percent.setdefault(line.vat_percent, [])
        if line.group not in groups:
            groups.append(line.group)
    sums = []
    for percent in sorted(groups_by_percent):
        rate = rate_cells[percent]
        group_sums = []
        for group in groups_by_percent[percent]:
            undiscounted = SummedRows(first_row, last_row, group).sum_where(column, BillColumn.VAT, rate)
            group_sums.append(_discounted_formula(bill_refs, group, column, rate, undiscounted))
        amount = "+".join(group_sums)
        sums.append(_discounted_formula(bill_refs, "", column, rate, f"({amount})"))
    return "+".join(sums) or "0"


def _write_discount_on_options(sheet: Worksheet, book: WorkbookWriter, lines: Sequence[OfferLine], row: int) -> None:
    """Write the difference between the optional items above this row and their two sums below it."""
    offer = book.source.offer
    book.write_text(sheet, row, BillColumn.DESCRIPTION, book.render(Text("Discount on the optional items")))
    rows = SummedRows(BILL_HEADER_ROW + 1, row - 1)
    sums = ((BillColumn.ONCE, offer.optional_once_net), (BillColumn.YEAR, offer.optional_per_year_net))
    for sum_row, (column, discounted) in enumerate(sums, start=row + 1):
        amounts = (line.net for line in lines if line.kind == "optional" and amount_column(line) == column)
        undiscounted = rows.sum_where(column, BillColumn.VAT, '">=0"')  # Only optional items have a rate here.
        formula = f"=ROUND({cell_ref(sum_row, BillColumn.ONCE)}-{undiscounted},2)"
        book.write_formula(sheet, row, column, formula, discounted - sum(amounts, ZERO))


def _write_option_sums(
    sheet: Worksheet, book: WorkbookWriter, bill_refs: BillReferences, lines: Sequence[OfferLine], row: int
) -> None:
    offer = book.source.offer
    render = book.render
    label = book.cell_format(bold=True, indent=1, align="left")
    once_cell = cell_ref(row, BillColumn.ONCE)
    year_cell = cell_ref(row + 1, BillColumn.ONCE)
    sums = (
        (Text("Optional items, one-off, net"), offer.optional_once_net, BillColumn.ONCE),
        (Text("Optional items, per year, net"), offer.optional_per_year_net, BillColumn.YEAR),
    )
    for text, value, column in sums:
        book.write_text(sheet, row, BillColumn.DESCRIPTION, render(text), label)
        sum_formula = value if offer.packaged else _option_sum_formula(bill_refs, lines, column)
        book.write_formula(sheet, row, BillColumn.ONCE, f"={sum_formula}", value, bold=True)
        row += 1
    book.write_live_text(
        sheet, row, BillColumn.DESCRIPTION, _total_with_options_label, [(bill_refs.years, offer.years)], label
    )
    formula = f"={bill_refs.total}+{once_cell}+{year_cell}*{bill_refs.years}"
    strong = {"bold": True, "top": 1, "bg_color": PALETTE["accent-soft"]}
    book.write_formula(sheet, row, BillColumn.ONCE, formula, offer.with_options_net, **strong)
