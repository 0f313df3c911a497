"""The nodes that hold each of a cluster's guests, including those that are switched off."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from wizard.engine.compute.restart.replay import VmPlacement
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.guests import GuestPlacement, pool_index_lookup
from wizard.model.inputs.workload import GuestGroup


class GuestHosts(NamedTuple):
    """A placement by guest ID."""

    plan: VmPlacement
    running: list[int]
    """The ID of each VM of the ``plan``."""
    nodes: dict[int, list[str]]
    """The guest's node, then those with its replicas. A guest for which no node has room is missing."""
    pools: dict[int, int]
    """The index of the pool with the guest's disks."""


def find_hosts(model: ClusterModel, guests: Mapping[int, GuestGroup]) -> GuestHosts:
    """Place single guests, given by ID, as in the failure drill. Stopped ones go to the nodes with the least data."""
    model = replace(model, groups=tuple(guests.values()))
    running = [guest_id for guest_id, group in guests.items() if not group.disks_only]
    plan = GuestPlacement(model, running).plan
    pool_index = pool_index_lookup(model)
    pools = {guest_id: pool_index(group) for guest_id, group in guests.items()}
    keys = list(model.nodes)
    nodes: dict[int, list[str]] = {}
    stored = Counter[str]()

    def put(guest_id: int, hosts: list[str]) -> None:
        nodes[guest_id] = hosts
        for host in hosts:
            stored[host] += guests[guest_id].disk

    for home, indices in enumerate(plan.by_node):
        for index in indices:
            put(running[index], [keys[node] for node in (home, *plan.replicas.get(index, ()))])
    stopped = [guest_id for guest_id, group in guests.items() if group.disks_only]
    for guest_id in sorted(stopped, key=lambda guest_id: -guests[guest_id].disk):
        put(guest_id, emptiest_nodes(model, guests[guest_id], pools[guest_id], stored))
    return GuestHosts(plan, running, nodes, pools)


def emptiest_nodes(model: ClusterModel, guest: GuestGroup, pool: int, stored: Counter[str]) -> list[str]:
    """Return the nodes with the least data for a guest and any replicas, the first at its site if possible."""
    hosts = [node for node in model.nodes if node in model.pool_nodes[pool]]
    by_data = sorted(hosts, key=lambda node: stored[node])
    home = min(by_data, key=lambda node: guest.site not in (None, model.node_sets[node].site))
    storage = model.design.storage
    replicas = storage.copies - 1 if storage.kind == "zfs" and storage.specified else 0
    others = [node for node in by_data if node != home]
    return [home, *others[:replicas]]
