"""Undo state: named changes and invalid inputs, which are undone in the order in which they were made."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Generic, TypeVar

from wizard.model.values.text import Text
from wizard.project.history import UndoHistory

_Value = TypeVar("_Value")
_Key = TypeVar("_Key")


@dataclass(frozen=True, slots=True)
class InputDraft:
    """User input that cannot be parsed yet, kept verbatim with its error message."""

    text: str
    message: str
    name: Text
    origin: object = None
    """The value whose change created it, as a paste creates rejected cells; undo reverts both together."""
    steps_before: int = 0
    """The number of undo steps when it was typed."""
    is_being_typed: bool = False
    """Whether it is a row of fields that still has the focus, and is therefore not marked as an error yet."""


class Undoable(Generic[_Value, _Key]):
    """Mixin for an object with an undo history and drafts of invalid input."""

    drafts: dict[_Key, InputDraft]
    _history: UndoHistory[_Value]

    @property
    def dirty(self) -> bool:
        """Whether there are unsaved changes or drafts."""
        return self._history.dirty or bool(self.drafts)

    @property
    def undo_name(self) -> Text | None:
        """The name of the change that undo would revert."""
        key = self._draft_to_undo()
        return self._history.undo_name if key is None else self.drafts[key].name

    @property
    def redo_name(self) -> Text | None:
        """The name of the change that redo would restore."""
        return self._history.redo_name

    def _add_draft(self, key: _Key, draft: InputDraft) -> None:
        """Store invalid input as the user's last action."""
        self.drafts.pop(key, None)
        self.drafts[key] = replace(draft, steps_before=self._history.step_count)

    def _draft_to_undo(self) -> _Key | None:
        """Return the key of the last invalid input, unless a change has followed it."""
        for key, draft in reversed(self.drafts.items()):
            if draft.origin is None and draft.steps_before >= self._history.step_count:
                return key
        return None

    def _undo_draft(self) -> bool:
        """Discard an invalid input if it was the last action; return whether it was."""
        key = self._draft_to_undo()
        if key is not None:
            del self.drafts[key]
        return key is not None
