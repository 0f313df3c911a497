"""Decide whether a topology requires rebuilding the running cluster."""

from __future__ import annotations

from wizard.model.inputs.project import Existing
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.parts.topology import SHARED_FAMILY, ZFS_FAMILY, Topology
from wizard.model.values.text import Text

_REPLICATED = (Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_REPLICATED)
_FAMILIES = (set(ZFS_FAMILY), set(SHARED_FAMILY))


def is_rebuild(existing: Existing, topology: Topology, *, adds_nodes: bool) -> bool:
    """Return whether a topology needs more than adding or retiring nodes; False if today's is unknown."""
    current = existing.topology
    if _is_unreplicated(existing):
        return True
    if current in (None, Topology.FLEET, topology):
        return False
    return not ((adds_nodes or existing.retire) and any({current, topology} <= family for family in _FAMILIES))


def rebuild_reason(existing: Existing, topology: Topology) -> Text:
    """Describe the current setup and the topology that was assessed instead."""
    if existing.topology is None or _is_unreplicated(existing):
        today = Text("The VMs are on local storage without replicas: currently no VM survives the failure of its node.")
    else:
        today = Text("The current topology is “{name}”.", name=TOPOLOGY_LABELS[existing.topology])
    return Text("{today} The figures assume conversion to “{name}”.", today=today, name=TOPOLOGY_LABELS[topology])


def _is_unreplicated(existing: Existing) -> bool:
    return existing.replication == "none" and existing.topology in (None, *_REPLICATED)
