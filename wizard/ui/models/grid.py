"""Base table model for records in rows under titled columns, shared by all tables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from typing import Any, Final, Protocol

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QObject, QPersistentModelIndex, Qt

from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text.i18n import escape_tooltip, localise

AnyModelIndex = QModelIndex | QPersistentModelIndex
NO_INDEX = QModelIndex()
RECORD_ROLE = Qt.ItemDataRole.UserRole + 1
_ALIGN_LEFT: Final = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
_ALIGN_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
_MAX_CHANGED_RANGES: Final = 40
"""If more row ranges than this are inserted or removed at once, as after a new search, the model is reset."""


class ColumnHeader(Protocol):
    """The column properties needed to display a header."""

    @property
    def title(self) -> Text:
        """The header text."""

    @property
    def numeric(self) -> bool:
        """Whether the cells are numbers, which are right-aligned."""


class BaseTableModel[Record, Column: ColumnHeader](QAbstractTableModel):
    """Holds the records and columns; subclasses provide the cell data."""

    def __init__(self, columns: Sequence[Column], parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.columns = tuple(columns)
        self._records: tuple[Record, ...] = ()

    def record(self, row: int) -> Record | None:
        """Return the record of a row."""
        return self._records[row] if 0 <= row < len(self._records) else None

    def rowCount(self, parent: AnyModelIndex = NO_INDEX) -> int:
        """Return the number of records."""
        return 0 if parent.isValid() else len(self._records)

    def columnCount(self, parent: AnyModelIndex = NO_INDEX) -> int:
        """Return the number of columns."""
        return 0 if parent.isValid() else len(self.columns)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return the title of a column."""
        if orientation is not Qt.Orientation.Horizontal:
            return None
        if role == Qt.ItemDataRole.DisplayRole:
            return localise(self.columns[section].title)
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return _ALIGN_RIGHT if self.columns[section].numeric else _ALIGN_LEFT
        return None

    # --- replacing records --------------------------------------------------------------------------------------------

    def _replace_records(
        self, records: Sequence[Record], old_keys: Iterable[Hashable], new_keys: Iterable[Hashable]
    ) -> None:
        """Replace the records, matching old and new rows by ``old_keys`` and ``new_keys``.

        A record that remains keeps its row in the view even if it moves, so the focus and any open editor follow it.
        """
        before = _make_keys_unique(old_keys)
        after = _make_keys_unique(new_keys)
        if before != after:
            before_set = set(before)
            after_set = set(after)
            removed = _consecutive_ranges(number for number, key in enumerate(before) if key not in after_set)
            inserted = _consecutive_ranges(number for number, key in enumerate(after) if key not in before_set)
            if len(removed) + len(inserted) > _MAX_CHANGED_RANGES:
                self.beginResetModel()
                self._records = tuple(records)
                self.endResetModel()
                return
            for first, last in reversed(removed):
                self.beginRemoveRows(NO_INDEX, first, last)
                self._records = (*self._records[:first], *self._records[last + 1 :])
                self.endRemoveRows()
            kept = [key for key in after if key in before_set]
            self._reorder_rows([key for key in before if key in after_set], kept)
            for first, last in inserted:
                self.beginInsertRows(NO_INDEX, first, last)
                self._records = (*self._records[:first], *records[first : last + 1], *self._records[first:])
                self.endInsertRows()
        self._records = tuple(records)

    def _reorder_rows(self, before: list[Hashable], after: list[Hashable]) -> None:
        """Reorder the existing rows from the key order ``before`` to ``after``."""
        if before == after:
            return
        self.layoutAboutToBeChanged.emit()
        row_by_key = {key: row for row, key in enumerate(after)}
        new_rows = [row_by_key[key] for key in before]
        records = dict(zip(new_rows, self._records, strict=True))
        self._records = tuple(records[row] for row in range(len(new_rows)))
        persistent = self.persistentIndexList()
        self.changePersistentIndexList(
            persistent, [self.index(new_rows[index.row()], index.column()) for index in persistent]
        )
        self.layoutChanged.emit()


def _make_keys_unique(keys: Iterable[Hashable]) -> list[Hashable]:
    """Make keys unique by numbering repeats, because a duplicated row has the same key as its original."""
    unique = list(keys)
    seen = Counter[Hashable]()
    if len(set(unique)) == len(unique):
        return unique
    for number, key in enumerate(unique):
        if seen[key]:
            unique[number] = (key, seen[key])
        seen[key] += 1
    return unique


def _consecutive_ranges(numbers: Iterable[int]) -> list[tuple[int, int]]:
    """Group ascending numbers into (first, last) ranges of consecutive values."""
    ranges: list[tuple[int, int]] = []
    for number in numbers:
        if ranges and ranges[-1][1] == number - 1:
            ranges[-1] = ranges[-1][0], number
        else:
            ranges.append((number, number))
    return ranges


def rejected_role_data(rejected: RejectedInput, role: int) -> Any:
    """Return the data for ``role`` of a cell with rejected input, or None if that has no effect on it."""
    match role:
        case Qt.ItemDataRole.DisplayRole | Qt.ItemDataRole.EditRole:
            return rejected.text
        case Qt.ItemDataRole.ToolTipRole:
            return escape_tooltip(rejected.message)
        case Qt.ItemDataRole.AccessibleDescriptionRole:
            return rejected.message
        case Qt.ItemDataRole.ForegroundRole:
            return theme.colour("red")
        case Qt.ItemDataRole.BackgroundRole:
            return theme.colour("red-soft")
    return None
