"""Choose the columns that a bid fills in: one price and one amount for each period. All others are the bidder's."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from itertools import islice
from typing import Final

from wizard.tender.buyer_files.calculator import CellId
from wizard.tender.reading.schedule_columns import PriceColumn, ScheduleTable, cell_words, has_label
from wizard.tender.schedule.cells import FileCells
from wizard.tender.schedule.wording import is_plain_heading

_SAMPLED_ROWS: Final = 30


def parts_of(amount: PriceColumn, prices: Sequence[PriceColumn]) -> list[PriceColumn]:
    """Return the columns from which a column of amounts is calculated."""
    if not amount.is_amount:
        return []
    if amount.period != "term":
        return [price for price in prices if price.period == amount.period and not price.is_amount]
    return [price for price in prices if price.period != "term" or not price.is_amount]


class OwnColumns:
    """Decides by the buyer's formulas, and else by the order of the columns. ``chosen`` headings are the bidder's."""

    def __init__(self, sheet: str, table: ScheduleTable, cells: FileCells, chosen: Collection[str]) -> None:
        self._sheet = sheet.casefold()
        self._table = table
        self._cells = cells
        self._chosen = chosen
        self._reads = {price: read for price in table.prices if (read := self._columns_read_by(price))}

    def choose(self) -> tuple[PriceColumn, ...]:
        """Return those columns from left to right."""
        own = self._unit_prices()
        # The amount for the term comes last, because it may add those of the periods.
        for period in ("once", "month", "year", "term"):
            amounts = [price for price in self._table.prices if price.is_amount and price.period == period]
            if amounts:
                own += self._amounts(amounts, own)
        own += (price for price in self._table.prices if price.is_amount and price.period == "one year")
        return tuple(sorted(own, key=lambda price: price.column))

    def _columns_read_by(self, price: PriceColumn) -> list[PriceColumn]:
        """Return the other price columns that the formulas of a column read in their own row."""
        cells = (CellId(self._sheet, row, price.column) for row, _ in self._table.rows)
        others = [other for other in self._table.prices if other != price]
        for cell in islice((cell for cell in cells if cell in self._cells.book.formulas), _SAMPLED_ROWS):
            read = [other for other in others if self._cells.reads_any(cell, [cell._replace(column=other.column)])]
            if read:
                return read
        return []

    def _heading(self, price: PriceColumn) -> str:
        return self._table.headings[price.column]

    def _unit_prices(self) -> list[PriceColumn]:
        typed = [price for price in self._table.prices if not price.is_amount and price not in self._reads]
        own = [price for price in typed if price.period == "one year"]
        for period in ("once", "month", "year", "term"):
            candidates = [price for price in typed if price.period == period]
            if own and period == "term":  # Beside prices for periods, it could be a surcharge.
                candidates = [price for price in candidates if price == typed[0] or self._is_named_price(price)]
            if candidates:
                own.append(self._price_among(candidates))
        return own

    def _is_named_price(self, price: PriceColumn) -> bool:
        heading = self._heading(price)
        return heading in self._chosen or is_plain_heading(heading) or has_label(heading, "unit_price")

    def _price_among(self, candidates: Sequence[PriceColumn]) -> PriceColumn:
        """Return the column that takes the price, of several for one period."""
        first_formula = next((read for read in self._reads.values() if set(read) & set(candidates)), ())
        preferences: tuple[Callable[[PriceColumn], bool], ...] = (
            lambda price: self._heading(price) in self._chosen,
            lambda price: price in first_formula,
            lambda price: has_label(self._heading(price), "net"),
            lambda price: is_plain_heading(self._heading(price)),
        )
        for is_preferred in preferences:
            candidates = list(filter(is_preferred, candidates)) or candidates
        return candidates[0]

    def _amounts(self, amounts: Sequence[PriceColumn], own: Sequence[PriceColumn]) -> list[PriceColumn]:
        """Return the one column of a period's amounts; none if there is more than one reading."""
        parts = parts_of(amounts[0], own)
        typed = [price for price in amounts if price not in self._reads]
        if not parts:  # Without a unit price, the amount is the price.
            return [self._price_among(typed)] if typed else []
        calculated = next((price for price in amounts if self._follows_from(price, parts)), None)
        certain = next((price for price in typed if self._is_certain(price, typed, parts, own)), None)
        if calculated is None or certain is None:
            return list(filter(None, (calculated, certain)))
        # An empty column comes first only if the formula beside it is for something else, such as the tax.
        is_other = certain.column < calculated.column and not self._is_plain_or_net(calculated)
        return [certain if is_other else calculated]

    def _follows_from(self, price: PriceColumn, parts: Sequence[PriceColumn]) -> bool:
        read = self._reads.get(price, ())
        return any(
            other in parts or (other.column < price.column and self._follows_from(other, parts)) for other in read
        )

    def _is_plain_or_net(self, price: PriceColumn) -> bool:
        return is_plain_heading(self._heading(price)) or has_label(self._heading(price), "net")

    def _is_certain(
        self,
        amount: PriceColumn,
        rivals: Sequence[PriceColumn],
        parts: Sequence[PriceColumn],
        own: Sequence[PriceColumn],
    ) -> bool:
        """Return whether an empty column can only mean quantity times price."""
        heading = self._heading(amount)
        if heading in self._chosen:
            return True
        last_part = max(part.column for part in parts)
        if amount.column < last_part or not is_plain_heading(heading):
            return False
        if [price for price in rivals if has_label(self._heading(price), "net")] == [amount]:
            return True
        # The amount might include whatever stands between it and the price.
        known = {*self._table.columns.values(), *(price.column for price in own)}
        first_part = min(part.column for part in parts)
        return not any(self._may_add(column) for column in range(first_part, amount.column) if column not in known)

    def _may_add(self, column: int) -> bool:
        """Return whether a column has or awaits figures, unlike a spacer or one with the currency's name."""
        texts = [cell_words(cells, column) for _, cells in self._table.rows[:_SAMPLED_ROWS]]
        if any(char.isdigit() for text in texts for char in text):
            return True
        return bool(self._table.headings[column]) and not any(texts)
