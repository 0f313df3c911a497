"""The backup and its copies: small boxes beside the nodes of one site, or bars below those of several."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.documents.drawings.scene import Line
from wizard.documents.drawings.system import shapes, words
from wizard.documents.drawings.system.canvas import QUIET, TITLE, Box, Canvas, Style
from wizard.documents.drawings.system.contents import BackupServers
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.backup_facts import backup_facts
from wizard.model.results.design import Design
from wizard.model.values.text import Text

ADD_COPY_KEY: Final = "add-offsite-copy"
"""The key of the place where an off-site copy is missing. It is no device of the drill."""
BAR_HEIGHT: Final = 34
_ARROW_LENGTH: Final = 34


def _title(servers: BackupServers, name: Text) -> Text:
    return name if servers.count == 1 else Text("{n} × {role}", n=servers.count, role=name)


def _describe_backup(canvas: Canvas, design: Design, servers: BackupServers) -> list[Text]:
    """Return the capacity and the interval of the first backup, from the longest wording."""
    if canvas.is_down(*servers.keys) or canvas.has_failed(*servers.keys):
        return [Text("is down") if servers.count == 1 or canvas.is_down(*servers.keys) else Text("one is down")]
    interval = words.backup_interval(design)
    if design.backup is None or canvas.is_plain:
        return [interval]
    size = words.describe_usable_size(design.backup.usable_bytes, has_vms=design.backup.has_vms)
    if design.backup.has_vms:
        return [join_texts((size, interval)), interval]
    return [join_texts((size, interval)), size, interval]


def _draw_box(canvas: Canvas, column: Box, title: Text, detail: Text, servers: BackupServers | None = None) -> Box:
    """Draw a box at the top of a column, as high as its texts need. One without servers is not part of the offer."""
    width = column.width - 16
    title_style = TITLE if canvas.width_of(title, TITLE) <= width else TITLE._replace(size=QUIET.size)
    lines = len(canvas.wrap(title, title_style, width)) + len(canvas.wrap(detail, QUIET, width))
    has_drives = servers is not None and servers.drives.bays > 0 and canvas.detail != "page"
    box = column._replace(height=16 * lines + 19 + (22 if has_drives else 0))
    if servers is None:
        canvas.box(box, "surface", "line", 9)
    else:
        shapes.draw_frame(canvas, box, servers.keys)
        canvas.add_device(servers.keys[0], box, title, [detail])
    y = canvas.paragraph((box.x + 10, box.y + 22), title, title_style, width, "start")
    canvas.paragraph((box.x + 10, y), detail, QUIET, width, "start")
    if servers is not None and has_drives:
        shapes.draw_drives(canvas, servers.drives, Box(box.x + 9, box.bottom - 25, width, 15), on_accent=False)
    return box


def _draw_missing(canvas: Canvas, column: Box, text: Text, link: Text | None = None) -> Box:
    lines = len(canvas.wrap(text, QUIET, column.width - 12)) + (link is not None)
    box = column._replace(height=16 * lines + 20)
    canvas.missing_box(box)
    y = canvas.paragraph((box.centre, box.y + 22), text, QUIET, box.width - 12)
    if link is not None:
        canvas.text((box.centre, y + 1), [link], Style("accent", "semibold"), box.width - 12)
        canvas.add_device(ADD_COPY_KEY, box, Text("Add an off-site copy"))
    return box


def draw_backup(canvas: Canvas, design: Design, servers: Sequence[BackupServers], column: Box) -> Box:
    """Draw the first backup at the top of a column, or that there is none."""
    if servers:
        details = _describe_backup(canvas, design, servers[0])
        detail = next((text for text in details if canvas.width_of(text) <= column.width - 16), details[-1])
        return _draw_box(canvas, column, _title(servers[0], Text("Backup")), detail, servers[0])
    elsewhere = words.backup_without_server(backup_facts(design))
    return (
        _draw_missing(canvas, column, Text("No backup")) if elsewhere is None else _draw_box(canvas, column, *elsewhere)
    )


def draw_copies(
    canvas: Canvas, design: Design, servers: Sequence[BackupServers], above: Box, *, can_add: bool
) -> float:
    """Draw the copies below the first backup; return the lower edge."""
    facts = backup_facts(design)
    if not facts.is_sold:
        return above.bottom
    column = above._replace(y=above.bottom + _ARROW_LENGTH)
    remote = servers[1] if len(servers) > 1 else None
    offsite = words.offsite_place(facts)
    offline = words.offline_media(facts)
    places = [place for place in (Text("own server") if remote else None, offsite, offline) if place is not None]
    if not places and (facts.survives_site or facts.kind == "provider"):
        return above.bottom
    if not places:
        canvas.shapes.append(
            Line(((above.centre, above.bottom + 6), (above.centre, column.y - 6)), "line", 1.2, (4, 3))
        )
        link = Text("Add one") if can_add else None
        return _draw_missing(canvas, column, Text("No off-site copy"), link).bottom
    title = Text("Copies")
    if len(places) == 1:
        title = Text("Offline copy") if offline is not None else Text("Off-site copy")
    if remote is not None and len(places) > 1:
        places[0] = Text("on an off-site server")
    detail = join_with_and(places)
    if facts.slow_link is not None and facts.slow_link.carries == "copy":
        detail = Text("{media}; needs a faster link", media=detail)
    elif facts.media and not facts.survives_site:
        detail = Text("{media}, to be taken off site", media=detail)
    canvas.arrow((above.centre, above.bottom + 6), (above.centre, column.y - 6))
    if remote is not None:
        title = _title(remote, title) if len(places) == 1 else title
    return _draw_box(canvas, column, title, detail, remote).bottom


def draw_bar(canvas: Canvas, design: Design, servers: BackupServers, box: Box, *, is_copy: bool) -> None:
    """Draw the backup servers of a site below its nodes."""
    shapes.draw_frame(canvas, box, servers.keys)
    copy_name = Text("Partial copy") if backup_facts(design).copies_standby_vms_only else Text("Backup copy")
    title = _title(servers, copy_name if is_copy else Text("Backup"))
    details = _describe_backup(canvas, design, servers)
    y = box.middle + 4.5
    canvas.text((box.x + 11, y), [title], TITLE, box.width - 16, "start")
    x = box.x + 19 + canvas.width_of(title, TITLE)
    fitting = [text for text in details if canvas.width_of(text) <= box.right - x - 6]
    if fitting and (not is_copy or canvas.is_down(*servers.keys)):
        canvas.text((x, y), fitting, QUIET, box.right - x, "start")
        x += canvas.width_of(fitting[0]) + 8
    width = min(100, box.right - x - 8)
    if width >= 50:
        shapes.draw_drives(canvas, servers.drives, Box(box.right - width - 8, box.y + 9, width, 16), on_accent=False)
    canvas.add_device(servers.keys[0], box, title, details[:1])
