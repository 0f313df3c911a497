"""Format tracebacks for bug reports without leaking project data.

Exception messages often quote the offending value, such as a customer's name or a purchase price. A message is
therefore kept only if it can refer to nothing but code, and file paths are shortened.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterator
from pathlib import PurePath
from typing import Final

_NAMES_CODE: Final = (ArithmeticError, AttributeError, ImportError, NameError, NotImplementedError, TypeError)
"""Exceptions whose messages mention only identifiers and types."""
_ELSEWHERE: Final = "In another process:\n"


def trace_of(error: BaseException) -> str:
    """Return the sanitised traceback of an exception and its causes, the most recent last."""
    return "\n\n".join("\n".join(_one(each)) for each in reversed(list(_chain(error))))


def note_trace(error: BaseException) -> None:
    """Attach the sanitised traceback as a note, for re-raising the exception in another process."""
    error.add_note(_ELSEWHERE + trace_of(error))


def _chain(error: BaseException | None) -> Iterator[BaseException]:
    seen: set[int] = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        yield error
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)


def _one(error: BaseException) -> Iterator[str]:
    for frame in traceback.extract_tb(error.__traceback__):
        yield f"{_place(frame.filename)}:{frame.lineno} in {frame.name}"
        if frame.line:
            yield f"    {frame.line}"
    words = str(error) if isinstance(error, _NAMES_CODE) else ""
    yield ": ".join(filter(None, (type(error).__qualname__, words)))
    yield from (note for note in getattr(error, "__notes__", ()) if note.startswith(_ELSEWHERE))


def _place(file: str) -> str:
    """Return a source path relative to its package.

    Examples
    --------
    >>> _place("/home/anna/rackwright/wizard/ui/window.py"), _place("/usr/lib/python3.13/json/decoder.py")
    ('wizard/ui/shell/window.py', 'json/decoder.py')
    """
    parts = PurePath(file.replace("\\", "/")).parts
    if "wizard" in parts:
        return "/".join(parts[len(parts) - parts[::-1].index("wizard") - 1 :])
    return "/".join(parts[-2:])
