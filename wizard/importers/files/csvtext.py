"""Parse CSV text: detect its encoding and delimiter, and split it into records."""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator
from unicodedata import normalize

from wizard.checkpoint import with_checkpoints
from wizard.importers.files import limits
from wizard.importers.files.html_text import is_page, page_rows, spoken_rows
from wizard.importers.files.json_text import BEGINNING
from wizard.model.faults import FileFault
from wizard.model.progress import counted
from wizard.model.text import Text

_BOMS = ((b"\xef\xbb\xbf", "utf-8-sig"), (b"\xff\xfe", "utf-16"), (b"\xfe\xff", "utf-16"))
_DELIMITERS = ",;\t"
_BINARY_SAMPLE = 4096
_GAP = re.compile(r"^.*\S {2,}\S.*$", re.MULTILINE)
_NO_TEXT = re.compile(r"\x1b\[[\d;]*m|```\w*")
"""Terminal colour codes and Markdown code fences."""
_DRAWN = dict.fromkeys(range(0x2500, 0x2580), "-") | dict.fromkeys(map(ord, "│┃║"), "|")
_UNDERLINE = re.compile(r"^ *-{2,}(?: +-{2,})+ *\r?$", re.MULTILINE)
_LINES = 60
_GAPS = re.compile(r" {2,}")
_WORD = re.compile(r"\S+")
_BARS = re.compile(r"^[ \t]*[|│┃║].*[|│┃║][ \t\r]*$", re.MULTILINE)
_RULE = re.compile(r"[\s|+:=-]*")
_HEAD = 1 << 16
"""Number of characters searched for the delimiter."""


def decode(content: bytes) -> str:
    """Decode by the byte order mark, else as UTF-8, else as Windows-1252.

    The text is normalised to NFC: macOS stores accents as combining characters, which breaks word matching.

    Raises
    ------
    FileFault
        If it is binary.
    """
    return _NO_TEXT.sub("", normalize("NFC", _decode(content)))


def _decode(content: bytes) -> str:
    for mark, encoding in _BOMS:
        if content.startswith(mark):
            return content.decode(encoding, errors="replace")
    if b"\x00" in content[:_BINARY_SAMPLE]:
        raise FileFault.inside(Text("is neither a workbook nor text: choose an .xlsx or .csv file"))
    try:
        return content.decode("utf-8")
    except UnicodeDecodeError:
        return content.decode("cp1252", errors="replace")


def is_page_of(head: bytes) -> bool:
    """Whether the first bytes of a file belong to an HTML page with a table."""
    return b"<table" in head.replace(b"\0", b"").lower()


def is_document(head: bytes) -> bool:
    """Whether the first bytes are JSON or XML, possibly after a shell prompt, and not a table."""
    # Skip the byte order mark and the zero bytes of UTF-16, which PowerShell uses for redirected output.
    text = head.replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n").decode("latin-1")
    return not is_page_of(head) and (text.startswith(("{", "[", "<")) or BEGINNING.search(text) is not None)


def delimiter(text: str) -> tuple[str, int]:
    """Return the delimiter and the offset of the table, which may follow Excel's ``sep=`` line."""
    first = text[:32].splitlines()[:1]
    if first and len(first[0]) == len("sep=;") and first[0].casefold().startswith("sep="):
        return first[0][-1], text.index(first[0]) + len(first[0])
    counts = dict.fromkeys(_DELIMITERS, 0)
    first_counts: dict[str, int] = {}
    quoted = False
    for sign in f"{text[:_HEAD]}\n":
        if sign == '"':
            quoted = not quoted
        elif sign in "\r\n" and not quoted:
            if max(counts.values()) > 1:
                break
            # A line with at most one delimiter may be a title containing a comma.
            first_counts = first_counts or (counts if any(counts.values()) else {})
            counts = dict.fromkeys(_DELIMITERS, 0)
        elif sign in counts and not quoted:
            counts[sign] += 1
    found = counts if any(counts.values()) else first_counts or counts
    sign = max(_DELIMITERS, key=lambda sign: found[sign])
    # A title may have several commas, and the table below it none.
    lines = re.sub(r'"[^"]*"', "", text[:_HEAD]).splitlines()[:_LINES]
    divided = {one: sum(one in line for line in lines) for one in f"{_DELIMITERS}|"}
    most = max(divided, key=divided.__getitem__)
    return most if divided[most] > 2 * divided[sign] else sign, 0


def parse(content: bytes) -> tuple[Iterator[tuple[int, list[str | int | float | bool]]], Text | None]:
    """Return the numbered records, and a note if the file has unbalanced quotes.

    Raises
    ------
    FileFault
        If it is binary, or a field or the table is larger than any real export.
    """
    text = decode(content).replace("\u00a0", " ")  # from web pages and e-mails
    if is_page(text[:_HEAD]):
        return enumerate([list[str | int | float | bool](row) for row in page_rows(text)], 1), None
    if records := aligned(text) or [list(row) for row in spoken_rows(text[:_HEAD])]:
        return enumerate(records, 1), None
    sign, start = delimiter(text)
    try:
        records = _records(text[start:], sign, strict=True)
        note = None
    except csv.Error:
        try:
            records = _records(text[start:], sign, strict=False)
        except csv.Error as error:
            raise FileFault.inside(Text("cannot be read as a CSV table ({detail})", detail=str(error))) from error
        note = Text("the file has unmatched quotation marks: rows may be missing or merged; export it again")
    if text.startswith('"') and _in_one_column(records):
        return parse("\n".join(str(record[0]) if record else "" for record in records).encode(errors="replace"))
    # The remainder of a ``sep=`` line is an empty record, so row numbers are right with or without it.
    return enumerate(records, 1), note


def _in_one_column(records: list[list[str | int | float | bool]]) -> bool:
    """Whether each line is one quoted cell, as after saving in a spreadsheet with another locale."""
    first = str(records[0][0]) if len(records) > 1 and records[0] else ""
    alone = all(len(record) <= 1 for record in records)
    return alone and '"' not in first and any(first.count(sign) > 1 for sign in _DELIMITERS)


def aligned(text: str) -> list[list[str | int | float | bool]]:
    """Return the records of a table aligned with spaces or pipes; empty if the text is not one.

    Programs and wikis print such tables, and e-mails preserve them. Lines above and below become one-cell records.
    """
    if len(_BARS.findall(text[:_HEAD])) > 1:
        return [_barred(line.translate(_DRAWN)) for line in text.splitlines()]
    if under := _UNDERLINE.search(text[:_HEAD]):  # as PowerShell prints
        above, below = text[: under.start()].splitlines(), text[under.end() :].splitlines()
        if above and (cells := _between_rivers([above[-1], *below])):
            return [list(row) for row in ([[line] for line in above[:-1]] + cells)]
    first = _GAP.search(text[:_HEAD])
    if first is None or any(sign in first[0] for sign in _DELIMITERS):
        return []
    lines = text.splitlines()
    inside = [_GAP.match(line) is not None for line in lines]
    begin = inside.index(True)
    end = next((number for number in range(begin, len(lines)) if not inside[number]), len(lines))
    if end - begin < 2:
        return []
    table = lines[begin:end]
    words = [line.split() for line in table]
    # A name wider than its column shifts the rest of its line.
    whole = words if len({len(line) for line in words}) == 1 else [_GAPS.split(line.strip()) for line in table]
    cells = _between_rivers(table) or whole
    return [list(row) for row in ([[line.strip()] for line in lines[:begin]] + cells + [[one] for one in lines[end:]])]


def _barred(line: str) -> list[str | int | float | bool]:
    """Return the cells of a pipe-delimited line; a separator line has none."""
    if _RULE.fullmatch(line):
        return []
    return [cell.strip() for cell in line.strip().removeprefix("|").removesuffix("|").split("|")]


def _between_rivers(lines: list[str]) -> list[list[str]]:
    """Split lines at columns that are blank throughout and precede a heading; empty if cells would merge."""
    width = max(map(len, lines))
    written = bytearray(width)
    for line in with_checkpoints(lines):
        for word in _WORD.finditer(line):
            written[word.start() : word.end()] = b"x" * (word.end() - word.start())
    starts = [match.start() for match in re.finditer(rb"x+", written) if _begins(lines[0], match.start(), match.end())]
    rows = [[line[at:to].strip() for at, to in zip(starts, [*starts[1:], width], strict=True)] for line in lines]
    return [] if any(_GAPS.search(cell) for row in rows for cell in row) or len(starts) < 2 else rows


def _begins(heading: str, start: int, end: int) -> bool:
    return bool(heading[start:end].strip())


def _records(text: str, sign: str, *, strict: bool) -> list[list[str | int | float | bool]]:
    reader = csv.reader(counted(io.StringIO(text, newline="").readlines()), delimiter=sign, strict=strict)
    records: list[list[str | int | float | bool]] = []
    cells = 0
    for record in reader:
        records.append([field.strip() for field in record])
        cells += len(record)
        if cells > limits.CSV_CELLS:
            raise csv.Error(f"more than {limits.CSV_CELLS} cells")
    return records
