"""The revision letter of an offer, and whether the offer is the one last sent."""

from __future__ import annotations

from datetime import date

from wizard.model.offer import Offer
from wizard.model.project import Project


def revision_letter(number: int) -> str:
    """Return the letter of a revision, counted from 0: A, B … Z, AA.

    Examples
    --------
    >>> revision_letter(0), revision_letter(25), revision_letter(26)
    ('A', 'Z', 'AA')
    """
    name = ""
    number += 1
    while number:
        number, rest = divmod(number - 1, 26)
        name = chr(ord("A") + rest) + name
    return name


def is_unchanged_since_sent(project: Project) -> bool:
    """Return whether the project is unchanged since it was last sent."""
    return bool(project.revisions) and without_revisions(project) == project.revisions[-1].asked


def is_renewable(project: Project, on: date) -> bool:
    """Return whether the project is unchanged and its last revision has expired without an outcome."""
    return is_unchanged_since_sent(project) and project.revisions[-1].has_expired(on)


def offer_revision_letter(project: Project, offer: Offer) -> str:
    """Return the last sent revision's letter if the offer is unchanged, otherwise the next letter.

    Different catalogue prices or a different topology make a new revision even if the answers are the same.
    """
    if is_unchanged_since_sent(project):
        last = project.revisions[-1]
        sent = (last.topology, last.currency, last.once_net, last.per_year_net, last.total_net)
        if sent == (offer.topology, offer.currency, offer.once_net, offer.per_year_net, offer.total_net):
            return last.label
    return revision_letter(len(project.revisions))


def is_last_sent_offer(project: Project, offer: Offer) -> bool:
    """Return whether the offer is the revision that was sent last."""
    return bool(project.revisions) and offer.revision == project.revisions[-1].label


def without_revisions(project: Project) -> Project:
    """Return the project without its revisions and handover data, leaving only the inputs of an offer."""
    return project.model_copy(update={"revisions": (), "handover": {}})
