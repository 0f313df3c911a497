"""One cluster at one site. From the top: the customer's network, switches, nodes, storage; the backup on the right."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.documents.drawings.system import backup, shapes, storage
from wizard.documents.drawings.system.canvas import QUIET, WIDTH, Box, Canvas, Style
from wizard.documents.drawings.system.captions import draw_captions, undrawn_notes
from wizard.documents.drawings.system.contents import BackupServers, Cluster
from wizard.documents.drawings.system.shapes import PILL_HEIGHT, PlacedNodes
from wizard.model.results.backup_facts import backup_facts
from wizard.model.results.design import Design
from wizard.model.values.text import Text

_NODES: Final = Box(16, 0, 546, 0)
_BACKUP: Final = Box(598, 0, 118, 0)
_MAX_NODES: Final = 8
_WIDTH_OF_FEW_NODES: Final = {1: 240, 2: 546, 3: 510}
_GAP_OF_FEW_NODES: Final = {2: 140, 3: 22}
_WITNESS_NAMES: Final = (Text("Witness"),)


def draw_one_site(
    canvas: Canvas, design: Design, cluster: Cluster, servers: Sequence[BackupServers], top: float, *, can_add: bool
) -> float:
    """Draw a cluster with the backup of the design; return the lower edge."""
    (room,) = cluster.rooms
    count = len(room.nodes)
    is_low = canvas.detail == "page"
    network_height = PILL_HEIGHT - 4 if is_low else PILL_HEIGHT
    switch_top = top + network_height + (14 if is_low else 22)
    node_top = top + network_height + (34 if is_low else 46)
    if room.vm_switches:
        node_top = switch_top + PILL_HEIGHT + (44 if is_low else 64)
    width = _WIDTH_OF_FEW_NODES.get(count, _NODES.width)
    gap = _GAP_OF_FEW_NODES.get(count, 11 if count < 7 else 6)
    # The backup stays close to a small cluster, and both stand in the middle.
    shift = (_NODES.width - width) / 2
    node_width = (width - gap * (min(count, _MAX_NODES) - 1)) / min(count, _MAX_NODES)
    height = storage.node_height(canvas, cluster, storage.text_width(cluster, width, node_width))
    area = Box(_NODES.x + shift, node_top, width, height)
    placed = shapes.place_nodes(canvas, room.nodes, area, _MAX_NODES, gap)
    column = _BACKUP._replace(x=_BACKUP.x - shift, y=node_top)
    is_local = bool(servers) and servers[0].site == placed[0][0].hardware.site
    connected = [(servers[0].keys[0], column)] if is_local else []
    network = Box(area.x - 8, top, column.right - area.x + 8, network_height)
    if room.vm_switches:
        _draw_switched(canvas, design, cluster, placed, connected, network, switch_top)
    else:
        _draw_direct(canvas, cluster, placed, connected, network)
    bottom, unit = storage.draw_cluster(canvas, cluster, placed)
    first_backup = backup.draw_backup(canvas, design, servers, column)
    if backup_facts(design).kind != "none":
        canvas.arrow((area.right + 7, node_top + 30), (column.x - 7, node_top + 30))
    right_bottom = backup.draw_copies(canvas, design, servers, first_backup, can_add=can_add)
    if cluster.design.quorum.qdevice and count == 2:
        pill = shapes.draw_witness(canvas, area.centre, node_top + 22, "qdevice", _WITNESS_NAMES, gap)
        if not room.vm_switches:
            canvas.line((pill.centre, network.bottom), (pill.centre, pill.y))
    elif cluster.design.quorum.qdevice:
        y = max(right_bottom + 14, area.bottom - PILL_HEIGHT)
        right_bottom = shapes.draw_witness(canvas, column.centre, y, "qdevice", _WITNESS_NAMES, column.width).bottom
    drawn = sum(len(side.keys) for side in (*room.vm_switches, *room.storage_switches))
    caption_width = 2 * min(area.centre, WIDTH - area.centre) - 8
    captions = Box(area.centre - caption_width / 2, max(bottom, right_bottom - 16) + 16, caption_width, 0)
    return draw_captions(canvas, cluster, captions, undrawn_notes(cluster, unit, drawn))


def _draw_direct(
    canvas: Canvas, cluster: Cluster, placed: PlacedNodes, others: Sequence[tuple[str, Box]], network: Box
) -> None:
    """Draw the customer's network, and a line from it to each machine."""
    shapes.draw_network(canvas, network, f"{cluster.prefix}lan", Text("Your network"))
    links = next((ports for ports in cluster.design.networks if ports.name == "production"), None)
    labelled = placed[(len(placed) - 1) // 2][1]
    for key, box in (*((node.key, box) for node, box in placed), *others):
        x = box.centre
        is_known = links is not None and not placed[0][0].hardware.owned
        if box is labelled and links is not None and is_known and box.width > 70 and canvas.detail != "page":
            middle = (network.bottom + box.y) / 2
            canvas.line((x, network.bottom), (x, middle - 9))
            canvas.line((x, middle + 9), (x, box.y))
            canvas.text((x, middle + 4), [Text("{n} × {gbps} Gbit/s", n=links.links, gbps=links.gbps)], QUIET, 140)
        else:
            canvas.line((x, network.bottom), (x, box.y), role="line" if canvas.is_down(key) else "wire")


def _draw_switched(
    canvas: Canvas,
    design: Design,
    cluster: Cluster,
    placed: PlacedNodes,
    others: Sequence[tuple[str, Box]],
    network: Box,
    top: float,
) -> None:
    """Draw the switches below the customer's network. A backup server is on one or the other."""
    sides = cluster.rooms[0].vm_switches
    keys = {key for side in sides for key in side.keys}
    backup_runs = (run for run in (*design.cabling, *cluster.runs) if run.start.device.startswith("backup"))
    on_switches = any(cluster.prefix + run.end.device in keys for run in backup_runs)
    right = network.right - (0 if on_switches or not others else _BACKUP.width)
    width = min(440, right - network.x - 70)
    row = Box((network.x + right - width) / 2 + 24, top, width, PILL_HEIGHT)
    boxes = shapes.draw_switches(canvas, sides, row, width / 5)
    pill_right = boxes[-1].centre + 50 if on_switches or not others else network.right
    pill = Box(boxes[0].centre - 50, network.y, pill_right - boxes[0].centre + 50, network.height)
    shapes.draw_network(canvas, pill, f"{cluster.prefix}lan", Text("Your network"))
    for box in boxes:
        canvas.line((box.centre, pill.bottom), (box.centre, box.y))
    machines = [(node.key, box) for node, box in placed]
    if on_switches:
        machines += others
    else:
        for _, box in others:
            canvas.line((box.centre, pill.bottom), (box.centre, box.y))
    shapes.connect(canvas, [(side.keys, box) for side, box in zip(sides, boxes, strict=True)], machines)
    gbps = cluster.gbps("production")
    if gbps and not canvas.is_plain:
        speed = Text("{gbps} Gbit/s", gbps=gbps)
        canvas.text((boxes[0].x - 10, row.middle + 4), [speed], Style("accent"), 80, "end")


def draw_backup_alone(canvas: Canvas, design: Design, servers: Sequence[BackupServers], *, can_add: bool) -> float:
    """Draw a design that only adds a backup to the customer's servers; return the lower edge."""
    existing = Box(170, 8, 200, 60)
    canvas.box(existing, "surface", "line", 9)
    canvas.text((existing.centre, existing.middle + 4), [Text("Your servers")], QUIET, existing.width)
    column = _BACKUP._replace(x=existing.right + 50, y=existing.y)
    canvas.arrow((existing.right + 7, existing.middle), (column.x - 7, existing.middle))
    first = backup.draw_backup(canvas, design, servers, column)
    return max(existing.bottom, backup.draw_copies(canvas, design, servers, first, can_add=can_add))
