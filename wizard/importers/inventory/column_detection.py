"""Detect the fields of a machine list's columns from user overrides, headings and cell content.

An uncertain mapping becomes a multiple-choice question. The strongest evidence wins, not the first column.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Final

from wizard.importers.columns.amounts import SizeParser, infer_unit, is_unknown, unitless_numbers
from wizard.importers.columns.cells import normalise_heading, parse_bool
from wizard.importers.columns.headings import (
    CORE_HEADINGS,
    DISK_HEADINGS,
    GUEST_HEADINGS,
    HEADING_KEYWORDS,
    IGNORED_HEADINGS,
    POWER_STATES,
    heading_variants,
    match_headings,
    split_unit,
)
from wizard.importers.columns.rows import has_letter_header, is_total_row
from wizard.importers.files.tables import Cell, RawTable
from wizard.model.numerals import parse_quantities
from wizard.model.text import Text
from wizard.model.understood import (
    REASON_CELLS,
    REASON_HEADING,
    REASON_USER_CHOICE,
    Choice,
    ColumnCertainty,
    ColumnMeaning,
    Question,
    SumCompared,
    TableInterpretation,
    cells_as_text,
)

HeadingVocabulary = Mapping[str, Sequence[str]]
SIZE_FIELDS: Final = frozenset({"memory", "disk", "used", "provisioned", "most_memory", "memory_used"})
COUNT_FIELDS: Final = frozenset({"vcpus", "count", "sockets", "cores_per_socket", "cores"})
FIELD_LABELS: Final[Mapping[str, Text]] = {
    "name": Text("name"),
    "vcpus": Text("vCPUs"),
    "memory": Text("memory"),
    "disk": Text("disk"),
    "used": Text("used space"),
    "power": Text("power state"),
    "count": Text("number of VMs"),
}
"""Display labels of the fields that the user may be asked about."""
_SIZING_FIELDS: Final = ("vcpus", "memory", "disk")
"""The resources that every machine has."""
HEADING_SEPARATOR: Final = " + "
"""Separates several headings of one field, such as disk columns that are summed."""
_SAMPLE_ROWS: Final = 200
_PREVIEW_ROWS: Final = 5
_WORD: Final = re.compile(r"[^\W\d_]+|%")
_LETTER: Final = re.compile(r"[^\W\d_]")
_DRIVE_HEADING: Final = re.compile(
    r"(?:(?:laufwerk|drive) [c-z]\b|[c-z]:\\?):?\s*(?:in |[\[(])?(?:[mgt]i?b)?[\])]?", re.IGNORECASE
)
_MULTIPLIER: Final = re.compile(r"\s*(\d{1,4})\s*(?:[x×*]\s*(\d{1,3})?|stk\.?|stück|pcs\.?|vms?)\s*", re.IGNORECASE)
_DISK_NUMBER: Final = re.compile(r"\d+|(?<=\s)[a-z]:?(?=\s*(?:[\[(].*)?$)", re.IGNORECASE)


@dataclass
class ColumnDetection:
    """The state of column detection for one table."""

    table: RawTable
    assignments: dict[int, ColumnMeaning] = field(default_factory=dict)
    samples: dict[int, list[Cell]] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)

    def sample_cells(self, column: int) -> list[Cell]:
        """Return the first cells of a column, skipping empty and unknown ones."""
        if column not in self.samples:
            rows = (cells[column] for _, cells in self.table.rows[:_SAMPLE_ROWS] if column < len(cells))
            self.samples[column] = [_int_if_whole(cell) for cell in rows if not is_unknown(cell)]
        return self.samples[column]

    def columns_for(self, name: str) -> list[int]:
        """Return the indices of the columns assigned to a field."""
        return [column for column, meaning in self.assignments.items() if meaning.field == name]

    def may_have_field(self, name: str) -> bool:
        """Whether a field has a column or an open question about one."""
        return bool(self.columns_for(name)) or any(question.field == name for question in self.questions)

    def assign(self, column: int, name: str, reason: Text, confidence: ColumnCertainty, unit: str = "") -> None:
        """Assign a field to a column."""
        self.assignments[column] = ColumnMeaning(self.table.header[column].strip(), name, reason, confidence, unit)

    def accepts_field(self, name: str, column: int) -> bool:
        """Whether most cells of a column are valid for a field; an empty column suits any field but the name."""
        cells = self.sample_cells(column)
        if name == "name":
            parser = SizeParser(cells, "")  # “1.5 TB” has letters, too
            if None not in map(parse_bool, cells) and not _all_distinct(cells):
                return False  # “VM: yes” is a flag, not a name
            return any(
                isinstance(cell, str) and _LETTER.search(cell) and parser.parse_bytes(cell) is None for cell in cells
            )
        parse: Callable[[Cell], object]
        if name in SIZE_FIELDS:
            parse = SizeParser(cells, infer_unit("disk", unitless_numbers(cells)) or "GB").parse_bytes
        elif name in COUNT_FIELDS:
            parse = parse_count
        elif name == "power":
            parse = is_power_state
        else:
            return True
        return sum(parse(cell) not in (None, False) for cell in cells) * 2 >= len(cells)


def parse_count(cell: Cell) -> int | None:
    """Parse a whole count, optionally followed by “vCPU”."""
    if isinstance(cell, bool):
        return None
    if isinstance(cell, int | float):
        return int(cell) if 0 <= cell <= 1 << 16 and cell == int(cell) else None  # infinity is not a count
    if times := _MULTIPLIER.fullmatch(cell):
        return parse_count(int(times[1]) * int(times[2] or 1))
    values = parse_quantities(cell, "vCPU")
    return int(values[-1]) if values and values[-1].denominator == 1 and 0 <= values[-1] <= 1 << 16 else None


def is_power_state(cell: Cell) -> bool:
    """Whether a cell holds a power state."""
    return isinstance(cell, bool) or normalise_heading(str(cell)) in POWER_STATES


def detect_columns(
    table: RawTable, overrides: Mapping[str, str], vocabularies: Sequence[HeadingVocabulary] = (GUEST_HEADINGS,)
) -> ColumnDetection:
    """Detect the fields of a list's columns, by default for a list of machines.

    Parameters
    ----------
    table
        The list, starting at its header row.
    overrides
        The user's mapping from field to heading. A heading may be followed by a unit, and several may be joined by
        :data:`HEADING_SEPARATOR`. A column mapped to the empty field name is ignored.
    vocabularies
        Known headings by field, most reliable first; later vocabularies apply to the remaining columns.
    """
    columns = ColumnDetection(table)
    _apply_overrides(columns, overrides)
    for vocabulary in vocabularies:
        _assign_by_heading(columns, vocabulary)
    if GUEST_HEADINGS in vocabularies:
        _assign_by_content(columns)
    _assign_extra_disks(columns)
    _flag_ambiguous_cores(columns)
    _assign_by_keyword(columns)
    _assign_name_column(columns)
    _assign_units(columns)
    return columns


def has_known_heading(headings: Sequence[str], vocabulary: HeadingVocabulary) -> bool:
    """Whether any of the headings is recognised."""
    return any(match_headings(headings, vocabulary)) or any(
        _has_keyword(text, name) for text in headings for name in HEADING_KEYWORDS
    )


def summarise_detection(
    columns: ColumnDetection, sums: Sequence[SumCompared] = (), machines: int = 0
) -> TableInterpretation:
    """Return the detection result as a value for display."""
    header, rows = columns.table.header, columns.table.rows
    meanings_by_column = tuple(
        columns.assignments.get(column, ColumnMeaning(text.strip())) for column, text in enumerate(header)
    )
    first_rows = tuple(
        cells_as_text(cells) for cells in islice((cells for _, cells in rows if not is_total_row(cells)), _PREVIEW_ROWS)
    )
    total_row = next((cells_as_text(cells) for number, cells in rows if sums and number == sums[-1].row), ())
    return TableInterpretation(
        columns.table.name, meanings_by_column, first_rows, tuple(columns.questions), tuple(sums), total_row, machines
    )


def _int_if_whole(cell: Cell) -> Cell:
    """Convert a whole float to ``int``: a workbook stores 512 as 512.0."""
    return int(cell) if isinstance(cell, float) and cell.is_integer() else cell


def _apply_overrides(columns: ColumnDetection, overrides: Mapping[str, str]) -> None:
    for name, headings in overrides.items():
        if not _apply_override(columns, name, headings):
            for heading in headings.split(HEADING_SEPARATOR):
                _apply_override(columns, name, heading)


def _apply_override(columns: ColumnDetection, name: str, override: str) -> bool:
    for form, unit in heading_variants(override):
        for column, heading in enumerate(columns.table.header):
            if column not in columns.assignments and normalise_heading(heading) == form:
                columns.assign(
                    column, name, REASON_USER_CHOICE, ColumnCertainty.CERTAIN, unit or split_unit(override).unit
                )
                return True
    return False


def _assign_by_heading(columns: ColumnDetection, vocabulary: HeadingVocabulary) -> None:
    taken = {meaning.field for meaning in columns.assignments.values()}
    vocabulary = {name: known_headings for name, known_headings in vocabulary.items() if name not in taken}
    headings = ["" if column in columns.assignments else text for column, text in enumerate(columns.table.header)]
    for column, meaning in enumerate(match_headings(headings, vocabulary, columns.accepts_field)):
        if meaning is not None:
            columns.assign(column, meaning.field, REASON_HEADING, ColumnCertainty.CERTAIN, meaning.unit)
    for column, meaning in enumerate(match_headings(headings, vocabulary)):
        unfit = (
            meaning is not None
            and meaning.field in _SIZING_FIELDS
            and not columns.columns_for(meaning.field)
            and columns.sample_cells(column)
        )
        if meaning is not None and unfit and column not in columns.assignments:
            columns.assign(
                column,
                "",
                Text("its cells contain no {what}", what=FIELD_LABELS[meaning.field]),
                ColumnCertainty.LIKELY,
            )


def _assign_by_content(columns: ColumnDetection) -> None:
    """Assign the columns of a headerless table by content. Identifying the vCPUs determines the rest."""
    if not has_letter_header(columns.table):
        return
    free = [
        column
        for column in range(len(columns.table.header))
        if column not in columns.assignments and columns.sample_cells(column)
    ]
    with_units = [column for column in free if any(map(_has_unit, columns.sample_cells(column)))]
    integral = [column for column in free if column not in with_units and columns.accepts_field("vcpus", column)]
    if integral and not columns.columns_for("vcpus"):
        if len(integral) > 1 or not (with_units or columns.columns_for("memory")):
            _add_column_question(columns, "vcpus", integral)
            return
        columns.assign(integral[0], "vcpus", REASON_CELLS, ColumnCertainty.LIKELY)
    rest = [column for column in free if column not in columns.assignments and columns.accepts_field("disk", column)]
    unassigned = [name for name in ("memory", "disk") if not columns.columns_for(name)]
    if len(rest) == len(unassigned) == 2 and (smaller := _smaller_column(columns, *rest)) is not None:
        rest.sort(key=lambda column: column != smaller)
        for column, name in zip(rest, unassigned, strict=True):
            columns.assign(column, name, REASON_CELLS, ColumnCertainty.LIKELY)
    elif rest:
        for name in unassigned:
            _add_column_question(columns, name, rest)


def _smaller_column(columns: ColumnDetection, first: int, second: int) -> int | None:
    """Return the column with the smaller size in every row, if any: memory never exceeds disk size."""
    first_parser, second_parser = (SizeParser(columns.sample_cells(column), "GB") for column in (first, second))
    comparisons = {
        size < other_size
        for _, cells in columns.table.rows[:_SAMPLE_ROWS]
        if max(first, second) < len(cells)
        and (size := first_parser.parse_bytes(cells[first])) is not None
        and (other_size := second_parser.parse_bytes(cells[second])) is not None
        and size != other_size
    }
    return None if len(comparisons) != 1 else first if comparisons.pop() else second


def _has_unit(cell: Cell) -> bool:
    return isinstance(cell, str) and not unitless_numbers([cell]) and SizeParser([], "").parse_bytes(cell) is not None


def _assign_extra_disks(columns: ColumnDetection) -> None:
    """Assign columns such as “Disk 1” and “Disk 2”, or “SSD” and “HDD”, to the disk field to be summed."""
    header, taken = columns.table.header, columns.columns_for("disk")
    extra = [
        column
        for column, text in enumerate(header)
        if column not in columns.assignments and _is_disk_heading(text) and columns.accepts_field("disk", column)
    ]
    # “Disk” is the first disk next to “Disk 2”, but the total next to “Disk 1”.
    if taken and extra and not _is_disk_heading(header[taken[0]]) and "2" not in header[extra[0]]:
        return
    for column in extra:
        columns.assign(
            column,
            "disk",
            Text("one of several disks"),
            ColumnCertainty.CERTAIN,
            split_unit(_DISK_NUMBER.sub("", header[column])).unit,
        )


def _is_disk_heading(heading: str) -> bool:
    stem = split_unit(_DISK_NUMBER.sub("", heading)).stem
    return bool(
        stem in DISK_HEADINGS
        or _DRIVE_HEADING.fullmatch(heading)
        or (stem in GUEST_HEADINGS["disk"] and _DISK_NUMBER.search(heading))
    )


def _flag_ambiguous_cores(columns: ColumnDetection) -> None:
    """Flag the vCPU column for review if both cores and processors are listed: cores may be per socket."""
    header = [normalise_heading(text) for text in columns.table.header]
    cores = [column for column, text in enumerate(header) if text in CORE_HEADINGS and columns.sample_cells(column)]
    multi_socket = any(
        (parse_count(cell) or 1) > 1
        for column in columns.columns_for("sockets")
        for cell in columns.sample_cells(column)
    )
    for column in columns.columns_for("vcpus"):
        if not cores or columns.assignments[column].reason == REASON_USER_CHOICE:
            continue
        if column in cores and multi_socket:
            columns.assign(column, "vcpus", Text("may be per socket"), ColumnCertainty.LIKELY)
        elif header[column].startswith(("cpu", "pro")) and cores[0] not in columns.assignments:
            columns.assign(column, "vcpus", Text("may be the socket count"), ColumnCertainty.LIKELY)


def _assign_by_keyword(columns: ColumnDetection) -> None:
    """Assign unmatched fields by a keyword in a longer heading; ask the user if several columns match."""
    for name in _SIZING_FIELDS:
        if columns.columns_for(name):
            continue
        candidates = [
            column
            for column, heading in enumerate(columns.table.header)
            if column not in columns.assignments and _has_keyword(heading, name) and columns.accepts_field(name, column)
        ]
        if len(candidates) > 1:
            _add_column_question(columns, name, candidates)
        elif candidates:
            unit = split_unit(columns.table.header[candidates[0]]).unit
            columns.assign(candidates[0], name, Text("keyword in the heading"), ColumnCertainty.LIKELY, unit)


def _has_keyword(heading: str, name: str) -> bool:
    words = set(_WORD.findall(heading.casefold()))
    return (
        normalise_heading(heading) not in IGNORED_HEADINGS
        and bool(words & HEADING_KEYWORDS[name])
        and not words & HEADING_KEYWORDS["not"]
    )


def _assign_name_column(columns: ColumnDetection) -> None:
    """Find the name column by its unique values when no heading identifies it."""
    if columns.columns_for("name") or not any(columns.may_have_field(name) for name in _SIZING_FIELDS):
        return
    free = [
        column
        for column in range(len(columns.table.header))
        if column not in columns.assignments or columns.assignments[column].field == "host"
    ]
    unique = [column for column in free if columns.sample_cells(column) and _all_distinct(columns.sample_cells(column))]
    texts = [column for column in unique if columns.accepts_field("name", column)]
    # Machine names may be plain numbers.
    named = [column for column in texts or unique if _is_name_heading(columns.table.header[column])]
    candidates = named or (texts if has_letter_header(columns.table) else [])
    if len(candidates) == 1:
        columns.assign(candidates[0], "name", Text("unique in every row"), ColumnCertainty.LIKELY)
    elif texts:
        _add_column_question(columns, "name", texts)


def _is_name_heading(heading: str) -> bool:
    return _has_keyword(heading, "name") or any(form in GUEST_HEADINGS["name"] for form, _ in heading_variants(heading))


def _all_distinct(cells: Sequence[Cell]) -> bool:
    return len({str(cell).casefold() for cell in cells}) == len(cells)


def _add_column_question(columns: ColumnDetection, name: str, candidates: Sequence[int]) -> None:
    choices = tuple(
        Choice(
            heading,
            Text("{heading} ({cells})", heading=heading, cells=", ".join(map(str, columns.sample_cells(column)[:3]))),
        )
        for column in candidates
        if (heading := columns.table.header[column].strip())
    )
    question = Text("which column contains the {what} of a VM?", what=FIELD_LABELS[name])
    columns.questions.append(Question(name, question, choices))


def _assign_units(columns: ColumnDetection) -> None:
    """Infer the unit of unitless numbers, or ask the user if it is ambiguous."""
    for column, meaning in list(columns.assignments.items()):
        if meaning.field not in SIZE_FIELDS or meaning.unit:
            continue
        unit = infer_unit(
            "memory" if meaning.field == "memory" else "disk", unitless_numbers(columns.sample_cells(column))
        )
        if unit is not None:
            columns.assignments[column] = replace(meaning, unit=unit)
            continue
        if meaning.field == "memory_used":  # sizing uses it only on request
            continue
        columns.questions.append(build_unit_question(meaning.field, meaning.heading, columns.sample_cells(column)))


def build_unit_question(name: str, heading: str, cells: Sequence[Cell]) -> Question:
    """Build the question that asks for the unit of a column's unitless numbers."""
    units = ("GB", "MB") if name == "memory" else ("GB", "TB", "MB")
    question = Text(
        "“{heading}”: what unit are values such as {cells} in?", heading=heading, cells=", ".join(map(str, cells[:3]))
    )
    return Question(name, question, tuple(Choice(f"{heading} {unit}", Text("{unit}", unit=unit)) for unit in units))
