"""Routes the cables in the picture of a design, so that no two overlap."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import count

from wizard.documents.drawings.system.geometry import CLICK_TOLERANCE, Box, PlacedDevice, Point, box_around
from wizard.documents.drawings.system.parts import Cable

_MAX_PORT_STEP = 16
_PORT_MARGIN = 14
_EDGE_STEP = 10
_LOOSE_LENGTH = 20
"""Length of a cable whose other end is not drawn."""


def route_direct_cables(
    direct: Sequence[Cable], downward: Sequence[Cable], boxes: Mapping[str, Box], lane_height: int
) -> Iterator[PlacedDevice]:
    """Yield the cables between machines as loops below them, short ones nested inside long ones."""

    def port_x(cable: Cable, end: str) -> int:
        def nesting_order(loop: Cable) -> tuple[bool, int, int]:
            distance = sum(boxes[other].x - boxes[end].x for other in loop.ends)
            return distance > 0, -distance, -distance * downward.index(loop)

        attached = [other for other in downward if end in other.ends]
        loops = sorted((other for other in attached if other in direct), key=nesting_order)
        return _port_x(boxes[end], cable, [loops.pop(0) if other in direct else other for other in attached])

    spans = {}
    for cable in direct:
        left, right = sorted(port_x(cable, end) for end in cable.ends)
        if cable.ends[0] == cable.ends[1]:  # It connects the members of a group.
            box = boxes[cable.ends[0]]
            reach = min(_MAX_PORT_STEP + lane_height * direct.index(cable), box.width // 2 - _EDGE_STEP)
            left, right = box.centre_x - reach, box.centre_x + reach
        spans[cable] = left, right
    lanes: dict[int, list[tuple[int, int]]] = defaultdict(list)
    for cable, (left, right) in sorted(spans.items(), key=lambda item: item[1][1] - item[1][0]):
        lane = next(n for n in count(1) if all(right < start or end < left for start, end in lanes[n]))
        lanes[lane].append((left, right))
        top = boxes[cable.ends[0]].bottom
        bottom = top + CLICK_TOLERANCE + lane * lane_height
        yield _place_cable(cable, (left, top), (left, bottom), (right, bottom), (right, top))


def route_vertical_cables(
    cables: Sequence[Cable], downward: Sequence[Cable], boxes: Mapping[str, Box], machines: Sequence[str]
) -> Iterator[PlacedDevice]:
    """Yield the cables from the middle of a machine to a bar, and beside them those from bar to bar."""
    machine_boxes = [boxes[key] for key in machines]
    # The cables between bars run close to the edges of the machines, where these have no ports.
    free_xs = []
    for step in range(1, len(cables) + 1):
        for box in machine_boxes:
            free_xs += [box.x + step * _EDGE_STEP, box.right - step * _EDGE_STEP]
    upward = [cable for cable in cables if cable not in downward]
    for cable in cables:
        start = cable.ends[0]
        if start in machines:
            same_direction = downward if cable in downward else upward
            siblings = [other for other in same_direction if start in other.ends]
            x = _port_x(boxes[start], cable, siblings)
        else:
            far = boxes.get(cable.ends[1], boxes[start])
            x = next((x for x in free_xs if far.x < x < far.right), free_xs[0])
            free_xs.remove(x)
        outside = Box(x, boxes[start].y - _LOOSE_LENGTH, 0, 0)
        end_boxes = [boxes.get(end, outside) for end in cable.ends]
        upper, lower = sorted(end_boxes, key=lambda box: box.y)
        points = [(x, upper.bottom), (x, lower.y)]
        if upper != boxes[start]:
            points.reverse()
        yield _place_cable(cable, *points)


def _port_x(box: Box, cable: Cable, siblings: Sequence[Cable]) -> int:
    step = min(_MAX_PORT_STEP, (box.width - 2 * _PORT_MARGIN) // len(siblings))
    return box.centre_x + (2 * siblings.index(cable) + 1 - len(siblings)) * step // 2


def _place_cable(cable: Cable, *corners: Point) -> PlacedDevice:
    box = box_around(corners, CLICK_TOLERANCE)
    return PlacedDevice("cable", box, (cable.key,), owners=cable.ends, route=corners, network=cable.network)
