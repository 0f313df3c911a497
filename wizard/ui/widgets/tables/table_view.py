"""Base classes of all tables: cell painting, headers and rows that fit their text.

Qt needs about 0.2 ms to paint a cell with a style sheet, mostly to shape the same text repeatedly. This module caches
the shaped text.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from math import ceil
from typing import Any, Final

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, QPointF, QSize, Qt, QTimer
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
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QTableView,
)
from shiboken6 import isValid

from wizard.model.text import MINUS
from wizard.ui import theme
from wizard.ui.models.clip import text_of
from wizard.ui.models.grid import Titled
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.widgets.scroll import ScrollPage

ROW_HEIGHT: Final = 32
AT_ONCE: Final = 30
"""Number of rows whose height is measured per event-loop step."""
_SIDE: Final = 9
"""Distance between the text and the cell edge, as in the headers [px]."""
_AIR: Final = 12
_LEAST: Final = 24
_MOST_LETTERS: Final = 2_000
_LINE_END: Final = "\u2028"
"""The only line break that Qt's text layout honours."""
_MOST_WORDS: Final = 20_000
_SELECTED, _FOCUS = QStyle.StateFlag.State_Selected.value, QStyle.StateFlag.State_HasFocus.value
"""Plain integers, because each flag operation creates an object, which takes longer than drawing a word."""
_BACKGROUND, _FOREGROUND, _WORDS = (
    Qt.ItemDataRole.BackgroundRole,
    Qt.ItemDataRole.ForegroundRole,
    Qt.ItemDataRole.DisplayRole,
)


class CellPainter(QStyledItemDelegate):
    """Paints cells with numbers right-aligned and text left-aligned, elided or wrapped as the table specifies.

    The shaped text is cached; Qt would shape it again on every paint.
    """

    def __init__(self, view: QTableView, columns: Sequence[Titled]) -> None:
        super().__init__(view)
        self._view = view
        self.numeric = [column.numeric for column in columns]
        self._font: QFont | None = None
        self._fonts: tuple[QFont, QFont]
        self._words: dict[tuple[str, int, bool], QStaticText] = {}

    @guarded
    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        """Paint a cell's background, text and focus frame."""
        # Query the model directly: going through the index costs a round trip through Qt per role.
        model: Any = index.model()
        asked: Any = option  # the type stubs lack its attributes
        place, state = asked.rect, asked.state.value
        if ground := model.data(index, _BACKGROUND):
            painter.fillRect(place, ground)
        elif state & _SELECTED:
            painter.fillRect(place, theme.colour("accent-soft"))
        if text := model.data(index, _WORDS):
            numeric = self.numeric[index.column()]
            words = self.words(text, place.width(), numeric=numeric)
            size = words.size()
            x = place.right() + 1 - _SIDE - size.width() if numeric else place.left() + _SIDE
            painter.setPen(model.data(index, _FOREGROUND) or theme.colour("ink"))
            painter.setFont(self._fonts[numeric])
            if size.height() <= place.height():
                painter.drawStaticText(QPointF(x, place.top() + (place.height() - size.height()) / 2), words)
            else:
                # The row's height has not been measured (in very long lists it never is), so clip the text to the cell.
                painter.save()
                painter.setClipRect(place, Qt.ClipOperation.IntersectClip)
                painter.drawStaticText(QPointF(x, place.top() + _AIR / 2), words)
                painter.restore()
        if self._view.wordWrap() and not self._view.showGrid():
            # Rows differ in height, so separate them with a thin line.
            painter.fillRect(place.left(), place.bottom(), place.width(), 1, theme.colour("hairline"))
        if state & _FOCUS:
            painter.setPen(QPen(theme.colour("focus"), 2))
            painter.drawRect(place.adjusted(1, 1, -1, -1))

    def words(self, text: str, width: int, *, numeric: bool) -> QStaticText:
        """Return a cell's text shaped for ``width``, from the cache if possible."""
        if self._view.font() != self._font:
            self._take(self._view.font())
        key = (text, width, numeric)
        if key not in self._words:
            if len(self._words) >= _MOST_WORDS:
                self._words.clear()
            room = max(width - 2 * _SIDE, _LEAST)
            shape = _wrapped if self._view.wordWrap() else _cut
            self._words[key] = shape(text[:_MOST_LETTERS], room, self._fonts[numeric])
        return self._words[key]

    def _take(self, font: QFont) -> None:
        self._font = font
        figures = QFont(font)
        figures.setFeature(QFont.Tag("tnum"), 1)
        self._fonts = font, figures
        self._words.clear()


def _cut(text: str, room: int, font: QFont) -> QStaticText:
    """Shape text as a single line, elided if it does not fit."""
    line = QFontMetrics(font).elidedText(" ".join(text.splitlines()), Qt.TextElideMode.ElideRight, room)
    return _shaped(QStaticText(line), font, QTextOption.WrapMode.NoWrap)


def _wrapped(text: str, room: int, font: QFont) -> QStaticText:
    """Shape text wrapped onto as many lines as it needs."""
    made = QStaticText(text.replace("\n", _LINE_END))
    made.setTextWidth(min(room, ceil(QFontMetricsF(font).horizontalAdvance(text)) + 1))
    return _shaped(made, font, QTextOption.WrapMode.WrapAtWordBoundaryOrAnywhere)


def _shaped(words: QStaticText, font: QFont, mode: QTextOption.WrapMode) -> QStaticText:
    option = QTextOption()
    option.setWrapMode(mode)
    words.setTextFormat(Qt.TextFormat.PlainText)
    words.setTextOption(option)
    words.prepare(QTransform(), font)
    return words


class RowNumbers(QHeaderView):
    """A row number header with a cheap size hint; Qt's own queries two hundred rows to find its width."""

    def __init__(self, view: QTableView) -> None:
        super().__init__(Qt.Orientation.Vertical, view)
        self.setSectionsClickable(True)

    def sizeHint(self) -> QSize:
        """Return the width of the longest number."""
        digits = len(str(max(self.count(), 1)))
        return QSize(self.fontMetrics().horizontalAdvance("0" * digits) + _AIR + 2, 0)


def _plain(shown: Any) -> str:
    """Return a cell's text without the typographic characters that a spreadsheet would not parse as a number."""
    return "" if shown in (None, "–") else str(shown).replace(MINUS, "-").replace("\u200b", "")


_Trigger = QAbstractItemView.EditTrigger
_Move = QAbstractItemView.CursorAction


class TableView(QTableView):
    """A table painted by :class:`CellPainter`. The arrow keys move within the table and Tab leaves it.

    Typing replaces the value of an editable cell. F2, a double click or a click on the current cell opens the editor
    with the value fully selected.
    """

    own_keys: tuple[QKeySequence.StandardKey, ...] = (QKeySequence.StandardKey.Copy,)

    def __init__(self, *, numbered: bool = False) -> None:
        super().__init__()
        self._pressed = QPersistentModelIndex()
        # Not SelectedClicked: Qt would wait for a double click and meanwhile treat typing as a keyboard search.
        self.setEditTriggers(_Trigger.AnyKeyPressed | _Trigger.DoubleClicked | _Trigger.EditKeyPressed)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setTabKeyNavigation(False)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        if numbered:
            self.setVerticalHeader(RowNumbers(self))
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
            QTimer.singleShot(0, self, self._tell_cell)

    def _tell_cell(self) -> None:
        at = self.currentIndex()
        if self.hasFocus() and at.isValid():
            # Accessible child indices include the headers.
            told = QAccessibleEvent(self, QAccessible.Event.Focus)
            told.setChild((at.row() + 1) * (self.model().columnCount() + 1) + at.column() + 1)
            QAccessible.updateAccessibility(told)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Record a press on the cell that is already current."""
        at = self.indexAt(event.position().toPoint())
        again = self.hasFocus() and at == self.currentIndex() and self._alone(at)
        plain = event.button() == Qt.MouseButton.LeftButton and event.modifiers() == Qt.KeyboardModifier.NoModifier
        self._pressed = QPersistentModelIndex(at if again and plain else QModelIndex())
        super().mousePressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Start editing immediately if the current cell was clicked again."""
        super().mouseReleaseEvent(event)
        at, pressed = self.indexAt(event.position().toPoint()), self._pressed
        self._pressed = QPersistentModelIndex()
        if at.isValid() and pressed == at:
            self.edit(at, _Trigger.EditKeyPressed, event)

    def _alone(self, at: QModelIndex) -> bool:
        ranges = self.selectionModel().selection().toList()
        return len(ranges) == 1 and ranges[0].topLeft() == ranges[0].bottomRight() == at

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll, unless the table merely passed under the pointer while the page is being scrolled."""
        page = self.parentWidget()
        while page is not None and not isinstance(page, ScrollPage):
            page = page.parentWidget()
        if page is not None and page.turning:
            event.ignore()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle copy, leave undo and redo to the window, and pass other keys to the base class."""
        if event.matches(QKeySequence.StandardKey.Copy):
            self.copy()
        elif event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo):
            event.ignore()
        else:
            super().keyPressEvent(event)

    def event(self, event: QEvent) -> bool:
        """Override window shortcuts for the keys the table handles itself, such as Ctrl+C."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            event.setAccepted(any(map(event.matches, self.own_keys)))
            return event.isAccepted() or super().event(event)
        return super().event(event)

    # --- copying ----------------------------------------------------------------------------------------------------

    def rows(self) -> list[int]:
        """Return the indices of the selected visible rows, in order."""
        ranges = self.selectionModel().selection().toList()
        chosen = {row for part in ranges for row in range(part.top(), part.bottom() + 1)}
        return sorted(row for row in chosen if not self.isRowHidden(row))

    def columns(self) -> list[int]:
        """Return the indices of the selected visible columns, in order."""
        ranges = self.selectionModel().selection().toList()
        chosen = {number for part in ranges for number in range(part.left(), part.right() + 1)}
        return sorted(number for number in chosen if not self.isColumnHidden(number))

    def copies_headings(self) -> bool:
        """Return whether the selection consists of whole rows: several, or the table's only row."""
        header, rows = self.horizontalHeader(), self.rows()
        whole = len(self.columns()) == header.count() - header.hiddenSectionCount()
        return whole and (len(rows) > 1 or self.model().rowCount() == 1)

    def copy(self) -> None:
        """Copy the selected cells as displayed, in spreadsheet format; whole rows include the header row."""
        model, columns = self.model(), self.columns()
        titles = [[str(model.headerData(number, Qt.Orientation.Horizontal)) for number in columns]]
        cells = ([_plain(model.index(row, number).data()) for number in columns] for row in self.rows())
        QApplication.clipboard().setText(text_of([*(titles if self.copies_headings() else []), *cells]))

    # --- navigation ---------------------------------------------------------------------------------------------------

    def moveCursor(self, action: QAbstractItemView.CursorAction, modifiers: Qt.KeyboardModifier) -> QModelIndex:
        """Move the cursor; Tab in an editor goes to the next editable cell."""
        if action not in (_Move.MoveNext, _Move.MovePrevious):
            return super().moveCursor(action, modifiers)
        model, at, step = self.model(), self.currentIndex(), 1 if action == _Move.MoveNext else -1
        columns = model.columnCount()
        # Without a current cell, start just before the first one.
        place = at.row() * columns + at.column() if at.isValid() else -1
        while 0 <= (place := place + step) < model.rowCount() * columns:
            row, column = divmod(place, columns)
            if self.isRowHidden(row) or self.isColumnHidden(column):
                continue
            if model.flags(found := model.index(row, column)) & Qt.ItemFlag.ItemIsEditable:
                return found
        return at

    def wrapping(self, rows: Iterable[int]) -> Steps:
        """Fit rows to their wrapped text, a few per event-loop step, deferring painting until all are done."""
        try:
            for number, row in enumerate(rows, start=1):
                if self.rowHeight(row) != (high := self._wrapped_height(row)):
                    self.setRowHeight(row, high)
                if number % AT_ONCE == 0:
                    self.viewport().setUpdatesEnabled(False)
                    yield
        finally:
            if isValid(self):
                self.viewport().setUpdatesEnabled(True)

    def _wrapped_height(self, row: int) -> int:
        """Return the height a row needs for its wrapped text."""
        painter, model = self.itemDelegate(), self.model()
        assert isinstance(painter, CellPainter)
        high = ROW_HEIGHT
        for column in range(model.columnCount()):
            text = model.data(model.index(row, column))
            if text and not self.isColumnHidden(column):
                words = painter.words(text, self.columnWidth(column), numeric=painter.numeric[column])
                high = max(high, round(words.size().height()) + _AIR)
        return high
