"""A table filter that hides non-matching rows without removing them from the project."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QApplication, QHBoxLayout, QTableView, QWidget
from shiboken6 import isValid

from wizard.ui.models.rows import RowsModel
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.runtime.worker import AT_ONCE, Answer, Worker
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import label
from wizard.ui.widgets.fields.form import Line

_FILTER_FROM: Final = 6
"""Row count from which the filter is shown."""
_AT_ONCE: Final = 500


class RowFilter(QWidget):
    """A search field with a count of the matching rows. Large tables are filtered on a worker thread."""

    bug_found = Signal(str)

    def __init__(self, model: RowsModel, view: QTableView) -> None:
        super().__init__()
        self._model, self._view = model, view
        self._filtered = False
        self._turns = Turns(self)
        self._worker = Worker((), self)
        self._worker.answered.connect(self._on_answered)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        self.line = Line()
        self.line.setPlaceholderText(tr("Filter: rows containing …"))
        self.line.setAccessibleName(tr("Filter"))
        self.line.setClearButtonEnabled(True)
        self.line.textChanged.connect(self.apply)
        # Show all rows when another project is opened.
        model.session.replaced.connect(self.line.clear)
        self.count = label("", "caption")
        self.count.hide()
        row.addWidget(self.line, 1)
        row.addWidget(self.count)

    @property
    def useful(self) -> bool:
        """Whether the table has enough rows to filter, or a filter is active."""
        return self._model.rowCount() >= _FILTER_FROM or bool(self.line.text())

    def apply(self) -> None:
        """Hide the rows that do not contain all the search words."""
        words = self.line.text().casefold().split()
        rows, texts = self._model.rows, self._model.texts
        if not words:
            self._worker.cancel()
            if self._filtered:
                self._hide([False] * len(rows))
            self._filtered = False
            self.count.setText("")
            self.count.hide()
            return
        self._filtered = True
        text = texts.reader(self._model.session.project, i18n.current())
        if len(rows) <= AT_ONCE:
            self._show(texts.hidden(rows, words, text))
        else:
            self._worker.ask(lambda: (rows, texts.hidden(rows, words, text)))

    def _on_answered(self, answer: Answer) -> None:
        if answer.report is not None:
            self.bug_found.emit(answer.report)
            return
        rows, hidden = answer.value
        if rows is self._model.rows:
            self._show(hidden)
        else:
            self.apply()

    def _show(self, hidden: list[bool]) -> None:
        self._hide(hidden)
        self.count.setText(tr("{n:number} of {all:row|rows}", n=hidden.count(False), all=len(hidden)))
        self.count.show()

    def _hide(self, hidden: list[bool]) -> None:
        current = self._view.currentIndex().row()
        if 0 <= current < len(hidden) and self._view.isAncestorOf(QApplication.focusWidget() or self):
            # The row being edited stays visible even if it no longer matches.
            hidden[current] = False
        self._turns.run(self._hiding(hidden))

    def _hiding(self, hidden: list[bool]) -> Steps:
        """Hide rows in batches, one per event-loop step, and repaint only at the end."""
        view, changed = self._view, 0
        view.setUpdatesEnabled(False)
        try:
            for row, hide in enumerate(hidden):
                if view.isRowHidden(row) != hide:
                    view.setRowHidden(row, hide)
                    changed += 1
                    if changed % _AT_ONCE == 0:
                        yield
        finally:
            if isValid(view):
                self._leave_hidden()
                # If scrolled past the last visible row, the header would otherwise draw every row.
                view.updateGeometries()
                view.setUpdatesEnabled(True)

    def _leave_hidden(self) -> None:
        """Move the current cell out of a hidden row, so that typing cannot change invisible data."""
        at, view = self._view.currentIndex(), self._view
        if at.isValid() and view.isRowHidden(at.row()):
            seen = (row for row in range(self._model.rowCount()) if not view.isRowHidden(row))
            view.setCurrentIndex(self._model.index(next(seen, -1), at.column()))
