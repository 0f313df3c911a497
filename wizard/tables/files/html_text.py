"""Extract tables from HTML, which many programs save as .xls, and from lists in e-mails."""

from __future__ import annotations

import re
from html.parser import HTMLParser

from wizard.checkpoint import with_checkpoints

_NAMED_ITEM = re.compile(r"[\s>*•·–-]*(?P<name>[^\s:,;][^:,;]{0,60}?)\s*(?::|\s[-–—])\s+(?P<rest>\d.*)")
"""``- DC01: 2 CPU, 8 GB RAM``."""
_QUANTITY = re.compile(r"(?P<size>\d[\d.,]*(?:\s*[kmgt]i?b\b)?)\s*(?P<what>[^\d\s][^,;]{0,30})?", re.IGNORECASE)
"""The size and what it measures in “8 GB RAM” or “2 CPU”."""
_CELL_SEPARATOR = re.compile(r"\t|[;,]\S")
"""Separators that occur in table rows but not in sentences."""
_LIST_SEPARATOR = re.compile(r"[,;]\s+|\s+(?:und|and)\s+")


def is_html_table(text: str) -> bool:
    """Whether a text is a web page with a table."""
    return text.lstrip("\ufeff \r\n\t").startswith("<") and "<table" in text.casefold()


class _HtmlTableParser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.rows: list[list[str]] = []
        self._in_cell = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "tr":
            self.rows.append([])
        elif tag in ("td", "th") and self.rows:
            self.rows[-1].append("")
            self._in_cell = True

    def handle_endtag(self, tag: str) -> None:
        self._in_cell = self._in_cell and tag not in ("td", "th", "tr", "table")

    def handle_data(self, data: str) -> None:
        if self._in_cell:
            self.rows[-1][-1] += data


def parse_html_rows(text: str) -> list[list[str]]:
    """Return the rows of all tables of a web page."""
    parser = _HtmlTableParser()
    for line in with_checkpoints(text.splitlines(keepends=True)):
        parser.feed(line)
    parser.close()
    return [[" ".join(cell.split()) for cell in row] for row in parser.rows]


def parse_prose_rows(text: str) -> list[list[str]]:
    """Convert lines that list the same properties for each name to a table with a header; else empty.

    Examples
    --------
    >>> parse_prose_rows("Our servers:\\n- DC01: 2 CPU, 8 GB RAM\\n- SQL01: 8 CPU, 64 GB RAM")
    [['Name', 'CPU', 'RAM'], ['DC01', '2', '8 GB'], ['SQL01', '8', '64 GB']]
    """
    rows: list[list[str]] = []
    for line in with_checkpoints(text.splitlines()):
        if (named := _NAMED_ITEM.fullmatch(line.rstrip(" .,;"))) is None:
            if _CELL_SEPARATOR.search(line):
                return []
            continue
        quantities = [_QUANTITY.fullmatch(item.strip()) for item in _LIST_SEPARATOR.split(named["rest"])]
        # “8 GB RAM, 100 GB”: an unlabelled size is the disk size.
        properties = [((quantity["what"] or "Disk").strip(), quantity["size"]) for quantity in quantities if quantity]
        labels = [label for label, _ in properties]
        rows = rows or [["Name", *labels]]
        if len(quantities) < 2 or labels != rows[0][1:] or len(set(labels)) < len(quantities):
            return []  # Lines with differing properties cannot be parsed reliably.
        rows.append([named["name"], *(size for _, size in properties)])
    return rows if len(rows) > 2 else []
