"""What the tender tool and the checklist say about a price schedule."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.flow.offer.bid_blocks import SERVER_KINDS, BidBlock
from wizard.model.labels.names import join_texts
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule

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
    """Return why a position has no price, or the difference that the bidder has accepted."""
    if row.state == "differs":
        return join_texts((difference.text for difference in row.differences), " ")
    if row.differences and row.state == "priced":
        texts = (*(difference.text for difference in row.differences), Text("You divide your price anyway."))
        return join_texts(texts, " ")
    if row.state == "unpriced" and row.entry is not None and row.entry.unit_of and row.unit_of is None:
        return Text("The item whose unit price this option had is no longer in your bid.")
    if row.state == "unpriced":
        return Text("What is assigned here has no price above 0.")
    return Text("Choose an item, or enter a price to add one.") if row.state == "open" else None


def describe_unassigned(schedule: PricedSchedule, block: BidBlock) -> Text:
    text = Text("“{block}” ({amount:money}) is in your bid, but in none of the buyer’s positions.")
    return text.filled(block=block.label, amount=schedule.net_of([block]))


def describe_currency(schedule: PricedSchedule) -> Text:
    text = Text("The price schedule asks for {asked}, and your bid is in {offered}. Change the currency under Terms.")
    return text.filled(asked=schedule.form.currency, offered=schedule.offer.currency)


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


def _names(rows: Sequence[PricedPosition]) -> str:
    return _listed([row.position.name for row in rows])


def _listed(names: Sequence[str]) -> str:
    return ", ".join(names[:_MAX_NAMED]) + (" …" if len(names) > _MAX_NAMED else "")


def schedule_blockers(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield what prevents a final bid with this schedule."""
    if schedule.has_wrong_currency:
        yield describe_currency(schedule)
    yield from (describe_unassigned(schedule, block) for block in schedule.unassigned)
    if rows := [row for row in schedule.rows if row.state in ("open", "unpriced")]:
        text = Text("{n:position of the price schedule has|positions of the price schedule have} no price: {names}.")
        yield text.filled(n=len(rows), names=_names(rows))
    for row in schedule.rows:
        if row.state == "differs":
            yield Text("Position {name}: {text}", name=row.position.name, text=describe_problem(row))
    if not schedule.is_confirmed:
        yield UNCONFIRMED


def refusal_tasks(form: ScheduleForm) -> Iterator[Text]:
    """Yield each sheet that stays empty, with the reason and its positions."""
    for sheet, reason in form.refusals.items():
        text = Text(
            "Fill in the price schedule “{sheet}” yourself: {reason}.", sheet=sheet or form.path.name, reason=reason
        )
        if names := [position.short_name for position in form.positions if position.sheet == sheet]:
            text = Text("{text} Its positions are {names}.", text=text, names=_listed(names))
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
    priced = [row for row in schedule.rows if row.state == "priced"]
    for row in priced:
        for difference in row.differences:
            text = Text("Position {name}: {text} You chose to divide your price by the buyer’s quantity.")
            yield text.filled(name=row.position.name, text=difference.text)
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
    if schedule.offer.project.offer.package_price:
        yield PACKAGE_NOTE
    if schedule.form.remaining:
        yield describe_remaining(schedule.form)


def describe_remaining(form: ScheduleForm) -> Text:
    return Text("Fill in yourself: {fields}.", fields="; ".join(form.remaining[:_MAX_NAMED]))


def schedule_lines(schedule: PricedSchedule) -> Iterator[Text]:
    """Yield each position with its blocks and prices, and then the totals."""
    for row in schedule.rows:
        contents = describe_contents(row)
        if row.blocks and row.unit_of is None:
            contents = _with_keys(row.blocks)
        parts = [Text("{text}", text=f"{row.position.name} {row.position.text}"), contents]
        parts += (Text("{cell}: {price:money}", cell=price.cell.cell.name, price=price.price) for price in row.prices)
        if row.prices:
            amount = Text("option, {amount:money}") if row.position.is_option else Text("amount {amount:money}")
            parts.append(amount.filled(amount=to_cents(row.amount)))
        yield join_texts(parts, " · ")
    if schedule.unassigned:
        yield Text("{label}: {text}", label=Text("Not assigned"), text=_with_keys(schedule.unassigned))
    for line in total_lines(schedule):
        yield Text("{label}: {amount:money}", label=line.label, amount=line.amount)


def _with_keys(blocks: Sequence[BidBlock]) -> Text:
    """Name blocks together with the keys that ``--assign`` takes."""
    return join_texts((Text("{name} ({details})", name=block.label, details=block.key) for block in blocks), "; ")
