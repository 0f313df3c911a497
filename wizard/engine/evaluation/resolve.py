"""Derive from a stored cluster what the checks and figures need: its shape, networks and node capacities."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.capacity.external import BLOCK_KINDS
from wizard.engine.cluster.backup_plan import BackupPlan, local_server_count
from wizard.engine.cluster.network import ClusterNetwork, PortClass
from wizard.engine.cluster.resolved import NodeKind, ResolvedCluster
from wizard.engine.cluster.shape import NetworkNeed, Shape, StorageKind
from wizard.engine.compute.node_capacity import node_capacity
from wizard.engine.network.installed_networks import resolve_network, with_installed_links
from wizard.engine.network.port_speeds import with_ceph_port_speed
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import SPEC_BY_TOPOLOGY, networks
from wizard.engine.topologies.preconditions import best_existing_storage
from wizard.engine.topologies.racks import distribute_over_racks
from wizard.engine.topologies.spec import across_rooms
from wizard.model.inputs.project import ExternalStorage
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.erasure import Chunks, chunks_of
from wizard.model.parts.node_group import NodeGroup


def resolve_cluster(
    hardware: ClusterConfiguration, context: Context, backup: BackupPlan | None = None, *, has_quorum_host: bool = False
) -> ResolvedCluster:
    """Return a cluster with everything that follows from its hardware and the project's answers.

    Any valid configuration resolves, however unsuitable; :func:`~wizard.engine.violations.violations` judges it.
    """
    shape = _derive_shape(hardware, context, has_quorum_host)
    external = None
    if shape.storage is StorageKind.EXTERNAL and not hardware.array:
        external = _external_storage(context)
    site_order = {site.name: index for index, site in enumerate(context.answers.sites)}
    groups = list(hardware.groups)
    if shape.sites > 1:
        groups.sort(key=lambda group: (site_order.get(group.site or "", len(site_order)), group.site or ""))
    needs = (*shape.networks, *_further_networks(hardware, shape, external, backup, context))
    shape = shape._replace(networks=tuple(with_installed_links(need, groups) for need in needs))
    shape, network = _connect_backup_servers(shape, groups, hardware, backup, context)
    return ResolvedCluster(
        hardware=hardware,
        shape=shape,
        groups=tuple(NodeKind(group, node_capacity(shape, group, context)) for group in groups),
        network=network,
        external=external,
        backup=backup,
        has_quorum_host=has_quorum_host,
    )


def _connect_backup_servers(
    shape: Shape,
    groups: Sequence[NodeGroup],
    hardware: ClusterConfiguration,
    backup: BackupPlan | None,
    context: Context,
) -> tuple[Shape, ClusterNetwork]:
    """Return shape and network, with the backup servers on the VM network's new switches if these have their ports."""
    network = resolve_network(shape, groups, hardware.switch_sets, context)
    stack = network.stack_for("production")
    servers = local_server_count(backup)
    if stack is None or backup is None or backup.server is None:
        return shape, network
    if not servers or shape.find_network("backup"):
        return shape, network
    if any(PortClass(ports.gbps, ports.connector) != stack.kind for ports in backup.server.machine.connections):
        return shape, network
    vm_network, *other_networks = shape.networks
    shared = shape._replace(networks=(vm_network._replace(backup_servers=servers), *other_networks))
    shared_network = resolve_network(shared, groups, hardware.switch_sets, context)
    has_ports = shared_network.backup_stack is not None and shared_network.backup_stack.sets == stack.sets
    if has_ports:
        return shared, shared_network
    return shape, network


def _derive_shape(hardware: ClusterConfiguration, context: Context, has_quorum_host: bool) -> Shape:
    shape = SPEC_BY_TOPOLOGY[hardware.topology].build_shape(context, hardware.topology, hardware.nodes)
    shape = across_rooms(shape, hardware.rooms, context)
    has_witness = hardware.tie_breaker is not None
    max_copies = context.rules.whole("ceph.copies_maximum") if shape.storage is StorageKind.CEPH else shape.nodes
    shape = shape._replace(
        failures=min(shape.failures, shape.nodes - 1),
        copies=min(hardware.copies, max_copies) if shape.has_adjustable_copies else shape.copies,
        qdevice=shape.qdevice and (has_quorum_host or has_witness or context.answers.quorum_host),
        tie_breaker=shape.tie_breaker and has_witness,
        far_tie_breaker=shape.far_tie_breaker and has_witness,
        array=hardware.array.chassis.part.id if hardware.array else None,
        erasure=_erasure_profile(hardware, shape, context),
    )
    if shape.copies > 1 or shape.storage is not StorageKind.CEPH:
        shape = next(distribute_over_racks([shape], context), shape)
    return with_ceph_port_speed(shape, hardware.most_nvme_drives, context)


def _erasure_profile(hardware: ClusterConfiguration, planned: Shape, context: Context) -> Chunks | None:
    """Return the stored profile or, if a VM group asks for one, the planned one; None if no pool could use it."""
    is_possible = planned.storage is StorageKind.CEPH and planned.sites == 1 and not context.answers.survive_rack_loss
    if not is_possible or not context.demand.coded.data:
        return None
    if hardware.erasure is None:
        return planned.erasure if context.answers.guests.asks_for_erasure else None
    chunks = chunks_of(hardware.erasure)
    return chunks if chunks.total <= planned.nodes else None


def _external_storage(context: Context) -> ExternalStorage | None:
    """Return the customer's largest suitable storage system, even if it is too small."""
    return best_existing_storage(replace(context, demand=replace(context.demand, disk_bytes=0)))


def _further_networks(
    hardware: ClusterConfiguration,
    shape: Shape,
    external: ExternalStorage | None,
    backup: BackupPlan | None,
    context: Context,
) -> list[NetworkNeed]:
    """Return the network to external storage, and the optional networks that the nodes have ports in."""
    needs = []
    if hardware.array is not None:
        part = hardware.array.chassis.part
        fits_directly = part.protocol in BLOCK_KINDS and shape.nodes <= part.ports.count
        is_direct = fits_directly or part.ports.medium != "ethernet"
        needs.append(networks.new_array_network(context, part, direct=is_direct))
    elif external is not None:
        needs.append(networks.existing_storage_network(context, external, shape.networks[0].fabric))
    ports = {}
    for group in hardware.groups:
        for connection in group.connections:
            ports[connection.network] = connection
    if "backup" in ports:
        backup_ports = ports["backup"]
        servers = 0
        if backup is not None and backup.server is not None:
            servers = backup.servers_per_location
        needs.append(networks.backup_network(context, backup_ports.gbps, backup_ports.connector, servers, shape.sites))
    if "management" in ports:
        needs.append(networks.management_network(context))
    return needs
