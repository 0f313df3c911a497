"""Measures each part of a slide at a given width. Lengths are in points."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from wizard.documents import fonts
from wizard.documents.blocks import (
    Figure,
    Heading,
    KeyFigures,
    NoteBlock,
    Paragraph,
    Row,
    Table,
    format_cell,
    plain_widths,
)
from wizard.documents.slides.deck import Chart, Part
from wizard.model.values.text import Language

BODY_SIZE = 16
HEADING_SIZE = 18
FOOTNOTE_SIZE = 14
CELL_INSET = 6.0
BOX_INSET = 16.0
TILE_GAP = 12.0
LINE_SPACING = 1.22
"""The height of a line of Calibri, over its size."""
CHART_TITLE_HEIGHT = 30.0
_FIGURE_SIZES = (32, 24, 20, BODY_SIZE)
_TILE_HEIGHT = 84.0
_WIDTH_OVER_INTER = 0.96
"""Calibri is 0.86 times as wide as the Inter that we can measure. A tenth of each line stays free."""
_MIN_PICTURE_HEIGHT = 260.0
_MIN_COLUMNS_HEIGHT = 220.0
_MAX_CATEGORY_SHARE = 0.46
_MAX_LINES = 14
"""A text of more lines is divided, so that every piece fits on a slide."""


class Spacing(NamedTuple):
    """How airy a slide is. The type of its tables has the same size at every spacing."""

    padding: float
    """Above and below the text of a row."""
    gap: float
    """Between two parts."""
    note_size: int


SPACINGS = (Spacing(12, 22, 18), Spacing(8, 18, 18), Spacing(5, 12, BODY_SIZE), Spacing(3, 8, BODY_SIZE))


@dataclass(frozen=True, slots=True)
class TableLine:
    """A row with its cells as text."""

    cells: tuple[str, ...]
    height: float
    is_bold: bool = False
    is_head: bool = False


@dataclass(frozen=True, slots=True)
class Grid:
    """A table with the widths of its columns, and the rows that one slide shows."""

    table: Table
    widths: tuple[float, ...]
    lines: tuple[TableLine, ...]


@dataclass(frozen=True, slots=True)
class Box:
    """A part and its place. Until it is placed, its position is relative to its stack."""

    content: Heading | Paragraph | NoteBlock | KeyFigures | Figure | Chart | Grid
    width: float
    height: float
    size: int = BODY_SIZE
    left: float = 0.0
    top: float = 0.0

    @property
    def can_grow(self) -> bool:
        """Whether it takes the height that the other parts of its slide leave."""
        return isinstance(self.content, Figure) or (isinstance(self.content, Chart) and self.content.is_comparison)


def text_width(text: str, size: float, *, bold: bool = False) -> float:
    """Return the room that a line needs."""
    return fonts.measure_label(text, size, "semibold" if bold else "regular") * _WIDTH_OVER_INTER


def wrap_text(text: str, size: float, width: float, *, bold: bool = False) -> list[str]:
    """Return the lines of a text. A word that is wider than a line is broken, as the programs do."""
    lines = [""]
    for word in text.split(" "):
        joined = f"{lines[-1]} {word}" if lines[-1] else word
        if text_width(joined, size, bold=bold) <= width:
            lines[-1] = joined
            continue
        if lines[-1]:
            lines.append("")
        for letter in word:
            if lines[-1] and text_width(lines[-1] + letter, size, bold=bold) > width:
                lines.append("")
            lines[-1] += letter
    return lines


def _height_of(lines: int, size: float) -> float:
    return lines * size * LINE_SPACING


def _pieces(text: str, size: float, width: float, *, bold: bool = False) -> Iterator[tuple[str, float]]:
    """Yield a text with its height; a very long one in several pieces."""
    lines = wrap_text(text, size, width, bold=bold)
    if len(lines) <= _MAX_LINES:
        yield text, _height_of(len(lines), size)
        return
    for start in range(0, len(lines), _MAX_LINES):
        piece = lines[start : start + _MAX_LINES]
        yield " ".join(piece), _height_of(len(piece), size)


def measure_part(part: Part, width: float, spacing: Spacing, language: Language) -> Iterator[Box]:
    """Yield the boxes of a part that stands alone in a stack."""
    match part:
        case Heading():
            yield Box(part, width, _height_of(1, HEADING_SIZE), HEADING_SIZE)
        case Paragraph():
            size = FOOTNOTE_SIZE if part.style == "small" else BODY_SIZE
            for text, height in _pieces(part.text, size, width, bold=part.style == "strong"):
                yield Box(Paragraph(text, part.style), width, height, size)
        case NoteBlock():
            yield from _note_boxes(part, width, spacing)
        case KeyFigures():
            yield Box(part, width, _TILE_HEIGHT, _figure_size(part, width))
        case Figure():
            yield Box(part, width, min(_MIN_PICTURE_HEIGHT, width * part.scene.height / part.scene.width))
        case Chart():
            yield Box(part, width, _chart_height(part, width, spacing))
        case Table():
            grid = _grid(part, width, spacing, language)
            yield Box(grid, width, sum(line.height for line in grid.lines))
        case _:
            raise TypeError(f"a slide cannot show {type(part).__name__}")


def _note_boxes(note: NoteBlock, width: float, spacing: Spacing) -> Iterator[Box]:
    size = min(spacing.note_size, HEADING_SIZE) if note.label else spacing.note_size
    inner = width - 2 * BOX_INSET
    label_lines = len(wrap_text(note.label, size, inner, bold=True)) if note.label else 0
    frame = _height_of(label_lines, size) + 2 * (spacing.padding + 2)
    for text, height in _pieces(note.text, size, inner):
        yield Box(NoteBlock(note.tone, note.label, text), width, frame + (height if text else 0), size)


def tile_width(figures: KeyFigures, width: float) -> float:
    """Return the width of each key figure's tile."""
    return (width + TILE_GAP) / len(figures.figures) - TILE_GAP


def _figure_size(figures: KeyFigures, width: float) -> int:
    room = tile_width(figures, width) - 2 * BOX_INSET
    widest = max(text_width(figure.value, 1, bold=True) for figure in figures.figures)
    return next((size for size in _FIGURE_SIZES if widest * size <= room), BODY_SIZE)


def category_width(chart: Chart, width: float) -> float:
    """Return the room for the names to the left of horizontal bars."""
    widest = max(text_width(category, BODY_SIZE) for category in chart.categories)
    return min(widest + 2 * CELL_INSET, width * _MAX_CATEGORY_SHARE)


def _chart_height(chart: Chart, width: float, spacing: Spacing) -> float:
    if chart.is_comparison:
        return _MIN_COLUMNS_HEIGHT
    room = category_width(chart, width) - CELL_INSET
    lines = max(len(wrap_text(category, BODY_SIZE, room)) for category in chart.categories)
    bar = max(_height_of(lines, BODY_SIZE) + 2, _height_of(1, BODY_SIZE) + 2 * spacing.padding)
    return chart_title_height(chart, width) + len(chart.categories) * bar


def chart_title_height(chart: Chart, width: float) -> float:
    """Return the room above a chart's bars."""
    further_lines = len(wrap_text(chart.title, HEADING_SIZE, width, bold=True)) - 1
    return CHART_TITLE_HEIGHT + _height_of(further_lines, HEADING_SIZE)


def is_caption_only(table: Table) -> bool:
    """Return whether the only column title is that of the whole table."""
    return not any(column.title for column in table.columns[1:])


def _grid(table: Table, width: float, spacing: Spacing, language: Language) -> Grid:
    columns = table.columns
    rows = [
        (row, [format_cell(cell, column.kind, language) for cell, column in zip(row.cells, columns, strict=True)])
        for row in table.rows
    ]

    def word_width(index: int) -> float:
        words = (word for _, cells in rows for word in cells[index].split(" "))
        return max((text_width(word, BODY_SIZE, bold=True) for word in words), default=0) + 2 * CELL_INSET

    widths = tuple(plain_widths(table, width, word_width))
    padding = spacing.padding if table.is_ruled else min(spacing.padding, 4)
    lines: list[TableLine] = []
    if any(column.title for column in columns):
        lines.append(_head_line(table, widths))
    for row, cells in rows:
        lines += _body_lines(table, row, cells, widths, padding)
    return Grid(table, widths, tuple(lines))


def _head_line(table: Table, widths: Sequence[float]) -> TableLine:
    titles = tuple(column.title for column in table.columns)
    size = HEADING_SIZE if is_caption_only(table) else BODY_SIZE
    rooms = [sum(widths)] * len(widths) if is_caption_only(table) else widths
    pairs = zip(titles, rooms, strict=True)
    lines = max(len(wrap_text(title, size, room - 2 * CELL_INSET, bold=True)) for title, room in pairs)
    return TableLine(titles, _height_of(lines, size) + 6, is_bold=True, is_head=True)


def _body_lines(
    table: Table, row: Row, cells: Sequence[str], widths: Sequence[float], padding: float
) -> Iterator[TableLine]:
    is_bold = row.role != "body"
    pieces = [
        list(_pieces(cell, BODY_SIZE, width - 2 * CELL_INSET, bold=is_bold or column.strong))
        for cell, width, column in zip(cells, widths, table.columns, strict=True)
    ]
    for index in range(max(map(len, pieces))):
        shown = [cell[index] if index < len(cell) else ("", 0.0) for cell in pieces]
        yield TableLine(tuple(text for text, _ in shown), max(height for _, height in shown) + 2 * padding, is_bold)
