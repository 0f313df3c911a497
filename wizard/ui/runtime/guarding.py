"""Keep exceptions in paint and layout handlers from crashing the process."""

from __future__ import annotations

import sys
import traceback
from collections.abc import Callable
from functools import wraps
from typing import Any, ParamSpec

from PySide6.QtCore import QTimer

_Given = ParamSpec("_Given")
_reported: set[str] = set()


def guarded(handler: Callable[_Given, None]) -> Callable[_Given, None]:
    """Catch an event handler's exceptions and report each one once, after control returns to the event loop.

    An exception that escapes a paint event crashes the process: its traceback keeps the painter alive while the paint
    device is destroyed.
    """

    @wraps(handler)
    def safe(*given: _Given.args, **named: _Given.kwargs) -> None:
        try:
            handler(*given, **named)
        except Exception as error:  # noqa: BLE001 - every exception is reported, none may reach Qt
            traceback.clear_frames(error.__traceback__)  # releases the painter
            place = f"{handler.__qualname__}: {error!r}"
            if place not in _reported:  # a failing paint event repeats constantly
                _reported.add(place)
                _report_later(error)

    return safe


def _report_later(error: BaseException) -> None:
    details: tuple[Any, ...] = (type(error), error, error.__traceback__)
    QTimer.singleShot(0, lambda: sys.excepthook(*details))
