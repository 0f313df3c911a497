"""The topologies: how nodes, storage and sites are arranged."""

from enum import StrEnum
from typing import Literal


class Topology(StrEnum):
    """The topologies that are assessed, in display order."""

    SINGLE_DISK = "single-disk"
    SINGLE_RAID = "single-raid"
    SINGLE_ZFS = "single-zfs"
    SINGLE_EXTERNAL = "single-external"
    TWO_NODE_REPLICATED = "two-node-replicated"
    TWO_NODE_SHARED = "two-node-shared"
    CLUSTER_SHARED = "cluster-shared"
    CLUSTER_REPLICATED = "cluster-replicated"
    HCI_CEPH = "hci-ceph"
    HCI_CEPH_MESH = "hci-ceph-mesh"
    STRETCH_CEPH = "stretch-ceph"
    FLEET = "fleet"


SHARED_FAMILY = (Topology.SINGLE_EXTERNAL, Topology.TWO_NODE_SHARED, Topology.CLUSTER_SHARED)
"""The topologies with external storage, for one, two and more nodes."""
ZFS_FAMILY = (Topology.SINGLE_ZFS, Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_REPLICATED)
"""The topologies with redundant local ZFS pools, for one, two and more nodes."""
REPLICATED_TOPOLOGIES = ZFS_FAMILY[1:]
"""The topologies whose nodes replicate to each other, so that a failure loses the latest changes."""

ROOM_COUNTS = {
    Topology.TWO_NODE_REPLICATED: 2,
    Topology.TWO_NODE_SHARED: 2,
    Topology.CLUSTER_SHARED: 2,
    Topology.HCI_CEPH: 3,
    Topology.STRETCH_CEPH: 2,
}
"""The number of nearby sites that one cluster of a topology can span, with equally many nodes at each."""


ClusterRole = Literal["main", "further", "branch", "standby"]
"""A ``further`` cluster stands at a site beside that site's main cluster."""

UNNAMED_CLUSTER = "Cluster 1"
"""The main cluster of a project without sites, beside further ones. It is the same in every language."""


def cluster_key(site: str, name: str | None = None) -> str:
    """Return what identifies and labels a cluster: its site and, for a further cluster, its name.

    Examples
    --------
    >>> cluster_key("Cork"), cluster_key("Cork", "DMZ"), cluster_key("", "DMZ"), cluster_key("")
    ('Cork', 'Cork / DMZ', 'DMZ', 'Cluster 1')
    """
    return " / ".join(filter(None, (site, name))) or UNNAMED_CLUSTER
