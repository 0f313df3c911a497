"""The line that says how many VMs the standby site takes over, or the backup covers."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.flow.outcome import offered_solution
from wizard.inventory.vm_choice import TickField, backup_coverage, describe_backup_coverage, standby_coverage
from wizard.model.values.text import Text
from wizard.ui.inventory.vm_choice_dialog import VmChoiceDialog
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label


class VmChoiceLine(QWidget):
    """Counts the VMs, and opens the dialog that chooses them. It is hidden if there is nothing to choose."""

    def __init__(self, session: Session, field: TickField = "standby") -> None:
        super().__init__()
        self._field = field
        self._session = session
        self.label = create_label()
        self.button = create_button(tr("Choose VMs …"), "link", name=f"{field}-choose")
        self.button.clicked.connect(self._open_dialog)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.label)
        row.addWidget(self.button)
        row.addStretch(1)
        self.hide()

    def refresh(self) -> None:
        """Show the counts of the current project."""
        text = self._describe()
        if text is not None:
            self.label.setText(localise(text))
            self.button.setAccessibleDescription(self.label.text())
        self.setVisible(text is not None)

    def _describe(self) -> Text | None:
        project = self._session.project
        design = offered_solution(self._session.assessment)
        if self._field == "standby":
            coverage = standby_coverage(project, None if design is None else design.standby)
            return None if coverage is None else coverage.describe()
        coverage = backup_coverage(project)
        has_backup = project.backup_product or (design is not None and design.includes_backup)
        is_declined = project.backup is not None and project.backup.wanted is False and not project.backup_product
        # With every VM left out there is no backup, and this line is the way back.
        if project.workload.groups and (has_backup or (coverage.left_out and not is_declined)):
            return describe_backup_coverage(coverage)
        return None

    def _open_dialog(self) -> None:
        dialog = VmChoiceDialog(self._session, self.window(), self._field)
        dialog.accepted.connect(self.refresh)
        dialog.open()
