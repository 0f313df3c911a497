"""A full-height table whose cells edit the project, and a notice that lists its rejected input."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QItemSelectionModel, QModelIndex, Qt
from PySide6.QtGui import QFontMetrics, QResizeEvent
from PySide6.QtWidgets import (
    QApplication,
    QHBoxLayout,
    QHeaderView,
    QLineEdit,
    QPlainTextEdit,
    QVBoxLayout,
    QWidget,
)

from wizard.ui import theme
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.tables.cells import CellEditDelegate
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, ROWS_MEASURED_PER_STEP, TableView

_MAX_MESSAGES: Final = 4
_MAX_MEASURED_ROWS: Final = 400
_CELL_PADDING: Final = 22


class EditableRecordsView(TableView):
    """A word-wrapped table whose cells are edited by typing, F2 or a double click.

    Spare width is divided equally among the ``stretch`` column and the columns in ``share``.
    """

    delegate_type = CellEditDelegate

    def __init__(
        self,
        session: Session,
        name: str,
        model: EditableRecordsModel[Any],
        *,
        stretch: int,
        share: Sequence[int] = (),
        full_height: bool = True,
    ) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.records_model = model
        self._stretch = stretch
        self._stretch_columns = (stretch, *share)
        self._full_height = full_height
        self._scheduler = StepScheduler(self)
        self._scroll_pending = False
        self._min_widths = [column.width for column in model.columns]
        model.setParent(self)
        self.setModel(model)
        model.dataChanged.connect(self._on_data_changed)
        self._delegate = self.delegate_type(session, self, model.columns)
        self.setItemDelegate(self._delegate)
        self.setShowGrid(False)
        if full_height:
            self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        header = self.horizontalHeader()
        for number, column in enumerate(model.columns):
            self.setColumnWidth(number, column.width)
        header.setSectionResizeMode(QHeaderView.ResizeMode.Fixed)

    def show_records(self, records: Sequence[Any]) -> None:
        """Replace the records, and keep the current cell."""
        current = self.currentIndex()
        self.records_model.set_records(records)
        if not self.currentIndex().isValid() and records:
            row = min(max(current.row(), 0), len(records) - 1)
            self.setCurrentIndex(self.records_model.index(row, max(current.column(), self._stretch)))
        self._min_widths = [self._required_width(number) for number in range(len(self._min_widths))]
        self._fit_columns()
        self._schedule_fit()

    def focus_row(self, row: int) -> None:
        """Focus a row for editing and scroll the page to it, unless the user is typing elsewhere."""
        if isinstance(QApplication.focusWidget(), QLineEdit | QPlainTextEdit):
            return
        index = self.records_model.index(row, self._stretch)
        self.selectionModel().setCurrentIndex(index, QItemSelectionModel.SelectionFlag.ClearAndSelect)
        self.setFocus(Qt.FocusReason.OtherFocusReason)
        self._scroll_pending = True
        self._schedule_fit()

    def current_record(self) -> Any:
        """Return the record of the current cell, or None."""
        return self.records_model.record(self.currentIndex().row())

    def rows_to_measure(self) -> Sequence[int]:
        """Return the rows of a very long list that need their own height."""
        return ()

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the columns to the new width."""
        super().resizeEvent(event)
        self._fit_columns()

    def _required_width(self, number: int) -> int:
        """Return a column's width; a number widens its column, unless it can wrap in a table that scrolls."""
        model = self.records_model
        column = model.columns[number]
        if not column.numeric or (self.wordWrap() and not self._full_height):
            return column.width
        texts = (str(model.index(row, number).data() or "") for row in range(min(model.rowCount(), _MAX_MEASURED_ROWS)))
        metrics = QFontMetrics(theme.font(theme.BASE_PIXELS, tabular=True))
        needed = metrics.horizontalAdvance(max(texts, key=len, default="")) + _CELL_PADDING
        return min(max(column.width, needed), 2 * column.width)

    def _fit_columns(self) -> None:
        """Distribute spare width among the stretch columns; if the view is too narrow, it scrolls."""
        widths = [0 if self.isColumnHidden(number) else width for number, width in enumerate(self._min_widths)]
        extra, remainder = divmod(max(self.viewport().width() - sum(widths), 0), len(self._stretch_columns))
        for number in self._stretch_columns:
            widths[number] += extra + (remainder if number == self._stretch else 0)
        if widths != [self.columnWidth(number) for number in range(len(widths))]:
            for number, width in enumerate(widths):
                if width:
                    self.setColumnWidth(number, width)
            self._schedule_fit()

    def _on_data_changed(self, first: QModelIndex, last: QModelIndex) -> None:
        """Refit the rows when a single cell changes, because rejected input triggers no other refresh."""
        if first == last:
            self._schedule_fit()

    def _schedule_fit(self) -> None:
        self._scheduler.run(self._fit_rows_in_steps())

    def _fit_rows_in_steps(self) -> WorkSteps:
        """Fit the rows to their text, a few per event-loop step, and a full-height table to its rows."""
        rows: Sequence[int] = range(self.records_model.rowCount())
        if len(rows) > _MAX_MEASURED_ROWS:
            # Measuring every row of a long list would take too long.
            self.verticalHeader().setDefaultSectionSize((2 if self.wordWrap() else 1) * ROW_HEIGHT)
            rows = self.rows_to_measure()
        if len(rows) > ROWS_MEASURED_PER_STEP:
            self._fit_table_height()
            # Let other pending updates run first.
            yield
        yield from self.fit_row_heights_in_steps(rows)
        self._fit_table_height()
        if self._scroll_pending:
            # The page reaches its final height in the next step.
            yield
            self._scroll_pending = False
            self.scroll_page_to_row(self.currentIndex().row())

    def _fit_table_height(self) -> None:
        if self._full_height:
            rows_height = self.verticalHeader().length() or ROW_HEIGHT
            bar = self.horizontalScrollBar()
            extra = bar.sizeHint().height() if self.horizontalHeader().length() > self.viewport().width() else 0
            self.setFixedHeight(self.horizontalHeader().sizeHint().height() + rows_height + extra + 2)


class RejectedInputNotice(QWidget):
    """Lists a table's rejected input with the reasons, and offers a button to discard it."""

    def __init__(self, session: Session, path: str) -> None:
        super().__init__()
        self._session = session
        self._path = path
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        self.notice = Notice()
        self.notice.setObjectName("refused")
        discard_button = create_button(tr("Discard these entries"), "link", name="give-up")
        discard_button.clicked.connect(self._on_discard)
        row = QHBoxLayout()
        row.addWidget(discard_button)
        row.addStretch(1)
        column.addWidget(self.notice)
        column.addLayout(row)
        session.state_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Show the currently rejected input."""
        rejected_inputs = [
            rejected for key, rejected in self._session.rejected_inputs.items() if key.startswith(f"{self._path}.")
        ]
        self.setVisible(bool(rejected_inputs))
        lines = [
            f"{localise(rejected.name)}: {tr('“{key}”', key=rejected.text[:60])}: {rejected.message}"
            for rejected in rejected_inputs[:_MAX_MESSAGES]
        ]
        if len(rejected_inputs) > _MAX_MESSAGES:
            lines.append(tr("and {n} more", n=len(rejected_inputs) - _MAX_MESSAGES))
        if lines:
            self.notice.set_message("blocker", tr("Not applied; the offer is unchanged"), "\n".join(lines))

    def _on_discard(self) -> None:
        self._session.rejected_inputs.drop_below(self._path)
