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
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache
from itertools import zip_longest
from operator import add
from typing import Final, Literal

from pydantic import TypeAdapter

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.model.imported.price_list import PackedRows
from wizard.model.parts.price_mapping import MAX_SAVED_MAPPINGS, MONEY_FIELDS, PriceField
from wizard.tables.columns.cells import NumberStyle, column_texts
from wizard.tables.columns.headings import product_group_columns
from wizard.tables.files.tables import Cell, RawTable

DiscountScale = Literal["percent", "fraction", "unclear"]

_SEARCHED_FIELDS: Final[tuple[PriceField, ...]] = ("text", "maker", "part", "number", "ean")
_NONZERO_DIGIT: Final = re.compile("[1-9]")
_COMPRESSION_LEVEL: Final = 3
"""Higher levels save little space, and take several times as long."""


@dataclass(frozen=True, slots=True)
class RowStyle:
    """What only the whole list says about the way to read a row."""

    month_first: bool
    discount_scale: DiscountScale
    tax_percent: Decimal | None
    """The tax that the prices in ``gross_fields`` include."""
    gross_fields: tuple[PriceField, ...]
    numbers: dict[str, NumberStyle]


@dataclass(frozen=True, slots=True)
class UnpackedRows:
    """The cells of a stored list. A row is known by its position."""

    headings: tuple[str, ...]
    tiers: frozenset[str]
    """The headings of the prices, for any quantity."""
    columns: Sequence[Sequence[Cell]]
    sections: Sequence[str]
    """The mark of used stock that each row has from its sheet, its section or a footnote."""
    style: RowStyle
    searched_texts: Sequence[str]
    """Each row's description, manufacturer, numbers and product group in lower case, one on each line."""

    def table_of(self, positions: Sequence[int]) -> RawTable:
        """Return a table with some of the rows."""
        rows = tuple((position, [column[position] for column in self.columns]) for position in positions)
        return RawTable("", self.headings, rows)


_STYLE: Final = TypeAdapter(RowStyle)


def pack_rows(
    table: RawTable, positions: Mapping[PriceField, int], tiers: Set[str], sections: Mapping[int, str], style: RowStyle
) -> PackedRows:
    """Return the rows that have a price; ``positions`` has the column of each field."""
    price_columns = [positions[field] for field in MONEY_FIELDS if field in positions]
    priced = [row for row in with_checkpoints(table.rows) if _has_amount(row[1], price_columns)]
    if not priced:
        return PackedRows()
    # Columns compress better than rows, and are unpacked faster.
    columns = list(zip_longest(*(cells for _, cells in priced), fillvalue=""))
    searched = {positions[field] for field in _SEARCHED_FIELDS if field in positions}
    content = {
        "headings": table.header,
        "tiers": sorted(tiers),
        "columns": columns,
        "searched": sorted(column for column in searched if column < len(columns)),
        "sections": [sections.get(number, "") for number, _ in priced],
        "style": _STYLE.dump_python(style, mode="json"),
    }
    checkpoint()
    compressed = zlib.compress(json.dumps(content, separators=(",", ":")).encode(), _COMPRESSION_LEVEL)
    return PackedRows(base64.b64encode(compressed).decode(), len(priced))


def _has_amount(cells: Sequence[Cell], columns: Sequence[int]) -> bool:
    return any(column < len(cells) and _NONZERO_DIGIT.search(str(cells[column])) for column in columns)


@lru_cache(maxsize=MAX_SAVED_MAPPINGS)
def unpack_rows(text: str) -> UnpackedRows | None:
    """Return the rows of a packed text, or None if it is damaged. The compression has a checksum."""
    try:
        content = json.loads(zlib.decompress(base64.b64decode(text)))
        columns = content["columns"]
        searched_columns = [column_texts(columns[column]) for column in content["searched"]]
        texts = map(str.casefold, map("\n".join, zip(*searched_columns, strict=True)))
        for column in product_group_columns(content["headings"][: len(columns)]):
            # A list has few groups, so each is converted only once.
            lines = {group: f"\n{group}".casefold() for group in set(columns[column])}
            texts = map(add, texts, map(lines.__getitem__, columns[column]), strict=True)
        searched_texts = list(texts)
        style = _STYLE.validate_python(content["style"])
        return UnpackedRows(
            tuple(content["headings"]), frozenset(content["tiers"]), columns, content["sections"], style, searched_texts
        )
    except ValueError, LookupError, TypeError, zlib.error:
        return None
