"""The columns of the table of VM groups."""

from __future__ import annotations

from dataclasses import replace
from operator import attrgetter

from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Language, Text
from wizard.model.values.units import GIB
from wizard.project.site_layout import site_names
from wizard.tables.columns.headings import GUEST_HEADINGS
from wizard.ui.inventory.place_columns import main_site_label
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.text.equipment import GpuCodec
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, NumberCodec, TextCodec
from wizard.ui.widgets.licences import guess_software, ordered_software, software_options

MAIN_COLUMNS = ("name", "count", "vcpus", "memory", "disk", "software")
"""The columns that are always shown."""


def _kind_options(project: Project) -> list[CellOption]:
    return [("vm", tr("VM")), ("container", tr("container"))]


def _protection_options(project: Project) -> list[CellOption]:
    return [("replicas", tr("replicas")), ("erasure", tr("erasure coding"))]


def _media_options(project: Project) -> list[CellOption]:
    return [(None, tr("by size")), ("flash", tr("flash")), ("disk", tr("hard disks"))]


def _ha_options(project: Project) -> list[CellOption]:
    return [(None, tr("default")), (True, tr("yes")), (False, tr("no"))]


def yes_no_options(project: Project) -> list[CellOption]:
    return [(True, tr("yes")), (False, tr("no"))]


def _site_options(project: Project) -> list[CellOption]:
    unassigned = main_site_label(project) if site_names(project, "branch") else tr("any")
    return [(None, unassigned), *((site.name, site.name) for site in project.sites if site.role != "witness")]


def _has_sites(project: Project) -> bool:
    return bool(project.sites)


def _may_have_stopped_vms(project: Project) -> bool:
    return project.inventory is not None or any(map(attrgetter("disks_only"), project.workload.groups))


def _may_have_used_space(project: Project) -> bool:
    return project.workload.size_by == "measured" or any(map(attrgetter("disk_used"), project.workload.groups))


def _has_standby(project: Project) -> bool:
    return bool(site_names(project, "standby"))


def _omits_backups(project: Project) -> bool:
    return not all(group.backup for group in project.workload.groups)


def guest_columns() -> tuple[EditableColumn, ...]:
    """Return the columns of the table of VM groups."""
    integer_entry = NumberCodec(whole=True)
    columns = (
        EditableColumn("name", Text("Name"), TextCodec()),
        EditableColumn("count", Text("Count"), integer_entry, 66, numeric=True),
        EditableColumn("vcpus", Text("vCPU"), NumberCodec("vCPU", whole=True), 62, numeric=True),
        EditableColumn(
            "memory", Text("Memory / VM"), GUEST_SIZE_CODEC, 116, numeric=True, format_short=_format_short_size
        ),
        EditableColumn("disk", Text("Disk / VM"), GUEST_SIZE_CODEC, 104, numeric=True, format_short=_format_short_size),
        EditableColumn("iops", Text("IOPS"), NumberCodec("IOPS", whole=True), 68, numeric=True),
        EditableColumn("write_percent", Text("Writes, %"), NumberCodec("%"), 100, numeric=True),
        EditableColumn("network_mbps", Text("Traffic, Mbit/s"), NumberCodec("Mbit/s"), 152, numeric=True),
        EditableColumn("vcpus_per_core", Text("vCPU / core"), NumberCodec(), 92, numeric=True),
        EditableColumn("storage", Text("Storage"), TextCodec(), 100, options=_media_options),
        EditableColumn("protection", Text("Protection"), TextCodec(), 124, options=_protection_options),
        EditableColumn("gpu", Text("GPU"), GpuCodec(), 104),
        EditableColumn("kind", Text("Kind"), TextCodec(), 88, options=_kind_options),
        EditableColumn("ha", Text("HA"), TextCodec(), 92, options=_ha_options),
        EditableColumn("apart", Text("Anti-affinity"), TextCodec(optional=True), 92),
        EditableColumn("migratable", Text("Migratable"), TextCodec(), 102, options=yes_no_options),
        EditableColumn(
            "disks_only",
            Text("Disks only"),
            TextCodec(),
            102,
            options=yes_no_options,
            is_visible=_may_have_stopped_vms,
        ),
        EditableColumn("site", Text("Site"), TextCodec(), 120, options=_site_options, is_visible=_has_sites),
        EditableColumn("cluster", Text("Own cluster"), TextCodec(optional=True), 110),
        EditableColumn("standby", Text("Standby"), TextCodec(), 88, options=yes_no_options, is_visible=_has_standby),
        EditableColumn("backup", Text("Backup"), TextCodec(), 88, options=yes_no_options, is_visible=_omits_backups),
        EditableColumn(
            "disk_used",
            Text("Used / VM"),
            GUEST_SIZE_CODEC,
            104,
            numeric=True,
            format_short=_format_short_size,
            is_visible=_may_have_used_space,
        ),
        EditableColumn(
            "software",
            Text("Operating system"),
            TextCodec(),
            180,
            options=software_options,
            getter=ordered_software,
            guess_option=guess_software,
        ),
    )
    return tuple(replace(column, heading_aliases=GUEST_HEADINGS.get(column.key, ())) for column in columns)


def _format_short_size(value: int, language: Language) -> str:
    """Format a size with few digits, for a cell that is not being edited."""
    return language.size(value)


def default_guest_group() -> GuestGroup:
    """Return the row that “Add” creates."""
    return GuestGroup(name="", count=1, vcpus=2, memory=4 * GIB, disk=40 * GIB)
