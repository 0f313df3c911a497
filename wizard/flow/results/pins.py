"""Pinned hardware: explain why the pins cannot be met, and clear them."""

from __future__ import annotations

from wizard.flow.project.answers import validated_copy
from wizard.model.assessment import Assessment, Reason
from wizard.model.pins import HARDWARE_PINS
from wizard.model.project import Preferences, Project


def clear_pins(project: Project) -> Project:
    """Return the project without pins; its other preferences are kept."""
    kept = {
        name: getattr(project.preferences, name)
        for name in project.preferences.model_fields_set
        if name not in HARDWARE_PINS
    }
    return validated_copy(project, preferences=Preferences.model_validate(kept))


def pin_conflicts(project: Project, assessment: Assessment) -> tuple[Reason, ...]:
    """Return why no design fits the pins: the blockers of the pinned hardware, else the topologies' reasons.

    Empty if a design was found or nothing is pinned. If the pinned topology is infeasible, its reasons are returned
    even when another topology is recommended.
    """
    topology = project.preferences.topology
    if assessment.configured is not None and project.configuration is None and assessment.configured.unedited is None:
        return tuple(Reason(blocker.rule, blocker.text, blocker.source) for blocker in assessment.configured.blockers)
    if topology is not None:
        judged = assessment.judged(topology)
        return judged.reasons if judged.design is None else ()
    if assessment.best is not None or not project.preferences.pinned():
        return ()
    fewest = min((len(judged.reasons) for judged in assessment.topologies if judged.reasons), default=0)
    reasons = [reason for judged in assessment.topologies if len(judged.reasons) == fewest for reason in judged.reasons]
    return tuple({str(reason.text): reason for reason in reasons}.values())
