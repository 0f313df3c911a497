"""Nested progress reporting: each stage reports its own progress, and the caller receives the total."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from typing import TypeVar

from wizard.checkpoint import with_checkpoints

T = TypeVar("T")
R = TypeVar("R")
_AT_ONCE = 250
_listener: ContextVar[Callable[[float], None]] = ContextVar("listener", default=lambda share: None)


def reached(share: float) -> None:
    """Report the completed share of the current stage, from 0 to 1."""
    _listener.get()(share)


@contextmanager
def _heard_by(listener: Callable[[float], None]) -> Iterator[None]:
    before = _listener.set(listener)
    try:
        yield
    finally:
        _listener.reset(before)


def in_percent(tell: Callable[[int], None]) -> AbstractContextManager[None]:
    """Call ``callback`` whenever the progress of the enclosed work reaches a higher percentage."""
    most = 0

    def listener(share: float) -> None:
        nonlocal most
        if (percent := round(100 * share)) > most:
            most = percent
            tell(percent)

    return _heard_by(listener)


@contextmanager
def stage(begin: float, end: float, of: float = 1) -> Iterator[None]:
    """Map the progress of the enclosed work to the range ``begin`` to ``end`` of the current stage.

    Examples
    --------
    >>> with in_percent(print), stage(0.5, 1), stage(0, 1, of=5):
    ...     reached(0.5)
    55
    60
    100
    """
    outer = _listener.get()
    with _heard_by(lambda share: outer((begin + share * (end - begin)) / of)):
        yield
        reached(1)


def counted(items: Sequence[T]) -> Iterator[T]:
    """Yield the items of the current stage, reporting progress and with a checkpoint before each."""
    for start in range(0, len(items), _AT_ONCE):
        reached(start / len(items))
        yield from with_checkpoints(items[start : start + _AT_ONCE])


def in_stages(work: Callable[[T], R], items: Sequence[T]) -> list[R]:
    """Apply ``work`` to each item, giving each an equal share of the current stage."""
    made = []
    for at, item in enumerate(items):
        with stage(at, at + 1, of=len(items)):
            made.append(work(item))
    return made
