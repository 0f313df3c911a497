"""What the customer runs today, and its comparison with a design."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import NamedTuple

from wizard.model.imported.measured import describe_measurement, host_cpu_load, total_measured_use
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name, with_site_settings_in_groups
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import abbreviate_names, join_texts
from wizard.model.parts.servers import Datastore, Server
from wizard.model.results.current_clusters import CurrentCluster, current_clusters
from wizard.model.results.design import Design
from wizard.model.results.loads import used_share
from wizard.model.results.pools import describe_pools, stated_pools
from wizard.model.values.text import Text
from wizard.model.values.units import percent_to_share


@dataclass(frozen=True, slots=True)
class Estate:
    """The totals of hosts, their storage and their running VMs. A capacity that is not known is 0."""

    servers: tuple[Server, ...]
    cores: int
    memory_bytes: int
    storage_bytes: int
    vcpus: int
    vm_memory_bytes: int
    disk_bytes: int
    cpu_share: Fraction | None
    memory_share: Fraction | None
    used_bytes: int | None
    measurement: Text | None
    """How the CPU load was measured."""
    data_bytes: int | None = None
    """What the VMs store, without the platform's copies and the empty part of thick disks."""

    @property
    def hosts(self) -> int:
        return sum(server.count for server in self.servers)

    @property
    def models(self) -> Text:
        """The number of hosts, with their name if all have the same."""
        names = {server.name for server in self.servers}
        # An import of Proxmox VE names the nodes, and not their model.
        if len(names) != 1 or not all(names) or any(", " in name for name in names):
            return Text("{n:host|hosts}", n=self.hosts)
        return Text("{n} × {what}", n=self.hosts, what=abbreviate_names(list(names)))


def sum_estate(servers: Iterable[Server], datastores: Iterable[Datastore], groups: Iterable[GuestGroup]) -> Estate:
    """Return the totals. The hosts' own load is preferred to the sum of their VMs'."""
    servers = tuple(servers)
    datastores = tuple(datastores)
    groups = tuple(groups)
    running = [group for group in groups if not (group.stopped or group.disks_only)]
    cores = sum(server.count * server.cores for server in servers)
    memory = sum(server.count * server.memory for server in servers)
    load = host_cpu_load(servers)
    use = total_measured_use(running)
    busy = None
    measurement = None
    if load:
        busy = load.busy_cores
        measurement = describe_measurement(load.statistic, load.days)
    elif use:
        busy = use.vcpus_busy if use.vcpus else None
        measurement = use.period
    vm_share = used_share(use.memory_used_bytes, memory) if use and use.memory_bytes else None
    return Estate(
        servers=servers,
        cores=cores,
        memory_bytes=memory,
        storage_bytes=sum(datastore.capacity for datastore in datastores),
        vcpus=sum(group.count * group.vcpus for group in running),
        vm_memory_bytes=sum(group.count * group.memory for group in running),
        disk_bytes=sum(group.count * group.disk for group in groups),
        cpu_share=None if busy is None else used_share(busy, cores),
        memory_share=_host_memory_share(servers) or vm_share,
        used_bytes=_used_bytes(datastores, groups),
        measurement=measurement,
        data_bytes=_used_bytes((), groups),
    )


def _host_memory_share(servers: Iterable[Server]) -> Fraction | None:
    known = []
    for server in servers:
        if server.load and server.load.memory_percent:
            known.append((server.count * server.memory, server.load.memory_percent))
    return used_share(sum(size * percent_to_share(percent) for size, percent in known), sum(size for size, _ in known))


def _used_bytes(datastores: tuple[Datastore, ...], groups: tuple[GuestGroup, ...]) -> int | None:
    if datastores and all(datastore.used is not None for datastore in datastores):
        return sum(datastore.used or 0 for datastore in datastores)
    if all(group.disk_used is None for group in groups):
        return None
    return sum(group.count * (group.disk if group.disk_used is None else group.disk_used) for group in groups)


def project_estate(project: Project) -> Estate:
    """Return the totals of all sites, with every identical branch. The VMs of a branch load no other site's hosts."""
    existing = project.existing
    servers = (
        server.model_copy(update={"count": server.count * branch_count(project, server.site)})
        for server in existing.servers
    )
    datastores = []
    for datastore in existing.datastores:
        datastores += [datastore] * branch_count(project, datastore.site)
    arrays = (Datastore(kind="shared", capacity=system.usable) for system in existing.storage)
    branches = {site.name for site in project.sites if site.role == "branch" and existing.servers}
    unequipped = branches - {server.site or default_site_name(project) for server in existing.servers}
    groups = (group for group in with_site_settings_in_groups(project).workload.groups if group.site not in unequipped)
    return sum_estate(servers, datastores or arrays, groups)


class ComparedFigure(NamedTuple):
    """A figure today and in the proposal; None if it is not known."""

    label: Text
    today: Text | None
    proposed: Text | None


def compare_with_today(project: Project, design: Design) -> tuple[ComparedFigure, ...]:
    """Return today's hosts beside the nodes of a design; nothing unless there are both."""
    return tuple(_compared_figures(project, design)) if project.existing.servers and design.has_nodes else ()


def _describe_usable(design: Design) -> Text | None:
    capacity = Text("{size:size} usable per site") if counts_storage_of_one_site(design) else Text("{size:size} usable")
    return describe_pools(stated_pools(design.storage), capacity) if design.storage.specified else None


def counts_storage_of_one_site(design: Design) -> bool:
    """Return whether the usable capacity is that of one site, because the sites hold each other's VMs."""
    total = sum(site.count * site.design.storage.usable_bytes for site in design.active_sites)
    return design.storage.usable_bytes < total


def _with_proposal(today: Iterable[Text | None], design: Design, vcpus: int) -> Iterator[ComparedFigure]:
    """Yield servers, cores, memory and storage. Standby servers add no capacity."""
    nodes = design.active_nodes
    standby = sum(node_set.count for node_set in design.standby_nodes)
    count = Text("{n:node|nodes} with Proxmox VE", n=sum(node_set.count for node_set in nodes))
    proposed = (
        (Text("Servers"), join_texts((count, Text("plus {n} on standby", n=standby))) if standby else count),
        (Text("Cores"), _describe_cores(sum(node_set.count * node_set.cores for node_set in nodes), vcpus)),
        (Text("Memory"), Text("{size:size}", size=sum(node_set.count * node_set.memory_bytes for node_set in nodes))),
        (Text("Storage"), _describe_usable(design)),
    )
    return (ComparedFigure(label, before, after) for before, (label, after) in zip(today, proposed, strict=True))


def _compared_figures(project: Project, design: Design) -> Iterator[ComparedFigure]:
    today = project_estate(project)
    groups = with_site_settings_in_groups(project).workload.groups
    vcpus = sum(group.count * group.vcpus for group in groups if not group.disks_only)
    cores = _describe_cores(today.cores, today.vcpus)
    memory = Text("{size:size}", size=today.memory_bytes)
    yield from _compared_layout(current_clusters(project), design)
    yield from _with_proposal((today.models, cores, memory, _describe_storage(today)), design, vcpus)


def _compared_layout(clusters: Sequence[CurrentCluster], design: Design) -> Iterator[ComparedFigure]:
    """Yield the number of clusters and sites, unless there is and will be only one."""
    planned = [cluster for cluster in clusters if cluster.target != "exclude"]
    today = sum(cluster.count for cluster in planned)
    proposed = sum(cluster.count for cluster in design.clusters)
    if today > 1 or proposed > 1:
        text = Text("{n:number} at {sites:site|sites}")
        sites = sum({cluster.site: cluster.count for cluster in planned if cluster.site}.values()) or 1
        sites_after = design.active_site_count + bool(design.standby_nodes)
        yield ComparedFigure(
            Text("Clusters"), text.filled(n=today, sites=sites), text.filled(n=proposed, sites=sites_after)
        )


def _describe_cores(cores: int, vcpus: int) -> Text:
    if not (cores and vcpus):
        return Text("{n:number}", n=cores)
    return Text("{n:number} ({ratio:vCPU|vCPUs} per core)", n=cores, ratio=round(Fraction(vcpus, cores), 1))


def _describe_storage(estate: Estate) -> Text | None:
    """Return the VMs' data if it is known, since today's capacity may be raw while the proposed one is usable."""
    if estate.data_bytes is not None:
        return Text("{size:size} of data", size=estate.data_bytes)
    parts = [Text("{size:size}", size=estate.storage_bytes)] if estate.storage_bytes else []
    if estate.used_bytes is not None:
        parts.append(Text("{size:size} used", size=estate.used_bytes))
    return join_texts(parts) if parts else None
