"""Name the products of a bid, which may offer no generic class of parts."""

from __future__ import annotations

import re
from collections.abc import Iterable
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.text import Language
from wizard.offer.checks.order_checks import is_cable
from wizard.offer.items.item_titles import title_on_bill
from wizard.offer.items.position_edits import change_position
from wizard.persistence.catalogues import bundled_catalogue

_OR_EQUAL: Final = " or equal"
_PART_NUMBER: Final = re.compile(r"(?=.*\d)[A-Z0-9][A-Z0-9+/-]{6,}")
"""Such as “MZQL27T6HBLA-00A07”."""


class ProductName(NamedTuple):
    """The description and the part number for all items of one part."""

    lines: tuple[OfferLine, ...]
    text: str
    number: str

    @property
    def quantity(self) -> Decimal:
        return sum((line.quantity for line in self.lines), Decimal(0))


def propose_products(offer: Offer, language: Language) -> list[ProductName]:
    """Return each unnamed part with its kind, its size and the catalogue's example."""
    lines_by_part: dict[str | None, list[OfferLine]] = {}
    for line in offer.lines:
        if line.article.of_class and line.priced and line.quantity and not is_cable(line, offer):
            lines_by_part.setdefault(line.part, []).append(line)
    products = []
    for lines in lines_by_part.values():
        first = lines[0]
        example = first.article.example
        product, _, number = example.rpartition(" ")
        if not _PART_NUMBER.fullmatch(number):
            product = example
            number = first.article.number
        generic = title_on_bill(first.key, first.text)
        title = generic.render(language)
        if str(generic).endswith(_OR_EQUAL):  # The product replaces “PM9A3 or equal”.
            product = product or _named_model(first.part, str(generic))
            title = title.rpartition(", ")[0] or title
        products.append(ProductName(tuple(lines), ", ".join(filter(None, (title, product.rstrip(",")))), number))
    return products


def _named_model(part_id: str | None, generic_title: str) -> str:
    """Return the model at the end of a class's title with its manufacturer: “Dell S5224F”."""
    model = generic_title.rpartition(", ")[2].removesuffix(_OR_EQUAL)
    part = bundled_catalogue().parts.get(part_id or "")
    if part is None or not part.vendor or part.vendor in model:
        return model
    return f"{part.vendor} {model}"


def with_products(project: Project, products: Iterable[ProductName]) -> Project:
    """Offer the products that have both a description and a part number."""
    for product in products:
        if product.text.strip() and product.number.strip():
            for line in product.lines:
                project = change_position(project, line, text=product.text.strip(), number=product.number.strip())
    return project
