"""One form for the products that a bid must name."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLineEdit, QWidget

from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.tender.bid.products import ProductName, with_products
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import describe_input_error
from wizard.ui.widgets.base import clear_layout, create_label, show_text


class ProductForm(QWidget):
    """A row for each part. What is typed stays while the bid is recalculated."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._products: Sequence[ProductName] = ()
        self.fields: dict[str | None, tuple[QLineEdit, QLineEdit]] = {}
        self._error = create_label("", "error", wrap=True)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(26, 0, 0, 4)
        self._grid.setColumnStretch(1, 5)
        self._grid.setColumnStretch(2, 2)

    def show_products(self, products: Sequence[ProductName]) -> None:
        is_same = _parts_of(products) == _parts_of(self._products)
        typed = {product.lines[0].part: product for product in self._as_typed()}
        self._products = products
        self.setVisible(bool(products))
        if is_same:
            return
        clear_layout(self._grid)
        self.fields = {}
        for row, product in enumerate(products):
            part = product.lines[0].part
            shown = typed.get(part, product)
            self.fields[part] = QLineEdit(shown.text), QLineEdit(shown.number)
            self._grid.addWidget(create_label(f"{product.quantity} ×", "quiet"), row, 0, Qt.AlignmentFlag.AlignRight)
            for column, name in enumerate((tr("Product"), tr("Part number"))):
                line = self.fields[part][column]
                line.setPlaceholderText(name)
                line.setAccessibleName(f"{name}: {product.text}")
                line.setCursorPosition(0)
                self._grid.addWidget(line, row, column + 1)
        self._error = create_label("", "error", wrap=True)
        self._error.hide()
        self._grid.addWidget(self._error, len(products), 1, 1, 2)

    def offer_products(self) -> None:
        """Enter the complete rows into the offer."""
        try:
            project = with_products(self._session.project, self._as_typed())
        except InputFault as fault:
            show_text(self._error, describe_input_error(fault))
            return
        if project is self._session.project:
            show_text(self._error, tr("Each product needs a name and a part number."))
        self._session.apply_change(project, Text("Offer these products"))

    def _as_typed(self) -> list[ProductName]:
        pairs = zip(self._products, self.fields.values(), strict=True)
        return [product._replace(text=text.text(), number=number.text()) for product, (text, number) in pairs]


def _parts_of(products: Sequence[ProductName]) -> list[object]:
    return [(product.lines[0].part, product.quantity) for product in products]
