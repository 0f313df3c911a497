"""Single-node topologies: one disk, hardware RAID, ZFS or external storage."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from wizard.engine.demand.context import Context
from wizard.engine.topologies import networks
from wizard.engine.topologies.requirements import (
    check_backup_meets_rpo,
    check_drive_failures,
    check_ha_not_required,
    check_repair_time,
    check_single_site,
    collect_reasons,
)
from wizard.engine.topologies.spec import Fabric, Shape, StorageKind, TopologySpec
from wizard.model.assessment import Reason
from wizard.model.project import Topology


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


def _single_node_shape_factory(topology: Topology, storage: StorageKind) -> Callable[[Context], Iterable[Shape]]:
    def build_shapes(context: Context) -> Iterable[Shape]:
        needs = (networks.production_network(context, Fabric.LAN),)
        yield Shape(topology, nodes=1, sites=1, failures=0, storage=storage, copies=1, networks=needs)

    return build_shapes


SINGLE_DISK = TopologySpec(
    Topology.SINGLE_DISK,
    _single_disk_exclusions,
    _single_node_shape_factory(Topology.SINGLE_DISK, StorageKind.SINGLE),
)
SINGLE_RAID = TopologySpec(
    Topology.SINGLE_RAID,
    _local_exclusions,
    _single_node_shape_factory(Topology.SINGLE_RAID, StorageKind.RAID),
)
SINGLE_ZFS = TopologySpec(
    Topology.SINGLE_ZFS,
    _local_exclusions,
    _single_node_shape_factory(Topology.SINGLE_ZFS, StorageKind.ZFS),
)
SINGLE_EXTERNAL = TopologySpec(
    Topology.SINGLE_EXTERNAL,
    _external_exclusions,
    _single_node_shape_factory(Topology.SINGLE_EXTERNAL, StorageKind.EXTERNAL),
)
