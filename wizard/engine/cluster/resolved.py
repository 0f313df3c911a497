"""A cluster's hardware together with what follows from it: the input of all checks and figures."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import cached_property
from typing import Literal, NamedTuple

from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.network import ClusterNetwork
from wizard.engine.cluster.shape import Shape
from wizard.model.inputs.project import ExternalStorage
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.node_group import STORAGE_MEDIA, NodeGroup, PoolLayout, StorageMedium

ComputeResource = Literal["cores", "memory"]

_SLOWEST_FIRST = ("hdd", "sata-ssd", "nvme")


class Resources(NamedTuple):
    """Cores and memory that guests have or need; sorts by cores first."""

    cores: int
    memory_bytes: int

    def amount(self, resource: ComputeResource) -> int:
        """Return the cores, or the memory [bytes]."""
        return self.cores if resource == "cores" else self.memory_bytes


class NodeKind(NamedTuple):
    """Identical nodes, and what one of them provides to guests."""

    group: NodeGroup
    capacity: Resources


class PoolMember(NamedTuple):
    """Machines that contribute the same drives to a pool."""

    machines: int
    drives: PoolLayout


@dataclass(frozen=True, slots=True)
class ClusterPool:
    """The drives of one medium in all ``machines``: the nodes, or the storage system."""

    medium: StorageMedium
    machines: int
    members: tuple[PoolMember, ...]

    @property
    def first(self) -> PoolLayout:
        """The drives of the first machine that has any."""
        return self.members[0].drives

    @property
    def is_uniform(self) -> bool:
        """Whether all machines have the same complete groups of drives of one size."""
        sizes = self.first.sizes
        width = self.first.width
        are_equal = all(member.drives.sizes == sizes and member.drives.width == width for member in self.members)
        is_in_every_machine = sum(member.machines for member in self.members) == self.machines
        has_complete_groups = len(sizes) % width == 0
        return are_equal and is_in_every_machine and has_complete_groups and sizes[0] == sizes[-1]

    @property
    def slowest_drive(self) -> Drive:
        """The drive that limits the pool's speed; one without a rating counts as the slowest of its kind."""
        drives = []
        for member in self.members:
            for component in member.drives.drives:
                drives.append(component.part)
        return min(drives, key=lambda drive: (_SLOWEST_FIRST.index(drive.kind), drive.write_iops or 0))

    @property
    def drive_count(self) -> int:
        """Number of data drives in all machines."""
        return sum(member.machines * member.drives.drive_count for member in self.members)

    @property
    def drives_per_machine(self) -> int | Fraction:
        """Average number of data drives per machine."""
        whole, rest = divmod(self.drive_count, self.machines)
        return Fraction(self.drive_count, self.machines) if rest else whole

    @property
    def flash_instead(self) -> bool:
        """Whether data that hard disks can serve is stored on flash drives."""
        return self.medium == "disk" and self.slowest_drive.kind != "hdd"

    @property
    def disks_per_database_drive(self) -> int:
        """For a Ceph pool, the most OSDs of a node that fail with one drive."""
        return max(member.drives.width for member in self.members)


@dataclass(frozen=True, eq=False)
class ResolvedCluster:
    """A cluster configuration with its shape, networks and node capacities; see :func:`resolve_cluster`."""

    hardware: ClusterConfiguration
    shape: Shape
    groups: tuple[NodeKind, ...]
    """The node groups in the order of the node numbers, which is by site."""
    network: ClusterNetwork
    external: ExternalStorage | None
    """The customer's storage system, if the nodes use it."""
    backup: BackupPlan | None
    has_quorum_host: bool
    """Whether the configuration includes a machine for the QDevice."""

    @cached_property
    def kinds(self) -> tuple[NodeKind, ...]:
        """The node groups, with those merged that differ only in their site."""
        merged: list[NodeKind] = []
        for kind in self.groups:
            for index, (other, capacity) in enumerate(merged):
                is_same_hardware = (
                    capacity == kind.capacity and kind.group.changed(site=other.site, count=other.count) == other
                )
                if is_same_hardware:
                    merged[index] = NodeKind(other.changed(count=other.count + kind.group.count), capacity)
                    break
            else:
                merged.append(kind)
        return tuple(merged)

    @cached_property
    def pools(self) -> tuple[ClusterPool, ...]:
        """The pools of the nodes or of the storage system, flash first."""
        array = self.hardware.array
        if array:
            machines = 1
            holders = [(1, array.pools)]
        else:
            machines = self.shape.nodes
            holders = [(kind.group.count, kind.group.pools) for kind in self.kinds]
        pools = []
        for medium in STORAGE_MEDIA:
            members = []
            for count, layouts in holders:
                members += [PoolMember(count, layout) for layout in layouts if layout.medium == medium]
            if members:
                pools.append(ClusterPool(medium, machines, tuple(members)))
        return tuple(pools)

    @property
    def node_pools(self) -> tuple[ClusterPool, ...]:
        """The pools on the nodes' own drives."""
        return () if self.hardware.array else self.pools

    @cached_property
    def node_capacities(self) -> tuple[Resources, ...]:
        """Cores and memory available to guests, per node."""
        capacities = []
        for group, capacity in self.groups:
            capacities += [capacity] * group.count
        return tuple(capacities)

    def surviving_amounts(self, amounts: Sequence[int], failures: int) -> list[int]:
        """Return the amounts of the nodes that survive the worst failure: of the largest nodes, or of a site."""
        if failures and self.shape.sites > 1:
            outcomes = []
            for survivors in self.survivors_by_lost_site:
                outcomes.append([amounts[node] for node in survivors])
            return min(outcomes, key=sum)
        return sorted(amounts)[: len(amounts) - failures]

    def available(self, resource: ComputeResource, failures: int) -> int:
        """Return the cores or memory [bytes] for guests after the worst failure of this many nodes."""
        return sum(self.surviving_amounts([node.amount(resource) for node in self.node_capacities], failures))

    @property
    def survivors_by_lost_site(self) -> list[list[int]]:
        """For each site, last first, the indices of the nodes at the other sites."""
        nodes = self.shape.nodes
        sites = self.shape.sites
        survivors = []
        for lost_site in reversed(range(sites)):
            # The nodes are numbered site by site, so node * sites // nodes is the site of a node.
            survivors.append([node for node in range(nodes) if node * sites // nodes != lost_site])
        return survivors
