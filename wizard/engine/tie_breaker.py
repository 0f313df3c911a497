"""Size a machine without guests, such as a tie-breaker: the cheapest with enough cores and memory."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from wizard.engine.choice.platforms import Variant
from wizard.engine.choice.workshop import Workshop
from wizard.engine.compute.memory import MemorySet
from wizard.engine.network.cabling import Cabling
from wizard.engine.storage.bays import boot_mirror
from wizard.engine.topologies import networks
from wizard.engine.topologies.kind import Fabric, Shape, StorageKind
from wizard.model.catalogue import BootDevice, Cpu, Part
from wizard.model.project import Topology


@dataclass(frozen=True, slots=True)
class Machine:
    """A complete machine without guest drives. ``parts`` maps IDs to catalogue parts."""

    variant: Variant
    cpu: Cpu
    memory: MemorySet
    boot: BootDevice
    boots: int
    network: Cabling
    parts: Mapping[str, Part]

    @property
    def cents(self) -> int:
        """Price with its subscriptions over the years [cents]."""
        return (
            self.variant.cents
            + self.variant.sockets * self.cpu.cents
            + self.memory.cents
            + self.boots * self.boot.cents
            + self.network.cents
        )


def tie_breaker(workshop: Workshop) -> Machine | None:
    """Return the cheapest node for the third location: a full member with a monitor, no OSDs and no guests.

    References
    ----------
    Ceph documentation, Stretch Clusters; Proxmox VE Administration Guide, Cluster Manager.
    """
    context, rules = workshop.context, workshop.context.rules
    needs = (
        networks.production(context, Fabric.LAN),
        networks.corosync(context, Fabric.LAN),
        *networks.management(context),
    )
    shape = Shape(Topology.STRETCH_CEPH, 1, 1, 0, StorageKind.EXTERNAL, 1, needs)
    boot, boots = boot_mirror(context.catalogue)
    best: Machine | None = None
    for variant in workshop.witness:
        cores, size = rules("cluster.tie_breaker_cores"), rules("cluster.tie_breaker_memory")
        cpu = next((one for one in variant.cpus if one.cores * variant.sockets >= cores), None)
        memory = next((one for one in variant.memories if one.bytes >= size), None)
        network = workshop.wiring(shape).cheapest(variant.pcie_slots, variant.ocp_slots)
        if cpu is None or memory is None or network is None:
            continue
        found = Machine(variant, cpu, memory, boot, boots, network, context.catalogue.parts)
        if best is None or found.cents < best.cents:
            best = found
    return best
