"""Recognise the columns of measured load by the words in their headings, and choose among their statistics."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

from wizard.inventory.reading.columns.detected_columns import (
    IOPS_PARTS,
    LOAD_FIELDS,
    ColumnDetection,
)
from wizard.model.imported.column_meanings import REASON_HEADING, ColumnCertainty
from wizard.model.parts.servers import Statistic
from wizard.model.values.data_rates import split_rate_unit
from wizard.model.values.numerals import parse_quantities
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import IGNORED_HEADINGS, LOAD_WORDS

STATISTICS: Final[tuple[Statistic, ...]] = ("p95", "peak", "average", "snapshot")
"""The best basis for sizing comes first."""
_WORD: Final = re.compile("|".join((*map(re.escape, sorted(LOAD_WORDS, key=len, reverse=True)), r"\d+")))
_DIRECTIONS: Final = frozenset({"read", "write"})
_TRAFFIC_KINDS: Final = frozenset({"network", "traffic", "throughput", "bandwidth", "received", "sent"})
_STORAGE_KINDS: Final = frozenset({"disk", "storage", *_DIRECTIONS})


class LoadHeading(NamedTuple):
    """What a heading says about a load."""

    field: str | None
    """None unless every word of the heading belongs to one load."""
    statistic: Statistic | None
    is_percent: bool
    direction: str
    """``read``, ``write``, ``received``, ``sent``, or empty for both."""
    disk: str
    """The number of a disk, or empty for the whole machine."""
    kinds: frozenset[str]
    """The kinds of its words, as ``[load]`` in ``tables.toml`` names them."""


def parse_load_heading(heading: str) -> LoadHeading:
    """Interpret a heading.

    Examples
    --------
    >>> [parse_load_heading(text)[:2] for text in ("Peak vCPU %", "95% IOPS", "RAM-Auslastung", "IOPS limit")]
    [('cpu_use', 'peak'), ('iops', 'p95'), ('memory_use', None), (None, None)]
    """
    rate = split_rate_unit(heading)
    text = normalise_heading(rate.rest)
    words = _WORD.findall(text)
    kinds = {LOAD_WORDS[word] for word in words if word in LOAD_WORDS}
    number = "".join(word for word in words if word not in LOAD_WORDS)
    fields = kinds & LOAD_FIELDS.keys()
    directions = kinds & _DIRECTIONS
    if rate.unit is not None or kinds & _TRAFFIC_KINDS:
        fields = set() if fields or kinds & _STORAGE_KINDS else {"network_mbps"}
        directions = kinds & {"received", "sent"}
        # In “Network out in MB/s” and “Total traffic in Mbit/s”, “in” only leads to the unit.
        if "in" in words and not directions and "total" not in kinds:
            directions = {"received"}
    is_load = len(fields) == 1 and "".join(words) == text and (not number or "disk" in kinds)
    if "iops" in fields and ("percent" in kinds or text in IGNORED_HEADINGS):
        is_load = False
    return LoadHeading(
        fields.pop() if is_load else None,
        next((statistic for statistic in STATISTICS if statistic in kinds), None),
        "percent" in kinds or "%" in text,
        directions.pop() if len(directions) == 1 else "",
        number,
        frozenset(kinds),
    )


def column_statistic(columns: ColumnDetection, name: str) -> Statistic | None:
    """Return the statistic that the heading of a field names."""
    return next((parse_load_heading(columns.heading(column)).statistic for column in columns.columns_for(name)), None)


def holds_load(columns: ColumnDetection, name: str, column: int) -> bool:
    """Whether a column has measurements; tools that have collected none write blanks or zeros."""
    cells = (row[column] for _, row in columns.table.rows if column < len(row) and row[column] not in ("", 0, "0"))
    return any(any(parse_quantities(str(cell), LOAD_FIELDS[name])) for cell in cells)


def assign_load_columns(columns: ColumnDetection, fields: Collection[str] = tuple(LOAD_FIELDS)) -> None:
    """Assign those of ``fields`` that have no column yet. Traffic has its own rules, in ``traffic_columns``."""
    headings = {column: parse_load_heading(columns.heading(column)) for column in columns.free_columns()}
    for name in fields:
        if name == "network_mbps" or columns.columns_for(name):
            continue
        by_statistic: dict[Statistic, list[int]] = {}
        for column, heading in headings.items():
            is_candidate = heading.field == name and (name == "iops" or _has_percentages(columns, column, heading))
            if is_candidate and holds_load(columns, name, column):
                by_statistic.setdefault(heading.statistic or "average", []).append(column)
        if not by_statistic:
            continue
        choices = [
            _without_overlap(by_statistic[statistic], headings) for statistic in STATISTICS if statistic in by_statistic
        ]
        # The average of all operations says more than the peak of the reads alone.
        choices.sort(key=lambda choice: {headings[column].direction for column in choice} < _DIRECTIONS)
        for column in choices[0]:
            columns.assign(column, name, REASON_HEADING, ColumnCertainty.CERTAIN)
    if "iops" in fields:
        _assign_parts_of_total(columns, headings)


def _assign_parts_of_total(columns: ColumnDetection, headings: dict[int, LoadHeading]) -> None:
    """Assign the reads and writes beside a column of all IOPS. They give only the share of writes."""
    if not columns.columns_for("iops") or any(iops_part_columns(columns, direction) for direction in IOPS_PARTS):
        return
    parts = [
        column
        for column, heading in headings.items()
        if heading.field == "iops" and heading.direction and holds_load(columns, "iops", column)
    ]
    for statistic in STATISTICS:
        alike = [column for column in parts if (headings[column].statistic or "average") == statistic]
        chosen = _without_overlap(alike, headings)
        if {headings[column].direction for column in chosen} == _DIRECTIONS:
            for column in chosen:
                columns.assign(column, IOPS_PARTS[headings[column].direction], REASON_HEADING, ColumnCertainty.CERTAIN)
            return


def iops_part_columns(columns: ColumnDetection, direction: str) -> list[int]:
    """Return the columns of the reads or of the writes."""
    assigned = (*columns.columns_for("iops"), *columns.columns_for(IOPS_PARTS[direction]))
    return [column for column in assigned if parse_load_heading(columns.heading(column)).direction == direction]


def _has_percentages(columns: ColumnDetection, column: int, heading: LoadHeading) -> bool:
    return heading.is_percent or any(str(cell).rstrip().endswith("%") for cell in columns.sample_cells(column))


def _without_overlap(candidates: Sequence[int], headings: dict[int, LoadHeading]) -> list[int]:
    """Return the columns that add up to the whole load: a total replaces its disks, and its reads and writes."""
    whole = [column for column in candidates if not headings[column].disk] or candidates
    both = [column for column in whole if not headings[column].direction] or whole
    return sorted({(headings[column].disk, headings[column].direction): column for column in reversed(both)}.values())
