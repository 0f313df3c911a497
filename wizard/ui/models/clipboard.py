"""Parsing and formatting of tables as clipboard text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final

from wizard.tables.files.csvtext import parse_aligned_table, quote_ditto_marks
from wizard.tables.files.subscription_secrets import without_secrets

_CELL_PATTERN: Final = re.compile(r'"((?:[^"]|"")*)"(?=[\t\n]|$)|([^\t\n]*)')
"""One tab-separated cell, quoted if it has a tab or line break. Unquoted cells may contain quotes."""


def parse_clipboard_table(text: str) -> list[tuple[str, ...]]:
    """Split clipboard text from a spreadsheet into rows of cells, skipping empty lines.

    Examples
    --------
    >>> parse_clipboard_table('19" rack\\t"two\\nlines"\\r\\n\\r\\nb\\t"a ""b"" c"')
    [('19" rack', 'two\\nlines'), ('b', 'a "b" c')]
    """
    text = without_secrets(text).replace("\r\n", "\n").replace("\r", "\n")
    semicolon_counts = {line.count(";") for line in text.strip().split("\n")}
    if "\t" not in text and len(semicolon_counts) == 1 < text.strip().count("\n") + 1 and semicolon_counts != {0}:
        # Semicolon-separated CSV, as written by German Excel.
        text = text.replace(";", "\t")
    if "\t" not in text and (records := parse_aligned_table(text)):
        lines = [[str(cell) for cell in record] for record in records]
    else:
        lines = _split_cells(quote_ditto_marks(text, "\t"))
    return [tuple(cells) for cells in lines if any(cell.strip() for cell in cells)]


def parse_clipboard_cells(text: str) -> list[list[str]]:
    """Split copied cells into rows. An empty line stays, so that the cells below it keep their rows.

    Examples
    --------
    >>> parse_clipboard_cells("1 200,50\\r\\n\\r\\n80\\r\\n")
    [['1 200,50'], [''], ['80']]
    """
    return _split_cells(without_secrets(text).replace("\r\n", "\n").replace("\r", "\n").rstrip("\n"))


def _split_cells(text: str) -> list[list[str]]:
    if '"' not in text:
        return [line.split("\t") for line in text.split("\n")]
    lines: list[list[str]] = [[]]
    position = 0
    while position <= len(text):
        match = _CELL_PATTERN.match(text, position)
        assert match is not None  # the pattern also matches an empty cell
        lines[-1].append(match[2] if match[1] is None else match[1].replace('""', '"'))
        position = match.end() + 1
        if text[match.end() : position] == "\n":
            lines.append([])
    return lines


def format_clipboard_table(lines: Iterable[Sequence[str]]) -> str:
    """Format rows as tab-separated text for spreadsheets; the inverse of :func:`parse_clipboard_table`."""
    return "\n".join("\t".join(map(_quote_cell, cells)) for cells in lines)


def _quote_cell(cell: str) -> str:
    if cell.startswith('"') or "\t" in cell or "\n" in cell:
        return '"' + cell.replace('"', '""') + '"'
    return cell
