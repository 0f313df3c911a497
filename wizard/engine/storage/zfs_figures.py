"""Figures of the ZFS pools of a cluster's nodes, from raw to usable capacity."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.capacity import zfs
from wizard.engine.cluster.resolved import ClusterPool, PoolMember, ResolvedCluster
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.node_capacity import vdev_sizes
from wizard.engine.requirements.context import Context
from wizard.engine.storage.drive_selection import zfs_data_drives
from wizard.engine.storage.node_pools import replica_factor
from wizard.engine.storage.pool_capacity import replicable_node_bytes
from wizard.model.results.findings import Finding
from wizard.model.results.layout import ZfsCapacity, ZfsLayout
from wizard.model.results.pools import Storage
from wizard.model.values.calculation import FormulaInputs, WholeFigure
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

TOO_FEW_DRIVES = Text("there are too few drives")


def record_raw_bytes(title: Text, members: Sequence[PoolMember], ledger: Ledger) -> WholeFigure:
    """Return the total size of a pool's data drives."""
    sizes: Counter[int] = Counter()
    for machines, drives in members:
        sizes.update(drives.sizes * machines)
    if len(sizes) > 1:
        by_size = [size * number for size, number in sizes.items()]
        return ledger.record_figure("storage.raw_bytes", title, "sum(drives)", "bytes", {"drives": (by_size, "bytes")})
    ((size, number),) = sizes.items()
    inputs = {"drives": (number, "drives"), "drive": (size, "bytes")}
    return ledger.record_figure("storage.raw_bytes", title, "drives * drive", "bytes", inputs)


def zfs_figures(
    pool: ClusterPool, cluster: ResolvedCluster, context: Context, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    """Return the figures of one pool over all nodes, and the findings of its layouts."""
    shape = cluster.shape
    is_single_drive = cluster.shape.storage is StorageKind.SINGLE
    vdevs = list(_vdev_capacities(pool, shape.storage, context.rules))
    results: dict[str, Any] = {}
    for number, capacity in enumerate(vdevs, start=1):
        rename = partial(_node_key, "node" if pool.is_uniform else f"vdevs_{number}")
        results = ledger.add_calculations(calculation.renamed(rename) for calculation in capacity.calculations)
    raw = _record_raw_bytes_of_nodes(pool, ledger)
    nominal = ledger.record_figure(
        "storage.nominal_bytes",
        Text("Raw capacity divided by the replica count"),
        "floor(raw * data / (width * replicas))",
        "bytes",
        {
            "raw": raw,
            "data": (zfs_data_drives(pool.first.layout, pool.first.width), "drives"),
            "width": (pool.first.width, "drives"),
            "replicas": (shape.copies, "copies"),
        },
    )
    formula = "floor(sum(pools) / held)"
    inputs: FormulaInputs = {"pools": (replicable_node_bytes(cluster, pool, context.rules), "bytes")}
    if pool.is_uniform and vdevs:
        formula = "floor(nodes * pool / held)"
        inputs = {"nodes": (shape.nodes, "nodes"), "pool": results["storage.node.usable"]}
    inputs = {**inputs, "held": (replica_factor(shape, context), "copies")}
    usable = ledger.record_figure("storage.usable_bytes", Text("Usable capacity for VM data"), formula, "bytes", inputs)
    layouts = dict.fromkeys(f"{drives.groups} × {drives.layout} ({drives.width})" for _, drives in pool.members)
    record = Storage(
        kind=shape.storage.value,
        copies=shape.copies,
        min_size=None,
        layout="1 × single (ZFS)" if is_single_drive else " / ".join(layouts),
        raw_bytes=raw,
        nominal_bytes=nominal,
        usable_bytes=usable,
        needed_bytes=needed,
        limited_by=vdevs[0].limited_by if vdevs else TOO_FEW_DRIVES,
    )
    if is_single_drive:
        # A single disk was requested, so its lack of redundancy is a finding of the topology, not of the layout.
        return record, ()
    findings: list[Finding] = []
    for capacity in vdevs:
        findings += capacity.findings
    return record, tuple(findings)


def _node_key(prefix: str, key: str) -> str:
    return f"storage.{prefix}.{key.split('.')[-1]}"


def _vdev_capacities(pool: ClusterPool, storage: StorageKind, rules: Rulebook) -> Iterator[ZfsCapacity]:
    """Yield the capacity of each distinct set of equal vdevs that a node has."""
    layouts = []
    for _, drives in pool.members:
        for size, number in vdev_sizes(storage, drives, rules).items():
            fields = {
                "format": "rackwright-layout/1",
                "storage": "zfs",
                "layout": drives.layout,
                "disks": drives.width,
                "vdevs": number,
                "disk": size,
                "volblocksize_kib": rules.whole("zfs.volblocksize_kib"),
            }
            layouts.append(ZfsLayout.model_validate(fields))
    return (zfs.zfs_capacity(layout, rules) for layout in dict.fromkeys(layouts))


def _record_raw_bytes_of_nodes(pool: ClusterPool, ledger: Ledger) -> WholeFigure:
    title = Text("Raw capacity of all nodes")
    if not pool.is_uniform:
        return record_raw_bytes(title, pool.members, ledger)
    inputs = {
        "nodes": (pool.machines, "nodes"),
        "drives": (pool.first.drive_count, "drives"),
        "drive": (pool.first.sizes[0], "bytes"),
    }
    return ledger.record_figure("storage.raw_bytes", title, "nodes * drives * drive", "bytes", inputs)
