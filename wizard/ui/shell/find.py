"""Find in page: focuses a table's filter if one is visible, otherwise searches the page's text."""

from __future__ import annotations

from collections.abc import Iterator
from typing import cast

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QComboBox,
    QHBoxLayout,
    QLabel,
    QLineEdit,
    QRubberBand,
    QScrollArea,
    QTableView,
    QWidget,
)
from shiboken6 import isValid

from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import button, label
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.tables.row_filter import RowFilter

Place = tuple[QWidget, QRect]


class FindBar(QWidget):
    """A search field; Enter goes to the next match."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("footer")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._page: QWidget | None = None
        self._from: QWidget | None = None
        self._mark: QRubberBand | None = None
        self._at = -1
        row = QHBoxLayout(self)
        row.setContentsMargins(24, 6, 24, 6)
        self.line = Line()
        self.line.setPlaceholderText(tr("Find on this page"))
        self.line.setAccessibleName(tr("Find on this page"))
        self.line.textChanged.connect(self._on_typed)
        self.line.returnPressed.connect(self.find_next)
        self.said = label("", "caption")
        close = button(tr("Close"), name="close-find")
        close.clicked.connect(self.close_search)
        for widget, stretch in ((self.line, 1), (self.said, 0), (close, 0)):
            row.addWidget(widget, stretch)
        self.hide()

    def search_in(self, page: QWidget) -> None:
        """Start a search in a page."""
        filters = cast("list[RowFilter]", page.findChildren(RowFilter))
        for rows in filters:
            if rows.isVisible() and not rows.visibleRegion().isEmpty():
                rows.line.setFocus(Qt.FocusReason.ShortcutFocusReason)
                rows.line.selectAll()
                return
        self._page = page
        if not self.isVisible():
            self._from = self.window().focusWidget()
        self.show()
        self.line.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.line.selectAll()

    def find_next(self) -> None:
        """Highlight the next match."""
        self._unmark()
        words = self.line.text().strip().casefold()
        found = list(_places(self._page, words)) if self._page is not None and words else []
        self.said.setText(tr("not found") if words and not found else "")
        if not found or self._page is None:
            return
        self._at = (self._at + 1) % len(found)
        self.said.setText(tr("{n} of {all}", n=self._at + 1, all=len(found)))
        widget, area = found[self._at]
        if isinstance(self._page, QScrollArea):
            self._page.ensureWidgetVisible(widget)
        self._mark = QRubberBand(QRubberBand.Shape.Rectangle, widget)
        self._mark.setGeometry(area)
        self._mark.show()

    def close_search(self) -> None:
        """Close the bar and restore the previous focus."""
        self._unmark()
        self.hide()
        if self._from is not None and isValid(self._from):
            self._from.setFocus(Qt.FocusReason.OtherFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close with Esc."""
        if event.key() == Qt.Key.Key_Escape:
            self.close_search()
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)

    def _on_typed(self) -> None:
        self._at = -1
        self.find_next()

    def _unmark(self) -> None:
        if self._mark is not None:
            self._mark.hide()
            self._mark.deleteLater()
            self._mark = None


def _places(page: QWidget, words: str) -> Iterator[Place]:
    """Yield the visible matches from top to bottom."""
    seen = [widget for widget in cast("list[QWidget]", page.findChildren(QWidget)) if widget.isVisible()]

    def height(place: Place) -> tuple[int, int]:
        at = place[0].mapTo(page, place[1].topLeft())
        return at.y(), at.x()

    yield from sorted((place for widget in seen for place in _in(widget, words)), key=height)


def _in(widget: QWidget, words: str) -> Iterator[Place]:
    if isinstance(widget, QTableView):
        model = widget.model()
        for column in range(model.columnCount()):
            first = model.index(0, column)
            for index in model.match(first, Qt.ItemDataRole.DisplayRole, words, -1, Qt.MatchFlag.MatchContains):
                yield widget.viewport(), widget.visualRect(index)
        return
    text = ""
    if isinstance(widget, QLabel | QAbstractButton | QLineEdit):
        text = widget.text()
    elif isinstance(widget, QComboBox):
        text = widget.currentText()
    if words in text.replace("&", "").casefold():
        yield widget, widget.rect()
