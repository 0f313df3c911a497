"""Survey answers that affect an offer but not the sizing: Linux skills and per-core licences."""

from __future__ import annotations

from typing import Final

from wizard.model.assessment import Design
from wizard.model.project import Project

_LINUX, _LICENCES, _CORES = "linux", "licences", "licensed-cores"
"""Question IDs under which a project's survey stores the answers."""
_NOBODY: Final = "no"
_NO_LICENCES: Final = frozenset({"", "none", "ask"})


def lacks_linux(project: Project) -> bool:
    """Return whether the customer has no Linux skills, or could not confirm any."""
    return project.survey.get(_LINUX) == _NOBODY


def has_core_licences(project: Project) -> bool:
    """Return whether the customer has per-core licences."""
    return project.survey.get(_LICENCES, "") not in _NO_LICENCES


def licensed_cores(project: Project) -> int | None:
    """Return the maximum number of cores that such licences cover, or None if it is unknown."""
    said = project.survey.get(_CORES, "")
    return int(said) if said.isascii() and said.isdecimal() else None


def cores_to_license(design: Design) -> int:
    """Return the physical cores of all machines that run guests."""
    return sum(nodes.count * nodes.cores for nodes in design.nodes if nodes.role == "compute")
