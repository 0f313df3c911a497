"""Reads the places of the picture, with their machines and cables, out of a design."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace

from wizard.documents.drawings.system import words
from wizard.documents.drawings.system.parts import LAN, OTHER_LAN, Cable, Detail, Machine, Place, Store
from wizard.documents.formatting import Formatter
from wizard.documents.locations import location_name
from wizard.model.results.cabling import CableRun
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.text import Text

_STORAGE_ENDS = ("array", "pool")
_PROVIDER = ""
"""The location of a backup provider, which is none of the design's."""


def design_places(
    design: Design, formatter: Formatter, detail: Detail, only: Container[int] | None = None
) -> list[Place]:
    """Return the places of a design with every machine and cable; ``only`` has the numbers of the clusters to show."""
    builder = _PlaceBuilder(design, formatter, detail)
    for number, cluster in enumerate(design.clusters, start=1):
        if only is None or number in only:
            builder.add_cluster(number, cluster)
    builder.add_shared_machines()
    if detail != "full":
        builder.add_foreign_machines()
    return builder.connected_places()


class _PlaceBuilder:
    """Collects the machines by place, and then their cables."""

    def __init__(self, design: Design, formatter: Formatter, detail: Detail) -> None:
        self._design = design
        self._formatter = formatter
        self._detail = detail
        self._main = next((nodes.site for nodes in design.nodes), None) or MAIN_SITE
        self._places: list[Place] = []
        self._rooms: dict[int, int] = {}
        """The number of a place's room in its cluster, by the index of the place."""
        self._cabled: list[tuple[str, Design]] = [("", design)] if design.per_site else []

    def add_cluster(self, number: int, cluster: ClusterDesign) -> None:
        prefix = f"{number}:" if self._design.per_site else ""
        self._cabled.append((prefix, cluster.design))
        nodes = list(self._nodes(cluster, prefix))
        store = self._store(number, cluster, prefix)
        for room_number, room in enumerate(cluster.rooms or (cluster.site,), start=1):
            machines = tuple(machine for site, machine in nodes if not cluster.rooms or site == room)
            location = room or self._main
            title = words.place_title(self._design, cluster, location, self._formatter)
            place = Place(location, title, f"{prefix}site-{room_number}", machines, store=store, prefix=prefix)
            self._rooms[len(self._places)] = room_number
            self._places.append(replace(place, is_branch=cluster.role == "branch", count=cluster.count))
        for witness in (nodes for nodes in cluster.nodes if nodes.role == "tie-breaker"):
            contents = self._contents(words.machine_contents(witness, self._design, self._detail))
            self._add(witness.site, Machine((f"{prefix}tie-breaker",), "tie-breaker", None, contents), prefix)

    def _nodes(self, cluster: ClusterDesign, prefix: str) -> Iterator[tuple[str | None, Machine]]:
        node_sets = [nodes for nodes in cluster.design.nodes if nodes.role == "compute"]
        is_alone = sum(nodes.count for nodes in node_sets) == 1
        number = 0
        for nodes in node_sets:
            contents = self._contents(words.machine_contents(nodes, self._design, self._detail))
            drives = sum(drives.count for drives in nodes.drives if drives.use != "boot")
            for _ in range(nodes.count):
                number += 1
                shown_number = None if is_alone else number
                key = f"{prefix}node-{number}"
                yield nodes.site, Machine((key,), "compute", shown_number, contents, drives, nodes.owned)

    def _store(self, number: int, cluster: ClusterDesign, prefix: str) -> Store:
        runs = (*cluster.design.cabling, *cluster.design.assumed_cabling)
        key = ""
        if cluster.design.storage.kind == "external":
            key = prefix + ("pool" if any(run.end.device == "pool" for run in runs) else "array")
        return Store(number, key, self._contents(words.storage_texts(self._design, cluster, self._detail)))

    def add_shared_machines(self) -> None:
        design = self._design
        for host in (nodes for nodes in design.nodes if nodes.role == "qdevice"):
            contents = self._contents(words.machine_contents(host, design, self._detail))
            self._add(host.site, Machine(("qdevice",), "qdevice", None, contents, is_owned=host.owned))
        servers = [nodes for nodes in design.nodes if nodes.role == "backup"]
        for number, server in enumerate(servers, start=1):
            contents = self._contents(words.backup_contents(design, server, self._detail))
            machine = Machine(("backup",), "backup", None, contents, is_owned=server.owned, count=server.count)
            if len(servers) > 1:
                machine = replace(machine, keys=(f"backup-{number}",), number=number)
            self._add(server.site, machine)

    def add_foreign_machines(self) -> None:
        """Add what the design relies on, but does not describe."""
        design = self._design
        if design.keeps_servers and not design.has_nodes:
            contents = self._contents([Text("still in use")])
            self._add(None, Machine((), "existing", None, contents, is_owned=True))
        quorums = (cluster.design.quorum for cluster in design.clusters)
        needs_vote = any(quorum.qdevice and not quorum.tie_breaker for quorum in quorums)
        if needs_vote and not any(nodes.role == "qdevice" for nodes in design.nodes):
            site = next((location.name for location in design.locations if location.role == "witness"), None)
            contents = self._contents([Text("on an existing system")])
            self._add(site, Machine(("qdevice",), "qdevice", None, contents, is_owned=True))
        copy = design.backup.offsite_copy if design.backup else None
        if copy is not None and copy.mode in ("hosted", "object"):
            machine = Machine((), "copy", None, self._contents([words.copy_interval(design)]))
            self._places.append(Place(_PROVIDER, self._formatter.render(Text("Provider")), machines=(machine,)))

    def _contents(self, texts: Sequence[Text]) -> tuple[str, ...]:
        return tuple(map(self._formatter.render, texts))

    def _add(self, site: str | None, machine: Machine, prefix: str = "") -> None:
        """Add a machine to the first place at its location."""
        location = site or self._main
        for index, place in enumerate(self._places):
            if place.location == location:
                self._places[index] = replace(place, machines=(*place.machines, machine))
                return
        title = location_name(location, self._formatter)
        self._places.append(Place(location, title, machines=(machine,), prefix=prefix))

    def connected_places(self) -> list[Place]:
        """Return the places, each with the cables that start at its machines and switches."""
        homes = self._machine_homes()
        cables: list[list[Cable]] = [[] for _ in self._places]
        switches: list[dict[str, None]] = [{} for _ in self._places]
        for prefix, design in self._cabled:
            # A switch belongs to the place of its machines, so these come first.
            runs = (*design.cabling, *design.assumed_cabling)
            for run in sorted(runs, key=lambda run: _device_key(run.start.device, prefix) not in homes):
                start = _device_key(run.start.device, prefix)
                if start not in homes:
                    continue
                index = homes[start]
                end = self._end_key(run, prefix, index)
                if _is_switch(run.end.device):
                    homes.setdefault(end, index)
                    switches[homes[end]][end] = None
                if homes.get(end, index) != index:
                    end = ""
                cables[index].append(Cable(f"{prefix}cable-{run.number}", run.network, run.gbps, (start, end)))
        return [
            replace(place, cables=tuple(place_cables), switches=tuple(place_switches))
            for place, place_cables, place_switches in zip(self._places, cables, switches, strict=True)
        ]

    def _machine_homes(self) -> dict[str, int]:
        """Return the index of each machine's place, by the machine's key."""
        homes = {}
        for index, place in enumerate(self._places):
            for machine in place.machines:
                for key in machine.keys:
                    homes[key] = index
        return homes

    def _end_key(self, run: CableRun, prefix: str, index: int) -> str:
        """Return the key of a cable's far end. Only the drill shows each existing switch and controller."""
        device = run.end.device
        side = ((run.end.path or 1) - 1) % 2 + 1
        room = self._rooms.get(index)
        if device == LAN:
            if room is None:
                return "" if self._detail == "full" else OTHER_LAN
            # Each room has its own pair of switches.
            suffix = f"/{2 * (room - 1) + side}" if self._detail == "full" else ""
            return f"{self._places[index].prefix}{LAN}{suffix}"
        if device in _STORAGE_ENDS and self._detail == "full":
            return f"{prefix}{device}/{side}"
        if device == "site":
            return f"{prefix}site-link"
        return _device_key(device, prefix)


def _device_key(device: str, prefix: str) -> str:
    """Return the drill's key of a device of the cabling plan. All clusters share backup servers and QDevice."""
    if device.startswith("backup"):
        return device
    if device.startswith("qdevice"):
        return "qdevice"
    return prefix + ("tie-breaker" if device.startswith("tie-breaker") else device)


def _is_switch(device: str) -> bool:
    is_machine = device.startswith(("node-", "backup", "qdevice", "tie-breaker"))
    return not is_machine and device not in (LAN, "site", *_STORAGE_ENDS)
