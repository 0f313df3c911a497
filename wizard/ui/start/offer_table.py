"""The desk's table. The selected or hovered row shows its buttons."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any, Final

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QFont, QKeyEvent, QPainter
from PySide6.QtWidgets import QAbstractItemView, QHBoxLayout, QHeaderView, QMenu, QSizePolicy, QWidget

from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import AnyModelIndex
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.start.offer_rows import AMOUNT, NAME, NUMBER, STATUS, OfferRow
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.tables.table_view import CellPainter, TableView

_ROW_HEIGHT: Final = 39
_MIN_VISIBLE_ROWS: Final = 4
_PADDING: Final = 9
_NUMBER_WIDTH: Final = 140
_LONG_NUMBER_WIDTH: Final = 180
_RUNNING_NUMBER_LENGTH: Final = len("AN-2027-0001")
_ACTION_TITLES: Final = {
    "won": Text("Won"),
    "lost": Text("Lost"),
    "orders": Text("Save the orders …"),
    "undo": Text("Undo"),
    "forget": Text("Remove from list"),
    "open": Text("Open"),
    "copy": Text("Copy as new offer …"),
}
_BUTTON_ROLES: Final = {"won": "", "lost": "", "orders": "link", "undo": "link", "forget": "link"}


class _OfferModel(RecordsModel[OfferRow]):
    def __init__(self, parent: QWidget) -> None:
        self._currency: str | None = None
        columns: list[RecordColumn[OfferRow]] = [
            RecordColumn(Text("Customer and project"), _full_name, format_tooltip=_name_and_path),
            RecordColumn(Text("Offer number"), lambda row: row.status if row.is_marked else row.number, _NUMBER_WIDTH),
            RecordColumn(Text("Net"), lambda row: row.amount(self._currency), 112, numeric=True),
            RecordColumn(Text("Expires"), lambda row: "" if row.is_marked else row.status, 304),
        ]
        super().__init__(columns, parent)

    def show_rows(self, rows: Sequence[OfferRow], *, are_open: bool) -> None:
        """Replace the rows; those that remain keep the selection."""
        currencies = {row.entry.sent.currency for row in rows if row.entry.sent is not None}
        self._currency = currencies.pop() if len(currencies) == 1 else None
        titles = {
            AMOUNT: Text("Net, {currency}", currency=self._currency) if self._currency else Text("Net"),
            STATUS: Text("Expires") if are_open else Text("Status"),
        }
        self.columns = tuple(
            replace(column, title=titles.get(n, column.title)) for n, column in enumerate(self.columns)
        )
        self.headerDataChanged.emit(Qt.Orientation.Horizontal, AMOUNT, STATUS)
        self._replace_records(rows, map(_path_of, self._records), map(_path_of, rows))
        if rows:
            self.dataChanged.emit(self.index(0, 0), self.index(len(rows) - 1, STATUS))

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Add the colours."""
        row = self.record(index.row())
        if role != Qt.ItemDataRole.ForegroundRole or row is None:
            return super().data(index, role)
        if row.has_problem or (index.column() == STATUS and row.entry.expires_soon):
            return theme.colour("amber")
        if index.column() == (NUMBER if row.is_marked else STATUS) and row.entry.state == "accepted":
            return theme.colour("accent")
        return theme.colour("ink" if index.column() in (NAME, AMOUNT) else "quiet")


def _path_of(row: OfferRow) -> object:
    return row.entry.summary.path


def _full_name(row: OfferRow) -> str:
    return " · ".join(filter(None, row.names))


def _name_and_path(row: OfferRow) -> str:
    return f"{_full_name(row)}\n{row.entry.summary.path}"


class _OfferPainter(CellPainter):
    def paint_content(self, painter: QPainter, rect: QRect, index: QModelIndex | QPersistentModelIndex) -> None:
        """Paint the customer in a stronger type than the project that follows it."""
        if index.column() != NAME:
            super().paint_content(painter, rect, index)
            return
        model: Any = index.model()
        area = rect.adjusted(_PADDING, 0, -_PADDING, 0)
        colours = (model.data(index, Qt.ItemDataRole.ForegroundRole), theme.colour("quiet"))
        weights = (QFont.Weight.Medium, QFont.Weight.Normal)
        for text, colour, weight in zip(model.record(index.row()).names, colours, weights, strict=True):
            painter.setFont(theme.font(theme.BASE_PIXELS, weight))
            painter.setPen(colour)
            shown = painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, area.width())
            painter.drawText(area, Qt.AlignmentFlag.AlignVCenter, shown)
            area.setLeft(area.left() + painter.fontMetrics().horizontalAdvance(shown) + _PADDING)


class OfferTable(TableView):
    """Enter or a double click opens a row."""

    action_chosen = Signal(str, object)
    """Carries the name of the action and its row."""

    def __init__(self) -> None:
        super().__init__()
        self.lists_recent_files = False
        self._action_row: OfferRow | None = None
        self._hovered = QPersistentModelIndex()
        self.rows = _OfferModel(self)
        self.setAccessibleName(tr("Your offers"))
        self.setObjectName("offers")
        self.setModel(self.rows)
        self.setItemDelegate(_OfferPainter(self, self.rows.columns))
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setShowGrid(False)
        self.setWordWrap(False)
        self.setMouseTracking(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.setMinimumHeight((_MIN_VISIBLE_ROWS + 1) * _ROW_HEIGHT)
        self.verticalHeader().setDefaultSectionSize(_ROW_HEIGHT)
        for number, column in enumerate(self.rows.columns):
            self.setColumnWidth(number, column.width)
        self.horizontalHeader().setSectionResizeMode(NAME, QHeaderView.ResizeMode.Stretch)
        self._build_buttons()
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.customContextMenuRequested.connect(self._show_menu)
        self.doubleClicked.connect(self.open_current)
        self.entered.connect(self._hover)
        self.selectionModel().currentRowChanged.connect(lambda: self._hover(QModelIndex()))
        self.verticalScrollBar().valueChanged.connect(self._place_buttons)

    def _build_buttons(self) -> None:
        self._bar = QWidget(self.viewport())
        row = QHBoxLayout(self._bar)
        row.setContentsMargins(0, 0, 6, 0)
        row.setSpacing(6)
        self.buttons = {}
        for action, role in _BUTTON_ROLES.items():
            button = self.buttons[action] = create_button(
                localise(_ACTION_TITLES[action]), role, name=f"offer-{action}"
            )
            button.clicked.connect(partial(self._on_button, action))
            row.addWidget(button)
        self._bar.hide()

    def show_rows(self, rows: Sequence[OfferRow], *, are_open: bool) -> None:
        """Replace the rows. Until the user selects one, the first is current."""
        self.rows.show_rows(rows, are_open=are_open)
        has_long_numbers = any(len(row.entry.summary.number) > _RUNNING_NUMBER_LENGTH for row in rows)
        self.setColumnWidth(NUMBER, _LONG_NUMBER_WIDTH if has_long_numbers else _NUMBER_WIDTH)
        if not self.currentIndex().isValid():
            self.setCurrentIndex(self.rows.index(0, 0))
        self._place_buttons()

    def _actions_of(self, row: OfferRow) -> list[str]:
        entry = row.entry
        if entry.is_unread:
            return ["forget"] if self.lists_recent_files else []
        if entry.state == "accepted":
            return ["orders", "undo"] if row.is_marked else ["orders"]
        if row.is_marked:
            return ["undo"]
        return {"sent": ["won", "lost"], "expired": ["won"], "declined": ["won"]}.get(entry.state, [])

    def _hover(self, index: QModelIndex) -> None:
        self._hovered = QPersistentModelIndex(index)
        self._place_buttons()

    def _place_buttons(self) -> None:
        number = (self._hovered if self._hovered.isValid() else self.currentIndex()).row()
        self._action_row = row = self.rows.record(number)
        actions = [] if row is None else self._actions_of(row)
        for action, button in self.buttons.items():
            if button.hasFocus() and action not in actions:
                self.setFocus(Qt.FocusReason.OtherFocusReason)
            button.setVisible(action in actions)
            button.setAccessibleDescription("" if row is None else _full_name(row))
        self._bar.setVisible(bool(actions))
        width = self._bar.sizeHint().width()
        self._bar.setGeometry(self.viewport().width() - width, self.rowViewportPosition(number), width, _ROW_HEIGHT)

    def _on_button(self, action: str) -> None:
        if (row := self._action_row) is not None:
            self.selectRow(self.rows.all_records().index(row))
            self.action_chosen.emit(action, row)

    def open_current(self) -> None:
        """Ask to open the selected project."""
        if (row := self.rows.record(self.currentIndex().row())) is not None:
            self.action_chosen.emit("open", row)

    def _show_menu(self, position: QPoint) -> None:
        if (row := self.rows.record(self.currentIndex().row())) is None:
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for action in ("open", "copy", *self._actions_of(row)):
            entry = menu.addAction(localise(_ACTION_TITLES[action]))
            entry.setObjectName(f"offer-{action}")
            entry.triggered.connect(lambda _=False, action=action: self.action_chosen.emit(action, row))
        menu.popup(self.viewport().mapToGlobal(position))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open the selected project on Enter, unless one of its buttons has the focus."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self.hasFocus():
            self.open_current()
        else:
            super().keyPressEvent(event)

    @guard_exceptions
    def leaveEvent(self, event: QEvent) -> None:
        """Return the buttons to the selected row."""
        self._hover(QModelIndex())
        super().leaveEvent(event)

    def updateGeometries(self) -> None:
        """Keep the buttons at the right edge."""
        super().updateGeometries()
        if hasattr(self, "_bar"):
            self._place_buttons()
