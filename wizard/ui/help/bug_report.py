"""The bug report dialog and its copyable text."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QDialog, QDialogButtonBox, QLabel, QPlainTextEdit, QVBoxLayout, QWidget

from wizard.persistence.log import log_path
from wizard.ui.help.versions import versions
from wizard.ui.text.i18n import tr
from wizard.ui.theme import dress


def report_text(details: str) -> str:
    """Return the report: versions, then details. It contains no customer or project file names."""
    return f"{versions()}\n\n{details}"


class ReportDialog(QDialog):
    """Shows a bug report with a button to copy it."""

    def __init__(self, details: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        dress(self)
        self.setWindowTitle(tr("Something went wrong"))
        self.setMinimumSize(640, 420)
        self.text = QPlainTextEdit(report_text(details), self)
        self.text.setReadOnly(True)
        self.text.setAccessibleName(tr("Report"))
        self.text.setObjectName("report")
        words = QLabel(
            tr("An internal error occurred. Your project has been kept. You can continue, or save it now."), self
        )
        words.setWordWrap(True)
        earlier = QLabel(tr("Earlier reports are in {path}", path=str(log_path())), self)
        earlier.setWordWrap(True)
        earlier.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Close, self)
        self.copy_button = buttons.addButton(tr("Copy report"), QDialogButtonBox.ButtonRole.ActionRole)
        buttons.button(QDialogButtonBox.StandardButton.Close).setText(tr("Close"))
        self.copy_button.clicked.connect(self._on_copy)
        buttons.rejected.connect(self.reject)
        layout = QVBoxLayout(self)
        for widget in (words, self.text, earlier, buttons):
            layout.addWidget(widget)

    def _on_copy(self) -> None:
        QApplication.clipboard().setText(self.text.toPlainText())
