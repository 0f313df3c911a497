"""External storage: the customer's existing system, or else the cheapest new one for each protocol."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import cache, partial
from itertools import product

from wizard.engine.capacity import external
from wizard.engine.demand.context import Context
from wizard.engine.storage.options import media_of, of_medium
from wizard.engine.storage.pools import Asked, Medium, Pool, raid_pools
from wizard.engine.topologies import networks
from wizard.engine.topologies.kind import Shape, StorageKind
from wizard.engine.topologies.requirements import collect, not_kept, store
from wizard.model.assessment import Reason
from wizard.model.catalogue import Array
from wizard.model.project import Topology
from wizard.model.text import Text
from wizard.model.units import whole

INSIDE = Shape(Topology.SINGLE_RAID, 1, 1, 0, StorageKind.RAID, 1, ())
"""For drive sizing, a storage system is a single machine with hardware RAID."""


@dataclass(frozen=True, slots=True)
class Filled:
    """A new storage system with its pools, and ``spares`` spare drives per pool."""

    part: Array
    pools: tuple[Pool, ...]
    spares: int

    @property
    def drives(self) -> int:
        """Number of occupied bays."""
        return sum(pool.drives + self.spares for pool in self.pools)

    @property
    def cents(self) -> int:
        """Price with all drives [cents]."""
        return self.part.cents + sum(pool.cents + self.spares * pool.drive.cents for pool in self.pools)


def cheapest_arrays(context: Context) -> tuple[Filled, ...]:
    """Return the cheapest sufficient storage system for each combination of protocol and ports."""
    if store(context) is not None or _unwanted(context) is not None:
        return ()
    spares = context.rules.whole("array.spares")
    ways = cache(partial(_arrangements, context))
    found = (
        Filled(part, pools, spares)
        for part in context.catalogue.arrays
        if context.answers.array in (None, part.protocol) and (context.demand.iops or 0) <= part.iops
        for pools in ways(part.family, part.form, part.bays, external.share(part.protocol, context.rules))
    )
    best: dict[object, Filled] = {}
    for one in sorted(found, key=lambda one: (one.cents, one.drives)):
        if one.drives <= one.part.bays:
            best.setdefault((one.part.protocol, one.part.ports), one)
    return tuple(best.values())


def _arrangements(context: Context, family: str, form: str, bays: int, share: Fraction) -> list[tuple[Pool, ...]]:
    """Return pool sets with one pool for all guests or one per medium; large bays accept small drives."""
    drives = [one for one in context.catalogue.array_drives if one.family == family and one.form in (form, "2.5in")]

    def pools(medium: Medium, own: Context) -> list[Pool]:
        asked = Asked(INSIDE, own, medium, own.demand.disk_bytes, own.demand.disk_bytes, bays)
        fitting = filter(asked.takes, drives)
        return [pool for drive in fitting for pool in raid_pools(asked, drive, lambda size: whole(size * share))]

    media = media_of(context)
    found = list(product(*(pools(one, of_medium(one, context)) for one in media)))
    return found + [(pool,) for pool in pools("flash", context)] if len(media) > 1 else found


def attached(shapes: Iterable[Shape], arrays: Sequence[Filled], context: Context) -> Iterator[Shape]:
    """Yield each shape with a storage network, once for each reachable external storage system.

    LUNs need no switches as long as each controller has a port per node. Fibre Channel switches are not planned.
    """
    kept = store(context)
    for shape in shapes:
        if kept is not None:
            yield replace(shape, networks=(*shape.networks, networks.storage(context, kept, shape.networks[0].fabric)))
        for part in (one.part for one in arrays):
            straight = part.protocol in external.BLOCK_KINDS and shape.nodes <= part.ports.count
            if straight or part.ports.medium == "ethernet":
                need = networks.array(context, part, straight=straight)
                yield replace(shape, networks=(*shape.networks, need), array=part.id)


def none_serves(fewest: Shape, context: Context) -> tuple[Reason, ...]:
    """Return the reasons why neither existing nor new storage suits the smallest shape of a topology."""
    needed = Text("{size:size}", size=context.demand.disk_bytes)
    if context.demand.iops:
        needed = Text("{size} and {iops} IOPS", size=needed, iops=context.demand.iops)
    why = _unwanted(context) or Text("No system in the catalogue provides this for {n:node|nodes}.", n=fewest.nodes)
    text = Text("A new storage system is required for {needed}. {why}", needed=needed, why=why)
    return collect(not_kept(context), context.reason("external.controllers", text))


def _unwanted(context: Context) -> Text | None:
    answers = context.answers
    if answers.array == "none":
        return Text("The project rules out buying one.")
    if answers.array is not None or answers.pinned is Topology.CLUSTER_SHARED:
        return None
    if answers.drive is not None:
        return Text("It does not support the drive specified in the project.")
    if answers.node_failures >= context.rules("external.controllers"):
        return Text(
            "It tolerates the failure of one of its two controllers; the project allows for {n} at once.",
            n=answers.node_failures,
        )
    return None
