"""Pack the priced rows of a list into one compressed text, and unpack them.

The cells are stored as written, because parsing them all would make an import several times slower. A search parses
only its hits.
"""

from __future__ import annotations

import base64
import json
import re
import zlib
from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property, lru_cache
from itertools import zip_longest
from operator import add
from typing import Final, Literal

from pydantic import TypeAdapter

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.model.imported.price_list import PackedRows
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField
from wizard.tables.columns.cells import NumberStyle, column_texts, normalise_heading
from wizard.tables.columns.headings import product_group_columns
from wizard.tables.files.tables import Cell, RawTable

DiscountScale = Literal["percent", "fraction", "unclear"]

_SEARCHED_FIELDS: Final[tuple[PriceField, ...]] = ("text", "maker", "part", "number", "ean")
_NONZERO_DIGIT: Final = re.compile("[1-9]")
_COMPRESSION_LEVEL: Final = 3
"""Higher levels save little space, and take several times as long."""
_MAX_CACHED_LISTS: Final = 500
"""A search reads every stored list, and each update of a supplier is one."""


@dataclass(frozen=True, slots=True)
class RowStyle:
    """What only the whole list says about the way to read a row."""

    month_first: bool
    discount_scale: DiscountScale
    tax_percent: Decimal | None
    """The tax that the prices in ``gross_fields`` include."""
    gross_fields: tuple[PriceField, ...]
    numbers: dict[str, NumberStyle]


@dataclass(frozen=True)
class UnpackedRows:
    """The cells of a stored list. A row is known by its position."""

    headings: tuple[str, ...]
    tiers: frozenset[str]
    """The headings of the prices, for any quantity."""
    columns: Sequence[Sequence[Cell]]
    sections: Sequence[str]
    """The mark of used stock that each row has from its sheet, its section or a footnote."""
    style: RowStyle
    searched: Sequence[int]
    """The columns that the search looks at."""

    @cached_property
    def searched_texts(self) -> Sequence[str]:
        """Each row's description, manufacturer, numbers and product group in lower case, one on each line."""
        searched_columns = [column_texts(self.columns[column]) for column in self.searched]
        texts = map(str.casefold, map("\n".join, zip(*searched_columns, strict=True)))
        for column in product_group_columns(self.headings[: len(self.columns)]):
            # A list has few groups, so each is converted only once.
            lines = {group: f"\n{group}".casefold() for group in set(self.columns[column])}
            texts = map(add, texts, map(lines.__getitem__, self.columns[column]), strict=True)
        return list(texts)

    def only(self, positions: Sequence[int]) -> UnpackedRows:
        """Return the list with some of its rows."""
        columns = [[column[position] for position in positions] for column in self.columns]
        return replace(self, columns=columns, sections=[self.sections[position] for position in positions])

    def table_of(self, positions: Sequence[int]) -> RawTable:
        """Return a table with some of the rows."""
        rows = tuple((position, [column[position] for column in self.columns]) for position in positions)
        return RawTable("", self.headings, rows)


_STYLE: Final = TypeAdapter(RowStyle)


def column_positions(header: Sequence[str], columns: Mapping[PriceField, str]) -> dict[PriceField, int]:
    """Return the column of each field whose heading a table has."""
    headings = [normalise_heading(heading) for heading in header]
    positions = {}
    for field, heading in columns.items():
        name = normalise_heading(heading)
        if heading in header:
            positions[field] = header.index(heading)
        elif name in headings:
            positions[field] = headings.index(name)
    return positions


def priced_rows(table: RawTable, columns: Mapping[PriceField, str]) -> list[tuple[int, list[Cell]]]:
    """Return the rows that have a price."""
    positions = column_positions(table.header, columns)
    price_columns = [positions[field] for field in MONEY_FIELDS if field in positions]
    return [row for row in with_checkpoints(table.rows) if _has_amount(row[1], price_columns)]


def cells_by_column(rows: Sequence[tuple[int, list[Cell]]]) -> list[tuple[Cell, ...]]:
    """Columns compress better than rows, and are unpacked faster."""
    return list(zip_longest(*(cells for _, cells in rows), fillvalue=""))


def pack_rows(
    table: RawTable, columns: Mapping[PriceField, str], tiers: Set[str], sections: Mapping[int, str], style: RowStyle
) -> PackedRows:
    """Return the rows that have a price; ``columns`` has the heading of each field."""
    priced = priced_rows(table, columns)
    if not priced:
        return PackedRows()
    cells = cells_by_column(priced)
    positions = column_positions(table.header, columns)
    searched = {positions[field] for field in _SEARCHED_FIELDS if field in positions}
    rows = UnpackedRows(
        headings=table.header,
        tiers=frozenset(tiers),
        columns=cells,
        sections=[sections.get(number, "") for number, _ in priced],
        style=style,
        searched=sorted(column for column in searched if column < len(cells)),
    )
    return PackedRows(encode_rows(rows), len(priced), columns)


def _has_amount(cells: Sequence[Cell], columns: Sequence[int]) -> bool:
    return any(column < len(cells) and _NONZERO_DIGIT.search(str(cells[column])) for column in columns)


def encode_rows(rows: UnpackedRows) -> str:
    """Return rows as a compressed text."""
    content = {
        "headings": rows.headings,
        "tiers": sorted(rows.tiers),
        "columns": rows.columns,
        "searched": rows.searched,
        "sections": rows.sections,
        "style": _STYLE.dump_python(rows.style, mode="json"),
    }
    checkpoint()
    compressed = zlib.compress(json.dumps(content, separators=(",", ":")).encode(), _COMPRESSION_LEVEL)
    return base64.b64encode(compressed).decode()


def decode_rows(text: str) -> UnpackedRows | None:
    """Return the rows of a packed text, or None if it is damaged. The compression has a checksum."""
    try:
        content = json.loads(zlib.decompress(base64.b64decode(text)))
        return UnpackedRows(
            headings=tuple(content["headings"]),
            tiers=frozenset(content["tiers"]),
            columns=content["columns"],
            sections=content["sections"],
            style=_STYLE.validate_python(content["style"]),
            searched=content["searched"],
        )
    except ValueError, LookupError, TypeError, zlib.error:
        return None


@lru_cache(maxsize=_MAX_CACHED_LISTS)
def unpack_rows(text: str) -> UnpackedRows | None:
    """Decode rows for the search, which needs them again at every keystroke."""
    return decode_rows(text)
