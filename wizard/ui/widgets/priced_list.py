"""A drop-down list whose entries show their price on the right."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRect, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QStandardItemModel
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionComboBox, QStyleOptionViewItem

from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import escape_tooltip
from wizard.ui.widgets.base import ComboBox, create_label

_PRICE_ROLE: Final = Qt.ItemDataRole.UserRole + 1
_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
_PADDING: Final = 8
_MIN_PRICE_WIDTH: Final = 130
"""Room for a price that is still being calculated, since an open list cannot grow."""
_HINT_WIDTH: Final = 440
_HINT_LINES: Final = 4
_MOVING_KEYS: Final = (
    Qt.Key.Key_Up,
    Qt.Key.Key_Down,
    Qt.Key.Key_PageUp,
    Qt.Key.Key_PageDown,
    Qt.Key.Key_Home,
    Qt.Key.Key_End,
)


class PricedEntry(NamedTuple):
    """A choice with its price as text."""

    value: str | None
    title: str
    price: str = ""
    is_enabled: bool = True
    hint: str = ""


class _PricePainter(QStyledItemDelegate):
    min_width = 0

    @guard_exceptions
    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        super().paint(painter, option, index)
        style_option: Any = option  # the type stubs lack its attributes
        painter.save()
        painter.setPen(theme.colour("quiet"))
        area = style_option.rect.adjusted(0, 0, -_PADDING, 0)
        painter.drawText(area, _RIGHT, index.data(_PRICE_ROLE))
        painter.restore()

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        style_option: Any = option
        width = style_option.fontMetrics.horizontalAdvance(index.data(_PRICE_ROLE) or "")
        size = super().sizeHint(option, index) + QSize(max(width + _PADDING, _MIN_PRICE_WIDTH), 0)
        return size.expandedTo(QSize(self.min_width, 0))


class PricedList(ComboBox):
    """Keys open the list instead of changing the choice, so that nobody chooses without seeing the price."""

    chosen = Signal(object)
    amount = ""
    """Shown on the right while the list is closed."""
    shows_hints = False
    """Whether the open list has room below its entries for the hint of the highlighted one."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.setObjectName(name)
        self.entries: Sequence[PricedEntry] = ()
        self._value: str | None = None
        self._painter = _PricePainter(self)
        self.setItemDelegate(self._painter)
        self.activated.connect(self._on_activated)
        self.hint_label = create_label("", "quiet", wrap=True)
        self.hint_label.setAlignment(Qt.AlignmentFlag.AlignVCenter)
        self.hint_label.setMargin(_PADDING)
        self.hint_label.setParent(self.view())
        self.highlighted.connect(self._show_hint)

    @guard_exceptions
    def showPopup(self) -> None:
        """Open the list. The room for a hint is reserved, so that no entry moves when its price arrives."""
        view = self.view()
        entries_height = sum(view.sizeHintForRow(row) for row in range(self.count()))
        hint_height = _HINT_LINES * self.hint_label.fontMetrics().lineSpacing() + 2 * _PADDING
        self._painter.min_width = _HINT_WIDTH if self.shows_hints else 0
        view.setMinimumHeight(entries_height + hint_height if self.shows_hints else 0)
        super().showPopup()
        self.hint_label.setGeometry(0, view.height() - hint_height, view.width(), hint_height)
        self.hint_label.setVisible(self.shows_hints)
        self._show_hint(self.currentIndex())

    def _show_hint(self, row: int) -> None:
        self.hint_label.setText(self.entries[row].hint if 0 <= row < len(self.entries) else "")

    def show_entries(self, entries: Sequence[PricedEntry], value: str | None) -> None:
        """Show the entries with one as the choice. An open list keeps its highlighted row."""
        has_other_values = [entry.value for entry in entries] != [entry.value for entry in self.entries]
        self.entries = entries
        self._value = value
        if has_other_values:
            self.clear()
            self.addItems([entry.title for entry in entries])
        model = self.model()
        assert isinstance(model, QStandardItemModel)
        for row, entry in enumerate(entries):
            item = model.item(row)
            item.setText(entry.title)
            item.setEnabled(entry.is_enabled)
            item.setData(entry.price, _PRICE_ROLE)
            item.setToolTip(escape_tooltip(entry.hint))
            item.setAccessibleText(", ".join(filter(None, (entry.title, entry.price, entry.hint))))
        self._show_hint(self.view().currentIndex().row())
        if has_other_values or not self.view().isVisible():
            self._show_choice()

    def show_amount(self, amount: str) -> None:
        """Show what the choice costs while the list is closed."""
        self.amount = amount
        self.setToolTip(escape_tooltip(f"{self.currentText()}: {amount}") if amount else "")
        self.update()

    def initStyleOption(self, option: QStyleOptionComboBox) -> None:
        """Leave room for the amount."""
        super().initStyleOption(option)
        if self.amount:
            metrics = self.fontMetrics()
            width = self._field(option).width() - metrics.horizontalAdvance(self.amount) - _PADDING
            style_option: Any = option
            style_option.currentText = metrics.elidedText(self.displayed_text(), Qt.TextElideMode.ElideRight, width)

    def _field(self, option: QStyleOptionComboBox) -> QRect:
        control = QStyle.ComplexControl.CC_ComboBox
        return self.style().subControlRect(control, option, QStyle.SubControl.SC_ComboBoxEditField, self)

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the closed list with its amount."""
        super().paintEvent(event)
        option = QStyleOptionComboBox()
        self.initStyleOption(option)
        with QPainter(self) as painter:
            painter.setPen(theme.colour("quiet"))
            painter.drawText(self._field(option), _RIGHT, self.amount)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open the list for a key that would otherwise choose another entry."""
        is_letter = event.text().isalnum() and not event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if event.key() in _MOVING_KEYS or is_letter:
            self.showPopup()
        else:
            super().keyPressEvent(event)

    def _show_choice(self) -> None:
        rows = (row for row, entry in enumerate(self.entries) if entry.value == self._value)
        self.setCurrentIndex(next(rows, -1))

    def _on_activated(self, row: int) -> None:
        value = self.entries[row].value
        # The owner may still cancel, so the choice only shows once the project has it.
        self._show_choice()
        if value != self._value:
            self.chosen.emit(value)
