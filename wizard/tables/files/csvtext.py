"""Parse CSV text: detect its delimiter, and split it into records."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any
from unicodedata import normalize

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.model.values.encoding import DecodedText, decode
from wizard.model.values.faults import FileFault
from wizard.model.values.progress import report_progress
from wizard.model.values.text import Text
from wizard.tables.files import limits
from wizard.tables.files.html_text import is_html_table, parse_html_rows, parse_prose_rows
from wizard.tables.files.json_text import JSON_START
from wizard.tables.files.proxmox_guests import parse_guests
from wizard.tables.files.proxmox_text import REPORT_MARKER
from wizard.tables.files.record_text import Row, parse_record_blocks
from wizard.tables.files.subscription_secrets import without_secrets

_DELIMITERS = ",;\t"
_LINE_WITH_GAP = re.compile(r"^.*\S {2,}\S.*$", re.MULTILINE)
_MARKUP = re.compile(r"\x1b\[[\d;]*m|```\w*")
"""Terminal colour codes and Markdown code fences."""
_BOX_DRAWING = dict.fromkeys(range(0x2500, 0x2580), "-") | dict.fromkeys(map(ord, "│┃║"), "|")
_UNDERLINE = re.compile(r"^ *-{2,}(?: +-{2,})+ *\r?$", re.MULTILINE)
_SAMPLE_LINES = 60
_COLUMN_GAP = re.compile(r" {2,}")
_WORD = re.compile(r"\S+")
_PIPE_ROW = re.compile(r"^[ \t]*[|│┃║].*[|│┃║][ \t\r]*$", re.MULTILINE)
"""A row of a table drawn as text, such as “| web01 | 4 | 16 |”."""
_SEPARATOR_LINE = re.compile(r"[\s|+:=-]*")
_LINE = re.compile(r"[^\r\n]*(?:\r\n?|\n)|[^\r\n]+")
_SHELL_PROMPT = re.compile(r"\[[\w.-]+@[^\]\n]*\] ?[#$]")
"""Such as “[root@pve1 ~]#”."""
_QUOTED = re.compile(r'"[^"]*"')
_MAX_SHARED_CELLS = 50_000
_PROGRESS_LINES = 250
_SAMPLE_CHARS = 1 << 16
"""Number of characters searched for the delimiter."""


def decode_text(content: bytes) -> str:
    """Return only the text of :func:`decode_list`."""
    return decode_list(content).text


def decode_list(content: bytes, *, allows_json: bool = False) -> DecodedText:
    """Return the text of a list with its encoding.

    The text is normalised to NFC: macOS stores accents as combining characters, which breaks word matching.
    It has no subscription key of Proxmox.
    A web page may be one line of any length. With ``allows_json``, so may JSON.

    Raises
    ------
    FileFault
        If it is binary, or a line is too long.
    """
    try:
        decoded = decode(content)
    except UnicodeError:
        raise FileFault.inside(Text("is neither a workbook nor text: choose an .xlsx or .csv file")) from None
    head = decoded.text[:_SAMPLE_CHARS]
    may_be_minified = is_html_table(head) or (allows_json and JSON_START.search(head) is not None)
    if not may_be_minified:
        _require_short_lines(decoded.text)
    return replace(decoded, text=without_secrets(_MARKUP.sub("", normalize("NFC", decoded.text))))


def describe_code_page(decoded: DecodedText, save_as: str) -> tuple[Text, ...]:
    """Return a note if the code page had to be assumed; ``save_as`` is the file type that avoids this."""
    if decoded.code_page is None:
        return ()
    note = Text(
        "the file is not in Unicode, so the code page {code_page} was assumed: if names look wrong, save it as "
        "“{file_type}” and import it again",
        code_page=decoded.code_page,
        file_type=save_as,
    )
    return (note,)


def _require_short_lines(text: str) -> None:
    """Refuse a line that no table has, because looking for headings and amounts in it would take minutes."""
    start = 0
    while len(text) - start > limits.LINE_CHARACTERS:
        # Jumping to the last line end within reach is much faster than visiting each line of a large file.
        reach = start + limits.LINE_CHARACTERS + 1
        line_end = max(text.rfind("\n", start, reach), text.rfind("\r", start, reach))
        if line_end < 0:
            lines_above = text.count("\n", 0, start) + text.count("\r", 0, start) - text.count("\r\n", 0, start)
            raise _long_line_fault(lines_above + 1)
        start = line_end + 1


def _long_line_fault(number: int) -> FileFault:
    reason = Text(
        "line {number} has more than {limit:character|characters}: export the file again with one row per line",
        number=str(number),
        limit=limits.LINE_CHARACTERS,
    )
    return FileFault.inside(reason)


def decode_head(head: bytes) -> str:
    """Return the text of a file's first bytes, which is empty if the file is binary."""
    try:
        return decode(head).text
    except UnicodeError:
        return ""


def looks_like_html_table(head: str) -> bool:
    """Whether the start of a file belongs to an HTML page with a table."""
    return "<table" in head.lower()


def looks_like_json_or_xml(head: str) -> bool:
    """Whether the start of a file is JSON or XML, possibly after a shell prompt, and not a table."""
    text = head.lstrip()
    if looks_like_html_table(text) or REPORT_MARKER in text:
        return False
    return JSON_START.search(text) is not None or (text.startswith(("{", "[", "<")) and not _SHELL_PROMPT.match(text))


def detect_delimiter(text: str) -> tuple[str, int]:
    """Return the delimiter and the offset of the table, which may follow Excel's ``sep=`` line."""
    first = text[:32].splitlines()[:1]
    if first and len(first[0]) == len("sep=;") and first[0].casefold().startswith("sep="):
        return first[0][-1], text.index(first[0]) + len(first[0])
    counts = dict.fromkeys(_DELIMITERS, 0)
    first_counts: dict[str, int] = {}
    quoted = False
    for char in f"{text[:_SAMPLE_CHARS]}\n":
        if char == '"':
            quoted = not quoted
        elif char in "\r\n" and not quoted:
            if max(counts.values()) > 1:
                break
            # A line with at most one delimiter may be a title containing a comma.
            first_counts = first_counts or (counts if any(counts.values()) else {})
            counts = dict.fromkeys(_DELIMITERS, 0)
        elif char in counts and not quoted:
            counts[char] += 1
    line_counts = counts if any(counts.values()) else first_counts or counts
    char = max(_DELIMITERS, key=lambda char: line_counts[char])
    # A title may have several commas, and the table below it none.
    lines = _QUOTED.sub("", text[:_SAMPLE_CHARS]).splitlines()[:_SAMPLE_LINES]
    lines_containing = {candidate: sum(candidate in line for line in lines) for candidate in f"{_DELIMITERS}|~"}
    most_common = max(lines_containing, key=lines_containing.__getitem__)
    return most_common if lines_containing[most_common] > 2 * lines_containing[char] else char, 0


def is_comma_separated(content: bytes) -> bool:
    """Whether commas separate the cells of a text table, so that an unquoted 2,000 becomes two cells."""
    text = decode_text(content[:_SAMPLE_CHARS])
    if is_html_table(text) or parse_aligned_table(text):
        return False
    return "," in text and detect_delimiter(text)[0] == ","


def parse_csv(content: bytes) -> tuple[Iterator[tuple[int, list[str | int | float | bool]]], tuple[Text, ...]]:
    """Return the numbered records, and notes on what may be misread, as with unbalanced quotes.

    Raises
    ------
    FileFault
        If it is binary, or a field, a row or the table is larger than any real export.
    """
    decoded = decode_list(content)
    records, notes = _split_records(decoded.text)
    for number, record in enumerate(records, 1):
        if len(record) > limits.ROW_CELLS and len(record) - record.count("") > limits.ROW_CELLS:
            reason = Text(
                "row {number} has more than {limit:cell|cells}: export the file again with one row per line",
                number=str(number),
                limit=limits.ROW_CELLS,
            )
            raise FileFault.inside(reason)
    return enumerate(records, 1), (*notes, *describe_code_page(decoded, "CSV UTF-8"))


def _split_records(text: str) -> tuple[list[Row], tuple[Text, ...]]:
    text = text.replace("\u00a0", " ")  # from web pages and e-mails
    if is_html_table(text[:_SAMPLE_CHARS]):
        return _html_records(text), ()
    guests = parse_guests(text)
    if guests.rows:
        return guests.rows, guests.notes
    if records := (
        parse_record_blocks(text)
        or parse_aligned_table(text)
        or [list(row) for row in parse_prose_rows(text[:_SAMPLE_CHARS])]
    ):
        return records, ()
    separator, start = detect_delimiter(text)
    table = quote_ditto_marks(text[start:], separator)
    try:
        records = _read_records(table, separator, strict=True)
        notes: tuple[Text, ...] = ()
    except csv.Error:
        try:
            records = _read_records(table, separator, strict=False)
        except csv.Error as error:
            raise FileFault.inside(Text("cannot be read as a CSV table: export it again")) from error
        notes = (Text("the file has unmatched quotation marks: rows may be missing or merged; export it again"),)
    if text.startswith('"') and _is_single_quoted_column(records):
        return _split_records("\n".join(str(record[0]) if record else "" for record in records))
    # The remainder of a ``sep=`` line is an empty record, so row numbers are right with or without it.
    return records, notes


def quote_ditto_marks(text: str, separator: str) -> str:
    """Escape each quotation mark that was typed as a whole cell, because it would join its row to the next one."""
    signs = (f'{separator}"{separator}', f'{separator}"\n', f'{separator}"\r', f'\n"{separator}')
    if not any(sign in text for sign in signs) and not text.endswith(f'{separator}"'):
        return text
    edge = re.escape(separator)
    # A lone mark, or else a whole quoted cell, so that the end of "old," is not taken for a mark.
    quoted_cell = re.compile(rf'(?<![^{edge}])"(?:(?![^{edge}\r\n])|[^"]*(?:""[^"]*)*")')
    lines = []
    width = 0
    is_in_cell = False
    for match in with_checkpoints(_LINE.finditer(text)):
        line = match[0]
        if not is_in_cell:
            escaped = quoted_cell.sub(lambda cell: '""""' if cell[0] == '"' else cell[0], line)
            separators = _QUOTED.sub("", escaped).count(separator)
            # A quoted cell may begin with a line break. Its closing mark then follows text, or stands alone in a line.
            following = text.find('"', match.end()) if line.count('"') % 2 else -1
            opens_cell = following >= 0 and not _starts_cell(text, following, separator)
            if separators == width and not opens_cell:
                line = escaped
            width = separators or width
        is_in_cell ^= line.count('"') % 2 == 1
        lines.append(line)
    return "".join(lines)


def _starts_cell(text: str, position: int, separator: str) -> bool:
    before = text[position - 1]
    if before in "\r\n":
        return text[position + 1 : position + 2] not in ("", "\r", "\n")
    return before == separator


def _html_records(text: str) -> list[Row]:
    """Return the rows of a web page. They are its lines, wherever its source has line ends."""
    rows = parse_html_rows(text)
    for number, row in enumerate(rows, 1):
        if sum(map(len, row)) > limits.LINE_CHARACTERS:
            raise _long_line_fault(number)
    return [list(row) for row in rows]


def _is_single_quoted_column(records: list[list[str | int | float | bool]]) -> bool:
    """Whether each line is one quoted cell, as after saving in a spreadsheet with another locale."""
    first = str(records[0][0]) if len(records) > 1 and records[0] else ""
    single_column = all(len(record) <= 1 for record in records)
    return single_column and '"' not in first and any(first.count(separator) > 1 for separator in _DELIMITERS)


def parse_aligned_table(text: str) -> list[list[str | int | float | bool]]:
    """Return the records of a table aligned with spaces or pipes; empty if the text is not one.

    Programs and wikis print such tables, and e-mails preserve them. Lines above and below become one-cell records.
    """
    if len(_PIPE_ROW.findall(text[:_SAMPLE_CHARS])) > 1:
        return [_split_pipe_row(line.translate(_BOX_DRAWING)) for line in text.splitlines()]
    if underline := _UNDERLINE.search(text[:_SAMPLE_CHARS]):  # as PowerShell prints
        above = text[: underline.start()].splitlines()
        below = text[underline.end() :].splitlines()
        if above and (cells := _split_fixed_width([above[-1], underline[0].rstrip(), *below[1:]])):
            # The underline joins the words of a heading; it is no row.
            return [list(row) for row in ([[line] for line in above[:-1]] + [cells[0], [], *cells[2:]])]
    first = _LINE_WITH_GAP.search(text[:_SAMPLE_CHARS])
    if first is None or any(separator in first[0] for separator in _DELIMITERS):
        return []
    lines = text.splitlines()
    in_table = [_LINE_WITH_GAP.match(line) is not None for line in lines]
    begin = in_table.index(True)
    end = next((index for index in range(begin, len(lines)) if not in_table[index]), len(lines))
    if end - begin < 2:
        return []
    table = lines[begin:end]
    words = [line.split() for line in table]
    # A name wider than its column shifts the rest of its line.
    split_cells = (
        words if len({len(line) for line in words}) == 1 else [_COLUMN_GAP.split(line.strip()) for line in table]
    )
    cells = _split_fixed_width(table) or split_cells
    return [
        list(row) for row in ([[line.strip()] for line in lines[:begin]] + cells + [[line] for line in lines[end:]])
    ]


def _split_pipe_row(line: str) -> list[str | int | float | bool]:
    """Return the cells of a pipe-delimited line; a separator line has none."""
    if _SEPARATOR_LINE.fullmatch(line):
        return []
    return [
        cell.strip().replace("**", "").strip("`")
        for cell in line.strip().removeprefix("|").removesuffix("|").split("|")
    ]


def _split_fixed_width(lines: list[str]) -> list[list[str]]:
    """Split lines at columns that are blank throughout and precede a heading; empty if cells would merge."""
    width = max(map(len, lines))
    occupied = bytearray(width)
    for line in with_checkpoints(lines):
        for word in _WORD.finditer(line):
            occupied[word.start() : word.end()] = b"x" * (word.end() - word.start())
    starts = [
        match.start() for match in re.finditer(rb"x+", occupied) if _has_heading(lines[0], match.start(), match.end())
    ]
    rows = [
        [line[start:end].strip() for start, end in zip(starts, [*starts[1:], width], strict=True)] for line in lines
    ]
    return [] if any(_COLUMN_GAP.search(cell) for row in rows for cell in row) or len(starts) < 2 else rows


def _has_heading(heading: str, start: int, end: int) -> bool:
    return bool(heading[start:end].strip())


def _lines_with_progress(text: str) -> Iterator[str]:
    """Yield the lines with their endings, without holding a second copy of the text."""
    for number, line in enumerate(_LINE.finditer(text)):
        if number % _PROGRESS_LINES == 0:
            report_progress(line.start() / len(text))
            checkpoint()
        yield line[0]


def _read_records(text: str, separator: str, *, strict: bool) -> list[list[str | int | float | bool]]:
    reader = csv.reader(_lines_with_progress(text), delimiter=separator, strict=strict)
    records: list[list[str | int | float | bool]] = []
    known: dict[str, Any] = {}
    cells = 0
    for record in reader:
        # Cells that repeat, such as a maker or a quantity, share one string; the slice has no spare capacity.
        share = known.setdefault if len(known) < _MAX_SHARED_CELLS else known.get
        records.append([share(field, field) for field in map(str.strip, record)][:])
        cells += len(record)
        if cells > limits.CSV_CELLS:
            raise FileFault.inside(Text("has more than {n:cell|cells}: split the table", n=limits.CSV_CELLS))
    return records
