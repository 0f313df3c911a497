"""Size a machine without guests, such as a tie-breaker: the cheapest with enough cores and memory."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from wizard.engine.choice.platforms import PlatformVariant
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.compute.memory import MemorySet
from wizard.engine.network.cabling import Cabling
from wizard.engine.storage.bays import cheapest_boot_mirror
from wizard.engine.topologies import networks
from wizard.engine.topologies.spec import Fabric, Shape, StorageKind
from wizard.model.catalogue import BootDevice, Cpu, Part
from wizard.model.project import Topology


@dataclass(frozen=True, slots=True)
class AuxiliaryMachine:
    """A complete machine without guest drives. ``parts`` maps IDs to catalogue parts."""

    variant: PlatformVariant
    cpu: Cpu
    memory: MemorySet
    boot: BootDevice
    boot_count: int
    network: Cabling
    parts: Mapping[str, Part]

    @property
    def cents(self) -> int:
        """Price with its subscriptions over the years [cents]."""
        return (
            self.variant.cents
            + self.variant.sockets * self.cpu.cents
            + self.memory.cents
            + self.boot_count * self.boot.cents
            + self.network.cents
        )


def cheapest_tie_breaker(cache: SearchCache) -> AuxiliaryMachine | None:
    """Return the cheapest node for the third location: a full member with a monitor, no OSDs and no guests.

    References
    ----------
    Ceph documentation, Stretch Clusters; Proxmox VE Administration Guide, Cluster Manager.
    """
    context, rules = cache.context, cache.context.rules
    needs = (
        networks.production_network(context, Fabric.LAN),
        networks.corosync_network(context, Fabric.LAN),
        *networks.management_networks(context),
    )
    shape = Shape(Topology.STRETCH_CEPH, 1, 1, 0, StorageKind.EXTERNAL, 1, needs)
    boot, boot_count = cheapest_boot_mirror(context.catalogue)
    best: AuxiliaryMachine | None = None
    for variant in cache.tie_breaker_variants:
        cores, size = rules("cluster.tie_breaker_cores"), rules("cluster.tie_breaker_memory")
        cpu = next((option for option in variant.cpus if option.cores * variant.sockets >= cores), None)
        memory = next((option for option in variant.memories if option.bytes >= size), None)
        network = cache.wiring_for(shape).cheapest_cabling(variant.pcie_slots, variant.ocp_slots)
        if cpu is None or memory is None or network is None:
            continue
        machine = AuxiliaryMachine(variant, cpu, memory, boot, boot_count, network, context.catalogue.parts)
        if best is None or machine.cents < best.cents:
            best = machine
    return best
