"""The revision letter of an offer, and whether the offer is the one last sent."""

from __future__ import annotations

from datetime import date
from typing import Literal

from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.sales.offer import Offer
from wizard.project.hand_changes import with_unrecorded_changes
from wizard.project.stored_hardware import without_stored_hardware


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


def is_renewable(project: Project, on: date) -> bool:
    """Return whether the project is unchanged and its last revision has expired without an outcome."""
    return is_unchanged_since_sent(project) and project.revisions[-1].has_expired(on)


def is_last_sent_offer(project: Project, offer: Offer) -> bool:
    """Return whether the offer is the revision that was sent last."""
    return bool(project.revisions) and offer.revision == project.revisions[-1].label


def with_next_revision(project: Project, kind: Literal["same-hardware", "size-again"]) -> Project:
    """Return the project as the draft of its next revision. Sizing again also releases stored hardware."""
    if kind == "size-again":
        project = without_stored_hardware(project)
    return project.model_copy(update={"next_revision": kind})


def release_hardware(project: Project) -> Project:
    """Return the project in which every part is searched again. Servers keep their changes by hand."""
    if project.configuration is None:
        return project
    project = with_unrecorded_changes(project, project.fixed_parts)
    if project.revisions:
        return with_next_revision(project, "size-again")
    return without_stored_hardware(project)
