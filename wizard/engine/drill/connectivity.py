"""Network connectivity and quorum of a cluster after devices have failed."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from functools import lru_cache
from itertools import combinations, product
from typing import NamedTuple

from wizard.engine.drill.cluster_model import CableLink, ClusterModel, DeviceKeys, pair_keys
from wizard.engine.network.card_selection import PEER_NETWORK, UPLINK_NETWORK

_EMPTY: DeviceKeys = frozenset()


class Connectivity(NamedTuple):
    """The connectivity of the running nodes."""

    votes: int
    """Votes of the largest partition of the cluster."""
    quorate_nodes: DeviceKeys
    """Nodes with a quorum."""
    client_reachable: DeviceKeys
    """Nodes reachable from the customer's network."""
    storage_connected: DeviceKeys
    """Nodes that reach the guests' disks."""
    monitors: int
    replicating: bool
    """Whether all running nodes can replicate to each other."""


class _NetworkGraph:
    """The graph of one network. Switches forward traffic; machines do so only in a routed mesh."""

    def __init__(self, name: str, model: ClusterModel, uplinks: tuple[str, ...]) -> None:
        cables = (*model.cables, *model.assumed_cables)
        if any(cable.network == name and cable.end.startswith("lan/") for cable in model.assumed_cables):
            uplinks = (*uplinks, "lan/")  # nodes on new switches reach the existing nodes through the uplinks
        network_cables = [cable for cable in cables if cable.network == name]
        ends = {*model.nodes, *pair_keys(f"{model.external_storage}/")}
        self._name = name
        self._endpoints = (
            set() if name == "ceph" and all(cable.end in model.nodes for cable in network_cables) else ends
        )
        shared = (
            cable
            for cable in cables
            if cable.network == PEER_NETWORK or (cable.network == UPLINK_NETWORK and cable.end.startswith(uplinks))
        )
        self._cables = (
            [cable for cable in (*network_cables, *shared, *_customer_links(model)) if cable.end != "far"]
            if network_cables
            else []
        )
        self._relevant_keys = (
            frozenset(key for cable in self._cables for key in (cable.key, cable.start, cable.end)) - self._endpoints
        )
        self._leaves = _leaf_cables(self._cables, self._endpoints)
        self._leaf_starts = {cable.key: start for start, cables in self._leaves.items() for cable in cables}
        self._relevant_keys -= self._leaf_starts.keys()
        self._cached_segments = lru_cache(maxsize=512)(self._find_segments)

    def segments(self, off: DeviceKeys) -> Mapping[str, DeviceKeys]:
        """Return the network segments that each device is connected to."""
        segments = self._cached_segments(off & self._relevant_keys)
        # A machine's cable to a switch matters only to that machine, so the rest of the graph is reused.
        changed = {
            start: _EMPTY.union(
                *(segments[end] for key, _, _, end in self._leaves[start] if key not in off and end not in off)
            )
            for start in map(self._leaf_starts.get, off)
            if start is not None
        }
        return {**segments, **changed} if changed else segments

    def _find_segments(self, off: DeviceKeys) -> dict[str, DeviceKeys]:
        components: dict[str, set[str]] = {}
        attachments: dict[str, list[str]] = {}
        for key, _, start, end in self._cables:
            if key in off or start in off or end in off:
                continue
            # A segment is named after a device that forwards; a cable between two machines is a segment of its own.
            if end not in self._endpoints:
                via = end
            elif start not in self._endpoints:
                via = start
            else:
                via = key
            attachments.setdefault(start, []).append(via)
            attachments.setdefault(end, []).append(via)
            if start not in self._endpoints and end not in self._endpoints:
                merged = components.get(start, {start}) | components.get(end, {end})
                components.update(dict.fromkeys(merged, merged))
        names = {via: self._name + min(component) for via, component in components.items()}
        segments = {}
        for device, vias in attachments.items():
            segments[device] = frozenset([names.get(via) or self._name + via for via in vias])
        return segments


def _leaf_cables(cables: Sequence[CableLink], endpoints: Set[str]) -> dict[str, list[CableLink]]:
    """Return the cables of each machine that is connected only to switches."""
    by_machine: dict[str, list[CableLink]] = {}
    excluded: set[str] = set()
    for cable in cables:
        if cable.start in endpoints and cable.key:
            by_machine.setdefault(cable.start, []).append(cable)
        if cable.end in endpoints or not cable.key:
            excluded.update((cable.start, cable.end))
    return {machine: machine_cables for machine, machine_cables in by_machine.items() if machine not in excluded}


def _customer_links(model: ClusterModel) -> list[CableLink]:
    """Return the assumed links: the customer's switches form a pair, and each reaches the other sites.

    The failure ``site-link`` cuts the first site off from all others.
    """
    sites = range(len(model.sites))
    cables = [CableLink("", PEER_NETWORK, *pair_keys("lan/", site)) for site in sites]
    for name, (first, second) in product(("lan/", "site/"), combinations(sites, 2)):
        cables += [
            CableLink("" if first else "site-link", PEER_NETWORK, *ends)
            for ends in zip(pair_keys(name, first), pair_keys(name, second), strict=True)
        ]
    return cables


def best_partition(segments: Mapping[str, DeviceKeys], score: Callable[[DeviceKeys], tuple[int, ...]]) -> DeviceKeys:
    """Return the highest-scoring set of mutually reachable nodes; a tie goes to the one with the first node.

    Examples
    --------
    >>> (sorted(best_partition({"a": frozenset("x"), "b": frozenset("xy"), "c": frozenset("y")},
    ...  lambda part: (len(part),))))
    ['a', 'b']
    """
    nodes_by_segments: dict[DeviceKeys, list[str]] = {}
    for node, node_segments in segments.items():
        nodes_by_segments.setdefault(node_segments or frozenset([node]), []).append(node)
    partitions = []
    for first in nodes_by_segments:
        chosen = [first]
        for other in nodes_by_segments:
            if all(other & member for member in chosen):
                chosen.append(other)
        partitions.append(frozenset(node for member in chosen for node in nodes_by_segments[member]))
    return max(partitions, key=score, default=_EMPTY)


def _data_network_name(model: ClusterModel) -> str:
    if model.uses_ceph:
        return "ceph"
    return "storage" if model.external_storage else "replication"


class ClusterNetworks:
    """The networks of one cluster.

    References
    ----------
    Proxmox VE Administration Guide, Cluster Manager, Corosync Redundancy: two nodes can communicate as long as one of
    their links works. Proxmox VE wiki, Full Mesh Network for Ceph Server, Routed Setup (with Fallback).
    """

    def __init__(self, model: ClusterModel) -> None:
        self._model = model
        self._production = _NetworkGraph("production", model, ("lan/",))
        self._corosync = _NetworkGraph("corosync", model, ("lan/", "site/"))
        self._data = _NetworkGraph(_data_network_name(model), model, ("site/",))
        self._lan_switches = [key for key in model.switches if key.startswith("lan/")]
        self._witness_cables = [cable for cable in model.cables if cable.start == model.witness]
        cables = (*model.cables, *model.assumed_cables)
        sides = pair_keys(f"{model.external_storage}/")
        has_cabled_sides = any(cable.start in sides or cable.end in sides for cable in cables)
        self._storage_targets = sides if has_cabled_sides else self._lan_switches
        # Storage that is assumed, not described, has no network of its own; it is reached over the VM network.
        self._has_storage_cables = any(cable.network == "storage" for cable in cables)

    def connectivity(self, off: DeviceKeys) -> Connectivity:
        """Return the connectivity that remains while the given devices are down."""
        model = self._model
        running = [node for node in model.nodes if node not in off]
        production = self._production.segments(off)
        corosync = self._corosync.segments(off)
        data = self._data.segments(off)
        client_reachable = _nodes_reaching(running, self._lan_switches, production, off)
        routed_to_witness = client_reachable if self._witness_is_up(off) else _EMPTY
        reaches_witness = routed_to_witness
        if not model.design.quorum.qdevice and self._witness_is_up(off):  # a tie-breaker that is a node has both links
            reaches_witness |= _nodes_reaching(running, self._lan_switches, corosync, off)
        if "site-link" in off and len(model.sites) > 1:
            # The tie-breaker stays with the site it has chosen, even after further failures there.
            chosen = next((site for site in model.failure_domains if not reaches_witness.isdisjoint(site)), [])
            routed_to_witness = routed_to_witness.intersection(chosen)
            reaches_witness = reaches_witness.intersection(chosen)

        def count_votes(partition: DeviceKeys) -> int:
            if partition & reaches_witness:
                return len(partition) + 1
            return len(partition)

        def count_monitors(partition: DeviceKeys) -> int:
            monitors = len(partition & model.monitor_nodes)
            if model.design.quorum.tie_breaker and partition & routed_to_witness:
                return monitors + 1
            return monitors

        links = {node: production.get(node, _EMPTY) | corosync.get(node, _EMPTY) for node in running}
        members = best_partition(links, lambda partition: (count_votes(partition),))
        if model.external_storage:
            data_partition = frozenset(running)
            storage_network = data if self._has_storage_cables else production
            reaching = _nodes_reaching(running, self._storage_targets, storage_network, off)
            storage_connected = _EMPTY if model.external_storage in off else reaching
        else:
            links = {node: data.get(node, _EMPTY) for node in running}
            data_partition = best_partition(
                links, lambda partition: (count_monitors(partition), len(partition & members))
            )
            storage_connected = data_partition if model.uses_ceph else frozenset(running)
        votes = count_votes(members)
        return Connectivity(
            votes=votes,
            quorate_nodes=members if votes >= model.design.quorum.needed else _EMPTY,
            client_reachable=client_reachable,
            storage_connected=storage_connected,
            monitors=count_monitors(data_partition),
            replicating=len(data_partition) == len(running),
        )

    def _witness_is_up(self, off: DeviceKeys) -> bool:
        """Return whether the witness is running and connected; the cabling of an existing host is unknown."""
        if self._model.witness is None or self._model.witness in off:
            return False
        return not self._witness_cables or any(
            cable.key not in off and cable.end not in off for cable in self._witness_cables
        )


def _nodes_reaching(
    nodes: Iterable[str], targets: Iterable[str], segments: Mapping[str, DeviceKeys], off: DeviceKeys
) -> DeviceKeys:
    target_segments = _EMPTY.union(*(segments.get(target, _EMPTY) for target in targets if target not in off))
    return frozenset(node for node in nodes if segments.get(node, _EMPTY) & target_segments)
