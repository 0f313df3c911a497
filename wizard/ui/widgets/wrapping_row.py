"""A row of widgets of their own widths, which continues on the next line like text."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QRect, QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel, QWidget

from wizard.ui.runtime.exception_guard import guard_exceptions


class WrappingRow(QWidget):
    """Places its widgets from the left, each in the middle of its line's height."""

    def __init__(self, widgets: Sequence[QWidget], gaps: tuple[int, int] = (8, 6)) -> None:
        super().__init__()
        self.widgets = widgets
        self._gaps = gaps
        for widget in widgets:
            widget.setParent(self)

    def show_only(self, shown: Sequence[QWidget]) -> None:
        """Place these of its widgets, and hide the others."""
        for widget in self.widgets:
            if widget not in shown:
                widget.hide()
        self.widgets = shown
        self._place_widgets()
        for widget in shown:
            widget.show()
        self.updateGeometry()

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        return max((place.bottom() + 1 for place in self._places(width)), default=0)

    def sizeHint(self) -> QSize:
        return QSize(0, max((widget.sizeHint().height() for widget in self.widgets), default=0))

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        self._place_widgets()

    def _place_widgets(self) -> None:
        for widget, place in zip(self.widgets, self._places(self.width()), strict=True):
            widget.setGeometry(place)

    def _places(self, width: int) -> list[QRect]:
        gap, line_gap = self._gaps
        lines: list[list[QRect]] = []
        left = 0
        for widget in self.widgets:
            size = _size_within(widget, width)
            if not lines or left + size.width() > width:
                lines.append([])
                left = 0
            lines[-1].append(QRect(left, 0, size.width(), size.height()))
            left += size.width() + gap
        places = []
        top = 0
        for line in lines:
            height = max(place.height() for place in line)
            places += [place.translated(0, top + (height - place.height()) // 2) for place in line]
            top += height + line_gap
        return places


def _size_within(widget: QWidget, available: int) -> QSize:
    hint = widget.sizeHint()
    if isinstance(widget, QLabel) and widget.wordWrap():
        # Its own hint would wrap the text although the line has room.
        width = min(available, widget.fontMetrics().horizontalAdvance(widget.text()) + 2)
        return QSize(width, widget.heightForWidth(width))
    return QSize(min(available, hint.width()), hint.height())
