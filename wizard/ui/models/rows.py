"""Editable table model of project rows; each cell is parsed like a form field."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import compress, count
from operator import is_not
from typing import Any, NamedTuple

from pydantic import BaseModel
from PySide6.QtCore import QObject, QPersistentModelIndex, Qt

from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.project.answers import get_answer, with_answer
from wizard.ui import theme
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.grid import AnyModelIndex, BaseTableModel, rejected_role_data
from wizard.ui.models.row_texts import RowTextCache
from wizard.ui.state.session import Session
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.glossary import terms_in_templates
from wizard.ui.text.i18n import escape_tooltip
from wizard.ui.text.parsers import INPUT_ERRORS, describe_input_error

_EDITABLE_FLAGS = (
    Qt.ItemFlag.ItemIsSelectable
    | Qt.ItemFlag.ItemIsEnabled
    | Qt.ItemFlag.ItemNeverHasChildren
    | Qt.ItemFlag.ItemIsEditable
)
_DISPLAY_ROLE = Qt.ItemDataRole.DisplayRole
_EDIT_ROLE = Qt.ItemDataRole.EditRole
_VALUE_ROLE = Qt.ItemDataRole.UserRole
_SUPPORTED_ROLES = (_DISPLAY_ROLE, _EDIT_ROLE, _VALUE_ROLE)
"""The roles that have data for a cell without a rejected input. Qt queries a dozen others for every cell it paints."""


class CellMark(NamedTuple):
    """What a doubtful cell shows beside its value, and why."""

    original: str
    explanation: str


class RowsModel(BaseTableModel[BaseModel, EditableColumn]):
    """The project rows at ``path``. Unparsable input stays in its cell and in the session."""

    def __init__(
        self, session: Session, path: str, columns: Sequence[EditableColumn], parent: QObject | None = None
    ) -> None:
        super().__init__(columns, parent)
        self.session = session
        self.path = path
        self._rejected_inputs: dict[str, RejectedInput] = {}
        self.text_cache = RowTextCache(self.columns)
        self.marks: Mapping[tuple[int, int], CellMark] = {}
        """The doubtful cells, by row and column."""
        self.subtitles: Mapping[str, str] = {}
        """A second line for the titles of some columns, by their key."""
        self.after_typing: Callable[[Project, int, str], Project] = lambda project, row, key: project
        """Completes the change of one cell."""

    @property
    def rows(self) -> tuple[BaseModel, ...]:
        """The displayed rows."""
        return self._records

    def refresh(self) -> None:
        """Load the project's current rows; the focus and any open editor follow a row that moves."""
        before: tuple[BaseModel, ...] = self._records
        rows: tuple[BaseModel, ...] = get_answer(self.session.project, self.path)
        rejected_inputs = {
            key: rejected for key, rejected in self.session.rejected_inputs.items() if key.startswith(f"{self.path}.")
        }
        if rows is before and rejected_inputs == self._rejected_inputs:
            return
        changed_rows = list(compress(count(), map(is_not, before, rows, strict=False)))
        moved = {id(before[row]) for row in changed_rows} & {id(rows[row]) for row in changed_rows}
        if len(before) != len(rows):
            self.text_cache.clear()
        if len(before) != len(rows) or moved:
            self._replace_records(rows, map(id, before), map(id, rows))
            changed_rows = []
        else:
            # Rows are immutable: an edited row is a new object at the same index.
            self._records = rows
        if rejected_inputs != self._rejected_inputs:
            self._rejected_inputs = rejected_inputs
            changed_rows = list(range(len(rows)))
        if changed_rows:
            self.dataChanged.emit(self.index(changed_rows[0], 0), self.index(changed_rows[-1], len(self.columns) - 1))

    # --- Qt model interface -------------------------------------------------------------------------------------------

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return the title of a column, or the number of a row."""
        if orientation is Qt.Orientation.Vertical:
            return section + 1 if role == Qt.ItemDataRole.DisplayRole else None
        if role == Qt.ItemDataRole.ToolTipRole:
            terms = terms_in_templates(self.columns[section].title.template)
            return escape_tooltip("\n".join(term.definition(i18n.current_language()) for term in terms))
        title = super().headerData(section, orientation, role)
        if self.subtitles and role == _DISPLAY_ROLE:
            return f"{title}\n{self.subtitles.get(self.columns[section].key, '')}"
        return title

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, value or validation error."""
        rejected_inputs = self.session.rejected_inputs
        if not (rejected_inputs or self.marks or role in _SUPPORTED_ROLES) or not index.isValid():
            return None
        row = index.row()
        column_index = index.column()
        rejected = rejected_inputs.get(self.rejected_key(row, column_index)) if rejected_inputs else None
        if rejected is not None and (rejected_data := rejected_role_data(rejected, role)) is not None:
            return rejected_data
        if mark := self.marks.get((row, column_index)):
            match role:
                case Qt.ItemDataRole.BackgroundRole:
                    return theme.colour("amber-soft")
                case Qt.ItemDataRole.ToolTipRole:
                    return escape_tooltip(mark.explanation)
                case Qt.ItemDataRole.AccessibleDescriptionRole:
                    return mark.explanation
        column = self.columns[column_index]
        if role == _DISPLAY_ROLE:
            return self._display_text(row, column)
        if role == _EDIT_ROLE:
            return column.entry.to_text(self._cell_value(row, column), i18n.current_language())
        return self._cell_value(row, column) if role == _VALUE_ROLE else None

    def flags(self, index: AnyModelIndex) -> Qt.ItemFlag:
        """Mark a cell as editable, unless its column only informs."""
        is_editable = index.isValid() and not self.columns[index.column()].is_read_only
        return _EDITABLE_FLAGS if is_editable else super().flags(index)

    def setData(self, index: AnyModelIndex, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Parse and apply the input; keep invalid input as a rejected input."""
        if role != Qt.ItemDataRole.EditRole or not index.isValid() or self.columns[index.column()].is_read_only:
            return False
        # The project may have changed since the last refresh, so track the row with a persistent index.
        persistent = QPersistentModelIndex(index)
        self.refresh()
        if not persistent.isValid():
            return False
        row = persistent.row()
        column = self.columns[persistent.column()]
        key = self.rejected_key(row, persistent.column())
        try:
            parsed = column.entry.parse(value, i18n.current_language()) if column.options is None else value
            project = self.after_typing(self._project_with_value(row, column, parsed), row, column.key)
        except INPUT_ERRORS as error:
            self._keep_rejected(key, row, column, str(value), describe_input_error(error))
        else:
            self.session.rejected_inputs.drop(key)
            self.session.apply_change(project, self._cell_label(row, column))
        if persistent.isValid():
            self.dataChanged.emit(
                self.index(persistent.row(), persistent.column()), self.index(persistent.row(), persistent.column())
            )
        return True

    # --- rows -------------------------------------------------------------------------------------------------------

    def rejected_key(self, row: int, column: int) -> str:
        """Return the path of a cell."""
        return f"{self.path}.{row}.{self.columns[column].key}"

    def replace_rows(self, rows: Sequence[BaseModel], name: Text, key: str | None = None) -> None:
        """Replace the project's rows; consecutive changes with the same ``key`` merge into one undo step."""
        self.session.apply_change(with_answer(self.session.project, self.path, tuple(rows)), name, key)

    def keep_rows_in_order(self, row_indices: Sequence[int], name: Text) -> None:
        """Keep only the rows at ``row_indices``, in that order, and move their rejected inputs with them."""
        self.move_rejected(row_indices)
        self.replace_rows([self._records[row_index] for row_index in row_indices], name)

    def move_rejected(self, row_indices: Sequence[int]) -> None:
        """Move the rejected inputs to match the upcoming row order ``row_indices``, dropping those of other rows."""
        if self.session.rejected_inputs:
            moved: dict[int, int | None] = dict.fromkeys(range(len(self._records)))
            moved.update({old: new for new, old in enumerate(row_indices)})
            self.session.rejected_inputs.move_rows(self.path, moved)

    def create_cell_parser(self) -> Callable[[EditableColumn, str], Any]:
        """Return a parser for pasted cells that uses the current options and raises an input error on failure."""
        project = self.session.project
        language = i18n.current_language()
        parsers = {column.key: column.create_parser(project, language) for column in self.columns}
        return lambda column, text: parsers[column.key](text)

    def _project_with_value(self, row: int, column: EditableColumn, value: Any) -> Project:
        if column.setter is not None:
            return column.setter(self.session.project, row, value)
        return with_answer(self.session.project, f"{self.path}.{row}.{column.key}", value)

    def _keep_rejected(self, key: str, row: int, column: EditableColumn, text: str, message: str) -> None:
        self.session.store_rejected(key, RejectedInput(text, message, self._cell_label(row, column)))

    def _cell_label(self, row: int, column: EditableColumn) -> Text:
        return Text("{column}, row {row}", column=column.title, row=row + 1)

    def _cell_value(self, row: int, column: EditableColumn) -> Any:
        return column.cell_value(self._records[row])

    def _display_text(self, row: int, column: EditableColumn) -> str:
        return self.text_cache.cell_text(self._records[row], column, self.session.project, i18n.current_language())
