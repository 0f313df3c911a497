"""What scrolls up and down, as wide as its place or as words are read well."""

from __future__ import annotations

from time import monotonic
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QAccessible, QWheelEvent
from PySide6.QtWidgets import QFrame, QScrollArea, QWidget

from wizard.ui.text.screen_reader import read_as
from wizard.ui.widgets.base import there

_PAUSE: Final = 0.4
"""Seconds without a turn of the wheel after which it is about something else."""

if TYPE_CHECKING:
    _ReadAsWidget = QScrollArea
else:
    _ReadAsWidget = type("QWidget", (QScrollArea,), {})


class ScrollArea(_ReadAsWidget):
    """Stands wherever Qt's own would: that one ends the program when a screen reader asks for a bar that has gone.

    A reader counts the parts, then asks for each. ``QAccessibleAbstractScrollArea::child`` knows only the bars that are
    seen and does not check the number; the interface of a plain widget does. Qt chooses by the names of the classes,
    hence the name of the base. An interface that is registered is lost when PySide adds a slot to the object, and a
    factory in Python is handed every widget, even half made.
    """


class ScrollPage(ScrollArea):
    """A page that scrolls. Its bar keeps its place: nothing moves aside when there is more than fits.

    Nothing on a page fills its own ground: Qt draws an opaque part by itself, and then all in it again.
    """

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("scroll")
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setWidgetResizable(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.verticalScrollBar().rangeChanged.connect(self._on_range)
        self.verticalScrollBar().setEnabled(False)
        self._turned = 0.0

    @property
    def turning(self) -> bool:
        """Whether the wheel is scrolling the page now."""
        return monotonic() - self._turned < _PAUSE

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll, and go on with it whatever comes under the pointer."""
        super().wheelEvent(event)
        self._turned = monotonic()

    def setWidget(self, widget: QWidget) -> None:
        """Show what scrolls, on the ground of the page: Qt draws a part that fills its own twice with all in it."""
        # Orca passes over a part without a role, and reads all labels of a panel. Of this one it says the name.
        read_as(widget, QAccessible.Role.LayeredPane)
        widget.setAccessibleName(self.accessibleName())
        super().setWidget(widget)
        for part in (self.viewport(), widget):
            part.setAutoFillBackground(False)

    def setAccessibleName(self, name: str) -> None:
        """Name the page: a screen reader says it first when the keyboard comes into it."""
        super().setAccessibleName(name)
        if (inner := self.widget()) is not None:
            inner.setAccessibleName(name)

    def keep_narrow(self, widest: int) -> None:
        """Stay in the middle of a window that is wider than this."""
        there(self.widget()).setMaximumWidth(widest)
        self.setAlignment(Qt.AlignmentFlag.AlignHCenter | Qt.AlignmentFlag.AlignTop)

    def _on_range(self, least: int, most: int) -> None:
        # What has nothing to scroll is not drawn.
        self.verticalScrollBar().setEnabled(most > least)
