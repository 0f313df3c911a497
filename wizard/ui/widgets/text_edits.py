"""Text inputs that leave undo and redo to the window."""

from __future__ import annotations

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence
from PySide6.QtWidgets import (
    QComboBox,
    QLineEdit,
    QPlainTextEdit,
    QWidget,
)


class LineEdit(QLineEdit):
    """A line edit that leaves undo and redo to the project-wide history.

    Text entered by a screen reader or by dictation also counts as user input and emits ``textEdited``.
    """

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._last_text = ""
        self.textEdited.connect(self._record_text)
        self.textChanged.connect(self._on_text_changed)
        # Otherwise Qt reports a cursor move later, and a screen reader then treats the field as already read.
        self.home(False)

    def setText(self, text: str | None) -> None:
        """Set the text without treating it as user input."""
        self._record_text(text or "")
        super().setText(text or "")

    def _record_text(self, text: str) -> None:
        self._last_text = text

    def _on_text_changed(self, text: str) -> None:
        # The line edit of a combo box also changes with the selected item.
        if text != self._last_text and not isinstance(self.parent(), QComboBox):
            self.textEdited.emit(text)

    def event(self, event: QEvent) -> bool:
        """Leave its shortcuts to the window."""
        if event.type() is QEvent.Type.ShortcutOverride and _is_window_shortcut(event):
            event.ignore()
            return False
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Pass undo and redo keys to the parent if no shortcut handled them."""
        if _is_undo_or_redo(event):
            event.ignore()
            return
        super().keyPressEvent(event)


class MultilineEdit(QPlainTextEdit):
    """A plain-text editor that leaves undo and redo to its owner; Tab moves the focus."""

    editing_finished = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setTabChangesFocus(True)
        self.setUndoRedoEnabled(False)

    def event(self, event: QEvent) -> bool:
        """Leave its shortcuts to the window."""
        if event.type() is QEvent.Type.ShortcutOverride and _is_window_shortcut(event):
            event.ignore()
            return False
        return super().event(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """End the edit, as a line edit does."""
        super().focusOutEvent(event)
        self.editing_finished.emit()

    def text_lines(self) -> tuple[str, ...]:
        """Return the lines of text, without trailing empty lines."""
        return tuple(self.toPlainText().rstrip("\n").split("\n")) if self.toPlainText().strip() else ()

    def set_text_silently(self, text: str) -> None:
        """Set the text without emitting change signals."""
        self.blockSignals(True)
        self.setPlainText(text)
        self.blockSignals(False)


def _is_undo_or_redo(event: QKeyEvent) -> bool:
    return event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo)


def _is_window_shortcut(event: QEvent) -> bool:
    """Under X11, a text input also claims Ctrl+E and Ctrl+K, to move and to delete to the end of the line."""
    if not isinstance(event, QKeyEvent):
        return False
    has_control = event.modifiers() == Qt.KeyboardModifier.ControlModifier
    return _is_undo_or_redo(event) or (has_control and event.key() in (Qt.Key.Key_E, Qt.Key.Key_K))
