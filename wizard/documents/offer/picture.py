"""What the picture on the first page shows: the locations, and the role of each machine there."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from wizard.documents.blocks import Block, Figure
from wizard.documents.drawings.locations import LocationBox, describe_locations, locations_scene
from wizard.documents.drawings.overview import MachineGroup
from wizard.documents.formatting import Formatter
from wizard.documents.locations import location_name
from wizard.documents.offer.site_figures import describe_witness, short_site_name
from wizard.documents.offer.source import DocumentSource
from wizard.model.parts.standby import describe_interval, standby_site_label
from wizard.model.results.backup import BackupDesign
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.location import MAIN_SITE
from wizard.model.values.text import Text

_MAX_SEPARATE_BRANCHES = 2


@dataclass
class _Place:
    """What stands at one location, or at all branches together."""

    title: str
    groups: list[MachineGroup] = field(default_factory=list)
    switches: int = 0
    has_nodes: bool = False


def picture_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the picture, if any machine is known."""
    if boxes := location_boxes(source.offer.design, source.formatter):
        yield Figure(locations_scene(boxes, source.measure), "", describe_locations(boxes))


def location_boxes(design: Design, formatter: Formatter) -> list[LocationBox]:
    """Return the locations with their machines; more than two kinds of branch share a box."""
    builder = _BoxBuilder(design, formatter)
    branches = [cluster for cluster in design.clusters if cluster.role == "branch"]
    merged = branches if len(branches) > _MAX_SEPARATE_BRANCHES else []
    if design.keeps_servers and not design.has_nodes:
        builder.add(None, 1, Text("Your servers"), Text("still in use"), owned=1)
    for cluster in (cluster for cluster in design.clusters if not (merged and cluster.role == "branch")):
        builder.add_cluster(cluster)
    if merged:
        builder.add_branches(merged)
    builder.add_witnesses()
    if design.backup is not None:
        builder.add_backup(design.backup)
    return builder.boxes()


class _BoxBuilder:
    """Collects the groups of machines by location."""

    def __init__(self, design: Design, formatter: Formatter) -> None:
        self._design = design
        self._formatter = formatter
        self._places: dict[str, _Place] = {}
        self._main = next((nodes.site for nodes in design.nodes), None) or MAIN_SITE

    def _place(self, site: str | None, count: int = 1) -> _Place:
        name = site or self._main
        if name not in self._places:
            title = location_name(name, self._formatter, count)
            if self._design.is_standby_site(name):
                title = self._formatter.render(standby_site_label(title))
            self._places[name] = _Place(title)
        return self._places[name]

    def add(
        self, site: str | None, count: int, name: Text, purpose: Text, *, owned: int = 0, main: bool = False
    ) -> None:
        render = self._formatter.render
        self._place(site).groups.append(MachineGroup(count, render(name), render(purpose), main, owned))

    def add_cluster(self, cluster: ClusterDesign) -> None:
        for room in cluster.rooms or (cluster.site,):
            here = [one for one in cluster.nodes if one.role == "compute" and (not cluster.rooms or one.site == room)]
            count = sum(one.count for one in here)
            owned = sum(one.count for one in here if one.owned)
            place = self._place(room, cluster.count)
            place.has_nodes = True
            place.switches = self._count_switches(room, cluster.count)
            name = _cluster_name(cluster, count, owned)
            if cluster.cluster is not None:
                servers = (
                    Text("{n:server|servers}", n=count)
                    if owned < count
                    else Text("{n:existing server|existing servers}", n=count)
                )
                name = Text("{site}: {text}", site=short_site_name(cluster.cluster), text=servers)
            purpose = self._cluster_purpose(cluster)
            self.add(room, count, name, purpose, owned=owned, main=True)
            if (storage := cluster.design.storage).kind == "external":
                name = Text("Your storage system") if storage.existing else Text("Storage system")
                self.add(room, 1, name, Text("mirrored") if cluster.rooms else Text("for your data"))

    def _count_switches(self, site: str | None, branches: int) -> int:
        locations = (one for one in self._design.locations if one.name in (site, None) and one.count == branches)
        return sum(device.count for one in locations for device in one.devices if device.kind == "switch")

    def _cluster_purpose(self, cluster: ClusterDesign) -> Text:
        storage = cluster.design.storage
        standby = self._design.standby
        if cluster.role == "standby" and standby is not None:
            return Text("manual failover; replicated {when}", when=describe_interval(standby))
        if cluster.rooms:
            return Text("one cluster across {n:location|locations}", n=len(cluster.rooms))
        if storage.erasure_profile:
            return Text("Ceph spreads the data over the servers")
        if storage.is_ceph:
            return Text("Ceph keeps {n:copy|copies} of the data", n=storage.copies)
        if storage.kind == "zfs" and storage.copies > 1:
            return Text("ZFS copies the data between the servers")
        return Text("runs your VMs")

    def add_branches(self, branches: Sequence[ClusterDesign]) -> None:
        sites = sum(cluster.count for cluster in branches)
        machines = [(cluster.count * one.count, one.owned) for cluster in branches for one in cluster.nodes]
        count, owned = sum(count for count, _ in machines), sum(count for count, owned in machines if owned)
        place = _Place(self._formatter.render(Text("{n:more site|more sites}", n=sites)))
        self._places |= dict.fromkeys((cluster.site or "" for cluster in branches), place)
        name = Text("{n:Proxmox VE server|Proxmox VE servers}", n=count)
        self.add(branches[0].site, count, name, Text("each site runs on its own"), owned=owned, main=True)

    def add_witnesses(self) -> None:
        design = self._design
        machines = Counter[str | None]()
        for nodes in (nodes for nodes in design.nodes if nodes.role in ("qdevice", "tie-breaker")):
            machines[nodes.site] += nodes.count
        for site, count in machines.items():
            self.add(site, count, Text("Witness"), describe_witness(design))
        needs_vote = any(one.design.quorum.qdevice and not one.design.quorum.tie_breaker for one in design.clusters)
        if needs_vote and not any(nodes.role == "qdevice" for nodes in design.nodes):
            site = next((place.name for place in design.locations if place.role == "witness"), None)
            self.add(site, 1, Text("Witness"), Text("on an existing system"), owned=1)

    def add_backup(self, backup: BackupDesign) -> None:
        machines = Counter[str | None]()
        for nodes in (nodes for nodes in self._design.nodes if nodes.role == "backup"):
            machines[nodes.site] += nodes.count
        when = Text("every day")
        if backup.interval_minutes is not None:
            when = Text("every {interval:minutes}", interval=backup.interval_minutes)
        for number, (site, count) in enumerate(machines.items()):
            name = Text("Second backup") if number else Text("Backup")
            purpose = Text("{when}, also to tape", when=when) if backup.tape and not number else when
            self.add(site, count, name, Text("copied {when}", when=when) if number else purpose)
        if backup.offsite_copy is not None and backup.offsite_copy.mode in ("hosted", "object"):
            self._places[""] = _Place(self._formatter.render(Text("Provider")))
            render = self._formatter.render
            copy = MachineGroup(1, render(Text("Second backup")), render(Text("copied {when}", when=when)))
            self._places[""].groups.append(copy)

    def boxes(self) -> list[LocationBox]:
        places = list({id(place): place for place in self._places.values()}.values())
        is_untitled = list(self._places) == [MAIN_SITE]
        return [
            LocationBox("" if is_untitled else place.title, tuple(place.groups), self._network_texts(place))
            for place in places
        ]

    def _network_texts(self, place: _Place) -> tuple[str, ...]:
        texts: tuple[Text, ...] = (Text("Your network"),)
        if place.switches:
            new = Text("{n:new switch|new switches}", n=place.switches)
            texts = (Text("{switches}, connected to your network", switches=new), new)
        return tuple(map(self._formatter.render, texts)) if place.has_nodes or len(place.groups) > 1 else ()


def _cluster_name(cluster: ClusterDesign, count: int, owned: int) -> Text:
    if 0 < owned < count:
        return Text("Proxmox VE on {owned} existing and {n:new server|new servers}", owned=owned, n=count - owned)
    if owned:
        return Text("Proxmox VE on {n:existing server|existing servers}", n=count)
    if count == 1 or cluster.rooms:
        return Text("{n:Proxmox VE server|Proxmox VE servers}", n=count)
    return Text("Proxmox VE cluster of {n:server|servers}", n=count)
