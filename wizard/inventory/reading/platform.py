"""What a file says about today's platform: its hypervisor, and the time of the export."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import datetime, time, timedelta
from typing import Final

from wizard.model.inputs.project import Hypervisor
from wizard.model.values.days import parse_dates
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.files.tables import Cell, RawTable

_SAMPLE_ROWS: Final = 50
_SHEET_NAMES: Final[dict[Hypervisor, re.Pattern[str]]] = {
    "vmware": re.compile(r"(?<![a-z])(esxi?|vsphere)(?![a-z])", re.IGNORECASE),
    "hyper-v": re.compile(r"(?<![a-z])hyp(er)?[- ]?v(?![a-z])", re.IGNORECASE),
}
"""The hypervisor in a sheet name, such as “ESXi VMs” or “Hyper-V”."""
_CELLS: Final[dict[Hypervisor, re.Pattern[str]]] = {
    "vmware": re.compile(r"^(vmware )?(esxi?|vsphere)( \d.*)?$|^vmware$|\.vm(x|dk)$", re.IGNORECASE),
    "hyper-v": re.compile(r"^(microsoft )?hyper-?v\b|\.a?vhdx?$", re.IGNORECASE),
    "other": re.compile(r"^(nutanix )?ahv\b", re.IGNORECASE),
}
"""The hypervisor that a cell reveals, as in “VMware ESXi 8.0”, “web01.vhdx” or “Nutanix AHV”."""
_PLATFORM_HEADING: Final = re.compile(r"hypervisor|platform|plattform|path|pfad|version|^os$|hostos")
"""The normalised heading of a column with such cells, as in “hypervisor” or “diskpath”."""
_TIME: Final = re.compile(r"[ T](\d{1,2}):([0-5]\d)(?::[\d.]+)? ?([AP]M)?.*$", re.IGNORECASE)
"""The time of day in “2025-03-01T14:30:00Z” or “3/1/2025 2:30 PM”."""
_EXCEL_EPOCH: Final = datetime(1899, 12, 30)  # noqa: DTZ001 - exports state local times
_EXCEL_DAYS: Final = range(36_526, 73_051)
"""The years 2000 to 2099."""


def detect_hypervisor(tables: Iterable[RawTable]) -> Hypervisor | None:
    """Return the platform that the names of the sheets or their first cells name, unless they name several."""
    found = Counter(hypervisor for table in tables for hypervisor in _named_in(table))
    return next(iter(found)) if len(found) == 1 else None


def _named_in(table: RawTable) -> Iterator[Hypervisor]:
    yield from (name for name, pattern in _SHEET_NAMES.items() if pattern.search(table.name))
    columns = [n for n, heading in enumerate(table.header) if _PLATFORM_HEADING.search(normalise_heading(heading))]
    cells = {str(row[n]).strip() for _, row in table.rows[:_SAMPLE_ROWS] for n in columns if n < len(row)}
    yield from (name for name, pattern in _CELLS.items() if any(map(pattern.search, cells)))


def parse_times(cell: Cell | None) -> tuple[datetime, ...]:
    """Return the possible times of a cell: none, one, or two if day and month are ambiguous.

    Examples
    --------
    >>> cells = ("2026/12/15 10:30:00", "4/30/2027 1:05 PM", 46507.5, "Never")
    >>> [str(moment) for cell in cells for moment in parse_times(cell)]
    ['2026-12-15 10:30:00', '2027-04-30 13:05:00', '2027-04-30 12:00:00']
    """
    text = str(cell or "").strip()[:60]
    if re.fullmatch(r"\d{5}(\.\d+)?", text):
        return (_EXCEL_EPOCH + timedelta(days=float(text)),) if int(float(text)) in _EXCEL_DAYS else ()
    clock = time()
    if match := _TIME.search(text):
        hour = int(match[1])
        if match[3]:
            hour = hour % 12 + (12 if match[3].upper() == "PM" else 0)
        clock = time(min(hour, 23), int(match[2]))
        text = text[: match.start()]
    return tuple(datetime.combine(day, clock) for day in parse_dates(text))
