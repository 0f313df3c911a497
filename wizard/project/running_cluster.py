"""Determine what already runs on the customer's servers, so that the handover leaves it in place."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.engine.existing_servers.owned import described_for
from wizard.engine.requirements.sites import resolve_sites
from wizard.engine.upgrade_search.rebuild import is_rebuild
from wizard.model.delivery.handover import RunningCluster
from wizard.model.inputs.project import Existing, Project
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, storage_family
from wizard.model.parts.node_group import existing_servers_of
from wizard.model.parts.servers import without_servers
from wizard.model.parts.topology import Topology
from wizard.model.values.rulebook import Rulebook


def find_running_clusters(
    hardware: Configuration, project: Project, rules: Rulebook
) -> Iterator[RunningCluster | None]:
    """Yield the state of each cluster's owned nodes; None if it has none, or nothing says that they run Proxmox VE."""
    existing = project.existing
    main_site = resolve_sites(project)["main_site"].name
    equipped = (cluster for cluster in hardware.clusters if _kept_nodes(cluster))
    first = min(equipped, key=lambda cluster: main_site not in _site_names(cluster), default=None)
    known = {site.name for site in project.sites}
    for cluster in hardware.clusters:
        kept = _kept_nodes(cluster)
        sites = _site_names(cluster)
        if cluster.site is None:
            sites = {site or main_site for site in sites}
        names = {other.name for other in hardware.clusters if other.site == cluster.site}
        stated = []
        for server in existing.servers:
            server_site = server.site if server.site in known else main_site
            server_cluster = server.cluster if server.cluster in names else None
            if server_site in sites and server_cluster == cluster.name:
                stated.append(server)

        described = existing
        if kept and cluster.site is not None:
            described = described_for(existing, kept, rules, is_first=cluster is first)
        if existing.servers or cluster.site is not None:
            stated_count = sum(server.count for server in stated)
            described = described.model_copy(update={"retire": max(0, stated_count - kept)})
        running = _running_cluster(cluster, described) if kept else None
        if running is None:
            yield None
            continue
        retired = without_servers(stated, existing_servers_of(cluster.groups)) if described.retire else ()
        yield replace(running, retired_servers=retired)


def _kept_nodes(hardware: ClusterConfiguration) -> int:
    return sum(group.count for group in hardware.groups if group.owned)


def _site_names(hardware: ClusterConfiguration) -> set[str | None]:
    return {hardware.site, *(group.site for group in hardware.groups)}


def _running_cluster(hardware: ClusterConfiguration, existing: Existing) -> RunningCluster | None:
    """Return the state of a cluster with owned nodes; ``existing`` describes only this cluster."""
    was_delivered = any(group.owned and group.server is None for group in hardware.groups)
    if not (was_delivered or existing.runs_proxmox):
        return None
    delivered = existing.configuration.clusters if existing.configuration else ()
    # A cluster that was delivered alone has no site, even if it is now part of a fleet.
    topologies = (cluster.topology for cluster in delivered if cluster.key in (hardware.key, None))
    current = next(topologies, existing.topology)
    if current is Topology.FLEET:
        current = None
    kept = _kept_nodes(hardware)
    converts = is_rebuild(
        existing.model_copy(update={"topology": current}), hardware.topology, adds_nodes=kept < hardware.nodes
    )
    same_storage = current is not None and storage_family(current) == storage_family(hardware.topology)
    replaces_storage = converts and (not same_storage or existing.replication == "none")
    keeps_storage = True
    if hardware.storage_specified:
        keeps_storage = not (replaces_storage or _has_only_new_storage(hardware, same_storage=same_storage))
    return RunningCluster(
        clustered=not current.startswith("single") if current else kept + existing.retire > 1,
        converts=converts,
        keeps_storage=keeps_storage,
        runs_ceph=storage_family(current or hardware.topology) == "ceph" and (current is not None or keeps_storage),
        retired=existing.retire,
    )


def _has_only_new_storage(hardware: ClusterConfiguration, *, same_storage: bool) -> bool:
    """Return whether all storage is bought. Storage that is known to run stays, even if its drives are not listed."""
    if hardware.array is not None:
        return not hardware.array.chassis.owned
    drives = [drives for group in hardware.groups for pool in group.pools for drives in pool.drives]
    return not same_storage and bool(drives) and not any(component.owned for component in drives)
