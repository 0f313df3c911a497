"""Find the planned cluster of a VM group, server or datastore."""

from __future__ import annotations

from wizard.inventory.places import Place
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import default_site_name, further_clusters
from wizard.model.parts.servers import Placed


class ClusterPlaces:
    """Finds the cluster that an item belongs to, as the sizing does."""

    def __init__(self, project: Project) -> None:
        self._main = default_site_name(project)
        self._sites = {site.name for site in project.sites if site.name != self._main}
        self._further = {(self._site(cluster.site), cluster.name) for cluster in further_clusters(project)}

    def _site(self, name: str | None) -> str | None:
        return name if name in self._sites else None

    def of(self, item: Placed | Place) -> Place:
        """Return the cluster of an item; the main site has no name."""
        site = self._site(item.site)
        return Place(site, item.cluster if (site, item.cluster) in self._further else None)
