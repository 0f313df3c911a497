"""Asks how many branches there are and how many servers run in each."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.site_layout import main_site_name, site_guest_count, with_site_guest_count
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.base import clear_layout, create_label
from wizard.ui.widgets.fields.form import FieldGrid, LineField, ValueAccessor

_MAX_KINDS: Final = 3
"""More kinds of branches are left to the table of sites."""


class BranchFields(QWidget):
    """Two fields for each kind of branch."""

    rebuilt = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._names: dict[int, str] = {}
        """The name of each branch, by its row among the sites."""
        self._fields: list[LineField] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)

    def refresh(self) -> None:
        """Show the fields of the project's branches."""
        project = self._session.project
        main = main_site_name(project)
        names = {
            row: site.name for row, site in enumerate(project.sites) if site.role == "branch" and site.name != main
        }
        if names != self._names:
            self._names = names
            self._rebuild()
        self.setVisible(bool(names))
        for field in self._fields:
            field.refresh()

    def _rebuild(self) -> None:
        clear_layout(self._column)
        is_short = len(self._names) <= _MAX_KINDS
        self._fields = [field for row in self._names if is_short for field in self._create_fields(row)]
        grid = FieldGrid()
        for field in self._fields:
            grid.add(field)
        self._column.addWidget(grid)
        if not is_short:
            note = tr("Your branches are listed in expert mode, under “Sites”.")
            self._column.addWidget(create_label(note, "caption", wrap=True))
        self.rebuilt.emit()

    def _create_fields(self, row: int) -> Iterator[LineField]:
        session = self._session
        name = self._names[row]
        count_label = Text("How many branches?") if len(self._names) == 1 else Text("How many like {site}?", site=name)
        yield LineField(session, f"sites.{row}.count", count_label, NumberCodec(whole=True), placeholder="1")
        guests = ValueAccessor(
            lambda project: site_guest_count(project, name) or None,
            partial(_with_guest_count, row),
        )
        label = Text("Virtual servers in each?")
        hint = Text("Besides those at the main site. A branch without any needs no hardware.")
        yield LineField(
            session,
            f"sites.{row}.guests",
            label,
            NumberCodec(whole=True),
            hint=hint,
            placeholder=tr("for example 2"),
            accessor=guests,
        )


def _with_guest_count(row: int, project: Project, count: int | None) -> Project:
    if not count and site_guest_count(project, project.sites[row].name):
        raise InputFault(Text("Enter at least 1, or untick the branches."))
    return with_site_guest_count(project, row, count or 0, i18n.current_language())
