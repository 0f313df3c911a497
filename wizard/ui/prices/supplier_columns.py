"""The sheet and the columns of a supplier's file, be it a price list or a quote."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.imported.price_list import PriceTable
from wizard.model.parts.price_mapping import MONEY_FIELDS, PriceField, PriceMapping
from wizard.model.values.text import Text
from wizard.ui.inventory.column_mapping import MappableFields
from wizard.ui.text.i18n import tr
from wizard.ui.tools.column_mapping import ColumnMappingForm
from wizard.ui.widgets.base import ComboBox, create_button
from wizard.ui.widgets.collapsible import CollapsibleSection

PRICE_FIELD_LABELS: Final[dict[PriceField, Text]] = {
    "part": Text("Part number"),
    "number": Text("Manufacturer’s number"),
    "ean": Text("EAN"),
    "maker": Text("Manufacturer"),
    "text": Text("Description"),
    "list": Text("List price"),
    "discount": Text("Discount (%)"),
    "purchase": Text("Purchase price, net"),
    "selling": Text("Selling price, net"),
    "price_unit": Text("Units per price"),
    "currency": Text("Row currency"),
    "date": Text("Price date"),
    "valid_until": Text("Price valid until"),
    "status": Text("Status"),
    "quantity": Text("Quantity in a quote"),
    "extended": Text("Amount of the row"),
}
_NUMERIC_FIELDS: Final = frozenset({*MONEY_FIELDS, "discount", "price_unit", "quantity", "extended"})


class SupplierColumns(QWidget):
    """One line that names the proposed price columns and opens the chooser."""

    columns_changed = Signal(dict)
    """Carries the heading of each field that has a column."""
    sheet_chosen = Signal(str)
    """Carries the sheet's name; empty for the proposed sheets."""
    other_kind_requested = Signal()

    def __init__(self, other_kind: str) -> None:
        """``other_kind`` is the text of the button that reads the file as the other kind."""
        super().__init__()
        self.chooser = ColumnMappingForm(MappableFields(PRICE_FIELD_LABELS, _NUMERIC_FIELDS))
        self.chooser.changed.connect(self._on_columns_changed)
        self.section = CollapsibleSection("", name="list-columns")
        self.section.body.addWidget(self.chooser)
        self.sheet_combo = ComboBox()
        self.sheet_combo.setObjectName("list-sheet")
        self.sheet_combo.setAccessibleName(tr("Sheet"))
        self.sheet_combo.activated.connect(lambda: self.sheet_chosen.emit(self.sheet_combo.currentData()))
        button = create_button(other_kind, "link", name="read-as-other-kind")
        button.clicked.connect(self.other_kind_requested)
        self.section.title_row.addWidget(self.sheet_combo)
        self.section.title_row.addWidget(button)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.section)

    def show_table(self, table: PriceTable) -> None:
        """Show a file that has just been opened."""
        self.sheet_combo.clear()
        self.sheet_combo.addItem(tr("Sheet: automatic"), "")
        for name in table.sheets:
            self.sheet_combo.addItem(tr("Sheet: {name}", name=name), name)
        self.sheet_combo.fit_to_entries()
        self.sheet_combo.setCurrentIndex(max(self.sheet_combo.findData(table.proposed.sheet), 0))
        self.sheet_combo.setVisible(len(table.sheets) > 1)
        self.chooser.reset_mapping()
        self.show_mapping(table, table.proposed)

    def show_mapping(self, table: PriceTable, mapping: PriceMapping) -> None:
        """Show what each column of the open file means."""
        self.chooser.show_table(table.understood(mapping), mapping.columns)
        prices = (
            tr("{field}: “{heading}”", heading=heading[:30], field=PRICE_FIELD_LABELS[field])
            for field, heading in mapping.columns.items()
            if field in MONEY_FIELDS
        )
        self.section.set_title(" · ".join((tr("Columns"), *prices)))

    def open_chooser(self) -> None:
        """Show the columns, because one has to be chosen."""
        self.section.button.setChecked(True)

    def _on_columns_changed(self, headings: dict[PriceField, str]) -> None:
        self.columns_changed.emit({field: heading for field, heading in headings.items() if heading})
