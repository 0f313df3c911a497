"""Look up table columns by field, and parse their cells as numbers, booleans and text.

Headings differ between versions and tools, and numbers may be text with the separators of the locale in which the file
was last saved. The number format is detected once per column, from all of its cells.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import zip_longest
from typing import Any, NamedTuple

from wizard.checkpoint import checkpoint
from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.progress import iter_with_progress
from wizard.model.values.text import Text
from wizard.tables.columns.numbers import Number, detect_decimal_mark, parse_cell_number
from wizard.tables.files.tables import Cell, RawTable

_TRUE = frozenset(
    {
        "true",
        "1",
        "1.0",
        "yes",
        "y",
        "x",
        "✓",
        "✔",
        "wahr",
        "ja",
        "j",
        "vrai",
        "oui",
        "verdadero",
        "sí",
        "si",
        "vero",
        "prawda",
    }
)
_FALSE = frozenset({"false", "0", "0.0", "no", "n", "", "falsch", "nein", "faux", "non", "falso", "fałsz"})

# Spaces of every width and the apostrophes of Swiss thousands.
_GROUP_SEPARATORS = dict.fromkeys(map(ord, " \t\u00a0\u2007\u2009\u202f'’"))
_THOUSANDTHS = re.compile(r"0?[.,]\d{3}")

_PUNCTUATION = re.compile(r"[^\w#%]|_")

MAX_ROWS_SHOWN = 12


def normalise_heading(heading: str) -> str:
    """Normalise a heading so that spellings match: ``Free % `` and ``free %``, ``In Use`` and ``InUse``."""
    return _PUNCTUATION.sub("", heading.casefold())


def format_row_numbers(numbers: Iterable[int]) -> str:
    """Format the first few row numbers for an audit entry."""
    ordered = sorted(numbers)
    shown = ", ".join(map(str, ordered[:MAX_ROWS_SHOWN]))
    return shown if len(ordered) <= MAX_ROWS_SHOWN else f"{shown} … (+{len(ordered) - MAX_ROWS_SHOWN})"


def parse_bool(cell: Cell) -> bool | None:
    """Parse a boolean in any of the languages Excel writes; None if the cell is not one."""
    if isinstance(cell, bool):
        return cell
    folded = str(cell).strip().casefold()
    if folded in _TRUE:
        return True
    if folded in _FALSE:
        return False
    return None


def map_distinct[T, R](convert: Callable[[T], R], values: Sequence[T]) -> list[R]:
    """Map ``convert`` over the values, calling it once per distinct value, since many guests are alike."""
    checkpoint()
    distinct = set(values)
    return list(map(dict(zip(distinct, map(convert, distinct), strict=True)).__getitem__, values))


class SheetRow(NamedTuple):
    """A sheet row: its row number in the file, its cells, and its index in the table."""

    number: int
    cells: list[Cell]
    position: int


class NumberStyle(NamedTuple):
    """What a whole column says about a number such as ``1.234``."""

    decimal_mark: str
    has_thousandths: bool


class FieldSheet:
    """A table whose columns are looked up by field name.

    Parameters
    ----------
    table
        The cells.
    fields
        Maps each field name to its headings, preferred first, normalised by :func:`normalise_heading`. An internal
        heading (``vInfoCPUs`` on the sheet ``vInfo``) is matched without the sheet name.
    """

    def __init__(self, table: RawTable, fields: Mapping[str, tuple[str, ...]], prefix: str) -> None:
        self.table = table
        self.notes: list[Text] = list(table.notes)
        self.headings: dict[str, int] = {}
        duplicates: list[str] = []
        for index, heading in enumerate(table.header):
            key = normalise_heading(heading)
            if key.startswith(prefix) and key != prefix:
                key = key.removeprefix(prefix)
            if key and self.headings.setdefault(key, index) != index:
                duplicates.append(heading)
        self.columns = {
            field: [self.headings[name] for name in names if name in self.headings] for field, names in fields.items()
        }
        mapped = {index for columns in self.columns.values() for index in columns}
        if ambiguous := sorted(
            {heading for heading in duplicates if self.headings.get(normalise_heading(heading)) in mapped}
        ):
            self.notes.append(
                Text(
                    "the heading {headings} appears twice: the first column is used",
                    headings=", ".join(ambiguous)[:200],
                )
            )
        self._decimal_marks: dict[int, str] = {}
        self._thousandths: dict[str, bool] = {}
        self._rows = [SheetRow(number, cells, position) for position, (number, cells) in enumerate(table.rows)]
        # Each column is parsed once and cached.
        self._cells_by_column: list[tuple[Cell, ...]] = list(
            zip_longest(*(cells for _, cells in table.rows), fillvalue="")
        )
        self._no_numbers: Sequence[None] = [None] * len(self._rows)
        self._cells: dict[str, Sequence[Cell]] = {}
        self._texts: dict[str, Sequence[str]] = {}
        self._numbers: dict[str, Sequence[Number | None]] = {}

    def __iter__(self) -> Iterator[SheetRow]:
        return iter_with_progress(self._rows)

    def __len__(self) -> int:
        return len(self.table.rows)

    def has_field(self, field: str) -> bool:
        """Whether the table has a column for this field."""
        return bool(self.columns.get(field))

    def heading(self, field: str) -> str:
        """Return the heading of a field as written in the file."""
        return self.table.header[self.columns[field][0]].strip() if self.has_field(field) else ""

    def cells(self, field: str) -> Sequence[Cell]:
        """Return, for each row, the first non-empty cell among the field's columns."""
        if field not in self._cells:
            merged: Sequence[Cell] = ()
            for index in reversed(self.columns.get(field, ())):
                column = self._column_cells(index)
                if merged and "" in column:
                    column = [fallback if cell == "" else cell for fallback, cell in zip(merged, column, strict=True)]
                merged = column
            self._cells[field] = merged or [""] * len(self._rows)
        return self._cells[field]

    def _column_cells(self, index: int) -> Sequence[Cell]:
        checkpoint()
        return self._cells_by_column[index] if index < len(self._cells_by_column) else [""] * len(self._rows)

    def cell(self, row: SheetRow, field: str) -> Cell:
        """Return the row's first non-empty cell among the field's columns."""
        return self.cells(field)[row.position]

    def text(self, row: SheetRow, field: str) -> str | None:
        """Return a cell as text. A whole number (an identifier converted by Excel) has no decimal point."""
        return (self._texts.get(field) or self.texts(field))[row.position] or None

    def texts(self, field: str) -> Sequence[str]:
        """Return for each row the text of this field, which may be empty."""
        if field not in self._texts:
            self._texts[field] = column_texts(self.cells(field))
        return self._texts[field]

    def number(self, row: SheetRow, field: str) -> Number | None:
        """Return a cell as an exact number, or None if it is empty or not numeric."""
        return (self._numbers.get(field) or self.numbers(field))[row.position]

    def numbers(self, field: str) -> Sequence[Number | None]:
        """Return the field's number for each row; None for an empty or non-numeric cell."""
        if field not in self._numbers:
            merged: Sequence[Number | None] = self._no_numbers
            for index in reversed(self.columns.get(field, ())):
                column = self._column_cells(index)
                types = set(map(type, column))
                mark = self._column_decimal_mark(index) if str in types else "."
                if bool in types:  # A bool is not a number, but compares equal to one.
                    column = [str(cell) if type(cell) is bool else cell for cell in column]
                parsed: list[Number | None]
                if types == {float} and all(map(float.is_integer, column)):  # type: ignore[arg-type]
                    parsed = list(map(int, column))
                else:
                    parsed = map_distinct(partial(parse_cell_number, mark=mark), column)
                if str in types:
                    parsed = [
                        fallback if cell == "" else number
                        for fallback, cell, number in zip(merged, column, parsed, strict=True)
                    ]
                merged = parsed
            self._numbers[field] = merged
        return self._numbers[field]

    def money_amount(self, row: SheetRow, field: str) -> Number | None:
        """Parse a cell as money: ``30.000`` is thousands in a column with ``12.50``, but not with ``0.125``."""
        value = self.number(row, field)
        cell = self.cell(row, field)
        candidates = parse_numbers(cell) if isinstance(cell, str) else ()
        if len(candidates) < 2 or value == candidates[0] or self._has_thousandths(field):
            return value
        heading = self.heading(field)[:60]
        note = Text(
            "“{heading}”: {example} may contain a decimal or a thousands separator; read as thousands",
            heading=heading,
            example=str(cell)[:30],
        )
        if not any(
            existing.template == note.template and existing.values[0] == note.values[0] for existing in self.notes
        ):
            self.notes.append(note)
        return candidates[0]

    def number_style(self, field: str) -> NumberStyle:
        """Return how the numbers of a field are written."""
        return NumberStyle(self._column_decimal_mark(self.columns[field][0]), self._has_thousandths(field))

    def use_number_style(self, field: str, style: NumberStyle) -> None:
        """Read a field like the longer table from which these rows were taken."""
        self._decimal_marks[self.columns[field][0]] = style.decimal_mark
        self._thousandths[field] = style.has_thousandths

    def _has_thousandths(self, field: str) -> bool:
        if field not in self._thousandths:
            cells = (str(cell).strip() for cell in self.cells(field))
            self._thousandths[field] = any(map(_THOUSANDTHS.fullmatch, cells))
        return self._thousandths[field]

    def non_numeric_rows(self, field: str) -> list[int]:
        """Return the numbers of the rows whose cell is neither empty nor numeric."""
        if None not in self.numbers(field):
            return []
        parsed = zip(self._rows, self.cells(field), self.numbers(field), strict=True)
        return [row.number for row, cell, number in parsed if number is None and cell != ""]

    def invalid_rows(self, values: Iterable[object], is_invalid: Callable[[Any], bool]) -> list[int]:
        """Return the numbers of the rows with an invalid value, testing each distinct value once."""
        values = list(values)
        invalid = {value for value in set(values) if is_invalid(value)}
        return (
            [row.number for row, value in zip(self._rows, values, strict=True) if value in invalid] if invalid else []
        )

    def _column_decimal_mark(self, index: int) -> str:
        if index not in self._decimal_marks:
            column = self._column_cells(index)
            texts = [cell.translate(_GROUP_SEPARATORS) for cell in column if isinstance(cell, str) and cell]
            mark, certain = detect_decimal_mark(texts)
            self._decimal_marks[index] = mark
            heading = self.table.header[index].strip()[:60] if index < len(self.table.header) else ""
            if not certain:
                example = next(text for text in texts if "." in text or "," in text)[:30]
                self.notes.append(
                    Text(
                        "“{heading}”: {example} may contain a decimal or a thousands separator; read as thousands",
                        heading=heading,
                        example=example,
                    )
                )
            elif any("." in text or "," in text for text in texts):
                self.notes.append(
                    Text(
                        "“{heading}”: numbers are stored as text; “{mark}” is read as the decimal separator",
                        heading=heading,
                        mark=mark,
                    )
                )
        return self._decimal_marks[index]


def column_texts(cells: Sequence[Cell]) -> list[str]:
    """Return the cells of a column as trimmed text, without the decimals of whole numbers."""
    types = set(map(type, cells))
    if types == {str}:
        return list(map(str.strip, cells))  # type: ignore[arg-type]
    # True equals 1, so a column with both is converted cell by cell.
    return list(map(_cell_text, cells)) if bool in types and len(types) > 1 else map_distinct(_cell_text, cells)


def _cell_text(cell: Cell) -> str:
    return cell_as_text(cell).strip()
