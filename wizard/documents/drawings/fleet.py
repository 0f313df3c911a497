"""Lays out the sites of a fleet in a grid below Datacenter Manager."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from wizard.documents.drawings.lines import LEADING, SMALL_FONT_SIZE, TITLE_FONT_SIZE, LineStyle
from wizard.documents.drawings.scene import Label, Line, Rect, TextMeasurer, elide_text
from wizard.documents.drawings.site_layout import SiteLayout
from wizard.documents.drawings.topology_graph import DiagramSite
from wizard.documents.formatting import Formatter
from wizard.documents.locations import location_name
from wizard.model.values.text import Text

_GAP = 8.0
_SPINE_WIDTH = 12.0
_HEADER_HEIGHT = 16.0
_INSET = 7.0
_ROW_GAP = 15.0
_PREFERRED_WIDTH = 148.0
_MIN_WIDTH = 88.0
"""Preferred and minimum width of a site."""
_ARROW_DEPTH = 12.0
_LEGEND_HEIGHT = 60.0
"""Space reserved for the legend."""


def lay_out_fleet(
    sites: Sequence[DiagramSite],
    formatter: Formatter,
    measure: TextMeasurer,
    line_styles: dict[str, LineStyle],
    width: float,
    max_height: float,
) -> tuple[list[SiteLayout], float, bool]:
    """Lay out the sites in as many columns as needed; return the layouts and their bottom edge.

    The third value is true if identical sites were merged for lack of space. The parts are left out before any site is.
    """
    min_columns = _fitting_columns(width, _PREFERRED_WIDTH)
    max_columns = _fitting_columns(width, _MIN_WIDTH)
    free_height = max_height - _LEGEND_HEIGHT

    def lay_out(shown: Sequence[DiagramSite], columns: int, *, lists_parts: bool) -> tuple[list[SiteLayout], float]:
        template = partial(SiteLayout, detailed=False, lists_parts=lists_parts)
        header = SiteLayout(DiagramSite(""), formatter, measure, line_styles)
        return _lay_out_grid(
            header, [template(site, formatter, measure, line_styles) for site in shown], width, columns
        )

    merged = _merge_identical_sites(sites, formatter)
    for shown, lists_parts in ((list(sites), True), (merged, True), (merged, False)):
        for columns in range(min(min_columns, len(shown)), min(max_columns, len(shown)) + 1):
            layouts, bottom = lay_out(shown, columns, lists_parts=lists_parts)
            if bottom <= free_height:
                return layouts, bottom, len(shown) < len(sites)
    kept = shown
    while len(kept) > 1 and bottom > free_height:
        # Estimate how many sites fit from the height, but drop at least one in each round.
        estimate = int(len(kept) * free_height / bottom)
        count = max(min(len(kept) - 1, estimate), 1)
        kept = kept[:count]
        layouts, bottom = lay_out(kept, min(max_columns, len(kept)), lists_parts=False)
    if len(kept) < len(shown):
        omitted = sum(site.count for site in shown[len(kept) :])
        more = formatter.render(Text("and {n:more independent cluster|more independent clusters}", n=omitted))
        bottom += LEADING + 4
        text = elide_text(more, width - _SPINE_WIDTH, SMALL_FONT_SIZE, "regular", measure)
        layouts[0].foreground.append(Label(_SPINE_WIDTH, bottom, text, SMALL_FONT_SIZE, "quiet"))
    return layouts, bottom, True


def _fitting_columns(width: float, cell_width: float) -> int:
    columns = int((width - _SPINE_WIDTH + _GAP) // (cell_width + _GAP))
    return max(columns, 1)


def _merge_identical_sites(sites: Sequence[DiagramSite], formatter: Formatter) -> list[DiagramSite]:
    """Return one representative for each set of sites with the same machines and cables."""
    groups: dict[tuple[object, ...], list[DiagramSite]] = {}
    for site in sites:
        devices = [(device.kind, device.title, device.parts, device.units) for device in site.devices]
        wires = [(w.start.title, w.end.title, w.network, w.count, w.gbps) for w in site.wires]
        groups.setdefault((site.note, site.replication, site.cluster and site.name, *devices, *wires), []).append(site)
    merged = []
    for first, *others in groups.values():
        count = first.count + sum(site.count for site in others)
        like = Text("{n:site|sites} like {site}", n=count, site=location_name(first.location, formatter))
        merged.append(replace(first, name=formatter.render(like) if others else first.name, count=count))
    return merged


def _lay_out_grid(
    header: SiteLayout, sites: Sequence[SiteLayout], width: float, columns: int
) -> tuple[list[SiteLayout], float]:
    """Place sites in rows of uniform height, each site connected to the common manager."""
    cell_width = min((width - _SPINE_WIDTH - _GAP * (columns - 1)) / columns, 2 * _PREFERRED_WIDTH)
    layouts: list[SiteLayout] = []
    formatter = header.formatter
    measure = header.measure
    title = elide_text(formatter.render(Text("Proxmox Datacenter Manager")), 180, TITLE_FONT_SIZE, "semibold", measure)
    header.foreground += [
        Rect(0.5, 0.5, 190, _HEADER_HEIGHT, "accent-soft", "accent", 3),
        Label(95, 11.5, title, TITLE_FONT_SIZE, "accent", "semibold", "middle"),
    ]
    y = spine = _HEADER_HEIGHT + _ROW_GAP
    for row in _split_into_rows(sites, columns, cell_width):
        bottom = y
        for layout, x, site_width in row:
            bottom = max(bottom, layout.lay_out(x + _INSET, y + _INSET, site_width - 2 * _INSET) + _INSET - 3)
            middle = x + site_width / 2
            header.lines.append(Line(((5, y - 7), (middle, y - 7), (middle, y)), "accent", 0.9))
        for layout, x, site_width in row:
            layout.background.append(Rect(x, y, site_width, bottom - y, "surface", "line", 4))
        bottom = _draw_replication(row, bottom, _draw_cluster_link(row, bottom, width), width)
        layouts += [layout for layout, *_ in row]
        spine = y - 7
        y = bottom + _ROW_GAP
    header.lines.insert(0, Line(((5, _HEADER_HEIGHT), (5, spine)), "accent", 0.9))
    return [header, *layouts], y - _ROW_GAP


def _draw_cluster_link(row: Sequence[tuple[SiteLayout, float, float]], bottom: float, width: float) -> float:
    """Join the rooms and the witness of one cluster by a labelled line below their row; return its bottom edge."""
    members = [(layout, x + _INSET) for layout, x, _ in row if layout.site.cluster]
    if not members:
        return bottom
    (first, left) = members[0]
    level = bottom + _ARROW_DEPTH / 2
    first.lines += (Line(((x, bottom), (x, level), (left, level)), "slate", 1.4) for _, x in members)
    text = elide_text(first.site.cluster, width - left, SMALL_FONT_SIZE, "semibold", first.measure)
    first.boxes.append(Rect(left, level + 2, first.measure(text, SMALL_FONT_SIZE, "semibold"), LEADING, "paper"))
    first.foreground.append(Label(left, level + LEADING, text, SMALL_FONT_SIZE, "slate", "semibold"))
    return level + LEADING + 2


def _draw_replication(
    row: Sequence[tuple[SiteLayout, float, float]], bottom: float, free_from: float, width: float
) -> float:
    """Draw a labelled arrow below ``free_from`` if the row has the standby site; return the row's new bottom edge."""
    middles = [(layout, x + site_width / 2) for layout, x, site_width in row]
    standby, end = next(((layout, x) for layout, x in middles if layout.site.replication), (None, 0.0))
    if standby is None:
        return free_from
    level = free_from + _ARROW_DEPTH
    starts = [((x, bottom), (x, level)) for layout, x in middles if layout.site.is_replicated]
    for start in starts or [((_SPINE_WIDTH, level), (_SPINE_WIDTH, level))]:
        standby.lines.append(Line((*start, (end, level), (end, bottom + 1)), "blue", 1.4))
    standby.lines.append(Line(((end - 3.5, bottom + 6), (end, bottom + 1), (end + 3.5, bottom + 6)), "blue", 1.4))
    text = elide_text(standby.site.replication, width - _SPINE_WIDTH, SMALL_FONT_SIZE, "semibold", standby.measure)
    half = standby.measure(text, SMALL_FONT_SIZE, "semibold") / 2
    centre = (end + (starts[0][0][0] if starts else _SPINE_WIDTH)) / 2
    left = max(min(centre - half, width - 2 * half), _SPINE_WIDTH)
    standby.foreground.append(Label(left, level + LEADING, text, SMALL_FONT_SIZE, "blue", "semibold"))
    return level + LEADING + 2


def _split_into_rows(
    layouts: Sequence[SiteLayout], columns: int, cell_width: float
) -> list[list[tuple[SiteLayout, float, float]]]:
    """Split sites into rows with x and width; a site spans two columns if its machines need it."""
    rows: list[list[tuple[SiteLayout, float, float]]] = [[]]
    used = 0
    for layout in layouts:
        span = 2 if columns > 1 and layout.preferred_width() > cell_width - 2 * _INSET else 1
        if used + span > columns:
            rows.append([])
            used = 0
        rows[-1].append((layout, _SPINE_WIDTH + used * (cell_width + _GAP), span * cell_width + (span - 1) * _GAP))
        used += span
    return rows
