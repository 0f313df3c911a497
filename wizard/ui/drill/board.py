"""The drill's device diagram. Each device is a button, accessible by mouse, keyboard and screen reader."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import pairwise
from typing import Final

from PySide6.QtCore import QPointF, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QFocusEvent, QFont, QKeyEvent, QPainter, QPaintEvent, QPen, QRegion, QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QWidget

from wizard.documents.drawings.lines import Style, styles
from wizard.model.failures import Device, Failure, NodeGuests
from wizard.ui import theme
from wizard.ui.drill.layout import INSET, REACH, Layout, Spot
from wizard.ui.runtime.guarding import guarded
from wizard.ui.text.i18n import shown, tip, tr
from wizard.ui.widgets.base import check
from wizard.ui.widgets.scroll import ScrollArea

_ACROSS: Final[Mapping[int, int]] = {Qt.Key.Key_Left: -1, Qt.Key.Key_Right: 1}
_WITHIN: Final[Mapping[int, int]] = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}
_LINE: Final = 18


def _guest_lines(guests: NodeGuests) -> list[str]:
    own = guests.own
    lines = (
        (own.run, tr("{n:VM|VMs}", n=own.run)),
        (guests.taken, tr("+ {n} failed over", n=guests.taken)),
        (own.restart, tr("{n} migrated", n=own.restart)),
        (own.down, tr("{n} stopped", n=own.down)),
    )
    return [words for number, words in lines if number]


def _purpose(device: Device) -> list[str]:
    return {"witness": [tr("Tie-breaker")], "backup-server": [tr("Stores backups")]}.get(device.what, [])


class DeviceButton(QAbstractButton):
    """A device in the diagram; checked while it is failed."""

    reached = Signal()

    def __init__(self, spot: Spot, device: Device, line: Style | None, parent: QWidget) -> None:
        super().__init__(parent)
        self.spot, self._device, self._line = spot, device, line
        self.dark = False
        self.lines: list[str] = []
        self._stopped = False
        self.setCheckable(True)
        self.setObjectName(spot.key)
        self.setAccessibleName(tr("{device} fails", device=device.title))
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.setGeometry(spot.box)
        if spot.way:
            region = QRegion()
            for start, end in pairwise(spot.way):
                region = region.united(QRect.span(start, end).adjusted(-REACH, -REACH, REACH, REACH))
            self.setMask(region)
            self.lower()

    def tell(self, failure: Failure) -> None:
        """Show the effect of a failure on this device."""
        key = self.spot.key
        guests = next((one for one in failure.nodes if one.device == key), None)
        check(self, key in failure.devices)
        self.dark = any(one in failure.dark for one in (key, *self.spot.owners))
        self.lines = _guest_lines(guests) if guests else [] if self.dark else _purpose(self._device)
        self._stopped = guests is not None and guests.own.down > 0
        self.setAccessibleDescription(", ".join([tr("is down")] * self.dark + self.lines))
        taken = ", ".join(guests.taken_names[:20]) + " …" * (len(guests.taken_names) > 20) if guests else ""
        self.setToolTip(tip("\n".join(filter(None, (shown(self._device.title), *self.lines, taken)))))
        self.update()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Treat Enter as a click and pass arrow keys on to the board."""
        if event.key() in (*_ACROSS, *_WITHIN):
            event.ignore()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.click()
        else:
            super().keyPressEvent(event)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Notify the board that this device has the focus."""
        super().focusInEvent(event)
        self.reached.emit()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the device."""
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            if self._line is not None:
                self._draw_cable(painter, self._line)
            else:
                self._draw_box(painter)
                self._draw_words(painter)

    def _draw_cable(self, painter: QPainter, line: Style) -> None:
        way = [QPointF(one) for one in self.spot.way]
        if self.hasFocus() or self.underMouse():
            painter.setPen(QPen(theme.colour("accent-mid"), 2 * REACH - 2))
            painter.drawPolyline(way)
        pen = QPen(theme.colour("line" if self.dark else line[0]), 2, c=Qt.PenCapStyle.FlatCap)
        pen.setDashPattern((1, 2) if self.dark else [length * 0.75 for length in line[1]])
        painter.setPen(pen)
        painter.drawPolyline(way)
        for end in (way[0], way[-1]):
            painter.fillRect(QRectF(end.x() - 3, end.y() - 3, 6, 6), pen.color())
        if self.isChecked():
            near = way[0] + (way[1] - way[0]) * min(INSET / (way[1] - way[0]).manhattanLength(), 0.5)
            cut = (way[1] + way[2]) / 2 if way[2:] else near
            painter.setPen(QPen(theme.colour("red"), 2.5))
            for arm in (QPointF(4, 4), QPointF(4, -4)):
                painter.drawLine(cut - arm, cut + arm)

    def _draw_box(self, painter: QPainter) -> None:
        kind = self.spot.kind
        fill, edge = {"site": ("copies", "slate"), "chip": ("paper", "line"), "bar": ("hover", "line")}.get(
            kind, ("paper", "slate")
        )
        if self.dark:
            fill, edge = "off", "red" if self.isChecked() else "faint"
        elif self._stopped:
            fill, edge = "red-soft", "red"
        elif self._device.what == "node":
            fill, edge = "accent-soft", "accent"
        painter.setPen(
            QPen(theme.colour("focus" if self.hasFocus() else edge), 3 if self.hasFocus() else 1 + self.underMouse())
        )
        painter.setBrush(theme.colour(fill))
        margin, radius = (2.5, 2) if kind == "drive" else (1.5, 11 if kind == "chip" else 6)
        painter.drawRoundedRect(QRectF(self.rect()).adjusted(margin, margin, -margin, -margin), radius, radius)

    def _draw_words(self, painter: QPainter) -> None:
        machine, title = self.spot.kind == "machine", self.spot.title
        place = QRect(INSET, 8 if machine else 0, self.width() - INSET - 4, _LINE if machine else self.height())
        weight = QFont.Weight.DemiBold if self.spot.kind in ("machine", "site") else QFont.Weight.Normal
        painter.setPen(theme.colour("on-off" if self.dark else "ink"))
        painter.setFont(theme.font(13 if machine else 12, weight))
        off = f"{title} {tr('is down')}"
        if self.dark and painter.fontMetrics().horizontalAdvance(off) <= place.width():
            title = off
        for words in (title, *self.lines[:1], ", ".join(self.lines[1:])):
            cut = painter.fontMetrics().elidedText(words, Qt.TextElideMode.ElideMiddle, place.width())
            painter.drawText(place, Qt.AlignmentFlag.AlignVCenter, cut)
            painter.setFont(theme.font(12))
            place.translate(0, _LINE)


class Board(ScrollArea):
    """The device diagram, a single Tab stop.

    Left and Right move between devices, Up and Down through their drives and cables.
    """

    switched = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(tr("Devices"))
        self.setAccessibleDescription(tr("Arrow keys select a device, drive or cable; Space switches it off or on."))
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._ground = QWidget()
        self.setWidget(self._ground)
        for part in (self.viewport(), self._ground):
            part.setAutoFillBackground(False)
        self.buttons: list[DeviceButton] = []
        self.networks: dict[str, Style] = {}
        self._layout: Layout | None = None
        self._devices: Mapping[str, Device] = {}
        self._failure: Failure | None = None
        self._at = 0

    def show_layout(self, layout: Layout, devices: Mapping[str, Device]) -> None:
        """Replace the displayed devices."""
        self._layout, self._devices = layout, devices
        self._arrange()

    def tell(self, failure: Failure) -> None:
        """Show which devices are off and where the guests run."""
        self._failure = failure
        for one in self.buttons:
            one.tell(failure)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Lay the devices out for the new width."""
        super().resizeEvent(event)
        self._arrange()

    def _arrange(self) -> None:
        spots = [] if self._layout is None else self._layout.spots(self.width() - 2 * theme.SCROLL_BAR)
        if spots == [one.spot for one in self.buttons]:
            return
        old, self.networks = self.buttons, styles(one.network for one in spots if one.network)
        # Red is reserved for failures here.
        self.networks |= {name: ("slate", dash) for name, (role, dash) in self.networks.items() if role == "red"}
        self.buttons = [self._button(spot) for spot in spots]
        self._at = min(self._at, len(spots) - 1)
        if any(one.hasFocus() for one in old):
            self.buttons[self._at].setFocus()
        for one in old:
            one.hide()
            one.deleteLater()
        self._ground.resize(max(one.box.right() for one in spots) + 1, max(one.box.bottom() for one in spots) + 1)
        if self._failure is not None:
            self.tell(self._failure)

    def _button(self, spot: Spot) -> DeviceButton:
        made = DeviceButton(spot, self._devices[spot.key], self.networks.get(spot.network), self._ground)
        made.toggled.connect(lambda _: self.switched.emit(spot.key))
        made.reached.connect(self._on_reached)
        made.show()
        return made

    def _on_reached(self) -> None:
        self._at = next((number for number, one in enumerate(self.buttons) if one.hasFocus()), self._at)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Restore the focus to the device that had it last."""
        if self.buttons and event.reason() in (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason):
            self._go(self.buttons[self._at])

    def focusNextPrevChild(self, forward: bool) -> bool:
        """Make Tab leave the board from the board's own position in the tab order."""
        self.setFocus(Qt.FocusReason.OtherFocusReason)
        return super().focusNextPrevChild(forward)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Move the focus with the arrow keys."""
        step = _ACROSS.get(event.key()) or _WITHIN.get(event.key())
        if step is None or not self.buttons:
            super().keyPressEvent(event)
            return
        at = self.buttons[self._at]
        owner = next((one for one in self.buttons if (one.spot.key,) == at.spot.owners[:1]), at)
        ring = [owner, *(one for one in self.buttons if one.spot.owners[:1] == (owner.spot.key,))]
        if event.key() in _ACROSS or len(ring) == 1:
            ring, at = [one for one in self.buttons if not one.spot.owners], owner
        self._go(ring[(ring.index(at) + (0 if self.hasFocus() else step)) % len(ring)])

    def _go(self, to: DeviceButton) -> None:
        to.setFocus(Qt.FocusReason.TabFocusReason)
        self.ensureWidgetVisible(to)
