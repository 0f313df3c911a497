"""Read guests from a table with detected columns; used for all generic lists and most tool exports."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import lru_cache
from typing import Any, Final, Literal

from wizard.importers.columns.amounts import Sizes, is_unknown
from wizard.importers.columns.cells import Number, squash, truth
from wizard.importers.columns.headings import POWER
from wizard.importers.columns.rows import Sums, is_sum, is_sum_word, repeats
from wizard.importers.files.tables import Cell
from wizard.importers.inventory.column_detection import COUNTS, SIZES, Columns, count_of
from wizard.importers.inventory.merging import Audit, FoundGuest, Reason, key
from wizard.importers.inventory.utilisation import percent
from wizard.model.inventory import Guest
from wizard.model.progress import counted
from wizard.model.text import Text
from wizard.model.understood import SumCompared
from wizard.model.units import MIB

MOST_VCPUS: Final = 4_096
_MOST_OF_ONE_ROW: Final = 10_000
_LEAST_MEMORY: Final = 64 * MIB
_LONGEST_NAME: Final = 10_000
_CONTROLS: Final = dict.fromkeys((*range(32), 127), " ")
_VCLS: Final = re.compile(r"vcls([-_ (]|$)", re.IGNORECASE)
Power = Literal["on", "off", "suspended"]
_LEFT_OUT: Final[Mapping[Reason, Text]] = {
    "template": Text("excluded: templates ({count})"),
    "placeholder": Text("excluded: Site Recovery Manager placeholders ({count}); the VM is counted at its own site"),
    "vcls": Text("excluded: vCLS VMs ({count}); VMware cluster services are not migrated"),
    "ft_secondary": Text("excluded: Fault Tolerance secondary VMs ({count}); the primary VMs are counted"),
}


def is_vcls(name: str) -> bool:
    """Whether a guest is one of VMware's cluster services."""
    return _VCLS.match(name) is not None


def plain_name(name: str) -> str:
    """Replace control characters in a name and truncate it to the length a project accepts."""
    return (name if name.isprintable() else name.translate(_CONTROLS))[:_LONGEST_NAME].strip()


def short_name(host: str) -> str:
    """Return a host name without its domain, or an empty string for an IP address."""
    first = host.partition(".")[0]
    return "" if first.isdigit() or ":" in host else first


def note_left_out(rows: Iterable[tuple[int, Reason | None]], sheet: str, audit: Audit) -> None:
    """Report which rows are excluded from sizing, and why."""
    by_reason: dict[Reason | None, list[int]] = {}
    for row, reason in rows:
        by_reason.setdefault(reason, []).append(row)
    for known, text in _LEFT_OUT.items():
        if found := by_reason.get(known):
            audit.add("info", sheet, text.filled(count=len(found)), found)


@lru_cache(maxsize=1024, typed=True)
def power_of(cell: Cell) -> Power | None:
    """Parse a cell as on, off or suspended."""
    return POWER.get(squash(str(cell)))  # type: ignore[return-value]


@dataclass
class Machine:
    """A parsed row of a machine list."""

    row: int
    name: str
    texts: dict[str, str]
    """Text values such as power state and cluster, by field."""
    figures: dict[str, Number | None]
    """The vCPU count and the sizes in exact bytes, by field."""
    excluded: Reason | None = None
    count: int = 1
    days: int | None = None
    """The number of days over which the load was measured."""


@dataclass
class Listed:
    """The machines of one table, with its row counts and total comparisons."""

    name: str
    machines: list[Machine]
    rows: int = 0
    unnamed: int = 0
    sums: tuple[SumCompared, ...] = ()


def machines(columns: Columns, audit: Audit) -> Listed:
    """Read the machines of a table; other rows are skipped and reported in the audit."""
    sizes = {
        at: Sizes([cells[at] for _, cells in columns.table.rows if at < len(cells)], one.unit)
        for at, one in columns.found.items()
        if one.field in SIZES
    }
    header = [squash(text) for text in columns.table.header]
    found, left = Listed(columns.table.name, []), _Left()
    sums = Sums()
    for number, cells in counted(columns.table.rows):
        found.rows += 1
        machine = _machine(number, cells, columns, sizes)
        if is_sum(cells) or (machine.name and _adds_up(machine, sums)):
            sums.compare(number, _stated(cells, columns, sizes))
        elif repeats(cells, header):
            left.headings.append(number)
        elif found.machines and _is_another_disk(machine, sums):
            above = found.machines[-1]
            above.figures["disk"] = (above.figures["disk"] or 0) + (machine.figures["disk"] or 0)
            sums.add(machine.figures, above.count)
            left.disks.append(number)
        elif not machine.name:
            found.unnamed += 1
            left.unnamed.append(number)
        elif sum(cell != "" for cell in cells) == 1 < len(columns.found):
            left.titles.append(number)
        else:
            found.machines.append(machine)
            left.unread(number, cells, columns, machine)
            sums.add(machine.figures, machine.count)
    for note in columns.table.notes:
        audit.add("warning", columns.table.name, note)
    sums.note(columns.table.name, audit)
    left.note(columns.table.name, audit)
    _note_doubts(found, audit)
    found.sums = tuple(sums.compared)
    return found


def _adds_up(machine: Machine, sums: Sums) -> bool:
    """Whether a row is labelled as a total and has no machine-specific text.

    “Summe IT” may be a machine; it counts as a total if it equals the sum of the rows above.
    """
    if any(text for name, text in machine.texts.items() if name != "name"):
        return False
    if is_sum_word(machine.name):
        return True
    words = machine.name.split()
    named = len(words) > 1 and any(map(is_sum_word, words))
    return named and (sums.explain(machine.figures) or sums.rows[-1:] == [machine.row - 1])


def _is_another_disk(machine: Machine, sums: Sums) -> bool:
    """Whether a row has only a disk, as when its other cells are merged with the row above."""
    if machine.name or [name for name, figure in machine.figures.items() if figure] != ["disk"]:
        return False
    return not sums.explain(machine.figures)


def _note_doubts(found: Listed, audit: Audit) -> None:
    """Report rows that are imported as written but may be mistakes."""
    every = found.machines
    if rows := [one.row for one in every if not one.count]:
        audit.add("info", found.name, Text("skipped: rows with a VM count of 0"), rows)
    if rows := [one.row for one in every if 0 < (one.figures.get("memory") or 0) <= _LEAST_MEMORY]:
        text = Text("memory of {least:size} or less: check whether GB is meant", least=_LEAST_MEMORY)
        audit.add("warning", found.name, text, rows)
    last = {name: figure for name, figure in every[-1].figures.items() if figure} if len(every) > 2 else {}
    if len(last) > 1 and all(sum(one.figures.get(name) or 0 for one in every[:-1]) == last[name] for name in last):
        text = Text(
            "“{name}” is as large as all the others combined: delete it if it is their total", name=every[-1].name[:60]
        )
        audit.add("warning", found.name, text, [every[-1].row])


class _Left:
    """Skipped rows and unreadable cells, collected for the audit."""

    def __init__(self) -> None:
        self.headings: list[int] = []
        self.unnamed: list[int] = []
        self.disks: list[int] = []
        self.titles: list[int] = []
        self.strange: dict[str, list[int]] = {}

    def unread(self, number: int, cells: Sequence[Cell], columns: Columns, machine: Machine) -> None:
        """Record the cells of a row that are invalid for their column."""
        for name, figure in machine.figures.items():
            for at in columns.of(name) if figure is None else ():
                if at < len(cells) and not is_unknown(cells[at]) and str(cells[at]) not in ("0", "0.0"):
                    self.strange.setdefault(columns.found[at].heading, []).append(number)

    def note(self, sheet: str, audit: Audit) -> None:
        for heading, rows in self.strange.items():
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


def _stated(
    cells: Sequence[Cell], columns: Columns, sizes: Mapping[int, Sizes]
) -> dict[str, tuple[str, Number | None]]:
    """Return the values of a total row, omitting fields that span several columns."""
    return {
        one.field: (one.heading, sizes[at].bytes(cells[at]) if at in sizes else count_of(cells[at]))
        for at, one in columns.found.items()
        if at < len(cells) and (at in sizes or one.field == "vcpus") and len(columns.of(one.field)) == 1
    }


def _machine(number: int, cells: Sequence[Cell], columns: Columns, sizes: Mapping[int, Sizes]) -> Machine:
    texts: dict[str, str] = {}
    figures: dict[str, Number | None] = {}
    for at, one in columns.found.items():
        cell = cells[at] if at < len(cells) else ""
        if at in sizes:
            size = sizes[at].bytes(cell)
            figures[one.field] = size if figures.get(one.field) is None else (figures[one.field] or 0) + (size or 0)
        elif one.field in COUNTS:
            figures[one.field] = count_of(cell) if one.field == "count" else count_of(cell) or None
        else:
            texts[one.field] = str(int(cell) if isinstance(cell, float) and cell.is_integer() else cell).strip()
    name = plain_name(texts.get("name", ""))
    if figures.get("vcpus") is None and (sockets := figures.get("sockets")):
        figures["vcpus"] = sockets * (figures.get("cores_per_socket") or 1)
    excluded: Reason | None = "template" if truth(texts.get("template", "")) else "vcls" if is_vcls(name) else None
    count = 1 if (stated := figures.get("count")) is None else min(int(stated), _MOST_OF_ONE_ROW)
    return Machine(number, name, texts, figures, excluded, count)


def guests(found: Iterable[Machine], digest: str, origin: str = "") -> Iterator[FoundGuest]:
    """Yield the machines as inventory guests, expanding a row with a count into separate guests."""
    for machine in found:
        guest = _guest(machine, digest, origin)
        if machine.count == 1:
            yield guest
            continue
        for number in range(1, machine.count + 1):
            own = {"name": f"{machine.name} {number}", "key": f"{guest.guest.key}{number}"}
            yield replace(guest, guest=guest.guest.model_copy(update=own))


def _use(machine: Machine) -> dict[str, Any]:
    """Return a machine's utilisation if it was measured while running; zero memory means unmeasured."""
    memory, held = machine.figures.get("memory"), machine.figures.get("memory_used") or None
    share = percent(machine.texts.get("memory_use", ""))
    if held is None and memory and share:
        held = memory * share / 100
    busy = percent(machine.texts.get("cpu_use", ""))
    if power_of(machine.texts.get("power", "")) in ("off", "suspended") or not (busy or held):
        return {}
    return {
        "cpu_percent": busy,
        "memory_used_bytes": held and round(min(held, memory or held)),
        "measured_days": machine.days,
    }


def _guest(machine: Machine, digest: str, origin: str) -> FoundGuest:
    exact, texts = machine.figures, machine.texts
    figures = {name: None if figure is None else round(figure) for name, figure in exact.items()}
    vcpus, used = figures.get("vcpus"), figures.get("used")
    provisioned = "provisioned" if "provisioned" in figures else "disk"
    guest = Guest(
        name=machine.name,
        key=key("guest", digest, str(machine.row), machine.name),
        power=power_of(texts.get("power", "")),
        vcpus=vcpus if vcpus and vcpus <= MOST_VCPUS else None,
        memory_bytes=figures.get("memory") or None,
        provisioned_bytes=figures.get(provisioned),
        used_bytes=used,
        disk_bytes=figures.get("disk"),
        os=texts.get("os") or None,
        cluster=texts.get("cluster") or None,
        host=short_name(texts.get("host", "")) or None,
        kind="container" if texts.get("kind") == "container" else "vm",
        **_use(machine),
    )
    identity = key("id", origin, texts["identity"]) if origin and texts.get("identity") else None
    lost = {
        name: Fraction(figure) - round(figure)
        for name, of in (("memory", "memory"), ("provisioned", provisioned), ("used", "used"))
        if isinstance(figure := exact.get(of), Fraction)
    }
    return FoundGuest(guest, machine.row, machine.excluded, used, identity, origin, lost)
