"""Find the quantities and amounts of a quote whose headings are not known."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import PriceField
from wizard.model.parts.server_quote import adds_up
from wizard.model.values.money import ZERO
from wizard.tables.columns.amounts import parse_amount, parse_quantity
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.columns.price_columns import is_quantity_heading
from wizard.tables.files.tables import Cell

_SAMPLE_ROWS = 100
_MAX_COLUMNS = 30


def with_quote_layout(table: PriceTable) -> PriceTable:
    """Return a table with a column of quantities and one of amounts, if it seems to have them."""
    if len(table.headings) == 2:
        return _from_form(table)
    columns = dict(table.proposed.columns)
    free = [heading for heading in table.headings if heading.strip() and heading not in columns.values()]
    quantity = columns.get("quantity") or next(filter(is_quantity_heading, free), None) or _factor_heading(table, free)
    if quantity is None:
        return table
    columns["quantity"] = quantity
    if "extended" not in columns and (amounts := _amount_heading(table, free, quantity)):
        columns = {field: heading for field, heading in columns.items() if heading != amounts}
        columns["extended"] = amounts
    return replace(table, proposed=table.proposed.model_copy(update={"columns": columns}))


def _factor_heading(table: PriceTable, free: Sequence[str]) -> str | None:
    """Return the column of whole numbers that, times the price, gives the amount of every row."""
    columns = table.proposed.columns
    if "extended" not in columns or "purchase" not in columns:
        return None
    rows = [dict(zip(table.headings, cells, strict=False)) for _, cells in table.cells[:_SAMPLE_ROWS]]
    items = [row for row in rows if parse_amount(row.get(columns["purchase"], ""))]

    def is_factor(heading: str, row: Mapping[str, Cell]) -> bool:
        count = parse_quantity(row.get(heading, "")) or 0
        price = parse_amount(row[columns["purchase"]]) or ZERO
        return count > 0 and adds_up(count * price, parse_amount(row.get(columns["extended"], "")), count)

    for heading in free[:_MAX_COLUMNS]:
        if items and all(is_factor(heading, row) for row in items):
            return heading
    return None


def _amount_heading(table: PriceTable, free: Sequence[str], quantity: str) -> str | None:
    """Return the last column that is named like a sum, or is mostly the quantity times another column."""
    for heading in reversed(table.headings[:_MAX_COLUMNS]):
        if not heading.strip() or heading == quantity or QUOTE_PATTERNS["not_net"].search(heading):
            continue
        if heading in free and QUOTE_PATTERNS["sum"].search(heading):
            return heading
        votes = []
        for _, cells in table.cells[:_SAMPLE_ROWS]:
            row = dict(zip(table.headings[:_MAX_COLUMNS], cells, strict=False))
            amount = parse_amount(row.pop(heading, ""))
            count = parse_quantity(row.pop(quantity, "")) or 0
            if amount and amount > count > 1:
                votes.append(_is_product(amount, count, row.values()))
        if sum(votes) > len(votes) / 2:
            return heading
    return None


def _is_product(amount: Decimal, count: int, cells: Iterable[Cell]) -> bool:
    """Return whether an amount is a count times one of the cells, less another one as a percentage."""
    numbers = [abs(number) for cell in cells if (number := parse_amount(str(cell).rstrip("%")))]
    percents = [ZERO, *(number for number in numbers if number < 100)]
    return any(
        adds_up(count * price * (100 - percent) / 100, amount, count) for price in numbers for percent in percents
    )


def _from_form(table: PriceTable) -> PriceTable:
    """Turn a web configurator's pairs of label and value into the row of one server, followed by its sums."""
    pairs = [(str(cells[0]), cells[1]) for _, cells in table.cells if len(cells) > 1]
    quantities = [(label, value) for label, value in pairs if is_quantity_heading(label)]
    amounts = [(label, value) for label, value in pairs if parse_amount(value) and not is_quantity_heading(label)]
    if len(quantities) != 1 or not amounts:
        return table
    quantity_label, quantity = quantities[0]
    price_label, price = amounts[0]
    description = "\n".join(str(value) for _, value in pairs if parse_amount(value) is None)
    rows: list[list[Cell]] = [[description, quantity, price], *([label, "", value] for label, value in amounts[1:])]
    columns: dict[PriceField, str] = {"text": table.headings[1], "quantity": quantity_label, "purchase": price_label}
    proposed = table.proposed.model_copy(update={"columns": columns})
    table = replace(table, number_formats={price_label: table.number_formats.get(table.headings[1], ())})
    return replace(table, headings=tuple(columns.values()), cells=tuple(enumerate(rows, 2)), proposed=proposed)
