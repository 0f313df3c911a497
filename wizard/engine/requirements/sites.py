"""The roles of a project's sites."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from fractions import Fraction
from typing import Any

from wizard.engine.requirements.answers import Answers, first_data_site
from wizard.engine.requirements.guests import summarise_guests
from wizard.model.inputs.project import Availability, Project, Site
from wizard.model.inputs.workload import GuestGroup
from wizard.model.parts.topology import ROOM_COUNTS, Topology
from wizard.model.values.rulebook import Rulebook


def resolve_sites(project: Project) -> dict[str, Any]:
    """Return the answers about sites. Guests without a site count at the first data site."""
    sites = tuple(site for site in project.sites if site.role != "witness")
    if not sites:
        sites = (Site(name="", role="data"),)
    occupied = {sites[0].name}
    if len(sites) > 1:
        sites = tuple(sorted(sites, key=lambda site: site.role == "standby"))  # the standby site last
        default_site = first_data_site(sites).name
        occupied = {default_site if group.site is None else group.site for group in project.workload.groups}
        if len(occupied) == 1:
            sites = tuple(sorted(sites, key=lambda site: site.name not in occupied))  # the site with guests first
    with_guests = [site for site in sites if site.name in occupied]
    return {
        "sites": sites,
        "occupied": sum(site.count for site in with_guests) or 1,
        "main_site": first_data_site(with_guests or sites),
        "standby": _standby_site(sites, occupied, project.availability or Availability()),
        "witnesses": tuple(site for site in project.sites if site.role == "witness"),
        "links": project.site_links,
    }


def _standby_site(sites: tuple[Site, ...], occupied: set[str], availability: Availability) -> Site | None:
    """Return the declared standby site, or else an empty data site if the only one with guests needs a standby."""
    for site in sites:
        if site.role == "standby":
            return site
    data_sites = [site for site in sites if site.role == "data"]
    empty = [site for site in data_sites if site.name not in occupied]
    has_targets = availability.site_rpo_minutes is not None or availability.site_rto_minutes is not None
    is_needed = availability.survive_site_loss or has_targets
    occupied_count = len(data_sites) - len(empty)
    if is_needed and empty and occupied_count == 1:
        return empty[0]
    return None


def stated_rpo(sites: Iterable[Site], shared: Fraction | None) -> Fraction | None:
    """Return the strictest specified RPO of the sites of one cluster; ``shared`` applies to those without their own."""
    limits = [shared if site.rpo_minutes is None else site.rpo_minutes for site in sites]
    if not limits:
        return shared
    return min((limit for limit in limits if limit is not None), default=None)


def overall_topology(answers: Answers) -> Topology | None:
    """Return the pinned topology, or a fleet if the project needs further clusters beside the pinned one."""
    pinned = answers.pins.topology
    if pinned is None:
        return None
    if pinned is Topology.STRETCH_CEPH:
        has_other_clusters = len(joinable_rooms(answers)) == ROOM_COUNTS[pinned]
        return Topology.FLEET if has_other_clusters else pinned
    if answers.needs_further_clusters:
        return Topology.FLEET
    if answers.occupied == 1 and answers.standby is None:
        return pinned
    may_span_all_sites = answers.survive_site_loss and all(site.role == "data" for site in answers.sites)
    return pinned if may_span_all_sites else Topology.FLEET


def joinable_rooms(answers: Answers) -> tuple[str, ...]:
    """Return the data sites that one cluster of a fleet could span, beside its other clusters."""
    rooms = tuple(site.name for site in answers.sites if site.role == "data")
    has_guests = answers.main_site.role == "data"
    has_other_clusters = len(rooms) < len(answers.sites) or answers.needs_further_clusters
    if has_guests and has_other_clusters and len(rooms) in ROOM_COUNTS.values():
        return rooms
    return ()


def with_joined_rooms(answers: Answers, rooms: tuple[str, ...]) -> Answers:
    """Return the answers for a fleet in which one cluster spans these rooms, so that none is another's standby."""
    if not rooms:
        return answers
    standby = answers.standby
    if standby is not None and standby.name in rooms:
        standby = None
    return replace(answers, rooms=rooms, standby=standby)


def without_branches(answers: Answers, rules: Rulebook) -> Answers:
    """Return the answers that the project would have without its branches."""
    names = {site.name for site in answers.branches}
    groups = tuple(group for group in answers.groups if group.site not in names)
    sites = tuple(site for site in answers.sites if site.name not in names)
    occupied = len({answers.headquarters.name if group.site is None else group.site for group in groups})
    further = tuple(cluster for cluster in answers.further_clusters if cluster.site not in names)
    smaller = replace(answers.with_groups(groups, rules), sites=sites, occupied=occupied, further_clusters=further)
    return smaller.without_unused_ha()


def has_mutual_standby(answers: Answers) -> bool:
    """Return whether several data sites with guests have to stand in for each other."""
    has_targets = answers.site_rpo_minutes is not None or answers.site_rto_minutes is not None
    is_required = (answers.survive_site_loss or has_targets) and not answers.rooms
    if not is_required or answers.standby is not None:
        return False
    roles = [site.role for site in answers.sites]
    return roles.count("data") > 1


def takeover_sites(answers: Answers) -> set[str]:
    """Return the names of the sites that start the guests of a lost one."""
    if has_mutual_standby(answers):
        return {site.name for site in answers.sites if site.role == "data"}
    return set() if answers.standby is None else {answers.standby.name}


def groups_by_site(answers: Answers) -> dict[str, tuple[GuestGroup, ...]]:
    """Return the groups that normally run at each site. Those of joined rooms are listed under the first."""
    listed_under = {site.name: site.name for site in answers.sites}
    for room in answers.rooms:
        listed_under[room] = answers.rooms[0]
    by_site: dict[str, list[GuestGroup]] = {name: [] for name in listed_under.values()}
    headquarters = listed_under[answers.headquarters.name]
    for group in answers.groups:
        site = headquarters if group.site is None else listed_under.get(group.site, headquarters)
        by_site[site].append(group)
    return {name: tuple(groups) for name, groups in by_site.items()}


def replicated_guests(answers: Answers) -> dict[str, tuple[GuestGroup, ...]]:
    """Return the groups that another site takes over, for each site that has any."""
    standby = None if answers.standby is None else answers.standby.name
    by_site = {}
    for site, groups in groups_by_site(answers).items():
        replicated = tuple(group for group in groups if group.standby)
        if replicated and site != standby:
            by_site[site] = replicated
    return by_site


def with_restorable_guests(answers: Answers) -> Answers:
    """Return the answers for a site that takes over by restoring, which it cannot do for guests without a backup."""
    if not answers.guests.without_backup or all(group.backup or not group.standby for group in answers.groups):
        return answers
    groups = tuple(group if group.backup else group.model_copy(update={"standby": False}) for group in answers.groups)
    return replace(answers, guests=summarise_guests(groups))
