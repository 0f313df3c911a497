"""Map the columns of a price list or requirement list to fields, each field to one column at most."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QSizePolicy, QVBoxLayout, QWidget

from wizard.model.understood import AS_SAID, Sureness, Understood
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import label
from wizard.ui.widgets.inventory.read_columns import Meanings, ReadTables


class ColumnsForm(QWidget):
    """Column mapping editor. ``changed`` carries the heading for each field, empty if it has no column."""

    changed = Signal(dict)

    def __init__(self, meanings: Meanings) -> None:
        super().__init__()
        self._proposed: dict[str, str] = {}
        self._said: dict[str, str] = {}
        """The user's field for each heading, the latest last.

        Kept apart from the proposal, so that a field that is only passed with the arrow keys returns to its original
        column.
        """
        self._tables = ReadTables(meanings)
        self._tables.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._tables.meant.connect(self.mean)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        words = tr("Correct any errors; your choices also apply to the next list with these headings.")
        column.addWidget(label(words, "caption", wrap=True))
        column.addWidget(self._tables)

    def forget(self) -> None:
        """Clear the mapping for a new list."""
        self._proposed, self._said = {}, {}

    def show_table(self, table: Understood, columns: Mapping[Any, str]) -> None:
        """Show the list with the given heading for each field."""
        read = Counter(one.field for one in table.columns)
        every_once = {one.field: one.heading for one in table.columns if one.field and read[one.field] == 1}
        found = {field: heading for field, heading in {**every_once, **columns}.items() if heading not in self._said}
        self._proposed = found | self._proposed
        every = (
            replace(one, reason=AS_SAID, sure=Sureness.CERTAIN) if self._said.get(one.heading) == one.field else one
            for one in table.columns
        )
        self._tables.show_tables([replace(table, columns=tuple(every))])

    def mean(self, heading: str, field: str) -> None:
        """Map a column to a field. An empty field ignores the column; an empty heading marks the field as absent."""
        self._said.pop(heading, None)
        self._said[heading] = field
        kept = {name: "" if words in self._said else words for name, words in self._proposed.items()}
        self.changed.emit(kept | {name: words for words, name in self._said.items() if name})
