"""The branding being edited, with one undo history for all fields."""

from __future__ import annotations

from dataclasses import replace
from itertools import count
from typing import Any

from PySide6.QtCore import QObject, Signal

from wizard.model.inputs.brand import Brand, BrandFile, BrandTextKind
from wizard.model.values.text import Text
from wizard.persistence.versions import StoredVersion
from wizard.project.history import UndoHistory
from wizard.ui.state.undo import RejectedInput, Undoable


class BrandEditor(Undoable[Brand, str], QObject):
    """Holds the edited branding. Changes are neither written nor used until it is saved."""

    changed = Signal()

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.origin: StoredVersion | None = None
        """The version of the active branding that was read, if any."""
        self._source_of_origin = ""
        """The ``Brand.path`` of that branding. Edits and undo carry it along, so it tells it from an opened one."""
        self._copy_numbers = count(1)
        self.rejected_inputs = {}
        self._history = UndoHistory(Brand())

    @property
    def brand(self) -> Brand:
        """The current branding."""
        return self._history.value

    @property
    def replaceable_version(self) -> StoredVersion | None:
        """What a save may replace: nothing if the shown branding comes from the example or from another folder."""
        return self.origin if self.brand.path == self._source_of_origin else None

    def open(self, brand: Brand, origin: StoredVersion | None) -> None:
        """Start editing the active branding."""
        self._history = UndoHistory(brand)
        self.origin = origin
        self._source_of_origin = brand.path
        self.rejected_inputs.clear()
        self.changed.emit()

    def start_from(self, brand: Brand, name: Text) -> None:
        """Show a copy of another branding, as an undoable change. Saving it creates a new folder."""
        self.apply_change(replace(brand, path=f"{brand.path} ({next(self._copy_numbers)})"), name)

    def apply_change(self, brand: Brand, name: Text, key: str | None = None) -> None:
        """Make ``brand`` the current one; consecutive edits with the same ``key`` form one undo step."""
        if self._history.record_change(brand, name, key):
            self.changed.emit()

    def set_field(self, field: str, value: Any, name: Text, *, merge_undo: bool = True) -> None:
        """Set one field; with ``merge_undo``, consecutive keystrokes form one undo step."""
        self.rejected_inputs.pop(field, None)
        if getattr(self.brand, field) == value:
            self.changed.emit()
            return
        self.apply_change(replace(self.brand, **{field: value}), name, field if merge_undo else None)

    def end_edit(self) -> None:
        """End the current edit, so that the next one is a separate undo step."""
        self._history.seal_step()

    def store_rejected(self, field: str, rejected: RejectedInput) -> None:
        """Store a field's invalid input, and return to the value from before the edit."""
        self._history.cancel_step(field)
        self._add_rejected(field, rejected)
        self.changed.emit()

    def set_template(self, code: str, slot: BrandTextKind, text: str, name: Text) -> None:
        """Set the template for one slot and language; blank text removes it."""
        texts = dict(self.brand.texts)
        if text.strip():
            texts[code, slot] = BrandFile(f"{slot}.{code}.txt", text.encode("utf-8", "replace"))
        else:
            texts.pop((code, slot), None)
        self.apply_change(replace(self.brand, texts=texts), name, f"{code}.{slot}")

    def mark_saved(self, brand: Brand, origin: StoredVersion) -> None:
        """Record that a branding is saved and active. Edits that were made during the save remain unsaved."""
        self.origin = origin
        self._source_of_origin = brand.path
        self._history.mark_saved(brand)
        self.changed.emit()

    def undo(self) -> None:
        """Take back the last action: a change or an invalid input."""
        if self._undo_rejected() or self._history.undo():
            self.changed.emit()

    def redo(self) -> None:
        """Redo the last undone change."""
        if self._history.redo():
            self.changed.emit()
