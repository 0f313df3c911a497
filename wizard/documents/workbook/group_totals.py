"""The bill groups' totals after the offer-level discount, from which the yearly costs are derived."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Literal

from wizard.documents.offer.commercial.bill import group_title
from wizard.documents.workbook.bill import BillReferences
from wizard.documents.workbook.bill_columns import BillColumn
from wizard.documents.workbook.writer import WorkbookWriter, Worksheet, absolute_cell
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text

PaymentPeriod = Literal["once", "year"]


@dataclass(frozen=True)
class GroupTotalCells:
    """The cells of the discounted group totals, by group and payment period."""

    cells: Mapping[tuple[str, PaymentPeriod], str]
    subscription_cells: Mapping[str, str]
    """The yearly amount of each subscription in the bill, by position."""
    subscriptions_sum: str
    """The formula for all of them, before the discounts on sums."""

    def subscriptions_formula(self, positions: Iterable[str]) -> str | None:
        """Return the formula for some subscriptions after all discounts; None if the bill has no row for one."""
        selected_cells = [self.subscription_cells.get(position, "") for position in positions]
        if not selected_cells or "" in selected_cells:
            return None
        selected = "+".join(selected_cells)
        whole = self.subscriptions_sum
        discounted = self.sum_formula(["subscriptions"], "year")
        return f"IF({whole}=0,0,ROUND({discounted}*({selected})/({whole}),2))"

    def sum_formula(self, keys: Iterable[str], per: PaymentPeriod) -> str:
        """Return the formula that adds the given groups' totals; empty if there are none."""
        return "+".join(self.cells[key, per] for key in keys if (key, per) in self.cells)


def write_group_totals(
    sheet: Worksheet, book: WorkbookWriter, bill_refs: BillReferences, row: int, column: int
) -> GroupTotalCells:
    """Write each group's total, less its share of the offer discounts, next to the costs."""
    titles = (Text("After all discounts"), Text("One-off, net"), Text("Per year, net"))
    for number, title in enumerate(titles):
        book.write_text(sheet, row, column + number, book.render(title), book.header_format(right=number > 0))
    cells: dict[tuple[str, PaymentPeriod], str] = {}
    for group_row, subtotals in enumerate(bill_refs.group_totals, start=row + 1):
        book.write_text(sheet, group_row, column, group_title(book.source, subtotals.group))
        cells[subtotals.group.key, "once"] = absolute_cell(group_row, column + 1)
        cells[subtotals.group.key, "year"] = absolute_cell(group_row, column + 2)
    _write_period_totals(sheet, book, bill_refs, "once", row + 1, column + 1)
    _write_period_totals(sheet, book, bill_refs, "year", row + 1, column + 2)
    return GroupTotalCells(cells, _subscription_cells(book.source.offer, bill_refs), _subscriptions_sum(bill_refs))


def _write_period_totals(
    sheet: Worksheet, book: WorkbookWriter, bill_refs: BillReferences, per: PaymentPeriod, first_row: int, column: int
) -> None:
    """Write the groups' one-off or yearly totals below each other."""
    offer = book.source.offer
    if per == "once":
        total = offer.once_net
        total_cell = bill_refs.once
        amounts = [subtotals.group.once_net for subtotals in bill_refs.group_totals]
        bill_formulas = [subtotals.once for subtotals in bill_refs.group_totals]
    else:
        total = offer.per_year_net
        total_cell = bill_refs.per_year
        amounts = [subtotals.group.per_year_net for subtotals in bill_refs.group_totals]
        bill_formulas = [subtotals.per_year for subtotals in bill_refs.group_totals]
    discounted_amounts, largest = _allocate_discount(amounts, total)
    undiscounted = "+".join(bill_formulas)
    for index, bill_formula in enumerate(bill_formulas):
        if index == largest:
            # The largest group gets the rest, so that rounded amounts and rows added to the bill reach the total.
            other_cells = [absolute_cell(first_row + other, column) for other in range(len(amounts)) if other != index]
            formula = "-".join([total_cell, *other_cells])
        elif not offer.discounts:
            formula = bill_formula
        else:
            formula = f"IF(({undiscounted})=0,0,ROUND({bill_formula}*{total_cell}/({undiscounted}),2))"
        book.write_formula(sheet, first_row + index, column, f"={formula}", discounted_amounts[index])


def _subscriptions_sum(bill_refs: BillReferences) -> str:
    subscriptions = bill_refs.discount_ranges.get("subscriptions")
    if subscriptions is None:
        return "0"
    return subscriptions.rows.sum_formula(BillColumn.YEAR, bill_refs.sheet)


def _subscription_cells(offer: Offer, bill_refs: BillReferences) -> dict[str, str]:
    cells = {}
    for line in offer.lines:
        if line.group == "subscriptions" and line.counted and line.per == "year":
            cell = bill_refs.line_cell(line.position, BillColumn.YEAR)
            if cell is not None:
                cells[line.position] = cell
    return cells


def _allocate_discount(sums: list[Decimal], total: Decimal) -> tuple[list[Decimal], int]:
    """Scale the sums to ``total``; return them and the index that absorbs the rounding difference."""
    undiscounted = sum(sums, ZERO)
    allocated = [to_cents(amount * total / undiscounted) if undiscounted else amount for amount in sums]
    largest = max(range(len(allocated)), key=lambda number: abs(allocated[number]), default=0)
    if allocated and undiscounted:
        allocated[largest] += total - sum(allocated, ZERO)
    return allocated, largest
