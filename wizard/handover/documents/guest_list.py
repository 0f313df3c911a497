"""The VM list for the migration: its columns, shared by CSV, workbook and screen, and the workbook."""

from __future__ import annotations

import io
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final

from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents.steps import RunbookTable, cell_text, join_machine_names
from wizard.model.delivery.handover import Guest, HandoverPlan, Installation
from wizard.model.inputs.stored_inventory import POWER_LABELS, SourceVm, VmObstacle
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text

OBSTACLE_TASKS: Final[Mapping[VmObstacle, Text]] = {
    "raw-mapping": Text("raw device mapping: copy or reattach the LUN"),
    "shared-disk": Text("shared disk: replace it, and move its VMs together"),
    "snapshot": Text("snapshots: remove them first"),
    "old-system": Text("legacy system: use a SATA disk and an emulated network card"),
    "passed-through": Text("host device: attach it again"),
    "large-disks": Text("very large disks: copy the data in advance"),
    "suspended": Text("suspended: resume it and shut it down"),
    "vsan": Text("on vSAN: move the disks to another datastore first"),
    "fault-tolerance": Text("Fault Tolerance: turn it off; HA only restarts the VM"),
    "independent-disk": Text("independent disk: cannot be copied from a snapshot"),
    "secure-boot": Text("Secure Boot: add an EFI disk with pre-enrolled keys"),
    "untested-host": Text("ESXi version not tested with the importer: try it in the pilot"),
    "cluster-rule": Text("has a cluster rule that guests.sh does not create: add it by hand if it is still needed"),
    "open-powered-off": Text("powered off: decide whether it is still needed"),
    "open-replicas": Text("seems to be a replica: decide whether it moves"),
    "open-appliances": Text("seems to be an appliance of the old platform: decide whether it moves"),
    "open-backup-servers": Text("seems to hold today’s backups: decide whether it moves"),
    "open-sql-server": Text("seems to run SQL Server: clarify its licence"),
    "open-anti-affinity": Text("has an anti-affinity rule today: decide whether it is kept"),
}
_LONG_COPY_TASK: Final = Text("copy takes longer than a wave: plan the downtime, or use live import")
_YES = Text("yes")
_NO = Text("no")
_NO_ROOM: Final = Text("no room")
_UNKNOWN_SOURCE: Final = SourceVm(name="")


@dataclass(frozen=True, slots=True)
class GuestColumn:
    """A column of the VM list; ``width`` is in characters."""

    title: Text
    width: int
    value: Callable[[Guest], str | int | Text]


def _source(guest: Guest) -> SourceVm:
    return guest.source or _UNKNOWN_SOURCE


def _power_state(guest: Guest) -> str | Text:
    power = _source(guest).power
    if guest.stays_off and power != "suspended":
        power = "off"
    return POWER_LABELS[power] if power else ""


@lru_cache(maxsize=1024)
def _size(size: int) -> Text:
    return Text("{size:size}", size=size)


@lru_cache(maxsize=256)
def _obstacle_tasks(kinds: tuple[VmObstacle, ...], exceeds_wave: bool) -> str | Text:
    tasks = [OBSTACLE_TASKS[kind] for kind in kinds]
    if exceeds_wave:
        tasks.append(_LONG_COPY_TASK)
    return join_texts(tasks, ". ") if tasks else ""


GUEST_COLUMNS: Final = {
    "id": GuestColumn(Text("{text}", text="ID"), 7, lambda guest: guest.id),
    "name": GuestColumn(Text("Name"), 26, lambda guest: guest.name),
    "kind": GuestColumn(Text("Kind"), 9, lambda guest: guest.group.kind),
    "vcpus": GuestColumn(Text("{text}", text="vCPU"), 8, lambda guest: guest.group.vcpus),
    "memory": GuestColumn(Text("Memory"), 16, lambda guest: _size(guest.group.memory)),
    "disk": GuestColumn(Text("Disk"), 11, lambda guest: _size(guest.disk_bytes)),
    "node": GuestColumn(Text("Node"), 12, lambda guest: guest.nodes[0].name if guest.nodes else _NO_ROOM),
    "replicas": GuestColumn(Text("Replication"), 13, lambda guest: join_machine_names(guest.nodes[1:], " ")),
    "pool": GuestColumn(Text("Pool"), 9, lambda guest: guest.pool),
    "ha": GuestColumn(Text("{text}", text="HA"), 7, lambda guest: _YES if guest.ha else _NO),
    "backup": GuestColumn(Text("Backup"), 16, lambda guest: guest.target),
    "wave": GuestColumn(Text("Wave"), 8, lambda guest: guest.wave or ""),
    "copy": GuestColumn(Text("Estimated copy time (min)"), 14, lambda guest: guest.copy_minutes),
    "proxmox-name": GuestColumn(Text("Proxmox name"), 26, lambda guest: guest.proxmox_name),
    "power": GuestColumn(Text("Power state"), 14, _power_state),
    "obstacles": GuestColumn(Text("Obstacles"), 44, lambda guest: _obstacle_tasks(guest.obstacles, guest.exceeds_wave)),
    "system": GuestColumn(Text("Operating system"), 36, lambda guest: _source(guest).system),
    "firmware": GuestColumn(Text("Firmware"), 11, lambda guest: (_source(guest).firmware or "").upper()),
    "networks": GuestColumn(Text("Networks"), 20, lambda guest: ", ".join(_source(guest).networks)),
    "source-name": GuestColumn(
        Text("Source name"), 26, lambda guest: _source(guest).source_name or _source(guest).name
    ),
    "source-cluster": GuestColumn(
        Text("Source cluster"), 20, lambda guest: " / ".join(filter(None, _source(guest).location))
    ),
    "source-host": GuestColumn(Text("Source host"), 20, lambda guest: _source(guest).host),
}
"""Other programs may read the columns by position: add new ones at the end."""
_CHANGE_COLUMN: Final = GuestColumn(Text("Change since the offer"), 36, lambda guest: guest.change or "")


def _columns(plan: HandoverPlan) -> list[GuestColumn]:
    columns = list(GUEST_COLUMNS.values())
    if plan.changes is not None:
        columns.append(_CHANGE_COLUMN)
    return columns


def guest_listing(cluster: Installation, plan: HandoverPlan, formatter: Formatter) -> RunbookTable:
    """List each guest with its ID, placement, wave and source."""
    columns = [(column.title, column.width) for column in _columns(plan)]
    return RunbookTable(columns, _guest_rows(cluster, plan, formatter))


def _guest_rows(cluster: Installation, plan: HandoverPlan, formatter: Formatter) -> list[list[str | int]]:
    rendered: dict[int, tuple[Text, str]] = {}

    def render(cell: str | int | Text) -> str | int:
        if not isinstance(cell, Text):
            return cell if isinstance(cell, int) else cell_text(cell, formatter)
        if id(cell) not in rendered:  # most rows share their texts; the entry keeps the text and its id alive
            rendered[id(cell)] = cell, cell_text(cell, formatter)
        return rendered[id(cell)][1]

    columns = _columns(plan)
    return [[render(column.value(guest)) for column in columns] for guest in (*cluster.guests, *cluster.unplaced)]


def copy_time_note(plan: HandoverPlan) -> Text:
    """Return the assumption behind the copy times."""
    return Text(
        "Copy times are estimates at {rate:sold}/s per source host; measure the real rate in the pilot.",
        rate=plan.rules.whole("moving.copy_rate"),
    )


def guest_workbook(plan: HandoverPlan, formatter: Formatter) -> bytes:
    """Return a workbook with the VM list of each cluster, and any changes since the offer."""
    from wizard.documents.workbook.document import create_workbook
    from wizard.documents.workbook.sheets import write_table

    target = io.BytesIO()
    book = create_workbook(target, replace(plan.offer, at_cost=False), formatter.language)  # it shows no prices
    titles, widths = zip(*((column.title, column.width) for column in _columns(plan)), strict=True)
    for cluster in (cluster for cluster in plan.installations if cluster.guests or cluster.unplaced):
        rows = _guest_rows(cluster, plan, formatter)
        sheet = book.add_sheet(Text("VMs of {name}", name=cluster.name), widths)
        note = Text(
            "{told} guests.sh reads the waves from {file}: change them there, or save this sheet as that file.",
            told=copy_time_note(plan),
            file=f"clusters/{cluster.name}/guests.csv",
        )
        book.write_text(sheet, 1, 0, book.render(note), book.cell_format())
        write_table(book, sheet, titles, rows, "0", input_column=list(GUEST_COLUMNS).index("wave"))
        sheet.freeze_panes(3, 2)
        sheet.fit_to_pages(2, 0)
        sheet.repeat_columns(0, 1)
    if changes := plan.changes:
        lines = [[cell_text(text, formatter)] for text in (changes.verdict, *changes.details())]
        write_table(book, book.add_sheet(Text("Changed VMs"), (120,)), [changes.summary], lines)
    book.file.close()
    return target.getvalue()
