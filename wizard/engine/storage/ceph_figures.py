"""The figures of the Ceph pools on one set of drives: a replicated pool, an erasure-coded one, or both."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from fractions import Fraction
from typing import Final

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.capacity.ceph_mixed_pools import mixed_capacity
from wizard.engine.cluster.resolved import ClusterPool, ResolvedCluster
from wizard.engine.storage.pool_capacity import ceph_pool_capacity
from wizard.model.results.findings import Finding
from wizard.model.results.layout import CephCapacity
from wizard.model.results.pools import ERASURE_KIND, Storage
from wizard.model.values.calculation import Calculation, WholeFigure
from wizard.model.values.text import Text

_FIELDS: Final = {"raw": "raw_bytes", "nominal": "nominal_bytes", "usable": "usable_bytes"}
_REPLICATED_PART: Final = "{total} - floor({total} * share)"
_CODED_PART: Final = "floor({total} * share)"


def record_capacity_calculations(
    calculations: tuple[Calculation, ...], ledger: Ledger, prefix: str = ""
) -> dict[str, WholeFigure]:
    """Record a capacity module's calculations under the keys of the matching design fields."""

    def design_key(key: str) -> str:
        last = key.split(".")[-1].removesuffix("_bytes")
        return f"storage.{prefix}{_FIELDS.get(last, last)}"

    return ledger.add_calculations(calculation.renamed(design_key) for calculation in calculations)


def replicated_figures(
    pool: ClusterPool, cluster: ResolvedCluster, ledger: Ledger, needed: int
) -> tuple[Storage, tuple[Finding, ...]]:
    """Return the figures of a replicated pool that has its drives to itself."""
    shape = cluster.shape
    capacity = ceph_pool_capacity(cluster, pool.medium, ledger.rules)
    results = record_capacity_calculations(capacity.calculations, ledger)
    # Recovery of a stretch cluster is reported per site, not per host.
    omitted = "ceph.capacity.spare_hosts" if shape.sites > 1 else None
    sizes = {field: results[f"storage.{field}"] for field in _FIELDS.values()}
    record = _ceph_storage(pool, cluster, capacity, ledger, needed_bytes=needed, **sizes)
    return record, _findings_without(omitted, capacity, pool)


def shared_figures(
    pool: ClusterPool, cluster: ResolvedCluster, share: Fraction, needed: int, ledger: Ledger, *, is_coded: bool
) -> tuple[Storage, tuple[Finding, ...]]:
    """Return the figures of one of the two pools on drives whose ``needed`` bytes are erasure-coded to this share.

    Each pool gets the part of the drives that leaves both equally full, so no byte is counted twice.
    """
    chunks = cluster.shape.erasure
    rules = ledger.rules
    replicated = ceph_pool_capacity(cluster, pool.medium, rules)
    coded = ceph_pool_capacity(cluster, pool.medium, rules, chunks)
    capacity = coded if is_coded else replicated
    # The figures of this pool if it had the drives to itself.
    alone = record_capacity_calculations(capacity.calculations, ledger, "alone_")
    alone_usable = alone["storage.alone_usable_bytes"]
    replicated_usable = alone_usable if capacity is replicated else replicated.usable_bytes
    coded_usable = alone_usable if capacity is coded else coded.usable_bytes
    mixed = ledger.record_amount(
        "storage.mixed_bytes",
        Text("Usable capacity of the drives for this mix of replicated and erasure-coded data"),
        mixed_capacity(replicated_usable, coded_usable, share),
        "bytes",
    )
    drives = ledger.record_fraction(
        "storage.coded_drives",
        Text("Share of the drives that the erasure-coded pool and its metadata take"),
        "1 - mixed * (1 - share) / max(1, replicated)",
        "share",
        {"mixed": mixed, "share": (share, "share"), "replicated": (replicated_usable, "bytes")},
    )
    parts = {
        "raw_bytes": (Text("Raw capacity for this pool"), "raw", alone["storage.alone_raw_bytes"], drives),
        "nominal_bytes": (Text("Net of redundancy"), "nominal", alone["storage.alone_nominal_bytes"], drives),
        "usable_bytes": (Text("Usable capacity for VM data"), "mixed", mixed, share),
        "needed_bytes": (Text("VM data to be stored"), "disks", needed, share),
    }
    formula = _CODED_PART if is_coded else _REPLICATED_PART
    sizes = {}
    for field, (title, total_name, total, coded_share) in parts.items():
        inputs = {total_name: (total, "bytes"), "share": (coded_share, "share")}
        sizes[field] = ledger.record_figure(
            f"storage.{field}", title, formula.format(total=total_name), "bytes", inputs
        )
    record = _ceph_storage(pool, cluster, capacity, ledger, **sizes)
    if is_coded and chunks is not None:
        record = replace(
            record, kind=ERASURE_KIND, copies=chunks.total, min_size=chunks.min_size, erasure=chunks.profile
        )
    # The cluster's violations report a single coding chunk.
    return record, _findings_without("ceph.capacity.min_coding", capacity, pool)


def _findings_without(rule: str | None, capacity: CephCapacity, pool: ClusterPool) -> tuple[Finding, ...]:
    omitted = {rule}
    if pool.disks_per_database_drive > 1:
        # The capacity counts the disks behind a database SSD as one drive. Their share of a node has its own rule.
        omitted.add("ceph.capacity.osd_share_of_host")
    return tuple(finding for finding in capacity.findings if finding.rule not in omitted)


def _ceph_storage(
    pool: ClusterPool, cluster: ResolvedCluster, capacity: CephCapacity, ledger: Ledger, **sizes: int
) -> Storage:
    hosts_by_osd_count: Counter[int] = Counter()
    for machines, drives in pool.members:
        hosts_by_osd_count[drives.drive_count] += machines
    limited_by = capacity.limited_by
    if pool.disks_per_database_drive > 1:
        text = Text("{limit}; the hard disks that share a database SSD count as one drive")
        limited_by = text.filled(limit=limited_by)
    return Storage(
        kind="ceph-replicated",
        copies=cluster.shape.copies,
        min_size=ledger.rules.whole("ceph.min_size"),
        layout=" + ".join(f"{hosts} × {osds} OSD" for osds, hosts in hosts_by_osd_count.items()),
        raw_bytes=sizes["raw_bytes"],
        nominal_bytes=sizes["nominal_bytes"],
        usable_bytes=sizes["usable_bytes"],
        needed_bytes=sizes["needed_bytes"],
        limited_by=limited_by,
        disks_per_database_drive=pool.disks_per_database_drive,
    )
