"""The form of a row. It lies over the list, so that no row moves and the preview stays free."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QEvent, QObject, QPoint, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QHBoxLayout, QLineEdit, QVBoxLayout, QWidget

from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import create_button, create_label, not_none
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.popup import OutsideWatcher
from wizard.ui.widgets.scroll import ScrollPage
from wizard.ui.widgets.tab_order import focus_next_within

_INDENT: Final = 34
"""It leaves the rows' marks in view."""
_PADDING: Final = 14
_GAP: Final = 8


class RowForm(LinkedSection):
    """Escape, Done or a click outside closes it. While it is closed, it takes no room."""

    scrolls_into_view = False
    fills_column = False
    """Whether it is as high as the list, because parts of it arrive late and must not move the others."""

    def __init__(self, title: str, name: str) -> None:
        super().__init__("", name=name)
        self._inner = QWidget()
        self.fields = QVBoxLayout(self._inner)
        self.fields.setContentsMargins(0, 0, 2, 0)
        self.fields.setSpacing(_GAP)
        self._scroll = ScrollPage()
        self._scroll.setObjectName("card-scroll")
        self._scroll.setAccessibleName(title)
        self._scroll.setWidget(self._inner)
        self._heading = create_label(title, "heading")
        self.done_button = create_button(tr("Done"), name="close-form")
        self.done_button.clicked.connect(self.dismiss)
        self.foot = QHBoxLayout()
        self.foot.setContentsMargins(0, 0, SCROLL_BAR_WIDTH + 2, 0)
        self.foot.addStretch(1)
        self.foot.addWidget(self.done_button)
        frame = QFrame()
        frame.setProperty("role", "popup")
        column = QVBoxLayout(frame)
        column.setContentsMargins(_PADDING, _PADDING, 2, _PADDING)
        column.setSpacing(_GAP)
        column.addWidget(self._heading)
        column.addWidget(self._scroll, 1)
        column.addLayout(self.foot)
        self.body.addWidget(frame)
        self._watcher = OutsideWatcher(self)
        self._watcher.left.connect(self.close_form)
        self._inner.installEventFilter(self)
        self.resize(0, 0)

    def set_title(self, title: str) -> None:
        """Leave the button's text to its row."""

    def add(self, *widgets: QWidget) -> None:
        """Append widgets to the part that scrolls."""
        for widget in widgets:
            self.fields.addWidget(widget)

    def lie_over(self, column: QWidget) -> None:
        """Open within this widget. The form is complete by then."""
        self.fields.addStretch(1)
        self.setParent(column)
        column.installEventFilter(self)

    def close_form(self) -> None:
        """Close, and leave the focus where the user has put it."""
        self.button.setChecked(False)

    def dismiss(self) -> None:
        """Close, and return the focus to the row."""
        self.button.setFocus(Qt.FocusReason.PopupFocusReason)
        self.close_form()

    def _on_toggled(self, expanded: bool) -> None:
        if not expanded and self.isAncestorOf(QApplication.focusWidget() or self.button):
            self.button.setFocus(Qt.FocusReason.PopupFocusReason)
        super()._on_toggled(expanded)
        if not expanded:
            self._watcher.stop()
            self.resize(0, 0)
            return
        self._place()
        self.raise_()
        self._scroll.verticalScrollBar().setValue(0)
        focus_next_within(self)
        self._watcher.start(self.button)

    def _place(self) -> None:
        """Open below the row. If there is no room, cover the row and repeat its name."""
        column = not_none(self.parentWidget())
        width = column.width() - _INDENT - 6
        inner_width = width - _PADDING - SCROLL_BAR_WIDTH - 4
        inner = self._inner
        content_height = inner.heightForWidth(inner_width) if inner.hasHeightForWidth() else inner.sizeHint().height()
        height = content_height + self.done_button.sizeHint().height() + 2 * _PADDING + _GAP + 2
        row_top = self.button.mapTo(column, QPoint()).y()
        top = row_top + self.button.height() - 2
        fits_below = top + height <= column.height() and not self.fills_column
        fits_above = height <= row_top and not self.fills_column
        self._heading.setVisible(not (fits_below or fits_above))
        if fits_above and not fits_below:
            top = row_top - height + 2
        elif not fits_below:
            height += self._heading.sizeHint().height() + _GAP
            height = column.height() if self.fills_column else min(height, column.height())
            top = column.height() - height
        self.setGeometry(_INDENT, top, width, height)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the size of the content and of the list, and close when the list goes."""
        if watched is self._inner:
            is_resized = event.type() is QEvent.Type.LayoutRequest
        else:
            is_resized = event.type() is QEvent.Type.Resize
            if event.type() is QEvent.Type.Hide and not event.spontaneous():
                self.close_form()
        if is_resized and self.is_open:
            self._place()
        return False

    def focusNextPrevChild(self, forward: bool, /) -> bool:
        """Keep Tab inside the form."""
        if not self.is_open:
            return super().focusNextPrevChild(forward)
        focus_next_within(self, forward=forward)
        return True

    @guard_exceptions
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close with Escape, or with Enter in a text field."""
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.isAutoRepeat()
        if event.key() == Qt.Key.Key_Escape or (is_enter and isinstance(self.focusWidget(), QLineEdit)):
            self.dismiss()
        else:
            super().keyPressEvent(event)
