"""The columns that say where existing equipment stands, and which cluster may reuse it."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name, further_clusters
from wizard.model.parts.servers import Placed
from wizard.model.values.text import Text
from wizard.project.site_layout import site_names
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextCodec


def main_site_label(project: Project) -> str:
    """Return where a row without a site is: the only data site, by its name."""
    data_sites = site_names(project, "data")
    return data_sites[0] if len(data_sites) == 1 else tr("main site")


def _site_options(project: Project) -> list[CellOption]:
    return [(None, default_site_name(project) or ""), *((site.name, site.name) for site in project.sites)]


def _cluster_options(project: Project) -> list[CellOption]:
    names = dict.fromkeys(cluster.name for cluster in further_clusters(project))
    # Equipment can name a cluster whose VMs have gone.
    equipment: list[Placed] = [*project.existing.servers, *project.existing.storage]
    names |= dict.fromkeys(row.cluster for row in equipment if row.cluster)
    return [(None, tr("Main cluster")), *((name, name) for name in names)]


SITE_COLUMN: Final = EditableColumn(
    "site", Text("Site"), TextCodec(), 140, options=_site_options, is_visible=lambda project: bool(project.sites)
)
CLUSTER_COLUMN: Final = EditableColumn(
    "cluster",
    Text("Cluster"),
    TextCodec(),
    options=_cluster_options,
    is_visible=lambda project: bool(further_clusters(project)),
)
