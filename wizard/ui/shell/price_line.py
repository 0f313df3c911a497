"""Live price labels in the footer: a rough estimate, or the offer total."""

from __future__ import annotations

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QResizeEvent

from wizard.documents.words import Voice
from wizard.flow.guided.self_assessment import so_far
from wizard.flow.results.outcome import offered
from wizard.model.assessment import Assessment
from wizard.ui.runtime.guarding import guarded
from wizard.ui.shell.change_summary import CHANGE_MS
from wizard.ui.shell.panel import against_budget, price_over
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tip
from wizard.ui.text.screen_reader import say
from wizard.ui.widgets.base import label, set_property
from wizard.ui.widgets.results.figure import Cut


class SoFar(Cut):
    """Shows the latest estimate, and briefly whether the last answer raised or lowered it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        label("", "quiet", made=self)
        self.setObjectName("so-far")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._session = session
        self._last = session.assessment
        self._quiet = QTimer(self, singleShot=True, interval=CHANGE_MS)
        self._quiet.timeout.connect(self._tell)
        session.assessed.connect(self._on_assessed)
        session.project_changed.connect(self._on_project)
        self._tell()

    def _tell(self, before: Assessment | None = None) -> None:
        usual, words = shown(so_far(self._last)), shown(so_far(self._last, before))
        self.setText(words)
        set_property(self, "level", "good" if words != usual else "")

    def _on_assessed(self) -> None:
        before, self._last = self._last, self._session.assessment
        previous = self.text()
        self._tell(before)
        self._quiet.start()
        if self.isVisible() and self.text() not in ("", previous):
            # The focus stays on the answer, so announce the new text to screen readers.
            say(self.text(), about="sizing")

    def _on_project(self) -> None:
        if self._session.assessment is None:
            # A different project: do not compare it with the previous one.
            self._last = None
            self._tell()


class Total(Cut):
    """The offer total, shown in the footer when the sizing panel is hidden."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._price = self._remark = ""
        label("", "amount", made=self)
        self.setObjectName("offer-total")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._session = session
        for changed in (session.assessed, session.order_changed, session.replaced):
            changed.connect(self._tell)
        self._tell()

    def _tell(self) -> None:
        session = self._session
        assessment, total = session.assessment, session.total()
        if assessment is None or (bought := offered(assessment)) is None or total is None:
            self._price = self._remark = ""
            self._fit()
            return
        voice = Voice(i18n.current(), assessment.currency)
        budget = assessment.budget_net
        self._price = f"{price_over(bought.price.years)}: {voice.money(total)}"
        self._remark = "" if budget is None else f", {against_budget(total, budget, voice)}"
        self._fit()
        set_property(self, "level", "blocker" if budget is not None and total > budget else "")

    def _fit(self) -> None:
        """Move the budget remark to the tooltip if it does not fit: a truncated amount would mislead."""
        whole = self._price + self._remark
        fits = self.fontMetrics().horizontalAdvance(whole) <= self.width()
        self.setText(whole if fits else self._price)
        self.setToolTip("" if fits else tip(whole))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the text to the new width."""
        super().resizeEvent(event)
        self._fit()
