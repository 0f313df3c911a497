"""Edit a project's answers: by dotted path, and by renaming or removing sites throughout the project."""

from __future__ import annotations

from pydantic import BaseModel

from wizard.model.inputs.answers import get_answer as get_answer
from wizard.model.inputs.answers import is_answered as is_answered
from wizard.model.inputs.answers import validated_copy as validated_copy
from wizard.model.inputs.answers import with_answer as with_answer
from wizard.model.inputs.project import Project, SiteLink
from wizard.model.inputs.site_settings import default_site_name
from wizard.model.sales.selling_price import with_renamed_location
from wizard.project.stored_hardware import without_part_marks, without_stored_hardware
from wizard.project.stored_names import rename_stored_hardware, renamed_part_marks


def rename_site(project: Project, row: int, name: str) -> Project:
    """Return the project with a site renamed, including all references to it."""
    old = project.sites[row].name
    site = validated_copy(project.sites[row], name=name)

    def renamed(end: str) -> str:
        return name if end == old else end

    project = rename_stored_hardware(project, lambda kind, stored: renamed(stored) if kind == "site" else stored)
    return validated_copy(
        _reassign_equipment(project, {old}, name),
        offer=with_renamed_location(project.offer, old, name),
        sites=(*project.sites[:row], site, *project.sites[row + 1 :]),
        site_links=tuple(
            validated_copy(link, between=(renamed(link.between[0]), renamed(link.between[1])))
            if old in link.between
            else link
            for link in project.site_links
        ),
        workload=validated_copy(
            project.workload,
            groups=tuple(
                validated_copy(group, site=name) if group.site == old else group for group in project.workload.groups
            ),
        ),
    )


def remove_sites(project: Project, rows: set[int]) -> Project:
    """Return the project without the given sites, their links and their clusters; their guests lose their site."""
    removed = {project.sites[row].name for row in rows}
    if len(removed) == len(project.sites) and _has_further_hardware(project):  # the clusters stay without a name
        main = project.main_site
        project = rename_stored_hardware(project, lambda kind, name: "" if (kind, name) == ("site", main) else name)
    project = _without_clusters_at(project, removed)
    hand_changes = tuple(change for change in project.hand_changes if change.site not in removed)
    groups = tuple(
        validated_copy(group, site=None) if group.site in removed else group for group in project.workload.groups
    )
    return validated_copy(
        _reassign_equipment(project, removed, None),
        sites=tuple(site for site in project.sites if site.name not in removed),
        site_links=tuple(link for link in project.site_links if not removed.intersection(link.between)),
        workload=validated_copy(project.workload, groups=groups),
        hand_changes=hand_changes,
    )


def _without_clusters_at(project: Project, sites: set[str]) -> Project:
    """Return the project whose stored hardware has no cluster at these sites; the last one is no fleet."""
    hardware = project.configuration
    if hardware is None or sites.isdisjoint(cluster.site or "" for cluster in hardware.clusters):
        return project
    clusters = tuple(cluster for cluster in hardware.clusters if cluster.site not in sites)
    if not clusters:
        return without_stored_hardware(project)
    project = without_part_marks(project, {cluster.key for cluster in hardware.clusters if cluster.site in sites})
    if len(clusters) == 1:
        clusters = (clusters[0].unplaced(),)
        project = project.model_copy(update=renamed_part_marks(project, lambda _: None))
    return validated_copy(project, configuration=hardware.changed(clusters=clusters))


def _has_further_hardware(project: Project) -> bool:
    return project.configuration is not None and any(cluster.name for cluster in project.configuration.clusters)


def with_hardware_at_named_site(project: Project) -> Project:
    """Return the project in which several clusters that were stored without any site stand at its first one."""
    stored = [project.configuration, project.existing.configuration]
    stored += [option.configuration for option in project.options]
    stored += [design.configuration for design in project.unnamed_designs]
    clusters = (cluster for hardware in stored if hardware for cluster in hardware.clusters)
    if not project.sites or all(cluster.site != "" for cluster in clusters):
        return project
    main = default_site_name(project) or ""
    return rename_stored_hardware(project, lambda kind, name: main if (kind, name) == ("site", "") else name)


def _reassign_equipment(project: Project, sites: set[str], new_site: str | None) -> Project:
    """Return the project with the servers, storage and cluster settings of some sites at another one."""

    def moved(owner: BaseModel, *names: str) -> dict[str, object]:
        lists = {name: getattr(owner, name) for name in names}
        return {
            name: tuple(validated_copy(item, site=new_site) if item.site in sites else item for item in items)
            for name, items in lists.items()
            if any(item.site in sites for item in items)
        }

    changes = moved(project, "clusters")
    if equipment := moved(project.existing, "servers", "datastores", "storage"):
        changes["existing"] = validated_copy(project.existing, **equipment)
    return project.model_copy(update=changes) if changes else project


def propose_site_link(project: Project) -> SiteLink | None:
    """Return a link between the first two sites that are not linked yet."""
    linked = {frozenset(link.between) for link in project.site_links}
    names = [site.name for site in project.sites]
    for index, first in enumerate(names):
        for second in names[index + 1 :]:
            if frozenset((first, second)) not in linked:
                return SiteLink(between=(first, second))
    return None
