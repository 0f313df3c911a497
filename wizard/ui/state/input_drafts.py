"""The input in the project's fields that cannot be parsed yet."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from wizard.model.inputs.project import Project
from wizard.ui.state.undo import InputDraft

if TYPE_CHECKING:
    from wizard.ui.state.open_project import OpenProject


class InputDrafts(dict[str, InputDraft]):
    """The drafts by the path of their field."""

    def __init__(self, session: OpenProject) -> None:
        super().__init__()
        self._session = session
        self._undone: dict[str, InputDraft] = {}
        """Drafts that belong to an undone change, kept for redo."""

    def store_with_change(self, drafts: Mapping[str, InputDraft]) -> None:
        """Store invalid inputs that came with the last change; they are undone and redone with it."""
        self.update({path: replace(draft, origin=self._session.project) for path, draft in drafts.items()})
        self._session.state_changed.emit()

    def drop(self, path: str) -> None:
        """Remove a draft, because its field is valid again."""
        if self.pop(path, None) is not None:
            self._session.state_changed.emit()

    def drop_below(self, path: str) -> None:
        """Remove all drafts below ``path``, so that their fields show the stored values again."""
        for key in [key for key in self if key.startswith(f"{path}.")]:
            del self[key]
        self._session.project_changed.emit()
        self._session.state_changed.emit()

    def move_rows(self, path: str, rows: dict[int, int | None]) -> None:
        """Re-key a table's drafts; ``rows`` maps old to new row numbers, or to None for deleted rows."""
        moved: dict[str, InputDraft] = {}
        for key, draft in self.items():
            head, dot, tail = key.removeprefix(f"{path}.").partition(".")
            if key.startswith(f"{path}.") and head.isdigit():
                row = rows.get(int(head), int(head))
                if row is not None:
                    moved[f"{path}.{row}{dot}{tail}"] = draft
            else:
                moved[key] = draft
        self.clear()
        self.update(moved)

    def follow_undo(self, undone: Project) -> None:
        """Put aside the drafts that came with a change that is undone."""
        for key in [key for key, draft in self.items() if draft.origin is undone]:
            self._undone[key] = self.pop(key)

    def follow_redo(self, redone: Project) -> None:
        """Bring back the drafts that came with a change that is redone."""
        self.update({key: draft for key, draft in self._undone.items() if draft.origin is redone})
