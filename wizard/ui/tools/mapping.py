"""Price list import settings: the column mapping, and terms that the list does not state."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.flow.prices.lists import VALID_DAYS
from wizard.model.mappings import PriceField, PriceMapping
from wizard.model.price_list import PriceTable
from wizard.model.text import Text
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown
from wizard.ui.text.parsers import REFUSALS, CodeEntry, Entry, MoneyEntry, NumberEntry, refusal
from wizard.ui.tools.columns import ColumnsForm
from wizard.ui.widgets.fields.form import Grid, Line
from wizard.ui.widgets.fields.labelled import Labelled
from wizard.ui.widgets.inventory.read_columns import Meanings

FIELDS: Final[dict[PriceField, Text]] = {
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
}
_FIGURES: Final = frozenset({"list", "discount", "purchase", "selling", "price_unit"})


class MappingForm(QWidget):
    """Edits a price list's mapping. ``changed`` is emitted for every valid edit."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._mapping = PriceMapping()
        self._opened: PriceTable | None = None
        self.lines: dict[str, Labelled] = {}
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(10)
        self.columns = ColumnsForm(Meanings(FIELDS, _FIGURES))
        self.columns.changed.connect(self._on_chosen)
        column.addWidget(self.columns)
        self._grid = Grid(len(_TERMS))
        column.addWidget(self._grid)

    def build(self) -> Steps:
        """Build the fields for the terms."""
        for key, name, hint, entry in _TERMS:
            line = Line()
            line.setObjectName(f"map-{key}")
            line.textEdited.connect(self._reader(key, entry))
            self.lines[key] = Labelled(shown(name), line, shown(hint))
            self._grid.add(self.lines[key])
        yield

    @property
    def mapping(self) -> PriceMapping:
        """The current mapping."""
        return self._mapping

    def open(self, opened: PriceTable) -> None:
        """Show a price list with its proposed mapping."""
        self._opened, self._mapping = opened, opened.proposed
        for key, _, _, entry in _TERMS:
            control = self.lines[key].control
            if isinstance(control, Line):
                control.setText(entry.write(getattr(self._mapping, key), i18n.current()))
            self.lines[key].say("")
        self.columns.forget()
        self._show_columns()

    def alias(self, theirs: str, ours: str) -> None:
        """Map a supplier's part number to a catalogue part."""
        self._mapping = self._mapping.model_copy(update={"aliases": {**self._mapping.aliases, theirs: ours}})
        self.changed.emit()

    def forget_aliases(self) -> None:
        """Remove all mappings from supplier numbers to catalogue parts."""
        self._mapping = self._mapping.model_copy(update={"aliases": {}})
        self.changed.emit()

    def _show_columns(self) -> None:
        if self._opened is not None:
            self.columns.show_table(self._opened.understood(self._mapping), self._mapping.columns)

    def _on_chosen(self, said: dict[PriceField, str]) -> None:
        columns = {field: heading for field, heading in said.items() if heading}
        self._mapping = self._mapping.model_copy(update={"columns": columns})
        self._show_columns()
        self.changed.emit()

    def _reader(self, key: str, entry: Entry) -> Callable[[str], None]:
        def edited(text: str) -> None:
            try:
                value = entry.parse(text, i18n.current())
                self._mapping = PriceMapping.model_validate({**dict(self._mapping), key: value})
            except REFUSALS as error:
                self.lines[key].say(refusal(error))
                return
            self.lines[key].say("")
            self.changed.emit()

        return edited


_TERMS: Final[tuple[tuple[str, Text, Text, Entry], ...]] = (
    ("currency", Text("Currency"), Text("if not in the list"), CodeEntry()),
    (
        "valid_days",
        Text("Valid for (days)"),
        Text("if not in the list; default {n}", n=VALID_DAYS),
        NumberEntry(whole=True),
    ),
    (
        "markup_percent",
        Text("Markup on the purchase price, %"),
        Text("sets the selling price if the list has none"),
        MoneyEntry(),
    ),
)
