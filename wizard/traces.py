"""Format tracebacks for bug reports without leaking project data.

Exception messages often quote the offending value, such as a customer's name or a purchase price. A message is
therefore kept only if it can refer to nothing but code, and file paths are shortened.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterator
from pathlib import PurePath
from typing import Final

_SAFE_MESSAGE_TYPES: Final = (ArithmeticError, AttributeError, ImportError, NameError, NotImplementedError, TypeError)
"""Exceptions whose messages mention only identifiers and types."""
_SUBPROCESS_PREFIX: Final = "In another process:\n"


def format_trace(error: BaseException) -> str:
    """Return the sanitised traceback of an exception and its causes, the most recent last."""
    return "\n\n".join("\n".join(_trace_lines(cause)) for cause in reversed(list(_exception_chain(error))))


def attach_trace(error: BaseException) -> None:
    """Attach the sanitised traceback as a note, for re-raising the exception in another process."""
    error.add_note(_SUBPROCESS_PREFIX + format_trace(error))


def _exception_chain(error: BaseException | None) -> Iterator[BaseException]:
    seen: set[int] = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        yield error
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)


def _trace_lines(error: BaseException) -> Iterator[str]:
    for frame in traceback.extract_tb(error.__traceback__):
        yield f"{_short_path(frame.filename)}:{frame.lineno} in {frame.name}"
        if frame.line:
            yield f"    {frame.line}"
    message = str(error) if isinstance(error, _SAFE_MESSAGE_TYPES) else ""
    yield ": ".join(filter(None, (type(error).__qualname__, message)))
    yield from (note for note in getattr(error, "__notes__", ()) if note.startswith(_SUBPROCESS_PREFIX))


def _short_path(file: str) -> str:
    """Return a source path relative to its package.

    Examples
    --------
    >>> _short_path("/home/anna/rackwright/wizard/ui/window.py"), _short_path("/usr/lib/python3.13/json/decoder.py")
    ('wizard/ui/window.py', 'json/decoder.py')
    """
    parts = PurePath(file.replace("\\", "/")).parts
    if "wizard" in parts:
        return "/".join(parts[len(parts) - parts[::-1].index("wizard") - 1 :])
    return "/".join(parts[-2:])
