"""The branding being edited, with one undo history for all fields."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

from PySide6.QtCore import QObject, Signal

from wizard.flow.project.history import History
from wizard.model.brand import Brand, BrandFile, Words
from wizard.model.text import Text


class BrandEditor(QObject):
    """Holds the edited branding. Changes are neither written nor used until it is saved."""

    changed = Signal()

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.path: Path | None = None
        """The branding's folder; None if no branding is active."""
        self.refused: dict[str, tuple[str, str]] = {}
        """Invalid input by field: the text entered and the error message."""
        self._history: History[Brand] = History(Brand())

    @property
    def brand(self) -> Brand:
        """The current branding."""
        return self._history.value

    @property
    def dirty(self) -> bool:
        """Whether there are unsaved changes or invalid inputs."""
        return self._history.dirty or bool(self.refused)

    @property
    def undo_name(self) -> Text | None:
        """The name of the change that undo would revert."""
        return self._history.undo_name

    @property
    def redo_name(self) -> Text | None:
        """The name of the change that redo would restore."""
        return self._history.redo_name

    def open(self, brand: Brand, path: Path | None) -> None:
        """Start editing another branding."""
        self._history, self.path = History(brand), path
        self.refused.clear()
        self.changed.emit()

    def take(self, brand: Brand, name: Text, key: str | None = None) -> None:
        """Make ``brand`` the current one; consecutive edits with the same ``key`` form one undo step."""
        if self._history.change(brand, name, key):
            self.changed.emit()

    def put(self, field: str, value: Any, name: Text, *, typed: bool = True) -> None:
        """Set one field; with ``merge_undo``, consecutive keystrokes form one undo step."""
        self.refused.pop(field, None)
        if getattr(self.brand, field) == value:
            self.changed.emit()
            return
        self.take(replace(self.brand, **{field: value}), name, field if typed else None)

    def refuse(self, field: str, typed: str, why: str) -> None:
        """Store a field's invalid input with its error message."""
        self.refused[field] = (typed, why)
        self.changed.emit()

    def write(self, code: str, place: Words, text: str, name: Text) -> None:
        """Set the template for one slot and language; blank text removes it."""
        texts = dict(self.brand.texts)
        if text.strip():
            texts[code, place] = BrandFile(f"{place}.{code}.txt", text.encode("utf-8", "replace"))
        else:
            texts.pop((code, place), None)
        self.take(replace(self.brand, texts=texts), name, f"{code}.{place}")

    def mark_kept(self, path: Path) -> None:
        """Record that the branding is saved in ``path``."""
        self.path = path
        self._history.mark_saved()
        self.changed.emit()

    def undo(self) -> None:
        """Discard invalid inputs and undo the last change."""
        refused = bool(self.refused)
        self.refused.clear()
        if self._history.undo() or refused:
            self.changed.emit()

    def redo(self) -> None:
        """Redo the last undone change."""
        if self._history.redo():
            self.changed.emit()
