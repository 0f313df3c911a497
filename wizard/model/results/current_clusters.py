"""The clusters that the customer runs today, and which of them a design merges, leaves out or gives up."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from wizard.model.imported.source_clusters import is_recovery, source_clusters, summarise_groups
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name
from wizard.model.inputs.stored_inventory import ClusterTarget, SourceCluster
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import abbreviate_names, join_with_and
from wizard.model.parts.servers import Placed, Server, server_model
from wizard.model.results.design import Design
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class CurrentCluster:
    """A cluster as it runs today. Nothing that is decided about the offer changes it, apart from ``target``."""

    site: str
    name: str
    servers: tuple[Server, ...]
    """Empty if its hosts are not known."""
    groups: tuple[GuestGroup, ...]
    """Its VMs, averaged."""
    count: int = 1
    """Number of identical branches."""
    target: ClusterTarget = "main"
    is_recovery: bool = False

    @property
    def label(self) -> str:
        return self.name or self.site

    @property
    def cores(self) -> int:
        """The cores of its hosts, at all identical branches."""
        return self.count * sum(server.count * server.cores for server in self.servers)


def current_clusters(project: Project) -> tuple[CurrentCluster, ...]:
    """Return today's clusters, the main one first: those of the import, or else those that the project describes."""
    sources = source_clusters(project.inventory) if project.inventory and project.uses_inventory else ()
    return _imported_clusters(sources, project.existing.servers) if sources else _typed_clusters(project)


def _imported_clusters(sources: Sequence[SourceCluster], servers: Sequence[Server]) -> tuple[CurrentCluster, ...]:
    """Return the source clusters with their hosts as the user has edited them. Further hosts join the main one."""
    left = list(servers)
    clusters = []
    for source in sources:
        own = source.servers
        if source.target != "exclude":
            own = tuple(server for imported in own for server in _take(imported, left))
        recovers = is_recovery(source)
        clusters.append(CurrentCluster(source.site, source.cluster, own, source.groups, 1, source.target, recovers))
    if left:
        clusters[0] = replace(clusters[0], servers=(*clusters[0].servers, *left))
    return tuple(clusters)


def _take(imported: Server, servers: list[Server]) -> Iterator[Server]:
    """Remove as many servers of an imported model from the list as were imported, and yield them."""
    wanted = imported.count
    alike = [server for server in servers if server_model(server) == server_model(imported)]
    for server in sorted(alike, key=lambda server: server.year != imported.year):
        if taken := min(wanted, server.count):
            rest = [server.model_copy(update={"count": server.count - taken})] if taken < server.count else []
            index = servers.index(server)
            servers[index : index + 1] = rest
            wanted -= taken
            yield server.model_copy(update={"count": taken, "load": imported.load or server.load})


def _typed_clusters(project: Project) -> tuple[CurrentCluster, ...]:
    """Return a cluster for each site, and for each further cluster that already has servers."""
    main = default_site_name(project) or ""
    equipped = {(server.site or main, server.cluster) for server in project.existing.servers}

    def place(item: Placed) -> tuple[str, str]:
        site = item.site or main
        return site, (item.cluster or "") if (site, item.cluster) in equipped else ""

    servers: dict[tuple[str, str], list[Server]] = {(main, ""): []}
    groups: dict[tuple[str, str], list[GuestGroup]] = {}
    for server in project.existing.servers:
        servers.setdefault(place(server), []).append(server)
    for group in project.workload.groups:
        groups.setdefault(place(group), []).append(group)
    roles = {site.name: site.role for site in project.sites}
    clusters = []
    for site, name in (key for key in servers | groups if servers.get(key) or groups.get(key)):
        target: ClusterTarget = "branch"
        if name:
            target = "own"
        elif site == main:
            target = "main"
        hosts = tuple(servers.get((site, name), ()))
        vms = summarise_groups(groups.get((site, name), ()))
        if roles.get(site) != "witness":
            recovers = roles.get(site) == "standby"
            clusters.append(CurrentCluster(site, name, hosts, vms, branch_count(project, site), target, recovers))
    return tuple(clusters)


class PlanChanges(NamedTuple):
    """What a design changes about today's clusters and sites."""

    merged: tuple[tuple[str, ...], ...]
    """The names of the clusters that become one."""
    given_up: tuple[str, ...]
    """The sites at which nothing runs any more."""
    left_out: tuple[str, ...]
    """The clusters that stay on today's platform."""
    loses_recovery: bool

    def describe(self) -> Iterator[Text]:
        """Yield a sentence for each change."""
        for names in self.merged:
            listed = join_with_and([Text("{name}", name=name) for name in names])
            yield Text("The clusters {names} become one.", names=listed)
        if self.given_up:
            text = (
                Text("The site {names} is given up.")
                if len(self.given_up) == 1
                else Text("The sites {names} are given up.")
            )
            yield text.filled(names=abbreviate_names(self.given_up))
        if self.loses_recovery:
            yield Text("Today’s disaster recovery is not replaced.")
        if self.left_out:
            yield Text("Not part of this offer: {names}.", names=abbreviate_names(self.left_out))


def plan_changes(clusters: Sequence[CurrentCluster], design: Design) -> PlanChanges:
    """Return how a design differs from today's clusters."""
    planned = [cluster for cluster in clusters if cluster.target != "exclude"]
    if not design.has_nodes:
        return PlanChanges((), (), (), loses_recovery=False)
    has_failover = design.standby is not None or design.recovery.site_loss_survived
    given_up = _given_up_sites(planned, design, has_failover=has_failover)
    together: dict[tuple[str, str], list[str]] = {}
    for cluster in planned:
        if cluster.target != "own" and cluster.groups:
            branch = cluster.site if cluster.target == "branch" else ""
            labels = together.setdefault((cluster.target, branch), [])
            if label := _distinct_label(cluster, clusters):
                labels.append(label)
    merged = tuple(tuple(labels) for labels in together.values() if len(labels) > 1)
    excluded = [cluster for cluster in clusters if cluster.target == "exclude" and cluster.groups]
    return PlanChanges(
        merged,
        given_up,
        tuple(_distinct_label(cluster, clusters) or "–" for cluster in excluded),
        loses_recovery=not has_failover and any(cluster.is_recovery for cluster in clusters),
    )


def _distinct_label(cluster: CurrentCluster, clusters: Sequence[CurrentCluster]) -> str:
    is_unique = sum(other.label == cluster.label for other in clusters) == 1
    return cluster.label if is_unique else " / ".join(filter(None, (cluster.site, cluster.name)))


def _given_up_sites(clusters: Sequence[CurrentCluster], design: Design, *, has_failover: bool) -> tuple[str, ...]:
    """Return as many sites as the design has fewer than today. It may have other names for those that remain."""
    counts = {cluster.site: cluster.count for cluster in clusters if cluster.site}
    main = next((cluster.site for cluster in clusters if cluster.target == "main"), "")
    remaining = {room for cluster in design.clusters for room in cluster.rooms or (cluster.site,)}
    lacking = sum(counts.values()) - design.active_site_count - bool(design.standby_nodes)
    kept = {cluster.site for cluster in clusters if cluster.target in ("branch", "standby")}
    recovery = {cluster.site for cluster in clusters if cluster.is_recovery and not has_failover}
    candidates = [site for site in counts if site != main and site not in remaining]
    candidates.sort(key=lambda site: (site not in recovery, site in kept))
    return tuple(site for number, site in enumerate(candidates) if number < lacking or site in recovery)
