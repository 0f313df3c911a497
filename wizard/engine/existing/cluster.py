"""Existing servers in one topology: their capacity for guests and the requirements they violate."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import cached_property
from typing import Literal, NamedTuple

from wizard.engine.compute.cores import GUEST_CORES_FORMULA, reserved_threads
from wizard.engine.compute.memory import reserved_memory
from wizard.engine.compute.placement import GuestSet, NodeSize, place_on_unequal_nodes
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.demand.horizon import Demand
from wizard.engine.existing.drives import PLACEHOLDER_DRIVES, drive_sizes, local_pool_bytes, pool_usable_bytes
from wizard.engine.storage.iops import ceph_seconds_per_io
from wizard.engine.storage.options import context_for_medium, demand_by_medium
from wizard.engine.topologies.spec import Fabric, NetworkNeed, Shape, StorageKind
from wizard.model.assessment import Reason
from wizard.model.existing import Shortfall
from wizard.model.names import NETWORK_LABELS
from wizard.model.project import Existing, Server
from wizard.model.text import Text
from wizard.model.units import floor_exact

CORES_NEEDED = Formula("ceil(vcpus / ratio)")
ComputeResource = Literal["cores", "memory"]


class ComputeCapacity(NamedTuple):
    """Cores and memory for guests; sorts by cores first."""

    cores: int
    memory_bytes: int

    def amount(self, resource: ComputeResource) -> int:
        """Return the cores, or the memory [bytes]."""
        return self.cores if resource == "cores" else self.memory_bytes


class PoolCapacities(NamedTuple):
    """The capacity of the flash pool and of the hard disk pool."""

    flash_bytes: int
    disk_bytes: int


@dataclass(frozen=True)
class ExistingCluster:
    """Servers arranged in a shape, with their external storage, switches and third vote."""

    shape: Shape
    servers: tuple[Server, ...]
    context: Context
    external_bytes: int | None
    """Capacity of the external storage [bytes]; None if the storage in use is not described."""
    switch_gbps: Fraction | None
    has_third_vote: bool
    existing: Existing
    """The project's description of the servers as they run today."""
    needs_rebuild: bool
    """Whether the shape's topology differs from the one running today."""

    def host_reservation(self, server: Server) -> tuple[BoundFormula, BoundFormula]:
        """Return the threads and memory that a server reserves for the host."""
        storage = self.shape.storage
        sizes_by_medium = {
            medium: medium_sizes for medium in PLACEHOLDER_DRIVES if (medium_sizes := drive_sizes(server, medium))
        }
        all_sizes = [size for medium_sizes in sizes_by_medium.values() for size in medium_sizes]
        pool_bytes = sum(
            local_pool_bytes(storage, server, medium, self.context).pool_bytes for medium in sizes_by_medium
        )
        return (
            reserved_threads(
                storage,
                [(PLACEHOLDER_DRIVES[medium], len(medium_sizes)) for medium, medium_sizes in sizes_by_medium.items()],
            ),
            reserved_memory(storage, len(all_sizes), sum(all_sizes), pool_bytes, server.memory),
        )

    def node_capacity(self, server: Server) -> ComputeCapacity:
        """Return the cores and memory [bytes] of one server that are available to guests."""
        host_threads, host_memory = (amount.value(self.context.rules) for amount in self.host_reservation(server))
        cores = GUEST_CORES_FORMULA(
            threads=server_threads(server), cores=server.cores * (server.core_share or 1), reserved=host_threads
        )
        return ComputeCapacity(max(0, cores), max(0, server.memory - host_memory))

    @cached_property
    def node_capacities(self) -> tuple[ComputeCapacity, ...]:
        """Cores and memory available to guests, per node."""
        return tuple(capacity for server in self.servers for capacity in [self.node_capacity(server)] * server.count)

    @cached_property
    def _node_sites(self) -> list[str | None]:
        return [server.site for server in self.servers for _ in range(server.count)]

    def surviving_amounts(self, amounts: Sequence[int], failures: int) -> list[int]:
        """Return the amounts of the nodes that survive the worst failure: of the largest nodes, or of a site."""
        if failures and self.shape.sites > 1:
            return min(([amounts[n] for n in site] for site in self._node_indices_by_site()), key=sum)
        return sorted(amounts)[: len(amounts) - failures]

    def _node_indices_by_site(self) -> list[list[int]]:
        return [
            [n for n, node_site in enumerate(self._node_sites) if node_site == site]
            for site in dict.fromkeys(self._node_sites)
        ]

    @cached_property
    def required_capacity(self) -> dict[int, ComputeCapacity]:
        """The required cores and memory, by number of failed nodes."""
        demand = self.context.demand
        required = {0: (demand.weighted_vcpus, demand.memory_bytes)}
        if self.shape.failures and demand.surviving_guests:
            required[self.shape.failures] = (demand.surviving_vcpus, demand.surviving_memory_bytes)
        return {
            n: ComputeCapacity(CORES_NEEDED(vcpus=vcpus, ratio=demand.vcpus_per_core), size)
            for n, (vcpus, size) in required.items()
        }

    def shortfall(self, amounts: Sequence[int], resource: ComputeResource) -> int:
        """Return the worst-case shortfall in cores or memory [bytes], given per-node amounts."""
        return max(
            0,
            *(
                needed.amount(resource) - sum(self.surviving_amounts(amounts, n))
                for n, needed in self.required_capacity.items()
            ),
        )

    @cached_property
    def pool_capacities(self) -> PoolCapacities | None:
        """The capacity of each pool, if known."""
        if self.external_bytes is None:
            return None
        if self.shape.storage is StorageKind.EXTERNAL:
            return PoolCapacities(self.external_bytes, 0)
        flash, disk = (
            pool_usable_bytes(self.shape, self.servers, medium, self.context) for medium in PLACEHOLDER_DRIVES
        )
        return PoolCapacities(flash, disk)

    @property
    def total_shortfall(self) -> Shortfall:
        """The shortfall in total cores, memory and storage."""
        cores, memory = zip(*self.node_capacities, strict=True)
        space = 0 if self.pool_capacities is None else storage_shortfall(*self.pool_capacities, self.context.demand)
        return Shortfall(self.shortfall(cores, "cores"), self.shortfall(memory, "memory"), space)

    def violations(self) -> Iterator[Reason]:
        """Yield the reasons why the servers cannot run the guests; expensive checks come last."""
        missing, reason = self.total_shortfall, self.context.reason
        for rule, amount in describe_shortfall(missing):
            yield reason(rule, Text("Short of {what}.", what=amount))
        exhausted = sum(not node.cores or not node.memory_bytes for node in self.node_capacities)
        if exhausted and self.shape.storage is StorageKind.CEPH:
            text = Text(
                "On {n:server|servers}, the host and its drives alone use all cores or all memory.", n=exhausted
            )
            yield reason("host.memory", text)
        yield from self._network_violations()
        if self.needs_third_vote and not self.has_third_vote:
            text = Text(
                "After the planned failure, only half of the votes remain: a third vote outside the cluster is "
                "required."
            )
            yield reason("cluster.nodes_minimum", text)
        if not missing.usable_bytes:
            yield from self.storage_violations()
        if not missing.cores and not missing.memory_bytes:
            yield from self._placement_violations()

    @property
    def is_sufficient(self) -> bool:
        """Whether the servers meet all requirements."""
        return next(self.violations(), None) is None

    @property
    def needs_third_vote(self) -> bool:
        """Whether the nodes alone would lose quorum in the planned failure."""
        return 2 * self.shape.survivors <= self.shape.nodes

    @cached_property
    def storage_network(self) -> NetworkNeed | None:
        """The Ceph or replication network, at the documented minimum speed."""
        need = next((network for network in self.shape.networks if network.name in ("ceph", "replication")), None)
        return need and replace(need, gbps=min(need.gbps, self.context.rules.whole("network.ceph_gbps_minimum")))

    def missing_ports(self, server: Server) -> int:
        """Return how many fast ports a server is known to lack; direct cabling must leave one for guests."""
        need = self.storage_network
        if need is None or not server.ports:
            return 0
        fast = sum(ports.count for ports in server.ports if ports.gbps >= need.gbps)
        spare = sum(ports.count for ports in server.ports) - (need.fabric is not Fabric.PAIR)
        return max(0, need.links - min(fast, spare))

    def _network_violations(self) -> Iterator[Reason]:
        need = self.storage_network
        if need is None:
            return
        if lacking_ports := sum(server.count for server in self.servers if self.missing_ports(server)):
            text = Text(
                "{network} needs {links} × {gbps} Gbit/s per node; {n:server has|servers have} too few such ports."
            )
            yield self.context.reason(
                "network.ceph_gbps_minimum",
                text.filled(network=NETWORK_LABELS[need.name], links=need.links, gbps=need.gbps, n=lacking_ports),
            )
        if need.fabric is Fabric.PAIR and (self.switch_gbps or need.gbps) < need.gbps:
            text = Text("{network} needs {gbps} Gbit/s; the switches provide {there:number}.")
            yield self.context.reason(
                "network.ceph_gbps_minimum",
                text.filled(network=NETWORK_LABELS[need.name], gbps=need.gbps, there=self.switch_gbps),
            )

    def storage_violations(self) -> Iterator[Reason]:
        """Yield storage problems other than total capacity: a guest too large for a node, or slow OSDs."""
        if self.shape.storage is StorageKind.ZFS and self.pool_capacities is not None:
            largest, large_enough = self.context.demand.largest_disk_bytes, 0
            for server in self.servers:
                if (
                    sum(
                        local_pool_bytes(StorageKind.ZFS, server, medium, self.context).usable_bytes
                        for medium in PLACEHOLDER_DRIVES
                    )
                    >= largest
                ):
                    large_enough += server.count
            if large_enough < self.shape.copies:
                text = Text("The largest VM needs {size:size} on each of {n:server|servers}.")
                yield self.context.reason("existing.storage", text.filled(size=largest, n=self.shape.copies))
        for medium, medium_demand in (
            demand_by_medium(self.context).items() if self.shape.storage is StorageKind.CEPH else ()
        ):
            osds = {
                kind: sum(server.count * len(drive_sizes(server, kind)) for server in self.servers)
                for kind in PLACEHOLDER_DRIVES
            }
            kind = medium if osds[medium] else "flash"
            if medium_demand.iops and osds[kind]:
                seconds_per_io = ceph_seconds_per_io(
                    replace(self.shape, nodes=1),
                    PLACEHOLDER_DRIVES[kind],
                    osds[kind],
                    context_for_medium(medium, self.context),
                )
                if (iops := floor_exact(1 / seconds_per_io.value(self.context.rules))) < medium_demand.iops:
                    text = Text("The drives are sized for {done} IOPS; the VMs need {needed}.")
                    yield self.context.reason(
                        "ceph.iops_read_thread", text.filled(done=iops, needed=medium_demand.iops)
                    )

    def _placement_violations(self) -> Iterator[Reason]:
        demand, steps = self.context.demand, self.context.rules.whole("placement.steps")
        for failures in self.required_capacity:
            classes = [guest_class for guest_class in demand.classes if guest_class.ha or not failures]
            widest = max(guest_class.vcpus for guest_class in classes)
            max_threads = max(
                self.surviving_amounts(
                    [server_threads(server) for server in self.servers for _ in range(server.count)], failures
                )
            )
            if widest > max_threads:
                text = Text("A VM has {n:vCPU|vCPUs}; the largest remaining server for it has {most:thread|threads}.")
                yield self.context.reason("host.threads", text.filled(n=widest, most=max_threads))
                return
            guests = GuestSet.from_classes(classes)
            for capacities in self._survivor_sets(failures):
                nodes = tuple(NodeSize(node.memory_bytes, node.cores * demand.vcpus_per_core) for node in capacities)
                if (guest := place_on_unequal_nodes(guests, nodes, steps)) is not None:
                    text = Text(
                        "Total capacity is sufficient, but a VM cannot be split: with {n:server|servers}, a "
                        "{size:size} VM does not fit."
                    )
                    yield self.context.reason(
                        "placement.steps", text.filled(n=len(capacities), size=guest.memory_bytes)
                    )
                    return

    def _survivor_sets(self, failures: int) -> list[tuple[ComputeCapacity, ...]]:
        """Return the possible sets of surviving nodes, skipping losses milder than that of a larger node."""
        if failures and self.shape.sites > 1:
            return [tuple(self.node_capacities[n] for n in site) for site in self._node_indices_by_site()]
        survivor_sets = {tuple(sorted(self.node_capacities))}
        for _ in range(failures):
            survivor_sets = {
                capacities[:n] + capacities[n + 1 :]
                for capacities in survivor_sets
                for n, lost in enumerate(capacities)
                if all(lost.memory_bytes > other.memory_bytes for other in capacities[n + 1 :])
            }
            if len(survivor_sets) > len(self.node_capacities):  # too many to try: use their element-wise minimum
                survivor_sets = {tuple(map(_min_capacity, zip(*survivor_sets, strict=True)))}
        return sorted(survivor_sets)


def _min_capacity(nodes: Sequence[ComputeCapacity]) -> ComputeCapacity:
    return ComputeCapacity(min(node.cores for node in nodes), min(node.memory_bytes for node in nodes))


def server_threads(server: Server) -> int:
    """Return the threads of a server, assuming one per core if unspecified."""
    return max(server.threads or 0, server.cores)


def storage_shortfall(flash: int, disk: int, demand: Demand) -> int:
    """Return the bytes the two pools lack; flash takes any data, hard disks only data suited to them."""
    return max(0, demand.disk_bytes - flash - disk, (demand.flash.disk_bytes if demand.flash else 0) - flash)


def describe_shortfall(missing: Shortfall) -> Iterator[tuple[str, Text]]:
    """Yield the rule ID and a description of each resource that is short."""
    if missing.cores:
        yield "default.vcpus_per_core", Text("{n:core|cores}", n=missing.cores)
    if missing.memory_bytes:
        yield "host.memory", Text("{size:size} of memory", size=missing.memory_bytes)
    if missing.usable_bytes:
        yield "existing.storage", Text("{size:size} of usable storage", size=missing.usable_bytes)
