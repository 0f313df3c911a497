"""Step 6: backup retention and the locations of copies."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.names import OFFSITE
from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberEntry
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.default_field import DefaultField
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, Field, Grid, LineField, Option

_WANTED: tuple[Option, ...] = ((None, Text("default: yes with new servers")), (True, Text("yes")), (False, Text("no")))
_OFFSITE: tuple[Option, ...] = ((None, Text("default: none")), *OFFSITE.items())
_SYNC: tuple[Option, ...] = (
    (None, Text("default: the remote server pulls it")),
    ("pull", Text("the remote server pulls it")),
    ("push", Text("this server pushes it")),
)


class BackupPage(Page):
    """Backups to a Proxmox Backup Server."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("How are backups kept?"),
            Text("The design includes a Proxmox Backup Server, unless you want no backups."),
        )
        self._details: list[Field] = []

    def cards(self) -> Iterator[QWidget]:
        """Yield the cards for backup, retention, further copies and related systems."""
        yield self._wanted_card()
        yield self._keep_card()
        yield self._copies_card()
        yield self._companions_card()

    def _wanted_card(self) -> Card:
        card, grid, session = Card(tr("Backup")), Grid(), self.session
        change = DefaultField(
            session,
            "backup.daily_change_percent",
            Text("Daily change rate"),
            NumberEntry("%"),
            unit="%",
            hint=Text("Percentage of the data that changes each day."),
        )
        offsite = ChoiceField(session, "backup.offsite", Text("Second copy off site"), _OFFSITE)
        self.field(grid, ChoiceField(session, "backup.wanted", Text("Include backups"), _WANTED))
        hint = Text("Avoids a separate machine for the third vote, where one is needed.")
        qdevice = CheckField(session, "backup.qdevice", Text("QDevice on the backup server"), hint)
        hint = Text("Fast ports in each node, and switches where needed, for faster restores.")
        network = CheckField(session, "backup.own_network", Text("Separate backup network"), hint)
        for field in (change, offsite, qdevice, network):
            self.field(grid, field)
            self._details.append(field)
        card.add(grid)
        return card

    def _keep_card(self) -> Card:
        card = Card(tr("Retention"), tr("How many backups to keep for each period. Empty fields show the defaults."))
        grid, session = Grid(3), self.session
        names = {
            "last": Text("Last"),
            "hourly": Text("Hourly"),
            "daily": Text("Daily"),
            "weekly": Text("Weekly"),
            "monthly": Text("Monthly"),
            "yearly": Text("Yearly"),
        }
        for key, name in names.items():
            field = DefaultField(session, f"backup.keep.{key}", name, NumberEntry(whole=True))
            self.field(grid, field)
            self._details.append(field)
        card.add(grid)
        return card

    def _copies_card(self) -> Card:
        card = Card(tr("Additional copies"), tr("Three copies on two types of media, one of them off site."))
        grid = Grid()
        for field in (*self._line_fields(), *self._media_fields()):
            self.field(grid, field)
            self._details.append(field)
        card.add(grid)
        return card

    def _line_fields(self) -> Iterator[Field]:
        """Yield the fields for copying backups over a link to another site."""
        session = self.session
        yield LineField(
            session,
            "backup.offsite_mbps",
            Text("Off-site link"),
            NumberEntry("Mbit/s"),
            unit="Mbit/s",
            empty=tr("unknown"),
        )
        yield DefaultField(
            session,
            "backup.offsite_window_hours",
            Text("Sync window"),
            NumberEntry("h"),
            unit=tr("hours"),
            hint=Text("How many hours a day the copy may use the link."),
        )
        yield ChoiceField(session, "backup.sync", Text("Sync direction"), _SYNC)
        yield DefaultField(session, "backup.streams", Text("Concurrent VM backups"), NumberEntry(whole=True))

    def _media_fields(self) -> Iterator[Field]:
        """Yield the fields for tape, removable disks, object storage and encryption."""
        session, whole = self.session, NumberEntry(whole=True)
        yield CheckField(session, "backup.tape", Text("Tape"), Text("A copy on tape, kept offline."))
        yield DefaultField(session, "backup.tape_sets", Text("Tape sets"), whole)
        yield CheckField(
            session, "backup.removable", Text("Removable disks"), Text("Sets in rotation; one is always off site.")
        )
        yield DefaultField(session, "backup.removable_sets", Text("Disk sets"), whole)
        yield CheckField(session, "backup.s3", Text("Object store"), Text("Hosted by a provider, at extra cost."))
        yield CheckField(
            session, "backup.encrypted", Text("Encrypted by the nodes"), Text("Nothing can be read without the key.")
        )
        yield LineField(
            session,
            "backup.domains",
            Text("Separate keys or datastores"),
            whole,
            hint=Text("The same data under two keys, or in two datastores, is stored twice."),
        )

    def _companions_card(self) -> Card:
        card, grid, session = Card(tr("Cluster environment")), Grid(), self.session
        air_gap = CheckField(
            session,
            "air_gapped",
            Text("Machines without Internet access"),
            Text("Updates and keys are transferred on removable media."),
        )
        self.field(grid, air_gap)
        self.field(grid, LineField(session, "mail_gateways", Text("Mail gateways"), NumberEntry(whole=True)))
        card.add(grid)
        return card

    def showing(self) -> Steps:
        """Refresh the fields, disabling the details if no backups are wanted."""
        yield from super().showing()
        backup = self.session.project.backup
        for field in self._details:
            field.setEnabled(backup is None or backup.wanted is not False)
