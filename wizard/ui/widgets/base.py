"""Labels by role, cards, and lists of rows: what every page is made of."""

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
"""Distance from the edge of a card to what is in it."""


class Wrapped(QLabel):
    """Words in several lines. Their height is kept: every layout around them asks for it, again and again."""

    def __init__(self) -> None:
        super().__init__()
        self._heights: dict[int, int] = {}

    def setText(self, text: str) -> None:
        """Show other words."""
        self._heights.clear()
        super().setText(text)

    def changeEvent(self, event: QEvent) -> None:
        """Forget the heights in another look."""
        self._heights.clear()
        super().changeEvent(event)

    def heightForWidth(self, width: int) -> int:
        """Return how high the words are in a width."""
        if width not in self._heights:
            self._heights[width] = super().heightForWidth(width)
        return self._heights[width]


class Heading(Wrapped):
    """The title of a page or a card; a screen reader finds it as one."""

    def __init__(self) -> None:
        super().__init__()
        read_as(self, QAccessible.Role.Heading)

    def setText(self, text: str) -> None:
        """Show other words, and say them."""
        super().setText(text)
        self.setAccessibleName(text)


def label(text: str = "", role: str = "", *, wrap: bool = False, made: QLabel | None = None) -> QLabel:
    """Return a text in one of the roles of the style sheet. Text from outside is never read as markup."""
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
    """Return a push button that the keyboard reaches."""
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
    """Show what is chosen; ``toggled`` is left for what a person chooses: a screen reader does that without a click."""
    made.blockSignals(True)
    made.setChecked(on)
    made.blockSignals(False)


def set_property(widget: QWidget, name: str, value: object) -> None:
    """Set a property that the style sheet selects by, and draw the widget anew where that changes it."""
    if widget.property(name) != value:
        widget.setProperty(name, value)
        widget.style().unpolish(widget)
        widget.style().polish(widget)


def show_now(part: QWidget) -> None:
    """Show what just got its place, unless it is hidden on purpose: its layout would do so a turn later."""
    if not part.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide):
        part.show()


def draw_ground(painter: QPainter, widget: QWidget, fill: str | None) -> None:
    """Draw the ground of a control that draws itself: filled with a role's colour, framed while it has the focus."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setBrush(theme.colour(fill) if fill else Qt.BrushStyle.NoBrush)
    painter.setPen(QPen(theme.colour("focus"), 2) if widget.hasFocus() else QPen(Qt.PenStyle.NoPen))
    painter.drawRoundedRect(QRectF(widget.rect()).adjusted(1, 1, -1, -1), 6, 6)


def rule() -> QFrame:
    """Return a hairline."""
    made = QFrame()
    made.setProperty("role", "rule")
    return made


@contextmanager
def laid_out_once(*parts: QWidget) -> Iterator[None]:
    """Fill parts of a page and lay them out when that is done; the outermost comes first.

    Whatever is shown in a page that is seen has all layouts around it work at once: with forty rows, forty times.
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
    """Fill a part in several turns, and lay it out and draw it when that is done."""
    part.setUpdatesEnabled(False)
    try:
        with laid_out_once(part):
            yield
    finally:
        if isValid(part):
            part.setUpdatesEnabled(True)


def there(found: T | None) -> T:
    """Return what Qt may not have, where it is known to be there."""
    assert found is not None
    return found


def held(item: QLayoutItem) -> tuple[QWidget | None, QLayout | None]:
    """Return what an item of a layout holds: a widget, a layout, or neither, which is space."""
    return item.widget(), item.layout()


def clear(layout: QLayout) -> None:
    """Remove everything from a layout."""
    while layout.count():
        widget, inner = held(there(layout.takeAt(0)))
        if widget is not None:
            # Hidden at once: deletion waits for the event loop, and until then it would be drawn over its successor.
            widget.hide()
            widget.deleteLater()
        elif inner is not None:
            clear(inner)


class Card(QFrame):
    """A white area with a heading."""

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
        """Put a widget below the others."""
        self.body.addWidget(widget, stretch)


class FirstUse(QFrame):
    """A sentence that is said until somebody has read it."""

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
    """A choice that the mouse wheel never changes: pages scroll past it."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        # As wide as its place: the longest choice must not make the page wider than the window.
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)

    def setAccessibleName(self, name: str) -> None:
        """Name it. On Linux a screen reader takes what is chosen for its name, and hears this one as a description."""
        super().setAccessibleName(name)
        if sys.platform == "linux" and not self.accessibleDescription():
            self.setAccessibleDescription(name)

    def showPopup(self) -> None:
        """Show the choices in full, even where they are longer than the field."""
        view = self.view()
        view.setMinimumWidth(max(self.width(), min(view.sizeHintForColumn(0) + 32, _WIDEST_CHOICE)))
        super().showPopup()

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Let the page scroll: nobody turns the wheel to choose something else."""
        event.ignore()
