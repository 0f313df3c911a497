"""Keep the sizings behind all steps' prices of one project. A tight budget makes them more than a hundred."""

from __future__ import annotations

from collections.abc import Callable
from typing import Generic, TypeVar

from wizard.engine.requirements.answers import Answers
from wizard.model.values.equality_cache import EqualityCache

_Result = TypeVar("_Result")


class SizingCache(Generic[_Result]):
    """The results that were used last. Fewer are kept with branches, since each branch adds to their memory."""

    def __init__(self, *, maxsize: int, maxsize_with_branches: int) -> None:
        self._without_branches = EqualityCache[tuple[object, ...], _Result](maxsize=maxsize)
        self._with_branches = EqualityCache[tuple[object, ...], _Result](maxsize=maxsize_with_branches)

    def get_or_compute(self, answers: Answers, other_inputs: object, compute: Callable[[], _Result]) -> _Result:
        """Return the cached result for these inputs, or compute it."""
        cache = self._with_branches if answers.branches else self._without_branches
        # The first two tell most entries apart, and are quick to compare.
        return cache.get_or_compute((answers.relaxed, hash(answers.guests), answers, other_inputs), compute)
