"""The question whether a size was meant in another unit, with a button that corrects it."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.engine.requirements.size_doubts import find_huge_vm, likelier_memory, question_memory
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Text
from wizard.project.answers import with_answer
from wizard.project.planning_rules import project_rules
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label


class SizeDoubt(QWidget):
    """Hidden while there is no question."""

    def __init__(self, button_name: str) -> None:
        super().__init__()
        self._question = create_label("", "caption", wrap=True)
        self._question.setProperty("level", "warning")
        self.button = create_button(tr("Correct the unit"), "link", name=button_name)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._question)
        column.addWidget(self.button, 0, Qt.AlignmentFlag.AlignLeft)
        self.hide()

    def show_question(self, question: Text | None) -> None:
        """Show a question, or hide the widget."""
        self._question.setText(localise(question))
        self.button.setAccessibleDescription(self._question.text())
        self.setVisible(question is not None)


class ListSizeDoubt(SizeDoubt):
    """Questions the memory of a row in the list of VMs."""

    def __init__(self, session: Session, table: QWidget) -> None:
        super().__init__("list-correct")
        self._session = session
        self._table = table
        self.button.clicked.connect(self._on_correct)

    def _huge_vm(self) -> GuestGroup | None:
        project = self._session.project
        return find_huge_vm(project, project_rules(project)) if project.workload.groups else None

    def refresh(self) -> None:
        """Question the first doubtful row."""
        group = self._huge_vm()
        self.show_question(None if group is None else question_memory(group))

    def _on_correct(self) -> None:
        if (group := self._huge_vm()) is None:
            return
        project = self._session.project
        row = project.workload.groups.index(group)
        self._table.setFocus(Qt.FocusReason.OtherFocusReason)  # the button disappears
        corrected = with_answer(project, f"workload.groups.{row}.memory", likelier_memory(group))
        self._session.apply_change(corrected, Text("Correct the unit"))
