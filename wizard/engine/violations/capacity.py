"""Violations of hardware that is too small or too slow for the guests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction

from wizard.engine.cluster.resolved import ClusterPool, ComputeResource, ResolvedCluster, Resources
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.cores import CORES_NEEDED_FORMULA
from wizard.engine.compute.guest_placement import GuestPlacements
from wizard.engine.compute.node_capacity import local_pool_size
from wizard.engine.gpu.installed import gpu_violations
from wizard.engine.gpu.refusals import GPU_RULE
from wizard.engine.requirements.context import Context
from wizard.engine.storage import ceph_rebuild
from wizard.engine.storage.performance import planned_iops
from wizard.engine.storage.pool_capacity import pool_capacities, pool_contexts
from wizard.model.results.existing import Shortfall
from wizard.model.results.findings import Reason
from wizard.model.results.pools import with_pool_name
from wizard.model.results.runway import Resource
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact

_RESOURCE_BY_RULE: dict[str, Resource] = {
    "default.vcpus_per_core": "cores",
    "host.threads": "cores",
    "host.memory": "memory",
    "placement.steps": "memory",
    GPU_RULE: "gpu",
}


def resource_of(violation: Reason) -> Resource:
    """Return the resource that a violation of the capacity concerns."""
    return _RESOURCE_BY_RULE.get(violation.rule, "storage")


def required_capacity(cluster: ResolvedCluster, context: Context) -> dict[int, Resources]:
    """Return the required cores and memory, by number of failed nodes; with headroom if the limits ask for it."""
    demand = context.demand
    limits = context.limits

    def needed_for(vcpus: int, memory_bytes: int) -> Resources:
        cores = CORES_NEEDED_FORMULA(vcpus=vcpus, ratio=demand.vcpus_per_core)
        return Resources(_with_headroom(cores, limits.cpu_fill), _with_headroom(memory_bytes, limits.memory_fill))

    required = {0: needed_for(demand.weighted_vcpus, demand.required_memory_bytes)}
    if cluster.shape.failures and demand.surviving_guests:
        required[cluster.shape.failures] = needed_for(demand.surviving_vcpus, demand.surviving_memory_bytes)
    return required


def _with_headroom(amount: int, fill: Fraction) -> int:
    return amount if fill == 1 else ceil_exact(amount / fill)


def compute_shortfall(
    cluster: ResolvedCluster, amounts: Sequence[int], resource: ComputeResource, required: Mapping[int, Resources]
) -> tuple[int, int]:
    """Return the worst shortfall of cores or memory [bytes] with these amounts per node, and the nodes down then."""
    shortfalls = []
    for failures, needed in required.items():
        available = sum(cluster.surviving_amounts(amounts, failures))
        shortfalls.append((needed.amount(resource) - available, failures))
    missing, failures = max(shortfalls)
    return max(0, missing), failures


def _worst_shortfall(cluster: ResolvedCluster, resource: ComputeResource, context: Context) -> tuple[int, int]:
    amounts = [node.amount(resource) for node in cluster.node_capacities]
    return compute_shortfall(cluster, amounts, resource, required_capacity(cluster, context))


def total_shortfall(cluster: ResolvedCluster, context: Context) -> Shortfall:
    """Return the shortfall in total cores, memory and storage."""
    pools = pool_capacities(cluster, context)
    cores, _ = _worst_shortfall(cluster, "cores", context)
    memory_bytes, _ = _worst_shortfall(cluster, "memory", context)
    usable_bytes = 0 if pools is None else pools.shortfall(context.demand)
    return Shortfall(cores, memory_bytes, usable_bytes)


def describe_shortfall(missing: Shortfall) -> Iterator[tuple[str, Text]]:
    """Yield the rule ID and a description of each resource that is short."""
    if missing.cores:
        yield "default.vcpus_per_core", Text("{n:core|cores}", n=missing.cores)
    if missing.memory_bytes:
        yield "host.memory", Text("{size:size} of memory", size=missing.memory_bytes)
    if missing.usable_bytes:
        yield "existing.storage", Text("{size:size} of usable storage", size=missing.usable_bytes)


def capacity_violations(
    cluster: ResolvedCluster, context: Context, placements: GuestPlacements | None = None
) -> Iterator[Reason]:
    """Yield one reason for each resource that is short in total, then the others; expensive checks come last."""
    missing = total_shortfall(cluster, context)
    for rule, amount in describe_shortfall(missing):
        yield context.reason(rule, _describe_missing(cluster, rule, amount, context))
    if context.demand.gpus:
        yield from gpu_violations(cluster, context)
    exhausted = sum(1 for node in cluster.node_capacities if not node.cores or not node.memory_bytes)
    if exhausted and cluster.shape.storage is StorageKind.CEPH:
        text = Text("On {n:server|servers}, the host and its drives alone use all cores or all memory.", n=exhausted)
        yield context.reason("host.memory", text)
    if not missing.usable_bytes:
        yield from storage_violations(cluster, context)
    if not missing.cores and not missing.memory_bytes:
        yield from _placement_violations(cluster, context, placements or GuestPlacements(context))


def _describe_missing(cluster: ResolvedCluster, rule: str, amount: Text, context: Context) -> Text:
    text = Text("Short of {what}.", what=amount)
    if rule != "existing.storage":
        _, failures = _worst_shortfall(cluster, "memory" if rule == "host.memory" else "cores", context)
        return Text("Short of {what} with {n:node|nodes} down.", what=amount, n=failures) if failures else text
    pools = pool_capacities(cluster, context)
    on_flash = context.demand.flash
    if pools is None or not pools.disk_bytes or on_flash is None:
        return text
    return with_pool_name("flash" if on_flash.disk_bytes > pools.flash_bytes else "disk", text)


def storage_violations(cluster: ResolvedCluster, context: Context) -> Iterator[Reason]:
    """Yield storage problems other than total capacity: a guest too large for a node, or drives that are too slow."""
    shape = cluster.shape
    largest = context.demand.largest_disk_bytes
    if shape.storage is StorageKind.ZFS and cluster.hardware.storage_specified:
        large_enough = 0
        for group, _ in cluster.groups:
            usable = sum(local_pool_size(shape.storage, pool, context.rules).usable_bytes for pool in group.pools)
            if usable >= largest:
                large_enough += group.count
        if large_enough < shape.copies:
            text = Text("The largest VM needs {size:size} on each of {n:server|servers}.", size=largest, n=shape.copies)
            yield context.reason("existing.storage", text)
    if context.demand.iops or context.answers.rebuild_hours is not None:
        for pool, pool_context in zip(cluster.pools, pool_contexts(cluster, context).values(), strict=True):
            yield from _speed_violations(cluster, pool, pool_context)


def _speed_violations(cluster: ResolvedCluster, pool: ClusterPool, context: Context) -> Iterator[Reason]:
    is_ceph = cluster.shape.storage is StorageKind.CEPH
    needed = context.demand.iops
    iops = planned_iops(cluster, pool, context) if needed else None
    if needed and iops is not None:
        planned = iops.value(context.rules)
        if planned < needed:
            text = Text("The drives are sized for {done} IOPS; the VMs need {needed}.", done=planned, needed=needed)
            yield context.reason("ceph.iops_read_thread" if is_ceph else "local.iops_share", text)
    if not is_ceph:
        return
    osds = ceph_rebuild.min_osds_for_rebuild(cluster.shape, pool.slowest_drive, context)
    if osds and pool.drives_per_machine < osds:
        text = Text(
            "A rebuild within {hours:number} h needs {n:OSD|OSDs} per node.",
            hours=context.answers.rebuild_hours,
            n=osds,
        )
        yield context.reason("ceph.recovery_out_s", text)


def _too_wide_guest_reason(cluster: ResolvedCluster, context: Context) -> Reason | None:
    """Return a reason if a VM has more vCPUs than any node that is left for it has threads."""
    threads: list[int] = []
    for group, _ in cluster.groups:
        threads.extend([group.threads] * group.count)
    if min(threads) >= context.demand.largest_vcpus:
        return None
    for failures in required_capacity(cluster, context):
        widest = max(guests.vcpus for guests in context.demand.classes if guests.ha or not failures)
        most = max(cluster.surviving_amounts(threads, failures))
        if widest > most:
            text = Text("A VM has {n:vCPU|vCPUs}; the largest remaining server for it has {most:thread|threads}.")
            return context.reason("host.threads", text.filled(n=widest, most=most))
    return None


def _placement_violations(cluster: ResolvedCluster, context: Context, placements: GuestPlacements) -> Iterator[Reason]:
    if (reason := _too_wide_guest_reason(cluster, context)) is not None:
        yield reason
        return
    if (failure := placements.find_failure(cluster)) is not None:
        text = Text(
            "Total capacity is sufficient, but a VM cannot be split: with {n:server|servers}, a "
            "{size:size} VM does not fit."
        )
        size = failure.guest.guest_class(context.demand.classes).memory_bytes
        yield context.reason("placement.steps", text.filled(n=failure.nodes, size=size))
