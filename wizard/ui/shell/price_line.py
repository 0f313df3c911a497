"""Live price labels in the footer: a rough estimate, or the offer total."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent

from wizard.flow.outcome import estimate_price, offered_solution
from wizard.project.manufacturer import chosen_manufacturer
from wizard.self_assessment.result import running_estimate
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.results.dimmer import Dimmer
from wizard.ui.widgets.results.figure_button import ElidedLabel
from wizard.ui.widgets.results.price import describe_budget_gap, format_amount, price_caption


class EstimateLabel(ElidedLabel):
    """Shows the latest estimate, and whether the last answer raised or lowered it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        create_label("", "quiet", widget=self)
        self.setObjectName("so-far")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._session = session
        self._dimmer = Dimmer(session, self)
        session.assessed.connect(self._on_assessed)
        session.replaced.connect(self._update_text)
        self._update_text()

    def _update_text(self) -> None:
        assessment = self._session.assessment
        estimate = None if assessment is None else estimate_price(assessment)
        without_change = text = ""
        if assessment is not None and estimate is not None:
            before = self._session.sizing.result_before_last_edit()
            without_change = localise(running_estimate(assessment, estimate))
            text = localise(running_estimate(assessment, estimate, None if before is None else estimate_price(before)))
        self.setText(text)
        self._dimmer.refresh()
        set_style_property(self, "level", "good" if text != without_change else "")

    def _on_assessed(self) -> None:
        previous = self.text()
        self._update_text()
        if self.isVisible() and self.text() not in ("", previous):
            # The focus stays on the answer, so announce the new text to screen readers.
            announce(self.text(), topic="sizing")


class OfferTotalLabel(ElidedLabel):
    """The offer total, shown in the footer when the sizing panel is hidden."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._price = self._remark = ""
        create_label("", "amount", widget=self)
        self.setObjectName("offer-total")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._session = session
        self._dimmer = Dimmer(session, self)
        for signal in (session.assessed, session.documents.order_changed, session.replaced):
            signal.connect(self._update_text)
        self._update_text()

    def _update_text(self) -> None:
        session = self._session
        self._dimmer.refresh()
        assessment = session.assessment
        total = session.offer_total()
        if assessment is None or (solution := offered_solution(assessment)) is None or total is None:
            self._price = self._remark = ""
            self._fit_text()
            return
        budget = assessment.budget_net
        self._price = f"{price_caption(solution.price.years)}: {format_amount(total, assessment)}"
        if (manufacturer := chosen_manufacturer(session.project, solution)) is not None:
            self._price = f"{self._price} ({manufacturer})"
        self._remark = "" if budget is None else f", {describe_budget_gap(total, assessment)}"
        self._fit_text()
        set_style_property(self, "level", "warning" if budget is not None and total > budget else "")

    def _fit_text(self) -> None:
        """Move the budget remark to the tooltip if it does not fit: a truncated amount would mislead."""
        full_text = self._price + self._remark
        fits = self.fontMetrics().horizontalAdvance(full_text) <= self.width()
        self.setText(full_text if fits else self._price)
        self.setToolTip("" if fits else escape_tooltip(full_text))

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the text to the new width."""
        super().resizeEvent(event)
        self._fit_text()
