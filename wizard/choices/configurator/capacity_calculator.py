"""The capacity of equal nodes with equal drives, and the project that describes this hardware."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Final

from wizard.choices.configurator.layout_capacity import layout_capacity, layout_table, nominal_bytes
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import AnswerChanges, with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.erasure import Chunks
from wizard.model.parts.node_group import PoolLayout
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Finding
from wizard.model.results.layout import CephCapacity, CephHost, CephLayout, ErasurePool, ReplicatedPool, ZfsLayout
from wizard.model.results.pools import Storage
from wizard.model.results.sizing_table import SizingColumn
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.model.values.units import GB, TB, parse_size_input

Redundancy = ReplicatedPool | ErasurePool | str
"""A Ceph pool, or the vdev type of a ZFS pool."""
REDUNDANCIES: Final[tuple[Redundancy, ...]] = (
    *(ReplicatedPool(copies=copies) for copies in (2, 3, 4)),
    *(ErasurePool(kind="erasure", data=k, coding=m) for k, m in ((2, 2), (3, 2), (4, 2), (6, 2), (6, 3), (8, 3))),
    "mirror",
    "raidz1",
    "raidz2",
    "raidz3",
)
DRIVE_SIZE_HINT: Final = Text("enter the size of one drive, such as 960 GB")
_MIRROR_WIDTH: Final = 2
_SMALLEST_DRIVE = 10 * GB
_LARGEST_DRIVE = 1000 * TB


@dataclass(frozen=True, slots=True)
class StorageHardware:
    """The calculator's input. A ZFS pool is on one node, whatever ``nodes`` is."""

    nodes: int
    drives_per_node: int
    advertised_bytes: int
    redundancy: Redundancy


@dataclass(frozen=True, slots=True)
class CapacityResult:
    """The capacity of the hardware, and the answers of a project that comes closest to it."""

    storage: Storage
    steps: SizingColumn
    findings: tuple[Finding, ...]
    answers: AnswerChanges
    project_difference: Text | None
    """What the project uses instead, if it cannot express the hardware."""


def describe_redundancy(redundancy: Redundancy) -> Text:
    """Return the display name of a Ceph pool or ZFS layout."""
    if isinstance(redundancy, ReplicatedPool):
        return Text("Ceph with {n:replica|replicas}", n=redundancy.copies)
    if isinstance(redundancy, ErasurePool):
        return Text("Ceph with erasure coding {k}+{m}", k=redundancy.data, m=redundancy.coding)
    return Text("ZFS mirrors") if redundancy == "mirror" else Text("ZFS RAIDZ{parity}", parity=redundancy[-1])


def is_drive_size(size: int) -> bool:
    """Return whether a size [bytes] can be that of one drive; any other is a typing error."""
    return _SMALLEST_DRIVE <= size <= _LARGEST_DRIVE


def advertised_bytes(drive: Drive) -> int:
    """Return the size on a drive's label, which is slightly below its exact size."""
    return next(iter(parse_size_input(drive.label, binary=False)), drive.bytes)


def calculate_capacity(hardware: StorageHardware, sizer: Sizer, empty: Project, on: date) -> CapacityResult:
    """Calculate the hardware's capacity, and size ``empty`` with its pins to find where a project differs.

    Raises
    ------
    InputFault
        If the layout is impossible.
    """
    drive = _closest_drive(sizer.catalogue.drives, hardware.advertised_bytes)
    layout = hardware_layout(hardware, sizer.catalogue.drives)
    capacity = layout_capacity(layout)
    is_ceph = isinstance(capacity, CephCapacity)
    storage = Storage(
        kind="ceph-replicated" if is_ceph else "zfs",
        copies=hardware.redundancy.copies if isinstance(hardware.redundancy, ReplicatedPool) else 1,
        min_size=None,
        layout="",
        raw_bytes=capacity.raw_bytes,
        nominal_bytes=nominal_bytes(capacity),
        usable_bytes=capacity.usable_bytes,
        needed_bytes=0,
        limited_by=capacity.limited_by,
    )
    answers = _project_answers(hardware, drive)
    difference = _describe_difference(storage, with_answers(empty, answers), sizer, on)
    (steps,) = layout_table(layout, capacity).columns
    return CapacityResult(storage, steps, capacity.findings, answers, difference)


def _closest_drive(drives: Sequence[Drive], size: int) -> Drive | None:
    """Return the drive whose label is closest to a size; of several, the cheapest NVMe drive."""
    return min(
        drives,
        key=lambda drive: (abs(advertised_bytes(drive) - size), drive.kind != "nvme", drive.cents, drive.id),
        default=None,
    )


def hardware_layout(hardware: StorageHardware, drives: Sequence[Drive]) -> CephLayout | ZfsLayout:
    """Return the layout of the hardware. The size on the label of one of ``drives`` stands for its exact size."""
    size = hardware.advertised_bytes
    drive = _closest_drive(drives, hardware.advertised_bytes)
    return _build_layout(hardware, drive.bytes if drive is not None and advertised_bytes(drive) == size else size)


def _build_layout(hardware: StorageHardware, drive_bytes: int) -> CephLayout | ZfsLayout:
    redundancy = hardware.redundancy
    drives = hardware.drives_per_node
    if not isinstance(redundancy, str):
        hosts = (CephHost(name=f"node-{node + 1}", osds=(drive_bytes,) * drives) for node in range(hardware.nodes))
        return CephLayout(format="rackwright-layout/1", storage="ceph", hosts=tuple(hosts), pool=redundancy)
    width = _MIRROR_WIDTH if redundancy == "mirror" else drives
    if drives % width:
        raise InputFault(Text("Mirrors need an even number of drives."))
    return ZfsLayout(
        format="rackwright-layout/1",
        storage="zfs",
        layout=redundancy,
        disks=width,
        vdevs=drives // width,
        disk=drive_bytes,
    )


def _project_answers(hardware: StorageHardware, drive: Drive | None) -> AnswerChanges:
    redundancy = hardware.redundancy
    drives = {
        "preferences.drives_per_node": hardware.drives_per_node,
        "preferences.drive": None if drive is None else drive.id,
    }
    if isinstance(redundancy, str):
        single = {"preferences.topology": Topology.SINGLE_ZFS, "preferences.nodes_per_site": 1}
        return {**drives, **single, "availability.ha": False}
    pool = redundancy if isinstance(redundancy, ReplicatedPool) else ReplicatedPool()
    coding = Chunks(redundancy.data, redundancy.coding).profile if isinstance(redundancy, ErasurePool) else None
    return {
        **drives,
        "preferences.topology": Topology.HCI_CEPH,
        "preferences.nodes_per_site": hardware.nodes,
        "preferences.copies": pool.copies,
        "preferences.erasure": coding,
    }


def _describe_difference(calculated: Storage, project: Project, sizer: Sizer, on: date) -> Text | None:
    design = sizer.size(project, on, depth="design").chosen
    if design is None:
        return Text("No server in the catalogue can be built like this; the project will show why.")
    storage = design.storage
    if all(getattr(storage, name) == getattr(calculated, name) for name in ("raw_bytes", "usable_bytes", "copies")):
        return None
    pool = design.configuration.clusters[0].groups[0].pools[0]
    return Text(
        "The project will use {drives} instead, as {redundancy}: {usable:size} usable.",
        drives=_describe_drives(pool),
        redundancy=describe_redundancy(ReplicatedPool(copies=storage.copies) if pool.layout == "osd" else pool.layout),
        usable=storage.usable_bytes,
    )


def _describe_drives(pool: PoolLayout) -> Text:
    count = pool.drives[0].count
    label = pool.drives[0].part.label
    if pool.special:
        return Text("{count} × {label} hard disks per node with flash for metadata", count=count, label=label)
    return Text("{count} × {label} per node", count=count, label=label)
