"""A popup for choosing a part, with what each one does to the total and to the utilisation."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Any, Final, NamedTuple, cast

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPoint, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter
from PySide6.QtWidgets import QAbstractItemView, QFrame, QVBoxLayout, QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.labels.names import listed_part_name, short_part_name
from wizard.model.parts.catalogue import Part, Platform
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import RECORD_ROLE, AnyModelIndex
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.results.load_bar import draw_load_bar
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter, TableView
from wizard.ui.widgets.text_edits import LineEdit

_SCREEN_MARGIN: Final = 8
_NAME_SHARE: Final = 0.27
"""The most of the screen's width that the names take."""
_REMARK_WIDTH: Final = 480
_MIN_REMARK_WIDTH: Final = 130
_CHANGE_WIDTH: Final = 120
_BAR_WIDTH: Final = 80
_CELL_PADDING: Final = 12
_FRAME_WIDTH: Final = 44
"""Width not available to the columns: the popup's margins and the scroll bar."""
_FRAME_HEIGHT: Final = 48
_MIN_ROWS: Final = 7
"""A very short list leaves room for the results of a search."""
_STATUS_LINES: Final = 2
_LOAD_COLUMN: Final = 3
_DOWN_KEYS: Final = (Qt.Key.Key_Down, Qt.Key.Key_PageDown)
_ACCEPT_KEYS: Final = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_NODE_LEGEND: Final = Text(
    "Change: the effect on the offer’s net total. Utilisation: at the end of the planning period, "
    "after any node failure that the design allows for."
)
_BACKUP_LEGEND: Final = Text(
    "Change: the effect on the offer’s net total. Utilisation: at the end of the planning period."
)


class PartCells(NamedTuple):
    """What a row says about choosing its part."""

    change: str = ""
    remark: str = ""
    utilisation: str = ""
    load: tuple[Fraction, Fraction] | None = None
    """The share that the bar shows, and its limit."""
    has_obstacle: bool = False


class PartPickerModel(RecordsModel[Part]):
    """Table model of parts. Those that give no design that can be offered are shown in a muted colour."""

    cells_of: Callable[[Part], PartCells]

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return cell data; the accessible text of the first cell describes the whole row."""
        part = self.record(index.row())
        if part is not None and role == Qt.ItemDataRole.ForegroundRole and self.cells_of(part).has_obstacle:
            return theme.colour("quiet")
        if part is not None and role == Qt.ItemDataRole.AccessibleTextRole and index.column() == 0:
            cells = ((column.format_cell(part), localise(column.title)) for column in self.columns[1:])
            return ", ".join([self.columns[0].format_cell(part), *(f"{title} {cell}" for cell, title in cells if cell)])
        return super().data(index, role)


class _LoadPainter(CellPainter):
    def paint_content(self, painter: QPainter, rect: QRect, index: AnyModelIndex) -> None:
        """Draw a bar beside the utilisation."""
        super().paint_content(painter, rect, index)
        model = cast("PartPickerModel", index.model())
        load = model.cells_of(index.data(RECORD_ROLE)).load if index.column() == _LOAD_COLUMN else None
        if load is not None:
            share, limit = load
            bar = QRectF(rect.left() + _CELL_PADDING, rect.top(), _BAR_WIDTH, rect.height())
            draw_load_bar(painter, bar, (share, share, limit), marks_limit=False)


class PartPicker(QFrame):
    """A popup with a search field above a short list of parts. Typing searches all of them."""

    part_chosen = Signal(str)
    visible_rows_changed = Signal()
    """The user has searched or scrolled."""

    def __init__(self, parent: QWidget, name: str, kind: str) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setProperty("role", "popup")
        self.setAccessibleName(name)
        self._kind = kind
        self._parts: Sequence[Part] = ()
        self._shortlist: Sequence[Part] = ()
        self._cells: Mapping[str, PartCells] = {}
        self._pending = PartCells()
        self._formatter = Formatter(i18n.current_language(), "EUR")
        self.search_edit = LineEdit()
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
        self.view.verticalScrollBar().valueChanged.connect(self.visible_rows_changed)
        self.status_label = create_label("", "caption", wrap=True)
        self.status_label.setAlignment(Qt.AlignmentFlag.AlignTop)
        column = QVBoxLayout(self)
        column.setContentsMargins(10, 10, 10, 10)
        column.setSpacing(8)
        for widget in (self.search_edit, self.view, self.status_label):
            column.addWidget(widget)
        theme.apply_style_sheet(self)

    # --- display ------------------------------------------------------------------------------------------------------

    def set_parts(self, parts: Sequence[Part], shortlist: Sequence[Part], formatter: Formatter) -> None:
        """Take all parts, and those that are listed until something is searched."""
        self._parts = parts
        self._shortlist = shortlist
        self._formatter = formatter
        self.search_edit.setPlaceholderText(tr("Search all parts by name or number"))
        self.model = PartPickerModel(self._create_columns(), self)
        self.model.cells_of = self._cells_of
        self.view.setModel(self.model)
        self.view.setItemDelegate(_LoadPainter(self.view, self.model.columns))
        self.view.selectionModel().currentRowChanged.connect(self._show_status)

    def open_at(self, field: QWidget, offered: str | None, search_text: str) -> None:
        """Open the picker below ``field``, or above it if there is more room there."""
        self.search_edit.setText(search_text)
        self._apply_search()
        row = next((row for row, part in enumerate(self.model.all_records()) if part.id == offered), 0)
        self._position_popup(field)
        self.show()
        self.view.selectRow(row)
        self.view.scrollTo(self.model.index(row, 0), QAbstractItemView.ScrollHint.PositionAtCenter)
        self.search_edit.setFocus(Qt.FocusReason.PopupFocusReason)

    def show_cells(self, cells: Mapping[str, PartCells], pending: PartCells) -> None:
        """Show the results that are known, by the part's ID, and ``pending`` in the other rows. No row moves."""
        self._cells = cells
        self._pending = pending
        if self.model.rowCount():
            last = self.model.index(self.model.rowCount() - 1, self.model.columnCount() - 1)
            self.model.dataChanged.emit(self.model.index(0, 0), last)
        self._show_status()

    def parts_nearest_first(self) -> list[Part]:
        """Return the listed parts: the visible ones first, and otherwise by their distance from the current row."""
        parts = self.model.all_records()
        current = self.view.currentIndex().row()
        viewport_height = self.view.viewport().height()

        def distance(row: int) -> tuple[int, int]:
            top = self.view.rowViewportPosition(row)
            pixels_outside = max(0, -top - self.view.rowHeight(row), top - viewport_height)
            return pixels_outside, abs(row - current)

        return [parts[row] for row in sorted(range(len(parts)), key=distance)]

    def _cells_of(self, part: Part) -> PartCells:
        return self._cells.get(part.id, self._pending)

    def _create_columns(self) -> tuple[RecordColumn[Part], ...]:
        specs = [
            RecordColumn[Part](title, partial(self._format_spec, format_spec), width, numeric=True)
            for title, width, format_spec in _SPEC_COLUMNS[self._kind]
        ]
        load_title, load_width = _LOAD_COLUMNS[self._kind]
        change_title = Text("Change, {currency}", currency=self._formatter.currency)
        return (
            RecordColumn[Part](Text("Part"), _part_name, format_tooltip=_full_part_name),
            *specs,
            RecordColumn[Part](load_title, lambda part: self._cells_of(part).utilisation, load_width, numeric=True),
            RecordColumn[Part](change_title, lambda part: self._cells_of(part).change, _CHANGE_WIDTH, numeric=True),
            RecordColumn[Part](Text("What else"), lambda part: self._cells_of(part).remark),
        )

    def _format_spec(self, format_spec: Callable[[Any, Formatter], str], part: Part) -> str:
        return format_spec(part, self._formatter)

    def _position_popup(self, field: QWidget) -> None:
        """Fit the popup into the screen space below or above the field, no taller than its rows need."""
        screen = (
            field.screen()
            .availableGeometry()
            .adjusted(_SCREEN_MARGIN, _SCREEN_MARGIN, -_SCREEN_MARGIN, -_SCREEN_MARGIN)
        )
        field_rect = QRect(field.mapToGlobal(QPoint(0, 0)), field.size())
        metrics = self.view.fontMetrics()
        longest = max((metrics.horizontalAdvance(_part_name(part)) for part in self._parts), default=0)
        name_width = min(longest + 2 * _CELL_PADDING, round(_NAME_SHARE * screen.width()))
        figure_widths = [
            max(column.width, metrics.horizontalAdvance(localise(column.title)) + 2 * _CELL_PADDING)
            for column in self.model.columns[1:-1]
        ]
        fixed_width = sum(figure_widths) + _FRAME_WIDTH
        width = min(name_width + fixed_width + _REMARK_WIDTH, screen.width())
        below = screen.bottom() - field_rect.bottom()
        above = field_rect.top() - screen.top()
        status_height = _STATUS_LINES * self.status_label.fontMetrics().lineSpacing()
        self.status_label.setMinimumHeight(status_height)
        table_height = ROW_HEIGHT * (1 + max(len(self._shortlist), _MIN_ROWS))
        needed_height = self.search_edit.sizeHint().height() + table_height + status_height + _FRAME_HEIGHT
        height = min(needed_height, max(below, above))
        top = field_rect.bottom() if below >= height else field_rect.top() - height
        left = min(max(field_rect.left(), screen.left()), screen.right() - width)
        self.setGeometry(left, top, width, height)
        widths = [min(name_width, width - fixed_width - _MIN_REMARK_WIDTH), *figure_widths]
        # The remarks take the remaining width; that of the current row is shown in full below the table.
        for number, column_width in enumerate([*widths, width - sum(widths) - _FRAME_WIDTH]):
            self.view.setColumnWidth(number, column_width)

    def _listed_parts(self) -> Sequence[Part]:
        words = self.search_edit.text().casefold().split()
        if not words:
            return self._shortlist
        return [part for part in self._parts if all(word in self._searchable_text(part) for word in words)]

    def _apply_search(self) -> None:
        self.model.set_records(self._listed_parts())
        self.view.selectRow(0)
        self._show_status()
        if self.isVisible():
            announce(tr("{n:number} of {all:number}", n=self.model.rowCount(), all=len(self._parts)), topic="parts")
            self.visible_rows_changed.emit()

    def _searchable_text(self, part: Part) -> str:
        columns = self.model.columns[1:_LOAD_COLUMN]
        specs = (f"{column.format_cell(part)} {localise(column.title)}" for column in columns)
        return " ".join((_full_part_name(part), part.vendor, part.name, *specs)).casefold()

    def _show_status(self) -> None:
        part = self.model.record(self.view.currentIndex().row())
        if part is None:
            self.status_label.setText(tr("not found"))
            return
        legend = _BACKUP_LEGEND if self._kind == "backup_platform" else _NODE_LEGEND
        self.status_label.setText(self._cells_of(part).remark or localise(legend))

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


def _part_name(part: Part) -> str:
    return i18n.current_language().translate(short_part_name(part, with_vendor=True))


def _full_part_name(part: Part) -> str:
    return i18n.current_language().translate(listed_part_name(part, with_vendor=True))


def _format_bay_count(part: Platform, formatter: Formatter) -> str:
    return formatter.number(part.bay_count)


def _format_large_bay_count(part: Platform, formatter: Formatter) -> str:
    return formatter.number(sum(bay.count for bay in part.bays if bay.form == "3.5in"))


_SpecColumn = tuple[Text, int, Callable[[Any, Formatter], str]]
_SPEC_COLUMNS: Final[dict[str, tuple[_SpecColumn, ...]]] = {
    "cpu": (
        (Text("Cores"), 64, lambda part, formatter: formatter.number(part.cores)),
        (Text("GHz"), 64, lambda part, formatter: formatter.number(part.base_ghz)),
    ),
    "platform": (
        (Text("Processors"), 64, lambda part, formatter: formatter.number(part.sockets)),
        (Text("Drives"), 64, _format_bay_count),
    ),
    "backup_platform": (
        (Text("Bays"), 64, _format_bay_count),
        (Text("3.5-inch bays"), 64, _format_large_bay_count),
    ),
    "drive": (
        (Text("Size"), 90, lambda part, formatter: formatter.language.drive_label(part.bytes)),
        (Text("DWPD"), 70, lambda part, formatter: "" if part.dwpd is None else formatter.number(part.dwpd)),
    ),
}
"""Specification columns per kind of part: title, width and formatting function."""
_LOAD_COLUMNS: Final = {
    "cpu": (Text("Cores used"), 156),
    "platform": (Text("Highest utilisation"), 245),
    "backup_platform": (Text("Storage used"), 150),
    "drive": (Text("Storage used"), 150),
}
