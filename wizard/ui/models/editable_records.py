"""Table model of computed records whose cells edit the project; each edit is one undo step.

Rejected input stays in its cell as a session rejected input, with the reason, until it is corrected or discarded.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any

from PySide6.QtCore import QObject, Qt

from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.grid import RECORD_ROLE, AnyModelIndex, BaseTableModel, rejected_role_data
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec, describe_input_error


class EditableRecordsModel[Record](BaseTableModel[Record, EditableColumn]):
    """One record per row. Subclasses define a record's key, its formatting and the effect of an edit."""

    def __init__(
        self, session: Session, path: str, columns: Sequence[EditableColumn], parent: QObject | None = None
    ) -> None:
        super().__init__(columns, parent)
        self.session = session
        self.path = path
        self._rejected_inputs: dict[str, RejectedInput] = {}

    # --- subclass hooks -----------------------------------------------------------------------------------------------

    def record_key(self, record: Record) -> str:
        """Return a key that identifies the record regardless of its row."""
        raise NotImplementedError

    def undo_label(self, record: Record, column: EditableColumn) -> Text:
        """Return the name of an edit in the undo history."""
        raise NotImplementedError

    def apply_edit(self, record: Record, column: EditableColumn, value: Any) -> Project:
        """Return the project with the edit applied; None reverts it. Raise an input error if it is rejected."""
        raise NotImplementedError

    def is_editable(self, record: Record, column: EditableColumn) -> bool:
        """Return whether a cell can be edited."""
        raise NotImplementedError

    def display_text(self, record: Record, column: EditableColumn) -> str:
        """Return the text displayed in a cell."""
        raise NotImplementedError

    def codec_for(self, record: Record, column: EditableColumn) -> FieldCodec:
        """Return the codec that parses a cell's input."""
        return column.entry

    def edit_text(self, record: Record, column: EditableColumn) -> str:
        """Return the initial text of the cell's editor."""
        return column.entry.to_text(column.cell_value(record), i18n.current_language())

    def option_value(self, record: Record, column: EditableColumn) -> Any:
        """Return the record's value in a column that has options."""
        return column.cell_value(record)

    def is_unchanged(self, record: Record, column: EditableColumn, value: Any) -> bool:
        """Return whether input is what the cell already has."""
        old = self.edit_text(record, column) if column.options is None else self.option_value(record, column)
        return bool(value == old)

    def tooltip_text(self, record: Record, column: EditableColumn) -> str:
        """Return the cell's tooltip."""
        return self.display_text(record, column)

    def text_colour_role(self, record: Record, column: EditableColumn) -> str | None:
        """Return the theme colour role of the cell's text, or None for the default."""
        return None

    # --- records ----------------------------------------------------------------------------------------------------

    def set_records(self, records: Sequence[Record]) -> None:
        """Replace the records; rows that remain keep their height and any open editor."""
        before = self._records
        after = tuple(records)
        rejected_inputs = {
            key: rejected for key, rejected in self.session.rejected_inputs.items() if key.startswith(f"{self.path}.")
        }
        self._replace_records(after, map(self.record_key, before), map(self.record_key, after))
        if after and (before != after or rejected_inputs != self._rejected_inputs):
            self.dataChanged.emit(self.index(0, 0), self.index(len(after) - 1, len(self.columns) - 1))
        self._rejected_inputs = rejected_inputs

    def rejected_key(self, record: Record, column: EditableColumn) -> str:
        """Return the key under which the session stores a cell's rejected input."""
        return f"{self.path}.{self.record_key(record)}.{column.key}"

    # --- Qt model interface -------------------------------------------------------------------------------------------

    def flags(self, index: AnyModelIndex) -> Qt.ItemFlag:
        """Return the item flags, marking editable cells."""
        base = super().flags(index)
        record = self.record(index.row()) if index.isValid() else None
        if record is None or not self.is_editable(record, self.columns[index.column()]):
            return base
        return base | Qt.ItemFlag.ItemIsEditable

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, tooltip or validation error."""
        record = self.record(index.row()) if index.isValid() else None
        if record is None:
            return None
        rejected_inputs = self.session.rejected_inputs
        column = self.columns[index.column()]
        rejected = rejected_inputs.get(self.rejected_key(record, column)) if rejected_inputs else None
        if rejected is not None and (rejected_data := rejected_role_data(rejected, role)) is not None:
            return rejected_data
        match role:
            case Qt.ItemDataRole.DisplayRole:
                return self.display_text(record, column)
            case Qt.ItemDataRole.EditRole:
                return self.edit_text(record, column)
            case Qt.ItemDataRole.UserRole:
                return None if column.options is None else self.option_value(record, column)
            case Qt.ItemDataRole.ToolTipRole:
                return escape_tooltip(self.tooltip_text(record, column))
            case Qt.ItemDataRole.ForegroundRole:
                colour_role = self.text_colour_role(record, column)
                return None if colour_role is None else theme.colour(colour_role)
        return record if role == RECORD_ROLE else None

    def setData(self, index: AnyModelIndex, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Apply an edit. Empty input reverts the change, and re-entering the old value discards the rejected input."""
        if not index.isValid() or role != Qt.ItemDataRole.EditRole:
            return False
        self.enter(index, value)
        return True

    def enter(self, index: AnyModelIndex, value: Any, step: Text | None = None) -> None:
        """Apply input to a cell. Consecutive inputs that name the same ``step`` are undone together."""
        record = self._records[index.row()]
        column = self.columns[index.column()]
        key = self.rejected_key(record, column)
        name = self.undo_label(record, column)
        is_changed = not self.is_unchanged(record, column, value)
        codec = self.codec_for(record, column)
        try:
            if is_changed:
                parsed = codec.parse(value, i18n.current_language()) if column.options is None else value
                project = self.apply_edit(record, column, fraction_to_decimal(parsed))
        except INPUT_ERRORS as error:
            self.session.store_rejected(key, RejectedInput(str(value), describe_input_error(error), name))
        else:
            self.session.rejected_inputs.drop(key)
            if is_changed:
                self.session.apply_change(project, step or name, None if step is None else self.path)
        self.dataChanged.emit(index, index)


def fraction_to_decimal(value: Any) -> Any:
    """Convert a Fraction to the Decimal that the offer model expects; the model rejects inexact values."""
    if not isinstance(value, Fraction):
        return value
    return Decimal(value.numerator) / Decimal(value.denominator)
