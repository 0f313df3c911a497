"""Progress reporting for file generation; each step is also a cancellation checkpoint."""

from __future__ import annotations

from collections.abc import Callable

from wizard.checkpoint import checkpoint

Tell = Callable[[float], None]
"""Receives the completed fraction, from 0 to 1."""


class Progress:
    """Tracks progress in stages, each weighted by its typical share of the total time."""

    def __init__(self, tell: Tell | None = None) -> None:
        self._tell = tell
        self._before = self._share = 0.0
        self._steps, self._done = 1, 0

    def stage(self, share: float, steps: int) -> None:
        """Begin a stage with the given number of steps; the previous stage counts as complete."""
        self._before += self._share
        self._share, self._steps, self._done = share, max(steps, 1), 0
        self._say()

    def step(self, steps: int = 1) -> None:
        """Advance the current stage by a number of steps."""
        self._done += steps
        self._say()

    def at(self, done: int) -> None:
        """Set the number of completed steps in the current stage; it never decreases."""
        self._done = max(done, self._done)
        self._say()

    def _say(self) -> None:
        checkpoint()
        if self._tell is not None:
            self._tell(min(self._before + self._share * min(self._done / self._steps, 1.0), 1.0))


def quiet() -> Progress:
    """Return a progress tracker without a callback."""
    return Progress()
