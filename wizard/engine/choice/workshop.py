"""Per-assessment cache of parts, guest placements and cablings."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from wizard.engine.choice.platforms import Variant, Wanted, smallest_key
from wizard.engine.choice.stock import stock_of
from wizard.engine.compute.placement import Crowd, Places
from wizard.engine.demand.context import Context
from wizard.engine.network.cabling import Cabling, Wiring
from wizard.engine.storage.arrays import Filled, cheapest_arrays
from wizard.engine.topologies.kind import Shape
from wizard.model.catalogue import Drive, Subscription
from wizard.model.units import whole


class Workshop:
    """Platforms, placements and cablings cached for one assessment."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self._stock = stock_of(context.catalogue, context.rules)
        classes = context.demand.classes
        steps = context.rules.whole("placement.steps")
        self.everyone = Places(Crowd.of(classes), steps)
        everyone_survives = all(one.ha for one in classes)
        self.survivors = (
            self.everyone if everyone_survives else Places(Crowd.of(one for one in classes if one.ha), steps)
        )
        self._wirings: dict[tuple[object, ...], Wiring] = {}

    @cached_property
    def compute(self) -> tuple[Variant, ...]:
        """Platform variants for compute nodes, including backup platforms if some data suits hard disks."""
        asked = self.context.answers
        roles = ("compute",) if self.context.demand.disk is None else ("compute", "backup")
        room = bool(asked.growth and asked.years)
        return self._variants(
            roles, "pve", room=room, platform=asked.platform, cpu_vendor=asked.cpu_vendor, cpu=asked.cpu
        )

    @cached_property
    def arrays(self) -> tuple[Filled, ...]:
        """New storage systems that meet the guests' demand."""
        return cheapest_arrays(self.context)

    def array(self, shape: Shape) -> Filled | None:
        """Return the new storage system of a shape, if it has one."""
        return None if shape.array is None else next(one for one in self.arrays if one.part.id == shape.array)

    @cached_property
    def backup(self) -> tuple[Variant, ...]:
        """Platform variants for a backup server."""
        return self._variants(("backup",), "pbs")

    @property
    def plain_drives(self) -> tuple[Drive, ...]:
        """Drives for backups; see :attr:`CatalogueCache.backup_drives`."""
        return self._stock.plain_drives

    @cached_property
    def witness(self) -> tuple[Variant, ...]:
        """Platform variants for a tie-breaker; a processor pinned for the guests does not apply."""
        asked = self.context.answers
        platform = asked.platform if asked.cpu is None else None
        return self._variants(("compute",), "pve", platform=platform, cpu_vendor=asked.cpu_vendor)

    @cached_property
    def _most_slots(self) -> tuple[int, int]:
        pcie = max((variant.pcie_slots for variant in self.compute), default=0)
        return pcie, max((variant.ocp_slots for variant in self.compute), default=0)

    def _variants(self, roles: tuple[str, ...], product: str, **asked: Any) -> tuple[Variant, ...]:
        answers = self.context.answers
        return self._stock.variants(Wanted(roles, product, answers.subscription, answers.subscription_years, **asked))

    def roomiest_cabling(self, shape: Shape) -> Cabling | None:
        """Return the cheapest cabling of a shape, assuming the most slots that any platform has."""
        return self.wiring(shape).cheapest(*self._most_slots)

    def wiring(self, shape: Shape) -> Wiring:
        """Return the cabling planner for a shape, which is independent of the nodes' slots."""
        networks = _networks_key(shape)
        if networks not in self._wirings:
            self._wirings[networks] = self._stock.wiring(shape, whole(self.context.answers.switch_gbps))
        return self._wirings[networks]


def _networks_key(shape: Shape) -> tuple[object, ...]:
    """Return the properties of a shape that determine its cabling."""
    return shape.topology, shape.nodes, shape.array, tuple((one.name, one.gbps, one.servers) for one in shape.networks)


def cheapest_subscription(context: Context, product: str, sockets: int = 1) -> Subscription | None:
    """Return the cheapest subscription of the chosen level that covers the sockets of a machine."""
    return smallest_key(context.catalogue, product, context.answers.subscription, sockets)
