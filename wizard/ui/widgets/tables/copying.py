"""Clipboard data that records the source table, so that pasting back needs no column mapping."""

from __future__ import annotations

import atexit
import json
from dataclasses import asdict, dataclass
from functools import cache
from typing import Final

from PySide6.QtCore import QMimeData
from PySide6.QtGui import QGuiApplication

_KIND: Final = "application/x-rackwright-cells"


@dataclass(frozen=True)
class Copied:
    """The table and columns that cells were copied from, and whether a header row is included."""

    table: str
    columns: tuple[str, ...]
    headed: bool


@cache
def _leave_text_at_exit() -> None:
    """Swap our clipboard data for plain text at exit: Qt outlives Python and cannot free Python objects."""

    def leave_text() -> None:
        clipboard = QGuiApplication.clipboard() if QGuiApplication.instance() is not None else None
        if clipboard is not None and clipboard.mimeData().hasFormat(_KIND):
            clipboard.setText(clipboard.text())

    atexit.register(leave_text)


def on_clipboard(text: str, copied: Copied) -> QMimeData:
    """Create clipboard data with plain text for all applications and the copy source for this one."""
    _leave_text_at_exit()
    data = QMimeData()
    data.setText(text)
    data.setData(_KIND, json.dumps(asdict(copied)).encode())
    return data


def copied_from(data: QMimeData) -> Copied | None:
    """Return the source of the clipboard's cells, or None if they did not come from one of our tables."""
    if not data.hasFormat(_KIND):
        return None
    said = json.loads(bytes(data.data(_KIND).data()))
    return Copied(said["table"], tuple(said["columns"]), said["headed"])
