"""Assumptions that a verdict on existing servers depends on. Each one qualifies a positive answer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from wizard.engine.existing.cluster import Cluster, threads
from wizard.engine.topologies.kind import Fabric, StorageKind
from wizard.engine.topologies.requirements import store
from wizard.model.assessment import Finding, Level
from wizard.model.names import TOPOLOGIES, joined
from wizard.model.project import Topology
from wizard.model.text import Text
from wizard.model.units import share

_STORAGE = Text("the storage is sufficient")


@dataclass(frozen=True, slots=True)
class Condition:
    """A clause that follows “Yes, if”, with an explanatory warning where the clause is not enough."""

    clause: Text
    warning: Finding | None = None


def conditions(cluster: Cluster) -> Iterator[Condition]:
    """Yield the conditions assumed when assessing the servers."""
    yield from _topology(cluster)
    yield from _storage(cluster)
    yield from _drives(cluster)
    yield from _ceph_pools(cluster)
    yield from _network(cluster)
    yield from _processors(cluster)


def qualified(answer: Text, clusters: Iterable[Cluster]) -> Text:
    """Append the conditions of all clusters to a positive answer."""
    clauses = list(dict.fromkeys(one.clause for cluster in clusters for one in conditions(cluster)))
    if len(clauses) > 1:
        clauses = [Text("{first} and {last}", first=joined(clauses[:-1]), last=clauses[-1])]
    return Text("{yes}, if {conditions}", yes=answer, conditions=clauses[0]) if clauses else answer


def _topology(cluster: Cluster) -> Iterator[Condition]:
    existing, shape = cluster.existing, cluster.shape
    if existing.topology in (None, Topology.FLEET):
        yield Condition(Text("the topology is “{name}”", name=TOPOLOGIES[shape.topology]))
    elif existing.replication == "assumed" and shape.storage is StorageKind.ZFS and shape.nodes > 1:
        text = Text(
            "The VMs are assumed to be replicated, so two replicas in the ZFS pools are counted once. Without "
            "replication, no VM survives the failure of its node, and the VMs contain up to twice as much data."
        )
        yield Condition(Text("the VMs are replicated"), _warning(cluster, "existing.storage", text))


def _storage(cluster: Cluster) -> Iterator[Condition]:
    context, shape = cluster.context, cluster.shape
    if cluster.pools is None:
        text = Text(
            "No drives or storage system specified: the verdict applies if every server can access {size:size} of "
            "storage for all VMs.",
            size=context.demand.disk_bytes,
        )
        yield Condition(_STORAGE, _warning(cluster, "existing.storage", text))
    if (fill := share(cluster.existing.storage_fill_percent or 0)) > context.rules("existing.fill_warning"):
        text = Text("The fullest storage is currently {fill:percent} full.", fill=fill)
        yield Condition(_STORAGE, _warning(cluster, "existing.fill_warning", text))
    if context.demand.iops and shape.storage is not StorageKind.CEPH and shape.array is None:
        text = Text("It is not known whether the storage delivers {n} IOPS: measure it.")
        yield Condition(_STORAGE, _warning(cluster, "existing.storage", text.filled(n=context.demand.iops)))
    kept = store(context) if shape.storage is StorageKind.EXTERNAL else None
    if kept is not None and kept.redundant is None and context.answers.ha:
        yield Condition(Text("the storage system is redundant"))


def _drives(cluster: Cluster) -> Iterator[Condition]:
    if cluster.shape.storage is StorageKind.EXTERNAL:
        return
    drives = [drive for one in cluster.servers for drive in one.drives]
    clause = Text("the drives are as assumed")
    if any(drive.assumed for drive in drives):
        text = Text("The drives are unknown: each local storage is assumed to be a two-drive mirror. Enter the drives.")
        yield Condition(clause, _warning(cluster, "existing.storage", text))
    if any(drive.kind is None for drive in drives):
        text = Text("Drives of unspecified type are counted as flash.")
        yield Condition(clause, _warning(cluster, "existing.storage", text))


def _ceph_pools(cluster: Cluster) -> Iterator[Condition]:
    """Yield a condition for each pool whose size or min_size differs from the assessed values."""
    planned = {"size": cluster.shape.copies, "least": cluster.context.rules.whole("ceph.min_size")}
    for pool in cluster.existing.ceph_pools if cluster.shape.storage is StorageKind.CEPH else ():
        if (pool.size, pool.min_size) == tuple(planned.values()):
            continue
        text = Text(
            "A Ceph pool has size {has} and min_size {has_least}; the verdict assumes size {size} and min_size {least}."
        ).filled(has=pool.size, has_least=pool.min_size, **planned)
        if pool.min_size < planned["least"]:
            text = Text("{pool} The pool accepts writes with a single replica, and these can be lost.", pool=text)
        elif pool.size - cluster.shape.host_failures < pool.min_size:
            text = Text("{pool} In the planned failure, the VMs on this pool stop.", pool=text)
        clause = Text("the Ceph pools are set to size {size} and min_size {least}").filled(**planned)
        yield Condition(clause, _warning(cluster, "ceph.min_size", text))


def _network(cluster: Cluster) -> Iterator[Condition]:
    need = cluster.backbone
    if need is None:
        return
    clause = Text("the network runs at {gbps} Gbit/s", gbps=need.gbps)
    if any(not one.ports for one in cluster.servers):
        text = Text("The network ports are unknown: the verdict applies if each server has {links} × {gbps} Gbit/s.")
        text = text.filled(links=need.links, gbps=need.gbps)
        yield Condition(clause, _warning(cluster, "network.ceph_gbps_minimum", text))
    if need.fabric is Fabric.PAIR and cluster.switch_gbps is None:
        yield Condition(clause)


def _processors(cluster: Cluster) -> Iterator[Condition]:
    """Yield a condition if unknown processors without SMT would fall short with efficiency cores."""
    least = min((cpu.core_share for cpu in cluster.context.catalogue.cpus), default=1)
    servers = tuple(
        one.model_copy(update={"core_share": least}) if one.core_share is None and threads(one) == one.cores else one
        for one in cluster.servers
    )
    if servers != cluster.servers and replace(cluster, servers=servers).missing.cores > cluster.missing.cores:
        yield Condition(Text("the processors have no efficiency cores"))


def _warning(cluster: Cluster, rule: str, text: Text) -> Finding:
    return cluster.context.finding(Level.WARNING, rule, text)
