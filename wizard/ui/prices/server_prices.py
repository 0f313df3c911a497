"""The prices of whole servers that “Keep my prices” has stored."""

from __future__ import annotations

from decimal import Decimal

from wizard.model.labels.part_kinds import summarise_machine
from wizard.model.parts.catalogue import KeptServerPrice, Platform
from wizard.model.values.text import Text
from wizard.ui.models.records import RecordColumn
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.tables.records import RecordsTable


class ServerPriceList(CollapsibleSection):
    """Hidden while the catalogue has none."""

    def __init__(self, editor: CatalogueEditor) -> None:
        super().__init__("", name="server-prices")
        self._editor = editor
        columns: tuple[RecordColumn[KeptServerPrice], ...] = (
            RecordColumn(Text("Server"), self._describe, 300),
            RecordColumn(Text("Cost, net"), lambda price: _amount(price.purchase_net, price), 130, numeric=True),
            RecordColumn(Text("Net selling price"), lambda price: _amount(price.unit_net, price), 130, numeric=True),
            RecordColumn(Text("Price date"), lambda price: i18n.current_language().day_in_figures(price.date), 100),
        )
        self.table: RecordsTable[KeptServerPrice] = RecordsTable(
            tr("Server prices"), columns, stretch=0, wrap=True, max_rows=3
        )
        self.remove_button = create_button(tr("Remove the selected price"), "link", name="remove-server-price")
        self.remove_button.clicked.connect(self._remove)
        self.title_row.addWidget(self.remove_button)
        self.toggled.connect(self.remove_button.setVisible)
        self.body.addWidget(self.table)
        self.button.setChecked(True)

    def refresh(self) -> None:
        """Show the edited catalogue's prices."""
        prices = tuple(self._editor.catalogue.server_prices)
        self.setVisible(bool(prices))
        self.set_title(tr("{name} ({n})", name=tr("Server prices"), n=len(prices)))
        if prices != tuple(self.table.records.all_records()):
            self.table.show_records(prices)
            self.table.setCurrentIndex(self.table.records.index(0, 0))

    def _describe(self, price: KeptServerPrice) -> str:
        known = self._editor.catalogue.parts
        parts = [(known[part_id], count) for part_id, count in price.contents.items() if part_id in known]
        model = next((part.full_name for part, _ in parts if isinstance(part, Platform)), next(iter(price.contents)))
        return " · ".join(filter(None, (i18n.current_language().translate(model), localise(summarise_machine(parts)))))

    def _remove(self) -> None:
        catalogue = self._editor.catalogue
        selected = self.table.records.record(self.table.currentIndex().row())
        others = [price for price in catalogue.server_prices if price != selected]
        self._editor.apply_change(catalogue.replaced({}, server_prices=others), Text("Remove the selected price"))


def _amount(net: Decimal | None, price: KeptServerPrice) -> str:
    return "–" if net is None else f"{i18n.current_language().money(net)} {price.currency}"
