"""Column mapping for user-supplied machine lists: detected fields, open questions and saved answers."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from wizard.model.imported.column_mappings import MachineMapping
from wizard.model.imported.column_meanings import (
    MULTI_COLUMN_FIELDS,
    OPTION_FIELDS,
    ROW_FIELDS,
    ROW_OPTION_FIELDS,
    SHEET_FIELDS,
    Choice,
    ColumnCertainty,
    ColumnMeaning,
    OpenQuestions,
    Question,
    TableInterpretation,
    join_answers,
)
from wizard.model.imported.inventory import Inventory
from wizard.model.inputs.stored_inventory import ImportNote
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Language
from wizard.persistence.settings import read_settings, update_settings

InventoryReader = Callable[[Sequence[Path], Language, Mapping[str, str]], Inventory]
ListReader = Callable[[Mapping[str, str]], Inventory]
"""Imports one list, given a column mapping of field to heading."""
ColumnAnswers = Mapping[str, tuple[str, str]]
"""The user's column mapping: the column, sheet or option that an answer is about to (field, answer)."""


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
        answers = set() if self.inventory is None else set(self.column_answers.values())
        return tuple(
            question
            for table in self.tables
            for question in table.questions
            if answers.isdisjoint((question.field_for(choice), choice.answer) for choice in question.choices)
        )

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
    def is_plain_list(self) -> bool:
        """Whether someone has typed it, so that only a look at it shows whether it was understood."""
        return self.inventory is None or any(file.format == "list" for file in self.inventory.files)

    @property
    def hand_kept_tables(self) -> list[TableInterpretation]:
        """The typed lists of VMs."""
        return [table for table in self.tables if table.is_hand_kept]

    @property
    def headings_by_field(self) -> dict[str, str]:
        """The user's column mapping in the importers' format: headings by field."""
        return join_answers(self.column_answers.values())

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
        return any(
            _column_key(column.heading) in keys
            for question in self.open_questions
            for choice in question.choices
            if len(keys := _keyed_answers(self.tables, question.field_for(choice), choice.answer)) == 1
        )

    def assign_column(self, heading: str, name: str, unit: str = "") -> ColumnAnswers:
        """Return the column mapping with ``heading`` assigned to the field ``name``; an empty name ignores it."""
        return self._with_answer(name, f"{heading} {unit}".strip())

    def choose_answer(self, question: Question, choice: Choice) -> ColumnAnswers:
        """Return the column mapping with the answer to a question added."""
        return self._with_answer(question.field_for(choice), choice.answer)

    def choose_row_figures(self, answer: str) -> ColumnAnswers:
        """Return the column mapping in which sizes are for ``each`` VM of a row, or for all ``together``."""
        return self._with_answer("row_figures", answer)

    def choose_row(self, note: ImportNote, name: str) -> ColumnAnswers:
        """Return the column mapping that keeps or skips the row of a mark; ``name`` is one of ``ROW_FIELDS``."""
        answers = dict(self.column_answers)
        if self.inventory is None:
            return answers
        for entry in self.inventory.audit:
            if entry.mark and note.mark and (entry.where, entry.mark.row) == (note.where, note.mark.row):
                row = f"{entry.mark.sheet}:{entry.mark.row}"
                answers[f"row {row}"] = (name, row)
        return answers

    def _with_answer(self, name: str, answer: str) -> ColumnAnswers:
        added = _keyed_answers(self.tables, name, answer)
        # The answer replaces the field's column in the same table; other sheets may use other headings.
        tables = ({_column_key(column.heading) for column in table.columns} for table in self.tables)
        replaced = {key for keys in tables if name not in MULTI_COLUMN_FIELDS and keys & added.keys() for key in keys}
        kept = {key: pair for key, pair in self.column_answers.items() if pair[0] != name or key not in replaced}
        return {**kept, **added}

    def save_mapping(self) -> None:
        """Save the column mapping in the settings, including guessed columns, which the user has now reviewed.

        Raises
        ------
        SaveFault
            If it could not be written.
        """
        for table in self.tables:
            guessed = {
                _column_key(column.heading): (column.field, f"{column.heading} {column.unit}".strip())
                for column in table.columns
                if is_guessed_column(column)
            }
            known = {
                key: pair
                for key, pair in {**guessed, **self.column_answers}.items()
                if pair[0] not in (*ROW_OPTION_FIELDS, *ROW_FIELDS)
            }
            if table.columns and (known or _saved_answers([table])):  # the user may have reset the saved ones
                mapping = MachineMapping(headings=_table_headings(table), columns=join_answers(known.values()))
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
    if saved:
        with suppress(FileFault):  # the answers may not fit this list
            return machine_list.reread(saved)
    return machine_list


def _read_list(name: str, read: ListReader, answers: ColumnAnswers) -> MachineList:
    try:
        inventory = read(join_answers(answers.values()))
    except OpenQuestions as error:
        return MachineList(name, read, error.tables, None, answers)
    return MachineList(name, read, inventory.tables, _without_guess_notes(inventory), answers)


def _without_guess_notes(inventory: Inventory) -> Inventory:
    """The table shows the guessed columns of a list. Those of an export are left to check while a question is open."""
    from wizard.inventory.reading.columns.detected_columns import describe_guess  # slow to import

    columns = [
        column for table in inventory.tables if table.is_hand_kept or not table.questions for column in table.columns
    ]
    guesses = [describe_guess(column) for column in columns if is_guessed_column(column)]
    audit = tuple(entry for entry in inventory.audit if entry.message not in guesses)
    return inventory.model_copy(update={"audit": audit})


def _saved_answers(tables: Sequence[TableInterpretation]) -> ColumnAnswers:
    """Return the saved answers about the columns and sheets that these tables have."""
    saved = {mapping.headings: mapping.columns for mapping in read_settings().machine_lists}
    present = {
        *OPTION_FIELDS,
        *(_sheet_key(sheet) for table in tables for sheet in _sheet_names(table)),
        *(_column_key(column.heading) for table in tables for column in table.columns),
    }
    return {
        key: answer
        for table in tables
        for name, answers in saved.get(_table_headings(table), {}).items()
        for key, answer in _keyed_answers(tables, name, answers).items()
        if key in present
    }


def _sheet_names(table: TableInterpretation) -> Iterator[str]:
    """Yield the name of a table and of the files and sheets that its questions are about."""
    yield table.name
    yield from (
        choice.answer for question in table.questions if question.field in SHEET_FIELDS for choice in question.choices
    )


def _table_headings(table: TableInterpretation) -> tuple[str, ...]:
    return tuple(column.heading for column in table.columns)


def _keyed_answers(tables: Sequence[TableInterpretation], name: str, answers: str) -> ColumnAnswers:
    """Split the answers for a field by the column, sheet or option that each is about."""
    from wizard.inventory.reading.columns.overrides import find_column, split_answer  # slow to import

    if name in OPTION_FIELDS:
        return {name: (name, answers)}
    if name in SHEET_FIELDS:
        sheets = [sheet for table in tables for sheet in _sheet_names(table)]
        return {_sheet_key(sheet): (name, sheet) for sheet in split_answer(sheets, answers)}
    headings = [column.heading for table in tables for column in table.columns]
    return {
        _column_key(headings[match[0]] if (match := find_column(headings, answer)) else answer): (name, answer)
        for answer in split_answer(headings, answers)
    }


def _column_key(heading: str) -> str:
    return f"column {heading.casefold()}"


def _sheet_key(sheet: str) -> str:
    return f"sheet {sheet.casefold()}"
