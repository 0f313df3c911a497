"""The headings of the failure drill, alike on screen, on paper and in the workbook."""

from __future__ import annotations

from fractions import Fraction

from wizard.model.failures import Answer, Cause, Failure
from wizard.model.text import Text

TITLE, WHAT, REMEDY = Text("What happens when something fails?"), Text("Failure scenario"), Text("Action required")
QUESTIONS = (
    Text("Can we keep working?"),
    Text("How long is the outage?"),
    Text("Is our data safe?"),
    Text("Further failures tolerated?"),
)
MINUTES, CAUSE, LEFT_OUT = Text("Downtime per year"), Text("Cause"), Text("Excluded from this estimate")
_FINEST = Fraction(1, 10)


def answers(failure: Failure) -> tuple[Answer, ...]:
    """Return the answers in the order of the questions."""
    return failure.works, failure.pause, failure.data, failure.further


def cause_minutes(cause: Cause) -> Text:
    """Write the minutes of a cause: what is rare is not shown as impossible."""
    if 0 < cause.minutes < _FINEST:
        return Text("below {n:number}", n=_FINEST)
    return Text("{n:number}", n=round(Fraction(cause.minutes), 1))
