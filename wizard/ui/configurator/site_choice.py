"""The list that chooses the cluster which the Design step shows."""

from __future__ import annotations

from PySide6.QtCore import Signal

from wizard.choices.configurator.rows import site_choices
from wizard.model.results.design import Design
from wizard.ui.state.session import Session
from wizard.ui.widgets.base import ComboBox


class SiteChoice(ComboBox):
    """It is hidden while the design has only one cluster."""

    chosen = Signal()

    def __init__(self, session: Session, name: str, accessible_name: str) -> None:
        super().__init__()
        self._session = session
        self._sites: list[tuple[str, str]] = []
        self.setObjectName(name)
        self.setAccessibleName(accessible_name)
        self.activated.connect(self._on_activated)
        self.hide()

    def show_design(self, design: Design) -> None:
        """List the design's clusters, and select the one that is shown."""
        sites = site_choices(design)
        if sites != self._sites:
            self._sites = sites
            self.clear()
            for name, label in sites:
                self.addItem(label, name)
        self.setCurrentIndex(self.findData(self._session.navigation.pin_scope.cluster))
        self.setVisible(len(sites) > 1)

    def _on_activated(self) -> None:
        navigation = self._session.navigation
        navigation.pin_scope = navigation.pin_scope._replace(cluster=self.currentData())
        self.chosen.emit()
