"""Capacity runway of servers at the specified growth rate, with the calculation of each figure."""

from __future__ import annotations

from bisect import bisect_left
from calendar import monthrange
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from fractions import Fraction

from wizard.engine.compute.cores import GUEST_CORES
from wizard.engine.compute.figures import full_cores
from wizard.engine.demand.context import Context
from wizard.engine.demand.horizon import MONTHS_LEFT, demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.existing.cluster import CORES_NEEDED, Cluster, threads
from wizard.engine.existing.drives import STAND_INS, ceph_pool
from wizard.engine.topologies.kind import StorageKind
from wizard.model.existing import Lasting, Resource
from wizard.model.project import Server
from wizard.model.text import Text
from wizard.model.units import MONTHS_PER_YEAR

_NAMES: dict[Resource, Text] = {
    "cores": Text("Cores for VMs"),
    "memory": Text("Memory for VMs"),
    "storage": Text("Usable storage"),
}


def after(cluster: Cluster, months: int) -> Cluster:
    """Return the cluster with the demand projected ``months`` from today."""
    context = cluster.context
    factor = Fraction((1 + context.answers.growth) ** Fraction(months, MONTHS_PER_YEAR))
    grown = demand(replace(context.answers, growth=factor - 1, years=1), Ledger(context.rules))
    return replace(cluster, context=replace(context, demand=grown))


def months_enough(cluster: Cluster) -> int | None:
    """Return the whole months for which all guests fit: -1 if they do not fit today, None if no end is seen."""
    answers = cluster.context.answers
    horizon = answers.years * MONTHS_PER_YEAR
    if not answers.growth:
        return None if cluster.enough else -1
    farthest = max(horizon, _farthest(cluster.context))
    tried = range(horizon + 1, farthest + 2) if cluster.enough else range(horizon)
    months = tried.start - 1 + bisect_left(tried, True, key=lambda n: not after(cluster, n).enough)
    return None if months > farthest else months


def _farthest(context: Context) -> int:
    return context.rules.whole("existing.years_followed") * MONTHS_PER_YEAR


def day_after(on: date, months: int | None) -> date | None:
    """Return the date ``months`` later, or None if the runway is unlimited or already over."""
    if months is None or months < 0:
        return None
    years, month = divmod(on.month - 1 + months, MONTHS_PER_YEAR)
    return date(on.year + years, month + 1, min(on.day, monthrange(on.year + years, month + 1)[1]))


def lasting(cluster: Cluster, key: str, ledger: Ledger) -> Iterator[Lasting]:
    """Yield the runway of each resource's total, with all nodes up and after the planned failure."""
    today, asked = after(cluster, 0), cluster.context.demand
    rooms = [
        room
        for n, one in enumerate(cluster.servers, start=1)
        for room in [_room(cluster, one, n, key, ledger)] * one.count
    ]
    space = _space(cluster, key, ledger)
    resources: tuple[tuple[Resource, str], ...] = (("cores", "cores"), ("memory", "bytes"))
    for failures, (_, memory) in cluster.cases.items():
        vcpus = asked.surviving_vcpus if failures else asked.counted_vcpus
        given = {"vcpus": (vcpus, "vcpus"), "ratio": (asked.vcpus_per_core, "vcpus/core")}
        title = Text("{figure}: required", figure=_title("cores", failures))
        needed = ledger.figure(f"{key}.cores_{failures}_needed", title, CORES_NEEDED, "cores", given), memory
        rows = []
        for which, (resource, unit) in enumerate(resources):
            left = {"nodes": (cluster.left([room[which] for room in rooms], failures), unit)}
            there = ledger.figure(f"{key}.{resource}_{failures}", _title(resource, failures), "sum(nodes)", unit, left)
            rows.append(Lasting(resource, failures, today.cases[failures][which], needed[which], there, None, None))
        if space is not None:
            rows.append(
                Lasting("storage", failures, today.context.demand.disk_bytes, asked.disk_bytes, space, None, None)
            )
        yield from (_dated(row, key, cluster.context, ledger) for row in rows)


def _title(resource: Resource, failures: int) -> Text:
    down = Text("{figure} with {n:server|servers} down", figure=_NAMES[resource], n=failures)
    return down if failures else _NAMES[resource]


def _dated(row: Lasting, key: str, context: Context, ledger: Ledger) -> Lasting:
    if row.short_today or not context.answers.growth or not row.needed:
        return row
    unit = "cores" if row.resource == "cores" else "bytes"
    given = {
        "months": (MONTHS_PER_YEAR, "months"),
        "years": (context.answers.years, "years"),
        "available": (row.available, unit),
        "needed": (row.needed, unit),
        "growth": (context.answers.growth, "share"),
    }
    title = Text("Months until exhausted: {resource}", resource=_title(row.resource, row.failures))
    months = ledger.figure(f"{key}.{row.resource}_{row.failures}_months", title, MONTHS_LEFT, "months", given)
    return row if months > _farthest(context) else replace(row, months=months, until=day_after(context.on, months))


def _room(cluster: Cluster, server: Server, number: int, key: str, ledger: Ledger) -> tuple[int, int]:
    def title(figure: Text) -> Text:
        return Text("Server {name}: {figure}", name=server.name or str(number), figure=figure)

    key, (busy, kept) = f"{key}.server_{number}", cluster.reserved(server)
    full = full_cores(server.cores, server.core_share or 1, f"{key}.full_cores", ledger)
    cores = {
        "threads": (threads(server), "threads"),
        "cores": (full, "cores"),
        "reserved": ledger.amount(f"{key}.host_threads", title(Text("Threads for the host")), busy, "threads"),
    }
    memory = {
        "memory": (server.memory, "bytes"),
        "reserved": ledger.amount(f"{key}.host_bytes", title(Text("Memory for the host")), kept, "bytes"),
    }
    return (
        ledger.figure(f"{key}.cores", title(_NAMES["cores"]), f"max(0, {GUEST_CORES.text})", "cores", cores),
        ledger.figure(f"{key}.memory_bytes", title(_NAMES["memory"]), "max(0, memory - reserved)", "bytes", memory),
    )


def _space(cluster: Cluster, key: str, ledger: Ledger) -> int | None:
    """Return the capacity for the guests' mix of data; hard disks cannot hold data that needs flash."""
    if cluster.pools is None:
        return None
    given = {str(medium): (size, "bytes") for medium, size in zip(STAND_INS, cluster.pools, strict=True)}
    for medium in STAND_INS if cluster.shape.storage is StorageKind.CEPH else ():
        if (pool := ceph_pool(cluster.shape, cluster.servers, medium, ledger.rules)) is not None:
            made = ledger.add(one.renamed(f"{key}.{medium}.{{}}".format) for one in pool.calculations)
            given[medium] = (made[f"{key}.{medium}.storage.usable"], "bytes")
    asked, formula = cluster.context.demand, "flash + disk"
    if asked.flash is not None and asked.flash.disk_bytes and cluster.pools[1]:
        formula = "min(flash + disk, floor(flash * all_data / on_flash))"
        given |= {"all_data": (asked.disk_bytes, "bytes"), "on_flash": (asked.flash.disk_bytes, "bytes")}
    return ledger.figure(f"{key}.usable_bytes", _NAMES["storage"], formula, "bytes", given)
