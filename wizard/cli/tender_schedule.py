"""The part of the ``tender`` command that stores the bidder's decisions on the buyer's price schedule."""

from __future__ import annotations

import argparse
from collections.abc import Callable
from functools import reduce
from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import refusal_tasks
from wizard.tender.schedule.form import Position, ScheduleForm
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule, price_schedule

CONFIRM_PRICES: Final = "prices"
MISREAD_ADVICE: Final = Text(
    "If Rackwright has misread a line of the price schedule, add --misread with some of its words."
)
_NONE: Final = "none"


def has_schedule_choices(options: argparse.Namespace) -> bool:
    return bool(options.misread) or _decides_on_positions(options)


def _decides_on_positions(options: argparse.Namespace) -> bool:
    return any(
        (
            options.assign,
            options.price,
            options.buyer_quantity,
            options.term,
            options.summary,
            options.option,
            CONFIRM_PRICES in options.confirm,
        )
    )


def with_schedule_choices(
    project: Project, form: ScheduleForm, offer_of: Callable[[Project], Offer], options: argparse.Namespace
) -> Project:
    """Return the project with the assignments, prices and confirmation of the command.

    Raises
    ------
    InputFault
        If there is no schedule to fill in, or an argument names nothing in it.
    """
    for words in options.misread:
        project = _mark_misread(project, form, words)
    if not _decides_on_positions(options):
        return project
    _require_fillable(form, project)

    def priced(current: Project) -> PricedSchedule:
        return price_schedule(form, offer_of(current), current.tender_schedule)

    for sheet in options.summary:
        project = _mark_summary(project, priced(project), sheet)
    for position, answer in options.option:
        project = _mark_option(project, priced(project), position, answer)
    for position, years in options.term:
        project = _set_term(project, priced(project), position, years)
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


def _require_fillable(form: ScheduleForm, project: Project) -> None:
    form = form.with_misread(project.tender_schedule.misread)
    if form.is_fillable:
        return
    missing = Text("no price schedule was found: name its file with --schedule, or its columns with --map")
    faults = list(refusal_tasks(form)) or [missing]
    if may_be_misread(form, project, None):
        faults.append(MISREAD_ADVICE)
    raise InputFault(*faults)


def _row_named(schedule: PricedSchedule, name: str) -> PricedPosition:
    wanted = name.strip()
    rows = [row for row in schedule.rows if wanted in _names_of(row.position)]
    # A bare number is a row only if the buyer has given no position that number.
    rows = rows or [row for row in schedule.rows if not row.position.number and wanted in _row_names(row.position)]
    if not rows:
        raise InputFault(Text("the price schedule has no position {name}", name=name))
    if rows[1:]:
        known = ", ".join(row.position.address for row in rows)
        raise InputFault(Text("{name} is ambiguous: choose from {known}", name=name, known=known))
    return rows[0]


def _names_of(position: Position) -> tuple[str, ...]:
    return (
        (position.address, position.number, position.on_sheet(position.number))
        if position.number
        else (position.address,)
    )


def _row_names(position: Position) -> tuple[str, ...]:
    names = (str(position.row), f"row {position.row}")
    return (*names, *map(position.on_sheet, names))


def _mark_summary(project: Project, schedule: PricedSchedule, sheet: str) -> Project:
    if sheet == _NONE:
        return choices.change_choices(project, summaries=())
    if sheet in project.tender_schedule.summaries:
        return project
    known = dict.fromkeys(row.position.sheet for row in schedule.rows)
    if sheet not in known:
        raise InputFault(Text("--summary {name}: choose from {known}", name=sheet, known=", ".join(known)))
    if not choices.can_mark_summary(schedule):
        raise InputFault(Text("--summary {name}: this is the only sheet with positions", name=sheet))
    return choices.mark_summary(project, schedule, sheet)


def may_be_misread(form: ScheduleForm, project: Project, schedule: PricedSchedule | None) -> bool:
    """Return whether a line of the form leaves a sheet empty or blocks the bid."""
    if any(line.is_gross for line in form.with_misread(project.tender_schedule.misread).binding_lines):
        return True
    return schedule is not None and (schedule.has_wrong_currency or any(row.short_warranty for row in schedule.rows))


def _mark_misread(project: Project, form: ScheduleForm, words: str) -> Project:
    if words == _NONE:
        return choices.change_choices(project, misread=())
    lines = {line.text: line for line in form.lines if line.has_reading}
    wanted = " ".join(words.casefold().split())
    found = [text for text in lines if text.casefold() == wanted]
    found = found or [text for text in lines if wanted in text.casefold()]
    if not found:
        raise InputFault(Text("--misread {name}: nothing was read from a line with these words", name=words))
    if found[1:]:
        raise InputFault(Text("{name} is ambiguous: choose from {known}", name=words, known="; ".join(found)))
    return choices.mark_misread(project, lines[found[0]], is_misread=True)


def _mark_option(project: Project, schedule: PricedSchedule, position: str, answer: str) -> Project:
    if answer not in ("yes", "no"):
        raise InputFault(Text("--option {name}: enter yes or no", name=position))
    return choices.mark_option(project, schedule, _row_named(schedule, position), is_option=answer == "yes")


def _set_term(project: Project, schedule: PricedSchedule, position: str, years: str) -> Project:
    row = _row_named(schedule, position)
    if years == _NONE:
        return choices.enter_term(project, schedule, row, None)
    number = next(iter(parse_numbers(years)), None)
    if number is None or (number * MONTHS_PER_YEAR).denominator != 1:
        raise InputFault(Text("--term {name}: enter the years, such as 5 or 1.5, or none", name=position))
    return choices.enter_term(project, schedule, row, int(number * MONTHS_PER_YEAR))


def _assign(project: Project, schedule: PricedSchedule, name: str, position: str) -> Project:
    blocks = [block for block in schedule.blocks if name.casefold() in (block.key.casefold(), block.kind)]
    blocks = [block for block in blocks if block.key == name] or blocks
    if not blocks:
        known = ", ".join(block.key for block in schedule.blocks)
        raise InputFault(Text("--assign {name}: choose from {known}", name=name, known=known))
    if position == _NONE:
        return reduce(choices.remove_block, blocks, project)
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
