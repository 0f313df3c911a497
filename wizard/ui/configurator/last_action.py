"""The line below the picture that says what the last edit on the Design step changed."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QFrame, QHBoxLayout

from wizard.flow.configurator.part_summary import describe_hardware_changes
from wizard.flow.results.changes import signed_money
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label, set_style_property

_MIN_HEIGHT: Final = 34
_MAX_CHANGES: Final = 6


class LastActionLine(QFrame):
    """Names the last change with its price and offers to undo it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setProperty("role", "notice")
        self.setMinimumHeight(_MIN_HEIGHT)
        self.setProperty("level", "advice")
        self.text = create_label("", wrap=True)
        self._edit: Project | None = None
        """The result of the last edit on this step."""
        self.undo_button = create_button(tr("Undo"), "link", name="undo-last-action")
        self.undo_button.clicked.connect(self._on_undo)
        self.row = QHBoxLayout(self)
        self.row.setContentsMargins(14, 3, 8, 3)
        self.row.addWidget(self.text, 1)
        self.row.addWidget(self.undo_button)

    def note_change(self, *, is_edit_here: bool) -> None:
        """Remember whether the current project comes from an edit on this step."""
        self._edit = self._session.project if is_edit_here else None

    def show_state(self, remark: str, limit: str) -> None:
        """Show the limit that refused a change, or else the last edit with its ``remark``."""
        change = "" if limit else self._describe_last_action()
        self.text.setText(limit or " ".join(filter(None, (change, remark))))
        set_style_property(self, "level", "warning" if limit else "advice")
        self.undo_button.setVisible(bool(change))
        self.setVisible(bool(self.text.text()))

    def _describe_last_action(self) -> str:
        session = self._session
        if self._edit is not session.project:
            return ""
        before = session.result_before_last_action()
        assessment = session.assessment
        if before is None or assessment is None or session.assessed_project is not session.project:
            return ""
        _, earlier = before
        if earlier.chosen is None or assessment.chosen is None or earlier.currency != assessment.currency:
            return ""
        changes = describe_hardware_changes(earlier.chosen, assessment.chosen)
        difference = (assessment.offer_total_net or ZERO) - (earlier.offer_total_net or ZERO)
        if not changes and not difference and earlier.part_states == assessment.part_states:
            return ""
        if len(changes) > _MAX_CHANGES:
            changes[_MAX_CHANGES:] = [Text("{n:further change|further changes}", n=len(changes) - _MAX_CHANGES)]
        what = join_texts(changes, "; ") if changes else session.undo_name
        if len(changes) > _MAX_CHANGES:
            return tr("{what}. In all: {amount}.", what=what, amount=signed_money(difference, assessment.currency))
        return tr("{what}: {amount}.", what=what, amount=signed_money(difference, assessment.currency))

    def _on_undo(self) -> None:
        self._session.undo()
