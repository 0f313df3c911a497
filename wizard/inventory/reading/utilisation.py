"""Read measured load from its columns, find how it was measured, and report both."""

from __future__ import annotations

import math
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import islice
from typing import Final, NamedTuple

from wizard.inventory.reading.columns.detected_columns import IOPS_FIELDS, IOPS_PARTS, ColumnDetection
from wizard.inventory.reading.columns.load_columns import column_statistic, iops_part_columns
from wizard.inventory.reading.columns.traffic_columns import lacks_rate_unit
from wizard.inventory.reading.merging import ImportAudit, InventoryPart
from wizard.model.imported.measured import round_up_hundredths
from wizard.model.inputs.workload import MAX_NETWORK_MBPS
from wizard.model.parts.servers import Statistic
from wizard.model.values.data_rates import MBPS_PER_UNIT, split_rate_unit
from wizard.model.values.name_lists import join_first
from wizard.model.values.numerals import parse_numbers, parse_quantities
from wizard.model.values.text import Text
from wizard.tables.columns.byte_sizes import is_unknown
from wizard.tables.columns.cells import map_distinct, normalise_heading
from wizard.tables.columns.numbers import Number, detect_decimal_mark, parse_cell_number
from wizard.tables.files.tables import Cell, RawTable

_MAX_IOPS: Final = 10_000_000
"""The most that a project accepts for one VM."""
_MAX_DAYS: Final = 10_000
_MAX_PERCENT: Final = {"cpu_use": 200, "memory_use": 100}
"""Processors in turbo mode exceed their nominal capacity."""
_PERIOD_LABELS: Final = frozenset(
    (
        "performancehistory",
        "performanceduration",
        "performancedataduration",
        "duration",
        "collectionduration",
        "projectduration",
        "timerange",
    )
)
_PERIOD: Final = re.compile(r"(?<!\d)(\d{1,6}(?:[.,]\d{1,6})?)\s*(hour|day|week|month)s?", re.IGNORECASE)
"""The length of a measurement, such as “30 days” or “1.5 weeks”."""
_DAYS_PER_UNIT: Final = {"hour": Fraction(1, 24), "day": Fraction(1), "week": Fraction(7), "month": Fraction(30)}
_SEARCH_ROWS: Final = 60
_VMWARE: Final = re.compile("vmware|esx|vsphere", re.IGNORECASE)
_STATISTIC_NAMES: Final[Mapping[Statistic, Text]] = {
    "snapshot": Text("a single sample"),
    "average": Text("the average"),
    "p95": Text("the 95th percentile"),
    "peak": Text("the peak"),
}


class Measurement(NamedTuple):
    """How the load in a file was measured."""

    days: int | None = None
    """0 means under a day."""
    statistic: Statistic = "average"
    """The statistic of the columns whose heading names none."""
    sheets: tuple[str, ...] = ()
    """The sheets that say so."""


UNSPECIFIED: Final = Measurement()
SNAPSHOT: Final = Measurement(0, "snapshot")


def find_measurement(tables: Iterable[RawTable]) -> Measurement:
    """Return what the settings in an export say about its measurement."""
    found = UNSPECIFIED
    for table in tables:
        for label, value in _iter_settings(table):
            if label in _PERIOD_LABELS and found.days is None and (period := _PERIOD.search(value)):
                days = int(Fraction(period[1].replace(",", ".")) * _DAYS_PER_UNIT[period[2].casefold()])
                found = found._replace(days=min(days, _MAX_DAYS), sheets=(*found.sheets, table.name))
            elif label == "percentileutilization" and re.search("9[59]", value):
                found = found._replace(statistic="p95", sheets=(*found.sheets, table.name))
    return found


def _iter_settings(table: RawTable) -> Iterator[tuple[str, str]]:
    """Yield each label with the value beside it or, if that is in the last row, below it."""
    lines = (table.header, *(cells for _, cells in islice(table.rows, _SEARCH_ROWS)))
    pairs = [(cells[0], cells[1]) for cells in lines if len(cells) > 1]
    if table.rows:
        pairs += zip(lines[-2], lines[-1], strict=False)
    return ((normalise_heading(str(label)), str(value)) for label, value in pairs)


def names_vmware(tables: Iterable[RawTable]) -> bool | None:
    """Whether a column “Hypervisor” names VMware; None if no such column is filled."""
    names = {
        str(cell)
        for table in tables
        for column, heading in enumerate(table.header)
        if normalise_heading(heading) == "hypervisor"
        for cell in ColumnDetection(table).column_cells(column)
        if cell != ""
    }
    return any(map(_VMWARE.search, names)) if names else None


def read_percentages(columns: ColumnDetection, name: str, audit: ImportAudit) -> list[Fraction | None]:
    """Return the CPU or memory load of each row, from 0 to 100."""
    if not columns.columns_for(name):
        return [None] * len(columns.table.rows)
    column = columns.columns_for(name)[0]
    cells = columns.column_cells(column)
    numbers = {cell: values[-1] for cell in set(cells) if (values := parse_quantities(str(cell), "%"))}
    valid = {cell: number for cell, number in numbers.items() if 0 <= number <= _MAX_PERCENT[name]}
    if 2 * len(valid) < len(numbers):  # the column is in MHz or GB
        valid = {}
    _note_invalid_cells(columns, column, set(cells) - valid.keys(), audit)
    if not columns.has_fixed_layout and _are_shares(valid):
        text = Text("“{heading}”: no value is above 1, so 0.5 is read as 50 %", heading=columns.heading(column))
        audit.add("warning", columns.table.name, text)
        valid = {cell: 100 * share for cell, share in valid.items()}
    if excessive := [cell for cell, number in valid.items() if number > 100]:
        text = Text("“{heading}”: values above 100 % are read as 100 %", heading=columns.heading(column))
        audit.add("warning", columns.table.name, text)
        valid |= dict.fromkeys(excessive, Fraction(100))
    return list(map(valid.get, cells))


def _are_shares(numbers: Mapping[Cell, Fraction]) -> bool:
    """Whether a column holds shares of 1, as a spreadsheet stores the cells that it shows as percentages."""
    is_small = all(number <= 1 and "%" not in str(cell) for cell, number in numbers.items())
    return is_small and any(number.denominator > 1 for number in numbers.values())


def read_rates(columns: ColumnDetection, audit: ImportAudit) -> dict[str, list[Number | None]]:
    """Return each row's IOPS, reads, writes and traffic by field, as far as the table has them."""
    iops = {column: _read_iops(columns, column, audit) for name in IOPS_FIELDS for column in columns.columns_for(name)}

    def rows_of(group: Sequence[int]) -> list[tuple[float | None, ...]]:
        return list(zip(*(iops[column] for column in group), strict=True))

    rates: dict[str, list[Number | None]] = {}
    if totals := columns.columns_for("iops"):
        rates["iops"] = map_distinct(_sum_iops, rows_of(totals))
    for direction, name in IOPS_PARTS.items():
        if parts := iops_part_columns(columns, direction):
            rates[name] = map_distinct(_sum_unrounded, rows_of(parts))
    if traffic := [_read_traffic(columns, column, audit) for column in columns.columns_for("network_mbps")]:
        rates["network_mbps"] = list(map(_busier_direction, zip(*traffic, strict=True)))
    return rates


def rates_of_guest(amounts: Mapping[str, Number | None]) -> dict[str, Number]:
    """Return the IOPS, share of writes and traffic that a row's figures give, as fields of a guest."""
    fields: dict[str, Number] = {}
    if (iops := amounts.get("iops")) is not None:
        fields["iops"] = min(iops, _MAX_IOPS)
    reads = amounts.get("read_iops")
    writes = amounts.get("write_iops")
    if iops and reads is not None and writes is not None and reads + writes:
        fields["write_percent"] = round(100 * writes / (reads + writes))
    if (mbps := amounts.get("network_mbps")) is not None:
        fields["network_mbps"] = round_up_hundredths(Fraction(mbps))
    return fields


def _read_traffic(columns: ColumnDetection, column: int, audit: ImportAudit) -> list[Fraction | None]:
    """Return a column in Mbit/s. The unit in a cell wins over that of the column."""
    cells = columns.column_cells(column)
    rates = {cell: split_rate_unit(str(cell)) for cell in dict.fromkeys(cells)}
    mark, _ = detect_decimal_mark([rate.rest.strip() for cell, rate in rates.items() if isinstance(cell, str)])
    valid: dict[Cell, Fraction] = {}
    without_unit = set()
    for cell, rate in rates.items():
        number = parse_cell_number(rate.rest if isinstance(cell, str) else cell, mark)
        if number is None or number < 0:
            continue
        unit = rate.unit or columns.assignments[column].unit
        if number and not unit:
            without_unit.add(cell)
            continue
        mbps = number * MBPS_PER_UNIT[unit or "Mbit/s"]
        if mbps <= MAX_NETWORK_MBPS:
            valid[cell] = mbps
    if without_unit:
        text = Text("“{heading}”: traffic without a clear unit is left out", heading=columns.heading(column))
        audit.add("warning", columns.table.name, text)
    _note_invalid_cells(columns, column, rates.keys() - valid.keys() - without_unit, audit)
    _note_ambiguous_rate(columns, column, valid, audit)
    return list(map(valid.get, cells))


def _note_ambiguous_rate(
    columns: ColumnDetection, column: int, rates: Mapping[Cell, Fraction], audit: ImportAudit
) -> None:
    """Warn if no cell tells whether “1.250” has decimals, which are as likely as thousands in a measurement."""
    marked = [cell for cell in rates if isinstance(cell, str) and ("." in cell or "," in cell)]
    if marked and all(len(parse_numbers(split_rate_unit(cell).rest)) > 1 for cell in marked):
        text = Text("“{heading}”: {cell} counts as {mbps:number} Mbit/s", cell=marked[0], mbps=rates[marked[0]])
        audit.add("warning", columns.table.name, text.filled(heading=columns.heading(column)))


def _busier_direction(rates: Iterable[Fraction | None]) -> Fraction | None:
    return max((rate for rate in rates if rate is not None), default=None)


def _read_iops(columns: ColumnDetection, column: int, audit: ImportAudit) -> list[float | None]:
    cells = columns.column_cells(column)
    distinct = dict.fromkeys(cells)
    mark, _ = detect_decimal_mark([cell.strip() for cell in distinct if isinstance(cell, str)])
    valid = {cell: iops for cell in distinct if (iops := _parse_iops(cell, mark)) is not None}
    _note_invalid_cells(columns, column, distinct.keys() - valid.keys(), audit)
    return list(map(valid.get, cells)) if any(valid.values()) else [None] * len(cells)


def _parse_iops(cell: Cell, decimal_mark: str) -> float | None:
    if isinstance(cell, str) and cell.isdecimal():  # nearly every cell of a CSV file
        cell = float(cell)
    elif isinstance(cell, str):
        values = parse_quantities(cell, "IOPS")
        if not values:
            return None
        cell = float(values[-1 if decimal_mark in cell else 0])
    return cell if 0 <= cell <= _MAX_IOPS else None


def _sum_iops(parts: tuple[float | None, ...]) -> int | None:
    return None if parts.count(None) == len(parts) else min(math.ceil(math.fsum(filter(None, parts))), _MAX_IOPS)


def _sum_unrounded(parts: tuple[float | None, ...]) -> Number | None:
    if parts.count(None) == len(parts):
        return None
    total = math.fsum(filter(None, parts))
    return int(total) if total.is_integer() else Fraction(total)


def _note_invalid_cells(columns: ColumnDetection, column: int, unread: Collection[Cell], audit: ImportAudit) -> None:
    if invalid := {cell for cell in unread if not is_unknown(cell) and cell != columns.table.header[column]}:
        cells = zip(columns.table.rows, columns.column_cells(column), strict=True)
        text = Text("“{heading}”: not a valid load, treated as unknown", heading=columns.heading(column))
        audit.add("warning", columns.table.name, text, (row for (row, _), cell in cells if cell in invalid))


def note_load_columns(columns: ColumnDetection, measurement: Measurement, audit: ImportAudit) -> None:
    """Name the columns that the IOPS and the traffic come from, and their statistic."""
    traffic = [column for column in columns.columns_for("network_mbps") if not lacks_rate_unit(columns, column)]
    if headings := [columns.heading(column) for column in traffic]:
        statistic = column_statistic(columns, "network_mbps") or measurement.statistic
        text = Text("traffic from “{headings}”, read as {statistic}", statistic=_STATISTIC_NAMES[statistic])
        audit.add("info", columns.table.name, text.filled(headings=join_first(headings, 4)))
    if headings := [columns.heading(column) for column in columns.columns_for("iops")]:
        statistic = column_statistic(columns, "iops") or measurement.statistic
        text = Text("IOPS from “{headings}”, read as {statistic}", statistic=_STATISTIC_NAMES[statistic])
        audit.add("info", columns.table.name, text.filled(headings=join_first(headings, 4)))
        if statistic == "peak":
            text = Text("the VMs rarely peak at the same time, so the sum of their IOPS is an upper limit")
            audit.add("info", columns.table.name, text)


def describe_load(part: InventoryPart) -> Iterator[Text]:
    """Yield the remarks on what a file has measured, and with which statistic."""
    guests = [imported.guest for imported in part.guests if imported.excluded is None]
    for text, statistics in (
        (Text("CPU load of {n:VM|VMs}, read as {statistic}"), [guest.statistic for guest in guests]),
        (
            Text("load of {n:host|hosts}, read as {statistic}"),
            [host.load.statistic for host in part.hosts or () if host.load],
        ),
    ):
        for statistic, name in _STATISTIC_NAMES.items():
            if count := statistics.count(statistic):
                yield text.filled(n=count, statistic=name)
    if guests and all(guest.iops is None for guest in guests):
        yield Text("the file has no measured IOPS: enter them for I/O-intensive VMs")
