"""Work in a process of its own: the same answer, the same faults, and an end when nobody awaits it."""

from __future__ import annotations

import os
import signal
import time
from functools import partial
from pathlib import Path

import pytest

from wizard.checkpoint import checkpoint, checkpoint_callback
from wizard.model.text import Text
from wizard.persistence.faults import FileFault, SaveFault
from wizard.process import WorkerProcess


class Ended(BaseException):
    """What the work here ends with."""


def count(to: int, tell: object = None) -> int:
    for number in range(to):
        if callable(tell):
            tell(number)
    return to


def raising(error: Exception) -> None:
    raise error


def unreadable() -> None:
    raise FileFault("brand.toml", [Text("no colour called {name}", name="grün & <blau>")])


def unsaved() -> None:
    raise SaveFault("offer.pdf", "disk full")


def missing() -> bytes:
    return Path("nowhere/offer.pdf").read_bytes()


def own_bug() -> None:
    class LocalError(Exception):
        pass

    raise LocalError


def endless(left: Path) -> None:
    left.write_text("begun", encoding="utf-8")
    try:
        while True:
            checkpoint()
    finally:
        left.unlink()


@pytest.fixture(scope="module")
def other() -> WorkerProcess:
    return WorkerProcess()


def test_work_is_done_in_another_process_and_its_answer_comes_back(other: WorkerProcess) -> None:
    first, second = other.run(os.getpid), other.run(os.getpid)
    assert first == second != os.getpid()


def test_what_it_tells_is_heard_here_in_order(other: WorkerProcess) -> None:
    heard: list[int] = []
    assert other.run(partial(count, 5), heard.append) == 5
    assert heard == [0, 1, 2, 3, 4]


def test_a_fault_says_the_same_as_here(other: WorkerProcess) -> None:
    for work, kind in ((unreadable, FileFault), (unsaved, SaveFault), (missing, FileNotFoundError)):
        with pytest.raises(kind) as here:
            work()
        with pytest.raises(kind) as there:
            other.run(work)
        assert str(there.value) == str(here.value)
        assert {key: value for key, value in vars(there.value).items() if key != "__notes__"} == vars(here.value)


def test_a_bug_comes_with_its_trace(other: WorkerProcess) -> None:
    with pytest.raises(KeyError) as known:
        other.run(partial(raising, KeyError("x")))
    assert "in raising" in known.value.__notes__[0]
    with pytest.raises(RuntimeError, match="in own_bug"):
        other.run(own_bug)


def test_work_that_nobody_awaits_ends_there_and_cleans_up(other: WorkerProcess, tmp_path: Path) -> None:
    left, before = tmp_path / "offer.pdf.part", other.run(os.getpid)

    def end_once_begun() -> None:
        if left.exists():
            raise Ended

    with checkpoint_callback(end_once_begun), pytest.raises(Ended):
        other.run(partial(endless, left))
    assert not left.exists()
    assert other.run(os.getpid) == before


def test_a_killed_process_is_made_up_for(other: WorkerProcess) -> None:
    before = other.run(os.getpid)
    os.kill(before, signal.SIGTERM if os.name == "nt" else signal.SIGKILL)
    time.sleep(0.1)
    assert other.run(partial(count, 3)) == 3
    assert other.run(os.getpid) not in (before, os.getpid())
