"""Store the bidder's decisions on a price schedule. Each function returns the changed project."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from decimal import Decimal
from fractions import Fraction
from itertools import count
from typing import Any, Final, cast

from wizard.flow.offer.bid_blocks import MONTHS_PER_UNIT, OWN_ITEM, BidBlock, share_after_discounts
from wizard.flow.offer.position_edits import add_position, change_position, replace_offer_lists
from wizard.model.inputs.answers import validated_copy, with_answer
from wizard.model.inputs.offer_terms import OfferGroup, OwnPosition, SalesUnit
from wizard.model.inputs.price_schedule import NoPrice, ScheduleEntry
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.tender.schedule.form import Position
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule, difference_key, match_entries
from wizard.tender.schedule.proposal import heading_for
from wizard.tender.schedule.quantities import Difference, one_off_cell

MAX_PRICE: Final = 10**9
_ITEM_PREFIX: Final = "schedule-"
"""Starts the ID of an item that was added for a position."""
_LONGEST_SUBSCRIPTION_YEARS: Final = 5


def change_choices(project: Project, **changes: Any) -> Project:
    """Change fields of the project's ``tender_schedule``."""
    return project.model_copy(update={"tender_schedule": validated_copy(project.tender_schedule, **changes)})


def _change_entry(project: Project, schedule: PricedSchedule, position: Position, **changes: Any) -> Project:
    return _change_entries(project, schedule, {position.key: changes})


def _change_entries(
    project: Project, schedule: PricedSchedule, changes: Mapping[tuple[str, int], Mapping[str, Any]]
) -> Project:
    """Change the entries of some positions. A block that one of them gets leaves every other entry."""
    stored = project.tender_schedule
    matched = match_entries(stored.entries, schedule.form.positions)
    taken = {key for fields in changes.values() for key in fields.get("blocks", ())}
    current = {id(entry) for entry in matched.values()}
    # The entries of another file stay, because the bidder may open that again.
    entries = [_without_blocks(entry, taken) for entry in stored.entries if id(entry) not in current]
    for position in schedule.form.positions:
        if position.key not in matched and position.key not in changes:
            continue
        place = {"sheet": position.sheet, "row": position.row, "number": position.number, "text": position.text}
        earlier = _without_blocks(matched[position.key], taken).model_dump() if position.key in matched else {}
        entries.append(ScheduleEntry.model_validate({**earlier, **place, **changes.get(position.key, {})}))
    decided = tuple(entry for entry in entries if entry.blocks or entry.no_price)
    unassigned = tuple(key for key in stored.unassigned if key not in taken)
    return change_choices(project, entries=decided, unassigned=unassigned)


def _without_blocks(entry: ScheduleEntry, keys: Collection[str]) -> ScheduleEntry:
    kept = tuple(key for key in entry.blocks if key not in keys)
    return entry if kept == entry.blocks else entry.model_copy(update={"blocks": kept})


def _stored_blocks(project: Project, schedule: PricedSchedule, position: Position) -> tuple[str, ...]:
    entry = match_entries(project.tender_schedule.entries, schedule.form.positions).get(position.key)
    return () if entry is None else entry.blocks


def assign_block(project: Project, schedule: PricedSchedule, block: BidBlock, position: Position) -> Project:
    """Put a block into a position, and take it out of any other. It replaces the unit price that an option had."""
    row = next(row for row in schedule.rows if row.position.key == position.key)
    if row.unit_of is not None:
        project = clear_position(project, schedule, row)
    blocks = tuple(dict.fromkeys((*_stored_blocks(project, schedule, position), block.key)))
    return _change_entry(project, schedule, position, blocks=blocks, no_price=None, unit_of=None)


def unassign_blocks(project: Project, blocks: Collection[BidBlock]) -> Project:
    """Take blocks out of their positions. No position is proposed for them again."""
    keys = [block.key for block in blocks]
    stored = project.tender_schedule
    entries = (_without_blocks(entry, keys) for entry in stored.entries)
    decided = tuple(entry for entry in entries if entry.blocks or entry.no_price)
    return change_choices(project, entries=decided, unassigned=tuple(dict.fromkeys((*stored.unassigned, *keys))))


def added_item(project: Project, row: PricedPosition) -> OwnPosition | None:
    """Return the item that was added to the bid for a position, if the position has nothing else."""
    keys = [block.key for block in row.blocks] or list(row.entry.blocks if row.entry else ())
    items = (item for item in project.offer.positions if item.id.startswith(_ITEM_PREFIX) and [item.id] == keys)
    return next(items, None)


def clear_position(
    project: Project, schedule: PricedSchedule, row: PricedPosition, no_price: NoPrice | None = None
) -> Project:
    """Empty a position. An item that was added for it leaves the bid, and other blocks become unassigned."""
    item = added_item(project, row)
    if item is None:
        project = unassign_blocks(project, row.blocks)
    else:
        others = tuple(other for other in project.offer.positions if other.id != item.id)
        project = replace_offer_lists(project, positions=others)
    return _change_entry(project, schedule, row.position, blocks=(), no_price=no_price, unit_of=None, divides=None)


def can_type_price(project: Project, row: PricedPosition) -> bool:
    """Return whether a position takes a typed price: it is empty, or has only the item that was added for it."""
    return row.state != "by-hand" and (not row.blocks or added_item(project, row) is not None)


def type_price(project: Project, schedule: PricedSchedule, row: PricedPosition, price: Decimal) -> Project:
    """Add an item with the buyer's text and quantity at a unit price, or change the one that was added before.

    Raises
    ------
    InputFault
        If the position has blocks of the bid, or the price is invalid.
    """
    if not can_type_price(project, row):
        text = Text(
            "Position {name} gets its price from your bid. Change it under Prices, or empty the position first."
        )
        raise InputFault(text.filled(name=row.position.name))
    if not 0 <= price <= MAX_PRICE:
        raise InputFault(Text("A price must be between 0 and {limit:estimate}.", limit=MAX_PRICE))
    if not price:
        return clear_position(project, schedule, row, "no-charge")
    item = added_item(project, row)
    group = heading_for(row.position.text) if item is None else item.group
    # The typed price is the one that the buyer reads, and so the one after the discounts on sums.
    share = share_after_discounts(project.offer, group) or 1
    return _with_item(project, schedule, row, to_cents(Fraction(price) / share), group, None)


def offer_unit_of(project: Project, schedule: PricedSchedule, row: PricedPosition, block: BidBlock) -> Project:
    """Offer an option at the price of one unit of a block. It becomes an optional item of the bid."""
    if added_item(project, row) is None:
        project = unassign_blocks(project, row.blocks)
    price = block.unit_price(row.position.unit, schedule.offer.years)
    return _with_item(project, schedule, row, price, cast("OfferGroup", block.lines[0].group), block.key)


def _with_item(
    project: Project,
    schedule: PricedSchedule,
    row: PricedPosition,
    price: Decimal,
    group: OfferGroup,
    unit_of: str | None,
) -> Project:
    position = row.position
    item = added_item(project, row)
    if item is not None:
        changes = {"unit_net": price, "price_date": None, "group": group if unit_of else item.group}
        project = _with_item_fields(project, {item.id: changes})
        return _change_entry(project, schedule, position, blocks=(item.id,), unit_of=unit_of)
    taken = {other.id for other in project.offer.positions}
    taken |= {sent.key for revision in project.revisions for sent in revision.positions}
    item_id = next(name for number in count(1) if (name := f"{_ITEM_PREFIX}{number}") not in taken)
    fields = _item_quantity(position)
    if position.is_option:
        fields["kind"] = "optional"
    project = add_position(project, position.text, group=group, id=item_id, unit_net=price, **fields)
    return _change_entry(project, schedule, position, blocks=(item_id,), no_price=None, unit_of=unit_of, divides=None)


def _item_quantity(position: Position) -> dict[str, Any]:
    """Return the quantity and unit at which an item's price is the number in the position's first cell."""
    cell = one_off_cell(position)
    unit: SalesUnit = "piece" if position.unit.startswith("node-") else cast("SalesUnit", position.unit)
    if cell.factor != (position.quantity or 1):
        unit = "lump" if cell.factor == 1 else "piece"
    return {"quantity": to_cents(cell.factor), "unit": unit}


def _with_item_fields(project: Project, changes: Mapping[str, Mapping[str, Any]]) -> Project:
    items = tuple(
        validated_copy(item, **changes[item.id]) if item.id in changes else item for item in project.offer.positions
    )
    return replace_offer_lists(project, positions=items)


def with_current_options(project: Project, schedule: PricedSchedule) -> Project:
    """Return the project with today's price for each option that costs one unit of a block."""
    changes = {}
    for row in schedule.rows:
        item = added_item(project, row)
        if item is not None and row.unit_of is not None and item.price_date is None:
            price = row.unit_of.unit_price(row.position.unit, schedule.offer.years)
            if price != item.unit_net:
                changes[item.id] = {"unit_net": price}
    return _with_item_fields(project, changes) if changes else project


def with_items_of(source: Project, project: Project) -> Project:
    """Return a project with the items that were added for the schedule in another."""
    added = [item for item in source.offer.positions if item.id.startswith(_ITEM_PREFIX)]
    if added == [item for item in project.offer.positions if item.id.startswith(_ITEM_PREFIX)]:
        return project
    others = (item for item in project.offer.positions if not item.id.startswith(_ITEM_PREFIX))
    return replace_offer_lists(project, positions=(*others, *added))


def use_buyers_quantity(project: Project, schedule: PricedSchedule, row: PricedPosition) -> Project:
    """Divide a position's amount by the buyer's quantity, although the bid has another."""
    blocks = tuple(block.key for block in row.blocks)
    return _change_entry(project, schedule, row.position, blocks=blocks, divides=difference_key(row.differences))


def stop_dividing(project: Project, schedule: PricedSchedule, row: PricedPosition) -> Project:
    """Take back :func:`use_buyers_quantity`."""
    return _change_entry(project, schedule, row.position, divides=None)


def can_adopt(difference: Difference) -> bool:
    """Return whether the bid can take the buyer's figure: the term of the subscriptions, or an item's quantity."""
    if difference.block is not None:
        return difference.block.kind == OWN_ITEM
    years = difference.asked / MONTHS_PER_YEAR
    return difference.kind == "term" and years.denominator == 1 and years <= _LONGEST_SUBSCRIPTION_YEARS


def adopt_buyers_figure(project: Project, difference: Difference) -> Project:
    """Give the bid the buyer's term or quantity; see :func:`can_adopt`."""
    block = difference.block
    if block is None:
        return with_answer(project, "budget.subscription_years", int(difference.asked / MONTHS_PER_YEAR))
    per_unit = MONTHS_PER_UNIT[block.unit] if difference.kind == "term" else 1
    return change_position(project, block.lines[0], quantity=to_cents(Fraction(difference.asked, per_unit)))


def confirm_prices(project: Project, schedule: PricedSchedule) -> Project:
    """Store the proposal, and let the final bid have the filled schedule."""
    proposed = {
        row.position.key: {"blocks": tuple(block.key for block in row.blocks)}
        for row in schedule.rows
        if row.has_proposal
    }
    return change_choices(_change_entries(project, schedule, proposed), confirmed=True, by_hand=False)
