"""Read guests from a table with detected columns; used for all generic lists and most tool exports."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import lru_cache
from itertools import repeat
from typing import Final, Literal, NamedTuple

from wizard.inventory.reading.columns.descriptions import read_descriptions
from wizard.inventory.reading.columns.detected_columns import (
    COUNT_FIELDS,
    DISK_FIELDS,
    IOPS_FIELDS,
    LOAD_FIELDS,
    MARKED_FIELDS,
    RATE_FIELDS,
    SIZE_FIELDS,
    SIZING_FIELDS,
    ColumnDetection,
    parse_count,
    parse_remarked_count,
)
from wizard.inventory.reading.columns.load_columns import column_statistic
from wizard.inventory.reading.merging import ExclusionReason, ImportAudit
from wizard.inventory.reading.os_names import is_bare_windows, join_os_version
from wizard.inventory.reading.surplus_cells import check_surplus_cells
from wizard.inventory.reading.utilisation import SNAPSHOT, UNSPECIFIED, Measurement, read_percentages, read_rates
from wizard.model.imported.column_meanings import Question, SumCompared, cell_as_text
from wizard.model.imported.list_marks import MAX_CELL_LENGTH, MAX_LIST_ROWS, FoundMark
from wizard.model.inputs.stored_inventory import MarkedField
from wizard.model.values.name_lists import join_first
from wizard.model.values.progress import iter_with_progress
from wizard.model.values.text import Text
from wizard.model.values.units import MIB
from wizard.tables.columns.byte_sizes import SizeParser, is_unknown
from wizard.tables.columns.cells import column_texts, map_distinct, normalise_heading, parse_bool
from wizard.tables.columns.headings import CELL_KEYWORDS, POWER_STATES, TOTAL_LABELS
from wizard.tables.columns.numbers import Number
from wizard.tables.columns.remarks import is_blank, is_sentence
from wizard.tables.columns.rows import RunningTotals, is_total_label, is_total_row, repeats_header
from wizard.tables.files.tables import Cell, RawTable

MAX_VCPUS: Final = 4_096
_MAX_GUESTS_PER_ROW: Final = 10_000
MIN_PLAUSIBLE_MEMORY: Final = 64 * MIB
_MAX_NAME_LENGTH: Final = 10_000
_CONTROL_CHARACTERS: Final = dict.fromkeys((*range(32), 127), " ")
_VCLS: Final = re.compile(r"vcls([-_ (]|$)", re.IGNORECASE)
_ADDRESS: Final = re.compile(
    r"(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?:/\d+)?|\b(?:[0-9a-f]{2}-){5}[0-9a-f]{2}\b"
    r"|(?<![\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}(?:/\d+)?",
    re.IGNORECASE,
)
"""An IP or MAC address, such as “10.0.0.5/24”, “fe80::1” or “00-50-56-ab-cd-ef”."""
_NETWORK_SEPARATOR: Final = re.compile(r"[,;|\n]")
_MAX_NETWORKS: Final = 100
DISK_LABEL: Final = re.compile(
    r"\.(a?vhdx?|vmdk|qcow2|raw|img)$|^(hard ?disk|disk|festplatte|platte|scsi|sata|virtio|ide) ?\d"
    r"|^[a-z]:\\?$|-disk-\d",
    re.IGNORECASE,
)
"""A cell that names a disk, such as “web01.vmdk”, “Hard disk 2”, “D:” or “vm-100-disk-0”."""
_DRIVE_FIELDS: Final = frozenset({*DISK_FIELDS, *IOPS_FIELDS})
_MACHINE_FIGURES: Final = ("vcpus", "memory", "count")
_MACHINE_TEXTS: Final = ("name", "os", "host", "site", "cluster", "identity")
"""Two rows that differ in one of these figures or texts are not the same VM."""
PowerState = Literal["on", "off", "suspended"]
_EXCLUSION_NOTES: Final[Mapping[ExclusionReason, Text]] = {
    "template": Text("excluded: templates ({count})"),
    "placeholder": Text("excluded: Site Recovery Manager placeholders ({count}); the VM is counted at its own site"),
    "vcls": Text("excluded: vCLS VMs ({count}); VMware cluster services are not migrated"),
    "ft_secondary": Text("excluded: Fault Tolerance secondary VMs ({count}); the primary VMs are counted"),
}


def is_vcls(name: str) -> bool:
    """Whether a guest is one of VMware's cluster services."""
    return _VCLS.match(name) is not None


def sanitise_name(name: str) -> str:
    """Replace control characters in a name and truncate it to the length a project accepts."""
    return (name if name.isprintable() else name.translate(_CONTROL_CHARACTERS))[:_MAX_NAME_LENGTH].strip()


@lru_cache(maxsize=4096)
def short_host_name(host: str) -> str:
    """Return a host name without its domain, or an empty string for an IP address."""
    first = host.partition(".")[0]
    return "" if first.isdigit() or ":" in host else first


def host_lookup_name(host: str) -> str:
    """Return the name by which a host is matched across sheets, which may or may not give its domain."""
    return (short_host_name(host) or host).casefold()


@lru_cache(maxsize=1024)
def location_name(text: str) -> str:
    """Return the name of a site, cluster or network without any IP or MAC address in it.

    Examples
    --------
    >>> [location_name(text) for text in ("DMZ 192.0.2.0/24", "00:50:56:aa:bb:cc", "n/a", "VLAN 10")]
    ['DMZ', '', '', 'VLAN 10']
    """
    name, addresses = _ADDRESS.subn("", "" if is_unknown(text) else text)
    return sanitise_name(name.replace("()", "").strip(" -_") if addresses else name)


@lru_cache(maxsize=1024)
def network_names(*texts: str) -> tuple[str, ...]:
    """Return the distinct networks that some cells name."""
    names = (location_name(part.strip()) for text in texts for part in _NETWORK_SEPARATOR.split(text.strip("{}")))
    return tuple(dict.fromkeys(filter(None, names)))[:_MAX_NETWORKS]


def note_excluded_rows(rows: Iterable[tuple[int, ExclusionReason | None]], sheet: str, audit: ImportAudit) -> None:
    """Report which rows are excluded from sizing, and why."""
    by_reason: dict[ExclusionReason | None, list[int]] = {}
    for row, reason in rows:
        by_reason.setdefault(reason, []).append(row)
    for exclusion, text in _EXCLUSION_NOTES.items():
        if numbers := by_reason.get(exclusion):
            audit.add("info", sheet, text.filled(count=len(numbers)), numbers)


def note_vm_count(table: RawTable, count: int, audit: ImportAudit, *, is_confirmed: bool = False) -> None:
    """Name a sheet with the number of its VMs, unless it is the whole file; ``is_confirmed`` if the user chose it."""
    if table.is_hidden:
        text = Text("hidden sheet “{sheet}”: {n:VM|VMs} read", sheet=table.name, n=count)
        audit.add("warning" if count and not is_confirmed else "info", table.name, text)
    elif table.name != audit.file:
        audit.add("info", table.name, Text("“{sheet}”: {n:VM|VMs} read", sheet=table.name, n=count))


@lru_cache(maxsize=1024, typed=True)
def parse_power_state(cell: Cell) -> PowerState | None:
    """Parse a cell as on, off or suspended."""
    return POWER_STATES.get(normalise_heading(str(cell)))  # type: ignore[return-value]


def note_unknown_power_states(states: Iterable[tuple[int, str]], sheet: str, audit: ImportAudit) -> None:
    """Name the power states that are filled in but not understood, given each with its row."""
    unknown = {row: state for row, state in states if parse_power_state(state) is None and not is_blank(state)}
    if unknown:
        names = join_first(list(dict.fromkeys(map(sanitise_name, unknown.values()))))
        text = Text("VMs with an unknown power state, sized as running: {count} ({states})")
        audit.add("warning", sheet, text.filled(count=len(unknown), states=names), unknown)


@dataclass(slots=True)
class MachineRow:
    """A parsed row of a machine list."""

    row: int
    name: str
    texts: dict[str, str]
    """Text values such as power state and cluster, by field."""
    amounts: dict[str, Number | None]
    """The counts, the IOPS, the traffic in Mbit/s and the sizes in exact bytes, by field."""
    excluded: ExclusionReason | None = None
    count: int = 1
    cpu_percent: Fraction | None = None
    memory_percent: Fraction | None = None
    measurement: Measurement = UNSPECIFIED
    description: str = ""
    merged_rows: tuple[int, ...] = ()
    """The further rows that list its disks."""

    @property
    def declines_ha(self) -> bool:
        """Whether the list says that the VM needs no HA; an empty cell says nothing."""
        return bool(self.texts.get("ha")) and parse_bool(self.texts["ha"]) is False

    @property
    def without_rates(self) -> dict[str, Number | None]:
        """The figures that add up exactly; IOPS are rounded, and the busier direction differs between VMs."""
        return {name: amount for name, amount in self.amounts.items() if name not in RATE_FIELDS}

    def with_amount(self, name: str, amount: Number) -> MachineRow:
        """Return the row with another figure or number of VMs."""
        count = int(amount) if name == "count" else self.count
        return replace(self, amounts=self.amounts | {name: amount}, count=count)


class RowDoubt(NamedTuple):
    """A reason to mark one field of a row."""

    row: int
    field: MarkedField
    reason: Text
    column: int | None = None
    """The doubtful column, if not all of the field."""
    question: Question | None = None
    excerpt: str = ""
    """What to cite instead of the whole cell."""
    is_about_column: bool = False


@dataclass
class MachineTable:
    """The machines of one table, with its row counts and total comparisons."""

    columns: ColumnDetection
    machines: list[MachineRow]
    rows: int = 0
    unnamed: int = 0
    sums: tuple[SumCompared, ...] = ()
    last_total: int = 0
    """The number of the last row with a total."""
    doubts: list[RowDoubt] = field(default_factory=list)
    """The figures that have a second reading."""
    row_figures: str = ""

    @property
    def name(self) -> str:
        """The name of the sheet or file."""
        return self.columns.table.name

    @property
    def vm_count(self) -> int:
        """The number of VMs that are sized."""
        return sum(machine.count for machine in self.machines if machine.excluded is None)


def sum_amounts(machines: Iterable[MachineRow], name: str) -> Number:
    """Return the total of a figure over all VMs of these rows."""
    return sum(machine.count * (1 if name == "count" else machine.amounts.get(name) or 0) for machine in machines)


def describe_totals(machines: Sequence[MachineRow]) -> Text:
    """Return the totals of the rows that are sized, to compare two readings of a list."""
    sized = [machine for machine in machines if machine.excluded is None]
    return Text(
        "{vms:VM|VMs}, {vcpus:vCPU|vCPUs}, {memory:size} memory, {disks:size} of disks",
        vms=sum_amounts(sized, "count"),
        vcpus=sum_amounts(sized, "vcpus"),
        memory=round(sum_amounts(sized, "memory")),
        disks=round(sum_amounts(sized, "disk") or sum_amounts(sized, "provisioned")),
    )


def describe_readings(
    question: Text, assumed: Text, machines: Sequence[MachineRow], other: Text, other_machines: Sequence[MachineRow]
) -> Text:
    """Return an open question with the totals of the assumed answer and of the other one."""
    return Text(
        "{question} Assumed: “{assumed}”, with {totals}. “{other}” gives {other_totals}",
        question=question,
        assumed=assumed,
        totals=describe_totals(machines),
        other=other,
        other_totals=describe_totals(other_machines),
    )


def size_parsers(columns: ColumnDetection) -> dict[int, SizeParser]:
    """Return the parser for each assigned column of sizes."""
    return {
        column: columns.size_parser(column)
        for column, meaning in columns.assignments.items()
        if meaning.field in SIZE_FIELDS
    }


def read_machines(
    columns: ColumnDetection,
    audit: ImportAudit,
    measurement: Measurement = UNSPECIFIED,
    correct: Callable[[MachineRow], MachineRow] | None = None,
) -> MachineTable:
    """Read the machines of a table; other rows are skipped and reported in the audit.

    ``correct`` changes each row before it is compared with the list's totals.
    """
    check_surplus_cells(columns, audit)
    parsers = size_parsers(columns)
    header = [normalise_heading(text) for text in columns.table.header]
    result = MachineTable(columns, [])
    issues = _RowIssues()
    totals = RunningTotals()
    parsed = parse_rows(columns, parsers, measurement, audit)
    for (number, cells), machine in zip(
        iter_with_progress(columns.table.rows), map(correct, parsed) if correct else parsed, strict=True
    ):
        result.rows += 1
        if number in columns.skipped_rows:
            issues.left_out[number] = Text("as you specified")
        elif number in columns.kept_rows:
            result.machines.append(_as_restored(machine))
            totals.add_row(machine.amounts, machine.count or 1)
        elif is_total_row(cells) or (machine.name and _is_labelled_total(machine, totals, result.machines)):
            totals.compare_total_row(number, _total_row_values(cells, columns, parsers))
        elif repeats_header(cells, header):
            issues.headings.append(number)
        elif result.machines and _continues_machine(machine, result.machines[-1], columns):
            _add_continued_row(machine, cells, parsers, result, totals)
            issues.continued.append(number)
        elif result.machines and _is_extra_disk_row(machine, cells, totals):
            _add_disk_row(machine, result.machines[-1], totals)
            issues.disks.append(number)
        elif not machine.name:
            result.unnamed += 1
            issues.unnamed.append(number)
        elif _is_title(machine, cells, columns):
            issues.titles.append(number)
        else:
            result.machines.append(machine)
            if None in machine.amounts.values():
                issues.record_unreadable_cells(number, cells, columns, machine)
            totals.add_row(machine.amounts, machine.count)
    if columns.is_hand_kept:
        _note_left_out_rows(result, issues, totals, audit)
        _note_wrong_totals(columns, totals, audit)
    else:
        audit.add_total_rows(columns.table.name, totals)
        _note_doubtful_figures(result, audit)
    issues.report_to_audit(columns.table, audit)
    _note_suspicious_rows(result, audit)
    result.sums = tuple(totals.comparisons)
    result.last_total = max(totals.rows, default=0)
    return result


def _as_restored(machine: MachineRow) -> MachineRow:
    named = replace(machine, name=machine.name or f"VM {machine.row}")
    return named if named.count else named.with_amount("count", 1)


def _is_title(machine: MachineRow, cells: Sequence[Cell], columns: ColumnDetection) -> bool:
    if columns.table.counts_bare_names and not is_sentence(machine.name):
        return False
    empty = cells.count("")
    if columns.is_hand_kept and not any(machine.amounts.values()):
        empty = sum(map(is_blank, cells))
    if not any(machine.amounts.values()):  # a cell that is merged down the list also covers its titles
        empty += sum(map(bool, columns.table.filled_cells.get(machine.row, {}).values()))
    return len(cells) - empty <= 1 < len(columns.assignments)


def _note_left_out_rows(sheet: MachineTable, issues: _RowIssues, totals: RunningTotals, audit: ImportAudit) -> None:
    """Cite the rows that the user can restore, without their free text, which may be secret."""
    reasons = {
        **dict.fromkeys(totals.rows, Text("the sum of the rows above")),
        **{total.row: Text("a total") for total in totals.comparisons if not total.fits},
        **dict.fromkeys(issues.unnamed, Text("a row without a name")),
        **dict.fromkeys(issues.titles, Text("a row without figures")),
        **{machine.row: Text("a count of 0") for machine in sheet.machines if not machine.count},
        **issues.left_out,
    }
    cited = sorted(column for name in ("name", *MARKED_FIELDS) for column in sheet.columns.columns_for(name))
    rows = [(number, cells) for number, cells in sheet.columns.table.rows if number in reasons]
    for number, cells in rows[:MAX_LIST_ROWS]:
        texts = [cell_as_text(cells[column]) for column in cited if column < len(cells) and not is_blank(cells[column])]
        if texts:
            audit.add_mark(
                FoundMark(sheet.name, number, sanitise_name(" · ".join(texts))[:MAX_CELL_LENGTH], reasons[number])
            )


def _note_wrong_totals(columns: ColumnDetection, totals: RunningTotals, audit: ImportAudit) -> None:
    counts = set(map(columns.heading, columns.columns_for("vcpus")))
    for total in [total for total in totals.comparisons if not total.fits][:MAX_LIST_ROWS]:
        audit.add("warning", columns.table.name, total.describe(is_size=total.heading not in counts))


def _is_labelled_total(machine: MachineRow, totals: RunningTotals, above: Sequence[MachineRow]) -> bool:
    """Whether a row is labelled as a total, and has no machine-specific text or the exact sums.

    “Summe IT” may be a machine; it counts as a total if it equals the sum of the rows above.
    """
    if len(texts := list(machine.texts.values())) - texts.count("") > 1:
        if len(above) < 2 or machine.name.casefold() not in TOTAL_LABELS:
            return False
        return totals.matches_totals({name: machine.amounts.get(name) for name in SIZING_FIELDS})
    if is_total_label(machine.name):
        return True
    if above and machine.name.casefold().rstrip(":") in CELL_KEYWORDS["all_vms"]:
        return all(
            amount >= sum(row.amounts.get(name) or 0 for row in above)
            for name in ("vcpus", "memory")
            if (amount := machine.amounts.get(name))
        )
    words = machine.name.split()
    named = len(words) > 1 and any(map(is_total_label, words))
    return named and (totals.matches_totals(machine.without_rates) or totals.rows[-1:] == [machine.row - 1])


def _continues_machine(machine: MachineRow, above: MachineRow, columns: ColumnDetection) -> bool:
    """Whether a row takes its name from the VM above it, and differs from that VM at most in its disks."""
    filled = columns.table.filled_cells.get(machine.row)
    if not filled or not columns.is_hand_kept or filled.keys().isdisjoint(columns.columns_for("name")):
        return False
    has_same_size = all(machine.amounts.get(name) in (None, above.amounts.get(name)) for name in _MACHINE_FIGURES)
    has_same_texts = all(machine.texts.get(name, "") in ("", above.texts.get(name)) for name in _MACHINE_TEXTS)
    return has_same_size and has_same_texts


def _add_continued_row(
    machine: MachineRow,
    cells: Sequence[Cell],
    parsers: Mapping[int, SizeParser],
    sheet: MachineTable,
    totals: RunningTotals,
) -> None:
    """Add the disks of a row to the VM that it continues. A size that is merged over these rows counts once."""
    columns = sheet.columns
    above = sheet.machines[-1]
    filled = columns.table.filled_cells[machine.row]
    disks: dict[str, Number | None] = {}
    for name in machine.amounts.keys() & _DRIVE_FIELDS:
        sources = columns.columns_for(name)
        own = [column for column in sources if not filled.get(column)]
        if own == sources:
            disks[name] = machine.amounts[name]
        elif name in DISK_FIELDS:
            disks[name] = sum(parsers[column].parse_bytes(cells[column]) or 0 for column in own) or None
    _add_disk_row(replace(machine, amounts=disks), above, totals)
    # Without a disk of its own, or with the vCPUs and memory written out again, the row may be a second VM.
    restated = [name for name in _MACHINE_FIGURES if filled.keys().isdisjoint(columns.columns_for(name))]
    has_own_disk = any(column not in filled for name in disks if disks[name] for column in columns.columns_for(name))
    if any(map(machine.amounts.get, restated)) or not has_own_disk:
        sheet.doubts.append(RowDoubt(above.row, "count", Text("the name may stand for several VMs")))


def _add_disk_row(machine: MachineRow, above: MachineRow, totals: RunningTotals) -> None:
    for name in machine.amounts.keys() & _DRIVE_FIELDS:
        above.amounts[name] = _add_sizes(above.amounts[name], machine.amounts[name])
    totals.add_row(machine.amounts, above.count)
    above.merged_rows += (machine.row,)


def _is_extra_disk_row(machine: MachineRow, cells: Sequence[Cell], totals: RunningTotals) -> bool:
    """Whether a row has only the figures of a disk, as when its other cells are merged with the row above."""
    if machine.name:
        return False
    stated = {name for name, amount in machine.amounts.items() if amount}
    if stated.isdisjoint(DISK_FIELDS) or not stated <= _DRIVE_FIELDS:
        return False
    # A second drive may be as large as all above it, like a total without a label.
    has_label = any(DISK_LABEL.search(str(cell)) for cell in cells)
    return has_label or not totals.matches_totals(machine.without_rates)


def _note_suspicious_rows(machine_table: MachineTable, audit: ImportAudit) -> None:
    """Report rows that are imported as written but may be mistakes."""
    machines = machine_table.machines
    if rows := [machine.row for machine in machines if not machine.count]:
        audit.add("warning", machine_table.name, Text("skipped: rows with a VM count of 0"), rows)
    if rows := [machine.row for machine in machines if is_bare_windows(machine.texts.get("os", ""))]:
        text = Text("Windows without a version is not counted as Windows Server: mark the VMs that need its licences")
        audit.add("warning", machine_table.name, text, rows)


def _note_doubtful_figures(machine_table: MachineTable, audit: ImportAudit) -> None:
    """Report the doubts of a table whose cells get no marks, such as a tool's export or a list of hosts."""
    machines = machine_table.machines
    if rows := [machine.row for machine in machines if machine.amounts.get("count", 1) is None]:
        audit.add("warning", machine_table.name, Text("rows without a count are counted once"), rows)
    if rows := [
        machine.row for machine in machines if 0 < (machine.amounts.get("memory") or 0) <= MIN_PLAUSIBLE_MEMORY
    ]:
        text = Text("memory of {least:size} or less: check whether GB is meant", least=MIN_PLAUSIBLE_MEMORY)
        audit.add("warning", machine_table.name, text, rows)
    last = {name: amount for name, amount in machines[-1].without_rates.items() if amount} if len(machines) > 2 else {}
    if len(last) > 1 and all(sum_amounts(machines[:-1], name) == last[name] for name in last):
        text = Text(
            "“{name}” is as large as all the others combined: delete it if it is their total",
            name=machines[-1].name[:60],
        )
        audit.add("warning", machine_table.name, text, [machines[-1].row])


class _RowIssues:
    """Skipped rows and unreadable cells, collected for the audit."""

    def __init__(self) -> None:
        self.headings: list[int] = []
        self.unnamed: list[int] = []
        self.disks: list[int] = []
        self.continued: list[int] = []
        self.titles: list[int] = []
        self.left_out: dict[int, Text] = {}
        self.unreadable: dict[str, list[int]] = {}

    def record_unreadable_cells(
        self, number: int, cells: Sequence[Cell], columns: ColumnDetection, machine: MachineRow
    ) -> None:
        """Record the cells of a row that are invalid for their column."""
        for name, amount in machine.amounts.items():
            if amount is not None or name in LOAD_FIELDS or columns.skips_remarks(name):
                continue
            for column in columns.columns_for(name):
                if column < len(cells) and not is_unknown(cells[column]) and str(cells[column]) not in ("0", "0.0"):
                    self.unreadable.setdefault(columns.assignments[column].heading, []).append(number)

    def report_to_audit(self, table: RawTable, audit: ImportAudit) -> None:
        sheet = table.name
        for note in table.notes:
            audit.add("warning", sheet, note)
        for heading, rows in self.unreadable.items():
            audit.add("warning", sheet, Text("“{heading}”: not a number, treated as unknown", heading=heading), rows)
        if self.headings:
            audit.add("info", sheet, Text("skipped: repeated headings"), self.headings)
        if self.unnamed:
            text = Text("skipped: rows without a name ({count})", count=len(self.unnamed))
            audit.add("warning", sheet, text, self.unnamed)
        if self.disks:
            audit.add("warning", sheet, Text("a disk in a row without a name is added to the VM above it"), self.disks)
        if self.continued:
            text = Text("rows that list a further disk, added to their VM: {count}", count=len(self.continued))
            audit.add("info", sheet, text, self.continued)
        if self.titles:
            audit.add("warning", sheet, Text("skipped: rows with a single cell, such as titles"), self.titles)


def _total_row_values(
    cells: Sequence[Cell], columns: ColumnDetection, parsers: Mapping[int, SizeParser]
) -> dict[str, tuple[str, Number | None]]:
    """Return the values of a total row, omitting fields that span several columns."""
    return {
        meaning.field: (
            meaning.heading,
            parsers[column].parse_bytes(cells[column]) if column in parsers else parse_count(cells[column]),
        )
        for column, meaning in columns.assignments.items()
        if column < len(cells)
        and (column in parsers or meaning.field == "vcpus")
        and len(columns.columns_for(meaning.field)) == 1
    }


def parse_rows(
    columns: ColumnDetection, parsers: Mapping[int, SizeParser], measurement: Measurement, audit: ImportAudit
) -> Iterator[MachineRow]:
    """Yield a machine for each row. Parsing column by column handles each distinct cell only once."""
    texts, amounts = _parse_columns(columns, parsers)
    amounts |= read_rates(columns, audit)
    if statistic := column_statistic(columns, "cpu_use" if columns.columns_for("cpu_use") else "memory_use"):
        measurement = SNAPSHOT if statistic == "snapshot" else measurement._replace(statistic=statistic)
    for (number, _), row_texts, row_amounts, cpu_percent, memory_percent, description in zip(
        columns.table.rows,
        _transpose(texts),
        _transpose(amounts),
        read_percentages(columns, "cpu_use", audit),
        read_percentages(columns, "memory_use", audit),
        read_descriptions(columns),
        strict=False,
    ):
        machine = _build_row(number, row_texts, row_amounts)
        machine.cpu_percent = cpu_percent
        machine.memory_percent = memory_percent
        machine.measurement = measurement
        machine.description = description
        yield machine


def _transpose[T](fields: Mapping[str, Sequence[T]]) -> Iterator[dict[str, T]]:
    """Yield each row's values by field; without fields, empty rows without end."""
    rows = zip(*fields.values(), strict=True) if fields else repeat(())
    return map(dict, map(zip, repeat(tuple(fields)), rows))


def _parse_columns(
    columns: ColumnDetection, parsers: Mapping[int, SizeParser]
) -> tuple[dict[str, list[str]], dict[str, list[Number | None]]]:
    """Return the texts and the amounts of all rows, by field."""
    texts: dict[str, list[str]] = {"name": [""] * len(columns.table.rows)}
    amounts: dict[str, list[Number | None]] = {}
    for column, meaning in columns.assignments.items():
        name = meaning.field
        cells = columns.column_cells(column)
        if column in parsers:
            sizes = map_distinct(parsers[column].parse_bytes, cells)
            amounts[name] = list(map(_add_sizes, amounts[name], sizes, strict=False)) if name in amounts else sizes
        elif name in COUNT_FIELDS:
            counts = map_distinct(parse_remarked_count if columns.skips_remarks(name) else parse_count, cells)
            amounts[name] = list(counts) if name == "count" else [count or None for count in counts]
        elif name == "networks" and name in texts:
            texts[name] = list(map("\n".join, zip(texts[name], column_texts(cells), strict=True)))
        elif name == "os" and name in texts:
            texts[name] = list(map(join_os_version, texts[name], column_texts(cells), strict=False))
        elif name and name not in (*LOAD_FIELDS, "description"):
            texts[name] = column_texts(cells)
    return texts, amounts


def _add_sizes(first: Number | None, second: Number | None) -> Number | None:
    return second if first is None else first + (second or 0)


def _build_row(number: int, texts: dict[str, str], amounts: dict[str, Number | None]) -> MachineRow:
    name = sanitise_name(texts["name"])
    sockets = amounts.get("sockets")
    if sockets and amounts.get("vcpus") is None:
        amounts["vcpus"] = sockets * (amounts.get("cores_per_socket") or 1)
    vcpus = amounts.get("vcpus")
    cores_per_vcpu = amounts.get("cores_per_vcpu")
    if vcpus and cores_per_vcpu:
        amounts["vcpus"] = vcpus * cores_per_vcpu
    excluded: ExclusionReason | None = None
    if "template" in texts and parse_bool(texts["template"]):
        excluded = "template"
    elif is_vcls(name):
        excluded = "vcls"
    quantity = amounts.get("count")
    count = 1 if quantity is None else min(int(quantity), _MAX_GUESTS_PER_ROW)
    return MachineRow(row=number, name=name, texts=texts, amounts=amounts, excluded=excluded, count=count)
