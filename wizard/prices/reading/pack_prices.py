"""Find out whether the price in a row of a price list is for a pack of several pieces."""

from __future__ import annotations

import re
from collections.abc import Container, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceMapping
from wizard.tables.columns.headings import TERM_PATTERNS
from wizard.tables.files.tables import Cell

_COUNT: Final = re.compile(r"(?<![\d.,])(\d{1,4})(?:[.,]00?)?(?![.,]?\d)")
_MAX_REMARK_LENGTH: Final = 80


class Pack(NamedTuple):
    """The pieces that a row's price is for, and the supplier's words if that is in doubt."""

    pieces: int = 1
    remark: str = ""


@lru_cache(maxsize=4096)  # A column repeats a few values.
def names_pack(text: str) -> bool:
    """Return whether a text speaks of a pack of several pieces."""
    return TERM_PATTERNS["pack"].search(text) is not None and not TERM_PATTERNS["also_single"].search(text)


class PackReader:
    """A price is divided only if its heading says that it is for a pack. Any other sign of a pack is a doubt."""

    def __init__(self, headings: Sequence[str], mapping: PriceMapping) -> None:
        self._headings = headings
        self._read: Container[str] = set(mapping.columns.values())
        prices = [mapping.columns[field] for field in MONEY_FIELDS if field in mapping.columns]
        self._is_settled = "price_unit" in mapping.columns
        self._pack_prices = [heading for heading in prices if TERM_PATTERNS["per_pack"].search(heading)]
        self._is_per_piece = all(TERM_PATTERNS["per_piece"].search(heading) for heading in prices)
        self._divides = len(self._pack_prices) == len(prices)
        sizes = (
            heading for heading in headings if heading not in prices and TERM_PATTERNS["pack_size"].search(heading)
        )
        self.size_heading = "" if self._is_settled else next(sizes, "")
        """The column with the number of pieces in a pack, if there is one."""

    @property
    def divides(self) -> bool:
        """Whether the prices are divided by the size of their pack."""
        return self._divides and bool(self.size_heading)

    def read(self, cells: Sequence[Cell]) -> Pack:
        """Return what a row says of its pack."""
        if self._is_settled:
            return Pack()
        by_heading = list(zip(self._headings, cells, strict=False))
        size = next((cell_as_text(cell) for heading, cell in by_heading if heading == self.size_heading != ""), "")
        counts = _COUNT.findall(size)
        pieces = int(counts[0]) if len(counts) == 1 else 0
        if pieces and self.divides:
            return Pack(pieces)
        if self._pack_prices and pieces != 1:
            return Pack(remark=self._pack_prices[0])
        if pieces != 1 and (counts or names_pack(size)) and not self._is_per_piece:
            return Pack(remark=f"{self.size_heading}: {size}"[:_MAX_REMARK_LENGTH])
        beside = [cell for heading, cell in by_heading if heading not in self._read and heading != self.size_heading]
        remarks = (cell for cell in (*beside, *cells[len(by_heading) :]) if isinstance(cell, str) and names_pack(cell))
        return Pack(remark=next(remarks, "")[:_MAX_REMARK_LENGTH])
