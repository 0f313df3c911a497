"""Editor for existing servers: one row per group of identical servers, with details below."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.flow.project.answers import answer, answered
from wizard.model.names import TOPOLOGIES
from wizard.model.project import Project, Server, Topology
from wizard.model.text import Text
from wizard.model.units import GIB
from wizard.ui.models.columns import Column, Option
from wizard.ui.state.session import Session
from wizard.ui.text.equipment import DrivesEntry, PortsEntry
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import GUEST_SIZE, DateEntry, Entry, NumberEntry, TextEntry
from wizard.ui.widgets.base import Card, label, rule
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, Field, Grid, LineField, Place, unknown_hint
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.tables.table import RowsTable

_PATH: Final = "existing.servers"
_WHOLE: Final = NumberEntry(whole=True)
_WORDS: Final = TextEntry(optional=True)
_MORE: Final[tuple[tuple[str, Text, Entry], ...]] = (
    ("cpu", Text("Processor"), _WORDS),
    ("sockets", Text("Populated sockets"), _WHOLE),
    ("threads", Text("Threads per server"), _WHOLE),
    ("memory_type", Text("Memory type"), _WORDS),
    ("free_memory_slots", Text("Free memory slots"), _WHOLE),
    ("free_bays", Text("Free drive bays"), _WHOLE),
    ("free_pcie_slots", Text("Free PCIe slots"), _WHOLE),
    ("typical_watts", Text("Typical power, W"), NumberEntry("W", whole=True)),
)
_TOPOLOGIES: Final = (
    (None, Text("try every topology")),
    *((id, name) for id, name in TOPOLOGIES.items() if id is not Topology.FLEET),
)
_REPLICATION: Final = (
    (None, Text("as per topology")),
    ("assumed", Text("assumed, not checked")),
    ("none", Text("no replicas")),
)
_SUBSCRIPTIONS: Final = (
    (None, Text("none, or unknown")),
    ("community", Text("Community")),
    ("basic", Text("Basic")),
    ("standard", Text("Standard")),
    ("premium", Text("Premium")),
)
_BACKUP: Final = Place(
    lambda project: answer(project, "backup.wanted"),
    # Store None, not False: otherwise the new design shown beside the extensions would lose its backup.
    lambda project, wanted: answered(project, "backup.wanted", wanted or None),
)


def _sites(project: Project) -> list[Option]:
    return [(None, tr("unknown")), *((site.name, site.name) for site in project.sites)]


_COLUMNS: Final = (
    Column("name", Text("Model or name"), TextEntry()),
    Column("count", Text("Count"), _WHOLE, 76, numeric=True),
    Column("cores", Text("Cores / server"), _WHOLE, 120, numeric=True),
    Column("memory", Text("Memory / server"), GUEST_SIZE, 136, numeric=True),
    Column("site", Text("Site"), TextEntry(), 96, options=_sites, wanted=lambda project: bool(project.sites)),
)


def _template() -> Server:
    return Server(count=1, cores=16, memory=128 * GIB)


class ServersCard(Card):
    """Existing servers and whether to keep them. Plain mode asks only for details found on an invoice."""

    def __init__(self, session: Session) -> None:
        hint = tr(
            "One row per group of identical servers. Enter the model, such as PowerEdge R740: empty fields are looked "
            "up."
        )
        super().__init__(tr("Existing servers"), hint)
        self._session = session
        self.table = RowsTable(session, _PATH, Text("Existing servers"), _COLUMNS, _template)
        self.table.empty.setText(tr("Add them to see whether they are sufficient, and for how long."))
        self.table.view.selectionModel().currentRowChanged.connect(self._show_row)
        self._details: dict[str, Field] = {}
        self._which = label("", "heading", wrap=True)
        self._of_row = [self._which, self._usual(), *(() if session.plain else (self._more(),)), rule()]
        kept = Text("If no servers are entered, only the backup server is bought.")
        keep = CheckField(session, "existing.keep_nodes", Text("Keep the servers; buy only what is missing"), kept)
        self._backup = CheckField(session, "backup.wanted", Text("Also buy a backup server"), place=_BACKUP)
        self._fields: list[Field] = [keep, self._backup]
        self._of_all = Grid()
        for field in () if session.plain else self._cluster_fields():
            self._of_all.add(field)
            self._fields.append(field)
        for part in (self.table, *self._of_row, keep, self._backup, self._of_all):
            self.add(part)

    def _detail(self, key: str, name: Text, entry: Entry, hint: Text | None = None) -> Field:
        empty = tr("none counted") if key == "drives" else unknown_hint()
        self._details[key] = LineField(self._session, f"{_PATH}.{key}", name, entry, hint=hint, empty=empty)
        return self._details[key]

    def _usual(self) -> Grid:
        grid = Grid()
        drives, ports = (
            Text("For example: 8 × 3.84 TB SSD + 2 × 12 TB HDD"),
            Text("In Gbit/s, for example 2 × 25 + 2 × 1"),
        )
        grid.add(self._detail("drives", Text("Data drives per server"), DrivesEntry(), drives))
        grid.add(self._detail("ports", Text("Network ports per server"), PortsEntry(), ports))
        grid.add(self._detail("year", Text("Year of purchase"), _WHOLE))
        grid.add(self._detail("support_until", Text("Warranty until"), DateEntry()))
        return grid

    def _more(self) -> Fold:
        fold, grid = Fold(tr("Processor, free slots and power"), name="server-details"), Grid(3)
        for each in _MORE:
            grid.add(self._detail(*each))
        fold.body.addWidget(grid)
        return fold

    def _cluster_fields(self) -> Iterator[Field]:
        session = self._session
        yield ChoiceField(session, "existing.topology", Text("Current topology"), _TOPOLOGIES)
        yield ChoiceField(session, "existing.replication", Text("Local disk replicas"), _REPLICATION)
        yield LineField(session, "existing.retire", Text("Oldest servers to retire"), _WHOLE)
        yield LineField(session, "existing.version", Text("Proxmox VE version"), _WORDS, empty=unknown_hint())
        yield ChoiceField(session, "existing.subscription", Text("Current subscription"), _SUBSCRIPTIONS)

    def refresh(self) -> None:
        """Show the project's existing servers."""
        session = self._session
        self.table.refresh()
        self._show_row()
        for field in self._fields:
            field.refresh()
        self._backup.setVisible(session.project.existing.keep_nodes and bool(session.project.existing.servers))
        # Invalid input stays accessible even after the last row is deleted.
        unread = any(field.path in session.drafts for field in self._fields)
        self._of_all.setVisible(not session.plain and (unread or bool(session.project.existing.servers)))

    def _show_row(self) -> None:
        servers = self._session.project.existing.servers
        for part in self._of_row:
            part.setVisible(bool(servers))
        row = min(max(self.table.view.currentIndex().row(), 0), len(servers) - 1)
        if servers:
            self._which.setText(tr("Details of row {n}", n=row + 1))
            for key, field in self._details.items():
                field.path = f"{_PATH}.{row}.{key}"
                field.refresh()
