"""What the tender tool and the checklist say about a price schedule."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.offer.items.bid_blocks import SERVER_KINDS, BidBlock
from wizard.tender.schedule.empty_cells import describe_empty_cells
from wizard.tender.schedule.form import Position, ScheduleForm
from wizard.tender.schedule.line_texts import describe_prices_in_use, line_tasks
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule
from wizard.tender.schedule.tax import describe_other_tax

UNCONFIRMED: Final = Text("The prices in the buyer’s price schedule are only proposed. Check and confirm them.")
PACKAGE_NOTE: Final = Text("Your package price does not hide these prices: the buyer reads each of them.")
_MAX_NAMED: Final = 60
_STATE_TEXTS: Final = {
    "no-charge": Text("No charge"),
    "empty": Text("Leave empty"),
}


def describe_contents(row: PricedPosition) -> Text:
    """Return what a position gets from the bid."""
    if row.unit_of is not None:
        return describe_unit_of(row.unit_of)
    if row.blocks:
        return join_texts((block.label for block in row.blocks), "; ")
    return _STATE_TEXTS.get(row.state, Text("Nothing is assigned"))


def describe_unit_of(block: BidBlock) -> Text:
    server = block.lines[0].server
    if block.kind in SERVER_KINDS and server is not None and block.label == server.title:
        return Text("The price of one {role}", role=server.role_name)
    return Text("The unit price of “{block}”", block=block.label)


def describe_problem(row: PricedPosition) -> Text | None:
    """Return what the bidder should know about a position's price and its warranty."""
    on_price = _describe_price_problem(row)
    if row.short_warranty is None:
        return on_price
    return join_texts(filter(None, (on_price, row.short_warranty.text)), " ")


def _describe_price_problem(row: PricedPosition) -> Text | None:
    """Return why a position has no price, the difference that the bidder has accepted, or an assumed term."""
    if row.state == "differs":
        return join_texts((difference.text for difference in row.differences), " ")
    if row.differences and row.state == "priced":
        texts = (*(difference.text for difference in row.differences), Text("You divide your price anyway."))
        return join_texts(texts, " ")
    if row.assumed_years is not None:
        return Text("This price covers {n:year|years}. Check the buyer’s term.", n=row.assumed_years)
    if row.state == "unpriced" and row.entry is not None and row.entry.unit_of and row.unit_of is None:
        return Text("The item whose unit price this option had is no longer in your bid.")
    if row.state == "unpriced":
        return Text("What is assigned here has no price above 0.")
    return Text("Choose an item, or enter a price to add one.") if row.state == "open" else None


def describe_unassigned(schedule: PricedSchedule, block: BidBlock) -> Text:
    text = Text("“{block}” ({amount:money}) is in your bid, but in none of the buyer’s positions.")
    return text.filled(block=block.label, amount=schedule.net_of([block]))


def describe_dropped_option(block: BidBlock) -> Text:
    return Text("“{block}” is an option in your bid, but the buyer’s form has no position for it.", block=block.label)


def describe_entered_prices(schedule: PricedSchedule) -> Text | None:
    """Return the bid's total without and with the prices that were entered for empty positions."""
    if not schedule.entered_net:
        return None
    total = schedule.offer.total_net
    text = Text(
        "The prices that you entered in the schedule raise your bid from {before:money} to {after:money} {currency}."
    )
    return text.filled(before=total - schedule.entered_net, after=total, currency=schedule.offer.currency)


def describe_other_currency(schedule: PricedSchedule) -> Text | None:
    line = schedule.other_currency_line
    if line is None:
        return None
    offered = schedule.offer.currency
    text = Text(
        "The price schedule asks for {asked} according to {place}, and your bid is in {offered}. "
        "Change the currency under Terms."
    )
    return text.filled(asked=line.other_currency(offered), place=line.place, offered=offered)


class TotalLine(NamedTuple):
    label: Text
    amount: Decimal
    is_missing: bool = False
    """Whether the schedule still lacks this amount."""


def total_lines(schedule: PricedSchedule) -> list[TotalLine]:
    """Return the amounts that add up to the bid's total, followed by that total."""
    lines = [
        TotalLine(Text("Price schedule"), schedule.total),
        TotalLine(Text("In no position"), schedule.unassigned_net, is_missing=bool(schedule.unassigned)),
    ]
    if schedule.waiting_net:
        lines.append(TotalLine(Text("In positions without a price"), schedule.waiting_net, is_missing=True))
    lines.append(TotalLine(Text("Rounding of unit prices"), schedule.rounding))
    return [*lines, TotalLine(Text("Your bid"), schedule.offer.total_net)]


def rounding_note(schedule: PricedSchedule) -> Text | None:
    """Return the sentence below the bid's total, if the schedule has another."""
    if not schedule.is_complete or schedule.waiting_net or not schedule.rounding:
        return None
    text = Text(
        "Because unit prices are rounded, the price schedule totals {total:money} {currency} net, "
        "which is the binding amount."
    )
    return text.filled(total=schedule.total, currency=schedule.offer.currency)


def _names(rows: Sequence[PricedPosition]) -> Text:
    return _listed([row.position for row in rows])


def _listed(positions: Sequence[Position]) -> Text:
    names = join_texts([position.label for position in positions[:_MAX_NAMED]])
    return Text("{words} …", words=names) if len(positions) > _MAX_NAMED else names


def schedule_blockers(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield what prevents a final bid with this schedule."""
    yield from filter(None, [describe_other_currency(schedule)])
    yield from (describe_unassigned(schedule, block) for block in schedule.unassigned)
    yield from map(describe_dropped_option, schedule.dropped_options)
    if rows := [row for row in schedule.rows if row.state in ("open", "unpriced")]:
        text = Text("{n:position of the price schedule has|positions of the price schedule have} no price: {names}.")
        yield text.filled(n=len(rows), names=_names(rows))
    for row in schedule.rows:
        if row.state == "differs" or row.short_warranty is not None:
            yield Text("{label}: {text}", label=row.position.title, text=describe_problem(row))
    if not schedule.is_confirmed:
        yield UNCONFIRMED


def refusal_tasks(form: ScheduleForm) -> Iterator[Text]:
    """Yield each sheet that stays empty, with the reason and its positions."""
    for sheet, reason in form.refusals.items():
        text = Text(
            "Fill in the price schedule “{sheet}” yourself: {reason}.", sheet=sheet or form.path.name, reason=reason
        )
        if positions := [
            replace(position, names_sheet=False) for position in form.positions if position.sheet == sheet
        ]:
            text = Text("{text} Its positions are {names}.", text=text, names=_listed(positions))
        yield text


def describe_empty_schedule(form: ScheduleForm) -> Text:
    names = ", ".join(filter(None, form.sheets))
    place = f"{form.path.name} ({names})" if names else form.path.name
    return Text("The price schedule in {place} is empty. Fill it in yourself, and submit it with the bid.", place=place)


def schedule_tasks(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield what the bidder has decided and should know, and the fields that remain."""
    for state, text in (
        (
            "no-charge",
            Text("You offer these positions at 0, which can exclude a bid, and the PDF does not list them: {names}."),
        ),
        ("empty", Text("You leave these positions empty, which can exclude a bid: {names}.")),
    ):
        if rows := [row for row in schedule.rows if row.state == state]:
            yield text.filled(names=_names(rows))
    yield from line_tasks(schedule.form, schedule.offer.currency)
    yield from _option_tasks(schedule)
    priced = [row for row in schedule.rows if row.state == "priced"]
    for row in priced:
        for difference in row.differences:
            text = Text("{position}: {text} You chose to divide your price by the buyer’s quantity.")
            yield text.filled(position=row.position.title, text=difference.text)
    if rows := [row for row in priced if row.assumed_years is not None]:
        text = Text(
            "These prices cover {n:year|years}, but Rackwright found no term for them. Check the buyer’s term: {names}."
        )
        yield text.filled(n=schedule.offer.years, names=_names(rows))
    if rows := [row for row in priced if row.is_counted_repeatedly]:
        text = Text(
            "The buyer’s form multiplies these prices by more than their quantity, so they are divided by that factor "
            "too. Check that you deliver what it counts: {names}."
        )
        yield text.filled(names=_names(rows))
    if rows := [row for row in priced if len(row.prices) < len(row.position.cells)]:
        text = Text(
            "These positions have no one-off or no recurring cost, so those cells stay empty: {names}. "
            "Enter 0 if the buyer requires it."
        )
        yield text.filled(names=_names(rows))
    if rows := [row for row in priced if row.counts_further_years]:
        text = Text(
            "The buyer’s form does not multiply these recurring prices by the term, "
            "but the totals here count {n:year|years}: {names}."
        )
        yield text.filled(n=schedule.offer.years, names=_names(rows))
    yield from filter(None, [describe_entered_prices(schedule)])
    yield from file_notes(schedule)


def _option_tasks(schedule: PricedSchedule) -> Iterator[Text]:
    remarked = schedule.remarked_rows
    if rows := [row for row in remarked if row.position.is_option]:
        text = Text(
            "You offer these positions as options, so your bid’s total leaves them out. "
            "Check that the buyer’s total does too: {names}."
        )
        yield text.filled(names=_names(rows))
    if rows := [row for row in remarked if not row.position.is_option]:
        text = Text("Your bid’s total includes these positions, but the form seems to treat them as options: {names}.")
        yield text.filled(names=_names(rows))


def file_notes(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield what the bidder should know about the filled file, and what it still lacks."""
    form = schedule.form
    if schedule.offer.project.offer.package_price:
        yield PACKAGE_NOTE
    for heading in form.doubtful_headings:
        yield Text("The column “{heading}” gets net prices. Check that it includes no tax.", heading=heading)
    for position in form.hidden:
        text = Text(
            "{position} is in a hidden row, so cell {cell} gets no price. If the buyer needs one, unhide the row."
        )
        yield text.filled(position=position.title, cell=position.cells[0].cell.name)
    yield from filter(None, [describe_other_tax(schedule), describe_empty_cells(schedule)])


def schedule_lines(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield each position with its blocks and prices, and then the totals."""
    yield describe_prices_in_use(schedule.offer.currency)
    for row in schedule.rows:
        contents = describe_contents(row)
        if row.blocks and row.unit_of is None:
            contents = _with_keys(row.blocks)
        parts = [Text("{name} {text}", name=row.position.label, text=row.position.text), contents]
        parts += (Text("{cell}: {price:money}", cell=price.cell.cell.name, price=price.price) for price in row.prices)
        if row.prices:
            amount = Text("option, {amount:money}") if row.position.is_option else Text("amount {amount:money}")
            parts.append(amount.filled(amount=to_cents(row.amount)))
        yield join_texts(parts, " · ")
    if loose := (*schedule.unassigned, *schedule.dropped_options):
        yield Text("{label}: {text}", label=Text("Not assigned"), text=_with_keys(loose))
    for line in total_lines(schedule):
        yield Text("{label}: {amount:money}", label=line.label, amount=line.amount)


def _with_keys(blocks: Sequence[BidBlock]) -> Text:
    """Name blocks together with the keys that ``--assign`` takes."""
    return join_texts((Text("{name} ({details})", name=block.label, details=block.key) for block in blocks), "; ")
