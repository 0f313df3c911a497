"""A popup for choosing a part, with specifications, prices and the reasons why parts do not fit."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, Final, cast

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QFrame, QVBoxLayout, QWidget

from wizard.documents.words import Voice
from wizard.model.catalogue import Cpu, Drive, Part, Platform
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import RECORD_ROLE, Index
from wizard.ui.models.records import Field, RecordsModel
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.screen_reader import say
from wizard.ui.widgets.base import label
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter, TableView

_WIDTH: Final = 860
_EDGE: Final = 8
_NAME: Final = 380
"""Maximum width of the name column; longer names are elided and shown in full in the tooltip."""
_AIR: Final = 24
_BESIDE: Final = 44
"""Width not available to the columns: the popup's margins and the scroll bar."""
_MOVES: Final = (Qt.Key.Key_Down, Qt.Key.Key_PageDown)
_CHOOSE: Final = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class PartsModel(RecordsModel[Part]):
    """Table model of parts and their exclusion reasons; excluded parts are shown in a muted colour."""

    def __init__(self, fields: Sequence[Field[Part]], parent: QObject) -> None:
        super().__init__(fields, parent)
        self.against: dict[str, Text | None] = {}

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return cell data; the accessible text of the first cell describes the whole row."""
        part = self.record(index.row())
        if part is not None and role == Qt.ItemDataRole.ForegroundRole and self.against.get(part.id) is not None:
            return theme.colour("quiet")
        if part is not None and role == Qt.ItemDataRole.AccessibleTextRole and index.column() == 0:
            cells = ((column.write(part), shown(column.title)) for column in self.columns[1:])
            return ", ".join([self.columns[0].write(part), *(f"{title} {cell}" for cell, title in cells if cell)])
        return super().data(index, role)


class PartList(QFrame):
    """A popup with a search field above a table of parts, as tall as the screen allows."""

    chosen = Signal(str)
    closed = Signal()

    def __init__(self, over: QWidget, name: str) -> None:
        super().__init__(over, Qt.WindowType.Popup)
        self.setProperty("role", "popup")
        self.setAccessibleName(name)
        self._parts: Sequence[Part] = ()
        self._done = False
        self._voice = Voice(i18n.current(), "EUR")
        self.line = Line()
        self.line.setPlaceholderText(tr("Search: part of the name, or a number such as 64"))
        self.line.setAccessibleName(tr("Search"))
        self.line.textChanged.connect(self._search)
        self.line.installEventFilter(self)
        self.view = TableView()
        self.view.setAccessibleName(name)
        self.view.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.view.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.view.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.view.setShowGrid(False)
        self.view.setWordWrap(False)
        self.view.installEventFilter(self)
        self.view.clicked.connect(self._choose)
        self.said = label("", "caption", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(10, 10, 10, 10)
        column.setSpacing(8)
        for part in (self.line, self.view, self.said):
            column.addWidget(part)
        theme.dress(self)

    # --- display ------------------------------------------------------------------------------------------------------

    def open_at(self, field: QWidget, parts: Sequence[Part], pinned: str | None, voice: Voice, typed: str) -> None:
        """Open the picker below ``field``, or above it if there is more room there."""
        self._parts, self._voice = parts, voice
        self.model = PartsModel(self._fields(parts), self)
        self.view.setModel(self.model)
        self.view.setItemDelegate(CellPainter(self.view, self.model.columns))
        self.view.selectionModel().currentRowChanged.connect(self._on_row)
        self.line.setText(typed)
        self._search()
        row = next((row for row, part in enumerate(self.model.shown()) if part.id == pinned), 0)
        self._place(field)
        self.show()
        self.view.selectRow(row)
        self.view.scrollTo(self.model.index(row, 0), QAbstractItemView.ScrollHint.PositionAtCenter)
        self.line.setFocus(Qt.FocusReason.PopupFocusReason)

    def _fields(self, parts: Sequence[Part]) -> tuple[Field[Part], ...]:
        facts = _FACTS[type(parts[0])] if parts else ()
        return (
            Field[Part](Text("Part"), _name),
            *(Field[Part](title, partial(self._fact, write), width, numeric=True) for title, width, write in facts),
            Field[Part](Text("Net unit price"), lambda part: self._voice.money(part.price.net), 118, numeric=True),
            Field[Part](Text("Not possible here"), self._why),
        )

    def _fact(self, write: Callable[[Any, Voice], str], part: Part) -> str:
        return write(part, self._voice)

    def _why(self, part: Part) -> str:
        return shown(self.model.against.get(part.id))

    def _place(self, field: QWidget) -> None:
        """Fit the popup into the screen space below or above the field, no taller than its rows need."""
        screen = field.screen().availableGeometry().adjusted(_EDGE, _EDGE, -_EDGE, -_EDGE)
        at = QRect(field.mapToGlobal(QPoint(0, 0)), field.size())
        width = min(_WIDTH, screen.width())
        below, above = screen.bottom() - at.bottom(), at.top() - screen.top()
        others = self.line.sizeHint().height() + 3 * ROW_HEIGHT + 50
        height = min(others + ROW_HEIGHT * max(len(self._parts), 1), max(below, above))
        top = at.bottom() if below >= above else at.top() - height
        left = min(max(at.left(), screen.left()), screen.right() - width)
        self.setGeometry(left, top, width, height)
        names = self.view.fontMetrics()
        longest = max((names.horizontalAdvance(_name(part)) for part in self._parts), default=0) + _AIR
        widths = [min(longest, _NAME), *(column.width for column in self.model.columns[1:-1])]
        # The reason column takes the remaining width; the current row's full reason is shown below the table.
        for number, each in enumerate([*widths, width - sum(widths) - _BESIDE]):
            self.view.setColumnWidth(number, each)

    def tell(self, against: dict[str, Text | None], *, done: bool) -> None:
        """Show the exclusion reasons found so far."""
        self.model.against = against
        self._done = done
        last = self.model.index(self.model.rowCount() - 1, self.model.columnCount() - 1)
        self.model.dataChanged.emit(self.model.index(0, 0), last)
        self._on_row(self.view.currentIndex())

    def _search(self) -> None:
        words = self.line.text().casefold().split()
        self.model.show([part for part in self._parts if all(word in self._searched(part) for word in words)])
        self.view.selectRow(0)
        if self.isVisible():
            say(tr("{n:number} of {all:number}", n=self.model.rowCount(), all=len(self._parts)), about="parts")

    def _searched(self, part: Part) -> str:
        facts = (f"{column.write(part)} {shown(column.title)}" for column in self.model.columns[1:-2])
        return " ".join((_name(part), *facts)).casefold()

    def _on_row(self, current: QModelIndex, before: QModelIndex | None = None) -> None:
        part = cast("Part | None", current.data(RECORD_ROLE))
        why = "" if part is None else self._why(part)
        looking = "" if self._done else tr("Checking compatibility …")
        self.said.setText(why or looking or ("" if part else tr("not found")))

    # --- selection ----------------------------------------------------------------------------------------------------

    def _choose(self, index: QModelIndex) -> None:
        part = cast("Part | None", index.data(RECORD_ROLE))
        if part is not None:
            self.close()
            self.chosen.emit(part.id)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Choose with Enter, move between search field and table with the arrows, and send typing to the search."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return super().eventFilter(watched, event)
        row, key = self.view.currentIndex().row(), event.key()
        typed = event.text().isprintable() and event.text() != ""
        if key in _CHOOSE:
            self._choose(self.view.currentIndex())
        elif watched is self.line and key in _MOVES:
            self.view.setFocus(Qt.FocusReason.OtherFocusReason)
            self.view.selectRow(min(row + 1, self.model.rowCount() - 1))
        elif watched is self.view and (typed or (key == Qt.Key.Key_Up and row <= 0)):
            self.line.setFocus(Qt.FocusReason.OtherFocusReason)
            self.line.insert(event.text() if typed else "")
        else:
            return super().eventFilter(watched, event)
        return True

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:
        """Emit ``closed``."""
        super().hideEvent(event)
        self.closed.emit()


def _name(part: Part) -> str:
    return f"{part.vendor} {part.name}"


def _bays(part: Platform, voice: Voice) -> str:
    return voice.number(sum(bay.count for bay in part.bays))


_Fact = tuple[Text, int, Callable[[Any, Voice], str]]
_FACTS: Final[dict[type[Part], tuple[_Fact, ...]]] = {
    Cpu: (
        (Text("Cores"), 64, lambda part, voice: voice.number(part.cores)),
        (Text("GHz"), 64, lambda part, voice: voice.number(part.base_ghz)),
    ),
    Platform: (
        (Text("Processors"), 92, lambda part, voice: voice.number(part.sockets)),
        (Text("Drives"), 64, _bays),
    ),
    Drive: (
        (Text("Size"), 90, lambda part, voice: voice.language.sold_size(part.bytes)),
        (Text("DWPD"), 96, lambda part, voice: "" if part.dwpd is None else voice.number(part.dwpd)),
    ),
}
"""Specification columns per part type: title, width and formatting function."""
