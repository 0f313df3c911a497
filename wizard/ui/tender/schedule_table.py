"""The buyer's positions in their order, each with a box for the blocks of the bid, its unit price and its amount."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from decimal import Decimal
from fractions import Fraction
from typing import Any, Final, NamedTuple

from PySide6.QtCore import QModelIndex, QPoint, QPointF, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QFont, QKeyEvent, QMouseEvent, QPainter, QPen, QResizeEvent
from PySide6.QtWidgets import QAbstractItemView, QLineEdit, QWidget

from wizard.model.values.money import to_cents
from wizard.model.values.text import Text
from wizard.tender.schedule.checks import describe_contents, describe_problem
from wizard.tender.schedule.form import PositionKey
from wizard.tender.schedule.pricing import PricedPosition, PricedSchedule
from wizard.ui import theme
from wizard.ui.models.grid import AnyModelIndex
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import StepScheduler
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.tables.table_view import CellPainter, TableView

NUMBER, TEXT, QUANTITY, CONTENTS, PRICE, AMOUNT = range(6)
_BOX_HEIGHT: Final = 28
_BOX_MARGIN: Final = 5
_CONTENTS_SHARE: Final = 0.5
_MENU_KEYS: Final = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space, Qt.Key.Key_F4)


class SumRow(NamedTuple):
    """A heading, or a total."""

    label: str
    amount: str = ""


ScheduleRow = PricedPosition | SumRow


def format_money(amount: Decimal | Fraction) -> str:
    return current_language().number(to_cents(amount), fixed=True)


def _format_quantity(row: PricedPosition) -> str:
    quantity = row.position.quantity
    return f"{'' if quantity is None else current_language().number(quantity)} {row.position.unit_words}".strip()


def _format_prices(row: PricedPosition) -> str:
    """Return a line for each kind of price. Numbered years with the same price share one."""
    patterns = {"year": Text("{price} a year"), "one year": Text("{price} a year"), "month": Text("{price} a month")}
    lines = (
        patterns.get(price.cell.period, Text("{price}")).filled(price=format_money(price.price)) for price in row.prices
    )
    if row.state == "no-charge":
        return format_money(Decimal(0))
    return "\n".join(dict.fromkeys(map(localise, lines)))


def _column(
    title: Text, cell: Callable[[PricedPosition], str], width: int, *, numeric: bool = False
) -> RecordColumn[ScheduleRow]:
    return RecordColumn(title, lambda row: "" if isinstance(row, SumRow) else cell(row), width, numeric)


def _format_amount(row: ScheduleRow) -> str:
    if isinstance(row, SumRow):
        return row.amount
    return format_money(row.amount) if row.prices else "–"


_COLUMNS: Final = (
    _column(Text("No."), lambda row: row.position.number, 52),
    RecordColumn[ScheduleRow](
        Text("The buyer’s position"), lambda row: row.label if isinstance(row, SumRow) else row.position.text
    ),
    _column(Text("Quantity"), _format_quantity, 104, numeric=True),
    _column(Text("From your bid"), lambda row: localise(describe_contents(row)), 300),
    _column(Text("Unit price"), _format_prices, 124, numeric=True),
    RecordColumn[ScheduleRow](Text("Amount"), _format_amount, 108, numeric=True),
)


def _table_rows(schedule: PricedSchedule) -> Iterator[ScheduleRow]:
    counted = [row for row in schedule.rows if not row.position.is_option]
    sheets = dict.fromkeys(row.position.sheet for row in counted)
    for sheet in sheets:
        rows = [row for row in counted if row.position.sheet == sheet]
        yield from rows
        if len(sheets) > 1:
            yield SumRow(sheet, format_money(sum((row.amount for row in rows), Fraction(0))))
    yield SumRow(tr("Total of the schedule, net"), format_money(schedule.total))
    if options := [row for row in schedule.rows if row.position.is_option]:
        yield SumRow(tr("Options, which the buyer’s total leaves out"))
        yield from options


class _ScheduleModel(RecordsModel[ScheduleRow]):
    price_entered = Signal(object, str)

    typed_price: Callable[[PricedPosition], str | None] = staticmethod(lambda row: None)
    """Returns the text to edit, or None if a position takes no typed price."""

    def update_rows(self, rows: list[ScheduleRow]) -> None:
        self._records = tuple(rows)
        self.dataChanged.emit(self.index(0, CONTENTS), self.index(len(rows) - 1, AMOUNT))

    def flags(self, index: AnyModelIndex) -> Qt.ItemFlag:
        """Let the arrow keys skip the totals."""
        row = self.record(index.row())
        if not isinstance(row, PricedPosition):
            return Qt.ItemFlag.NoItemFlags
        flags = super().flags(index)
        is_editable = index.column() == PRICE and self.typed_price(row) is not None
        return flags | Qt.ItemFlag.ItemIsEditable if is_editable else flags

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        row = self.record(index.row())
        if not isinstance(row, PricedPosition):
            return super().data(index, role)
        if role == Qt.ItemDataRole.EditRole:
            return self.typed_price(row) or ""
        if role == Qt.ItemDataRole.BackgroundRole and row.is_open:
            return theme.colour("amber-soft")
        if role == Qt.ItemDataRole.ForegroundRole and index.column() == NUMBER:
            return theme.colour("quiet")
        if role == Qt.ItemDataRole.AccessibleTextRole and index.column() == CONTENTS:
            return f"{super().data(index)}. {localise(describe_problem(row))}"
        return super().data(index, role)

    def setData(self, index: AnyModelIndex, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        if role != Qt.ItemDataRole.EditRole:
            return False
        if value != self.data(index, role):
            self.price_entered.emit(self.record(index.row()), str(value))
        return True


def _box_of(rect: QRect, row: PricedPosition) -> QRect:
    """Return the frame of a cell's box. In a row with a problem it is at the top, above the reason."""
    top = rect.top() + (_BOX_MARGIN if describe_problem(row) else (rect.height() - _BOX_HEIGHT) // 2)
    return QRect(rect.left() + _BOX_MARGIN, top, rect.width() - 2 * _BOX_MARGIN, _BOX_HEIGHT)


def _draw_text(
    painter: QPainter, area: QRect, text: str, colour: str, *, is_bold: bool = False, is_number: bool = False
) -> None:
    painter.setFont(
        theme.font(theme.BASE_PIXELS, QFont.Weight.DemiBold if is_bold else QFont.Weight.Normal, tabular=is_number)
    )
    painter.setPen(theme.colour(colour))
    line = painter.fontMetrics().elidedText(text[:500], Qt.TextElideMode.ElideRight, area.width())
    side = Qt.AlignmentFlag.AlignRight if is_number else Qt.AlignmentFlag.AlignLeft
    painter.drawText(area, Qt.AlignmentFlag.AlignVCenter | side, line)


def _draw_box(painter: QPainter, box: QRect, *, has_arrow: bool) -> None:
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setPen(theme.colour("line"))
    painter.setBrush(theme.colour("raised"))
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6)
    if has_arrow:
        tip = QPointF(box.right() - 15, box.center().y() + 3.5)
        painter.setPen(QPen(theme.colour("quiet"), 1.5))
        painter.drawPolyline([tip + QPointF(-4.5, -4.5), tip, tip + QPointF(4.5, -4.5)])
    painter.restore()


class _SchedulePainter(CellPainter):
    def paint_content(self, painter: QPainter, rect: QRect, index: AnyModelIndex) -> None:
        model: Any = index.model()
        row = model.record(index.row())
        text = model.data(index)
        inner = rect.adjusted(9, 0, -9, 0)
        if isinstance(row, SumRow):
            colour = "ink" if row.amount else "quiet"
            _draw_text(painter, inner, text, colour, is_bold=bool(row.amount), is_number=index.column() == AMOUNT)
        elif index.column() == CONTENTS:
            self._paint_contents(painter, rect, row, text)
        elif index.column() == PRICE and model.typed_price(row) is not None:
            box = _box_of(rect, row)
            _draw_box(painter, box, has_arrow=False)
            _draw_text(painter, box.adjusted(4, 0, -4, 0), text.partition("\n")[0], "ink", is_number=True)
        elif index.column() == AMOUNT:
            is_counted = bool(row.prices) and not row.position.is_option
            _draw_text(painter, inner, text, "ink" if is_counted else "quiet", is_bold=is_counted, is_number=True)
        else:
            super().paint_content(painter, rect, index)

    def _paint_contents(self, painter: QPainter, rect: QRect, row: PricedPosition, text: str) -> None:
        box = _box_of(rect, row)
        _draw_box(painter, box, has_arrow=True)
        _draw_text(painter, box.adjusted(10, 0, -26, 0), text, "amber" if row.state == "open" else "ink")
        if describe_problem(row) is not None:
            painter.setPen(theme.colour("amber"))
            painter.drawStaticText(rect.left() + 9, box.bottom() + 4, self._shaped_problem(row, rect.width()))

    def _shaped_problem(self, row: PricedPosition, width: int) -> Any:
        return self.shaped_text(localise(describe_problem(row)), width, numeric=False)

    def content_height(self, index: QModelIndex) -> int:
        model: Any = index.model()
        row = model.record(index.row())
        if isinstance(row, SumRow) or index.column() == AMOUNT:
            return 0
        if index.column() != CONTENTS:
            return super().content_height(index)
        if describe_problem(row) is None:
            return 0
        return int(_BOX_HEIGHT + 2 + self._shaped_problem(row, self._view.columnWidth(CONTENTS)).size().height())

    def setEditorData(self, editor: QWidget, index: AnyModelIndex) -> None:
        """Keep what is being typed when a new result arrives."""
        if not (isinstance(editor, QLineEdit) and editor.isModified()):
            super().setEditorData(editor, index)

    def updateEditorGeometry(self, editor: QWidget, option: Any, index: AnyModelIndex) -> None:
        model: Any = index.model()
        editor.setAccessibleName(tr("Unit price"))
        editor.setGeometry(_box_of(option.rect, model.record(index.row())))


class ScheduleTable(TableView):
    """Enter, Space or a click on a row's box asks for its menu. A digit starts its price."""

    menu_requested = Signal(object, QPoint)
    min_row_height = 38

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("price-schedule")
        self.setAccessibleName(tr("Price schedule"))
        self.setAccessibleDescription(tr("Enter chooses what a position includes. To add an item, enter its price."))
        self.rows = _ScheduleModel(_COLUMNS, self)
        self._schedule: PricedSchedule | None = None
        self._scheduler = StepScheduler(self)
        self.setModel(self.rows)
        self.setItemDelegate(_SchedulePainter(self, _COLUMNS))
        self.setEditTriggers(QAbstractItemView.EditTrigger.EditKeyPressed)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setShowGrid(False)
        self.setWordWrap(True)
        for number, column in enumerate(_COLUMNS):
            self.setColumnWidth(number, column.width)

    @property
    def current(self) -> PricedPosition | None:
        row = self.rows.record(self.currentIndex().row())
        return row if isinstance(row, PricedPosition) else None

    def show_schedule(self, schedule: PricedSchedule) -> None:
        """Show a schedule. A new form starts at its first open position."""
        earlier = self._schedule
        self._schedule = schedule
        if earlier is schedule:
            return
        rows = list(_table_rows(schedule))
        is_same_file = earlier is not None and earlier.form.positions is schedule.form.positions
        if earlier is not None and is_same_file and _row_order(earlier) == _row_order(schedule):
            before = self.rows.all_records()
            self.rows.update_rows(rows)
            changed = [number for number, row in enumerate(rows) if _height_key(row) != _height_key(before[number])]
            if self._scheduler.busy:
                self._fit()
            else:
                self._scheduler.run(self.fit_row_heights_in_steps(changed))
            return
        selected = self.current if is_same_file else None
        self.rows.set_records(rows)
        self.clearSpans()
        for number, row in enumerate(rows):
            if isinstance(row, SumRow):
                self.setSpan(number, TEXT, 1, AMOUNT - TEXT)
        longest = max((row.position.number for row in schedule.rows), key=len, default="")
        self.setColumnWidth(NUMBER, min(max(self.fontMetrics().horizontalAdvance(longest) + 26, 48), 140))
        self._fit()
        if selected is not None:  # A position that has become an option stays selected in its new place.
            self.select_where(lambda row: row.position.key == selected.position.key)
        if self.current is None:
            self.select_where(lambda row: row.is_open)
        if self.current is None:
            self.select_where(lambda row: True)

    def select_where(self, is_wanted: Callable[[PricedPosition], bool]) -> None:
        """Select the next such position. After the last row, the search goes on at the first."""
        self.select_next_record(lambda row: isinstance(row, PricedPosition) and is_wanted(row), CONTENTS)

    def _request_menu(self) -> None:
        if (row := self.current) is not None:
            box = _box_of(self.visualRect(self.currentIndex().siblingAtColumn(CONTENTS)), row)
            self.menu_requested.emit(row, self.viewport().mapToGlobal(box.bottomLeft()))

    def _edit_price(self, event: QKeyEvent | None) -> None:
        index = self.currentIndex().siblingAtColumn(PRICE)
        if not self.rows.flags(index) & Qt.ItemFlag.ItemIsEditable:
            return
        self.setCurrentIndex(index)
        self.edit(index)
        if event is not None and isinstance(editor := self.indexWidget(index), QLineEdit):
            editor.clear()
            editor.insert(event.text())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if self.state() == QAbstractItemView.State.EditingState:
            super().keyPressEvent(event)
        elif event.key() in _MENU_KEYS:
            self._request_menu()
        elif event.text().isdigit():
            self._edit_price(event)
        elif event.key() == Qt.Key.Key_F2:
            self._edit_price(None)
        else:
            super().keyPressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        index = self.indexAt(event.position().toPoint())
        if event.button() != Qt.MouseButton.LeftButton or index.row() != self.currentIndex().row():
            return
        if index.column() == CONTENTS:
            self._request_menu()
        elif index.column() == PRICE and self.state() != QAbstractItemView.State.EditingState:
            self._edit_price(None)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width():
            self._fit()

    def _fit(self) -> None:
        free = self.viewport().width() - sum(map(self.columnWidth, (NUMBER, QUANTITY, PRICE, AMOUNT)))
        self.setColumnWidth(CONTENTS, max(round(free * _CONTENTS_SHARE), 170))
        self.setColumnWidth(TEXT, max(free - self.columnWidth(CONTENTS), 150))
        self._scheduler.run(self.fit_row_heights_in_steps(range(self.rows.rowCount())))


def _row_order(schedule: PricedSchedule) -> list[tuple[PositionKey, bool]]:
    return [(row.position.key, row.position.is_option) for row in schedule.rows]


def _height_key(row: ScheduleRow) -> object:
    """Return what the height of a row depends on, beyond the buyer's texts."""
    return (describe_problem(row), len(row.prices)) if isinstance(row, PricedPosition) else None
