"""Rack elevations, with each machine drawn at its height."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.documents.drawings.scene import (
    ColourRole,
    Label,
    Line,
    Rect,
    Scene,
    Shape,
    TextMeasurer,
    elide_text,
    first_fitting_text,
)
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, Formatter
from wizard.documents.wording.locations import location_title
from wizard.model.labels.names import ENDPOINT_LABELS, ROLE_LABELS, abbreviate_names
from wizard.model.results.design import Design
from wizard.model.results.location import MAX_RACK_UNITS, RackDevices, place_in_racks
from wizard.model.values.text import Text

MAX_DRAWN_RACKS = 4
_DEVICE_LABELS = {**ROLE_LABELS, "switch": Text("Switch"), "array": ENDPOINT_LABELS["array"]}
_UNIT_HEIGHT = 11.0
_GAP = 14.0
_RAIL_WIDTH = 16.0
_FONT_SIZE = 7.0
_HEADER_HEIGHT = 16.0
_SPARE_UNITS = 2
"""Empty units drawn above the highest machine."""


@dataclass(frozen=True, slots=True)
class MountedDevice:
    """A machine in a rack."""

    name: str
    units: int
    role: ColourRole


@dataclass(frozen=True, slots=True)
class RackElevation:
    """A rack's location and its machines, from the bottom up."""

    location: str
    machines: tuple[MountedDevice, ...]
    count: int = 1
    """The number of such racks, with one at each identical branch."""

    @property
    def units(self) -> int:
        """Total height of the machines in rack units."""
        return sum(machine.units for machine in self.machines)


def build_rack_elevations(design: Design, formatter: Formatter) -> list[RackElevation]:
    """Return the racks of each location with the purchased equipment: switches on top, backup below, nodes between."""
    racks = []
    for location in design.locations:
        mounted = [_mounted_device(devices, formatter) for devices in location.devices]
        contents = place_in_racks(location.devices, location.racks)
        site = location_title(location, design, formatter)
        for number, indexes in enumerate(contents, start=1):
            name = Text("{site}, rack {n}", site=site, n=number) if site else Text("Rack {n}", n=number)
            title = site if len(contents) == 1 else formatter.render(name)
            racks.append(RackElevation(title, tuple(mounted[index] for index in indexes), location.count))
    return racks


def _mounted_device(devices: RackDevices, formatter: Formatter) -> MountedDevice:
    name = formatter.part_name(devices.name)[:MAX_NAME_LENGTH]
    label = _DEVICE_LABELS.get(devices.kind)
    if label:
        name = f"{formatter.render(label)}: {name}"
    return MountedDevice(name, devices.rack_units, _device_colour(devices))


def _device_colour(devices: RackDevices) -> ColourRole:
    if devices.kind == "compute":
        return "accent-soft"
    return "amber-soft" if devices.kind in ROLE_LABELS else "copies"


def merge_identical_racks(racks: Sequence[RackElevation], formatter: Formatter) -> list[RackElevation]:
    """Merge the racks of a fleet that hold the same machines."""
    by_machines: dict[tuple[MountedDevice, ...], list[RackElevation]] = {}
    for rack in racks:
        by_machines.setdefault(rack.machines, []).append(rack)
    merged = []
    for machines, identical in by_machines.items():
        counts = [rack.count for rack in identical]
        names = abbreviate_names([rack.location for rack in identical], counts)
        merged.append(RackElevation(formatter.render(names), machines, sum(counts)))
    return merged


def rack_scene(
    racks: Sequence[RackElevation],
    formatter: Formatter,
    measure: TextMeasurer,
    width: float = 480.0,
) -> Scene:
    """Draw the first racks side by side, with heights to scale."""
    racks = racks[:MAX_DRAWN_RACKS]
    rack_width = min((width - _GAP * (len(racks) - 1)) / max(len(racks), 1), 280.0)
    units = min(max((rack.units for rack in racks), default=0) + _SPARE_UNITS, MAX_RACK_UNITS)
    bottom = _HEADER_HEIGHT + units * _UNIT_HEIGHT
    shapes: list[Shape] = []
    x = (width - rack_width * len(racks) - _GAP * (len(racks) - 1)) / 2
    for rack in racks:
        shapes += _draw_rack(rack, x, rack_width, units, bottom, formatter, measure)
        x += rack_width + _GAP
    return Scene(width, bottom + 6, tuple(shapes))


def _draw_rack(
    rack: RackElevation, x: float, width: float, units: int, bottom: float, formatter: Formatter, measure: TextMeasurer
) -> list[Shape]:
    height = formatter.quantity(rack.units, "U")
    available_width = width - measure(f": {height}", 7.2, "semibold")
    location = elide_text(rack.location[:MAX_NAME_LENGTH], max(available_width, 0.0), 7.2, "semibold", measure)
    title = f"{location}: {height}" if rack.location else height
    shapes: list[Shape] = [
        Label(x, 9, elide_text(title, width, 7.2, "semibold", measure), 7.2, "ink", "semibold"),
        Rect(x, _HEADER_HEIGHT, width, units * _UNIT_HEIGHT, "surface", "slate", 3, 0.9),
    ]
    inner_width = width - 2 * _RAIL_WIDTH
    left = x + _RAIL_WIDTH
    for unit in range(units):
        y = bottom - (unit + 1) * _UNIT_HEIGHT
        number = str(unit + 1)
        shapes.append(Label(x + _RAIL_WIDTH / 2, y + 8.0, number, _FONT_SIZE, "quiet", "regular", "middle"))
        if unit:
            shapes.append(Line(((left, y + _UNIT_HEIGHT), (left + inner_width, y + _UNIT_HEIGHT)), "line", 0.3))
    y = bottom
    used = 0
    for machine in rack.machines:
        if used + machine.units > units:
            break
        used += machine.units
        y -= machine.units * _UNIT_HEIGHT
        shapes.append(
            Rect(left, y + 0.6, inner_width, machine.units * _UNIT_HEIGHT - 1.2, machine.role, "slate", 1.5, 0.6)
        )
        label = first_fitting_text(_name_abbreviations(machine.name), inner_width - 8, _FONT_SIZE, "regular", measure)
        shapes.append(Label(left + 4, y + machine.units * _UNIT_HEIGHT / 2 + 2.2, label, _FONT_SIZE, "ink"))
    return shapes


def _name_abbreviations(name: str) -> tuple[str, ...]:
    """Return the full name, the name without its parenthesis, and the part before its colon or its slash."""
    without_remark = name.partition(" (")[0]
    kind = without_remark.partition(":")[0]
    return name, without_remark, kind, kind.partition(" / ")[0]


def rack_alt_text(racks: Sequence[RackElevation], formatter: Formatter) -> str:
    """Return the drawing's alt text: each rack's contents from the bottom up."""
    descriptions = []
    for rack in racks[:MAX_DRAWN_RACKS]:
        counts: dict[str, int] = {}
        for machine in rack.machines:
            counts[machine.name] = counts.get(machine.name, 0) + 1
        machines = "; ".join(
            formatter.render(Text("{n} × {role}", n=count, role=name)) for name, count in counts.items()
        )
        location = rack.location[:MAX_NAME_LENGTH] or formatter.render(Text("Rack"))
        descriptions.append(
            formatter.render(
                Text(
                    "{place}, from the bottom up: {machines}; {height}",
                    place=location,
                    machines=machines,
                    height=formatter.quantity(rack.units, "U"),
                )
            )
        )
    return ". ".join(descriptions) + "."
