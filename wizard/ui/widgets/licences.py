"""The licensing of Windows Server and SQL Server, and the options of the workload table's column for them."""

from __future__ import annotations

from functools import partial
from typing import Final, get_args

from wizard.model.licence_notes import windows_method_note
from wizard.model.licences import Software
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Text
from wizard.ui.models.columns import CellOption
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, FieldGrid, FormField, LineField
from wizard.ui.widgets.results.price import format_amount

_CHEAPEST: Final = ("cheapest", Text("cheapest"))
_PER_HOST: Final = ("per-host", Text("per host"))
_PER_VM: Final = ("per-vm", Text("per VM"))


def software_options(project: Project) -> list[CellOption]:
    """Return the combinations of licensed software that a VM can run."""
    return [
        ((), "–"),
        (("windows-server",), "Windows Server"),
        (("windows-server", "sql-server-standard"), "Windows + SQL Standard"),
        (("windows-server", "sql-server-enterprise"), "Windows + SQL Enterprise"),
        (("sql-server-standard",), "SQL Standard"),
        (("sql-server-enterprise",), "SQL Enterprise"),
    ]


def ordered_software(group: GuestGroup) -> tuple[Software, ...]:
    """Return a group's software in the order of the options."""
    return group.software and tuple(name for name in get_args(Software) if name in group.software)


class LicencesCard(Card):
    """Shown only if a VM runs licensed software, with only the fields for that software."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Microsoft licences"), tr("Their cost counts in the choice of hardware."))
        self._session = session
        self.setObjectName("licences")
        hint = Text("Per VM needs Software Assurance.")
        windows = ChoiceField(
            session, "licences.windows", Text("Windows Server"), (_CHEAPEST, _PER_HOST, _PER_VM), hint
        )
        sql = ChoiceField(session, "licences.sql_enterprise", Text("SQL Server Enterprise"), (_PER_VM, _PER_HOST))
        self._fields: dict[FormField, Software] = {
            windows: "windows-server",
            self._owned_field("windows_standard", Text("Windows Standard owned")): "windows-server",
            self._owned_field("windows_datacenter", Text("Windows Datacenter owned")): "windows-server",
            self._owned_field("sql_standard", Text("SQL Standard owned")): "sql-server-standard",
            sql: "sql-server-enterprise",
            self._owned_field("sql_enterprise", Text("SQL Enterprise owned")): "sql-server-enterprise",
        }
        self._in_offer = CheckField(session, "licences.in_offer", Text("List the licences as items of the offer"))
        grid = FieldGrid(3)
        for field in self._fields:
            grid.add(field)
        self.add(grid)
        self.comparison = create_label(wrap=True)
        self.comparison.setObjectName("windows-methods")
        self.add(self.comparison)
        self.add(self._in_offer)

    def _owned_field(self, edition: str, name: Text) -> LineField:
        codec = NumberCodec("cores", whole=True)
        return LineField(self._session, f"licences.owned.{edition}", name, codec, unit=tr("cores"))

    def refresh(self) -> None:
        """Show the project's licensing."""
        used = {name for group in self._session.project.workload.groups for name in group.software}
        self.setVisible(bool(used))
        if not used:
            return
        self._in_offer.refresh()
        for field, software in self._fields.items():
            field.refresh()
            field.setVisible(software in used)
        self.show_comparison()

    def show_comparison(self) -> None:
        """Show what both methods for Windows Server cost on the offered hardware."""
        assessment = self._session.assessment
        note = assessment and windows_method_note(assessment.chosen, partial(format_amount, assessment=assessment))
        self.comparison.setText(localise(note) if note else "")
        self.comparison.setVisible(bool(note))
