"""The parts selected for a shape: the result of the search and the input of all checks and figures."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # lets other modules import Candidate without importing the search
    from wizard.engine.choice.platforms import PlatformVariant
    from wizard.engine.compute.memory import MemorySet
    from wizard.engine.network.cabling import Cabling
    from wizard.engine.storage.arrays import PopulatedArray
    from wizard.engine.storage.options import StorageOption
    from wizard.engine.topologies.spec import Shape
    from wizard.model.catalogue import Cpu


@dataclass(frozen=True, slots=True)
class Candidate:
    """A shape with every part chosen. ``cents`` covers nodes, storage, networks and subscriptions over the years."""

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
