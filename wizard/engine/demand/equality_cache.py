"""Cache of recent results: a project is sized on every keystroke, and most of it is unchanged.

The budget is applied afterwards, so changes to amounts and names take effect immediately.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Generic, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class EqualityCache(Generic[K, V]):
    """A small cache of the most recent results of a pure function.

    Keys are compared rather than hashed: they are large, and equal keys mostly consist of identical objects.
    """

    def __init__(self, *, maxsize: int) -> None:
        self._maxsize = maxsize
        self._entries: tuple[tuple[K, V], ...] = ()

    def get_or_compute(self, key: K, compute: Callable[[], V]) -> V:
        """Return the cached value, or compute it and evict the oldest entry if the cache is full."""
        for cached_key, value in self._entries:  # never mutated in place: two threads may read at once
            if cached_key == key:
                return value
        value = compute()
        self._entries = ((key, value), *self._entries[: self._maxsize - 1])
        return value
