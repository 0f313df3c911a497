"""What every table of the window has in common: how its cells are drawn, its heads, and rows as high as their words.

Qt takes a fifth of a millisecond for a cell that follows a style sheet, most of it to shape the same few words again
and again: here they are kept.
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
"""Rows whose words one turn of the event loop measures."""
_SIDE: Final = 9
"""Distance of words from the edge of their cell, as in the heads [px]."""
_AIR: Final = 12
_LEAST: Final = 24
_MOST_LETTERS: Final = 2_000
_LINE_END: Final = "\u2028"
"""What ends a line for Qt's layout of text; it passes over others."""
_MOST_WORDS: Final = 20_000
_SELECTED, _FOCUS = QStyle.StateFlag.State_Selected.value, QStyle.StateFlag.State_HasFocus.value
"""As numbers: each operation on flags makes a new one, which takes longer than to draw a word."""
_BACKGROUND, _FOREGROUND, _WORDS = (
    Qt.ItemDataRole.BackgroundRole,
    Qt.ItemDataRole.ForegroundRole,
    Qt.ItemDataRole.DisplayRole,
)


class CellPainter(QStyledItemDelegate):
    """Draws cells: figures at the right, words at the left, in one line or wrapped as the table is.

    It keeps the shapes of their words, which Qt makes anew with each drawing.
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
        """Draw a cell: its ground, its words, and a frame while it has the focus."""
        # Asked directly: through the index each answer would go to Qt and back.
        model: Any = index.model()
        asked: Any = option  # the published types lack what it holds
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
                # The row is not measured yet, or never, as in a very long list: its words stay in it.
                painter.save()
                painter.setClipRect(place, Qt.ClipOperation.IntersectClip)
                painter.drawStaticText(QPointF(x, place.top() + _AIR / 2), words)
                painter.restore()
        if self._view.wordWrap() and not self._view.showGrid():
            # Rows differ in height: a hairline says where each ends.
            painter.fillRect(place.left(), place.bottom(), place.width(), 1, theme.colour("hairline"))
        if state & _FOCUS:
            painter.setPen(QPen(theme.colour("focus"), 2))
            painter.drawRect(place.adjusted(1, 1, -1, -1))

    def words(self, text: str, width: int, *, numeric: bool) -> QStaticText:
        """Return the words of a cell as they fit into its width."""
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
    """Return words in one line; what does not fit ends in an ellipsis."""
    line = QFontMetrics(font).elidedText(" ".join(text.splitlines()), Qt.TextElideMode.ElideRight, room)
    return _shaped(QStaticText(line), font, QTextOption.WrapMode.NoWrap)


def _wrapped(text: str, room: int, font: QFont) -> QStaticText:
    """Return words in as many lines as they need."""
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
    """The numbers of the rows. To know how wide it is, Qt would ask for two hundred of them."""

    def __init__(self, view: QTableView) -> None:
        super().__init__(Qt.Orientation.Vertical, view)
        self.setSectionsClickable(True)

    def sizeHint(self) -> QSize:
        """Return the width of the longest number."""
        digits = len(str(max(self.count(), 1)))
        return QSize(self.fontMetrics().horizontalAdvance("0" * digits) + _AIR + 2, 0)


def _plain(shown: Any) -> str:
    """Return what a cell shows without the signs of print, which a spreadsheet takes for words."""
    return "" if shown in (None, "–") else str(shown).replace(MINUS, "-").replace("\u200b", "")


_Trigger = QAbstractItemView.EditTrigger
_Move = QAbstractItemView.CursorAction


class TableView(QTableView):
    """A table whose cells are drawn by :class:`CellPainter`. Tab leaves it, the arrow keys move in it.

    A cell that can be edited is replaced by what is typed. F2, a double click and a click on the cell that has the
    focus already begin with its value, selected as a whole.
    """

    own_keys: tuple[QKeySequence.StandardKey, ...] = (QKeySequence.StandardKey.Copy,)

    def __init__(self, *, numbered: bool = False) -> None:
        super().__init__()
        self._pressed = QPersistentModelIndex()
        # Not SelectedClicked: Qt would wait for a double click, and search for what is typed until then.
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
        """Stay where the focus is: a search for what is typed would have the next letters change another row."""

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Tell a screen reader which cell has the keyboard now: Qt tells of the table alone."""
        super().focusInEvent(event)
        if QAccessible.isActive():
            QTimer.singleShot(0, self, self._tell_cell)

    def _tell_cell(self) -> None:
        at = self.currentIndex()
        if self.hasFocus() and at.isValid():
            # Readers count the heads, too.
            told = QAccessibleEvent(self, QAccessible.Event.Focus)
            told.setChild((at.row() + 1) * (self.model().columnCount() + 1) + at.column() + 1)
            QAccessible.updateAccessibility(told)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Note a click on the cell that has the focus already."""
        at = self.indexAt(event.position().toPoint())
        again = self.hasFocus() and at == self.currentIndex() and self._alone(at)
        plain = event.button() == Qt.MouseButton.LeftButton and event.modifiers() == Qt.KeyboardModifier.NoModifier
        self._pressed = QPersistentModelIndex(at if again and plain else QModelIndex())
        super().mousePressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Edit the cell that was clicked again, at once."""
        super().mouseReleaseEvent(event)
        at, pressed = self.indexAt(event.position().toPoint()), self._pressed
        self._pressed = QPersistentModelIndex()
        if at.isValid() and pressed == at:
            self.edit(at, _Trigger.EditKeyPressed, event)

    def _alone(self, at: QModelIndex) -> bool:
        """Whether a cell is the only one that is selected."""
        ranges = self.selectionModel().selection().toList()
        return len(ranges) == 1 and ranges[0].topLeft() == ranges[0].bottomRight() == at

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll, unless the page is being scrolled and the table only came under the pointer."""
        page = self.parentWidget()
        while page is not None and not isinstance(page, ScrollPage):
            page = page.parentWidget()
        if page is not None and page.turning:
            event.ignore()
        else:
            super().wheelEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Copy cells; leave undo to the window. Everything else edits or moves."""
        if event.matches(QKeySequence.StandardKey.Copy):
            self.copy()
        elif event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo):
            event.ignore()
        else:
            super().keyPressEvent(event)

    def event(self, event: QEvent) -> bool:
        """Ctrl+C, and whatever else a table does itself, belongs to it while it has the focus."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            event.setAccepted(any(map(event.matches, self.own_keys)))
            return event.isAccepted() or super().event(event)
        return super().event(event)

    # --- copying ----------------------------------------------------------------------------------------------------

    def rows(self) -> list[int]:
        """Return the selected rows that are shown, in order."""
        ranges = self.selectionModel().selection().toList()
        chosen = {row for part in ranges for row in range(part.top(), part.bottom() + 1)}
        return sorted(row for row in chosen if not self.isRowHidden(row))

    def columns(self) -> list[int]:
        """Return the selected columns that are shown, in order."""
        ranges = self.selectionModel().selection().toList()
        chosen = {number for part in ranges for number in range(part.left(), part.right() + 1)}
        return sorted(number for number in chosen if not self.isColumnHidden(number))

    def copies_headings(self) -> bool:
        """Whether what is selected is a table of its own: whole rows, more than one of them or all there are."""
        header, rows = self.horizontalHeader(), self.rows()
        whole = len(self.columns()) == header.count() - header.hiddenSectionCount()
        return whole and (len(rows) > 1 or self.model().rowCount() == 1)

    def copy(self) -> None:
        """Copy the selected cells as they are shown, for a spreadsheet; whole rows take the headings with them."""
        model, columns = self.model(), self.columns()
        titles = [[str(model.headerData(number, Qt.Orientation.Horizontal)) for number in columns]]
        cells = ([_plain(model.index(row, number).data()) for number in columns] for row in self.rows())
        QApplication.clipboard().setText(text_of([*(titles if self.copies_headings() else []), *cells]))

    # --- moving -----------------------------------------------------------------------------------------------------

    def moveCursor(self, action: QAbstractItemView.CursorAction, modifiers: Qt.KeyboardModifier) -> QModelIndex:
        """Go from one cell to another; Tab in an editor leads to the next cell that can be edited."""
        if action not in (_Move.MoveNext, _Move.MovePrevious):
            return super().moveCursor(action, modifiers)
        model, at, step = self.model(), self.currentIndex(), 1 if action == _Move.MoveNext else -1
        columns = model.columnCount()
        # Who comes into the table for the first time begins before its first cell.
        place = at.row() * columns + at.column() if at.isValid() else -1
        while 0 <= (place := place + step) < model.rowCount() * columns:
            row, column = divmod(place, columns)
            if self.isRowHidden(row) or self.isColumnHidden(column):
                continue
            if model.flags(found := model.index(row, column)) & Qt.ItemFlag.ItemIsEditable:
                return found
        return at

    def wrapping(self, rows: Iterable[int]) -> Steps:
        """Make rows as high as their words, some in a turn; nothing is drawn before all have their height."""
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
        """Return how high a row must be for all its words."""
        painter, model = self.itemDelegate(), self.model()
        assert isinstance(painter, CellPainter)
        high = ROW_HEIGHT
        for column in range(model.columnCount()):
            text = model.data(model.index(row, column))
            if text and not self.isColumnHidden(column):
                words = painter.words(text, self.columnWidth(column), numeric=painter.numeric[column])
                high = max(high, round(words.size().height()) + _AIR)
        return high
