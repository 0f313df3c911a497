"""Check that a project can be sized, and that the catalogue can meet its pins."""

from __future__ import annotations

from datetime import date

from wizard.engine.part_search.pin_validation import validate_pins
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.held_subscriptions import describe_implausible_due_date
from wizard.model.inputs.pins import CLUSTER_PINS, HARDWARE_PINS
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.inputs.site_settings import further_clusters
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.configuration import MAX_CLUSTERS
from wizard.model.parts.topology import cluster_key
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def validate_project(project: Project, on: date) -> None:
    """Raise InputFault if the project cannot be sized."""
    if not project.can_be_sized:
        raise InputFault(Text("workload.groups: there are no VMs to size"))
    _validate_due_dates(project, on)
    _validate_part_names(project)
    _validate_further_clusters(project)
    roles = [site.role for site in project.sites]
    if roles.count("standby") > 1:
        raise InputFault(Text("sites: only one site can be the standby site"))
    if "standby" in roles and "data" not in roles:
        raise InputFault(Text("sites: a standby site needs a data site to stand in for"))
    witnesses = {site.name for site in project.sites if site.role == "witness"}
    if not witnesses:
        return
    for number, group in enumerate(project.workload.groups):
        if group.site in witnesses:
            raise InputFault(
                Text(
                    "{place}: a witness site only provides a vote; no VMs run there",
                    place=f"workload.groups.{number}.site",
                )
            )


def _validate_due_dates(project: Project, on: date) -> None:
    """Refuse a date in the far future. One in the far past may be that of a project which has rested for long."""
    for number, row in enumerate(project.existing.subscriptions):
        if row.due is not None and row.due > on and (reason := describe_implausible_due_date(row.due, on)):
            raise InputFault(Text("{place}: {reason}", place=f"existing.subscriptions.{number}.due", reason=reason))


def _validate_further_clusters(project: Project) -> None:
    roles = {site.name: site.role for site in project.sites}
    further = further_clusters(project)
    main_clusters = sum(site.role != "witness" for site in project.sites) or 1
    if main_clusters + len(further) > MAX_CLUSTERS:
        text = Text("workload.groups: the project has {n:cluster|clusters}; at most {limit:number} can be sized")
        raise InputFault(text.filled(n=main_clusters + len(further), limit=MAX_CLUSTERS))
    for cluster in further:
        key = cluster_key(cluster.site or "", cluster.name)
        if roles.get(cluster.site or "") == "standby":
            text = Text("workload.groups: “{name}” cannot be a further cluster, because a standby site has only one")
            raise InputFault(text.filled(name=key))
        if key in roles or key == project.main_cluster:
            text = Text("workload.groups: “{name}” already names a site or the main cluster", name=key)
            raise InputFault(text)


def _validate_part_names(project: Project) -> None:
    further = (cluster_key(cluster.site or "", cluster.name) for cluster in further_clusters(project))
    sites = {None, project.main_cluster, *(site.name for site in project.sites), *further}
    for number, name in enumerate(project.automatic or ()):
        site = DesignPart.named(name).cluster
        if site not in sites:
            text = Text("{place}: “{name}” is not one of the sites with servers")
            raise InputFault(text.filled(place=f"automatic.{number}", name=site))


def with_possible_pins(project: Project, catalogue: Catalogue) -> Project:
    """Return the project to search for. Stored hardware stays valid when its pinned parts leave the catalogue."""
    try:
        for path, pins in project.pins_by_path.items():
            validate_pins(pins, catalogue, path)
    except InputFault:
        if project.configuration is None and revision_with_same_hardware(project) is None:
            raise
        return _without_part_pins(project)
    return project


def _without_part_pins(project: Project) -> Project:
    """Return the project in which only the topology, the node count and the replicas stay pinned."""
    kept = ("topology", "nodes_per_site", "copies")
    released = dict.fromkeys(name for name in (*HARDWARE_PINS, "vendor") if name not in kept)
    for_nodes = dict.fromkeys(name for name in released if name in CLUSTER_PINS)
    sites = tuple(
        site.model_copy(update={"preferences": site.preferences.changed(**for_nodes)}) for site in project.sites
    )
    clusters = tuple(
        cluster.model_copy(update={"preferences": cluster.preferences.changed(**for_nodes)})
        for cluster in project.clusters
    )
    preferences = project.preferences.changed(**released)
    return project.model_copy(update={"preferences": preferences, "sites": sites, "clusters": clusters})
