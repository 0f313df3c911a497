"""Editable table model of project rows; each cell is parsed like a form field."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from pydantic import BaseModel
from PySide6.QtCore import QObject, QPersistentModelIndex, Qt

from wizard.flow.guided.glossary import terms_in
from wizard.flow.project.answers import answer, answered
from wizard.model.faults import InputFault
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.models.columns import Column
from wizard.ui.models.grid import GridModel, Index, of_draft
from wizard.ui.models.row_texts import RowTexts
from wizard.ui.state.session import Session
from wizard.ui.state.undoing import Draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tip
from wizard.ui.text.parsers import REFUSALS, refusal

_EDITABLE = (
    Qt.ItemFlag.ItemIsSelectable
    | Qt.ItemFlag.ItemIsEnabled
    | Qt.ItemFlag.ItemNeverHasChildren
    | Qt.ItemFlag.ItemIsEditable
)
_SHOWN, _EDITED, _VALUE = Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.EditRole, Qt.ItemDataRole.UserRole
_ANSWERED = (_SHOWN, _EDITED, _VALUE)
"""The roles that have data for a cell without a draft. Qt queries a dozen others for every cell it paints."""


class RowsModel(GridModel[BaseModel, Column]):
    """The project rows at ``path``. Unparsable input stays in its cell as a session draft."""

    def __init__(self, session: Session, path: str, columns: Sequence[Column], parent: QObject | None = None) -> None:
        super().__init__(columns, parent)
        self.session, self.path = session, path
        self._drafts: dict[str, Draft] = {}
        self.texts = RowTexts(self.columns)

    @property
    def rows(self) -> tuple[BaseModel, ...]:
        """The displayed rows."""
        return self._records

    def refresh(self) -> None:
        """Load the project's current rows; the focus and any open editor follow a row that moves."""
        before: tuple[BaseModel, ...] = self._records
        rows: tuple[BaseModel, ...] = answer(self.session.project, self.path)
        drafts = {key: draft for key, draft in self.session.drafts.items() if key.startswith(f"{self.path}.")}
        if rows is before and drafts == self._drafts:
            return
        renewed = [row for row, (old, new) in enumerate(zip(before, rows, strict=False)) if old is not new]
        moved = {id(before[row]) for row in renewed} & {id(rows[row]) for row in renewed}
        if len(before) != len(rows):
            self.texts.forget()
        if len(before) != len(rows) or moved:
            self._take(rows, map(id, before), map(id, rows))
            renewed = []
        else:
            # Rows are immutable: an edited row is a new object at the same index.
            self._records = rows
        if drafts != self._drafts:
            self._drafts, renewed = drafts, list(range(len(rows)))
        if renewed:
            self.dataChanged.emit(self.index(renewed[0], 0), self.index(renewed[-1], len(self.columns) - 1))

    # --- Qt model interface -------------------------------------------------------------------------------------------

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return the title of a column, or the number of a row."""
        if orientation is Qt.Orientation.Vertical:
            return section + 1 if role == Qt.ItemDataRole.DisplayRole else None
        if role == Qt.ItemDataRole.ToolTipRole:
            terms = terms_in(self.columns[section].title.template)
            return tip("\n".join(term.text(i18n.current()) for term in terms))
        return super().headerData(section, orientation, role)

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, value or validation error."""
        drafts = self.session.drafts
        if not (drafts or role in _ANSWERED) or not index.isValid():
            return None
        row, place = index.row(), index.column()
        draft = drafts.get(self.draft_key(row, place)) if drafts else None
        if draft is not None and (said := of_draft(draft, role)) is not None:
            return said
        column = self.columns[place]
        if role == _SHOWN:
            return self._display(row, column)
        if role == _EDITED:
            return column.entry.write(self._value(row, column), i18n.current())
        return self._value(row, column) if role == _VALUE else None

    def flags(self, index: Index) -> Qt.ItemFlag:
        """Mark every cell as editable."""
        return _EDITABLE if index.isValid() else super().flags(index)

    def setData(self, index: Index, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Parse and apply the input; keep invalid input as a draft."""
        if role != Qt.ItemDataRole.EditRole or not index.isValid():
            return False
        # The project may have changed since the last refresh, so track the row with a persistent index.
        place = QPersistentModelIndex(index)
        self.refresh()
        if not place.isValid():
            return False
        row, column = place.row(), self.columns[place.column()]
        key = self.draft_key(row, place.column())
        try:
            read = column.entry.parse(value, i18n.current()) if column.options is None else value
            project = self._put(row, column, read)
        except REFUSALS as error:
            self._keep(key, row, column, str(value), refusal(error))
        else:
            self.session.drop_draft(key)
            self.session.change(project, self._name(row, column))
        if place.isValid():
            self.dataChanged.emit(self.index(place.row(), place.column()), self.index(place.row(), place.column()))
        return True

    # --- rows -------------------------------------------------------------------------------------------------------

    def draft_key(self, row: int, column: int) -> str:
        """Return the path of a cell."""
        return f"{self.path}.{row}.{self.columns[column].key}"

    def replace(self, rows: Sequence[BaseModel], name: Text, key: str | None = None) -> None:
        """Replace the project's rows; consecutive changes with the same ``key`` merge into one undo step."""
        self.session.change(answered(self.session.project, self.path, tuple(rows)), name, key)

    def arrange(self, numbers: Sequence[int], name: Text) -> None:
        """Keep only the rows at ``row_indices``, in that order, and move their drafts with them."""
        self.move_drafts(numbers)
        self.replace([self._records[number] for number in numbers], name)

    def move_drafts(self, numbers: Sequence[int]) -> None:
        """Move the drafts to match the upcoming row order ``row_indices``, dropping those of other rows."""
        if self.session.drafts:
            moved: dict[int, int | None] = dict.fromkeys(range(len(self._records)))
            moved.update({old: new for new, old in enumerate(numbers)})
            self.session.move_drafts(self.path, moved)

    def reader(self) -> Callable[[Column, str], Any]:
        """Return a parser for pasted cells that uses the current options and raises an input error on failure."""
        project, language = self.session.project, i18n.current()
        known: dict[str, dict[str, Any]] = {}
        for column in self.columns:
            if column.options is not None:
                options = column.options(project)
                known[column.key] = {str(value).casefold(): value for value, _ in options}
                known[column.key] |= {words.casefold(): value for value, words in options}

        def read(column: Column, text: str) -> Any:
            if column.key not in known:
                return column.entry.parse(text, language)
            word = text.strip().casefold()
            if word not in known[column.key]:
                raise InputFault(Text("“{text}” is not one of the choices", text=text.strip()[:40]))
            return known[column.key][word]

        return read

    def _put(self, row: int, column: Column, value: Any) -> Project:
        if column.put is not None:
            return column.put(self.session.project, row, value)
        return answered(self.session.project, f"{self.path}.{row}.{column.key}", value)

    def _keep(self, key: str, row: int, column: Column, text: str, message: str) -> None:
        self.session.keep_draft(key, Draft(text, message, self._name(row, column)))

    def _name(self, row: int, column: Column) -> Text:
        return Text("{column}, row {row}", column=column.title, row=row + 1)

    def _value(self, row: int, column: Column) -> Any:
        return column.value(self._records[row])

    def _display(self, row: int, column: Column) -> str:
        return self.texts.cell(self._records[row], column, self.session.project, i18n.current())
