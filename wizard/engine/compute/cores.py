"""Node CPU sizing: threads reserved for the host and cores required for guests."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.demand.horizon import Demand
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.model.catalogue import Drive


@dataclass(frozen=True, slots=True)
class NodeNeed:
    """Guest resources required of each compute node: cores, memory [bytes] and the largest guest's threads."""

    cores: int
    memory: int
    threads: int


CORES = Formula("max(ceil(surviving / (ratio * survivors)), ceil(all_guests / (ratio * nodes)), ceil(largest / ratio))")
MEMORY = Formula("max(ceil(surviving / survivors), ceil(all_guests / nodes), largest)")


def node_need(shape: Shape, demand: Demand) -> NodeNeed:
    """Return the resources per node that cover the total demand, before and after the planned failure.

    Parameters
    ----------
    shape
        Node count and planned failures.
    demand
        Totals at the planning horizon.

    Returns
    -------
    NodeNeed
        Necessary but not sufficient: only placing the actual guests proves that they fit.

    References
    ----------
    Proxmox VE Administration Guide, High Availability, Recover Fenced Services: the remaining nodes carry the guests of
    the failed one. QEMU/KVM Virtual Machines, CPU: a guest has no more vCPUs than the node has threads.
    """
    cores = CORES(
        surviving=demand.surviving_vcpus,
        survivors=shape.survivors,
        all_guests=demand.counted_vcpus,
        nodes=shape.nodes,
        largest=demand.widest_vcpus,
        ratio=demand.vcpus_per_core,
    )
    memory = MEMORY(
        surviving=demand.surviving_memory_bytes,
        survivors=shape.survivors,
        all_guests=demand.memory_bytes,
        nodes=shape.nodes,
        largest=demand.largest_memory_bytes,
    )
    return NodeNeed(cores, memory, demand.largest_vcpus)


RESERVED_CEPH = Formula("host + osds * osd_threads + monitor + manager")
RESERVED_MIXED = Formula("host + osds * osd_threads + disks * disk_threads + monitor + manager")
RESERVED_PLAIN = Formula("host")
GUEST_CORES = Formula("floor((threads - reserved) * cores / threads)")


def reserved_threads(storage: StorageKind, drives: Sequence[tuple[Drive, int]]) -> Amount:
    """Return the threads of a node that are reserved for the host.

    References
    ----------
    Proxmox VE Administration Guide, Hyper-Converged Ceph, CPU.
    """
    if storage is not StorageKind.CEPH or not drives:
        return Amount(RESERVED_PLAIN, host="host.threads")
    rules = {"host": "host.threads", "monitor": "host.monitor_threads", "manager": "host.manager_threads"}
    (drive, number), *others = drives
    given = {"osds": (number, "drives")}
    if not others:
        return Amount(RESERVED_CEPH, given, osd_threads=f"host.osd_threads_{osd_kind(drive)}", **rules)
    ((other, more),) = others  # flash and hard disks in one node
    rules |= {
        "osd_threads": f"host.osd_threads_{osd_kind(drive)}",
        "disk_threads": f"host.osd_threads_{osd_kind(other)}",
    }
    return Amount(RESERVED_MIXED, {**given, "disks": (more, "drives")}, **rules)


def osd_kind(drive: Drive) -> str:
    """Return the drive kind as it is spelled in the ids of the OSD rules."""
    return {"nvme": "nvme", "sata-ssd": "sata", "hdd": "hdd"}[drive.kind]
