"""Expansion of sold storage: each pool gets more of the same drives, in the same kind of group."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import product

from wizard.engine.capacity import external
from wizard.engine.demand.context import Context
from wizard.engine.storage.arrays import INSIDE, Filled
from wizard.engine.storage.bays import boot_of, controller_of
from wizard.engine.storage.options import StorageOption, least_raw, needed, of_medium, option_of
from wizard.engine.storage.pools import Asked, Pool, most_drives, pools, raid_pools
from wizard.engine.topologies.kind import Shape
from wizard.model.catalogue import Drive, Part
from wizard.model.units import whole


def only(context: Context, **lists: Iterable[Part | None]) -> Context:
    """Return a context in which the given catalogue lists contain only these parts."""
    left = {name: tuple(filter(None, parts)) for name, parts in lists.items()}
    return replace(context, catalogue=context.catalogue.model_copy(update=left))


def drives_added(sold: StorageOption, shape: Shape, context: Context) -> Iterator[StorageOption]:
    """Yield the smallest sufficient drive sets that include the sold drives; a controller may be added."""
    boot = boot_of(shape, context.catalogue)
    for chosen in _larger(sold.pools, shape, context, most_drives(context.catalogue), pools):
        wanted = controller_of(shape.storage, [part for pool in chosen for part in pool.parts], context.catalogue)
        for controller in (None, wanted) if sold.controller is None else (sold.controller,):
            if controller is None or wanted is None or wanted.drives <= controller.drives:
                yield option_of(shape, context, chosen, controller, boot)


def array_added(sold: Filled, context: Context) -> Filled | None:
    """Return a sold storage system with the cheapest sufficient drives added; None if too small or slow."""
    part = sold.part
    if (context.demand.iops or 0) > part.iops:
        return None
    share = external.share(part.protocol, context.rules)

    def sets(asked: Asked, drive: Drive) -> Iterator[Pool]:
        return raid_pools(asked, drive, lambda size: whole(size * share))

    found = (replace(sold, pools=chosen) for chosen in _larger(sold.pools, INSIDE, context, part.bays, sets))
    return min((one for one in found if one.drives <= part.bays), key=lambda one: one.cents, default=None)


def _larger(
    sold: tuple[Pool, ...], shape: Shape, context: Context, most: int, made: Callable[[Asked, Drive], Iterator[Pool]]
) -> Iterator[tuple[Pool, ...]]:
    def ways(old: Pool) -> list[Pool]:
        own = only(of_medium(old.medium, context) if len(sold) > 1 else context, drives=(old.special,))
        asked = Asked(shape, own, old.medium, needed(shape, own), least_raw(shape, own), most, old)
        return [one for one in made(asked, old.drive) if old.grows_to(one.layout, one.groups, one.drives)]

    return product(*map(ways, sold))
