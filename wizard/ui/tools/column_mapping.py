"""Map the columns of a price list or requirement list to fields, each field to one column at most."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QSizePolicy, QVBoxLayout, QWidget

from wizard.model.imported.column_meanings import REASON_USER_CHOICE, ColumnCertainty, TableInterpretation
from wizard.ui.inventory.column_mapping import ColumnMappingView, MappableFields
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label


class ColumnMappingForm(QWidget):
    """Column mapping editor. ``changed`` carries the heading for each field, empty if it has no column."""

    changed = Signal(dict)

    def __init__(self, meanings: MappableFields) -> None:
        super().__init__()
        self._proposed: dict[str, str] = {}
        self._overrides: dict[str, str] = {}
        """The user's field for each heading, the latest last.

        Kept apart from the proposal, so that a field that is only passed with the arrow keys returns to its original
        column.
        """
        self._tables = ColumnMappingView(meanings)
        self._tables.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._tables.column_mapped.connect(self.assign_column)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        hint = tr("Correct any errors; your choices also apply to the next list with these headings.")
        self.hint = create_label(hint, "caption", wrap=True)
        column.addWidget(self.hint)
        column.addWidget(self._tables)

    def reset_mapping(self) -> None:
        """Clear the mapping for a new list."""
        self._proposed = {}
        self._overrides = {}

    def show_table(self, table: TableInterpretation, columns: Mapping[Any, str]) -> None:
        """Show the list with the given heading for each field."""
        field_counts = Counter(column.field for column in table.columns)
        unique = {
            column.field: column.heading for column in table.columns if column.field and field_counts[column.field] == 1
        }
        proposed = {
            field: heading for field, heading in {**unique, **columns}.items() if heading not in self._overrides
        }
        self._proposed = proposed | self._proposed
        annotated = (
            replace(column, reason=REASON_USER_CHOICE, sure=ColumnCertainty.CERTAIN)
            if self._overrides.get(column.heading) == column.field
            else column
            for column in table.columns
        )
        self._tables.show_tables([replace(table, columns=tuple(annotated))])

    def assign_column(self, heading: str, field: str) -> None:
        """Map a column to a field. An empty field ignores the column; an empty heading marks the field as absent."""
        self._overrides.pop(heading, None)
        self._overrides[heading] = field
        proposed = {name: "" if title in self._overrides else title for name, title in self._proposed.items()}
        self.changed.emit(proposed | {name: title for title, name in self._overrides.items() if name})
