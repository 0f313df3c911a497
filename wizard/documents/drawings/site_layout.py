"""Lays out one site of a topology drawing: switches on top, a lane per network and switch, machines below.

All rack units are drawn at the same height. A few machines are placed in a row; many are stacked in columns with cables
on both sides.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby

from wizard.documents.drawings.descriptions import describe_device, format_device_range
from wizard.documents.drawings.devices import device_name_height, device_name_width, draw_device
from wizard.documents.drawings.lines import (
    LEADING,
    PORT_OFFSET,
    SMALL_FONT_SIZE,
    TITLE_FONT_SIZE,
    LineStyle,
    distribute_width,
    draw_ports,
    wrap_parts,
    wrap_to_two_lines,
)
from wizard.documents.drawings.scene import ColourRole, HoverArea, Label, Line, Rect, Shape, TextMeasurer, elide_text
from wizard.documents.drawings.topology_graph import DiagramDevice, DiagramSite, Wire
from wizard.documents.formatting import Formatter

RACK_UNIT_HEIGHT = 14.0
"""Height of a rack unit in points."""
_LANE_SPACING = 4.6
_GAP = 8.0
_HEADER_HEIGHT = 13.0
_TIGHT_GAP = 5.0
"""Reduced gap, used when device names need the space."""
_MIN_WIDTH = 66.0
_MAX_WIDTH = 168.0
"""Width limits of a machine in a row."""
_MIN_NAMED_WIDTH = 58.0
"""Minimum width at which a machine in a row shows its name."""
_DENSE_WIDTH = 46.0
"""Machine width in a dense column layout: just enough for the name."""
_MIN_DETAILED_WIDTH = 88.0
"""Minimum width at which each machine's parts are listed below it."""
_MAX_MESH_MACHINES = 16
_MAX_ROW_MACHINES = 3
_ARC_SEGMENTS = 12


@dataclass(eq=False)
class _Lane:
    """A horizontal line that bundles one network's cables to one switch."""

    top: DiagramDevice
    network: str
    machines: dict[DiagramDevice, int] = field(default_factory=dict)
    y: float = 0.0
    port_x: float = 0.0


@dataclass
class SiteLayout:
    """Lays out one site and collects its shapes in layers, with labels on top."""

    site: DiagramSite
    formatter: Formatter
    measure: TextMeasurer
    line_styles: dict[str, LineStyle]
    detailed: bool = True
    dense: bool = False
    lists_parts: bool = True
    background: list[Shape] = field(default_factory=list)
    lines: list[Shape] = field(default_factory=list)
    boxes: list[Shape] = field(default_factory=list)
    foreground: list[Shape] = field(default_factory=list)
    areas: list[HoverArea] = field(default_factory=list)

    def preferred_width(self) -> float:
        """Return the width needed to show all names, with the machines in a row or, if they are many, two columns."""
        has_direct_links = any(wire.start.is_machine and wire.end.is_machine for wire in self.site.wires)
        machines = self.site.machines
        if has_direct_links and len(machines) <= _MAX_MESH_MACHINES:
            machines_width = len(machines) * (_MIN_NAMED_WIDTH + _GAP) - _GAP
        elif len(machines) <= _MAX_ROW_MACHINES:
            machines_width = self._row_width(machines)
        else:
            name_width = max(device_name_width(machine, self.measure) for machine in machines)
            machines_width = 2 * (name_width + _LANE_SPACING * len(self._build_lanes()) + 2 * _GAP)
        return max(self._row_width(self.site.top_devices), machines_width)

    def _row_width(self, devices: Sequence[DiagramDevice]) -> float:
        return sum(device_name_width(device, self.measure) + _TIGHT_GAP for device in devices) - _TIGHT_GAP

    def lay_out(self, x: float, y: float, width: float) -> float:
        """Position and draw the site starting at ``x``, ``y``; return its bottom edge."""
        if self.site.name:
            y = self._draw_header(x, y, width)
        lanes = self._build_lanes()
        y = self._place_top_row(x, y, width, lanes)
        for number, lane in enumerate(lanes):
            lane.y = y + _LANE_SPACING * (number + 1)
        y += _LANE_SPACING * (len(lanes) + 1) + 3 if lanes else 4
        direct = [wire for wire in self.site.wires if wire.start.is_machine and wire.end.is_machine]
        slots = self._split_into_columns(width, direct)
        if all(len(column) == 1 for column in slots):
            y = self._place_machine_row(x, y, width, lanes, [column[0] for column in slots])
            y = self._draw_direct_links(direct, y)
            y = (
                self._draw_machine_captions(y)
                if self._has_room_for_details()
                else self._draw_group_captions(self.site.machines, x, y, width)
            )
        else:
            y = self._draw_group_captions(
                self.site.machines, x, self._place_machine_columns(x, y, width, lanes, slots), width
            )
        if purchased := [top for top in self.site.top_devices if top.parts]:
            y = self._draw_group_captions(purchased, x, y, width)
        for device in self.site.devices:
            self.boxes += draw_device(device, self.measure)
            description = describe_device(device, self.site, self.formatter)
            self.areas.append(HoverArea(device.x, device.y, device.width, device.height, description))
        return y

    def _draw_header(self, x: float, y: float, width: float) -> float:
        name = elide_text(self.site.name, width, TITLE_FONT_SIZE, "semibold", self.measure)
        # Mask inter-site cables that pass behind the name.
        self.boxes.append(Rect(x - 3, y - 1, self.measure(name, TITLE_FONT_SIZE, "semibold") + 6, 12.5, "surface"))
        self.foreground.append(Label(x, y + 8, name, TITLE_FONT_SIZE, "ink", "semibold"))
        if self.site.note:
            note = elide_text(self.site.note, width, SMALL_FONT_SIZE, "regular", self.measure)
            self.foreground.append(Label(x, y + 8 + LEADING, note, SMALL_FONT_SIZE, "accent"))
        return y + _HEADER_HEIGHT + (LEADING if self.site.note else 0)

    # --- switches ---------------------------------------------------------------------------------------------------

    def _build_lanes(self) -> list[_Lane]:
        lanes: dict[tuple[DiagramDevice, str], _Lane] = {}
        for wire in self.site.wires:
            if wire.start.is_machine == wire.end.is_machine:
                continue
            machine, top = wire.ends if wire.start.is_machine else (wire.end, wire.start)
            lane = lanes.setdefault((top, wire.network), _Lane(top, wire.network))
            lane.machines[machine] = lane.machines.get(machine, 0) + wire.count
        tops = self.site.top_devices
        return sorted(lanes.values(), key=lambda lane: tops.index(lane.top))

    def _place_top_row(self, x: float, y: float, width: float, lanes: Sequence[_Lane]) -> float:
        """Place switches and other non-machine devices in a row, with their interconnections as brackets above."""
        tops = self.site.top_devices
        if not tops:
            return y
        top_wires = [wire for wire in self.site.wires if not wire.start.is_machine and not wire.end.is_machine]
        y += _LANE_SPACING * (len(top_wires) + 1) if top_wires else 1
        for top, left, top_width in self._distribute_row(x, width, tops):
            top.x = left
            top.y = y
            top.width = top_width
            top.height = (
                RACK_UNIT_HEIGHT * top.units
                if top.units
                else max(RACK_UNIT_HEIGHT, device_name_height(top, self.measure))
            )
            top_lanes = [lane for lane in lanes if lane.top is top]
            for index, lane in enumerate(top_lanes):
                lane.port_x = top.x + top_width * (index + 1) / (len(top_lanes) + 1)
        for number, wire in enumerate(top_wires):
            self._draw_bracket(wire, y - _LANE_SPACING * (number + 1), top_wires)
        return max(top.y + top.height for top in tops)

    def _distribute_row(
        self, x: float, width: float, row: Sequence[DiagramDevice]
    ) -> Iterator[tuple[DiagramDevice, float, float]]:
        """Yield each device with its x and width, leaving room for its name where possible."""
        name_widths = [device_name_width(device, self.measure) for device in row]
        gap = _GAP if sum(name_widths) + _GAP * (len(row) - 1) <= width else _TIGHT_GAP
        free = width - gap * (len(row) - 1)
        widths = distribute_width(name_widths, free, _MAX_WIDTH)
        left = x + (free - sum(widths)) / 2
        for device, device_width in zip(row, widths, strict=True):
            yield device, left, device_width
            left += device_width + gap

    def _draw_bracket(self, wire: Wire, level: float, top_wires: Sequence[Wire]) -> None:
        role, dash = self.line_styles[wire.network]
        points = []
        for device in wire.ends:
            device_wires = [candidate for candidate in top_wires if device in candidate.ends]
            points.append(
                (device.x + device.width * (device_wires.index(wire) + 1) / (len(device_wires) + 1), device.y)
            )
        (start, start_y), (end, end_y) = points
        self.lines.append(Line(((start, start_y), (start, level), (end, level), (end, end_y)), role, 1.0, dash))
        for (port, edge), device in zip(points, wire.ends, strict=True):
            if device.kind != "given":
                self.foreground += draw_ports(port, edge - PORT_OFFSET, wire.count)

    # --- machines ---------------------------------------------------------------------------------------------------

    def _split_into_columns(self, width: float, direct: Sequence[Wire]) -> list[list[DiagramDevice]]:
        """Return one column per machine if all fit in a row, otherwise columns of about equal height."""
        machines = self.site.machines
        if len(machines) * (_MIN_WIDTH + _GAP) <= width + _GAP or (direct and len(machines) <= _MAX_MESH_MACHINES):
            return [[machine] for machine in machines]
        max_columns = max(int(width // ((_DENSE_WIDTH if self.dense else _MIN_WIDTH) + 4 * _GAP)), 1)
        target_height = sum(self._slot_height(machine) for machine in machines) / max_columns
        columns: list[list[DiagramDevice]] = [[]]
        filled = 0.0
        for machine in machines:
            if (
                columns[-1]
                and filled + self._slot_height(machine) / 2 > target_height * len(columns)
                and len(columns) < max_columns
            ):
                columns.append([])
            columns[-1].append(machine)
            filled += self._slot_height(machine)
        return columns

    def _slot_height(self, machine: DiagramDevice) -> float:
        return RACK_UNIT_HEIGHT * (machine.units or 1) + 5

    def _place_machine_row(
        self, x: float, y: float, width: float, lanes: Sequence[_Lane], machines: Sequence[DiagramDevice]
    ) -> float:
        """Place machines side by side, cabled from above."""
        junctions: dict[_Lane, list[float]] = {lane: [] for lane in lanes}
        for machine in machines:
            machine.height = RACK_UNIT_HEIGHT * (machine.units or 1)
            machine.inset = 5.0
        for machine, left, machine_width in self._distribute_row(x, width, machines):
            machine.x = left
            machine.y = y
            machine.width = machine_width
            machine_lanes = [lane for lane in lanes if machine in lane.machines]
            step = min(machine_width / (len(machine_lanes) + 1), 14.0)
            for index, lane in enumerate(machine_lanes):
                port_x = machine.x + machine_width / 2 + (index - (len(machine_lanes) - 1) / 2) * step
                junctions[lane].append(port_x)
                role, dash = self.line_styles[lane.network]
                self.lines += [
                    Line(((port_x, lane.y), (port_x, y)), role, 1.0, dash),
                    _junction_dot(port_x, lane.y, role),
                ]
                self.foreground += draw_ports(port_x, y - PORT_OFFSET, lane.machines[machine])
        self._draw_lanes(lanes, junctions)
        return max((machine.y + machine.height for machine in machines), default=y)

    def _draw_lanes(self, lanes: Sequence[_Lane], junctions: dict[_Lane, list[float]]) -> None:
        used = {round(x) for xs in junctions.values() for x in xs}
        for lane in lanes:
            role, dash = self.line_styles[lane.network]
            while round(lane.port_x) in used:  # Overlapping lines would look like one.
                lane.port_x += 2.5
            used.add(round(lane.port_x))
            edge = lane.top.y + lane.top.height
            xs = [lane.port_x, *junctions[lane]]
            self.lines.append(Line(((lane.port_x, edge), (lane.port_x, lane.y)), role, 1.0, dash))
            self.lines.append(Line(((min(xs), lane.y), (max(xs), lane.y)), role, 1.4, dash))
            if lane.top.kind != "given":
                self.foreground += draw_ports(lane.port_x, edge - PORT_OFFSET, 1)

    def _place_machine_columns(
        self, x: float, y: float, width: float, lanes: Sequence[_Lane], columns: Sequence[Sequence[DiagramDevice]]
    ) -> float:
        """Place machines in columns, each with vertical cable risers on both sides."""
        slot = (width + _GAP) / len(columns)
        junctions: dict[_Lane, list[float]] = {lane: [] for lane in lanes}
        bottom = y
        for number, column in enumerate(columns):
            sides = self._split_lanes_by_side(
                [lane for lane in lanes if any(machine in lane.machines for machine in column)]
            )
            start = x + number * slot
            left = start + _LANE_SPACING * len(sides[0]) + 3
            right = start + slot - _GAP - _LANE_SPACING * len(sides[1]) - 3
            machine_y = y
            for machine in column:
                machine.x = left
                machine.y = machine_y
                machine.width = right - left
                machine.height = RACK_UNIT_HEIGHT * (machine.units or 1)
                machine_y += machine.height + 5
            bottom = max(bottom, machine_y - 5)
            for side, side_lanes in enumerate(sides):
                for index, lane in enumerate(side_lanes):
                    shift = _LANE_SPACING * (index + 1) + 1
                    riser = right + shift if side else left - shift
                    junctions[lane].append(riser)
                    machines = [machine for machine in column if machine in lane.machines]
                    self._draw_riser(lane, machines, riser, (left, right)[side], (index + 1) / (len(side_lanes) + 1))
        self._draw_lanes(lanes, junctions)
        return bottom

    def _split_lanes_by_side(self, lanes: Sequence[_Lane]) -> tuple[list[_Lane], list[_Lane]]:
        """Split lanes between the left and right of a column; paired switches get opposite sides."""
        sides: tuple[list[_Lane], list[_Lane]] = ([], [])
        tops = [top for top in self.site.top_devices if top.kind == "switch"]
        for lane in lanes:
            pair = [top for top in tops if top.parts == lane.top.parts]
            if len(pair) > 1 and lane.top in pair:
                sides[pair.index(lane.top) % 2].append(lane)
            else:
                min(sides, key=len).append(lane)
        return sides

    def _draw_riser(self, lane: _Lane, machines: Sequence[DiagramDevice], x: float, edge: float, share: float) -> None:
        role, dash = self.line_styles[lane.network]
        lowest = max(machine.y + machine.height * share for machine in machines)
        self.lines += [Line(((x, lane.y), (x, lowest)), role, 1.0, dash), _junction_dot(x, lane.y, role)]
        inwards = 1 if edge > x else -1
        for machine in machines:
            y = machine.y + machine.height * share
            self.lines.append(Line(((x, y), (edge, y)), role, 0.9))
            count = lane.machines[machine]
            middle = edge + inwards * (1 + (min(count, 8) * 2.7 - 0.9) / 2)
            self.foreground += draw_ports(middle, y - 0.9, count, 1.8)

    def _draw_direct_links(self, wires: Sequence[Wire], y: float) -> float:
        """Draw each switchless machine-to-machine cable as an arc below the machines."""
        deepest = y
        depths = self._arc_depths(wires)
        for wire, depth in depths.items():
            start = self._arc_endpoint(wire.start, wire, depths)
            end = self._arc_endpoint(wire.end, wire, depths)
            role, dash = self.line_styles[wire.network]
            self.lines.append(Line(_arc_points(start, end, depth), role, 1.1, dash))
            lower_edge = max(edge for _, edge in (start, end))
            # In its middle, an arc sags by three quarters of its depth.
            deepest = max(deepest, lower_edge + 0.75 * depth + 2)
            for x, edge in (start, end):
                self.foreground += draw_ports(x, edge - PORT_OFFSET, wire.count)
        return deepest

    def _arc_depths(self, wires: Sequence[Wire]) -> dict[Wire, float]:
        """Return each arc's depth: greater for more distant machines, and staggered within a pair."""
        order = self.site.machines
        seen: dict[frozenset[DiagramDevice], int] = {}
        depths = {}
        for wire in wires:
            number = seen[frozenset(wire.ends)] = seen.get(frozenset(wire.ends), -1) + 1
            depths[wire] = 8.0 + 9 * abs(order.index(wire.start) - order.index(wire.end)) + 7 * number
        return depths

    def _arc_endpoint(self, device: DiagramDevice, wire: Wire, depths: dict[Wire, float]) -> tuple[float, float]:
        """Return the point where an arc leaves a machine; deeper arcs start farther out so that none cross."""
        arcs = []
        for other in depths:
            if device in other.ends:
                neighbour = other.end if other.start is device else other.start
                right = neighbour.x > device.x
                arcs.append((right, -depths[other] if right else depths[other], other))
        index = [other for *_, other in sorted(arcs, key=lambda arc: arc[:2])].index(wire)
        return device.x + device.width * (index + 1) / (len(arcs) + 1), device.y + device.height

    # --- captions ---------------------------------------------------------------------------------------------------

    def _has_room_for_details(self) -> bool:
        return self.detailed and all(machine.width >= _MIN_DETAILED_WIDTH for machine in self.site.machines)

    def _draw_machine_captions(self, y: float) -> float:
        lowest = y
        for machine in self.site.machines:
            baseline = y + 1
            for part in machine.parts:
                for line in wrap_to_two_lines(part, machine.width, SMALL_FONT_SIZE, "regular", self.measure):
                    baseline += LEADING
                    middle = machine.x + machine.width / 2
                    self.foreground.append(Label(middle, baseline, line, SMALL_FONT_SIZE, "quiet", "regular", "middle"))
            lowest = max(lowest, baseline)
        return lowest + 2

    def _draw_group_captions(self, devices: Sequence[DiagramDevice], x: float, y: float, width: float) -> float:
        """List the parts once for each run of identical devices."""
        for _, group in groupby(devices if self.lists_parts else (), key=lambda machine: (machine.kind, machine.parts)):
            machines = list(group)
            prefix = f"{format_device_range(machines, self.formatter)}: "
            parts = [prefix + machines[0].parts[0], *machines[0].parts[1:]] if machines[0].parts else [prefix[:-2]]
            for line in wrap_parts(parts, width, SMALL_FONT_SIZE, self.measure):
                y += LEADING
                self.foreground.append(Label(x, y + 1, line, SMALL_FONT_SIZE, "quiet"))
        return y + 3


def _junction_dot(x: float, y: float, role: ColourRole) -> Shape:
    return Rect(x - 1.3, y - 1.3, 2.6, 2.6, role, None, 1.3)


def _arc_points(start: tuple[float, float], end: tuple[float, float], depth: float) -> tuple[tuple[float, float], ...]:
    """Return the points of a curve that sags between two points."""
    (start_x, start_y) = start
    (end_x, end_y) = end
    points = []
    for step in range(_ARC_SEGMENTS + 1):
        t = step / _ARC_SEGMENTS
        sag = 3 * t * (1 - t) * depth
        base = start_y + (end_y - start_y) * t
        points.append((start_x + (end_x - start_x) * t, base + sag))
    return tuple(points)
