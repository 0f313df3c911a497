"""A table view with spreadsheet shortcuts, which emits signals for its owner to handle."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QAbstractItemModel, QItemSelectionModel, QKeyCombination, QModelIndex, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent
from PySide6.QtWidgets import QAbstractItemDelegate, QAbstractItemView, QWidget

from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.widgets.tables.table_view import TableView

_FILL_DOWN_KEY: Final = QKeyCombination(Qt.KeyboardModifier.ControlModifier, Qt.Key.Key_D)
_DOWN: Final = QAbstractItemView.CursorAction.MoveDown
_NO_MODIFIER: Final = Qt.KeyboardModifier.NoModifier


class SpreadsheetView(TableView):
    """A table view with spreadsheet shortcuts."""

    handled_shortcuts = (QKeySequence.StandardKey.Copy, QKeySequence.StandardKey.Paste)
    paste_requested = Signal()
    copy_requested = Signal()
    delete_requested = Signal()
    fill_down_requested = Signal()
    resized = Signal()
    left_at_bottom = Signal()
    """Emitted when the cursor moves down from the last row."""

    def __init__(self, *, allow_paste: bool) -> None:
        super().__init__(numbered=True)
        self._allow_paste = allow_paste
        self.setWordWrap(False)
        self.horizontalHeader().setSectionsClickable(True)
        self.horizontalHeader().setSortIndicatorShown(False)

    def moveCursor(self, action: QAbstractItemView.CursorAction, modifiers: Qt.KeyboardModifier) -> QModelIndex:
        """Move the cursor, and report a move down from the last row."""
        index = super().moveCursor(action, modifiers)
        if action == _DOWN and modifiers == _NO_MODIFIER and index == self.currentIndex():
            self.left_at_bottom.emit()
        return index

    def closeEditor(self, editor: QWidget, hint: QAbstractItemDelegate.EndEditHint) -> None:
        """Go on to the next row after Enter, and after Tab in the last cell."""
        hints = QAbstractItemDelegate.EndEditHint
        is_last_cell = self.moveCursor(QAbstractItemView.CursorAction.MoveNext, _NO_MODIFIER) == self.currentIndex()
        if hint is hints.SubmitModelCache or (hint is hints.EditNextItem and is_last_cell):
            super().closeEditor(editor, hints.NoHint)
            self._move_down()
        else:
            super().closeEditor(editor, hint)

    def _move_down(self) -> None:
        self.setCurrentIndex(self.moveCursor(_DOWN, _NO_MODIFIER))

    def setModel(self, model: QAbstractItemModel | None) -> None:
        """Set the model. The headers do not track the selection, which would query every cell of 10,000 rows."""
        super().setModel(model)
        if model is not None:
            for header in (self.horizontalHeader(), self.verticalHeader()):
                header.setSelectionModel(QItemSelectionModel(model, header))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle paste, delete, fill down and Enter; pass other keys to the base class."""
        if event.matches(QKeySequence.StandardKey.Paste) and self._allow_paste:
            self.paste_requested.emit()
        elif event.key() == Qt.Key.Key_Delete:
            self.delete_requested.emit()
        elif event.keyCombination() == _FILL_DOWN_KEY:
            self.fill_down_requested.emit()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self.hasFocus():
            self._move_down()
        else:
            super().keyPressEvent(event)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Emit ``resized`` so that the owner can fit the columns."""
        super().resizeEvent(event)
        self.resized.emit()

    def copy_selection(self) -> None:
        """Delegate copying to the owner, which has the exact values."""
        self.copy_requested.emit()
