"""Of several rows with one part number, choose the one that has the price of a single piece."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import NamedTuple

from wizard.model.imported.price_list import PriceRow
from wizard.model.values.text import Text
from wizard.prices.currencies import comparison_factor, is_known_currency
from wizard.prices.parts.articles import normalise_name, row_key
from wizard.prices.price_lists.import_state import ImportState
from wizard.prices.price_lists.row_prices import discounted_price


class OtherPrice(NamedTuple):
    """A row that is left out in favour of another one with its part number."""

    row: PriceRow
    chosen: PriceRow
    reason: Text


def find_other_prices(state: ImportState) -> list[OtherPrice]:
    """Return the rows to leave out, so that each part number keeps one price."""
    first_rows: dict[str, PriceRow] = {}
    repeated: dict[str, list[PriceRow]] = {}
    for row in state.prices.rows:
        if row.problem is not None or not row.has_price:
            continue
        number = normalise_name(row_key(row))
        first = first_rows.setdefault(number, row)
        if number and first is not row:
            repeated.setdefault(number, [first]).append(row)
    return [other for rows in repeated.values() for other in _leave_out(state, rows)]


def rows_without(rows: Sequence[PriceRow], others: Sequence[OtherPrice]) -> list[PriceRow]:
    # The sheets of a workbook repeat their row numbers, so a row is known by its identity.
    left_out = {id(other.row) for other in others}
    return [row for row in rows if id(row) not in left_out]


def report_other_prices(
    state: ImportState, others: Sequence[OtherPrice], unmatched: Sequence[PriceRow]
) -> list[PriceRow]:
    """Record why each row is left out, and return those whose product matches no part anyway."""
    unknown = {problem.part: problem.text for problem in state.problems if problem.kind == "unknown-part"}
    unmatched_ids = set(map(id, unmatched))
    also_unmatched = []
    for other in others:
        if id(other.chosen) in unmatched_ids:
            state.add_problem(other.row, "unknown-part", unknown[other.chosen.part])
            also_unmatched.append(other.row)
        else:
            state.add_problem(other.row, "duplicate", other.reason)
    return also_unmatched


def _leave_out(state: ImportState, rows: Sequence[PriceRow]) -> Iterator[OtherPrice]:
    comparable = [row for row in rows if is_known_currency(row, state.prices, state.catalogue)]
    if not comparable:
        return
    chosen = min(comparable, key=lambda row: (_order_quantity(row), -_cost(state, row)))
    others = [row for row in comparable if row is not chosen]
    for row in others:
        if _order_quantity(row) > _order_quantity(chosen):
            text = Text("is a volume price from {n:piece|pieces}; row {row} applies, with the smallest order quantity")
            text = text.filled(n=_order_quantity(row), row=str(chosen.number))
        elif _cost(state, row) == _cost(state, chosen):
            text = Text("is listed twice with the same price")
        else:
            text = Text("is listed twice; the dearest row, {row}, applies, because a lower price may be a volume price")
            text = text.filled(row=str(chosen.number))
        yield OtherPrice(row, chosen, text)


def _order_quantity(row: PriceRow) -> int:
    return row.order_quantity or 1


def _cost(state: ImportState, row: PriceRow) -> Fraction:
    """Return a row's cost in the catalogue's currency, or else its selling price."""
    amount = row.purchase_net or discounted_price(row) or row.selling_net or row.list_net or 0
    if row.currency in (None, state.catalogue.currency):
        return Fraction(amount)
    return Fraction(amount) * comparison_factor(state.catalogue, row.currency, None)
