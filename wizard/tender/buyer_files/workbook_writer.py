"""Write answers and prices into a buyer's own workbook, preserving all other bytes.

Locked cells, formula cells, a table's headings and cells within a merged range are not written; each is reported.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from wizard.documents.in_place.cell_xml import FormulaResult
from wizard.documents.in_place.editor import WorkbookEditor, edit_workbook, lock_reason
from wizard.documents.in_place.formulas import CellPosition
from wizard.documents.in_place.sheet_xml import cell_name
from wizard.model.values.text import Text

CellTexts = Mapping[tuple[int, int], str]
"""Texts by row (from 1) and column (from 0)."""


class SheetNumbers(NamedTuple):
    """The numbers to write into a sheet, and what its formulas then result in."""

    cells: Mapping[CellPosition, Decimal]
    results: Mapping[CellPosition, Decimal | str]


@dataclass
class FilledFile:
    """The file with the answers, and the cells that could not be written, with reasons."""

    content: bytes
    refused: list[Text] = field(default_factory=list)
    cells: list[tuple[int, int]] = field(default_factory=list)
    """Cells that were written, by row and column."""
    recalculated: int = 0
    """The number of dependent formulas on any sheet, which are recalculated when the file is opened."""


def fill_workbook(
    content: bytes, cells: Mapping[str, CellTexts], numbers: Mapping[str, SheetNumbers] | None = None
) -> FilledFile:
    """Return the workbook with the given texts and numbers written into the cells of each named sheet.

    A dependent formula gets its new result if ``numbers`` has that. Otherwise its cached result is removed and the file
    is flagged for recalculation on opening, so a reader sees the new result or none, never a stale one.

    Raises
    ------
    FileFault
        If a sheet does not exist, or the file or its filled-in copy is damaged.
    """
    numbers = numbers or {}
    values: dict[str, dict[CellPosition, str | Decimal]] = {name: dict(texts) for name, texts in cells.items()}
    for name, sheet_numbers in numbers.items():
        if sheet_numbers.cells:
            values.setdefault(name, {}).update(sheet_numbers.cells)
    filled = FilledFile(b"")
    with edit_workbook(content) as editor:
        for name, sheet_values in values.items():
            prefix = f"{name}!" if len(values) > 1 else ""
            for position, value in sorted(sheet_values.items()):
                reason = lock_reason(editor.sheets[name], editor.locked, position)
                if editor.is_table_heading(name, position):
                    reason = Text("is a heading of a table")
                if reason is None:
                    editor.write(name, position, value)
                    filled.cells.append(position)
                else:
                    filled.refused.append(Text("{cell}: {reason}", cell=prefix + cell_name(*position), reason=reason))
        results = _new_results(editor, numbers)
        filled.recalculated = sum(result is None for sheet in results.values() for result in sheet.values())
        filled.content = editor.save(results, recalculates=filled.recalculated > 0)
    return filled


def _new_results(
    editor: WorkbookEditor, numbers: Mapping[str, SheetNumbers]
) -> dict[str, dict[CellPosition, FormulaResult]]:
    """Return each formula that the written cells affect, with its new result if that is known."""
    answered = {
        name: [position for position in positions if name not in numbers or position not in numbers[name].cells]
        for name, positions in editor.written.items()
    }
    # The results were calculated without the answers.
    after_answers = {}
    if numbers and any(answered.values()):
        after_answers = editor.dependents(answered)
    results = {}
    for name, positions in editor.stale_formulas().items():
        known = numbers[name].results if name in numbers else {}
        unknown = set(after_answers.get(name, ()))
        results[name] = {position: None if position in unknown else known.get(position) for position in positions}
    return results


def read_dropdown_lists(content: bytes, sheet: str) -> tuple[tuple[str, str], ...]:
    """Return each list-validated range of a sheet with its options, as a quoted list or a cell range.

    Raises
    ------
    FileFault
        If the sheet does not exist, or the file is damaged.
    """
    with edit_workbook(content) as editor:
        lists = editor.read_sheet(sheet).dropdown_lists
        return tuple((area, editor.names.get(source.casefold(), source)) for area, source in lists)
