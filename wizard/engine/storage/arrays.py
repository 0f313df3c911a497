"""External storage: the customer's existing system, or else the cheapest new one for each protocol."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import cache, partial
from itertools import product

from wizard.engine.capacity import external
from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import Limits
from wizard.engine.storage.drive_selection import DrivePool, PoolRequest, raid_pools
from wizard.engine.storage.node_pools import context_for_medium, demand_by_medium
from wizard.engine.topologies import networks
from wizard.engine.topologies.preconditions import best_existing_storage, collect_reasons, unused_storage_reason
from wizard.model.inputs.standard import Advised
from wizard.model.parts.catalogue import Array
from wizard.model.parts.configuration import Arrays, StorageArray
from wizard.model.parts.node_group import StorageMedium
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text
from wizard.model.values.units import floor_exact

ARRAY_SHAPE = Shape(Topology.SINGLE_RAID, nodes=1, sites=1, failures=0, storage=StorageKind.RAID, copies=1, networks=())
"""For drive sizing, a storage system is a single machine with hardware RAID."""


@dataclass(frozen=True, slots=True)
class PopulatedArray:
    """A new storage system with its pools, and ``spares`` spare drives per pool."""

    part: Array
    pools: tuple[DrivePool, ...]
    spares: int

    @property
    def drive_count(self) -> int:
        """Number of occupied bays."""
        return sum(pool.drives + self.spares for pool in self.pools)

    def as_configuration(self) -> StorageArray:
        """Return the storage system as a configuration stores it."""
        pools = tuple(pool.as_layout(self.spares) for pool in self.pools)
        return StorageArray(chassis=Arrays(part=self.part), pools=pools)

    @property
    def cents(self) -> int:
        """Price with all drives [cents]."""
        return self.part.cents + sum(pool.cents + self.spares * pool.drive.cents for pool in self.pools)


def sufficient_arrays(context: Context) -> tuple[PopulatedArray, ...]:
    """Return the new storage systems that meet the demand, cheapest first."""
    if best_existing_storage(context) is not None or _new_array_objection(context) is not None:
        return ()
    spares = context.rules.whole("array.spares")
    pool_sets = cache(partial(_array_pool_sets, context))
    fitting = []
    for part in context.catalogue.arrays:
        if context.answers.pins.array not in (None, part.protocol) or context.demand.expected_iops > part.iops:
            continue
        usable_share = external.shared_usable_share(part.protocol, context.rules)
        for pools in pool_sets(part.family, part.form, part.bays, usable_share):
            array = PopulatedArray(part, pools, spares)
            if array.drive_count <= part.bays:
                fitting.append(array)
    return tuple(sorted(fitting, key=lambda array: (array.cents, array.drive_count)))


def cheapest_arrays(context: Context, arrays: Iterable[PopulatedArray] | None = None) -> tuple[PopulatedArray, ...]:
    """Return the cheapest of the sufficient storage systems within the limits, for each protocol and type of port."""
    if arrays is None:
        arrays = sufficient_arrays(context)
    best: dict[object, PopulatedArray] = {}
    for array in arrays:
        kind = array.part.protocol, array.part.ports
        if kind in best:  # the arrays come cheapest first
            continue
        if not any(missed_array_limits(array.part, array.drive_count, context.limits, context)):
            best[kind] = array
    return tuple(best.values())


def missed_array_limits(part: Array, drives: int, limits: Limits, context: Context) -> Iterator[Text]:
    """Yield the limits of a design standard that a storage system with this many drives does not keep."""
    if part.grade != "data-centre" and not limits.entry_array:
        yield Text("The storage system is an entry-level model, which cannot be scaled out.")
    if part.ports.gbps < limits.min_array_gbps:
        missed = Advised(Text("The storage system has {gbps} Gbit/s ports"), Text("we recommend {least}"))
        yield missed.filled(gbps=part.ports.gbps, least=limits.min_array_gbps)
    if limits.array_bay_fill < 1 and drives > part.bays * limits.array_bay_fill:
        missed = Advised(
            Text("The storage system uses {n} of {bays:bay|bays}"), Text("we recommend at most {most:percent}")
        )
        yield missed.filled(n=drives, bays=part.bays, most=limits.array_bay_fill)
    if limits.array_iops_fill < 1:
        load = Fraction(context.demand.expected_iops, part.iops)
        if limits.array_iops_fill < load <= 1:
            missed = Advised(
                Text("The storage system runs at {load:percent} of its IOPS"),
                Text("we recommend at most {most:percent}"),
            )
            yield missed.filled(load=load, most=limits.array_iops_fill)


def _array_pool_sets(
    context: Context, family: str, form: str, bays: int, share: Fraction
) -> list[tuple[DrivePool, ...]]:
    """Return pool sets with one pool for all guests or one per medium; large bays accept small drives."""
    drives = [
        drive for drive in context.catalogue.array_drives if drive.family == family and drive.form in (form, "2.5in")
    ]

    def usable_bytes(size: int) -> int:
        return floor_exact(share * size)

    def pools_for(medium: StorageMedium, pool_context: Context) -> list[DrivePool]:
        required = context.limits.with_storage_headroom(pool_context.demand.disk_bytes)
        request = PoolRequest(
            ARRAY_SHAPE, pool_context, medium, required_bytes=required, min_raw_bytes=required, max_drives=bays
        )
        pools: list[DrivePool] = []
        for drive in drives:
            if request.accepts_drive(drive):
                pools += raid_pools(request, drive, usable_bytes)
        return pools

    media = demand_by_medium(context)
    pools_per_medium = [pools_for(medium, context_for_medium(medium, context)) for medium in media]
    pool_sets = list(product(*pools_per_medium))
    if len(media) > 1:
        pool_sets += [(pool,) for pool in pools_for("flash", context)]
    return pool_sets


def attach_external_storage(
    shapes: Iterable[Shape], arrays: Sequence[PopulatedArray], context: Context
) -> Iterator[Shape]:
    """Yield each shape with a storage network, once for each reachable external storage system.

    LUNs need no switches as long as each controller has a port per node. Fibre Channel switches are not planned.
    """
    existing = best_existing_storage(context)
    for shape in shapes:
        if existing is not None:
            need = networks.existing_storage_network(context, existing, shape.networks[0].fabric)
            yield shape._replace(networks=(*shape.networks, need))
        for array in arrays:
            part = array.part
            direct = part.protocol in external.BLOCK_KINDS and shape.nodes <= part.ports.count
            if direct or part.ports.medium == "ethernet":
                need = networks.new_array_network(context, part, direct=direct)
                yield shape._replace(networks=(*shape.networks, need), array=part.id)


def no_external_storage_reasons(smallest_shape: Shape, context: Context) -> tuple[Reason, ...]:
    """Return the reasons why neither existing nor new storage suits the smallest shape of a topology."""
    needed = Text("{size:size}", size=context.demand.disk_bytes)
    if context.demand.iops:
        needed = Text("{size} and {iops} IOPS", size=needed, iops=context.demand.iops)
    explanation = _new_array_objection(context)
    if explanation is None:
        explanation = Text("No system in the catalogue provides this for {n:node|nodes}.", n=smallest_shape.nodes)
    text = Text("A new storage system is required for {needed}. {why}", needed=needed, why=explanation)
    return collect_reasons(unused_storage_reason(context), context.reason("external.controllers", text))


def _new_array_objection(context: Context) -> Text | None:
    answers = context.answers
    if answers.pins.array == "none":
        return Text("The project rules out buying one.")
    if answers.pins.array is not None or answers.pinned is Topology.CLUSTER_SHARED:
        return None
    if answers.pins.drive is not None:
        return Text("It does not support the drive specified in the project.")
    if answers.node_failures >= context.rules("external.controllers"):
        return Text(
            "It tolerates the failure of one of its two controllers; the project allows for {n} at once.",
            n=answers.node_failures,
        )
    return None
