"""Which processors, servers and drives a list shows before anything is searched, and in which order."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Final

from wizard.engine.hardware_changes.change import changed_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.model.parts.catalogue import Catalogue, Cpu, Drive, Part, Platform
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.server_options import is_option_for
from wizard.model.values.faults import InputFault

_LARGER_SIZES: Final = 2
_SERVERS: Final = 7
"""The list of servers is as long as that of the processors."""


@dataclass(frozen=True, slots=True)
class PartList:
    """The parts of one kind for a cluster. Nothing is evaluated or priced here, so that a list opens at once."""

    parts: Sequence[Part]
    edit: ClusterEdit | None
    """None if there is no design."""
    catalogue: Catalogue
    manufacturer: str | None

    def ranked(self) -> list[Part]:
        """Return all parts: the chosen manufacturer's first, then the seller's own, each in the catalogue's order."""
        return sorted(self.parts, key=self._rank)

    def shortlist(self, offered_id: str | None) -> list[Part]:
        """Return the offered part and the few that a customer is likely to ask about; all parts without a design."""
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
        unique = {part.id: part for part in listed}
        return sorted(unique.values(), key=self._rank)

    def _rank(self, part: Part) -> tuple[bool, bool]:
        return not self._suits_manufacturer(part), not self.catalogue.is_listed_by_vendor(part)

    def _suits_manufacturer(self, part: Part) -> bool:
        if self.manufacturer is None:
            return True
        if isinstance(part, Platform):
            return part.is_made_by(self.manufacturer)
        return part.server_maker.casefold() in ("", self.manufacturer.casefold())

    def _nodes_with(self, pin: str, part: Part) -> NodeGroup | None:
        assert self.edit is not None
        try:
            return changed_cluster(self.edit, pin, part.id).nodes
        except InputFault:
            return None

    def _first_possible[PartT: Part](self, pin: str, parts: Iterable[PartT], count: int = 1) -> list[PartT]:
        possible = (part for part in parts if self._nodes_with(pin, part) is not None)
        return list(islice(possible, count))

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
        """Return a smaller one, the fastest of this size, larger ones, and those of another make."""
        processors = self._preferred_first(Cpu)
        sockets = nodes.sockets or 1
        fitting = [
            cpu
            for cpu in processors
            if cpu.family in server.cpu_families and cpu.maximum_sockets >= sockets and is_option_for(cpu, server)
        ]
        smaller, larger = self._nearest_sizes("cpu", fitting, lambda cpu: cpu.cores, offered.cores)
        if not larger:  # They then need another server.
            same_make = [cpu for cpu in processors if cpu.vendor == offered.vendor]
            _, larger = self._nearest_sizes("cpu", same_make, lambda cpu: cpu.cores, offered.cores)
        same_size = [cpu for cpu in fitting if cpu.cores == offered.cores]
        own = [cpu for cpu in same_size if self.catalogue.is_listed_by_vendor(cpu)]
        faster = [cpu for cpu in same_size if cpu.base_ghz > offered.base_ghz]
        fastest = self._first_possible("cpu", sorted(faster, key=lambda cpu: -cpu.base_ghz))
        # Efficiency cores do not count in full, so such a processor is no equivalent.
        others = [cpu for cpu in processors if cpu.vendor != offered.vendor and cpu.core_share == 1]
        other_sizes = _first_of_each(others, lambda cpu: cpu.cores)
        other_sizes.sort(key=lambda cpu: (cpu.cores < offered.cores, abs(cpu.cores - offered.cores)))
        other_make = self._first_possible("cpu", other_sizes, _LARGER_SIZES)
        return [*smaller, offered, *own[:1], *fastest, *larger, *other_make]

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
        """Return the cheapest servers that take as many cores and as much memory, of several manufacturers."""
        servers = [server for server in self._preferred_first(Platform) if "compute" in server.roles]
        listed = [offered]
        cents = {offered.id: 0}
        for server in servers:
            if len(listed) == _SERVERS:
                break
            is_preferred = self.catalogue.is_listed_by_vendor(server) or server.is_made_by(self.manufacturer or "")
            is_new_make = all(server.makers != other.makers for other in listed[1:])
            if server.id == offered.id or not (is_preferred or is_new_make):
                continue
            built = self._nodes_with("platform", server)
            if built is not None and built.cores >= nodes.cores and built.memory_bytes >= nodes.memory_bytes:
                listed.append(server)
                cents[server.id] = sum(component.count * component.part.cents for component in built.components())
        return sorted(listed, key=lambda server: cents[server.id])


def _first_of_each[PartT: Part](parts: Iterable[PartT], key: Callable[[PartT], object]) -> list[PartT]:
    first: dict[object, PartT] = {}
    for part in parts:
        first.setdefault(key(part), part)
    return list(first.values())
