"""Possessive groups of regular expressions that match the same text in every supported Python.

Before Python 3.11.5, and so on Debian 12, a possessive group that fails halfway keeps the text that it consumed
(https://github.com/python/cpython/issues/106052). A last alternative that never matches resets the position.
"""

from __future__ import annotations

_NEVER = "(?!)"


def repeated(pattern: str) -> str:
    """Return a group that matches ``pattern`` as often as it can, and never backtracks."""
    return f"(?:{pattern}|{_NEVER})*+"
