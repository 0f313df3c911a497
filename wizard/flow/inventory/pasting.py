"""Map a table from the clipboard to the rows of a target table, parsing it like a list in a file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Final

from wizard.flow.inventory.machine_lists import MachineList, read_machines
from wizard.model.inventory import Inventory
from wizard.model.text import Language, Text

if TYPE_CHECKING:
    from wizard.importers.files.tables import Table
    from wizard.importers.inventory.guests import Machine

_MACHINES: Final = "vcpus"
"""A table with this field lists machines."""


@dataclass(frozen=True)
class PastedRows:
    """Clipboard rows mapped to the target table's fields."""

    fields: tuple[str, ...]
    """The target fields found in the pasted table."""
    cells: tuple[tuple[str | int, ...], ...]
    """Values by row and field: a parsed size or number, or else the original text."""
    left_out: tuple[str, ...]
    """Headings of the columns that were not used."""
    remarks: tuple[Text, ...]


@dataclass(frozen=True)
class PastedTable:
    """A table pasted from the clipboard. ``synonyms`` maps each target field to its headings in all languages."""

    lines: Sequence[Sequence[str]]
    words: Mapping[str, Sequence[str]]

    @cached_property
    def _table(self) -> Table:
        from wizard.importers.columns.headings import known_fields
        from wizard.importers.columns.rows import headed, is_lettered, lettered
        from wizard.importers.files.tables import table  # slow to import and often not needed
        from wizard.importers.inventory.column_detection import names_columns

        lines = table("", enumerate(map(list, self.lines), 1))
        every = {field: words for known in self._words for field, words in known.items()}
        found = headed(lines, lambda headings: known_fields(headings, every))
        has_names = is_lettered(found) or names_columns(found.header, every)
        return found if has_names else lettered(found)

    @cached_property
    def _words(self) -> Sequence[Mapping[str, Sequence[str]]]:
        """The heading vocabularies by priority: “Storage” means disk size unless another column holds that."""
        from wizard.importers.columns.headings import GUESTS

        return (GUESTS, self.words) if _MACHINES in self.words else (self.words,)

    def found(self, language: Language) -> MachineList | None:
        """Parse the table as a machine list with its open questions; None if the target is another kind of table."""
        from wizard.importers.files.tables import Source
        from wizard.importers.formats import machines
        from wizard.importers.inventory import merging

        def read(given: Mapping[str, str]) -> Inventory:
            source = Source("", {"": self._table}, (), "", given=given, own=self.words)
            return merging.merge([machines.read(source)], language)

        return read_machines("", read) if _MACHINES in self.words else None

    def rows(self, given: Mapping[str, str]) -> PastedRows:
        """Return the rows, using the user's column mapping."""
        from wizard.importers.columns.rows import is_lettered
        from wizard.importers.inventory.column_detection import understand
        from wizard.importers.inventory.guests import machines, note_left_out
        from wizard.importers.inventory.merging import Audit

        if is_lettered(self._table) and (_MACHINES not in self.words or len(self._table.header) == 1):
            # Without a header row, assume the column order of the target table.
            given = dict(zip(self.words, self._table.header, strict=False))
        columns = understand(self._table, given, self._words)
        audit = Audit("")
        listed = machines(columns, audit)
        note_left_out(((one.row, one.excluded) for one in listed.machines), "", audit)
        fields = tuple(field for field in self.words if columns.of(field))
        places = {field: columns.of(field)[0] for field in fields}
        written = dict(self._table.rows)
        cells = tuple(
            tuple(_cell(one, field, written[one.row], places[field]) for field in fields)
            for one in listed.machines
            if one.excluded is None
        )
        header = self._table.header
        left = tuple(text.strip() for at, text in enumerate(header) if text.strip() and at not in columns.found)
        return PastedRows(fields, cells, left, tuple(note.text for note in audit.notes))


def _cell(machine: Machine, field: str, cells: Sequence[object], at: int) -> str | int:
    from wizard.importers.columns.amounts import is_unknown

    figure = machine.figures.get(field)
    if figure is not None:
        return round(figure)
    cell = str(cells[at]) if at < len(cells) else ""
    return "" if is_unknown(cell) else cell
