"""Offer status (draft, sent, accepted, declined, expired)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Final, Literal

from wizard.model.inputs.offer_terms import OfferOutcome, SentOffer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.revision_labels import is_last_sent_offer
from wizard.project.answers import validated_copy

OfferState = Literal["draft", "sent", "expired"] | OfferOutcome
OFFER_STATE_LABELS: Final[Mapping[OfferState, Text]] = {
    "draft": Text("draft"),
    "sent": Text("sent"),
    "accepted": Text("accepted"),
    "declined": Text("declined"),
    "expired": Text("expired"),
}


def revision_state(revision: SentOffer, on: date) -> OfferState:
    """Return the state of a sent revision on a date; the customer's decision takes precedence over expiry."""
    return revision.outcome or ("expired" if revision.has_expired(on) else "sent")


def offer_state(offer: Offer, on: date) -> OfferState:
    """Return the state of an offer on a date."""
    project = offer.project
    return revision_state(project.revisions[-1], on) if is_last_sent_offer(project, offer) else "draft"


def with_revision_outcome(project: Project, label: str, outcome: OfferOutcome | None) -> Project:
    """Return the project with the customer's decision on a revision; None clears it."""
    revisions = (
        validated_copy(revision, outcome=outcome) if revision.label == label else revision
        for revision in project.revisions
    )
    return validated_copy(project, revisions=tuple(revisions))
