"""A request to a supplier as rows, for its workbook and its CSV file."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.documents.data_files.bill_files import csv_content
from wizard.documents.offer.commercial.bill import block_title, example_product, line_location, unit_label
from wizard.documents.offer.pages.request_document import describe_request_terms
from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.values.text import Text

REQUEST_TITLES: Final = (
    Text("Item"),
    Text("Belongs to"),
    Text("What it is"),
    Text("Model"),
    Text("Manufacturer’s number"),
    Text("What it is for"),
    Text("Servers"),
    Text("Per server"),
    Text("Quantity"),
    Text("Unit"),
    Text("For example"),
)


class RequestRow(NamedTuple):
    """One part to quote, in the order of the titles."""

    position: str
    block: str
    kind: str
    model: str
    number: str
    purpose: str
    servers: int | None
    per_server: Decimal | None
    quantity: Decimal
    unit: str
    example: str


def request_headings(source: DocumentSource) -> list[str]:
    """Return the titles, followed by those of the two columns which the supplier fills in."""
    price = Text("Unit price ({currency})", currency=source.offer.currency)
    return [source.formatter.render(title) for title in (*REQUEST_TITLES, price, Text("Valid until"))]


def request_rows(source: DocumentSource, device_terms: str = "") -> Iterator[RequestRow]:
    """Yield a row for each line. Those of servers and other devices end with ``device_terms``."""
    for block in (block for section in bill_sections(source.offer) for block in section.blocks):
        title = block_title(source, block)
        for line in block.lines:
            words = source.bill_titles.item(line)
            place = "" if block.location else line_location(source, line)
            notes = [words.purpose, *source.bill_titles.support_terms(line), line.note]
            if line.order_form is not None:
                notes.insert(0, source.formatter.render(line.order_form))
            if line.article.promise is not None:
                notes.append(source.formatter.render(line.article.promise))
            if line.article.machine:
                notes.append(device_terms)
            yield RequestRow(
                line.position,
                " · ".join(filter(None, (place, title))),
                words.kind,
                "; ".join(filter(None, (words.model, *line.article.contents))),
                line.article.number,
                "; ".join(filter(None, notes)),
                line.server.count if line.server and line.per_server is not None else None,
                line.per_server,
                line.quantity,
                unit_label(source, line),
                example_product(line),
            )


def request_csv(source: DocumentSource) -> bytes:
    """Return the rows as CSV, in the dialect of the bill."""
    rows = request_rows(source, describe_request_terms(source))  # The file has no place above its rows.
    return csv_content(request_headings(source), [(*row, "", "") for row in rows], source.formatter.language)
