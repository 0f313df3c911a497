"""Vertically scrolling containers, either full width or limited to a readable width."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from time import monotonic
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QEvent, QPoint, QSize, Qt
from PySide6.QtGui import QAccessible, QWheelEvent
from PySide6.QtWidgets import QApplication, QFrame, QScrollArea, QWidget

from wizard.ui.text.screen_reader import set_accessible_role
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import not_none

_REVEAL_MARGIN: Final = 8
_WHEEL_TIMEOUT_SECONDS: Final = 0.4
"""Time without wheel events after which a scroll gesture counts as finished."""

if TYPE_CHECKING:
    _PlainAccessibleScrollArea = QScrollArea
else:
    _PlainAccessibleScrollArea = type("QWidget", (QScrollArea,), {})


class ScrollArea(_PlainAccessibleScrollArea):
    """Replaces ``QScrollArea``, which crashes when a screen reader requests a hidden scroll bar.

    A screen reader counts the children, then requests each one. ``QAccessibleAbstractScrollArea::child`` only knows
    visible scroll bars and does not check the index, whereas the plain widget interface does. Qt selects the interface
    by class name, so the base class is named ``QWidget``. The alternatives fail: a registered interface is lost when
    PySide adds a slot to the object, and a Python factory receives every widget, even partly constructed ones.
    """


class ScrollPage(ScrollArea):
    """A scrolling page that always reserves space for its scroll bar, so that content does not shift.

    No widget on a page fills its own background: Qt paints an opaque widget separately, which repaints all its
    children.
    """

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("scroll")
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setWidgetResizable(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.verticalScrollBar().rangeChanged.connect(self._on_range_changed)
        self.verticalScrollBar().setEnabled(False)
        self._last_wheel_time = 0.0

    @property
    def is_wheel_scrolling(self) -> bool:
        """Whether a wheel gesture is currently scrolling the page."""
        return monotonic() - self._last_wheel_time < _WHEEL_TIMEOUT_SECONDS

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll and record the time, so that the gesture continues over any widget that passes under the pointer."""
        super().wheelEvent(event)
        self._last_wheel_time = monotonic()

    def setWidget(self, widget: QWidget) -> None:
        """Set the content, with a transparent background: Qt paints an opaque widget and its children twice."""
        # Orca skips a widget without a role and reads every label of a panel. For a layered pane it reads only the
        # name.
        set_accessible_role(widget, QAccessible.Role.LayeredPane)
        widget.setAccessibleName(self.accessibleName())
        super().setWidget(widget)
        for child in (self.viewport(), widget):
            child.setAutoFillBackground(False)

    def setAccessibleName(self, name: str) -> None:
        """Name the page and its content; screen readers announce the name first when the focus enters the page."""
        super().setAccessibleName(name)
        if (inner := self.widget()) is not None:
            inner.setAccessibleName(name)

    def limit_content_width(self, max_width: int) -> None:
        """Limit the content to ``max_width`` and centre it in wider windows."""
        not_none(self.widget()).setMaximumWidth(max_width)
        self.setAlignment(Qt.AlignmentFlag.AlignHCenter | Qt.AlignmentFlag.AlignTop)

    def _on_range_changed(self, minimum: int, maximum: int) -> None:
        # A disabled scroll bar is not drawn.
        self.verticalScrollBar().setEnabled(maximum > minimum)


class ScrollColumn(ScrollPage):
    """A scrolling column beside other content. It widens instead of cutting off a long label."""

    def __init__(self, width: int) -> None:
        self._width = width
        super().__init__()
        self.setMinimumWidth(width)

    def sizeHint(self) -> QSize:
        return QSize(self.minimumWidth(), 0)

    def event(self, event: QEvent) -> bool:
        if event.type() is QEvent.Type.LayoutRequest and (content := self.widget()) is not None:
            needed = content.minimumSizeHint().width() + SCROLL_BAR_WIDTH
            self.setMinimumWidth(max(self._width, min(needed, self._width * 4 // 3)))
        return super().event(event)


def lay_out_now(widget: QWidget) -> None:
    """Give a widget its final place, so that the caller can scroll to it. Each pass reaches one more layout."""
    ancestor: QWidget | None = widget
    while ancestor is not None:
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        ancestor = ancestor.parentWidget()


def _page_around(widget: QWidget) -> QScrollArea | None:
    page = widget.parentWidget()
    while page is not None and not isinstance(page, QScrollArea):
        page = page.parentWidget()
    return page


@contextmanager
def focus_held_below(changing: QWidget) -> Iterator[None]:
    """Keep a focused control below a widget at its place on screen while that widget grows or shrinks."""
    page = _page_around(changing)
    focused = QApplication.focusWidget()
    if page is None or focused is None or not _is_shown_below(focused, changing, page):
        yield
        return
    top_before = focused.mapTo(page, QPoint()).y()
    yield
    for widget in (changing, focused):
        lay_out_now(widget)
    bar = page.verticalScrollBar()
    bar.setValue(bar.value() + focused.mapTo(page, QPoint()).y() - top_before)


def _is_shown_below(control: QWidget, other: QWidget, page: QScrollArea) -> bool:
    if not page.viewport().isAncestorOf(control) or other.isAncestorOf(control) or control.visibleRegion().isEmpty():
        return False
    return control.mapTo(page, QPoint()).y() > other.mapTo(page, QPoint()).y()


def scroll_into_view(content: QWidget, link: QWidget) -> None:
    """Scroll down to show as much of newly opened content as fits, without losing sight of the link above it."""
    page = _page_around(content)
    if page is None:
        return
    lay_out_now(content)
    viewport = page.viewport()
    top = content.mapTo(viewport, QPoint()).y()
    hidden = top + content.height() - viewport.height()
    if hidden <= 0:
        return
    if viewport.isAncestorOf(link):
        top = min(top, link.mapTo(viewport, QPoint()).y())
    bar = page.verticalScrollBar()
    bar.setValue(bar.value() + max(0, min(hidden + _REVEAL_MARGIN, top - _REVEAL_MARGIN)))
