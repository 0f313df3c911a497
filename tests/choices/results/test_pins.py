"""Pinned preferences for what-if analysis, without a GUI."""

from dataclasses import replace

from tests.support.documents import sample
from wizard.choices.results.pins import clear_pins, pin_conflicts
from wizard.model.inputs.project import Preferences
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.judgement import Verdict
from wizard.model.values.text import Text


def project_with_preferences(**preferences: object):  # type: ignore[no-untyped-def]
    return sample.project().model_copy(update={"preferences": Preferences.model_validate(preferences)})


def test_clearing_pins_keeps_other_preferences() -> None:
    project = project_with_preferences(cpu_vendor="AMD", copies=2, nodes_per_site=4)
    assert project.preferences.pinned() == ("nodes_per_site", "copies")
    assert clear_pins(project).preferences == Preferences(cpu_vendor="AMD")


def test_pin_conflicts_are_reported_only_if_the_pins_cannot_be_met() -> None:
    assessment = sample.assessment(sample.design())
    reason = Reason("ceph.copies", Text("too few nodes"), "a source")
    exclusion = {"design": None, "verdict": Verdict.EXCLUDED, "reasons": (reason,)}
    all_excluded = replace(
        assessment,
        recommended=None,
        topologies=tuple(replace(topology, **exclusion) for topology in assessment.topologies),
    )
    assert pin_conflicts(project_with_preferences(), all_excluded) == ()
    assert pin_conflicts(project_with_preferences(copies=9), all_excluded) == (reason,)
    assert pin_conflicts(project_with_preferences(copies=9), assessment) == ()
    assert assessment.recommended is not None
    assert pin_conflicts(project_with_preferences(topology=assessment.recommended), assessment) == ()
    assert pin_conflicts(project_with_preferences(topology=Topology.HCI_CEPH), all_excluded) == (reason,)
