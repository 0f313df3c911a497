"""Keep the sizings behind all steps' prices of one project. A tight budget makes them more than a hundred."""

from __future__ import annotations

from collections.abc import Callable

from wizard.engine.requirements.answers import Answers
from wizard.model.values.equality_cache import EqualityCache


class SizingCache[Result]:
    """The results that were used last. A result's memory grows with its sites, so their number is limited too."""

    def __init__(self, *, max_results: int, max_sites: int) -> None:
        self._results = EqualityCache[tuple[object, ...], Result](maxsize=max_results, max_weight=max_sites)

    def get_or_compute(self, answers: Answers, other_inputs: object, compute: Callable[[], Result]) -> Result:
        """Return the cached result for these inputs, or compute it."""
        # The first two tell most entries apart, and are quick to compare.
        key = answers.trade_offs, hash(answers.guests), answers, other_inputs
        return self._results.get_or_compute(key, compute, weight=1 + len(answers.branches))
