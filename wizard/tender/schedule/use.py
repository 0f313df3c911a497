"""Decide whether a bid's files get the filled schedule, and what the checklist then says."""

from __future__ import annotations

from pathlib import Path
from typing import Literal, NamedTuple

from wizard.model.inputs.price_schedule import ScheduleChoices
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.tender.schedule.checks import (
    describe_empty_schedule,
    refusal_tasks,
    rounding_note,
    schedule_blockers,
    schedule_tasks,
)
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.pricing import PricedSchedule, price_schedule

Unconfirmed = Literal["blocks", "draft", "empty"]
"""What a schedule does that nobody has confirmed: it blocks the bid, is filled in only for a draft, or stays empty."""


class ScheduleSource(NamedTuple):
    """Where a bid's schedule is, and how it is treated until the bidder confirms it."""

    path: Path | None = None
    """Its file, if that is not the requirement list."""
    unconfirmed: Unconfirmed = "empty"


class ScheduleUse(NamedTuple):
    """What a schedule adds to a bid."""

    priced: PricedSchedule | None = None
    """None if there is none that Rackwright could fill in, or the bidder does that."""
    is_filled: bool = False
    blockers: tuple[Text, ...] = ()
    tasks: tuple[Text, ...] = ()

    @property
    def filled(self) -> PricedSchedule | None:
        return self.priced if self.is_filled else None

    @property
    def total_note(self) -> Text | None:
        return None if self.filled is None else rounding_note(self.filled)

    @property
    def replaces_price_sheet(self) -> bool:
        return self.filled is not None and not self.filled.form.refusals


def use_schedule(
    form: ScheduleForm, offer: Offer, choices: ScheduleChoices, unconfirmed: Unconfirmed, *, is_blocked: bool
) -> ScheduleUse:
    """Return what a schedule adds to a bid. ``is_blocked`` says whether the bid is a draft for other reasons."""
    form = form.with_misread(choices.misread)
    refusals = tuple(refusal_tasks(form))
    if not form.sheets and choices.confirmed and not choices.by_hand:
        missing = Text(
            "You confirmed a price schedule, but the open files have none. "
            "If the buyer still requires it, open it again."
        )
        return ScheduleUse(tasks=(missing,))
    if not form.is_fillable:
        return ScheduleUse(tasks=refusals)
    if choices.by_hand:
        return ScheduleUse(tasks=(describe_empty_schedule(form),))
    priced = price_schedule(form, offer, choices)
    if choices.confirmed or unconfirmed == "blocks" or (unconfirmed == "draft" and is_blocked):
        blockers = tuple(schedule_blockers(priced))
        return ScheduleUse(priced, is_filled=True, blockers=blockers, tasks=(*refusals, *schedule_tasks(priced)))
    return ScheduleUse(priced, tasks=(describe_empty_schedule(form),))
