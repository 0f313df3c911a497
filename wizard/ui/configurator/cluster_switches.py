"""Whether each further cluster at a site has switches of its own."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import further_clusters, with_cluster_settings
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.widgets.fields.form import CheckField, ValueAccessor


def _has_own_switches(site: str | None, name: str, project: Project) -> bool:
    return any(
        cluster.own_switches for cluster in further_clusters(project) if (cluster.site, cluster.name) == (site, name)
    )


def _with_own_switches(site: str | None, name: str, project: Project, value: bool) -> Project:
    project, index = with_cluster_settings(project, site, name)
    return with_answer(project, f"clusters.{index}.own_switches", bool(value))


class ClusterSwitches(QWidget):
    """One checkbox for each further cluster."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.fields: dict[tuple[str | None, str], CheckField] = {}
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def refresh(self) -> None:
        """Show the project's further clusters."""
        keys = [(cluster.site, cluster.name) for cluster in further_clusters(self._session.project)]
        for key in self.fields.keys() - set(keys):
            self.fields[key].hide()
            self.fields.pop(key).deleteLater()
        for site, name in keys:
            if (site, name) not in self.fields:
                accessor = ValueAccessor(
                    partial(_has_own_switches, site, name), partial(_with_own_switches, site, name)
                )
                label = Text("Separate switches for {name}", name=" / ".join(filter(None, (site, name))))
                self.fields[site, name] = CheckField(self._session, "clusters", label, accessor=accessor)
                self._column.addWidget(self.fields[site, name])
            self.fields[site, name].refresh()
