"""A popup for choosing a part, with specifications, prices and the reasons why parts do not fit."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, Final, cast

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QFrame, QVBoxLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.parts.catalogue import Cpu, Drive, Part, Platform
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import RECORD_ROLE, AnyModelIndex
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter, TableView
from wizard.ui.widgets.text_edits import LineEdit

_SCREEN_MARGIN: Final = 8
_REASON_WIDTH: Final = 420
_MIN_REASON_WIDTH: Final = 130
_NAME_PADDING: Final = 24
_FRAME_WIDTH: Final = 44
"""Width not available to the columns: the popup's margins and the scroll bar."""
_DOWN_KEYS: Final = (Qt.Key.Key_Down, Qt.Key.Key_PageDown)
_ACCEPT_KEYS: Final = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class PartPickerModel(RecordsModel[Part]):
    """Table model of parts and their exclusion reasons; excluded parts are shown in a muted colour."""

    def __init__(self, fields: Sequence[RecordColumn[Part]], parent: QObject) -> None:
        super().__init__(fields, parent)
        self.exclusion_reasons: dict[str, Text | None] = {}

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return cell data; the accessible text of the first cell describes the whole row."""
        part = self.record(index.row())
        if (
            part is not None
            and role == Qt.ItemDataRole.ForegroundRole
            and self.exclusion_reasons.get(part.id) is not None
        ):
            return theme.colour("quiet")
        if part is not None and role == Qt.ItemDataRole.AccessibleTextRole and index.column() == 0:
            cells = ((column.format_cell(part), localise(column.title)) for column in self.columns[1:])
            return ", ".join([self.columns[0].format_cell(part), *(f"{title} {cell}" for cell, title in cells if cell)])
        return super().data(index, role)


class PartPicker(QFrame):
    """A popup with a search field above a table of parts, as tall as the screen allows."""

    part_chosen = Signal(str)
    closed = Signal()

    def __init__(self, parent: QWidget, name: str) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setProperty("role", "popup")
        self.setAccessibleName(name)
        self._parts: Sequence[Part] = ()
        self._check_finished = False
        self._formatter = Formatter(i18n.current_language(), "EUR")
        self.search_edit = LineEdit()
        self.search_edit.setPlaceholderText(tr("Search: part of the name, or a number such as 64"))
        self.search_edit.setAccessibleName(tr("Search"))
        self.search_edit.textChanged.connect(self._apply_search)
        self.search_edit.installEventFilter(self)
        self.view = TableView()
        self.view.setAccessibleName(name)
        self.view.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.view.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.view.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.view.setShowGrid(False)
        self.view.setWordWrap(False)
        self.view.installEventFilter(self)
        self.view.clicked.connect(self._choose_part)
        self.status_label = create_label("", "caption", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(10, 10, 10, 10)
        column.setSpacing(8)
        for widget in (self.search_edit, self.view, self.status_label):
            column.addWidget(widget)
        theme.apply_style_sheet(self)

    # --- display ------------------------------------------------------------------------------------------------------

    def open_at(
        self, field: QWidget, parts: Sequence[Part], pinned: str | None, formatter: Formatter, search_text: str
    ) -> None:
        """Open the picker below ``field``, or above it if there is more room there."""
        self._parts = parts
        self._formatter = formatter
        self.model = PartPickerModel(self._create_columns(parts), self)
        self.view.setModel(self.model)
        self.view.setItemDelegate(CellPainter(self.view, self.model.columns))
        self.view.selectionModel().currentRowChanged.connect(self._on_current_row_changed)
        self.search_edit.setText(search_text)
        self._apply_search()
        row = next((row for row, part in enumerate(self.model.all_records()) if part.id == pinned), 0)
        self._position_popup(field)
        self.show()
        self.view.selectRow(row)
        self.view.scrollTo(self.model.index(row, 0), QAbstractItemView.ScrollHint.PositionAtCenter)
        self.search_edit.setFocus(Qt.FocusReason.PopupFocusReason)

    def _create_columns(self, parts: Sequence[Part]) -> tuple[RecordColumn[Part], ...]:
        specs = _SPEC_COLUMNS[type(parts[0])] if parts else ()
        return (
            RecordColumn[Part](Text("Part"), _part_name),
            *(
                RecordColumn[Part](title, partial(self._format_spec, format_spec), width, numeric=True)
                for title, width, format_spec in specs
            ),
            RecordColumn[Part](
                Text("Net unit price"),
                lambda part: "–" if part.price.currency else self._formatter.money(part.price.net),
                118,
                numeric=True,
            ),
            RecordColumn[Part](Text("Not possible here"), self._exclusion_reason),
        )

    def _format_spec(self, format_spec: Callable[[Any, Formatter], str], part: Part) -> str:
        return format_spec(part, self._formatter)

    def _exclusion_reason(self, part: Part) -> str:
        return localise(self.model.exclusion_reasons.get(part.id))

    def _position_popup(self, field: QWidget) -> None:
        """Fit the popup into the screen space below or above the field, no taller than its rows need."""
        screen = (
            field.screen()
            .availableGeometry()
            .adjusted(_SCREEN_MARGIN, _SCREEN_MARGIN, -_SCREEN_MARGIN, -_SCREEN_MARGIN)
        )
        field_rect = QRect(field.mapToGlobal(QPoint(0, 0)), field.size())
        metrics = self.view.fontMetrics()
        longest = max((metrics.horizontalAdvance(_part_name(part)) for part in self._parts), default=0) + _NAME_PADDING
        spec_widths = [column.width for column in self.model.columns[1:-1]]
        fixed_width = sum(spec_widths) + _FRAME_WIDTH
        width = min(longest + fixed_width + _REASON_WIDTH, screen.width())
        below = screen.bottom() - field_rect.bottom()
        above = field_rect.top() - screen.top()
        extra_height = self.search_edit.sizeHint().height() + 3 * ROW_HEIGHT + 50
        height = min(extra_height + ROW_HEIGHT * max(len(self._parts), 1), max(below, above))
        top = field_rect.bottom() if below >= above else field_rect.top() - height
        left = min(max(field_rect.left(), screen.left()), screen.right() - width)
        self.setGeometry(left, top, width, height)
        widths = [min(longest, width - fixed_width - _MIN_REASON_WIDTH), *spec_widths]
        # The reason column takes the remaining width; the current row's full reason is shown below the table.
        for number, column_width in enumerate([*widths, width - sum(widths) - _FRAME_WIDTH]):
            self.view.setColumnWidth(number, column_width)

    def show_exclusions(self, reasons: dict[str, Text | None], *, done: bool) -> None:
        """Show the exclusion reasons found so far."""
        self.model.exclusion_reasons = reasons
        self._check_finished = done
        if done:  # sorting once keeps the rows from moving under the pointer again and again
            self._move_possible_parts_up()
        if self.model.rowCount():
            last = self.model.index(self.model.rowCount() - 1, self.model.columnCount() - 1)
            self.model.dataChanged.emit(self.model.index(0, 0), last)
        self._on_current_row_changed(self.view.currentIndex())

    def _move_possible_parts_up(self) -> None:
        parts = self._listed_parts()
        if parts == list(self.model.all_records()):
            return
        current = self.model.record(self.view.currentIndex().row())
        self.model.set_records(parts)
        row = parts.index(current) if current in parts else 0
        self.view.selectRow(row)
        self.view.scrollTo(self.model.index(row, 0), QAbstractItemView.ScrollHint.PositionAtCenter)

    def _listed_parts(self) -> list[Part]:
        """Return the parts that the search finds, the possible ones first."""
        words = self.search_edit.text().casefold().split()
        found = (part for part in self._parts if all(word in self._searchable_text(part) for word in words))
        return sorted(found, key=lambda part: self.model.exclusion_reasons.get(part.id) is not None)

    def _apply_search(self) -> None:
        self.model.set_records(self._listed_parts())
        self.view.selectRow(0)
        if self.isVisible():
            announce(tr("{n:number} of {all:number}", n=self.model.rowCount(), all=len(self._parts)), topic="parts")

    def _searchable_text(self, part: Part) -> str:
        specs = (f"{column.format_cell(part)} {localise(column.title)}" for column in self.model.columns[1:-2])
        return " ".join((_part_name(part), part.vendor, part.name, *specs)).casefold()

    def _on_current_row_changed(self, current: QModelIndex, previous: QModelIndex | None = None) -> None:
        part = cast("Part | None", current.data(RECORD_ROLE))
        reason = "" if part is None else self._exclusion_reason(part)
        progress_text = "" if self._check_finished else tr("Checking compatibility …")
        self.status_label.setText(reason or progress_text or ("" if part else tr("not found")))

    # --- selection ----------------------------------------------------------------------------------------------------

    def _choose_part(self, index: QModelIndex) -> None:
        part = cast("Part | None", index.data(RECORD_ROLE))
        if part is not None:
            self.close()
            self.part_chosen.emit(part.id)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Choose with Enter, move between search field and table with the arrows, and send typing to the search."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return super().eventFilter(watched, event)
        row = self.view.currentIndex().row()
        key = event.key()
        is_printable = event.text().isprintable() and event.text() != ""
        if key in _ACCEPT_KEYS:
            self._choose_part(self.view.currentIndex())
        elif watched is self.search_edit and key in _DOWN_KEYS:
            self.view.setFocus(Qt.FocusReason.OtherFocusReason)
            self.view.selectRow(min(row + 1, self.model.rowCount() - 1))
        elif watched is self.view and (is_printable or (key == Qt.Key.Key_Up and row <= 0)):
            self.search_edit.setFocus(Qt.FocusReason.OtherFocusReason)
            self.search_edit.insert(event.text() if is_printable else "")
        else:
            return super().eventFilter(watched, event)
        return True

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Emit ``closed``."""
        super().hideEvent(event)
        self.closed.emit()


def _part_name(part: Part) -> str:
    return i18n.current_language().translate(part.full_name)


def _format_bay_count(part: Platform, formatter: Formatter) -> str:
    return formatter.number(part.bay_count)


_SpecColumn = tuple[Text, int, Callable[[Any, Formatter], str]]
_SPEC_COLUMNS: Final[dict[type[Part], tuple[_SpecColumn, ...]]] = {
    Cpu: (
        (Text("Cores"), 64, lambda part, formatter: formatter.number(part.cores)),
        (Text("GHz"), 64, lambda part, formatter: formatter.number(part.base_ghz)),
    ),
    Platform: (
        (Text("Processors"), 92, lambda part, formatter: formatter.number(part.sockets)),
        (Text("Drives"), 64, _format_bay_count),
    ),
    Drive: (
        (Text("Size"), 90, lambda part, formatter: formatter.language.drive_label(part.bytes)),
        (Text("DWPD"), 96, lambda part, formatter: "" if part.dwpd is None else formatter.number(part.dwpd)),
    ),
}
"""Specification columns per part type: title, width and formatting function."""
