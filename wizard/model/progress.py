"""How far long work is: each stage says it of itself, and whoever asked for the work hears it of the whole."""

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
    """Say how much of the present stage is done, from 0 to 1."""
    _listener.get()(share)


@contextmanager
def _heard_by(listener: Callable[[float], None]) -> Iterator[None]:
    before = _listener.set(listener)
    try:
        yield
    finally:
        _listener.reset(before)


def in_percent(tell: Callable[[int], None]) -> AbstractContextManager[None]:
    """Call ``tell`` whenever the work inside is further than it ever was."""
    most = 0

    def listener(share: float) -> None:
        nonlocal most
        if (percent := round(100 * share)) > most:
            most = percent
            tell(percent)

    return _heard_by(listener)


@contextmanager
def stage(begin: float, end: float, of: float = 1) -> Iterator[None]:
    """Count the work inside as a part of the present stage.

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
    """Yield the items that the present stage consists of, with a checkpoint before each."""
    for start in range(0, len(items), _AT_ONCE):
        reached(start / len(items))
        yield from with_checkpoints(items[start : start + _AT_ONCE])


def in_stages(work: Callable[[T], R], items: Sequence[T]) -> list[R]:
    """Return what is made of each item, in an equal part of the present stage."""
    made = []
    for at, item in enumerate(items):
        with stage(at, at + 1, of=len(items)):
            made.append(work(item))
    return made
