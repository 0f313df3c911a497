"""Run work in a second process: native code that compresses a file holds the GIL and would freeze the GUI."""

from __future__ import annotations

import gc
import io
import os
import pickle
import signal
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from importlib import import_module
from threading import Lock
from time import monotonic
from typing import TYPE_CHECKING, Any, Final, Protocol, TypeVar, cast

from wizard.checkpoint import at_checkpoints, checkpoint
from wizard.traces import note_trace

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

    Line = Connection[Any, Any]

T = TypeVar("T")
Tell = Callable[[Any], None]
FROZEN_SWITCH: Final = "--read-workbook"
"""First argument that makes a frozen build run as the workbook reader subprocess."""
_LISTEN_SECONDS: Final = 0.02
"""Interval at which each process polls the pipe."""
_PATIENCE_SECONDS: Final = 2.0
"""Time allowed for cancelled work to reach its next checkpoint; then its process is abandoned."""
_STOP: Final = b"stop"


class _Stopped(BaseException):
    """The caller cancelled the work. A BaseException, so that error handlers do not catch it."""


class Run(Protocol):
    """Runs a function, either in this process or in the worker process."""

    def __call__(self, work: Callable[..., T], tell: Tell | None = None) -> T:
        """Return the result of ``work``, which gets a progress callback as last argument if one is given."""


def here(work: Callable[..., T], tell: Tell | None = None) -> T:
    """Run ``work`` in the current process."""
    return work() if tell is None else work(tell)


class OwnProcess:
    """A child process that runs one task at a time and ends with its parent.

    If it cannot be started or was killed, the task runs in the current process.
    """

    def __init__(self) -> None:
        self._line: Line | None = None
        self._free = Lock()

    def begin(self, module: str) -> None:
        """Start the process and import ``module`` in it, so that the first task need not wait."""
        self.run(partial(_read, module))

    def run(self, work: Callable[..., T], tell: Tell | None = None) -> T:
        """Run ``work`` in the child process and return its result.

        Parameters
        ----------
        work
            A module-level function with its arguments (`functools.partial`), which are pickled. Cancelling at a
            checkpoint in this process also cancels the work in the child, where it cleans up.
        tell
            Receives the progress reported in the child; ``work`` gets a callback as its last argument.

        Raises
        ------
        Exception
            Any exception raised by the work, with the child's traceback as a note.
        """
        with self._turn():
            try:
                line = self._connected()
                line.send_bytes(_copied((work, tell is not None)))
                answer, value = _answer(line, tell)
            except (EOFError, OSError):
                self._line = None
                return here(work, tell)
        if answer == "raised":
            raise _whole(*value)
        return cast("T", value)

    @contextmanager
    def _turn(self) -> Iterator[None]:
        while not self._free.acquire(timeout=_LISTEN_SECONDS):
            checkpoint()
        try:
            yield
        finally:
            self._free.release()

    def _connected(self) -> Line:
        if self._line is None or self._line.closed:
            from multiprocessing import get_context

            # The working directory may be the customer's: do not import modules from it.
            os.environ.setdefault("PYTHONSAFEPATH", "1")
            context = get_context("spawn")
            line, there = context.Pipe()
            context.Process(target=_serve, args=(there,), daemon=True).start()
            there.close()
            self._line = line
        return self._line


class _Copier(pickle.Pickler):
    """Pickler with checkpoints: large values are slow to pickle, even in native code."""

    def reducer_override(self, value: Any) -> Any:
        checkpoint()
        return NotImplemented


def _copied(value: Any) -> bytes:
    target = io.BytesIO()
    _Copier(target, pickle.HIGHEST_PROTOCOL).dump(value)
    return target.getvalue()


def _answer(line: Line, tell: Tell | None) -> tuple[str, Any]:
    """Wait for the child's result. On cancellation, wait until the child has stopped too."""
    try:
        while True:
            while not line.poll(_LISTEN_SECONDS):
                checkpoint()
            word, value = line.recv()
            if word != "told" or tell is None:
                return word, value
            tell(value)
    except (EOFError, OSError):
        raise
    except BaseException:
        line.send_bytes(_STOP)
        while line.poll(_PATIENCE_SECONDS):
            if line.recv()[0] != "told":
                raise
        line.close()
        raise


def _whole(kind: type[Exception], values: tuple[Any, ...], state: dict[str, Any]) -> Exception:
    error = kind.__new__(kind, *values)
    error.__dict__.update(state)
    return error


# --- child process ----------------------------------------------------------------------------------------------


def _read(module: str) -> None:
    import_module(module)


def _serve(line: Line) -> None:
    """Run requested tasks until the parent closes the pipe."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    with rare_collection(), suppress(EOFError, OSError):
        while True:
            asked = line.recv_bytes()
            # A stop request may arrive after its task has finished.
            if asked != _STOP:
                line.send(_done(line, asked))
                gc.collect()


def _done(line: Line, asked: bytes) -> tuple[str, Any]:
    due = monotonic()

    def listen() -> None:
        nonlocal due
        if monotonic() >= due:
            due = monotonic() + _LISTEN_SECONDS
            if line.poll():
                line.recv_bytes()
                raise _Stopped

    try:
        with at_checkpoints(listen):
            work, tells = pickle.loads(asked)
            return "done", work(lambda value: line.send(("told", value))) if tells else work()
    except _Stopped:
        return "stopped", None
    except Exception as error:  # noqa: BLE001 - every error is re-raised in the parent process
        return "raised", _parts(error)


def _parts(error: Exception) -> tuple[type[Exception], tuple[Any, ...], dict[str, Any]]:
    """Return an exception's type, arguments and state, with its traceback; many cannot be pickled whole."""
    note_trace(error)
    kind, values, *state = cast("tuple[Any, ...]", error.__reduce__())
    parts = kind, values, dict(*state)
    try:
        pickle.dumps(parts)
    except Exception:  # noqa: BLE001 - pickling arbitrary objects can raise anything
        return RuntimeError, (), {"__notes__": error.__notes__}
    return parts


@contextmanager
def rare_collection() -> Iterator[None]:
    """Raise the garbage collection threshold: building a document creates many objects, nearly all live."""
    before = gc.get_threshold()
    gc.set_threshold(100_000, *before[1:])
    try:
        yield
    finally:
        gc.set_threshold(*before)
