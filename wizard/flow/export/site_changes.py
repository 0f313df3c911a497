"""Which sites and clusters a revision adds or removes, in the customer's terms. The items have the amounts."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from wizard.flow.project.site_layout import site_names
from wizard.model.inputs.project import Project
from wizard.model.labels.names import abbreviate_names, site_label
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.sales.offer import OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text


class OfferedSites(NamedTuple):
    """The clusters of one revision, by their role."""

    main: ClusterConfiguration
    standby: ClusterConfiguration | None
    branches: dict[str, int]
    """The number of identical branches, by their name."""
    further_clusters: dict[str, int]

    @classmethod
    def of(cls, project: Project, hardware: Configuration | None) -> OfferedSites | None:
        """Return the clusters of a project's hardware; None if it has none, or an early release did not store it."""
        if hardware is None or not hardware.clusters:
            return None
        main = hardware.cluster_at(project.main_cluster) or hardware.clusters[0]
        counts = {site.name: site.count for site in project.sites}
        standby_sites = site_names(project, "standby")
        standby = None
        branches = {}
        further_clusters = {}
        for cluster in hardware.clusters:
            if cluster is main:
                continue
            site = cluster.site or ""
            if cluster.name:
                further_clusters[cluster.key or ""] = counts.get(site, 1)
            elif site in standby_sites:
                standby = cluster
            else:
                branches[site] = counts.get(site, 1)
        return cls(main, standby, branches, further_clusters)


def site_changes(sent: OfferedSites, offered: OfferedSites) -> Iterator[OfferChange]:
    """Yield a row for each kind of site that has changed."""
    effects = {
        Text("Sites of the cluster"): _describe_stretching(sent.main, offered.main),
        Text("Standby site"): _describe_standby(sent.standby, offered.standby),
        Text("Branches"): _describe_number(sent.branches, offered.branches),
        Text("Further clusters"): _describe_number(sent.further_clusters, offered.further_clusters),
    }
    for title, effect in effects.items():
        if effect is not None:
            yield OfferChange(title, effect, ZERO)


def _describe_stretching(old: ClusterConfiguration, new: ClusterConfiguration) -> Text | None:
    if old.rooms == new.rooms:
        return None
    text = Text("{now:node|nodes} at {sites:site|sites} instead of {was:node|nodes} at {before:site|sites}")
    return text.filled(now=new.nodes, sites=new.rooms, was=old.nodes, before=old.rooms)


def _describe_standby(old: ClusterConfiguration | None, new: ClusterConfiguration | None) -> Text | None:
    if new is None:
        return None if old is None else Text("no longer included")
    if old is None:
        return Text("added, with {n:node|nodes} and {method}", n=new.nodes, method=_describe_method(new))
    if _describe_method(old) == _describe_method(new):
        return None
    return Text("{now} instead of {was}", now=_describe_method(new), was=_describe_method(old))


def _describe_method(standby: ClusterConfiguration) -> Text:
    if standby.replication is None or standby.replication.method == "backup-sync":
        return Text("recovery from backups")
    return Text("ZFS replication") if standby.replication.method == "zsync" else Text("Ceph mirroring")


def _describe_number(old: dict[str, int], new: dict[str, int]) -> Text | None:
    was = sum(old.values())
    now = sum(new.values())
    if was == now:
        return None
    if not now:
        return Text("no longer included")
    names = abbreviate_names([site_label(name, count) for name, count in new.items()], list(new.values()))
    if not was:
        return Text("added: {names}", names=names)
    return Text("{now} instead of {was}: {names}", now=now, was=was, names=names)
