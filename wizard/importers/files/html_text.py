"""Extract tables from HTML, which many programs save as .xls, and from lists in e-mails."""

from __future__ import annotations

import re
from html.parser import HTMLParser

from wizard.checkpoint import with_checkpoints

_NAMED = re.compile(r"[\s>*•·–-]*(?P<name>[^\s:,;][^:,;]{0,60}?)\s*(?::|\s[-–—])\s+(?P<rest>\d.*)")
"""``- DC01: 2 CPU, 8 GB RAM``."""
_PIECE = re.compile(r"(?P<size>\d[\d.,]*(?:\s*[kmgt]i?b\b)?)\s*(?P<what>[^\d\s][^,;]{0,30})?", re.IGNORECASE)
_CELLS = re.compile(r"\t|[;,]\S")
"""Separators that occur in table rows but not in sentences."""
_BETWEEN = re.compile(r"[,;]\s+|\s+(?:und|and)\s+")


def is_page(text: str) -> bool:
    """Whether a text is a web page with a table."""
    return text.lstrip("\ufeff \r\n\t").startswith("<") and "<table" in text.casefold()


class _Page(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.rows: list[list[str]] = []
        self._inside = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "tr":
            self.rows.append([])
        elif tag in ("td", "th") and self.rows:
            self.rows[-1].append("")
            self._inside = True

    def handle_endtag(self, tag: str) -> None:
        self._inside = self._inside and tag not in ("td", "th", "tr", "table")

    def handle_data(self, data: str) -> None:
        if self._inside:
            self.rows[-1][-1] += data


def page_rows(text: str) -> list[list[str]]:
    """Return the rows of all tables of a web page."""
    page = _Page()
    for line in with_checkpoints(text.splitlines(keepends=True)):
        page.feed(line)
    page.close()
    return [[" ".join(cell.split()) for cell in row] for row in page.rows]


def spoken_rows(text: str) -> list[list[str]]:
    """Convert lines that list the same properties for each name to a table with a header; else empty.

    Examples
    --------
    >>> spoken_rows("Our servers:\\n- DC01: 2 CPU, 8 GB RAM\\n- SQL01: 8 CPU, 64 GB RAM")
    [['Name', 'CPU', 'RAM'], ['DC01', '2', '8 GB'], ['SQL01', '8', '64 GB']]
    """
    rows: list[list[str]] = []
    for line in with_checkpoints(text.splitlines()):
        if (named := _NAMED.fullmatch(line.rstrip(" .,;"))) is None:
            if _CELLS.search(line):
                return []
            continue
        pieces = [_PIECE.fullmatch(piece.strip()) for piece in _BETWEEN.split(named["rest"])]
        # “8 GB RAM, 100 GB”: an unlabelled size is the disk size.
        found = [((piece["what"] or "Disk").strip(), piece["size"]) for piece in pieces if piece]
        whats = [what for what, _ in found]
        rows = rows or [["Name", *whats]]
        if len(pieces) < 2 or whats != rows[0][1:] or len(set(whats)) < len(pieces):
            return []  # Lines with differing properties cannot be parsed reliably.
        rows.append([named["name"], *(size for _, size in found)])
    return rows if len(rows) > 2 else []
