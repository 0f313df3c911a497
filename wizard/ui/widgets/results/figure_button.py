"""Widgets of the results panel: a figure with its name, value and change, which opens its calculation."""

from __future__ import annotations

from fractions import Fraction
from typing import Final

from PySide6.QtCore import QRectF, QSize, Qt
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractButton, QHBoxLayout, QLabel, QSizePolicy, QVBoxLayout, QWidget

from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.widgets.base import create_label, draw_background

FIGURE_PADDING: Final = 8
_FOCUS_STEPS: Final = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}


class BudgetBar(QWidget):
    """A bar showing the share of the budget used; it turns red above 100 %, and adjacent text says so too."""

    def __init__(self) -> None:
        super().__init__()
        self._share: Fraction | None = None
        self.setFixedHeight(8)

    def show_share(self, share: Fraction | None) -> None:
        """Show a share of the budget; None hides the bar."""
        self._share = share
        self.setVisible(share is not None)
        self.setAccessibleName("" if share is None else tr("{share:percent} of the budget", share=share))
        self.update()

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the bar."""
        if self._share is None:
            return
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(theme.colour("copies"))
        area = QRectF(self.rect())
        painter.drawRoundedRect(area, 4, 4)
        painter.setBrush(theme.colour("red" if self._share > 1 else "accent"))
        painter.drawRoundedRect(QRectF(0, 0, area.width() * float(min(self._share, Fraction(1))), area.height()), 4, 4)
        painter.end()


class ElidedLabel(QLabel):
    """A single-line label that yields space to its neighbours and elides its text."""

    elide_mode = Qt.TextElideMode.ElideRight

    def minimumSizeHint(self) -> QSize:
        """Request no minimum width."""
        return QSize(0, super().minimumSizeHint().height())

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the text, elided if it neither fits nor wraps."""
        if self.wordWrap() or self.fontMetrics().horizontalAdvance(self.text()) <= self.width():
            super().paintEvent(event)
            return
        painter = QPainter(self)
        painter.setPen(self.palette().color(self.foregroundRole()))
        elided = self.fontMetrics().elidedText(self.text(), self.elide_mode, self.width())
        painter.drawText(self.rect(), self.alignment(), elided)
        painter.end()


class FigureButton(QAbstractButton):
    """A named figure. Click, Enter or Space opens its calculation; the arrow keys move between figures."""

    def __init__(self, key: str, name: str, role: str = "figure") -> None:
        super().__init__()
        self.key = key
        self.setObjectName(f"figure-{key}")
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        # Buttons do not shrink by default; this one does, and elides its text.
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.name = create_label(name, "caption", widget=ElidedLabel())
        self.value = create_label("–", role)
        self.remark = create_label("", "caption", widget=ElidedLabel())
        self.change = create_label("", "change")
        self.arrange_labels()
        for widget in (self.name, self.value, self.remark, self.change):
            widget.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            # The button's accessible name includes all labels, and screen readers skip labels that have a buddy. With
            # the button as buddy, a label would be read out before that name.
            widget.setBuddy(self.value)

    def arrange_labels(self) -> None:
        """Put the name and its change above the value and its remark."""
        right = Qt.AlignmentFlag.AlignRight
        self.remark.setAlignment(right | Qt.AlignmentFlag.AlignBottom)
        self.change.setAlignment(right)
        rows = QVBoxLayout(self)
        rows.setContentsMargins(FIGURE_PADDING, 6, FIGURE_PADDING, 6)
        rows.setSpacing(1)
        # Each row has its own layout, so that a long name does not narrow the remark below it.
        for left, trailing in ((self.name, self.change), (self.value, self.remark)):
            row = QHBoxLayout()
            row.setSpacing(6)
            row.addWidget(left)
            row.addWidget(trailing, 1)
            rows.addLayout(row)

    def show_figure(self, value: str, remark: str = "") -> None:
        """Set the value and the remark."""
        self.value.setText(value)
        self.remark.setText(remark)
        self._update_accessible_text()

    def show_change(self, text: str) -> None:
        """Show how the figure changed; empty text clears the indicator."""
        if text != self.change.text():
            self.change.setText(text)
            self._update_accessible_text()
            self.update()

    def _update_accessible_text(self) -> None:
        parts = (self.name.text(), self.value.text(), self.remark.text(), self.change.text())
        text = " ".join(part for part in parts if part)
        self.setAccessibleName(text)
        action = tr("Opens the items") if self.key == "price" else tr("Opens the calculation")
        self.setAccessibleDescription(action)
        # The labels may be elided, so the tooltip has the full text.
        self.setToolTip(escape_tooltip(f"{text}\n{action}"))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Treat Enter like Space, and move the focus with the arrow keys."""
        step = _FOCUS_STEPS.get(Qt.Key(event.key()))
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.click()
        elif step is not None and self._focus_sibling(step):
            event.accept()
        else:
            super().keyPressEvent(event)

    def _focus_sibling(self, step: int) -> bool:
        siblings = (self.parentWidget() or self).children()
        figures = [sibling for sibling in siblings if isinstance(sibling, FigureButton) and sibling.isVisible()]
        target = figures.index(self) + step if self in figures else -1
        if not 0 <= target < len(figures):
            return False
        figures[target].setFocus(Qt.FocusReason.TabFocusReason)
        return True

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the background: lighter on hover, framed when focused."""
        painter = QPainter(self)
        background = "hover" if self.underMouse() else None
        draw_background(painter, self, background)
        painter.end()
