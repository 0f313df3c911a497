"""The input in the project's fields that cannot be parsed yet."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.model.inputs.project import Project
from wizard.ui.state.undo import RejectedInput

if TYPE_CHECKING:
    from wizard.ui.state.open_project import OpenProject


class RejectedInputs(dict[str, RejectedInput]):
    """The rejected inputs by the path of their field."""

    def __init__(self, session: OpenProject) -> None:
        super().__init__()
        self._session = session
        self._undone: dict[str, RejectedInput] = {}
        """Rejected inputs that belong to an undone change, kept for redo."""

    def store_with_change(self, rejected_inputs: Mapping[str, RejectedInput]) -> None:
        """Store invalid inputs that came with the last change; they are undone and redone with it."""
        self.update(
            {path: replace(rejected, origin=self._session.project) for path, rejected in rejected_inputs.items()}
        )
        self._session.state_changed.emit()

    def drop(self, path: str) -> None:
        """Remove a rejected input, because its field is valid again."""
        if self.pop(path, None) is not None:
            self._session.state_changed.emit()

    def drop_below(self, path: str) -> None:
        """Remove all rejected inputs below ``path``, so that their fields show the stored values again."""
        for key in [key for key in self if key.startswith(f"{path}.")]:
            del self[key]
        self._session.project_changed.emit()
        self._session.state_changed.emit()

    def move_rows(self, path: str, rows: dict[int, int | None]) -> None:
        """Re-key a table's rejected inputs; ``rows`` maps old to new row numbers, or to None for deleted rows."""
        moved: dict[str, RejectedInput] = {}
        for key, rejected in self.items():
            head, dot, tail = key.removeprefix(f"{path}.").partition(".")
            if key.startswith(f"{path}.") and head.isdigit():
                row = rows.get(int(head), int(head))
                if row is not None:
                    moved[f"{path}.{row}{dot}{tail}"] = rejected
            else:
                moved[key] = rejected
        self.clear()
        self.update(moved)

    def follow_undo(self, undone: Project) -> None:
        """Put aside the rejected inputs that came with a change that is undone."""
        for key in [key for key, rejected in self.items() if rejected.origin is undone]:
            self._undone[key] = self.pop(key)

    def follow_redo(self, redone: Project) -> None:
        """Bring back the rejected inputs that came with a change that is redone."""
        self.update({key: rejected for key, rejected in self._undone.items() if rejected.origin is redone})
