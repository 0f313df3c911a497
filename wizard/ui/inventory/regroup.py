"""Apply a change that rebuilds the imported rows of the workload."""

from __future__ import annotations

from typing import Protocol

from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Language, Text
from wizard.ui.state.session import Session
from wizard.ui.text import i18n


class Regrouping(Protocol):
    """A function of :mod:`wizard.inventory.regrouping` with its other arguments bound."""

    def __call__(self, project: Project, *, language: Language) -> Project: ...


def apply_regrouping(session: Session, regroup: Regrouping, name: Text) -> None:
    """Make the change one undo step; unreadable input in a cell moves with its row."""
    before = session.project
    after = regroup(before, language=i18n.current_language())
    is_regrouped = after.inventory is not before.inventory
    if session.rejected_inputs and is_regrouped:
        rows = {key: row for row, group in enumerate(after.workload.groups) for key in _row_keys(group)}
        moves = {row: rows.get(_row_keys(group)[0]) for row, group in enumerate(before.workload.groups)}
        session.rejected_inputs.move_rows("workload.groups", moves)
    session.apply_change(after, name)


def _row_keys(group: GuestGroup) -> tuple[object, ...]:
    return group.members or (id(group),)
