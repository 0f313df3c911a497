"""What a table from elsewhere was taken for: its columns with the reasons, and what has to be asked."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import IntEnum
from typing import Final

from wizard.model.faults import FileFault
from wizard.model.text import Text

BY_HEADING: Final = Text("its heading")
BY_CELLS: Final = Text("its cells")
AS_SAID: Final = Text("as you specified")
AS_BEFORE: Final = Text("same as last time")


class Sureness(IntEnum):
    """How sure the meaning of a column is."""

    OPEN = 0
    """It means nothing that is known, or the person has to say."""
    LIKELY = 1
    """It is read so, and said."""
    CERTAIN = 2


@dataclass(frozen=True, slots=True)
class ColumnMeaning:
    """One column: what it was taken for, and why."""

    heading: str
    field: str = ""
    """Such as ``memory``; empty where the column is not read."""
    reason: Text | None = None
    sure: Sureness = Sureness.OPEN
    unit: str = ""
    """Of its bare numbers."""


@dataclass(frozen=True, slots=True)
class Choice:
    """One answer to a question."""

    answer: str
    """The heading, with a unit behind it where that was asked: what is given for the field."""
    text: Text


@dataclass(frozen=True, slots=True)
class Question:
    """What the table leaves open about a field."""

    field: str
    text: Text
    choices: tuple[Choice, ...]


@dataclass(frozen=True, slots=True)
class SumCompared:
    """A figure in a row of sums, and what the rows add up to."""

    row: int
    heading: str
    stated: int
    counted: int

    @property
    def fits(self) -> bool:
        """Whether they are equal but for rounding, as in “1.8 TB”."""
        return abs(self.stated - self.counted) * 33 <= max(self.stated, self.counted)


@dataclass(frozen=True, slots=True)
class Understood:
    """One table."""

    name: str
    """Of the sheet or file."""
    columns: tuple[ColumnMeaning, ...]
    first_rows: tuple[tuple[str, ...], ...] = ()
    questions: tuple[Question, ...] = ()
    sums: tuple[SumCompared, ...] = ()
    sum_row: tuple[str, ...] = ()
    """The last row of sums, as it is written."""
    machines: int = 0
    """How many it lists, as far as that is known."""


def as_written(cells: Iterable[object]) -> tuple[str, ...]:
    """Return a row as people write it: a workbook has no other number than 512.0."""
    return tuple(str(int(cell) if isinstance(cell, float) and cell.is_integer() else cell) for cell in cells)


class OpenQuestions(FileFault):
    """A file can be read as soon as somebody answers what it leaves open."""

    def __init__(self, file: str, tables: tuple[Understood, ...]) -> None:
        self.tables = tables
        super().__init__(file, [question.text for question in self.questions])

    @property
    def questions(self) -> tuple[Question, ...]:
        """All that has to be answered."""
        return tuple(question for table in self.tables for question in table.questions)
