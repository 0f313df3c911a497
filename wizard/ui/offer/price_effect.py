"""The label that states what new prices will do to the open offer."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final

from PySide6.QtCore import Qt, QTimer

from wizard.prices.catalogue.effect import PriceEffect, ShownOffer
from wizard.ui.runtime.worker import WorkResult
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import WrappedLabel, create_label, set_style_property

_DEBOUNCE_MS: Final = 200

EffectTask = Callable[[ShownOffer | None], PriceEffect | None]


class PriceEffectLabel(WrappedLabel):
    """Calculates in the background, so that neither an edit nor the button beside it has to wait."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.setObjectName("price-effect")
        create_label("", "strong", wrap=True, widget=self)
        self.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.is_pending = False
        self._session = session
        self._task: EffectTask | None = None
        self._effect: PriceEffect | None = None
        self._worker = session.create_worker(self)
        self._worker.result_ready.connect(self._on_result)
        self._timer = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._timer.timeout.connect(self._start)
        session.assessed.connect(self._restart)

    def calculate(self, task: EffectTask | None) -> None:
        """Replace the statement with the result of a task, which runs on a worker. None leaves the label empty."""
        self._task = task
        self._restart()

    def accept(self) -> None:
        """Take note that the user applies the prices, and so agrees to the hardware that the label has announced."""
        self._session.memory.accept_in_advance(None if self._effect is None else self._effect.new_design)
        if self.is_pending:
            self.calculate(None)
        self._task = None

    def _restart(self) -> None:
        self._worker.cancel()
        self._timer.stop()
        self._show(None)
        if self._task is not None:
            self.is_pending = True
            self.show_pending()
            self._timer.start()

    def _start(self) -> None:
        session = self._session
        if session.busy:  # The result on screen is not that of the project yet.
            self._timer.start()
            return
        offer = None
        if session.assessment is not None:
            services = session.services
            offer = ShownOffer(session.memory.stored, session.assessment, services.sizer(), services.today())
        if self._task is not None:
            self._worker.submit(partial(self._task, offer))

    def _on_result(self, result: WorkResult) -> None:
        self._show(result.value)
        if result.bug_trace is not None:
            self._session.bug_found.emit(result.bug_trace)

    def _show(self, effect: PriceEffect | None) -> None:
        self._effect = effect
        self.is_pending = False
        self.show_effect(effect)

    def show_pending(self) -> None:
        self.setText(tr("Calculating …"))

    def show_effect(self, effect: PriceEffect | None) -> None:
        if effect is None:
            self.clear()
            set_style_property(self, "level", "advice")
        else:
            self.setText("\n".join(filter(None, (localise(effect.text), localise(effect.changes)))))
            set_style_property(self, "level", "warning" if effect.is_warning else "")
