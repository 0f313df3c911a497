"""The ports of a node in each network, with the reason for their speed."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.results.design import Design
from wizard.model.results.ports import NetworkPorts, node_ports
from wizard.ui import theme
from wizard.ui.configurator.capacity_card import ALIGN_RIGHT, ROW_PADDING, SizingCard
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import clear_layout, create_label

_USUAL_NETWORKS: Final = 4
_PORTS_PER_ROW: Final = 2
_PORT_WIDTH: Final = 13
_PORT_HEIGHT: Final = 9
_PORT_GAP: Final = 3
_FRAME: Final = 5


def _frame_length(ports: int, port_length: int) -> int:
    return ports * (port_length + _PORT_GAP) - _PORT_GAP + 2 * _FRAME


class _PortsIcon(QWidget):
    """The sockets of a network card; an empty frame if the ports are shared or unknown."""

    def __init__(self, count: int) -> None:
        super().__init__()
        self._count = count
        rows = max(1, (count + 1) // _PORTS_PER_ROW)
        self.setFixedSize(_frame_length(_PORTS_PER_ROW, _PORT_WIDTH), _frame_length(rows, _PORT_HEIGHT))

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the frame and its sockets."""
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(theme.colour("switch" if self._count else "copies"))
        width = self.width() if self._count > 1 else _frame_length(1, _PORT_WIDTH)
        painter.drawRoundedRect(QRectF(0, 0, width, self.height()), 4, 4)
        painter.setBrush(theme.colour("port"))
        for number in range(self._count):
            row, column = divmod(number, _PORTS_PER_ROW)
            x = _FRAME + column * (_PORT_WIDTH + _PORT_GAP)
            y = _FRAME + row * (_PORT_HEIGHT + _PORT_GAP)
            painter.drawRoundedRect(QRectF(x, y, _PORT_WIDTH, _PORT_HEIGHT), 1.5, 1.5)
        painter.end()


class PortsCard(SizingCard):
    """Lists the networks of a cluster's nodes."""

    def __init__(self) -> None:
        super().__init__(tr("Ports per node"))
        self._shown: list[NetworkPorts] = []

    def show_cluster(self, cluster: Design) -> None:
        """Show the ports; where nodes differ, a network has a row for each kind."""
        every_port = (ports for kind in node_ports(cluster) for ports in kind.networks)
        networks = list({(ports.network, ports.text, ports.explanation): ports for ports in every_port}.values())
        if networks == self._shown:
            return
        self._shown = networks
        clear_layout(self.lines)
        for ports in networks:
            self.lines.addWidget(_create_row(ports), 1)
        # A few networks stay together at the top, instead of spreading over the card.
        self.lines.addStretch(max(0, _USUAL_NETWORKS - len(networks)))


def _create_row(ports: NetworkPorts) -> QWidget:
    row = QWidget()
    grid = QGridLayout(row)
    grid.setContentsMargins(ROW_PADDING, 3, ROW_PADDING, 3)
    grid.setHorizontalSpacing(10)
    grid.setVerticalSpacing(1)
    speed = create_label(localise(ports.text), "amount")
    speed.setAlignment(ALIGN_RIGHT)
    reason = create_label(localise(ports.explanation), "caption", wrap=True)
    reason.setAlignment(Qt.AlignmentFlag.AlignTop)
    grid.addWidget(_PortsIcon(ports.count or 0), 0, 0, 2, 1, Qt.AlignmentFlag.AlignTop)
    grid.addWidget(create_label(localise(NETWORK_LABELS[ports.network]), wrap=True), 0, 1)
    grid.addWidget(speed, 0, 2)
    grid.addWidget(reason, 1, 1, 1, 2)
    grid.setColumnStretch(1, 1)
    grid.setRowStretch(1, 1)
    return row
