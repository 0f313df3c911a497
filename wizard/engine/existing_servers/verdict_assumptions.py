"""Assumptions that a verdict on existing servers depends on. Each one qualifies a positive answer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from wizard.engine.cluster.shape import Fabric, StorageKind
from wizard.engine.network.installed_networks import NODE_STORAGE_NETWORKS, known_speeds, min_storage_gbps
from wizard.engine.topologies.preconditions import expansion_bytes
from wizard.engine.upgrade_search.datastores import datastore_bytes, lacks_storage_system
from wizard.engine.upgrade_search.inventory import largest_layout
from wizard.engine.upgrade_search.plan import ExtensionPlan
from wizard.model.labels.names import join_with_and
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import UNKNOWN_DRIVES_KEY, Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import percent_to_share

_STORAGE_CLAUSE = Text("the storage is sufficient")
_SHARED_CLAUSE = Text("all servers use one storage system")
_REPLICATED_CLAUSE = Text("the servers replicate the VMs with ZFS")
_TOPOLOGY_CLAUSES = {
    Topology.SINGLE_DISK: Text("the VMs are stored on a single drive"),
    Topology.SINGLE_RAID: Text("the VMs are stored on a hardware RAID"),
    Topology.SINGLE_ZFS: Text("the VMs are stored in a local ZFS pool"),
    Topology.SINGLE_EXTERNAL: Text("the VMs are stored on a storage system"),
    Topology.TWO_NODE_REPLICATED: _REPLICATED_CLAUSE,
    Topology.TWO_NODE_SHARED: _SHARED_CLAUSE,
    Topology.CLUSTER_SHARED: _SHARED_CLAUSE,
    Topology.CLUSTER_REPLICATED: _REPLICATED_CLAUSE,
    Topology.HCI_CEPH: Text("the servers store the VMs in Ceph"),
    Topology.HCI_CEPH_MESH: Text("the servers run Ceph over direct cables"),
    Topology.STRETCH_CEPH: Text("the servers run Ceph across two sites"),
}
"""What the topology of one cluster means for its servers, in words that a customer can check."""


@dataclass(frozen=True, slots=True)
class VerdictCondition:
    """A clause that follows “Yes, if”, with an explanatory warning where the clause is not enough."""

    clause: Text
    warning: Finding | None = None


def verdict_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    """Yield the conditions assumed when assessing the servers."""
    if not plan.servers:
        return
    yield from _topology_conditions(plan)
    yield from _storage_conditions(plan)
    yield from _drive_conditions(plan)
    yield from _ceph_pool_conditions(plan)
    yield from _network_conditions(plan)
    yield from _processor_conditions(plan)


def qualify_answer(answer: Text, plans: Iterable[ExtensionPlan]) -> Text:
    """Append the conditions of all clusters to a positive answer."""
    clauses = list(dict.fromkeys(condition.clause for plan in plans for condition in verdict_conditions(plan)))
    return Text("{yes}, if {conditions}", yes=answer, conditions=join_with_and(clauses)) if clauses else answer


def _topology_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    existing = plan.existing
    shape = plan.cluster.shape
    if existing.topology in (None, Topology.FLEET):
        yield VerdictCondition(_TOPOLOGY_CLAUSES[shape.topology])
    elif existing.replication == "assumed" and shape.storage is StorageKind.ZFS and shape.nodes > 1:
        text = Text(
            "The VMs are assumed to be replicated, so two replicas in the ZFS pools are counted once. Without "
            "replication, no VM survives the failure of its node, and the VMs contain up to twice as much data."
        )
        yield VerdictCondition(
            Text("the VMs are replicated"), _build_warning(plan, "existing.storage/replication-assumed", text)
        )


def _storage_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    context = plan.context
    shape = plan.cluster.shape
    if (condition := datastore_condition(plan)) is not None:
        yield condition
    elif not plan.hardware.storage_specified and not plan.existing.datastores:
        text = Text(
            "The storage is unknown: we assume that every server can access {size:size} for all VMs.",
            size=context.demand.disk_bytes,
        )
        warning = _build_warning(plan, "existing.storage/not-specified", text)
        if shape.storage is StorageKind.EXTERNAL:
            exclusion = Text("Storage system for {size:size} of VM disks", size=context.demand.disk_bytes)
            warning = replace(warning, exclusion=exclusion)
        yield VerdictCondition(_STORAGE_CLAUSE, warning)
    fill = percent_to_share(plan.existing.storage_fill_percent or 0)
    limit = context.rules("existing.fill_warning")
    grown = fill * context.answers.data_growth_factor
    if fill > limit:
        text = Text("The fullest storage is currently {fill:percent} full.", fill=fill)
        yield VerdictCondition(_STORAGE_CLAUSE, _build_warning(plan, "existing.fill_warning", text))
    elif grown > limit and not plan.hardware.storage_specified:
        text = Text(
            "The storage is {fill:percent} full, and the planned growth would take it to {grown:percent}. More drives "
            "are not included: they can be sized once the existing ones are known."
        )
        warning = _build_warning(plan, "existing.fill_warning/growth", text.filled(fill=fill, grown=round(grown, 2)))
        yield VerdictCondition(_STORAGE_CLAUSE, warning)
    if context.demand.iops and plan.cluster.external is not None:  # the evaluation warns of this
        yield VerdictCondition(_STORAGE_CLAUSE)
    elif context.demand.iops and shape.storage is not StorageKind.CEPH and shape.array is None:
        text = Text("It is not known whether the storage delivers {n} IOPS: measure it.")
        yield VerdictCondition(
            _STORAGE_CLAUSE, _build_warning(plan, "existing.storage/iops-unknown", text.filled(n=context.demand.iops))
        )
    system = plan.cluster.external
    if system is not None and (missing := expansion_bytes(system, context)):
        yield VerdictCondition(Text("the storage grows by {size:size}", size=missing))
    if system is not None and system.redundant is None and context.answers.ha:
        yield VerdictCondition(Text("the storage system is redundant"))


def check_host_datastores(plan: ExtensionPlan) -> Iterator[Finding]:
    """Ask for the drives under vSAN or local datastores; block hardware that counts on a storage system instead."""
    existing = plan.existing
    needed = plan.context.demand.disk_bytes
    if plan.cluster.external is not None or not lacks_storage_system(existing, needed):
        return
    if _assumes_missing_system(plan):
        text = Text(
            "The VMs need {needed:size} on a storage system, but there is none: today they are on the hosts’ own "
            "drives. Enter these drives or a storage system, and size again.",
            needed=needed,
        )
        yield plan.context.finding(Level.BLOCKER, "existing.storage/no-system", text)
    elif plan.hardware.storage_specified and not any(server.drives for server in existing.servers):
        text = Text(
            "Today’s datastores of {size:size} are on the hosts’ own drives, which are not known and do not count. "
            "Once they are entered, Ceph or ZFS can use them instead of new storage.",
            size=datastore_bytes(existing, "local", "hyper-converged"),
        )
        yield plan.context.seller_warning(UNKNOWN_DRIVES_KEY, text)


def _assumes_missing_system(plan: ExtensionPlan) -> bool:
    is_assumed = plan.cluster.shape.storage is StorageKind.EXTERNAL and not plan.hardware.storage_specified
    return is_assumed and lacks_storage_system(plan.existing, plan.context.demand.disk_bytes)


def datastore_condition(plan: ExtensionPlan) -> VerdictCondition | None:
    """Compare the VMs' disks with the datastores that hold them today, if the plan relies on these."""
    if plan.hardware.storage_specified or not plan.existing.datastores or _assumes_missing_system(plan):
        return None
    needed = plan.context.demand.disk_bytes
    size = datastore_bytes(plan.existing, "shared")
    if plan.cluster.shape.storage is not StorageKind.EXTERNAL:
        size += datastore_bytes(plan.existing, "local", "hyper-converged")
    exclusion = None
    if size < needed:
        exclusion = Text("{size:size} more storage, which the VMs need", size=needed - size)
        key = "existing.storage/datastores-too-small"
        clause = Text("the storage grows by {size:size}", size=needed - size)
        text = Text(
            "The VMs need {needed:size}, but today’s datastores hold {size:size}. More storage is not included."
        )
    else:
        key = "existing.storage/datastores-kept"
        clause = Text("today’s storage is kept")
        text = Text(
            "The VMs need {needed:size}, and today’s datastores hold {size:size}. Check that Proxmox VE can use this "
            "storage, and that it has room for the migration."
        )
    warning = _build_warning(plan, key, text.filled(needed=needed, size=size))
    return VerdictCondition(clause, replace(warning, exclusion=exclusion))


def _drive_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    if plan.cluster.shape.storage is StorageKind.EXTERNAL:
        return
    drives = [drive for server in plan.servers for drive in server.drives]
    clause = Text("the drives are as assumed")
    if any(drive.assumed for drive in drives):
        text = Text("The drives are unknown: each local storage is assumed to be a two-drive mirror.")
        yield VerdictCondition(clause, _build_warning(plan, "existing.storage/drives-unknown", text))
    if any(drive.kind is None for drive in drives):
        text = Text("Drives of unspecified type are counted as flash.")
        yield VerdictCondition(clause, _build_warning(plan, "existing.storage/drive-type-unknown", text))
    for pool in (pool for group in plan.kept if group.server for pool in group.pools):
        is_unchanged_mirror = pool.layout == "mirror" and all(drives.owned for drives in pool.drives)
        if is_unchanged_mirror and pool.medium == "disk" and plan.cluster.shape.storage is StorageKind.ZFS:
            largest = largest_layout(StorageKind.ZFS, pool.medium, pool.drives, plan.context)
            if (largest.layout, largest.width) != (pool.layout, pool.width):
                yield VerdictCondition(Text("the hard disks form {n}-way mirrors", n=pool.width))


def _ceph_pool_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    """Yield a condition for each pool whose size or min_size differs from the assessed values."""
    shape = plan.cluster.shape
    size = shape.copies
    min_size = plan.context.rules.whole("ceph.min_size")
    if shape.storage is not StorageKind.CEPH:
        return
    for pool in plan.existing.ceph_pools:
        if pool.size == size and pool.min_size == min_size:
            continue
        text = Text(
            "A Ceph pool has size {has} and min_size {has_least}; the sizing assumes size {size} and min_size {least}."
        ).filled(has=pool.size, has_least=pool.min_size, size=size, least=min_size)
        key = "ceph.min_size/differs"
        if pool.min_size < min_size:
            key = "ceph.min_size/single-replica"
            text = Text("{pool} The pool accepts writes with a single replica, and these can be lost.", pool=text)
        elif pool.size - shape.host_failures < pool.min_size:
            key = "ceph.min_size/vms-stop"
            text = Text("{pool} In the planned failure, the VMs on this pool stop.", pool=text)
        clause = Text("the Ceph pools are set to size {size} and min_size {least}").filled(size=size, least=min_size)
        yield VerdictCondition(clause, _build_warning(plan, key, text))


def _network_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    need = next(filter(None, map(plan.cluster.shape.find_network, NODE_STORAGE_NETWORKS)), None)
    if need is None:
        return
    need = need._replace(gbps=min_storage_gbps(need, plan.context.rules))
    clause = Text("the network runs at {gbps} Gbit/s", gbps=need.gbps)
    if any(not server.ports for server in plan.servers):
        text = Text("The network ports are unknown: we assume that each server has {links} × {gbps} Gbit/s.")
        text = text.filled(links=need.links, gbps=need.gbps)
        yield VerdictCondition(clause, _build_warning(plan, "network.ceph_gbps_minimum/ports-unknown", text))
    elif any(known.name == need.name and gbps > need.gbps for known, gbps in known_speeds(plan.cluster, plan.context)):
        clause = Text("the network runs at {gbps} Gbit/s or faster", gbps=need.gbps)
    if (
        need.fabric is Fabric.PAIR
        and plan.existing.switch_gbps is None
        and plan.cluster.network.stack_for(need.name) is None
    ):
        yield VerdictCondition(clause)


def _processor_conditions(plan: ExtensionPlan) -> Iterator[VerdictCondition]:
    """Yield a condition if unknown processors without SMT would fall short with efficiency cores."""
    min_core_share = min((cpu.core_share for cpu in plan.context.catalogue.cpus), default=1)
    slower = plan.with_groups(
        group.changed(server=group.server.model_copy(update={"core_share": min_core_share}))
        if group.server is not None and group.server.core_share is None and group.threads == group.cores
        else group
        for group in plan.hardware.groups
    )
    if slower.servers != plan.servers and slower.shortfall.cores > plan.shortfall.cores:
        yield VerdictCondition(Text("the processors have no efficiency cores"))


def _build_warning(plan: ExtensionPlan, key: str, text: Text) -> Finding:
    return plan.context.finding(Level.WARNING, key, text)
