"""Divide the positions of a fleet among its sites, for a revision that was sent without its configuration.

The bill lists the sites in order, and a site adds a line only where no earlier one has the same part for the same
purpose. So each site takes some of the next unused lines and shares earlier ones. The search tries the cheapest
sufficient share first, as the sizing did, and succeeds only if no node part or switch is left over.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import combinations, product
from typing import NamedTuple

from pydantic import ValidationError

from wizard.checkpoint import checkpoint
from wizard.engine.backup.planning import resolve_backup
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.shape import Fabric
from wizard.engine.compute.chassis import chassis_limits
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.requirements.cluster_requests import plan_clusters
from wizard.engine.requirements.context import Context
from wizard.engine.revisions.earlier_rules import earlier_context
from wizard.engine.revisions.positions import (
    SoldParts,
    UnknownHardwareError,
    backup_from_parts,
    cluster_from_parts,
    with_network_from_parts,
)
from wizard.engine.topologies import SPEC_BY_TOPOLOGY
from wizard.engine.violations.capacity import capacity_violations
from wizard.engine.violations.cluster import violations
from wizard.model.inputs.project import Revision
from wizard.model.parts.catalogue import (
    Adapter,
    Array,
    ArrayDrive,
    BootDevice,
    Cable,
    Controller,
    Cpu,
    Drive,
    MemoryModule,
    Part,
    Platform,
    QuorumHost,
    Switch,
)
from wizard.model.parts.configuration import ClusterConfiguration, Configuration, allows_node_count, storage_family
from wizard.model.parts.topology import Topology
from wizard.model.values.rulebook import Rulebook

_KINDS = (Platform, Cpu, MemoryModule, Drive, Controller, BootDevice, Adapter, Array, ArrayDrive, Switch)
"""The kinds of part in the order of the bill."""
_REQUIRED = (Platform, Cpu, MemoryModule, Adapter)
_SEVERAL = (Drive, Adapter, ArrayDrive, Switch)
"""The kinds of which one site can have several lines."""
_PER_SITE = (Platform, Array, ArrayDrive, Switch)


class _Line(NamedTuple):
    """A position: what is left of it, and how many each node or site takes once one has taken any."""

    part: Part
    left: int
    each: int = 0


_Share = tuple[tuple[int, int], ...]
"""The indexes of some lines, each with its count per node or site."""


class _Sites(NamedTuple):
    """Sites with equal workloads, which were given the same cluster."""

    names: list[str]
    context: Context
    backup: BackupPlan | None


def fleet_from_positions(revision: Revision, context: Context) -> Configuration | None:
    """Return the configuration of a sent fleet; None if a part is unknown or no division uses exactly its parts."""
    with suppress(UnknownHardwareError, ValidationError):
        nodes = SoldParts.of("nodes", revision, context.catalogue)
        network = SoldParts.of("network", revision, context.catalogue)
        quorum = SoldParts.of("quorum", revision, context.catalogue)
        backup = SoldParts.of("backup", revision, context.catalogue)
        keys = SoldParts.of("subscriptions", revision, context.catalogue)
        backup_hardware = backup_from_parts(backup, keys, context, is_fleet=True)
        sites = list(_equal_sites(earlier_context(context, revision), resolve_backup(backup_hardware, context)))
        lines = tuple(
            _Line(part, quantity) for part, quantity in (*nodes.parts, *network.parts) if type(part) in _KINDS
        )
        cables = [(part, quantity) for part, quantity in network.parts if isinstance(part, Cable)]
        clusters = _Division(sites, keys, cables, context.rules.whole("revision.trials")).solve(lines)
        if clusters is None:
            return None
        by_name = {}
        for equal_sites, cluster in zip(sites, clusters, strict=True):
            by_name.update(dict.fromkeys(equal_sites.names, cluster))
        ordered = [by_name[site.name].changed(site=site.name) for site in context.answers.sites if site.name in by_name]
        host = quorum.one(QuorumHost)
        cable = quorum.one(Cable) if host else None
        fields = {"clusters": ordered, "backup": backup_hardware, "quorum_host": host, "quorum_cable": cable}
        return Configuration.model_validate(fields)
    return None


def _equal_sites(context: Context, backup: BackupPlan | None) -> Iterator[_Sites]:
    found: dict[object, _Sites] = {}
    for request in plan_clusters(context.answers, context.rules):
        if request.answers.groups:
            if request.workload_key not in found:
                found[request.workload_key] = _Sites(
                    [], request.context_in(context), backup_for(request, backup, context)
                )
            found[request.workload_key].names.append(request.rooms[0].name)
    return iter(found.values())


class _Division:
    """A depth-first search that gives each group of equal sites its share of the lines."""

    def __init__(
        self, sites: Sequence[_Sites], keys: SoldParts, cables: Sequence[tuple[Part, int]], max_trials: int
    ) -> None:
        self._max_trials = max_trials
        self._sites = sites
        self._keys = keys
        self._cables = cables
        self._trials = 0

    def solve(self, lines: tuple[_Line, ...]) -> list[ClusterConfiguration] | None:
        """Return the cluster of each group of sites. Clusters that today's checks reject are the last resort."""
        for is_strict in (True, False):
            self._trials = 0
            chosen = list[ClusterConfiguration]()
            open_choices = [self._choices(self._sites[0], lines, is_strict)] if self._sites else []
            while open_choices and self._trials < self._max_trials:
                del chosen[len(open_choices) - 1 :]
                if (choice := next(open_choices[-1], None)) is None:
                    open_choices.pop()
                    continue
                chosen.append(choice[0])
                if len(chosen) < len(self._sites):
                    open_choices.append(self._choices(self._sites[len(chosen)], choice[1], is_strict))
                elif not any(line.left for line in choice[1]):
                    return chosen
        return None

    def _choices(
        self, sites: _Sites, lines: tuple[_Line, ...], is_strict: bool
    ) -> Iterator[tuple[ClusterConfiguration, tuple[_Line, ...]]]:
        """Yield the clusters that these sites may have been sold, each with the lines that it leaves."""
        is_last = sites is self._sites[-1]
        for share in _node_shares(lines, sites, is_last):
            nodes = share[0][1]
            rest = _after(lines, share, len(sites.names))
            parts = SoldParts(
                [(lines[index].part, _per_site(lines[index].part, count, nodes)) for index, count in share]
            )
            if (self._trials >= self._max_trials) or not _can_be_used_up(rest):
                continue
            for bare in self._clusters(parts, nodes, sites.context, is_strict):
                for switches in _slot_shares(rest, Switch, len(sites.names), is_last, sites.context.rules):
                    switch_parts = [(rest[index].part, count) for index, count in switches]
                    network = SoldParts([*switch_parts, *self._cables])
                    cluster = self._connected(bare, network, sites, is_strict)
                    if cluster is not None:
                        yield cluster, _after(rest, switches, len(sites.names), nodes)

    def _clusters(
        self, parts: SoldParts, nodes: int, context: Context, is_strict: bool
    ) -> Iterator[ClusterConfiguration]:
        for topology in _possible_topologies(parts, nodes, context):
            self._trials += 1
            checkpoint()
            with suppress(UnknownHardwareError, ValidationError):
                cluster = cluster_from_parts(topology, parts, self._keys, context)
                if not is_strict or not any(capacity_violations(resolve_cluster(cluster, context), context)):
                    yield cluster

    def _connected(
        self, bare: ClusterConfiguration, network: SoldParts, sites: _Sites, is_strict: bool
    ) -> ClusterConfiguration | None:
        """Return a cluster with its network, if the cards, the switches and the sold cables make a complete one."""
        self._trials += 1
        try:
            cluster = with_network_from_parts(bare, network, sites.backup, sites.context)
        except ValidationError:
            return None
        resolved = resolve_cluster(cluster, sites.context, sites.backup)
        sold = Counter[str]()
        for part, quantity in self._cables:
            sold[part.id] += quantity
        has_cables = all(cables.count * len(sites.names) <= sold[cables.part.id] for cables in cluster.cables)
        is_complete = len(cluster.groups[0].connections) >= len(resolved.shape.networks)
        has_switches = all(
            need.fabric is not Fabric.PAIR
            or resolved.network.stack_for(need.name)
            or kind.gbps <= sites.context.answers.switch_gbps
            for need, kind in resolved.network.ports
        )
        is_valid = not is_strict or (has_cables and has_switches and not any(violations(resolved, sites.context)))
        return cluster if is_complete and is_valid else None


def _per_site(part: Part, each: int, nodes: int) -> int:
    return each if isinstance(part, _PER_SITE) else each * nodes


def _after(lines: tuple[_Line, ...], share: _Share, sites: int, nodes: int = 0) -> tuple[_Line, ...]:
    """Return the lines after some sites have taken a share; by default its first line gives the number of nodes."""
    left = list(lines)
    for index, count in share:
        line = lines[index]
        taken = sites * _per_site(line.part, count, nodes or share[0][1])
        left[index] = _Line(line.part, line.left - taken, count)
    return tuple(left)


def _can_be_used_up(lines: Sequence[_Line]) -> bool:
    """Return whether the remaining nodes are enough for the lines of which each node takes at most one."""
    nodes = sum(line.left for line in lines if type(line.part) is Platform)
    for kind in (Cpu, MemoryModule, Controller, BootDevice):
        if sum(line.left // line.each if line.each else 1 for line in lines if type(line.part) is kind) > nodes:
            return False
    return True


def _node_shares(lines: tuple[_Line, ...], sites: _Sites, is_last: bool) -> list[_Share]:
    """Return the combinations of node parts that fit together and have the VMs' memory, cheapest first."""
    shares = []
    count = len(sites.names)
    demand = sites.context.demand
    rules = sites.context.rules
    for chassis in _slot_shares(lines, Platform, count, is_last, rules):
        platform = lines[chassis[0][0]].part
        nodes = chassis[0][1]
        assert isinstance(platform, Platform)
        partial_shares = [chassis]
        for kind in _KINDS:
            if kind in (Platform, Switch):
                continue
            takers = count if kind in _PER_SITE else count * nodes
            options = [
                option
                for option in _slot_shares(lines, kind, takers, is_last, rules)
                if _share_fits(lines, option, platform, nodes, demand.memory_bytes)
            ]
            extended = ((*share, *option) for share, option in product(partial_shares, options))
            in_bill_order = [share for share in extended if _follows_bill_order(lines, share)]
            partial_shares = in_bill_order[: rules.whole("revision.trials")]
        shares += partial_shares
    return sorted(shares, key=lambda share: _rank(lines, share))


def _share_fits(lines: Sequence[_Line], share: _Share, platform: Platform, nodes: int, memory_bytes: int) -> bool:
    return all(_part_fits(lines[index].part, count, platform, nodes, memory_bytes) for index, count in share)


def _part_fits(part: Part, count: int, platform: Platform, nodes: int, memory_bytes: int) -> bool:
    """Return whether a platform takes this many of a part. The modules of all nodes must exceed ``memory_bytes``."""
    if isinstance(part, MemoryModule):
        is_enough = nodes * count * part.size > memory_bytes
        return (
            platform.takes_module(part)
            and count <= chassis_limits(platform, platform.sockets).memory_slots
            and is_enough
        )
    if isinstance(part, Cpu):
        return part.family in platform.cpu_families and count <= platform.sockets
    if isinstance(part, Adapter):
        return count <= platform.pcie_slots + platform.ocp_slots
    if isinstance(part, Controller | Array):
        return count == 1
    if isinstance(part, BootDevice):
        return count <= 2
    return True


def _rank(lines: Sequence[_Line], share: _Share) -> tuple[int, int]:
    """Return the sort key of a share: taking more of the next unused lines comes first, then a lower price."""
    nodes = share[0][1]
    cents = 0
    unused_lines = 0
    for index, count in share:
        line = lines[index]
        cents += _per_site(line.part, count, nodes) * line.part.cents
        if not line.each:
            unused_lines += 1
    return -unused_lines, cents


def _follows_bill_order(lines: Sequence[_Line], share: _Share) -> bool:
    """Return whether the lines that a share uses for the first time are the next unused ones."""
    new = [index for index, _ in share if not lines[index].each]
    first = next((index for index, line in enumerate(lines) if not line.each), 0)
    return new == list(range(first, first + len(new)))


def _slot_shares(
    lines: Sequence[_Line], kind: type[Part], takers: int, is_last: bool, rules: Rulebook
) -> Iterator[_Share]:
    """Yield what each of some nodes or sites can take of one kind of part; the last sites take all that is left."""
    open_lines = [index for index, line in enumerate(lines) if type(line.part) is kind and line.left]
    shared = [index for index in open_lines if lines[index].each]
    unused = [index for index in open_lines if not lines[index].each]

    def counts(line: _Line) -> list[int]:
        possible = [line.each] if line.each else range(1, line.left // takers + 1)
        if is_last:
            return [count for count in possible if count * takers == line.left]
        return [count for count in possible if count * takers <= line.left and line.left % count == 0]

    fewest_lines = 1 if kind in _REQUIRED else 0
    most_lines = rules.whole("revision.lines_per_kind") if kind in _SEVERAL else 1
    for size in range(fewest_lines, most_lines + 1):
        if is_last and size != len(open_lines):
            continue
        for new in range(min(size, len(unused)) + 1):
            for indexes in combinations(shared, size - new):
                taken = (*indexes, *unused[:new])
                for chosen in product(*(counts(lines[index]) for index in taken)):
                    yield tuple(zip(taken, chosen, strict=True))


def _possible_topologies(parts: SoldParts, nodes: int, context: Context) -> Iterator[Topology]:
    """Yield the topologies that these parts can form, a mesh before switches, since it is cheaper."""
    controller = parts.one(Controller)
    drives = sum(entry["count"] for entry in parts.all(Drive, nodes))
    families: tuple[str, ...]
    if not drives:
        families = ("external",)
    elif controller and controller["part"].mode == "raid":
        families = ("raid",)
    else:
        families = ("ceph", "zfs")
    if drives and parts.all(Array):
        return
    for family in families:
        for topology in sorted(SPEC_BY_TOPOLOGY, key=lambda topology: topology is not Topology.HCI_CEPH_MESH):
            is_single_disk = drives == 1 and nodes == 1 and not parts.all(BootDevice)
            if topology is Topology.STRETCH_CEPH or (topology is Topology.SINGLE_DISK) != is_single_disk:
                continue
            if storage_family(topology) == family and allows_node_count(topology, nodes):
                allowed = SPEC_BY_TOPOLOGY[topology].node_counts(context)
                if nodes in allowed:
                    yield topology
