"""The gate that every command passes before it reads the project: the window first catches up with the user."""

from __future__ import annotations

from collections.abc import Callable
from time import monotonic
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QObject, QTimer, Signal
from PySide6.QtGui import QGuiApplication
from shiboken6 import isValid

from wizard.model.values.text import Text
from wizard.paths import SHARE_PATIENCE_SECONDS
from wizard.ui.runtime.worker import Worker, repaint_while

if TYPE_CHECKING:
    from wizard.ui.state.clicks import ClickQueue
    from wizard.ui.state.open_project import OpenProject
    from wizard.ui.state.sizing import BackgroundSizing

Condition = Callable[[], bool]
_SHORT_WAIT_SECONDS: Final = 1.5
"""A longer wait gets a dialog in which the user can cancel the command."""
_RELEASE_POLL_MS: Final = 50


class Gate(QObject):
    """Waits for clicks, pastes, new prices and the sizing, and knows what the user has not seen of their result."""

    waiting_changed = Signal(bool)

    def __init__(self, session: OpenProject, sizing: BackgroundSizing, clicks: ClickQueue) -> None:
        super().__init__(session)
        self._session = session
        self._sizing = sizing
        self._clicks = clicks
        self._input_workers: list[Worker] = []
        self.is_writing: Condition = lambda: False
        """Whether an earlier command still writes its files. The window provides this and the next two."""
        self.is_reading_prices: Condition = lambda: False
        self.wait_long: Callable[[Condition], bool] = _wait_without_dialog
        """Waits while a condition holds, and returns False if the user cancels."""
        self.is_waiting = False
        self.is_held = False
        """Whether the user is answering the dialogs of a command, whose files must have the prices on screen."""
        self.shows_earlier_files = False
        """Whether the window still shows the prices or terms from before a reload."""
        self.news: Text | None = None
        """What the last :meth:`catch_up` brought that the user had neither asked for nor seen."""
        self._last_seen_total: Text | None = None
        self._seen_timer = QTimer(self, singleShot=True, interval=_RELEASE_POLL_MS)
        self._seen_timer.timeout.connect(self._note_total_as_seen)
        session.assessed.connect(self._note_total_as_seen)
        session.replaced.connect(self._forget_total)

    def watch_input(self, worker: Worker) -> None:
        """Wait for a worker that turns the user's input into a change, such as a long paste."""
        self._input_workers = [*filter(isValid, self._input_workers), worker]

    @property
    def has_waiting_input(self) -> bool:
        """Whether the user has clicked or pasted something that the project does not have yet."""
        return self._clicks.are_pending or any(isValid(worker) and worker.busy for worker in self._input_workers)

    def catch_up(self) -> bool:
        """Wait until the window shows the project with all input, at today's prices; False if the user cancels."""
        was_reloaded = self.shows_earlier_files
        deadline = monotonic() + SHARE_PATIENCE_SECONDS  # A share that hangs must not keep the user from saving.

        def is_behind() -> bool:
            nonlocal was_reloaded
            was_reloaded = was_reloaded or self.shows_earlier_files
            if self._is_busy() or (self.is_reading_prices() and monotonic() < deadline):
                return True
            self.follow_date()
            return self._is_busy()

        has_caught_up = self._wait_while(is_behind)
        self.news = self._describe_news(was_reloaded=was_reloaded) if has_caught_up else None
        if has_caught_up:
            self._forget_total()
        return has_caught_up

    def take_input(self) -> bool:
        """Wait only until the project has all input, for a command that needs no price."""
        return self._wait_while(lambda: self.has_waiting_input)

    def follow_date(self) -> None:
        """Size the project again if a new day has begun, because its files would have that day's prices."""
        sizing = self._sizing
        if sizing.assessment is None or sizing.busy or self.is_held:
            return
        if sizing.day != self._session.services.today():
            self.note_shown_total()
            self._session.request_sizing()

    def note_shown_total(self) -> None:
        """Remember the total on screen, before prices change that the user has not changed in this window."""
        if self._last_seen_total is None:
            self._last_seen_total = self._sizing.describe_total()

    def _is_busy(self) -> bool:
        return self.has_waiting_input or self._sizing.busy or self._sizing.awaits_verdict or self.is_writing()

    def _wait_while(self, is_behind: Condition) -> bool:
        if not is_behind():
            return True
        was_waiting = self.is_waiting
        self._set_waiting(is_waiting=True)
        try:
            end = monotonic() + _SHORT_WAIT_SECONDS
            repaint_while(lambda: is_behind() and monotonic() < end)
            return not is_behind() or self.wait_long(is_behind)
        finally:
            self._set_waiting(is_waiting=was_waiting)

    def _set_waiting(self, *, is_waiting: bool) -> None:
        self.is_waiting = is_waiting
        self.waiting_changed.emit(is_waiting)

    def _describe_news(self, *, was_reloaded: bool) -> Text | None:
        before = self._last_seen_total
        now = None if before is None else self._sizing.describe_total()
        if now is not None and now != before:
            return Text("At today’s prices, the total is {now} instead of {before}.", now=now, before=before)
        return Text("Your prices or terms have just been reloaded.") if was_reloaded else None

    def _note_total_as_seen(self) -> None:
        if self._last_seen_total is None or self.is_waiting or self._sizing.busy:
            return
        # The press that activates the window may be the beginning of a click on Finalise.
        if QGuiApplication.mouseButtons() or self.shows_earlier_files:
            self._seen_timer.start()
        else:
            self._forget_total()

    def _forget_total(self) -> None:
        self._last_seen_total = None


def _wait_without_dialog(is_behind: Condition) -> bool:
    repaint_while(is_behind)
    return True
