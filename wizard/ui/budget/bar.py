"""A design's total as a thin bar against the mark of the budget."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions

_MARK_HEIGHT: Final = 14
_MARK_WIDTH: Final = 2
_BAR_HEIGHT: Final = 7


class BudgetBar(QWidget):
    """Beyond the mark, the bar is amber. The card states the same amount in words."""

    def __init__(self) -> None:
        super().__init__()
        self.setFixedHeight(_MARK_HEIGHT)
        self.total_share = 0.0
        self.budget_share = 0.0

    def show_total(self, total: Decimal, budget: Decimal, scale: Decimal) -> None:
        """Show a total; ``scale`` is the amount that fills the width of every card's bar."""
        self.total_share = float(total / scale)
        self.budget_share = float(budget / scale)
        self.update()

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the track, the total and the mark."""
        width = self.width() - _MARK_WIDTH
        top = (_MARK_HEIGHT - _BAR_HEIGHT) / 2
        within = min(self.total_share, self.budget_share)
        layers = ((1.0, "copies", 1.0), (self.total_share, "amber", 0.6), (within, "reserve", 1.0))
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            for share, role, opacity in layers:
                if role == "amber" and share == within:
                    continue
                painter.setOpacity(opacity)
                painter.setBrush(theme.colour(role))
                painter.drawRoundedRect(QRectF(0, top, width * share, _BAR_HEIGHT), 3, 3)
            painter.fillRect(QRectF(width * self.budget_share, 0, _MARK_WIDTH, _MARK_HEIGHT), theme.colour("ink"))
