"""The columns that say where existing equipment stands, and which cluster may reuse it."""

from __future__ import annotations

from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import further_clusters
from wizard.model.values.text import Text
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import TextCodec


def _site_options(project: Project) -> list[CellOption]:
    return [(None, tr("main site")), *((site.name, site.name) for site in project.sites)]


def _cluster_options(project: Project) -> list[CellOption]:
    names = dict.fromkeys(cluster.name for cluster in further_clusters(project))
    return [(None, tr("Main cluster")), *((name, name) for name in names)]


PLACE_COLUMNS: Final = (
    EditableColumn(
        "site", Text("Site"), TextCodec(), 110, options=_site_options, is_visible=lambda project: bool(project.sites)
    ),
    EditableColumn(
        "cluster",
        Text("Cluster"),
        TextCodec(),
        120,
        options=_cluster_options,
        is_visible=lambda project: bool(further_clusters(project)),
    ),
)
