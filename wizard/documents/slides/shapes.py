"""Writes the boxes of a slide as text, tables, charts and pictures that can be edited."""

from __future__ import annotations

import io
from dataclasses import replace
from typing import Any

from PIL import Image
from pptx.enum.text import MSO_ANCHOR, MSO_AUTO_SIZE, PP_ALIGN
from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls
from pptx.util import Pt

from wizard.documents.blocks import Column, Figure, Heading, KeyFigures, NoteBlock, NoteTone, Paragraph
from wizard.documents.page_theme import PageTheme
from wizard.documents.pdf.raster import rasterise_scene
from wizard.documents.slides.boxes import (
    BODY_SIZE,
    BOX_INSET,
    CELL_INSET,
    FOOTNOTE_SIZE,
    HEADING_SIZE,
    TILE_GAP,
    Box,
    Grid,
    TableLine,
    chart_title_height,
    is_caption_only,
    tile_width,
)
from wizard.documents.slides.charts import add_chart
from wizard.documents.slides.deck import Chart
from wizard.documents.slides.ink import Ink, Run, fill_xml, plain_text, set_fill, write_runs

_NO_TABLE_STYLE = "{2D5ABB26-0587-4C30-8999-92F81FD0307C}"
"""The built-in style “No Style, No Grid”."""
_LIST_GAP = 6
_NOTE_FILLS: dict[NoteTone, Ink] = {"warning": "warning", "blocker": "blocker"}


def add_box(shapes: Any, box: Box, look: PageTheme) -> None:
    """Add the shapes of one box to a slide."""
    match box.content:
        case Heading(text=text, aside=aside):
            _add_text(shapes, box, [Run(text, HEADING_SIZE, "accent", is_bold=True)])
            if aside:
                half = replace(box, left=box.left + box.width / 2, width=box.width / 2)
                frame = _add_text(shapes, half, [Run(aside, FOOTNOTE_SIZE, "quiet")])
                frame.paragraphs[0].alignment = PP_ALIGN.RIGHT
                frame.vertical_anchor = MSO_ANCHOR.BOTTOM
        case Paragraph(text=text, style=style):
            ink: Ink = "quiet" if style in ("small", "note") else "text"
            _add_text(shapes, box, [Run(text, box.size, ink, is_bold=style == "strong")])
        case NoteBlock(tone=tone, label=label, text=text):
            runs = [Run(label, box.size, "accent" if tone == "step" else "text", is_bold=True), Run(text, box.size)]
            _add_text(shapes, box, [run for run in runs if run.text], _NOTE_FILLS.get(tone, "soft"))
        case KeyFigures() as figures:
            _add_tiles(shapes, box, figures)
        case Figure() as figure:
            image = rasterise_scene(figure.scene, look)
            add_picture(shapes, image, (box.left, box.top, box.width, box.height), figure.alternative)
        case Chart() as chart:
            _add_titled_chart(shapes, box, chart)
        case Grid() as grid if len(grid.widths) == 1 and not grid.table.is_ruled:
            _add_list(shapes, box, grid)
        case Grid() as grid:
            _add_table(shapes, box, grid)


def _add_text(shapes: Any, box: Box, runs: list[Run], fill: Ink | None = None) -> Any:
    shape = shapes.add_textbox(Pt(box.left), Pt(box.top), Pt(box.width), Pt(box.height))
    frame = shape.text_frame
    frame.word_wrap = True
    frame.auto_size = MSO_AUTO_SIZE.NONE
    frame.margin_top = frame.margin_bottom = 0
    frame.margin_left = frame.margin_right = Pt(BOX_INSET if fill else 0)
    if fill is not None:
        set_fill(shape.fill, fill)
        frame.vertical_anchor = MSO_ANCHOR.MIDDLE
    write_runs(frame, runs)
    return frame


def _add_tiles(shapes: Any, box: Box, figures: KeyFigures) -> None:
    width = tile_width(figures, box.width)
    for index, figure in enumerate(figures.figures):
        tile = replace(box, left=box.left + index * (width + TILE_GAP), width=width)
        runs = [Run(figure.value, box.size, "accent", is_bold=True), Run(figure.label, BODY_SIZE)]
        _add_text(shapes, tile, runs, "soft")


def add_picture(shapes: Any, image: Image.Image, area: tuple[float, float, float, float], description: str) -> None:
    """Add a picture with alternative text, as large as fits into the middle of an area (left, top, width, height)."""
    left, top, room_width, room_height = area
    scale = min(room_width / image.width, room_height / image.height)
    width = image.width * scale
    height = image.height * scale
    content = io.BytesIO()
    image.save(content, "PNG", compress_level=3)
    left += (room_width - width) / 2
    top += (room_height - height) / 2
    _describe(shapes.add_picture(content, Pt(left), Pt(top), Pt(width), Pt(height)), description)


def _describe(shape: Any, description: str) -> None:
    shape._element.xpath(".//p:cNvPr")[0].set("descr", plain_text(description))


def _add_titled_chart(shapes: Any, box: Box, chart: Chart) -> None:
    title_height = chart_title_height(chart, box.width)
    _add_text(shapes, replace(box, height=title_height), [Run(chart.title, HEADING_SIZE, "accent", is_bold=True)])
    shape = add_chart(shapes, chart, replace(box, top=box.top + title_height, height=box.height - title_height))
    figures = (
        f"{category}: {label}"
        for series in chart.series
        for category, label in zip(chart.categories, series.labels, strict=True)
        if label
    )
    _describe(shape, f"{chart.title}. {'; '.join(figures)}")


def _add_list(shapes: Any, box: Box, grid: Grid) -> None:
    """Add a list as paragraphs, which keep even gaps wherever a program breaks their lines."""
    (column,) = grid.table.columns
    frame = _add_text(shapes, box, [_cell_run(grid, line, column, line.cells[0]) for line in grid.lines])
    for paragraph in frame.paragraphs[1:]:
        paragraph.space_before = Pt(_LIST_GAP)


def _add_table(shapes: Any, box: Box, grid: Grid) -> None:
    size = (len(grid.lines), len(grid.widths))
    table = shapes.add_table(*size, Pt(box.left), Pt(box.top), Pt(box.width), Pt(box.height)).table
    table._tbl.tblPr[0].text = _NO_TABLE_STYLE
    table.horz_banding = False
    table.first_row = grid.lines[0].is_head
    for column, width in zip(table.columns, grid.widths, strict=True):
        column.width = Pt(width)
    for row, line in zip(table.rows, grid.lines, strict=True):
        row.height = Pt(line.height)
        cells = list(row.cells)
        if line.is_head and is_caption_only(grid.table) and len(cells) > 1:
            cells[0].merge(cells[-1])
        for index, (cell, column) in enumerate(zip(cells, grid.table.columns, strict=True)):
            write_runs(cell.text_frame, [_cell_run(grid, line, column, line.cells[index])])
            _style_cell(cell, column, is_first=index == 0, is_ruled=grid.table.is_ruled or line.is_head)


def _cell_run(grid: Grid, line: TableLine, column: Column, text: str) -> Run:
    if line.is_head:
        return Run(text, HEADING_SIZE if is_caption_only(grid.table) else BODY_SIZE, "accent", is_bold=True)
    return Run(text, BODY_SIZE, "quiet" if column.muted else "text", is_bold=line.is_bold or column.strong)


def _style_cell(cell: Any, column: Column, *, is_first: bool, is_ruled: bool) -> None:
    cell.margin_top = cell.margin_bottom = 0
    cell.margin_left = Pt(0 if is_first else CELL_INSET)
    cell.margin_right = Pt(CELL_INSET)
    cell.vertical_anchor = MSO_ANCHOR.MIDDLE
    if column.kind != "text":
        cell.text_frame.paragraphs[0].alignment = PP_ALIGN.RIGHT
    properties = cell._tc.get_or_add_tcPr()
    for side in ("lnL", "lnR", "lnB"):
        ink = fill_xml("line") if side == "lnB" and is_ruled else "<a:noFill/>"
        properties.append(parse_xml(f'<a:{side} {nsdecls("a")} w="9525">{ink}</a:{side}>'))
    if column.is_framed:
        properties.append(parse_xml(fill_xml("soft")))
