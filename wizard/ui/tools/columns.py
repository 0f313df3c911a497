"""What the columns of a price list or of a buyer's list mean: shown as for a list of VMs, each meaning given once."""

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
    """``changed`` carries by field its heading; that is empty where a field was said to have no column."""

    changed = Signal(dict)

    def __init__(self, meanings: Meanings) -> None:
        super().__init__()
        self._proposed: dict[str, str] = {}
        self._said: dict[str, str] = {}
        """By heading its field, the latest last. Apart from what was proposed: a meaning that somebody only passes
        with the arrow keys goes back to the column that had it."""
        self._tables = ReadTables(meanings)
        self._tables.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._tables.meant.connect(self.mean)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        words = tr("Correct any errors; your choices also apply to the next list with these headings.")
        column.addWidget(label(words, "caption", wrap=True))
        column.addWidget(self._tables)

    def forget(self) -> None:
        """Begin with another list."""
        self._proposed, self._said = {}, {}

    def show_table(self, table: Understood, columns: Mapping[Any, str]) -> None:
        """Show how the list is read with these headings of its fields."""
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
        """Say what a column means: without a field it is left out, without a heading the list lacks that field."""
        self._said.pop(heading, None)
        self._said[heading] = field
        kept = {name: "" if words in self._said else words for name, words in self._proposed.items()}
        self.changed.emit(kept | {name: words for words, name in self._said.items() if name})
