"""Totals as bars against the line of the budget."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from PySide6.QtCore import QLineF, QRectF, Qt
from PySide6.QtGui import QAccessible, QFont, QFontMetrics, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from wizard.ui import theme
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import tr
from wizard.ui.text.screen_reader import set_accessible_role

_ROW_HEIGHT: Final = 30
_BAR_HEIGHT: Final = 17
_TITLE_HEIGHT: Final = 18
_GAP: Final = 18


class PriceBar(NamedTuple):
    """A design's name, and its total once that is known."""

    name: str
    total: Decimal | None

    @property
    def amount(self) -> str:
        return "…" if self.total is None else tr("{amount:estimate}", amount=self.total)


class BudgetBars(QWidget):
    """Beyond the line, the last bar is amber: that much is missing. The others are only outlined there."""

    def __init__(self) -> None:
        super().__init__()
        self.bars: Sequence[PriceBar] = ()
        self._budget: Decimal | None = None
        set_accessible_role(self, QAccessible.Role.StaticText)

    def show_bars(self, bars: Sequence[PriceBar], budget: Decimal | None) -> None:
        """Show some totals, from the highest."""
        self.bars = bars
        self._budget = budget
        self.setFixedHeight(self._top + _ROW_HEIGHT * len(bars))
        self.setAccessibleName("; ".join(f"{bar.name}: {bar.amount}" for bar in bars))
        self.update()

    @property
    def _top(self) -> int:
        return 0 if self._budget is None else _TITLE_HEIGHT

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw each name, bar and amount, and the line over them."""
        if not self.bars:
            return
        bold = theme.font(theme.BASE_PIXELS, tabular=True)
        bold.setWeight(QFont.Weight.DemiBold)
        left = max(self.fontMetrics().horizontalAdvance(bar.name) for bar in self.bars) + 2 * _GAP
        amount_width = max(QFontMetrics(bold).horizontalAdvance(bar.amount) for bar in self.bars)
        highest = max(Decimal(1), self._budget or Decimal(0), *(bar.total or Decimal(0) for bar in self.bars))
        scale = max(0, self.width() - left - amount_width - _GAP) / float(highest)
        line_x = left + scale * float(highest if self._budget is None else self._budget)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for number, bar in enumerate(self.bars):
                row = QRectF(0, self._top + number * _ROW_HEIGHT, self.width(), _ROW_HEIGHT)
                whole = QRectF(left, row.center().y() - _BAR_HEIGHT / 2, scale * float(bar.total or 0), _BAR_HEIGHT)
                _draw_bar(painter, whole, line_x, is_last=bar is self.bars[-1])
                painter.setPen(theme.colour("ink"))
                painter.setFont(self.font())
                painter.drawText(row, Qt.AlignmentFlag.AlignVCenter, bar.name)
                painter.setFont(bold)
                painter.drawText(row, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight, bar.amount)
            if self._budget is not None:
                painter.drawText(
                    QRectF(line_x - 50, 0, 100, _TITLE_HEIGHT - 2), Qt.AlignmentFlag.AlignCenter, tr("Budget")
                )
                painter.setPen(QPen(theme.colour("ink"), 2))
                painter.drawLine(QLineF(line_x, _TITLE_HEIGHT, line_x, self.height()))


def _draw_bar(painter: QPainter, whole: QRectF, line_x: float, *, is_last: bool) -> None:
    painter.save()
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setClipRect(QRectF(0, whole.y(), line_x, whole.height()))
    painter.setBrush(theme.colour("reserve"))
    painter.drawRoundedRect(whole, 3, 3)
    if whole.right() > line_x + 0.5:
        painter.setClipRect(QRectF(line_x, whole.y(), whole.width(), whole.height()))
        if is_last:
            painter.setOpacity(0.6)
            painter.setBrush(theme.colour("amber"))
        else:
            painter.setBrush(Qt.BrushStyle.NoBrush)
            painter.setPen(QPen(theme.colour("quiet"), 1, Qt.PenStyle.DashLine))
        painter.drawRoundedRect(whole.adjusted(0, 0.5, 0, -0.5), 3, 3)
    painter.restore()
