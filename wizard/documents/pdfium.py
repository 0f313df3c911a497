"""Serialise access to PDFium, which shares state between documents and crashes if two threads use it.

No other module imports ``pypdfium2``.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Lock
from typing import Any, Final

from wizard.checkpoint import checkpoint

_FREE: Final = Lock()
_LISTEN_SECONDS: Final = 0.02
"""Interval at which a waiting thread checks for cancellation."""


@contextmanager
def pdfium() -> Iterator[Any]:
    """Give this thread exclusive use of ``pypdfium2``. Close all of its objects before leaving the block."""
    while not _FREE.acquire(timeout=_LISTEN_SECONDS):
        checkpoint()
    try:
        import pypdfium2

        yield pypdfium2
    finally:
        _FREE.release()
