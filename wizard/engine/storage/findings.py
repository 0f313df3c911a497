"""Findings about guest storage: replication, Ceph drives and external storage."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.capacity.external import BLOCK_KINDS
from wizard.engine.demand.context import Context
from wizard.engine.topologies.kind import Fabric, StorageKind
from wizard.engine.topologies.requirements import not_kept, store
from wizard.model.assessment import Finding, Level
from wizard.model.names import POOLS, called, listed
from wizard.model.project import ExternalStorage
from wizard.model.text import Text
from wizard.model.units import MILLISECONDS_PER_SECOND, share, whole

if TYPE_CHECKING:
    from wizard.engine.backup.extras import Extras


def replication(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Warn about data loss with replication, and about binding guests to their replica nodes."""
    if candidate.shape.storage is not StorageKind.ZFS or candidate.shape.nodes == 1:
        return
    text = Text("Replication is asynchronous: changes since the last run are lost on failover. Monitor the jobs.")
    yield context.finding(Level.WARNING, "replication.interval_minimum", text)
    if candidate.shape.nodes > context.rules("replication.two_nodes"):
        text = Text("Bind each VM with a strict node affinity rule to the nodes that hold its replica.")
        yield context.finding(Level.WARNING, "replication.two_nodes", text)


def ceph(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Advise on the number of OSDs per node in a small cluster."""
    shape, advised = candidate.shape, context.rules("ceph.osds_advised_three_nodes")
    if shape.storage is not StorageKind.CEPH or shape.sites > 1 or shape.nodes > shape.copies:
        return
    for pool in candidate.storage.pools:
        if pool.drives < advised:
            text = Text(
                "{drives:OSD|OSDs} per node: with {advised}, losing one costs less capacity.",
                drives=pool.drives,
                advised=advised,
            )
            if len(candidate.storage.pools) > 1:
                text = Text("{pool}: {text}", pool=POOLS[pool.medium], text=text)
            yield context.finding(Level.ADVICE, "ceph.osds_advised_three_nodes", text)


def system_drives(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report how much guest memory the ZFS cache of the boot mirror may use."""
    if candidate.shape.storage is StorageKind.ZFS or candidate.storage.boot is None:
        return
    rules = context.rules
    most = min(rules("host.arc_maximum"), rules("host.arc_share") * candidate.memory.bytes)
    text = Text(
        "ZFS mirrors the boot drives and may use up to {most:size} of memory per node as cache. When VMs need that "
        "memory, it is released only after a delay. Limit the cache (zfs_arc_max): these drives store no VM data.",
        most=whole(most),
    )
    yield context.finding(Level.ADVICE, "host.arc_maximum", text)


def one_busy_guest(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Warn about guests whose write rate exceeds Ceph's serial write rate, which more drives do not raise."""
    if candidate.shape.storage is not StorageKind.CEPH:
        return
    drives = {pool.drive.kind for pool in candidate.storage.pools if pool.drive.kind != "hdd"}
    if not drives:
        return
    latency = context.rules("ceph.write_ms_nvme" if drives == {"nvme"} else "ceph.write_ms_sata")
    answers, usual = whole(MILLISECONDS_PER_SECOND / latency), context.rules("default.write_percent")
    busy = [
        group.name
        for group in context.answers.groups
        # Writes are a subset of all operations, so most guests are ruled out without arithmetic.
        if group.iops
        and group.iops > answers
        and group.iops * share(usual if group.write_percent is None else group.write_percent) > answers
    ]
    if busy:
        text = Text(
            "With writes issued one at a time, Ceph completes about {answers} per second ({latency} ms each). These "
            "VMs write more often: {names}. This works if they write in parallel; a database that waits for each "
            "write will be slower than on local drives. Test before deciding.",
            answers=answers,
            latency=latency,
            names=listed(list(dict.fromkeys(busy))),
        )
        yield context.finding(Level.WARNING, "ceph.write_ms_nvme", text)


def device_classes(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report the CRUSH rules needed for several pools, and hard disks that share a database drive."""
    if candidate.shape.storage is not StorageKind.CEPH:
        return
    pools = candidate.storage.pools
    if len(pools) > 1:
        text = Text(
            "Give each pool a CRUSH rule for its own device class; otherwise Ceph spreads every pool across flash and "
            "hard disks."
        )
        yield context.finding(Level.WARNING, "ceph.device_classes", text)
    for pool in pools:
        if pool.special is not None and pool.width > 1:
            text = Text(
                "{disks} hard disks in a node share one flash drive for DB/WAL: if it fails, all their OSDs are lost. "
                "The usable capacity allows for this.",
                disks=pool.width,
            )
            yield context.finding(Level.ADVICE, "ceph.db_share", text)


def trays(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report 2.5in drives that need trays for 3.5in bays."""
    if not candidate.variant.holds(candidate.storage.bays, trays=False):
        text = Text(
            "{platform} has too few 2.5in bays, so some drives go in 3.5in bays. Order suitable trays.",
            platform=Text("{name:part}", name=called(candidate.variant.platform)),
        )
        yield context.finding(Level.ADVICE, "choice.guest_drives", text)


def existing_storage(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report the unknown properties and the limitations of the existing storage."""
    existing = store(context)
    if candidate.shape.storage is not StorageKind.EXTERNAL or existing is None:
        return
    if context.demand.iops:
        text = Text(
            "It is not known whether the existing storage delivers {iops} IOPS: measure it.",
            iops=context.demand.iops,
        )
        yield context.finding(Level.WARNING, "external.controllers", text)
    yield from on_luns(existing.kind, context)
    yield from _abilities(existing, context)
    if existing.redundant is False:
        text = Text("The existing storage has no redundant controllers: it is a single point of failure.")
        yield context.finding(Level.WARNING, "external.controllers", text)
    elif existing.redundant is None and existing.kind != "ceph":
        text = Text(
            "The existing storage is not known to have redundant controllers: it may be a single point of failure."
        )
        yield context.finding(Level.WARNING, "external.controllers", text)


def on_luns(kind: str, context: Context) -> Iterator[Finding]:
    """Report the limitations of LVM on shared LUNs."""
    if kind in BLOCK_KINDS:
        text = Text(
            "LVM on a shared LUN: snapshots are a technology preview, take up the full disk size and do not cover "
            "containers; linked clones are not available."
        )
        yield context.finding(Level.WARNING, "lvm.chain.snapshots", text)


def _abilities(existing: ExternalStorage, context: Context) -> Iterator[Finding]:
    plugin = existing.kind == "plugin"
    if plugin:
        text = Text(
            "The storage plugin comes from the storage manufacturer, not from Proxmox: have it confirmed for each new "
            "Proxmox VE version. The design assumes Ethernet, with all nodes seeing the same disks."
        )
        yield context.finding(Level.WARNING, "external.plugins", text)
    for able, what in ((existing.snapshots, Text("snapshots")), (existing.live_migration, Text("live migration"))):
        if able is False:
            text = Text("The existing storage does not support {what}.", what=what)
            yield context.finding(Level.WARNING, "external.plugins", text)
        elif plugin and able is None:
            text = Text("It is not known whether the plugin supports {what}: ask the manufacturer.", what=what)
            yield context.finding(Level.WARNING, "external.plugins", text)
        elif plugin:
            text = Text("The plugin supports {what}, as specified in the project.", what=what)
            yield context.finding(Level.ADVICE, "external.plugins", text)


def new_array(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report a new storage system's redundancy and expansion limits, and why the existing one is unused."""
    if candidate.array is None:
        return
    part = candidate.array.part
    if (reason := not_kept(context)) is not None:
        yield context.finding(Level.ADVICE, reason.rule, Text("{why} A new one is included.", why=reason.text))
    yield from on_luns(part.protocol, context)
    text = Text(
        "The storage system has two controllers: if one fails, the other takes over after a brief pause. All VMs "
        "depend on this one device, so it needs a support contract. Bays used: {taken} of {bays}.",
        taken=candidate.array.drives,
        bays=part.bays,
    )
    yield context.finding(Level.ADVICE, "external.controllers", text)
    if any(need.fabric is Fabric.ARRAY for need in candidate.shape.networks):
        text = Text("The nodes are cabled directly to the storage system, which has ports for {n}.", n=part.ports.count)
        yield context.finding(Level.ADVICE, "network.storage_links", text)


def onboard(candidate: Candidate, extras: Extras, context: Context) -> Iterator[Finding]:
    """Report SATA drives that are connected to the mainboard instead of a controller card."""
    if candidate.storage.onboard:
        text = Text(
            "The SATA drives connect to the onboard controller, without a card: order its cables and set it to AHCI."
        )
        yield context.finding(Level.ADVICE, "choice.parts_checked", text)
