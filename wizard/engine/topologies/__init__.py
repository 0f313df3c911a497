"""Topologies: their preconditions, shapes, networks and quorum.

One module per family. ``TOPOLOGY_SPECS`` is the registry: to add a topology, write a module with a
:class:`TopologySpec` and list it here.
"""

from wizard.engine.topologies.ceph import HCI, MESH
from wizard.engine.topologies.shared_storage import CLUSTER as CLUSTER_SHARED
from wizard.engine.topologies.shared_storage import TWO_NODES as TWO_NODES_SHARED
from wizard.engine.topologies.single_node import SINGLE_DISK, SINGLE_EXTERNAL, SINGLE_RAID, SINGLE_ZFS
from wizard.engine.topologies.spec import TopologySpec
from wizard.engine.topologies.stretch import STRETCH
from wizard.engine.topologies.zfs_clusters import CLUSTER as CLUSTER_REPLICATED
from wizard.engine.topologies.zfs_clusters import TWO_NODES as TWO_NODES_REPLICATED

TOPOLOGY_SPECS: tuple[TopologySpec, ...] = (
    SINGLE_DISK,
    SINGLE_RAID,
    SINGLE_ZFS,
    SINGLE_EXTERNAL,
    TWO_NODES_REPLICATED,
    TWO_NODES_SHARED,
    CLUSTER_SHARED,
    CLUSTER_REPLICATED,
    HCI,
    MESH,
    STRETCH,
)
"""All single-node and single-cluster topologies, in the order of the contract; a fleet consists of these."""

__all__ = ["TOPOLOGY_SPECS", "TopologySpec"]


SPEC_BY_TOPOLOGY = {spec.id: spec for spec in TOPOLOGY_SPECS}
