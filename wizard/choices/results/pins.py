"""Pinned hardware: explain why the pins cannot be met, and clear them."""

from __future__ import annotations

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.pins import HARDWARE_PINS
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.findings import Reason


def clear_pins(project: Project) -> Project:
    """Return the project without pins; its other preferences are kept."""
    released = {
        f"{path}.{name}": None for path, pins in project.pins_by_path.items() for name in pins.pinned(HARDWARE_PINS)
    }
    return with_answers(project, released)


def pin_conflicts(project: Project, assessment: Assessment) -> tuple[Reason, ...]:
    """Return why no design fits the pins: the blockers of the pinned hardware, else the topologies' reasons.

    Empty if a design was found or nothing is pinned. If the pinned topology is infeasible, its reasons are returned
    even when another topology is recommended.
    """
    topology = project.preferences.topology
    is_pinned = project.configuration is None and "sent" not in assessment.part_states.values()
    if assessment.configured is not None and is_pinned and assessment.configured.unedited is None:
        return tuple(Reason(blocker.rule, blocker.text, blocker.source) for blocker in assessment.configured.blockers)
    if topology is not None:
        judged = assessment.judged(Topology.FLEET if assessment.recommended is Topology.FLEET else topology)
        return judged.reasons if judged.design is None else ()
    if assessment.best is not None or not project.pinned:
        return ()
    fewest = min((len(judged.reasons) for judged in assessment.topologies if judged.reasons), default=0)
    reasons = [reason for judged in assessment.topologies if len(judged.reasons) == fewest for reason in judged.reasons]
    return tuple({str(reason.text): reason for reason in reasons}.values())
