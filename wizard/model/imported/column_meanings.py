"""The interpretation of an imported table: its column meanings with reasons, and open questions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import IntEnum
from typing import Final

from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text

REASON_HEADING: Final = Text("its heading")
REASON_CELLS: Final = Text("its cells")
REASON_USER_CHOICE: Final = Text("as you specified")
REASON_SAVED_MAPPING: Final = Text("same as last time")

HEADING_SEPARATOR: Final = " + "
"""Separates several answers for one field, such as disk columns that are summed."""
IGNORED_COLUMN: Final = ""
"""The field of a column that is left out."""
IGNORE_ARGUMENT: Final = "ignore"
"""The name of that field on the command line."""
VM_SHEET: Final = "vm_sheet"
HOST_SHEET: Final = "host_sheet"
IGNORED_SHEET: Final = "ignore_sheet"
EXTRA_DISK_SHEET: Final = "extra_disk_sheet"
"""A sheet of disks that are added to those in the list of VMs."""
DISK_SHEET: Final = "disk_sheet"
"""A sheet of all disks of its VMs, which replace those in the list of VMs."""
SHEET_FIELDS: Final = (VM_SHEET, HOST_SHEET, IGNORED_SHEET, EXTRA_DISK_SHEET, DISK_SHEET)
"""Fields whose answer is the name of a sheet or file instead of a heading."""
ROW_OPTION_FIELDS: Final[Mapping[str, tuple[str, ...]]] = {
    "multiples": ("several", "one"),
    "row_figures": ("together", "each"),
    "memory_sizes": ("corrected", "written"),
    "disk_sizes": ("corrected", "written"),
    "slashes": ("disks", "larger"),
    "host_rows": ("hosts", "vms"),
}
"""Options about single rows, which say nothing about the next list: names such as “10x Web”, odd sizes and hosts."""
OPTION_FIELDS: Final[Mapping[str, tuple[str, ...]]] = {
    "repeats": ("disks", "once", "separate"),
    "commas": ("disks", "number"),
    "retired": ("exclude", "include"),
    "out_of_scope": ("exclude", "include"),
    **ROW_OPTION_FIELDS,
}
"""Fields whose answer is one of these words: for rows with the same name, cells such as 100,700, and unwanted VMs."""
KEEP_ROWS: Final = "keep_rows"
SKIP_ROWS: Final = "skip_rows"
ROW_FIELDS: Final = (KEEP_ROWS, SKIP_ROWS)
"""Fields whose answer names rows of a hand-kept list, such as ``8,9`` or ``Servers:8``."""
MULTI_COLUMN_FIELDS: Final = frozenset(
    {"disk", "used", "networks", "os", "iops", "network_mbps", "description", IGNORED_COLUMN}
)
"""Fields that may span several columns of one table; a machine's disks are summed."""


class ColumnCertainty(IntEnum):
    """The certainty of a column's detected meaning."""

    OPEN = 0
    """The meaning was not recognised, or the user must choose it."""
    LIKELY = 1
    """The column is imported with this meaning, and the guess is reported."""
    CERTAIN = 2


@dataclass(frozen=True, slots=True)
class ColumnMeaning:
    """The detected meaning of one column, and the reason for it."""

    heading: str
    field: str = ""
    """The field, such as ``memory``; empty if the column is ignored."""
    reason: Text | None = None
    sure: ColumnCertainty = ColumnCertainty.OPEN
    unit: str = ""
    """The unit of numbers that are written without one."""


@dataclass(frozen=True, slots=True)
class Choice:
    """One answer to a question."""

    answer: str
    """The value to assign to the field: the heading, followed by a unit if one was asked for."""
    text: Text
    field: str | None = None
    """The field to assign, if it is not that of the question."""


@dataclass(frozen=True, slots=True)
class Question:
    """A question about a field that the table leaves ambiguous."""

    field: str
    text: Text
    choices: tuple[Choice, ...]
    is_blocking: bool = True
    """Whether the import needs the answer. If not, it uses the likely one and notes the doubt in the audit."""

    def field_for(self, choice: Choice) -> str:
        """Return the field that a choice assigns."""
        return self.field if choice.field is None else choice.field

    def map_argument(self, choice: Choice) -> str:
        """Return the argument of ``--map`` that gives a choice."""
        return f"{self.field_for(choice) or IGNORE_ARGUMENT}={choice.answer}"


@dataclass(frozen=True, slots=True)
class SumCompared:
    """A value in a totals row, compared with the actual sum of the rows."""

    row: int
    heading: str
    stated: int
    counted: int

    @property
    def fits(self) -> bool:
        """Whether the two are equal apart from rounding, as in “1.8 TB”."""
        return abs(self.stated - self.counted) * 33 <= max(self.stated, self.counted)

    def describe(self, *, is_size: bool) -> Text:
        """Return both figures."""
        figure = Text("{value:size}") if is_size else Text("{value}")
        return Text(
            "“{heading}”: the totals row shows {stated}, but the rows add up to {counted}",
            heading=self.heading,
            stated=figure.filled(value=self.stated),
            counted=figure.filled(value=self.counted),
        )


@dataclass(frozen=True, slots=True)
class TableInterpretation:
    """The interpretation of one imported table."""

    name: str
    """Name of the sheet or file."""
    columns: tuple[ColumnMeaning, ...]
    first_rows: tuple[tuple[str, ...], ...] = ()
    questions: tuple[Question, ...] = ()
    sums: tuple[SumCompared, ...] = ()
    sum_row: tuple[str, ...] = ()
    """The last totals row, as written in the file."""
    machines: int = 0
    """Number of machines in the table, as far as it is known."""
    is_hand_kept: bool = False
    answered_rows: frozenset[int] = frozenset()
    """The rows that the user has restored or left out."""
    row_figures: str = ""
    """Whether sizes were read for ``each`` VM of a row or for all ``together``; empty if no row has several."""


def cells_as_text(cells: Iterable[object]) -> tuple[str, ...]:
    return tuple(map(cell_as_text, cells))


def cell_as_text(cell: object) -> str:
    """Convert a cell to text; a workbook stores 512 as 512.0, so a whole float loses its decimals."""
    return str(int(cell) if isinstance(cell, float) and cell.is_integer() else cell)


def join_answers(answers: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Combine (field, answer) pairs into the importers' column mapping; of the answers for an option, the last wins.

    Examples
    --------
    >>> join_answers([("disk", "C + D"), ("disk", "C + E"), ("repeats", "once"), ("repeats", "disks")])
    {'disk': 'C + D + E', 'repeats': 'disks'}
    """
    joined: dict[str, str] = {}
    for field, answer in answers:
        if field in joined and field not in OPTION_FIELDS:
            parts = f"{joined[field]}{HEADING_SEPARATOR}{answer}".split(HEADING_SEPARATOR)
            answer = HEADING_SEPARATOR.join(dict.fromkeys(parts))
        joined[field] = answer
    return joined


class OpenQuestions(FileFault):
    """A file that can be imported only after the user has answered some questions."""

    def __init__(self, file: str, tables: tuple[TableInterpretation, ...]) -> None:
        self.tables = tables
        super().__init__(file, [question.text for question in self.questions])

    @property
    def questions(self) -> tuple[Question, ...]:
        """The open questions of all tables."""
        return tuple(question for table in self.tables for question in table.questions)
