"""Base classes of all tables: cell painting, headers and rows that fit their text.

Qt needs about 0.2 ms to paint a cell with a style sheet, mostly to shape the same text repeatedly. This module caches
the shaped text.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from math import ceil
from typing import Any, Final

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, QPoint, QPointF, QRect, QSize, Qt, QTimer
from PySide6.QtGui import (
    QAccessible,
    QAccessibleEvent,
    QFocusEvent,
    QFont,
    QFontMetrics,
    QFontMetricsF,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QPainter,
    QPen,
    QStaticText,
    QTextOption,
    QTransform,
    QWheelEvent,
)
from PySide6.QtWidgets import (
    QAbstractItemView,
    QApplication,
    QHeaderView,
    QScrollArea,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QTableView,
)
from shiboken6 import isValid

from wizard.model.values.text import MINUS
from wizard.ui import theme
from wizard.ui.models.clipboard import format_clipboard_table
from wizard.ui.models.grid import ColumnHeader
from wizard.ui.models.records import RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.widgets.scroll import ScrollPage

ROW_HEIGHT: Final = 32
ROWS_MEASURED_PER_STEP: Final = 30
"""Number of rows whose height is measured per event-loop step."""
_HORIZONTAL_PADDING: Final = 9
"""Distance between the text and the cell edge, as in the headers [px]."""
_PADDING: Final = 12
_MIN_TEXT_WIDTH: Final = 24
_MAX_CELL_CHARS: Final = 2_000
_LINE_SEPARATOR: Final = "\u2028"
"""The only line break that Qt's text layout honours."""
_MAX_CACHED_TEXTS: Final = 20_000
_SELECTED = QStyle.StateFlag.State_Selected.value
_FOCUS = QStyle.StateFlag.State_HasFocus.value
"""Plain integers, because each flag operation creates an object, which takes longer than drawing a word."""
_BACKGROUND_ROLE = Qt.ItemDataRole.BackgroundRole
_FOREGROUND_ROLE = Qt.ItemDataRole.ForegroundRole
_DISPLAY_ROLE = Qt.ItemDataRole.DisplayRole


class CellPainter(QStyledItemDelegate):
    """Paints cells with numbers right-aligned and text left-aligned, elided or wrapped as the table specifies.

    The shaped text is cached; Qt would shape it again on every paint.
    """

    def __init__(self, view: QTableView, columns: Sequence[ColumnHeader]) -> None:
        super().__init__(view)
        self._view = view
        self.numeric = [column.numeric for column in columns]
        self._font: QFont | None = None
        self._fonts: tuple[QFont, QFont]
        self._text_cache: dict[tuple[str, int, bool], QStaticText] = {}

    @guard_exceptions
    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        """Paint a cell's background, text and focus frame."""
        # Query the model directly: going through the index costs a round trip through Qt per role.
        model: Any = index.model()
        style_option: Any = option  # the type stubs lack its attributes
        rect = style_option.rect
        state = style_option.state.value
        if background := model.data(index, _BACKGROUND_ROLE):
            painter.fillRect(rect, background)
        elif state & _SELECTED:
            painter.fillRect(rect, theme.colour("accent-soft"))
        self.paint_content(painter, rect, index)
        if self._view.wordWrap() and not self._view.showGrid():
            # Rows differ in height, so separate them with a thin line.
            painter.fillRect(rect.left(), rect.bottom(), rect.width(), 1, theme.colour("hairline"))
        if state & _FOCUS:
            painter.setPen(QPen(theme.colour("focus"), 2))
            painter.drawRect(rect.adjusted(1, 1, -1, -1))

    def paint_content(self, painter: QPainter, rect: QRect, index: QModelIndex | QPersistentModelIndex) -> None:
        """Paint a cell's text."""
        model: Any = index.model()
        if text := model.data(index, _DISPLAY_ROLE):
            numeric = self.numeric[index.column()]
            static_text = self.shaped_text(text, rect.width(), numeric=numeric)
            size = static_text.size()
            x = rect.right() + 1 - _HORIZONTAL_PADDING - size.width() if numeric else rect.left() + _HORIZONTAL_PADDING
            painter.setPen(model.data(index, _FOREGROUND_ROLE) or theme.colour("ink"))
            painter.setFont(self._fonts[numeric])
            if size.height() <= rect.height():
                painter.drawStaticText(QPointF(x, rect.top() + (rect.height() - size.height()) / 2), static_text)
            else:
                # The row's height has not been measured (in very long lists it never is), so show the lines that fit.
                line = QFontMetricsF(self._fonts[numeric]).lineSpacing()
                top = _PADDING / 2
                height = ceil(top + max(1, (rect.height() - top) // line) * line)
                painter.save()
                painter.setClipRect(
                    rect.adjusted(0, 0, 0, min(0, height - rect.height())), Qt.ClipOperation.IntersectClip
                )
                painter.drawStaticText(QPointF(x, rect.top() + top), static_text)
                painter.restore()

    def content_height(self, index: QModelIndex) -> int:
        """Return the height of a cell's text at the width of its column."""
        text = index.model().data(index)
        if not text:
            return 0
        column = index.column()
        shaped = self.shaped_text(text, self._view.columnWidth(column), numeric=self.numeric[column])
        return round(shaped.size().height())

    def shaped_text(self, text: str, width: int, *, numeric: bool) -> QStaticText:
        """Return a cell's text shaped for ``width``, from the cache if possible."""
        if self._view.font() != self._font:
            self._set_font(self._view.font())
        key = (text, width, numeric)
        if key not in self._text_cache:
            if len(self._text_cache) >= _MAX_CACHED_TEXTS:
                self._text_cache.clear()
            text_width = max(width - 2 * _HORIZONTAL_PADDING, _MIN_TEXT_WIDTH)
            shape = _shape_wrapped if self._view.wordWrap() else _shape_elided
            self._text_cache[key] = shape(text[:_MAX_CELL_CHARS], text_width, self._fonts[numeric])
        return self._text_cache[key]

    def _set_font(self, font: QFont) -> None:
        self._font = font
        tabular_font = QFont(font)
        tabular_font.setFeature(QFont.Tag("tnum"), 1)
        self._fonts = font, tabular_font
        self._text_cache.clear()


def _shape_elided(text: str, width: int, font: QFont) -> QStaticText:
    """Shape text as a single line, elided if it does not fit."""
    line = QFontMetrics(font).elidedText(" ".join(text.splitlines()), Qt.TextElideMode.ElideRight, width)
    return _prepare_static_text(QStaticText(line), font, QTextOption.WrapMode.NoWrap)


def _shape_wrapped(text: str, width: int, font: QFont) -> QStaticText:
    """Shape text wrapped onto as many lines as it needs."""
    static_text = QStaticText(text.replace("\n", _LINE_SEPARATOR))
    static_text.setTextWidth(min(width, ceil(QFontMetricsF(font).horizontalAdvance(text)) + 1))
    return _prepare_static_text(static_text, font, QTextOption.WrapMode.WrapAtWordBoundaryOrAnywhere)


def _prepare_static_text(static_text: QStaticText, font: QFont, mode: QTextOption.WrapMode) -> QStaticText:
    option = QTextOption()
    option.setWrapMode(mode)
    static_text.setTextFormat(Qt.TextFormat.PlainText)
    static_text.setTextOption(option)
    static_text.prepare(QTransform(), font)
    return static_text


class RowNumberHeader(QHeaderView):
    """A row number header with a cheap size hint; Qt's own queries two hundred rows to find its width."""

    def __init__(self, view: QTableView) -> None:
        super().__init__(Qt.Orientation.Vertical, view)
        self.setSectionsClickable(True)

    def sizeHint(self) -> QSize:
        """Return the width of the longest number."""
        digits = len(str(max(self.count(), 1)))
        return QSize(self.fontMetrics().horizontalAdvance("0" * digits) + _PADDING + 2, 0)


def _clipboard_text(value: Any) -> str:
    """Return a cell's text without the typographic characters that a spreadsheet would not parse as a number."""
    return "" if value in (None, "–") else str(value).replace(MINUS, "-").replace("\u200b", "")


_Trigger = QAbstractItemView.EditTrigger
_CursorAction = QAbstractItemView.CursorAction


class TableView(QTableView):
    """A table painted by :class:`CellPainter`. The arrow keys move within the table and Tab leaves it.

    Typing replaces the value of an editable cell. F2, a double click or a click on the current cell opens the editor
    with the value fully selected.
    """

    min_row_height = ROW_HEIGHT
    handled_shortcuts: tuple[QKeySequence.StandardKey, ...] = (QKeySequence.StandardKey.Copy,)

    def __init__(self, *, numbered: bool = False) -> None:
        super().__init__()
        self._pressed_index = QPersistentModelIndex()
        # Not SelectedClicked: Qt would wait for a double click and meanwhile treat typing as a keyboard search.
        self.setEditTriggers(_Trigger.AnyKeyPressed | _Trigger.DoubleClicked | _Trigger.EditKeyPressed)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setTabKeyNavigation(False)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        if numbered:
            self.setVerticalHeader(RowNumberHeader(self))
        self.verticalHeader().setVisible(numbered)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.horizontalHeader().setHighlightSections(False)

    def keyboardSearch(self, search: str) -> None:
        """Disable keyboard search, which would move the focus so that further typing edits another row."""

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Announce the current cell to screen readers; Qt announces only the table."""
        super().focusInEvent(event)
        if QAccessible.isActive():
            QTimer.singleShot(0, self, self._announce_current_cell)

    def _announce_current_cell(self) -> None:
        if self.hasFocus() and self.currentIndex().isValid():
            self._send_cell_event(QAccessible.Event.Focus)

    def announce_in_cell(self, text: str) -> bool:
        """Send a text as the description of the current cell; return whether that was possible."""
        model = self.model()
        if not isinstance(model, RecordsModel) or not self.currentIndex().isValid():
            return False
        # The event takes the text with it, so the cell need not keep it.
        model.announcement = text
        self._send_cell_event(QAccessible.Event.DescriptionChanged)
        model.announcement = None
        return True

    def _send_cell_event(self, kind: QAccessible.Event) -> None:
        current = self.currentIndex()
        event = QAccessibleEvent(self, kind)
        # Accessible child indices include the headers.
        event.setChild((current.row() + 1) * (self.model().columnCount() + 1) + current.column() + 1)
        QAccessible.updateAccessibility(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Record a press on the cell that is already current."""
        index = self.indexAt(event.position().toPoint())
        is_current = self.hasFocus() and index == self.currentIndex() and self._is_only_selected_cell(index)
        is_plain_click = (
            event.button() == Qt.MouseButton.LeftButton and event.modifiers() == Qt.KeyboardModifier.NoModifier
        )
        self._pressed_index = QPersistentModelIndex(index if is_current and is_plain_click else QModelIndex())
        super().mousePressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Start editing immediately if the current cell was clicked again."""
        super().mouseReleaseEvent(event)
        index = self.indexAt(event.position().toPoint())
        pressed = self._pressed_index
        self._pressed_index = QPersistentModelIndex()
        if index.isValid() and pressed == index:
            self.edit(index, _Trigger.EditKeyPressed, event)

    def _is_only_selected_cell(self, index: QModelIndex) -> bool:
        ranges = self.selectionModel().selection().toList()
        return len(ranges) == 1 and ranges[0].topLeft() == ranges[0].bottomRight() == index

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll, unless the table merely passed under the pointer while the page is being scrolled."""
        page = self.parentWidget()
        while page is not None and not isinstance(page, ScrollPage):
            page = page.parentWidget()
        if page is not None and page.is_wheel_scrolling:
            event.ignore()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle copy, leave undo and redo to the window, and pass other keys to the base class."""
        if event.matches(QKeySequence.StandardKey.Copy):
            self.copy_selection()
        elif event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo):
            event.ignore()
        else:
            super().keyPressEvent(event)

    def event(self, event: QEvent) -> bool:
        """Override window shortcuts for the keys the table handles itself, such as Ctrl+C."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            event.setAccepted(any(map(event.matches, self.handled_shortcuts)))
            return event.isAccepted() or super().event(event)
        return super().event(event)

    # --- copying ----------------------------------------------------------------------------------------------------

    def selected_rows(self) -> list[int]:
        """Return the indices of the selected visible rows, in order."""
        ranges = self.selectionModel().selection().toList()
        selected = {row for cell_range in ranges for row in range(cell_range.top(), cell_range.bottom() + 1)}
        return sorted(row for row in selected if not self.isRowHidden(row))

    def selected_columns(self) -> list[int]:
        """Return the indices of the selected visible columns, in order."""
        ranges = self.selectionModel().selection().toList()
        selected = {number for cell_range in ranges for number in range(cell_range.left(), cell_range.right() + 1)}
        return sorted(number for number in selected if not self.isColumnHidden(number))

    def copy_includes_header(self) -> bool:
        """Return whether the selection consists of whole rows: several, or the table's only row."""
        header = self.horizontalHeader()
        rows = self.selected_rows()
        all_columns = len(self.selected_columns()) == header.count() - header.hiddenSectionCount()
        return all_columns and (len(rows) > 1 or self.model().rowCount() == 1)

    def copy_selection(self) -> None:
        """Copy the selected cells as displayed, in spreadsheet format; whole rows include the header row."""
        model = self.model()
        columns = self.selected_columns()
        titles = [[str(model.headerData(number, Qt.Orientation.Horizontal)) for number in columns]]
        cells = (
            [_clipboard_text(model.index(row, number).data()) for number in columns] for row in self.selected_rows()
        )
        QApplication.clipboard().setText(
            format_clipboard_table([*(titles if self.copy_includes_header() else []), *cells])
        )

    # --- navigation ---------------------------------------------------------------------------------------------------

    def moveCursor(self, action: QAbstractItemView.CursorAction, modifiers: Qt.KeyboardModifier) -> QModelIndex:
        """Move the cursor; Tab in an editor goes to the next editable cell."""
        if action not in (_CursorAction.MoveNext, _CursorAction.MovePrevious):
            return super().moveCursor(action, modifiers)
        model = self.model()
        current = self.currentIndex()
        step = 1 if action == _CursorAction.MoveNext else -1
        columns = model.columnCount()
        # Without a current cell, start just before the first one.
        position = current.row() * columns + current.column() if current.isValid() else -1
        while 0 <= (position := position + step) < model.rowCount() * columns:
            row, column = divmod(position, columns)
            if self.isRowHidden(row) or self.isColumnHidden(column):
                continue
            if model.flags(index := model.index(row, column)) & Qt.ItemFlag.ItemIsEditable:
                return index
        return current

    def select_next_record(self, is_wanted: Callable[[Any], bool], column: int) -> None:
        """Select the next row whose record is wanted. After the last row, the search goes on at the first."""
        model = self.model()
        assert isinstance(model, RecordsModel)
        start = self.currentIndex().row() + 1
        for number in (*range(start, model.rowCount()), *range(start)):
            if is_wanted(model.record(number)):
                self.setCurrentIndex(model.index(number, column))
                self.selectRow(number)
                return

    def scroll_page_to_row(self, row: int) -> None:
        """Scroll the enclosing page so that a row is visible; a table scrolls only itself."""
        page = self.parentWidget()
        while page is not None and not isinstance(page, QScrollArea):
            page = page.parentWidget()
        if page is not None and (content := page.widget()) is not None and row >= 0:
            height = self.rowHeight(row)
            centre = self.viewport().mapTo(content, QPoint(0, self.rowViewportPosition(row) + height // 2))
            page.ensureVisible(centre.x(), centre.y(), 0, height + ROW_HEIGHT)

    def fit_row_heights_in_steps(self, rows: Iterable[int]) -> WorkSteps:
        """Fit rows to their wrapped text, a few per event-loop step, deferring painting until all are done."""
        try:
            for number, row in enumerate(rows, start=1):
                if self.rowHeight(row) != (height := self._wrapped_height(row)):
                    self.setRowHeight(row, height)
                if number % ROWS_MEASURED_PER_STEP == 0:
                    self.viewport().setUpdatesEnabled(False)
                    yield
        finally:
            if isValid(self):
                self.viewport().setUpdatesEnabled(True)

    def _wrapped_height(self, row: int) -> int:
        """Return the height a row needs for its wrapped text."""
        painter = self.itemDelegate()
        model = self.model()
        assert isinstance(painter, CellPainter)
        height = self.min_row_height
        for column in range(model.columnCount()):
            if not self.isColumnHidden(column):
                height = max(height, painter.content_height(model.index(row, column)) + _PADDING)
        return height
