"""The existing storage: the imported datastores, and the systems that a design may use."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.flow.inventory.places import Place
from wizard.flow.today.hardware_ways import WAYS_WITH_KEPT_SERVERS, planned_clusters, with_way
from wizard.flow.today.way_facts import unlisted_datastores
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.inputs.site_settings import further_clusters
from wizard.model.labels.names import STORAGE_LABELS
from wizard.model.values.text import Text
from wizard.model.values.units import TIB
from wizard.ui.inventory.guest_columns import yes_no_options
from wizard.ui.inventory.place_columns import PLACE_COLUMNS
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import SizeCodec, TextCodec
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.fields.form import (
    YES_NO_UNKNOWN,
)
from wizard.ui.widgets.tables.table import RowsTable

_STORAGE_KINDS = ("nfs", "cifs", "iscsi", "fc", "sas", "ceph", "plugin", "sas-enclosure")


def _kind_options(project: Project) -> list[CellOption]:
    return [(kind, localise(STORAGE_LABELS[kind])) for kind in _STORAGE_KINDS]


def _yes_no_unknown_options(project: Project) -> list[CellOption]:
    return [(value, localise(text)) for value, text in YES_NO_UNKNOWN]


def _has_several_sites(project: Project) -> bool:
    return len(project.sites) > 1


def _has_further_clusters(project: Project) -> bool:
    return bool(further_clusters(project))


def _storage_columns() -> tuple[EditableColumn, ...]:
    return (
        EditableColumn("kind", Text("Access"), TextCodec(), 200, options=_kind_options),
        EditableColumn("keep", Text("Keep"), TextCodec(), 70, options=yes_no_options),
        *PLACE_COLUMNS,
        EditableColumn("usable", Text("Usable"), SizeCodec(), 100, numeric=True),
        EditableColumn(
            "system", Text("Shared system"), TextCodec(optional=True), 130, is_visible=_has_further_clusters
        ),
        EditableColumn("other_data", Text("Other data"), SizeCodec(), 110, numeric=True),
        EditableColumn("redundant", Text("Dual controller"), TextCodec(), 130, options=_yes_no_unknown_options),
        EditableColumn("snapshots", Text("Snapshots"), TextCodec(), 110, options=_yes_no_unknown_options),
        EditableColumn("live_migration", Text("Live migration"), TextCodec(), 120, options=_yes_no_unknown_options),
        EditableColumn(
            "mirrored",
            Text("Mirrored across sites"),
            TextCodec(),
            180,
            options=yes_no_options,
            is_visible=_has_several_sites,
        ),
    )


def _default_storage() -> ExternalStorage:
    return ExternalStorage(kind="iscsi", usable=10 * TIB)


def create_storage_table(session: Session) -> RowsTable:
    """Create the table for ``existing.storage``."""
    table = RowsTable(session, "existing.storage", Text("Existing storage"), _storage_columns(), _default_storage)
    table.empty_label.setText(tr("Add a row for each array or share that remains in use."))
    return table


class ImportedDatastores(QWidget):
    """The datastores that no row of the table stands for. An array among them can be kept."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._rows: list[tuple[Text, Place | None]] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setColumnStretch(0, 1)

    def refresh(self) -> None:
        """Show a line for each."""
        rows = list(unlisted_datastores(self._session.project))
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
            cluster.place == place and cluster.way in WAYS_WITH_KEPT_SERVERS for cluster in planned_clusters(project)
        )
        changed = with_way(project, place, "keep" if keeps_servers else "new-servers")
        self._session.apply_change(changed, Text("Existing storage"))
