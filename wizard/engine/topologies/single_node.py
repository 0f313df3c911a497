"""Single-node topologies: one disk, hardware RAID, ZFS or external storage."""

from __future__ import annotations

from wizard.engine.cluster.shape import Fabric, Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.preconditions import (
    check_backup_meets_rpo,
    check_drive_failures,
    check_ha_not_required,
    check_repair_time,
    check_single_site,
    collect_reasons,
)
from wizard.engine.topologies.spec import TopologySpec
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason


def _local_exclusions(context: Context) -> tuple[Reason, ...]:
    return collect_reasons(
        check_ha_not_required(context),
        check_single_site(context),
        check_backup_meets_rpo(context),
        check_repair_time(context),
    )


def _single_disk_exclusions(context: Context) -> tuple[Reason, ...]:
    return collect_reasons(*_local_exclusions(context), check_drive_failures(context, 0))


def _external_exclusions(context: Context) -> tuple[Reason, ...]:
    return collect_reasons(check_ha_not_required(context), check_single_site(context), check_repair_time(context))


_STORAGE = {
    Topology.SINGLE_DISK: StorageKind.SINGLE,
    Topology.SINGLE_RAID: StorageKind.RAID,
    Topology.SINGLE_ZFS: StorageKind.ZFS,
    Topology.SINGLE_EXTERNAL: StorageKind.EXTERNAL,
}


def _one_node(context: Context) -> range:
    return range(1, 2)


def _build_shape(context: Context, topology: Topology, nodes: int) -> Shape:
    needs = (networks.production_network(context, Fabric.LAN),)
    return Shape(topology, nodes, sites=1, failures=0, storage=_STORAGE[topology], copies=1, networks=needs)


SINGLE_DISK = TopologySpec(Topology.SINGLE_DISK, _single_disk_exclusions, _one_node, _build_shape)
SINGLE_RAID = TopologySpec(Topology.SINGLE_RAID, _local_exclusions, _one_node, _build_shape)
SINGLE_ZFS = TopologySpec(Topology.SINGLE_ZFS, _local_exclusions, _one_node, _build_shape)
SINGLE_EXTERNAL = TopologySpec(Topology.SINGLE_EXTERNAL, _external_exclusions, _one_node, _build_shape)
