"""How somebody's list of machines reads: what its columns mean, what is open, what was said, and remembered."""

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
"""Reads one list with what was said about its columns: by field a heading."""
Said = Mapping[str, tuple[str, str]]
"""What somebody said about columns: by heading without its unit the field, and the heading with the unit."""
_ADDED_UP = frozenset({"disk", "used", ""})
"""What several columns can be: a machine has the sum of its disks."""


@dataclass(frozen=True)
class MachineList:
    """A list as it is read so far: the files of an import, or a table from the clipboard."""

    name: str
    """Of its files; a table from the clipboard has none."""
    read: Read
    tables: tuple[Understood, ...]
    inventory: Inventory | None = None
    """None as long as something has to be answered first."""
    said: Said = field(default_factory=dict)

    @property
    def questions(self) -> tuple[Question, ...]:
        """What is open; what was answered is not asked again, even where the answer looks strange."""
        answers = set() if self.inventory is None else {answer for _, answer in self.said.values()}
        every = [question for table in self.tables for question in table.questions]
        return tuple(one for one in every if not answers & {choice.answer for choice in one.choices})

    @property
    def machines(self) -> int:
        """How many there are, as far as that is known."""
        return sum(table.machines for table in self.tables) if self.inventory is None else self.inventory.totals.guests

    @property
    def is_certain(self) -> bool:
        """Whether nobody has to look at it."""
        guessed = any(is_guessed(column) for table in self.tables for column in table.columns)
        return not self.questions and not guessed and all(one.fits for table in self.tables for one in table.sums)

    @property
    def given(self) -> dict[str, str]:
        """What was said, as the importers take it: by field its headings."""
        return _given(self.said)

    def again(self, said: Said) -> MachineList:
        """Return the list as it reads with what somebody says about its columns.

        Raises
        ------
        FileFault
            If it cannot be read like that.
        """
        return _read(self.name, self.read, said)

    def asks_about(self, column: ColumnMeaning) -> bool:
        """Whether an open question is about a column."""
        answers = {_key(choice.answer) for question in self.questions for choice in question.choices}
        return _key(column.heading) in answers

    def meaning(self, heading: str, name: str, unit: str = "") -> Said:
        """Return what was said, and that a column is of a field, or of none."""
        return self._with(name, f"{heading} {unit}".strip())

    def answered(self, question: Question, choice: Choice) -> Said:
        """Return what was said, and the answer to a question."""
        return self._with(question.field, choice.answer)

    def _with(self, name: str, answer: str) -> Said:
        others = {key: one for key, one in self.said.items() if name in _ADDED_UP or one[0] != name}
        return {**others, _key(answer): (name, answer)}

    def remember(self) -> None:
        """Remember how the lists are read, what was only guessed as well: somebody has seen it now.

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
    """Whether a column is read, but not by its heading or by what somebody said."""
    return bool(column.field) and column.sure < Sureness.CERTAIN


def read_machines(name: str, read: Read) -> MachineList:
    """Return how a list is read with what was said about the last one with these headings.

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
    """Return what was said as the importers take it: by field its headings."""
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
    from wizard.importers.columns.headings import bare  # as slow

    return bare(heading)[0]
