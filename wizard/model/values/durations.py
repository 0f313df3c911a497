"""Durations, rounded as a person would say them."""

from fractions import Fraction

from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_DAY, MINUTES_PER_HOUR

_MAX_EXACT_MINUTES = 90
_MIN_DAYS_TO_ROUND = 3
"""Threshold for rounding to whole days, so that “about a day” never means forty hours."""


def approximate_duration(minutes: Fraction | int) -> Text:
    """Return a duration rounded to minutes, hours or days, such as “about 3 hours”."""
    if minutes >= _MIN_DAYS_TO_ROUND * MINUTES_PER_DAY:
        return Text("about {n:day|days}", n=round(Fraction(minutes) / MINUTES_PER_DAY))
    hours = round(Fraction(minutes) / MINUTES_PER_HOUR)
    if hours * MINUTES_PER_HOUR == MINUTES_PER_DAY:
        return Text("about a day")
    if minutes > _MAX_EXACT_MINUTES:
        return Text("about {n:hour|hours}", n=hours)
    return Text("about {n:minute|minutes}", n=max(round(Fraction(minutes)), 1))
