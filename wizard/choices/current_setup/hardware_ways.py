"""What each planned cluster keeps of today's hardware: servers and array, one of them, or nothing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final, get_args

from wizard.choices.current_setup.arrays import imported_arrays, is_unedited
from wizard.choices.current_setup.cluster_places import ClusterPlaces
from wizard.inventory.places import MAIN_PLACE, Place
from wizard.model.imported.source_clusters import TARGET_LABELS
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import BACKUP_PART, parts_of
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.parts.configuration import NO_HARDWARE
from wizard.model.parts.servers import Server
from wizard.model.parts.topology import cluster_key
from wizard.model.values.text import Text
from wizard.offer.revision_labels import release_hardware
from wizard.project.stored_hardware import release_parts

WAYS_WITH_REUSED_SERVERS: Final = ("keep", "new-storage")
WAYS_WITH_REUSED_ARRAY: Final = ("keep", "new-servers")


@dataclass(frozen=True, slots=True)
class PlannedCluster:
    """A cluster of the project, with the equipment that it could reuse."""

    place: Place
    label: Text
    servers: tuple[Server, ...]
    arrays: tuple[ExternalStorage, ...]
    """The listed storage systems, or else those that the shared datastores stand for."""
    way: HardwareWay
    is_running: bool = False
    """Whether it already runs Proxmox VE."""
    has_short_array: bool = False
    """Whether keeping its array leaves the customer to expand it; see ``array_outlook.py``."""

    def allows(self, way: HardwareWay) -> bool:
        """Return whether the cluster has the equipment for a way."""
        if way == "keep":
            return bool(self.servers) or self.is_running
        if way == "new-storage":
            return bool(self.servers) and not self.is_running and bool(self.arrays)
        return way == "new" or bool(self.arrays)

    @property
    def ways(self) -> tuple[HardwareWay, ...]:
        """The ways to choose from. New storage for kept servers is one only if there is a reason for it."""
        ways = [way for way in get_args(HardwareWay) if self.allows(way)]
        if self.has_short_array or self.way == "new-storage":
            return tuple(ways)
        return tuple(way for way in ways if way != "new-storage")

    @property
    def name(self) -> str:
        """The name on the command line."""
        return " / ".join(filter(None, self.place)) or "main"

    def title(self, way: HardwareWay) -> Text:
        """Return the name of a way."""
        if way == "keep":
            return Text("Keep servers and array") if self.arrays else Text("Keep servers")
        if way == "new-storage":
            return Text("Keep servers, new storage")
        return Text("New servers, keep the array") if way == "new-servers" else Text("All new")


def planned_clusters(project: Project) -> list[PlannedCluster]:
    """Return the clusters that could reuse something, the main one first; none if the servers run Proxmox VE."""
    existing = project.existing
    if (
        existing.runs_proxmox
        or existing.configuration
        or not (existing.servers or existing.storage or existing.datastores)
    ):
        return []
    places = ClusterPlaces(project)
    standby = [Place(site.name) for site in project.sites if site.role == "standby"]
    # The main cluster comes first.
    used = sorted(map(places.of, project.workload.groups), key=lambda place: place != MAIN_PLACE)
    imported = imported_arrays(project)
    clusters = []
    for place in dict.fromkeys((*used, *standby)):
        servers = tuple(server for server in existing.servers if places.of(server) == place)
        listed = tuple(array for array in existing.storage if places.of(array) == place)
        way: HardwareWay = "new-servers" if any(array.keep for array in listed) else "new"
        if existing.keep_nodes and any(server.reusable for server in servers):
            replaces_array = way == "new" and bool(listed)
            way = "new-storage" if replaces_array else "keep"
        arrays = listed or tuple(array for array in imported if places.of(array) == place)
        label = _label(place, is_standby=place in standby)
        if servers or arrays:
            clusters.append(PlannedCluster(place, label, servers, arrays, way))
    return clusters if project.workload.groups else []


def reusable_clusters(project: Project) -> list[PlannedCluster]:
    """Return the clusters for which the user chooses a way. Servers that run Proxmox VE are kept or not as a whole."""
    existing = project.existing
    is_running = existing.configuration is not None or (existing.runs_proxmox and bool(existing.servers))
    if not is_running or not project.workload.groups:
        return planned_clusters(project)
    # The array of a delivered configuration is part of it, and no card decides on it alone.
    arrays = existing.storage if existing.configuration is None else ()
    way: HardwareWay = "new-servers" if any(array.keep for array in arrays) else "new"
    if existing.keep_nodes:
        way = "keep"
    return [PlannedCluster(MAIN_PLACE, TARGET_LABELS["main"], existing.servers, arrays, way, is_running=True)]


def has_reuse_rows(clusters: Sequence[PlannedCluster]) -> bool:
    """Return whether rows of segments ask what is reused. Several clusters and a running one have tiles instead."""
    return len(clusters) == 1 and not clusters[0].is_running


def _label(place: Place, *, is_standby: bool) -> Text:
    if place == MAIN_PLACE:
        return TARGET_LABELS["main"]
    if is_standby and not place.cluster:
        return TARGET_LABELS["standby"]
    return Text("{place}", place=" / ".join(filter(None, place)))


def with_way(project: Project, place: Place, way: HardwareWay) -> Project:
    """Return the project with a way for one cluster, whose hardware is searched again. That of the others stays."""
    if project.automatic is None:
        project = release_hardware(project)
    else:
        key = cluster_key(place.site or default_site_name(project) or "", place.cluster)
        parts = parts_of(project.configuration or NO_HARDWARE)
        if planned_clusters(project):
            parts = tuple(part for part in parts if part.cluster in (None, key))
        project = release_parts(project, (part for part in parts if part != BACKUP_PART))
    return with_ways(project, {place: way})


def with_ways(project: Project, ways: Mapping[Place, HardwareWay]) -> Project:
    """Return the project with the servers and arrays that these ways keep."""
    existing = project.existing
    places = ClusterPlaces(project)
    clusters = planned_clusters(project)
    if not clusters and MAIN_PLACE in ways:
        return _with_way_of_running_cluster(project, ways[MAIN_PLACE])
    keeping = {
        cluster.place for cluster in clusters if ways.get(cluster.place, cluster.way) in WAYS_WITH_REUSED_SERVERS
    }
    replacing = set()
    if keeping:
        replacing = {cluster.place for cluster in clusters} - keeping
    servers = tuple(
        server.model_copy(update={"reusable": places.of(server) not in replacing}) for server in existing.servers
    )
    imported = imported_arrays(project)
    storage = [array for array in existing.storage if places.of(array) not in ways]
    for cluster in clusters:
        if cluster.place not in ways:
            continue
        way = ways[cluster.place]
        keeps = way in WAYS_WITH_REUSED_ARRAY
        arrays = (array for array in cluster.arrays if way != "new" or not is_unedited(array, imported))
        storage += (array.model_copy(update={"keep": keeps}) for array in arrays)
    changes = {"servers": servers, "storage": tuple(storage), "keep_nodes": bool(keeping), "way": None}
    return project.model_copy(update={"existing": existing.model_copy(update=changes)})


def _with_way_of_running_cluster(project: Project, way: HardwareWay) -> Project:
    existing = project.existing
    answers: dict[str, object] = {"existing.keep_nodes": True if way == "keep" else None, "existing.way": None}
    keeps_array = way in WAYS_WITH_REUSED_ARRAY
    # Between two ways that keep storage, an array that the user has unticked stays so.
    if existing.configuration is None and keeps_array != bool(existing.kept_storage):
        answers |= {f"existing.storage.{row}.keep": keeps_array for row in range(len(existing.storage))}
    return with_answers(project, answers)
