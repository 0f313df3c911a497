"""Calculate a schedule's unit prices from the blocks in each position, and compare its total with the bid's."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Literal, NamedTuple

from wizard.model.inputs.price_schedule import ScheduleChoices, ScheduleEntry
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.items.bid_blocks import BidBlock, bid_blocks
from wizard.tender.buyer_files.calculator import Amount, Calculator, CellId
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.schedule.form import Position, PositionKey, PriceCell, ScheduleForm, is_added_item
from wizard.tender.schedule.form_lines import FormLine
from wizard.tender.schedule.proposal import propose_positions
from wizard.tender.schedule.quantities import (
    Difference,
    assumes_term,
    find_differences,
    is_for_one_year,
    one_off_cell,
    open_months,
    recurring_cells,
)
from wizard.tender.schedule.warranties import ShortWarranty, find_short_warranty

PositionState = Literal["priced", "no-charge", "empty", "by-hand", "open", "differs", "unpriced"]
"""``by-hand`` is on a sheet that stays empty. ``unpriced`` has blocks, but these have no price or cost nothing."""
OPEN_STATES: tuple[PositionState, ...] = ("open", "differs", "unpriced")


class CellPrice(NamedTuple):
    """The unit price for one cell, and how often the term pays it."""

    cell: PriceCell
    price: Decimal
    payments: Fraction


@dataclass(frozen=True, slots=True)
class PricedPosition:
    """A position with what the bid puts into it."""

    position: Position
    state: PositionState
    entry: ScheduleEntry | None = None
    blocks: tuple[BidBlock, ...] = ()
    prices: tuple[CellPrice, ...] = ()
    amount: Fraction = Fraction(0)
    """What it costs over the term at the rounded unit prices."""
    differences: tuple[Difference, ...] = ()
    """Unless its state is ``differs``, the bidder has accepted these."""
    has_proposal: bool = False
    unit_of: BidBlock | None = None
    assumed_years: int | None = None
    """The years that its price covers, if the buyer's term is not known."""
    short_warranty: ShortWarranty | None = None

    @property
    def is_open(self) -> bool:
        return self.state in OPEN_STATES or self.short_warranty is not None

    @property
    def counts_further_years(self) -> bool:
        """Whether the buyer's amounts have a recurring price for less than the term."""
        return any(price.payments != price.cell.factor for price in self.prices)

    @property
    def is_counted_repeatedly(self) -> bool:
        """Whether the buyer's formula multiplies a one-off price by more than the quantity, which lowers that price."""
        quantity = self.position.quantity
        if not quantity or any(block.yearly or is_added_item(block.key) for block in self.blocks):
            return False
        return any(price.cell.factor > quantity and not price.cell.is_amount for price in self.prices)

    @property
    def mixes_periods(self) -> bool:
        """Whether such a price stands in the column of those for the whole term."""
        return any(price.payments != price.cell.factor and price.cell.period == "term" for price in self.prices)


@dataclass(frozen=True, slots=True)
class PricedSchedule:
    """A bid in the buyer's order. ``total``, ``unassigned_net``, ``waiting_net`` and ``rounding`` add up to the bid."""

    form: ScheduleForm
    choices: ScheduleChoices
    offer: Offer
    blocks: tuple[BidBlock, ...]
    rows: tuple[PricedPosition, ...]
    unassigned: tuple[BidBlock, ...]
    """The blocks of the bid's total that cost something and are in no position."""
    dropped_options: tuple[BidBlock, ...] = ()
    """The optional items whose position the form no longer has."""

    @property
    def entered_net(self) -> Decimal:
        """What the items that were added for positions contribute to the bid's total."""
        return self.net_of([block for block in self.blocks if is_added_item(block.key) and not block.is_option])

    @property
    def total(self) -> Decimal:
        """The net total of the schedule over the term, without options."""
        return to_cents(sum((row.amount for row in self.rows if not row.position.is_option), Fraction(0)))

    @property
    def unassigned_net(self) -> Decimal:
        return self.net_of(self.unassigned)

    @property
    def waiting_net(self) -> Decimal:
        """The amount of the blocks in the positions that get no price yet, or get it by hand."""
        waiting = (row for row in self.rows if not row.prices and not row.position.is_option)
        return self.net_of([block for row in waiting for block in row.blocks])

    @property
    def rounding(self) -> Decimal:
        return self.offer.total_net - self.total - self.unassigned_net - self.waiting_net

    def net_of(self, blocks: Sequence[BidBlock]) -> Decimal:
        """Return what blocks cost over the term, after all discounts."""
        return to_cents(sum((block.total(self.offer.years) for block in blocks), Fraction(0)))

    @property
    def is_confirmed(self) -> bool:
        """Whether the bidder has confirmed the schedule, and no block has been proposed since."""
        return self.choices.confirmed and not any(row.has_proposal for row in self.rows)

    @property
    def other_currency_line(self) -> FormLine | None:
        """The first line that asks for another currency than the bid's."""
        lines = (line for line in self.form.binding_lines if line.sheet not in self.choices.summaries)
        return next((line for line in lines if line.other_currency(self.offer.currency)), None)

    @property
    def has_wrong_currency(self) -> bool:
        return self.other_currency_line is not None

    @property
    def remarked_rows(self) -> list[PricedPosition]:
        """The options that the form seems to count, and the counted positions that it seems to leave out."""
        options = {position.key for position in self.form.positions if position.is_option}
        return [row for row in self.rows if row.position.is_option != (row.position.key in options)]

    @property
    def is_complete(self) -> bool:
        """Whether every block is in a position, and no position is open."""
        has_loose_blocks = bool(self.unassigned or self.dropped_options)
        return not has_loose_blocks and not self.has_wrong_currency and not any(row.is_open for row in self.rows)

    @property
    def prices(self) -> dict[CellId, Decimal]:
        """The number for each cell that gets one."""
        if self.has_wrong_currency:
            return {}
        return {price.cell.cell: price.price for row in self.rows for price in row.prices}

    def calculator(self) -> Calculator:
        """Return the buyer's form with the unit prices entered."""
        empty = {price.cell: None for row in self.rows for price in row.position.cells}
        entered = {cell: Amount(Fraction(price)) for cell, price in self.prices.items()}
        return self.form.calculation.with_prices({**empty, **entered})


def match_entries(entries: Sequence[ScheduleEntry], positions: Sequence[Position]) -> dict[PositionKey, ScheduleEntry]:
    """Return each position's entry. In an amended file, an entry moves to the only position with its text."""
    by_text = defaultdict[str, list[Position]](list)
    for position in positions:
        by_text[position.text].append(position)
    matched: dict[PositionKey, ScheduleEntry] = {}
    for entry in entries:
        candidates = by_text.get(entry.text, [])
        for field in ("sheet", "number", "row"):
            if len(candidates) > 1:
                candidates = [position for position in candidates if getattr(position, field) == getattr(entry, field)]
        if len(candidates) != 1:
            continue
        position = candidates[0]
        if position.key not in matched or position.key == (entry.sheet, entry.row):
            matched[position.key] = entry
    return matched


def price_schedule(form: ScheduleForm, offer: Offer, choices: ScheduleChoices) -> PricedSchedule:
    """Return the schedule for an offer in the customer's view. Blocks without a stored position get a proposed one."""
    blocks = {block.key: block for block in bid_blocks(offer)}
    form = form.with_misread(choices.misread)
    entries = match_entries(choices.entries, form.positions)
    term_lines = [line for line in form.binding_lines if line.term_months]
    positions = [
        _with_decisions(_with_form_term(position, term_lines), entries.get(position.key), blocks)
        for position in form.positions
        if position.sheet not in choices.summaries
    ]
    assigned = _stored_positions(positions, entries, blocks)
    free = [block for block in blocks.values() if block.key not in assigned and block.key not in choices.unassigned]
    closed = {key for key, entry in entries.items() if entry.no_price or entry.unit_of}
    hosts = {blocks[key]: targets[0] for key, targets in assigned.items()}
    proposed = propose_positions(
        free, [position for position in positions if position.key not in closed], hosts, offer.years
    )
    stored_keys = {key for entry in choices.entries for key in entry.blocks}
    members = defaultdict[PositionKey, list[BidBlock]](list)
    unassigned = []
    dropped_options = []
    for block in blocks.values():
        if targets := assigned.get(block.key) or proposed.get(block.key):
            share = block if len(targets) == 1 else _year_of(block, len(targets))
            for target in targets:
                members[target.key].append(share)
        elif not block.is_option and (block.total(offer.years) or block.lacks_price):
            unassigned.append(block)
        elif block.is_option and (is_added_item(block.key) or block.key in stored_keys):
            dropped_options.append(block)
    rows = []
    refusals = form.refusals
    warranty_lines = [line for line in form.binding_lines if line.warranty_months]
    for position in positions:
        entry = entries.get(position.key)
        contents = tuple(members.get(position.key, ()))
        has_proposal = any(block.key in proposed for block in contents)
        row = PricedPosition(position, "open", entry, contents, has_proposal=has_proposal)
        if position.sheet in refusals:
            rows.append(replace(row, state="by-hand"))
        else:
            rows.append(_with_short_warranty(_price_row(row, blocks, offer), warranty_lines, offer))
    schedule = PricedSchedule(
        form, choices, offer, tuple(blocks.values()), tuple(rows), tuple(unassigned), tuple(dropped_options)
    )
    calculator = schedule.calculator()
    return replace(schedule, rows=tuple(_with_buyers_rounding(row, calculator) for row in rows))


def _with_form_term(position: Position, lines: Sequence[FormLine]) -> Position:
    """Give a position the term that the form states. If it states several, the bidder has to choose."""
    terms = {line.term_months for line in lines if line.concerns(position.sheet, position.row)}
    return replace(position, form_months=terms.pop()) if len(terms) == 1 else position


def _with_decisions(position: Position, entry: ScheduleEntry | None, blocks: Mapping[str, BidBlock]) -> Position:
    if entry is None:
        return position
    is_option = position.is_option
    if entry.is_option is not None:
        is_option = entry.is_option
    elif position.is_alternate and any(not blocks[key].is_option for key in entry.blocks if key in blocks):
        is_option = False  # The word only proposes an option, so what the bidder has put here stays in the total.
    return replace(position, entered_months=entry.term_months, is_option=is_option)


def _with_short_warranty(row: PricedPosition, lines: Sequence[FormLine], offer: Offer) -> PricedPosition:
    if not lines or row.state == "empty":
        return row
    sources = row.blocks if row.unit_of is None else (row.unit_of,)
    return replace(row, short_warranty=find_short_warranty(row.position, sources, lines, offer))


def _stored_positions(
    positions: Sequence[Position], entries: Mapping[PositionKey, ScheduleEntry], blocks: Mapping[str, BidBlock]
) -> dict[str, list[Position]]:
    """Return the positions of each block that the bidder has assigned. Only a yearly block can have several."""
    assigned: dict[str, list[Position]] = {}
    for position in positions:
        if position.key not in entries:
            continue
        for key in entries[position.key].blocks:
            if key not in blocks or blocks[key].is_option != position.is_option:
                continue
            targets = assigned.setdefault(key, [])
            if not targets or can_share(blocks[key], [*targets, position]):
                targets.append(position)
    return assigned


def can_share(block: BidBlock, positions: Sequence[Position]) -> bool:
    """Return whether a block can go into several positions, one year each."""
    return block.is_only_yearly and all(map(is_for_one_year, positions))


def _year_of(block: BidBlock, parts: int) -> BidBlock:
    return replace(block.divided(parts), label=Text("One year of “{block}”", block=block.label))


def _price_row(row: PricedPosition, blocks: Mapping[str, BidBlock], offer: Offer) -> PricedPosition:
    years = offer.years
    position = row.position
    entry = row.entry or ScheduleEntry(row=position.row, text="")
    if not row.blocks:
        if entry.no_price == "no-charge":
            zeros = tuple(CellPrice(price, ZERO, price.factor) for price in position.cells)
            return replace(row, state="no-charge", prices=zeros)
        return replace(row, state="empty") if entry.no_price else row
    # A price that was entered under Prices has a date, and replaces the unit price of the block.
    is_typed = any(item.price_date for item in offer.project.offer.positions if item.id in entry.blocks)
    if entry.unit_of is not None and not is_typed:
        if entry.unit_of not in blocks:
            return replace(row, state="unpriced")
        row = replace(row, unit_of=blocks[entry.unit_of])
    if any(block.lacks_price for block in (*row.blocks, *filter(None, [row.unit_of]))):
        return replace(row, state="unpriced")
    differences = tuple(find_differences(position, row.blocks, years))
    row = replace(row, differences=differences)
    if differences and entry.divides != difference_key(differences):
        return replace(row, state="differs")
    prices = _cell_prices(position, row.blocks, years)
    if not prices or any(price.price <= 0 for price in prices):
        return replace(row, state="unpriced")
    amount = sum((Fraction(price.price) * price.payments for price in prices), Fraction(0))
    sources = row.blocks if row.unit_of is None else (row.unit_of,)
    assumed_years = years if assumes_term(position, sources) else None
    return replace(row, state="priced", prices=prices, amount=amount, assumed_years=assumed_years)


def difference_key(differences: Sequence[Difference]) -> str:
    """Return what a project stores when the bidder accepts some differences."""
    return "; ".join(difference.key for difference in differences)


def _cell_prices(position: Position, blocks: Sequence[BidBlock], years: int) -> tuple[CellPrice, ...]:
    """Divide the one-off and the yearly amounts among their cells. A cell without such a cost stays empty."""
    once = sum((block.once for block in blocks), Fraction(0))
    recurring = sum((block.yearly * years for block in blocks), Fraction(0))
    covered_years = Fraction(years, max(block.parts for block in blocks))
    shares = defaultdict[tuple[PriceCell, ...], Fraction](Fraction)
    shares[(one_off_cell(position),)] += once
    shares[tuple(recurring_cells(position))] += recurring
    prices: dict[CellId, CellPrice] = {}
    for cells, amount in shares.items():
        if not amount:
            continue
        is_recurring = bool(recurring) and list(cells) == recurring_cells(position)
        payments = [_payments(position, price, covered_years) if is_recurring else price.factor for price in cells]
        unit_price = to_cents(amount / sum(payments))
        for price, count in zip(cells, payments, strict=True):
            # Without a column for one-off costs, the first year has both.
            earlier = prices[price.cell].price if price.cell in prices else ZERO
            prices[price.cell] = CellPrice(price, earlier + unit_price, count)
    return tuple(sorted(prices.values(), key=lambda price: price.cell.cell))


def _payments(position: Position, price: PriceCell, years: Fraction) -> Fraction:
    """Return how often a recurring price is paid, also if the buyer's total counts only one year or month of it."""
    months = open_months(position, price)
    return price.factor if months is None else price.factor * years * MONTHS_PER_YEAR / months


def _with_buyers_rounding(row: PricedPosition, calculator: Calculator) -> PricedPosition:
    """Return a row with the amount that the buyer's formula gives, which may be rounded to whole units."""
    cell = row.position.amount_cell
    if row.state != "priced" or cell is None or row.counts_further_years:
        return row
    try:
        amount = calculator.value(cell)
    except UnknownFormulaError:
        return row
    return replace(row, amount=amount.constant) if isinstance(amount, Amount) and amount.constant else row
