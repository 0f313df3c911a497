"""The key figures by which designs are compared."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction

from wizard.model.results.design import Design
from wizard.model.results.exploration import DesignSummary
from wizard.model.results.pools import pool_sizes, stated_pools
from wizard.model.values.calculation import without_provenance

COMPUTE_ROLE = "compute"


def summarise_design(design: Design | None, total: Decimal | None) -> DesignSummary | None:
    """Return the key figures of a design with its offer's total, if there is one."""
    if design is None or total is None:
        return None
    nodes = [node_set for node_set in design.nodes if node_set.role == COMPUTE_ROLE]
    return DesignSummary(
        topology=design.topology,
        nodes=sum(node_set.count for node_set in nodes),
        cores=sum(node_set.count * node_set.cores for node_set in nodes),
        memory_bytes=sum(node_set.count * node_set.memory_bytes for node_set in nodes),
        usable_bytes=design.storage.usable_bytes,
        total_net=without_provenance(total),  # without provenance: several designs share this calculation key
        spare=growth_headroom(design),
        pools=pool_sizes(design.storage),
        lasts_until=design.lasts_until,
    )


def growth_headroom(design: Design) -> Fraction:
    """Return the share by which demand can grow before total cores, memory or a storage pool run out.

    For a fleet, this is the smallest headroom of any site.
    """
    if design.per_site:
        return min(growth_headroom(site.design) for site in design.per_site)
    compute = design.compute
    storage = design.storage
    pairs = (
        (compute.cores_available, compute.cores_needed),
        (compute.cores_after_failure, compute.cores_needed_after_failure),
        (compute.memory_available_bytes, compute.memory_needed_bytes),
        (compute.memory_after_failure_bytes, compute.memory_needed_after_failure_bytes),
        *((pool.usable_bytes, pool.needed_bytes) for pool in stated_pools(storage)),
    )
    return min((Fraction(available, needed) - 1 for available, needed in pairs if needed), default=Fraction(0))
