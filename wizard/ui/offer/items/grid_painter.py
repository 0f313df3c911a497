"""Paints the offer's grid like the printed bill: bold headings with their sums, and quiet details."""

from __future__ import annotations

from functools import lru_cache
from html import escape
from typing import Final

from PySide6.QtCore import QModelIndex, QRect, QRectF, Qt
from PySide6.QtGui import QFont, QPainter, QStaticText

from wizard.model.values.numerals import keep_figures_together
from wizard.offer.editing.grid import GridRow
from wizard.offer.editing.grid_headings import HeadingRow
from wizard.ui import theme
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.grid import AnyModelIndex
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS, SUM_COLUMNS, OfferGridModel, ShownRow
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.tables.cells import CellEditDelegate

_ITEM: Final = COLUMN_NUMBERS["text"]
_PRICE: Final = COLUMN_NUMBERS["unit_net"]
_PADDING: Final = 9
_ARROW_WIDTH: Final = 18
_INDENT: Final = 14
_MAX_TEXT_LENGTH: Final = 300


def _starts_block(row: ShownRow | None) -> bool:
    if isinstance(row, HeadingRow):
        return row.kind != "discount"
    return row is not None and bool(row.parts)


class GridPainter(CellEditDelegate):
    """A server has an arrow, and an example price or an estimated cost a sign."""

    @property
    def _model(self) -> OfferGridModel:
        model = self._view.model()
        assert isinstance(model, OfferGridModel)
        return model

    def paint_content(self, painter: QPainter, rect: QRect, index: AnyModelIndex) -> None:
        model = self._model
        row = model.record(index.row())
        assert row is not None
        column = model.columns[index.column()]
        painter.setFont(self._view.font())
        if isinstance(row, HeadingRow) and row.kind == "location":
            painter.fillRect(rect, theme.colour("surface"))
        if model.rejected_key(row, column) in self._session.rejected_inputs:
            super().paint_content(painter, rect, index)
        elif index.column() == _ITEM:
            self._paint_item(painter, rect, row)
        elif _ITEM < index.column() < _PRICE and model.has_day_rate(row):
            self._paint_rate_label(painter, rect)
        elif column.key in SUM_COLUMNS and _starts_block(row):
            _paint_sum(painter, rect, model.display_text(row, column))
        else:
            self._paint_mark(painter, rect, row, column)
            super().paint_content(painter, rect, index)
        following = model.record(index.row() + 1)
        if not (isinstance(following, GridRow) and following.is_part):
            colour = theme.colour("hairline" if _starts_block(following) else "surface")
            painter.fillRect(rect.left(), rect.bottom(), rect.width(), 1, colour)

    def _paint_mark(self, painter: QPainter, rect: QRect, row: ShownRow, column: EditableColumn) -> None:
        is_marked = self._model.is_marked(row, column)
        if column.key == "unit_net" and (is_marked or self._model.has_day_rate(row)):
            box = QRectF(rect.left() + 1.5, rect.center().y() - 11.5, rect.width() - 3, 24)
            painter.save()
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(theme.colour("amber-soft" if is_marked else "line"))
            painter.setBrush(theme.colour("amber-soft" if is_marked else "raised"))
            painter.drawRoundedRect(box, 5, 5)
            painter.restore()
        if is_marked and self._model.edit_text(row, column):
            painter.setPen(theme.colour("amber"))
            painter.drawText(rect.adjusted(6, 0, 0, 0), Qt.AlignmentFlag.AlignVCenter, "≈")

    def _paint_rate_label(self, painter: QPainter, cell: QRect) -> None:
        """Paint a cell's share of the label that ends at the day rate, whichever columns are shown."""
        room = QRect(0, cell.top(), self._view.columnViewportPosition(_PRICE) - _PADDING, cell.height())
        painter.save()
        painter.setClipRect(cell, Qt.ClipOperation.IntersectClip)
        painter.setPen(theme.colour("quiet"))
        painter.setFont(theme.font(12))
        painter.drawText(room, Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight, tr("Day rate"))
        painter.restore()

    def content_height(self, index: QModelIndex) -> int:
        """Only the item wraps."""
        row = self._model.record(index.row())
        if index.column() != _ITEM or row is None:
            return 0
        return round(self._shaped_item(row).size().height())

    def _paint_item(self, painter: QPainter, rect: QRect, row: ShownRow) -> None:
        text = self._shaped_item(row)
        top = rect.top() + max(0, rect.height() - round(text.size().height())) // 2
        painter.save()
        painter.setClipRect(rect, Qt.ClipOperation.IntersectClip)  # The rows of a very long bill are not measured.
        painter.drawStaticText(rect.left() + _indent(row), top, text)
        if row.parts:
            painter.setPen(theme.colour("accent"))
            painter.setFont(theme.font(9))
            arrow = "▼" if row.key in self._model.open_keys else "▶"
            painter.drawText(QRect(rect.left() + _PADDING, top, _ARROW_WIDTH, 16), Qt.AlignmentFlag.AlignCenter, arrow)
        painter.restore()

    def _shaped_item(self, row: ShownRow) -> QStaticText:
        model = self._model
        weight = QFont.Weight.DemiBold if _starts_block(row) else QFont.Weight.Normal
        html = _html_span(model.title(row), model.text_colour_role(row, model.columns[_ITEM]) or "ink", weight)
        detail = model.detail(row)
        if isinstance(row, HeadingRow) and row.kind == "no-services":
            html += "&nbsp;&nbsp; " + _html_span(detail, "accent", QFont.Weight.Medium)
        elif detail:
            html += "<br>" if isinstance(row, GridRow) and row.parts else "&nbsp;&nbsp; "
            html += f'<span style="font-size: 12px">{_html_span(detail, "quiet", QFont.Weight.Normal)}</span>'
        return _shape_html(html, self._view.columnWidth(_ITEM) - _indent(row), self._view.font())


def _indent(row: ShownRow) -> int:
    if isinstance(row, GridRow) and row.is_part:
        return _PADDING + _ARROW_WIDTH + _INDENT
    return _PADDING + _ARROW_WIDTH


def _paint_sum(painter: QPainter, rect: QRect, text: str) -> None:
    font = theme.font(theme.BASE_PIXELS, tabular=True)
    font.setWeight(QFont.Weight.DemiBold)
    painter.setFont(font)
    painter.setPen(theme.colour("ink"))
    painter.drawText(
        rect.adjusted(0, 0, -_PADDING, 0), Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight, text
    )


def _html_span(text: str, colour_role: str, weight: QFont.Weight) -> str:
    style = f"color: {theme.colour(colour_role).name()}; font-weight: {weight.value}"
    if len(text) > _MAX_TEXT_LENGTH:
        text = f"{text[:_MAX_TEXT_LENGTH]}…"
    return f'<span style="{style}">{escape(keep_figures_together(text))}</span>'


@lru_cache(maxsize=1_000)
def _shape_html(html: str, width: int, font: QFont) -> QStaticText:
    text = QStaticText(html)
    text.setTextFormat(Qt.TextFormat.RichText)
    text.setTextWidth(width)
    text.prepare(font=font)
    return text
