"""The low picture for a full page 1: up to three sites in one row, with their links and their witness."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.documents.drawings.system import site_links, small, words
from wizard.documents.drawings.system.canvas import QUIET, TITLE, WIDTH, Box, Canvas
from wizard.documents.drawings.system.contents import BackupServers, Cluster, Room
from wizard.model.labels.names import join_texts
from wizard.model.results.design import Design
from wizard.model.values.text import Text

_MAX_FRAMES: Final = 3
_MAX_FRAME_WIDTH: Final = 400
_TITLE_HEIGHT: Final = 27
_PADDING: Final = 10
_FRAME_HEIGHT: Final = _TITLE_HEIGHT + small.HEIGHT + 5
_LINK_GAP: Final = 104
_PLAIN_GAP: Final = 12
_RING_GAP: Final = 32
_MIN_NODE_WIDTH: Final = 44
_MAX_NODE_WIDTH: Final = 150
_ORDER: Final = ("main", "standby", "branch", "further")


def draw_low(
    canvas: Canvas, design: Design, clusters: Sequence[Cluster], servers: Sequence[BackupServers], top: float
) -> float:
    """Draw the main cluster and as many others as fit, and count the rest; return the lower edge."""
    groups = small.with_equal_branches_merged(sorted(clusters, key=lambda cluster: _ORDER.index(cluster.source.role)))
    shown = _first_clusters(groups)
    has_replication = _has_replication(design, shown)
    frames = _place_frames(shown, top + site_links.height_above(shown[0]), has_replication=has_replication)
    drawn: list[BackupServers] = []
    for cluster, boxes in zip(shown, frames, strict=True):
        for room, frame in zip(cluster.rooms, boxes, strict=True):
            site = room.nodes[0].hardware.site
            at_site = [server for server in servers if server.site == site and server not in drawn]
            drawn += at_site
            _draw_frame(canvas, cluster, room, frame, has_backup=bool(at_site))
        rows = [_node_row(room, frame) for room, frame in zip(cluster.rooms, boxes, strict=True)]
        small.draw_small_rooms(canvas, cluster, rows, int(rows[0].width // _MIN_NODE_WIDTH))
    main = frames[0]
    y = main[0].y + _TITLE_HEIGHT
    if site_links.has_witness(shown[0]):
        site_links.draw_witness(canvas, shown[0], main, top)
    if len(main) > 1:
        site_links.draw_cluster_links(canvas, shown[0], main, y + 8)
    if has_replication and design.standby is not None:
        site_links.draw_replication(canvas, design.standby, main[-1], frames[1][0], y + 12)
    notes = [words.describe_others(groups[len(shown) :]), site_links.describe_other_backups(design, servers, drawn)]
    bottom = main[0].bottom
    if not any(notes):
        return bottom
    note = Text("{text:title}", text=join_texts(filter(None, notes), " · "))
    return canvas.paragraph((WIDTH / 2, bottom + 15), note, QUIET, WIDTH - 8) - 12


def _first_clusters(clusters: Sequence[Cluster]) -> list[Cluster]:
    shown = [clusters[0]]
    for cluster in clusters[1:]:
        if sum(len(other.rooms) for other in shown) + len(cluster.rooms) > _MAX_FRAMES:
            break
        shown.append(cluster)
    return shown


def _has_replication(design: Design, shown: Sequence[Cluster]) -> bool:
    if design.standby is None or len(shown) == 1:
        return False
    return design.standby.site is None or shown[1].source.role == "standby"


def _place_frames(shown: Sequence[Cluster], top: float, *, has_replication: bool) -> list[list[Box]]:
    """Return the frames of each cluster's sites. A link needs a wider gap for its labels."""
    gaps: list[float] = []
    for number, cluster in enumerate(shown):
        if number:
            gaps.append(_LINK_GAP if number == 1 and has_replication else _PLAIN_GAP)
        gaps += [_LINK_GAP] if len(cluster.rooms) == 2 else [_RING_GAP] * (len(cluster.rooms) - 1)
    width = min((WIDTH - 4 - sum(gaps)) / (len(gaps) + 1), _MAX_FRAME_WIDTH)
    x = (WIDTH - width * (len(gaps) + 1) - sum(gaps)) / 2
    following_gaps = iter((*gaps, 0))
    frames: list[list[Box]] = []
    for cluster in shown:
        frames.append([])
        for _ in cluster.rooms:
            frames[-1].append(Box(x, top, width, _FRAME_HEIGHT))
            x += width + next(following_gaps)
    return frames


def _node_row(room: Room, frame: Box) -> Box:
    width = min(frame.width - 2 * _PADDING, len(room.nodes) * _MAX_NODE_WIDTH)
    return Box(frame.centre - width / 2, frame.y + _TITLE_HEIGHT, width, 0)


def _draw_frame(canvas: Canvas, cluster: Cluster, room: Room, frame: Box, *, has_backup: bool) -> None:
    canvas.box(frame, "surface", radius=12)
    width = frame.width - 2 * _PADDING
    baseline = frame.y + 18
    if has_backup:
        label = Text("with backup")
        canvas.text((frame.right - _PADDING, baseline), [label], QUIET, width, "end")
        width -= canvas.width_of(label) + _PADDING
    name = room.name if len(cluster.rooms) > 1 else cluster.source.site
    title = words.fitting_site_title(name, cluster, lambda text: canvas.width_of(text, TITLE) <= width)
    canvas.text((frame.x + _PADDING, baseline), [title], TITLE, width, "start")
