"""The question whether there is any equipment, which unfolds its editors."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.form import FormField

_SERVER_PATHS = ("existing.servers.", "existing.hypervisor")
"""These fields are shown only with a server, though an import may know the platform without one."""


class EquipmentQuestion(CollapsibleSection):
    """Asked only while nothing is entered, so that “No” never hides an answer."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Existing servers"))
        self._session = session
        self.button.hide()
        question = tr("Are there servers, storage or switches to keep or replace?")
        self._no = create_button(tr("No"), "choice", name="equipment-no")
        self._yes = create_button(tr("Yes"), "choice", name="equipment-yes")
        self._question: tuple[QWidget, ...] = (create_label(question, "label"), self._no, self._yes)
        for position, widget in enumerate(self._question):
            self.title_row.insertWidget(position, widget)
        for answer in (self._no, self._yes):
            answer.setCheckable(True)
            answer.setAccessibleDescription(question)
            answer.toggled.connect(self._on_answered)
        session.replaced.connect(self._on_replaced)
        self.toggled.connect(self._show_answer)
        self._show_answer()

    def refresh(self) -> None:
        """Show the editors in place of the question once they hold something."""
        existing = self._session.project.existing
        has_equipment = bool(existing.servers or existing.storage or existing.datastores or existing.configuration)
        fields = (field for field in self.findChildren(FormField) if not field.path.startswith(_SERVER_PATHS))
        is_answered = has_equipment or any(field.is_set() for field in fields)
        for widget in self._question:
            widget.setVisible(not is_answered)
        if is_answered:
            self.button.setChecked(True)

    def _on_replaced(self) -> None:
        self.button.setChecked(False)
        self.refresh()

    def _on_answered(self) -> None:
        self.button.setChecked(self.sender() is self._yes)
        self._show_answer()

    def _show_answer(self) -> None:
        set_checked_silently(self._yes, self.is_open)
        set_checked_silently(self._no, not self.is_open)
