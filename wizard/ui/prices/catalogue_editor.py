"""The catalogue being edited, with its undo history and invalid cell inputs."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QObject, Signal

from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.values.text import Text
from wizard.persistence.versions import StoredVersion
from wizard.prices.catalogue.part_edits import copy_part, edit_part, remove_part
from wizard.project.history import UndoHistory
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput, Undoable
from wizard.ui.text import i18n
from wizard.ui.text.parsers import INPUT_ERRORS, describe_input_error


class CatalogueEditor(Undoable[Catalogue, tuple[str, str]], QObject):
    """Holds the edited catalogue. Changes are neither written nor used until it is saved."""

    changed = Signal()

    def __init__(self, session: Session, catalogue: Catalogue, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self.origin: StoredVersion | None = None
        """The version of the user's file that was read; None for the bundled catalogue."""
        self.rejected_inputs = {}
        self._history = UndoHistory(catalogue)

    @property
    def catalogue(self) -> Catalogue:
        """The current catalogue."""
        return self._history.value

    def open(self, catalogue: Catalogue, origin: StoredVersion | None) -> None:
        """Start editing another catalogue."""
        self._history = UndoHistory(catalogue)
        self.origin = origin
        self.rejected_inputs.clear()
        self.changed.emit()

    def mark_saved(self, catalogue: Catalogue, origin: StoredVersion) -> None:
        """Record that a catalogue is saved and active. Edits that were made during the save remain unsaved."""
        self.origin = origin
        self._history.mark_saved(catalogue)
        self.changed.emit()

    def is_user_part(self, id: str) -> bool:
        """Return whether a part was added by the user."""
        return id not in self._session.services.prices.load_bundled().parts

    # --- changes -----------------------------------------------------------------------------------------------------

    def apply_change(self, catalogue: Catalogue, name: Text) -> None:
        """Make ``catalogue`` the current one, as an undoable change."""
        if self._history.record_change(catalogue, name):
            self.changed.emit()

    def edit_part(self, part: Part, field: str, title: Text, text: str, parse: Callable[[], Any]) -> None:
        """Set a part's field to the result of ``parse``; invalid text is kept as a rejected input with its error."""
        name = Text("{column} of {part}", column=title, part=part.name[:60])
        key = (part.id, field)
        self.rejected_inputs.pop(key, None)
        try:
            updated = edit_part(
                self.catalogue, part.id, field, parse(), self._session.services.today(), i18n.current_language()
            )
        except INPUT_ERRORS as error:
            self._add_rejected(key, RejectedInput(text, describe_input_error(error), name))
        else:
            self._history.record_change(updated, name)
        self.changed.emit()

    def copy_part(self, id: str) -> str:
        """Add a copy of a part and return its id."""
        part = self.catalogue.parts[id]
        updated, new_id = copy_part(self.catalogue, id, self._session.services.today(), i18n.current_language())
        self.apply_change(updated, Text("Copy of {part}", part=part.name[:60]))
        return new_id

    def remove_part(self, id: str) -> None:
        """Remove a part that the user added."""
        part = self.catalogue.parts[id]
        self.rejected_inputs = {key: rejected for key, rejected in self.rejected_inputs.items() if key[0] != id}
        self.apply_change(remove_part(self.catalogue, id), Text("{part} removed", part=part.name[:60]))

    def undo(self) -> None:
        """Take back the last action: a change or an invalid input."""
        if self._undo_rejected() or self._history.undo():
            self.changed.emit()

    def redo(self) -> None:
        """Redo the last undone change."""
        if self._history.redo():
            self.changed.emit()
