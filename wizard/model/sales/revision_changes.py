"""What differs between an offer and the revision that it replaces, as every view shows it."""

from __future__ import annotations

import datetime
from dataclasses import dataclass
from decimal import Decimal
from typing import Literal

from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

RowKind = Literal["fact", "scope", "term", "item"]
"""What the solution does, how far the price reaches, a term of the offer, or something that it sells."""


@dataclass(frozen=True, slots=True)
class ChangedRow:
    """One thing as both revisions state it."""

    kind: RowKind
    label: Text
    before: Text
    after: Text
    news: tuple[Text, ...]
    """The parts of ``after`` that are new."""
    net: Decimal = ZERO
    """The change in the total over the whole term; zero if the amounts are not shown."""
    section: Text | None = None
    """The site or the group of items that it stands under."""


@dataclass(frozen=True, slots=True)
class RevisionChanges:
    """The differences from the last sent revision."""

    sent_on: datetime.date
    sent_net: Decimal
    sent_currency: str
    summary: tuple[ChangedRow, ...]
    """Every changed fact, statement on the scope and term, and the amounts by group, for page 1."""
    details: tuple[ChangedRow, ...]
    """Every row that differs, with all that it contains."""
    further_losses: tuple[Text, ...] = ()
    """What gets worse although no row says so."""
    is_summary_complete: bool = False
    """Whether the details add nothing to the summary."""
