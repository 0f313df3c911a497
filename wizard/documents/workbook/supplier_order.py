"""An order to one supplier, as a workbook of values or as CSV."""

from __future__ import annotations

import io
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, time
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.documents.data_files.bill_files import csv_content
from wizard.documents.offer.commercial.bill import example_product, unit_label
from wizard.documents.offer.parties import sender_lines
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import format_offer_number
from wizard.documents.workbook.order_list import delivery_site, describe_order_item
from wizard.documents.workbook.styles import MONEY_FORMAT, empty_workbook
from wizard.documents.workbook.writer import WorkbookWriter, Worksheet
from wizard.model.results.bill import Purchase
from wizard.model.results.renewal import Renewal
from wizard.model.sales.offer import OfferLine
from wizard.model.sales.order_list import OrderItem, order_items
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text

_COLUMNS: Final = (
    (Text("Supplier’s number"), 16),
    (Text("Manufacturer’s number"), 20),
    (Text("Description"), 60),
    (Text("Delivery site"), 13),
    (Text("Quantity"), 9),
    (Text("Unit"), 9),
    (Text("Term in years"), 8),
    (Text("Cost per unit"), 12),
    (Text("Total, net"), 13),
    (Text("Currency"), 10),
)
_HEADER_ROW: Final = 2


class OrderRow(NamedTuple):
    """One article for one site, in the order of the columns."""

    supplier_number: str
    number: str
    description: str
    site: str
    quantity: Decimal
    unit: str
    years: int | None
    cost: Decimal | None
    """For one unit, and one year if it has a term."""
    total: Decimal | None
    currency: str


_NUMBER_FORMATS: Final = {"quantity": "General", "years": "0", "cost": MONEY_FORMAT, "total": MONEY_FORMAT}


def order_rows(source: DocumentSource, purchases: Mapping[str, Purchase]) -> dict[str, list[OrderRow]]:
    """Return the rows of each supplier. The items without one are under the empty name."""
    names: dict[str, str] = {}
    rows: dict[str, list[OrderRow]] = {}
    for item in order_items(source.offer):
        by_purchase: dict[Purchase, list[OfferLine]] = {}
        for line in item.lines:
            by_purchase.setdefault(purchases[line.key], []).append(line)
        for purchase, lines in by_purchase.items():
            supplier = names.setdefault(
                " ".join(purchase.supplier.casefold().replace(",", "").split()), purchase.supplier
            )
            rows.setdefault(supplier, []).append(_row_of(source, replace(item, lines=tuple(lines)), purchase))
    return rows


def _row_of(source: DocumentSource, item: OrderItem, purchase: Purchase) -> OrderRow:
    line = item.article_line
    years = source.offer.years if line.per == "year" else None
    total = None if purchase.cost is None else to_cents(item.quantity * purchase.cost) * (years or 1)
    texts = [describe_order_item(source, item), *map(source.formatter.render, _describe_renewals(source, item))]
    if not (purchase.number or item.is_ocp) and (example := example_product(line)):
        texts.append(source.formatter.render(Text("{label}: {text}", label=Text("For example"), text=example)))
    return OrderRow(
        # The catalogue's numbers are those of the PCIe card.
        supplier_number="" if item.is_ocp else purchase.number,
        number="" if item.is_ocp else line.article.number,
        description=" · ".join(texts),
        site=_describe_site(source, item),
        quantity=item.quantity,
        unit=unit_label(source, line),
        years=years,
        cost=purchase.cost,
        total=total,
        currency="" if total is None else purchase.currency,
    )


def _describe_site(source: DocumentSource, item: OrderItem) -> str:
    """Name the site if there are several. A custom item has none, so the seller must tell the supplier."""
    if len(source.offer.design.locations) <= 1:
        return ""
    site = delivery_site(source, item)
    return site if site or item.article_line.per == "year" else source.formatter.render(Text("to be advised"))


def _describe_renewals(source: DocumentSource, item: OrderItem) -> Iterator[Text]:
    """Yield the quantities and periods that a custom item renews, so that the supplier starts no new term."""
    offer = source.offer
    for line in (line for line in item.lines if line.own):
        left = line.count
        for contract in offer.project.existing.contracts:
            if contract.key == line.key and contract.renew and contract.due is not None and left:
                renewed = min(left, contract.quantity)
                left -= renewed
                period = Renewal(contract, contract.due, offer.years, is_overdue=contract.due < offer.date).period
                yield Text("Renewal of {n:number}: {period}", n=renewed, period=period)


def order_csv(source: DocumentSource, rows: Sequence[OrderRow]) -> bytes:
    """Return the rows as CSV, in the dialect of the bill."""
    titles = [source.formatter.render(title) for title, _ in _COLUMNS]
    return csv_content(titles, rows, source.formatter.language)


def order_workbook(source: DocumentSource, supplier: str, rows: Sequence[OrderRow]) -> bytes:
    """Return the rows as a workbook, with a total for each currency."""
    target = io.BytesIO()
    book = WorkbookWriter(empty_workbook(target), source)
    book.file.set_properties({"created": datetime.combine(source.offer.date, time(), UTC).replace(tzinfo=None)})
    sheet = book.add_sheet(Text("Order"), [width for _, width in _COLUMNS])
    title = Text("Order to {supplier}", supplier=supplier) if supplier else Text("Items without a supplier")
    book.write_text(sheet, 0, 0, book.render(title), book.title_format)
    reference = book.render(Text("Our reference: {number}", number=format_offer_number(source)))
    book.write_across(sheet, 1, range(len(_COLUMNS)), " · ".join((*sender_lines(source), reference)))
    numeric_columns = [OrderRow._fields.index(name) for name in _NUMBER_FORMATS]
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title, _ in _COLUMNS], numeric_columns)
    for number, row in enumerate(rows, start=_HEADER_ROW + 1):
        for column, (name, value) in enumerate(zip(OrderRow._fields, row, strict=True)):
            if isinstance(value, str):
                book.write_text(sheet, number, column, value)
            elif value is not None:
                book.write_number(sheet, number, column, value, _NUMBER_FORMATS[name])
    _write_totals(book, sheet, rows)
    book.file.close()
    return target.getvalue()


def _write_totals(book: WorkbookWriter, sheet: Worksheet, rows: Sequence[OrderRow]) -> None:
    column = OrderRow._fields.index
    bold = book.cell_format(bold=True, indent=1, align="left")
    for number, (currency, total) in enumerate(_totals(rows), start=_HEADER_ROW + len(rows) + 2):
        book.write_text(sheet, number, column("description"), book.render(Text("Total of the stated costs")), bold)
        book.write_number(sheet, number, column("total"), total, MONEY_FORMAT, bold=True, top=1)
        book.write_text(sheet, number, column("currency"), currency, bold)


def _totals(rows: Sequence[OrderRow]) -> Iterator[tuple[str, Decimal]]:
    for currency in dict.fromkeys(row.currency for row in rows if row.currency):
        yield currency, sum((row.total or ZERO for row in rows if row.currency == currency), ZERO)
