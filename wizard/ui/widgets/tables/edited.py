"""A full-height table whose cells edit the project, and a notice that lists its rejected input."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from PySide6.QtCore import QItemSelectionModel, QModelIndex, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import (
    QApplication,
    QHBoxLayout,
    QHeaderView,
    QLineEdit,
    QPlainTextEdit,
    QScrollArea,
    QVBoxLayout,
    QWidget,
)

from wizard.ui.models.edited import EditedModel
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import button, there
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.tables.cells import CellDelegate
from wizard.ui.widgets.tables.table_view import AT_ONCE, ROW_HEIGHT, TableView

_MOST_MESSAGES: Final = 4
_MANY: Final = 400


class EditedView(TableView):
    """A word-wrapped table whose cells are edited by typing, F2 or a double click.

    Spare width is divided equally among the ``stretch`` column and the columns in ``share``.
    """

    def __init__(
        self,
        session: Session,
        name: str,
        model: EditedModel[Any],
        *,
        stretch: int,
        share: Sequence[int] = (),
        whole: bool = True,
    ) -> None:
        super().__init__()
        self.setAccessibleName(name)
        self.edited, self._stretch, self._sharing, self._whole = model, stretch, (stretch, *share), whole
        self._turns = Turns(self)
        self._wanted = False
        model.setParent(self)
        self.setModel(model)
        model.dataChanged.connect(self._on_data)
        self.setItemDelegate(CellDelegate(session, self, model.columns))
        self.setShowGrid(False)
        if whole:
            self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        header = self.horizontalHeader()
        for number, column in enumerate(model.columns):
            self.setColumnWidth(number, column.width)
        header.setSectionResizeMode(QHeaderView.ResizeMode.Fixed)

    def show_records(self, records: Sequence[Any]) -> None:
        """Replace the records and keep the current cell."""
        at = self.currentIndex()
        self.edited.show(records)
        if not self.currentIndex().isValid() and records:
            row = min(max(at.row(), 0), len(records) - 1)
            self.setCurrentIndex(self.edited.index(row, max(at.column(), self._stretch)))
        self._fit()

    def begin_at(self, row: int) -> None:
        """Focus a row for editing and scroll the page to it, unless the user is typing elsewhere."""
        if isinstance(QApplication.focusWidget(), QLineEdit | QPlainTextEdit):
            return
        index = self.edited.index(row, self._stretch)
        self.selectionModel().setCurrentIndex(index, QItemSelectionModel.SelectionFlag.ClearAndSelect)
        self.setFocus(Qt.FocusReason.OtherFocusReason)
        self._wanted = True
        self._fit()

    def current(self) -> Any:
        """Return the record of the current cell, or None."""
        return self.edited.record(self.currentIndex().row())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Distribute spare width among the stretch columns; if the view is too narrow, it scrolls."""
        super().resizeEvent(event)
        widths = [column.width for column in self.edited.columns]
        left, odd = divmod(max(self.viewport().width() - sum(widths), 0), len(self._sharing))
        for number in self._sharing:
            widths[number] += left + (odd if number == self._stretch else 0)
        if widths != [self.columnWidth(number) for number in range(len(widths))]:
            for number, width in enumerate(widths):
                self.setColumnWidth(number, width)
            self._fit()

    def _on_data(self, first: QModelIndex, last: QModelIndex) -> None:
        """Refit the rows when a single cell changes, because rejected input triggers no other refresh."""
        if first == last:
            self._fit()

    def _fit(self) -> None:
        self._turns.run(self._fitting())

    def _fitting(self) -> Steps:
        """Fit the rows to their text, a few per event-loop step, and a full-height table to its rows."""
        rows = range(self.edited.rowCount())
        if len(rows) > _MANY:
            # Measuring every row of a long list would take too long.
            self.verticalHeader().setDefaultSectionSize(2 * ROW_HEIGHT)
            rows = range(0)
        if len(rows) > AT_ONCE:
            self._fit_table()
            # Let other pending updates run first.
            yield
        yield from self.wrapping(rows)
        self._fit_table()
        if self._wanted:
            # The page reaches its final height in the next step.
            yield
            self._wanted = False
            self._show_current()

    def _show_current(self) -> None:
        """Scroll the enclosing page to the current row, because a full-height table does not scroll itself."""
        page = self.parentWidget()
        while page is not None and not isinstance(page, QScrollArea):
            page = page.parentWidget()
        if page is not None:
            place = self.visualRect(self.currentIndex())
            at = self.viewport().mapTo(there(page.widget()), place.center())
            page.ensureVisible(at.x(), at.y(), 0, place.height() + ROW_HEIGHT)

    def _fit_table(self) -> None:
        if self._whole:
            every = self.verticalHeader().length() or ROW_HEIGHT
            bar = self.horizontalScrollBar()
            extra = bar.sizeHint().height() if self.horizontalHeader().length() > self.viewport().width() else 0
            self.setFixedHeight(self.horizontalHeader().sizeHint().height() + every + extra + 2)


class Refusals(QWidget):
    """Lists a table's rejected input with the reasons, and offers a button to discard it."""

    def __init__(self, session: Session, path: str) -> None:
        super().__init__()
        self._session, self._path = session, path
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        self.notice = Notice()
        self.notice.setObjectName("refused")
        give_up = button(tr("Discard these entries"), "link", name="give-up")
        give_up.clicked.connect(self._on_give_up)
        row = QHBoxLayout()
        row.addWidget(give_up)
        row.addStretch(1)
        column.addWidget(self.notice)
        column.addLayout(row)
        session.state_changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Show the currently rejected input."""
        drafts = [one for key, one in self._session.drafts.items() if key.startswith(f"{self._path}.")]
        self.setVisible(bool(drafts))
        lines = [
            f"{shown(one.name)}: {tr('“{key}”', key=one.text[:60])}: {one.message}" for one in drafts[:_MOST_MESSAGES]
        ]
        if len(drafts) > _MOST_MESSAGES:
            lines.append(tr("and {n} more", n=len(drafts) - _MOST_MESSAGES))
        if lines:
            self.notice.tell("blocker", tr("Not applied; the offer is unchanged"), "\n".join(lines))

    def _on_give_up(self) -> None:
        self._session.drop_drafts(self._path)
