"""Parse utilisation in exports: the load of the guests and the length of the measurement."""

from __future__ import annotations

import re
from collections.abc import Iterable
from fractions import Fraction
from itertools import islice
from typing import Final

from wizard.importers.columns.cells import squash
from wizard.importers.files.tables import Cell, Table
from wizard.model.numerals import measures

_PERIODS: Final = frozenset(
    ("performancehistory", "performanceduration", "duration", "collectionduration", "projectduration", "timerange")
)
_PERIOD: Final = re.compile(r"(\d+(?:[.,]\d+)?)\s*(hour|day|week|month)s?", re.IGNORECASE)
_DAYS: Final = {"hour": Fraction(1, 24), "day": Fraction(1), "week": Fraction(7), "month": Fraction(30)}
_LINES: Final = 60


def percent(cell: Cell) -> Fraction | None:
    """Parse a cell as a percentage from 0 to 100, or return None.

    Examples
    --------
    >>> [str(percent(cell)) for cell in ("12,5 %", 7.25, "", "120")]
    ['25/2', '29/4', 'None', 'None']
    """
    if isinstance(cell, bool):
        return None
    found = [one for one in measures(str(cell), "%") if 0 <= one <= 100]
    return found[-1] if found else None


def days_measured(tables: Iterable[Table]) -> int | None:
    """Return the measurement period in days from an export's settings, if given; 0 means under a day."""
    for table in tables:
        for cells in (table.header, *(cells for _, cells in islice(table.rows, _LINES))):
            stated = len(cells) > 1 and squash(str(cells[0])) in _PERIODS and _PERIOD.search(str(cells[1]))
            if stated:
                return int(Fraction(stated[1].replace(",", ".")) * _DAYS[stated[2].casefold()])
    return None
