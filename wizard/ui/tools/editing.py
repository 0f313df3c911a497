"""Base class for tools that edit and save: undo and redo, saving, and a prompt about unsaved changes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Protocol

from PySide6.QtCore import Signal, SignalInstance
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QWidget

from wizard.model.text import Text
from wizard.ui.files.dialogs import Dialogs, Unsaved
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tip, tr
from wizard.ui.tools.tool import Tool
from wizard.ui.widgets.base import button, label
from wizard.ui.widgets.commit import commit_cell


class Workpiece(Protocol):
    """An edited value with its undo history."""

    changed: SignalInstance

    @property
    def dirty(self) -> bool:
        """Whether there are unsaved changes."""

    @property
    def undo_name(self) -> Text | None:
        """The name of the change that undo would revert."""

    @property
    def redo_name(self) -> Text | None:
        """The name of the change that redo would restore."""

    def undo(self) -> None:
        """Undo the last change."""

    def redo(self) -> None:
        """Redo the last undone change."""


class EditingTool(Tool):
    """Adds the footer, shortcuts and unsaved-changes prompt. ``saved`` signals that the edits are now in use."""

    kept = Signal()

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget, title: str) -> None:
        super().__init__(session, dialogs, parent, title)
        self._keeping = self.job()
        self._then: Callable[[], None] | None = None

    @property
    def workpiece(self) -> Workpiece:
        """The editor that holds the edited value."""
        raise NotImplementedError

    def keep(self) -> None:
        """Save the edits and start using them; :meth:`on_save_succeeded` or :meth:`on_save_failed` follows."""
        raise NotImplementedError

    def unreadable(self) -> Sequence[str]:
        """Return the invalid inputs, which cannot be saved."""
        return ()

    def forget_unreadable(self) -> None:
        """Discard the invalid inputs."""

    # --- building ----------------------------------------------------------------------------------------------------

    def footer(self, save: QPushButton, *more: QPushButton) -> QHBoxLayout:
        """Build the footer: undo, redo and status on the left; save buttons and Close on the right."""
        piece = self.workpiece
        self.undo_button, self.redo_button = button(tr("Undo"), name="tool-undo"), button(tr("Redo"), name="tool-redo")
        self.undo_button.clicked.connect(piece.undo)
        self.redo_button.clicked.connect(piece.redo)
        self.status = label("", "caption", wrap=True)
        self.status.setObjectName("tool-status")
        self.save_button = save
        save.clicked.connect(self.keep)
        self.close_button = button(tr("Close"), name="close-tool")
        self.close_button.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.undo_button)
        row.addWidget(self.redo_button)
        row.addWidget(self.status, 1)
        for made in (*more, save, self.close_button):
            row.addWidget(made)
        for keys, act in (
            ("Ctrl+Z", piece.undo),
            ("Ctrl+Y", piece.redo),
            ("Ctrl+Shift+Z", piece.redo),
            ("Ctrl+S", self._on_save_key),
        ):
            self.on_keys(keys, act)
        piece.changed.connect(self.show_state)
        self.show_state()
        return row

    def show_state(self) -> None:
        """Update the undo, redo and save buttons and the unsaved-changes status."""
        piece = self.workpiece
        for made, words, name in (
            (self.undo_button, tr("Undo"), piece.undo_name),
            (self.redo_button, tr("Redo"), piece.redo_name),
        ):
            made.setEnabled(name is not None)
            made.setToolTip(tip(f"{words}: {shown(name)}") if name is not None else words)
        self.save_button.setEnabled(piece.dirty)
        self.status.setText(tr("Changed, not in use yet.") if piece.dirty else "")

    # --- saving and closing -----------------------------------------------------------------------------------------

    def done_keeping(self, words: str) -> None:
        """Report the save and run the action that was waiting for it."""
        self.status.setText(words)
        self.kept.emit()
        then, self._then = self._then, None
        if then is not None:
            then()

    def not_kept(self) -> None:
        """Drop the action that was waiting for the save."""
        self._then = None

    def leave(self, then: Callable[[], None]) -> None:
        """Ask about unsaved changes before running ``action``; do nothing while a save is running."""
        if self._keeping.busy:
            return
        if not self.workpiece.dirty:
            then()
            return
        match self.dialogs.unsaved(self, self.unreadable(), tr("There are unsaved changes.")):
            case Unsaved.SAVE:
                self.forget_unreadable()
                self._then = then
                self.keep()
            case Unsaved.DISCARD:
                then()

    def _on_save_key(self) -> None:
        # A shortcut does not take the focus from a cell editor, so its input would be lost.
        commit_cell()
        if self.workpiece.dirty:
            self.keep()
