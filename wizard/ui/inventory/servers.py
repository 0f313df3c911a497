"""Editor for existing servers: one row per group of identical servers, with details below."""

from __future__ import annotations

from typing import Final

from wizard.flow.today.hardware_ways import reusable_clusters
from wizard.model.imported.measured import STATISTIC_LABELS
from wizard.model.inputs.stored_inventory import StoredInventory
from wizard.model.parts.servers import Server, server_model
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.ui.inventory.place_columns import PLACE_COLUMNS
from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text.equipment import DrivesCodec, PortsCodec
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, DateCodec, FieldCodec, NumberCodec, TextCodec
from wizard.ui.widgets.base import Card, create_label, create_separator
from wizard.ui.widgets.fields.form import (
    ChoiceField,
    FieldGrid,
    FormField,
    LineField,
    unknown_placeholder,
)
from wizard.ui.widgets.fields.project_fields import ProjectFields, create_field
from wizard.ui.widgets.tables.table import RowsTable

_SERVERS_PATH: Final = "existing.servers"
_INTEGER_ENTRY: Final = NumberCodec(whole=True)
_OPTIONAL_TEXT_ENTRY: Final = TextCodec(optional=True)
_ADVANCED_FIELDS: Final[tuple[tuple[str, Text, FieldCodec], ...]] = (
    ("cpu", Text("Processor"), _OPTIONAL_TEXT_ENTRY),
    ("sockets", Text("Populated sockets"), _INTEGER_ENTRY),
    ("threads", Text("Threads per server"), _INTEGER_ENTRY),
    ("memory_type", Text("Memory type"), _OPTIONAL_TEXT_ENTRY),
    ("memory_modules", Text("Fitted memory modules"), _INTEGER_ENTRY),
    ("free_memory_slots", Text("Free memory slots"), _INTEGER_ENTRY),
    ("free_bays", Text("Free drive bays"), _INTEGER_ENTRY),
    ("free_pcie_slots", Text("Free PCIe slots"), _INTEGER_ENTRY),
    ("typical_watts", Text("Typical power, W"), NumberCodec("W", whole=True)),
)
_CLUSTER_PATHS: Final = ("existing.replication", "existing.retire", "existing.version", "existing.subscription")
_COLUMNS: Final = (
    EditableColumn("name", Text("Model or name"), TextCodec()),
    EditableColumn("count", Text("Count"), _INTEGER_ENTRY, 76, numeric=True),
    EditableColumn("cores", Text("Cores / server"), _INTEGER_ENTRY, 120, numeric=True),
    EditableColumn("memory", Text("Memory / server"), GUEST_SIZE_CODEC, 136, numeric=True),
    *PLACE_COLUMNS,
)


def _default_server() -> Server:
    return Server(count=1, cores=16, memory=128 * GIB)


class ExistingServersCard(Card):
    """Existing servers and whether to keep them."""

    def __init__(self, session: Session) -> None:
        hint = tr("One row for identical servers. With the model, such as PowerEdge R740, the details are looked up.")
        super().__init__(tr("Existing servers"), hint)
        self._session = session
        self.table = RowsTable(session, _SERVERS_PATH, Text("Existing servers"), _COLUMNS, _default_server)
        self.table.view.selectionModel().currentRowChanged.connect(self._show_row_details)
        self._detail_fields: dict[str, FormField] = {}
        self._row_heading = create_label("", "heading", wrap=True)
        self._row_widgets = (self._row_heading, self._build_basic_details())
        self._keep_field = create_field(session, "existing.keep_nodes")
        self._platform = ProjectFields(session, "existing.hypervisor", "existing.topology")
        for widget in (self.table, *self._row_widgets, self._keep_field, self._platform):
            self.add(widget)
        self.details = Card()
        """The rarer fields, for the page's fold."""
        self._details_heading = create_label("", "heading", wrap=True)
        self._row_details = (self._details_heading, self._build_advanced_details(), self._build_load())
        self._cluster = ProjectFields(session, *_CLUSTER_PATHS)
        for detail in (*self._row_details, create_separator(), self._cluster):
            self.details.add(detail)

    def _create_detail_field(self, key: str, name: Text, entry: FieldCodec, hint: Text | None = None) -> FormField:
        placeholder = tr("none counted") if key == "drives" else unknown_placeholder()
        self._detail_fields[key] = LineField(
            self._session, f"{_SERVERS_PATH}.{key}", name, entry, hint=hint, placeholder=placeholder
        )
        return self._detail_fields[key]

    def _build_basic_details(self) -> FieldGrid:
        grid = FieldGrid()
        drives_hint = Text("For example: 8 × 3.84 TB SSD + 2 × 12 TB HDD")
        ports_hint = Text("In Gbit/s, for example 2 × 25 + 2 × 1")
        grid.add(self._create_detail_field("drives", Text("Data drives per server"), DrivesCodec(), drives_hint))
        grid.add(self._create_detail_field("ports", Text("Network ports per server"), PortsCodec(), ports_hint))
        grid.add(self._create_detail_field("year", Text("Year of purchase"), _INTEGER_ENTRY))
        grid.add(self._create_detail_field("support_until", Text("Warranty until"), DateCodec()))
        return grid

    def _build_advanced_details(self) -> FieldGrid:
        grid = FieldGrid(3)
        for spec in _ADVANCED_FIELDS:
            grid.add(self._create_detail_field(*spec))
        return grid

    def _build_load(self) -> FieldGrid:
        grid = FieldGrid()
        hint = Text("Sizes the cores of VMs that were not imported with a load.")
        grid.add(self._create_detail_field("load.cpu_percent", Text("CPU load, %"), NumberCodec("%"), hint))
        grid.add(self._create_detail_field("load.memory_percent", Text("Memory in use, %"), NumberCodec("%")))
        path = f"{_SERVERS_PATH}.load.statistic"
        statistic = ChoiceField(self._session, path, Text("Statistic"), list(STATISTIC_LABELS.items()))
        self._detail_fields["load.statistic"] = statistic
        grid.add(statistic)
        grid.add(self._create_detail_field("load.days", Text("Days measured"), _INTEGER_ENTRY))
        return grid

    def refresh(self) -> None:
        """Show the project's existing servers."""
        session = self._session
        self.table.refresh()
        self._show_row_details()
        for refreshable in (self._keep_field, self._platform, self._cluster):
            refreshable.refresh()
        existing = session.project.existing
        # The priced ways ask this as soon as there are servers and VMs.
        self._keep_field.setVisible(not reusable_clusters(session.project))
        # Invalid input stays accessible even after the last row is deleted.
        has_drafts = any(path in session.drafts for path in _CLUSTER_PATHS)
        self.details.setVisible(has_drafts or bool(existing.servers))
        self._platform.setVisible(bool(existing.servers))

    def _show_row_details(self) -> None:
        servers = self._session.project.existing.servers
        for widget in (*self._row_widgets, *self._row_details):
            widget.setVisible(bool(servers))
        row = min(max(self.table.view.currentIndex().row(), 0), len(servers) - 1)
        if servers:
            self._row_heading.setText(tr("Details of row {n}", n=row + 1))
            self._details_heading.setText(servers[row].name or self._row_heading.text())
            for key, field in self._detail_fields.items():
                field.path = f"{_SERVERS_PATH}.{row}.{key}"
                field.refresh()
            # The year of imported hosts is asked beside their figures.
            imported = (self._session.project.inventory or StoredInventory()).hosts
            is_imported = any(server_model(hosts.server) == server_model(servers[row]) for hosts in imported)
            self._detail_fields["year"].setVisible(not is_imported)
