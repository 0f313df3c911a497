"""Cell editors for tables: a line edit or a combo box."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, Qt
from PySide6.QtGui import QKeyEvent, QKeySequence, QMouseEvent
from PySide6.QtWidgets import QAbstractItemDelegate, QStyleOptionViewItem, QTableView, QWidget

from wizard.ui.models.columns import Column
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown
from wizard.ui.text.parsers import TextEntry
from wizard.ui.widgets.base import Combo
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.tables.table_view import CellPainter


class CellLine(Line):
    """Line edit for a cell. The text stays fully selected until a key is pressed, so that typing replaces it.

    In text cells a second click places the cursor, because text is corrected more often than replaced.
    """

    def __init__(self, parent: QWidget, *, words: bool) -> None:
        super().__init__(parent)
        self.setProperty("cell", True)
        self._words, self._whole, self._held = words, True, False
        self._offered = ""

    def offer(self, text: str) -> None:
        """Show the cell's value, unless the user has typed; results arriving meanwhile never overwrite user input."""
        if not self.isModified() and text != self.text():
            self.setText(text)
            self.selectAll()
            self._offered = text

    @property
    def written(self) -> bool:
        """Whether the user has changed the text."""
        return self.isModified() or self.text() != self._offered

    def event(self, event: QEvent) -> bool:
        """Handle Ctrl+Z here once the text is edited; the window would undo an unrelated project change."""
        undo = isinstance(event, QKeyEvent) and event.matches(QKeySequence.StandardKey.Undo) and self.written
        if undo and event.type() is QEvent.Type.ShortcutOverride:
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Restore the initial text on undo; any other key edits normally and enables cursor placement by mouse."""
        self._whole = event.matches(QKeySequence.StandardKey.Undo) and self.written
        if self._whole:
            self.setText(self._offered)
            self.selectAll()
        else:
            super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Keep the text fully selected if editing has not started."""
        if not self._keep_whole():
            super().mousePressEvent(event)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Keep the text fully selected if editing has not started."""
        if not self._keep_whole():
            super().mouseDoubleClickEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Select by dragging, but ignore movement during a click that selected all the text."""
        if not self._held:
            super().mouseMoveEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Finish the click and allow drag selection again."""
        if not self._held:
            super().mouseReleaseEvent(event)
        self._held = False

    def _keep_whole(self) -> bool:
        self._held = self._whole
        if self._held:
            self.selectAll()
            self._whole = not self._words
        return self._held


class CellDelegate(CellPainter):
    """Edits a cell with a line edit or a combo box."""

    def __init__(self, session: Session, view: QTableView, columns: Sequence[Column]) -> None:
        super().__init__(view, columns)
        self._session, self._columns = session, columns

    def createEditor(
        self, parent: QWidget, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QWidget:
        """Create the editor for a cell."""
        column = self._columns[index.column()]
        if column.options is None:
            line = CellLine(parent, words=isinstance(column.entry, TextEntry))
            line.setAccessibleName(shown(column.title))
            return line
        combo = Combo(parent)
        combo.setProperty("cell", True)
        combo.setAccessibleName(shown(column.title))
        for value, words in column.options(self._session.project):
            combo.addItem(words, value)
        combo.activated.connect(self._on_activated)
        return combo

    def setEditorData(self, editor: QWidget, index: QModelIndex | QPersistentModelIndex) -> None:
        """Load the cell's value into the editor. Qt calls this on every change signal, even during typing."""
        if isinstance(editor, CellLine):
            editor.offer(index.data(Qt.ItemDataRole.EditRole))
        elif isinstance(editor, Combo) and not editor.view().isVisible():
            editor.setCurrentIndex(max(editor.findData(index.data(Qt.ItemDataRole.UserRole)), 0))
            editor.setProperty("offered", editor.currentIndex())

    def setModelData(self, editor: QWidget, model: Any, index: QModelIndex | QPersistentModelIndex) -> None:
        """Commit the editor's value if the user changed it; otherwise the cell keeps its latest value."""
        if isinstance(editor, Combo) and editor.currentIndex() != editor.property("offered"):
            model.setData(index, editor.currentData(), Qt.ItemDataRole.EditRole)
        elif isinstance(editor, CellLine) and editor.written:
            model.setData(index, editor.text(), Qt.ItemDataRole.EditRole)

    def _on_activated(self) -> None:
        editor = self.sender()
        if isinstance(editor, QWidget):
            self.commitData.emit(editor)
            self.closeEditor.emit(editor, QAbstractItemDelegate.EndEditHint.NoHint)
