"""Expansion of sold storage: each pool gets more of the same drives, in the same kind of group."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import product

from wizard.engine.capacity import external
from wizard.engine.demand.context import Context
from wizard.engine.storage.arrays import ARRAY_SHAPE, PopulatedArray
from wizard.engine.storage.bays import cheapest_controller, choose_boot_device
from wizard.engine.storage.options import (
    StorageOption,
    build_storage_option,
    context_for_medium,
    min_raw_bytes,
    required_storage_bytes,
)
from wizard.engine.storage.pools import DrivePool, PoolRequest, max_platform_bays, raid_pools, smallest_pools
from wizard.engine.topologies.spec import Shape
from wizard.model.catalogue import Drive, Part
from wizard.model.units import floor_exact


def restrict_catalogue(context: Context, **lists: Iterable[Part | None]) -> Context:
    """Return a context in which the given catalogue lists contain only these parts."""
    restricted = {name: tuple(filter(None, parts)) for name, parts in lists.items()}
    return replace(context, catalogue=context.catalogue.model_copy(update=restricted))


def expanded_storage_options(sold: StorageOption, shape: Shape, context: Context) -> Iterator[StorageOption]:
    """Yield the smallest sufficient drive sets that include the sold drives; a controller may be added."""
    boot = choose_boot_device(shape, context.catalogue)
    for chosen in _expanded_pool_sets(sold.pools, shape, context, max_platform_bays(context.catalogue), smallest_pools):
        required = cheapest_controller(
            shape.storage, [part for pool in chosen for part in pool.drive_quantities], context.catalogue
        )
        for controller in (None, required) if sold.controller is None else (sold.controller,):
            if controller is None or required is None or required.drives <= controller.drives:
                yield build_storage_option(shape, context, chosen, controller, boot)


def expand_array(sold: PopulatedArray, context: Context) -> PopulatedArray | None:
    """Return a sold storage system with the cheapest sufficient drives added; None if too small or slow."""
    part = sold.part
    if (context.demand.iops or 0) > part.iops:
        return None
    share = external.shared_usable_share(part.protocol, context.rules)

    def array_pools(request: PoolRequest, drive: Drive) -> Iterator[DrivePool]:
        return raid_pools(request, drive, lambda size: floor_exact(size * share))

    arrays = (
        replace(sold, pools=chosen)
        for chosen in _expanded_pool_sets(sold.pools, ARRAY_SHAPE, context, part.bays, array_pools)
    )
    return min(
        (array for array in arrays if array.drive_count <= part.bays), key=lambda array: array.cents, default=None
    )


def _expanded_pool_sets(
    sold: tuple[DrivePool, ...],
    shape: Shape,
    context: Context,
    max_drives: int,
    build_pools: Callable[[PoolRequest, Drive], Iterator[DrivePool]],
) -> Iterator[tuple[DrivePool, ...]]:
    def expansions(sold_pool: DrivePool) -> list[DrivePool]:
        pool_context = restrict_catalogue(
            context_for_medium(sold_pool.medium, context) if len(sold) > 1 else context, drives=(sold_pool.special,)
        )
        request = PoolRequest(
            shape,
            pool_context,
            sold_pool.medium,
            required_storage_bytes(shape, pool_context),
            min_raw_bytes(shape, pool_context),
            max_drives,
            sold_pool,
        )
        return [
            pool
            for pool in build_pools(request, sold_pool.drive)
            if sold_pool.can_expand_to(pool.layout, pool.groups, pool.drives)
        ]

    return product(*map(expansions, sold))
