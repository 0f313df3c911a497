"""What a site's ``count``, ``ha`` and further clusters mean for its VMs and servers."""

from __future__ import annotations

from operator import attrgetter

from wizard.model.inputs.project import FurtherCluster, Project
from wizard.model.inputs.workload import GuestGroup


def with_site_settings_in_groups(project: Project) -> Project:
    """Return a project whose groups have the HA setting of their site, and the VMs of all identical branches."""
    project = with_main_clusters(project)
    sites = {site.name: site for site in project.sites if site.count > 1 or site.ha is not None}
    if not sites:
        return project
    default_site = default_site_name(project) or ""

    def apply(group: GuestGroup) -> GuestGroup:
        if (site := sites.get(default_site if group.site is None else group.site)) is None:
            return group
        ha = site.ha and group.migratable if group.ha is None else group.ha
        return group.model_copy(update={"count": group.count * site.count, "ha": ha})

    workload = project.workload.model_copy(update={"groups": tuple(map(apply, project.workload.groups))})
    return project.model_copy(update={"workload": workload})


def default_site_name(project: Project) -> str | None:
    """Return the site of the VMs and servers that name none."""
    hosts = [site for site in project.sites if site.role != "witness"] or project.sites
    return min(hosts, key=lambda site: (site.role != "data", site.role == "standby")).name if hosts else None


def branch_count(project: Project, site: str | None) -> int:
    """Return the number of identical branches that a site's name stands for."""
    return next((candidate.count for candidate in project.sites if candidate.name == site), 1)


def with_main_clusters(project: Project) -> Project:
    """Return a project in which each site with VMs has a main cluster: the first, if all its VMs name one."""
    groups = project.workload.groups
    if not any(map(attrgetter("cluster"), groups)):
        return project
    default_site = default_site_name(project)
    mains: dict[str | None, str | None] = {}
    for group in sorted(groups, key=lambda group: group.cluster is not None):
        mains.setdefault(group.site or default_site, group.cluster)
    if not any(mains.values()):
        return project
    renamed = tuple(
        group.model_copy(update={"cluster": None}) if group.cluster == mains[group.site or default_site] else group
        for group in groups
    )
    return project.model_copy(update={"workload": project.workload.model_copy(update={"groups": renamed})})


def further_clusters(project: Project) -> tuple[FurtherCluster, ...]:
    """Return the further clusters that have VMs or given servers, each with its settings and the name of its site."""
    default_site = default_site_name(project) or ""
    groups = with_main_clusters(project).workload.groups
    places = [(group.site or default_site, group.cluster) for group in groups if group.cluster]
    for hardware in filter(None, (project.configuration, project.existing.configuration)):
        places += [(cluster.site or default_site, cluster.name) for cluster in hardware.clusters if cluster.name]
    settings = {(cluster.site or default_site, cluster.name): cluster for cluster in project.clusters}
    return tuple(
        settings.get((site, name), FurtherCluster(name=name)).model_copy(update={"site": site})
        for site, name in dict.fromkeys(places)
    )


def with_cluster_settings(project: Project, site: str | None, name: str) -> tuple[Project, int]:
    """Return the project with an entry in ``clusters`` for a further cluster, and the index of that entry."""
    default_site = default_site_name(project)
    for row, cluster in enumerate(project.clusters):
        if (cluster.site or default_site, cluster.name) == (site or default_site, name):
            return project, row
    clusters = (*project.clusters, FurtherCluster(name=name, site=site or None))
    return project.model_copy(update={"clusters": clusters}), len(project.clusters)
