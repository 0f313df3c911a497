"""Compare a supplier's new list with its stored rows. An update replaces only the rows that it has itself."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import product
from typing import Final, NamedTuple

from wizard.checkpoint import checkpoint
from wizard.model.imported.price_list import PackedRows, PriceRow, PriceTable
from wizard.model.parts.price_mapping import PriceField, PriceMapping, StoredRows
from wizard.prices.price_lists.stored_lists import has_columns, parse_stored_rows
from wizard.prices.reading.packed_rows import (
    UnpackedRows,
    cells_by_column,
    column_positions,
    decode_rows,
    encode_rows,
)
from wizard.prices.reading.used_stock import condition_headings, with_used_mark
from wizard.tables.columns.cells import column_texts
from wizard.tables.files.tables import Cell

_NUMBER_FIELDS: Final[tuple[PriceField, ...]] = ("part", "number", "ean")
"""The fields that name a row's article, the supplier's own number first."""
_DETAIL_HEADINGS: Final[Mapping[PriceField, str]] = {
    "text": "Stored description",
    "maker": "Stored manufacturer",
    "number": "Stored manufacturer’s number",
}
_CONDITION_HEADING: Final = "Stored condition"


@dataclass(frozen=True, slots=True)
class FieldCells:
    """The cells of a list by column, with the meaning of its columns."""

    cells: Sequence[Sequence[Cell]]
    positions: Mapping[PriceField, int]

    def __len__(self) -> int:
        return len(self.cells[0]) if self.cells else 0

    @property
    def number_fields(self) -> list[PriceField]:
        return [field for field in _NUMBER_FIELDS if field in self.positions]

    def texts(self, field: PriceField) -> list[str]:
        """Return a field of each row as text, which is empty if the list lacks the column."""
        checkpoint()
        position = self.positions.get(field, len(self.cells))
        return column_texts(self.cells[position]) if position < len(self.cells) else [""] * len(self)

    def keys(self, *fields: PriceField) -> list[str]:
        """Return for each row the first of these fields that it has, in lower case."""
        first, *others = fields
        keys = self.texts(first)
        for field in others:
            if "" in keys:
                keys = [key or text for key, text in zip(keys, self.texts(field), strict=True)]
        return [key.casefold() for key in keys]


class _Packed(NamedTuple):
    """A list's rows and columns in a form that can be the key of a cache."""

    text: str
    columns: tuple[tuple[PriceField, str], ...]


@dataclass(frozen=True, slots=True)
class OpenedRows:
    """The stored rows of one list."""

    rows: UnpackedRows
    columns: Mapping[PriceField, str]

    @property
    def fields(self) -> FieldCells:
        return FieldCells(self.rows.columns, column_positions(self.rows.headings, self.columns))

    def descriptions(self) -> Iterator[tuple[Cell, ...]]:
        """Yield for each row the cells that say what it is, and whether it is new."""
        rows = self.rows
        marked = condition_headings(rows.headings)
        conditions = [cells for heading, cells in zip(rows.headings, rows.columns, strict=False) if heading in marked]
        return zip(self.fields.texts("text"), rows.sections, *conditions, strict=True)

    def used_positions(self, positions: Sequence[int]) -> set[int]:
        """Return which of these rows are used stock."""
        return {row.number for row in parse_stored_rows(self.rows, self.columns, positions) if row.used_mark}


def open_rows(text: str, columns: Mapping[PriceField, str]) -> OpenedRows | None:
    """Return stored rows, or None if they are damaged. Unlike a search, an import does not keep them in memory."""
    rows = decode_rows(text)
    return OpenedRows(rows, columns) if rows is not None and has_columns(rows, columns) else None


class AbsentRows(NamedTuple):
    """The stored rows of a supplier that a new list lacks."""

    lists: tuple[StoredRows, ...]
    row_count: int


def absent_rows(new: PackedRows, stored: Sequence[StoredRows]) -> AbsentRows:
    """Return the stored rows that a list does not replace. Damaged rows are dropped."""
    earlier = tuple(_Packed(rows.rows, tuple(rows.source.columns.items())) for rows in stored)
    rests = _rests_of(earlier, _Packed(new.text, tuple(new.columns.items())))
    lists = (
        rows.model_copy(update={"rows": rest.text}) for rows, rest in zip(stored, rests, strict=True) if rest.count
    )
    return AbsentRows(tuple(lists), sum(rest.count for rest in rests))


@lru_cache(maxsize=1)  # The dialog applies the same list again after every edit.
def _rests_of(stored: tuple[_Packed, ...], packed: _Packed) -> list[PackedRows]:
    has_other_list = any(earlier.text != packed.text for earlier in stored)
    new = open_rows(packed.text, dict(packed.columns)) if has_other_list else None
    rests = []
    for earlier in stored:
        old = None if earlier.text == packed.text else open_rows(earlier.text, dict(earlier.columns))
        if old is None or new is None:
            rests.append(PackedRows())
            continue
        positions = _absent_positions(old, new)
        is_whole = len(positions) == len(old.fields)
        rests.append(PackedRows(earlier.text if is_whole else encode_rows(old.rows.only(positions)), len(positions)))
    return rests


def _absent_positions(old: OpenedRows, new: OpenedRows) -> list[int]:
    old_keys, new_keys = _comparable_keys(old.fields, new.fields)
    # Hashes take far less memory than the rows of a long list.
    unchanged = set(map(hash, zip(new_keys, new.descriptions(), strict=True)))
    old_rows = enumerate(zip(old_keys, old.descriptions(), strict=True))
    changed = [position for position, row in old_rows if hash(row) not in unchanged]
    if not changed:
        return []
    # A used product can have the number of the new one, so the rows that differ have to be parsed.
    reworded = {old_keys[position] for position in changed}.intersection(new_keys)
    rivals = [position for position, key in enumerate(new_keys) if key in reworded]
    used_rivals = new.used_positions(rivals)
    replaced = {(new_keys[position], position in used_rivals) for position in rivals}
    used = old.used_positions([position for position in changed if old_keys[position] in reworded])
    return [position for position in changed if (old_keys[position], position in used) not in replaced]


def _comparable_keys(old: FieldCells, new: FieldCells) -> tuple[list[str], list[str]]:
    """Return what identifies each row of two lists. If their columns differ, the numbers that agree most do."""
    if old.number_fields == new.number_fields:
        return old.keys(*old.number_fields, "text"), new.keys(*new.number_fields, "text")
    old_choices = [old.keys(field, *old.number_fields, "text") for field in old.number_fields]
    new_choices = [new.keys(field, *new.number_fields, "text") for field in new.number_fields]

    def count_common(keys: tuple[list[str], list[str]]) -> int:
        old_keys, new_keys = keys
        return len(set(old_keys).intersection(new_keys))

    return max(product(old_choices, new_choices), key=count_common)


def with_stored_details(
    table: PriceTable, mapping: PriceMapping, supplier: PriceMapping
) -> tuple[PriceTable, PriceMapping]:
    """Complete an update that has only numbers and prices with the descriptions of the rows that it replaces."""
    new_positions = column_positions(table.headings, mapping.columns)
    if "text" in mapping.columns or not supplier.stored_rows or new_positions.keys().isdisjoint(_NUMBER_FIELDS):
        return table, mapping
    earlier = _earlier_rows(FieldCells(cells_by_column(table.cells), new_positions), supplier)
    if not earlier:
        return table, mapping
    added = {field: heading for field, heading in _DETAIL_HEADINGS.items() if field not in mapping.columns}
    width = len(table.headings)
    rows = []
    for position, (number, cells) in enumerate(table.cells):
        row = earlier.get(position)
        if row is None:
            rows.append((number, cells[:width]))
            continue
        maker_number = row.maker_number.removesuffix(with_used_mark("", row.used_mark))
        details = {"text": row.text, "maker": row.maker, "number": maker_number}
        padding = [""] * (width - len(cells))
        rows.append((number, [*cells[:width], *padding, *(details[field] for field in added), row.used_mark]))
    completed = replace(table, headings=(*table.headings, *added.values(), _CONDITION_HEADING), cells=tuple(rows))
    return completed, mapping.model_copy(update={"columns": mapping.columns | added})


def _earlier_rows(new: FieldCells, supplier: PriceMapping) -> dict[int, PriceRow]:
    """Return the described row that each new row replaces, by the new row's position."""
    earlier: dict[int, PriceRow] = {}
    for stored in reversed(supplier.stored_rows):
        old = open_rows(stored.rows, stored.source.columns)
        if old is None or "text" not in old.columns:
            continue
        old_keys, new_keys = _comparable_keys(old.fields, new)
        wanted = set(new_keys) - {""}
        positions = [position for position, key in enumerate(old_keys) if key in wanted]
        # Of a new and a used product with one number, the update means the new one.
        rows = sorted(parse_stored_rows(old.rows, old.columns, positions), key=lambda row: not row.used_mark)
        by_key = {old_keys[row.number]: row for row in rows}
        earlier |= {position: by_key[key] for position, key in enumerate(new_keys) if key in by_key}
    return earlier
