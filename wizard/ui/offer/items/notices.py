"""One notice below the grid, and the others on request."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.price_gap_notice import PriceGapNotice
from wizard.ui.widgets.redesign_notice import RedesignNotice
from wizard.ui.widgets.tables.editable_records import RejectedInputNotice


class NoticeStack(QWidget):
    """Refused input always shows. Of the two notices on the design, only the first does."""

    def __init__(self, session: Session, path: str) -> None:
        super().__init__()
        self.gap = PriceGapNotice(session)
        self.redesign = RedesignNotice(session, shows_gap=False)
        self._more = create_button(tr("{n} more", n=1), "link", name="more-notices")
        self._more.setCheckable(True)
        self._more.toggled.connect(self._fold)
        self._more.hide()
        first = QHBoxLayout()
        first.addWidget(self.gap, 1)
        first.addWidget(self._more)
        column = QVBoxLayout(self)
        column.setContentsMargins(14, 0, 14, 0)
        column.setSpacing(2)
        column.addWidget(RejectedInputNotice(session, path))
        column.addLayout(first)
        column.addWidget(self.redesign)
        self.gap.checked.connect(self._fold)
        self.redesign.pricer.priced.connect(self._fold)

    def refresh(self) -> None:
        """Show what is known for the last result."""
        self.gap.refresh()
        self.redesign.refresh()
        self._fold()

    def _fold(self) -> None:
        has_both = not (self.gap.frame.isHidden() or self.redesign.frame.isHidden())
        self._more.setVisible(has_both)
        self.redesign.setVisible(not has_both or self._more.isChecked())
