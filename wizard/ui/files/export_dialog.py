"""Asks which document to export."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QDialog, QHBoxLayout, QRadioButton, QVBoxLayout, QWidget

from wizard.documents.offer.editions import DOCUMENTS, DocumentKind
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label

_HINTS: Final[dict[DocumentKind, Text]] = {
    "bill": Text("Machines, total, parts and sizing."),
    "offer": Text("For the customer’s decision: summary, failures, scope, bill and terms."),
    "annex": Text("For technical staff: design, networks and cabling, without prices."),
    "self-assessment": Text("A non-binding report with rounded prices."),
}


class DocumentDialog(QDialog):
    """One radio button for each document."""

    def __init__(self, parent: QWidget | None, selected: DocumentKind) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(tr("Export"))
        self.setMinimumWidth(520)
        column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.addWidget(create_label(tr("Which document do you need?"), "heading", wrap=True))
        self.buttons: dict[DocumentKind, QRadioButton] = {}
        for document, title in DOCUMENTS.items():
            button = self.buttons[document] = QRadioButton(localise(title))
            button.setAccessibleDescription(localise(_HINTS[document]))
            column.addSpacing(8)
            column.addWidget(button)
            column.addWidget(create_label(localise(_HINTS[document]), "caption", wrap=True))
        column.addSpacing(12)
        column.addLayout(self._build_buttons())
        self.buttons[selected].setChecked(True)
        self.buttons[selected].setFocus()
        self.resize(self.minimumWidth(), column.totalHeightForWidth(self.minimumWidth()))

    @property
    def choice(self) -> DocumentKind:
        """The selected document."""
        return next(document for document, button in self.buttons.items() if button.isChecked())

    def _build_buttons(self) -> QHBoxLayout:
        cancel = create_button(tr("Cancel"), name="document-cancel")
        cancel.clicked.connect(self.reject)
        export = create_button(tr("Export …"), "primary", name="document-export")
        export.clicked.connect(self.accept)
        export.setDefault(True)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(cancel)
        row.addWidget(export)
        return row
