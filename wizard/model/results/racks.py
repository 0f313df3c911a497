"""Place a location's devices in racks, for the engine's rules and the documents alike.

A sent result stores only the devices, so this lies below both.
"""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.results.location import RackDevices

MAX_RACK_UNITS = 42


def place_in_racks(devices: Sequence[RackDevices], fewest_racks: int) -> list[list[int]]:
    """Return for each rack the indexes of its devices, from the bottom up.

    The devices are dealt out over ``fewest_racks``, and a rack that would be too high continues in another.

    Examples
    --------
    >>> nodes = RackDevices("compute", "node", "Node", count=3, rack_units=20)
    >>> ups = RackDevices("ups", "ups", "UPS", count=1, rack_units=2)
    >>> place_in_racks([nodes, ups], fewest_racks=1)
    [[1, 0, 0], [0]]
    >>> place_in_racks([nodes, ups], fewest_racks=2)
    [[1, 0], [0, 0]]
    """
    bottom_up = sorted(range(len(devices)), key=lambda index: _level(devices[index]))
    units = [index for index in bottom_up for _ in range(devices[index].count)]
    racks: list[list[int]] = []
    for first in range(fewest_racks):
        height = MAX_RACK_UNITS
        for index in units[first::fewest_racks]:
            height += devices[index].rack_units
            if height > MAX_RACK_UNITS:
                racks.append([])
                height = devices[index].rack_units
            racks[-1].append(index)
    return racks


def _level(devices: RackDevices) -> int:
    """Return the order from the bottom: the heavy UPS, the other servers, the nodes, and then all else."""
    if devices.kind == "ups":
        return 0
    if devices.kind in ("switch", "array", "other"):
        return 3
    return 2 if devices.kind == "compute" else 1
