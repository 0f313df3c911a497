"""Step 4: tolerated failures and acceptable data loss."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtWidgets import QWidget

from wizard.model.text import Text
from wizard.ui.pages.page import Page
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.default_field import DefaultValueField
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, FieldGrid, FieldOption, LineField

_HA_OPTIONS: tuple[FieldOption, ...] = (
    (None, Text("default: yes")),
    (True, Text("yes: VMs restart on another node")),
    (False, Text("no: a failed node is repaired first")),
)
_SITE_LOSS_OPTIONS: tuple[FieldOption, ...] = ((None, Text("default: no")), (False, Text("no")), (True, Text("yes")))


class AvailabilityPage(Page):
    """High availability, failures, and recovery."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("Which failures must be tolerated?"),
            Text("Each answer determines which topologies qualify. Empty fields use the default."),
        )

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the failure and recovery cards."""
        yield self._build_failures_card()
        yield self._build_recovery_card()

    def _build_failures_card(self) -> Card:
        card, grid, session = Card(tr("Failures")), FieldGrid(), self.session
        integer_entry = NumberCodec(whole=True)
        self.add_field(grid, ChoiceField(session, "availability.ha", Text("High availability"), _HA_OPTIONS))
        site_loss = ChoiceField(
            session,
            "availability.survive_site_loss",
            Text("Survive the loss of a site"),
            _SITE_LOSS_OPTIONS,
            Text("Requires rooms close together or a standby site: see Sites."),
        )
        self.add_field(grid, site_loss)
        nodes = DefaultValueField(
            session,
            "availability.node_failures",
            Text("Node failures"),
            integer_entry,
            hint=Text("How many nodes can fail at the same time."),
        )
        disks = DefaultValueField(
            session,
            "availability.disk_failures",
            Text("Drive failures"),
            integer_entry,
            hint=Text("How many drives per node can fail without requiring a restore. Only 0 allows a single drive."),
        )
        self.add_field(grid, nodes)
        self.add_field(grid, disks)
        hint = Text("The nodes are spread across several racks; one whole rack can fail.")
        self.add_field(
            grid, CheckField(session, "availability.survive_rack_loss", Text("Survive the loss of a rack"), hint)
        )
        card.add(grid)
        return card

    def _build_recovery_card(self) -> Card:
        hint = tr("RPO and RTO bind the VMs with HA; if no VM has HA, they bind all.")
        card, grid, session = Card(tr("Recovery after a node failure"), hint), FieldGrid(), self.session
        minutes = NumberCodec("min")
        rpo = DefaultValueField(
            session,
            "availability.rpo_minutes",
            Text("Maximum data loss (RPO)"),
            minutes,
            unit=tr("minutes"),
            hint=Text("0: no loss. Empty: no loss with high availability, otherwise back to the last backup."),
        )
        rto = LineField(
            session,
            "availability.rto_minutes",
            Text("VM recovery time (RTO)"),
            minutes,
            unit=tr("minutes"),
            hint=Text("Empty: no requirement. Without HA, less than a repair takes means a manual restart."),
            placeholder=tr("no requirement"),
        )
        rebuild = LineField(
            session,
            "preferences.rebuild_hours",
            Text("Rebuild of a failed node"),
            NumberCodec("h"),
            unit=tr("hours"),
            hint=Text("Time for Ceph to rebuild all replicas. Empty: no requirement."),
            placeholder=tr("no requirement"),
        )
        for field in (rpo, rto, rebuild):
            self.add_field(grid, field)
        card.add(grid)
        return card
