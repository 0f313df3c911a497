"""Pinned choices for what-if sizing: list them, explain why they cannot be met, and clear them."""

from __future__ import annotations

from wizard.flow.project.answers import changed
from wizard.model.assessment import Assessment, Reason
from wizard.model.exploration import Variant
from wizard.model.project import Preferences, Project

PINS = ("topology", "platform", "cpu", "drive", "nodes_per_site", "copies")
"""The preference fields that can be pinned."""


def pinned(project: Project) -> tuple[str, ...]:
    """Return the names of the project's pinned preferences."""
    return tuple(name for name in PINS if getattr(project.preferences, name) is not None)


def taken(project: Project, variant: Variant) -> Project:
    """Return the project with a variant's settings applied; all other answers are kept."""
    return changed(project, **dict(variant.asks))


def released(project: Project) -> Project:
    """Return the project without pins; its other preferences are kept."""
    kept = {
        name: getattr(project.preferences, name) for name in project.preferences.model_fields_set if name not in PINS
    }
    return changed(project, preferences=Preferences.model_validate(kept))


def against(project: Project, assessment: Assessment) -> tuple[Reason, ...]:
    """Return why no design fits the pins: the pinned topology's reasons, or those of the closest topologies.

    Empty if a design was found or nothing is pinned. If the pinned topology is infeasible, its reasons are returned
    even when another topology is recommended.
    """
    topology = project.preferences.topology
    if topology is not None:
        judged = assessment.judged(topology)
        return judged.reasons if judged.design is None else ()
    if assessment.best is not None or not pinned(project):
        return ()
    nearest = min((len(one.reasons) for one in assessment.topologies if one.reasons), default=0)
    found = [reason for one in assessment.topologies if len(one.reasons) == nearest for reason in one.reasons]
    return tuple({str(reason.text): reason for reason in found}.values())
