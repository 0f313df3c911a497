"""Determine what already runs on the customer's servers, so that the handover leaves it in place."""

from __future__ import annotations

from wizard.engine.extension.rebuild import is_rebuild
from wizard.model.configuration import ClusterConfiguration, storage_family
from wizard.model.handover import RunningCluster
from wizard.model.project import Existing, Topology


def find_running_cluster(hardware: ClusterConfiguration, existing: Existing) -> RunningCluster | None:
    """Return the state of the owned nodes; None if there are none, or nothing says that they run Proxmox VE."""
    owned = [group for group in hardware.groups if group.owned]
    was_delivered = any(group.server is None for group in owned)
    if not owned or not (was_delivered or existing.runs_proxmox):
        return None
    delivered = existing.configuration.clusters if existing.configuration else ()
    current = next((cluster.topology for cluster in delivered if cluster.site == hardware.site), existing.topology)
    current = None if current is Topology.FLEET else current
    kept = sum(group.count for group in owned)
    converts = is_rebuild(
        existing.model_copy(update={"topology": current}), hardware.topology, adds_nodes=kept < hardware.nodes
    )
    same_storage = current is not None and storage_family(current) == storage_family(hardware.topology)
    replaces_storage = converts and (not same_storage or existing.replication == "none")
    keeps_storage = not hardware.storage_specified or not (
        replaces_storage or _has_only_new_storage(hardware, same_storage=same_storage)
    )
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
