"""A table view with the keys of a spreadsheet; what the keys mean is decided by who owns it."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QAbstractItemModel, QItemSelectionModel, QKeyCombination, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent

from wizard.ui.runtime.guarding import guarded
from wizard.ui.widgets.tables.table_view import TableView

_FILL_DOWN: Final = QKeyCombination(Qt.KeyboardModifier.ControlModifier, Qt.Key.Key_D)


class RowsView(TableView):
    """A table view with the keys of a spreadsheet."""

    own_keys = (QKeySequence.StandardKey.Copy, QKeySequence.StandardKey.Paste)
    pasted = Signal()
    copied = Signal()
    deleted = Signal()
    filled = Signal()
    resized = Signal()

    def __init__(self, *, pastes: bool) -> None:
        super().__init__(numbered=True)
        self._pastes = pastes
        self.setWordWrap(False)
        self.horizontalHeader().setSectionsClickable(True)
        self.horizontalHeader().setSortIndicatorShown(False)

    def setModel(self, model: QAbstractItemModel | None) -> None:
        """Show a model. The headers do not follow the selection: for it they would ask every cell of 10,000 rows."""
        super().setModel(model)
        if model is not None:
            for header in (self.horizontalHeader(), self.verticalHeader()):
                header.setSelectionModel(QItemSelectionModel(model, header))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Paste, delete and fill down; everything else is as in other tables."""
        if event.matches(QKeySequence.StandardKey.Paste) and self._pastes:
            self.pasted.emit()
        elif event.key() == Qt.Key.Key_Delete:
            self.deleted.emit()
        elif event.keyCombination() == _FILL_DOWN:
            self.filled.emit()
        else:
            super().keyPressEvent(event)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the table as wide as its place."""
        super().resizeEvent(event)
        self.resized.emit()

    def copy(self) -> None:
        """Leave copying to the owner, who knows the exact values."""
        self.copied.emit()
