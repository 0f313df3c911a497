"""Maps each figure to its source cell, so that other cells can refer to it.

Calculation rows are assigned before they are written, so that earlier sheets can refer to them.
"""

from __future__ import annotations

from dataclasses import dataclass

from wizard.documents.offer.source import DocumentSource
from wizard.model.values.calculation import Calculation, TracedNumber
from wizard.model.values.text import Text

HEADER_ROW = 2
"""Counted from 0."""
RESULT_COLUMN = 1
"""Column of results and inputs."""
CALCULATION_SHEET_TITLE = Text("Calculations")
MAX_CALCULATED_SITES = 30
"""Sites of a fleet whose calculations are written, at about 150 rows each; further sites' results are values."""


def _is_written(calculation: Calculation) -> bool:
    # The key of a site's calculation starts with the site's number and a dot.
    site = calculation.key.partition(".")[0]
    return not site.isdecimal() or int(site) <= MAX_CALCULATED_SITES


@dataclass(frozen=True, slots=True)
class CalculationRow:
    """A calculation and its row."""

    calculation: Calculation
    row: int


class CellIndex:
    """Assigns rows on the calculations sheet: each calculation, followed by its inputs."""

    def __init__(self, source: DocumentSource) -> None:
        self.entries: list[CalculationRow] = []
        self._first_by_key: dict[str, CalculationRow] = {}
        self._input_cells: dict[str, str] = {}
        """Cells on other sheets that hold calculation inputs, by key."""
        self._sheet = source.formatter.render(CALCULATION_SHEET_TITLE)[:31].replace("'", "''")
        row = HEADER_ROW + 1
        for calculation in filter(_is_written, source.calculations):
            entry = CalculationRow(calculation, row)
            self.entries.append(entry)
            self._first_by_key.setdefault(calculation.key, entry)
            row += 1 + len(calculation.inputs)
        self.end_row = row

    def leave_out_calculations(self) -> None:
        """Let every figure be written as a value, because the workbook gets no calculations sheet."""
        self.entries.clear()
        self._first_by_key.clear()

    def register_input(self, figure: object, cell: str) -> None:
        """Record that an input figure is on another sheet; ``local_reference`` may be a formula."""
        if isinstance(figure, TracedNumber):
            self._input_cells[figure.key] = cell

    def local_reference(self, figure: object) -> str | None:
        """Return a figure's reference for use on the calculations sheet, if it has one."""
        if not isinstance(figure, TracedNumber):
            return None
        entry = self._first_by_key.get(figure.key)
        if entry is None:
            return self._input_cells.get(figure.key)
        column_letter = chr(ord("A") + RESULT_COLUMN)
        return f"${column_letter}${entry.row + 1}"

    def qualified_reference(self, figure: object) -> str | None:
        """Return the sheet-qualified reference to a calculation's result, if it has one."""
        if not isinstance(figure, TracedNumber) or figure.key not in self._first_by_key:
            return None
        return f"'{self._sheet}'!{self.local_reference(figure)}"

    def is_first(self, entry: CalculationRow) -> bool:
        """Return whether an entry is the first with its calculation key."""
        return self._first_by_key[entry.calculation.key] is entry
