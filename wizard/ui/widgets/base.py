"""Basic widgets and layout helpers shared by all pages: labels, buttons, cards and combo boxes."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TypeVar

from PySide6.QtCore import QEvent, QRectF, Qt, Signal
from PySide6.QtGui import QAccessible, QPainter, QPen, QWheelEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QComboBox,
    QFrame,
    QHBoxLayout,
    QLabel,
    QLayout,
    QLayoutItem,
    QPushButton,
    QVBoxLayout,
    QWidget,
)
from shiboken6 import isValid

from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.screen_reader import read_as

_HEADINGS = ("title", "heading")
_FIGURES = ("figure", "price", "amount", "change", "small")
T = TypeVar("T")
GAP = 16
"""Distance between cards."""
_WIDEST_CHOICE = 560
INSET = 16
"""Distance from the edge of a card to its content."""


class Wrapped(QLabel):
    """A word-wrapped label that caches its height per width, because enclosing layouts query it repeatedly."""

    def __init__(self) -> None:
        super().__init__()
        self._heights: dict[int, int] = {}

    def setText(self, text: str) -> None:
        """Set the text and clear the height cache."""
        self._heights.clear()
        super().setText(text)

    def changeEvent(self, event: QEvent) -> None:
        """Clear the height cache when the font, style or state changes."""
        self._heights.clear()
        super().changeEvent(event)

    def heightForWidth(self, width: int) -> int:
        """Return the cached height of the text at ``width``."""
        if width not in self._heights:
            self._heights[width] = super().heightForWidth(width)
        return self._heights[width]


class Heading(Wrapped):
    """The title of a page or card, exposed to screen readers as a heading."""

    def __init__(self) -> None:
        super().__init__()
        read_as(self, QAccessible.Role.Heading)

    def setText(self, text: str) -> None:
        """Set the text and the accessible name."""
        super().setText(text)
        self.setAccessibleName(text)


def label(text: str = "", role: str = "", *, wrap: bool = False, made: QLabel | None = None) -> QLabel:
    """Create a plain-text label with a style sheet role, so that external text is never parsed as markup."""
    made = made or (Heading() if role in _HEADINGS else Wrapped() if wrap else QLabel())
    made.setText(text)
    made.setTextFormat(Qt.TextFormat.PlainText)
    made.setWordWrap(wrap)
    if role:
        made.setProperty("role", role)
    if role in _FIGURES:
        made.setFont(theme.font(theme.BASE_PIXELS, tabular=True))
    return made


def button(text: str, role: str = "", *, name: str = "", hint: str = "") -> QPushButton:
    """Create a push button that accepts keyboard focus."""
    made = QPushButton(text)
    made.setAutoDefault(False)
    made.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
    made.setAccessibleName(text or hint)
    if role:
        made.setProperty("role", role)
    if name:
        made.setObjectName(name)
    if hint:
        made.setToolTip(hint)
    return made


def check(made: QAbstractButton, on: bool) -> None:
    """Set the checked state without emitting signals.

    ``toggled`` is reserved for user actions, because a screen reader toggles a button without clicking it.
    """
    made.blockSignals(True)
    made.setChecked(on)
    made.blockSignals(False)


def set_property(widget: QWidget, name: str, value: object) -> None:
    """Set a property used in style sheet selectors, and restyle the widget if the value changed."""
    if widget.property(name) != value:
        widget.setProperty(name, value)
        widget.style().unpolish(widget)
        widget.style().polish(widget)


def show_now(part: QWidget) -> None:
    """Show a newly added widget now, not in the next event-loop step, unless it was explicitly hidden."""
    if not part.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide):
        part.show()


def draw_ground(painter: QPainter, widget: QWidget, fill: str | None) -> None:
    """Draw a custom control's background in the theme colour ``fill``, with a frame if it has focus."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setBrush(theme.colour(fill) if fill else Qt.BrushStyle.NoBrush)
    painter.setPen(QPen(theme.colour("focus"), 2) if widget.hasFocus() else QPen(Qt.PenStyle.NoPen))
    painter.drawRoundedRect(QRectF(widget.rect()).adjusted(1, 1, -1, -1), 6, 6)


def rule() -> QFrame:
    """Create a thin separator line."""
    made = QFrame()
    made.setProperty("role", "rule")
    return made


@contextmanager
def laid_out_once(*parts: QWidget) -> Iterator[None]:
    """Suspend the layouts of ``widgets`` (outermost first) and activate them once on exit.

    Otherwise every widget shown on a visible page triggers all enclosing layouts: forty times for forty rows.
    """
    layouts = [layout for part in parts if (layout := part.layout()) is not None]
    for layout in layouts:
        layout.setEnabled(False)
    try:
        yield
    finally:
        for layout in filter(isValid, layouts):
            layout.setEnabled(True)
        for layout in filter(isValid, layouts):
            layout.activate()


@contextmanager
def seen_once(part: QWidget) -> Iterator[None]:
    """Defer layout and painting of a widget while it is filled over several event-loop steps."""
    part.setUpdatesEnabled(False)
    try:
        with laid_out_once(part):
            yield
    finally:
        if isValid(part):
            part.setUpdatesEnabled(True)


def there(found: T | None) -> T:
    """Assert that an optional value from Qt is not None and return it."""
    assert found is not None
    return found


def held(item: QLayoutItem) -> tuple[QWidget | None, QLayout | None]:
    """Return the widget and the layout of a layout item; both are None for a spacer."""
    return item.widget(), item.layout()


def clear(layout: QLayout) -> None:
    """Remove all items from a layout and delete their widgets."""
    while layout.count():
        widget, inner = held(there(layout.takeAt(0)))
        if widget is not None:
            # Hide it now: deletion waits for the event loop, and until then it would be drawn over its replacement.
            widget.hide()
            widget.deleteLater()
        elif inner is not None:
            clear(inner)


class Card(QFrame):
    """A white panel with an optional heading and hint."""

    def __init__(self, heading: str = "", hint: str = "") -> None:
        super().__init__()
        self.setProperty("role", "card")
        self.body = QVBoxLayout(self)
        self.body.setContentsMargins(INSET, INSET - 2, INSET, INSET)
        self.body.setSpacing(10)
        self.head = QHBoxLayout()
        if heading:
            self.setAccessibleName(heading)
            self.head.addWidget(label(heading, "heading", wrap=True), 1)
            self.body.addLayout(self.head)
        if hint:
            self.body.addWidget(label(hint, "caption", wrap=True))

    def add(self, widget: QWidget, stretch: int = 0) -> None:
        """Append a widget to the card."""
        self.body.addWidget(widget, stretch)


class FirstUse(QFrame):
    """An introductory hint that stays visible until the user dismisses it."""

    read = Signal()

    def __init__(self, text: Text) -> None:
        super().__init__()
        self.setProperty("role", "notice")
        self.setProperty("level", "advice")
        self.setObjectName("first-use")
        self.setAccessibleName(shown(text))
        row = QHBoxLayout(self)
        row.setContentsMargins(14, 10, 14, 10)
        row.addWidget(label(shown(text), wrap=True), 1)
        done = button(tr("Got it"), name="understood")
        done.clicked.connect(self._on_read)
        row.addWidget(done, 0, Qt.AlignmentFlag.AlignTop)

    def _on_read(self) -> None:
        self.read.emit()
        self.hide()


class Combo(QComboBox):
    """A combo box that ignores the mouse wheel, so that pages scroll past it."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        # Take the width from the layout: the longest item must not make the page wider than the window.
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)

    def setAccessibleName(self, name: str) -> None:
        """Set the accessible name; on Linux also the description, as the current item serves as the name there."""
        super().setAccessibleName(name)
        if sys.platform == "linux" and not self.accessibleDescription():
            self.setAccessibleDescription(name)

    def showPopup(self) -> None:
        """Open the popup wide enough for its items, even if they are longer than the field."""
        view = self.view()
        view.setMinimumWidth(max(self.width(), min(view.sizeHintForColumn(0) + 32, _WIDEST_CHOICE)))
        super().showPopup()

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Ignore the event so that the page scrolls and the selection does not change."""
        event.ignore()
