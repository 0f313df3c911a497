"""Read a buyer's requirement list in one call."""

from collections.abc import Mapping
from pathlib import Path

from wizard.model.inputs.tender import RequirementList
from wizard.tender.reading.read import missing_list_fault, open_requirements


def read_requirements(path: Path, overrides: Mapping[str, str] | None = None) -> RequirementList:
    """Return the list, or raise the command's fault if no column holds the requirements."""
    _, requirements = open_requirements(path, overrides)
    if requirements is None:
        raise missing_list_fault(path)
    return requirements
