"""Table of all failures, ordered by increasing severity."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPen, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QStyleOptionViewItem

from wizard.documents.drill_words import QUESTIONS, REMEDY, WHAT
from wizard.model.failures import STATES, Failure
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.models.records import Field, RecordsModel
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text.i18n import shown
from wizard.ui.widgets.tables.table_view import CellPainter, TableView

_STATE: Final = 1
_ROOM_FOR_SHAPE: Final = "\u2003\u2002"
_QUARTER: Final = 90 * 16
_QUARTERS: Final = {"runs": 4, "returns": 2, "manual": 1}


class _Painter(CellPainter):
    """Draws an icon next to each state: a full, half or quarter disc, or a crossed square."""

    @guarded
    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        super().paint(painter, option, index)
        if index.column() != _STATE:
            return
        asked: Any = option
        state = index.data(RECORD_ROLE).state
        place = QRectF(asked.rect.left() + 9, asked.rect.center().y() - 5, 11, 11)
        colour = theme.colour({"stops": "red", "manual": "amber"}.get(state, "accent"))
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(colour, 1.4))
        if state == "stops":
            painter.drawRect(place)
            painter.drawLine(place.topLeft(), place.bottomRight())
        else:
            painter.drawEllipse(place)
            painter.setBrush(colour)
            painter.drawPie(place, _QUARTER, _QUARTER * _QUARTERS[state])
        painter.restore()


class Matrix(TableView):
    """Table of failures; the selected row is the one being simulated."""

    chosen = Signal(object)
    asked = Signal()
    """The user asked for the calculation behind the selected row."""

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(shown(WHAT))
        self._remedies: dict[Text, str] = {}
        self._following = False
        cells: tuple[tuple[Callable[[Failure], str], int], ...] = (
            (lambda one: shown(one.title), 18),
            (lambda one: _ROOM_FOR_SHAPE + shown(STATES[one.state]), 0),
            (lambda one: shown(one.pause.short), 13),
            (lambda one: shown(one.data.short), 17),
            (lambda one: shown(one.further.short), 20),
            (lambda one: self._remedies.get(one.title) or shown(one.remedy), 20),
        )
        fields = [Field(title, *cell) for title, cell in zip((WHAT, *QUESTIONS, REMEDY), cells, strict=True)]
        self.records: RecordsModel[Failure] = RecordsModel(fields, self)
        self.setModel(self.records)
        self.setItemDelegate(_Painter(self, fields))
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setShowGrid(False)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        self.selectionModel().selectionChanged.connect(self._on_selected)
        self.doubleClicked.connect(self.asked)

    def show_rows(self, rows: tuple[Failure, ...]) -> None:
        """Replace the displayed failures."""
        self.records.show(rows)
        self.show_remedies({})

    def show_remedies(self, remedies: dict[Text, str]) -> None:
        """Show the purchasable remedies, keyed by failure title."""
        self._remedies = remedies
        self._fit()
        self.viewport().update()

    def follow(self, failure: Failure) -> None:
        """Select the row with the same devices, or else the only equivalent row."""
        rows = self.records.shown()
        same = [n for n, one in enumerate(rows) if set(one.devices) == set(failure.devices)]
        same = same[:1] or [n for n, one in enumerate(rows) if _gist(one) == _gist(failure)]
        self._following = True
        if len(same) != 1:
            self.clearSelection()
        elif same != self.rows():
            self.selectRow(same[0])
        self._following = False

    def _on_selected(self) -> None:
        if not self._following and (rows := self.rows()):
            self.chosen.emit(self.records.shown()[rows[0]])

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Request the details on Enter."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.asked.emit()
        else:
            super().keyPressEvent(event)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refit the columns to the new width."""
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        whole = sum(one.width for one in self.records.columns)
        words = (_ROOM_FOR_SHAPE * 2 + shown(text) for text in (*STATES.values(), QUESTIONS[0]))
        state = max(map(self.fontMetrics().horizontalAdvance, words)) + 4
        for number, one in enumerate(self.records.columns):
            share = (self.viewport().width() - state) * one.width // whole
            self.setColumnWidth(number, state if number == _STATE else share)
        list(self.wrapping(range(self.records.rowCount())))


def _gist(failure: Failure) -> tuple[object, ...]:
    kinds = sorted(key.rstrip("0123456789") if "drive" not in key else "" for key in failure.devices)
    holders = {key.partition("/")[0] for key in failure.devices}
    return kinds, len(holders), failure.state, failure.pause.short, failure.data.short, failure.further.short
