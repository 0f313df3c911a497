"""Table model of computed records whose cells edit the project; each edit is one undo step.

Rejected input stays in its cell as a session draft, with the reason, until it is corrected or discarded.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, TypeVar

from PySide6.QtCore import QObject, Qt

from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.columns import Column
from wizard.ui.models.grid import RECORD_ROLE, GridModel, Index, of_draft
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tip
from wizard.ui.text.parsers import REFUSALS, refusal

_Record = TypeVar("_Record")


class EditedModel(GridModel[_Record, Column]):
    """One record per row. Subclasses define a record's key, its formatting and the effect of an edit."""

    def __init__(self, session: Session, path: str, columns: Sequence[Column], parent: QObject | None = None) -> None:
        super().__init__(columns, parent)
        self.session, self.path = session, path
        self._drafts: dict[str, Draft] = {}

    # --- subclass hooks -----------------------------------------------------------------------------------------------

    def key(self, record: _Record) -> str:
        """Return a key that identifies the record regardless of its row."""
        raise NotImplementedError

    def name(self, record: _Record, column: Column) -> Text:
        """Return the name of an edit in the undo history."""
        raise NotImplementedError

    def changed(self, record: _Record, column: Column, value: Any) -> Project:
        """Return the project with the edit applied; None reverts it. Raise an input error if it is rejected."""
        raise NotImplementedError

    def editable(self, record: _Record, column: Column) -> bool:
        """Return whether a cell can be edited."""
        raise NotImplementedError

    def write(self, record: _Record, column: Column) -> str:
        """Return the text displayed in a cell."""
        raise NotImplementedError

    def typed(self, record: _Record, column: Column) -> str:
        """Return the initial text of the cell's editor."""
        return column.entry.write(column.value(record), i18n.current())

    def raw(self, record: _Record, column: Column) -> Any:
        """Return the record's value in a column that has options."""
        return column.value(record)

    def hint(self, record: _Record, column: Column) -> str:
        """Return the cell's tooltip."""
        return self.write(record, column)

    def ink(self, record: _Record, column: Column) -> str | None:
        """Return the theme colour role of the cell's text, or None for the default."""
        return None

    # --- records ----------------------------------------------------------------------------------------------------

    def show(self, records: Sequence[_Record]) -> None:
        """Replace the records; rows that remain keep their height and any open editor."""
        before, after = self._records, tuple(records)
        drafts = {key: one for key, one in self.session.drafts.items() if key.startswith(f"{self.path}.")}
        self._take(after, map(self.key, before), map(self.key, after))
        if after and (before != after or drafts != self._drafts):
            self.dataChanged.emit(self.index(0, 0), self.index(len(after) - 1, len(self.columns) - 1))
        self._drafts = drafts

    def draft_key(self, record: _Record, column: Column) -> str:
        """Return the key under which the session stores a cell's rejected input."""
        return f"{self.path}.{self.key(record)}.{column.key}"

    # --- Qt model interface -------------------------------------------------------------------------------------------

    def flags(self, index: Index) -> Qt.ItemFlag:
        """Return the item flags, marking editable cells."""
        base = super().flags(index)
        record = self.record(index.row()) if index.isValid() else None
        if record is None or not self.editable(record, self.columns[index.column()]):
            return base
        return base | Qt.ItemFlag.ItemIsEditable

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, tooltip or validation error."""
        record = self.record(index.row()) if index.isValid() else None
        if record is None:
            return None
        drafts = self.session.drafts
        column = self.columns[index.column()]
        draft = drafts.get(self.draft_key(record, column)) if drafts else None
        if draft is not None and (said := of_draft(draft, role)) is not None:
            return said
        match role:
            case Qt.ItemDataRole.DisplayRole:
                return self.write(record, column)
            case Qt.ItemDataRole.EditRole:
                return self.typed(record, column)
            case Qt.ItemDataRole.UserRole:
                return None if column.options is None else self.raw(record, column)
            case Qt.ItemDataRole.ToolTipRole:
                return tip(self.hint(record, column))
            case Qt.ItemDataRole.ForegroundRole:
                ink = self.ink(record, column)
                return None if ink is None else theme.colour(ink)
        return record if role == RECORD_ROLE else None

    def setData(self, index: Index, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Apply an edit. Empty input reverts the change, and re-entering the old value discards the draft."""
        record = self.record(index.row()) if index.isValid() else None
        if record is None or role != Qt.ItemDataRole.EditRole:
            return False
        column = self.columns[index.column()]
        key, name = self.draft_key(record, column), self.name(record, column)
        old = self.raw(record, column) if column.options is not None else self.typed(record, column)
        try:
            if value != old:
                read = column.entry.parse(value, i18n.current()) if column.options is None else value
                project = self.changed(record, column, exact(read))
        except REFUSALS as error:
            self.session.keep_draft(key, Draft(str(value), refusal(error), name))
        else:
            self.session.drop_draft(key)
            if value != old:
                self.session.change(project, name)
        self.dataChanged.emit(index, index)
        return True


def exact(value: Any) -> Any:
    """Convert a Fraction to the Decimal that the offer model expects; the model rejects inexact values."""
    if not isinstance(value, Fraction):
        return value
    return Decimal(value.numerator) / Decimal(value.denominator)
