"""The card with the formats and options of the offer's files."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout

from wizard.flow.export_options import BID_KINDS
from wizard.ui.files.file_options import FileOptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, create_button


class FilesCard(Card):
    """The files that the preview shows and finalising writes."""

    export_requested = Signal()
    costing_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Files"))
        self.session = session
        self.options = FileOptions()
        self.options.changed.connect(self._on_options_changed)
        self.add(self.options)
        self.body.addLayout(self._build_buttons())
        session.order_changed.connect(self.refresh)

    def _build_buttons(self) -> QHBoxLayout:
        hint = tr("Files with costs and margins, not for the customer")
        self.costing_button = create_button(tr("Export the costing …"), name="export-costing", hint=hint)
        self.costing_button.clicked.connect(self.costing_requested)
        hint = tr("Saves these files without finalising the offer")
        self.export_button = create_button(tr("Export the offer …"), name="export", hint=hint)
        self.export_button.clicked.connect(self.export_requested)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(self.costing_button)
        row.addWidget(self.export_button)
        return row

    def _on_options_changed(self, changes: dict[str, Any]) -> None:
        self.session.set_order(**changes)

    def refresh(self) -> None:
        """Show the options of the offer's files."""
        session = self.session
        has_answers = session.bid_to_send is not None
        note = ""
        if has_answers:
            note = tr("A bid with answers always has its PDF, in fixed chapters, and its price sheet.")
        self.options.show_order(session.offer_order, session.project.offer.mode, why_only_formats=note)
        for kind in BID_KINDS:
            self.options.kind_checkboxes[kind].setEnabled(not has_answers)
        self.show_busy(busy=False)
        self.costing_button.setVisible(session.shows_costs)

    def show_busy(self, *, busy: bool) -> None:
        """Disable the export while a file operation is running."""
        for button in (self.export_button, self.costing_button):
            button.setEnabled(not busy and bool(self.session.offer_order.kinds))
