"""What runs today, for the whole project and for each of its sites, in the words of the Current setup step."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from typing import NamedTuple

from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.choices.current_setup.hardware_ways import planned_clusters
from wizard.model.imported.source_clusters import is_recovery, propose_targets, source_clusters, vm_count
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.stored_inventory import ClusterTarget, Location
from wizard.model.labels.names import join_texts
from wizard.model.parts.servers import Server
from wizard.model.results.current_clusters import current_clusters
from wizard.model.results.estate import Estate, project_estate, sum_estate
from wizard.model.results.loads import used_share
from wizard.model.values.text import Text
from wizard.persistence.hardware import bundled_hardware

_WEEKDAYS = (
    Text("Monday"),
    Text("Tuesday"),
    Text("Wednesday"),
    Text("Thursday"),
    Text("Friday"),
    Text("Saturday"),
    Text("Sunday"),
)


def has_imported_hosts(project: Project) -> bool:
    """Return whether an import has brought the hosts, of whichever platform."""
    if project.inventory is None:
        return False
    existing = project.existing
    # The inventory has no copy of Proxmox VE's nodes, but only their import knows how full the storage is.
    has_imported_nodes = bool(existing.servers and (existing.storage_used or existing.storage_fill_percent))
    return bool(project.inventory.hosts) or has_imported_nodes


def asks_purchase_year(project: Project) -> bool:
    """Return whether there are hosts that ``with_purchase_year`` dates."""
    return project.inventory is not None and (bool(project.inventory.hosts) or project.existing.runs_proxmox)


def has_imported_estate(project: Project) -> bool:
    """Return whether an import has brought hosts or several clusters."""
    if project.inventory is None:
        return False
    return has_imported_hosts(project) or (project.uses_inventory and len(source_clusters(project.inventory)) > 1)


def list_sites(project: Project) -> list[str]:
    """Return the sites with hosts; nothing if there is only one."""
    sites = dict.fromkeys(server.site or default_site_name(project) or "" for server in project.existing.servers)
    return [site for site in sites if site] if len(project.sites) > 1 else []


def estate_at(project: Project, site: str | None) -> Estate:
    """Return what runs at a site, or at all; of identical branches, at one."""
    if site is None:
        return project_estate(project)
    sites = (site, None) if site == default_site_name(project) else (site,)
    return sum_estate(
        (server for server in project.existing.servers if server.site in sites),
        (datastore for datastore in project.existing.datastores if datastore.site in sites),
        (group for group in project.workload.groups if group.site in sites),
    )


class SourceRow(NamedTuple):
    """A source cluster as the plan lists it."""

    location: Location
    servers: tuple[Server, ...]
    vms: Text
    loads: tuple[Fraction | None, Fraction | None]
    """Of its processors and its memory."""
    target: ClusterTarget
    proposed: ClusterTarget
    reason: Text
    is_last_main: bool


def source_rows(project: Project) -> list[SourceRow]:
    """Return the source clusters, the largest first; nothing if there is only one."""
    proposals = propose_targets(project.inventory) if project.inventory and project.uses_inventory else []
    clusters = [proposal.cluster for proposal in proposals]
    mains = [cluster for cluster in clusters if cluster.target == "main" and vm_count(cluster)]
    rows = []
    for (cluster, proposed, reason), current in zip(proposals, current_clusters(project), strict=False):
        estate = sum_estate(current.servers, (), ())
        vms = Text("{n}", n=vm_count(cluster))
        if is_recovery(cluster):
            vms = Text("{n:replica|replicas}", n=cluster.replicas)
        row = SourceRow(
            location=cluster.location,
            servers=current.servers,
            vms=vms,
            loads=(estate.cpu_share, estate.memory_share),
            target=cluster.target,
            proposed=proposed,
            reason=reason,
            is_last_main=mains == [cluster],
        )
        rows.append(row)
    return rows


class EstateFigure(NamedTuple):
    """One figure of the overview; ``share`` is the load, if it is known."""

    label: Text
    value: Text
    note: Text
    share: Fraction | None = None


def estate_figures(estate: Estate, on: date) -> Iterator[EstateFigure]:
    """Yield the hosts, processors, memory and storage."""
    yield _describe_hosts(estate, on)
    cores = Text("{n:core|cores}", n=estate.cores)
    vcpus = Text("{n:vCPU|vCPUs}", n=estate.vcpus)
    if estate.cores:
        ratio = round(Fraction(estate.vcpus, estate.cores), 1)
        vcpus = Text("{n:vCPU|vCPUs}, {ratio} per core", n=estate.vcpus, ratio=ratio)
    cpu = Text("CPU load of the VMs") if estate.is_cpu_of_vms and estate.cores else Text("CPU")
    label = join_texts(filter(None, (cpu, estate.measurement if estate.cpu_share is not None else None)))
    yield _with_load(label, cores if estate.cores else None, vcpus, estate.cpu_share)
    allocated = Text("{size:size} allocated", size=estate.vm_memory_bytes)
    memory = Text("Memory used by the VMs") if estate.is_memory_of_vms else Text("Memory")
    yield _with_load(memory, _known_size(estate.memory_bytes), allocated, estate.memory_share)
    disks = Text("{size:size} allocated", size=estate.disk_bytes)
    used = estate.used_bytes
    disks = disks if used is None else join_texts((Text("{size:size} used", size=used), disks))
    share = None if used is None else used_share(used, estate.storage_bytes)
    yield _with_load(Text("Storage"), _known_size(estate.storage_bytes) or _describe_drives(estate), disks, share)


def _describe_drives(estate: Estate) -> Text | None:
    raw = 0
    for server in estate.servers:
        raw += server.count * sum(drives.count * drives.size for drives in server.drives)
    return Text("{size:size} raw", size=raw) if raw else None


def _known_size(size: int) -> Text | None:
    return Text("{size:size}", size=size) if size else None


def _with_load(label: Text, capacity: Text | None, note: Text, share: Fraction | None) -> EstateFigure:
    if capacity is None:
        return EstateFigure(label, note, Text("capacity not known"))
    value = capacity if share is None else Text("{share:percent} of {total}", share=round(share, 2), total=capacity)
    return EstateFigure(label, value, note, share)


def _describe_hosts(estate: Estate, on: date) -> EstateFigure:
    if not estate.servers:
        return EstateFigure(Text("Hosts"), Text("unknown"), Text("Enter them below to compare them with the design."))
    years = {year for server in estate.servers if (year := bundled_hardware().completed(server).year)}
    age = Text("age not known")
    if years:
        is_stated = all(server.year for server in estate.servers)
        age = (
            Text("from {year}, {n:year|years} old") if is_stated else Text("model of {year}, up to {n:year|years} old")
        )
        age = age.filled(year=str(min(years)), n=max(on.year - min(years), 0))
        age = age if len(years) == 1 else Text("the oldest: {age}", age=age)
    return EstateFigure(Text("Hosts"), estate.models, age)


def rows_needing_drives(project: Project) -> list[int]:
    """Return the rows of the kept servers that hold the VMs on their own drives, which an export does not list."""
    existing = project.existing
    places = ClusterPlaces(project)
    asked: list[Server] = []
    for cluster in planned_clusters(project):
        kinds = {datastore.kind for datastore in existing.datastores if places.of(datastore) == cluster.place}
        uses_own_drives = "hyper-converged" in kinds or ("local" in kinds and not cluster.arrays)
        if cluster.way == "keep" and uses_own_drives:
            asked += cluster.servers
    return [row for row, server in enumerate(existing.servers) if server in asked]


def describe_export_time(project: Project) -> Text | None:
    """Return when a single sample of the load was taken, since a quiet hour understates it."""
    moment = project.inventory.exported_at if project.inventory else None
    loads = [server.load for server in project.existing.servers if server.load]
    if moment is None or not any(load.statistic == "snapshot" for load in loads):
        return None
    text = Text("The load is one sample, taken on {weekday}, {day}, at {time}.")
    if any(load.statistic != "snapshot" for load in loads):
        text = Text("A part of the load is one sample, taken on {weekday}, {day}, at {time}.")
    return text.filled(weekday=_WEEKDAYS[moment.weekday()], day=moment.date(), time=f"{moment:%H:%M}")
