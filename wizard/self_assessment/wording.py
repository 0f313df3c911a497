"""The words of the self-assessment's main questions, which the window and the questionnaire share."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from wizard.model.values.text import Text

WORKLOAD_QUESTION: Final = Text("What do you run today?")
STAFF_QUESTION: Final = Text("Number of staff")
STAFF_HINT: Final = Text("We assume files, logins and a database.")
STAFF_OPTION: Final = Text("up to {n} staff")
COUNT_QUESTION: Final = Text("Or count servers")
COUNT_HINT: Final = Text("Count each virtual server, not the machines.")
LIST_QUESTION: Final = Text("Or use a list")
SITES_QUESTION: Final = Text("Where will the servers run?")
FAILURE_QUESTION: Final = Text("What if a server fails?")
FAILURE_HINT: Final = Text("More protection costs more.")
BACKUP_QUESTION: Final = Text("Where do the backups go?")
BUDGET_QUESTION: Final = Text("What is your budget?")

PLAIN_LAYOUT_TITLES: Final[Mapping[str, Text]] = {
    "single": Text("One site"),
    "rooms": Text("Two sites, close together"),
    "standby": Text("Two sites, one on standby"),
}
LAYOUT_EFFECTS: Final[Mapping[str, Text]] = {
    "single": Text("If it is lost, work stops."),
    "rooms": Text("The other takes over by itself. Needs a fast link, and a small server at a third site."),
    "standby": Text("At any distance. Someone switches over by hand."),
}
LEVEL_EFFECTS: Final[Mapping[str, Text]] = {
    "basic": Text("Work stops until the repair."),
    "takeover": Text("Another server takes over. The last minutes of changes may be lost."),
    "lossless": Text("Another server takes over. No saved data is lost."),
}
"""What each level of protection means, before there is a design to describe."""
