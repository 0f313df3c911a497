"""Parse utilisation in exports: the load of the guests and the length of the measurement."""

from __future__ import annotations

import re
from collections.abc import Iterable
from fractions import Fraction
from itertools import islice
from typing import Final

from wizard.importers.columns.cells import normalise_heading
from wizard.importers.files.tables import Cell, RawTable
from wizard.model.numerals import parse_quantities

_PERIOD_LABELS: Final = frozenset(
    ("performancehistory", "performanceduration", "duration", "collectionduration", "projectduration", "timerange")
)
_PERIOD: Final = re.compile(r"(\d+(?:[.,]\d+)?)\s*(hour|day|week|month)s?", re.IGNORECASE)
_DAYS_PER_UNIT: Final = {"hour": Fraction(1, 24), "day": Fraction(1), "week": Fraction(7), "month": Fraction(30)}
_SEARCH_ROWS: Final = 60


def parse_percent(cell: Cell) -> Fraction | None:
    """Parse a cell as a percentage from 0 to 100, or return None.

    Examples
    --------
    >>> [str(parse_percent(cell)) for cell in ("12,5 %", 7.25, "", "120")]
    ['25/2', '29/4', 'None', 'None']
    """
    if isinstance(cell, bool):
        return None
    values = [value for value in parse_quantities(str(cell), "%") if 0 <= value <= 100]
    return values[-1] if values else None


def find_measured_days(tables: Iterable[RawTable]) -> int | None:
    """Return the measurement period in days from an export's settings, if given; 0 means under a day."""
    for table in tables:
        for cells in (table.header, *(cells for _, cells in islice(table.rows, _SEARCH_ROWS))):
            period = (
                len(cells) > 1 and normalise_heading(str(cells[0])) in _PERIOD_LABELS and _PERIOD.search(str(cells[1]))
            )
            if period:
                return int(Fraction(period[1].replace(",", ".")) * _DAYS_PER_UNIT[period[2].casefold()])
    return None
