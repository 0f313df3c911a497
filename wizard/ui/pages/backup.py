"""Step 6: what is kept, and where."""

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

_WANTED: tuple[Option, ...] = ((None, Text("as usual: with new servers yes")), (True, Text("yes")), (False, Text("no")))
_OFFSITE: tuple[Option, ...] = ((None, Text("as usual: none")), *OFFSITE.items())
_SYNC: tuple[Option, ...] = (
    (None, Text("as usual: the other server fetches it")),
    ("pull", Text("the other server fetches it")),
    ("push", Text("this server sends it")),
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
        """Make the questions."""
        yield self._wanted_card()
        yield self._keep_card()
        yield self._copies_card()
        yield self._companions_card()

    def _wanted_card(self) -> Card:
        card, grid, session = Card(tr("Backup")), Grid(), self.session
        change = DefaultField(
            session,
            "backup.daily_change_percent",
            Text("Change per day"),
            NumberEntry("%"),
            unit="%",
            hint=Text("Share of the data that changes from one day to the next."),
        )
        offsite = ChoiceField(session, "backup.offsite", Text("Second copy elsewhere"), _OFFSITE)
        self.field(grid, ChoiceField(session, "backup.wanted", Text("Backups wanted"), _WANTED))
        hint = Text("Saves a machine for the third vote, where one is needed.")
        qdevice = CheckField(session, "backup.qdevice", Text("QDevice on the backup server"), hint)
        hint = Text("Fast ports in each node, and switches where needed: restores take less time.")
        network = CheckField(session, "backup.own_network", Text("Separate backup network"), hint)
        for field in (change, offsite, qdevice, network):
            self.field(grid, field)
            self._details.append(field)
        card.add(grid)
        return card

    def _keep_card(self) -> Card:
        card = Card(
            tr("Kept backups"), tr("How many backups to keep for each period. Empty fields show the usual numbers.")
        )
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
        card = Card(tr("Further copies"), tr("Three copies on two kinds of media, one of them at another place."))
        grid = Grid()
        for field in (*self._line_fields(), *self._media_fields()):
            self.field(grid, field)
            self._details.append(field)
        card.add(grid)
        return card

    def _line_fields(self) -> Iterator[Field]:
        """Make what is asked of a copy over a line."""
        session = self.session
        yield LineField(
            session,
            "backup.offsite_mbps",
            Text("Line to another place"),
            NumberEntry("Mbit/s"),
            unit="Mbit/s",
            empty=tr("unknown"),
        )
        yield DefaultField(
            session,
            "backup.offsite_window_hours",
            Text("Time for the copy"),
            NumberEntry("h"),
            unit=tr("hours"),
            hint=Text("How many hours a day the copy may use the line."),
        )
        yield ChoiceField(session, "backup.sync", Text("Who starts the copy"), _SYNC)
        yield DefaultField(session, "backup.streams", Text("VMs backed up at once"), NumberEntry(whole=True))

    def _media_fields(self) -> Iterator[Field]:
        """Make what is asked of other media, and of what they hold."""
        session, whole = self.session, NumberEntry(whole=True)
        yield CheckField(session, "backup.tape", Text("Tape"), Text("A copy on tape, kept offline."))
        yield DefaultField(session, "backup.tape_sets", Text("Sets of tapes"), whole)
        yield CheckField(
            session, "backup.removable", Text("Removable disks"), Text("Sets in rotation; one is always off site.")
        )
        yield DefaultField(session, "backup.removable_sets", Text("Sets of disks"), whole)
        yield CheckField(session, "backup.s3", Text("Object store"), Text("At a provider, at extra cost."))
        yield CheckField(
            session, "backup.encrypted", Text("Encrypted by the nodes"), Text("Without the key nothing can be read.")
        )
        yield LineField(
            session,
            "backup.domains",
            Text("Separate keys or datastores"),
            whole,
            hint=Text("The same data under two keys, or in two datastores, is stored twice."),
        )

    def _companions_card(self) -> Card:
        card, grid, session = Card(tr("Around the cluster")), Grid(), self.session
        air_gap = CheckField(
            session,
            "air_gapped",
            Text("Machines without Internet access"),
            Text("Updates and keys are brought in on removable media."),
        )
        self.field(grid, air_gap)
        self.field(grid, LineField(session, "mail_gateways", Text("Mail gateways"), NumberEntry(whole=True)))
        card.add(grid)
        return card

    def showing(self) -> Steps:
        """Show the answers; without backups there is nothing to say about them."""
        yield from super().showing()
        backup = self.session.project.backup
        for field in self._details:
            field.setEnabled(backup is None or backup.wanted is not False)
