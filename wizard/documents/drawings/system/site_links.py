"""What joins the frames of sites: the links of a cluster, its witness, and the copy to a standby site."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import Final

from wizard.documents.drawings.system import shapes, words
from wizard.documents.drawings.system.canvas import QUIET, Box, Canvas, Style
from wizard.documents.drawings.system.contents import BackupServers, Cluster
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.parts.standby import Standby, describe_interval
from wizard.model.results.backup_facts import backup_facts
from wizard.model.results.design import Design
from wizard.model.results.location import RING_SITES, UNNAMED_LOCATIONS
from wizard.model.values.text import Text
from wizard.model.values.units import Exact

_LINK: Final = Style("accent")
_WITNESS_HEIGHT: Final = 44
_RING_HEIGHT: Final = 22


def has_witness(cluster: Cluster) -> bool:
    """Return whether a cluster across sites has a vote at a further one."""
    quorum = cluster.design.quorum
    return len(cluster.rooms) > 1 and bool(quorum.tie_breaker or quorum.qdevice)


def height_above(cluster: Cluster) -> float:
    """Return the room that the witness, or the link that closes the ring, takes above a cluster's sites."""
    if has_witness(cluster):
        return _WITNESS_HEIGHT
    return _RING_HEIGHT if len(cluster.rooms) == RING_SITES else 0


def draw_witness(canvas: Canvas, cluster: Cluster, frames: Sequence[Box], top: float) -> None:
    """Draw the witness above the sites, with a line to each."""
    machines = [nodes for nodes in cluster.design.nodes if nodes.role in ("tie-breaker", "qdevice")]
    names = [Text("Witness at a third site"), Text("Witness")]
    if machines and machines[0].site and machines[0].site not in UNNAMED_LOCATIONS:
        names[0] = Text("Witness in {site}", site=truncate_line(machines[0].site, MAX_NAME_LENGTH))
    key = f"{cluster.prefix}tie-breaker" if cluster.design.quorum.tie_breaker else "qdevice"
    left = frames[0].centre
    right = frames[-1].centre
    pill = shapes.draw_witness(canvas, (left + right) / 2, top, key, names, min(320, right - left - 40))
    for frame, edge in ((frames[0], pill.x), (frames[-1], pill.right)):
        x = frame.centre
        turn = 8 if edge > x else -8
        corner = ((x + turn, pill.middle), (x + turn / 3, pill.middle + 2.5), (x, pill.middle + 8))
        canvas.line((edge, pill.middle), *corner, (x, frame.y), role="amber", width=1.4)
        canvas.dot((x, frame.y), "amber", 3)


def draw_cluster_links(canvas: Canvas, cluster: Cluster, frames: Sequence[Box], y: float) -> None:
    """Draw two routes between two sites, or the ring of three, with the bandwidth that the customer must provide."""
    key = f"{cluster.prefix}site-link"
    is_failed = canvas.has_failed(key)
    style = Style("red") if is_failed else _LINK
    gap = Box(frames[0].right, y - 32, frames[1].x - frames[0].right, 64)
    gbps = None if cluster.design.traffic is None else cluster.design.traffic.site_gbps_needed
    if len(frames) == RING_SITES:
        # The drill cuts both links of the first site.
        for (left, right), look in zip(pairwise(frames), (style, _LINK), strict=True):
            _draw_route(canvas, left, right, y, look)
        _close_ring(canvas, frames, gbps, style)
    else:
        for offset in (-6, 6):
            _draw_route(canvas, frames[0], frames[1], y + offset, style)
        canvas.text((gap.centre, y - 16), [Text("has failed") if is_failed else Text("2 paths")], style, gap.width)
        if gbps:
            canvas.text((gap.centre, y + 25), [Text("min. {gbps:number} Gbit/s", gbps=gbps)], style, gap.width)
    canvas.add_device(key, gap, Text("Inter-site link"))


def _draw_route(canvas: Canvas, left: Box, right: Box, y: float, style: Style) -> None:
    ends = ((left.right, y), (right.x, y))
    canvas.line(*ends, role=style.role, width=3)
    for end in ends:
        canvas.dot(end, style.role)


def _close_ring(canvas: Canvas, frames: Sequence[Box], gbps: Exact | None, style: Style) -> None:
    """Join the outer sites above the middle one. In a chain, the loss of that site would leave no majority."""
    left = frames[0]
    right = frames[-1]
    y = left.y - _RING_HEIGHT + 7
    text = Text("3 links, each on its own route")
    if gbps:
        text = Text("3 links of at least {gbps:number} Gbit/s, each on its own route", gbps=gbps)
    canvas.labelled_line((left.centre, y), (right.centre, y), text, style.role, 3)
    for frame in (left, right):
        canvas.line((frame.centre, y), (frame.centre, frame.y), role=style.role, width=3)
        canvas.dot((frame.centre, frame.y), style.role)


def draw_replication(canvas: Canvas, standby: Standby, source: Box, target: Box, y: float) -> None:
    """Draw the arrow to the site that takes over. Two sites that stand in for each other get one each way."""
    left = source.right + 5
    right = target.x - 5
    canvas.arrow((left, y), (right, y), "accent")
    if standby.site is None:
        canvas.arrow((right, y), (left, y), "accent")
    what = Text("from backups") if standby.method == "backup-sync" else Text("copied")
    canvas.text(((left + right) / 2, y - 10), [what, Text("copied")], _LINK, right - left)
    y = canvas.paragraph(((left + right) / 2, y + 19), describe_interval(standby), _LINK, right - left)
    failover = Text("switched by hand") if canvas.is_plain else Text("manual failover")
    canvas.paragraph(((left + right) / 2, y + (0 if canvas.detail == "low" else 8)), failover, QUIET, right - left)


def describe_other_backups(
    design: Design, servers: Sequence[BackupServers], drawn: Sequence[BackupServers]
) -> Text | None:
    """Return what the picture's sites do not show of the backup."""
    if servers:
        return words.describe_copies(backup_facts(design), len(servers) > len(drawn))
    elsewhere = words.backup_without_server(backup_facts(design))
    return Text("No backup") if elsewhere is None else Text("{name}: {text}", name=elsewhere[0], text=elsewhere[1])
