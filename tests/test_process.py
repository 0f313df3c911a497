"""A worker process returns the same results and errors as a local call, and stops when cancelled."""

from __future__ import annotations

import gc
import os
import signal
import time
from functools import partial
from pathlib import Path

import pytest

from wizard.checkpoint import checkpoint, checkpoint_callback
from wizard.model.values.text import Text
from wizard.persistence.faults import FileFault, SaveFault
from wizard.process import WorkerProcess


class Cancelled(BaseException):
    """Raised to cancel the work in these tests."""


def count_up(limit: int, on_progress: object = None) -> int:
    for number in range(limit):
        if callable(on_progress):
            on_progress(number)
    return limit


def raising(error: Exception) -> None:
    raise error


def raise_file_fault() -> None:
    raise FileFault("brand.toml", [Text("no colour called {name}", name="grün & <blau>")])


def raise_save_fault() -> None:
    raise SaveFault("offer.pdf", "disk full")


def read_missing_file() -> bytes:
    return Path("nowhere/offer.pdf").read_bytes()


def own_bug() -> None:
    class LocalError(Exception):
        pass

    raise LocalError


def run_until_cancelled(marker: Path) -> None:
    marker.write_text("begun", encoding="utf-8")
    try:
        while True:
            checkpoint()
    finally:
        marker.unlink()


@pytest.fixture(scope="module")
def other() -> WorkerProcess:
    return WorkerProcess()


def test_work_runs_in_another_process_and_returns_its_result(other: WorkerProcess) -> None:
    first = other.run(os.getpid)
    second = other.run(os.getpid)
    assert first == second != os.getpid()


@pytest.mark.slow
def test_progress_is_delivered_in_order(other: WorkerProcess) -> None:
    received: list[int] = []
    assert other.run(partial(count_up, 5), received.append) == 5
    assert received == [0, 1, 2, 3, 4]


@pytest.mark.slow
def test_worker_error_matches_the_local_error(other: WorkerProcess) -> None:
    for work, kind in (
        (raise_file_fault, FileFault),
        (raise_save_fault, SaveFault),
        (read_missing_file, FileNotFoundError),
    ):
        with pytest.raises(kind) as local:
            work()
        with pytest.raises(kind) as remote:
            other.run(work)
        assert str(remote.value) == str(local.value)
        assert {key: value for key, value in vars(remote.value).items() if key != "__notes__"} == vars(local.value)


@pytest.mark.slow
def test_unexpected_exception_includes_the_worker_traceback(other: WorkerProcess) -> None:
    with pytest.raises(KeyError) as caught:
        other.run(partial(raising, KeyError("x")))
    assert "in raising" in caught.value.__notes__[0]
    with pytest.raises(RuntimeError, match="in own_bug"):
        other.run(own_bug)


@pytest.mark.slow
def test_cancelled_work_stops_and_cleans_up(other: WorkerProcess, tmp_path: Path) -> None:
    marker = tmp_path / "offer.pdf.part"
    worker_pid = other.run(os.getpid)

    def cancel_once_started() -> None:
        if marker.exists():
            raise Cancelled

    with checkpoint_callback(cancel_once_started), pytest.raises(Cancelled):
        other.run(partial(run_until_cancelled, marker))
    assert not marker.exists()
    assert other.run(os.getpid) == worker_pid


def test_later_collections_skip_the_preloaded_modules(other: WorkerProcess) -> None:
    frozen_before = other.run(gc.get_freeze_count)
    other.warm_up("csv")
    assert other.run(gc.get_freeze_count) > frozen_before


def test_killed_worker_is_restarted(other: WorkerProcess) -> None:
    old_pid = other.run(os.getpid)
    os.kill(old_pid, signal.SIGTERM if os.name == "nt" else signal.SIGKILL)
    time.sleep(0.1)
    assert other.run(partial(count_up, 3)) == 3
    assert other.run(os.getpid) not in (old_pid, os.getpid())
