"""The list of all failures, each with the state in which it leaves the system."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView

from wizard.choices.results.failure_list import FailureRow
from wizard.documents.wording.drill_labels import FAILURE_HEADING
from wizard.model.results.failures import SERVICE_STATE_LABELS, Failure
from wizard.ui.drill.failure_painter import HEADING_HEIGHT, STATE_HEADING, FailurePainter
from wizard.ui.models.grid import AnyModelIndex
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.tables.table_view import TableView


class _FailureModel(RecordsModel[FailureRow]):
    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Let a screen reader say the heading, which is only painted. No text is cut off, so none has a tooltip."""
        row = self.record(index.row())
        if role == Qt.ItemDataRole.AccessibleTextRole and row is not None and index.column() == 0:
            return ": ".join(localise(text) for text in (row.heading, row.title) if text is not None)
        return None if role == Qt.ItemDataRole.ToolTipRole else super().data(index, role)


class FailureTable(TableView):
    """The selected row is the one being simulated."""

    failure_selected = Signal(object)
    """Carries the row that the user chose."""
    details_requested = Signal()
    """The user asked for the calculation behind the selected row."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(localise(FAILURE_HEADING))
        self._syncing_selection = False
        columns: list[RecordColumn[FailureRow]] = [
            RecordColumn(FAILURE_HEADING, lambda row: localise(row.title)),
            RecordColumn(STATE_HEADING, lambda row: localise(SERVICE_STATE_LABELS[row.failure.state])),
        ]
        self.records = _FailureModel(columns, self)
        self.setModel(self.records)
        self._painter = FailurePainter(self)
        self.setItemDelegate(self._painter)
        self.setProperty("role", "failures")
        self.horizontalHeader().hide()
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setShowGrid(False)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.selectionModel().selectionChanged.connect(self._on_selected)
        self.selectionModel().currentChanged.connect(self._on_current_changed)
        self.doubleClicked.connect(self.details_requested)

    def show_rows(self, rows: Sequence[FailureRow]) -> None:
        """Replace the displayed failures."""
        self.records.set_records(rows)
        self._fit_columns()

    @property
    def selected(self) -> FailureRow | None:
        """The marked row."""
        return next((self.records.record(row) for row in self.selected_rows()), None)

    def select_failure(self, failure: Failure) -> None:
        """Select the row with the same devices, or else the only equivalent row."""
        rows = [row.failure for row in self.records.all_records()]
        matches = [n for n, row in enumerate(rows) if set(row.devices) == set(failure.devices)]
        if not set(matches).isdisjoint(self.selected_rows()):
            return  # A card with one cable has the same devices as the row of that cable.
        matches = matches[:1] or [n for n, row in enumerate(rows) if _equivalence_key(row) == _equivalence_key(failure)]
        self._syncing_selection = True
        if len(matches) != 1:
            self.clearSelection()
        elif matches != self.selected_rows():
            self.selectRow(matches[0])
        self._syncing_selection = False

    def _on_selected(self) -> None:
        if not self._syncing_selection and self.selected is not None:
            self.failure_selected.emit(self.selected)

    def _on_current_changed(self, current: AnyModelIndex, previous: AnyModelIndex) -> None:
        self._repaint_rows(current, previous)

    def _repaint_rows(self, *cells: AnyModelIndex) -> None:
        # The frame spans both cells of a row, but Qt repaints only the current one.
        for cell in cells:
            if cell.isValid():
                top = self.rowViewportPosition(cell.row())
                self.viewport().update(0, top, self.viewport().width(), self.rowHeight(cell.row()))

    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self._repaint_rows(self.currentIndex())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Request the details on Enter. Without a selection, an arrow key plays the row that has the focus."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.details_requested.emit()
        elif event.key() in (Qt.Key.Key_Down, Qt.Key.Key_Up) and self.selected is None:
            self.selectRow(max(self.currentIndex().row(), 0))
        else:
            super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Ignore a click on a heading."""
        y = round(event.position().y())
        number = self.rowAt(y)
        row = self.records.record(number) if number >= 0 else None
        if row is not None and (row.heading is None or y - self.rowViewportPosition(number) >= HEADING_HEIGHT):
            super().mousePressEvent(event)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the columns to the new width."""
        super().resizeEvent(event)
        self._fit_columns()

    def _fit_columns(self) -> None:
        state_width = self._painter.state_width()
        self.setColumnWidth(0, self.viewport().width() - state_width)
        self.setColumnWidth(1, state_width)
        for number, row in enumerate(self.records.all_records()):
            self.setRowHeight(number, self._painter.row_height(row))


def _equivalence_key(failure: Failure) -> tuple[object, ...]:
    kinds = sorted(key.rstrip("0123456789") if "drive" not in key else "" for key in failure.devices)
    owners = {key.partition("/")[0] for key in failure.devices}
    return kinds, len(owners), failure.state, failure.pause.short, failure.data.short, failure.further.short
