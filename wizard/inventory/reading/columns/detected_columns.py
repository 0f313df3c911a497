"""The fields of a machine list, and the record of which column holds which."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from itertools import islice
from operator import itemgetter
from typing import Final

from wizard.model.imported.column_meanings import (
    REASON_USER_CHOICE,
    ColumnCertainty,
    ColumnMeaning,
    Question,
    SumCompared,
    TableInterpretation,
    cells_as_text,
)
from wizard.model.inputs.stored_inventory import Figure, Firmware, MarkedField
from wizard.model.values.data_rates import split_rate_unit
from wizard.model.values.numerals import parse_quantities
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tables.columns.byte_sizes import (
    SizeParser,
    bytes_per_unit,
    has_unit,
    infer_unit,
    is_unknown,
    split_disks,
    unitless_numbers,
)
from wizard.tables.columns.cells import normalise_heading, parse_bool
from wizard.tables.columns.headings import CELL_KEYWORDS, HEADING_KEYWORDS, POWER_STATES, heading_words, split_unit
from wizard.tables.columns.remarks import find_size, without_remarks
from wizard.tables.columns.rows import is_total_row
from wizard.tables.files.tables import Cell, RawTable

HeadingVocabulary = Mapping[str, Sequence[str]]
RECLAIMED_FIELDS: Final = ("ballooned", "swapped")
"""Memory that the hypervisor has taken back from a VM."""
PERCENT_FIELDS: Final = ("cpu_use", "memory_use")
IOPS_PARTS: Final = {"read": "read_iops", "write": "write_iops"}
"""The fields that give the share of writes, by direction."""
IOPS_FIELDS: Final = ("iops", *IOPS_PARTS.values())
RATE_FIELDS: Final = (*IOPS_FIELDS, "network_mbps")
LOAD_FIELDS: Final = {
    **dict.fromkeys(PERCENT_FIELDS, "%"),
    **dict.fromkeys(IOPS_FIELDS, "IOPS"),
    "network_mbps": "Mbit/s",
}
"""The measured loads with their units."""
SIZE_FIELDS: Final = frozenset(
    {
        "memory",
        "file_systems",
        "file_systems_used",
        "disk",
        "used",
        "provisioned",
        "most_memory",
        "assigned_memory",
        "memory_used",
        "uncommitted",
        *RECLAIMED_FIELDS,
    }
)
COUNT_FIELDS: Final = frozenset({"vcpus", "count", "sockets", "cores_per_socket", "cores_per_vcpu", "cores", "threads"})
FIELD_LABELS: Final[Mapping[str, Text]] = {
    "name": Text("name"),
    "vcpus": Text("vCPUs"),
    "memory": Text("memory"),
    "disk": Text("disk"),
    "used": Text("used space"),
    "power": Text("power state"),
    "count": Text("number of VMs"),
    "ha": Text("HA"),
    "os": Text("operating system"),
    "site": Text("site"),
    "cluster": Text("cluster"),
    "host": Text("host"),
    "networks": Text("networks"),
    "firmware": Text("firmware"),
    "sockets": Text("sockets"),
    "cores": Text("cores"),
    "cores_per_socket": Text("cores per socket"),
    "cores_per_vcpu": Text("cores per vCPU"),
    "iops": Text("IOPS"),
    "network_mbps": Text("Traffic"),
    "cpu_use": Text("CPU usage"),
    "memory_use": Text("Memory usage"),
    "description": Text("Description"),
}
"""Display labels of the fields that the user can map."""
SIZING_FIELDS: Final[tuple[Figure, ...]] = ("vcpus", "memory", "disk")
"""The resources that every machine has."""
DISK_FIELDS: Final = ("disk", "provisioned", "used")
MARKED_FIELDS: Final[Mapping[str, MarkedField]] = {
    "count": "count",
    "vcpus": "vcpus",
    "sockets": "vcpus",
    "cores_per_socket": "vcpus",
    "cores_per_vcpu": "vcpus",
    "memory": "memory",
    "disk": "disk",
    "provisioned": "disk",
    "used": "disk",
}
"""The fields of a hand-kept list whose cells are marked, each with the column of the workload that shows the mark."""
SAMPLE_ROWS: Final = 200
_PREVIEW_ROWS: Final = 5
_LETTER: Final = re.compile(r"[^\W\d_]")
_LEADING_FIGURE: Final = re.compile(r"(?:[~≈<>≥≤= ]*|(?:min|max|ca|approx)\.? |up to |je )\d", re.IGNORECASE)
"""As in “4 (shared)”, “>= 4” or “min. 4”."""
_COUNT_RANGE: Final = re.compile(r"(\d{1,4})(?:[-–]|to|bis)(\d{1,4})")
_ZERO_DECIMALS: Final = re.compile(r"\d{1,3}([.,])000")
_MULTIPLIER: Final = re.compile(r"\s*(\d{1,4})\s*(?:[x×*]\s*(\d{1,3})?|stk\.?|stück|pcs\.?|vms?)\s*", re.IGNORECASE)
"""A count such as “3x”, “3 Stk.” or “3 VMs”, or the product “2 x 4”."""
_PER_PERIOD: Final = re.compile(
    r"(?:/|\b(?:per|pro|je) ) ?(?:sec|second|sek|sekunde|hour|stunde|day|tag|week|woche|month|monat|year|jahr)\b"
    r"|[kmgt]i?b/(?:min|[hd])\b",
    re.IGNORECASE,
)
"""As in “GB/day”, “TB pro Monat” or “MB/h”."""
_FIRMWARE: Final[Mapping[str, Firmware]] = {
    **dict.fromkeys((*map(normalise_heading, CELL_KEYWORDS["bios"]), "1"), "bios"),
    **dict.fromkeys((*map(normalise_heading, CELL_KEYWORDS["uefi"]), "2"), "uefi"),
}
"""The numbers are the generations of Hyper-V."""


@dataclass
class ColumnDetection:
    """The state of column detection for one table."""

    table: RawTable
    assignments: dict[int, ColumnMeaning] = field(default_factory=dict)
    samples: dict[int, list[Cell]] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)
    disk_lists: set[int] = field(default_factory=set)
    """The columns in which a comma or space between digits separates disks."""
    tool_headings: frozenset[str] = frozenset()
    """The normalised headings that the tool which wrote the table is known to use; empty for a plain list."""
    has_fixed_layout: bool = False
    """Whether a tool chose the columns, so that those not read are known to be unnecessary."""
    is_hand_kept: bool = False
    """Whether this is a typed list of VMs, in which remarks beside figures are skipped and marked."""
    kept_rows: frozenset[int] = frozenset()
    """The rows that the user counts as VMs, whatever they look like."""
    skipped_rows: frozenset[int] = frozenset()

    def sample_cells(self, column: int) -> list[Cell]:
        """Return the first cells of a column, skipping empty and unknown ones."""
        if column not in self.samples:
            filled = (cells[column] for _, cells in self.table.rows if column < len(cells) and cells[column] != "")
            self.samples[column] = [_int_if_whole(cell) for cell in islice(filled, SAMPLE_ROWS) if not is_unknown(cell)]
        return self.samples[column]

    def sample_numbers(self, column: int) -> list[Fraction]:
        """Return the first numbers of a column that have no unit, with each listed disk on its own."""
        lists_disks = column in self.disk_lists
        parts = list[Cell]()
        for cell in self.sample_cells(column):
            parts += (
                split_disks(cell.strip("{}").replace("/", "+"), lists_disks=lists_disks)
                if isinstance(cell, str)
                else [cell]
            )
        return unitless_numbers(parts)

    def sample_rows(self, *columns: int) -> list[tuple[Cell, ...]]:
        """Return the cells of some columns in the first rows."""
        rows = self.table.rows[:SAMPLE_ROWS]
        return [tuple(cells[column] if column < len(cells) else "" for column in columns) for _, cells in rows]

    def column_cells(self, column: int) -> list[Cell]:
        """Return all cells of a column; a boolean becomes text because it would equal 0 or 1."""
        try:
            cells = list(map(itemgetter(column), map(itemgetter(1), self.table.rows)))
        except IndexError:
            cells = [row[column] if column < len(row) else "" for _, row in self.table.rows]
        if bool not in set(map(type, cells)):
            return cells
        return [str(cell) if type(cell) is bool else cell for cell in cells]

    def size_parser(self, column: int, slashed_disks: int = 3) -> SizeParser:
        """Return the parser for an assigned column of sizes. Two figures may be one disk's used space and size."""
        meaning = self.assignments[column]
        mark = ""
        if meaning.field == "memory" and bytes_per_unit(meaning.unit) == GIB:  # “4.000” is never 4,000 GB of memory
            marks = (match[1] for cell in self.sample_cells(column) if (match := _ZERO_DECIMALS.fullmatch(str(cell))))
            mark = next(marks, "")
        return SizeParser(
            self.column_cells(column),
            meaning.unit,
            lists_disks=column in self.disk_lists,
            decimal_mark=mark,
            slashed_disks=slashed_disks if self.may_list_disks(column) else None,
            skips_remarks=self.skips_remarks(meaning.field),
        )

    def skips_remarks(self, name: str) -> bool:
        """Whether words beside the figures of a field are ignored, and their cells marked."""
        return self.is_hand_kept and name in MARKED_FIELDS

    def accepts_named_field(self, name: str, column: int) -> bool:
        """Whether a column suits the field that its heading names. In a plain list, one figure is enough."""
        if self.accepts_field(name, column):
            return True
        if self.tool_headings or name not in MARKED_FIELDS or self.has_rate_heading(column):
            return False
        # “SAN 2” and “Xeon 6226” are names.
        texts = [text for text in map(str, self.sample_cells(column)) if _LEADING_FIGURE.match(text) or find_size(text)]
        if name in COUNT_FIELDS:
            return any(map(parse_remarked_count, texts))
        return any(map(find_size, texts)) or any(map(SizeParser(texts, "GB", skips_remarks=True).parse_bytes, texts))

    def may_list_disks(self, column: int) -> bool:
        """Whether slashes in an assigned column may separate disks, unlike under “Disk (used/total)”."""
        meaning = self.assignments[column]
        names_figures = "/" in meaning.heading and bool(heading_words(meaning.heading) & HEADING_KEYWORDS["fill"])
        return meaning.field in DISK_FIELDS and not names_figures

    def heading(self, column: int) -> str:
        """Return the heading of a column."""
        return self.table.header[column].strip()

    def names_in(self, name: str) -> set[str]:
        """Return the case-folded machine names in a field's column, without their domains."""
        cells = {cell for column in self.columns_for(name) for cell in self.column_cells(column)}
        names = (str(cell).strip().casefold() for cell in cells if cell != "")
        return {text if text[:1].isdigit() else text.partition(".")[0] for text in names}

    def free_columns(self) -> list[int]:
        """Return the columns that are neither assigned nor known to be unnecessary."""
        return [
            column
            for column, heading in enumerate(self.table.header)
            if column not in self.assignments and split_unit(heading).stem not in self.tool_headings
        ]

    def has_size_unit(self, column: int) -> bool:
        """Whether the heading or the cells of a column name a unit of size."""
        return bool(split_unit(self.heading(column)).unit) or any(map(has_unit, self.sample_cells(column)[:20]))

    def rate_unit(self, column: int) -> str | None:
        """Return the unit of a data rate in a column's heading or first cells, as ``split_rate_unit`` does."""
        texts = (self.heading(column), *map(str, self.sample_cells(column)[:20]))
        return next((rate.unit for rate in map(split_rate_unit, texts) if rate.unit is not None), None)

    def has_rate_heading(self, column: int) -> bool:
        """Whether a heading names an amount per time, which is never a size."""
        heading = self.heading(column)
        return split_rate_unit(heading).unit is not None or _PER_PERIOD.search(heading) is not None

    def has_flags(self, column: int) -> bool:
        """Whether most filled cells of a column say yes or no."""
        cells = self.sample_cells(column)
        return 2 * sum(parse_bool(cell) is not None for cell in cells) > len(cells)

    def is_mapped_by_user(self, name: str) -> bool:
        """Whether the user chose the column of a field."""
        return any(self.assignments[column].reason == REASON_USER_CHOICE for column in self.columns_for(name))

    def columns_for(self, name: str) -> list[int]:
        """Return the indices of the columns assigned to a field."""
        return [column for column, meaning in self.assignments.items() if meaning.field == name]

    def may_have_field(self, name: str) -> bool:
        """Whether a field has a column or an open question about one."""
        return bool(self.columns_for(name)) or any(question.field == name for question in self.questions)

    def assign(self, column: int, name: str, reason: Text, confidence: ColumnCertainty, unit: str = "") -> None:
        """Assign a field to a column."""
        self.assignments[column] = ColumnMeaning(self.table.header[column].strip(), name, reason, confidence, unit)

    def accepts_field(self, name: str, column: int) -> bool:
        """Whether most cells of a column are valid for a field; an empty column suits any field but the name."""
        cells = self.sample_cells(column)
        if name == "name":
            parser = SizeParser(cells, "")  # “1.5 TB” has letters, too
            if None not in map(parse_bool, cells) and not all_distinct(cells):
                return False  # “VM: yes” is a flag, not a name
            return any(
                isinstance(cell, str) and _LETTER.search(cell) and parser.parse_bytes(cell) is None for cell in cells
            )
        parse: Callable[[Cell], object]
        if name in RECLAIMED_FIELDS:
            return True  # most of their cells are zero
        if name in SIZE_FIELDS:
            if self.has_rate_heading(column):
                return False
            parse = _lenient_size_parser(cells)
        elif name in COUNT_FIELDS:
            parse = parse_count
        elif name == "power":
            parse = is_power_state
        elif name == "ha":
            return self.has_flags(column)
        elif name == "firmware":
            parse = parse_firmware
        elif name == "site":
            return not any("\\" in str(cell) or str(cell).startswith(("/", "[")) for cell in cells)  # file locations
        else:
            return True
        return sum(parse(cell) not in (None, False) for cell in cells) * 2 >= len(cells)


def _lenient_size_parser(cells: Sequence[Cell]) -> Callable[[Cell], object]:
    """Return a parser that accepts a cell as one number or as a list of disks."""
    number = SizeParser(cells, infer_unit("disk", unitless_numbers(cells)) or "GB")
    disks = SizeParser(cells, "B", lists_disks=True)
    return lambda cell: number.parse_bytes(cell) or ("," in str(cell) and disks.parse_bytes(cell))


def parse_count(cell: Cell) -> int | None:
    """Parse a whole count, optionally followed by “vCPU”."""
    if isinstance(cell, bool):
        return None
    if isinstance(cell, int | float):
        return int(cell) if 0 <= cell <= 1 << 16 and cell == int(cell) else None  # infinity is not a count
    if times := _MULTIPLIER.fullmatch(cell):
        return parse_count(int(times[1]) * int(times[2] or 1))
    values = parse_quantities(cell.removesuffix("(s)"), "vCPU")
    return int(values[-1]) if values and values[-1].denominator == 1 and 0 <= values[-1] <= 1 << 16 else None


def parse_remarked_count(cell: Cell) -> int | None:
    """Parse a count that may have words beside it; of a range, the larger end counts."""
    count = parse_count(cell)
    if count is not None or not isinstance(cell, str):
        return count
    figures = without_remarks(cell.lstrip("x×"))
    if bounds := _COUNT_RANGE.fullmatch(figures):
        return max(map(int, bounds.groups()))
    return parse_count(figures)


def describe_guess(column: ColumnMeaning) -> Text:
    """Describe how an uncertain column was interpreted."""
    if column.field in FIELD_LABELS:
        text = Text("“{heading}” is read as the {what}: {reason}", what=FIELD_LABELS[column.field])
    else:
        text = Text("“{heading}” is ignored: {reason}")
    return text.filled(heading=column.heading, reason=column.reason or "")


def is_power_state(cell: Cell) -> bool:
    """Whether a cell holds a power state."""
    return isinstance(cell, bool) or normalise_heading(str(cell)) in POWER_STATES


def parse_firmware(cell: Cell) -> Firmware | None:
    """Parse a cell as BIOS or UEFI."""
    return _FIRMWARE.get(normalise_heading(str(cell)))


def summarise_detection(
    columns: ColumnDetection, sums: Sequence[SumCompared] = (), machines: int = 0
) -> TableInterpretation:
    """Return the detection result as a value for display."""
    header = columns.table.header
    rows = columns.table.rows
    meanings_by_column = tuple(
        columns.assignments.get(column, ColumnMeaning(text.strip())) for column, text in enumerate(header)
    )
    first_rows = tuple(
        cells_as_text(cells) for cells in islice((cells for _, cells in rows if not is_total_row(cells)), _PREVIEW_ROWS)
    )
    total_row = next((cells_as_text(cells) for number, cells in rows if sums and number == sums[-1].row), ())
    return TableInterpretation(
        columns.table.name, meanings_by_column, first_rows, tuple(columns.questions), tuple(sums), total_row, machines
    )


def _int_if_whole(cell: Cell) -> Cell:
    """Convert a whole float to ``int``: a workbook stores 512 as 512.0."""
    return int(cell) if isinstance(cell, float) and cell.is_integer() else cell


def all_distinct(cells: Sequence[Cell]) -> bool:
    """Whether no two cells are equal, ignoring case."""
    return len({str(cell).casefold() for cell in cells}) == len(cells)
