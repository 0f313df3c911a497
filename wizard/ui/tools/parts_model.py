"""Editable table model of a catalogue's parts, with list price, discount, purchase and selling price."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any, Final

from PySide6.QtCore import QObject, Qt

from wizard.model.catalogue import HostedBackup, Part, Price, Subscription
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui import theme
from wizard.ui.models.columns import Column, Option
from wizard.ui.models.grid import RECORD_ROLE, GridModel, Index, of_draft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tip, tr
from wizard.ui.text.parsers import DateEntry, MoneyEntry, TextEntry
from wizard.ui.tools.catalogue_editor import CatalogueEditor

_STATE: Final = "state"
_MISSING: Final = "missing"
_SHOWN: Final = Qt.ItemFlag.ItemIsSelectable | Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemNeverHasChildren
_EDITABLE: Final = _SHOWN | Qt.ItemFlag.ItemIsEditable
CONFIDENCE: Final = {
    "A": Text("seen at a reseller"),
    "B": Text("from a third party"),
    "C": Text("estimated"),
}
_YES_NO: Final = {True: Text("yes"), False: Text("no")}


def _confidences(project: Project) -> list[Option]:
    return [(level, shown(words)) for level, words in CONFIDENCE.items()]


def _availabilities(project: Project) -> list[Option]:
    return [(value, shown(words)) for value, words in _YES_NO.items()]


def columns() -> tuple[Column, ...]:
    """Return the table's columns; the remark and missing-data columns are read-only."""
    return (
        Column("vendor", Text("Manufacturer"), TextEntry(), 88),
        Column("name", Text("Part"), TextEntry(), 218),
        Column("list_net", Text("Net list price"), MoneyEntry(), 92, numeric=True),
        Column("discount_percent", Text("Discount %"), MoneyEntry(), 86, numeric=True),
        Column("purchase_net", Text("Cost, net"), MoneyEntry(), 106, numeric=True),
        Column("net", Text("Net selling price"), MoneyEntry(), 108, numeric=True),
        Column(_STATE, Text("Remark"), TextEntry(), 172),
        Column("valid_until", Text("Valid until"), DateEntry(), 100),
        Column("available", Text("Orderable"), TextEntry(), 90, options=_availabilities),
        Column("source", Text("Price source"), TextEntry(), 220),
        Column("date", Text("Price date"), DateEntry(), 92),
        Column("confidence", Text("Confidence"), TextEntry(), 128, options=_confidences),
        Column("sold_as", Text("Actual product"), TextEntry(), 190),
        Column("number", Text("Manufacturer’s number"), TextEntry(), 160),
        Column("ean", Text("EAN"), TextEntry(), 126),
        Column("warranty", Text("Warranty, response time"), TextEntry(), 170),
        Column(_MISSING, Text("Still missing"), TextEntry(), 260),
        Column("note", Text("Note"), TextEntry(), 260),
    )


def remarks(part: Part, on: date, *, indicative: bool, own: bool) -> list[str]:
    """Return the remarks on a part and its price, in the interface language."""
    price = part.price
    said = {
        tr("custom part"): own,
        tr("not available"): not part.available,
        tr("expired"): price.stale(on),
        tr("indicative"): indicative or price.indicative,
        tr("estimated"): price.estimated,
    }
    return [words for words, is_so in said.items() if is_so]


class PartsModel(GridModel[Part, Column]):
    """A subset of the edited catalogue's parts. Invalid input stays in its cell."""

    def __init__(self, editor: CatalogueEditor, on: date, parent: QObject | None = None) -> None:
        super().__init__(columns(), parent)
        self._editor, self._on = editor, on
        self._words: dict[tuple[int, int], str] = {}
        """Display text by cell, cached because every repaint requests it."""
        self._indicative, self._drafts = editor.catalogue.indicative, dict(editor.drafts)
        """Snapshot of the state that affects cells, apart from their part's values."""

    def show(self, parts: Sequence[Part]) -> None:
        """Show other parts, or the same ones with other values."""
        self._words.clear()
        indicative, self._indicative = self._indicative, self._editor.catalogue.indicative
        drafts, self._drafts = self._drafts, dict(self._editor.drafts)
        if [part.id for part in parts] != [part.id for part in self._records]:
            self._take(parts, (part.id for part in self._records), (part.id for part in parts))
            self._words.clear()
            if parts:
                self.dataChanged.emit(self.index(0, 0), self.index(len(parts) - 1, len(self.columns) - 1))
            return
        before, self._records = self._records, tuple(parts)
        keys = drafts.keys() | self._drafts.keys()
        drafted = {key[0] for key in keys if drafts.get(key) is not self._drafts.get(key)}
        # Signal only the rows that changed: repainting the whole table costs more than everything else.
        renewed = [
            row
            for row, (old, new) in enumerate(zip(before, self._records, strict=True))
            if new.id in drafted or self._look(old, indicative) != self._look(new, self._indicative)
        ]
        if renewed:
            self.dataChanged.emit(self.index(renewed[0], 0), self.index(renewed[-1], len(self.columns) - 1))

    def _look(self, part: Part, indicative: bool) -> tuple[Any, ...]:
        return (
            indicative or part.price.indicative,
            part.includes,
            *(_value(part, column.key) for column in self.columns if column.key != _MISSING),
        )

    def row_of(self, id: str) -> int | None:
        """Return the row of a part, or None if it is not listed."""
        return next((row for row, part in enumerate(self._records) if part.id == id), None)

    def remarks(self, part: Part) -> list[str]:
        """Return the remarks on a part."""
        return remarks(part, self._on, indicative=self._editor.catalogue.indicative, own=self._editor.own(part.id))

    # --- Qt model interface -----------------------------------------------------------------------------------------

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, colour or error, depending on ``role``."""
        if not index.isValid():
            return None
        drafts = self._editor.drafts
        place = index.row(), index.column()
        part, column = self._records[place[0]], self.columns[place[1]]
        draft = drafts.get((part.id, column.key)) if drafts else None
        if draft is not None and (said := of_draft(draft, role)) is not None:
            return said
        match role:
            case Qt.ItemDataRole.DisplayRole:
                if place not in self._words:
                    self._words[place] = self._display(part, column)
                return self._words[place]
            case Qt.ItemDataRole.ForegroundRole:
                return theme.colour("quiet") if column.key in (_STATE, _MISSING) or not part.available else None
            case Qt.ItemDataRole.EditRole:
                return column.entry.write(_value(part, column.key), i18n.current())
            case Qt.ItemDataRole.UserRole:
                return _value(part, column.key)
            case Qt.ItemDataRole.ToolTipRole:
                return tip(self._display(part, column))
        return part if role == RECORD_ROLE else None

    def flags(self, index: Index) -> Qt.ItemFlag:
        """Make all columns editable except the remark and the missing data."""
        if not index.isValid():
            return super().flags(index)
        return _SHOWN if self.columns[index.column()].key in (_STATE, _MISSING) else _EDITABLE

    def setData(self, index: Index, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Parse and apply an edit; invalid input is kept as a draft."""
        if role != Qt.ItemDataRole.EditRole or not index.isValid():
            return False
        part, column = self._records[index.row()], self.columns[index.column()]
        if column.options is None and value == self.data(index, role):
            return True

        def read() -> Any:
            return value if column.options is not None else column.entry.parse(value, i18n.current())

        self._editor.edit(part, column.key, column.title, str(value), read)
        return True

    def _display(self, part: Part, column: Column) -> str:
        if column.key == _STATE:
            return ", ".join(self.remarks(part))
        value = _value(part, column.key)
        if column.key == "available":
            return shown(_YES_NO[value])
        if column.key == "confidence":
            return shown(CONFIDENCE[value])
        return "–" if value is None else column.entry.write(value, i18n.current())


def _missing(part: Part) -> str:
    """List the data that a part still lacks for a binding offer."""
    article = part.article
    said = {
        tr("product"): article.of_class,
        tr("part number"): not (part.number or part.ean or isinstance(part, Subscription | HostedBackup)),
        tr("warranty"): article.machine and not part.warranty,
        tr("accessories"): bool(article.lacks),
    }
    return ", ".join(words for words, is_so in said.items() if is_so)


def _value(part: Part, key: str) -> Any:
    if key == _MISSING:
        return _missing(part)
    return getattr(part.price if key in Price.model_fields else part, key, None)
