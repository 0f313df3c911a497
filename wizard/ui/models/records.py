"""Table model of read-only records."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Final

from PySide6.QtCore import Qt, Signal

from wizard.model.values.text import Text
from wizard.ui.models.grid import RECORD_ROLE, AnyModelIndex, BaseTableModel
from wizard.ui.text.i18n import escape_tooltip, localise

CHECK_COLUMN: Final = 0


@dataclass(frozen=True)
class RecordColumn[Record]:
    """A read-only column: its title and the function that formats a record's cell."""

    title: Text
    format_cell: Callable[[Record], str]
    width: int = 100
    numeric: bool = False
    format_tooltip: Callable[[Record], str] | None = None


class RecordsModel[Record](BaseTableModel[Record, RecordColumn[Record]]):
    """One record per row; ``RECORD_ROLE`` returns the record itself."""

    announcement: str | None = None
    """What the cells give a screen reader as their description, while the table announces it."""

    def set_records(self, records: Sequence[Record]) -> None:
        """Replace the records and reset the model."""
        self.beginResetModel()
        self._records = tuple(records)
        self.endResetModel()

    def all_records(self) -> tuple[Record, ...]:
        """Return the displayed records."""
        return self._records

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's text, tooltip or record."""
        if not index.isValid():
            return None
        record = self._records[index.row()]
        column = self.columns[index.column()]
        if role == Qt.ItemDataRole.ToolTipRole:
            return escape_tooltip((column.format_tooltip or column.format_cell)(record))
        if role == Qt.ItemDataRole.DisplayRole:
            return column.format_cell(record)
        if role == Qt.ItemDataRole.AccessibleDescriptionRole:
            return self.announcement
        return record if role == RECORD_ROLE else None


class CheckableRecordsModel[Record](RecordsModel[Record]):
    """Records with a check box in their first cell. A subclass stores the ticks."""

    checks_changed = Signal()

    def is_checkable(self, row: Record) -> bool:
        """Return whether a record has a check box."""
        return True

    def is_checked(self, row: Record) -> bool:
        """Return whether a record is ticked."""
        raise NotImplementedError

    def toggle(self, row: Record) -> None:
        """Tick or untick a record."""
        raise NotImplementedError

    def _on_checks_changed(self) -> None:
        if self._records:
            self.dataChanged.emit(self.index(0, CHECK_COLUMN), self.index(len(self._records) - 1, CHECK_COLUMN))
        self.checks_changed.emit()

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Add the check state. Orca does not read it from a cell, so it is also put in words."""
        if role == Qt.ItemDataRole.CheckStateRole and self._has_check_box(index):
            return Qt.CheckState.Checked if self.is_checked(self._records[index.row()]) else Qt.CheckState.Unchecked
        if role == Qt.ItemDataRole.AccessibleTextRole and self._has_check_box(index):
            text = Text("{name}, ticked") if self.is_checked(self._records[index.row()]) else Text("{name}, not ticked")
            return localise(text.filled(name=super().data(index)))
        return super().data(index, role)

    def flags(self, index: AnyModelIndex) -> Qt.ItemFlag:
        """Make a cell with a check box checkable."""
        flags = super().flags(index)
        return flags | Qt.ItemFlag.ItemIsUserCheckable if self._has_check_box(index) else flags

    def setData(self, index: AnyModelIndex, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Toggle a check box."""
        if role != Qt.ItemDataRole.CheckStateRole or not self._has_check_box(index):
            return False
        self.toggle(self._records[index.row()])
        return True

    def _has_check_box(self, index: AnyModelIndex) -> bool:
        row = self.record(index.row())
        return row is not None and index.column() == CHECK_COLUMN and self.is_checkable(row)
