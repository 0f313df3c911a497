"""Step 5: existing servers, storage and network equipment."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.names import STORAGES
from wizard.model.project import ExternalStorage, Project
from wizard.model.text import Text
from wizard.model.units import TIB
from wizard.ui.models.columns import Column, Option
from wizard.ui.pages.page import Page
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import NumberEntry, SizeEntry, TextEntry
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.form import YES_NO_UNKNOWN, CheckField, ChoiceField, Grid, LineField, unknown_hint
from wizard.ui.widgets.inventory.servers import ServersCard
from wizard.ui.widgets.tables.table import RowsTable

_KINDS = ("nfs", "cifs", "iscsi", "fc", "sas", "ceph", "plugin", "sas-enclosure")
_ARRAYS = (
    (None, Text("default: the cheapest")),
    *((kind, STORAGES[kind]) for kind in ("iscsi", "fc", "sas", "nfs")),
    ("none", Text("do not buy one")),
)


def _kinds(project: Project) -> list[Option]:
    return [(kind, shown(STORAGES[kind])) for kind in _KINDS]


def _yes_no(project: Project) -> list[Option]:
    return [(value, shown(words)) for value, words in YES_NO_UNKNOWN]


def _columns() -> tuple[Column, ...]:
    return (
        Column("kind", Text("Access"), TextEntry(), 200, options=_kinds),
        Column("usable", Text("Usable"), SizeEntry(), 100, numeric=True),
        Column("other_data", Text("Other data"), SizeEntry(), 110, numeric=True),
        Column("redundant", Text("Dual controller"), TextEntry(), 130, options=_yes_no),
        Column("snapshots", Text("Snapshots"), TextEntry(), 110, options=_yes_no),
        Column("live_migration", Text("Live migration"), TextEntry(), 120, options=_yes_no),
    )


def _template() -> ExternalStorage:
    return ExternalStorage(kind="iscsi", usable=10 * TIB)


class StoragePage(Page):
    """Servers and storage to keep, a quorum host, and the speed of the switches."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("What do you already have?"),
            Text(
                "Equipment that remains in use. If in doubt, leave it as “unknown”: anything missing is then added to "
                "the bill of materials."
            ),
        )

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for existing servers, storage and network."""
        servers = ServersCard(self.session)
        self.follow(servers)
        yield servers
        self.table = RowsTable(self.session, "existing.storage", Text("Existing storage"), _columns(), _template)
        self.table.empty.setText(tr("No existing storage yet. Add a row for each array or share that remains in use."))
        card = Card(tr("Existing storage"))
        card.add(self.table)
        self.follow(self.table)
        grid, hint = Grid(), Text("For topologies with shared storage, if no existing system is sufficient.")
        self.field(grid, ChoiceField(self.session, "preferences.array", Text("New storage system"), _ARRAYS, hint))
        card.add(grid)
        yield card
        yield self._network_card()

    def _network_card(self) -> Card:
        card, grid, session = Card(tr("Network and quorum")), Grid(), self.session
        speed = LineField(
            session,
            "existing.switch_gbps",
            Text("Switch speed"),
            NumberEntry("Gbit/s"),
            unit="Gbit/s",
            hint=Text("Per port. Empty: unknown; new switches are then added to the bill of materials where needed."),
            empty=unknown_hint(),
        )
        quorum = ChoiceField(
            session,
            "existing.quorum_host",
            Text("Quorum host"),
            YES_NO_UNKNOWN,
            Text("A machine outside the cluster that can run the QDevice. With two nodes, it provides the third vote."),
        )
        self.field(grid, speed)
        self.field(grid, quorum)
        name, hint = Text("Separate management network"), Text("The web interface and SSH get ports that no VM uses.")
        self.field(grid, CheckField(session, "preferences.management_network", name, hint))
        card.add(grid)
        return card
