"""Cells that are copied, and where they came from: a paste into the same table needs no question."""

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
    """The table that cells were copied from, their columns, and whether the headings came with them."""

    table: str
    columns: tuple[str, ...]
    headed: bool


@cache
def _leave_text_at_exit() -> None:
    """Leave text of Qt's own on the clipboard at the end: it outlives Python, and cannot free what Python made."""

    def leave_text() -> None:
        clipboard = QGuiApplication.clipboard() if QGuiApplication.instance() is not None else None
        if clipboard is not None and clipboard.mimeData().hasFormat(_KIND):
            clipboard.setText(clipboard.text())

    atexit.register(leave_text)


def on_clipboard(text: str, copied: Copied) -> QMimeData:
    """Return cells for the clipboard: text for every program, and for this one where they came from."""
    _leave_text_at_exit()
    data = QMimeData()
    data.setText(text)
    data.setData(_KIND, json.dumps(asdict(copied)).encode())
    return data


def copied_from(data: QMimeData) -> Copied | None:
    """Return where cells on the clipboard came from, if it was a table of this program."""
    if not data.hasFormat(_KIND):
        return None
    said = json.loads(bytes(data.data(_KIND).data()))
    return Copied(said["table"], tuple(said["columns"]), said["headed"])
