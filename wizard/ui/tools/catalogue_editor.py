"""The catalogue being edited, with its undo history and invalid cell inputs."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from PySide6.QtCore import QObject, Signal

from wizard.flow.prices.edits import copied, edited, removed
from wizard.flow.project.history import History
from wizard.model.catalogue import Catalogue, Part
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft, Undoable
from wizard.ui.text import i18n
from wizard.ui.text.parsers import REFUSALS, refusal


class CatalogueEditor(Undoable[Catalogue, tuple[str, str]], QObject):
    """Holds the edited catalogue. Changes are neither written nor used until it is saved."""

    changed = Signal()

    def __init__(self, session: Session, catalogue: Catalogue, path: Path | None, parent: QObject) -> None:
        super().__init__(parent)
        self._session = session
        self.path = path
        """The user's catalogue file; None for the bundled catalogue."""
        self.drafts = {}
        self._history = History(catalogue)

    @property
    def catalogue(self) -> Catalogue:
        """The current catalogue."""
        return self._history.value

    def open(self, catalogue: Catalogue, path: Path | None) -> None:
        """Start editing another catalogue."""
        self._history = History(catalogue)
        self.path = path
        self.drafts.clear()
        self.changed.emit()

    def mark_kept(self, path: Path) -> None:
        """Record that the catalogue is saved at ``path`` and active."""
        self.path = path
        self._history.mark_saved()
        self.changed.emit()

    def own(self, id: str) -> bool:
        """Return whether a part was added by the user."""
        return id not in self._session.services.prices.bundled().parts

    # --- changes -----------------------------------------------------------------------------------------------------

    def take(self, catalogue: Catalogue, name: Text) -> None:
        """Make ``catalogue`` the current one, as an undoable change."""
        if self._history.change(catalogue, name):
            self.changed.emit()

    def edit(self, part: Part, field: str, title: Text, written: str, read: Callable[[], Any]) -> None:
        """Set a part's field to the result of ``parse``; invalid text is kept as a draft with its error."""
        name = Text("{column} of {part}", column=title, part=part.name[:60])
        key = (part.id, field)
        self.drafts.pop(key, None)
        try:
            made = edited(self.catalogue, part.id, field, read(), self._session.services.today(), i18n.current())
        except REFUSALS as error:
            self.drafts[key] = Draft(written, refusal(error), name)
        else:
            self._history.change(made, name)
        self.changed.emit()

    def copy(self, id: str) -> str:
        """Add a copy of a part and return its id."""
        part = self.catalogue.parts[id]
        made, new = copied(self.catalogue, id, self._session.services.today(), i18n.current())
        self.take(made, Text("Copy of {part}", part=part.name[:60]))
        return new

    def remove(self, id: str) -> None:
        """Remove a part that the user added."""
        part = self.catalogue.parts[id]
        self.drafts = {key: draft for key, draft in self.drafts.items() if key[0] != id}
        self.take(removed(self.catalogue, id), Text("{part} removed", part=part.name[:60]))

    def undo(self) -> None:
        """Discard the last invalid input if there is one, otherwise undo the last change."""
        if self.drafts:
            self.drafts.popitem()
            self.changed.emit()
        elif self._history.undo():
            self.changed.emit()

    def redo(self) -> None:
        """Redo the last undone change."""
        if self._history.redo():
            self.changed.emit()
