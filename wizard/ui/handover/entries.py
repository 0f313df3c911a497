"""Table model for the handover's names and addresses; user input overrides the proposals."""

from __future__ import annotations

from typing import Any

from wizard.handover.installation.plan import with_handover_override
from wizard.model.delivery.handover import Entry, HandoverPlan
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.editable_records import EditableRecordsModel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec

VALUE_COLUMN = 2
REMARK_COLUMN = 3


class HandoverEntriesModel(EditableRecordsModel[Entry]):
    """One row for each entry of ``plan``."""

    def __init__(self, session: Session) -> None:
        columns = (
            EditableColumn("group", Text("Belongs to"), TextCodec(), 220),
            EditableColumn("label", Text("Setting"), TextCodec(), 220),
            EditableColumn("value", Text("Value"), TextCodec(optional=True), 160),
            EditableColumn("remark", Text("Note"), TextCodec(), 260),
        )
        super().__init__(session, "handover", columns)
        self.plan: HandoverPlan | None = None

    def record_key(self, record: Entry) -> str:
        """Return the key under which the project stores an override."""
        return record.key

    def undo_label(self, record: Entry, column: EditableColumn) -> Text:
        """Return the machine or network and its setting."""
        return join_texts((record.group, record.label))

    def apply_edit(self, record: Entry, column: EditableColumn, value: Any) -> Project:
        """Return the project with the value overridden; an empty value restores the proposal."""
        assert self.plan is not None
        return with_handover_override(self.session.project, self.plan, record.key, value or "")

    def is_editable(self, record: Entry, column: EditableColumn) -> bool:
        """Only values can be edited."""
        return column.key == "value"

    def edit_text(self, record: Entry, column: EditableColumn) -> str:
        """Return the editor's initial text."""
        return self.display_text(record, column)

    def text_colour_role(self, record: Entry, column: EditableColumn) -> str | None:
        """Return the colour role that marks an invalid or overridden value; the note states both as text."""
        if record.fault is not None:
            return "red"
        if column.key != "value":
            return "quiet"
        return "accent" if record.own else None

    def display_text(self, record: Entry, column: EditableColumn) -> str:
        """Return a cell's display text."""
        if column.key == "value":
            return record.value
        if column.key != "remark":
            return localise(column.cell_value(record))
        if record.fault is not None:
            return f"✕ {localise(record.fault)}"
        return tr("changed; suggested: {value}", value=record.proposed) if record.own else ", ".join(record.choices)
