"""Step 4: tolerated failures and acceptable data loss."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberEntry
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.default_field import DefaultField
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, Grid, LineField, Option

_HA: tuple[Option, ...] = (
    (None, Text("default: yes")),
    (True, Text("yes: VMs restart on another node")),
    (False, Text("no: a failed node is repaired first")),
)
_SITE_LOSS: tuple[Option, ...] = ((None, Text("default: no")), (False, Text("no")), (True, Text("yes")))


class AvailabilityPage(Page):
    """High availability, failures, and recovery."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("Which failures must be tolerated?"),
            Text("Each answer determines which topologies qualify. Empty fields use the default."),
        )

    def cards(self) -> Iterator[QWidget]:
        """Yield the failure and recovery cards."""
        yield self._failures_card()
        yield self._recovery_card()

    def _failures_card(self) -> Card:
        card, grid, session = Card(tr("Failures")), Grid(), self.session
        whole = NumberEntry(whole=True)
        self.field(grid, ChoiceField(session, "availability.ha", Text("High availability"), _HA))
        site_loss = ChoiceField(
            session,
            "availability.survive_site_loss",
            Text("Survive the loss of a site"),
            _SITE_LOSS,
            Text("Requires two data sites and a witness at a third."),
        )
        self.field(grid, site_loss)
        nodes = DefaultField(
            session,
            "availability.node_failures",
            Text("Node failures"),
            whole,
            hint=Text("How many nodes can fail at the same time."),
        )
        disks = DefaultField(
            session,
            "availability.disk_failures",
            Text("Drive failures"),
            whole,
            hint=Text("How many drives per node can fail without requiring a restore. Only 0 allows a single drive."),
        )
        self.field(grid, nodes)
        self.field(grid, disks)
        hint = Text("The nodes are spread across several racks; one whole rack can fail.")
        self.field(
            grid, CheckField(session, "availability.survive_rack_loss", Text("Survive the loss of a rack"), hint)
        )
        card.add(grid)
        return card

    def _recovery_card(self) -> Card:
        card, grid, session = Card(tr("Recovery after a node failure")), Grid(), self.session
        minutes = NumberEntry("min")
        lost = DefaultField(
            session,
            "availability.rpo_minutes",
            Text("Maximum data loss (RPO)"),
            minutes,
            unit=tr("minutes"),
            hint=Text("0: no loss. Empty: no loss with high availability, otherwise back to the last backup."),
        )
        down = LineField(
            session,
            "availability.rto_minutes",
            Text("VM recovery time (RTO)"),
            minutes,
            unit=tr("minutes"),
            hint=Text("Empty: no requirement."),
            empty=tr("no requirement"),
        )
        rebuild = LineField(
            session,
            "preferences.rebuild_hours",
            Text("Rebuild of a failed node"),
            NumberEntry("h"),
            unit=tr("hours"),
            hint=Text("Time for Ceph to rebuild all replicas. Empty: no requirement."),
            empty=tr("no requirement"),
        )
        for field in (lost, down, rebuild):
            self.field(grid, field)
        card.add(grid)
        return card
