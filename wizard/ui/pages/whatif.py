"""What-if analysis: pin and release design choices, and see why a combination is impossible."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout

from wizard.flow.results.pins import clear_pins, pin_conflicts, pinned_fields
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button
from wizard.ui.widgets.fields.form import ChoiceField, FieldGrid, FormField
from wizard.ui.widgets.fields.pins import TOPOLOGY_OPTIONS, create_pin_fields
from wizard.ui.widgets.fixed_hardware import FixedHardwareNotice
from wizard.ui.widgets.notice import Notice

_MAX_REASONS = 4


class WhatIfCard(Card):
    """Fields that pin parts of the design; each change can be undone like any other edit."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            tr("What if?"),
            tr("Make a choice to see immediately how the design and price change. You can undo it."),
        )
        self._session = session
        self.fields: list[FormField] = [
            ChoiceField(session, "preferences.topology", Text("Topology"), TOPOLOGY_OPTIONS),
            *create_pin_fields(session),
        ]
        self._fixed_notice, self._grid = FixedHardwareNotice(session), FieldGrid(3)
        for field in self.fields:
            self._grid.add(field)
        self.add(self._fixed_notice)
        self.add(self._grid)
        self._reasons = QVBoxLayout()
        self.body.addLayout(self._reasons)
        row = QHBoxLayout()
        self.undo_button = create_button("", name="whatif-undo")
        self.undo_button.clicked.connect(session.undo)
        self.release_button = create_button(tr("Clear all choices"), name="whatif-release")
        self.release_button.clicked.connect(self._on_release)
        row.addWidget(self.undo_button)
        row.addWidget(self.release_button)
        row.addStretch(1)
        self.body.addLayout(row)

    def refresh(self) -> None:
        """Show the project's pins and the reasons why they cannot be met."""
        session = self._session
        for field in self.fields:
            field.refresh()
        self._fixed_notice.refresh()
        self._grid.setEnabled(session.project.configuration is None)
        self.release_button.setEnabled(bool(pinned_fields(session.project)))
        name = session.undo_name
        self.undo_button.setEnabled(name is not None)
        self.undo_button.setText(tr("Undo") if name is None else tr("Undo: {name}", name=localise(name)[:40]))
        self.undo_button.setAccessibleName(self.undo_button.text())
        clear_layout(self._reasons)
        if session.assessment is None:
            faults = session.sizing_error_text() if pinned_fields(session.project) else ""
            if faults:
                self._reasons.addWidget(Notice("blocker", tr("This cannot be built"), faults))
            return
        for reason in pin_conflicts(session.project, session.assessment)[:_MAX_REASONS]:
            self._reasons.addWidget(
                Notice("blocker", tr("This cannot be built"), localise(reason.text), reason.source, [reason.text])
            )

    def _on_release(self) -> None:
        self._session.apply_change(clear_pins(self._session.project), Text("Choices cleared"))
