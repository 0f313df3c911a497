"""Proofs about servers, processors, memory, storage and ports."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from wizard.documents.proofs.parts import memory_features
from wizard.documents.proofs.values import CLUSTER_SCOPES, count_proof, number_text, per_server_proof, size_proof
from wizard.model.inputs.tender import Amount, AmountScope, Proof
from wizard.model.labels.names import STORAGE_LABELS
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.servers import Server, ServerDrives
from wizard.model.results.bill import NodeSet, PortSet
from wizard.model.results.design import Design, Network
from wizard.model.results.pools import PoolMedium, drive_medium, stated_pools, with_pool_name
from wizard.model.results.server_failure import tolerated_failures
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


def _node_groups(design: Design) -> list[NodeGroup]:
    return [group for cluster in design.configuration.clusters for group in cluster.groups]


def inventory_servers(design: Design) -> list[Server]:
    """Return the retained servers that are known only from an inventory."""
    return [group.server for group in _node_groups(design) if group.server is not None]


def _inventory_drives(design: Design) -> list[ServerDrives]:
    groups = (group for group in _node_groups(design) if group.pools)
    return [drives for group in groups if group.server is not None for drives in group.server.drives]


def knows_storage(offer: Offer) -> bool:
    """Return whether the VM storage and its redundancy are known, rather than assumed or not described."""
    design = offer.design
    assumes_replicas = bool(design.retained_nodes) and offer.project.existing.replication == "assumed"
    return (
        all(cluster.storage_specified for cluster in design.configuration.clusters)
        and not assumes_replicas
        and not any(drives.assumed for drives in _inventory_drives(design))
    )


def knows_drive_layout(offer: Offer) -> bool:
    """Return False for a ZFS pool or RAID set that may be in use: the design assumes its most spacious layout."""
    pools = (pool for group in _node_groups(offer.design) if group.server is not None for pool in group.pools)
    return all(pool.layout == "osd" or not pool.has_owned_drives for pool in pools)


def server_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design = offer.design
    count = sum(node_set.count for node_set in design.active_nodes)
    retained = sum(node_set.count for node_set in design.active_nodes if node_set.owned)
    if retained:
        # A buyer who asks for a number of servers may mean that they are to be delivered.
        label = Text("Servers for VMs, including {n:existing server|existing servers}", n=retained)
        yield Proof("servers", "compute", label, number_text(count), key=f"servers/{count}/existing/{retained}")
        if count > retained:
            yield count_proof(
                "servers", "compute", Text("New servers for VMs"), count - retained, partial=True, key="servers/new"
            )
    elif len(design.active_sites) > 1:
        # A buyer who asks for a number of nodes may mean those of one cluster, so their sum proves nothing.
        label = Text("Servers for VMs in all clusters")
        # Its own subject keeps it from rows, and its key keeps the links that bidders have stored.
        yield count_proof("servers in all clusters", "compute", label, count, key="servers")
        label = Text("Servers for VMs in the main cluster")
        yield count_proof("servers", "compute", label, design.main.design.node_count, partial=True, key="servers/main")
    else:
        hardware_keys = {_hardware_key(node_set) for node_set in nodes}
        kinds = frozenset(("identical",)) if len(hardware_keys) == 1 else frozenset()
        yield count_proof("servers", "compute", Text("Servers for VMs"), count, "at least", kinds=kinds)
    standby = sum(node_set.count for node_set in design.standby_nodes)
    if standby:
        yield count_proof("standby servers", "compute", Text("Standby servers, not counted as capacity"), standby)
    guests = offer.assessment.demand.guests
    # Earlier releases also stated this figure without VMs, and an answer that cites it needs its page.
    if guests or any(answer.cites("guests") for answer in offer.project.tender):
        yield count_proof("guests", "compute", Text("Current VMs covered by the sizing"), guests)
    total = sum(node_set.count for node_set in design.nodes)
    label = Text("All servers, including backup and quorum servers")
    yield count_proof("servers", "compute", label, total, "at most", key="servers/all")


def _hardware_key(nodes: NodeSet) -> tuple[object, ...]:
    return nodes.platform, nodes.cpu, nodes.sockets, nodes.memory_modules, nodes.drives, nodes.ports


def core_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design = offer.design
    groups = _node_groups(offer.design)
    stated = offer.project.existing.servers if inventory_servers(design) else ()
    yield per_server_proof("cores", "compute", Text("Physical cores per server"), [node.cores for node in nodes])
    total = sum(node_set.count * node_set.cores for node_set in design.active_nodes)
    yield count_proof("cores", "compute", Text("Total physical cores"), total, key="cores/total")
    label = Text("Cores for VMs, excluding host overhead")
    yield count_proof("cores", "compute", label, design.compute.cores_available, scopes=("guests",), key="cores/guests")
    if groups and all(server.threads for server in (*stated, *inventory_servers(design))):
        yield per_server_proof("threads", "compute", Text("Threads per server"), [group.threads for group in groups])
        total = sum(
            cluster.count * group.count * group.threads
            for cluster, hardware in zip(design.clusters, design.configuration.clusters, strict=True)
            for group in hardware.groups
            if not design.is_standby_site(cluster.site)
        )
        yield count_proof("threads", "compute", Text("Total threads"), total, key="threads/total")
    if all(server.sockets for server in stated) and all(node_set.sockets for node_set in nodes):
        per_socket = [node_set.cores // node_set.sockets for node_set in nodes]
        yield per_server_proof("processor cores", "compute", Text("Physical cores per processor"), per_socket)
        sockets = [node_set.sockets for node_set in nodes]
        yield per_server_proof("processors", "compute", Text("Processors per server"), sockets)


def memory_proofs(design: Design, nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the memory proofs, then the cores and memory that remain after a failure."""
    compute = design.compute
    names = "" if inventory_servers(design) else " ".join(memory_features(_node_groups(design)))
    features = frozenset(names.casefold().split())
    per_server_label = (
        Text("Error-correcting (ECC) memory per server") if "ecc" in features else Text("Memory per server")
    )
    sizes: tuple[tuple[Text, int, AmountScope], ...] = (
        (per_server_label, min(node_set.memory_bytes for node_set in nodes), "each"),
        (
            Text("Total memory of all servers"),
            sum(node_set.count * node_set.memory_bytes for node_set in design.active_nodes),
            "total",
        ),
        (Text("Memory for VMs, excluding host overhead"), compute.memory_available_bytes, "guests"),
    )
    for label, size, scope in sizes:
        key = "memory/each/ecc" if scope == "each" and "ecc" in features else f"memory/{scope}"
        partial = scope == "each" and len({node_set.memory_bytes for node_set in nodes}) > 1
        yield size_proof("memory", "compute", label, size, scopes=(scope,), kinds=features, partial=partial, key=key)
    if features:
        yield Proof(
            "memory type", "compute", Text("Memory type"), Text("{name}", name=names), key=f"memory type/{names}"
        )
    if failures := tolerated_failures(design):
        cores, memory = (
            (Text("Cores for VMs after a server failure"), Text("Memory for VMs after a server failure"))
            if failures == 1
            else (
                Text("Cores for VMs after the failure of {n:server|servers}", n=failures),
                Text("Memory for VMs after the failure of {n:server|servers}", n=failures),
            )
        )
        key = f"cores/failed/{failures}"
        yield count_proof("cores", "compute", cores, compute.cores_after_failure, scopes=("failed",), key=key)
        key = f"memory/failed/{failures}"
        size = compute.memory_after_failure_bytes
        yield size_proof("memory", "compute", memory, size, scopes=("failed",), kinds=features, key=key)


def storage_proofs(offer: Offer, nodes: list[NodeSet]) -> Iterator[Proof]:
    design = offer.design
    storage = offer.design.storage
    kinds, medium = _drive_medium(design, nodes)
    pools = stated_pools(storage)
    flash_kinds = _flash_pool_kinds(design, nodes)
    if not all(drives.kind for drives in _inventory_drives(design)):
        kinds = kinds & {"local"}
        flash_kinds = flash_kinds & {"local"}
        medium = None
    if knows_drive_layout(offer):
        label = Text("Usable storage for VMs, after redundancy, reserve and fill limit")
        sizes = {pool.medium: pool.usable_bytes for pool in pools}
        yield from _pool_proofs("capacity", label, sizes, kinds, flash_kinds, CLUSTER_SCOPES)
    if not storage.existing:
        sizes = {pool.medium: pool.raw_bytes for pool in pools if pool.medium != "existing"}
        yield from _pool_proofs("raw", Text("Raw storage: all VM drives"), sizes, kinds, flash_kinds, ("total",))
    if medium is not None:
        key = "drive type/nvme" if "nvme" in kinds else "drive type/ssd"
        yield Proof("drives", "storage", Text("Drive type for VMs"), medium, kinds=kinds, key=key)
    if storage.existing and not design.per_site:
        name = STORAGE_LABELS.get(storage.layout, Text("{name}", name=storage.layout))
        label = Text("Existing storage retained")
        key = f"reuse/{storage.layout}"
        yield Proof("reuse", "storage", label, name, kinds=frozenset((storage.layout,)), key=key)
    knows_paths = not any(run.network == "storage" for run in design.assumed_cabling)
    if storage.kind == "external" and not design.per_site and knows_paths:
        yield from (
            _storage_paths_proof(network, storage.layout) for network in design.networks if network.name == "storage"
        )


def _pool_proofs(
    subject: str,
    label: Text,
    sizes: Mapping[PoolMedium, int],
    kinds: frozenset[str],
    flash_kinds: frozenset[str],
    scopes: tuple[AmountScope, ...],
) -> Iterator[Proof]:
    """Yield the capacity of each pool. Pools are never added up, and only the flash pool proves flash."""
    for medium, size in sizes.items():
        proof = size_proof(subject, "storage", label, size, scopes=scopes, kinds=kinds)
        yield replace(
            proof,
            value=with_pool_name(medium, proof.value),
            kinds=flash_kinds if drive_medium(medium) == "flash" else kinds,
            partial=bool(medium),
            key=f"{subject}/{medium}" if medium else subject,
        )


def _has_external_storage(design: Design) -> bool:
    return any(cluster.design.storage.kind == "external" for cluster in design.clusters)


def _flash_pool_kinds(design: Design, nodes: list[NodeSet]) -> frozenset[str]:
    """Return the attributes of the flash pool of a design that also has hard disks."""
    kinds = frozenset(("flash", "ssd"))
    if _has_external_storage(design):
        return kinds
    names = [name for name in _guest_drive_types(design, nodes) if "nvme" in name or "ssd" in name]
    return kinds | ({"local", "nvme"} if names and all("nvme" in name for name in names) else {"local"})


def _guest_drive_types(design: Design, nodes: list[NodeSet]) -> list[str]:
    """Return the words for the type of each guest drive. An existing server's drives have only a description."""
    words = {"nvme": "nvme ssd", "sata-ssd": "ssd", "hdd": "hdd"}
    types = {
        id: words[part.kind] for id, part in design.configuration.parts().items() if id and isinstance(part, Drive)
    }
    drives = (drive for node_set in nodes for drive in node_set.drives if drive.use != "boot")
    return [types.get(drive.part, drive.text.casefold()) for drive in drives]


def _storage_paths_proof(network: Network, layout: str) -> Proof:
    separate = network.scheme == "switched-multipath"
    value = Text("{n} ({how})", n=network.links, how=network.redundancy)
    return Proof(
        "paths",
        "storage",
        Text("Paths from each server to the storage system"),
        value,
        Amount("count", network.links),
        scopes=("each", "total"),
        kinds=frozenset((layout, "separate") if separate else (layout,)),
        key=f"paths/{network.scheme}",
    )


def _drive_medium(design: Design, nodes: list[NodeSet]) -> tuple[frozenset[str], Text | None]:
    """Return the drive type shared by all guest drives."""
    if _has_external_storage(design):
        return frozenset(), None
    has_hard_disks = any(drive_medium(pool.medium) == "disk" for pool in stated_pools(design.storage))
    names = [] if has_hard_disks else _guest_drive_types(design, nodes)
    if names and all("nvme" in name for name in names):
        return frozenset(("local", "flash", "ssd", "nvme")), Text("SSD, NVMe")
    if names and all("ssd" in name for name in names):
        kinds = {"local", "flash", "ssd"}
        if all("sata" in name for name in names):
            kinds.add("sata")
        return frozenset(kinds), Text("SSD")
    return frozenset(("local",)), None


def network_proofs(nodes: list[NodeSet]) -> Iterator[Proof]:
    """Yield the ports common to all servers, by speed and connector; Fibre Channel is not Ethernet."""

    def count_ports(node_set: NodeSet, reference: PortSet) -> int:
        counts = (
            port.count
            for port in node_set.ports
            if (port.gbps, port.connector) == (reference.gbps, reference.connector)
        )
        return sum(counts)

    kinds = {(port.gbps, port.connector): port for node_set in nodes for port in node_set.ports}
    for port in kinds.values():
        count, *others = sorted({count_ports(node_set, port) for node_set in nodes})
        fibre = port.connector == "FC"
        label = Text("Fibre Channel ports per server") if fibre else Text("Ethernet ports in use per server")
        value = Text("{n} × {gbps} Gbit/s {connector}", n=count, gbps=port.gbps, connector=port.connector)
        if count:
            yield Proof(
                "ports",
                "network",
                label,
                value,
                Amount("count", count),
                scopes=("each",),
                speed=port.gbps,
                partial=bool(others),
                kinds=frozenset(("fc" if fibre else "ethernet", port.connector.casefold())),
                key=f"ports/{port.gbps}/{port.connector}",
            )
    ethernet = [sum(port.count for port in node_set.ports if port.connector != "FC") for node_set in nodes]
    if min(ethernet):
        label = Text("Ethernet ports in use per server, all speeds")
        yield per_server_proof(
            "ports", "network", label, ethernet, kinds=frozenset(("ethernet",)), key="ports/ethernet"
        )
