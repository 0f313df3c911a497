"""The rarer fields of a row of servers or storage."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QFrame, QVBoxLayout

from wizard.ui.current_setup.equipment_kinds import EquipmentKind
from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import create_label, show_text
from wizard.ui.widgets.fields.form import ChoiceField, FormField, LineField, unknown_placeholder
from wizard.ui.widgets.fields.project_fields import ConditionalFields

_COLUMNS: Final = 4


class EquipmentDetails(QFrame):
    """One panel serves all rows of a kind, since only one row's details are open at a time."""

    def __init__(self, session: Session, kind: EquipmentKind) -> None:
        super().__init__()
        self._session = session
        self._kind = kind
        self.setProperty("role", "inset")
        self._grid = ConditionalFields(session, *map(self._create_field, kind.details), columns=_COLUMNS)
        column = QVBoxLayout(self)
        column.setContentsMargins(12, 8, 12, 12)
        column.addWidget(self._grid)
        self.remark = create_label("", "caption", wrap=True)
        column.addWidget(self.remark)

    def _create_field(self, column: EditableColumn) -> FormField:
        kind = self._kind
        path = f"{kind.path}.{column.key}"
        if column.options is not None:
            return ChoiceField(self._session, path, column.title, ()).with_caption()
        placeholder = localise(kind.placeholders.get(column.key)) or unknown_placeholder()
        field = LineField(self._session, path, column.title, column.entry, placeholder=placeholder)
        field.edit.setToolTip(localise(kind.tooltips.get(column.key)))
        return field.with_caption()

    def show_row(self, row: int) -> None:
        """Show the values of a stored row. A field that does not apply stays while it holds a value."""
        project = self._session.project
        shown = []
        for column, (name, field) in zip(self._kind.details, self._grid.fields.items(), strict=True):
            field.path = f"{self._kind.path}.{row}.{column.key}"
            if isinstance(field, ChoiceField) and column.options is not None:
                options = column.options(project)
                field.set_options(options)
                # Without a load, there is no kind of measurement either.
                is_listed = any(value == field.value() for value, _ in options)
                field.combo.brief_text = "" if is_listed else unknown_placeholder()
            if column.applies_to(project) or field.is_set():
                shown.append(name)
        self._grid.show_only(shown)
        stored = self._kind.read(project, row)
        remarks = () if stored is None else self._kind.remarks(project, stored)
        show_text(self.remark, " ".join(map(localise, remarks)))
