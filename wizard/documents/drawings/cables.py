"""The cabling drawing: every port of every machine, with cables coloured by network."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from wizard.documents.drawings.lines import (
    LegendEntry,
    distribute_width,
    draw_legend,
    min_wrapped_width,
    network_styles,
    wrap_to_two_lines,
)
from wizard.documents.drawings.scene import Label, Line, Rect, Scene, Shape, TextMeasurer
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, Formatter
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.values.text import Text

MAX_DRAWN_CABLES = 72
MAX_DRAWN_DEVICES = 14
_BRACKET_LEVELS = 6
"""Number of distinct heights for cables between devices in the same row."""
_PORT_SIZE = 5.0
_FONT_SIZE = 7.0
_BOX_HEIGHT = 24.0
_GAP = 10.0
_LINE_HEIGHT = 7.6
"""Line spacing of a name, which has to fit between the box edge and the ports."""
_MARGIN = 4.0
_MAX_PORT_SPACING = 16.0
"""Padding beside a name, and the maximum distance between two ports."""
_MACHINE_PREFIXES = ("node", "backup", "tie-breaker", "qdevice")


class _PortKey(NamedTuple):
    """A port of a device, in drawing order; the network tells unnumbered ports apart."""

    path: int
    card: int
    port: int
    network: str


@dataclass
class _DeviceBox:
    """A device's box with the ports that its cables use."""

    name: str
    in_top_row: bool
    ports: list[_PortKey] = field(default_factory=list)
    x: float = 0.0
    width: float = 0.0

    def port_x(self, port: _PortKey) -> float:
        step = self.width / (len(self.ports) + 1)
        return self.x + step * (self.ports.index(port) + 1)


def cable_scene(
    runs: Sequence[CableRun],
    label_of: Callable[[str], str],
    formatter: Formatter,
    measure: TextMeasurer,
    width: float = 480.0,
) -> Scene | None:
    """Draw machines below the devices they connect to; return ``None`` if too crowded to read."""
    devices = _collect_devices(runs, label_of)
    if len(runs) > MAX_DRAWN_CABLES or len(devices) > MAX_DRAWN_DEVICES:
        return None
    depth = 74.0
    for in_top_row in (True, False):
        _lay_out_row([device for device in devices.values() if device.in_top_row is in_top_row], width, measure)
    line_styles = network_styles(run.network for run in runs)
    lines: list[Shape] = []
    bracket_count = 0
    for run in runs:
        ends = [(devices[end.device], _port_key(end, run.network)) for end in (run.start, run.end)]
        points = tuple(
            (device.port_x(port), _BOX_HEIGHT if device.in_top_row else _BOX_HEIGHT + depth) for device, port in ends
        )
        (start_x, start_y), (end_x, end_y) = points
        if start_y == end_y:  # Same row: draw a bracket, each at a different height.
            bracket_count += 1
            reach = 8 + 4 * (bracket_count % _BRACKET_LEVELS)
            y = start_y + (reach if devices[run.start.device].in_top_row else -reach)
            points = ((start_x, start_y), (start_x, y), (end_x, y), (end_x, end_y))
        role, dash = line_styles[run.network]
        lines.append(Line(points, role, 0.8, dash))
    boxes: list[Shape] = []
    for device in devices.values():
        boxes += _draw_box(device, 0.5 if device.in_top_row else _BOX_HEIGHT + depth, measure)
    entries = [
        LegendEntry(*line_styles[network], formatter.label_for(NETWORK_LABELS, network)) for network in line_styles
    ]
    legend, bottom = draw_legend(entries, width, 2 * _BOX_HEIGHT + depth + 16, measure)
    return Scene(width, bottom, (*lines, *boxes, *legend))


def _collect_devices(runs: Sequence[CableRun], label_of: Callable[[str], str]) -> dict[str, _DeviceBox]:
    """Return the cabled devices by key: machines in the bottom row, switches and existing equipment on top."""
    devices: dict[str, _DeviceBox] = {}
    for run in runs:
        for end in (run.start, run.end):
            device = devices.setdefault(
                end.device, _DeviceBox(label_of(end.device), not end.device.startswith(_MACHINE_PREFIXES))
            )
            port = _port_key(end, run.network)
            if port not in device.ports:
                device.ports.append(port)
    for device in devices.values():
        device.ports.sort()
    return devices


def _port_key(end: PortEnd, network: str) -> _PortKey:
    return _PortKey(end.path or 0, end.card or 0, end.port or 0, "" if end.port else network)


def _lay_out_row(devices: Sequence[_DeviceBox], width: float, measure: TextMeasurer) -> None:
    """Divide the width by port count, keeping each device at least as wide as its name."""
    free = width - _GAP * (len(devices) - 1)
    widths = _box_widths(devices, free, measure)
    x = (width - sum(widths) - _GAP * (len(devices) - 1)) / 2
    for device, box_width in zip(devices, widths, strict=True):
        device.x = x
        device.width = box_width
        x += box_width + _GAP


def _box_widths(devices: Sequence[_DeviceBox], free: float, measure: TextMeasurer) -> list[float]:
    shares = [len(device.ports) + 4 for device in devices]
    name_widths = [measure(device.name[:MAX_NAME_LENGTH], _FONT_SIZE, "semibold") + 2 * _MARGIN for device in devices]
    if sum(name_widths) > free:
        name_widths = [
            min_wrapped_width(device.name[:MAX_NAME_LENGTH], _FONT_SIZE, "semibold", measure) + 2 * _MARGIN
            for device in devices
        ]
    if sum(name_widths) > free:
        return [needed * max(free, 0.0) / sum(name_widths) for needed in name_widths]
    return distribute_width(name_widths, free, _MAX_PORT_SPACING, shares)


def _draw_box(device: _DeviceBox, y: float, measure: TextMeasurer) -> list[Shape]:
    shapes: list[Shape] = [Rect(device.x, y, device.width, _BOX_HEIGHT - 0.5, "surface", "slate", 3, 0.7)]
    names = wrap_to_two_lines(
        device.name[:MAX_NAME_LENGTH], device.width - 2 * _MARGIN + 1, _FONT_SIZE, "semibold", measure
    )
    base = (
        y
        + (10 if device.in_top_row else 18)
        - (_LINE_HEIGHT / 4 if device.in_top_row else _LINE_HEIGHT * 0.6) * (len(names) - 1)
    )
    for number, line in enumerate(names):
        position = device.x + device.width / 2, base + _LINE_HEIGHT * number
        shapes.append(Label(*position, line, _FONT_SIZE, "ink", "semibold", "middle"))
    edge = y + _BOX_HEIGHT - 0.5 if device.in_top_row else y
    for port in device.ports:
        x = device.port_x(port)
        shapes.append(
            Rect(
                x - _PORT_SIZE / 2,
                edge - (_PORT_SIZE + 1 if device.in_top_row else -1),
                _PORT_SIZE,
                _PORT_SIZE,
                "paper",
                "slate",
                0.8,
                0.5,
            )
        )
    return shapes


def cable_alt_text(runs: Sequence[CableRun], label_of: Callable[[str], str], formatter: Formatter) -> str:
    """Return the drawing's alt text: cable counts by device pair and network."""
    counts: dict[tuple[str, str, str], int] = {}
    for run in runs:
        key = (label_of(run.start.device), label_of(run.end.device), formatter.label_for(NETWORK_LABELS, run.network))
        counts[key] = counts.get(key, 0) + 1
    cables = "; ".join(
        formatter.render(Text("{n} × {network} from {start} to {end}", n=count, network=network, start=start, end=end))
        for (start, end, network), count in counts.items()
    )
    return formatter.render(Text("Cables between machines: {cables}.", cables=cables))
