"""The plan for today's clusters: where the VMs of each one go, and when its hosts were bought."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from wizard.choices.current_setup.arrays import imported_arrays, is_unedited
from wizard.choices.current_setup.choices import (
    has_measured_estate,
    with_basis,
    with_proposals_accepted,
    with_stopped_vms_as_disks,
)
from wizard.choices.current_setup.hardware_ways import planned_clusters, with_ways
from wizard.choices.current_setup.way_proposals import propose_ways
from wizard.inventory.locations import as_excluded
from wizard.inventory.places import MAIN_PLACE, Place
from wizard.inventory.regrouping import planned_places, with_choices, with_inventory
from wizard.model.imported.source_clusters import chosen_targets, propose_targets, source_clusters, vm_count
from wizard.model.imported.vm_proposals import is_plan_open
from wizard.model.inputs.answers import validated_copy, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.inputs.stored_inventory import ClusterTarget, HardwareWay, Location, StoredInventory, TargetChoice
from wizard.model.parts.servers import server_model
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text


def current_targets(inventory: StoredInventory) -> dict[Location, ClusterTarget]:
    """Return the target that each source cluster has now, whether or not the user chose it."""
    return {cluster.location: cluster.target for cluster in source_clusters(inventory)}


def with_proposed_targets(project: Project, language: Language, *, leaves_replicas_out: bool = True) -> Project:
    """Return the project with the proposed target for each source cluster that has none."""
    inventory = project.inventory or StoredInventory()
    proposed = {proposal.cluster.location: proposal.target for proposal in propose_targets(inventory)}
    if not proposed or inventory.choices.sites is not None:
        return project
    return with_targets(
        project, proposed | chosen_targets(inventory.choices), language, leaves_replicas_out=leaves_replicas_out
    )


def with_proposed_ways(project: Project, size: SizeFunction, on: date) -> Project:
    """Return the project in which each planned cluster keeps the hardware that is proposed for it."""
    ways = {place: proposal.way for place, proposal in propose_ways(project, size, on).items()}
    return with_ways(project, ways) if ways else project


def with_first_plan(project: Project, before: Project, language: Language, size: SizeFunction, on: date) -> Project:
    """Return a project after its first import with the proposed plan, where the user had not decided before."""
    if before.uses_inventory or before.revisions or before.has_fixed_servers:
        return project
    if not before.workload.groups and has_measured_estate(project):
        project = with_basis(with_stopped_vms_as_disks(project, language), language, "measured")
    if len(before.sites) < 2:
        project = with_proposed_targets(project, language, leaves_replicas_out=False)
    existing = before.existing
    is_decided = existing.storage or existing.keep_nodes or before.pinned
    return project if is_decided else with_proposed_ways(project, size, on)


def with_targets(
    project: Project, changed: Mapping[Location, ClusterTarget], language: Language, *, leaves_replicas_out: bool = True
) -> Project:
    """Return the project with other targets for some source clusters. Each takes its way along to a new place.

    A standby site gets its own replicas, so choosing that target leaves today's out, if ``leaves_replicas_out``.

    Raises
    ------
    InputFault
        If no VMs remain for the main cluster.
    """
    inventory = project.inventory or StoredInventory()
    targets = current_targets(inventory) | dict(changed)
    if not any(targets[cluster.location] == "main" and vm_count(cluster) for cluster in source_clusters(inventory)):
        raise InputFault(Text("At least one cluster with VMs must go to the main cluster."))
    ways = {cluster.place: cluster.way for cluster in planned_clusters(project)}
    is_reusing = any(way != "new" for way in ways.values())
    sources = _places_by_source(project) if is_reusing else {}
    choices = _as_choices(targets)
    standby = (cluster for cluster in source_clusters(inventory) if changed.get(cluster.location) == "standby")
    if leaves_replicas_out and inventory.choices.replicas is None and any(cluster.replicas for cluster in standby):
        choices["replicas"] = "exclude"
    planned = with_choices(_without_imported_arrays(project), language, **choices)
    if not is_reusing:
        return planned
    carried = {}
    for source, place in _places_by_source(planned).items():
        earlier_place = sources.get(source, place)
        carried[place] = ways.get(earlier_place, "new")
    new_ways: dict[Place, HardwareWay] = {}
    for cluster in planned_clusters(planned):
        wanted = ways.get(cluster.place) or carried.get(cluster.place, "new")
        new_ways[cluster.place] = wanted if cluster.allows(wanted) else "new"
    return with_ways(planned, new_ways)


def _as_choices(targets: Mapping[Location, ClusterTarget]) -> dict[str, object]:
    return {
        "sites": None,
        "excluded": as_excluded(location for location, target in targets.items() if target == "exclude"),
        "targets": tuple(
            TargetChoice(site=location.site, cluster=location.cluster, target=target)
            for location, target in targets.items()
            if target != "exclude"
        ),
    }


def _places_by_source(project: Project) -> dict[Location, Place]:
    """Return the place of each planned source cluster, in which the main site has no name."""
    main = default_site_name(project)
    places = planned_places(project)
    targets = current_targets(project.inventory or StoredInventory())
    planned = {location: places.get(location, MAIN_PLACE) for location in targets if targets[location] != "exclude"}
    return {location: place._replace(site=None) if place.site == main else place for location, place in planned.items()}


def _without_imported_arrays(project: Project) -> Project:
    """Remove the arrays that follow from the datastores, unless the user has edited them."""
    imported = imported_arrays(project)
    storage = tuple(array for array in project.existing.storage if not is_unedited(array, imported))
    return project.model_copy(update={"existing": project.existing.model_copy(update={"storage": storage})})


def with_purchase_year(project: Project, source: Location | None, year: int | None, language: Language) -> Project:
    """Return the project with the year of the imported hosts of one source cluster, or of all."""
    inventory = project.inventory or StoredInventory()
    has_stored_hosts = any(host_group.location == source for host_group in inventory.hosts)
    if project.existing.runs_proxmox and not has_stored_hosts:
        project = _with_dated_nodes(project, inventory, year)
    hosts = []
    for host_group in inventory.hosts:
        if source in (None, host_group.location):
            server = validated_copy(host_group.server, year=year)
            host_group = host_group.model_copy(update={"server": server})
        hosts.append(host_group)
    return with_inventory(project, inventory.model_copy(update={"hosts": tuple(hosts)}), language)


def _with_dated_nodes(project: Project, inventory: StoredInventory, year: int | None) -> Project:
    """Date the nodes of Proxmox VE. Later files are merged into them by name, so the inventory has no copy."""
    stored = {server_model(host_group.server) for host_group in inventory.hosts}
    servers = tuple(
        server if server_model(server) in stored else validated_copy(server, year=year)
        for server in project.existing.servers
    )
    return with_answers(project, {"existing.servers": servers})


def with_proposals_followed(project: Project, before: Project, size: SizeFunction, on: date) -> Project:
    """Return a changed project in which the clusters that had their proposed way have the one proposed now."""
    if project.revisions or project.has_fixed_servers:
        return project
    earlier = propose_ways(before, size, on)
    following = {cluster.place for cluster in planned_clusters(before) if cluster.way == earlier[cluster.place].way}
    proposals = propose_ways(project, size, on) if following else {}
    ways: dict[Place, HardwareWay] = {}
    for cluster in planned_clusters(project):
        if cluster.place in following and proposals[cluster.place].way != cluster.way:
            ways[cluster.place] = proposals[cluster.place].way
    return with_ways(project, ways) if ways else project


def with_open_proposals_accepted(project: Project, language: Language) -> Project:
    """Return the project with all of them accepted."""
    planned = with_proposed_targets(project, language) if is_plan_open(project) else project
    return with_proposals_accepted(planned, language)


def without_plan(project: Project) -> Project:
    """Return the project without the hardware that it keeps of an import, which another import is to replace."""
    project = _without_imported_arrays(project)
    has_hosts = project.inventory is not None and bool(project.inventory.hosts) and not project.existing.runs_proxmox
    return with_answers(project, {"existing.keep_nodes": None, "existing.way": None}) if has_hosts else project
