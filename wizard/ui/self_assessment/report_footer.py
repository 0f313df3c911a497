"""The footer of a self-assessment's result: who the customer is, and the button that saves the report."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import create_button, create_label, set_button_text
from wizard.ui.widgets.fields.form import LineField


class ReportFooter(QWidget):
    """Without a design, its button saves the answers instead."""

    report_requested = Signal()
    answers_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._has_design = False
        row = QHBoxLayout(self)
        row.setContentsMargins(12, 0, 0, 0)
        row.setSpacing(8)
        self._fields = []
        for path, name in (("customer.name", Text("Company")), ("customer.contact", Text("Contact"))):
            field = LineField(session, path, name, TextCodec(), placeholder=tr("optional")).without_label()
            self._fields.append(field)
            row.addWidget(create_label(localise(name), "caption"))
            row.addWidget(field, 3)
        hint = create_label(tr("For an offer, send it to a Proxmox partner."), "caption", wrap=True)
        hint.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        row.addWidget(hint, 5)
        self.button = create_button(tr("Save the report …"), "primary", name="report")
        self.button.clicked.connect(self._on_clicked)
        row.addWidget(self.button)

    def show_result(self, *, has_design: bool) -> None:
        """Show the customer, and what the button saves."""
        self._has_design = has_design
        set_button_text(self.button, tr("Save the report …") if has_design else tr("Save answers …"))
        for field in self._fields:
            field.refresh()

    def show_busy(self, status: str) -> None:
        """Start no second file operation."""
        self.button.setEnabled(not status)

    def _on_clicked(self) -> None:
        if self._has_design:
            self.report_requested.emit()
        else:
            self.answers_requested.emit()
