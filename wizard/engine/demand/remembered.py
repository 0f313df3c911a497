"""Cache of recent results: a project is sized on every keystroke, and most of it is unchanged.

The budget is applied afterwards, so changes to amounts and names take effect immediately.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Generic, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class Remembered(Generic[K, V]):
    """A small cache of the most recent results of a pure function.

    Keys are compared rather than hashed: they are large, and equal keys mostly consist of identical objects.
    """

    def __init__(self, *, maxsize: int) -> None:
        self._maxsize = maxsize
        self._known: tuple[tuple[K, V], ...] = ()

    def answer(self, question: K, work_out: Callable[[], V]) -> V:
        """Return the cached value, or compute it and evict the oldest entry if the cache is full."""
        for known, value in self._known:  # never mutated in place: two threads may read at once
            if known == question:
                return value
        value = work_out()
        self._known = ((question, value), *self._known[: self._maxsize - 1])
        return value
