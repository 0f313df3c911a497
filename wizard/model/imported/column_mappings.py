"""Column mappings of imported lists, saved for reuse with lists that have the same headings."""

from __future__ import annotations

from pydantic import BaseModel, ConfigDict

from wizard.model.inputs.tender import RequirementField


class _MappingModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


class RequirementMapping(_MappingModel):
    """The column mapping of a buyer's requirement list, saved for the next list with the same headings."""

    headings: tuple[str, ...]
    columns: dict[RequirementField, str]


class MachineMapping(_MappingModel):
    """The column mapping of a machine list, saved for the next list with the same headings."""

    headings: tuple[str, ...]
    columns: dict[str, str]
    """Column heading of each field, followed by the unit of its values. Unmapped columns are ignored."""
