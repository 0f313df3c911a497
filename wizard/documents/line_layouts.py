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

from wizard.assets import Assets, folder
from wizard.documents.bill_files import bill_source, csv_text
from wizard.documents.offer.bill import article_words, discount_words, number_words
from wizard.documents.offer.source import Source
from wizard.model.commercial import KEPT
from wizard.model.faults import FileFault
from wizard.model.money import to_cents
from wizard.model.names import UNITS_OF_SALE
from wizard.model.offer import Offer, OfferLine
from wizard.model.text import Language, Text

_FIELD = re.compile(r"\{([^{}]*?)(:comma)?\}")
_Values = Mapping[str, str | Decimal]


@dataclass(frozen=True)
class _Line:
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


FIELDS = (
    *("offer", "revision", "customer", "date", "valid_until", "currency", "product", "net", "vat", "gross"),
    *("base_unit_net", "base_net", "base_vat", "base_gross"),
    *(field.name for field in fields(_Line)),
)


def bundled_layouts() -> dict[str, Path]:
    """Return the layouts bundled with the program, by name."""
    return {path.stem: path for path in sorted((folder(Assets.TEMPLATES) / "columns").glob("*.csv"))}


def lines_csv(offer: Offer, language: Language, layout: bytes) -> bytes:
    """Return the offer's lines as CSV with the columns, delimiter and encoding of a layout.

    Raises
    ------
    FileFault
        If the layout is invalid or names a field that does not exist.
    """
    encoding = _encoding(layout)
    delimiter, (headings, *rows) = _read(layout.decode(encoding, "replace"))
    source, target = bill_source(offer, language), io.StringIO(newline="")
    writer = csv.writer(target, delimiter=delimiter)
    writer.writerow(headings)
    for number, line in enumerate(_lines(source)):
        values = _values(offer, line)
        writer.writerow(_cell(cell, values) for cell in rows[-1 if number else 0])
    return target.getvalue().encode(encoding, "replace")


def _encoding(layout: bytes) -> str:
    try:
        return "utf-8-sig" if layout.decode().startswith("\ufeff") else "utf-8"
    except UnicodeDecodeError:
        return "cp1252"


def _read(text: str) -> tuple[str, list[list[str]]]:
    delimiter = max(";\t|,", key=text.count)
    try:
        rows = [row for row in csv.reader(io.StringIO(text, newline=""), delimiter=delimiter) if any(row)]
    except csv.Error:
        rows = []
    named = [found[1] for row in rows[1:] for cell in row for found in _FIELD.finditer(cell)]
    if not named or len(rows) > 3 or len(set(map(len, rows))) > 1:
        words = Text("needs a header row with a field such as {field} below each heading", field="{quantity}")
        raise FileFault.inside(words)
    for name in named:
        if name not in FIELDS:
            words = Text("unknown field “{name}”; valid fields are {known}", name=name[:40], known=", ".join(FIELDS))
            raise FileFault.inside(words)
    return delimiter, rows


def _cell(pattern: str, values: _Values) -> str:
    def written(found: re.Match[str]) -> str:
        value = values[found[1]]
        return value if isinstance(value, str) else f"{value:f}".replace(".", "," if found[2] else ".")

    cell = _FIELD.sub(written, pattern)
    return cell if re.fullmatch(r"-[\d.,]+", cell) else csv_text(cell)


def _values(offer: Offer, line: _Line) -> _Values:
    net = to_cents(line.quantity * line.unit_net)
    vat = to_cents(net * line.vat_percent / 100)
    rate = 1 if offer.exchange is None else offer.exchange.rate
    base_net, base_vat = to_cents(net / rate), to_cents(vat / rate)
    return vars(line) | {
        "offer": offer.number,
        "revision": offer.revision,
        "customer": offer.project.customer.name,
        "date": offer.date.isoformat(),
        "valid_until": offer.valid_until.isoformat(),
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


def _lines(source: Source) -> Iterator[_Line]:
    offer = source.offer
    yield from (_line(source, line) for line in offer.lines if line.counted and line.group != KEPT)
    for one in (*(one for group in offer.groups for one in group.discounts), *offer.discounts):
        if less := one.once_net + offer.years * one.per_year_net:
            name = source.voice.say(Text("Discount"))
            yield _Line(name, discount_words(source, one, ""), Decimal(1), -less, one.vat_percent)


def _line(source: Source, line: OfferLine) -> _Line:
    say, yearly = source.voice.say, line.per == "year"
    times = source.offer.years if yearly else 1
    quantity, each, unit = line.quantity * times, line.unit_net, line.unit
    if to_cents(quantity * each) != line.net * times:  # the offer rounds each year separately
        quantity, each, unit = Decimal(times), line.net, "year"
    term = say(Text("{n:number} × {years:year|years}", n=line.quantity, years=times)) if yearly else ""
    details = (say(line.text), term, line.note, *number_words(source, line), *article_words(source, line))
    return _Line(
        description=say(line.text),
        details=" · ".join(filter(None, (*details, *source.support_words(line)))),
        quantity=quantity,
        unit_net=each,
        vat_percent=line.vat_percent,
        position=line.position,
        number=line.article.number,
        ean=line.article.ean,
        unit=source.voice.name(UNITS_OF_SALE, unit),
        service="0" if line.goods else "1",
    )
