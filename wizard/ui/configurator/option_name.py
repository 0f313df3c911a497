"""The name of a kept option, with the buttons that rename and remove it."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QHBoxLayout, QLabel, QLineEdit, QVBoxLayout, QWidget

from wizard.choices.results.comparison import MAX_TITLE_LENGTH
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.wrapping_row import WrappingRow


class OptionName(QWidget):
    """While the option is renamed, a text field takes the place of its name and buttons."""

    rename_requested = Signal(str, str)
    """Carries the old and the new name."""
    remove_requested = Signal(str)

    def __init__(self, name: str, label: QLabel, key: str) -> None:
        super().__init__()
        self._name = name
        self._rename = create_button(tr("Rename"), "small-link", name=f"rename-{key}")
        self._rename.clicked.connect(self._start_renaming)
        remove = create_button(tr("Remove"), "small-link", name=f"remove-{key}")
        remove.clicked.connect(self._on_remove)
        buttons = QWidget()
        row = QHBoxLayout(buttons)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(4)
        for button in (self._rename, remove):
            button.setAccessibleName(f"{button.text()}: {name}")
            row.addWidget(button)
        self._display = WrappingRow([label, buttons], gaps=(6, 0))
        self._editor = QLineEdit(maxLength=max(MAX_TITLE_LENGTH, len(name)))
        self._editor.setAccessibleName(tr("Name of the option"))
        self._editor.editingFinished.connect(self._finish_renaming)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._display)
        column.addWidget(self._editor)
        self._editor.hide()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Let Escape cancel the renaming, and keep Enter from reaching the page."""
        if event.key() == Qt.Key.Key_Escape and self._editor.isVisible():
            self._editor.setText(self._name)
            self._finish_renaming()
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)

    def _on_remove(self) -> None:
        self.remove_requested.emit(self._name)

    def _start_renaming(self) -> None:
        self._editor.setText(self._name)
        self._editor.selectAll()
        self._editor.show()
        self._editor.setFocus()
        self._display.hide()

    def _finish_renaming(self) -> None:
        if not self._display.isHidden():  # The field also reports the loss of focus that follows.
            return
        self._display.show()
        if self._editor.hasFocus():
            self._rename.setFocus()
        self._editor.hide()
        if self._editor.text() != self._name:
            self.rename_requested.emit(self._name, self._editor.text())
