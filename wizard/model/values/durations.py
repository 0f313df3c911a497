"""Durations, rounded as a person would say them."""

from fractions import Fraction
from math import floor
from typing import NamedTuple

from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_DAY, MINUTES_PER_HOUR

_MAX_EXACT_MINUTES = 90
_MIN_DAYS_TO_ROUND = 3
"""Threshold for rounding to whole days, so that “about a day” never means forty hours."""


class _Wording(NamedTuple):
    days: Text
    one_day: Text
    hours: Text
    minutes: Text


_ABOUT = _Wording(
    Text("about {n:day|days}"), Text("about a day"), Text("about {n:hour|hours}"), Text("about {n:minute|minutes}")
)
# Whole phrases, because German needs another grammatical case here than after "in" or "within".
_FOR_ABOUT = _Wording(
    Text("for about {n:day|days}"),
    Text("for about a day"),
    Text("for about {n:hour|hours}"),
    Text("for about {n:minute|minutes}"),
)
_BARE = _Wording(Text("{n:day|days}"), Text("1 day"), Text("{n:hour|hours}"), Text("{n:minute|minutes}"))


def rounded_duration(minutes: Fraction | int) -> Text:
    """Return a rounded duration for a column whose head says that it is estimated."""
    return _describe(minutes, _BARE)


def approximate_duration(minutes: Fraction | int) -> Text:
    """Return a duration rounded to minutes, hours or days, such as “about 3 hours”."""
    return _describe(minutes, _ABOUT)


def approximate_period(minutes: Fraction | int) -> Text:
    """Return how long something lasts, such as “for about 3 hours”."""
    return _describe(minutes, _FOR_ABOUT)


def _describe(minutes: Fraction | int, wording: _Wording) -> Text:
    if minutes >= _MIN_DAYS_TO_ROUND * MINUTES_PER_DAY:
        return wording.days.filled(n=round(Fraction(minutes) / MINUTES_PER_DAY))
    hours = floor(Fraction(minutes) / MINUTES_PER_HOUR + Fraction(1, 2))  # Two and a half hours are not “about 2”.
    if hours * MINUTES_PER_HOUR == MINUTES_PER_DAY:
        return wording.one_day
    if minutes > _MAX_EXACT_MINUTES:
        return wording.hours.filled(n=hours)
    return wording.minutes.filled(n=max(round(Fraction(minutes)), 1))
