"""Column mapping for user-supplied machine lists: detected fields, open questions and saved answers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from wizard.model.inventory import Inventory
from wizard.model.mappings import MachineMapping
from wizard.model.text import Language
from wizard.model.understood import Choice, ColumnCertainty, ColumnMeaning, OpenQuestions, Question, TableInterpretation
from wizard.persistence.settings import read_settings, update_settings

InventoryReader = Callable[[Sequence[Path], Language, Mapping[str, str]], Inventory]
ListReader = Callable[[Mapping[str, str]], Inventory]
"""Imports one list, given a column mapping of field to heading."""
ColumnAnswers = Mapping[str, tuple[str, str]]
"""The user's column mapping: heading without unit to (field, heading with unit)."""
_MULTI_COLUMN_FIELDS = frozenset({"disk", "used", ""})
"""Fields that may span several columns; a machine's disks are summed."""


@dataclass(frozen=True)
class MachineList:
    """A machine list from files or the clipboard, as parsed with the current column mapping."""

    name: str
    """The file names; empty for a pasted table."""
    read: ListReader
    tables: tuple[TableInterpretation, ...]
    inventory: Inventory | None = None
    """None while an unanswered question blocks the import."""
    column_answers: ColumnAnswers = field(default_factory=dict)

    @property
    def open_questions(self) -> tuple[Question, ...]:
        """The open questions; an answered question is not repeated, even if the answer looks implausible."""
        answers = set() if self.inventory is None else {answer for _, answer in self.column_answers.values()}
        questions = [question for table in self.tables for question in table.questions]
        return tuple(question for question in questions if not answers & {choice.answer for choice in question.choices})

    @property
    def machine_count(self) -> int:
        """The number of machines found so far."""
        return sum(table.machines for table in self.tables) if self.inventory is None else self.inventory.totals.guests

    @property
    def is_certain(self) -> bool:
        """Whether the list can be imported without review."""
        guessed = any(is_guessed_column(column) for table in self.tables for column in table.columns)
        return (
            not self.open_questions and not guessed and all(total.fits for table in self.tables for total in table.sums)
        )

    @property
    def headings_by_field(self) -> dict[str, str]:
        """The user's column mapping in the importers' format: headings by field."""
        return _headings_by_field(self.column_answers)

    def reread(self, answers: ColumnAnswers) -> MachineList:
        """Parse the list again with a new column mapping.

        Raises
        ------
        FileFault
            If the list cannot be read with this mapping.
        """
        return _read_list(self.name, self.read, answers)

    def has_question_about(self, column: ColumnMeaning) -> bool:
        """Return whether an open question concerns the column."""
        answers = {_heading_key(choice.answer) for question in self.open_questions for choice in question.choices}
        return _heading_key(column.heading) in answers

    def assign_column(self, heading: str, name: str, unit: str = "") -> ColumnAnswers:
        """Return the column mapping with ``heading`` assigned to the field ``name``; an empty name ignores it."""
        return self._with_answer(name, f"{heading} {unit}".strip())

    def choose_answer(self, question: Question, choice: Choice) -> ColumnAnswers:
        """Return the column mapping with the answer to a question added."""
        return self._with_answer(question.field, choice.answer)

    def _with_answer(self, name: str, answer: str) -> ColumnAnswers:
        others = {
            key: (other, heading)
            for key, (other, heading) in self.column_answers.items()
            if name in _MULTI_COLUMN_FIELDS or other != name
        }
        return {**others, _heading_key(answer): (name, answer)}

    def save_mapping(self) -> None:
        """Save the column mapping in the settings, including guessed columns, which the user has now reviewed.

        Raises
        ------
        SaveFault
            If it could not be written.
        """
        for table in self.tables:
            guessed = {
                _heading_key(column.heading): (column.field, f"{column.heading} {column.unit}".strip())
                for column in table.columns
                if is_guessed_column(column)
            }
            if table.columns and (known := {**guessed, **self.column_answers}):
                mapping = MachineMapping(headings=_table_headings(table), columns=_headings_by_field(known))
                update_settings(lambda settings, mapping=mapping: settings.with_mapping(mapping))  # type: ignore[misc]


def is_guessed_column(column: ColumnMeaning) -> bool:
    """Return whether a column's field was guessed, rather than taken from its heading or from the user."""
    return bool(column.field) and column.sure < ColumnCertainty.CERTAIN


def read_machine_list(name: str, read: ListReader) -> MachineList:
    """Read a list, applying the mapping saved for the last list with the same headings.

    Raises
    ------
    FileFault
        If it cannot be used.
    """
    machine_list = _read_list(name, read, {})
    saved = _saved_answers(machine_list.tables)
    return machine_list.reread(saved) if saved else machine_list


def _read_list(name: str, read: ListReader, answers: ColumnAnswers) -> MachineList:
    try:
        inventory = read(_headings_by_field(answers))
    except OpenQuestions as error:
        return MachineList(name, read, error.tables, None, answers)
    return MachineList(name, read, inventory.tables, inventory, answers)


def _saved_answers(tables: Sequence[TableInterpretation]) -> ColumnAnswers:
    saved = {mapping.headings: mapping.columns for mapping in read_settings().machine_lists}
    return {
        _heading_key(answer): (name, answer)
        for table in tables
        for name, answers in saved.get(_table_headings(table), {}).items()
        for answer in answers.split(_heading_separator())
    }


def _table_headings(table: TableInterpretation) -> tuple[str, ...]:
    return tuple(column.heading for column in table.columns)


def _headings_by_field(answers: ColumnAnswers) -> dict[str, str]:
    """Convert a column mapping to the importers' format: headings by field."""
    headings: dict[str, str] = {}
    for name, answer in answers.values():
        headings[name] = f"{headings[name]}{_heading_separator()}{answer}" if name in headings else answer
    return headings


def _heading_separator() -> str:
    from wizard.importers.inventory.column_detection import (
        HEADING_SEPARATOR,  # slow to import, and many windows never import an inventory
    )

    return HEADING_SEPARATOR


def _heading_key(heading: str) -> str:
    from wizard.importers.columns.headings import split_unit  # slow to import

    return split_unit(heading).stem
