"""The inventories that were imported while the project has been open."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from wizard.inventory.machine_lists import MachineList
    from wizard.model.inputs.project import Project
    from wizard.model.inputs.stored_inventory import ImportNote, StoredInventory


@dataclass(frozen=True)
class InventoryImport:
    """The files of an import, kept while the project is open so that their column mapping can be changed."""

    machines: MachineList
    earlier: StoredInventory | None
    """The VMs that the project had before."""
    first_note: ImportNote
    """The note on the rows read, by whose identity the import is found in a project."""


def last_import(imports: Sequence[InventoryImport], project: Project) -> InventoryImport | None:
    """Return a project's latest import, which undo and redo can change, if it is among these."""
    notes = set(map(id, project.inventory.file_notes if project.inventory else ()))
    return next((candidate for candidate in reversed(imports) if id(candidate.first_note) in notes), None)
