"""The interpretation of an imported table: its column meanings with reasons, and open questions."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import IntEnum
from typing import Final

from wizard.model.faults import FileFault
from wizard.model.text import Text

REASON_HEADING: Final = Text("its heading")
REASON_CELLS: Final = Text("its cells")
REASON_USER_CHOICE: Final = Text("as you specified")
REASON_SAVED_MAPPING: Final = Text("same as last time")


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


@dataclass(frozen=True, slots=True)
class Question:
    """A question about a field that the table leaves ambiguous."""

    field: str
    text: Text
    choices: tuple[Choice, ...]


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


def cells_as_text(cells: Iterable[object]) -> tuple[str, ...]:
    """Convert cells to text; a workbook stores 512 as 512.0, so whole floats lose their decimals."""
    return tuple(str(int(cell) if isinstance(cell, float) and cell.is_integer() else cell) for cell in cells)


class OpenQuestions(FileFault):
    """A file that can be imported only after the user has answered some questions."""

    def __init__(self, file: str, tables: tuple[TableInterpretation, ...]) -> None:
        self.tables = tables
        super().__init__(file, [question.text for question in self.questions])

    @property
    def questions(self) -> tuple[Question, ...]:
        """The open questions of all tables."""
        return tuple(question for table in self.tables for question in table.questions)


Sureness = ColumnCertainty  # the name in 0.1.0

Understood = TableInterpretation  # the name in 0.1.0
