"""Clipboard data that records the source table, so that pasting back needs no column mapping."""

from __future__ import annotations

import atexit
import json
from dataclasses import asdict, dataclass
from functools import cache
from typing import Final

from PySide6.QtCore import QMimeData
from PySide6.QtGui import QGuiApplication

_MIME_TYPE: Final = "application/x-rackwright-cells"


@dataclass(frozen=True)
class CopySource:
    """The table and columns that cells were copied from, and whether a header row is included."""

    table: str
    columns: tuple[str, ...]
    headed: bool


@cache
def _register_clipboard_cleanup() -> None:
    """Swap our clipboard data for plain text at exit: Qt outlives Python and cannot free Python objects."""

    def replace_with_plain_text() -> None:
        clipboard = QGuiApplication.clipboard() if QGuiApplication.instance() is not None else None
        if clipboard is not None and clipboard.mimeData().hasFormat(_MIME_TYPE):
            clipboard.setText(clipboard.text())

    atexit.register(replace_with_plain_text)


def create_cells_mime_data(text: str, source: CopySource) -> QMimeData:
    """Create clipboard data with plain text for all applications and the copy source for this one."""
    _register_clipboard_cleanup()
    data = QMimeData()
    data.setText(text)
    data.setData(_MIME_TYPE, json.dumps(asdict(source)).encode())
    return data


def read_copy_source(data: QMimeData) -> CopySource | None:
    """Return the source of the clipboard's cells, or None if they did not come from one of our tables."""
    if not data.hasFormat(_MIME_TYPE):
        return None
    payload = json.loads(bytes(data.data(_MIME_TYPE).data()))
    return CopySource(payload["table"], tuple(payload["columns"]), payload["headed"])
