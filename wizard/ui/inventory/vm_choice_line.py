"""The line that says how many VMs the standby site takes over."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.flow.inventory.vm_choice import standby_coverage
from wizard.ui.inventory.vm_choice_dialog import VmChoiceDialog
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label


class VmChoiceLine(QWidget):
    """Counts the VMs, and opens the dialog that chooses them. It is hidden without a standby site."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.label = create_label()
        self.button = create_button(tr("Choose VMs …"), "link", name="standby-choose")
        self.button.clicked.connect(self._open_dialog)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.label)
        row.addWidget(self.button)
        row.addStretch(1)
        self.hide()

    def refresh(self) -> None:
        """Show the counts of the current project."""
        coverage = standby_coverage(self._session.project)
        if coverage is not None:
            self.label.setText(localise(coverage.describe()))
            self.button.setAccessibleDescription(self.label.text())
        self.setVisible(coverage is not None)

    def _open_dialog(self) -> None:
        dialog = VmChoiceDialog(self._session, self.window())
        dialog.accepted.connect(self.refresh)
        dialog.open()
