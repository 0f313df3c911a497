"""Undo and redo for immutable values such as projects; each step stores the value before and after."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class UndoStep[Value]:
    """One undo step. ``key`` identifies the field, so that consecutive typing in it is undone at once."""

    before: Value
    after: Value
    name: Text
    key: str | None


class UndoHistory[Value]:
    """The current value with its undo and redo stacks."""

    def __init__(self, value: Value) -> None:
        self._value = value
        self._saved: Value | None = value
        self._undo_stack: list[UndoStep[Value]] = []
        self._redo_stack: list[UndoStep[Value]] = []
        self._sealed = True
        self._notes: dict[int, tuple[Value, object]] = {}
        """By the identity of their value, which is held so that no other object can get it."""

    @property
    def note(self) -> object:
        """What is noted on the current value, or None. It returns with that value, and is no change itself."""
        _, note = self._notes.get(id(self._value), (None, None))
        return note

    @note.setter
    def note(self, note: object) -> None:
        in_use = set(map(id, self._values()))
        self._notes = {key: noted for key, noted in self._notes.items() if key in in_use}
        self._notes[id(self._value)] = (self._value, note)

    def _values(self) -> tuple[Value, ...]:
        steps = (*self._undo_stack, *self._redo_stack)
        return (self._value, *(step.before for step in steps), *(step.after for step in steps))

    @property
    def value(self) -> Value:
        """The current value."""
        return self._value

    @property
    def dirty(self) -> bool:
        """Whether the value differs from the saved one; undoing back to that makes it clean again."""
        return self._value is not self._saved

    @property
    def undo_name(self) -> Text | None:
        """Name of the next change to undo."""
        return self._undo_stack[-1].name if self._undo_stack else None

    @property
    def step_count(self) -> int:
        """The number of changes that can be undone."""
        return len(self._undo_stack)

    @property
    def value_before(self) -> Value | None:
        """The value that undoing would return to."""
        return self._undo_stack[-1].before if self._undo_stack else None

    @property
    def redo_name(self) -> Text | None:
        """Name of the next change to redo."""
        return self._redo_stack[-1].name if self._redo_stack else None

    def record_change(self, value: Value, name: Text, key: str | None = None) -> bool:
        """Make ``value`` the current one; consecutive changes with the same ``key`` become one step.

        Returns whether anything changed.
        """
        if value == self._value:
            return False
        self.cancel_step(key)
        # If it is edited back to the original, that object stays, so that a saved value becomes clean again.
        if value != self._value:
            self._undo_stack.append(UndoStep(self._value, value, name, key))
            self._value = value
            self._sealed = key is None
        self._redo_stack.clear()
        return True

    def start_of_step(self, key: str | None) -> Value:
        """Return the value to which undoing would return after a change with this key."""
        return self._undo_stack[-1].before if self._continues_step(key) else self._value

    def _continues_step(self, key: str | None) -> bool:
        return not self._sealed and self._undo_stack[-1].key == key

    def cancel_step(self, key: str | None) -> bool:
        """Return to the value from before the unfinished step with this key; return whether there was one."""
        if not self._continues_step(key):
            return False
        self._value = self._undo_stack.pop().before
        self._sealed = True
        return True

    def rewrite(self, update: Callable[[Value], Value]) -> None:
        """Apply a permanent update to the current value and to every undo and redo step."""
        # Neighbouring steps must keep sharing one object, because ``dirty`` compares by identity.
        updated = {id(value): update(value) for value in self._values()}
        self._value = updated[id(self._value)]
        notes = [(updated[key], note) for key, (_, note) in self._notes.items() if key in updated]
        self._notes = {id(value): (value, note) for value, note in notes}
        for stack in (self._undo_stack, self._redo_stack):
            stack[:] = [replace(step, before=updated[id(step.before)], after=updated[id(step.after)]) for step in stack]

    def substitute(self, value: Value) -> None:
        """Let another form of the current value take its place. That is no change, so a saved value stays saved."""
        current = self._value
        self.rewrite(lambda stored: value if stored is current else stored)
        if self._saved is current:
            self._saved = value

    def record_decision(self, copy: Value, name: Text) -> None:
        """Add a step with a note of its own. ``copy`` may equal the current value, but is another object."""
        self._undo_stack.append(UndoStep(self._value, copy, name, None))
        self._value = copy
        self._sealed = True
        self._redo_stack.clear()

    def seal_step(self) -> None:
        """Stop merging, so that the next change to the same field starts a new step."""
        self._sealed = True

    def undo(self) -> bool:
        """Undo the last change; return whether there was one."""
        if not self._undo_stack:
            return False
        change = self._undo_stack.pop()
        self._redo_stack.append(change)
        self._value = change.before
        self._sealed = True
        return True

    def redo(self) -> bool:
        """Redo the last undone change; return whether there was one."""
        if not self._redo_stack:
            return False
        change = self._redo_stack.pop()
        self._undo_stack.append(change)
        self._value = change.after
        self._sealed = True
        return True

    def mark_saved(self, value: Value | None = None) -> None:
        """Mark a value as saved, by default the current one."""
        self._saved = self._value if value is None else value
        self._sealed = True

    def mark_unsaved(self) -> None:
        """Mark the current value as not saved in any file, for example after an import."""
        self._saved = None
