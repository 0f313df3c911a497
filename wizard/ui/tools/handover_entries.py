"""Table model for the hand-over's names and addresses; user input overrides the proposals."""

from __future__ import annotations

from typing import Any

from wizard.flow.handover.plan import with_value
from wizard.model.handover import Entry, Plan
from wizard.model.names import joined
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.models.columns import Column
from wizard.ui.models.edited import EditedModel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import TextEntry

VALUE, REMARK = 2, 3


class EntriesModel(EditedModel[Entry]):
    """One row for each entry of ``plan``."""

    def __init__(self, session: Session) -> None:
        columns = (
            Column("group", Text("Belongs to"), TextEntry(), 220),
            Column("label", Text("Setting"), TextEntry(), 220),
            Column("value", Text("Value"), TextEntry(optional=True), 160),
            Column("remark", Text("Note"), TextEntry(), 260),
        )
        super().__init__(session, "handover", columns)
        self.plan: Plan | None = None

    def key(self, record: Entry) -> str:
        """Return the key under which the project stores an override."""
        return record.key

    def name(self, record: Entry, column: Column) -> Text:
        """Return the machine or network and its setting."""
        return joined((record.group, record.label))

    def changed(self, record: Entry, column: Column, value: Any) -> Project:
        """Return the project with the value overridden; an empty value restores the proposal."""
        assert self.plan is not None
        return with_value(self.session.project, self.plan, record.key, value or "")

    def editable(self, record: Entry, column: Column) -> bool:
        """Only values can be edited."""
        return column.key == "value"

    def typed(self, record: Entry, column: Column) -> str:
        """Return the editor's initial text."""
        return self.write(record, column)

    def ink(self, record: Entry, column: Column) -> str | None:
        """Return the colour role that marks an invalid or overridden value; the note states both as text."""
        if record.fault is not None:
            return "red"
        return "quiet" if column.key != "value" else "accent" if record.own else None

    def write(self, record: Entry, column: Column) -> str:
        """Return a cell's display text."""
        if column.key == "value":
            return record.value
        if column.key != "remark":
            return shown(column.value(record))
        if record.fault is not None:
            return f"✕ {shown(record.fault)}"
        return tr("changed; suggested: {value}", value=record.proposed) if record.own else ", ".join(record.choices)
