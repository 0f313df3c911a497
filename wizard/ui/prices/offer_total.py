"""The open offer's total before and after a price list, beside the list's markup."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.prices.catalogue.effect import PriceEffect
from wizard.ui.offer.price_effect import PriceEffectLabel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_label, keep_place_when_hidden, set_style_property


class OfferTotal(PriceEffectLabel):
    """The line on the design. ``panel`` shows it below the totals, and is empty without an offer."""

    changes_found = Signal(str)
    """Carries the changes of the hardware; empty if there are none."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.setProperty("role", "caption")
        self._caption = create_label(tr("This offer, net"), "caption")
        self.before = create_label("", "quiet")
        self.after = create_label("", "price")
        keep_place_when_hidden(self._caption)
        self._caption.hide()
        totals = QHBoxLayout()
        totals.setSpacing(10)
        totals.addStretch(1)
        totals.addWidget(self.before)
        totals.addWidget(self.after)
        self.panel = QWidget()
        column = QVBoxLayout(self.panel)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        column.addWidget(self._caption, 0, Qt.AlignmentFlag.AlignRight)
        column.addLayout(totals)
        column.addWidget(self)

    @property
    def has_offer(self) -> bool:
        assessment = self._session.assessment
        return assessment is not None and assessment.chosen is not None

    def show_pending(self) -> None:
        self._caption.setVisible(self.has_offer)
        self.after.setText("…" if self.has_offer else "")

    def show_effect(self, effect: PriceEffect | None) -> None:
        if effect is None:
            self._show_totals("", "")
            self.setText("")
        else:
            self._show_totals(localise(effect.total_before), localise(effect.total_after))
            self.setText(localise(effect.design or effect.text))
        # An effect without totals says why the offer has none, which the seller must not miss.
        is_warning = effect is not None and effect.is_warning and effect.design is None
        set_style_property(self, "level", "warning" if is_warning else "advice")
        self.setAccessibleDescription("" if effect is None else localise(effect.text))
        changes = "" if effect is None else localise(effect.changes)
        self.setToolTip(escape_tooltip(changes) if changes else "")
        self.changes_found.emit(changes)

    def _show_totals(self, before: str, after: str) -> None:
        self._caption.setVisible(bool(after))
        self.before.setText(f"{before}  →" if before else "")
        self.after.setText(after)
