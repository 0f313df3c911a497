"""Hints shown the first time a step is visited."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from wizard.flow.guided.steps import StepId
from wizard.model.text import Text

STEP_HINTS: Final[Mapping[str, Text]] = {
    StepId.CUSTOMER: Text(
        "Complete the steps on the left in any order. Empty fields use the default; the current result is always "
        "shown on the right. Every change can be undone."
    ),
    StepId.WORKLOAD: Text(
        "Each row is a group of identical VMs. Copy rows in Excel and press Ctrl+V here, drop a list of VMs "
        "onto the window, or just enter totals."
    ),
    StepId.SITES: Text(
        "No row is needed for a single site. With two sites, the round-trip time determines what is possible."
    ),
    StepId.AVAILABILITY: Text(
        "The failures and data loss you can tolerate determine which topologies are possible. The figures on the "
        "right update with each answer."
    ),
    StepId.STORAGE: Text("Equipment the customer keeps does not need to be bought. “Unknown” is a valid answer."),
    StepId.BACKUP: Text("The size of the backup server depends on the retention period and how much data changes."),
    StepId.BUDGET: Text("Without a budget, the lowest-cost design is recommended. Each fixed part narrows the search."),
    StepId.RECOMMENDATION: Text("Click any figure to see its formula, its inputs and the source of each rule."),
    StepId.OFFER: Text("Create the PDF and the workbook here, in the customer’s language."),
}


def is_hint_unseen(seen: str | None, step: str) -> bool:
    """Return whether a step's hint is still unread; ``seen`` is the stored setting."""
    return step not in (seen or "").split(",") and seen != "all"


def mark_hint_seen(seen: str | None, step: str) -> str:
    """Return the new value of the stored setting after a step's hint has been read."""
    return ",".join([*filter(None, (seen or "").split(",")), step])
