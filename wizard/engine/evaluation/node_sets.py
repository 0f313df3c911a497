"""The machines of a configuration as the ``nodes`` of a design."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Literal

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.node_capacity import host_reservation
from wizard.engine.network.cabling_table import cluster_site_names
from wizard.engine.requirements.context import Context
from wizard.engine.storage.figures import drive_groups, drive_sets
from wizard.engine.topologies.site_pairs import backup_location, qdevice_location, witness_location
from wizard.model.labels.names import listed_part_name, short_part_name
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.results.bill import DriveSet, NodeSet, PortSet
from wizard.model.results.failures import DriveGroups

_DRIVE_USE = {StorageKind.CEPH: "osd", StorageKind.ZFS: "zfs", StorageKind.RAID: "raid", StorageKind.SINGLE: "single"}
_NO_DRIVES = DriveGroups(groups=0, width=1, tolerated=0, bytes=0, kind="", specials=0)


def cluster_node_sets(cluster: ResolvedCluster, context: Context) -> Iterator[NodeSet]:
    """Yield a node set for each node group, then the tie-breaker."""
    shape = cluster.shape
    only_site = cluster_site_names(cluster, context)[0]
    for (group, capacity), links in zip(cluster.groups, cluster.network.links, strict=True):
        site = only_site
        if shape.sites > 1:
            site = group.site or None
        nodes = _node_set(group, "compute", site, _DRIVE_USE.get(shape.storage, ""))
        ports = []
        for need, kinds in zip(shape.networks, links, strict=True):
            slowest = min(kind.gbps for kind in kinds)
            ports.append(PortSet(need.name, count=len(kinds), gbps=slowest, connector=kinds[-1].connector or ""))
        layouts = (group.pool(pool.medium) for pool in cluster.node_pools)
        yield replace(
            nodes,
            ports=tuple(ports),
            guest_cores=capacity.cores,
            guest_memory_bytes=capacity.memory_bytes,
            reserved_memory_bytes=host_reservation(cluster.shape, group, context.rules).memory.value(context.rules),
            drive_groups=tuple(_NO_DRIVES if layout is None else drive_groups(layout) for layout in layouts),
        )
    if shape.tie_breaker and cluster.hardware.tie_breaker is not None:
        yield _node_set(cluster.hardware.tie_breaker, "tie-breaker", witness_location(context), "zfs")


def auxiliary_node_sets(configuration: Configuration, context: Context) -> Iterator[NodeSet]:
    """Yield the QDevice host, then one node set per backup server."""
    if (host := configuration.quorum_host) is not None:
        yield NodeSet(
            site=qdevice_location(configuration, context),
            role="qdevice",
            count=1,
            platform=host.part.id,
            platform_text=listed_part_name(host.part),
            cpu=None,
            cpu_text="",
            sockets=0,
            cores=0,
            memory_bytes=0,
            memory_modules="",
            drives=(),
            ports=(),
            owned=host.owned,
            short_platform_text=short_part_name(host.part),
        )
    if (backup := configuration.backup) is not None:
        for location, build, is_added in backup.machines():
            server = _node_set(build, "backup", backup_location(location, context), "backup")
            yield replace(server, count=1, owned=server.owned and not is_added)


def _node_set(
    group: NodeGroup, role: Literal["compute", "tie-breaker", "backup"], site: str | None, use: str
) -> NodeSet:
    drives: list[DriveSet] = []
    if group.boot is not None:
        drives += drive_sets([group.boot], "boot")
    for pool in group.pools:
        drives += drive_sets((*pool.drives, *pool.spares), use)
        drives += drive_sets(pool.special, "special")
    modules: dict[str, int] = {}
    for component in group.memory:
        name = listed_part_name(component.part)
        modules[name] = modules.get(name, 0) + component.count
    return NodeSet(
        site=site,
        role=role,
        count=group.count,
        platform=group.chassis.part.id if group.chassis else "",
        platform_text=_platform_name(group),
        cpu=group.cpus.part.id if group.cpus else None,
        cpu_text=group.cpu_name,
        sockets=group.sockets or 0,
        cores=group.cores,
        memory_bytes=group.memory_bytes,
        memory_modules=" + ".join(f"{count} × {name}" for name, count in modules.items()),
        drives=tuple(drives),
        ports=tuple(
            PortSet(ports.network, ports.count, ports.gbps, ports.connector or "") for ports in group.connections
        ),
        owned=group.owned,
        threads=group.threads,
        short_platform_text=short_part_name(group.chassis.part) if group.chassis else "",
    )


def _platform_name(group: NodeGroup) -> str:
    if group.chassis:
        return listed_part_name(group.chassis.part)
    return group.server.name if group.server else ""
