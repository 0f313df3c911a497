"""Import files into an inventory, and build a project whose workload is the inventory's guest list."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from statistics import median_low
from typing import Literal, NamedTuple

from wizard.flow.inventory.migration_obstacles import obstacles
from wizard.importers.inventory.os_names import is_windows_server
from wizard.model.faults import FileFault
from wizard.model.inventory import LARGEST_PLAUSIBLE, AuditEntry, Guest, Inventory
from wizard.model.project import Customer, Existing, GuestGroup, Measured, Project, Workload
from wizard.model.text import ENGLISH, Language, Text
from wizard.model.units import count

Basis = Literal["disk", "provisioned", "used"]

MOST_GROUPS = 200
"""Above this many distinct sizes, disks of guests with equal vCPUs and memory are averaged for readability."""
_NAME_LENGTH = 200

_BASES: dict[Basis, tuple[Basis, ...]] = {
    "disk": ("disk", "provisioned", "used"),
    "provisioned": ("provisioned", "disk", "used"),
    "used": ("used", "disk", "provisioned"),
}
BASES: Mapping[Basis, Text] = {
    "disk": Text("virtual disks"),
    "provisioned": Text("provisioned space"),
    "used": Text("used space"),
}


@dataclass(frozen=True)
class Assumed:
    """User-supplied values for figures missing from the files. None means the median of the known guests."""

    vcpus: int | None = None
    memory_bytes: int | None = None
    disk_bytes: int | None = None


@dataclass(frozen=True)
class Reading:
    """Options for sizing an inventory: which figure counts as a guest's disk, and whether stopped guests count."""

    basis: Basis = "disk"
    include_powered_off: bool = True
    assumed: Assumed = Assumed()


class UnstatedProblem(FileFault):
    """No guest has a figure; ``field`` names the :class:`GuestAssumptions` field that would supply it."""

    def __init__(self, file: str, reason: Text, field: str) -> None:
        super().__init__(file, [reason])
        self.field = field


@dataclass(frozen=True)
class Draft:
    """A project built from an inventory, with the audit log of the decisions taken."""

    project: Project
    audit: tuple[AuditEntry, ...]


@dataclass(frozen=True)
class _Size:
    """The figures used to size a guest; unknown ones are None until they are estimated."""

    name: str
    kind: Literal["vm", "container"]
    vcpus: int | None
    memory: int | None
    disk: int | None
    guest: Guest


class _Machine(NamedTuple):
    """The properties that guests of one group share, apart from disk size."""

    kind: Literal["vm", "container"]
    vcpus: int
    memory: int
    windows: bool


class _Audit:
    def __init__(self, language: Language, where: str) -> None:
        self.language, self.where = language, where
        self.entries: list[AuditEntry] = []

    def add(self, level: Literal["info", "warning"], text: Text) -> None:
        self.entries.append(AuditEntry(level=level, text=text.render(self.language), where=self.where))


def read_inventory(
    paths: Sequence[Path], language: Language = ENGLISH, given: Mapping[str, str] | None = None
) -> Inventory:
    """Import files and folders and merge them into one inventory.

    Parameters
    ----------
    given
        The user's column mapping: a heading per field, optionally followed by a unit.

    Raises
    ------
    OpenQuestions
        If the columns of a table are ambiguous and need user input.
    FileFault
        If a file cannot be used.
    """
    from wizard.importers.inventory.read import (
        import_files,  # slow to import, and many windows never import an inventory
    )

    return import_files(paths, language, given)


def inventory_endings() -> tuple[str, ...]:
    """Return the file extensions of all inventory formats, such as ``xlsx``."""
    from wizard.importers.formats import formats  # slow to import

    return tuple(dict.fromkeys(ending for one in formats() for ending in one.endings))


def draft(
    inventory: Inventory,
    *,
    basis: Basis = "disk",
    include_powered_off: bool = True,
    memory_in_gib: bool = False,
    assumed: Assumed | None = None,
    title: str = "",
    customer: Customer | None = None,
    language: Language = ENGLISH,
) -> Draft:
    """Return a project whose workload is exactly the guests of an inventory.

    Parameters
    ----------
    basis
        The figure used as a guest's disk size. If it is missing, the next one is used and noted in the audit.
    include_powered_off
        Whether stopped and suspended guests are sized. If not, the audit reports the storage left out.
    memory_in_gib
        Whether the user confirmed that the memory column is in GiB.
    assumed
        The user's values for guests with unknown figures.

    Raises
    ------
    FileFault
        If no guest has a value for a figure and the user supplied none.
    """
    audit = _Audit(language, ", ".join(file.name for file in inventory.files)[:200])
    guests = _running(_with_cluster_use(inventory, audit), basis, include_powered_off, audit)
    sizes = _sizes(guests, basis, 1024 if memory_in_gib else 1, audit)
    sizes = _estimated(sizes, assumed or Assumed(), audit)
    workload = Workload(groups=_groups(sizes, audit), obstacles=obstacles(guests))
    project = Project(
        format="rackwright-project/1",
        title=title[:_NAME_LENGTH],
        workload=workload,
        customer=customer or Customer(),
        existing=with_inventory(Existing(), inventory),
    )
    return Draft(project, tuple(audit.entries))


def _with_cluster_use(inventory: Inventory, audit: _Audit) -> Inventory:
    from wizard.flow.inventory.cluster_guests import corrected  # slow to import

    inventory, warnings = corrected(inventory)
    for text in warnings:
        audit.add("warning", text)
    return inventory


def with_inventory(existing: Existing, inventory: Inventory, *, added: bool = True) -> Existing:
    """Add the inventory's servers to the existing ones, or replace those if ``append`` is false.

    Nodes that the project already has by name keep the values entered for them.
    """
    from wizard.flow.inventory.cluster_guests import first_disk_bytes  # slow to import
    from wizard.importers.inventory.cluster import BETWEEN, with_cluster

    nodes = with_cluster(Existing(), inventory.cluster)[0].servers
    names = {node.name for node in inventory.cluster.nodes}
    hosts, before = [one for one in inventory.servers if one not in nodes], existing.servers
    if not added and (hosts or names):
        before = tuple(one for one in before if names.intersection(one.name.split(BETWEEN)))
    if existing.servers and not before:
        of_servers = ("topology", "version", "subscription", "replication", "storage_used", "storage_fill_percent")
        existing = existing.model_copy(update={**dict.fromkeys(of_servers), "ceph_pools": ()})
    servers = (*before, *(one for one in hosts if one not in before))
    existing = existing.model_copy(update={"servers": servers})
    return with_cluster(existing, inventory.cluster, first_disk_bytes(inventory))[0]


def _running(inventory: Inventory, basis: Basis, include_powered_off: bool, audit: _Audit) -> list[Guest]:
    if include_powered_off:
        return list(inventory.guests)
    off = [guest for guest in inventory.guests if guest.power in ("off", "suspended")]
    if off:
        left = sum(_storage(guest, basis)[0] or 0 for guest in off)
        audit.add(
            "warning",
            Text(
                "VMs excluded because they are not running: {count}; their {left:size} of storage is also excluded",
                count=len(off),
                left=left,
            ),
        )
    return [guest for guest in inventory.guests if guest.power not in ("off", "suspended")]


def _storage(guest: Guest, basis: Basis) -> tuple[int | None, Basis]:
    """Return a guest's disk size and the basis it was taken from."""
    figures = {"disk": guest.disk_bytes, "provisioned": guest.provisioned_bytes, "used": guest.used_bytes}
    stated: list[tuple[int, Basis]] = []
    for name in _BASES[basis]:
        value = figures[name]
        # Zero is valid only for virtual disks, since a guest may have none. Elsewhere it means missing data.
        if value is not None and (value > 0 or name == "disk"):
            stated.append((value, name))
    # Prefer another figure of the same guest to an implausibly large one.
    plausible = [one for one in stated if one[0] <= LARGEST_PLAUSIBLE]
    return next(iter(plausible or stated), (None, basis))


def _sizes(guests: Sequence[Guest], basis: Basis, memory_factor: int, audit: _Audit) -> list[_Size]:
    sizes: list[_Size] = []
    origins: Counter[Basis] = Counter()
    for guest in guests:
        disk, origin = _storage(guest, basis)
        if disk is not None:
            origins[origin] += 1
        memory = guest.memory_bytes * memory_factor if guest.memory_bytes else None
        sizes.append(_Size(guest.name, guest.kind, guest.vcpus or None, memory, disk, guest))
    audit.add("info", Text("storage sizing is based on: {basis}", basis=BASES[basis]))
    for origin, number in origins.items():
        if origin != basis:
            audit.add(
                "warning",
                Text(
                    "VMs without a usable value, sized on {other} instead: {count}",
                    other=BASES[origin],
                    count=number,
                ),
            )
    return sizes


def _estimated(sizes: list[_Size], assumed: Assumed, audit: _Audit) -> list[_Size]:
    """Fill in unknown figures with the user's value, or else the median of the known ones."""
    vcpus = _estimate([one.vcpus for one in sizes], assumed, "vcpus", Text("vCPUs"), audit, _plain)
    memory = _estimate([one.memory for one in sizes], assumed, "memory_bytes", Text("memory"), audit, _binary)
    disk = _estimate([one.disk for one in sizes], assumed, "disk_bytes", Text("storage"), audit, _binary)
    return [
        replace(
            one,
            vcpus=vcpus if one.vcpus is None else one.vcpus,
            memory=memory if one.memory is None else one.memory,
            disk=disk if one.disk is None else one.disk,
        )
        for one in sizes
    ]


def _estimate(
    values: Sequence[int | None], assumed: Assumed, field: str, what: Text, audit: _Audit, shown: Callable[[int], Text]
) -> int | None:
    unknown, answer = values.count(None), getattr(assumed, field)
    if not unknown:
        return None
    if answer is not None:
        audit.add(
            "info",
            Text(
                "VMs with unknown {what}: {count}; {value} each, as specified",
                what=what,
                count=unknown,
                value=shown(answer),
            ),
        )
        return int(answer)
    known = [value for value in values if value is not None]
    if not known:
        reason = Text("no VM has a value for {what}: ask for the figure and enter it", what=what)
        raise UnstatedProblem(audit.where, reason, field)
    middle = median_low(known)
    audit.add(
        "warning",
        Text(
            "VMs with unknown {what}: {count}; estimated at {value} each, the median of the others",
            what=what,
            count=unknown,
            value=shown(middle),
        ),
    )
    return middle


def _plain(value: int) -> Text:
    return Text("{value}", value=value)


def _binary(value: int) -> Text:
    return Text("{value:size}", value=value)


def _groups(sizes: Sequence[_Size], audit: _Audit) -> tuple[GuestGroup, ...]:
    """Group guests of equal size, preserving each guest's vCPUs and memory and the total disk size."""
    exact: dict[tuple[_Machine, int], list[_Size]] = {}
    for one in sizes:
        machine = _Machine(one.kind, one.vcpus or 0, one.memory or 0, is_windows_server(one.guest.os or ""))
        exact.setdefault((machine, one.disk or 0), []).append(one)
    if len(exact) > MOST_GROUPS:
        exact = _averaged(exact)
        audit.add(
            "info",
            Text(
                "more than {most:different size|different sizes}: disk space is averaged across VMs with the same "
                "vCPUs and memory; the total is exact",
                most=MOST_GROUPS,
            ),
        )
    twins = Counter(machine for machine, _ in exact)
    return tuple(
        GuestGroup(
            name=_name(alike, machine, disk if twins[machine] > 1 else None, twins, audit.language),
            count=len(alike),
            vcpus=machine.vcpus,
            memory=machine.memory,
            disk=disk,
            kind=machine.kind,
            measured=_measured([one.guest for one in alike]),
            software=("windows-server",) if machine.windows else (),
        )
        for (machine, disk), alike in exact.items()
    )


def _measured(guests: Sequence[Guest]) -> Measured | None:
    """Return the guests' average usage, or None if none was measured; stopped guests count like the others."""
    busy = [guest.cpu_percent for guest in guests if guest.cpu_percent is not None]
    memory = [guest.memory_used_bytes for guest in guests if guest.memory_used_bytes]
    if not busy and not memory:
        return None
    days = [guest.measured_days for guest in guests if guest.measured_days is not None]
    return Measured(
        # Two decimal places, as stored in the project file.
        cpu_percent=Fraction(count(100 * sum(busy) / Fraction(len(busy))), 100) if busy else None,
        memory=count(Fraction(sum(memory), len(memory))) if memory else None,
        days=min(days, default=None),
    )


def _averaged(exact: dict[tuple[_Machine, int], list[_Size]]) -> dict[tuple[_Machine, int], list[_Size]]:
    """Merge groups that differ only in disk size; the remainder is spread over some guests, one byte each."""
    totals: Counter[_Machine] = Counter()
    every: dict[_Machine, list[_Size]] = {}
    for (machine, disk), alike in exact.items():
        totals[machine] += disk * len(alike)
        every.setdefault(machine, []).extend(alike)
    merged: dict[tuple[_Machine, int], list[_Size]] = {}
    for machine, alike in every.items():
        each, rest = divmod(totals[machine], len(alike))
        if rest:
            merged[machine, each + 1] = alike[:rest]
        merged[machine, each] = alike[rest:]
    return merged


def _name(
    alike: Sequence[_Size], machine: _Machine, disk: int | None, others: Container[_Machine], language: Language
) -> str:
    if len(alike) == 1:
        return alike[0].name[:_NAME_LENGTH]
    text = Text("{vcpus} vCPU, {memory:size}", vcpus=machine.vcpus, memory=machine.memory)
    if disk is not None:
        text = Text("{size}, {disk:size} disk", size=text, disk=disk)
    if machine.windows and machine._replace(windows=False) in others:
        text = Text("{size}, Windows Server", size=text)
    return text.render(language)
