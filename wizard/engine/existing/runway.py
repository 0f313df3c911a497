"""Capacity runway of servers at the specified growth rate, with the calculation of each figure."""

from __future__ import annotations

from bisect import bisect_left
from calendar import monthrange
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from fractions import Fraction

from wizard.engine.compute.cores import GUEST_CORES_FORMULA
from wizard.engine.compute.figures import record_full_cores
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import MONTHS_LEFT_FORMULA, project_demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.existing.cluster import (
    CORES_NEEDED,
    ComputeCapacity,
    ComputeResource,
    ExistingCluster,
    server_threads,
)
from wizard.engine.existing.drives import PLACEHOLDER_DRIVES, existing_ceph_capacity
from wizard.engine.topologies.spec import StorageKind
from wizard.model.existing import Resource, ResourceRunway
from wizard.model.pools import with_pool_name
from wizard.model.project import Server
from wizard.model.text import Text
from wizard.model.units import MONTHS_PER_YEAR

_RESOURCE_LABELS: dict[Resource, Text] = {
    "cores": Text("Cores for VMs"),
    "memory": Text("Memory for VMs"),
    "storage": Text("Usable storage"),
}


def cluster_after_months(cluster: ExistingCluster, months: int) -> ExistingCluster:
    """Return the cluster with the demand projected ``months`` from the date of the workload figures."""
    context = cluster.context
    factor = Fraction((1 + context.answers.growth) ** Fraction(months, MONTHS_PER_YEAR))
    grown = project_demand(replace(context.answers, growth=factor - 1, years=1), Ledger(context.rules))
    return replace(cluster, context=replace(context, demand=grown))


def runway_months(cluster: ExistingCluster) -> int | None:
    """Return the whole months for which all guests fit: -1 if they do not fit today, None if no end is seen."""
    answers = cluster.context.answers
    horizon = answers.years * MONTHS_PER_YEAR
    if not answers.growth:
        return None if cluster.is_sufficient else -1
    limit = max(horizon, _max_runway_months(cluster.context))
    search_range = range(horizon + 1, limit + 2) if cluster.is_sufficient else range(horizon)
    months = (
        search_range.start
        - 1
        + bisect_left(search_range, True, key=lambda n: not cluster_after_months(cluster, n).is_sufficient)
    )
    return None if months > limit else months


def _max_runway_months(context: Context) -> int:
    return context.rules.whole("existing.years_followed") * MONTHS_PER_YEAR


def runway_end_date(start: date, months: int | None) -> date | None:
    """Return the date ``months`` later, or None if the runway is unlimited or already over."""
    if months is None or months < 0:
        return None
    years, month = divmod(start.month - 1 + months, MONTHS_PER_YEAR)
    return date(start.year + years, month + 1, min(start.day, monthrange(start.year + years, month + 1)[1]))


def resource_runways(cluster: ExistingCluster, key: str, ledger: Ledger) -> Iterator[ResourceRunway]:
    """Yield the runway of each resource's total, with all nodes up and after the planned failure."""
    today, future_demand = cluster_after_months(cluster, 0), cluster.context.demand
    capacities = [
        capacity
        for n, server in enumerate(cluster.servers, start=1)
        for capacity in [_record_node_capacity(cluster, server, n, key, ledger)] * server.count
    ]
    usable_bytes = _record_usable_bytes(cluster, key, ledger)
    resources: tuple[tuple[ComputeResource, str], ...] = (("cores", "cores"), ("memory", "bytes"))
    for failures, required in cluster.required_capacity.items():
        vcpus = future_demand.surviving_vcpus if failures else future_demand.weighted_vcpus
        inputs = {"vcpus": (vcpus, "vcpus"), "ratio": (future_demand.vcpus_per_core, "vcpus/core")}
        title = Text("{figure}: required", figure=_resource_title("cores", failures))
        cores = ledger.record_figure(f"{key}.cores_{failures}_needed", title, CORES_NEEDED, "cores", inputs)
        needed, needed_today = required._replace(cores=cores), today.required_capacity[failures]
        runways = []
        for resource, unit in resources:
            surviving = {
                "nodes": (cluster.surviving_amounts([node.amount(resource) for node in capacities], failures), unit)
            }
            available = ledger.record_figure(
                f"{key}.{resource}_{failures}", _resource_title(resource, failures), "sum(nodes)", unit, surviving
            )
            runways.append(
                ResourceRunway(
                    resource, failures, needed_today.amount(resource), needed.amount(resource), available, None, None
                )
            )
        if usable_bytes is not None:
            runways.append(
                ResourceRunway(
                    "storage",
                    failures,
                    today.context.demand.disk_bytes,
                    future_demand.disk_bytes,
                    usable_bytes,
                    None,
                    None,
                )
            )
        for runway in runways:
            dated = _with_end_date(runway, key, cluster.context, ledger)
            yield _with_pools(dated, cluster, key, ledger) if runway.resource == "storage" else dated


def _with_pools(total: ResourceRunway, cluster: ExistingCluster, key: str, ledger: Ledger) -> ResourceRunway:
    """Add the runway of each pool if the VMs use both. Flash takes the data that the hard disks have no room for."""
    sizes, context = cluster.pool_capacities, cluster.context
    if sizes is None or not all(sizes) or context.demand.disk is None:
        return total
    today = cluster_after_months(cluster, 0).context.demand.disk
    on_disk_today, on_disk = today.disk_bytes if today else 0, context.demand.disk.disk_bytes
    flash_size, disk_size = sizes
    overflows = not total.short_today and on_disk * flash_size > (total.needed - on_disk) * disk_size
    if overflows:
        on_disk_today, on_disk = min(on_disk_today, disk_size), min(on_disk, disk_size)
    flash = replace(
        total, medium="flash", today=total.today - on_disk_today, needed=total.needed - on_disk, available=flash_size
    )
    disk = replace(total, medium="disk", today=on_disk_today, needed=on_disk, available=disk_size)
    if overflows:  # both pools are exhausted on the same day
        return replace(total, pools=(flash, disk))
    undated = (replace(pool, months=None, until=None) for pool in (flash, disk))
    return replace(
        total, pools=tuple(_with_end_date(pool, f"{key}.{pool.medium}", context, ledger) for pool in undated)
    )


def _resource_title(resource: Resource, failures: int) -> Text:
    degraded_title = Text("{figure} with {n:server|servers} down", figure=_RESOURCE_LABELS[resource], n=failures)
    return degraded_title if failures else _RESOURCE_LABELS[resource]


def _with_end_date(runway: ResourceRunway, key: str, context: Context, ledger: Ledger) -> ResourceRunway:
    if runway.short_today or not context.answers.growth or not runway.needed:
        return runway
    unit = "cores" if runway.resource == "cores" else "bytes"
    inputs = {
        "months": (MONTHS_PER_YEAR, "months"),
        "years": (context.answers.years, "years"),
        "available": (runway.available, unit),
        "needed": (runway.needed, unit),
        "growth": (context.answers.growth, "share"),
    }
    resource = with_pool_name(runway.medium, _resource_title(runway.resource, runway.failures))
    title = Text("Months until exhausted: {resource}", resource=resource)
    months = ledger.record_figure(
        f"{key}.{runway.resource}_{runway.failures}_months", title, MONTHS_LEFT_FORMULA, "months", inputs
    )
    return (
        runway
        if months > _max_runway_months(context)
        else replace(runway, months=months, until=runway_end_date(context.growth_start, months))
    )


def _record_node_capacity(
    cluster: ExistingCluster, server: Server, number: int, key: str, ledger: Ledger
) -> ComputeCapacity:
    def title(figure: Text) -> Text:
        return Text("Server {name}: {figure}", name=server.name or str(number), figure=figure)

    key, (host_threads, host_memory) = f"{key}.server_{number}", cluster.host_reservation(server)
    full = record_full_cores(server.cores, server.core_share or 1, f"{key}.full_cores", ledger)
    core_inputs = {
        "threads": (server_threads(server), "threads"),
        "cores": (full, "cores"),
        "reserved": ledger.record_amount(
            f"{key}.host_threads", title(Text("Threads for the host")), host_threads, "threads"
        ),
    }
    memory_inputs = {
        "memory": (server.memory, "bytes"),
        "reserved": ledger.record_amount(f"{key}.host_bytes", title(Text("Memory for the host")), host_memory, "bytes"),
    }
    return ComputeCapacity(
        ledger.record_figure(
            f"{key}.cores",
            title(_RESOURCE_LABELS["cores"]),
            f"max(0, {GUEST_CORES_FORMULA.text})",
            "cores",
            core_inputs,
        ),
        ledger.record_figure(
            f"{key}.memory_bytes",
            title(_RESOURCE_LABELS["memory"]),
            "max(0, memory - reserved)",
            "bytes",
            memory_inputs,
        ),
    )


def _record_usable_bytes(cluster: ExistingCluster, key: str, ledger: Ledger) -> int | None:
    """Return the capacity for the guests' mix of data; hard disks cannot hold data that needs flash."""
    if cluster.pool_capacities is None:
        return None
    inputs = {
        str(medium): (size, "bytes") for medium, size in zip(PLACEHOLDER_DRIVES, cluster.pool_capacities, strict=True)
    }
    for medium in PLACEHOLDER_DRIVES if cluster.shape.storage is StorageKind.CEPH else ():
        if (pool := existing_ceph_capacity(cluster.shape, cluster.servers, medium, ledger.rules)) is not None:
            recorded = ledger.add_calculations(
                calculation.renamed(f"{key}.{medium}.{{}}".format) for calculation in pool.calculations
            )
            inputs[medium] = (recorded[f"{key}.{medium}.storage.usable"], "bytes")
    future_demand, formula = cluster.context.demand, "flash + disk"
    if future_demand.flash is not None and future_demand.flash.disk_bytes and cluster.pool_capacities.disk_bytes:
        formula = "min(flash + disk, floor(flash * all_data / on_flash))"
        inputs |= {
            "all_data": (future_demand.disk_bytes, "bytes"),
            "on_flash": (future_demand.flash.disk_bytes, "bytes"),
        }
    return ledger.record_figure(f"{key}.usable_bytes", _RESOURCE_LABELS["storage"], formula, "bytes", inputs)
