"""Undo state: named changes and invalid inputs, which are undone in the order in which they were made."""

from __future__ import annotations

from dataclasses import dataclass, replace

from wizard.model.values.text import Text
from wizard.project.history import UndoHistory


@dataclass(frozen=True, slots=True)
class RejectedInput:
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


class Undoable[Value, Key]:
    """Mixin for an object with an undo history and rejected inputs."""

    rejected_inputs: dict[Key, RejectedInput]
    _history: UndoHistory[Value]

    @property
    def dirty(self) -> bool:
        """Whether there are unsaved changes or rejected inputs."""
        return self._history.dirty or bool(self.rejected_inputs)

    @property
    def undo_name(self) -> Text | None:
        """The name of the change that undo would revert."""
        key = self._rejected_to_undo()
        return self._history.undo_name if key is None else self.rejected_inputs[key].name

    @property
    def redo_name(self) -> Text | None:
        """The name of the change that redo would restore."""
        return self._history.redo_name

    def _add_rejected(self, key: Key, rejected: RejectedInput) -> None:
        """Store invalid input as the user's last action."""
        self.rejected_inputs.pop(key, None)
        self.rejected_inputs[key] = replace(rejected, steps_before=self._history.step_count)

    def _rejected_to_undo(self) -> Key | None:
        """Return the key of the last invalid input, unless a change has followed it."""
        for key, rejected in reversed(self.rejected_inputs.items()):
            if rejected.origin is None and rejected.steps_before >= self._history.step_count:
                return key
        return None

    def _undo_rejected(self) -> bool:
        """Discard an invalid input if it was the last action; return whether it was."""
        key = self._rejected_to_undo()
        if key is not None:
            del self.rejected_inputs[key]
        return key is not None
