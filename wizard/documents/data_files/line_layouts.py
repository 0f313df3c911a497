"""Export the lines of an offer as CSV in the column layout of another system.

A layout is itself a CSV file: a header row, and a row of fields such as ``{quantity}``. An optional third row applies
to all lines but the first. Only counted lines are written, for the whole term, so they add up to the offer's total.
"""

from __future__ import annotations

import csv
import io
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, fields
from decimal import Decimal
from pathlib import Path

from wizard.assets import AssetKind, asset_folder
from wizard.documents.data_files.bill_files import bill_source, escape_formula, renewal_period, server_type
from wizard.documents.offer.commercial.bill import article_texts, discount_label, line_location, part_number_texts
from wizard.documents.offer.source import DocumentSource
from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.labels.names import SALES_UNIT_LABELS
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.encoding import decode
from wizard.model.values.faults import FileFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import Language, Text

_PLACEHOLDER = re.compile(r"\{([^{}]*?)(:comma)?\}")
"""A field such as ``{quantity}``, or ``{quantity:comma}`` for a decimal comma."""
_NEGATIVE_NUMBER = re.compile(r"-[\d.,]+")
"""Such as ``-12,50``, which starts like a formula but must stay a number."""
_FieldValues = Mapping[str, str | Decimal]


@dataclass(frozen=True)
class _ExportLine:
    description: str
    details: str
    quantity: Decimal
    unit_net: Decimal
    vat_percent: Decimal
    position: str = ""
    number: str = ""
    ean: str = ""
    unit: str = ""
    service: str = "1"
    location: str = ""
    section: str = ""
    server_type: str = ""
    server_role: str = ""
    server_count: str = ""
    per_server: Decimal | str = ""
    """The share of ``quantity`` in each server, so for the whole term."""


LAYOUT_FIELDS = (
    *("offer", "revision", "customer", "date", "valid_until", "currency", "product", "net", "vat", "gross"),
    *("base_unit_net", "base_net", "base_vat", "base_gross"),
    *(field.name for field in fields(_ExportLine)),
)


def bundled_layouts() -> dict[str, Path]:
    """Return the layouts bundled with the program, by name."""
    return {path.stem: path for path in sorted((asset_folder(AssetKind.TEMPLATES) / "columns").glob("*.csv"))}


def lines_csv(offer: Offer, language: Language, layout: bytes) -> bytes:
    """Return the offer's lines as CSV with the columns, delimiter and encoding of a layout.

    Raises
    ------
    FileFault
        If the layout is invalid or names a field that does not exist.
    """
    try:
        decoded = decode(layout)
    except UnicodeError:
        raise FileFault.inside(Text("cannot be read as a CSV table: export it again")) from None
    delimiter, (headings, *rows) = _parse_layout(decoded.text)
    source = bill_source(offer, language)
    target = io.StringIO(newline="")
    writer = csv.writer(target, delimiter=delimiter)
    writer.writerow(headings)
    for number, line in enumerate(_export_lines(source)):
        values = _field_values(offer, line)
        writer.writerow(_fill_template(cell, values) for cell in rows[-1 if number else 0])
    return decoded.encode(target.getvalue())


def _parse_layout(text: str) -> tuple[str, list[list[str]]]:
    delimiter = max(";\t|,", key=text.count)
    try:
        rows = [row for row in csv.reader(io.StringIO(text, newline=""), delimiter=delimiter) if any(row)]
    except csv.Error:
        rows = []
    field_names = [match[1] for row in rows[1:] for cell in row for match in _PLACEHOLDER.finditer(cell)]
    if not field_names or len(rows) > 3 or len(set(map(len, rows))) > 1:
        message = Text("needs a header row with a field such as {field} below each heading", field="{quantity}")
        raise FileFault.inside(message)
    for name in field_names:
        if name not in LAYOUT_FIELDS:
            message = Text(
                "unknown field “{name}”; valid fields are {known}", name=name[:40], known=", ".join(LAYOUT_FIELDS)
            )
            raise FileFault.inside(message)
    return delimiter, rows


def _fill_template(template: str, values: _FieldValues) -> str:
    def substitute(match: re.Match[str]) -> str:
        value = values[match[1]]
        if isinstance(value, str):
            return value
        decimal_mark = "," if match[2] else "."
        return f"{value:f}".replace(".", decimal_mark)

    cell = _PLACEHOLDER.sub(substitute, template)
    return cell if _NEGATIVE_NUMBER.fullmatch(cell) else escape_formula(cell)


def _field_values(offer: Offer, line: _ExportLine) -> _FieldValues:
    net = to_cents(line.quantity * line.unit_net)
    vat = to_cents(net * line.vat_percent / 100)
    rate = 1 if offer.exchange is None else offer.exchange.rate
    base_net = to_cents(net / rate)
    base_vat = to_cents(vat / rate)
    return vars(line) | {
        "offer": offer.number,
        "revision": offer.revision,
        "customer": offer.project.customer.name,
        "date": offer.date.isoformat(),
        "valid_until": offer.valid_until.isoformat() if offer.stated_validity else "",
        "currency": offer.currency,
        "product": line.number or line.ean or line.description,
        "quantity": line.quantity.normalize(),
        "vat_percent": line.vat_percent.normalize(),
        "net": net,
        "vat": vat,
        "gross": net + vat,
        "base_unit_net": to_cents(line.unit_net / rate),
        "base_net": base_net,
        "base_vat": base_vat,
        "base_gross": base_net + base_vat,
    }


def _export_lines(source: DocumentSource) -> Iterator[_ExportLine]:
    offer = source.offer
    yield from (_export_line(source, line) for line in offer.lines if line.counted and line.group != KEPT_HEADING)
    for discount in (*(discount for group in offer.groups for discount in group.discounts), *offer.discounts):
        if amount := discount.once_net + offer.years * discount.per_year_net:
            name = source.formatter.render(Text("Discount"))
            yield _ExportLine(name, discount_label(source, discount, ""), Decimal(1), -amount, discount.vat_percent)


def _export_line(source: DocumentSource, line: OfferLine) -> _ExportLine:
    render = source.formatter.render
    yearly = line.per == "year"
    years = source.offer.years if yearly else 1
    quantity = line.quantity * years
    unit_net = line.unit_net
    unit = line.unit
    if to_cents(quantity * unit_net) != line.net * years:  # the offer rounds each year separately
        quantity = Decimal(years)
        unit_net = line.net
        unit = "year"
    term = render(Text("{n:number} × {years:year|years}", n=line.quantity, years=years)) if yearly else ""
    location = line_location(source, line)
    details = (
        render(line.text),
        location,
        term,
        "" if line.quantity_rule is None else render(line.quantity_rule),
        renewal_period(source, line),
        line.note,
        *part_number_texts(source, line),
        *article_texts(source, line),
    )
    return _ExportLine(
        description=render(line.text),
        details=" · ".join(filter(None, (*details, *source.bill_titles.support_terms(line)))),
        quantity=quantity,
        unit_net=unit_net,
        vat_percent=line.vat_percent,
        position=line.position,
        number=line.article.number,
        ean=line.article.ean,
        unit=source.formatter.label_for(SALES_UNIT_LABELS, unit),
        service="0" if line.goods else "1",
        location=location,
        section=line.section,
        server_type=server_type(source, line),
        server_role="" if line.server is None else line.server.role,
        server_count="" if line.server is None else str(line.server.count),
        per_server="" if line.per_server is None else (line.per_server * years).normalize(),
    )
