"""Column mapping for user-supplied machine lists: detected fields, open questions and saved answers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from wizard.model.inventory import Inventory
from wizard.model.mappings import MachineMapping
from wizard.model.text import Language
from wizard.model.understood import Choice, ColumnMeaning, OpenQuestions, Question, Sureness, Understood
from wizard.persistence.settings import change_settings, read_settings

ReadInventory = Callable[[Sequence[Path], Language, Mapping[str, str]], Inventory]
Read = Callable[[Mapping[str, str]], Inventory]
"""Imports one list, given a column mapping of field to heading."""
Said = Mapping[str, tuple[str, str]]
"""The user's column mapping: heading without unit to (field, heading with unit)."""
_ADDED_UP = frozenset({"disk", "used", ""})
"""Fields that may span several columns; a machine's disks are summed."""


@dataclass(frozen=True)
class MachineList:
    """A machine list from files or the clipboard, as parsed with the current column mapping."""

    name: str
    """The file names; empty for a pasted table."""
    read: Read
    tables: tuple[Understood, ...]
    inventory: Inventory | None = None
    """None while an unanswered question blocks the import."""
    said: Said = field(default_factory=dict)

    @property
    def questions(self) -> tuple[Question, ...]:
        """The open questions; an answered question is not repeated, even if the answer looks implausible."""
        answers = set() if self.inventory is None else {answer for _, answer in self.said.values()}
        every = [question for table in self.tables for question in table.questions]
        return tuple(one for one in every if not answers & {choice.answer for choice in one.choices})

    @property
    def machines(self) -> int:
        """The number of machines found so far."""
        return sum(table.machines for table in self.tables) if self.inventory is None else self.inventory.totals.guests

    @property
    def is_certain(self) -> bool:
        """Whether the list can be imported without review."""
        guessed = any(is_guessed(column) for table in self.tables for column in table.columns)
        return not self.questions and not guessed and all(one.fits for table in self.tables for one in table.sums)

    @property
    def given(self) -> dict[str, str]:
        """The user's column mapping in the importers' format: headings by field."""
        return _given(self.said)

    def again(self, said: Said) -> MachineList:
        """Parse the list again with a new column mapping.

        Raises
        ------
        FileFault
            If the list cannot be read with this mapping.
        """
        return _read(self.name, self.read, said)

    def asks_about(self, column: ColumnMeaning) -> bool:
        """Return whether an open question concerns the column."""
        answers = {_key(choice.answer) for question in self.questions for choice in question.choices}
        return _key(column.heading) in answers

    def meaning(self, heading: str, name: str, unit: str = "") -> Said:
        """Return the column mapping with ``heading`` assigned to the field ``name``; an empty name ignores it."""
        return self._with(name, f"{heading} {unit}".strip())

    def answered(self, question: Question, choice: Choice) -> Said:
        """Return the column mapping with the answer to a question added."""
        return self._with(question.field, choice.answer)

    def _with(self, name: str, answer: str) -> Said:
        others = {key: one for key, one in self.said.items() if name in _ADDED_UP or one[0] != name}
        return {**others, _key(answer): (name, answer)}

    def remember(self) -> None:
        """Save the column mapping in the settings, including guessed columns, which the user has now reviewed.

        Raises
        ------
        SaveFault
            If it could not be written.
        """
        for table in self.tables:
            guessed = {
                _key(one.heading): (one.field, f"{one.heading} {one.unit}".strip())
                for one in table.columns
                if is_guessed(one)
            }
            if table.columns and (known := {**guessed, **self.said}):
                mapping = MachineMapping(headings=_headings(table), columns=_given(known))
                change_settings(lambda settings, mapping=mapping: settings.with_list(mapping))  # type: ignore[misc]


def is_guessed(column: ColumnMeaning) -> bool:
    """Return whether a column's field was guessed, rather than taken from its heading or from the user."""
    return bool(column.field) and column.sure < Sureness.CERTAIN


def read_machines(name: str, read: Read) -> MachineList:
    """Read a list, applying the mapping saved for the last list with the same headings.

    Raises
    ------
    FileFault
        If it cannot be used.
    """
    found = _read(name, read, {})
    known = _remembered(found.tables)
    return found.again(known) if known else found


def _read(name: str, read: Read, said: Said) -> MachineList:
    try:
        inventory = read(_given(said))
    except OpenQuestions as left:
        return MachineList(name, read, left.tables, None, said)
    return MachineList(name, read, inventory.tables, inventory, said)


def _remembered(tables: Sequence[Understood]) -> Said:
    known = {one.headings: one.columns for one in read_settings().machine_lists}
    return {
        _key(answer): (name, answer)
        for table in tables
        for name, answers in known.get(_headings(table), {}).items()
        for answer in answers.split(_several())
    }


def _headings(table: Understood) -> tuple[str, ...]:
    return tuple(column.heading for column in table.columns)


def _given(said: Said) -> dict[str, str]:
    """Convert a column mapping to the importers' format: headings by field."""
    given: dict[str, str] = {}
    for name, answer in said.values():
        given[name] = f"{given[name]}{_several()}{answer}" if name in given else answer
    return given


def _several() -> str:
    from wizard.importers.inventory.column_detection import (
        SEVERAL,  # slow to import, and many windows never import an inventory
    )

    return SEVERAL


def _key(heading: str) -> str:
    from wizard.importers.columns.headings import bare  # slow to import

    return bare(heading)[0]
