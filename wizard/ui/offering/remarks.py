"""A list of the remarks that the vendor should read before sending an offer."""

from __future__ import annotations

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.offer.remarks import by_reason
from wizard.model.offer import Offer
from wizard.model.text import Text
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import clear, label


class RemarkList(QWidget):
    """Lists each reason once with the items it affects, blockers first."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("standing")
        self._rows = QVBoxLayout(self)
        self._rows.setContentsMargins(0, 0, 0, 0)
        self._rows.setSpacing(4)
        self._shown: object = None

    def show_offer(self, offer: Offer, blocking: tuple[Text, ...]) -> None:
        """Show the offer's remarks and the ``blocking`` problems of earlier steps."""
        known = (offer.remarks, blocking)
        if known == self._shown:
            return
        self._shown = known
        clear(self._rows)
        against = (*blocking, *by_reason(remark for remark in offer.remarks if remark.level == "blocker"))
        notes = by_reason(remark for remark in offer.remarks if remark.level == "note")
        if against:
            self._say(tr("Blocks sending:"), "label")
        for text in against:
            self._say(f"✕ {shown(text)}", level="blocker")
        if notes:
            self._say(tr("For information:"), "label")
        for text in notes:
            self._say(f"• {shown(text)}")
        if not against:
            self._say(tr("✓ Ready to send."), level="good")

    def _say(self, words: str, role: str = "", level: str = "") -> None:
        made = label(words, role, wrap=True)
        if level:
            made.setProperty("level", level)
        self._rows.addWidget(made)
