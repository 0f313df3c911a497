"""Table model of read-only records."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from PySide6.QtCore import Qt

from wizard.model.text import Text
from wizard.ui.models.grid import RECORD_ROLE, GridModel, Index
from wizard.ui.text.i18n import tip

_Record = TypeVar("_Record")


@dataclass(frozen=True)
class Field(Generic[_Record]):
    """A read-only column: its title and the function that formats a record's cell."""

    title: Text
    write: Callable[[_Record], str]
    width: int = 100
    numeric: bool = False
    hint: Callable[[_Record], str] | None = None


class RecordsModel(GridModel[_Record, Field[_Record]]):
    """One record per row; ``RECORD_ROLE`` returns the record itself."""

    def show(self, records: Sequence[_Record]) -> None:
        """Replace the records and reset the model."""
        self.beginResetModel()
        self._records = tuple(records)
        self.endResetModel()

    def shown(self) -> tuple[_Record, ...]:
        """Return the displayed records."""
        return self._records

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's text, tooltip or record."""
        if not index.isValid():
            return None
        record = self._records[index.row()]
        field = self.columns[index.column()]
        if role == Qt.ItemDataRole.ToolTipRole:
            return tip((field.hint or field.write)(record))
        if role == Qt.ItemDataRole.DisplayRole:
            return field.write(record)
        return record if role == RECORD_ROLE else None
