"""Find the marks of a hand-kept list in the rows of the workload, and settle them."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from wizard.model.imported.planned_vms import disk_size
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import ImportNote, ListMark, SourceVm, StoredInventory
from wizard.model.inputs.workload import GuestGroup


class MarkedCell(NamedTuple):
    """An open mark with its row of the workload."""

    row: int
    mark: ListMark
    note: ImportNote


def marked_cells(project: Project) -> list[MarkedCell]:
    """Return the open marks whose cells still have the value that was read, from the top."""
    inventory = project.inventory
    if inventory is None or not inventory.open_marks:
        return []
    vms = inventory.vms_by_name()
    groups = project.workload.groups
    rows: dict[int | None, int] = {}
    for row, group in enumerate(groups):
        if group.members and group.members[0] in vms:
            rows.setdefault(vms[group.members[0]].list_row, row)
    cells = []
    for note in inventory.open_marks:
        if note.mark is None or note.mark.vm not in vms:
            continue
        vm = vms[note.mark.vm]
        if vm.list_row in rows and _is_as_read(groups[rows[vm.list_row]], vm, note.mark, inventory):
            cells.append(MarkedCell(rows[vm.list_row], note.mark, note))
    return sorted(cells, key=lambda cell: cell.row)


def _is_as_read(group: GuestGroup, vm: SourceVm, mark: ListMark, inventory: StoredInventory) -> bool:
    if mark.field is None or mark.field == "name":
        return True
    if mark.field == "count":
        return group.count == len(group.members)
    value = disk_size(vm, inventory.choices.storage)[0] if mark.field == "disk" else getattr(vm, mark.field)
    if value is None:
        value = inventory.estimates.get(mark.field)
    return bool(getattr(group, mark.field) == value)


def other_doubts(inventory: StoredInventory) -> list[ImportNote]:
    """Return the open doubts that concern no single cell. The Current setup step asks about the sites."""
    return [note for note in inventory.assumptions if note.is_doubt and not (note.mark or note.is_site_question)]


def with_changed_cells_settled(project: Project) -> Project:
    """Return the project without the open marks of changed cells and of deleted rows."""
    if project.inventory is None or not project.inventory.vms:
        return project
    unchanged = {id(cell.note) for cell in marked_cells(project)}
    return with_notes_settled(project, (note for note in project.inventory.open_marks if id(note) not in unchanged))


def with_cell_typed(project: Project, row: int, field: str) -> Project:
    """Return the project in which the user has typed a marked cell, even if with the value that it had."""
    members = project.workload.groups[row].members
    notes = project.inventory.file_notes if project.inventory else ()
    typed = (note for note in notes if note.mark and note.mark.field == field and note.mark.vm in members)
    return with_notes_settled(project, typed, is_typed=True)


def with_notes_settled(project: Project, notes: Iterable[ImportNote], *, is_typed: bool = False) -> Project:
    """Return the project with these doubts settled. One about a choice returns when a choice changes.

    A settled mark stays, so that it does not return when its list is read again.
    """
    settled = set(map(id, notes))
    if project.inventory is None or not settled:
        return project
    file_notes = []
    for note in project.inventory.file_notes:
        if id(note) not in settled:
            file_notes.append(note)
        elif note.mark is not None:
            file_notes.append(_as_settled(note, note.mark, is_typed=is_typed))
    choice_notes = tuple(note for note in project.inventory.choice_notes if id(note) not in settled)
    inventory = project.inventory.model_copy(update={"file_notes": tuple(file_notes), "choice_notes": choice_notes})
    return project.model_copy(update={"inventory": inventory})


def _as_settled(note: ImportNote, mark: ListMark, *, is_typed: bool) -> ImportNote:
    return note.model_copy(update={"is_doubt": False, "mark": mark.model_copy(update={"is_typed": is_typed})})


def notes_settled_as_in(inventory: StoredInventory, earlier: StoredInventory) -> tuple[ImportNote, ...]:
    """Return the notes of a list that was read again; a settled mark stays so while its cell has the same text."""
    marks = (note.mark for note in earlier.file_notes if note.mark and not note.is_doubt)
    settled = {(mark.vm, mark.field, mark.cell): mark for mark in marks}
    notes = []
    for note in inventory.file_notes:
        if note.mark and (before := settled.get((note.mark.vm, note.mark.field, note.mark.cell))):
            note = _as_settled(note, note.mark, is_typed=before.is_typed)
        notes.append(note)
    return tuple(notes)
