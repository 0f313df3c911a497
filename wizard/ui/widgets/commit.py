"""Commits a cell editor for actions that keep the focus. Separate, so the start page needs no editors."""

from __future__ import annotations

from PySide6.QtWidgets import QApplication, QTableView


def commit_cell_editor() -> None:
    """Commit the open cell editor as if it had lost focus."""
    editor = QApplication.focusWidget()
    if editor is None or not editor.property("cell"):
        return
    table = editor.parentWidget()
    while table is not None and not isinstance(table, QTableView):
        table = table.parentWidget()
    if table is not None:
        table.setFocus()
