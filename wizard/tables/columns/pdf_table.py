"""Rebuild the table of items from the positioned text of a PDF. Its headings give the columns; rules are not needed."""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from statistics import median_low
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.values.days import parse_dates
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.amounts import is_money, parse_amount, parse_quantity, without_currency
from wizard.tables.columns.headings import QUOTE_PATTERNS
from wizard.tables.columns.pdf_rows import TableLine, join_lines
from wizard.tables.columns.price_columns import is_item_header
from wizard.tables.files.pdf_text import Phrase
from wizard.tables.files.tables import Cell, RawTable, build_table, read_pdf_pages

_Line = list[Phrase]
_WORD = re.compile(r"[^\W\d]{3}")
_PAGE_NUMBER = re.compile(r"\b(?:page|seite):? \d", re.IGNORECASE)
_MIN_COLUMNS = 3
_MAX_COLUMNS = 30
_HEADING_PITCH = 1.5
"""The lines of a wrapped heading are at most this many font sizes apart."""
_MARGIN_LINES = 6
"""The most lines of a letterhead or a footer."""


class _Section(NamedTuple):
    """A row of headings and the lines up to the next one."""

    headings: _Line
    lines: list[_Line]

    @property
    def header(self) -> tuple[str, ...]:
        return _texts(self.headings)


def read_pdf_table(path: Path) -> RawTable:
    """Return the table with the most figures, over all its pages. All other text becomes its surroundings.

    A file without such a table has surroundings only.

    Raises
    ------
    FileFault
        If the file cannot be read, or is a scan.
    """
    pages = [_group_lines(phrases) for phrases in read_pdf_pages(path)]
    if not any(pages):
        raise FileFault(path.name, [Text("is a scan or has no text: ask for the original, or type the server in")])
    body = list(_body_lines(pages))
    in_body = set(map(_texts, body))
    margins = tuple(" ".join(_texts(line)) for page in pages for line in page if _texts(line) not in in_body)
    sections = _split_sections(body)
    figures = Counter[tuple[str, ...]]()
    for section in sections[1:]:
        if any(parse_amount(phrase.text) for line in section.lines for phrase in line):
            figures[section.header] += sum(map(_is_item, section.lines))
    if not figures.total():
        return RawTable(path.stem, (), (), surroundings=tuple(map(_texts, body)), margins=margins)
    header = max(figures, key=figures.__getitem__)
    lines: list[TableLine] = []
    outside: list[_Line] = []
    for section in with_checkpoints(sections):
        if section.header != header:
            outside += _with_labels_beside(section.lines)
            continue
        inside = []
        for line in section.lines:
            end = _table_end(line, section.headings)
            inside.append(line[:end])
            outside.append(line[end:])
        lines += _split_cells(section.headings, list(filter(None, inside)))
    table = build_table(path.stem, enumerate([list[Cell](header), *join_lines(lines, header)], start=1))
    unread = [other for other, count in figures.items() if count and other != header]
    note = Text("Only the longest table of the PDF is read, and not the one with these headings: {headings}.")
    notes = tuple(note.filled(headings=", ".join(other)[:200]) for other in unread)
    surroundings = tuple(_texts(line) for line in outside if line)
    return replace(table, notes=(*notes, *table.notes), surroundings=surroundings, margins=margins)


def _texts(line: _Line) -> tuple[str, ...]:
    return tuple(phrase.text for phrase in line)


def _is_figure(phrase: Phrase) -> bool:
    return parse_amount(phrase.text.rstrip("%")) is not None or parse_quantity(phrase.text) is not None


def _is_item(line: _Line) -> bool:
    return len(line) >= _MIN_COLUMNS and any(map(_is_figure, line))


def _group_lines(phrases: Sequence[Phrase]) -> list[_Line]:
    lines: list[_Line] = []
    for phrase in sorted(phrases, key=lambda phrase: phrase.baseline):
        if not lines or phrase.baseline - lines[-1][0].baseline > phrase.size / 3:
            lines.append([])
        lines[-1].append(phrase)
    return list(map(_from_left_to_right, lines))


def _from_left_to_right(line: _Line) -> _Line:
    """Sort phrases, and join those that touch: a file may write the digits of one number at different times."""
    joined: _Line = []
    for phrase in sorted(line, key=lambda phrase: phrase.left):
        if joined and abs(phrase.left - joined[-1].right) < phrase.size / 20:
            joined[-1] = joined[-1]._replace(text=joined[-1].text + phrase.text, right=phrase.right)
        else:
            joined.append(phrase)
    return joined


def _body_lines(pages: Sequence[list[_Line]]) -> Iterator[_Line]:
    """Yield the lines without the letterhead and the footer that every page repeats; the first letterhead stays."""

    def place(line: _Line) -> tuple[int, str]:
        without_page_number = re.sub(r"\b\d\d?\b", "", " ".join(_texts(line)))
        return round(line[0].baseline), without_page_number

    def margin_length(lines: Sequence[_Line]) -> int:
        for index, line in enumerate(lines[:_MARGIN_LINES]):
            is_repeated = places[place(line)] >= max(2, len(pages) - 1)
            if not is_repeated or is_money(line[-1].text) or is_item_header(_texts(line)):
                return index
        return 0

    places = Counter(place(line) for page in pages for line in page)
    for number, page in enumerate(pages):
        if page and _PAGE_NUMBER.search(" ".join(_texts(page[-1]))):
            page = page[:-1]
        start = margin_length(page) if number else 0
        yield from page[start : len(page) - margin_length(page[::-1])]


def _split_sections(lines: Sequence[_Line]) -> list[_Section]:
    """Return the text above the first headings, and then a section for each row of headings."""
    sections = [_Section([], [])]
    end = 0
    for index, line in enumerate(with_checkpoints(lines)):
        if index < end:
            continue
        headings: _Line = []
        end = index
        for below in lines[index : index + _MARGIN_LINES]:
            if (merged := _merge_headings(headings, below)) is None:
                break
            headings = merged
            end += 1
        if len(headings) >= _MIN_COLUMNS and is_item_header(_texts(headings)):
            sections.append(_Section(headings, []))
        else:
            sections[-1].lines.append(line)
            end = index
    return sections


def _merge_headings(headings: _Line, line: _Line) -> _Line | None:
    """Return headings with their next line; None if the line cannot be that."""
    if len(line) > _MAX_COLUMNS or any(map(_is_figure, line)):
        return None
    if not headings:
        return line
    pitch = line[0].baseline - max(heading.baseline for heading in headings)
    if not 0 < pitch < _HEADING_PITCH * line[0].size or re.search(r"\d|[-=_]{4}", "".join(_texts(line))):
        return None
    # A title above or below the headings stands alone on the left; the headings that wrap are those of prices.
    for title, others in ((headings, line), (line, headings)):
        if len(title) == 1 and title[0].left < (others[0].left + others[-1].right) / 2:
            return None
    merged = list(headings)
    for phrase in line:
        above = [heading for heading in merged if heading.left < phrase.right and phrase.left < heading.right]
        if len(above) > 1:
            return None
        for heading in above:
            merged.remove(heading)
            text = f"{heading.text} {phrase.text}"
            phrase = phrase._replace(
                text=text, left=min(heading.left, phrase.left), right=max(heading.right, phrase.right)
            )
        merged.append(phrase)
    return sorted(merged, key=lambda heading: heading.left)


def _table_end(line: _Line, headings: _Line) -> int:
    """Return the number of phrases before a box to the right of the table, which begins with a label."""
    for index, phrase in enumerate(line):
        if phrase.left > headings[-1].right and _WORD.search(without_currency(phrase.text)):
            return index
    return len(line)


def _with_labels_beside(lines: Sequence[_Line]) -> list[_Line]:
    """Turn a line of labels above a line of values, such as net, tax and gross, into a line for each pair."""
    result: list[_Line] = []
    for line in lines:
        labels = result[-1] if result else []
        if _are_labels_of(labels, line):
            result.pop()
            for label, value in zip(labels, line, strict=True):
                result.append([label, value._replace(left=line[-1].left, right=line[-1].right)])
        else:
            result.append(line)
    return result


def _are_labels_of(labels: _Line, values: _Line) -> bool:
    if len(labels) != len(values) or len(labels) < 2:
        return False
    if not all(_WORD.search(label.text) and not _is_figure(label) for label in labels):
        return False
    if all(map(_is_figure, values)):
        return True
    pairs = zip(_texts(labels), _texts(values), strict=True)
    return any(QUOTE_PATTERNS["validity"].search(label) and parse_dates(value) for label, value in pairs)


def _column_borders(headings: _Line, lines: Sequence[_Line]) -> list[float]:
    """Return the place between each two headings that cuts the fewest cells.

    Of equal places the rightmost is taken: spreadsheets set a heading on the left and its numbers on the right.
    """
    last_item = max((index for index, line in enumerate(lines) if sum(map(_is_figure, line)) > 1), default=len(lines))
    cells = [phrase for line in lines[: last_item + 1] if _is_item(line) for phrase in line]
    descriptions = [phrase.left for phrase in cells if len(_WORD.findall(phrase.text)) > 2 and " " in phrase.text]
    text_start = median_low(descriptions or [headings[0].left])
    starts = sorted(phrase.left for phrase in cells)
    ends = sorted(phrase.right for phrase in cells)
    borders = []
    for before, after in pairwise(headings):
        # A short description may end before its centred heading begins.
        limit = text_start if before.right < text_start < after.left else after.left
        places = [limit, *(start for start in reversed(starts) if before.right < start < limit)]
        borders.append(min(places, key=lambda place: bisect_left(starts, place) - bisect_right(ends, place)))
    return borders


def _split_cells(headings: _Line, lines: Sequence[_Line]) -> Iterator[TableLine]:
    lines = [line for line in lines if any(map(str.isalnum, "".join(_texts(line))))]  # without typed rules
    lines = _with_labels_beside(lines)
    borders = _column_borders(headings, lines)
    for line in lines:
        cells = [""] * len(headings)
        for phrase in line:
            middle = (phrase.left + phrase.right) / 2
            # A text may run on below the next columns.
            place = middle if _is_figure(phrase) else min(middle, phrase.left + phrase.size)
            column = bisect_right(borders, place)
            cells[column] = f"{cells[column]}\t{phrase.text}".strip()
        yield TableLine(cells, line[0].baseline, line[0].size)
