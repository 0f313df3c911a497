"""How a fault of the program came about, for those who mend it. What the project holds is not in it.

An exception often quotes the value that it stumbled over: a customer's name, a purchase price. So its words are kept
only where they can name nothing but code, and files of this computer are named without their folders.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterator
from pathlib import PurePath
from typing import Final

_NAMES_CODE: Final = (ArithmeticError, AttributeError, ImportError, NameError, NotImplementedError, TypeError)
"""Exceptions that speak of names and types of the program."""
_ELSEWHERE: Final = "In another process:\n"


def trace_of(error: BaseException) -> str:
    """Return the way to a fault and to those that led to it, the latest last."""
    return "\n\n".join("\n".join(_one(each)) for each in reversed(list(_chain(error))))


def note_trace(error: BaseException) -> None:
    """Put the way to a fault into the exception, which is raised again in another process."""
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
    """Return a file from the package on that it belongs to.

    Examples
    --------
    >>> _place("/home/anna/rackwright/wizard/ui/window.py"), _place("/usr/lib/python3.13/json/decoder.py")
    ('wizard/ui/shell/window.py', 'json/decoder.py')
    """
    parts = PurePath(file.replace("\\", "/")).parts
    if "wizard" in parts:
        return "/".join(parts[len(parts) - parts[::-1].index("wizard") - 1 :])
    return "/".join(parts[-2:])
