"""Base table model for records in rows under titled columns, shared by all tables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from typing import Any, Final, Generic, Protocol, TypeVar

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QObject, QPersistentModelIndex, Qt

from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.state.undoing import Draft
from wizard.ui.text.i18n import shown, tip

Index = QModelIndex | QPersistentModelIndex
NO_INDEX = QModelIndex()
RECORD_ROLE = Qt.ItemDataRole.UserRole + 1
_LEFT: Final = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
_RIGHT: Final = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
_MOST_RUNS: Final = 40
"""If more row ranges than this are inserted or removed at once, as after a new search, the model is reset."""


class Titled(Protocol):
    """The column properties needed to display a header."""

    @property
    def title(self) -> Text:
        """The header text."""

    @property
    def numeric(self) -> bool:
        """Whether the cells are numbers, which are right-aligned."""


_Record = TypeVar("_Record")
_Column = TypeVar("_Column", bound=Titled)


class GridModel(QAbstractTableModel, Generic[_Record, _Column]):
    """Holds the records and columns; subclasses provide the cell data."""

    def __init__(self, columns: Sequence[_Column], parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.columns = tuple(columns)
        self._records: tuple[_Record, ...] = ()

    def record(self, row: int) -> _Record | None:
        """Return the record of a row."""
        return self._records[row] if 0 <= row < len(self._records) else None

    def rowCount(self, parent: Index = NO_INDEX) -> int:
        """Return the number of records."""
        return 0 if parent.isValid() else len(self._records)

    def columnCount(self, parent: Index = NO_INDEX) -> int:
        """Return the number of columns."""
        return 0 if parent.isValid() else len(self.columns)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return the title of a column."""
        if orientation is not Qt.Orientation.Horizontal:
            return None
        if role == Qt.ItemDataRole.DisplayRole:
            return shown(self.columns[section].title)
        if role == Qt.ItemDataRole.TextAlignmentRole:
            return _RIGHT if self.columns[section].numeric else _LEFT
        return None

    # --- replacing records --------------------------------------------------------------------------------------------

    def _take(self, records: Sequence[_Record], old: Iterable[Hashable], new: Iterable[Hashable]) -> None:
        """Replace the records, matching old and new rows by ``old_keys`` and ``new_keys``.

        A record that remains keeps its row in the view even if it moves, so the focus and any open editor follow it.
        """
        before, after = _numbered(old), _numbered(new)
        if before != after:
            there, wanted = set(before), set(after)
            gone = _runs(number for number, key in enumerate(before) if key not in wanted)
            come = _runs(number for number, key in enumerate(after) if key not in there)
            if len(gone) + len(come) > _MOST_RUNS:
                self.beginResetModel()
                self._records = tuple(records)
                self.endResetModel()
                return
            for first, last in reversed(gone):
                self.beginRemoveRows(NO_INDEX, first, last)
                self._records = (*self._records[:first], *self._records[last + 1 :])
                self.endRemoveRows()
            kept = [key for key in after if key in there]
            self._arrange([key for key in before if key in wanted], kept)
            for first, last in come:
                self.beginInsertRows(NO_INDEX, first, last)
                self._records = (*self._records[:first], *records[first : last + 1], *self._records[first:])
                self.endInsertRows()
        self._records = tuple(records)

    def _arrange(self, before: list[Hashable], after: list[Hashable]) -> None:
        """Reorder the existing rows from the key order ``before`` to ``after``."""
        if before == after:
            return
        self.layoutAboutToBeChanged.emit()
        places = {key: row for row, key in enumerate(after)}
        moved = [places[key] for key in before]
        records = dict(zip(moved, self._records, strict=True))
        self._records = tuple(records[row] for row in range(len(moved)))
        held = self.persistentIndexList()
        self.changePersistentIndexList(held, [self.index(moved[one.row()], one.column()) for one in held])
        self.layoutChanged.emit()


def _numbered(keys: Iterable[Hashable]) -> list[Hashable]:
    """Make keys unique by numbering repeats, because a duplicated row has the same key as its original."""
    named, seen = list(keys), Counter[Hashable]()
    if len(set(named)) == len(named):
        return named
    for number, key in enumerate(named):
        if seen[key]:
            named[number] = (key, seen[key])
        seen[key] += 1
    return named


def _runs(numbers: Iterable[int]) -> list[tuple[int, int]]:
    """Group ascending numbers into (first, last) ranges of consecutive values."""
    runs: list[tuple[int, int]] = []
    for number in numbers:
        if runs and runs[-1][1] == number - 1:
            runs[-1] = runs[-1][0], number
        else:
            runs.append((number, number))
    return runs


def of_draft(draft: Draft, role: int) -> Any:
    """Return the data for ``role`` of a cell with rejected input, or None if the draft does not affect it."""
    match role:
        case Qt.ItemDataRole.DisplayRole | Qt.ItemDataRole.EditRole:
            return draft.text
        case Qt.ItemDataRole.ToolTipRole:
            return tip(draft.message)
        case Qt.ItemDataRole.AccessibleDescriptionRole:
            return draft.message
        case Qt.ItemDataRole.ForegroundRole:
            return theme.colour("red")
        case Qt.ItemDataRole.BackgroundRole:
            return theme.colour("red-soft")
    return None
