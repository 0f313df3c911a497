"""Projects whose hardware the customer prescribes, so that they need no VMs."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DEFAULT_STANDARD
from wizard.model.parts.topology import Topology
from wizard.model.values.text import Language
from wizard.project.from_totals import WorkloadTotals, with_totals

FIRST_HARDWARE: Final = {"preferences.topology": Topology.HCI_CEPH}
"""The cluster from which the user starts. Most tenders ask for Ceph with switches."""


def with_stated_standard(project: Project) -> Project:
    """Return the project with a design standard that also applies without VMs. One that it states already stays."""
    if project.preferences.standard is not None:
        return project
    return with_answer(project, "preferences.standard", DEFAULT_STANDARD)


def with_hardware_instead_of_totals(project: Project, language: Language) -> Project:
    """Return the project without the VMs that its totals stand for, and with a cluster to start from."""
    project = with_stated_standard(with_totals(project, WorkloadTotals(), language))
    return project if project.can_be_sized else with_answers(project, FIRST_HARDWARE)
