"""Existing servers in one topology: their capacity for guests and the requirements they violate."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import cached_property

from wizard.engine.compute.cores import GUEST_CORES, reserved_threads
from wizard.engine.compute.memory import reserved_memory
from wizard.engine.compute.placement import Crowd, place_on
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import Amount, Formula
from wizard.engine.demand.horizon import Demand
from wizard.engine.existing.drives import STAND_INS, local_pool, pool_holds, sizes
from wizard.engine.storage.iops import ceph_seconds
from wizard.engine.storage.options import media_of, of_medium
from wizard.engine.topologies.kind import Fabric, NetworkNeed, Shape, StorageKind
from wizard.model.assessment import Reason
from wizard.model.existing import Missing
from wizard.model.names import NETWORKS
from wizard.model.project import Existing, Server
from wizard.model.text import Text
from wizard.model.units import whole

CORES_NEEDED = Formula("ceil(vcpus / ratio)")


@dataclass(frozen=True)
class Cluster:
    """Servers arranged in a shape, with their external storage, switches and third vote."""

    shape: Shape
    servers: tuple[Server, ...]
    context: Context
    outside: int | None
    """Capacity of the external storage [bytes]; None if the storage in use is not described."""
    switch_gbps: Fraction | None
    third_vote: bool
    existing: Existing
    """The project's description of the servers as they run today."""
    rebuild: bool
    """Whether the shape's topology differs from the one running today."""

    def reserved(self, server: Server) -> tuple[Amount, Amount]:
        """Return the threads and memory that a server reserves for the host."""
        storage = self.shape.storage
        own = {medium: found for medium in STAND_INS if (found := sizes(server, medium))}
        every = [size for found in own.values() for size in found]
        pools = sum(local_pool(storage, server, medium, self.context)[0] for medium in own)
        return (
            reserved_threads(storage, [(STAND_INS[medium], len(found)) for medium, found in own.items()]),
            reserved_memory(storage, len(every), sum(every), pools, server.memory),
        )

    def room(self, server: Server) -> tuple[int, int]:
        """Return the cores and memory [bytes] of one server that are available to guests."""
        busy, memory = (one.value(self.context.rules) for one in self.reserved(server))
        cores = GUEST_CORES(threads=threads(server), cores=server.cores * (server.core_share or 1), reserved=busy)
        return max(0, cores), max(0, server.memory - memory)

    @cached_property
    def rooms(self) -> tuple[tuple[int, int], ...]:
        """Cores and memory available to guests, per node."""
        return tuple(room for one in self.servers for room in [self.room(one)] * one.count)

    @cached_property
    def _places(self) -> list[str | None]:
        return [one.site for one in self.servers for _ in range(one.count)]

    def left(self, amounts: Sequence[int], failures: int) -> list[int]:
        """Return the amounts of the nodes that survive the worst failure: of the largest nodes, or of a site."""
        if failures and self.shape.sites > 1:
            return min(([amounts[n] for n in site] for site in self._sites()), key=sum)
        return sorted(amounts)[: len(amounts) - failures]

    def _sites(self) -> list[list[int]]:
        return [[n for n, at in enumerate(self._places) if at == site] for site in dict.fromkeys(self._places)]

    @cached_property
    def cases(self) -> dict[int, tuple[int, int]]:
        """The required cores and memory, by number of failed nodes."""
        asked = self.context.demand
        found = {0: (asked.counted_vcpus, asked.memory_bytes)}
        if self.shape.failures and asked.surviving_guests:
            found[self.shape.failures] = (asked.surviving_vcpus, asked.surviving_memory_bytes)
        return {n: (CORES_NEEDED(vcpus=vcpus, ratio=asked.vcpus_per_core), size) for n, (vcpus, size) in found.items()}

    def short(self, amounts: Sequence[int], which: int) -> int:
        """Return the worst-case shortfall in cores (index 0) or memory bytes (1), given per-node amounts."""
        return max(0, *(needed[which] - sum(self.left(amounts, n)) for n, needed in self.cases.items()))

    @cached_property
    def pools(self) -> tuple[int, int] | None:
        """The capacity of the flash pool and of the hard disk pool [bytes], if known."""
        if self.outside is None:
            return None
        if self.shape.storage is StorageKind.EXTERNAL:
            return self.outside, 0
        flash, disk = (pool_holds(self.shape, self.servers, medium, self.context) for medium in STAND_INS)
        return flash, disk

    @property
    def missing(self) -> Missing:
        """The shortfall in total cores, memory and storage."""
        cores, memory = zip(*self.rooms, strict=True)
        space = 0 if self.pools is None else space_short(*self.pools, self.context.demand)
        return Missing(self.short(cores, 0), self.short(memory, 1), space)

    def against(self) -> Iterator[Reason]:
        """Yield the reasons why the servers cannot run the guests; expensive checks come last."""
        missing, reason = self.missing, self.context.reason
        for rule, words in lacking(missing):
            yield reason(rule, Text("Short of {what}.", what=words))
        starved = sum(not cores or not memory for cores, memory in self.rooms)
        if starved and self.shape.storage is StorageKind.CEPH:
            text = Text("On {n:server|servers}, the host and its drives alone use all cores or all memory.", n=starved)
            yield reason("host.memory", text)
        yield from self._network()
        if self.needs_vote and not self.third_vote:
            text = Text(
                "After the planned failure, only half of the votes remain: a third vote outside the cluster is "
                "required."
            )
            yield reason("cluster.nodes_minimum", text)
        if not missing.usable_bytes:
            yield from self.unserved()
        if not missing.cores and not missing.memory_bytes:
            yield from self._unplaced()

    @property
    def enough(self) -> bool:
        """Whether the servers meet all requirements."""
        return next(self.against(), None) is None

    @property
    def needs_vote(self) -> bool:
        """Whether the nodes alone would lose quorum in the planned failure."""
        return 2 * self.shape.survivors <= self.shape.nodes

    @cached_property
    def backbone(self) -> NetworkNeed | None:
        """The Ceph or replication network, at the documented minimum speed."""
        need = next((one for one in self.shape.networks if one.name in ("ceph", "replication")), None)
        return need and replace(need, gbps=min(need.gbps, self.context.rules.whole("network.ceph_gbps_minimum")))

    def ports_short(self, server: Server) -> int:
        """Return how many fast ports a server is known to lack; direct cabling must leave one for guests."""
        need = self.backbone
        if need is None or not server.ports:
            return 0
        fast = sum(one.count for one in server.ports if one.gbps >= need.gbps)
        spare = sum(one.count for one in server.ports) - (need.fabric is not Fabric.PAIR)
        return max(0, need.links - min(fast, spare))

    def _network(self) -> Iterator[Reason]:
        need = self.backbone
        if need is None:
            return
        if slow := sum(one.count for one in self.servers if self.ports_short(one)):
            text = Text(
                "{network} needs {links} × {gbps} Gbit/s per node; {n:server has|servers have} too few such ports."
            )
            yield self.context.reason(
                "network.ceph_gbps_minimum",
                text.filled(network=NETWORKS[need.name], links=need.links, gbps=need.gbps, n=slow),
            )
        if need.fabric is Fabric.PAIR and (self.switch_gbps or need.gbps) < need.gbps:
            text = Text("{network} needs {gbps} Gbit/s; the switches provide {there:number}.")
            yield self.context.reason(
                "network.ceph_gbps_minimum",
                text.filled(network=NETWORKS[need.name], gbps=need.gbps, there=self.switch_gbps),
            )

    def unserved(self) -> Iterator[Reason]:
        """Yield storage problems other than total capacity: a guest too large for a node, or slow OSDs."""
        if self.shape.storage is StorageKind.ZFS and self.pools is not None:
            largest, roomy = self.context.demand.largest_disk_bytes, 0
            for one in self.servers:
                if sum(local_pool(StorageKind.ZFS, one, medium, self.context)[1] for medium in STAND_INS) >= largest:
                    roomy += one.count
            if roomy < self.shape.copies:
                text = Text("The largest VM needs {size:size} on each of {n:server|servers}.")
                yield self.context.reason("existing.storage", text.filled(size=largest, n=self.shape.copies))
        for medium, stored in media_of(self.context).items() if self.shape.storage is StorageKind.CEPH else ():
            osds = {kind: sum(one.count * len(sizes(one, kind)) for one in self.servers) for kind in STAND_INS}
            kind = medium if osds[medium] else "flash"
            if stored.iops and osds[kind]:
                each = ceph_seconds(
                    replace(self.shape, nodes=1), STAND_INS[kind], osds[kind], of_medium(medium, self.context)
                )
                if (done := whole(1 / each.value(self.context.rules))) < stored.iops:
                    text = Text("The drives are sized for {done} IOPS; the VMs need {needed}.")
                    yield self.context.reason("ceph.iops_read_thread", text.filled(done=done, needed=stored.iops))

    def _unplaced(self) -> Iterator[Reason]:
        asked, steps = self.context.demand, self.context.rules.whole("placement.steps")
        for failures in self.cases:
            classes = [one for one in asked.classes if one.ha or not failures]
            widest = max(one.vcpus for one in classes)
            most = max(self.left([threads(one) for one in self.servers for _ in range(one.count)], failures))
            if widest > most:
                text = Text("A VM has {n:vCPU|vCPUs}; the largest remaining server for it has {most:thread|threads}.")
                yield self.context.reason("host.threads", text.filled(n=widest, most=most))
                return
            crowd = Crowd.of(classes)
            for rooms in self._survivors(failures):
                nodes = tuple((memory, cores * asked.vcpus_per_core) for cores, memory in rooms)
                if (guest := place_on(crowd, nodes, steps)) is not None:
                    text = Text(
                        "Total capacity is sufficient, but a VM cannot be split: with {n:server|servers}, a "
                        "{size:size} VM does not fit."
                    )
                    yield self.context.reason("placement.steps", text.filled(n=len(rooms), size=guest.memory_bytes))
                    return

    def _survivors(self, failures: int) -> list[tuple[tuple[int, int], ...]]:
        """Return the possible sets of surviving nodes, skipping losses milder than that of a larger node."""
        if failures and self.shape.sites > 1:
            return [tuple(self.rooms[n] for n in site) for site in self._sites()]
        found = {tuple(sorted(self.rooms))}
        for _ in range(failures):
            found = {
                rooms[:n] + rooms[n + 1 :]
                for rooms in found
                for n, (_, memory) in enumerate(rooms)
                if all(memory > other for _, other in rooms[n + 1 :])
            }
            if len(found) > len(self.rooms):  # too many to try: use their element-wise minimum
                found = {tuple((min(c for c, _ in nth), min(m for _, m in nth)) for nth in zip(*found, strict=True))}
        return sorted(found)


def threads(server: Server) -> int:
    """Return the threads of a server, assuming one per core if unspecified."""
    return max(server.threads or 0, server.cores)


def space_short(flash: int, disk: int, asked: Demand) -> int:
    """Return the bytes the two pools lack; flash takes any data, hard disks only data suited to them."""
    return max(0, asked.disk_bytes - flash - disk, (asked.flash.disk_bytes if asked.flash else 0) - flash)


def lacking(missing: Missing) -> Iterator[tuple[str, Text]]:
    """Yield the rule ID and a description of each resource that is short."""
    if missing.cores:
        yield "default.vcpus_per_core", Text("{n:core|cores}", n=missing.cores)
    if missing.memory_bytes:
        yield "host.memory", Text("{size:size} of memory", size=missing.memory_bytes)
    if missing.usable_bytes:
        yield "existing.storage", Text("{size:size} of usable storage", size=missing.usable_bytes)
