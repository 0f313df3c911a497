"""The site and cluster of the project that each source cluster is planned in."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Literal, NamedTuple

from wizard.model.imported.planned_vms import PlannedVm
from wizard.model.imported.source_clusters import chosen_targets
from wizard.model.inputs.project import Project
from wizard.model.inputs.stored_inventory import ClusterTarget, Location, StoredInventory
from wizard.project.site_layout import site_names


class Place(NamedTuple):
    """A cluster of the project. Without a site it is at the main one, and without a name it is that site's main one."""

    site: str | None = None
    cluster: str | None = None


MAIN_PLACE = Place()


class SourcePlace(NamedTuple):
    """The place of a source cluster under its imported names, which the user may change."""

    site: str | None
    role: Literal["data", "branch", "standby"]
    cluster: str | None = None


def source_places(inventory: StoredInventory, vms: Iterable[PlannedVm]) -> dict[Location, SourcePlace]:
    """Return the place of each source cluster, the main site's first; nothing if they all form one cluster."""
    if inventory.choices.targets:
        return _target_places(inventory)
    sites = separate_sites(vms) if inventory.choices.sites == "separately" else {}
    main = next(iter(sites.values()), None)
    return {location: SourcePlace(site, "data" if site == main else "branch") for location, site in sites.items()}


def separate_sites(vms: Iterable[PlannedVm]) -> dict[Location, str]:
    """Return the site of each source cluster if they are planned separately, the site with the most memory first.

    The source sites are kept; with only one, each cluster becomes a site. VMs without either run at the main site.
    """
    memory = Counter[Location]()
    for vm in vms:
        memory[vm.source.location] += vm.memory
    has_several_sites = len({site for site, _ in memory if site}) > 1
    names = {location: location.site if has_several_sites else location.cluster for location in memory}
    by_name = Counter[str]()
    for location, name in names.items():
        by_name[name] += memory[location]
    if len(by_name.keys() - {""}) < 2:
        return {}
    return {
        location: names[location] for location in sorted(names, key=lambda key: -by_name[names[key]]) if names[location]
    }


def _target_places(inventory: StoredInventory) -> dict[Location, SourcePlace]:
    chosen = chosen_targets(inventory.choices)
    locations = [cluster.location for cluster in inventory.clusters if chosen.get(cluster.location) != "exclude"]
    targets = {location: chosen.get(location, "main") for location in locations}
    if set(targets.values()) <= {"main"}:
        return {}
    main = next((location for location in locations if targets[location] == "main"), locations[0])
    targets[main] = "main"
    has_other_sites = not {"standby", "branch"}.isdisjoint(targets.values())
    main_place = SourcePlace(main.site or (main.cluster or "Site 1" if has_other_sites else None), "data")
    places = {location: main_place for location in locations if targets[location] == "main"}
    places |= _other_sites(targets, main_place)
    branches = {location.site: place for location, place in places.items() if place.site == location.site}
    names = Counter(location.cluster for location in locations)
    for location in (location for location in locations if targets[location] == "own"):
        beside = branches.get(location.site, main_place)
        name = location.cluster if names[location.cluster] == 1 else " ".join(filter(None, location))
        beside = main_place if beside.role == "standby" else beside
        places[location] = beside._replace(cluster=name or location.site or "Cluster 2")
    return places


def _other_sites(targets: Mapping[Location, ClusterTarget], main: SourcePlace) -> dict[Location, SourcePlace]:
    """Return the standby site and the branches, each named after its data centre or else after its cluster."""
    taken = {main.site}

    def free_name(location: Location) -> str:
        candidates = (location.site, location.cluster, " ".join(filter(None, location)), f"Site {len(taken) + 1}")
        name = next(name for name in candidates if name and name not in taken)
        taken.add(name)
        return name

    places: dict[Location, SourcePlace] = {}
    if standby := [location for location, target in targets.items() if target == "standby"]:
        places |= dict.fromkeys(standby, SourcePlace(free_name(standby[0]), "standby"))
    by_site: dict[str | None, SourcePlace] = {}
    for location in (location for location, target in targets.items() if target == "branch"):
        places[location] = by_site.get(location.site) or SourcePlace(free_name(location), "branch")
        by_site[places[location].site] = places[location]
    return places


def current_places(
    project: Project, proposed: Mapping[Location, SourcePlace], vms: Sequence[tuple[Location, Place]]
) -> dict[Location, Place]:
    """Return where most VMs of each source cluster run now: the user may have renamed or removed its place."""
    votes = Counter((proposed[location], place) for location, place in vms if location in proposed)
    site_votes = Counter[tuple[str | None, str | None]]()
    for (source, place), count in votes.items():
        site_votes[source.site, place.site] += count
    sites = {source: site for (source, site), _ in reversed(site_votes.most_common())}
    clusters = {source: place.cluster for (source, place), _ in reversed(votes.most_common()) if source.cluster}
    names = {site.name for site in project.sites}
    places = {}
    for location, source in proposed.items():
        without_vms = source.site if source.site in names else None
        if source.role != "branch":
            without_vms = next(iter(site_names(project, source.role)), None)
        places[location] = Place(sites.get(source.site, without_vms), clusters.get(source, source.cluster))
    return places


def assign_places(
    project: Project, proposed: Mapping[Location, SourcePlace], current: Mapping[SourcePlace, Place]
) -> dict[Location, Place]:
    """Return each source cluster's place in the project. A main or standby site that it already has keeps its name."""
    sites: dict[tuple[str | None, str], str | None] = {
        (source.site, source.role): place.site for source, place in current.items() if source.site
    }
    names = {source.site for source in proposed.values()}
    places = {}
    for location, source in proposed.items():
        site = source.site
        own = site_names(project, source.role) if source.role != "branch" else []
        if own and (source.role == "standby" or own[0] not in names):
            site = own[0]
        cluster = current[source].cluster if source in current else source.cluster
        places[location] = Place(sites.get((source.site, source.role), site), cluster)
    return places
