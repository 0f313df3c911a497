"""Node CPU sizing: threads reserved for the host and cores required for guests."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from functools import lru_cache

from wizard.engine.calculation.formula import BoundFormula, Formula, compile_formula
from wizard.engine.cluster.resolved import Resources
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.grown_demand import Demand
from wizard.model.parts.catalogue import Drive
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import ceil_div, ceil_exact

CORES_NEEDED_FORMULA = Formula("ceil(vcpus / ratio)")
NODE_CORES_FORMULA = Formula(
    "max(ceil(surviving / (ratio * survivors)), ceil(all_guests / (ratio * nodes)), ceil(largest / ratio))"
)
NODE_MEMORY_FORMULA = Formula("max(ceil(surviving / survivors), ceil(all_guests / nodes), largest)")


def node_requirement(shape: Shape, demand: Demand) -> Resources:
    """Return the resources per node that cover the total demand, before and after the planned failure.

    Parameters
    ----------
    shape
        Node count and planned failures.
    demand
        Totals at the planning horizon.

    Returns
    -------
    Resources
        Necessary but not sufficient: only placing the actual guests proves that they fit.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Recover Fenced Services: the remaining nodes carry the guests of
    the failed one. QEMU/KVM Virtual Machines, CPU: a guest has no more vCPUs than the node has threads.
    """
    cores = NODE_CORES_FORMULA(
        surviving=demand.surviving_vcpus,
        survivors=shape.survivors,
        all_guests=demand.weighted_vcpus,
        nodes=shape.nodes,
        largest=demand.largest_weighted_vcpus,
        ratio=demand.vcpus_per_core,
    )
    memory = NODE_MEMORY_FORMULA(
        surviving=demand.surviving_memory_bytes,
        survivors=shape.survivors,
        all_guests=demand.required_memory_bytes,
        nodes=shape.nodes,
        largest=demand.largest_required_memory_bytes,
    )
    # Even in a project without guests, the host must leave something for them.
    return Resources(max(1, cores), max(1, memory))


def cores_for_widest_guest(vcpus: int, rules: Rulebook) -> int:
    """Return the physical cores that a node should have to run a guest with this many vCPUs."""
    return ceil_exact(vcpus * rules("host.cores_per_widest_vcpu"))


def with_headroom(need: Resources, shape: Shape, context: Context) -> Resources:
    """Return the resources per node that keep the search's highest fill, before and after the planned failure."""
    demand = context.demand
    limits = context.limits

    def per_node(total: int, surviving: int, fill: Fraction) -> int:
        before_failure = ceil_div(total * fill.denominator, shape.nodes * fill.numerator)
        after_failure = ceil_div(surviving * fill.denominator, shape.survivors * fill.numerator)
        return max(before_failure, after_failure)

    total_cores = _all_cores(demand.weighted_vcpus, demand.vcpus_per_core)
    surviving_cores = _all_cores(demand.surviving_vcpus, demand.vcpus_per_core)
    cores = per_node(total_cores, surviving_cores, limits.cpu_fill)
    memory = per_node(demand.required_memory_bytes, demand.surviving_memory_bytes, limits.memory_fill)
    return Resources(max(need.cores, cores), max(need.memory_bytes, memory))


@lru_cache(maxsize=64)
def _all_cores(vcpus: int, ratio: Fraction) -> int:
    return int(CORES_NEEDED_FORMULA(vcpus=vcpus, ratio=ratio))


RESERVED_CEPH_FORMULA = Formula("host + osds * osd_threads + monitor + manager")
RESERVED_MIXED_FORMULA = Formula("host + osds * osd_threads + disks * disk_threads + monitor + manager")
RESERVED_BASE_FORMULA = Formula("host")
GUEST_CORES_FORMULA = Formula("max(0, floor((threads - reserved) * cores / threads))")


def reserved_threads(shape: Shape, drives: Sequence[tuple[Drive, int]]) -> BoundFormula:
    """Return the threads of a node that are reserved for the host.

    References
    ----------
    Proxmox VE Administration Guide, Hyper-Converged Ceph, CPU.
    """
    if shape.storage is not StorageKind.CEPH or not drives:
        return BoundFormula(RESERVED_BASE_FORMULA, host="host.threads")
    rules = {"host": "host.threads", "monitor": "host.monitor_threads", "manager": "host.manager_threads"}
    (drive, osds), *others = drives
    formula = RESERVED_CEPH_FORMULA
    inputs = {"osds": (osds, "drives")}
    rules["osd_threads"] = f"host.osd_threads_{osd_kind(drive)}"
    for disk, disk_count in others:  # flash and hard disks in one node
        formula = RESERVED_MIXED_FORMULA
        inputs["disks"] = (disk_count, "drives")
        rules["disk_threads"] = f"host.osd_threads_{osd_kind(disk)}"
    if shape.erasure is not None:
        all_osds = " + ".join(inputs)
        formula = compile_formula(f"{formula.text} + ceil(({all_osds}) * coding)")
        rules["coding"] = "ceph.erasure.osd_threads"
    return BoundFormula(formula, inputs, **rules)


def osd_kind(drive: Drive) -> str:
    """Return the drive kind as it is spelled in the ids of the OSD rules."""
    return {"nvme": "nvme", "sata-ssd": "sata", "hdd": "hdd"}[drive.kind]
