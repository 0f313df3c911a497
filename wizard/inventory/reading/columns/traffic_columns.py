"""Find the columns of the VMs' network traffic and their units, and ask where either is in doubt."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.columns.load_columns import STATISTICS, LoadHeading, parse_load_heading
from wizard.model.imported.column_meanings import (
    HEADING_SEPARATOR,
    IGNORED_COLUMN,
    REASON_HEADING,
    Choice,
    ColumnCertainty,
    Question,
)
from wizard.model.values.data_rates import COMMON_RATE_UNITS, split_rate_unit
from wizard.model.values.numerals import parse_numbers, parse_quantities
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import IGNORED_HEADINGS

_DIRECTIONS: Final = frozenset({"received", "sent"})
_NETWORK_WORDS: Final = frozenset({"network", "traffic", *_DIRECTIONS})
_MEASUREMENT_WORDS: Final = frozenset({"traffic", "throughput", "usage", "average", "p95", *_DIRECTIONS})
"""The kinds of words that tell traffic from the name of a network or the speed of an adapter."""
_ADAPTER_MBPS: Final = frozenset({100, 1000, 2000, 2500, 10_000, 20_000, 25_000, 40_000, 50_000, 100_000})
"""The speeds of Ethernet adapters and of their pairs."""


def assign_traffic_columns(columns: ColumnDetection) -> None:
    """Assign the column with the best statistic for each direction that the user has not mapped."""
    headings = [parse_load_heading(heading) for heading in columns.table.header]
    candidates = [column for column in columns.free_columns() if _holds_traffic(columns, column, headings[column])]
    candidates.sort(key=lambda column: STATISTICS.index(headings[column].statistic or "average"))
    mapped = columns.columns_for("network_mbps")
    has_both_directions = {headings[column].direction for column in (*mapped, *candidates)} >= _DIRECTIONS
    taken = {headings[column].direction for column in mapped}
    if mapped and (not has_both_directions or not taken <= _DIRECTIONS):
        return
    adapters = []
    for column in candidates:
        direction = headings[column].direction
        if direction in taken or (has_both_directions and not direction):
            continue
        if not has_both_directions and _may_be_adapter_speed(columns, column, headings[column]):
            adapters.append(column)
            continue
        taken.add(direction)
        columns.assign(column, "network_mbps", REASON_HEADING, ColumnCertainty.CERTAIN)
    if adapters and not taken:
        _ask_about_adapter_speed(columns, adapters[0])


def _holds_traffic(columns: ColumnDetection, column: int, heading: LoadHeading) -> bool:
    if heading.field != "network_mbps":
        return False
    figures = (split_rate_unit(str(cell)).rest for cell in set(columns.column_cells(column)))
    if not any(any(parse_numbers(figure)) for figure in figures):
        return False
    names_network = bool(heading.kinds & _NETWORK_WORDS)
    unit = columns.rate_unit(column)
    if unit is not None:
        return names_network or "bit" in unit  # “Throughput MB/s” is usually that of the disks
    if heading.is_percent or normalise_heading(columns.heading(column)) in IGNORED_HEADINGS:
        return False
    return names_network and bool(heading.direction or heading.kinds & _MEASUREMENT_WORDS)


def _may_be_adapter_speed(columns: ColumnDetection, column: int, heading: LoadHeading) -> bool:
    """Whether most cells are like “10 Gbit/s” under “Network”, which as traffic would need far too fast ports."""
    if heading.kinds & _MEASUREMENT_WORDS:
        return False
    unit = columns.rate_unit(column) or "Mbit/s"
    cells = columns.sample_cells(column)
    speeds = [parse_quantities(f"{cell} {unit}", "Mbit/s") or parse_quantities(str(cell), "Mbit/s") for cell in cells]
    readable = [readings for readings in speeds if any(readings)]
    return 2 * sum(not _ADAPTER_MBPS.isdisjoint(readings) for readings in readable) > len(readable)


def _ask_about_adapter_speed(columns: ColumnDetection, column: int) -> None:
    heading = columns.heading(column)
    columns.assign(column, IGNORED_COLUMN, Text("it looks like the speed of the adapters"), ColumnCertainty.LIKELY)
    text = Text(
        "what does the column “{heading}” ({cells}) contain?", heading=heading, cells=_examples(columns, column)
    )
    choices = (Choice(heading, Text("Traffic")), Choice(heading, Text("Leave it out"), IGNORED_COLUMN))
    columns.questions.append(Question("network_mbps", text, choices, is_blocking=False))


def assign_traffic_units(columns: ColumnDetection) -> None:
    """Take the units from the headings, and ask once about the columns whose figures have none."""
    traffic = columns.columns_for("network_mbps")
    for column in traffic:
        meaning = columns.assignments[column]
        columns.assignments[column] = replace(meaning, unit=meaning.unit or split_rate_unit(meaning.heading).unit or "")
    unclear = [column for column in traffic if lacks_rate_unit(columns, column)]
    if not unclear:
        return
    headings = [columns.heading(column) for column in unclear]
    choices = [
        Choice(HEADING_SEPARATOR.join(f"{heading} {unit}" for heading in headings), Text("{unit}", unit=unit))
        for unit in COMMON_RATE_UNITS
    ]
    choices.append(Choice(HEADING_SEPARATOR.join(headings), Text("Leave it out"), IGNORED_COLUMN))
    cells = _examples(columns, unclear[0])
    text = Text("“{heading}”: what unit are values such as {cells} in?", heading=", ".join(headings), cells=cells)
    # The VMs can be sized without their traffic, so the import goes on.
    columns.questions.append(Question("network_mbps", text, tuple(choices), is_blocking=False))


def lacks_rate_unit(columns: ColumnDetection, column: int) -> bool:
    """Whether a column of traffic has figures whose unit is not known."""
    if columns.assignments[column].unit:
        return False
    rates = (split_rate_unit(str(cell)) for cell in columns.sample_cells(column))
    return any(not rate.unit and any(parse_numbers(rate.rest)) for rate in rates)


def _examples(columns: ColumnDetection, column: int) -> str:
    return ", ".join(map(str, columns.sample_cells(column)[:3]))
