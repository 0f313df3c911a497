"""Read a supplier's price list from a workbook or CSV file: its header row, columns and prices.

An unreadable cell invalidates only its row, never the file. Amounts are exact.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from pathlib import Path

from wizard.assets import Assets, folder
from wizard.checkpoint import with_checkpoints
from wizard.importers.columns.cells import Row, Sheet, squash
from wizard.importers.columns.headings import CELLS, PRICES, known_fields, meanings
from wizard.importers.columns.rows import headed, is_sum, repeats
from wizard.importers.files import tables
from wizard.importers.files.tables import Cell, Table
from wizard.model.article import EAN, checks_out
from wizard.model.faults import FileFault
from wizard.model.mappings import NAMING, PriceField, PriceMapping
from wizard.model.money import to_cents
from wizard.model.price_list import PriceList, PriceRow, PriceTable
from wizard.model.text import Text

_CURRENCIES = {"€": "EUR", "EURO": "EUR", "US$": "USD", "$": "USD", "£": "GBP", "SFR.": "CHF", "FR.": "CHF"}
_CURRENCY = re.compile(r"(€|euro|us\$|\$|£|sfr\.|fr\.|\b[a-z]{3}\b)", re.IGNORECASE)
_MONEY: tuple[PriceField, ...] = ("list", "purchase", "selling")
_FIGURES = frozenset({*_MONEY, "discount", "price_unit"})
_SAMPLE = 200
_CENT = Decimal("0.01")
_DATES = ("%Y-%m-%d", "%d.%m.%Y", "%d.%m.%y", "%d/%m/%Y", "%Y/%m/%d", "%d-%m-%Y")
_SLASHED = re.compile(r"(\d\d?)/(\d\d?)/")
_MONTH_FIRST = "%m/%d/%Y"


def read_price_list(path: Path, known: Sequence[PriceMapping] = (), given: PriceMapping | None = None) -> PriceList:
    """Read a price list.

    Parameters
    ----------
    path
        A workbook or a CSV file.
    known
        Saved mappings; one with the same headings is used.
    given
        The user's current choices, which take precedence over saved and detected ones.

    Raises
    ------
    FileFault
        If the file cannot be read, or no column holds parts or prices.
    """
    opened = open_price_list(path, known, given)
    return read_prices(opened, opened.proposed)


def open_price_list(path: Path, known: Sequence[PriceMapping] = (), given: PriceMapping | None = None) -> PriceTable:
    """Open a price list and propose a column mapping; see :func:`read_price_list`.

    Raises
    ------
    FileFault
        If the file cannot be read, or holds no rows.
    """
    table = _table(path)
    if not table.header:
        raise FileFault(path.name, [Text("contains no rows")])
    headings = tuple(squash(heading) for heading in table.header)
    remembered = next((one for one in known if one.headings == headings), None)
    mapping = _mapping(table, headings, remembered, given or PriceMapping())
    opened = PriceTable(path.name, table.header, table.rows, mapping, remembered is not None, table.notes)
    said = remembered is not None or (given is not None and "list" in given.columns)
    return opened if said or not _is_taxed(opened) else _without_list(opened)


def _is_taxed(opened: PriceTable) -> bool:
    """Whether the list price is just the other price plus VAT, with one rate explaining every row."""
    columns = opened.proposed.columns
    if NAMING.isdisjoint(columns) or "list" not in columns or not {"purchase", "selling"} & columns.keys():
        return False
    rows = read_prices(replace(opened, cells=opened.cells[:_SAMPLE]), opened.proposed).rows
    both = [(row.list_net, net) for row in rows if row.list_net and (net := row.purchase_net or row.selling_net)]
    rates = map(Decimal, tomllib.loads((folder(Assets.RESOURCES) / "vat.toml").read_text(encoding="utf-8")).values())
    # Skip rates that match a round discount: 25 % more one way is 20 % less the other way.
    odd = {rate for rate in rates if 100 * rate % (100 + rate)}
    return len(both) > 2 and any(
        all(abs(listed - net * (100 + rate) / 100) <= _CENT for listed, net in both) for rate in odd
    )


def _without_list(opened: PriceTable) -> PriceTable:
    columns = dict(opened.proposed.columns)
    note = Text("“{heading}” is ignored: it is the other price including VAT", heading=columns.pop("list").strip()[:60])
    proposed = opened.proposed.model_copy(update={"columns": columns})
    return replace(opened, proposed=proposed, notes=(*opened.notes, note))


def read_prices(opened: PriceTable, mapping: PriceMapping) -> PriceList:
    """Read the rows of an opened price list using a column mapping.

    Raises
    ------
    FileFault
        If no column names the parts, or none holds a price.
    """
    table = Table(opened.file, opened.headings, opened.cells, opened.notes)
    listed = ", ".join(heading.strip() for heading in table.header if heading.strip())[:300]
    if NAMING.isdisjoint(mapping.columns):
        raise FileFault(
            opened.file,
            [Text("no part number column was found: assign one; the headings are {listed}", listed=listed)],
        )
    if not any(field in mapping.columns for field in _MONEY):
        raise FileFault(
            opened.file,
            [Text("no price column was found: assign one; the headings are {listed}", listed=listed)],
        )
    table, currencies = _without_currency_signs(_without_others(table), mapping)
    fields: dict[str, tuple[str, ...]] = {field: (squash(heading),) for field, heading in mapping.columns.items()}
    if fields.get("part", ("",))[0] in PRICES["number"]:  # saved mappings store it this way
        fields.setdefault("number", fields["part"])
    sheet = Sheet(table, fields, "\0")
    days = sorted({*sheet.texts("date"), *sheet.texts("valid_until")})
    month_first = any(read_date(day) is None and read_date(day, month_first=True) for day in days)
    rows = tuple(
        _row(sheet, row, currencies.get(row.number) or mapping.currency, month_first=month_first) for row in sheet
    )
    return PriceList(opened.file, mapping, rows, (*sheet.notes, *_doubts(rows, days), *_ean_doubts(sheet)))


def _known(written: str | None) -> str:
    """Return the cell text with whitespace collapsed, or an empty string if it means “unknown”."""
    words = " ".join((written or "").split())[:300]
    return "" if words.casefold() in CELLS["unknown"] or not words.strip("0") else words


def _ean(written: str | None) -> str:
    """Return an EAN, restoring leading zeros dropped by a spreadsheet; empty for ``4.05E+12``."""
    digits = re.sub(r"[ '-]", "", _known(written))
    if re.fullmatch("[0-9]{10,12}", digits) and checks_out(digits):
        return digits.zfill(13)
    return digits if re.fullmatch(EAN, digits) else ""


def _ean_doubts(sheet: Sheet) -> Iterator[Text]:
    read = [(written, _ean(written)) for written in sheet.texts("ean") if _known(written)]
    if none := [written for written, ean in read if not ean]:
        yield Text(
            "cells skipped because they contain no valid EAN: {n}, such as “{example}”",
            n=len(none),
            example=none[0][:20],
        )
    if wrong := [ean for _, ean in read if ean and not checks_out(ean)]:
        yield Text(
            "EANs with an incorrect check digit, kept as written: {n}, such as {example}",
            n=len(wrong),
            example=wrong[0],
        )


def _doubts(rows: Sequence[PriceRow], days: Sequence[str]) -> Iterator[Text]:
    """Report how a column was read if none of its cells decides between two interpretations."""
    slashed = [(day, int(found[1]), int(found[2])) for day in days if (found := _SLASHED.match(day))]
    both = [day for day, first, second in slashed if first != second]
    if both and all(max(first, second) <= 12 for _, first, second in slashed):
        yield Text("{example} could be day-first or month-first; read as day-first", example=both[0][:20])
    if 0 < max((row.discount_percent or 0 for row in rows), default=0) < 1:
        yield Text("all discounts are below 1 %: if they are fractions, enter them as percentages")


def _table(path: Path) -> Table:
    """Join all sheets with the same headings into one table, and note the sheets that are skipped."""
    with path.open("rb") as file:
        zipped = file.read(4) in (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
    if not zipped:
        return headed(tables.read_csv(path, path.stem), known_prices)
    sheets = [headed(one, known_prices) for one in tables.read_workbook(path, tables.ANY_SHEET).tables.values()]
    filled = [one for one in sheets if one.rows]
    if not filled:
        raise FileFault(path.name, [Text("contains no rows")])
    first = max(filled, key=lambda one: known_prices(one.header))
    ordered = {one.name: _in_order_of(first.header, one) for one in filled}
    left = [one.name for one in filled if ordered[one.name] is None and known_prices(one.header) > 1]
    note = Text("sheets with different headings are skipped: {sheets}", sheets=", ".join(left)[:200])
    rows = tuple(row for found in ordered.values() for row in found or ())
    return Table(first.name, first.header, rows, (*first.notes, *([note] if left else [])))


def _in_order_of(header: Sequence[str], table: Table) -> Sequence[tuple[int, list[Cell]]] | None:
    """Return a sheet's rows in the column order of ``header``, or None if the price columns differ."""
    if _told(header) != _told(table.header):
        return None
    places = {squash(heading): at for at, heading in reversed(list(enumerate(table.header))) if heading.strip()}
    columns = [places.get(squash(heading), len(table.header)) for heading in header]
    return [
        (number, [cells[at] if at < min(len(cells), len(table.header)) else "" for at in columns])
        for number, cells in with_checkpoints(table.rows)
    ]


def _told(headings: Sequence[str]) -> set[str]:
    """Return the headings that map to price fields, or all headings if none does."""
    told = {squash(one) for one in headings if known_prices([one])} - {*PRICES["ean"], *PRICES["maker"]}
    return told or set(map(squash, headings))


def known_prices(headings: Sequence[str]) -> int:
    """Return how many price fields the headings match."""
    return known_fields(headings, PRICES)


def _currency_of(columns: Mapping[PriceField, str]) -> str | None:
    """Return the currency named in the price headings, if they agree on one."""
    words = (word for field in _MONEY for word in re.findall(r"[€$£]|[^\W_]+", columns.get(field, "")))
    named = {_CURRENCIES.get(word, word.upper()) for word in words}
    codes = named & {"EUR", "USD", "GBP", "CHF"}
    return codes.pop() if len(codes) == 1 else None


def _mapping(
    table: Table, headings: tuple[str, ...], remembered: PriceMapping | None, given: PriceMapping
) -> PriceMapping:
    before = remembered or PriceMapping()
    by_squashed = dict(zip(reversed(headings), reversed(table.header), strict=True))
    said = {field: by_squashed.get(squash(heading)) for field, heading in {**before.columns, **given.columns}.items()}
    columns: dict[PriceField, str] = {field: heading for field, heading in said.items() if heading}
    if remembered is None:  # a column omitted from a saved mapping stays omitted
        free = ["" if heading in columns.values() else heading for heading in table.header]
        words = {field: known for field, known in PRICES.items() if field not in columns}
        for heading, one in zip(table.header, meanings(free, words, partial(_fits, table)), strict=True):
            if one is not None:
                columns[one.field] = heading
    return PriceMapping(
        headings=headings,
        columns=columns,
        currency=given.currency or before.currency or _currency_of(columns),
        valid_days=given.valid_days or before.valid_days,
        markup_percent=before.markup_percent if given.markup_percent is None else given.markup_percent,
        aliases={**before.aliases, **given.aliases},
    )


def _fits(table: Table, field: str, number: int) -> bool:
    """Whether a column's cells suit a field: prices contain digits, and dates parse."""
    cells = [str(cells[number]) for _, cells in table.rows[:_SAMPLE] if number < len(cells) and cells[number] != ""]
    if field in ("date", "valid_until"):
        return not cells or any(read_date(cell) or read_date(cell, month_first=True) for cell in cells)
    if field in _FIGURES:
        return sum(any(map(str.isdigit, cell)) for cell in cells) * 2 >= len(cells)
    return True


def _without_others(table: Table) -> Table:
    """Drop repeated header rows and total rows, which hold no prices."""
    header = [squash(text) for text in table.header]
    return replace(table, rows=tuple(row for row in table.rows if not (is_sum(row[1]) or repeats(row[1], header))))


def _without_currency_signs(table: Table, mapping: PriceMapping) -> tuple[Table, dict[int, str]]:
    """Strip ``€`` and ``EUR`` from price cells, and return them as the currency of each row."""
    columns = [i for i, heading in enumerate(table.header) if heading in {mapping.columns.get(f) for f in _MONEY}]
    percents = [i for i, heading in enumerate(table.header) if heading == mapping.columns.get("discount")]
    found: dict[int, str] = {}
    rows = []
    for number, cells in table.rows:
        cells = list(cells)
        for index in columns:
            cell = cells[index] if index < len(cells) else ""
            if isinstance(cell, str) and any(map(str.isdigit, cell)) and (match := _CURRENCY.search(cell)):
                found[number] = _CURRENCIES.get(match[0].upper(), match[0].upper())
                cells[index] = cell.replace(match[0], "").strip()
        for index in percents:
            if index < len(cells) and isinstance(cell := cells[index], str):
                cells[index] = cell.replace("%", "").strip()
        rows.append((number, cells))
    return Table(table.name, table.header, tuple(rows), table.notes), found


def _row(sheet: Sheet, row: Row, currency: str | None, *, month_first: bool) -> PriceRow:
    problems: list[Text] = []

    def amount(field: PriceField) -> Decimal | None:
        value = sheet.number(row, field) if field == "discount" else sheet.amount(row, field)
        written = sheet.text(row, field)
        if value is None and written is not None:
            problems.append(Text("“{written}” is not a valid amount", written=written[:40]))
        if value is not None and (value < 0 or value > (100 if field == "discount" else 10**9)):
            problems.append(Text("“{written}” is not a valid price", written=(written or "")[:40]))
            return None
        if value and field == "discount" and value < 1 and isinstance(sheet.cell(row, field), float):
            value *= 100  # a cell formatted as percent stores a fraction
        return None if value is None else to_cents(value)

    def price(field: PriceField) -> Decimal | None:
        value = amount(field)
        return None if value is None or unclear else to_cents(value / pieces)

    day = partial(_day, sheet, row, problems, month_first=month_first)
    pieces = amount("price_unit") or Decimal(1)
    unclear = bool(problems)  # the price unit could be 100
    discount = amount("discount")
    stated = (sheet.text(row, "currency") or currency or "").upper()
    theirs, number = (sheet.text(row, "part") or "")[:300], _known(sheet.text(row, "number"))
    ean = _ean(sheet.text(row, "ean"))
    return PriceRow(
        number=row.number,
        part=number or theirs or ean,
        maker_number=number,
        ean=ean,
        maker=_known(sheet.text(row, "maker")),
        supplier_number=theirs if number not in ("", theirs) else "",
        text=(sheet.text(row, "text") or "")[:300],
        list_net=price("list"),
        discount_percent=discount,
        purchase_net=price("purchase"),
        selling_net=price("selling"),
        currency=_CURRENCIES.get(stated, stated) or None,
        date=day("date"),
        valid_until=day("valid_until"),
        problem=problems[0] if problems else None,
    )


def _day(sheet: Sheet, row: Row, problems: list[Text], field: PriceField, *, month_first: bool) -> date | None:
    written = sheet.text(row, field)
    found = None if written is None else read_date(written, month_first=month_first)
    if written is not None and found is None:
        problems.append(Text("“{written}” is not a valid date", written=written[:40]))
    return found


def read_date(written: str, *, month_first: bool = False) -> date | None:
    """Parse a date in a common written or workbook format, or return None."""
    for form in (_MONTH_FIRST, *_DATES) if month_first else _DATES:
        try:
            return datetime.strptime(written.strip().partition(" ")[0][:10], form).date()  # noqa: DTZ007 - a day has no zone
        except ValueError:
            continue
    return None
