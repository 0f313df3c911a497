"""Findings about the workload figures."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.demand.context import Context
from wizard.model.assessment import Finding, Level
from wizard.model.text import Text
from wizard.model.units import months_between


def check_workload_age(context: Context) -> Iterator[Finding]:
    """Warn if the workload figures are too old to plan with."""
    limit = context.rules.whole("workload.age_months")
    start, today = context.growth_start, context.on
    months = months_between(start, today)
    if (months, today.day) > (limit, start.day):
        text = Text(
            "The workload figures date from {day} and are more than {n:month|months} old. Check them before ordering.",
            day=start,
            n=limit,
        )
        yield context.finding(Level.WARNING, "workload.age_months", text)
