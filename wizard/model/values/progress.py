"""Nested progress reporting: each stage reports its own progress, and the caller receives the total."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar

from wizard.checkpoint import with_checkpoints

_REPORT_INTERVAL = 250
_listener: ContextVar[Callable[[float], None]] = ContextVar("listener", default=lambda share: None)


def report_progress(share: float) -> None:
    """Report the completed share of the current stage, from 0 to 1."""
    _listener.get()(share)


def report_percent(percent: int) -> None:
    """Report the progress of the current stage for work that counts in per cent."""
    report_progress(percent / 100)


@contextmanager
def _use_listener(listener: Callable[[float], None]) -> Iterator[None]:
    token = _listener.set(listener)
    try:
        yield
    finally:
        _listener.reset(token)


def track_progress(callback: Callable[[int], None]) -> AbstractContextManager[None]:
    """Call ``callback`` whenever the progress of the enclosed work reaches a higher percentage."""
    highest = 0

    def listener(share: float) -> None:
        nonlocal highest
        if (percent := round(100 * share)) > highest:
            highest = percent
            callback(percent)

    return _use_listener(listener)


@contextmanager
def progress_stage(begin: float, end: float, total: float = 1) -> Iterator[None]:
    """Map the progress of the enclosed work to the range ``begin`` to ``end`` of the current stage.

    Examples
    --------
    >>> with track_progress(print), progress_stage(0.5, 1), progress_stage(0, 1, total=5):
    ...     report_progress(0.5)
    55
    60
    100
    """
    outer = _listener.get()
    with _use_listener(lambda share: outer((begin + share * (end - begin)) / total)):
        yield
        report_progress(1)


def iter_with_progress[T](items: Sequence[T]) -> Iterator[T]:
    """Yield the items of the current stage, reporting progress and with a checkpoint before each."""
    for start in range(0, len(items), _REPORT_INTERVAL):
        report_progress(start / len(items))
        yield from with_checkpoints(items[start : start + _REPORT_INTERVAL])


def map_with_progress[T, R](work: Callable[[T], R], items: Sequence[T]) -> list[R]:
    """Apply ``work`` to each item, giving each an equal share of the current stage."""
    results = []
    for index, item in enumerate(items):
        with progress_stage(index, index + 1, total=len(items)):
            results.append(work(item))
    return results
