"""Import files into an inventory, and build a project whose workload is the inventory's guest list."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path
from statistics import median_low
from typing import Literal, NamedTuple

from wizard.flow.inventory.migration_obstacles import find_obstacles
from wizard.importers.inventory.os_names import is_windows_server
from wizard.model.faults import FileFault
from wizard.model.inventory import MAX_PLAUSIBLE_GUEST_BYTES, AuditEntry, Guest, Inventory
from wizard.model.project import Customer, Existing, GuestGroup, Hypervisor, Measured, Project, Workload
from wizard.model.text import ENGLISH, Language, Text
from wizard.model.units import ceil_exact

DiskBasis = Literal["disk", "provisioned", "used"]

MAX_GUEST_GROUPS = 200
"""Above this many distinct sizes, disks of guests with equal vCPUs and memory are averaged for readability."""
_MAX_NAME_LENGTH = 200

_BASIS_FALLBACKS: dict[DiskBasis, tuple[DiskBasis, ...]] = {
    "disk": ("disk", "provisioned", "used"),
    "provisioned": ("provisioned", "disk", "used"),
    "used": ("used", "disk", "provisioned"),
}
DISK_BASIS_LABELS: Mapping[DiskBasis, Text] = {
    "disk": Text("virtual disks"),
    "provisioned": Text("provisioned space"),
    "used": Text("used space"),
}


@dataclass(frozen=True)
class GuestAssumptions:
    """User-supplied values for figures missing from the files. None means the median of the known guests."""

    vcpus: int | None = None
    memory_bytes: int | None = None
    disk_bytes: int | None = None


@dataclass(frozen=True)
class ImportOptions:
    """Options for sizing an inventory: which figure counts as a guest's disk, and whether stopped guests count."""

    basis: DiskBasis = "disk"
    include_powered_off: bool = True
    assumed: GuestAssumptions = GuestAssumptions()


class MissingFigureFault(FileFault):
    """No guest has a figure; ``field`` names the :class:`GuestAssumptions` field that would supply it."""

    def __init__(self, file: str, reason: Text, field: str) -> None:
        super().__init__(file, [reason])
        self.field = field


@dataclass(frozen=True)
class ProjectDraft:
    """A project built from an inventory, with the audit log of the decisions taken."""

    project: Project
    audit: tuple[AuditEntry, ...]


@dataclass(frozen=True)
class _GuestSize:
    """The figures used to size a guest; unknown ones are None until they are estimated."""

    name: str
    kind: Literal["vm", "container"]
    vcpus: int | None
    memory: int | None
    disk: int | None
    guest: Guest


class _GuestProfile(NamedTuple):
    """The properties that guests of one group share, apart from disk size."""

    kind: Literal["vm", "container"]
    vcpus: int
    memory: int
    windows: bool


class _AuditLog:
    def __init__(self, language: Language, source: str) -> None:
        self.language, self.where = language, source
        self.entries: list[AuditEntry] = []

    def add(self, level: Literal["info", "warning"], text: Text) -> None:
        self.entries.append(AuditEntry(level=level, text=text.render(self.language), where=self.where))


def read_inventory(
    paths: Sequence[Path], language: Language = ENGLISH, column_headings: Mapping[str, str] | None = None
) -> Inventory:
    """Import files and folders and merge them into one inventory.

    Parameters
    ----------
    column_headings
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

    return import_files(paths, language, column_headings)


def inventory_file_extensions() -> tuple[str, ...]:
    """Return the file extensions of all inventory formats, such as ``xlsx``."""
    from wizard.importers.formats import all_formats  # slow to import

    return tuple(dict.fromkeys(extension for file_format in all_formats() for extension in file_format.extensions))


def draft_project(
    inventory: Inventory,
    *,
    basis: DiskBasis = "disk",
    include_powered_off: bool = True,
    memory_in_gib: bool = False,
    assumed: GuestAssumptions | None = None,
    title: str = "",
    customer: Customer | None = None,
    language: Language = ENGLISH,
) -> ProjectDraft:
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
    audit = _AuditLog(language, ", ".join(file.name for file in inventory.files)[:200])
    guests = _select_guests(_apply_cluster_corrections(inventory, audit), basis, include_powered_off, audit)
    sizes = _guest_sizes(guests, basis, 1024 if memory_in_gib else 1, audit)
    sizes = _fill_unknown_figures(sizes, assumed or GuestAssumptions(), audit)
    workload = Workload(groups=_group_guests(sizes, audit), obstacles=find_obstacles(guests))
    project = Project(
        format="rackwright-project/1",
        title=title[:_MAX_NAME_LENGTH],
        workload=workload,
        customer=customer or Customer(),
        existing=merge_existing_servers(Existing(), inventory),
    )
    return ProjectDraft(project, tuple(audit.entries))


def _apply_cluster_corrections(inventory: Inventory, audit: _AuditLog) -> Inventory:
    from wizard.flow.inventory.cluster_guests import correct_cluster_guests  # slow to import

    inventory, warnings = correct_cluster_guests(inventory)
    for text in warnings:
        audit.add("warning", text)
    return inventory


def merge_existing_servers(existing: Existing, inventory: Inventory, *, append: bool = True) -> Existing:
    """Add the inventory's servers to the existing ones, or replace those if ``append`` is false.

    Nodes that the project already has by name keep the values entered for them.
    """
    from wizard.flow.inventory.cluster_guests import first_disk_bytes  # slow to import
    from wizard.importers.inventory.cluster import NAME_SEPARATOR, merge_cluster

    nodes = merge_cluster(Existing(), inventory.cluster).existing.servers
    names = {node.name for node in inventory.cluster.nodes}
    hosts, kept = [server for server in inventory.servers if server not in nodes], existing.servers
    if not append and (hosts or names):
        kept = tuple(server for server in kept if names.intersection(server.name.split(NAME_SEPARATOR)))
    if existing.servers and not kept:
        server_fields = (
            "hypervisor",
            "topology",
            "version",
            "subscription",
            "replication",
            "storage_used",
            "storage_fill_percent",
        )
        existing = existing.model_copy(update={**dict.fromkeys(server_fields), "ceph_pools": ()})
    servers = (*kept, *(server for server in hosts if server not in kept))
    existing = existing.model_copy(update={"servers": servers})
    # A list of VMs from elsewhere says nothing about servers that the project already has.
    if (names or not kept) and (hypervisor := _imported_hypervisor(inventory)):
        existing = existing.model_copy(update={"hypervisor": hypervisor})
    return merge_cluster(existing, inventory.cluster, first_disk_bytes(inventory)).existing


def _imported_hypervisor(inventory: Inventory) -> Hypervisor | None:
    if inventory.cluster.nodes:
        return "proxmox"
    return next((file.hypervisor for file in inventory.files if file.hypervisor), None)


def _select_guests(inventory: Inventory, basis: DiskBasis, include_powered_off: bool, audit: _AuditLog) -> list[Guest]:
    if include_powered_off:
        return list(inventory.guests)
    off = [guest for guest in inventory.guests if guest.power in ("off", "suspended")]
    if off:
        excluded_bytes = sum(size or 0 for size, _ in (_disk_size(guest, basis) for guest in off))
        audit.add(
            "warning",
            Text(
                "VMs excluded because they are not running: {count}; their {left:size} of storage is also excluded",
                count=len(off),
                left=excluded_bytes,
            ),
        )
    return [guest for guest in inventory.guests if guest.power not in ("off", "suspended")]


def _disk_size(guest: Guest, basis: DiskBasis) -> tuple[int | None, DiskBasis]:
    """Return a guest's disk size and the basis it was taken from."""
    figures = {"disk": guest.disk_bytes, "provisioned": guest.provisioned_bytes, "used": guest.used_bytes}
    candidates: list[tuple[int, DiskBasis]] = []
    for name in _BASIS_FALLBACKS[basis]:
        value = figures[name]
        # Zero is valid only for virtual disks, since a guest may have none. Elsewhere it means missing data.
        if value is not None and (value > 0 or name == "disk"):
            candidates.append((value, name))
    # Prefer another figure of the same guest to an implausibly large one.
    plausible = [(size, name) for size, name in candidates if size <= MAX_PLAUSIBLE_GUEST_BYTES]
    return next(iter(plausible or candidates), (None, basis))


def _guest_sizes(guests: Sequence[Guest], basis: DiskBasis, memory_factor: int, audit: _AuditLog) -> list[_GuestSize]:
    sizes: list[_GuestSize] = []
    origins: Counter[DiskBasis] = Counter()
    for guest in guests:
        disk, origin = _disk_size(guest, basis)
        if disk is not None:
            origins[origin] += 1
        memory = guest.memory_bytes * memory_factor if guest.memory_bytes else None
        sizes.append(_GuestSize(guest.name, guest.kind, guest.vcpus or None, memory, disk, guest))
    audit.add("info", Text("storage sizing is based on: {basis}", basis=DISK_BASIS_LABELS[basis]))
    for origin, number in origins.items():
        if origin != basis:
            audit.add(
                "warning",
                Text(
                    "VMs without a usable value, sized on {other} instead: {count}",
                    other=DISK_BASIS_LABELS[origin],
                    count=number,
                ),
            )
    return sizes


def _fill_unknown_figures(sizes: list[_GuestSize], assumed: GuestAssumptions, audit: _AuditLog) -> list[_GuestSize]:
    """Fill in unknown figures with the user's value, or else the median of the known ones."""
    vcpus = _estimate_figure([size.vcpus for size in sizes], assumed, "vcpus", Text("vCPUs"), audit, _format_count)
    memory = _estimate_figure(
        [size.memory for size in sizes], assumed, "memory_bytes", Text("memory"), audit, _format_size
    )
    disk = _estimate_figure([size.disk for size in sizes], assumed, "disk_bytes", Text("storage"), audit, _format_size)
    return [
        replace(
            size,
            vcpus=vcpus if size.vcpus is None else size.vcpus,
            memory=memory if size.memory is None else size.memory,
            disk=disk if size.disk is None else size.disk,
        )
        for size in sizes
    ]


def _estimate_figure(
    values: Sequence[int | None],
    assumed: GuestAssumptions,
    field: str,
    label: Text,
    audit: _AuditLog,
    formatter: Callable[[int], Text],
) -> int | None:
    unknown, answer = values.count(None), getattr(assumed, field)
    if not unknown:
        return None
    if answer is not None:
        audit.add(
            "info",
            Text(
                "VMs with unknown {what}: {count}; {value} each, as specified",
                what=label,
                count=unknown,
                value=formatter(answer),
            ),
        )
        return int(answer)
    known = [value for value in values if value is not None]
    if not known:
        reason = Text("no VM has a value for {what}: ask for the figure and enter it", what=label)
        raise MissingFigureFault(audit.where, reason, field)
    median = median_low(known)
    audit.add(
        "warning",
        Text(
            "VMs with unknown {what}: {count}; estimated at {value} each, the median of the others",
            what=label,
            count=unknown,
            value=formatter(median),
        ),
    )
    return median


def _format_count(value: int) -> Text:
    return Text("{value}", value=value)


def _format_size(value: int) -> Text:
    return Text("{value:size}", value=value)


def _group_guests(sizes: Sequence[_GuestSize], audit: _AuditLog) -> tuple[GuestGroup, ...]:
    """Group guests of equal size, preserving each guest's vCPUs and memory and the total disk size."""
    by_size: dict[tuple[_GuestProfile, int], list[_GuestSize]] = {}
    for size in sizes:
        profile = _GuestProfile(size.kind, size.vcpus or 0, size.memory or 0, is_windows_server(size.guest.os or ""))
        by_size.setdefault((profile, size.disk or 0), []).append(size)
    if len(by_size) > MAX_GUEST_GROUPS:
        by_size = _average_disks(by_size)
        audit.add(
            "info",
            Text(
                "more than {most:different size|different sizes}: disk space is averaged across VMs with the same "
                "vCPUs and memory; the total is exact",
                most=MAX_GUEST_GROUPS,
            ),
        )
    group_counts = Counter(profile for profile, _ in by_size)
    return tuple(
        GuestGroup(
            name=_group_name(
                members, profile, disk if group_counts[profile] > 1 else None, group_counts, audit.language
            ),
            count=len(members),
            vcpus=profile.vcpus,
            memory=profile.memory,
            disk=disk,
            kind=profile.kind,
            measured=_average_usage([size.guest for size in members]),
            software=("windows-server",) if profile.windows else (),
        )
        for (profile, disk), members in by_size.items()
    )


def _average_usage(guests: Sequence[Guest]) -> Measured | None:
    """Return the guests' average usage, or None if none was measured; stopped guests count like the others."""
    busy = [guest.cpu_percent for guest in guests if guest.cpu_percent is not None]
    memory = [guest.memory_used_bytes for guest in guests if guest.memory_used_bytes]
    if not busy and not memory:
        return None
    days = [guest.measured_days for guest in guests if guest.measured_days is not None]
    return Measured(
        # Two decimal places, as stored in the project file.
        cpu_percent=Fraction(ceil_exact(100 * sum(busy) / Fraction(len(busy))), 100) if busy else None,
        memory=ceil_exact(Fraction(sum(memory), len(memory))) if memory else None,
        days=min(days, default=None),
    )


def _average_disks(
    by_size: dict[tuple[_GuestProfile, int], list[_GuestSize]],
) -> dict[tuple[_GuestProfile, int], list[_GuestSize]]:
    """Merge groups that differ only in disk size; the remainder is spread over some guests, one byte each."""
    totals: Counter[_GuestProfile] = Counter()
    by_profile: dict[_GuestProfile, list[_GuestSize]] = {}
    for (profile, disk), members in by_size.items():
        totals[profile] += disk * len(members)
        by_profile.setdefault(profile, []).extend(members)
    merged: dict[tuple[_GuestProfile, int], list[_GuestSize]] = {}
    for profile, members in by_profile.items():
        average, remainder = divmod(totals[profile], len(members))
        if remainder:
            merged[profile, average + 1] = members[:remainder]
        merged[profile, average] = members[remainder:]
    return merged


def _group_name(
    members: Sequence[_GuestSize],
    profile: _GuestProfile,
    disk: int | None,
    others: Container[_GuestProfile],
    language: Language,
) -> str:
    if len(members) == 1:
        return members[0].name[:_MAX_NAME_LENGTH]
    text = Text("{vcpus} vCPU, {memory:size}", vcpus=profile.vcpus, memory=profile.memory)
    if disk is not None:
        text = Text("{size}, {disk:size} disk", size=text, disk=disk)
    if profile.windows and profile._replace(windows=False) in others:
        text = Text("{size}, Windows Server", size=text)
    return text.render(language)
