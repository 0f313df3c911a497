"""The short names of sites and clusters, for running text."""

from __future__ import annotations

from dataclasses import replace

from wizard.documents.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.results.design import SiteDesign
from wizard.model.results.design_names import cluster_label


def short_site_name(name: str) -> str:
    """Return a site's name for running text."""
    return truncate_line(name, MAX_NAME_LENGTH // 2)


def short_cluster_name(site: SiteDesign) -> str:
    """Return the name of a fleet's site, or of the rooms that its cluster spans, for running text."""
    return short_site_name(cluster_label(replace(site, count=1)))
