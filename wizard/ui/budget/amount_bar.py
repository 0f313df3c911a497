"""An amount as a bar, with the budget's mark if there is one."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions

_BAR_HEIGHT: Final = 14
_MARK_HEIGHT: Final = 28
_MIN_WIDTH: Final = 80
_PALE: Final = 0.45


class AmountBar(QWidget):
    """Its label and its amount stand beside it, so it says nothing to a screen reader."""

    def __init__(self, share: float, *, budget_share: float | None = None, is_pale: bool = False) -> None:
        """Shares are of the bar's full width. What exceeds the budget is grey."""
        super().__init__()
        self._share = max(share, 0)
        self._budget_share = budget_share
        self._is_pale = is_pale
        self.setFixedHeight(_MARK_HEIGHT)
        self.setMinimumWidth(_MIN_WIDTH)

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        if self._budget_share is None:
            painter.setOpacity(_PALE if self._is_pale else 1)
            self._fill(painter, self._share, "accent")
        else:
            self._fill(painter, self._share, "line")
            self._fill(painter, min(self._share, self._budget_share), "accent")
            painter.fillRect(QRectF(self.width() * self._budget_share, 0, 2, self.height()), theme.colour("ink"))
        painter.end()

    def _fill(self, painter: QPainter, share: float, colour: str) -> None:
        painter.setBrush(theme.colour(colour))
        painter.drawRoundedRect(QRectF(0, (self.height() - _BAR_HEIGHT) / 2, self.width() * share, _BAR_HEIGHT), 4, 4)
