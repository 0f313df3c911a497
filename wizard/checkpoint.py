"""Cooperative checkpoints at which long-running work can be paused or cancelled.

Long loops iterate over ``with_checkpoints(items)``. A single native call over ten thousand items, such as dumping them
as JSON, has no checkpoint, so such items are processed one by one. Background work pauses at a checkpoint while the GUI
thread is busy (``ui/runtime/responsiveness.py``): two threads that compete for the GIL take twice as long.
"""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_BATCH_SIZE = 250


def _do_nothing() -> None:
    """Do nothing; the default when no checkpoint callback is installed."""


_callback: ContextVar[Callable[[], None]] = ContextVar("at_checkpoint", default=_do_nothing)


def checkpoint() -> None:
    """Call the installed checkpoint callback, which may block, or raise to cancel the work.

    Work that takes noticeably long calls this every few milliseconds, at points where an exception leaves nothing half
    done.
    """
    _callback.get()()


@contextmanager
def checkpoint_callback(callback: Callable[[], None]) -> Iterator[None]:
    """Call ``callback`` at every checkpoint inside the block; it cancels the work by raising."""
    token = _callback.set(callback)
    try:
        yield
    finally:
        _callback.reset(token)


def with_checkpoints[T](items: Iterable[T]) -> Iterator[T]:
    """Yield ``items`` with a checkpoint before each."""
    callback = _callback.get()
    for item in items:
        callback()
        yield item


def batches_with_checkpoints[T](items: tuple[T, ...]) -> Iterator[tuple[T, ...]]:
    """Yield ``items`` in batches small enough for a quick native call, with a checkpoint before each."""
    return with_checkpoints(items[start : start + _BATCH_SIZE] for start in range(0, len(items), _BATCH_SIZE))


@contextmanager
def collection_postponed() -> Iterator[None]:
    """Postpone garbage collection during a task that creates few reference cycles; it would add a tenth."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()
