"""The cells of the desk's table."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any, Final

from wizard.documents.wording.formatting import NBSP
from wizard.model.values.text import Text
from wizard.persistence.project_folders import PROJECT_SUFFIX, ProjectSummary
from wizard.sending.desk import DeskEntry
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr

NAME: Final = 0
NUMBER: Final = 1
AMOUNT: Final = 2
STATUS: Final = 3
_FILE_PROBLEMS: Final = {
    "unreadable": Text("Cannot be read"),
    "refused": Text("No access"),
    "missing": Text("Not found"),
    "skipped": Text("Too large to add up"),
}
_DECIDED_STATES: Final = {"draft": Text("Draft"), "accepted": Text("Won"), "declined": Text("Lost")}


@dataclass(frozen=True)
class OfferRow:
    """A project. Its texts are written when they are first needed, since most rows are never seen."""

    entry: DeskEntry
    listed_as: DeskEntry
    """Before it was marked as won or lost on this visit, so that it stays in its place."""

    @property
    def is_marked(self) -> bool:
        """Whether its decision can be undone."""
        return self.entry is not self.listed_as

    @cached_property
    def names(self) -> tuple[str, str]:
        """The customer and the project. Without a customer, the project comes first."""
        summary = self.entry.summary
        customer = " ".join(summary.customer.name.split())
        title = summary.title or _name_of_file(summary)
        return (customer, title) if customer else (title or summary.path.name, "")

    @cached_property
    def number(self) -> str:
        sent = self.entry.sent
        return self.entry.summary.number + ("" if sent is None else f" · {sent.label}")

    def amount(self, common_currency: str | None) -> str:
        """Return the net total, with its currency unless the column names it."""
        sent = self.entry.sent
        if sent is None:
            return ""
        amount = i18n.current_language().estimate(sent.total_net)
        return amount if sent.currency == common_currency else f"{amount} {sent.currency}"

    @cached_property
    def status(self) -> str:
        """When an open offer expires, and what has become of any other."""
        entry = self.entry
        if entry.is_unread:
            return localise(_FILE_PROBLEMS[entry.summary.status])
        if entry.shares_number:
            return tr("Number used twice")
        if entry.sent is None or entry.state in _DECIDED_STATES:
            return ("✓ " if entry.state == "accepted" else "") + localise(_DECIDED_STATES[entry.state])
        day = i18n.current_language().day_in_figures(entry.sent.valid_until)
        if entry.state == "expired":
            return tr("Expired on {day}", day=day)
        if entry.days_left == 0:
            return tr("today")
        if entry.days_left == 1:
            return tr("tomorrow")
        return tr("in {n:day|days}", n=entry.days_left) if entry.expires_soon else day

    @property
    def has_problem(self) -> bool:
        return self.entry.is_unread or self.entry.shares_number

    @cached_property
    def search_text(self) -> str:
        return " ".join((*self.names, self.number, self.status, self.entry.summary.path.name)).casefold()

    def sort_value(self, column: int) -> Any:
        """Return what a column sorts by; None for an empty cell."""
        sent = self.entry.sent
        if column == NAME:
            return " ".join(self.names).casefold()
        if column == NUMBER:
            return self.number.casefold() or None
        if sent is None:
            return None
        return sent.total_net if column == AMOUNT else sent.valid_until


def _name_of_file(summary: ProjectSummary) -> str:
    """Return the file's name, unless the program has made it of the customer's."""
    name = summary.path.name.removesuffix(".json").removesuffix(PROJECT_SUFFIX)
    is_automatic = name.startswith(("internal_", f"{tr('internal')}_")) or _letters(name) == _letters(
        summary.customer.name
    )
    return "" if is_automatic and summary.status == "read" else name


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, text.casefold()))


def format_sums(sums: Mapping[str, Decimal], usual_currency: str) -> str:
    """Return the sum of each currency. Amounts in different currencies are never added."""
    language = i18n.current_language()
    amounts = sums or {usual_currency: Decimal(0)}
    return " + ".join(f"{language.estimate(amount)}{NBSP}{currency}".strip() for currency, amount in amounts.items())
