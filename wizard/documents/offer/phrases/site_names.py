"""The short names of sites and clusters, for running text."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.labels.site_phrases import at_site, is_default_site_name
from wizard.model.results.design import SiteDesign
from wizard.model.results.design_names import cluster_label
from wizard.model.values.text import Text


def short_site_name(name: str) -> str:
    """Return a site's name for running text."""
    return truncate_line(name, MAX_NAME_LENGTH // 2)


def short_cluster_name(site: SiteDesign) -> str:
    """Return the name of a fleet's site, or of the rooms that its cluster spans, for running text."""
    return truncate_cluster_label(replace(site, count=1), MAX_NAME_LENGTH // 2)


def at_any_cluster(sites: Sequence[SiteDesign]) -> Text:
    """Return “at” with any of some clusters. Beyond two, the others are counted with every branch."""
    first, *others = sites
    place = at_site(short_cluster_name(first))
    if not others:
        return place
    if len(others) == 1:
        name = short_cluster_name(others[0])
        has_own_names = not any(map(is_default_site_name, (short_cluster_name(first), name)))
        return Text("{others} or {last}", others=place, last=name if has_own_names else at_site(name))
    count = sum(site.count for site in others)
    if any(site.cluster or site.design.rooms for site in others):
        return Text("{site} or in one of {n:other cluster|other clusters}", site=place, n=count)
    return Text("{site} or one of {n:other site|other sites}", site=place, n=count)


def truncate_cluster_label(site: SiteDesign, length: int) -> str:
    """Shorten a label at its site's name, since only the cluster's name tells the clusters of one site apart."""
    label = cluster_label(site)
    ending = f" / {site.cluster}"
    if len(label) <= length or not label.endswith(ending):
        return truncate_line(label, length)
    cluster = truncate_line(ending, length // 2)
    return f"{truncate_line(label.removesuffix(ending), length - len(cluster) - 1)} {cluster}"
