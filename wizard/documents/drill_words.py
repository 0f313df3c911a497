"""The failure drill's headings, shared by the screen, the PDF and the workbook."""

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
    """Format the downtime minutes of a cause, so that a rare cause is not shown as zero."""
    if 0 < cause.minutes < _FINEST:
        return Text("below {n:number}", n=_FINEST)
    return Text("{n:number}", n=round(Fraction(cause.minutes), 1))
