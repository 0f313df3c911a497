"""Offer status (draft, sent, accepted, declined, expired), and new drafts copied from an offer."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Final, Literal

from wizard.flow.offer.revision_labels import was_sent
from wizard.flow.project.answers import answered, changed
from wizard.model.commercial import Outcome
from wizard.model.offer import Offer
from wizard.model.project import Customer, Project, Revision
from wizard.model.text import Language, Text

State = Literal["draft", "sent", "expired"] | Outcome
STATES: Final[Mapping[State, Text]] = {
    "draft": Text("draft"),
    "sent": Text("sent"),
    "accepted": Text("accepted"),
    "declined": Text("declined"),
    "expired": Text("expired"),
}
_OF_ONE_CUSTOMER: Final = (
    "tender",
    "handover",
    "survey",
    "budget.net",
    "offer.binding_until",
    "offer.validity_reason",
    "offer.margin_reason",
    "offer.set_aside",
    "offer.costs.today",
    "offer.costs.today_watts",
    "offer.costs.kept_support_net",
)
_LONGEST_TITLE: Final = 10_000


def revision_state(revision: Revision, on: date) -> State:
    """Return the state of a sent revision on a date; the customer's decision takes precedence over expiry."""
    return revision.outcome or ("expired" if on > revision.valid_until else "sent")


def offer_state(offer: Offer) -> State:
    """Return the state of an offer on its own date."""
    project = offer.project
    return revision_state(project.revisions[-1], offer.date) if was_sent(project, offer) else "draft"


def decided(project: Project, label: str, outcome: Outcome | None) -> Project:
    """Return the project with the customer's decision on a revision; None clears it."""
    revisions = (changed(one, outcome=outcome) if one.label == label else one for one in project.revisions)
    return changed(project, revisions=tuple(revisions))


def as_variant(project: Project, language: Language) -> Project:
    """Return a draft variant for the same customer, which gets its own offer number."""
    number = project.offer.number
    return _draft(project, (Text("variant of {number}", number=number) if number else Text("variant")).render(language))


def as_new(project: Project, language: Language) -> Project:
    """Return a draft with the same requirements and prices, without customer-specific data and terms."""
    for path in _OF_ONE_CUSTOMER:
        project = answered(project, path, None)
    nobody = Customer(language=project.customer.language, country=project.customer.country)
    return _draft(changed(project, customer=nobody), Text("copy").render(language))


def _draft(project: Project, mark: str) -> Project:
    title = f"{project.title} ({mark})".strip()[-_LONGEST_TITLE:]
    return changed(answered(answered(project, "offer.number", None), "revisions", None), title=title)
