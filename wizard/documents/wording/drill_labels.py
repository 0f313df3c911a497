"""The failure drill's headings, shared by the screen, the PDF and the workbook."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.wording.ups import describe_power_cut
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.results.failures import ASSUMED_CABLING_NOTICE, Answer, Failure
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE, ceil_div

DRILL_TITLE = Text("What happens when something fails?")
FAILURE_HEADING = Text("Failure scenario")
REMEDY_HEADING = Text("Action required")
DRILL_QUESTIONS = (
    Text("Can we keep working?"),
    Text("How long is the outage?"),
    Text("Is the data safe?"),
    Text("Further failures tolerated?"),
)
DOWNTIME_HEADING = Text("Downtime per year")
CAUSE_HEADING = Text("Cause")
EXCLUDED_HEADING = Text("Excluded from this estimate")


def drill_answers(failure: Failure) -> tuple[Answer, ...]:
    """Return the answers in the order of the questions."""
    return failure.works, failure.pause, failure.data, failure.further


def drill_notices(design: Design) -> Iterator[Text]:
    """Yield the limits of a design's simulation, and what its UPS does."""
    if design.blockers:
        yield Text("The hardware has blockers and may not run at all; these results are not a promise.")
    if design.has_assumed_cabling:
        yield ASSUMED_CABLING_NOTICE
    if (power_cut := describe_power_cut(design)) is not None:
        yield Text("If the power fails: {consequence}", consequence=power_cut)


def summarise_failure(failure: Failure, device: str, *, is_standby: bool = False) -> Text:
    """Say whether the VMs keep running, how long they pause, and whether data is lost."""
    guests = failure.guests
    if is_standby and failure.state == "runs":
        text = Text("If {device} fails, all VMs keep running, but the standby site may not be able to take over.")
        return text.filled(device=device)
    text = Text("If {device} fails, all VMs keep running.")
    if failure.may_reset_all:
        text = Text("If {device} fails, all nodes may restart.")
    elif guests.down and guests.restart:
        text = Text("If {device} fails, {n:VM restarts|VMs restart} elsewhere, and {down:stays|stay} down.")
    elif guests.down and failure.state == "manual":
        text = Text("If {device} fails, {down:VM is|VMs are} down until an administrator steps in.")
    elif guests.down:
        text = Text("If {device} fails, {down:VM is|VMs are} down until it is repaired.")
    elif guests.restart and failure.state != "manual":
        text = Text("If {device} fails, {n:VM restarts|VMs restart} on the other nodes within {time:minutes}.")
    elif failure.state != "runs":
        text = Text("If {device} fails: {text}", text=join_texts((failure.works.evidence, failure.pause.evidence), " "))
    minutes = ceil_div(failure.seconds_at_most or 0, SECONDS_PER_MINUTE)
    what = text.filled(device=device, n=guests.restart, down=guests.down, time=minutes)
    return join_texts((what, failure.data.evidence), " ")
