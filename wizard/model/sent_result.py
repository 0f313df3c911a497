"""The evaluated offer that a revision stores, so that no later rule, price or version changes what it shows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache

from wizard.model.assessment import Assessment
from wizard.model.offer import Offer
from wizard.model.project import PROJECT_FORMAT, Project
from wizard.model.revisions import is_unchanged_since_sent
from wizard.model.snapshot import DamagedSnapshotError, restore_snapshot, take_snapshot
from wizard.model.text import Language

_NO_PROJECT = Project.model_validate({"format": PROJECT_FORMAT})


def result_of(offer: Offer, languages: Sequence[Language]) -> str:
    """Return an offer as a revision stores it: without the project, which the revision has, and the remarks."""
    return take_snapshot(replace(offer, project=_NO_PROJECT, remarks=(), costing=None, draft=False), languages)


def stored_offer(project: Project) -> Offer | None:
    """Return the last revision's offer in the vendor's view, if the project is unchanged and has that result."""
    offer = _restore(project.revisions[-1].result) if is_unchanged_since_sent(project) else None
    return offer and replace(offer, project=project)


def stored_assessment(project: Project) -> Assessment | None:
    """Return the assessment of :func:`stored_offer`, with the offered design as the chosen one."""
    if (offer := stored_offer(project)) is None:
        return None
    if offer.assessment.chosen is offer.sized:
        return offer.assessment
    return replace(offer.assessment, configured=offer.sized, configured_by_revision=project.configuration is None)


@lru_cache(maxsize=2)
def _restore(result: str) -> Offer | None:
    """Return a stored offer. A damaged one counts as missing, so that the revision is rebuilt from its items."""
    try:
        offer = restore_snapshot(result) if result else None
    except DamagedSnapshotError:
        return None
    return offer if isinstance(offer, Offer) else None
