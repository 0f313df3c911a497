"""The notices below the grid."""

from __future__ import annotations

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.ui.state.session import Session
from wizard.ui.widgets.redesign_notice import RedesignNotice
from wizard.ui.widgets.tables.editable_records import RejectedInputNotice


class NoticeStack(QWidget):
    """Refused input, and a new design that is worth taking."""

    def __init__(self, session: Session, path: str) -> None:
        super().__init__()
        self.redesign = RedesignNotice(session, shows_gap=False)
        column = QVBoxLayout(self)
        column.setContentsMargins(14, 0, 14, 0)
        column.setSpacing(2)
        column.addWidget(RejectedInputNotice(session, path))
        column.addWidget(self.redesign)

    def refresh(self) -> None:
        """Show what is known for the last result."""
        self.redesign.refresh()
