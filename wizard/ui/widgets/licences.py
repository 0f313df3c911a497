"""The licensing of Windows Server and SQL Server, and the options of the workload table's column for them."""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import partial
from typing import Final, get_args

from wizard.model.inputs.licences import Software, product_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.results.licence_notes import transfer_note, windows_method_note
from wizard.ui.models.columns import CellOption
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_label
from wizard.ui.widgets.fields.project_fields import ProjectFields, create_field
from wizard.ui.widgets.results.price import format_amount

_PRODUCT_BY_PATH: Final = {"licences.windows_moves": "windows", "licences.sql_moves": "sql"}
_SOFTWARE_BY_PATH: Final[dict[str, Software]] = {
    "licences.windows": "windows-server",
    "licences.owned.windows_standard": "windows-server",
    "licences.owned.windows_datacenter": "windows-server",
    "licences.owned.sql_standard": "sql-server-standard",
    "licences.sql_enterprise": "sql-server-enterprise",
    "licences.owned.sql_enterprise": "sql-server-enterprise",
}


def software_options(project: Project) -> list[CellOption]:
    """Return each operating system with the licensed software that it can run."""
    windows, *sql = get_args(Software)
    combinations = ((), (windows,), *((windows, edition) for edition in sql), *((edition,) for edition in sql))
    return [(software, _system_label(software)) for software in combinations]


def _system_label(software: Collection[Software]) -> str:
    if "windows-server" in software:
        return software_label(software)
    return f"Linux + {software_label(software)}" if software else tr("Linux or other")


def guess_software(system: str) -> tuple[Software, ...]:
    """Return the licensed software that the name of an operating system implies."""
    names = {"windows-server": r"windows.*server|win(dows)? ?20\d\d|^windows$"}
    names |= {"sql-server-standard": r"sql.*standard", "sql-server-enterprise": r"sql.*enterprise"}
    return tuple(name for name in get_args(Software) if re.search(names[name], system.casefold()))


def software_label(software: Collection[Software]) -> str:
    """Return the short name of a combination of licensed software."""
    names = {"windows-server": "Windows" if len(software) > 1 else "Windows Server"}
    names |= {"sql-server-standard": "SQL Standard", "sql-server-enterprise": "SQL Enterprise"}
    return " + ".join(label for name, label in names.items() if name in software) or "–"


def ordered_software(group: GuestGroup) -> tuple[Software, ...]:
    """Return a group's software in the order of the options."""
    return group.software and tuple(name for name in get_args(Software) if name in group.software)


class LicencesCard(Card):
    """Shown only if a VM runs licensed software, with only the fields for that software."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Microsoft licences"), tr("Their cost counts in the choice of hardware."))
        self._session = session
        self.setObjectName("licences")
        # Windows comes first, so that the hidden fields of SQL Server leave no gap.
        paths = sorted((*_PRODUCT_BY_PATH, *_SOFTWARE_BY_PATH), key=lambda path: "sql" in path)
        self._grid = ProjectFields(session, *paths)
        self._in_offer = create_field(session, "licences.in_offer")
        self.add(self._grid)
        self.comparison = create_label(wrap=True)
        """The result, which the page shows outside the fold."""
        self.comparison.setObjectName("windows-methods")
        self.add(self._in_offer)

    def refresh(self) -> None:
        """Show the project's licensing."""
        used = {name for group in self._session.project.workload.groups for name in group.software}
        self.setVisible(bool(used))
        self.show_comparison()
        if not used:
            return
        self._in_offer.refresh()
        self._grid.refresh()
        for path, software in _SOFTWARE_BY_PATH.items():
            self._grid.fields[path].setVisible(software in used)
        for path, product in _PRODUCT_BY_PATH.items():
            self._grid.fields[path].setVisible(any(product_of(name) == product for name in used))

    def show_comparison(self) -> None:
        """Show what both methods for Windows Server cost on the offered hardware."""
        assessment = self._session.assessment
        note = assessment and windows_method_note(assessment.chosen, partial(format_amount, assessment=assessment))
        if assessment is not None and assessment.chosen is not None:
            note = transfer_note(assessment.chosen) or note  # as in the offer
        self.comparison.setText(localise(note) if note else "")
        self.comparison.setVisible(bool(note))
