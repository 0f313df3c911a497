"""Cell editors for tables: a line edit or a combo box."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPersistentModelIndex, Qt
from PySide6.QtGui import QKeyEvent, QKeySequence, QMouseEvent
from PySide6.QtWidgets import QAbstractItemDelegate, QStyleOptionViewItem, QTableView, QWidget

from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.text.parsers import TextCodec
from wizard.ui.text.screen_reader import announce_new_field
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.tables.table_view import CellPainter
from wizard.ui.widgets.text_edits import LineEdit


class CellLineEdit(LineEdit):
    """Line edit for a cell. The text stays fully selected until a key is pressed, so that typing replaces it.

    In text cells a second click places the cursor, because text is corrected more often than replaced.
    """

    def __init__(self, parent: QWidget, *, is_text: bool) -> None:
        super().__init__(parent)
        self.setProperty("cell", True)
        self._is_text = is_text
        self._select_all_on_click = True
        self._ignore_drag = False
        self._initial_text = ""

    def set_initial_text(self, text: str) -> None:
        """Show the cell's value, unless the user has typed; results arriving meanwhile never overwrite user input."""
        if not self.isModified() and text != self.text():
            self.setText(text)
            self.selectAll()
            self._initial_text = text

    @property
    def is_edited(self) -> bool:
        """Whether the user has changed the text."""
        return self.isModified() or self.text() != self._initial_text

    def event(self, event: QEvent) -> bool:
        """Handle Ctrl+Z here once the text is edited; the window would undo an unrelated project change."""
        undo = isinstance(event, QKeyEvent) and event.matches(QKeySequence.StandardKey.Undo) and self.is_edited
        if undo and event.type() is QEvent.Type.ShortcutOverride:
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Restore the initial text on undo; any other key edits normally and enables cursor placement by mouse."""
        self._select_all_on_click = event.matches(QKeySequence.StandardKey.Undo) and self.is_edited
        if self._select_all_on_click:
            self.setText(self._initial_text)
            self.selectAll()
        else:
            super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Keep the text fully selected if editing has not started."""
        if not self._keep_all_selected():
            super().mousePressEvent(event)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Keep the text fully selected if editing has not started."""
        if not self._keep_all_selected():
            super().mouseDoubleClickEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Select by dragging, but ignore movement during a click that selected all the text."""
        if not self._ignore_drag:
            super().mouseMoveEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Finish the click and allow drag selection again."""
        if not self._ignore_drag:
            super().mouseReleaseEvent(event)
        self._ignore_drag = False

    def _keep_all_selected(self) -> bool:
        self._ignore_drag = self._select_all_on_click
        if self._ignore_drag:
            self.selectAll()
            self._select_all_on_click = not self._is_text
        return self._ignore_drag


class CellComboBox(ComboBox):
    """Typing selects the first entry that starts with the typed text. Qt would step on with each letter."""

    _typed = ""

    def keyPressEvent(self, event: QKeyEvent) -> None:
        typed = (self._typed + event.text()).lstrip()
        if typed != self._typed and typed.isprintable():
            self._typed = typed
            if (row := self.findText(typed, Qt.MatchFlag.MatchStartsWith)) >= 0:
                self.setCurrentIndex(row)
        elif self._typed and event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            self.activated.emit(self.currentIndex())
            event.ignore()  # the table moves on
        else:
            super().keyPressEvent(event)


class CellEditDelegate(CellPainter):
    """Edits a cell with a line edit or a combo box."""

    def __init__(self, session: Session, view: QTableView, columns: Sequence[EditableColumn]) -> None:
        super().__init__(view, columns)
        self._session = session
        self._columns = columns

    def createEditor(
        self, parent: QWidget, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QWidget:
        """Create the editor for a cell."""
        column = self._columns[index.column()]
        if column.options is None:
            edit = CellLineEdit(parent, is_text=isinstance(column.entry, TextCodec))
            edit.setAccessibleName(localise(column.title))
            announce_new_field(edit)
            return edit
        combo = CellComboBox(parent)
        combo.setProperty("cell", True)
        combo.setAccessibleName(localise(column.title))
        for value, text in column.options(self._session.project):
            # The first entry may be a default under the name of what it stands for, such as the main site.
            if not combo.count() or text != combo.itemText(0):
                combo.addItem(text, value)
        combo.activated.connect(self._on_activated)
        return combo

    def setEditorData(self, editor: QWidget, index: QModelIndex | QPersistentModelIndex) -> None:
        """Load the cell's value into the editor. Qt calls this on every change signal, even during typing."""
        if isinstance(editor, CellLineEdit):
            editor.set_initial_text(index.data(Qt.ItemDataRole.EditRole))
        elif isinstance(editor, ComboBox) and not editor.view().isVisible():
            # Qt's findData() compares Python objects, such as tuples, by identity.
            values = [editor.itemData(row) for row in range(editor.count())]
            value = index.data(Qt.ItemDataRole.UserRole)
            editor.setCurrentIndex(values.index(value) if value in values else 0)
            editor.setProperty("offered", editor.currentIndex())

    def setModelData(self, editor: QWidget, model: Any, index: QModelIndex | QPersistentModelIndex) -> None:
        """Commit the editor's value if the user changed it; otherwise the cell keeps its latest value."""
        if isinstance(editor, ComboBox) and editor.currentIndex() != editor.property("offered"):
            model.setData(index, editor.currentData(), Qt.ItemDataRole.EditRole)
        elif isinstance(editor, CellLineEdit) and editor.is_edited:
            model.setData(index, editor.text(), Qt.ItemDataRole.EditRole)

    def eventFilter(self, editor: QObject, event: QEvent) -> bool:
        """End the edit on Enter at once. Qt defers that, so keys that are already waiting would reach the old cell."""
        is_enter = isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if is_enter and event.type() is QEvent.Type.KeyPress and isinstance(editor, QWidget):
            self.commitData.emit(editor)
            self.closeEditor.emit(editor, QAbstractItemDelegate.EndEditHint.SubmitModelCache)
            return True
        return super().eventFilter(editor, event)

    def _on_activated(self) -> None:
        editor = self.sender()
        if isinstance(editor, QWidget):
            self.commitData.emit(editor)
            self.closeEditor.emit(editor, QAbstractItemDelegate.EndEditHint.NoHint)
