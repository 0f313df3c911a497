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
from typing import TYPE_CHECKING, Any, Final, Protocol, cast

from wizard.checkpoint import checkpoint, checkpoint_callback
from wizard.traces import attach_trace

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

    PipeEnd = Connection[Any, Any]

ProgressCallback = Callable[[Any], None]
WORKBOOK_READER_FLAG: Final = "--read-workbook"
"""First argument that makes a frozen build run as the workbook reader subprocess."""
_POLL_SECONDS: Final = 0.02
"""Interval at which each process polls the pipe."""
_STOP_TIMEOUT_SECONDS: Final = 2.0
"""Time allowed for cancelled work to reach its next checkpoint; then its process is abandoned."""
_STOP: Final = b"stop"


class _WorkCancelled(BaseException):
    """The caller cancelled the work. A BaseException, so that error handlers do not catch it."""


class TaskRunner(Protocol):
    """Runs a function, either in this process or in the worker process."""

    def __call__[T](self, work: Callable[..., T], on_progress: ProgressCallback | None = None) -> T:
        """Return the result of ``work``, which gets a progress callback as last argument if one is given."""


def run_in_process[T](work: Callable[..., T], on_progress: ProgressCallback | None = None) -> T:
    """Run ``work`` in the current process."""
    return work() if on_progress is None else work(on_progress)


class WorkerProcess:
    """A child process that runs one task at a time and ends with its parent.

    If it cannot be started or was killed, the task runs in the current process.
    """

    def __init__(self) -> None:
        self._connection: PipeEnd | None = None
        self._lock = Lock()

    def warm_up(self, module: str) -> None:
        """Start the process and import ``module`` in it, so that the first task need not wait."""
        self.run(partial(_preload_module, module))

    def run[T](self, work: Callable[..., T], on_progress: ProgressCallback | None = None) -> T:
        """Run ``work`` in the child process and return its result.

        Parameters
        ----------
        work
            A module-level function with its arguments (`functools.partial`), which are pickled. Cancelling at a
            checkpoint in this process also cancels the work in the child, where it cleans up.
        on_progress
            Receives the progress reported in the child; ``work`` gets a callback as its last argument.

        Raises
        ------
        Exception
            Any exception raised by the work, with the child's traceback as a note.
        """
        with self._exclusive_access():
            try:
                connection = self._ensure_started()
                connection.send_bytes(_pickle_with_checkpoints((work, on_progress is not None)))
                status, value = _await_result(connection, on_progress)
            except EOFError, OSError:
                self._connection = None
                return run_in_process(work, on_progress)
        if status == "raised":
            raise _rebuild_exception(*value)
        return cast("T", value)

    @contextmanager
    def _exclusive_access(self) -> Iterator[None]:
        while not self._lock.acquire(timeout=_POLL_SECONDS):
            checkpoint()
        try:
            yield
        finally:
            self._lock.release()

    def _ensure_started(self) -> PipeEnd:
        if self._connection is None or self._connection.closed:
            from multiprocessing import get_context

            # The working directory may be the customer's: do not import modules from it.
            os.environ.setdefault("PYTHONSAFEPATH", "1")
            context = get_context("spawn")
            parent_end, child_end = context.Pipe()
            context.Process(target=_serve_requests, args=(child_end,), daemon=True).start()
            child_end.close()
            self._connection = parent_end
        return self._connection


class _CheckpointPickler(pickle.Pickler):
    """Pickler with checkpoints: large values are slow to pickle, even in native code."""

    def reducer_override(self, value: Any) -> Any:
        checkpoint()
        return NotImplemented


def _pickle_with_checkpoints(value: Any) -> bytes:
    buffer = io.BytesIO()
    _CheckpointPickler(buffer, pickle.HIGHEST_PROTOCOL).dump(value)
    return buffer.getvalue()


def _await_result(connection: PipeEnd, on_progress: ProgressCallback | None) -> tuple[str, Any]:
    """Wait for the child's result. On cancellation, wait until the child has stopped too."""
    try:
        while True:
            while not connection.poll(_POLL_SECONDS):
                checkpoint()
            status, value = connection.recv()
            if status != "told" or on_progress is None:
                return status, value
            on_progress(value)
    except EOFError, OSError:
        raise
    except BaseException:
        connection.send_bytes(_STOP)
        while connection.poll(_STOP_TIMEOUT_SECONDS):
            if connection.recv()[0] != "told":
                raise
        connection.close()
        raise


def _rebuild_exception(error_type: type[Exception], args: tuple[Any, ...], state: dict[str, Any]) -> Exception:
    error = error_type.__new__(error_type, *args)
    error.__dict__.update(state)
    return error


# --- child process ----------------------------------------------------------------------------------------------


def _preload_module(module: str) -> None:
    import_module(module)
    # Modules live as long as the process, and would take most of the time of the collection after each task.
    gc.collect()
    gc.freeze()


def _serve_requests(connection: PipeEnd) -> None:
    """Run requested tasks until the parent closes the pipe."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    with infrequent_gc(), suppress(EOFError, OSError):
        while True:
            request = connection.recv_bytes()
            # A stop request may arrive after its task has finished.
            if request != _STOP:
                connection.send(_run_request(connection, request))
                gc.collect()


def _run_request(connection: PipeEnd, request: bytes) -> tuple[str, Any]:
    next_poll = monotonic()

    def poll_for_stop() -> None:
        nonlocal next_poll
        if monotonic() >= next_poll:
            next_poll = monotonic() + _POLL_SECONDS
            if connection.poll():
                connection.recv_bytes()
                raise _WorkCancelled

    try:
        with checkpoint_callback(poll_for_stop):
            work, reports_progress = pickle.loads(request)
            return "done", work(lambda value: connection.send(("told", value))) if reports_progress else work()
    except _WorkCancelled:
        return "stopped", None
    except Exception as error:  # noqa: BLE001 - every error is re-raised in the parent process
        return "raised", _picklable_exception(error)


def _picklable_exception(error: Exception) -> tuple[type[Exception], tuple[Any, ...], dict[str, Any]]:
    """Return an exception's type, arguments and state, with its traceback; many cannot be pickled whole."""
    attach_trace(error)
    error_type, args, *state = cast("tuple[Any, ...]", error.__reduce__())
    parts = error_type, args, dict(*state)
    try:
        pickle.dumps(parts)
    except Exception:  # noqa: BLE001 - pickling arbitrary objects can raise anything
        return RuntimeError, (), {"__notes__": error.__notes__}
    return parts


@contextmanager
def infrequent_gc() -> Iterator[None]:
    """Raise the garbage collection threshold: building a document creates many objects, nearly all live."""
    thresholds = gc.get_threshold()
    if thresholds[0]:  # 0 means that the window collects on its own thread
        gc.set_threshold(100_000, *thresholds[1:])
    try:
        yield
    finally:
        gc.set_threshold(*thresholds)
