"""Parsing and formatting of tables as clipboard text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final

from wizard.importers.files.csvtext import aligned

_CELL: Final = re.compile(r'"((?:[^"]|"")*)"(?=[\t\n]|$)|([^\t\n]*)')
"""One tab-separated cell, quoted if it has a tab or line break. Unquoted cells may contain quotes."""


def cells_of(text: str) -> list[tuple[str, ...]]:
    """Split clipboard text from a spreadsheet into rows of cells, skipping empty lines.

    Examples
    --------
    >>> cells_of('19" rack\\t"two\\nlines"\\r\\n\\r\\nb\\t"a ""b"" c"')
    [('19" rack', 'two\\nlines'), ('b', 'a "b" c')]
    """
    text = text.replace("\r\n", "\n").replace("\r", "\n")
    between = {line.count(";") for line in text.strip().split("\n")}
    if "\t" not in text and len(between) == 1 < text.strip().count("\n") + 1 and between != {0}:
        # Semicolon-separated CSV, as written by German Excel.
        text = text.replace(";", "\t")
    if "\t" not in text and (records := aligned(text)):
        lines = [[str(cell) for cell in record] for record in records]
    elif '"' not in text:
        lines = [line.split("\t") for line in text.split("\n")]
    else:
        lines = [[]]
        at = 0
        while at <= len(text):
            found = _CELL.match(text, at)
            assert found is not None  # the pattern also matches an empty cell
            lines[-1].append(found[2] if found[1] is None else found[1].replace('""', '"'))
            at = found.end() + 1
            if text[found.end() : at] == "\n":
                lines.append([])
    return [tuple(cells) for cells in lines if any(cell.strip() for cell in cells)]


def text_of(lines: Iterable[Sequence[str]]) -> str:
    """Format rows as tab-separated text for spreadsheets; the inverse of :func:`parse_clipboard_table`."""
    return "\n".join("\t".join(map(_quoted, cells)) for cells in lines)


def _quoted(cell: str) -> str:
    if cell.startswith('"') or "\t" in cell or "\n" in cell:
        return '"' + cell.replace('"', '""') + '"'
    return cell
