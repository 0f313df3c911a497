"""Asks which document to export, and in which files."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any, Final

from PySide6.QtWidgets import QDialog, QHBoxLayout, QRadioButton, QVBoxLayout, QWidget

from wizard.documents.offer.editions import DOCUMENTS, DocumentKind, document_of
from wizard.flow.export_options import Order, order_for_document
from wizard.model.inputs.offer_terms import OfferMode
from wizard.model.values.text import Text
from wizard.ui.files.file_options import FileOptions
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.scroll import ScrollPage

_DOCUMENT_TEXTS: Final[dict[DocumentKind, tuple[Text, Text]]] = {
    "bill": (DOCUMENTS["bill"], Text("Machines, total, parts and sizing.")),
    "offer": (DOCUMENTS["offer"], Text("For the customer’s decision: summary, failures, scope, bill and terms.")),
    "annex": (DOCUMENTS["annex"], Text("For technical staff: design, networks and cabling, without prices.")),
    "request": (Text("Request to a supplier"), Text("The bill of materials without prices and customer.")),
    "self-assessment": (DOCUMENTS["self-assessment"], Text("A non-binding report with rounded prices.")),
}
"""The title and the hint of each document."""
_DOCUMENTS_WIDTH: Final = 340
_OPTIONS_WIDTH: Final = 440


class ExportDialog(QDialog):
    """One radio button for each document, beside the options of its files."""

    def __init__(
        self,
        parent: QWidget | None,
        order: Order,
        mode: OfferMode,
        ask_file: Callable[[QWidget, str], dict[str, Any]],
    ) -> None:
        super().__init__(parent)
        self._order = order
        self._mode = mode
        self._ask_file = ask_file
        self._document = document_of(order.edition or "offer")
        apply_style_sheet(self)
        self.setWindowTitle(tr("Export"))
        row = QHBoxLayout()
        row.setSpacing(24)
        row.addWidget(self._build_documents())
        row.addLayout(self._build_options(), 1)
        column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.setSpacing(12)
        column.addLayout(row, 1)
        column.addLayout(self._build_buttons())
        self.buttons[self._document].setChecked(True)
        self.buttons[self._document].setFocus()
        width = column.totalMinimumSize().width()
        self.resize(width, column.totalHeightForWidth(width))

    @property
    def order(self) -> Order:
        """The selected document with its options."""
        return order_for_document(self._order, self._document)

    def _build_documents(self) -> QWidget:
        box = QWidget()
        box.setFixedWidth(_DOCUMENTS_WIDTH)
        column = QVBoxLayout(box)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(create_label(tr("Which document do you need?"), "heading", wrap=True))
        self.buttons: dict[DocumentKind, QRadioButton] = {}
        for document, (title, hint) in _DOCUMENT_TEXTS.items():
            button = self.buttons[document] = QRadioButton(localise(title))
            button.setAccessibleDescription(localise(hint))
            button.toggled.connect(self._on_document_toggled)
            column.addSpacing(8)
            column.addWidget(button)
            column.addWidget(create_label(localise(hint), "caption", wrap=True))
        column.addStretch(1)
        return box

    def _build_options(self) -> QVBoxLayout:
        self.options = FileOptions()
        self.options.changed.connect(self._change)
        self.options.file_requested.connect(self._on_file_requested)
        content = QWidget()
        content_column = QVBoxLayout(content)
        content_column.setContentsMargins(0, 8, 4, 0)
        content_column.addWidget(self.options)
        content_column.addStretch(1)
        page = ScrollPage()
        page.setMinimumWidth(_OPTIONS_WIDTH)
        page.setAccessibleName(tr("Files"))
        page.setWidget(content)
        column = QVBoxLayout()
        column.setSpacing(6)
        column.addWidget(create_label(tr("Files"), "heading"))
        column.addWidget(page, 1)
        return column

    def _build_buttons(self) -> QHBoxLayout:
        cancel = create_button(tr("Cancel"), name="document-cancel")
        cancel.clicked.connect(self.reject)
        self.export_button = create_button(tr("Export …"), "primary", name="document-export")
        self.export_button.clicked.connect(self.accept)
        self.export_button.setDefault(True)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(cancel)
        row.addWidget(self.export_button)
        return row

    def _on_document_toggled(self, is_checked: bool) -> None:
        if is_checked:
            self._document = next(document for document, button in self.buttons.items() if button.isChecked())
            self._show_order()

    def _on_file_requested(self, option: str) -> None:
        self._change(self._ask_file(self, option))

    def _change(self, changes: dict[str, Any]) -> None:
        self._order = replace(self._order, **changes)
        self._show_order()

    def _show_order(self) -> None:
        order = self.order
        note = ""
        if self._document == "offer":
            note = tr("The offer has the chapters and options of Review and send. Exporting does not finalise it.")
        self.options.show_order(order, self._mode, why_only_formats=note)
        self.export_button.setEnabled(bool(order.kinds))
