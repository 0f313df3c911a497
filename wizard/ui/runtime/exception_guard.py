"""Keep exceptions in paint and layout handlers from crashing the process."""

from __future__ import annotations

import sys
import traceback
from collections.abc import Callable
from functools import wraps
from typing import Any

from PySide6.QtCore import QTimer

_reported: set[str] = set()


def guard_exceptions[**Params](handler: Callable[Params, None]) -> Callable[Params, None]:
    """Catch an event handler's exceptions and report each one once, after control returns to the event loop.

    An exception that escapes a paint event crashes the process: its traceback keeps the painter alive while the paint
    device is destroyed.
    """

    @wraps(handler)
    def wrapper(*args: Params.args, **kwargs: Params.kwargs) -> None:
        try:
            handler(*args, **kwargs)
        except Exception as error:  # noqa: BLE001 - every exception is reported, none may reach Qt
            traceback.clear_frames(error.__traceback__)  # releases the painter
            signature = f"{handler.__qualname__}: {error!r}"
            if signature not in _reported:  # a failing paint event repeats constantly
                _reported.add(signature)
                _report_later(error)

    return wrapper


def _report_later(error: BaseException) -> None:
    exc_info: tuple[Any, ...] = (type(error), error, error.__traceback__)
    QTimer.singleShot(0, lambda: sys.excepthook(*exc_info))
