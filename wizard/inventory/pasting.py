"""Map a table from the clipboard to the rows of a target table, parsing it like a list in a file."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Final

from wizard.inventory.machine_lists import MachineList, read_machine_list
from wizard.model.imported.inventory import Inventory
from wizard.model.values.text import Language, Text

if TYPE_CHECKING:
    from wizard.inventory.reading.guests import MachineRow
    from wizard.tables.files.tables import Cell, RawTable

_MACHINE_LIST_FIELD: Final = "vcpus"
"""A table with this field lists machines."""
_MAX_MARKS: Final = 10
_UNPASTED_FIELDS: Final = ("networks", "firmware", "description", "cpu_use", "memory_use", "ballooned", "swapped")
"""Fields of an imported VM that a group of VMs does not have."""


@dataclass(frozen=True)
class PastedRows:
    """Clipboard rows mapped to the target table's fields."""

    fields: tuple[str, ...]
    """The target fields found in the pasted table."""
    cells: tuple[tuple[str | int, ...], ...]
    """Values by row and field: a parsed size or number, or else the original text."""
    ignored_headings: tuple[str, ...]
    """Headings of the columns that were not used."""
    remarks: tuple[Text, ...]


@dataclass(frozen=True)
class PastedTable:
    """A table pasted from the clipboard. ``synonyms`` maps each target field to its headings in all languages."""

    lines: Sequence[Sequence[str]]
    synonyms: Mapping[str, Sequence[str]]

    @cached_property
    def _table(self) -> RawTable:
        from wizard.inventory.reading.columns.column_detection import has_known_heading
        from wizard.tables.columns.headings import count_matched_fields
        from wizard.tables.columns.rows import has_letter_header, locate_header, with_letter_header
        from wizard.tables.files.tables import build_table  # slow to import and often not needed

        rows: list[list[Cell]] = [[cell.strip() for cell in line] for line in self.lines]
        lines = build_table("", enumerate(rows, 1))
        all_synonyms = {field: headings for vocabulary in self._vocabularies for field, headings in vocabulary.items()}
        parsed = locate_header(lines, lambda headings: count_matched_fields(headings, all_synonyms))
        has_header = has_letter_header(parsed) or has_known_heading(parsed.header, all_synonyms)
        return parsed if has_header else with_letter_header(parsed)

    @cached_property
    def _vocabularies(self) -> Sequence[Mapping[str, Sequence[str]]]:
        """The heading vocabularies by priority: “Storage” means disk size unless another column holds that."""
        from wizard.tables.columns.headings import GUEST_HEADINGS

        return (GUEST_HEADINGS, self.synonyms) if _MACHINE_LIST_FIELD in self.synonyms else (self.synonyms,)

    def as_machine_list(self, language: Language) -> MachineList | None:
        """Parse the table as a machine list with its open questions; None if the target is another kind of table."""
        from wizard.inventory.formats import machines
        from wizard.inventory.reading import merging
        from wizard.tables.files.tables import ImportSource

        def read(given: Mapping[str, str]) -> Inventory:
            source = ImportSource("", {"": self._table}, (), "", column_overrides=given, own_headings=self.synonyms)
            return merging.merge_parts([machines.read_source(source)], language)

        return read_machine_list("", read) if _MACHINE_LIST_FIELD in self.synonyms else None

    def map_rows(self, column_headings: Mapping[str, str]) -> PastedRows:
        """Return the rows, using the user's column mapping."""
        from wizard.inventory.reading.columns.column_detection import detect_columns
        from wizard.inventory.reading.columns.overrides import treat_as_hand_kept
        from wizard.inventory.reading.doubts.doubtful_rows import read_vm_rows
        from wizard.inventory.reading.doubts.list_marks import find_marks
        from wizard.inventory.reading.guests import note_excluded_rows, read_machines
        from wizard.inventory.reading.list_reading import combine_rows
        from wizard.inventory.reading.merging import ImportAudit
        from wizard.inventory.reading.utilisation import rates_of_guest
        from wizard.tables.columns.dittos import fill_from_above
        from wizard.tables.columns.rows import has_letter_header

        if has_letter_header(self._table) and (
            _MACHINE_LIST_FIELD not in self.synonyms or len(self._table.header) == 1
        ):
            # Without a header row, assume the column order of the target table.
            column_headings = dict(zip(self.synonyms, self._table.header, strict=False))
        columns = detect_columns(fill_from_above(self._table), column_headings, self._vocabularies)
        audit = ImportAudit("")
        if _MACHINE_LIST_FIELD in self.synonyms:
            treat_as_hand_kept(columns, column_headings)
            listed = read_vm_rows(columns, column_headings, audit)
            combine_rows([listed], column_headings, audit)
            marks, _ = find_marks(listed, len(listed.machines))
            # Nothing is estimated here: a cell without a figure stays red in the table.
            marks = [mark for mark in marks if mark.value is not None or mark.field == "name"]
            for mark in marks[:_MAX_MARKS]:
                audit.add_mark(mark)
            if further_rows := {mark.row for mark in marks[_MAX_MARKS:]}:
                audit.add("warning", "", Text("further rows have doubtful cells: check them in the file"), further_rows)
        else:
            listed = read_machines(columns, audit)
        note_excluded_rows(((machine.row, machine.excluded) for machine in listed.machines), "", audit)
        indices = {field: found[0] for field in self.synonyms if (found := columns.columns_for(field))}
        if "software" in self.synonyms and (systems := columns.columns_for("os")):
            indices.setdefault("software", systems[0])
        present = set(indices)
        if any(machine.count > 1 for machine in listed.machines):
            present.add("count")
        if any("write_percent" in rates_of_guest(machine.amounts) for machine in listed.machines):
            present.add("write_percent")
        fields = tuple(field for field in self.synonyms if field in present)
        raw_rows = dict(self._table.rows)
        cells = tuple(
            tuple(_cell_value(machine, field, raw_rows[machine.row], indices.get(field)) for field in fields)
            for machine in listed.machines
            if machine.excluded is None
        )
        header = self._table.header
        ignored = tuple(
            text.strip()
            for index, text in enumerate(header)
            if text.strip()
            and (index not in columns.assignments or columns.assignments[index].field in _UNPASTED_FIELDS)
        )
        return PastedRows(fields, cells, ignored, tuple(note.text for note in audit.notes))


def _cell_value(machine: MachineRow, field: str, cells: Sequence[object], index: int | None) -> str | int:
    from wizard.inventory.reading.utilisation import rates_of_guest
    from wizard.tables.columns.byte_sizes import is_unknown

    if field == "network_mbps" or (field == "write_percent" and index is None):
        # The original text is no fallback here: the target would read it in another unit.
        rate = rates_of_guest(machine.amounts).get(field)
        return "" if rate is None else f"{float(rate):.2f}"
    if index is None:  # the names state the counts
        return machine.count
    figure = machine.amounts.get(field)
    if figure is not None:
        return round(figure)
    cell = str(cells[index]) if index < len(cells) else ""
    return "" if is_unknown(cell) else cell
