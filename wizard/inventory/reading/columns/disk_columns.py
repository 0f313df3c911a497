"""Find the several disks of a machine: in further columns, or listed in one cell."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final, Literal

from wizard.inventory.reading.columns.detected_columns import SAMPLE_ROWS, ColumnDetection
from wizard.model.imported.column_meanings import Choice, ColumnCertainty, Question
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tables.columns.byte_sizes import SizeParser, bytes_per_unit
from wizard.tables.columns.headings import DISK_HEADINGS, GUEST_HEADINGS, HEADING_KEYWORDS, heading_words, split_unit
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.remarks import find_size
from wizard.tables.files.tables import Cell

_DRIVE_HEADING: Final = re.compile(
    r"(?:(?:laufwerk|drive) [c-z]\b|[c-z]:\\?):?\s*(?:in |[\[(])?(?:[mgt]i?b)?[\])]?", re.IGNORECASE
)
"""A heading that names a Windows drive, such as “C:”, “D: (GB)” or “Laufwerk E in GB”."""
_DISK_NUMBER: Final = re.compile(r"\d+|(?<=\s)[a-z]:?(?=\s*(?:[\[(].*)?$)", re.IGNORECASE)
"""The number or letter that tells disks apart, as in “Disk 2” or “Disk D: (GB)”."""
_JOINED_NUMBERS: Final = re.compile(r"(\d[\d.]{0,19}(?:[, ]\d[\d.]{0,19})+) ?(?:[GT]i?B)?")
"""Numbers joined by commas or spaces, such as “100,700” or “50 100 200 GB”."""
_MIN_DISK: Final = 10
"""A smaller number beside a comma is a count of thousands or a fraction, not a disk."""
_MAX_USUAL_THOUSANDS: Final = 30
"""From this many thousand GB on, two disks are more likely than one."""
_MIN_DIGITS_IN_BYTES: Final = 10
_DIGITS_PER_THOUSAND: Final = 3
_ONE_OF_SEVERAL: Final = Text("it is added to the other disks in every row")
_Reading = Literal["number", "disks", "either"]


def assign_extra_disks(columns: ColumnDetection) -> None:
    """Assign columns such as “Disk 1” and “Disk 2”, or “SSD” and “HDD”, to the disk field to be summed."""
    taken = columns.columns_for("disk")
    if taken:
        _assign_repeated_headings(columns, taken[0])
    extra = [
        column
        for column in columns.free_columns()
        if _is_disk_heading(columns.heading(column)) and columns.accepts_named_field("disk", column)
    ]
    if not extra or (not taken and columns.columns_for("provisioned")):
        return
    if taken and not _is_disk_heading(columns.heading(taken[0])) and not _is_first_disk(columns, taken[0], extra):
        if columns.is_mapped_by_user("disk"):
            return
        extra = [column for column in extra if _is_additional(columns.heading(column))]
    for column in extra:
        unit = split_unit(_DISK_NUMBER.sub("", columns.heading(column))).unit
        columns.assign(column, "disk", _ONE_OF_SEVERAL, ColumnCertainty.CERTAIN, unit)


def assign_disks_beside_system_disk(columns: ColumnDetection) -> None:
    """Add the disks and shares that a hand-kept list has beside a system disk; each gets a mark."""
    if columns.has_fixed_layout or columns.tool_headings or columns.columns_for("provisioned"):
        return
    taken = columns.columns_for("disk")
    if columns.is_mapped_by_user("disk") or not all(_names_one_disk(columns.heading(column)) for column in taken):
        return  # A plain “Disk” or “Storage” may be the total.
    # “OS” may head sizes instead of the names of systems.
    misread = [] if columns.is_mapped_by_user("os") else columns.columns_for("os")
    added = [column for column in (*misread, *columns.free_columns()) if _holds_one_disk(columns, column)]
    disks = [*taken, *added]
    if not any(is_system_disk(columns.heading(column)) for column in disks):
        return
    sizes = {column: sample_sizes(columns, column) for column in disks}
    totals = [sum(row) for row in zip(*sizes.values(), strict=True)]
    for column in sorted(added):
        is_sum_of_others = len(disks) > 2 and [2 * size for size in sizes[column]] == totals
        if not is_sum_of_others:
            unit = split_unit(columns.heading(column)).unit
            columns.assign(column, "disk", _ONE_OF_SEVERAL, ColumnCertainty.LIKELY, unit)


def is_system_disk(heading: str) -> bool:
    """Return whether the heading of a disk column names the system's disk."""
    return bool(heading_words(heading) & HEADING_KEYWORDS["system"])


def states_sizes(columns: ColumnDetection, column: int) -> bool:
    """Return whether a cell of a column mentions GB or TB, so that “Disks” does not count them."""
    return any(find_size(str(cell)) for cell in columns.sample_cells(column))


def _names_one_disk(heading: str) -> bool:
    return (
        _is_disk_heading(heading)
        or is_system_disk(heading)
        or bool(heading_words(heading) & HEADING_KEYWORDS["content"])
    )


def _holds_one_disk(columns: ColumnDetection, column: int) -> bool:
    heading = columns.heading(column)
    words = heading_words(heading)
    is_volume = any(word.endswith(tuple(HEADING_KEYWORDS["volume"])) for word in words)
    if is_volume:
        words -= HEADING_KEYWORDS["doubtful"] - {"growth", "wachstum", "zuwachs"}
    if any(words & HEADING_KEYWORDS[kind] for kind in ("unrelated", "memory", "vcpus", "total", "counts")):
        return False
    if not (is_volume or _names_one_disk(heading)) or not columns.sample_cells(column):
        return False
    if columns.has_size_unit(column):
        return columns.accepts_named_field("disk", column)
    # Without a unit, “OS” may hold 2019 and “Shares” a count.
    is_named = bool(words & HEADING_KEYWORDS["disk"]) or (is_volume and _names_one_disk(heading))
    is_named = is_named or words <= HEADING_KEYWORDS["content"] or heading[1:2] == ":"
    has_sizes = max(columns.sample_numbers(column), default=0) > _MIN_DISK and columns.accepts_field("disk", column)
    return is_named and (has_sizes or states_sizes(columns, column))


def _assign_repeated_headings(columns: ColumnDetection, first: int) -> None:
    """Assign the columns with the same heading as the first disk column, unless they only repeat its cells."""
    for column in columns.free_columns():
        is_repeated = columns.heading(column) == columns.heading(first) and columns.accepts_field("disk", column)
        if is_repeated and columns.column_cells(column) != columns.column_cells(first):
            columns.assign(column, "disk", _ONE_OF_SEVERAL, ColumnCertainty.LIKELY, columns.assignments[first].unit)


def _is_first_disk(columns: ColumnDetection, first: int, extra: Sequence[int]) -> bool:
    """Whether a column such as “Disk” is one disk, not the total: it precedes “Disk 2”, or another is larger."""
    if "2" in columns.heading(extra[0]):
        return True
    if columns.is_mapped_by_user("disk") or columns.has_fixed_layout:
        return False
    others = [sample_sizes(columns, column) for column in extra]
    return any(0 < size < max(rest) for size, *rest in zip(sample_sizes(columns, first), *others, strict=True))


def sample_sizes(columns: ColumnDetection, column: int) -> list[Number]:
    """Return the bytes in the first rows of a column, 0 if unknown; numbers without any unit count as GB."""
    meaning = columns.assignments.get(column)
    unit = (meaning and meaning.unit) or split_unit(columns.heading(column)).unit or "GB"
    parser = SizeParser(
        columns.sample_cells(column),
        unit,
        lists_disks=column in columns.disk_lists,
        skips_remarks=not columns.tool_headings,
    )
    rows = columns.table.rows[:SAMPLE_ROWS]
    return [(parser.parse_bytes(cells[column]) or 0) if column < len(cells) else 0 for _, cells in rows]


def _is_disk_heading(heading: str) -> bool:
    stem = split_unit(_DISK_NUMBER.sub("", heading)).stem
    return bool(
        stem in DISK_HEADINGS
        or _DRIVE_HEADING.fullmatch(heading)
        or (stem in GUEST_HEADINGS["disk"] and _DISK_NUMBER.search(heading))
        or _is_additional(heading)
    )


def _is_additional(heading: str) -> bool:
    words = heading_words(heading)
    return bool(words & HEADING_KEYWORDS["additional"] and words & HEADING_KEYWORDS["disk"]) and not words & (
        HEADING_KEYWORDS["unrelated"] | HEADING_KEYWORDS["counts"]
    )


def detect_disk_lists(columns: ColumnDetection, answer: str | None) -> None:
    """Decide for each disk column whether “100,700” is two disks or one number; ask if the cells do not tell."""
    for column, meaning in columns.assignments.items():
        if meaning.field != "disk" and (meaning.field != "used" or columns.tool_headings):
            continue
        cells = columns.sample_cells(column)
        joined = [match[1] for cell in cells if isinstance(cell, str) and (match := _JOINED_NUMBERS.fullmatch(cell))]
        if not joined or answer == "number":
            continue
        reading = "disks" if answer else _read_column(joined, cells, meaning.unit)
        if reading == "disks":
            columns.disk_lists.add(column)
        elif reading == "either":
            text = Text("“{heading}”: is {cell} several disks or one number?", heading=meaning.heading, cell=joined[0])
            choices = (Choice("disks", Text("Several disks")), Choice("number", Text("One number")))
            columns.questions.append(Question("commas", text, choices))


def _read_column(joined: Sequence[str], cells: Sequence[Cell], unit: str) -> _Reading:
    """Return how a column's joined numbers must be read, judging by all of them."""
    parts = [re.split("[, ]", text) for text in joined]
    for numbers in parts:
        if any(number.startswith("0") for number in numbers):
            return "number"
    if any(not parse_numbers(text) for text in joined):
        return "disks"
    if any(map(_is_one_number, parts)):
        return "number"
    has_plain_cells = len(joined) < len(cells)
    is_in_gb = has_plain_cells
    if unit:
        is_in_gb = (bytes_per_unit(unit) or 0) >= GIB
    has_fixed_decimals = not has_plain_cells and len({len(numbers[-1]) for numbers in parts}) == 1
    readings = {_read_cell(numbers, is_in_gb=is_in_gb, has_fixed_decimals=has_fixed_decimals) for numbers in parts}
    if "disks" in readings:
        return "disks"
    return "either" if "either" in readings else "number"


def _is_one_number(numbers: Sequence[str]) -> bool:
    """Whether the parts of a cell are unlikely disk sizes, as in “1,200”, “23,47” and “20,123456789”."""
    first = numbers[0]
    last = numbers[-1]
    if not "".join(numbers).isdigit() or int(first) < _MIN_DISK or int(last) < _MIN_DISK:
        return True
    # Disk sizes are usually multiples of 10 or 16 GB, so “23,47” is one number with two decimals.
    if len(last) == 2:
        is_usual_size = int(last) % 10 == 0 or int(last) % 16 == 0
        return not is_usual_size
    # Far more digits after the comma than before it are a long fraction.
    return len(last) > len(first) + _DIGITS_PER_THOUSAND


def _read_cell(numbers: Sequence[str], *, is_in_gb: bool, has_fixed_decimals: bool) -> _Reading:
    first = numbers[0]
    last = numbers[-1]
    if min(map(len, numbers)) >= _MIN_DIGITS_IN_BYTES:
        return "disks"
    if len(last) == _DIGITS_PER_THOUSAND and len(first) <= len(last):  # may be thousands
        if not is_in_gb:
            return "number"
        if len(numbers) > 2:
            return "disks"
        return "either" if int(first) >= _MAX_USUAL_THOUSANDS else "number"
    # Only a format with a fixed number of decimals writes a zero at the end of a fraction.
    if last.endswith("0"):
        if len(last) > 2:
            return "disks"
        if not has_fixed_decimals:
            return "either"
    # “50,1024” may be a fraction, but its second part is also a round disk size.
    is_binary_size = len(last) == 4 and int(last) % 512 == 0
    return "either" if is_binary_size else "number"
