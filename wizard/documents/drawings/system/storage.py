"""A cluster's nodes on their storage, which is the one strong shape: a band, a block in each node, or an array."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.documents.drawings.scene import ColourRole
from wizard.documents.drawings.system import shapes, words
from wizard.documents.drawings.system.canvas import LINE_HEIGHT, QUIET, Box, Canvas, Style
from wizard.documents.drawings.system.contents import Cluster, Drives
from wizard.documents.drawings.system.shapes import PILL_HEIGHT, PlacedNodes
from wizard.documents.drawings.system.words import Capacity
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.values.text import Text

_USABLE: Final = Style("on-accent", "semibold", 16)
_DETAIL: Final = Style("on-accent")
_CABLE: Final = Style("accent")
_STOPPED: Final = Text("stopped")
_DRIVES_HEIGHT: Final = 38
_ROW_HEIGHT: Final = 24
_FOOT: Final = 12
_LOOP_STEP: Final = 11


def node_height(canvas: Canvas, cluster: Cluster, width: float) -> float:
    """Return the height of a cluster's nodes, if its storage has a width for its texts."""
    for_vms = 88 if canvas.detail == "page" else 114
    return for_vms + _storage_height(canvas, cluster, width)


def _is_band(cluster: Cluster) -> bool:
    return cluster.design.storage.is_ceph or not cluster.design.storage.specified


def _is_external(cluster: Cluster) -> bool:
    return cluster.design.storage.kind == "external" and cluster.design.storage.specified


def _has_text_inside(cluster: Cluster) -> bool:
    return _is_band(cluster) or len(cluster.nodes) <= 2


def _storage_height(canvas: Canvas, cluster: Cluster, width: float) -> float:
    """Return how much of a node's height the storage takes."""
    if _is_external(cluster):
        return 0
    if not _has_text_inside(cluster):
        return _DRIVES_HEIGHT + 6 + _FOOT
    return _DRIVES_HEIGHT + _text_height(canvas, words.capacities(cluster, is_plain=canvas.is_plain), width) + 8 + _FOOT


def _text_height(canvas: Canvas, capacities: Sequence[Capacity], width: float) -> float:
    return sum(_ROW_HEIGHT + (0 if _beside(canvas, capacity, width) else 14) for capacity in capacities)


def _beside(canvas: Canvas, capacity: Capacity, width: float) -> bool:
    """Return whether the details stand beside the capacity; the raw capacity rather goes below it than is left out."""
    if not capacity.details:
        return True
    details = capacity.details[: max(1, len(capacity.details) - 1)]
    return any(canvas.fits_in_line((capacity.usable, _USABLE), (detail, _DETAIL), width - 16) for detail in details)


def _draw_capacities(canvas: Canvas, cluster: Cluster, area: Box, text_width: float, role: ColourRole) -> None:
    usable_style = _USABLE._replace(role="accent" if role == "quiet" else role)
    detail_style = _DETAIL._replace(role=role)
    state = _describe_state(canvas, cluster)
    y = area.y + 17
    for capacity in words.capacities(cluster, is_plain=canvas.is_plain):
        details = (*state, *capacity.details[-1:]) if state else capacity.details
        usable = (capacity.usable, usable_style)
        fitting = [text for text in details if canvas.fits_in_line(usable, (text, detail_style), area.width - 16)]
        is_beside = _beside(canvas, capacity, text_width)
        if is_beside and fitting:
            canvas.pair((area.centre, y), usable, (fitting[0], detail_style))
        else:
            canvas.text((area.centre, y), [capacity.usable, capacity.brief], usable_style, area.width - 4)
        if not is_beside:
            y += 14
            canvas.text((area.centre, y + 2), details, detail_style, area.width - 8)
        y += _ROW_HEIGHT


def _storage_colour(canvas: Canvas, cluster: Cluster) -> ColourRole:
    return "slate" if _describe_state(canvas, cluster) == [_STOPPED] else "accent"


def _describe_state(canvas: Canvas, cluster: Cluster) -> list[Text]:
    """Return what a failure in this cluster leaves of its storage, if that is less than before."""
    failure = canvas.failure
    storage = cluster.design.storage
    if failure is None or not any(key.startswith(cluster.prefix) for key in failure.devices):
        return []
    if failure.storage == "stopped":
        return [_STOPPED]
    if storage.is_ceph and not storage.erasure_profile and failure.copies_left < storage.copies:
        counts = {"left": failure.copies_left, "n": storage.copies}
        short = Text("{left} of {n:copy|copies}", **counts)
        return [short] if canvas.is_plain else [Text("Ceph runs on {left} of {n:copy|copies}", **counts), short]
    return []


def text_width(cluster: Cluster, area_width: float, node_width: float) -> float:
    """Return the width that the storage has for its texts."""
    return area_width if _is_band(cluster) else node_width - 12


def draw_cluster(canvas: Canvas, cluster: Cluster, placed: PlacedNodes) -> tuple[float, int]:
    """Draw the nodes and their storage; return the lower edge, and the VMs that one tile stands for."""
    first = placed[0][1]
    area = Box(first.x, first.y, placed[-1][1].right - first.x, first.height)
    width = text_width(cluster, area.width, first.width)
    height = _storage_height(canvas, cluster, width)
    unit = shapes.draw_nodes(canvas, cluster, placed, height)
    band = Box(area.x - 8, area.bottom - height, area.width + 16, height - _FOOT)
    if _is_band(cluster):
        canvas.box(band, _storage_colour(canvas, cluster), radius=10)
        for node, box in placed:
            shapes.draw_drives(canvas, node.drives, Box(box.x + 6, band.y + 10, box.width - 12, 24), node.key)
        _draw_capacities(canvas, cluster, band._replace(y=band.y + _DRIVES_HEIGHT), width, "on-accent")
    elif not _is_external(cluster):
        _draw_blocks(canvas, cluster, placed, band, width)
    bottom = area.bottom
    if len(cluster.rooms) == 1 and cluster.rooms[0].storage_switches:
        bottom = _draw_storage_switches(canvas, cluster, placed, area)
    elif cluster.direct_runs and _is_band(cluster):
        bottom = _draw_mesh(canvas, cluster, placed)
    if _is_external(cluster):
        bottom = _draw_array(canvas, cluster, placed, area, bottom)
    elif not _has_text_inside(cluster):
        bottom = _draw_replicas_caption(canvas, cluster, area._replace(y=bottom + 8))
    return bottom, unit


def _draw_blocks(canvas: Canvas, cluster: Cluster, placed: PlacedNodes, band: Box, width: float) -> None:
    for index, (node, box) in enumerate(placed):
        block = Box(box.x + 6, band.y + 4, box.width - 12, band.height)
        canvas.box(block, "slate" if canvas.is_down(node.key) else "accent", radius=8)
        shapes.draw_drives(canvas, node.drives, Box(block.x + 6, block.y + 10, block.width - 12, 24), node.key)
        texts = block._replace(y=block.y + _DRIVES_HEIGHT)
        if _has_text_inside(cluster) and index == 0:
            _draw_capacities(canvas, cluster, texts, width, "on-accent")
        elif _has_text_inside(cluster):
            canvas.text((texts.centre, texts.y + 16), [Text("the same data"), Text("copy")], _DETAIL, texts.width - 4)
    if len(placed) == 2 and placed[1][1].x - placed[0][1].right > 80:
        left = placed[0][1].right + 6
        right = placed[1][1].x - 6
        centre = (left + right) / 2
        y = band.y + 30
        canvas.arrow((centre, y), (left, y), "accent")
        canvas.arrow((centre, y), (right, y), "accent")
        canvas.text((centre, y - 10), [Text("copied")], _CABLE, right - left)
        age = Text("at most {time:minutes} old", time=cluster.replica_minutes)
        if cluster.replica_minutes:
            canvas.paragraph((centre, y + 19), age, _CABLE, right - left + 8)


def _draw_replicas_caption(canvas: Canvas, cluster: Cluster, area: Box) -> float:
    _draw_capacities(canvas, cluster, area, area.width, "quiet")
    y = area.y + _text_height(canvas, words.capacities(cluster, is_plain=canvas.is_plain), area.width) + 12
    minutes = cluster.replica_minutes
    if not minutes:
        return y - 12
    text = Text("Each VM has a copy on another node, at most {time:minutes} old", time=minutes)
    if canvas.is_plain:
        text = Text("Another server has a copy, at most {time:minutes} old", time=minutes)
    return canvas.paragraph((area.centre, y), text, _CABLE, area.width) - 12


def _draw_mesh(canvas: Canvas, cluster: Cluster, placed: PlacedNodes) -> float:
    """Draw the direct cables as loops below the nodes, short ones inside long ones."""
    label = Text("Direct cables for Ceph, {gbps} Gbit/s", gbps=cluster.storage_gbps)
    if canvas.is_plain or cluster.storage_gbps is None:
        label = Text("Direct cables between the servers")
    count = len(placed)
    top = placed[0][1].bottom
    area_width = placed[-1][1].right - placed[0][1].x
    if not cluster.has_small_mesh or count < len(cluster.nodes):
        return canvas.paragraph((placed[0][1].x + area_width / 2, top + 20), label, _CABLE, area_width) - 12
    pairs = [(left, left + reach) for reach in range(1, count) for left in range(count - reach)]
    lanes = 0
    for left, right in pairs:
        reach = right - left
        lanes = 1 if reach == 1 else lanes + 1
        y = top + 8 + lanes * (_LOOP_STEP + (6 if count == 3 else 0))
        start, end = placed[left], placed[right]
        # The longer a cable, the further from its other end it starts, so that the loops nest.
        offset = start[1].width * (0.3 - 0.6 * (reach - 1) / max(1, count - 2)) / (2 if count == 3 else 1)
        x1 = start[1].centre + offset
        x2 = end[1].centre - offset
        role: ColourRole = "line" if canvas.is_down(start[0].key) or canvas.is_down(end[0].key) else "accent"
        ends = {f"node-{start[0].number}", f"node-{end[0].number}"}
        run = next(run for run in cluster.direct_runs if {run.start.device, run.end.device} == ends)
        key = f"{cluster.prefix}cable-{run.number}"
        if canvas.has_failed(key):
            role = "red"
            shapes.draw_cross(canvas, Box(x1 + 12, y - 7, 14, 14), role)
        if canvas.detail == "drill":
            canvas.add_device(key, Box(x1, y - 5, x2 - x1, 10), Text("Cable {n}", n=run.number), owner=start[0].key)
        is_labelled = reach == count - 1 and canvas.width_of(label) + 44 < x2 - x1
        for x, inwards in ((x1, 1), (x2, -1)):
            canvas.line((x, top), *_corner(x, y, inwards), role=role, width=2.4)
            canvas.dot((x, top), role)
        if is_labelled:
            canvas.labelled_line((x1 + 10, y), (x2 - 10, y), label, role, 2.4)
        else:
            canvas.line((x1 + 10, y), (x2 - 10, y), role=role, width=2.4)
    if is_labelled:
        return y + 4
    return canvas.paragraph((placed[0][1].x + area_width / 2, y + LINE_HEIGHT), label, _CABLE, area_width) - 12


def _corner(x: float, y: float, inwards: int) -> list[tuple[float, float]]:
    """Return a quarter circle of radius 10 that turns a line from downwards to sideways."""
    return [(x + inwards * dx, y - dy) for dx, dy in ((0, 10), (0.8, 6.2), (2.9, 2.9), (6.2, 0.8), (10, 0))]


def _draw_storage_switches(canvas: Canvas, cluster: Cluster, placed: PlacedNodes, area: Box) -> float:
    sides = cluster.rooms[0].storage_switches
    width = min(area.width, 380)
    row = Box(area.centre - width / 2, area.bottom + 44, width, PILL_HEIGHT)
    boxes = shapes.draw_switches(canvas, sides, row, width / 8)
    machines = [(node.key, box) for node, box in placed]
    shapes.connect(canvas, [(side.keys, box) for side, box in zip(sides, boxes, strict=True)], machines)
    if _is_external(cluster):
        for box in boxes:
            canvas.line((box.centre, box.bottom), (box.centre + (area.centre - box.centre) / 2, box.bottom + 22))
        return row.bottom
    network = "ceph" if cluster.design.storage.is_ceph else "replication"
    label = Text("{network}, {gbps} Gbit/s", network=NETWORK_LABELS[network], gbps=cluster.storage_gbps)
    if cluster.storage_gbps is None:
        label = NETWORK_LABELS[network]
    if canvas.is_plain:
        label = Text("A network for the servers’ data")
    canvas.text((area.centre, row.bottom + 16), [label], _CABLE, area.width)
    return row.bottom + 18


def _draw_array(canvas: Canvas, cluster: Cluster, placed: PlacedNodes, area: Box, top: float) -> float:
    has_own_switches = top > area.bottom
    system = cluster.design.storage_system
    count = sum(drives.count for drives in system.drives) if system else 0
    width = min(max(area.width, 240), 440)
    text_top = _DRIVES_HEIGHT if count else 6
    height = text_top + _text_height(canvas, words.capacities(cluster, is_plain=canvas.is_plain), width) + 8
    box = Box(area.centre - width / 2, top + (22 if has_own_switches else 50), width, height)
    key = cluster.storage_key
    if not has_own_switches:
        paths = [([f"{key}/{side + 1}"], Box(box.x + side * width / 2, box.y, width / 2, height)) for side in (0, 1)]
        shapes.connect(canvas, paths, [(node.key, node_box) for node, node_box in placed])
    is_failed = canvas.has_failed(key)
    canvas.box(box, "red" if is_failed else "accent", radius=10)
    canvas.add_device(key, box, Text("Storage system"), [Text("has failed")] if is_failed else [])
    shapes.draw_drives(canvas, Drives((True,) * count, count), Box(box.x + 12, box.y + 10, width - 24, 24), key)
    _draw_capacities(canvas, cluster, box._replace(y=box.y + text_top), width, "on-accent")
    ends = {run.end.device for run in cluster.runs if run.network == "storage" and run.start.device.startswith("node")}
    if has_own_switches or ends <= {"array", "pool"}:
        return box.bottom
    canvas.text((box.centre, box.bottom + 16), [Text("connected through the switches")], QUIET, area.width)
    return box.bottom + 18
