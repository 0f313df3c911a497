"""The parts that the search selects for a shape. Only a winner becomes a configuration and is evaluated."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.engine.cluster.shape import Shape
from wizard.engine.compute.memory import MemorySet
from wizard.engine.gpu.servers import with_cards
from wizard.engine.network.card_selection import Cabling
from wizard.engine.part_search.platforms import PlatformVariant
from wizard.engine.storage.arrays import PopulatedArray
from wizard.engine.storage.node_pools import StorageOption
from wizard.model.parts.catalogue import Catalogue, Cpu
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.node_group import BootDevices, Controllers, NodeGroup


@dataclass(frozen=True, slots=True)
class Candidate:
    """A shape with every part chosen. ``cents`` covers hardware, subscriptions, licences and an array's support."""

    shape: Shape
    variant: PlatformVariant
    cpu: Cpu
    memory: MemorySet
    storage: StorageOption
    network: Cabling
    cents: int
    array: PopulatedArray | None = None

    @property
    def guest_cores(self) -> int:
        """Physical cores per node available to guests."""
        return self.storage.guest_cores(self.cpu, self.variant.sockets)

    @property
    def guest_memory(self) -> int:
        """Memory per node available to guests [bytes]."""
        return self.storage.guest_memory(self.memory.bytes)

    def node_group(self) -> NodeGroup:
        """Return the nodes of one site."""
        option = self.storage
        controller = None if option.controller is None else Controllers(part=option.controller)
        boot = None if option.boot is None else BootDevices(part=option.boot, count=option.boot_count)
        return self.variant.node_group(
            self.cpu,
            self.memory,
            self.network,
            count=self.shape.nodes // self.shape.sites,
            pools=tuple(pool.as_layout() for pool in option.pools),
            controller=controller,
            boot=boot,
        )

    def as_configuration(self, site_names: Sequence[str], catalogue: Catalogue) -> ClusterConfiguration:
        """Return the cluster with one node group for each of its sites."""
        shape = self.shape
        group = self.node_group()
        groups: tuple[NodeGroup, ...] = (group,)
        if shape.sites > 1:
            groups = tuple(group.changed(site=name) for name in site_names[: shape.sites])
        cluster = ClusterConfiguration(
            topology=shape.topology,
            groups=groups,
            copies=shape.copies,
            erasure=None if shape.erasure is None else shape.erasure.profile,
            array=None if self.array is None else self.array.as_configuration(),
            switch_sets=tuple(stack.as_configuration() for stack in self.network.stacks),
            cables=self.network.cable_components(catalogue),
        )
        if self.variant.gpus is None:
            return cluster
        return with_cards(cluster, self.variant.gpus, catalogue)
