"""The estimated schedule of a migration, from the order to the last wave."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class Milestone:
    """A date of the schedule and what is done by then."""

    day: date
    title: Text
    note: Text
    is_given: bool = False
    """Whether it is a fixed date of the customer's, and no step of the work."""


@dataclass(frozen=True, slots=True)
class Schedule:
    """The milestones by date, and what they assume."""

    milestones: tuple[Milestone, ...]
    basis: Text
    follows_terms: bool = False
    """Whether the delivery time of the basis is the one in the offer's terms."""
