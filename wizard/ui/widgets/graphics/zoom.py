"""A diagram view that zooms with the wheel, keys or buttons and pans by dragging."""

from __future__ import annotations

import math
from collections.abc import Callable
from html import escape
from typing import Final

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt
from PySide6.QtGui import (
    QAccessible,
    QAccessibleEvent,
    QFocusEvent,
    QHelpEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QPen,
    QPixmap,
    QResizeEvent,
    QWheelEvent,
)
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from wizard.documents.drawings.scene import Area, Measure, Scene
from wizard.ui import theme
from wizard.ui.runtime.guarding import guarded
from wizard.ui.runtime.scheduler import Steps, Turns
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.graphics.drawing import SCALE, draw, measure

Make = Callable[[Measure, float], Scene]
_LEAST_HEIGHT, _MOST_HEIGHT = 180, 600
STEP: Final = 1.25
_MOST: Final = 8.0
_MOVE: Final = 60
_MOVES: Final = {Qt.Key.Key_Left: (1, 0), Qt.Key.Key_Right: (-1, 0), Qt.Key.Key_Up: (0, 1), Qt.Key.Key_Down: (0, -1)}


def hint() -> str:
    """Return the help text for the view's keyboard controls."""
    return tr("Arrow keys: move between devices. Plus, minus: zoom. Shift and arrows: pan. 0: fit to view.")


class ZoomView(QWidget):
    """A zoomable scene, initially fitted to the view. Zooming keeps the point under the pointer fixed."""

    def __init__(self, description: str) -> None:
        super().__init__()
        self.setAccessibleName(description)
        self.setAccessibleDescription(hint())
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setCursor(Qt.CursorShape.OpenHandCursor)
        self._make: Make | None = None
        self._least_width = 0.0
        self._scene: Scene | None = None
        self._drawn: tuple[object, QPixmap] | None = None
        """Cache key and pixmap of the last rendering."""
        self._drawing = Turns(self)
        self._dragged: QPointF | None = None
        self._chosen: Area | None = None
        self._at = QPointF(0, 0)
        self.zoom = 1.0
        self._turns = Turns(self)
        self.changed: Callable[[], None] = lambda: None
        self.pointed: Callable[[str], None] = lambda _: None
        """Called with the description of the selected area."""

    def show_scene(self, make: Make | None, least_width: float = 0.0) -> None:
        """Display the scene that ``build_scene`` returns for a width in points; a wider scene is scaled to fit."""
        self._make, self._least_width = make, least_width
        self._compose()

    @property
    def scene(self) -> Scene | None:
        """The displayed scene."""
        return self._scene

    def sizeHint(self) -> QSize:
        """Return the size of the whole scene."""
        return QSize(400, self.height())

    def fit(self) -> None:
        """Reset zoom and offset so that the whole scene is visible."""
        self.zoom, self._at = 1.0, QPointF(0, 0)
        self._update()

    def scale_by(self, factor: float, around: QPointF | None = None) -> None:
        """Zoom around ``anchor`` in widget coordinates, by default the centre."""
        centre = around or QPointF(self.width() / 2, self.height() / 2)
        zoom = min(max(self.zoom * factor, 1.0), _MOST)
        self._at = centre - (centre - self._at) * (zoom / self.zoom)
        self.zoom = zoom
        self._update()

    def move_by(self, x: float, y: float) -> None:
        """Pan by a distance in pixels, without moving past the edges of the scene."""
        self._at += QPointF(x, y)
        self._update()

    def _update(self) -> None:
        right, bottom = self.width() * (1 - self.zoom), self.height() * (1 - self.zoom)
        self._at = QPointF(min(max(self._at.x(), right), 0.0), min(max(self._at.y(), bottom), 0.0))
        self.changed()
        self.update()

    def _compose(self) -> None:
        self._turns.run(self._composing())

    def _composing(self) -> Steps:
        """Build the scene in a separate event-loop step, because a fleet's scene is large."""
        yield
        width = max((max(self.width(), 200) - 4) / SCALE, self._least_width)
        self._scene = self._make(measure, width) if self._make else None
        self.choose(None)
        if self._scene is not None:
            height = self._scene.height * self._factor() + 8
            self.setFixedHeight(round(min(max(height, _LEAST_HEIGHT), _MOST_HEIGHT)))
        self._update()

    def _factor(self) -> float:
        """Return the pixels per point at which the scene fits the view's width."""
        if self._scene is None:
            return SCALE
        return min(SCALE, (self.width() - 4) / self._scene.width)

    def _placed(self) -> tuple[QPointF, float]:
        """Return the scene's origin in widget coordinates and the current pixels per point."""
        if self._scene is None:
            return self._at, SCALE
        factor = min(self._factor(), (self.height() - 8) / self._scene.height)
        start = QPointF((self.width() - self._scene.width * factor) / 2, 4)
        return self._at + start * self.zoom, factor * self.zoom

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the scene at the current zoom and offset."""
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if self._scene is not None:
            if self._drawn is None or self._drawn[0] != self._depends_on():
                self._drawing.run(self._draw_scene())
            if self._drawn is not None:
                painter.drawPixmap(0, 0, self._drawn[1])
        if self._chosen is not None:
            painter.setPen(QPen(theme.colour("focus"), 2))
            painter.drawRoundedRect(self._rect_of(self._chosen).adjusted(-3, -3, 3, 3), 5, 5)
        if self.hasFocus():
            painter.setPen(QPen(theme.colour("focus"), 2))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), 6, 6)
        painter.end()

    def _depends_on(self) -> object:
        """Return the values that determine the rendered pixmap."""
        start, factor = self._placed()
        size, ratio = self.size().toTuple(), self.devicePixelRatioF()
        return self._scene, start.toTuple(), factor, size, ratio, self.palette().cacheKey()

    def _draw_scene(self) -> Steps:
        """Render the scene in a separate event-loop step, because it is the slowest part of a page."""
        yield
        if self._scene is None:
            return
        (start, factor), ratio = self._placed(), self.devicePixelRatioF()
        picture = QPixmap(self.size() * ratio)
        picture.setDevicePixelRatio(ratio)
        picture.fill(Qt.GlobalColor.transparent)
        painter = QPainter(picture)
        painter.setRenderHints(QPainter.RenderHint.Antialiasing | QPainter.RenderHint.TextAntialiasing)
        painter.translate(start)
        painter.scale(factor, factor)
        shown = QRectF(self.rect()).translated(-start)
        left, top = shown.left() / factor, shown.top() / factor
        draw(painter, self._scene, QRectF(left, top, shown.width() / factor, shown.height() / factor))
        painter.end()
        self._drawn = self._depends_on(), picture
        self.update()

    # --- selection ----------------------------------------------------------------------------------------------------

    def _rect_of(self, area: Area) -> QRectF:
        start, factor = self._placed()
        return QRectF(
            start.x() + area.x * factor, start.y() + area.y * factor, area.width * factor, area.height * factor
        )

    def area_at(self, place: QPointF) -> Area | None:
        """Return the selectable area at a point in widget coordinates, if any."""
        areas = self._scene.areas if self._scene else ()
        return next((area for area in areas if self._rect_of(area).contains(place)), None)

    def choose(self, area: Area | None) -> None:
        """Highlight an area, announce its description and pan it into view."""
        self._chosen = area
        words = area.words if area else ""
        self.pointed(words)
        self.setAccessibleDescription(". ".join(filter(None, (words, hint()))))
        QAccessible.updateAccessibility(QAccessibleEvent(self, QAccessible.Event.DescriptionChanged))
        if area is not None:
            rect = self._rect_of(area)
            self.move_by(
                max(0.0, 8 - rect.left()) - max(0.0, rect.right() + 8 - self.width()),
                max(0.0, 8 - rect.top()) - max(0.0, rect.bottom() + 8 - self.height()),
            )
        self.update()

    def _choose_towards(self, x: int, y: int) -> None:
        """Select the nearest area in a direction, or the first area if none is selected."""
        areas = self._scene.areas if self._scene else ()
        if self._chosen is None:
            self.choose(min(areas, key=lambda area: (area.y, area.x), default=None))
            return
        here = _middle(self._chosen)

        def away(area: Area) -> float:
            there = _middle(area) - here
            along = there.x() * x + there.y() * y
            aside = abs(there.x() * y) + abs(there.y() * x)
            return along + 3 * aside if along > 1 else math.inf

        best = min(areas, key=away, default=None)
        if best is not None and away(best) < math.inf:
            self.choose(best)

    def event(self, event: QEvent) -> bool:
        """Show a tooltip for the area under the pointer."""
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent):
            self._show_words(event)
            return True
        return super().event(event)

    @guarded
    def _show_words(self, event: QHelpEvent) -> None:
        area = self.area_at(QPointF(event.pos()))
        if area is None:
            QToolTip.hideText()
        else:
            QToolTip.showText(event.globalPos(), escape(area.words).replace("\n", "<br>"), self)

    # --- mouse and keyboard -------------------------------------------------------------------------------------------

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Zoom if Ctrl is held or the view has focus; otherwise let the page scroll."""
        if not (event.modifiers() & Qt.KeyboardModifier.ControlModifier or self.hasFocus()):
            event.ignore()
            return
        turns = event.angleDelta().y() / 120
        self.scale_by(STEP**turns, event.position())
        event.accept()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Start dragging and select the area under the pointer."""
        self.setFocus(Qt.FocusReason.MouseFocusReason)
        self._dragged = event.position()
        self.choose(self.area_at(event.position()))
        self.setCursor(Qt.CursorShape.ClosedHandCursor)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Pan while dragging."""
        if self._dragged is not None:
            moved = event.position() - self._dragged
            self._dragged = event.position()
            self.move_by(moved.x(), moved.y())

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Stop dragging."""
        self._dragged = None
        self.setCursor(Qt.CursorShape.OpenHandCursor)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Zoom in on the clicked point, or zoom to fit if already zoomed in."""
        if self.zoom > 1:
            self.fit()
        else:
            self.scale_by(STEP**4, event.position())

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Zoom with plus and minus, select with the arrow keys, and pan with Shift and the arrow keys."""
        move = _MOVES.get(Qt.Key(event.key()))
        if event.text() in ("+", "="):
            self.scale_by(STEP)
        elif event.text() == "-":
            self.scale_by(1 / STEP)
        elif event.text() == "0":
            self.fit()
        elif move is not None and event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
            self.move_by(move[0] * _MOVE, move[1] * _MOVE)
        elif move is not None and self._scene is not None and self._scene.areas:
            self._choose_towards(-move[0], -move[1])
        else:
            super().keyPressEvent(event)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Repaint to show the focus frame."""
        super().focusInEvent(event)
        self.update()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Rebuild the scene for the new width."""
        if event.oldSize().width() != event.size().width():
            self._compose()
        super().resizeEvent(event)


def _middle(area: Area) -> QPointF:
    return QPointF(area.x + area.width / 2, area.y + area.height / 2)
