"""The part of the ``tender`` command that stores the bidder's decisions on the buyer's price schedule."""

from __future__ import annotations

import argparse
from collections.abc import Callable
from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.text import Text
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import refusal_tasks
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule, price_schedule

CONFIRM_PRICES: Final = "prices"
_NONE: Final = "none"


def has_schedule_choices(options: argparse.Namespace) -> bool:
    return any((options.assign, options.price, options.buyer_quantity, CONFIRM_PRICES in options.confirm))


def with_schedule_choices(
    project: Project, form: ScheduleForm, offer_of: Callable[[Project], Offer], options: argparse.Namespace
) -> Project:
    """Return the project with the assignments, prices and confirmation of the command.

    Raises
    ------
    InputFault
        If there is no schedule to fill in, or an argument names nothing in it.
    """
    if not has_schedule_choices(options):
        return project
    if not form.is_fillable:
        missing = Text("no price schedule was found: name its file with --schedule, or its columns with --map")
        raise InputFault(*(tuple(refusal_tasks(form)) or (missing,)))

    def priced(current: Project) -> PricedSchedule:
        return price_schedule(form, offer_of(current), current.tender_schedule)

    for name, position in options.assign:
        project = _assign(project, priced(project), name, position)
    for position, price in options.price:
        project = _set_price(project, priced(project), position, price)
    for position in options.buyer_quantity:
        schedule = priced(project)
        row = _row_named(schedule, position)
        if not row.differences:
            raise InputFault(Text("--buyer-quantity: position {name} has no different quantity", name=position))
        project = choices.use_buyers_quantity(project, schedule, row)
    if CONFIRM_PRICES in options.confirm:
        project = choices.confirm_prices(project, priced(project))
    return project


def _row_named(schedule: PricedSchedule, name: str) -> PricedPosition:
    wanted = name.strip()
    rows = [row for row in schedule.rows if wanted in (row.position.short_name, *row.position.full_names)]
    if not rows:
        raise InputFault(Text("the price schedule has no position {name}", name=name))
    if rows[1:]:
        known = ", ".join(row.position.full_names[-1] for row in rows)
        raise InputFault(Text("{name} is ambiguous: choose from {known}", name=name, known=known))
    return rows[0]


def _assign(project: Project, schedule: PricedSchedule, name: str, position: str) -> Project:
    blocks = [block for block in schedule.blocks if name.casefold() in (block.key.casefold(), block.kind)]
    blocks = [block for block in blocks if block.key == name] or blocks
    if not blocks:
        known = ", ".join(block.key for block in schedule.blocks)
        raise InputFault(Text("--assign {name}: choose from {known}", name=name, known=known))
    if position == _NONE:
        return choices.unassign_blocks(project, blocks)
    row = _row_named(schedule, position)
    for block in blocks:
        if block.is_option == row.position.is_option:
            project = choices.assign_block(project, schedule, block, row.position)
        elif row.position.is_option:
            project = choices.offer_unit_of(project, schedule, row, block)
        else:
            text = Text("--assign {name}: this item is optional, but the buyer’s total includes position {position}")
            raise InputFault(text.filled(name=name, position=position))
    return project


def _set_price(project: Project, schedule: PricedSchedule, position: str, price: str) -> Project:
    row = _row_named(schedule, position)
    if price == _NONE:
        return choices.clear_position(project, schedule, row, "empty")
    # No amount has three decimals, so 1.200 is read as thousands, as in the window.
    amount = next(iter(parse_numbers(price)), None)
    if amount is None or (amount * 100).denominator != 1 or amount > choices.MAX_PRICE:
        raise InputFault(Text("--price {name}: enter an amount such as 1200.50, or 0, or none", name=position))
    if not amount:
        return choices.clear_position(project, schedule, row, "no-charge")
    return choices.type_price(project, schedule, row, to_cents(amount))
