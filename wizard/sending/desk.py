"""What the start page makes of a seller's projects: the state of each, the sums, and the renewals that are due."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Final, Literal, NamedTuple

from wizard.model.inputs.offer_terms import SentOffer
from wizard.model.sales.due_amounts import DueAmount
from wizard.model.values.money import ZERO
from wizard.persistence.project_folders import ProjectSummary
from wizard.sending.status import OfferState, revision_state

DeskTab = Literal["open", "drafts", "won", "lost"]
_TABS: Final[dict[OfferState, DeskTab]] = {
    "draft": "drafts",
    "sent": "open",
    "accepted": "won",
    "declined": "lost",
    "expired": "lost",
}
_LAST_DAYS: Final = 7
"""An open offer is marked for this many days before it has expired."""
_MAX_CORRECTION_DAYS: Final = 182
"""A seller replaces an assumed due date by the true one. One that is further away belongs to another year."""


@dataclass(frozen=True, slots=True)
class DeskEntry:
    """One project file."""

    summary: ProjectSummary
    sent: SentOffer | None
    """The accepted revision, or else the last one."""
    state: OfferState
    days_left: int | None
    """For an open offer, the days after today on which it is valid."""
    shares_number: bool

    @property
    def is_unread(self) -> bool:
        """Whether the file may hold an offer that the sums lack."""
        return self.summary.status not in ("read", "embedded")

    @property
    def tab(self) -> DeskTab:
        """Where it is listed. A file that was not read stands beside the sum that it may be missing from."""
        return "open" if self.is_unread else _TABS[self.state]

    @property
    def place(self) -> tuple[bool, int, str]:
        """Sorts the open offers by their expiry, and keeps the others in their order after them."""
        return (True, 0, "") if self.days_left is None else (False, self.days_left, self.summary.number)

    @property
    def expires_soon(self) -> bool:
        return self.days_left is not None and self.days_left < _LAST_DAYS


class DueRenewal(NamedTuple):
    """The items of a won deal that are overdue, or due soon."""

    summary: ProjectSummary
    due: date
    """The earliest day."""
    is_assumed: bool
    net: Decimal | None
    """For one year, as last sold; None if the deal has no price for them."""
    currency: str


def desk_entries(summaries: Sequence[ProjectSummary], on: date) -> list[DeskEntry]:
    """Return an entry for each file: the open offers by their expiry, and then the others in the given order."""
    numbers = Counter(summary.number.casefold() for summary in summaries if summary.revisions)
    entries = []
    for summary in summaries:
        sent = summary.accepted or next(reversed(summary.revisions), None)
        state = "draft" if sent is None else revision_state(sent, on)
        days_left = (sent.valid_until - on).days if sent is not None and state == "sent" else None
        shares_number = sent is not None and numbers[summary.number.casefold()] > 1
        entries.append(DeskEntry(summary, sent, state, days_left, shares_number))
    return sorted(entries, key=lambda entry: entry.place)


def sum_offers(entries: Iterable[DeskEntry]) -> dict[str, Decimal]:
    """Return the net total of some offers in each currency."""
    return sum_by_currency((entry.sent.currency, entry.sent.total_net) for entry in entries if entry.sent is not None)


def sum_by_currency(amounts: Iterable[tuple[str, Decimal]]) -> dict[str, Decimal]:
    """Return the sum of each currency, the largest first."""
    sums: dict[str, Decimal] = {}
    for currency, amount in amounts:
        sums[currency] = sums.get(currency, ZERO) + amount
    return dict(sorted(sums.items(), key=lambda entry: entry[1], reverse=True))


def due_renewals(summaries: Iterable[ProjectSummary], on: date, within_days: int) -> list[DueRenewal]:
    """Return the won deals with items that no other file of their customer renews, the earliest first."""
    by_customer = defaultdict[str, list[ProjectSummary]](list)
    for summary in summaries:
        if summary.due_amounts or summary.renewed_days:
            by_customer[" ".join(summary.customer.name.casefold().split())].append(summary)
    renewals = []
    for files in by_customer.values():
        for summary, amounts in _unrenewed_amounts(files):
            due = [amount for amount in amounts if (amount.due - on).days <= within_days]
            if due and summary.accepted is not None:
                first = min(due, key=lambda amount: amount.due)
                nets = [amount.net for amount in due if amount.net is not None]
                net = sum(nets, ZERO) if nets else None
                renewals.append(DueRenewal(summary, first.due, first.is_assumed, net, summary.accepted.currency))
    return sorted(renewals, key=lambda renewal: renewal.due)


def _unrenewed_amounts(files: Sequence[ProjectSummary]) -> Iterator[tuple[ProjectSummary, list[DueAmount]]]:
    """Yield each file of one customer with the amounts that are still to be renewed."""
    known_days = {amount.due for summary in files for amount in summary.due_amounts}
    assumed_days = {amount.due for summary in files for amount in summary.due_amounts if amount.is_assumed}
    renewed_by = defaultdict[date, set[int]](set)
    for number, summary in enumerate(files):
        for day in summary.renewed_days:
            renewed_by[day if day in known_days else _corrected_day(day, assumed_days)].add(number)
    # A later deal lists what it left alone without a price. The deal that sold it has the price.
    listed_days = {amount.due for summary in files for amount in summary.due_amounts if amount.net is not None}
    for number, summary in enumerate(files):
        amounts = [amount for amount in summary.due_amounts if renewed_by[amount.due] <= {number}]
        amounts = [amount for amount in amounts if amount.net is not None or amount.due not in listed_days]
        listed_days.update(amount.due for amount in amounts)
        yield summary, amounts


def _corrected_day(renewed: date, assumed_days: Iterable[date]) -> date:
    """Return the assumed day in whose place a seller has entered the renewed one, if there is any."""
    near = (day for day in assumed_days if abs((day - renewed).days) <= _MAX_CORRECTION_DAYS)
    return min(near, key=lambda day: abs(day - renewed), default=renewed)
