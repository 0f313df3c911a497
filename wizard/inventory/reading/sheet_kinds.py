"""Tell the lists of VMs in a file from those of hosts, of the VMs' disks, and of anything else."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from wizard.inventory.reading.columns.detected_columns import ColumnDetection
from wizard.inventory.reading.columns.disk_columns import sample_sizes
from wizard.inventory.reading.columns.overrides import sheet_answer
from wizard.inventory.reading.hosts import VIRTUAL_MODEL
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.imported.column_meanings import (
    DISK_SHEET,
    EXTRA_DISK_SHEET,
    HOST_SHEET,
    IGNORED_SHEET,
    VM_SHEET,
    Choice,
    Question,
)
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import SHEET_KEYWORDS, heading_words, split_unit

_HOST_NAME: Final = re.compile(r"(?<![a-z])(esxi?|hv|hyper-?v|pve|proxmox|xen|kvm|v?host)(?![a-z])", re.IGNORECASE)
"""The typical name of a host, such as “esx01” or “muc-pve-2”, but not “ghost”."""
_STORAGE_TYPES: Final = frozenset({"vmfs", "vmfs5", "vmfs6", "nfs", "nfs41", "vsan", "vvol", "iscsi", "csvfs"})
_MIN_HOST_MEMORY: Final = 96 * GIB
"""A list in which every machine has this much is unlikely to be one of VMs."""
_CERTAIN_HOST_SIGNS: Final = 2


@dataclass
class SortedLists:
    """The lists of a file by what their rows describe."""

    vms: list[ColumnDetection] = field(default_factory=list)
    hosts: list[ColumnDetection] = field(default_factory=list)
    disks: list[ColumnDetection] = field(default_factory=list)
    """Lists of the disks of VMs that another list describes."""
    storage: list[ColumnDetection] = field(default_factory=list)
    """Lists of datastores or arrays."""
    doubtful: list[ColumnDetection] = field(default_factory=list)
    """Lists that are left out unless the user says that they contain VMs."""


def sort_lists(lists: Sequence[ColumnDetection], overrides: Mapping[str, str], audit: ImportAudit) -> SortedLists:
    """Sort the lists by kind, adding a question to those that may be of another."""
    result = SortedLists()
    lists = [columns for columns in lists if sheet_answer(overrides, columns.table.name) != IGNORED_SHEET]
    lists = [
        columns
        for columns in lists
        if sheet_answer(overrides, columns.table.name) or not _lists_snapshots(columns, lists)
    ]
    for columns in lists:
        answer = sheet_answer(overrides, columns.table.name)
        others = [other for other in lists if other is not columns]
        if answer == HOST_SHEET:
            result.hosts.append(columns)
        elif answer in (DISK_SHEET, EXTRA_DISK_SHEET):
            result.disks.append(columns)
        elif answer == VM_SHEET or columns.has_fixed_layout:
            result.vms.append(columns)
        else:
            _choose_kind(columns, others, result, audit).append(columns)
    return result


def _has_snapshot_heading(columns: ColumnDetection) -> bool:
    return not SHEET_KEYWORDS["snapshot_headings"].isdisjoint(map(normalise_heading, columns.table.header))


def _lists_snapshots(columns: ColumnDetection, lists: Sequence[ColumnDetection]) -> bool:
    """Whether the rows are snapshots of the VMs in another list. They repeat sizes that those VMs once had."""
    if columns.has_fixed_layout or not _has_snapshot_heading(columns):
        return False
    if columns.columns_for("disk") and not columns.may_have_field("memory"):
        return False  # A list of disks may name their snapshots.
    names = columns.names_in("name")
    return any(
        _count_figures(other) >= max(2, _count_figures(columns)) and names <= other.names_in("name")
        for other in lists
        if not _has_snapshot_heading(other)
    )


def _choose_kind(
    columns: ColumnDetection, others: Sequence[ColumnDetection], result: SortedLists, audit: ImportAudit
) -> list[ColumnDetection]:
    signs = _count_host_signs(columns, others)
    if signs >= _CERTAIN_HOST_SIGNS:
        return result.hosts
    fuller = [other for other in others if _count_figures(other) > max(1, _count_figures(columns))]
    if not columns.may_have_field("vcpus") and not columns.may_have_field("memory"):
        if any(_share_names(columns, "name", other, "name") for other in fuller):
            return result.disks
        if _lists_storage(columns, is_alone=not fuller):
            return result.storage
    if fuller and _count_figures(columns) <= 1 and not columns.tool_headings and not _names_vms(columns):
        columns.questions[:] = [_build_question(columns, is_blocking=False, is_alone=False)]
        audit.add("warning", columns.table.name, Text("a list with only one figure is left out: it may contain VMs"))
        return result.doubtful
    beside_vms = any(_count_figures(other) > 1 and not _count_host_signs(other, ()) for other in others)
    if signs or (others and not columns.columns_for("name")):
        columns.questions.append(_build_question(columns, is_blocking=beside_vms, is_alone=not others))
    if signs and not beside_vms:
        audit.add("warning", columns.table.name, Text("the machines are counted as VMs, but may be hosts"))
    return result.vms


def _build_question(columns: ColumnDetection, *, is_blocking: bool, is_alone: bool) -> Question:
    sheet = columns.table.name
    choices = (
        Choice(sheet, Text("VMs"), VM_SHEET),
        Choice(sheet, Text("Hosts"), HOST_SHEET),
        Choice(sheet, Text("Leave it out"), IGNORED_SHEET),
    )
    return Question(
        VM_SHEET, Text("what does “{sheet}” list?", sheet=sheet), choices[:-1] if is_alone else choices, is_blocking
    )


def _count_figures(columns: ColumnDetection) -> int:
    has_disk = any(map(columns.may_have_field, ("disk", "provisioned", "used")))
    has_cpus = any(map(columns.may_have_field, ("vcpus", "sockets")))
    return has_disk + has_cpus + columns.may_have_field("memory")


def _field_words(columns: ColumnDetection, name: str) -> set[str]:
    return {word for column in columns.columns_for(name) for word in heading_words(columns.heading(column))}


def _names_vms(columns: ColumnDetection) -> bool:
    """Whether the heading of the name column says that the rows are VMs."""
    words = _field_words(columns, "name")
    return bool(words & SHEET_KEYWORDS["vms"]) and not words & SHEET_KEYWORDS["hosts"]


def _count_host_signs(columns: ColumnDetection, others: Sequence[ColumnDetection]) -> int:
    """Count the signs of a list of hosts; names and sizes alone are only supporting evidence."""
    if _names_vms(columns) or (columns.is_mapped_by_user("vcpus") and not others):
        return 0
    title = heading_words(columns.table.name)
    has_title = bool(title & SHEET_KEYWORDS["hosts"]) and not title & SHEET_KEYWORDS["vms"]
    hardware = [
        column
        for column, heading in enumerate(columns.table.header)
        if split_unit(heading).stem in SHEET_KEYWORDS["hardware"] and columns.sample_cells(column)
    ]
    is_virtual = bool((_field_words(columns, "vcpus") | _field_words(columns, "memory")) & SHEET_KEYWORDS["vms"])
    is_virtual |= any(VIRTUAL_MODEL.search(str(cell)) for column in hardware for cell in columns.sample_cells(column))
    memory = [size for column in columns.columns_for("memory") for size in sample_sizes(columns, column) if size]
    is_large = min(memory, default=0) >= _MIN_HOST_MEMORY
    if is_virtual and not (has_title and is_large):
        return 0
    names = [str(cell) for column in columns.columns_for("name") for cell in columns.sample_cells(column)]
    has_host_names = 2 * sum(bool(_HOST_NAME.search(name)) for name in names) > len(names) or any(
        _share_names(columns, "name", other, "host") for other in others
    )
    has_guest_columns = any(map(columns.columns_for, ("os", "disk", "provisioned", "host")))
    if not (has_title or hardware or (is_large and (has_host_names or "host" in _field_words(columns, "name")))):
        return 0
    if not _count_figures(columns) or not (is_large or has_host_names or others or not has_guest_columns or hardware):
        return 0
    is_bare_hardware = len(hardware) > 1 and not has_guest_columns
    return has_title + bool(hardware) + is_bare_hardware + has_host_names + is_large


def _share_names(columns: ColumnDetection, name: str, other: ColumnDetection, other_name: str) -> bool:
    """Whether most of the names in a field of one list occur in a field of another."""
    names = columns.names_in(name)
    known = other.names_in(other_name)
    return 2 * len(names & known) > len(names)


def _lists_storage(columns: ColumnDetection, *, is_alone: bool) -> bool:
    """Whether a list without CPUs and memory is one of datastores; on its own it needs more than its title."""
    if _names_vms(columns):
        return False
    cells = (cell for column in columns.free_columns() for cell in columns.sample_cells(column)[:5])
    if any(normalise_heading(str(cell)) in _STORAGE_TYPES for cell in cells):
        return True
    first = next((heading for heading in columns.table.header if heading), "")
    words = heading_words(first) | (set() if is_alone else heading_words(columns.table.name))
    has_free_space = any(heading_words(heading) & {"free", "frei"} for heading in columns.table.header)
    return bool(words & SHEET_KEYWORDS["storage"]) or (has_free_space and not is_alone)
