"""The buyer's list under its own headings, with the state of each answer. Nothing is edited here."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from typing import Any, Final

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRect, Qt
from PySide6.QtGui import QColor, QFont, QPainter, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView

from wizard.model.inputs.tender import Answer
from wizard.model.values.text import Text
from wizard.tender.answering.row_states import CLASS_NAMES, STATE_LABELS, RowState, describe_offered, row_state
from wizard.tender.service import OpenedRequirementList
from wizard.ui import theme
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import StepScheduler
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.tables.table_view import CellPainter, TableView

_NUMBER, _TEXT, _CLASS, _STATE, _OFFERED = range(5)
_MAX_MEASURED_ROWS: Final = 1000
_MARKS: Final[dict[RowState, tuple[str, str]]] = {
    "proven": ("✓", "accent"),
    "yes": ("✓", "accent"),
    "no": ("–", "quiet"),
    "check": ("?", "amber"),
    "missed": ("!", "red"),
    "open": ("", "line"),
}
_TEXT_COLOURS: Final = {"missed": "red", "check": "amber", "open": "quiet"}
ListRow = Answer | str
"""An answer or a heading."""


def state_colour(state: RowState) -> QColor:
    """Return the colour of a state's mark. A person's yes is paler than a proof."""
    colour = QColor(theme.colour(_MARKS[state][1]))
    if state == "yes":
        colour.setAlphaF(0.45)
    return colour


def _column(title: Text, cell: Callable[[Answer], str], width: int) -> RecordColumn[ListRow]:
    return RecordColumn(title, lambda row: "" if isinstance(row, str) else cell(row), width)


_COLUMNS: Final = (
    _column(Text("No."), lambda answer: answer.requirement.number, 52),
    RecordColumn[ListRow](Text("Requirement"), lambda row: row if isinstance(row, str) else row.requirement.full_text),
    _column(Text("Class"), lambda answer: localise(CLASS_NAMES[answer.requirement.klass]), 76),
    _column(Text("Answer"), lambda answer: localise(STATE_LABELS[row_state(answer)]), 112),
    _column(Text("We offer"), lambda answer: localise(describe_offered(answer)), 200),
)


class _ListModel(RecordsModel[ListRow]):
    def update_answers(self, rows: Sequence[ListRow]) -> None:
        self._records = tuple(rows)
        self.dataChanged.emit(self.index(0, _CLASS), self.index(len(rows) - 1, _OFFERED))

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        """Let the arrow keys skip the headings."""
        return Qt.ItemFlag.NoItemFlags if isinstance(self.record(index.row()), str) else super().flags(index)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        if role == Qt.ItemDataRole.BackgroundRole and isinstance(self.record(index.row()), str):
            return theme.colour("surface")
        if role == Qt.ItemDataRole.ForegroundRole and index.column() in (_NUMBER, _CLASS):
            return theme.colour("quiet")
        return super().data(index, role)


class _RowPainter(CellPainter):
    def paint_content(self, painter: QPainter, rect: QRect, index: QModelIndex | QPersistentModelIndex) -> None:
        model: Any = index.model()
        row = model.record(index.row())
        text = model.data(index)
        if isinstance(row, str):
            _draw_line(painter, rect, text, "ink", QFont.Weight.DemiBold)
        elif index.column() == _STATE:
            state = row_state(row)
            _draw_mark(painter, QRect(rect.left() + 9, rect.center().y() - 7, 16, 16), state)
            _draw_line(painter, rect.adjusted(22, 0, 0, 0), text, _TEXT_COLOURS.get(state, "ink"), QFont.Weight.Medium)
        elif index.column() == _OFFERED:
            _draw_line(painter, rect, text, "red" if row_state(row) == "missed" else "ink", QFont.Weight.Normal)
        else:
            super().paint_content(painter, rect, index)

    def content_height(self, index: QModelIndex) -> int:
        return super().content_height(index) if index.column() in (_NUMBER, _TEXT) else 0


def _draw_line(painter: QPainter, rect: QRect, text: str, colour: str, weight: QFont.Weight) -> None:
    area = rect.adjusted(9, 0, -2, 0)
    painter.setFont(theme.font(theme.BASE_PIXELS, weight))
    painter.setPen(theme.colour(colour))
    line = painter.fontMetrics().elidedText(" ".join(text[:500].split()), Qt.TextElideMode.ElideRight, area.width())
    painter.drawText(area, Qt.AlignmentFlag.AlignVCenter, line)


def _draw_mark(painter: QPainter, rect: QRect, state: RowState) -> None:
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    if state == "open":
        painter.setPen(state_colour(state))
    else:
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(state_colour(state))
    painter.drawEllipse(rect)
    painter.setPen(theme.colour("ink" if state == "yes" else "paper"))
    painter.setFont(theme.font(11, QFont.Weight.Bold))
    painter.drawText(rect, Qt.AlignmentFlag.AlignCenter, _MARKS[state][0])
    painter.restore()


def _with_headings(answers: Sequence[Answer]) -> Iterator[ListRow]:
    last = ""
    for answer in answers:
        heading = " / ".join(filter(None, dict.fromkeys((answer.requirement.sheet, *answer.requirement.headings))))
        if heading and heading != last:
            yield heading
        last = heading
        yield answer


class RequirementTable(TableView):
    """One row is selected; the card below edits it."""

    min_row_height = 28

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("requirements")
        self.setAccessibleName(tr("Requirements and answers"))
        self.rows = _ListModel(_COLUMNS, self)
        self._list: OpenedRequirementList | None = None
        self._scheduler = StepScheduler(self)
        self.setModel(self.rows)
        self.setItemDelegate(_RowPainter(self, _COLUMNS))
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setShowGrid(False)
        self.setWordWrap(True)
        for number, column in enumerate(_COLUMNS):
            self.setColumnWidth(number, column.width)

    @property
    def current(self) -> Answer | None:
        """The answer of the selected row."""
        row = self.rows.record(self.currentIndex().row())
        return row if isinstance(row, Answer) else None

    def show_answers(self, opened: OpenedRequirementList | None, answers: Sequence[Answer]) -> None:
        """Show the answers to a list. A new list starts at its first open row."""
        rows = list(_with_headings(answers))
        if opened is self._list and rows:
            self.rows.update_answers(rows)
            return
        self._list = opened
        self.rows.set_records(rows)
        longest = max((answer.requirement.number for answer in answers), key=len, default="")
        self.setColumnWidth(_NUMBER, min(max(self.fontMetrics().horizontalAdvance(longest) + 26, 48), 140))
        self._fit()
        self.select_next(("open", "missed", "check"))
        if self.current is None:
            self.select_next(STATE_LABELS)

    def select_next(self, states: Collection[RowState]) -> None:
        """Select the next row in one of some states."""
        self.select_where(lambda answer: row_state(answer) in states)

    def select_where(self, is_wanted: Callable[[Answer], bool]) -> None:
        """Select the next such row. After the last row, the search goes on at the first."""
        self.select_next_record(lambda row: isinstance(row, Answer) and is_wanted(row), _NUMBER)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width():
            self._fit()
        self.scrollTo(self.currentIndex())

    def _fit(self) -> None:
        others = sum(self.columnWidth(number) for number in range(len(_COLUMNS)) if number != _TEXT)
        self.setColumnWidth(_TEXT, max(self.viewport().width() - others, 160))
        self._scheduler.run(self.fit_row_heights_in_steps(range(min(self.rows.rowCount(), _MAX_MEASURED_ROWS))))
