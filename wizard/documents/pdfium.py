"""Serialise access to PDFium, which shares state between documents and crashes if two threads use it.

No other module of this process imports ``pypdfium2``.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Lock
from typing import Any, Final

from wizard.checkpoint import checkpoint

_PDFIUM_LOCK: Final = Lock()
_POLL_SECONDS: Final = 0.02
"""Interval at which a waiting thread checks for cancellation."""


@contextmanager
def exclusive_pdfium() -> Iterator[Any]:
    """Give this thread exclusive use of ``pypdfium2``. Close all of its objects before leaving the block."""
    while not _PDFIUM_LOCK.acquire(timeout=_POLL_SECONDS):
        checkpoint()
    try:
        import pypdfium2

        yield pypdfium2
    finally:
        _PDFIUM_LOCK.release()
