"""The marked cells of a hand-kept list, and the band that explains one doubt at a time."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, Final

from PySide6.QtCore import QModelIndex, QRect, Qt, Signal
from PySide6.QtGui import QFont, QFontMetrics, QPainter
from PySide6.QtWidgets import QFrame, QGridLayout, QHBoxLayout

from wizard.inventory.marks import marked_cells, other_doubts, with_cell_typed, with_notes_settled
from wizard.model.imported.column_meanings import SKIP_ROWS
from wizard.model.inputs.stored_inventory import ImportNote
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.inventory.list_source import latest_list, quoted
from wizard.ui.models.grid import AnyModelIndex
from wizard.ui.models.rows import CellMark
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import clear_layout, create_button, create_label
from wizard.ui.widgets.tables.cells import CellEditDelegate
from wizard.ui.widgets.tables.table import RowsTable
from wizard.ui.widgets.wrapping_row import WrappingRow

if TYPE_CHECKING:
    from wizard.inventory.machine_lists import ColumnAnswers

_PADDING: Final = 9
_ORIGINAL_PIXELS: Final = 12
_MAX_COLUMN_WIDTH: Final = 220
_MAX_NAME_CHARS: Final = 40


def _value_font() -> QFont:
    return theme.font(theme.BASE_PIXELS, QFont.Weight.DemiBold)


def _original_width(text: str) -> int:
    return QFontMetrics(theme.font(_ORIGINAL_PIXELS)).horizontalAdvance(text) + 2


def _value_width(text: str) -> int:
    return QFontMetrics(_value_font()).horizontalAdvance(text) + _PADDING


class _MarkDelegate(CellEditDelegate):
    def paint_content(self, painter: QPainter, rect: QRect, index: AnyModelIndex) -> None:
        """Paint a marked figure in bold, after the text that it was read from."""
        model: Any = index.model()
        mark = model.marks.get((index.row(), index.column()))
        if mark is None or not self.numeric[index.column()] or model.data(index, Qt.ItemDataRole.ForegroundRole):
            super().paint_content(painter, rect, index)
            return
        inner = rect.adjusted(_PADDING, 0, -_PADDING, 0)
        value = model.data(index)
        painter.setFont(_value_font())
        painter.setPen(theme.colour("ink"))
        painter.drawText(inner, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter, value)
        painter.setFont(theme.font(_ORIGINAL_PIXELS))
        painter.setPen(theme.colour("amber"))
        room = inner.width() - _value_width(value)
        original = painter.fontMetrics().elidedText(mark.original, Qt.TextElideMode.ElideRight, room)
        painter.drawText(inner, Qt.AlignmentFlag.AlignVCenter, original)


class MarkBand(QFrame):
    """Marks the table's doubtful cells, and explains the current one with its answers."""

    reread_requested = Signal(object)

    def __init__(self, session: Session, table: RowsTable) -> None:
        super().__init__()
        self._session = session
        self._table = table
        self._points: list[tuple[ImportNote, tuple[int, int] | None]] = []
        """The open doubts, each with the row and column of its cell if it has one."""
        self._current: ImportNote | None = None
        self.setObjectName("mark-band")
        self.setProperty("role", "notice")
        self.title = create_label("", "label")
        self.title.setProperty("level", "warning")
        self.explanation = create_label("", wrap=True)
        self._next = create_button(tr("Next cell"), "link", name="next-mark")
        self._next.clicked.connect(self._on_next)
        checked = create_button(tr("All checked"), name="marks-checked")
        checked.clicked.connect(self._on_all_checked)
        self._answers = QHBoxLayout()
        grid = QGridLayout(self)
        grid.setContentsMargins(12, 5, 6, 5)
        grid.setHorizontalSpacing(12)
        for column, widget in enumerate((self.title, self.explanation, self._next, checked)):
            grid.addWidget(widget, 0, column)
        grid.setColumnStretch(1, 1)
        grid.addLayout(self._answers, 1, 1, 1, 3)
        table.view.setItemDelegate(_MarkDelegate(session, table.view, table.model.columns))
        table.view.selectionModel().currentChanged.connect(self._on_cell_changed)
        table.model.after_typing = with_cell_typed
        self.hide()

    def refresh(self) -> None:
        """Show the project's open doubts; those about the whole list come first, since they change the most."""
        project = self._session.project
        self._points = []
        self._table.refresh()
        if project.inventory is not None and project.inventory.has_list and project.uses_inventory:
            keys = [column.key for column in self._table.model.columns]
            cells = [(cell.note, (cell.row, keys.index(str(cell.mark.field)))) for cell in marked_cells(project)]
            self._points += ((note, None) for note in other_doubts(project.inventory))
            self._next.setText(tr("Next point") if self._points else tr("Next cell"))
            self._next.setAccessibleName(self._next.text())
            cells.sort(key=lambda point: point[1])
            self._points += cells
            self.title.setText(localise(project.inventory.describe_points_to_check()))
        self._mark_cells()
        self.setVisible(bool(self._points))
        self._next.setVisible(len(self._points) > 1 or bool(self._table.model.marks))
        if self._points:
            self._show_point(self._position())

    def _mark_cells(self) -> None:
        model = self._table.model
        marks: dict[tuple[int, int], CellMark] = {}
        widths = {
            number: _original_width(model.subtitles[column.key]) + 3 * _PADDING
            for number, column in enumerate(model.columns)
            if column.numeric and column.key in model.subtitles
        }
        for note, cell in reversed(self._points):
            if cell is None or note.mark is None:
                continue
            original = quoted(note.mark.cell) if note.mark.cell else tr("empty")
            marks[cell] = CellMark(original, f"{original}: {localise(note.statement())}")
            row, column = cell
            width = _original_width(original) + _value_width(model.index(row, column).data()) + 2 * _PADDING
            widths[column] = max(widths.get(column, 0), min(width, _MAX_COLUMN_WIDTH))
        if marks != model.marks:
            model.marks = marks
            self._table.view.viewport().update()
        self._table.widen_columns(widths)

    def _position(self) -> int:
        return next((number for number, (note, _) in enumerate(self._points) if note is self._current), 0)

    def _show_point(self, position: int) -> None:
        note, cell = self._points[position]
        text = localise(note.statement(with_names=True))
        if cell is None:
            text = text[:1].upper() + text[1:]
        else:
            name = self._table.model.index(cell[0], 0).data() or ""
            text = f"{name[:_MAX_NAME_CHARS]}: {text}"
        self.explanation.setText(text if text.endswith(("?", ".")) else f"{text}.")
        if note is self._current:
            return
        self._current = note
        clear_layout(self._answers)
        buttons = []
        for number, (label, answers) in enumerate(self._list_answers(note)):
            button = create_button(label, name=f"mark-answer-{number}")
            button.setAccessibleDescription(text)
            button.clicked.connect(partial(self._on_answer, answers))
            buttons.append(button)
        if buttons:
            self._answers.addWidget(WrappingRow(buttons))
        for button in reversed(buttons):
            self.setTabOrder(self._next, button)

    def _list_answers(self, note: ImportNote) -> list[tuple[str, ColumnAnswers]]:
        from wizard.inventory.importing import table_questions  # slow to import

        machines = latest_list(self._session, note)
        if machines is None or machines.inventory is None:
            return []
        if note.question:
            question = table_questions(machines.inventory)[note.question - 1]
            if question.field == "row_figures":  # the switch answers it
                return []
            return [(localise(choice.text), machines.choose_answer(question, choice)) for choice in question.choices]
        if note.mark and note.mark.field == "name":
            return [(tr("Leave out"), machines.choose_row(note, SKIP_ROWS))]
        return []

    def _on_cell_changed(self, index: QModelIndex) -> None:
        cells = [cell for _, cell in self._points]
        if (index.row(), index.column()) in cells:
            self._show_point(cells.index((index.row(), index.column())))

    def _on_next(self) -> None:
        position = (self._position() + 1) % len(self._points)
        _, cell = self._points[position]
        if cell is not None:
            self._table.filter_edit.clear()
            self._table.view.setCurrentIndex(self._table.model.index(*cell))
            self._table.view.setFocus(Qt.FocusReason.OtherFocusReason)
        self._show_point(position)
        announce(self.explanation.text())

    def _on_answer(self, answers: ColumnAnswers) -> None:
        self._table.view.setFocus(Qt.FocusReason.OtherFocusReason)  # the button disappears
        self.reread_requested.emit(answers)

    def _on_all_checked(self) -> None:
        self._table.view.setFocus(Qt.FocusReason.OtherFocusReason)
        settled = with_notes_settled(self._session.project, (note for note, _ in self._points))
        self._session.apply_change(settled, Text("All checked"))
