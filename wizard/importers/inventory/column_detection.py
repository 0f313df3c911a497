"""Detect the fields of a machine list's columns from user overrides, headings and cell content.

An uncertain mapping becomes a multiple-choice question. The strongest evidence wins, not the first column.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Final

from wizard.importers.columns.amounts import Sizes, bare_numbers, is_unknown, unit_by_size
from wizard.importers.columns.cells import squash, truth
from wizard.importers.columns.headings import CORES, DISKS, GUESTS, OTHERS, PARTS, POWER, bare, forms, meanings
from wizard.importers.columns.rows import is_lettered, is_sum
from wizard.importers.files.tables import Cell, Table
from wizard.model.numerals import measures
from wizard.model.text import Text
from wizard.model.understood import (
    AS_SAID,
    BY_CELLS,
    BY_HEADING,
    Choice,
    ColumnMeaning,
    Question,
    SumCompared,
    Sureness,
    Understood,
    as_written,
)

Words = Mapping[str, Sequence[str]]
SIZES: Final = frozenset({"memory", "disk", "used", "provisioned", "most_memory", "memory_used"})
COUNTS: Final = frozenset({"vcpus", "count", "sockets", "cores_per_socket", "cores"})
FIELDS: Final[Mapping[str, Text]] = {
    "name": Text("name"),
    "vcpus": Text("vCPUs"),
    "memory": Text("memory"),
    "disk": Text("disk"),
    "used": Text("used space"),
    "power": Text("power state"),
    "count": Text("number of VMs"),
}
"""Display labels of the fields that the user may be asked about."""
_SIZED: Final = ("vcpus", "memory", "disk")
"""The resources that every machine has."""
SEVERAL: Final = " + "
"""Separates several headings of one field, such as disk columns that are summed."""
_SAMPLE: Final = 200
_SHOWN: Final = 5
_WORD: Final = re.compile(r"[^\W\d_]+|%")
_LETTER: Final = re.compile(r"[^\W\d_]")
_DRIVE: Final = re.compile(
    r"(?:(?:laufwerk|drive) [c-z]\b|[c-z]:\\?):?\s*(?:in |[\[(])?(?:[mgt]i?b)?[\])]?", re.IGNORECASE
)
_TIMES: Final = re.compile(r"\s*(\d{1,4})\s*(?:[x×*]\s*(\d{1,3})?|stk\.?|stück|pcs\.?|vms?)\s*", re.IGNORECASE)
_NUMBERED: Final = re.compile(r"\d+|(?<=\s)[a-z]:?(?=\s*(?:[\[(].*)?$)", re.IGNORECASE)


@dataclass
class Columns:
    """The state of column detection for one table."""

    table: Table
    found: dict[int, ColumnMeaning] = field(default_factory=dict)
    samples: dict[int, list[Cell]] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)

    def sample(self, number: int) -> list[Cell]:
        """Return the first cells of a column, skipping empty and unknown ones."""
        if number not in self.samples:
            rows = (cells[number] for _, cells in self.table.rows[:_SAMPLE] if number < len(cells))
            self.samples[number] = [_whole(cell) for cell in rows if not is_unknown(cell)]
        return self.samples[number]

    def of(self, name: str) -> list[int]:
        """Return the indices of the columns assigned to a field."""
        return [number for number, one in self.found.items() if one.field == name]

    def knows(self, name: str) -> bool:
        """Whether a field has a column or an open question about one."""
        return bool(self.of(name)) or any(question.field == name for question in self.questions)

    def take(self, number: int, name: str, reason: Text, sure: Sureness, unit: str = "") -> None:
        """Assign a field to a column."""
        self.found[number] = ColumnMeaning(self.table.header[number].strip(), name, reason, sure, unit)

    def fits(self, name: str, number: int) -> bool:
        """Whether most cells of a column are valid for a field; an empty column suits any field but the name."""
        cells = self.sample(number)
        if name == "name":
            sizes = Sizes(cells, "")  # “1.5 TB” has letters, too
            if None not in map(truth, cells) and not _differ(cells):
                return False  # “VM: yes” is a flag, not a name
            return any(isinstance(cell, str) and _LETTER.search(cell) and sizes.bytes(cell) is None for cell in cells)
        reads: Callable[[Cell], object]
        if name in SIZES:
            reads = Sizes(cells, unit_by_size("disk", bare_numbers(cells)) or "GB").bytes
        elif name in COUNTS:
            reads = count_of
        elif name == "power":
            reads = is_power
        else:
            return True
        return sum(reads(cell) not in (None, False) for cell in cells) * 2 >= len(cells)


def count_of(cell: Cell) -> int | None:
    """Parse a whole count, optionally followed by “vCPU”."""
    if isinstance(cell, bool):
        return None
    if isinstance(cell, int | float):
        return int(cell) if 0 <= cell <= 1 << 16 and cell == int(cell) else None  # infinity is not a count
    if times := _TIMES.fullmatch(cell):
        return count_of(int(times[1]) * int(times[2] or 1))
    found = measures(cell, "vCPU")
    return int(found[-1]) if found and found[-1].denominator == 1 and 0 <= found[-1] <= 1 << 16 else None


def is_power(cell: Cell) -> bool:
    """Whether a cell holds a power state."""
    return isinstance(cell, bool) or squash(str(cell)) in POWER


def understand(table: Table, given: Mapping[str, str], words: Sequence[Words] = (GUESTS,)) -> Columns:
    """Detect the fields of a list's columns, by default for a list of machines.

    Parameters
    ----------
    table
        The list, starting at its header row.
    given
        The user's mapping from field to heading. A heading may be followed by a unit, and several may be joined by
        :data:`HEADING_SEPARATOR`. A column mapped to the empty field name is ignored.
    words
        Known headings by field, most reliable first; later vocabularies apply to the remaining columns.
    """
    columns = Columns(table)
    _take_given(columns, given)
    for known in words:
        _take_headings(columns, known)
    if GUESTS in words:
        _take_cells(columns)
    _take_disks(columns)
    _doubt_cores(columns)
    _take_parts(columns)
    _take_name(columns)
    _take_units(columns)
    return columns


def names_columns(headings: Sequence[str], words: Words) -> bool:
    """Whether any of the headings is recognised."""
    return any(meanings(headings, words)) or any(_has_part(text, name) for text in headings for name in PARTS)


def understood(columns: Columns, sums: Sequence[SumCompared] = (), machines: int = 0) -> Understood:
    """Return the detection result as a value for display."""
    header, rows = columns.table.header, columns.table.rows
    every = tuple(columns.found.get(number, ColumnMeaning(text.strip())) for number, text in enumerate(header))
    first = tuple(as_written(cells) for _, cells in islice((row for row in rows if not is_sum(row[1])), _SHOWN))
    last = next((as_written(cells) for number, cells in rows if sums and number == sums[-1].row), ())
    return Understood(columns.table.name, every, first, tuple(columns.questions), tuple(sums), last, machines)


def _whole(cell: Cell) -> Cell:
    """Convert a whole float to ``int``: a workbook stores 512 as 512.0."""
    return int(cell) if isinstance(cell, float) and cell.is_integer() else cell


def _take_given(columns: Columns, given: Mapping[str, str]) -> None:
    for name, said in given.items():
        if not _take_said(columns, name, said):
            for one in said.split(SEVERAL):
                _take_said(columns, name, one)


def _take_said(columns: Columns, name: str, said: str) -> bool:
    for form, unit in forms(said):
        for at, heading in enumerate(columns.table.header):
            if at not in columns.found and squash(heading) == form:
                columns.take(at, name, AS_SAID, Sureness.CERTAIN, unit or bare(said)[1])
                return True
    return False


def _take_headings(columns: Columns, words: Words) -> None:
    taken = {one.field for one in columns.found.values()}
    words = {name: known for name, known in words.items() if name not in taken}
    headings = ["" if number in columns.found else text for number, text in enumerate(columns.table.header)]
    for number, one in enumerate(meanings(headings, words, columns.fits)):
        if one is not None:
            columns.take(number, one.field, BY_HEADING, Sureness.CERTAIN, one.unit)
    for number, one in enumerate(meanings(headings, words)):
        unfit = one is not None and one.field in _SIZED and not columns.of(one.field) and columns.sample(number)
        if one is not None and unfit and number not in columns.found:
            columns.take(number, "", Text("its cells contain no {what}", what=FIELDS[one.field]), Sureness.LIKELY)


def _take_cells(columns: Columns) -> None:
    """Assign the columns of a headerless table by content. Identifying the vCPUs determines the rest."""
    if not is_lettered(columns.table):
        return
    free = [at for at in range(len(columns.table.header)) if at not in columns.found and columns.sample(at)]
    sized = [at for at in free if any(map(_has_unit, columns.sample(at)))]
    whole = [at for at in free if at not in sized and columns.fits("vcpus", at)]
    if whole and not columns.of("vcpus"):
        if len(whole) > 1 or not (sized or columns.of("memory")):
            _ask(columns, "vcpus", whole)
            return
        columns.take(whole[0], "vcpus", BY_CELLS, Sureness.LIKELY)
    rest = [at for at in free if at not in columns.found and columns.fits("disk", at)]
    open_yet = [name for name in ("memory", "disk") if not columns.of(name)]
    if len(rest) == len(open_yet) == 2 and (smaller := _smaller(columns, *rest)) is not None:
        rest.sort(key=lambda at: at != smaller)
        for at, name in zip(rest, open_yet, strict=True):
            columns.take(at, name, BY_CELLS, Sureness.LIKELY)
    elif rest:
        for name in open_yet:
            _ask(columns, name, rest)


def _smaller(columns: Columns, one: int, other: int) -> int | None:
    """Return the column with the smaller size in every row, if any: memory never exceeds disk size."""
    one_sizes, other_sizes = (Sizes(columns.sample(at), "GB") for at in (one, other))
    less = {
        size < larger
        for _, cells in columns.table.rows[:_SAMPLE]
        if max(one, other) < len(cells)
        and (size := one_sizes.bytes(cells[one])) is not None
        and (larger := other_sizes.bytes(cells[other])) is not None
        and size != larger
    }
    return None if len(less) != 1 else one if less.pop() else other


def _has_unit(cell: Cell) -> bool:
    return isinstance(cell, str) and not bare_numbers([cell]) and Sizes([], "").bytes(cell) is not None


def _take_disks(columns: Columns) -> None:
    """Assign columns such as “Disk 1” and “Disk 2”, or “SSD” and “HDD”, to the disk field to be summed."""
    header, taken = columns.table.header, columns.of("disk")
    more = [
        at
        for at, text in enumerate(header)
        if at not in columns.found and _is_a_disk(text) and columns.fits("disk", at)
    ]
    # “Disk” is the first disk next to “Disk 2”, but the total next to “Disk 1”.
    if taken and more and not _is_a_disk(header[taken[0]]) and "2" not in header[more[0]]:
        return
    for at in more:
        columns.take(at, "disk", Text("one of several disks"), Sureness.CERTAIN, bare(_NUMBERED.sub("", header[at]))[1])


def _is_a_disk(heading: str) -> bool:
    plain = bare(_NUMBERED.sub("", heading))[0]
    return bool(plain in DISKS or _DRIVE.fullmatch(heading) or (plain in GUESTS["disk"] and _NUMBERED.search(heading)))


def _doubt_cores(columns: Columns) -> None:
    """Flag the vCPU column for review if both cores and processors are listed: cores may be per socket."""
    header = [squash(text) for text in columns.table.header]
    cores = [at for at, text in enumerate(header) if text in CORES and columns.sample(at)]
    several = any((count_of(cell) or 1) > 1 for at in columns.of("sockets") for cell in columns.sample(at))
    for at in columns.of("vcpus"):
        if not cores or columns.found[at].reason == AS_SAID:
            continue
        if at in cores and several:
            columns.take(at, "vcpus", Text("may be per socket"), Sureness.LIKELY)
        elif header[at].startswith(("cpu", "pro")) and cores[0] not in columns.found:
            columns.take(at, "vcpus", Text("may be the socket count"), Sureness.LIKELY)


def _take_parts(columns: Columns) -> None:
    """Assign unmatched fields by a keyword in a longer heading; ask the user if several columns match."""
    for name in _SIZED:
        if columns.of(name):
            continue
        fitting = [
            number
            for number, heading in enumerate(columns.table.header)
            if number not in columns.found and _has_part(heading, name) and columns.fits(name, number)
        ]
        if len(fitting) > 1:
            _ask(columns, name, fitting)
        elif fitting:
            unit = bare(columns.table.header[fitting[0]])[1]
            columns.take(fitting[0], name, Text("keyword in the heading"), Sureness.LIKELY, unit)


def _has_part(heading: str, name: str) -> bool:
    words = set(_WORD.findall(heading.casefold()))
    return squash(heading) not in OTHERS and bool(words & PARTS[name]) and not words & PARTS["not"]


def _take_name(columns: Columns) -> None:
    """Find the name column by its unique values when no heading identifies it."""
    if columns.of("name") or not any(columns.knows(name) for name in _SIZED):
        return
    free = [
        at for at in range(len(columns.table.header)) if at not in columns.found or columns.found[at].field == "host"
    ]
    differing = [at for at in free if columns.sample(at) and _differ(columns.sample(at))]
    texts = [at for at in differing if columns.fits("name", at)]
    # Machine names may be plain numbers.
    named = [at for at in texts or differing if _names(columns.table.header[at])]
    fitting = named or (texts if is_lettered(columns.table) else [])
    if len(fitting) == 1:
        columns.take(fitting[0], "name", Text("unique in every row"), Sureness.LIKELY)
    elif texts:
        _ask(columns, "name", texts)


def _names(heading: str) -> bool:
    return _has_part(heading, "name") or any(form in GUESTS["name"] for form, _ in forms(heading))


def _differ(cells: Sequence[Cell]) -> bool:
    return len({str(cell).casefold() for cell in cells}) == len(cells)


def _ask(columns: Columns, name: str, numbers: Sequence[int]) -> None:
    choices = tuple(
        Choice(heading, Text("{heading} ({cells})", heading=heading, cells=", ".join(map(str, columns.sample(at)[:3]))))
        for at in numbers
        if (heading := columns.table.header[at].strip())
    )
    question = Text("which column contains the {what} of a VM?", what=FIELDS[name])
    columns.questions.append(Question(name, question, choices))


def _take_units(columns: Columns) -> None:
    """Infer the unit of unitless numbers, or ask the user if it is ambiguous."""
    for number, one in list(columns.found.items()):
        if one.field not in SIZES or one.unit:
            continue
        unit = unit_by_size("memory" if one.field == "memory" else "disk", bare_numbers(columns.sample(number)))
        if unit is not None:
            columns.found[number] = replace(one, unit=unit)
            continue
        if one.field == "memory_used":  # sizing uses it only on request
            continue
        columns.questions.append(unit_question(one.field, one.heading, columns.sample(number)))


def unit_question(name: str, heading: str, cells: Sequence[Cell]) -> Question:
    """Build the question that asks for the unit of a column's unitless numbers."""
    units = ("GB", "MB") if name == "memory" else ("GB", "TB", "MB")
    question = Text(
        "“{heading}”: what unit are values such as {cells} in?", heading=heading, cells=", ".join(map(str, cells[:3]))
    )
    return Question(name, question, tuple(Choice(f"{heading} {unit}", Text("{unit}", unit=unit)) for unit in units))
