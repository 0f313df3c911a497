"""The imported datastores, above the rows of existing storage."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.choices.current_setup.hardware_ways import (
    WAYS_WITH_REUSED_SERVERS,
    has_reuse_rows,
    planned_clusters,
    with_way,
)
from wizard.choices.current_setup.way_facts import unlisted_datastores
from wizard.inventory.places import Place
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label


class ImportedDatastores(QWidget):
    """The datastores that no row of storage stands for. An array among them can be kept."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._rows: list[tuple[Text, Place | None]] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setColumnStretch(0, 1)

    def refresh(self) -> None:
        """Show a line for each."""
        project = self._session.project
        rows = list(unlisted_datastores(project))
        if has_reuse_rows(planned_clusters(project)):  # Their row Storage keeps the array.
            rows = [(text, None) for text, _ in rows]
        self.setVisible(bool(rows))
        if rows == self._rows:
            return
        self._rows = rows
        for widget in self.findChildren(QWidget):
            widget.hide()
            widget.deleteLater()
        for number, (text, place) in enumerate(rows):
            self._grid.addWidget(create_label(localise(text), "", wrap=True), number, 0)
            if place is not None:
                button = create_button(tr("Keep"), "link", name="keep-array")
                button.setAccessibleDescription(localise(text))
                button.clicked.connect(partial(self._keep, place))
                self._grid.addWidget(button, number, 1)

    def _keep(self, place: Place) -> None:
        project = self._session.project
        keeps_servers = any(
            cluster.place == place and cluster.way in WAYS_WITH_REUSED_SERVERS for cluster in planned_clusters(project)
        )
        changed = with_way(project, place, "keep" if keeps_servers else "new-servers")
        self._session.apply_change(changed, Text("Existing storage"))
