"""Basic widgets and layout helpers shared by all pages: labels, buttons, cards and combo boxes."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol, runtime_checkable

from PySide6.QtCore import QEvent, QRectF, Qt
from PySide6.QtGui import QAccessible, QFocusEvent, QPainter, QPen, QWheelEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QComboBox,
    QFrame,
    QHBoxLayout,
    QLabel,
    QLayout,
    QLayoutItem,
    QPushButton,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionComboBox,
    QToolTip,
    QVBoxLayout,
    QWidget,
)
from shiboken6 import isValid

from wizard.ui import theme
from wizard.ui.text.i18n import escape_tooltip
from wizard.ui.text.screen_reader import set_accessible_role

_TAB_REASONS = (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason)
_HEADING_ROLES = ("title", "heading")
_NUMERIC_ROLES = ("figure", "price", "amount", "change", "small")
CARD_GAP = 16
"""Distance between cards."""
_COMBO_FRAME_WIDTH = 56
_MAX_POPUP_WIDTH = 560
CARD_PADDING = 16
"""Distance from the edge of a card to its content."""


@runtime_checkable
class Refreshable(Protocol):
    """A widget that displays part of the project."""

    def refresh(self) -> None:
        """Display the current state of the project."""


class WrappedLabel(QLabel):
    """A word-wrapped label that caches its height per width, because enclosing layouts query it repeatedly."""

    def __init__(self) -> None:
        super().__init__()
        self._height_cache: dict[int, int] = {}

    def setText(self, text: str) -> None:
        """Set the text and clear the height cache."""
        self._height_cache.clear()
        super().setText(text)

    def changeEvent(self, event: QEvent) -> None:
        """Clear the height cache when the font, style or state changes."""
        self._height_cache.clear()
        super().changeEvent(event)

    def heightForWidth(self, width: int) -> int:
        """Return the cached height of the text at ``width``."""
        if width not in self._height_cache:
            self._height_cache[width] = super().heightForWidth(width)
        return self._height_cache[width]


class HeadingLabel(WrappedLabel):
    """The title of a page or card, exposed to screen readers as a heading."""

    def __init__(self) -> None:
        super().__init__()
        set_accessible_role(self, QAccessible.Role.Heading)

    def setText(self, text: str) -> None:
        """Set the text and the accessible name."""
        super().setText(text)
        self.setAccessibleName(text)


def create_label(text: str = "", role: str = "", *, wrap: bool = False, widget: QLabel | None = None) -> QLabel:
    """Create a plain-text label with a style sheet role, so that external text is never parsed as markup."""
    if widget is None and role in _HEADING_ROLES:
        widget = HeadingLabel()
    if widget is None:
        widget = WrappedLabel() if wrap else QLabel()
    widget.setText(text)
    widget.setTextFormat(Qt.TextFormat.PlainText)
    widget.setWordWrap(wrap)
    if role:
        widget.setProperty("role", role)
    if role in _NUMERIC_ROLES:
        widget.setFont(theme.font(theme.BASE_PIXELS, tabular=True))
    return widget


def show_text(label: QLabel, text: str) -> None:
    """Set a label's text; without one, it takes no room."""
    label.setText(text)
    label.setVisible(bool(text))


def set_button_text(button: QAbstractButton, text: str) -> None:
    """Change what a button shows and what screen readers call it."""
    button.setText(text)
    button.setAccessibleName(text)


def create_button(text: str, role: str = "", *, name: str = "", hint: str = "") -> QPushButton:
    """Create a push button that accepts keyboard focus."""
    button = QPushButton(text)
    button.setAutoDefault(False)
    button.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
    button.setAccessibleName(text or hint)
    if role:
        button.setProperty("role", role)
    if name:
        button.setObjectName(name)
    if hint:
        button.setToolTip(hint)
    return button


def set_checked_silently(button: QAbstractButton, checked: bool) -> None:
    """Set the checked state without emitting signals.

    ``toggled`` is reserved for user actions, because a screen reader toggles a button without clicking it.
    """
    button.blockSignals(True)
    button.setChecked(checked)
    button.blockSignals(False)


def set_style_property(widget: QWidget, name: str, value: object) -> None:
    """Set a property used in style sheet selectors, and restyle the widget if the value changed."""
    if widget.property(name) != value:
        widget.setProperty(name, value)
        widget.style().unpolish(widget)
        widget.style().polish(widget)


def is_explicitly_hidden(widget: QWidget) -> bool:
    """Return whether the widget was hidden on purpose; ``isHidden`` is also true before it is first shown."""
    return widget.isHidden() and widget.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide)


def keep_place_when_hidden(widget: QWidget, *, is_kept: bool = True) -> None:
    """Let a hidden widget keep its room, so that its neighbours do not move when it appears."""
    policy = widget.sizePolicy()
    policy.setRetainSizeWhenHidden(is_kept)
    widget.setSizePolicy(policy)


def show_immediately(widget: QWidget) -> None:
    """Show a newly added widget now, not in the next event-loop step, unless it was explicitly hidden."""
    if not widget.testAttribute(Qt.WidgetAttribute.WA_WState_ExplicitShowHide):
        widget.show()


def draw_background(painter: QPainter, widget: QWidget, fill: str | None) -> None:
    """Draw a custom control's background in the theme colour ``fill``, with a frame if it has focus."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setBrush(theme.colour(fill) if fill else Qt.BrushStyle.NoBrush)
    painter.setPen(QPen(theme.colour("focus"), 2) if widget.hasFocus() else QPen(Qt.PenStyle.NoPen))
    painter.drawRoundedRect(QRectF(widget.rect()).adjusted(1, 1, -1, -1), 6, 6)


def create_separator() -> QFrame:
    """Create a thin separator line."""
    separator = QFrame()
    separator.setProperty("role", "rule")
    return separator


@contextmanager
def suspend_layout(*widgets: QWidget) -> Iterator[None]:
    """Suspend the layouts of ``widgets`` (outermost first) and activate them once on exit.

    Otherwise every widget shown on a visible page triggers all enclosing layouts: forty times for forty rows.
    """
    layouts = [layout for widget in widgets if (layout := widget.layout()) is not None]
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
def suspend_layout_and_painting(widget: QWidget) -> Iterator[None]:
    """Defer layout and painting of a widget while it is filled over several event-loop steps."""
    widget.setUpdatesEnabled(False)
    try:
        with suspend_layout(widget):
            yield
    finally:
        if isValid(widget):
            widget.setUpdatesEnabled(True)


def not_none[T](value: T | None) -> T:
    """Assert that an optional value from Qt is not None and return it."""
    assert value is not None
    return value


def _layout_item_contents(item: QLayoutItem) -> tuple[QWidget | None, QLayout | None]:
    """Return the widget and the layout of a layout item; both are None for a spacer."""
    return item.widget(), item.layout()


def clear_layout(layout: QLayout) -> None:
    """Remove all items from a layout and delete their widgets."""
    while layout.count():
        widget, child_layout = _layout_item_contents(not_none(layout.takeAt(0)))
        if widget is not None:
            # Hide it now: deletion waits for the event loop, and until then it would be drawn over its replacement.
            widget.hide()
            widget.deleteLater()
        elif child_layout is not None:
            clear_layout(child_layout)


class Card(QFrame):
    """A white panel with an optional heading and hint."""

    def __init__(self, heading: str = "", hint: str = "") -> None:
        super().__init__()
        self.setProperty("role", "card")
        self.body = QVBoxLayout(self)
        self.body.setContentsMargins(CARD_PADDING, CARD_PADDING - 2, CARD_PADDING, CARD_PADDING)
        self.body.setSpacing(10)
        self.header = QHBoxLayout()
        if heading:
            self.setAccessibleName(heading)
            self.header.addWidget(create_label(heading, "heading", wrap=True), 1)
            self.body.addLayout(self.header)
        if hint:
            self.body.addWidget(create_label(hint, "caption", wrap=True))

    def add(self, widget: QWidget, stretch: int = 0) -> None:
        """Append a widget to the card."""
        self.body.addWidget(widget, stretch)


class ComboBox(QComboBox):
    """A combo box that ignores the mouse wheel, so that pages scroll past it."""

    brief_text = ""
    """Shown instead of the current entry while the list is closed, if set."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        # Take the width from the layout: the longest item must not make the page wider than the window.
        self.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.setMinimumContentsLength(6)
        # With this delegate a separator is as high as an entry, so that a long list ends with a whole one.
        self.setItemDelegate(QStyledItemDelegate(self))

    def setAccessibleName(self, name: str) -> None:
        """Set the accessible name; on Linux also the description, as the current item serves as the name there."""
        super().setAccessibleName(name)
        if sys.platform == "linux" and not self.accessibleDescription():
            self.setAccessibleDescription(name)

    def showPopup(self) -> None:
        """Open the popup wide enough for its items, even if they are longer than the field."""
        view = self.view()
        view.setMinimumWidth(max(self.width(), min(view.sizeHintForColumn(0) + 32, _MAX_POPUP_WIDTH)))
        super().showPopup()

    def fit_to_entries(self) -> None:
        """Keep room for the longest of a few short entries, however tight the layout is."""
        self.fit_to_texts([self.itemText(row) for row in range(self.count())])

    def fit_to_texts(self, texts: list[str]) -> None:
        """Keep room for the longest of the texts that the closed list can show."""
        widths = map(self.fontMetrics().horizontalAdvance, texts)
        self.setMinimumWidth(max(widths, default=0) + _COMBO_FRAME_WIDTH)

    def displayed_text(self) -> str:
        """Return the text of the closed list."""
        return self.brief_text or self.currentText()

    def initStyleOption(self, option: QStyleOptionComboBox) -> None:
        """End a text that is too long for the field with an ellipsis."""
        super().initStyleOption(option)
        control = QStyle.ComplexControl.CC_ComboBox
        field = QStyle.SubControl.SC_ComboBoxEditField
        width = self.style().subControlRect(control, option, field, self).width()
        option.currentText = self.fontMetrics().elidedText(self.displayed_text(), Qt.TextElideMode.ElideRight, width)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Show an elided text in full when the keyboard reaches the field, since it cannot hover for the tooltip."""
        super().focusInEvent(event)
        option = QStyleOptionComboBox()
        self.initStyleOption(option)
        if event.reason() in _TAB_REASONS and option.currentText != self.displayed_text():
            QToolTip.showText(self.mapToGlobal(self.rect().bottomLeft()), escape_tooltip(self.displayed_text()), self)

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Ignore the event so that the page scrolls and the selection does not change."""
        event.ignore()
