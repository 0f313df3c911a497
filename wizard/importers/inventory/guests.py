"""Read guests from a table with detected columns; used for all generic lists and most tool exports."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import lru_cache
from itertools import repeat
from typing import Any, Final, Literal

from wizard.importers.columns.amounts import SizeParser, is_unknown
from wizard.importers.columns.cells import Number, column_texts, map_distinct, normalise_heading, parse_bool
from wizard.importers.columns.headings import POWER_STATES
from wizard.importers.columns.rows import RunningTotals, is_total_label, is_total_row, repeats_header
from wizard.importers.files.tables import Cell, RawTable
from wizard.importers.inventory.detected_columns import (
    COUNT_FIELDS,
    SIZE_FIELDS,
    ColumnDetection,
    parse_count,
    parse_firmware,
)
from wizard.importers.inventory.merging import ExclusionReason, ImportAudit, ImportedGuest
from wizard.importers.inventory.os_names import is_bare_windows, join_os_version
from wizard.importers.inventory.utilisation import parse_percent
from wizard.model.inventory import Guest
from wizard.model.progress import iter_with_progress
from wizard.model.text import Text
from wizard.model.understood import SumCompared
from wizard.model.units import MIB

MAX_VCPUS: Final = 4_096
_MAX_GUESTS_PER_ROW: Final = 10_000
_MIN_PLAUSIBLE_MEMORY: Final = 64 * MIB
_MAX_NAME_LENGTH: Final = 10_000
_CONTROL_CHARACTERS: Final = dict.fromkeys((*range(32), 127), " ")
_VCLS: Final = re.compile(r"vcls([-_ (]|$)", re.IGNORECASE)
_ADDRESS: Final = re.compile(
    r"(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?:/\d+)?|\b(?:[0-9a-f]{2}-){5}[0-9a-f]{2}\b"
    r"|(?<![\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}(?:/\d+)?",
    re.IGNORECASE,
)
"""An IP or MAC address."""
_NETWORK_SEPARATOR: Final = re.compile(r"[,;|\n]")
_MAX_NETWORKS: Final = 100
_CONTAINER_TYPES: Final = frozenset({"container", "lxc", "ct"})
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


@dataclass
class MachineRow:
    """A parsed row of a machine list."""

    row: int
    name: str
    texts: dict[str, str]
    """Text values such as power state and cluster, by field."""
    amounts: dict[str, Number | None]
    """The vCPU count and the sizes in exact bytes, by field."""
    excluded: ExclusionReason | None = None
    count: int = 1
    measured_days: int | None = None
    """The number of days over which the load was measured."""


@dataclass
class MachineTable:
    """The machines of one table, with its row counts and total comparisons."""

    columns: ColumnDetection
    machines: list[MachineRow]
    rows: int = 0
    unnamed: int = 0
    sums: tuple[SumCompared, ...] = ()

    @property
    def name(self) -> str:
        """The name of the sheet or file."""
        return self.columns.table.name

    @property
    def vm_count(self) -> int:
        """The number of VMs that are sized."""
        return sum(machine.count for machine in self.machines if machine.excluded is None)


def read_machines(columns: ColumnDetection, audit: ImportAudit) -> MachineTable:
    """Read the machines of a table; other rows are skipped and reported in the audit."""
    parsers = {
        column: columns.size_parser(column)
        for column, meaning in columns.assignments.items()
        if meaning.field in SIZE_FIELDS
    }
    header = [normalise_heading(text) for text in columns.table.header]
    result, issues = MachineTable(columns, []), _RowIssues()
    totals = RunningTotals()
    for (number, cells), machine in zip(
        iter_with_progress(columns.table.rows), _parse_rows(columns, parsers), strict=True
    ):
        result.rows += 1
        if is_total_row(cells) or (machine.name and _is_labelled_total(machine, totals)):
            totals.compare_total_row(number, _total_row_values(cells, columns, parsers))
        elif repeats_header(cells, header):
            issues.headings.append(number)
        elif result.machines and _is_extra_disk_row(machine, totals):
            above = result.machines[-1]
            above.amounts["disk"] = (above.amounts["disk"] or 0) + (machine.amounts["disk"] or 0)
            totals.add_row(machine.amounts, above.count)
            issues.disks.append(number)
        elif not machine.name:
            result.unnamed += 1
            issues.unnamed.append(number)
        elif len(cells) - cells.count("") == 1 < len(columns.assignments):
            issues.titles.append(number)
        else:
            result.machines.append(machine)
            if None in machine.amounts.values():
                issues.record_unreadable_cells(number, cells, columns, machine)
            totals.add_row(machine.amounts, machine.count)
    for note in columns.table.notes:
        audit.add("warning", columns.table.name, note)
    audit.add_total_rows(columns.table.name, totals)
    issues.report_to_audit(columns.table.name, audit)
    _note_suspicious_rows(result, audit)
    result.sums = tuple(totals.comparisons)
    return result


def _is_labelled_total(machine: MachineRow, totals: RunningTotals) -> bool:
    """Whether a row is labelled as a total and has no machine-specific text.

    “Summe IT” may be a machine; it counts as a total if it equals the sum of the rows above.
    """
    if len(texts := list(machine.texts.values())) - texts.count("") > 1:
        return False
    if is_total_label(machine.name):
        return True
    words = machine.name.split()
    named = len(words) > 1 and any(map(is_total_label, words))
    return named and (totals.matches_totals(machine.amounts) or totals.rows[-1:] == [machine.row - 1])


def _is_extra_disk_row(machine: MachineRow, totals: RunningTotals) -> bool:
    """Whether a row has only a disk, as when its other cells are merged with the row above."""
    if machine.name or [name for name, amount in machine.amounts.items() if amount] != ["disk"]:
        return False
    return not totals.matches_totals(machine.amounts)


def _note_suspicious_rows(machine_table: MachineTable, audit: ImportAudit) -> None:
    """Report rows that are imported as written but may be mistakes."""
    machines = machine_table.machines
    if rows := [machine.row for machine in machines if not machine.count]:
        audit.add("info", machine_table.name, Text("skipped: rows with a VM count of 0"), rows)
    if rows := [
        machine.row for machine in machines if 0 < (machine.amounts.get("memory") or 0) <= _MIN_PLAUSIBLE_MEMORY
    ]:
        text = Text("memory of {least:size} or less: check whether GB is meant", least=_MIN_PLAUSIBLE_MEMORY)
        audit.add("warning", machine_table.name, text, rows)
    if rows := [machine.row for machine in machines if is_bare_windows(machine.texts.get("os", ""))]:
        text = Text("Windows without a version is not counted as Windows Server: mark the VMs that need its licences")
        audit.add("warning", machine_table.name, text, rows)
    last = {name: amount for name, amount in machines[-1].amounts.items() if amount} if len(machines) > 2 else {}
    if len(last) > 1 and all(
        sum(machine.amounts.get(name) or 0 for machine in machines[:-1]) == last[name] for name in last
    ):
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
        self.titles: list[int] = []
        self.unreadable: dict[str, list[int]] = {}

    def record_unreadable_cells(
        self, number: int, cells: Sequence[Cell], columns: ColumnDetection, machine: MachineRow
    ) -> None:
        """Record the cells of a row that are invalid for their column."""
        for name, amount in machine.amounts.items():
            for column in columns.columns_for(name) if amount is None else ():
                if column < len(cells) and not is_unknown(cells[column]) and str(cells[column]) not in ("0", "0.0"):
                    self.unreadable.setdefault(columns.assignments[column].heading, []).append(number)

    def report_to_audit(self, sheet: str, audit: ImportAudit) -> None:
        for heading, rows in self.unreadable.items():
            audit.add("warning", sheet, Text("“{heading}”: not a number, treated as unknown", heading=heading), rows)
        if self.headings:
            audit.add("info", sheet, Text("skipped: repeated headings"), self.headings)
        if self.unnamed:
            text = Text("skipped: rows without a name ({count})", count=len(self.unnamed))
            audit.add("warning", sheet, text, self.unnamed)
        if self.disks:
            audit.add("warning", sheet, Text("a disk in a row without a name is added to the VM above it"), self.disks)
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


def _parse_rows(columns: ColumnDetection, parsers: Mapping[int, SizeParser]) -> Iterator[MachineRow]:
    """Yield a machine for each row. Parsing column by column handles each distinct cell only once."""
    texts: dict[str, list[str]] = {"name": [""] * len(columns.table.rows)}
    amounts: dict[str, list[Number | None]] = {}
    for column, meaning in columns.assignments.items():
        name, cells = meaning.field, columns.column_cells(column)
        if column in parsers:
            sizes = map_distinct(parsers[column].parse_bytes, cells)
            amounts[name] = list(map(_add_sizes, amounts[name], sizes)) if name in amounts else sizes
        elif name in COUNT_FIELDS:
            amounts[name] = map_distinct(
                parse_count if name == "count" else lambda cell: parse_count(cell) or None, cells
            )
        elif name == "networks" and name in texts:
            texts[name] = list(map("\n".join, zip(texts[name], column_texts(cells), strict=True)))
        elif name == "os" and name in texts:
            texts[name] = list(map(join_os_version, texts[name], column_texts(cells)))
        elif name:
            texts[name] = column_texts(cells)
    amount_rows = zip(*amounts.values(), strict=True) if amounts else repeat(())
    for (number, _), text_row, amount_row in zip(
        columns.table.rows, zip(*texts.values(), strict=True), amount_rows, strict=False
    ):
        yield _build_row(number, dict(zip(texts, text_row, strict=True)), dict(zip(amounts, amount_row, strict=True)))


def _add_sizes(first: Number | None, second: Number | None) -> Number | None:
    return second if first is None else first + (second or 0)


def _build_row(number: int, texts: dict[str, str], amounts: dict[str, Number | None]) -> MachineRow:
    name = sanitise_name(texts["name"])
    if amounts.get("vcpus") is None and (sockets := amounts.get("sockets")):
        amounts["vcpus"] = sockets * (amounts.get("cores_per_socket") or 1)
    if (cores := amounts.get("cores_per_vcpu")) and (vcpus := amounts.get("vcpus")):
        amounts["vcpus"] = vcpus * cores
    is_template = "template" in texts and parse_bool(texts["template"])
    excluded: ExclusionReason | None = "template" if is_template else "vcls" if is_vcls(name) else None
    count = 1 if (quantity := amounts.get("count")) is None else min(int(quantity), _MAX_GUESTS_PER_ROW)
    return MachineRow(number, name, texts, amounts, excluded, count)


def expand_to_guests(machines: Iterable[MachineRow], digest: str) -> Iterator[ImportedGuest]:
    """Yield the machines as inventory guests, expanding a row with a count into separate guests."""
    for machine in machines:
        guest = _build_guest(machine, digest)
        if machine.count == 1:
            yield guest
            continue
        for number in range(1, machine.count + 1):
            updates = {"name": f"{machine.name} {number}", "key": f"{guest.guest.key}/{number}"}
            yield replace(guest, guest=guest.guest.model_copy(update=updates))


def _utilisation_fields(machine: MachineRow) -> dict[str, Any]:
    """Return a machine's utilisation if it was measured while running; zero memory means unmeasured."""
    memory, memory_used = machine.amounts.get("memory"), machine.amounts.get("memory_used") or None
    if memory_used is None and "memory_use" not in machine.texts and "cpu_use" not in machine.texts:
        return {}
    memory_percent = parse_percent(machine.texts.get("memory_use", ""))
    if memory_used is None and memory and memory_percent:
        memory_used = memory * memory_percent / 100
    cpu_percent = parse_percent(machine.texts.get("cpu_use", ""))
    if parse_power_state(machine.texts.get("power", "")) in ("off", "suspended") or not (cpu_percent or memory_used):
        return {}
    return {
        "cpu_percent": cpu_percent,
        "memory_used_bytes": memory_used and round(min(memory_used, memory or memory_used)),
        "measured_days": machine.measured_days,
    }


def _build_guest(machine: MachineRow, digest: str) -> ImportedGuest:
    exact, texts = machine.amounts, machine.texts
    is_whole = Fraction not in map(type, exact.values())
    rounded: Mapping[str, Any] = (
        exact if is_whole else {name: None if amount is None else round(amount) for name, amount in exact.items()}
    )
    vcpus, used = rounded.get("vcpus"), rounded.get("used")
    provisioned = "provisioned" if "provisioned" in rounded else "disk"
    guest = Guest(
        name=machine.name,
        key=f"{digest}/{machine.row}",
        power=parse_power_state(texts.get("power", "")),
        vcpus=vcpus if vcpus and vcpus <= MAX_VCPUS else None,
        memory_bytes=rounded.get("memory") or None,
        provisioned_bytes=rounded.get(provisioned),
        used_bytes=used,
        disk_bytes=rounded.get("disk"),
        os=sanitise_name(texts.get("os", "")) or None,
        site=location_name(texts.get("site", "")) or None,
        cluster=location_name(texts.get("cluster", "")) or None,
        networks=network_names(texts.get("networks", "")),
        firmware=parse_firmware(texts["firmware"]) if "firmware" in texts else None,
        host=short_host_name(texts.get("host", "")) or None,
        kind="container" if texts.get("kind", "").casefold() in _CONTAINER_TYPES else "vm",
        **_utilisation_fields(machine),
    )
    errors = {} if is_whole else _rounding_errors(exact, provisioned)
    return ImportedGuest(guest, machine.row, machine.excluded, used, rounding_errors=errors)


def _rounding_errors(exact: Mapping[str, Number | None], provisioned: str) -> dict[str, Fraction]:
    return {
        name: amount - round(amount)
        for name, source_field in (("memory", "memory"), ("provisioned", provisioned), ("used", "used"))
        if isinstance(amount := exact.get(source_field), Fraction)
    }
