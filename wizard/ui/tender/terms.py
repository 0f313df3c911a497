"""The bid's binding date, years and warranty, side by side."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.flow.offer.bid_terms import BID_TERMS
from wizard.ui.state.session import Session
from wizard.ui.widgets.fields.project_fields import create_field


class BidTerms(QWidget):
    """Shown above the checklist, whose blockers they may resolve."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._fields = [create_field(session, path) for path in BID_TERMS]
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        for field in self._fields:
            row.addWidget(field, 1, Qt.AlignmentFlag.AlignTop)

    def refresh(self) -> None:
        """Show the project's values."""
        for field in self._fields:
            field.refresh()
