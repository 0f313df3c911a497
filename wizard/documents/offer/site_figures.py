"""Statements about a design's sites: their separate storage, and the witness between them."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.design_names import cluster_label
from wizard.model.results.pools import describe_room
from wizard.model.values.text import Text


def short_site_name(name: str) -> str:
    """Return a site's name for running text."""
    return truncate_line(name, MAX_NAME_LENGTH // 2)


def short_cluster_name(site: SiteDesign) -> str:
    """Return the name of a fleet's site, or of the rooms that its cluster spans, for running text."""
    return short_site_name(cluster_label(replace(site, count=1)))


def sites_by_capacity(design: Design) -> list[SiteDesign]:
    """Return the active sites of a fleet whose storage is known, smallest first; none unless there are several."""
    if not design.is_fleet:
        return []
    known = (site for site in design.active_sites if site.design.storage.specified)
    return sorted(known, key=lambda site: site.design.storage.usable_bytes)


def describe_site_capacity(design: Design) -> Text | None:
    """Return the usable capacity at the smallest and the largest site of a fleet."""
    sites = sites_by_capacity(design)
    if not sites:
        return None
    smallest = sites[0]
    largest = sites[-1]
    least = describe_room(smallest.design.storage)
    most = describe_room(largest.design.storage)
    is_by_site = not (design.failover_rooms or design.has_further_clusters)
    if str(least) == str(most) and is_by_site:
        return Text("Each site has its own storage, with room for about {room}.", room=most)
    text = Text("Each site has its own storage, from about {least} ({smallest}) to {most} ({largest}).")
    if not is_by_site:
        text = Text("Storage is separate, from about {least} ({smallest}) to {most} ({largest}).")
    return text.filled(
        least=least, smallest=short_cluster_name(smallest), most=most, largest=short_cluster_name(largest)
    )
