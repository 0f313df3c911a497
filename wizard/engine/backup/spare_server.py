"""The datastore of a backup server that is made of one of the customer's old hosts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from wizard.engine.backup.datastore_drives import build_datastore, datastore_layouts, min_drive_groups
from wizard.engine.bill_item import BillItem
from wizard.engine.capacity import zfs
from wizard.engine.cluster.backup_storage import Datastore
from wizard.engine.compute.chassis import BayKind
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import join_with_and
from wizard.model.labels.part_kinds import drive_type_name
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.server_options import options_for
from wizard.model.parts.servers import Server
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_RULE = "backup.target"


class SpareServerPlan(NamedTuple):
    """What a spare server gets, and what the customer must know about it."""

    items: tuple[BillItem, ...]
    findings: tuple[Finding, ...]
    drives: tuple[Text, ...] = ()
    """The number, size and type of the drives among the items."""


def plan_spare_server(servers: Sequence[Server], pool_bytes: int, context: Context) -> SpareServerPlan:
    """Return the cheapest drives for a pool of ``pool_bytes``. Any of ``servers`` may be the spare, so they fit all."""
    rules = context.rules
    if all(_own_pool_bytes(server, rules) >= pool_bytes for server in servers):
        text = Text("The drives of that server hold the datastore, and are erased for it.")
        return SpareServerPlan((), (context.finding(Level.ADVICE, _RULE, text),))
    bays = min(_count_bays(server, rules) for server in servers)
    datastore = min(_datastores(servers, pool_bytes, bays, context), key=_price_cents, default=None)
    if datastore is None:
        text = Text(
            "The backups need a datastore of {size:size}, which does not fit into {n:drive bay|drive bays} of the "
            "spare server. Check its bays under Current setup, or choose a new backup server.",
            size=pool_bytes,
            n=bays,
        )
        return SpareServerPlan((), (context.finding(Level.BLOCKER, "backup.spare_server_bays", text),))
    count = datastore.width * datastore.groups
    items = [BillItem("backup", datastore.drive, count, Text("Datastore of your spare server"))]
    drives = [_describe_drives(datastore.drive, count)]
    if datastore.special is not None:
        purpose = Text("Metadata mirror of your spare server")
        items.append(BillItem("backup", datastore.special, datastore.special_count, purpose))
        drives.append(_describe_drives(datastore.special, datastore.special_count))
    text = Text(
        "We supply the drives for that datastore: {drives}. They need {n:drive bay|drive bays} with trays, and a "
        "controller without RAID."
    )
    if datastore.drive.kind == "hdd":
        text = Text(
            "We supply the drives for that datastore: {drives}. They need {n:bay|bays} of 3.5 inches with trays, and "
            "a controller without RAID."
        )
    text = text.filled(drives=join_with_and(drives), n=sum(item.quantity for item in items))
    return SpareServerPlan(tuple(items), (context.finding(Level.ADVICE, _RULE, text),), tuple(drives))


def _describe_drives(drive: Drive, count: int) -> Text:
    return Text("{n} × {size:label} {kind}", n=count, size=drive.bytes, kind=drive_type_name(drive))


def _price_cents(datastore: Datastore) -> int:
    special_cents = 0 if datastore.special is None else datastore.special_count * datastore.special.cents
    return datastore.width * datastore.groups * datastore.drive.cents + special_cents


def _own_pool_bytes(server: Server, rules: Rulebook) -> int:
    """Return the largest pool on one set of a server's SSDs. Hard disks would also need a metadata mirror."""
    sizes = [0]
    for drives in server.drives:
        if drives.assumed or drives.kind == "disk":
            continue
        for layout, width in datastore_layouts(rules):
            if groups := drives.count // width:
                sizes.append(zfs.empty_pool_space(layout, width, groups, drives.size, rules).pool_bytes)
    return max(sizes)


def _count_bays(server: Server, rules: Rulebook) -> int:
    """Return the bays for the datastore. The server's data drives are no longer needed, so their bays count."""
    occupied = sum(drives.count for drives in server.drives if not drives.assumed)
    if server.free_bays is None:
        return max(occupied, rules.whole("backup.spare_server_bays"))
    return occupied + server.free_bays


def _datastores(servers: Sequence[Server], pool_bytes: int, bays: int, context: Context) -> Iterator[Datastore]:
    """Yield the smallest datastore of each drive and layout. SATA SSDs fit any bay, but hard disks only large ones."""
    rules = context.rules
    options = [options_for(context.catalogue, server).drives for server in servers]
    drives = [drive for drive in options[0] if drive.kind != "nvme" and all(drive in others for others in options)]
    drives.sort(key=lambda drive: (drive.cents, drive.id))
    ssds = [drive for drive in drives if drive.kind != "hdd" and drive.power_loss_protection]
    if not context.answers.spare_large_bays:
        drives = ssds
    for drive in drives:
        for layout, width in datastore_layouts(rules):
            groups = min_drive_groups(pool_bytes, drive, layout, width, bays // width, 0, rules)
            if groups is None:
                continue
            datastore = build_datastore(drive, layout, width, groups, _AnyBays(bays), context, metadata_drives=ssds)
            if datastore is not None:
                yield datastore


class _AnyBays(NamedTuple):
    """Bays of which only the number is known."""

    number: int

    def has_bays_for(self, drives: Counter[BayKind], /) -> bool:
        return drives.total() <= self.number
