"""Which processors, servers and drives a list shows before anything is searched, and in which order."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from typing import Final

from wizard.engine.compute.chassis import find_bay_shortage, occupied_bays
from wizard.engine.hardware_changes.change import changed_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.model.parts.catalogue import Catalogue, Cpu, Drive, Part, Platform
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.server_options import is_option_for
from wizard.model.values.faults import InputFault

_LARGER_SIZES: Final = 2
_SERVERS: Final = 7
"""Further servers fill the list up to this length, which is about that of the processors."""
_BACKUP_SIZES: Final = 3


@dataclass(frozen=True)
class PartList:
    """The parts of one kind for a cluster. Nothing is evaluated or priced here, so that a list opens at once.

    For the same reason, the seller's own servers and processors are not built on trial: there may be a hundred. They
    are listed unless bays or sockets rule them out, and the row's price names any other obstacle.
    """

    parts: Sequence[Part]
    edit: ClusterEdit | None
    """None if there is no design."""
    catalogue: Catalogue
    manufacturer: str | None

    def ranked(self) -> list[Part]:
        """Return all parts: the chosen manufacturer's first, then the seller's own, each in the catalogue's order."""
        return sorted(self.parts, key=self._rank)

    def shortlist(self, offered_id: str | None) -> list[Part]:
        """Return the offered part, the seller's own, and a few that a customer is likely to ask about.

        Without a design, return all parts.
        """
        nodes = None if self.edit is None else self.edit.nodes
        if nodes is None or nodes.chassis is None:
            return self.ranked()
        known = {part.id: part for part in (*(component.part for component in nodes.components()), *self.parts)}
        offered = known.get(offered_id or "")
        listed: Sequence[Part]
        if isinstance(offered, Cpu):
            listed = self._processors(offered, nodes, nodes.chassis.part)
        elif isinstance(offered, Drive):
            listed = self._drives(offered, nodes.chassis.part)
        elif isinstance(offered, Platform):
            listed = self._servers(offered, nodes)
        else:
            return self.ranked()
        return self._ranked_once(listed)

    def backup_shortlist(self, offered_id: str | None, hardware: Configuration) -> list[Part]:
        """Return the offered backup server, the seller's own, the cheapest of a few sizes, and the nodes' model."""
        servers = [server for server in self._preferred_first(Platform) if "backup" in server.roles]
        proposed = [server for server in servers if server.is_proposed_for(self.manufacturer)]
        own = [server for server in servers if self.catalogue.is_listed_by_vendor(server)]
        made_for_backups = [
            server for server in proposed if server.is_made_for_backups and self._is_sellers_make(server)
        ]
        sizes = _first_of_each(made_for_backups, lambda server: server.bay_count)
        examples = [server for server in sizes if not self.catalogue.is_listed_by_vendor(server)]
        node_model = None if self.edit is None else self.edit.values.get("platform")
        like_nodes = [server for server in servers if server.id == node_model]
        listed: list[Part] = [*own, *examples[:_BACKUP_SIZES], *like_nodes]
        known = {**hardware.parts(), **{part.id: part for part in self.parts}}
        if offered_id in known:
            listed.insert(0, known[offered_id])
        return self._ranked_once(listed)

    def _ranked_once(self, parts: Iterable[Part]) -> list[Part]:
        unique = {part.id: part for part in parts}
        return sorted(unique.values(), key=self._rank)

    def _rank(self, part: Part) -> tuple[bool, bool]:
        return not self._suits_manufacturer(part), not self.catalogue.is_listed_by_vendor(part)

    def _suits_manufacturer(self, part: Part) -> bool:
        if self.manufacturer is None:
            return True
        if isinstance(part, Platform):
            return part.is_made_by(self.manufacturer)
        return part.server_maker.casefold() in ("", self.manufacturer.casefold())

    def _is_sellers_make(self, server: Platform) -> bool:
        """Return whether an example server is generic, or of a make that the seller lists or has chosen."""
        own = [part for part in self.catalogue.platforms if self.catalogue.is_listed_by_vendor(part)]
        if not (own and server.makers):
            return True
        makers = {maker for part in own for maker in part.makers} | {self.manufacturer or ""}
        return any(map(server.is_made_by, makers))

    def _nodes_with(self, pin: str, part: Part) -> NodeGroup | None:
        assert self.edit is not None
        try:
            return changed_cluster(self.edit, pin, part.id).nodes
        except InputFault:
            return None

    def _first_possible[PartT: Part](self, pin: str, parts: Iterable[PartT], count: int = 1) -> list[PartT]:
        possible = (part for part in parts if self._is_possible(pin, part))
        return list(islice(possible, count))

    def _is_possible(self, pin: str, part: Part) -> bool:
        if isinstance(part, Cpu) and not any(_takes_processor(server, part) for server in self._node_servers):
            return False
        if isinstance(part, Cpu) and self.catalogue.is_listed_by_vendor(part):
            return True
        return self._nodes_with(pin, part) is not None

    @cached_property
    def _node_servers(self) -> list[Platform]:
        """The present server, and those that may replace it for the sake of a processor."""
        assert self.edit is not None
        chassis = self.edit.nodes.chassis
        assert chassis is not None
        if self.edit.context.answers.pins.platform is not None:
            return [chassis.part]
        proposed = (server for server in self.catalogue.platforms if server.is_proposed_for(self.manufacturer))
        return [chassis.part, *(server for server in proposed if _has_bays_for(server, self.edit.nodes))]

    def _preferred_first[PartT: Part](self, kind: type[PartT]) -> list[PartT]:
        parts = (part for part in self.parts if isinstance(part, kind))
        return sorted(parts, key=lambda part: (self._rank(part), part.cents))

    def _nearest_sizes[PartT: Part](
        self, pin: str, parts: Sequence[PartT], size_of: Callable[[PartT], int], size: int
    ) -> tuple[list[PartT], list[PartT]]:
        """Return the next smaller part and the next larger ones; example parts only where the seller has none."""
        sizes = _first_of_each(parts, size_of)
        smaller = [part for part in sizes if size_of(part) < size]
        larger = [part for part in sizes if size_of(part) > size]
        smaller.sort(key=lambda part: (self._rank(part), -size_of(part)))
        larger.sort(key=lambda part: (self._rank(part), size_of(part)))
        return self._first_possible(pin, smaller), self._first_possible(pin, larger, _LARGER_SIZES)

    def _processors(self, offered: Cpu, nodes: NodeGroup, server: Platform) -> list[Cpu]:
        """Return the seller's own, then a smaller one, the fastest of this size, larger ones and another make's."""
        processors = self._preferred_first(Cpu)
        sockets = nodes.sockets or 1
        fitting = [cpu for cpu in processors if _takes_processor(server, cpu) and cpu.maximum_sockets >= sockets]
        smaller, larger = self._nearest_sizes("cpu", fitting, lambda cpu: cpu.cores, offered.cores)
        if not larger:  # They then need another server.
            same_make = [cpu for cpu in processors if cpu.vendor == offered.vendor]
            _, larger = self._nearest_sizes("cpu", same_make, lambda cpu: cpu.cores, offered.cores)
        same_size = [cpu for cpu in fitting if cpu.cores == offered.cores]
        faster = [cpu for cpu in same_size if cpu.base_ghz > offered.base_ghz]
        fastest = self._first_possible("cpu", sorted(faster, key=lambda cpu: -cpu.base_ghz))
        # Efficiency cores do not count in full, so such a processor is no equivalent.
        others = [cpu for cpu in processors if cpu.vendor != offered.vendor and cpu.core_share == 1]
        other_sizes = _first_of_each(others, lambda cpu: cpu.cores)
        other_sizes.sort(key=lambda cpu: (cpu.cores < offered.cores, abs(cpu.cores - offered.cores)))
        other_make = self._first_possible("cpu", other_sizes, _LARGER_SIZES)
        own = [cpu for cpu in processors if self.catalogue.is_listed_by_vendor(cpu) and self._is_possible("cpu", cpu)]
        own.sort(key=lambda cpu: (cpu.vendor != offered.vendor, cpu.vendor, cpu.cores))
        return [*own, *smaller, offered, *fastest, *larger, *other_make]

    def _drives(self, offered: Drive, server: Platform) -> list[Drive]:
        """Return a smaller one, larger ones, one with more endurance, and the nearest size of the other flash type."""
        drives = [drive for drive in self._preferred_first(Drive) if is_option_for(drive, server)]
        same_type = [drive for drive in drives if drive.kind == offered.kind]
        endurance = offered.dwpd or 0
        alike = [drive for drive in same_type if (drive.dwpd or 0) == endurance]
        alike += [drive for drive in same_type if self.catalogue.is_listed_by_vendor(drive)]
        alike.sort(key=self._rank)
        smaller, larger = self._nearest_sizes("drive", alike, lambda drive: drive.bytes, offered.bytes)
        own = [drive for drive in alike if drive.bytes == offered.bytes and self.catalogue.is_listed_by_vendor(drive)]
        by_distance = sorted(drives, key=lambda drive: (self._rank(drive), abs(drive.bytes - offered.bytes)))
        more_durable = [drive for drive in by_distance if drive.kind == offered.kind and (drive.dwpd or 0) > endurance]
        other_type = [drive for drive in by_distance if drive.kind not in (offered.kind, "hdd")]
        variants = [*self._first_possible("drive", more_durable), *self._first_possible("drive", other_type)]
        return [*smaller, offered, *own[:1], *larger, *variants]

    def _servers(self, offered: Platform, nodes: NodeGroup) -> list[Platform]:
        """Return the seller's own, then the cheapest of several manufacturers with as many cores and as much memory."""
        servers = [server for server in self._preferred_first(Platform) if _has_bays_for(server, nodes)]
        own = []
        others = []
        for server in servers:
            if server.id == offered.id:
                continue
            if self.catalogue.is_listed_by_vendor(server):
                own.append(server)
            elif server.is_node and self._is_sellers_make(server):
                others.append(server)
        further: list[Platform] = []
        cents = {}
        for server in others:
            if 1 + len(own) + len(further) >= _SERVERS:
                break
            is_preferred = server.is_made_by(self.manufacturer or "")
            is_new_make = all(server.makers != other.makers for other in (*own, *further))
            if not (is_preferred or is_new_make):
                continue
            built = self._nodes_with("platform", server)
            if built is not None and built.cores >= nodes.cores and built.memory_bytes >= nodes.memory_bytes:
                further.append(server)
                cents[server.id] = sum(component.count * component.part.cents for component in built.components())
        further.sort(key=lambda server: cents[server.id])
        return [offered, *own, *further]


def _has_bays_for(server: Platform, nodes: NodeGroup) -> bool:
    return find_bay_shortage(server, occupied_bays(nodes)) is None


def _takes_processor(server: Platform, cpu: Cpu) -> bool:
    return cpu.family in server.cpu_families and is_option_for(cpu, server)


def _first_of_each[PartT: Part](parts: Iterable[PartT], key: Callable[[PartT], object]) -> list[PartT]:
    first: dict[object, PartT] = {}
    for part in parts:
        first.setdefault(key(part), part)
    return list(first.values())
