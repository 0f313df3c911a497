"""A list of the remarks that the vendor should read before sending an offer."""

from __future__ import annotations

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.offer.send_checks import VENDOR_MISSING, group_remarks_by_reason
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label


class RemarkList(QWidget):
    """Lists each reason once with the items it affects, blockers first."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("standing")
        self._rows = QVBoxLayout(self)
        self._rows.setContentsMargins(0, 0, 0, 0)
        self._rows.setSpacing(4)
        self._cache_key: object = None

    def show_offer(self, offer: Offer, blocking: tuple[Text, ...]) -> None:
        """Show the offer's remarks and the ``blocking`` problems of earlier steps."""
        cache_key = (offer.remarks, blocking, offer.draft)
        if cache_key == self._cache_key:
            return
        self._cache_key = cache_key
        clear_layout(self._rows)
        remarks = [remark for remark in offer.remarks if remark.text != VENDOR_MISSING]  # Its field is marked.
        awaits_confirmation = any(remark.asks_confirmation and remark.level == "blocker" for remark in remarks)
        remarks = [remark for remark in remarks if not remark.asks_confirmation]  # They are beside their button.
        blockers = (
            *blocking,
            *group_remarks_by_reason(remark for remark in remarks if remark.level == "blocker"),
        )
        notes = group_remarks_by_reason(remark for remark in remarks if remark.level == "note")
        if blockers:
            self._add_line(tr("Before you can send:"), "label")
        for text in blockers:
            self._add_line(f"✕ {localise(text)}", level="blocker")
        if notes:
            self._add_line(tr("For information:"), "label")
        for text in notes:
            self._add_line(f"• {localise(text)}")
        if not blockers and not awaits_confirmation and offer.draft:
            self._add_line(tr("✓ Ready to send."), level="good")

    def _add_line(self, text: str, role: str = "", level: str = "") -> None:
        line_label = create_label(text, role, wrap=True)
        if level:
            line_label.setProperty("level", level)
        self._rows.addWidget(line_label)
