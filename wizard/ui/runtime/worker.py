"""A worker thread that runs one function at a time and delivers only the newest request's result."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from threading import Event
from time import perf_counter
from typing import Any, Final

from PySide6.QtCore import QEventLoop, QObject, QThreadPool, Signal

from wizard.checkpoint import at_checkpoints
from wizard.model.faults import Fault
from wizard.traces import trace_of
from wizard.ui.runtime.responsiveness import await_others, give_way, take_turn

AT_ONCE: Final = 200
"""Up to this many rows are processed in the GUI thread; more go to a worker."""


class Cancelled(BaseException):
    """The user cancelled the work. A BaseException, so that error handlers do not catch it."""


@dataclass(frozen=True, slots=True)
class Answer:
    """Outcome of a task: a value, an expected error, a bug's traceback, or cancellation."""

    ticket: int
    value: Any = None
    fault: Fault | OSError | None = None
    report: str | None = None
    stopped: bool = False
    milliseconds: int = 0


class Worker(QObject):
    """Runs functions of immutable values on one thread. Lives in the GUI thread and outlives its tasks.

    At its checkpoints a task pauses while the GUI is busy, and stops once its result is no longer needed.
    """

    answered = Signal(object)
    busy_changed = Signal(bool)
    _finished = Signal(object)

    def __init__(self, faults: tuple[type[Fault | OSError], ...], parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._faults = faults
        self._pool = QThreadPool(self)
        self._pool.setMaxThreadCount(1)
        self._ticket = 0
        self._running: Event | None = None
        """Set to stop the running task; None while idle."""
        self._waiting: Callable[[], Any] | None = None
        self._finished.connect(self._on_finished)

    @property
    def busy(self) -> bool:
        """Whether a task is running."""
        return self._running is not None

    def ask(self, function: Callable[[], Any]) -> None:
        """Schedule ``function``. Any earlier request is dropped or stopped, and its result discarded."""
        self.cancel()
        self._waiting = function
        if self._running is None:
            self._start()

    def stop(self) -> None:
        """Stop the running task at its next checkpoint; its result states whether it stopped early."""
        if self._running is not None:
            self._running.set()

    def cancel(self) -> None:
        """Cancel all requests and discard their results."""
        self._ticket += 1
        self._waiting = None
        self.stop()

    def wait(self) -> None:
        """Wait for the running task to finish, and discard its result."""
        self._ticket += 1
        self._waiting = None
        await_others()
        self._pool.waitForDone()

    def finish(self) -> None:
        """Cancel the running task and wait for it, before the window closes."""
        self.cancel()
        self.wait()

    def _start(self) -> None:
        function, self._waiting = self._waiting, None
        if function is None:
            return
        self._running = end = Event()
        self.busy_changed.emit(True)
        ticket, faults, finished = self._ticket, self._faults, self._finished

        def work() -> None:
            answer = _run(ticket, function, faults, end)
            with suppress(RuntimeError):  # the worker and its signal were deleted meanwhile
                finished.emit(answer)

        self._pool.start(work)

    def _on_finished(self, answer: Answer) -> None:
        take_turn()
        self._running = None
        if self._waiting is not None:
            self._start()
            return
        self.busy_changed.emit(False)
        if answer.ticket == self._ticket:
            self.answered.emit(answer)


def answer_to(function: Callable[[], Any], faults: tuple[type[Fault | OSError], ...]) -> Answer:
    """Run a function on a worker thread and wait; the window repaints meanwhile but ignores input."""
    worker, loop = Worker(faults), QEventLoop()
    answers: list[Answer] = []
    worker.answered.connect(answers.append)
    worker.answered.connect(loop.quit)
    worker.ask(function)
    loop.exec(QEventLoop.ProcessEventsFlag.ExcludeUserInputEvents)
    return answers[0]


def _run(ticket: int, function: Callable[[], Any], faults: tuple[type[Fault | OSError], ...], end: Event) -> Answer:
    def go_on() -> None:
        if end.is_set():
            raise Cancelled
        give_way()

    began = perf_counter()
    try:
        with at_checkpoints(go_on):
            value = function()
    except Cancelled:
        return Answer(ticket, stopped=True)
    except faults as fault:
        return Answer(ticket, fault=fault)
    except Exception as bug:  # noqa: BLE001 - any unexpected error becomes a bug report in the GUI thread
        return Answer(ticket, report=trace_of(bug))
    return Answer(ticket, value=value, milliseconds=round((perf_counter() - began) * 1000))
