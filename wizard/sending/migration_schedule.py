"""Estimate the dates of a migration from the waves of the handover."""

from __future__ import annotations

import re
from calendar import FRIDAY
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from fractions import Fraction
from math import ceil
from typing import Final

from wizard.flow.sizing import bundled_sizer
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import sells_migration
from wizard.model.sales.schedule import Milestone, Schedule
from wizard.model.values.faults import InputFault
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.offer.scope.services import estimate_service_days

_WEEK: Final = timedelta(weeks=1)
_STATED_WEEKS: Final = re.compile(r"(?<![\d.,])(\d{1,2})\s*(?:weeks?|Wochen?)\b", re.IGNORECASE)
"""Whole weeks in the delivery terms: 6 in “4 to 6 weeks” or “6 Wochen”, but nothing in “1.5 weeks”."""


def estimate_schedule(offer: Offer, project: Project) -> Schedule | None:
    """Return the schedule of an offer that sells the migration; None if the handover plans no waves for it.

    ``project`` has the names of the VMs and the waves that the user has chosen.
    """
    if offer.mode == "tender" or offer.self_assessment or not sells_migration(offer):
        return None
    if "migration" in offer.services_with_own_extent:  # The waves and their dates assume that we migrate all VMs.
        return None
    try:
        plan = build_handover_plan(offer, project.handover, bundled_sizer(), project)
    except InputFault:
        return None
    waves = []
    for cluster in plan.installations:
        guests_per_wave = Counter(guest.wave for guest in cluster.guests if guest.wave)
        if guests_per_wave:
            waves.append(guests_per_wave)
    if not waves:
        return None
    delivery = _delivery_weeks(offer, plan.rules)
    milestones = list(_work_milestones(plan, waves, delivery))
    until = offer.project.offer.costs.contract_until
    if until is not None and until > offer.valid_until:
        milestones.append(_contract_end(until, milestones[-1].day))
    basis = Text("We assume delivery within {n:week|weeks}.", n=delivery)
    return Schedule(
        tuple(sorted(milestones, key=lambda milestone: milestone.day)),
        basis if delivery else Text("We agree the dates with you."),
        follows_terms=str(delivery) in _STATED_WEEKS.findall(offer.particulars.delivery),
    )


def _delivery_weeks(offer: Offer, rules: Rulebook) -> int:
    """Return the longest lead time that the items or the delivery terms state, else the usual one for hardware."""
    lines = [line for line in offer.lines if line.counted]
    stated = [line.lead_weeks for line in lines if line.lead_weeks is not None]
    in_terms = [int(weeks) for weeks in _STATED_WEEKS.findall(offer.particulars.delivery)]
    lead_times = [*stated, *in_terms]
    if not in_terms and any(line.goods and line.lead_weeks is None for line in lines):
        lead_times.append(rules.whole("schedule.delivery_weeks"))
    return max([*lead_times, 0])


def _work_milestones(plan: HandoverPlan, waves: Sequence[Counter[int]], delivery_weeks: int) -> Iterator[Milestone]:
    """Yield the steps of the work; ``waves`` has the number of VMs in each wave of each cluster."""
    offer = plan.offer
    rules = plan.rules
    days = estimate_service_days(offer.project, offer.design.configuration, rules)
    work_days = Fraction(days.get("installation", 0) + days.get("acceptance", 0))
    ordered = _last_working_day(offer.valid_until)
    installed = ordered + _WEEK * (delivery_weeks + max(1, ceil(work_days / rules("schedule.week_days"))))
    yield Milestone(ordered, Text("Order placed"), Text("at the latest"))
    yield Milestone(installed, Text("Installed"), Text("and tested"))
    largest = max(waves, key=Counter.total)
    pilot = largest[min(largest)]
    total = sum(sizes.total() for sizes in waves)
    if pilot == total:
        yield Milestone(installed + _WEEK, Text("Migration complete"), Text("{n:VM|VMs}", n=total))
        return
    yield Milestone(installed + _WEEK, Text("Pilot"), Text("{n:VM|VMs}", n=pilot))
    # Small waves of different clusters share a date.
    rounds = max(max(map(len, waves)) - 1, ceil((total - pilot) / rules("moving.wave_guests")) if waves[1:] else 0)
    per_week = ceil(Fraction(rounds, rules.whole("schedule.wave_weeks")))
    note = Text("{n:more wave|more waves}, {rate} a week") if rounds > 1 else Text("{n:more wave|more waves}")
    finished = installed + _WEEK * (1 + ceil(Fraction(rounds, per_week)))
    yield Milestone(finished, Text("Migration complete"), note.filled(n=rounds, rate=per_week))


def _last_working_day(day: date) -> date:
    return day - timedelta(days=max(day.weekday() - FRIDAY, 0))


def _contract_end(until: date, finished: date) -> Milestone:
    note = Text("{n:week|weeks} to spare", n=(until - finished) // _WEEK)
    if until < finished:
        note = Text("{n:week|weeks} too early", n=ceil((finished - until) / _WEEK))
    return Milestone(until, Text("Old contract ends"), note, is_given=True)
