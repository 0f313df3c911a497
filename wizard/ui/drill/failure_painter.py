"""Paints a row of the list of failures, with the heading of its group if it is the first there."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QRect, QRectF, Qt
from PySide6.QtGui import QFont, QFontMetrics, QPainter, QPen
from PySide6.QtWidgets import QStyledItemDelegate, QStyleOptionViewItem, QTableView

from wizard.choices.results.failure_list import FailureRow
from wizard.model.results.failures import SERVICE_STATE_LABELS, ServiceState
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise

STATE_HEADING: Final = Text("State of the system")
HEADING_HEIGHT: Final = 42
_PADDING: Final = 16
_ICON_WIDTH: Final = 20
_QUARTER_ANGLE: Final = 90 * 16
_FILLED_QUARTERS: Final = {"runs": 4, "returns": 2, "manual": 1}
_ALERT_COLOURS: Final = {"stops": "red", "manual": "amber"}
_WRAPPED: Final = Qt.AlignmentFlag.AlignVCenter | Qt.TextFlag.TextWordWrap


class FailurePainter(QStyledItemDelegate):
    """A heading is part of its first row, so that the keyboard never stops on it."""

    def __init__(self, view: QTableView) -> None:
        super().__init__(view)
        self._view = view

    def _bold_font(self) -> QFont:
        font = QFont(self._view.font())
        font.setWeight(QFont.Weight.DemiBold)
        return font

    def state_width(self) -> int:
        """Return the width of the longest state with its icon."""
        labels = map(localise, (*SERVICE_STATE_LABELS.values(), STATE_HEADING))
        return max(map(self._view.fontMetrics().horizontalAdvance, labels)) + _ICON_WIDTH + _PADDING

    def row_height(self, row: FailureRow) -> int:
        """Return the height of a row, which has room for its title in the bold type of a selection."""
        area = QRect(0, 0, self._view.columnWidth(0) - _PADDING * 3 // 2, 0)
        text = QFontMetrics(self._bold_font()).boundingRect(area, _WRAPPED, localise(row.title))
        return text.height() + _PADDING + (0 if row.heading is None else HEADING_HEIGHT)

    @guard_exceptions
    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        style_option: Any = option  # The type stubs lack its attributes.
        model: Any = index.model()
        row: FailureRow = model.data(index, RECORD_ROLE)
        rect = QRect(style_option.rect)
        is_selected = self._view.selectionModel().isSelected(index)
        painter.save()
        painter.setClipRect(rect)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if row.heading is not None:
            self._paint_heading(painter, rect, index, row.heading)
            rect.setTop(rect.top() + HEADING_HEIGHT)
        self._paint_frame(painter, rect, index.row(), is_selected=is_selected)
        if index.column() == 0:
            painter.setFont(self._bold_font() if is_selected else self._view.font())
            painter.setPen(theme.colour("ink"))
            painter.drawText(rect.adjusted(_PADDING, 0, -_PADDING // 2, 0), _WRAPPED, localise(row.title))
        else:
            painter.setFont(self._view.font())
            _paint_state(painter, rect, row.failure.state)
        painter.restore()

    def _paint_heading(
        self, painter: QPainter, rect: QRect, index: QModelIndex | QPersistentModelIndex, heading: Text
    ) -> None:
        area = QRect(rect.left(), rect.top() + 8, rect.width(), HEADING_HEIGHT - 8)
        if index.row() > 0:
            painter.fillRect(rect.left(), rect.top() + 4, rect.width(), 1, theme.colour("hairline"))
        if index.column() == 0:
            painter.setFont(self._bold_font())
            painter.setPen(theme.colour("ink"))
            painter.drawText(area.adjusted(_PADDING, 0, 0, 0), _WRAPPED, localise(heading))
        elif index.row() == 0:
            painter.setFont(self._view.font())
            painter.setPen(theme.colour("quiet"))
            painter.drawText(area, _WRAPPED, localise(STATE_HEADING))

    def _paint_frame(self, painter: QPainter, rect: QRect, row: int, *, is_selected: bool) -> None:
        """Paint this cell's part of the frame around a selected row, or the dotted one of a row that has the focus."""
        has_focus = self._view.hasFocus() and self._view.currentIndex().row() == row
        if is_selected:
            painter.setPen(QPen(theme.colour("ink" if has_focus else "accent"), 1.5))
            painter.setBrush(theme.colour("accent-soft"))
        elif has_focus:
            painter.setPen(QPen(theme.colour("ink"), 1, Qt.PenStyle.DotLine))
        else:
            return
        painter.drawRoundedRect(QRectF(6, rect.top() + 1, self._view.viewport().width() - 12, rect.height() - 2), 6, 6)
        painter.setBrush(Qt.BrushStyle.NoBrush)


def _paint_state(painter: QPainter, rect: QRect, state: ServiceState) -> None:
    """Paint a state with its icon: a full, half or quarter disc, or a crossed square."""
    painter.setPen(theme.colour(_ALERT_COLOURS.get(state, "quiet")))
    painter.drawText(rect.adjusted(_ICON_WIDTH, 0, 0, 0), _WRAPPED, localise(SERVICE_STATE_LABELS[state]))
    icon = QRectF(rect.left() + 1, rect.center().y() - 5, 11, 11)
    colour = theme.colour(_ALERT_COLOURS.get(state, "accent"))
    painter.setPen(QPen(colour, 1.4))
    if state == "stops":
        painter.drawRect(icon)
        painter.drawLine(icon.topLeft(), icon.bottomRight())
    else:
        painter.drawEllipse(icon)
        painter.setBrush(colour)
        painter.drawPie(icon, _QUARTER_ANGLE, _QUARTER_ANGLE * _FILLED_QUARTERS[state])
