"""Editable table model of a catalogue's parts, with list price, discount, purchase and selling price."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any, Final

from PySide6.QtCore import QObject, Qt

from wizard.model.inputs.project import Project
from wizard.model.labels.names import describe_servers_of
from wizard.model.parts.catalogue import HostedBackup, Part, Price, Subscription
from wizard.model.values.text import Text
from wizard.prices.parts.field_labels import describe_assumed
from wizard.ui import theme
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.models.grid import RECORD_ROLE, AnyModelIndex, BaseTableModel, rejected_role_data
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import DateCodec, MoneyCodec, TextCodec

_STATE_KEY: Final = "state"
_MISSING_KEY: Final = "missing"
_READ_ONLY_FLAGS: Final = Qt.ItemFlag.ItemIsSelectable | Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemNeverHasChildren
_EDITABLE_FLAGS: Final = _READ_ONLY_FLAGS | Qt.ItemFlag.ItemIsEditable
CONFIDENCE_LABELS: Final = {
    "A": Text("seen at a reseller"),
    "B": Text("from a third party"),
    "C": Text("estimated"),
}
_YES_NO: Final = {True: Text("yes"), False: Text("no")}


def _confidence_options(project: Project) -> list[CellOption]:
    return [(level, localise(text)) for level, text in CONFIDENCE_LABELS.items()]


def _availability_options(project: Project) -> list[CellOption]:
    return [(value, localise(text)) for value, text in _YES_NO.items()]


def part_columns() -> tuple[EditableColumn, ...]:
    """Return the table's columns; the remark and missing-data columns are read-only."""
    return (
        EditableColumn("vendor", Text("Manufacturer"), TextCodec(), 100),
        EditableColumn("name", Text("Part"), TextCodec(), 218),
        EditableColumn("list_net", Text("Net list price"), MoneyCodec(), 92, numeric=True),
        EditableColumn("discount_percent", Text("Discount %"), MoneyCodec(), 86, numeric=True),
        EditableColumn("purchase_net", Text("Cost, net"), MoneyCodec(), 106, numeric=True),
        EditableColumn("net", Text("Net selling price"), MoneyCodec(), 116, numeric=True),
        EditableColumn(_STATE_KEY, Text("Remark"), TextCodec(), 172),
        EditableColumn("valid_until", Text("Valid until"), DateCodec(), 100),
        EditableColumn("available", Text("Orderable"), TextCodec(), 90, options=_availability_options),
        EditableColumn("source", Text("Price source"), TextCodec(), 220),
        EditableColumn("date", Text("Price date"), DateCodec(), 92),
        EditableColumn("confidence", Text("Confidence"), TextCodec(), 128, options=_confidence_options),
        EditableColumn("sold_as", Text("Actual product"), TextCodec(), 190),
        EditableColumn("number", Text("Manufacturer’s number"), TextCodec(), 160),
        EditableColumn("ean", Text("EAN"), TextCodec(), 126),
        EditableColumn("warranty", Text("Warranty, response time"), TextCodec(), 170),
        EditableColumn(_MISSING_KEY, Text("Still missing"), TextCodec(), 260),
        EditableColumn("note", Text("Note"), TextCodec(), 260),
    )


def part_remarks(part: Part, on: date, *, indicative: bool, is_user_part: bool) -> list[str]:
    """Return the remarks on a part and its price, in the interface language."""
    price = part.price
    conditions = {
        tr("custom part"): is_user_part and not part.class_id,
        tr("not available"): not part.available,
        tr("expired"): price.stale(on),
        tr("indicative"): indicative or price.indicative,
        tr("estimated"): price.estimated,
    }
    remarks = [remark for remark, applies in conditions.items() if applies]
    if part.restriction is not None:
        remarks.append(tr("for {servers}", servers=describe_servers_of(part)))
    return [*remarks, *(localise(text) for text in [describe_assumed(part.assumed)] if text)]


class PartsModel(BaseTableModel[Part, EditableColumn]):
    """A subset of the edited catalogue's parts. Invalid input stays in its cell."""

    def __init__(self, editor: CatalogueEditor, on: date, parent: QObject | None = None) -> None:
        super().__init__(part_columns(), parent)
        self._editor = editor
        self._on = on
        self._display_cache: dict[tuple[int, int], str] = {}
        """Display text by cell, cached because every repaint requests it."""
        self._indicative = editor.catalogue.indicative
        self._rejected_inputs = dict(editor.rejected_inputs)
        """Snapshot of the state that affects cells, apart from their part's values."""

    def show(self, parts: Sequence[Part]) -> None:
        """Show other parts, or the same ones with other values."""
        self._display_cache.clear()
        indicative = self._indicative
        self._indicative = self._editor.catalogue.indicative
        rejected_inputs = self._rejected_inputs
        self._rejected_inputs = dict(self._editor.rejected_inputs)
        if [part.id for part in parts] != [part.id for part in self._records]:
            self._replace_records(parts, (part.id for part in self._records), (part.id for part in parts))
            self._display_cache.clear()
            if parts:
                self.dataChanged.emit(self.index(0, 0), self.index(len(parts) - 1, len(self.columns) - 1))
            return
        before = self._records
        self._records = tuple(parts)
        keys = rejected_inputs.keys() | self._rejected_inputs.keys()
        rejected_changed = {key[0] for key in keys if rejected_inputs.get(key) is not self._rejected_inputs.get(key)}
        # Signal only the rows that changed: repainting the whole table costs more than everything else.
        changed_rows = [
            row
            for row, (old, new) in enumerate(zip(before, self._records, strict=True))
            if new.id in rejected_changed
            or self._display_state(old, indicative) != self._display_state(new, self._indicative)
        ]
        if changed_rows:
            self.dataChanged.emit(self.index(changed_rows[0], 0), self.index(changed_rows[-1], len(self.columns) - 1))

    def _display_state(self, part: Part, indicative: bool) -> tuple[Any, ...]:
        return (
            indicative or part.price.indicative,
            part.price.currency,
            part.includes,
            part.restriction,
            part.assumed,
            *(_field_value(part, column.key) for column in self.columns if column.key != _MISSING_KEY),
        )

    def row_of(self, id: str) -> int | None:
        """Return the row of a part, or None if it is not listed."""
        return next((row for row, part in enumerate(self._records) if part.id == id), None)

    def remarks(self, part: Part) -> list[str]:
        """Return the remarks on a part."""
        return part_remarks(
            part,
            self._on,
            indicative=self._editor.catalogue.indicative,
            is_user_part=self._editor.is_user_part(part.id),
        )

    # --- Qt model interface -----------------------------------------------------------------------------------------

    def data(self, index: AnyModelIndex, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a cell's display text, edit text, colour or error, depending on ``role``."""
        if not index.isValid():
            return None
        rejected_inputs = self._editor.rejected_inputs
        cell = index.row(), index.column()
        part = self._records[cell[0]]
        column = self.columns[cell[1]]
        rejected = rejected_inputs.get((part.id, column.key)) if rejected_inputs else None
        if rejected is not None and (rejected_data := rejected_role_data(rejected, role)) is not None:
            return rejected_data
        match role:
            case Qt.ItemDataRole.DisplayRole:
                if cell not in self._display_cache:
                    self._display_cache[cell] = self._display_text(part, column)
                return self._display_cache[cell]
            case Qt.ItemDataRole.ForegroundRole:
                return theme.colour("quiet") if column.key in (_STATE_KEY, _MISSING_KEY) or not part.available else None
            case Qt.ItemDataRole.EditRole:
                return column.entry.to_text(_field_value(part, column.key), i18n.current_language())
            case Qt.ItemDataRole.UserRole:
                return _field_value(part, column.key)
            case Qt.ItemDataRole.ToolTipRole:
                return escape_tooltip(self._display_text(part, column))
        return part if role == RECORD_ROLE else None

    def flags(self, index: AnyModelIndex) -> Qt.ItemFlag:
        """Make all columns editable except the remark and the missing data."""
        if not index.isValid():
            return super().flags(index)
        return _READ_ONLY_FLAGS if self.columns[index.column()].key in (_STATE_KEY, _MISSING_KEY) else _EDITABLE_FLAGS

    def setData(self, index: AnyModelIndex, value: Any, role: int = Qt.ItemDataRole.EditRole) -> bool:
        """Parse and apply an edit; invalid input is kept as a rejected input."""
        if role != Qt.ItemDataRole.EditRole or not index.isValid():
            return False
        part = self._records[index.row()]
        column = self.columns[index.column()]
        if column.key == "name" and part.sold_as:  # the cell shows the actual product
            column = next(other for other in self.columns if other.key == "sold_as")
        if column.options is None and value == self.data(index, role):
            return True

        def parse() -> Any:
            return value if column.options is not None else column.entry.parse(value, i18n.current_language())

        self._editor.edit_part(part, column.key, column.title, str(value), parse)
        return True

    def _display_text(self, part: Part, column: EditableColumn) -> str:
        if column.key == _STATE_KEY:
            return ", ".join(self.remarks(part))
        value = _field_value(part, column.key)
        if column.key == "available":
            return localise(_YES_NO[value])
        if column.key == "confidence":
            return localise(CONFIDENCE_LABELS[value])
        text = "–" if value is None else column.entry.to_text(value, i18n.current_language())
        is_foreign = value is not None and column.key.endswith("net") and part.price.currency
        return f"{text} {part.price.currency}" if is_foreign else text


def _describe_missing_data(part: Part) -> str:
    """List the data that a part still lacks for a binding offer."""
    article = part.article
    conditions = {
        tr("product"): article.of_class,
        tr("part number"): not (part.number or part.ean or isinstance(part, Subscription | HostedBackup)),
        tr("warranty"): article.machine and not part.warranty,
        tr("accessories"): bool(article.lacks),
    }
    return ", ".join(name for name, is_missing in conditions.items() if is_missing)


def _field_value(part: Part, key: str) -> Any:
    if key == "name":
        return part.sold_as or part.name
    if key == _MISSING_KEY:
        return _describe_missing_data(part)
    return getattr(part.price if key in Price.model_fields else part, key, None)
