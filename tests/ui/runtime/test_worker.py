"""Work beside the window: it waits while the window is at something, and ends once nobody awaits its answer."""

from __future__ import annotations

from collections.abc import Iterator
from threading import Event, Thread
from time import monotonic, sleep

import pytest
from PySide6.QtCore import QObject
from pytestqt.qtbot import QtBot

from wizard.checkpoint import checkpoint, checkpoint_callback, with_checkpoints
from wizard.ui.runtime.responsiveness import mark_gui_busy, mark_gui_idle, prioritise_gui, wait_for_gui
from wizard.ui.runtime.worker import Worker, WorkResult


@pytest.fixture
def worker(qtbot: QtBot) -> Iterator[Worker]:
    made = Worker((ValueError,))
    yield made
    made.shut_down()


@pytest.fixture
def pace(qtbot: QtBot) -> Iterator[None]:
    back = prioritise_gui()
    yield
    back()


def answers_of(worker: Worker) -> list[WorkResult]:
    answers: list[WorkResult] = []
    worker.result_ready.connect(answers.append)
    return answers


def endless(begun: Event) -> int:
    while True:
        begun.set()
        checkpoint()


def test_a_checkpoint_is_heard_by_the_one_who_asked_last() -> None:
    heard: list[str] = []
    checkpoint()
    with checkpoint_callback(lambda: heard.append("outer")):
        checkpoint()
        with checkpoint_callback(lambda: heard.append("inner")):
            assert list(with_checkpoints("ab")) == ["a", "b"]
        checkpoint()
    checkpoint()
    assert heard == ["outer", "inner", "inner", "outer"]


def test_what_was_asked_before_ends_and_is_not_answered(qtbot: QtBot, worker: Worker) -> None:
    answers, begun = answers_of(worker), Event()
    worker.submit(lambda: endless(begun))
    assert begun.wait(5)
    worker.submit(lambda: 7)
    qtbot.waitUntil(lambda: bool(answers), timeout=5_000)
    assert [answer.value for answer in answers] == [7]


def test_what_is_stopped_answers_that_it_was(qtbot: QtBot, worker: Worker) -> None:
    answers, begun = answers_of(worker), Event()
    worker.submit(lambda: endless(begun))
    assert begun.wait(5)
    worker.stop()
    qtbot.waitUntil(lambda: bool(answers), timeout=5_000)
    assert [(answer.stopped, answer.fault, answer.bug_trace) for answer in answers] == [(True, None, None)]


def test_no_handler_of_errors_takes_the_end_for_one(qtbot: QtBot, worker: Worker) -> None:
    answers, begun = answers_of(worker), Event()

    def careful() -> str:
        try:
            endless(begun)
        except Exception:  # noqa: BLE001 - as careful code does it
            return "an error"
        return "done"

    worker.submit(careful)
    assert begun.wait(5)
    worker.stop()
    qtbot.waitUntil(lambda: bool(answers), timeout=5_000)
    assert answers[0].stopped


def test_work_waits_until_the_window_has_nothing_left_to_do(qtbot: QtBot, pace: None, worker: Worker) -> None:
    answers, begun, go, passed = answers_of(worker), Event(), Event(), Event()

    def work() -> int:
        begun.set()
        go.wait(5)
        checkpoint()
        passed.set()
        return 1

    worker.submit(work)
    assert begun.wait(5)
    mark_gui_busy()
    go.set()
    assert not passed.wait(0.1), "it went on although the window was at something"
    qtbot.waitUntil(lambda: bool(answers), timeout=5_000)
    assert passed.is_set()


def test_work_does_not_wait_for_ever(qtbot: QtBot, pace: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("wizard.ui.runtime.responsiveness._MAX_PAUSE_SECONDS", 0.1)
    began = monotonic()
    mark_gui_busy()
    waiting = Thread(target=wait_for_gui, daemon=True)
    waiting.start()
    waiting.join(30)
    assert not waiting.is_alive(), "a window that never rests would keep it for good"
    assert monotonic() - began >= 0.1


def test_a_window_that_waits_for_work_lets_it_go_on(
    qtbot: QtBot, pace: None, worker: Worker, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("wizard.ui.runtime.responsiveness._MAX_PAUSE_SECONDS", 60)
    passed = Event()

    def work() -> None:
        checkpoint()
        passed.set()

    mark_gui_busy()
    mark_gui_idle()
    worker.submit(work)
    assert passed.wait(30)
    worker.wait()


def test_an_answer_to_somebody_who_is_gone_is_dropped(qtbot: QtBot) -> None:
    """A window may be closed and deleted while something is still worked out for it."""
    with qtbot.captureExceptions() as raised:
        for _ in range(20):
            window, begun = QObject(), Event()
            worker = Worker((), window)
            worker.submit(lambda begun=begun: begun.set() or sleep(0.01))  # type: ignore[misc]
            assert begun.wait(5)
            window.deleteLater()
            del worker, window
            qtbot.wait(1)
    assert not raised
