"""The bug report dialog and its copyable text."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QDialog, QDialogButtonBox, QLabel, QPlainTextEdit, QVBoxLayout, QWidget

from wizard.persistence.log import log_path
from wizard.ui.help.versions import version_line
from wizard.ui.text.i18n import tr
from wizard.ui.theme import apply_style_sheet


def format_bug_report(details: str) -> str:
    """Return the report: versions, then details. It contains no customer or project file names."""
    return f"{version_line()}\n\n{details}"


class BugReportDialog(QDialog):
    """Shows a bug report with a button to copy it."""

    def __init__(self, details: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(tr("Something went wrong"))
        self.setMinimumSize(640, 420)
        self.report_view = QPlainTextEdit(format_bug_report(details), self)
        self.report_view.setReadOnly(True)
        self.report_view.setAccessibleName(tr("Report"))
        self.report_view.setObjectName("report")
        message = QLabel(
            tr("An internal error occurred. Your project has been kept. You can continue, or save it now."), self
        )
        message.setWordWrap(True)
        log_hint = QLabel(tr("Earlier reports are in {path}", path=str(log_path())), self)
        log_hint.setWordWrap(True)
        log_hint.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Close, self)
        self.copy_button = buttons.addButton(tr("Copy report"), QDialogButtonBox.ButtonRole.ActionRole)
        buttons.button(QDialogButtonBox.StandardButton.Close).setText(tr("Close"))
        self.copy_button.clicked.connect(self._on_copy)
        buttons.rejected.connect(self.reject)
        layout = QVBoxLayout(self)
        for widget in (message, self.report_view, log_hint, buttons):
            layout.addWidget(widget)

    def _on_copy(self) -> None:
        QApplication.clipboard().setText(self.report_view.toPlainText())
