"""A table filter that hides non-matching rows without removing them from the project."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QApplication, QHBoxLayout, QTableView, QWidget
from shiboken6 import isValid

from wizard.ui.models.rows import RowsModel
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.runtime.worker import MAX_SYNCHRONOUS_ROWS, Worker, WorkResult
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.text_edits import LineEdit

_VISIBLE_LIST_ROWS: Final = 10
"""Up to this many rows, a hand-kept list is in view as a whole."""
_MIN_ROWS_FOR_FILTER: Final = 6
"""Row count from which the filter is shown."""
_ROWS_PER_STEP: Final = 500


class RowFilter(QWidget):
    """A search field with a count of the matching rows. Large tables are filtered on a worker thread."""

    bug_found = Signal(str)
    filtered = Signal()

    def __init__(self, model: RowsModel, view: QTableView) -> None:
        super().__init__()
        self._model = model
        self._view = view
        self._filtered = False
        self.hidden_count = 0
        self._scheduler = StepScheduler(self)
        self._worker = Worker((), self)
        self._worker.result_ready.connect(self._on_worker_result)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        self.search_edit = LineEdit()
        self.search_edit.setPlaceholderText(tr("Filter: rows containing …"))
        self.search_edit.setAccessibleName(tr("Filter"))
        self.search_edit.setClearButtonEnabled(True)
        self.search_edit.textChanged.connect(self.apply_filter)
        shortcut = QShortcut(QKeySequence(QKeySequence.StandardKey.Find), self)
        shortcut.activated.connect(self.search_edit.setFocus)
        shortcut.activatedAmbiguously.connect(self.search_edit.setFocus)  # The tables of a page take turns.
        # Show all rows when another project is opened.
        model.session.replaced.connect(self.search_edit.clear)
        self.count_label = create_label("", "caption")
        self.count_label.hide()
        row.addWidget(self.search_edit, 1)
        row.addWidget(self.count_label)

    @property
    def is_needed(self) -> bool:
        """Whether the table has enough rows to filter or rows with members, or a filter is active."""
        has_members = any(getattr(row, "members", ()) for row in self._model.rows[:_MIN_ROWS_FOR_FILTER])
        inventory = self._model.session.project.inventory
        if has_members and inventory is not None and all(vm.list_row for vm in inventory.vms):
            return self._model.rowCount() > _VISIBLE_LIST_ROWS or bool(self.search_edit.text())
        return self._model.rowCount() >= _MIN_ROWS_FOR_FILTER or has_members or bool(self.search_edit.text())

    def apply_filter(self) -> None:
        """Hide the rows that do not contain all the search words."""
        words = self.search_edit.text().casefold().split()
        rows = self._model.rows
        texts = self._model.text_cache
        if not words:
            self._worker.cancel()
            if self._filtered:
                self._set_hidden_rows([False] * len(rows))
            self._filtered = False
            self.count_label.setText("")
            self.count_label.hide()
            return
        self._filtered = True
        cell_text = texts.create_cell_formatter(self._model.session.project, i18n.current_language())
        if len(rows) <= MAX_SYNCHRONOUS_ROWS:
            self._show_result(texts.hidden_flags(rows, words, cell_text))
        else:
            self._worker.submit(lambda: (rows, texts.hidden_flags(rows, words, cell_text)))

    def _on_worker_result(self, answer: WorkResult) -> None:
        if answer.bug_trace is not None:
            self.bug_found.emit(answer.bug_trace)
            return
        rows, hidden = answer.value
        if rows is self._model.rows:
            self._show_result(hidden)
        else:
            self.apply_filter()

    def _show_result(self, hidden: list[bool]) -> None:
        self._set_hidden_rows(hidden)
        self.count_label.setText(tr("{n:number} of {all:row|rows}", n=hidden.count(False), all=len(hidden)))
        self.count_label.show()

    def _set_hidden_rows(self, hidden: list[bool]) -> None:
        current = self._view.currentIndex().row()
        if 0 <= current < len(hidden) and self._view.isAncestorOf(QApplication.focusWidget() or self):
            # The row being edited stays visible even if it no longer matches.
            hidden[current] = False
        self._scheduler.run(self._hide_rows_in_steps(hidden))
        self.hidden_count = sum(hidden)
        self.filtered.emit()

    def _hide_rows_in_steps(self, hidden: list[bool]) -> WorkSteps:
        """Hide rows in batches, one per event-loop step, and repaint only at the end."""
        view = self._view
        changed = 0
        view.setUpdatesEnabled(False)
        try:
            for row, hide in enumerate(hidden):
                if view.isRowHidden(row) != hide:
                    view.setRowHidden(row, hide)
                    changed += 1
                    if changed % _ROWS_PER_STEP == 0:
                        yield
        finally:
            if isValid(view):
                self._move_current_to_visible_row()
                # If scrolled past the last visible row, the header would otherwise draw every row.
                view.updateGeometries()
                view.setUpdatesEnabled(True)

    def _move_current_to_visible_row(self) -> None:
        """Move the current cell out of a hidden row, so that typing cannot change invisible data."""
        current = self._view.currentIndex()
        view = self._view
        if current.isValid() and view.isRowHidden(current.row()):
            visible_rows = (row for row in range(self._model.rowCount()) if not view.isRowHidden(row))
            view.setCurrentIndex(self._model.index(next(visible_rows, -1), current.column()))
